//! Breakpoints: running until a condition holds or an event occurs, and stepping to the previous or
//! next event.

use super::Session;
use super::history::Position;
use switchyard_base::clock::Time;
use switchyard_base::ids::Seq;
use switchyard_trace::predicate::{EventCategories, EventCategory, Predicate, ValidNames};
use switchyard_trace::trace::{Event, EventKind};

/// A set of predicates that stop the run when they become true.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    conditions: Vec<WatchedCondition>,
    /// The branch's revision and the position up to which the run has been watched.
    watched_until: Option<(u64, Position)>,
}

#[derive(Clone, Debug)]
struct WatchedCondition {
    predicate: Predicate,
    /// Whether the predicate held after the latest event, apart from that event itself.
    held: bool,
}

/// The breakpoint that stopped the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BreakpointHit {
    /// The index of the predicate that became true.
    pub sentence: usize,
    /// The event that made the predicate true.
    pub event: Seq,
}

/// The reason why [`Session::advance_until`] returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AdvanceOutcome {
    /// A predicate became true.
    Stopped(BreakpointHit),
    /// The target time was reached.
    Arrived,
    /// The step limit was reached.
    Paused,
}

impl Watch {
    /// Creates a watch on `predicates`.
    pub fn new(predicates: impl IntoIterator<Item = Predicate>) -> Self {
        Self {
            conditions: predicates
                .into_iter()
                .map(|predicate| WatchedCondition { predicate, held: true })
                .collect(),
            watched_until: None,
        }
    }

    /// Returns whether no predicates are watched.
    pub fn is_empty(&self) -> bool {
        self.conditions.is_empty()
    }

    /// Returns the watched predicates.
    pub fn predicates(&self) -> impl Iterator<Item = &Predicate> {
        self.conditions.iter().map(|condition| &condition.predicate)
    }
}

impl Session {
    /// Advances to `to` like [`Session::advance`], but stops right after a step in which a
    /// predicate of `watch` changes from false to true. A predicate on events stops the run at
    /// every occurrence. Takes at most `steps` steps.
    pub fn advance_until(&mut self, to: Time, steps: u64, watch: &mut Watch) -> AdvanceOutcome {
        // A call that continues the previous one must not evaluate the predicates again: one that
        // became true between two events would never stop the run.
        if watch.watched_until != Some((self.revision(), self.snapshot.position())) {
            for condition in &mut watch.conditions {
                condition.held =
                    condition.predicate.holds(&self.snapshot.world, EventCategories::default());
            }
        }

        let outcome =
            self.step_until_hit(if to == Time::NEVER { self.until() } else { to }, steps, watch);
        watch.watched_until = Some((self.revision(), self.snapshot.position()));
        outcome
    }

    fn step_until_hit(&mut self, to: Time, steps: u64, watch: &mut Watch) -> AdvanceOutcome {
        for _ in 0..steps {
            // A branch is one timeline of the run. A second one may be kept in step for comparison.
            let branch = &mut self.branches[self.current];
            if branch.next_due(&mut self.snapshot).is_none_or(|due| due > to) {
                self.advance(to, u64::MAX);
                return AdvanceOutcome::Arrived;
            }
            let first = self.snapshot.world.next_seq();
            branch.step(&mut self.snapshot);
            if let Some(hit) = self.find_hit(first, watch) {
                self.sync_compared_branch();
                return AdvanceOutcome::Stopped(hit);
            }
        }
        self.sync_compared_branch();
        AdvanceOutcome::Paused
    }

    /// Returns the first predicate that became true in the step that began with event `first`.
    fn find_hit(&self, first: Seq, watch: &mut Watch) -> Option<BreakpointHit> {
        let next = self.snapshot.world.next_seq();
        if first == next {
            return None;
        }

        let step_events = || self.recent_events(first, next).map(|(event, _)| event);
        let categories = step_events()
            .map(EventCategories::from_event)
            .fold(EventCategories::default(), EventCategories::union);

        let mut hit = None;
        for (index, condition) in watch.conditions.iter_mut().enumerate() {
            let world = &self.snapshot.world;
            let holds = condition.predicate.holds(world, categories);
            // A predicate on state triggers only when it becomes true. One that needs the step's
            // events never counts as held, and so triggers at every occurrence.
            let no_events = EventCategories::default();
            let holds_by_state =
                holds && (categories == no_events || condition.predicate.holds(world, no_events));
            let triggers = holds && !(condition.held && holds_by_state);
            condition.held = holds_by_state;

            if triggers && hit.is_none() {
                let awaited = condition.predicate.event_category();
                let is_relevant = |event: &&Event| match awaited {
                    Some(awaited) => awaited.matches(event),
                    None => !matches!(
                        event.kind,
                        EventKind::MessageSent { .. } | EventKind::MessageDelivered { .. }
                    ),
                };
                let event = step_events()
                    .filter(is_relevant)
                    .last()
                    .map_or(Seq(next.0 - 1), |event| event.seq);
                hit = Some(BreakpointHit { sentence: index, event });
            }
        }
        hit
    }

    /// Returns the names that a predicate about this run may currently use: those in the scenario
    /// and those of added nodes.
    pub fn names(&self) -> ValidNames<'_> {
        let view = self.view();
        let workers = view.workers.into_iter().map(|worker| worker.name);
        self.model
            .condition_names()
            .with_nodes(workers, view.control.into_iter().map(|node| node.name))
    }

    /// Moves to just after `event`, which must already have been simulated.
    pub fn seek_to_event(&mut self, event: Seq) {
        let branch = &mut self.branches[self.current];
        if self.snapshot.world.next_seq() > event {
            self.snapshot =
                branch.restore_checkpoint(|snapshot| snapshot.world.next_seq() <= event);
        } else {
            // A checkpoint may be closer to the event than the current state is.
            let nearer = branch.restore_checkpoint(|snapshot| snapshot.world.next_seq() <= event);
            if nearer.world.steps() > self.snapshot.world.steps() {
                self.snapshot = nearer;
            }
        }
        while self.snapshot.world.next_seq() <= event && branch.step(&mut self.snapshot) {}
        self.sync_compared_branch();
    }

    /// Returns the next already simulated event of category `kind` after the current position.
    /// Returns `None` at a position before the retained events, where only simulating can tell.
    pub fn next_simulated_event(&self, kind: EventCategory) -> Option<Seq> {
        let next = self.snapshot.world.next_seq();
        if next < self.first_retained_seq() {
            return None;
        }

        self.trace()
            .since(next)
            .find(|event| event.seq >= next && kind.matches(event))
            .map(|event| event.seq)
    }

    /// Returns the latest event of category `kind` that is strictly before the current time.
    pub fn previous_event(&self, kind: EventCategory) -> Option<Seq> {
        // Skip events at the current time, which include the most recently visited event and the
        // rest of its step.
        let next = self.snapshot.world.next_seq();
        let mut past = self.trace().iter().rev().skip_while(|event| event.seq >= next);
        past.find(|event| kind.matches(event) && event.at < self.now()).map(|event| event.seq)
    }

    /// Returns the sequence number of the oldest retained event, which is the number of events that
    /// the trace has discarded.
    pub fn first_retained_seq(&self) -> Seq {
        self.trace().first_seq()
    }
}
