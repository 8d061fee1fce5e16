//! A scripted queue discipline: the smallest `key(task, now)` runs first; ties go to the earlier arrival, then to the lower id.
//!
//! A key is computed when its task enters, and kept in a heap. Only once `key` has read `now`, or another function may have changed
//! the state, are all keys computed again before a decision. Nothing is decided between events: a waiting task whose key falls
//! below that of a running one takes its place at the next arrival or completion.

use super::runner::Runner;
use super::{Role, Script, entry, meter, records, score};
use crate::candidate::CANDIDATES;
use crate::clock::{Duration, LONGEST, Time};
use crate::ids::TaskId;
use crate::interpreter::Datum;
use crate::policy::script::Scripted;
use crate::queue::ordered::Ordered;
use crate::queue::{Entrance, Item, QueueDiscipline};
use crate::rng::Rng;

pub(crate) const SCRIPTED: Scripted<dyn QueueDiscipline> = Scripted {
    entry: entry("Runs the task with the smallest `key(task, now)` of a script."),
    check: |script| super::sliders(Role::Queue, script).map(drop),
    build: |script| Box::new(ScriptedQueue::new(script)),
};

#[derive(Clone)]
struct ScriptedQueue {
    runner: Runner,
    rng: Rng,
    /// The mark of a task is its turn, here and while it runs.
    waiting: Ordered,
    turns: i64,
    /// The last moment that it was told, for `remove`, which is told none.
    latest: Time,
    reads_now: bool,
    /// When the oldest key in `waiting` was computed; `None` when the state may have changed since.
    keyed_at: Option<Time>,
}

/// Maps the bits of a real number to a whole number of the same order, as `f64::total_cmp` does, and back.
fn flipped(bits: i64) -> i64 {
    if bits < 0 { bits ^ i64::MAX } else { bits }
}

impl ScriptedQueue {
    fn new(script: &Script) -> Self {
        let (runner, rng) = (Runner::new(Role::Queue, script), Rng::at(0, [0, 0]));
        Self {
            runner,
            rng,
            waiting: Ordered::default(),
            turns: 0,
            latest: Time::ZERO,
            reads_now: false,
            keyed_at: None,
        }
    }

    fn arguments(&self, now: Time, item: &Item) -> Vec<Datum> {
        vec![records::task(&self.runner.script, item, item.mark), records::seconds(now.0)]
    }

    /// The key of a task as [`Ordered`] takes it, and whether it depends on the time.
    fn compute(&self, now: Time, item: &Item) -> Option<(i64, bool)> {
        let returned = self.runner.ask("key", self.arguments(now, item))?;
        let key = self.runner.number("key", &returned.value, f64::NEG_INFINITY, "a number")?;
        Some((flipped(key.to_bits().cast_signed()), returned.read_last))
    }

    fn push(&mut self, now: Time, item: Item) {
        let (key, reads_now) = self.compute(now, &item).unwrap_or_default();
        self.reads_now |= reads_now;
        self.waiting.push_by_arrival(key, item);
    }

    fn is_current(&self, now: Time) -> bool {
        self.keyed_at.is_some_and(|at| at == now || !self.reads_now)
    }

    /// Calls `enqueued` or `dequeued`, if the script has it.
    fn notify(&mut self, function: &str, item: &Item) {
        if self.runner.has(function) {
            self.runner.call(function, self.arguments(self.latest, item), self.rng.bits());
            self.keyed_at = None;
        }
    }
}

impl QueueDiscipline for ScriptedQueue {
    fn enqueue(&mut self, now: Time, item: Item, _entrance: Entrance) {
        self.turns += 1;
        self.latest = now;
        let item = Item { mark: self.turns, ..item };
        self.notify("enqueued", &item);
        self.push(now, item);
    }

    fn peek(&mut self, now: Time) -> Option<&Item> {
        self.latest = now;
        if !self.is_current(now) {
            std::mem::take(&mut self.waiting).iter().for_each(|waiting| self.push(now, waiting.item));
            self.keyed_at = Some(now);
        }
        self.waiting.first().filter(|_| !meter::has_failed())
    }

    fn dequeue(&mut self, now: Time) -> Option<Item> {
        self.peek(now)?;
        self.waiting.pop().inspect(|item| self.notify("dequeued", item))
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.waiting.remove(task).inspect(|item| self.notify("dequeued", item))
    }

    fn len(&self) -> usize {
        self.waiting.len()
    }

    fn any(&self, is: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.waiting.iter().any(|waiting| is(&waiting.item))
    }

    fn first(&self, now: Time, count: usize) -> Vec<Item> {
        let mut all = Ordered::default();
        for waiting in self.waiting.iter() {
            let fresh = if self.is_current(now) { None } else { self.compute(now, &waiting.item) };
            all.push_by_arrival(fresh.map_or(waiting.key, |(key, _)| key), waiting.item);
        }
        std::iter::from_fn(|| all.pop()).take(count).collect()
    }

    /// A decision asks for the first few that wait, whose keys are known, and for running tasks. Only a view asks for others.
    fn key(&self, now: Time, item: &Item) -> i64 {
        let waiting = self.waiting.iter().take(CANDIDATES + 1).find(|waiting| waiting.item.task == item.task);
        let known = waiting.filter(|_| self.is_current(now)).map(|waiting| waiting.key);
        let key = known.unwrap_or_else(|| self.compute(now, item).unwrap_or_default().0);
        score(f64::from_bits(flipped(key).cast_unsigned()))
    }

    fn set_chance(&mut self, chance: Rng) {
        self.rng = chance;
    }

    fn preemptive(&self) -> bool {
        let answer = self.runner.has("preemptive").then(|| self.runner.ask("preemptive", Vec::new())).flatten();
        match answer.map(|returned| returned.value) {
            Some(Datum::Flag(flag)) => flag,
            other => other.and_then(|value| self.runner.refuse("preemptive", &value, "true or false")).unwrap_or(false),
        }
    }

    fn slice(&self, item: &Item) -> Option<Duration> {
        let task = self.runner.has("quantum").then(|| records::task(&self.runner.script, item, item.mark))?;
        let value = Some(self.runner.ask("quantum", vec![task])?.value).filter(|value| *value != Datum::Unit)?;
        let seconds = self.runner.number("quantum", &value, 1e-6, "seconds above 0, or ()")?;
        Some(Duration((score(seconds) as u64).min(LONGEST)))
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}
