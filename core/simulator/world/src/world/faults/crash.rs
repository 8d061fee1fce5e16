//! Faults of the control plane and the network: crashes, pauses, partitions and forced timeouts.

use crate::world::World;
use crate::world::control::host::ReplicaHost;
use crate::world::control::node::Replica;
use crate::world::network::link::Network;
use crate::world::network::site::Sites;
use crate::world::network::transport::Transport;
use switchyard_base::clock::Duration;
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_consensus::{ProtocolParams as _, Request, RequestId};
use switchyard_scenario::{DirectedLink, FOLLOWER, Input, LEADER, OTHER_CONTROL_NODES, Slow};
use switchyard_text::{Message, Phrase, message, phrase};
use switchyard_trace::trace::{AnySink, EventKind, Site};

impl World {
    /// Handles an `input` about the control plane or the network. Returns `false` for any other
    /// input.
    pub(in crate::world) fn on_outage_input(
        &mut self,
        input: &Input,
        sink: &mut AnySink<'_>,
    ) -> bool {
        match input {
            Input::Crash(name) => self
                .with_control(name, |world, node| world.replica_host().crash_replica(node, sink)),
            Input::Restart(name) => {
                self.with_control(name, |world, node| world.restart_replica(node, sink))
            }
            Input::Pause(name) => self.with_control(name, |world, node| {
                world.control_plane.update_replica(node, |replica| replica.paused = true);
                world.timeline.emit(sink, Site::Control(node), None, EventKind::ReplicaPaused);
            }),
            Input::Resume(name) => self.with_control(name, |world, node| {
                world.control_plane.update_replica(node, |replica| replica.paused = false);
                world.timeline.emit(sink, Site::Control(node), None, EventKind::ReplicaResumed);
                world.catch_up_after_pause(node, sink);
            }),
            Input::Slow(Slow { node, delay, .. }) => self.with_control(node, |world, node| {
                world.control_plane.set_processing_delay(
                    node,
                    delay.unwrap_or_default(),
                    &mut world.timeline,
                    sink,
                );
                world.drain_inbox(node, sink);
            }),
            Input::Timeout(name) => self.with_control(name, |world, node| {
                if let Some(plane) = &mut world.control_plane.replicated {
                    // `patience` is the range of the election timeout.
                    let [min_timeout, _] = plane.params.patience();
                    plane.is_first_leader_nominated |= world.timeline.now.0 < min_timeout.0;
                }
                world.step_on_request(node, Request::Campaign, None, sink);
            }),
            Input::Transfer(name) => self.with_control(name, |world, to| {
                let Some(leader) = world.control_plane.leader() else { return };
                let request = Request::Transfer { id: RequestId(0), to };
                world.step_on_request(leader, request, None, sink);
            }),
            Input::Partition(groups) => self.transport().partition(groups, sink),
            Input::Cut(DirectedLink { from, to }) => {
                let ends = self
                    .sites()
                    .site_by_name(from)
                    .and_then(|from| Ok((from, self.sites().site_by_name(to)?)));
                if let Ok((from, to)) = ends {
                    let cut_links = u32::from(self.network.cut(from, to, self.timeline.next_seq));
                    self.timeline.emit(sink, from, None, EventKind::NetworkCut { ways: cut_links });
                }
                true
            }
            Input::Heal(_) => {
                self.timeline.periodic_timers -= self.network.heal();
                self.timeline.emit(sink, Site::Gateway, None, EventKind::NetworkHealed);
                true
            }
            _ => false,
        }
    }

    fn restart_replica(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        if self.control_plane.nodes[control.index()]
            .replica
            .as_ref()
            .is_some_and(|replica| replica.disk.corrupted_entries.is_empty())
        {
            self.start_replica(control, None, sink)
        } else {
            self.restart_corrupted(control, sink)
        }
    }

    /// Starts a node from a disk that it considers intact.
    pub(in crate::world) fn start_replica(
        &mut self,
        control: ReplicaId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        self.control_plane.update_replica(control, |replica| replica.halted = false);
        let cause =
            self.timeline.emit(sink, Site::Control(control), cause, EventKind::ReplicaRestarted);
        self.boot_replica(control, cause, sink);
        self.control_plane.update_availability(
            &self.network,
            &mut self.stats.counts,
            self.timeline.now,
        );
    }

