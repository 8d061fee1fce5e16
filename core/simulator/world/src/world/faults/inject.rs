//! Fine-grained fault injection: messages in flight, singly or by link; timers, clocks, disks and
//! reads of a replicated control plane.

use crate::world::control::plane::ControlPlane;
use crate::world::network::site::Sites;
use crate::world::network::site_faults::SiteFaultKind;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::timeline::Timeline;

use crate::world::network::link::{LinkImpairment, Network};
use crate::world::{Timer, World};
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::EventRank;
use switchyard_base::ids::Seq;
use switchyard_consensus::{
    ProtocolParams as _, ProtocolTimer as _, Reads, Request, RequestId, TimerPurpose,
};
use switchyard_scenario::{ALL_PEERS, ControlReadMode, Impair, Input};
use switchyard_text::{Message, Phrase, message, phrase};
use switchyard_trace::trace::{AnySink, EventKind, Site};

/// The request ID of the first read. Proposals have smaller IDs.
pub(in crate::world) const FIRST_READ_ID: u64 = 1 << 48;

impl World {
    /// Handles a fault injection `input`. Returns `false` for any other input.
    pub(in crate::world) fn on_injection(&mut self, input: &Input, sink: &mut AnySink<'_>) -> bool {
        match input {
            Input::Isolate(name) => {
                if let Ok(site) = self.sites().site_by_name(name) {
                    // `ways` counts each direction of a link separately.
                    let ways = self.add_site_fault(site, SiteFaultKind::Isolation);
                    self.timeline.emit(sink, site, None, EventKind::NetworkCut { ways });
                }
                true
            }
            Input::Impair(impair) => {
                self.impair_links(impair, sink);
                true
            }
            Input::Drift { node, rate } => self.with_control(node, |world, node| {
                let rate = ((rate * 1_000.0 + 0.5) as u32).max(1);
                world.control_plane.update_replica(node, |replica| replica.clock_rate = rate);
                let kind = EventKind::ClockChanged { rate };
                world.timeline.emit(sink, Site::Control(node), None, kind);
            }),
            Input::SlowDisk { node, sync } => self.with_control(node, |world, node| {
                world.control_plane.update_replica(node, |replica| replica.disk.sync_time = *sync);
                let kind = EventKind::DiskSlowed { sync: *sync };
                world.timeline.emit(sink, Site::Control(node), None, kind);
            }),
            // A lying disk loses its latest `writes` in a crash, although it reported them as
            // durable.
            Input::LyingDisk { node, writes } => self.with_control(node, |world, node| {
                world
                    .control_plane
                    .update_replica(node, |replica| replica.disk.set_unsynced_max(*writes));
                let kind = EventKind::DiskLies { writes: *writes };
                world.timeline.emit(sink, Site::Control(node), None, kind);
            }),
            Input::CorruptDisk { node, back: from_end } => {
                self.with_control(node, |world, node| {
                    world.control_plane.corrupt_disk(node, *from_end, &mut world.timeline, sink)
                })
            }
            Input::CorruptResults(name) => self
                .workers
                .node_by_name(name)
                .map(|node| self.control_plane.corrupt_results(node, &mut self.timeline, sink))
                .is_ok(),
            Input::FillDisk(name) => self.with_control(name, |world, node| {
                world.control_plane.update_replica(node, |replica| replica.disk.full = true);
                let kind = EventKind::DiskChanged { full: true };
                world.timeline.emit(sink, Site::Control(node), None, kind);
            }),
            Input::FreeDisk(name) => self.with_control(name, |world, node| {
                world.control_plane.update_replica(node, |replica| replica.disk.full = false);
                let kind = EventKind::DiskChanged { full: false };
                world.timeline.emit(sink, Site::Control(node), None, kind);
                world.on_disk_synced(node, sink);
            }),
            Input::Snapshot(name) => self.with_control(name, |world, node| {
                let control = &world.control_plane.nodes[node.index()];
                let Some(index) = control.replica.as_ref().map(|replica| replica.applied) else {
                    return;
                };
                // Unlike `snapshot_request`, this also snapshots a ledger that has not changed.
                let state = Arc::new(control.ledger.clone());
                let bytes = control.ledger.snapshot_bytes();
                let request = Request::Snapshot { index, state, bytes };
                world.step_on_request(node, request, None, sink);
            }),
            Input::Read(name) => self.with_control(name, |world, node| {
                if let Some(id) = world.control_plane.begin_read() {
                    world.step_on_request(node, Request::Read(id), None, sink);
                }
            }),
            Input::ReadAs { node, mode: method } => self.with_control(node, |world, node| {
                let reads = match method {
                    ControlReadMode::Stale => Reads::Local,
                    ControlReadMode::ReadIndex => Reads::ReadIndex,
                    ControlReadMode::Lease => Reads::Lease,
                };
                if let Some(id) = world.control_plane.begin_read() {
                    world.step_on_request(node, Request::ReadAs(id, reads), None, sink);
                }
            }),
            Input::Write(label) => {
                // The probe is a test client that writes to the control plane.
                self.send_probe_write(Some(*label), sink);
                true
            }
            Input::SplitVote(_) => {
                self.control_plane.set_election_timers(&mut self.timeline, |now, _| now)
            }
            Input::AlignTimers(_) => {
                let latest =
                    self.control_plane.election_timers().into_iter().map(|(_, due)| due).max();
                self.control_plane
                    .set_election_timers(&mut self.timeline, |now, _| latest.unwrap_or(now))
            }
            Input::SpreadTimers(_) => {
                // `patience` is the range of the election timeout.
                let Some([min, max]) =
                    self.control_plane.replicated.as_ref().map(|plane| plane.params.patience())
                else {
                    return true;
                };
                let step = Duration(max.0 / 2);
                self.control_plane.set_election_timers(&mut self.timeline, |now, index| {
                    now + min + Duration(step.0 * index as u64)
                })
            }
            Input::Drop(message) | Input::Hold(message) | Input::Deliver(message) => {
                if !self.network.intercept_message(Seq(*message), input, &mut self.timeline) {
                    self.control_plane.intercept_packet(Seq(*message), input, &mut self.timeline);
                }
                true
            }
            _ => false,
        }
    }

