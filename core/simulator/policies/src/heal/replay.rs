//! A driver that runs one self-healing rule on a list of signals, which are events such as a worker
//! going down.

use super::{Context, Healer, Remedy, Signal};
use switchyard_base::clock::Time;
use switchyard_base::ids::NodeId;

/// Feeds timed `signals` to `rule` outside a simulation, and returns its remedies (the actions that
/// it requests). `loads` holds each worker's task count. Signals come before the rule's own timer,
/// [`Signal::Due`], at the same instant.
pub fn replay_signals(
    rule: &mut dyn Healer,
    loads: &[(NodeId, u32)],
    signals: &[(Time, Signal)],
    until: Time,
) -> Vec<(Time, Remedy)> {
    let mut signals = signals.iter().copied().peekable();
    let mut remedies = Vec::new();
    loop {
        let timer_at = rule.next().unwrap_or(Time::NEVER);
        let (now, signal) =
            signals.next_if(|&(at, _)| at <= timer_at).unwrap_or((timer_at, Signal::Due));
        if now > until {
            return remedies;
        }
        let mut cx = Context { now, nodes: loads.len(), loads, remedies: Vec::new() };
        rule.on(&mut cx, signal);
        remedies.extend(cx.remedies.into_iter().map(|remedy| (now, remedy)));
    }
}