    /// Runs `action` on the control node called `name`. Returns whether there is one.
    pub(in crate::world) fn with_control(
        &mut self,
        name: &str,
        action: impl FnOnce(&mut Self, ReplicaId),
    ) -> bool {
        let found = self.sites().control_by_name(name);
        if let Some(node) = found {
            action(self, node);
        }
        found.is_some()
    }
}

impl Sites<'_> {
    /// Checks whether an `input` about the control plane or the network would be accepted. Returns
    /// `None` for any other input.
    pub fn check_outage_input(
        &self,
        input: &Input,
        network: &Network,
    ) -> Option<Result<(), Message>> {
        let replica = |name: &str| {
            self.control_by_name(name)
                .and_then(|id| Some((id, self.control_plane.nodes[id.index()].replica.as_deref()?)))
        };
        let require = |name: &str, condition: fn(&Replica) -> bool, error: Phrase| {
            let (_, replica) = replica(name)?;
            Some(if condition(replica) {
                Ok(())
            } else {
                Err(message!("{name} {error}", "{name} {error}"))
            })
        };
        let or_unknown_node = |found: Option<Result<(), Message>>, name: &str| {
            Some(found.unwrap_or_else(|| {
                Err(message!("there is no control node {name:?}", "没有控制节点“{name}”"))
            }))
        };

        match input {
            Input::Crash(name) => require(
                name,
                |replica| replica.is_up() || replica.repairing.is_some(),
                phrase!("is down already", "已经宕机"),
            ),
            Input::Restart(name) => {
                require(name, |replica| !replica.is_up(), phrase!("is not down", "没有宕机"))
            }
            Input::Pause(name) => require(
                name,
                Replica::is_healthy,
                phrase!("is down or paused already", "已经宕机或暂停"),
            ),
            Input::Resume(name) => {
                require(name, |replica| replica.paused, phrase!("is not paused", "没有暂停"))
            }
            Input::Slow(slow) => {
                let is_up = require(&slow.node, Replica::is_up, phrase!("is down", "已宕机"))?;
                Some(is_up.and_then(|()| self.check_delay(slow)))
            }
            Input::Timeout(name) => or_unknown_node(
                require(name, Replica::is_healthy, phrase!("is down or paused", "已宕机或暂停")),
                name,
            ),
            Input::Transfer(name) => {
                let target = self.control_by_name(name);
                Some(match (target, self.control_plane.leader()) {
                    (None, _) => {
                        Err(message!("there is no control node {name:?}", "没有控制节点“{name}”"))
                    }
                    (_, None) => Err(message!("there is no leader", "没有领导者")),
                    (target, leader) if target == leader => {
                        Err(message!("{name} leads already", "{name} 已经是领导者"))
                    }
                    _ => Ok(()),
                })
            }
            Input::Partition(groups) => Some(
                groups
                    .iter()
                    .flatten()
                    .filter(|name| !self.is_role(name, OTHER_CONTROL_NODES))
                    .try_for_each(|name| self.site_by_name(name).map(drop)),
            ),
            Input::Cut(DirectedLink { from, to }) => {
                Some(self.site_by_name(from).and_then(|_| self.site_by_name(to)).map(drop))
            }
            Input::Heal(_) => Some(if network.is_fault_free() {
                Err(message!("nothing is cut", "网络没有切断"))
            } else {
                Ok(())
            }),
            _ => None,
        }
    }

    fn check_delay(&self, slow: &Slow) -> Result<(), Message> {
        let replica = self
            .control_by_name(&slow.node)
            .and_then(|id| self.control_plane.nodes[id.index()].replica.as_ref());
        let current_delay = replica.map_or(Duration::ZERO, |replica| replica.delay);
        match (slow.factor, slow.delay) {
            (None, Some(delay)) if delay != current_delay => Ok(()),
            (None, Some(_)) => {
                Err(message!("{} already has that speed", "{} 已经是这个速度", slow.node))
            }
            _ => Err(message!(
                "{} is a control node: expected a delay, and nothing else",
                "{} 是控制节点：只需写 delay",
                slow.node
            )),
        }
    }

    /// Returns whether `name` is the keyword `role` for control nodes, rather than the name of a
    /// worker.
    fn is_role(&self, name: &str, role: &str) -> bool {
        name == role && self.control_plane.is_replicated() && !self.workers.contains_name(name)
    }

    /// Returns the control node that `name` refers to, either directly or by its role as leader or
    /// follower.
    pub fn control_by_name(&self, name: &str) -> Option<ReplicaId> {
        if name == LEADER {
            return self.control_plane.leader();
        }
        if self.is_role(name, FOLLOWER) {
            let leader = self.control_plane.leader()?.0;
            let count = self.control_plane.nodes.len() as u8;
            let mut next = (1..count).map(|step| ReplicaId((leader + step) % count));
            return next.find(|id| self.is_reachable(Site::Control(*id)));
        }
        let named = |replica: &Replica| &*replica.name == name;
        let index = self
            .control_plane
            .nodes
            .iter()
            .position(|node| node.replica.as_deref().is_some_and(named));
        index.map(|index| ReplicaId(index as u8))
    }
}

