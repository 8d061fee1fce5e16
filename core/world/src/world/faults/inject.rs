//! Fine-grained fault injection: messages in flight, singly or by link; timers, clocks, disks and reads of a replicated
//! control plane.

use crate::ledger::{Command, Ledger};
use crate::world::control::node::Replica;
use crate::world::network::link::LinkImpairment;
use crate::world::{Timer, World};
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_base::pending::Rank;
use switchyard_consensus::{Alarm, Named as _, Reads, Request, RequestId, Settings as _};
use switchyard_scenario::{Impair, Input, ReadWay};
use switchyard_trace::trace::{AnySink, EventKind, Site};

/// The number of the first read; drafts have smaller ones.
pub(in crate::world) const FIRST_READ_ID: u64 = 1 << 48;

impl World {
    pub(in crate::world) fn check_injection(&self, input: &Input) -> Option<Result<(), String>> {
        let known = |name: &str| match self.control_by_name(name) {
            Some(_) => Ok(()),
            None => Err(format!("there is no control node {name:?}")),
        };
        let well = |name: &str| match self
            .control_by_name(name)
            .and_then(|id| self.control_nodes[id.index()].replica.as_ref())
        {
            Some(replica) if replica.is_healthy() => Ok(()),
            Some(_) => Err(format!("{name} is down or paused")),
            None => known(name),
        };
        let disk = |name: &str, full: bool, otherwise: &str| {
            let replica = self.control_by_name(name).and_then(|id| self.control_nodes[id.index()].replica.as_ref());
            match replica {
                Some(replica) if replica.disk.full == full => Ok(()),
                Some(_) => Err(format!("the disk of {name} {otherwise}")),
                None => known(name),
            }
        };
        let replicated =
            || if self.replicated_plane.is_some() { Ok(()) } else { Err("there are no control nodes".to_owned()) };
        match input {
            Input::Isolate(name) => Some(self.site_by_name(name).map(drop)),
            Input::Impair(Impair { from, to, .. }) => Some(self.links_between(from, to).map(drop)),
            Input::Drift { node, rate } if !(0.1..=10.0).contains(rate) => {
                Some(Err(format!("a rate of {rate} for {node}: expected 0.1 to 10")))
            }
            Input::LyingDisk { node, writes } => Some(self.check_lie(node, *writes)),
            Input::CorruptDisk { node, back } => Some(self.check_corruption(node, *back)),
            Input::CorruptResults(name) => Some(self.check_results(name)),
            Input::Drift { node, .. } | Input::SlowDisk { node, .. } => Some(known(node)),
            Input::FillDisk(name) => Some(disk(name, false, "is full already")),
            Input::FreeDisk(name) => Some(disk(name, true, "is not full")),
            Input::Snapshot(name) | Input::Read(name) => Some(well(name)),
            Input::ReadAs { node, way: ReadWay::Lease } if !self.holds_leases() => {
                Some(well(node).and(Err("there are no leases: set reads: lease on the control plane".to_owned())))
            }
            Input::ReadAs { node, .. } => Some(well(node)),
            Input::SplitVote(_) | Input::AlignTimers(_) | Input::SpreadTimers(_) | Input::Write(_) => {
                Some(replicated())
            }
            Input::Drop(message) | Input::Hold(message) | Input::Deliver(message) => {
                Some(if self.is_in_flight(Seq(*message)) {
                    Ok(())
                } else {
                    Err(format!("no message that was sent as #{message} is on its way"))
                })
            }
            _ => None,
        }
    }

