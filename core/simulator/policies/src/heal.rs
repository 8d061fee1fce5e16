//! Self-healing: automatic remedies for a worker that is down, slow or about to fail, a task that
//! kills workers, or a new policy that is worse than the old one.
//!
//! A rule receives [`Signal`]s and responds with [`Remedy`]s. Each rule has a budget, and reports
//! when the budget prevents a remedy. The tasks of a lost worker are requeued without any rule;
//! `quarantine` limits that requeueing. The rules run outside the control plane and keep their
//! state when the leader changes.

mod restart;
mod replace;
mod migrate;
mod consecutive_errors;
mod quarantine;
pub(crate) mod success_rate;
mod drain;
mod canary;

mod ejection;
pub(crate) mod replay;

use dyn_clone::DynClone;
use serde::Serialize;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_base::policy::{Entry, Extensible, Family};

/// An event that is reported to a healing rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Signal {
    /// The time returned by [`Healer::next`] has come.
    Due,
    /// The failure detector declared a worker down.
    Down(NodeId),
    /// A worker no longer counts as down: it is up again, was added, or was removed.
    Up(NodeId),
    /// A worker is predicted to fail.
    Warned(NodeId),
    /// A worker answered, or its client timed out. `canary` is whether the worker was chosen by a
    /// new load balancer that is on trial.
    Answer { node: NodeId, ok: bool, took: Duration, canary: bool },
    /// A worker was lost while it ran this task, for the `times`-th time.
    Lost { task: TaskId, times: u32 },
    /// A change of balancer was requested.
    Change,
}

/// An action of a healing rule, with the measurements that it was based on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum Remedy {
    /// Restarts a worker. `after` is the time since it was declared down.
    Restart { node: NodeId, after: Duration },
    /// Takes a worker out of service and adds one like it.
    Replace { node: NodeId },
    /// Moves `tasks` tasks off a worker, preserving their progress.
    Migrate { node: NodeId, tasks: u32 },
    /// Stops assigning tasks to a worker for at least `length`.
    Eject { node: NodeId, length: Duration },
    /// Ends an ejection.
    Return { node: NodeId },
    /// Stops dispatching a task.
    Quarantine { task: TaskId, times: u32 },
    /// Moves everything off a worker.
    Drain { node: NodeId },
    /// Ends a drain.
    Uncordon { node: NodeId },
    /// Lets a new balancer place this share of the tasks.
    Trial { percent: u32 },
    /// Adopts the balancer on trial. The fields are the mean response times of the new and the old
    /// balancer.
    Promote { canary: Duration, baseline: Duration },
    /// Ends the trial and keeps the old balancer.
    RollBack { canary: Duration, baseline: Duration },
    /// Does nothing about a worker, because the budget is spent.
    Withheld { node: NodeId },
}

/// The inputs and outputs of a healing rule.
pub struct Context<'a> {
    /// The current time.
    pub now: Time,
    /// Number of workers in service.
    pub nodes: usize,
    /// The workers that receive tasks, each with its task count. Provided with [`Signal::Due`].
    pub loads: &'a [(NodeId, u32)],
    /// The remedies that the rule has requested.
    pub remedies: Vec<Remedy>,
}

/// A self-healing rule.
///
/// The scenario needs an end time, `until`.
/// [`Policy::custom`](switchyard_base::policy::Policy::custom) makes an element of `policies.heal`,
/// which is a `Stack` (list) of rules:
///
/// ```
/// # mod switchyard { pub use {switchyard_base::*, switchyard_policies::*}; }
/// use switchyard::heal::{Context, Heal, Healer, Remedy, Signal};
/// use switchyard::policy::{Entry, Policy, Stack};
///
/// #[derive(Clone)]
/// struct ReplaceEarly;
///
/// impl Healer for ReplaceEarly {
///     fn on(&mut self, cx: &mut Context, signal: Signal) {
///         if let Signal::Warned(node) = signal {
///             cx.remedies.push(Remedy::Replace { node });
///         }
///     }
/// }
///
/// static EARLY: Entry<dyn Healer> = Entry::new("replace_early", &[], |_| Box::new(ReplaceEarly));
/// let heal = Stack(vec![Policy::<Heal>::custom(&EARLY)]);
/// ```
pub trait Healer: DynClone + Send {
    /// Handles `signal`, adding any remedies to `cx`.
    fn on(&mut self, cx: &mut Context, signal: Signal);

    /// Returns when the rule next needs [`Signal::Due`]. A time in the past means now, so the
    /// rule must move or clear this time when it handles the signal.
    fn next(&self) -> Option<Time> {
        None
    }

    /// Tells the rule that the ejected `node` has been removed for good, which ends its ejection.
    fn forget(&mut self, _node: NodeId) {}

    /// Tells an outlier detector which of its workers other rules have ejected at present.
    #[doc(hidden)]
    fn set_ejected_by_others(&mut self, _nodes: Vec<NodeId>) {}
}

dyn_clone::clone_trait_object!(Healer);

/// The policy family of healing rules.
#[derive(Clone, Debug, PartialEq)]
pub struct Heal;

impl Extensible for Heal {}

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

/// Returns the second and name of each remedy within 100 seconds. There are five workers, and
/// worker i has 3 × i tasks.
#[cfg(test)]
fn remedy_log(policy: &str, signals: &[(u64, Signal)]) -> String {
    let signals: Vec<_> =
        signals.iter().map(|&(second, signal)| (Time(second * 1_000_000), signal)).collect();
    let loads = [0, 1, 2, 3, 4].map(|node| (NodeId(node), 3 * u32::from(node)));
    let remedies = replay::replay_signals(
        &mut *crate::testing::build_policy::<Heal>(policy),
        &loads,
        &signals,
        Time(100_000_000),
    );
    let describe = |(at, remedy): &(Time, Remedy)| {
        format!("{} {}", at.0 / 1_000_000, format!("{remedy:?}").split(' ').next().unwrap())
    };
    remedies.iter().map(describe).collect::<Vec<_>>().join(", ")
}
