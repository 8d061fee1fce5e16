//! A driver that runs one healing rule on a list of signals.

use super::{Context, Healer, Remedy, Signal};
use switchyard_base::clock::Time;
use switchyard_base::ids::NodeId;

/// Feeds timed `signals` to `rule` outside a simulation, and returns its remedies. Signals come
/// before a [`Signal::Due`] at the same instant.
pub fn replay_signals(
    rule: &mut dyn Healer,
    loads: &[(NodeId, u32)],
    signals: &[(Time, Signal)],
    until: Time,
) -> Vec<(Time, Remedy)> {
    let mut signals = signals.iter().copied().peekable();
    let mut remedies = Vec::new();
    loop {
        let due = rule.next().unwrap_or(Time::NEVER);
        let (now, signal) = signals.next_if(|&(at, _)| at <= due).unwrap_or((due, Signal::Due));
        if now > until {
            return remedies;
        }
        let mut cx = Context { now, nodes: loads.len(), loads, remedies: Vec::new() };
        rule.on(&mut cx, signal);
        remedies.extend(cx.remedies.into_iter().map(|remedy| (now, remedy)));
    }
}
