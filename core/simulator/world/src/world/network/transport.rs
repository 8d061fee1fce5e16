//! The sending side of the network, which streams and datagrams share.

use crate::world::World;
use crate::world::clients::source::Tasks;
use crate::world::control::plane::ControlPlane;
use crate::world::network::link::Network;
use crate::world::network::site::Sites;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;

/// The parts that put messages on links and cut links. No receiver runs during these calls.
pub(in crate::world) struct Transport<'a> {
    pub network: &'a mut Network,
    pub control_plane: &'a mut ControlPlane,
    pub timeline: &'a mut Timeline,
    pub workers: &'a Workers,
    pub tasks: &'a Tasks,
    pub setup: &'a Setup,
}

impl World {
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn transport(&mut self) -> Transport<'_> {
        Transport {
            network: &mut self.network,
            control_plane: &mut self.control_plane,
            timeline: &mut self.timeline,
            workers: &self.workers,
            tasks: &self.tasks,
            setup: &self.setup,
        }
    }
}

impl Transport<'_> {
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn sites(&self) -> Sites<'_> {
        Sites { control_plane: self.control_plane, workers: self.workers, setup: self.setup }
    }
}
