//! Self-healing: automatic remedies for a worker that is down, slow or about to fail, a task that kills workers, or a
//! new policy that is worse than the old one.
//!
//! A rule hears [`Signal`]s and answers with [`Remedy`]s. Each has a budget, and says so when the budget holds a remedy back. The
//! tasks of a lost worker are requeued without any rule; `quarantine` is the budget of that. The rules run beside the control
//! plane and keep their state through a change of leader.

mod restart;
mod replace;
mod migrate;
mod consecutive_errors;
mod quarantine;
#[doc(hidden)]
pub mod success_rate;
mod drain;
mod canary;

mod ejection;

use dyn_clone::DynClone;
use serde::Serialize;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_base::policy::{Entry, Family};

/// What a rule hears.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Signal {
    /// The moment of [`Healer::next`] has come.
    Due,
    /// The detector has given a worker up.
    Down(NodeId),
    /// A worker is back.
    Up(NodeId),
    /// A worker is predicted to fail.
    Warned(NodeId),
    /// A worker answered, or its client timed out. `canary`: the balancer on trial had chosen it.
    Answer { node: NodeId, ok: bool, took: Duration, canary: bool },
    /// A worker was lost while it ran this task, for the `times`-th time.
    Lost { task: TaskId, times: u32 },
    /// Another balancer is asked for.
    Change,
}

/// What a rule does, with the figures that it went by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum Remedy {
    /// Starts a worker anew, `after` it was given up.
    Restart { node: NodeId, after: Duration },
    /// Takes a worker out of service and adds one like it.
    Replace { node: NodeId },
    /// Moves so many tasks off a worker, with the work that was done on them.
    Migrate { node: NodeId, tasks: u32 },
    /// Gives a worker no new tasks, for `length` at least.
    Eject { node: NodeId, length: Duration },
    /// Ends an ejection.
    Return { node: NodeId },
    /// Does not give a task out again.
    Quarantine { task: TaskId, times: u32 },
    /// Moves everything off a worker.
    Drain { node: NodeId },
    /// Ends a drain.
    Uncordon { node: NodeId },
    /// Lets a new balancer place this share of the tasks.
    Trial { percent: u32 },
    /// Puts it in force; the mean response times under it and under the old one.
    Promote { canary: Duration, baseline: Duration },
    /// Ends its trial.
    RollBack { canary: Duration, baseline: Duration },
    /// Does nothing about a worker, because the budget is spent.
    Withheld { node: NodeId },
}

/// What a rule sees, and what it answers.
pub struct Context<'a> {
    /// The present moment.
    pub now: Time,
    /// How many workers are in service.
    pub nodes: usize,
    /// With [`Signal::Due`]: the workers that get tasks, and how many each has.
    pub loads: &'a [(NodeId, u32)],
    /// What is to be done.
    pub remedies: Vec<Remedy>,
}

/// A rule of healing.
pub trait Healer: DynClone + Send {
    /// Something happened.
    fn on(&mut self, cx: &mut Context, signal: Signal);

    /// When it wants [`Signal::Due`]. A moment in the past means now.
    fn next(&self) -> Option<Time> {
        None
    }
}

dyn_clone::clone_trait_object!(Healer);

/// The family of healing rules.
#[derive(Clone, Debug, PartialEq)]
pub struct Heal;

impl Family for Heal {
    type Object = dyn Healer;
    const NAME: &'static str = "heal";
    const TABLE: &'static [Entry<dyn Healer>] = &[
        restart::ENTRY,
        replace::ENTRY,
        migrate::ENTRY,
        consecutive_errors::ENTRY,
        quarantine::ENTRY,
        success_rate::ENTRY,
        drain::ENTRY,
        canary::ENTRY,
    ];
}

/// What a rule does about signals at given moments, without a world. At one instant signals come before [`Signal::Due`].
#[doc(hidden)]
pub fn replay(
    rule: &mut dyn Healer,
    loads: &[(NodeId, u32)],
    signals: &[(Time, Signal)],
    until: Time,
) -> Vec<(Time, Remedy)> {
    let mut signals = signals.iter().copied().peekable();
    let mut done = Vec::new();
    loop {
        let due = rule.next().unwrap_or(Time::NEVER);
        let (now, signal) = signals.next_if(|next| next.0 <= due).unwrap_or((due, Signal::Due));
        if now > until {
            return done;
        }
        let mut cx = Context { now, nodes: loads.len(), loads, remedies: Vec::new() };
        rule.on(&mut cx, signal);
        done.extend(cx.remedies.into_iter().map(|remedy| (now, remedy)));
    }
}

/// Second and name of each remedy in a hundred seconds. Of five workers, worker i has 3 i tasks.
#[cfg(test)]
fn remedy_log(policy: &str, signals: &[(u64, Signal)]) -> String {
    let signals: Vec<_> = signals.iter().map(|&(second, signal)| (Time(second * 1_000_000), signal)).collect();
    let loads = [0, 1, 2, 3, 4].map(|node| (NodeId(node), 3 * u32::from(node)));
    let done = replay(&mut *crate::testing::build_policy::<Heal>(policy), &loads, &signals, Time(100_000_000));
    let told = |(at, remedy): &(Time, Remedy)| {
        format!("{} {}", at.0 / 1_000_000, format!("{remedy:?}").split(' ').next().unwrap())
    };
    done.iter().map(told).collect::<Vec<_>>().join(", ")
}