    fn impair_links(&mut self, impair: &Impair, sink: &mut AnySink<'_>) {
        let Impair { loss, duplicate, delay, .. } = *impair;
        let links = self.sites().links_between(&impair.from, &impair.to, &self.active_policies);
        let links = links.unwrap_or_default();
        let Some(&(from, to)) = links.first() else { return };

        let first = LinkImpairment { from, to, loss, duplicate, delay };
        if impair.to == ALL_PEERS {
            self.add_site_fault(from, SiteFaultKind::Outbound(first));
        } else if impair.from == ALL_PEERS {
            self.add_site_fault(to, SiteFaultKind::Inbound(first));
        } else {
            self.network.impair(first);
        }
        for (from, to) in links {
            self.timeline.emit(sink, from, None, EventKind::LinkImpaired { to });
        }
    }
}

impl Sites<'_> {
    pub fn check_injection(
        &self,
        input: &Input,
        network: &Network,
        active_policies: &ActivePolicies,
    ) -> Option<Result<(), Message>> {
        let require_exists = |name: &str| match self.control_by_name(name) {
            Some(_) => Ok(()),
            None => Err(message!("there is no control node {name:?}", "没有控制节点“{name}”")),
        };
        let require_healthy = |name: &str| match self
            .control_by_name(name)
            .and_then(|id| self.control_plane.nodes[id.index()].replica.as_ref())
        {
            Some(replica) if replica.is_healthy() => Ok(()),
            Some(_) => Err(message!("{name} is down or paused", "{name} 已宕机或暂停")),
            None => require_exists(name),
        };
        let require_disk = |name: &str, full: bool, error: Phrase| {
            let replica = self
                .control_by_name(name)
                .and_then(|id| self.control_plane.nodes[id.index()].replica.as_ref());
            match replica {
                Some(replica) if replica.disk.full == full => Ok(()),
                Some(_) => Err(message!("the disk of {name} {error}", "{name} 的磁盘{error}")),
                None => require_exists(name),
            }
        };
        let require_replicated = || {
            if self.control_plane.is_replicated() {
                Ok(())
            } else {
                Err(message!("there are no control nodes", "没有控制节点"))
            }
        };
        match input {
            Input::Isolate(name) => Some(self.site_by_name(name).map(drop)),
            Input::Impair(Impair { from, to, .. }) => {
                Some(self.links_between(from, to, active_policies).map(drop))
            }
            Input::Drift { node, rate } if !(0.1..=10.0).contains(rate) => Some(Err(message!(
                "a rate of {rate} for {node}: expected 0.1 to 10",
                "{node} 的时钟速率 {rate}：应为 0.1 到 10"
            ))),
            Input::LyingDisk { node, writes } => Some(self.check_lying_disk(node, *writes)),
            Input::CorruptDisk { node, back: from_end } => {
                Some(self.check_corruption(node, *from_end))
            }
            Input::CorruptResults(name) => Some(self.check_has_intact_result(name)),
            Input::Drift { node, .. } | Input::SlowDisk { node, .. } => Some(require_exists(node)),
            Input::FillDisk(name) => {
                Some(require_disk(name, false, phrase!("is full already", "已经写满")))
            }
            Input::FreeDisk(name) => {
                Some(require_disk(name, true, phrase!("is not full", "没有写满")))
            }
            Input::Snapshot(name) | Input::Read(name) => Some(require_healthy(name)),
            Input::ReadAs { node, mode: ControlReadMode::Lease }
                if !self.control_plane.protocol_has_leases() =>
            {
                Some(require_healthy(node).and(Err(message!(
                    "there are no leases: set reads: lease on the control plane",
                    "没有租约可用：控制平面应设为 reads: lease"
                ))))
            }
            Input::ReadAs { node, .. } => Some(require_healthy(node)),
            Input::SplitVote(_)
            | Input::AlignTimers(_)
            | Input::SpreadTimers(_)
            | Input::Write(_) => Some(require_replicated()),
            Input::Drop(message) | Input::Hold(message) | Input::Deliver(message) => {
                Some(self.check_in_flight(*message, network))
            }
            _ => None,
        }
    }

    /// Checks that the message which the event `message` has sent is on its way.
    pub(super) fn check_in_flight(&self, message: u64, network: &Network) -> Result<(), Message> {
        if network.is_in_flight(Seq(message), self.control_plane) {
            Ok(())
        } else {
            Err(message!(
                "no message that was sent as #{message} is on its way",
                "没有编号为 #{message} 的在途消息"
            ))
        }
    }

    fn check_lying_disk(&self, name: &str, writes: u32) -> Result<(), Message> {
        let replica = self
            .control_by_name(name)
            .and_then(|id| self.control_plane.nodes[id.index()].replica.as_ref());
        match replica.map(|replica| replica.disk.unsynced_max()) {
            None => Err(message!("there is no control node {name:?}", "没有控制节点“{name}”")),
            Some(unsynced_max) if unsynced_max == writes && writes == 0 => Err(message!(
                "the disk of {name} already reports its writes correctly",
                "{name} 的磁盘本来就如实报告"
            )),
            Some(unsynced_max) if unsynced_max == writes => {
                Err(message!("the disk of {name} lies already", "{name} 的磁盘已经在谎报写入"))
            }
            Some(_) => Ok(()),
        }
    }

    fn check_corruption(&self, name: &str, from_end: u32) -> Result<(), Message> {
        let replica = self
            .control_by_name(name)
            .and_then(|id| self.control_plane.nodes[id.index()].replica.as_ref());
        match replica.map(|replica| replica.disk.corruptible_entry(from_end)) {
            None => Err(message!("there is no control node {name:?}", "没有控制节点“{name}”")),
            Some(None) => Err(message!(
                "the disk of {name} has no entry to corrupt there",
                "{name} 的磁盘在该位置没有可损坏的条目"
            )),
            Some(Some(_)) => Ok(()),
        }
    }
}