    /// Does what such an input says; false when it is about something else.
    pub(in crate::world) fn on_injection(&mut self, input: &Input, sink: &mut AnySink<'_>) -> bool {
        match input {
            Input::Isolate(name) => {
                if let Ok(site) = self.site_by_name(name) {
                    self.isolate(site, sink);
                }
                true
            }
            Input::Impair(Impair { from, to, loss, duplicate, delay }) => {
                for (from, to) in self.links_between(from, to).unwrap_or_default() {
                    self.network.impair(LinkImpairment { from, to, loss: *loss, duplicate: *duplicate, delay: *delay });
                    self.emit(sink, from, None, EventKind::LinkImpaired { to });
                }
                true
            }
            Input::Drift { node, rate } => self.with_control(node, |world, node| {
                let rate = ((rate * 1_000.0 + 0.5) as u32).max(1);
                world.update_replica(node, |replica| replica.clock_rate = rate);
                world.emit(sink, Site::Control(node), None, EventKind::ClockChanged { rate });
            }),
            Input::SlowDisk { node, sync } => self.with_control(node, |world, node| {
                world.update_replica(node, |replica| replica.disk.sync_time = *sync);
                world.emit(sink, Site::Control(node), None, EventKind::DiskSlowed { sync: *sync });
            }),
            Input::LyingDisk { node, writes } => self.with_control(node, |world, node| {
                world.update_replica(node, |replica| replica.disk.set_unsynced_max(*writes));
                world.emit(sink, Site::Control(node), None, EventKind::DiskLies { writes: *writes });
            }),
            Input::CorruptDisk { node, back } => {
                self.with_control(node, |world, node| world.corrupt_disk(node, *back, sink))
            }
            Input::CorruptResults(name) => self.node_by_name(name).map(|node| self.corrupt_results(node, sink)).is_ok(),
            Input::FillDisk(name) => self.with_control(name, |world, node| {
                world.update_replica(node, |replica| replica.disk.full = true);
                world.emit(sink, Site::Control(node), None, EventKind::DiskChanged { full: true });
            }),
            Input::FreeDisk(name) => self.with_control(name, |world, node| {
                world.update_replica(node, |replica| replica.disk.full = false);
                world.emit(sink, Site::Control(node), None, EventKind::DiskChanged { full: false });
                world.on_synced(node, sink);
            }),
            Input::Snapshot(name) => self.with_control(name, |world, node| {
                let control = &world.control_nodes[node.index()];
                let Some(index) = control.replica.as_ref().map(|replica| replica.applied) else { return };
                let state = Arc::new(control.ledger.clone());
                let bytes = control.ledger.bytes();
                let request = Request::Snapshot { index, state, bytes };
                world.step_on_request(node, request, None, sink);
            }),
            Input::Read(name) => self.with_control(name, |world, node| world.read_at(node, Request::Read, sink)),
            Input::ReadAs { node, way } => self.with_control(node, |world, node| {
                let reads = match way {
                    ReadWay::Stale => Reads::Local,
                    ReadWay::ReadIndex => Reads::ReadIndex,
                    ReadWay::Lease => Reads::Lease,
                };
                world.read_at(node, |id| Request::ReadAs(id, reads), sink);
            }),
            Input::Write(letter) => {
                self.send_probe_write(Some(*letter), sink);
                true
            }
            Input::SplitVote(_) => self.set_election_timers(|world, _| world.now),
            Input::AlignTimers(_) => {
                let latest = self.election_timers().into_iter().map(|(_, due)| due).max();
                self.set_election_timers(|world, _| latest.unwrap_or(world.now))
            }
            Input::SpreadTimers(_) => {
                let Some([min, max]) = self.replicated_plane.as_ref().map(|plane| plane.params.patience()) else {
                    return true;
                };
                let step = Duration(max.0 / 2);
                self.set_election_timers(|world, place| world.now + min + Duration(step.0 * place as u64))
            }
            Input::Drop(message) | Input::Hold(message) | Input::Deliver(message) => {
                if !self.intercept_message(Seq(*message), input) {
                    self.intercept_packet(Seq(*message), input);
                }
                true
            }
            _ => false,
        }
    }

    pub(in crate::world) fn holds_leases(&self) -> bool {
        self.replicated_plane.as_ref().is_some_and(|plane| plane.params.abilities().leases)
    }

    /// A client asks a control node for what is recorded.
    fn read_at(
        &mut self,
        node: ReplicaId,
        request: impl FnOnce(RequestId) -> Request<Command, Arc<Ledger>>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(plane) = &mut self.replicated_plane else { return };
        let id = RequestId(FIRST_READ_ID + plane.read_indices.len() as u64);
        plane.read_indices.push(plane.last_applied);
        self.step_on_request(node, request(id), None, sink);
    }

    fn check_lie(&self, name: &str, writes: u32) -> Result<(), String> {
        let replica = self.control_by_name(name).and_then(|id| self.control_nodes[id.index()].replica.as_ref());
        match replica.map(|replica| replica.disk.unsynced_max()) {
            None => Err(format!("there is no control node {name:?}")),
            Some(lies) if lies == writes && writes == 0 => Err(format!("the disk of {name} tells the truth already")),
            Some(lies) if lies == writes => Err(format!("the disk of {name} lies already")),
            Some(_) => Ok(()),
        }
    }

    fn check_corruption(&self, name: &str, back: u32) -> Result<(), String> {
        let replica = self.control_by_name(name).and_then(|id| self.control_nodes[id.index()].replica.as_ref());
        match replica.map(|replica| replica.disk.corruptible_entry(back)) {
            None => Err(format!("there is no control node {name:?}")),
            Some(None) => Err(format!("the disk of {name} has no entry to corrupt there")),
            Some(Some(_)) => Ok(()),
        }
    }

    /// Cuts every way between a site and those it talks to.
    fn isolate(&mut self, here: Site, sink: &mut AnySink<'_>) {
        let mut ways = 0;
        for other in self.peers_of(here) {
            ways += u32::from(self.network.cut(here, other)) + u32::from(self.network.cut(other, here));
        }
        self.emit(sink, here, None, EventKind::NetworkCut { ways });
    }

    /// The election timers that are set, with their nodes.
    fn election_timers(&self) -> Vec<(ReplicaId, Time)> {
        let due = |replica: &Replica| {
            let mut set = replica.timers.iter().flatten();
            set.find(|set| set.timer.alarm() == Alarm::Election).map(|set| set.due)
        };
        let nodes = self.control_nodes.iter().zip(0..);
        nodes.filter_map(|(node, id)| Some((ReplicaId(id), due(node.replica.as_deref()?)?))).collect()
    }

    /// Sets every election timer that is set to another moment; which one depends on its place among them.
    fn set_election_timers(&mut self, due: impl Fn(&Self, usize) -> Time) -> bool {
        for (place, (control, _)) in self.election_timers().into_iter().enumerate() {
            let due = due(self, place).max(self.now);
            let Some(replica) = &mut self.control_nodes[control.index()].replica else { continue };
            for (slot, set) in replica.timers.iter_mut().enumerate() {
                let Some(set) = set.as_mut().filter(|set| set.timer.alarm() == Alarm::Election) else { continue };
                self.event_queue.cancel(set.id);
                set.due = due;
                set.id = self.event_queue.set(due, Rank::Timer, Timer::Replica { control, index: slot as u16 });
            }
        }
        true
    }
}
