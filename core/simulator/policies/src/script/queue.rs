//! A scripted queue discipline: the smallest `key(task, now)` runs first; ties go to the earlier
//! arrival, then to the lower id.
//!
//! A key is computed when its task enters, and kept in a heap. All keys are computed again before a
//! decision only if time has passed and `key` has ever read `now`, or if another function has
//! edited a part of the state that a waiting key has read. Nothing is decided between events: a
//! waiting task whose key falls below that of a running one preempts it at the next arrival or
//! completion.

use super::key_reads::KeyReads;
use super::runner::Runner;
use super::{Role, Script, meter, records, scripted_entry, to_millionths};
use crate::queue::task_heap::TaskHeap;
use crate::queue::{EnqueueReason, Item, QueueDiscipline, QueueMemory};
use switchyard_base::candidate::RECORDED_CANDIDATES_MAX;
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::interpreter::{CallResult, ScriptValue};
use switchyard_base::policy::script::ScriptSupport;
use switchyard_base::rng::Rng;
use switchyard_text::{Phrase, phrase};

pub(crate) const SCRIPTED: ScriptSupport<dyn QueueDiscipline> = ScriptSupport {
    entry: scripted_entry("Runs the task with the smallest `key(task, now)` of a script."),
    check: |script| super::compile_and_list_params(Role::Queue, script).map(drop),
    build: |script| Box::new(ScriptedQueue::new(script)),
};

/// A sort key of up to four numbers, each encoded by [`total_order_bits`]. Missing numbers are
/// `i64::MIN`.
type Key = [i64; 4];

#[derive(Clone)]
struct ScriptedQueue {
    runner: Runner,
    rng: Rng,
    /// The waiting tasks. `Item::mark` holds a task's sequence number (`task.turn`), here and while
    /// it runs.
    waiting: TaskHeap<Key>,
    /// The state that the waiting tasks' keys have read; `None` if no function of the script can
    /// change the state.
    key_reads: Option<KeyReads>,
    enqueue_count: i64,
    /// Whether the next task to enter keeps the sequence number that it had.
    keeps_next_turn: bool,
    /// The last time that the queue has seen.
    latest: Time,
    reads_now: bool,
    /// Time at which all keys in `waiting` were last recomputed; `None` before the first `peek`, or
    /// if state that a key read has been edited since.
    keyed_at: Option<Time>,
}

/// Maps the bits of an `f64` to an integer with the order of `f64::total_cmp`. The mapping is its
/// own inverse.
fn total_order_bits(bits: i64) -> i64 {
    if bits < 0 { bits ^ i64::MAX } else { bits }
}

impl ScriptedQueue {
    fn new(script: &Script) -> Self {
        let runner = Runner::new(Role::Queue, script);
        let rng = Rng::from_key(0, [0, 0]);
        Self {
            key_reads: (runner.has_function("enqueued") || runner.has_function("dequeued"))
                .then(KeyReads::default),
            runner,
            rng,
            waiting: TaskHeap::default(),
            enqueue_count: 0,
            keeps_next_turn: false,
            latest: Time::ZERO,
            reads_now: false,
            keyed_at: None,
        }
    }

    fn arguments(&self, now: Time, item: &Item) -> Vec<ScriptValue> {
        vec![records::task_record(&self.runner.script, item, item.mark), records::seconds(now.0)]
    }

    /// Computes a task's key. Also returns the call's result, which lists what the key depends on.
    fn compute_key(&self, now: Time, item: &Item) -> Option<(Key, CallResult)> {
        let returned = self.runner.call_pure("key", self.arguments(now, item))?;

        let encode = |value: &ScriptValue, expected: Phrase| {
            let number = self.runner.require_number("key", value, f64::NEG_INFINITY, expected)?;
            Some(total_order_bits(number.to_bits().cast_signed()))
        };
        let mut key = [i64::MIN; 4];
        match &returned.value {
            ScriptValue::List(list) if (1..=key.len()).contains(&list.len()) => {
                for (part, value) in key.iter_mut().zip(list) {
                    *part = encode(value, phrase!("a number", "数"))?;
                }
            }
            value @ ScriptValue::List(_) => {
                return self.runner.reject_return_value(
                    "key",
                    value,
                    phrase!("a list of 1 to 4 numbers", "含 1 到 4 个数的列表"),
                );
            }
            value @ ScriptValue::Unit
                if self.runner.has_function("dequeued")
                    && self.runner.script.source().contains(".id") =>
            {
                let expected = phrase!(
                    "a number; attempts of one task share task.id, so keep state under task.turn",
                    "数；同一任务的多次尝试共用 task.id，请改用 task.turn 保存状态"
                );
                return self.runner.reject_return_value("key", value, expected);
            }
            value => key[0] = encode(value, phrase!("a number", "数"))?,
        }
        Some((key, returned))
    }

    fn push(&mut self, now: Time, item: Item) {
        let Some((key, returned)) = self.compute_key(now, &item) else {
            return self.waiting.push_by_arrival(Key::default(), item);
        };
        // `now` is the last argument of `key`.
        self.reads_now |= returned.read_last_argument;
        if let Some(key_reads) = &mut self.key_reads {
            key_reads.insert(item.mark, returned.reads);
        }
        self.waiting.push_by_arrival(key, item);
    }