impl ControlPlane {
    /// Records the start of a client's read of the ledger, and returns the ID of its request.
    fn begin_read(&mut self) -> Option<RequestId> {
        let plane = self.replicated.as_mut()?;
        let id = RequestId(FIRST_READ_ID + plane.read_indices.len() as u64);
        plane.read_indices.push(plane.last_applied);
        Some(id)
    }

    /// Reschedules every pending election timer to the time that `due` returns for its index among
    /// those timers.
    fn set_election_timers(
        &mut self,
        timeline: &mut Timeline,
        due: impl Fn(Time, usize) -> Time,
    ) -> bool {
        for (index, (control, _)) in self.election_timers().into_iter().enumerate() {
            let due = due(timeline.now, index).max(timeline.now);
            let Some(replica) = &mut self.nodes[control.index()].replica else {
                continue;
            };
            for (slot, armed) in replica.timers.iter_mut().enumerate() {
                // `alarm` returns what a timer is for.
                let Some(armed) =
                    armed.as_mut().filter(|armed| armed.timer.alarm() == TimerPurpose::Election)
                else {
                    continue;
                };
                timeline.event_queue.cancel(armed.id);
                armed.due = due;
                armed.id = timeline.event_queue.set_timer(
                    due,
                    EventRank::Timer,
                    Timer::Replica { control, index: slot as u16 },
                );
            }
        }
        true
    }
}
