//! Breakpoints: running until a condition holds or an event occurs, and stepping to the previous or next event.

use super::Session;
use switchyard_base::clock::Time;
use switchyard_base::ids::Seq;
use switchyard_trace::predicate::{EventCategories, EventCategory, Names, Predicate};
use switchyard_trace::trace::{Event, EventKind};

/// Sentences that stop the run when they become true.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    conditions: Vec<WatchedCondition>,
}

#[derive(Clone, Debug)]
struct WatchedCondition {
    predicate: Predicate,
    /// Whether it held at the last moment that was looked at.
    held: bool,
}

/// What stopped the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hit {
    /// The place of the sentence that became true.
    pub sentence: usize,
    /// The event by which it did.
    pub event: Seq,
}

/// How [`Session::advance_until`] ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Advanced {
    /// A sentence became true.
    Stopped(Hit),
    /// The time is reached.
    Arrived,
    /// The steps are used up.
    Paused,
}

impl Watch {
    /// Watches these.
    pub fn new(predicates: impl IntoIterator<Item = Predicate>) -> Self {
        Self {
            conditions: predicates.into_iter().map(|predicate| WatchedCondition { predicate, held: true }).collect(),
        }
    }

    /// True when nothing is watched.
    pub fn is_empty(&self) -> bool {
        self.conditions.is_empty()
    }

    /// The sentences.
    pub fn predicates(&self) -> impl Iterator<Item = &Predicate> {
        self.conditions.iter().map(|sentence| &sentence.predicate)
    }
}

impl Session {
    /// Goes on to `to` as [`Session::advance`] does, but stops as soon as a sentence that was not true becomes true: right
    /// after the step in which it does. At most `steps` steps are taken.
    pub fn advance_until(&mut self, to: Time, steps: u64, watch: &mut Watch) -> Advanced {
        let to = if to == Time::NEVER { self.snapshot.world.until() } else { to };
        for sentence in &mut watch.conditions {
            sentence.held = sentence.predicate.holds(&self.snapshot.world, EventCategories::default());
        }
        for _ in 0..steps {
            let branch = &mut self.branches[self.current];
            if branch.next_due(&mut self.snapshot).is_none_or(|due| due > to) {
                self.advance(to, u64::MAX);
                return Advanced::Arrived;
            }
            let first = self.snapshot.world.next_seq();
            branch.step(&mut self.snapshot);
            if let Some(hit) = self.hit(first, watch) {
                self.sync_playhead();
                return Advanced::Stopped(hit);
            }
        }
        self.sync_playhead();
        Advanced::Paused
    }

    /// The first sentence that became true in the step that began with event `first`.
    fn hit(&self, first: Seq, watch: &mut Watch) -> Option<Hit> {
        let next = self.snapshot.world.next_seq();
        if first == next {
            return None;
        }
        let told = || self.trace().since(first).take_while(move |event| event.seq < next);
        let happened = told().map(EventCategories::of).fold(EventCategories::default(), EventCategories::and);
        let mut hit = None;
        for (place, sentence) in watch.conditions.iter_mut().enumerate() {
            let holds = sentence.predicate.holds(&self.snapshot.world, happened);
            // What happens happens anew each time; what holds has to begin to.
            let begins = holds && (!sentence.held || sentence.predicate.happening().is_some());
            sentence.held = holds;
            if begins && hit.is_none() {
                let kind = sentence.predicate.happening();
                let telling = |event: &&Event| match kind {
                    Some(kind) => kind.is(event),
                    None => !matches!(event.kind, EventKind::MessageSent { .. } | EventKind::MessageDelivered { .. }),
                };
                let event = told().filter(telling).last().map_or(Seq(next.0 - 1), |event| event.seq);
                hit = Some(Hit { sentence: place, event });
            }
        }
        hit
    }

    /// The names that a sentence about this run may use now: those of the scenario, and nodes that were added.
    pub fn names(&self) -> Names<'_> {
        let view = self.view();
        let workers = view.workers.into_iter().map(|worker| worker.name);
        self.scenario().names().and(workers, view.control.into_iter().map(|node| node.name))
    }

    /// Goes to the moment right after an event, which must be known or lie in the past.
    pub fn visit(&mut self, event: Seq) {
        let branch = &mut self.branches[self.current];
        if self.snapshot.world.next_seq() > event {
            self.snapshot = branch.restore_checkpoint(|moment| moment.world.next_seq() <= event);
        } else {
            // Nearer than where we are, perhaps.
            let nearer = branch.restore_checkpoint(|moment| moment.world.next_seq() <= event);
            if nearer.world.steps() > self.snapshot.world.steps() {
                self.snapshot = nearer;
            }
        }
        while self.snapshot.world.next_seq() <= event && branch.step(&mut self.snapshot) {}
        self.sync_playhead();
    }

    /// The next event of this kind that is known, after this moment.
    pub fn next_known(&self, kind: EventCategory) -> Option<Seq> {
        let next = self.snapshot.world.next_seq();
        self.trace().since(next).find(|event| event.seq >= next && kind.is(event)).map(|event| event.seq)
    }

    /// The last event of this kind before the one that this moment follows.
    pub fn last_known(&self, kind: EventCategory) -> Option<Seq> {
        // The event that was gone to last is the last that happened, or one of its step.
        let next = self.snapshot.world.next_seq();
        let mut past = self.trace().iter().rev().skip_while(|event| event.seq >= next);
        past.find(|event| kind.is(event) && event.at < self.now()).map(|event| event.seq)
    }

    /// How many events the trace no longer has.
    pub fn forgotten(&self) -> Seq {
        self.trace().first()
    }
}
