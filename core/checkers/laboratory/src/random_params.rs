//! Draws a protocol's parameters from wide ranges, to try its optional features in combination.
//!
//! [`super::protocol_params::vary`] mostly switches features off, which exposes an injected bug
//! sooner. This module mostly leaves them on, because a bug in a feature cannot appear while the
//! feature is off.

use switchyard_base::clock::Duration;
use switchyard_base::policy::{Param, ParamKind, Value};
use switchyard_base::rng::Rng;
use switchyard_consensus::ControlPolicy;

/// The parameters that decide whether there are leases, and how much clock drift they allow.
pub(super) const LEASE_KEYS: [&str; 5] =
    ["reads", "leader_stickiness", "lease", "drift", "election_timeout_min"];

/// The values of numeric parameters. Durations are in milliseconds, and fractions in percent.
const CANDIDATE_VALUES: [(&str, &[u32]); 14] = [
    ("nodes", &[2, 4, 5, 5, 7]),
    ("backups", &[2, 3]),
    ("election_timeout_min", &[130, 200, 290]),
    ("election_timeout_max", &[160, 600, 1_500]),
    ("heartbeat", &[15, 30, 100]),
    ("lease", &[40, 80, 125, 149]),
    ("drift", &[0, 10, 25]),
    ("settle", &[1, 100]),
    ("sync", &[1, 5, 20]),
    ("append_entries_max", &[1, 2, 5]),
    ("in_flight_entries_max", &[1, 2, 5]),
    ("window", &[1, 2, 5]),
    ("snapshot_entries", &[1, 2, 3, 5]),
    ("trailing_entries", &[1, 3]),
];

/// Returns `original`, a protocol with its parameters, with random values for some of the
/// parameters that `can_vary` allows. A value that conflicts with the others is skipped.
pub(super) fn randomise_params(
    original: &ControlPolicy,
    can_vary: impl Fn(&str) -> bool,
    rng: &mut Rng,
) -> ControlPolicy {
    let mut control = original.clone();
    for param in original.entry().params.iter().filter(|param| can_vary(param.key)) {
        let Some(value) = draw_value(param, rng) else { continue };
        let mut changed = control.clone();
        if changed.set(param.key, value).is_ok() && changed.build().check().is_ok() {
            control = changed;
        }
    }
    control
}

/// Returns a random value for `param`, or `None` if it should keep its value.
fn draw_value(param: &Param, rng: &mut Rng) -> Option<Value> {
    if let ("reads", ParamKind::Choice { options, .. }) = (param.key, param.kind) {
        // Local reads promise nothing, so there would be nothing to check.
        let checked: Vec<_> =
            (0..options.len()).filter(|index| options[*index] != "local").collect();
        return Some(Value::Choice(checked[rng.below(checked.len() as u64) as usize]));
    }
    // Any other parameter changes with probability 1/4.
    if rng.below(4) > 0 {
        return None;
    }
    if let ParamKind::Flag { default } = param.kind {
        return Some(Value::Flag(!default));
    }
    let (_, values) = CANDIDATE_VALUES.iter().find(|(key, _)| *key == param.key)?;
    let value = values[rng.below(values.len() as u64) as usize];
    Some(match param.kind {
        ParamKind::Duration { .. } => Value::Duration(Duration::from_millis(value.into())),
        ParamKind::Real { .. } => Value::Real(f64::from(value) / 100.0),
        _ => Value::Integer(value.into()),
    })
}
