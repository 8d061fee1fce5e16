//! Sites (network endpoints): lookup by name, and the peers of each.

use crate::world::World;
use crate::world::control::plane::ControlPlane;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::setup::Setup;
use crate::world::workers::table::Workers;
use switchyard_base::ids::{ClassId, ReplicaId};
use switchyard_scenario::{ALL_PEERS, CLIENT_PREFIX, GATEWAY, SINGLE_CONTROL_NODE};
use switchyard_text::{Message, message};
use switchyard_trace::trace::Site;

/// The sites of a run, for looking up their names, regions and states.
#[derive(Clone, Copy)]
pub(in crate::world) struct Sites<'a> {
    pub control_plane: &'a ControlPlane,
    pub workers: &'a Workers,
    pub setup: &'a Setup,
}

impl World {
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn sites(&self) -> Sites<'_> {
        Sites { control_plane: &self.control_plane, workers: &self.workers, setup: &self.setup }
    }
}

impl Sites<'_> {
    /// Returns the control node, worker, client or gateway called `name`.
    pub fn site_by_name(&self, name: &str) -> Result<Site, Message> {
        if let Some(control) = self.control_by_name(name) {
            return Ok(Site::Control(control));
        }
        if name == GATEWAY {
            return Ok(Site::Gateway);
        }
        if let Ok(node) = self.workers.node_by_name(name) {
            return Ok(Site::Worker(node));
        }
        // Each task class has one client, which is named after it.
        let class_index = |name| self.setup.classes.iter().position(|class| class == name);
        match name.strip_prefix(CLIENT_PREFIX).and_then(class_index) {
            Some(index) => Ok(Site::Client(ClassId(index as u16))),
            None if name == SINGLE_CONTROL_NODE && !self.control_plane.is_replicated() => {
                Ok(Site::Control(ReplicaId(0)))
            }
            None => Err(message!(
                "there is neither a control node nor a worker nor a client {name:?}, and it is \
                 not the gateway",
                "没有名为“{name}”的控制节点、工作节点或客户端，它也不是网关"
            )),
        }
    }

    /// Returns the directed links between the sites named `from` and `to`. One of the names may be
    /// the wildcard [`ALL_PEERS`].
    pub fn links_between(
        &self,
        from: &str,
        to: &str,
        active_policies: &ActivePolicies,
    ) -> Result<Vec<(Site, Site)>, Message> {
        match (from, to) {
            (ALL_PEERS, ALL_PEERS) => Err(message!(
                "only one end of a link can be all: name a node at the other",
                "至少应写明一端，不能两端都是 all"
            )),
            (ALL_PEERS, to) => self.site_by_name(to).map(|to| {
                self.peers_of(to, active_policies).into_iter().map(|from| (from, to)).collect()
            }),
            (from, ALL_PEERS) => self.site_by_name(from).map(|from| {
                self.peers_of(from, active_policies).into_iter().map(|to| (from, to)).collect()
            }),
            (from, to) => Ok(vec![(self.site_by_name(from)?, self.site_by_name(to)?)]),
        }
    }

    /// Returns the sites with which `site` exchanges messages.
    pub fn peers_of(&self, site: Site, active_policies: &ActivePolicies) -> Vec<Site> {
        let controls = (0..self.control_plane.nodes.len() as u8).map(ReplicaId).map(Site::Control);
        let workers = self.workers.ids().map(Site::Worker);
        let clients = (0..self.setup.classes.len() as u16).map(ClassId).map(Site::Client);
        match site {
            Site::Client(_) => vec![Site::Gateway],
            Site::Gateway => controls.chain(clients).collect(),
            Site::Control(_) => controls
                .filter(|other| *other != site)
                .chain([Site::Gateway])
                .chain(workers)
                .collect(),
            Site::Worker(_)
                if self.setup.has_calls || active_policies.uses_membership_protocol() =>
            {
                controls.chain(workers.filter(|other| *other != site)).collect()
            }
            Site::Worker(_) => controls.collect(),
        }
    }
}
