//! Describes events about autoscalers and sharded data as sentences.

use super::{fill_text, format_replicas};
use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard_api::trace::{RetirementReason, ScaleBasis, ScaleLimit, ScalingEvent};

/// Describes an `adjustment` that occurred at the node or other part of the cluster named
/// `site_name`. `frame` is the displayed state of the run.
pub(super) fn sentence(
    frame: &Frame,
    lang: Lang,
    site_name: &str,
    adjustment: ScalingEvent,
) -> String {
    let fill = |text, values: &[&dyn ToString]| fill_text(lang, text, values);
    let node_name = |node| frame.node_name(node);
    let pool_name = |pool: u8| {
        frame
            .session()
            .model()
            .pools()
            .get(usize::from(pool))
            .map(|pool| pool.name.clone())
            .unwrap_or_default()
    };

    match adjustment {
        ScalingEvent::ReplicasDecided { service, from, to, recommended, load, basis, limit } => {
            let reason = match basis {
                ScaleBasis::Metric => fill(Text::ByMetric, &[&load, &recommended]),
                ScaleBasis::Forecast => fill(Text::ByForecast, &[&recommended]),
                ScaleBasis::Schedule => fill(Text::BySchedule, &[&recommended]),
            };
            let limit_note = match limit {
                Some(ScaleLimit::Window) => lang.translate(Text::LimitedByStabilisationWindow),
                Some(ScaleLimit::Policy) => lang.translate(Text::LimitedByScalingPolicy),
                Some(ScaleLimit::Bounds) => lang.translate(Text::LimitedByReplicaBounds),
                None => "",
            };
            let replicas = format_replicas(lang, to.into());
            if from == to {
                fill(
                    Text::EventReplicasUnchanged,
                    &[&frame.service_name(service), &replicas, &reason, &limit_note],
                )
            } else {
                fill(
                    Text::EventReplicasChanged,
                    &[&frame.service_name(service), &from, &replicas, &reason, &limit_note],
                )
            }
        }
        ScalingEvent::NodesOrdered { pool, nodes, pending } => fill(
            if pending == 0 { Text::EventNodesMinimum } else { Text::EventNodesOrdered },
            &[&nodes, &pool_name(pool), &pending],
        ),
        ScalingEvent::ReplacementOrdered { pool, replaces } => {
            fill(Text::EventReplacementOrdered, &[&replaces, &pool_name(pool)])
        }
        ScalingEvent::NodeRetiring { node, reason } => {
            let text = match reason {
                RetirementReason::Unneeded => Text::EventNodeUnneeded,
                RetirementReason::Replaced => Text::EventNodeReplaced,
                RetirementReason::SpotNotice => Text::EventSpotNotice,
            };
            fill(text, &[&node_name(node)])
        }
        ScalingEvent::NodeKept { node } => fill(Text::EventNodeDrainTimedOut, &[&node_name(node)]),
        ScalingEvent::RebalancePlanned { nodes, copies } => {
            let nodes = lang.translate_count(nodes.into(), Text::NodeCountOne, Text::NodeCount);
            let replicas = lang.translate_count(
                copies.into(),
                Text::ShardReplicaCountOne,
                Text::ShardReplicaCount,
            );
            fill(Text::EventRebalance, &[&nodes, &replicas])
        }
        ScalingEvent::ShardCopying { shard, from, to } => {
            fill(Text::EventShardCopying, &[&shard, &node_name(from), &node_name(to)])
        }
        ScalingEvent::ShardCopyAborted { shard, from, to } => {
            fill(Text::EventShardAborted, &[&shard, &node_name(from), &node_name(to)])
        }
        ScalingEvent::ShardMoved { shard, from: Some(from), to } => {
            fill(Text::EventShardMoved, &[&shard, &node_name(from), &node_name(to)])
        }
        ScalingEvent::ShardMoved { shard, from: None, to } => {
            fill(Text::EventShardRestored, &[&shard, &node_name(to)])
        }
        ScalingEvent::ShardsLost { node, shards } => {
            fill(Text::EventShardsLost, &[&node_name(node), &shards])
        }
        ScalingEvent::ReadMisdirected { task, shard } => {
            fill(Text::EventMisdirected, &[&frame.task_name(task), &shard, &site_name])
        }
    }
}