    fn keys_are_current(&self, now: Time) -> bool {
        self.keyed_at.is_some_and(|at| at == now || !self.reads_now)
    }

    fn on_leave(&mut self, item: &Item) {
        if let Some(key_reads) = &mut self.key_reads {
            key_reads.remove(item.mark);
        }
        self.notify("dequeued", item);
    }

    /// Calls `enqueued` or `dequeued`, if the script has it.
    fn notify(&mut self, function: &str, item: &Item) {
        if self.runner.has_function(function)
            && let Some(returned) =
                self.runner.call(function, self.arguments(self.latest, item), self.rng.next_u64())
            && self.key_reads.as_ref().is_some_and(|key_reads| {
                returned.edits.iter().any(|edit| key_reads.is_affected_by(edit))
            })
        {
            self.keyed_at = None;
        }
    }
}

impl QueueDiscipline for ScriptedQueue {
    fn enqueue(&mut self, now: Time, mut item: Item, _reason: EnqueueReason) {
        let keeps_turn = std::mem::take(&mut self.keeps_next_turn)
            && (1..=self.enqueue_count).contains(&item.mark);
        if !keeps_turn {
            self.enqueue_count += 1;
            item.mark = self.enqueue_count;
        }

        self.latest = now;
        self.notify("enqueued", &item);
        self.push(now, item);
    }

    fn peek(&mut self, now: Time) -> Option<&Item> {
        self.latest = now;
        if !self.keys_are_current(now) {
            if let Some(key_reads) = &mut self.key_reads {
                key_reads.clear();
            }
            for waiting in std::mem::take(&mut self.waiting).iter() {
                self.push(now, waiting.item);
            }
            self.keyed_at = Some(now);
        }

        // Once any script has failed, no script makes a decision.
        if meter::has_failed() { None } else { self.waiting.first() }
    }

    fn dequeue(&mut self, now: Time) -> Option<Item> {
        self.peek(now)?;
        self.waiting.pop().inspect(|item| self.on_leave(item))
    }

    fn find(&mut self, task: TaskId) -> Option<Item> {
        self.waiting.find(task)
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.latest = self.latest.max(meter::step_time());
        self.waiting.remove(task).inspect(|item| self.on_leave(item))
    }

    fn len(&self) -> usize {
        self.waiting.len()
    }

    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.waiting.iter().any(|waiting| predicate(&waiting.item))
    }

    fn first(&self, now: Time, count: usize) -> Vec<Item> {
        let mut sorted = TaskHeap::default();
        for waiting in self.waiting.iter() {
            let fresh = if self.keys_are_current(now) {
                None
            } else {
                self.compute_key(now, &waiting.item)
            };
            sorted.push_by_arrival(fresh.map_or(waiting.key, |(key, _)| key), waiting.item);
        }
        std::iter::from_fn(|| sorted.pop()).take(count).collect()
    }

    /// Returns the first number of a task's key as a score. Only the first few cached keys are
    /// searched, because a decision needs just those and the running tasks; only views ask for
    /// others.
    fn key(&self, now: Time, item: &Item) -> i64 {
        let waiting = self
            .waiting
            .iter()
            .take(RECORDED_CANDIDATES_MAX + 1)
            .find(|waiting| waiting.item.mark == item.mark && waiting.item.task == item.task);
        let key = match waiting {
            Some(waiting) if self.keys_are_current(now) => waiting.key,
            _ => self.compute_key(now, item).map(|(key, _)| key).unwrap_or_default(),
        };
        to_millionths(f64::from_bits(total_order_bits(key[0]).cast_unsigned()))
    }

    fn memory(&self) -> QueueMemory {
        let has_state = self.key_reads.is_some() || self.runner.script.source().contains(".turn");
        if has_state { QueueMemory::State } else { QueueMemory::None }
    }

    fn expect_lost_assignment(&mut self) {
        self.keeps_next_turn = true;
    }

    /// Sets the source of the script's random numbers.
    fn set_chance(&mut self, rng: Rng) {
        self.rng = rng;
    }

    fn preemptive(&self) -> bool {
        let answer = if self.runner.has_function("preemptive") {
            self.runner.call_pure("preemptive", Vec::new())
        } else {
            None
        };
        match answer.map(|returned| returned.value) {
            Some(ScriptValue::Flag(flag)) => flag,
            other => other
                .and_then(|value| {
                    self.runner.reject_return_value(
                        "preemptive",
                        &value,
                        phrase!("true or false", "true 或 false"),
                    )
                })
                .unwrap_or(false),
        }
    }

    fn slice(&self, item: &Item) -> Option<Duration> {
        let task = self
            .runner
            .has_function("quantum")
            .then(|| records::task_record(&self.runner.script, item, item.mark))?;
        let value = self.runner.call_pure("quantum", vec![task])?.value;
        if value == ScriptValue::Unit {
            return None;
        }

        let seconds = self.runner.require_number(
            "quantum",
            &value,
            1e-6,
            phrase!("seconds above 0, or ()", "大于 0 的秒数或 ()"),
        )?;
        Some(Duration((to_millionths(seconds) as u64).min(LONGEST_MICROS)))
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}
