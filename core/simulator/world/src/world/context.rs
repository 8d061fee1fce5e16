//! The contexts through which requests, supervision, containers, elasticity and batch jobs reach
//! the state that all of them share.
//!
//! A context holds none of these parts, so a part can be borrowed beside it. It cannot send a
//! message or propose a command: a part returns what is to be done, and the world does it.
//!
//! A method that needs only a few fields, or runs for every request, takes those fields instead.
//! The sink is a parameter of its own, because there is none while a world is built.

use crate::world::clients::source::Tasks;
use crate::world::control::plane::ControlPlane;
use crate::world::network::site::Sites;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use switchyard_base::clock::Time;

/// The shared state for a part that sets timers and emits events.
pub(super) struct Context<'a> {
    pub setup: &'a Setup,
    pub active_policies: &'a ActivePolicies,
    pub timeline: &'a mut Timeline,
    pub control_plane: &'a mut ControlPlane,
    pub workers: &'a Workers,
    pub tasks: &'a Tasks,
}

/// The shared state for a part that only plans or builds a view.
pub(super) struct ReadContext<'a> {
    pub setup: &'a Setup,
    pub active_policies: &'a ActivePolicies,
    pub now: Time,
    pub control_plane: &'a ControlPlane,
    pub workers: &'a Workers,
    pub tasks: &'a Tasks,
}

/// Borrows the [`Context`] of a world. Unlike a method, a macro leaves the other fields free.
macro_rules! context {
    ($world:expr) => {
        $crate::world::context::Context {
            setup: &$world.setup,
            active_policies: &$world.active_policies,
            timeline: &mut $world.timeline,
            control_plane: &mut $world.control_plane,
            workers: &$world.workers,
            tasks: &$world.tasks,
        }
    };
}

/// Borrows the [`ReadContext`] of a world or of a [`Context`].
macro_rules! read_context {
    ($world:expr) => {
        $crate::world::context::ReadContext {
            setup: &$world.setup,
            active_policies: &$world.active_policies,
            now: $world.timeline.now,
            control_plane: &$world.control_plane,
            workers: &$world.workers,
            tasks: &$world.tasks,
        }
    };
}

pub(super) use {context, read_context};

impl ReadContext<'_> {
    pub fn sites(&self) -> Sites<'_> {
        Sites { control_plane: self.control_plane, workers: self.workers, setup: self.setup }
    }
}
