//! Describes events about autoscalers and sharded data as sentences.

use super::{fill_text, format_replicas};
use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard::trace::{Adjustment, Retirement, ScaleBasis, ScaleLimit};

/// Describes an `adjustment` that occurred at the site named `site_name`.
pub(super) fn sentence(
    frame: &Frame,
    lang: Lang,
    site_name: &str,
    adjustment: Adjustment,
) -> String {
    let fill = |text, values: &[&dyn ToString]| fill_text(lang, text, values);
    let name = |node| frame.node_name(node);
    let pool_name = |pool: u8| {
        frame
            .session()
            .scenario()
            .pools()
            .get(usize::from(pool))
            .map(|pool| pool.name.clone())
            .unwrap_or_default()
    };
    match adjustment {
        Adjustment::ReplicasDecided { service, from, to, recommended, load, basis, limit } => {
            let reason = match basis {
                ScaleBasis::Metric => fill(Text::ByMetric, &[&load, &recommended]),
                ScaleBasis::Forecast => fill(Text::ByForecast, &[&recommended]),
                ScaleBasis::Schedule => fill(Text::BySchedule, &[&recommended]),
            };
            let limit_note = match limit {
                Some(ScaleLimit::Window) => lang.translate(Text::HeldByWindow),
                Some(ScaleLimit::Policy) => lang.translate(Text::HeldByPolicy),
                Some(ScaleLimit::Bounds) => lang.translate(Text::HeldByBounds),
                None => "",
            };
            let replicas = format_replicas(lang, to.into());
            if from == to {
                fill(
                    Text::EvReplicasHeld,
                    &[&frame.service_name(service), &replicas, &reason, &limit_note],
                )
            } else {
                fill(
                    Text::EvReplicasChanged,
                    &[&frame.service_name(service), &from, &replicas, &reason, &limit_note],
                )
            }
        }
        Adjustment::NodesOrdered { pool, nodes, pending } => fill(
            if pending == 0 { Text::EvNodesMinimum } else { Text::EvNodesOrdered },
            &[&nodes, &pool_name(pool), &pending],
        ),
        Adjustment::ReplacementOrdered { pool, replaces } => {
            fill(Text::EvReplacementOrdered, &[&replaces, &pool_name(pool)])
        }
        Adjustment::NodeRetiring { node, reason } => {
            let text = match reason {
                Retirement::Unneeded => Text::EvNodeUnneeded,
                Retirement::Replaced => Text::EvNodeReplaced,
                Retirement::SpotNotice => Text::EvSpotNotice,
            };
            fill(text, &[&name(node)])
        }
        Adjustment::NodeKept { node } => fill(Text::EvNodeKept, &[&name(node)]),
        Adjustment::RebalancePlanned { nodes, copies } => {
            let nodes = lang.count(nodes.into(), Text::NodeCountOne, Text::NodeCount);
            let replicas =
                lang.count(copies.into(), Text::ShardReplicaCountOne, Text::ShardReplicaCount);
            fill(Text::EvRebalance, &[&nodes, &replicas])
        }
        Adjustment::ShardCopying { shard, from, to } => {
            fill(Text::EvShardCopying, &[&shard, &name(from), &name(to)])
        }
        Adjustment::ShardCopyAborted { shard, from, to } => {
            fill(Text::EvShardAborted, &[&shard, &name(from), &name(to)])
        }
        Adjustment::ShardMoved { shard, from: Some(from), to } => {
            fill(Text::EvShardMoved, &[&shard, &name(from), &name(to)])
        }
        Adjustment::ShardMoved { shard, from: None, to } => {
            fill(Text::EvShardRestored, &[&shard, &name(to)])
        }
        Adjustment::ShardsLost { node, shards } => {
            fill(Text::EvShardsLost, &[&name(node), &shards])
        }
        Adjustment::ReadMisdirected { task, shard } => {
            fill(Text::EvMisdirected, &[&frame.task_name(task), &shard, &site_name])
        }
    }
}
