//! Notes on shards that their readers may not reach.

use super::{Context, Note};
use crate::TierSetup;
use switchyard_text::message;

pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    let Some(data) = &cx.scenario.data else { return };
    let is_reader =
        |source: &u16| data.read_by.contains(&cx.scenario.workload[usize::from(*source)].class);
    let tiers: Vec<&TierSetup> =
        cx.tiers.tiers.iter().filter(|tier| tier.sources.iter().any(is_reader)).collect();
    if tiers.is_empty() {
        return;
    }

    let index = cx.node_index.get_or_init(|| cx.scenario.node_index());
    let mut common: Vec<_> = (0..index.count()).collect();
    for tier in &tiers {
        let workers = tier.workers(index);
        common.retain(|worker| workers.contains(worker));
    }

    if common.is_empty() {
        let reason = message!(
            "these classes have no node in common, so shards lie on all nodes, and a read cannot \
             run unless a holder is among its class's nodes; give the classes the same nodes",
            "这些类别没有共同的节点，所以分片存放在所有节点上；\
             持有者都不在本类别的 nodes 中时，读请求无法运行；请让这些类别使用相同的节点"
        );
        notes.push(Note::surprise("data.read_by", reason));
    } else if common.len() < data.replicas.into() {
        let reason = message!(
            "shards lie only on nodes that all of their readers may use, and the number of those \
             is {}",
            "分片只存放在所有读取类别都能使用的节点上，而这样的节点只有 {} 个",
            common.len()
        );
        notes.push(Note::surprise("data.replicas", reason));
    }

    let has_spares =
        cx.scenario.redundancy.as_ref().is_some_and(|it| (it.needed as usize) < index.count());
    if has_spares || tiers.iter().any(|tier| tier.service.is_some()) {
        let reason = message!(
            "shards also lie on spares and on nodes without a container of the readers' service, \
             where no read can run",
            "分片也会存放在备用节点和没有读取方服务容器的节点上，读请求无法在这些节点上运行"
        );
        notes.push(Note::surprise("data.read_by", reason));
    }
}