impl Transport<'_> {
    /// Cuts every link between sites in different `groups`.
    fn partition(&mut self, groups: &[Vec<String>], sink: &mut AnySink<'_>) -> bool {
        let sites = groups.iter().map(|group| {
            group.iter().filter_map(|name| self.sites().site_by_name(name).ok()).collect()
        });
        let mut sites: Vec<Vec<Site>> = sites.collect();
        if let Some(index) = groups.iter().position(|group| {
            group.iter().any(|name| self.sites().is_role(name, OTHER_CONTROL_NODES))
        }) {
            let named = sites.concat();
            let controls =
                (0..self.control_plane.nodes.len() as u8).map(ReplicaId).map(Site::Control);
            sites[index].extend(controls.filter(|site| !named.contains(site)));
        }
        let mut cut_links = 0;
        for (index, group) in sites.iter().enumerate() {
            for other in sites
                .iter()
                .enumerate()
                .filter(|(other, _)| *other != index)
                .flat_map(|(_, group)| group)
            {
                for site in group {
                    cut_links += u32::from(self.network.cut(*site, *other, self.timeline.next_seq));
                }
            }
        }
        self.timeline.emit(sink, Site::Gateway, None, EventKind::NetworkCut { ways: cut_links });
        true
    }
}

impl ReplicaHost<'_> {
    fn crash_replica(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        self.control_plane.stop_repair(control, self.timeline);
        let Some(replica) = &mut self.control_plane.nodes[control.index()].replica else { return };
        let lost = replica.pending_write_count();
        let timers = std::mem::take(&mut replica.timers);
        replica.process = None;
        // Forget the state that a primary saves while it temporarily does not serve.
        replica.not_serving = None;

        let lost_acknowledged = replica.disk.crash();
        if let Some(plane) = &mut self.control_plane.replicated {
            plane.checker.record_crash(control);
            if lost > 0 {
                // Tell the safety checker that unacknowledged commits may have been lost with the
                // writes.
                plane.checker.retract_commits(plane.last_applied);
            }
        }

        // Drop the effects that were waiting for disk writes.
        replica.held_effects.clear();
        replica.inbox.clear();
        replica.paused = false;
        replica.delay = Duration::ZERO;
        self.timeline.event_queue.cancel(std::mem::replace(&mut replica.busy_timer, TimerId::NONE));
        for armed in timers.into_iter().flatten() {
            self.timeline.event_queue.cancel(armed.id);
        }

        let mut cause = self.timeline.emit(
            sink,
            Site::Control(control),
            None,
            EventKind::ReplicaCrashed { lost },
        );
        if lost_acknowledged > 0 {
            let kind = EventKind::DiskForgot { writes: lost_acknowledged };
            cause = self.timeline.emit(sink, Site::Control(control), cause, kind).or(cause);
        }
        self.step_down(control, cause, sink);
    }
}
