//! A note (a warning to the scenario's author) for a control plane whose timeouts are too short for
//! the delays of its links and disks.

use super::{Context, Note};
use crate::Network;
use switchyard_base::clock::Duration;
use switchyard_base::dist::Sampler;
use switchyard_base::policy::Value;
use switchyard_base::rng::Rng;
use switchyard_consensus::{ControlPlaneConfig, ProtocolParams as _};
use switchyard_text::message;

/// The number of draws from which the range of a latency is estimated.
const SAMPLES: usize = 100;

pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    let Some(control) = &cx.scenario.control else { return };
    let ControlPlaneConfig::Replicas {
        nodes: nodes @ 2.., sync: disk_write_latency, params, ..
    } = *control.build()
    else {
        return;
    };

    let network = &cx.scenario.network;
    let latency =
        network.latency.as_ref().map_or(Network::REPLICATED_LATENCY, |latency| latency.mean());
    let one_way = latency + max_region_latency(network, nodes.into());
    // A request for a vote waits for a disk on both sides. The pings of primary-backup (the
    // protocol that `waits_for_all` replicas) wait for none, unless a disk stalls.
    let leader_timeout_range = params.patience();
    let [min_timeout, _] = leader_timeout_range;
    let write = if params.waits_for_all() && disk_write_latency < min_timeout {
        Duration::ZERO
    } else {
        disk_write_latency
    };
    let round_trip = one_way + one_way + write + write;
    let limit = params.round_trip_max();

    let heartbeat_gap = control.params().find_map(|(param, value)| match value {
        Value::Duration(heartbeat) if param.key == "heartbeat" => {
            Some(*heartbeat + latency_range(network))
        }
        _ => None,
    });

    let cause = if round_trip >= limit {
        message!(
            "a round trip with its disk writes takes {round_trip}, and has to take less than \
             {limit}",
            "一次往返连同写盘需要 {round_trip}，而它必须短于 {limit}"
        )
    } else if let Some(gap) = heartbeat_gap.filter(|gap| *gap >= min_timeout) {
        message!(
            "heartbeats can arrive {gap} apart, and the shortest timeout is {min_timeout}",
            "两次心跳的到达间隔可达 {gap}，而最短的超时是 {min_timeout}"
        )
    } else {
        return;
    };
    notes.push(Note::new(
        "",
        message!(
            "the timeouts of the control plane are too short to rely on a stable leader: {cause}",
            "控制平面的超时太短，领导者可能无法保持稳定：{cause}"
        ),
    ));
}

/// Returns the extra latency between the two control nodes that are furthest apart.
fn max_region_latency(network: &Network, nodes: usize) -> Duration {
    let distance = |from, to| {
        network.regions.get(network.control_region(from)?)?.get(network.control_region(to)?)
    };
    let pairs = (0..nodes)
        .flat_map(|from| (0..nodes).map(move |to| (from, to)))
        .filter(|(from, to)| from != to);
    pairs.filter_map(|(from, to)| distance(from, to)).copied().max().unwrap_or_default()
}

/// Returns the difference between the longest and the shortest of `SAMPLES` random latencies,
/// rounded down to whole milliseconds.
fn latency_range(network: &Network) -> Duration {
    let Some(Ok(sampler)) = network.latency.as_ref().map(Sampler::new) else {
        return Duration::ZERO;
    };
    let mut rng = Rng::stream(0, "latency");
    let samples = (0..SAMPLES).map(|_| sampler.sample(&mut rng).0);
    let (min, max) =
        samples.fold((u64::MAX, 0), |(min, max), sample| (min.min(sample), max.max(sample)));
    Duration::from_millis((max - min) / 1_000)
}
