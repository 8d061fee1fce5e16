//! The host of the consensus protocol: performs the effects that its replicas request.
//!
//! The protocol is a value without clock, network, randomness or disk; this is where it gets them. Handlers leave effects,
//! and effects are performed in order. Committed entries change the node's ledger; the first time that an entry is
//! applied anywhere, the world takes note of it, and a node that serves sees to what follows.
//!
//! Nothing here calls the protocol while effects are being performed: commands that come of applied entries wait as
//! drafts until everything of this instant has happened, and then enter the log as one batch.

use crate::check::LogChecker;
use crate::clock::Duration;
use crate::consensus::{
    Alarm, AnyMessage, AnyParams, AnyReplica, AnyStorage, AnyTimer, AnyWrite, Boot, ControlPolicy, Entry, Index,
    Membership, Named as _, Outbox, Payload, Plan, Protocol, Reason as _, ReplicaSet, Request, Role, Settings as _,
    Term,
};
use crate::ids::{RegionId, ReplicaId, Seq};
use crate::ledger::{Command, Ledger};
use crate::order::AscendingMap;
use crate::pending::Rank;
use crate::rng::Rng;
use crate::scenario::{ChangeWay, Disks, Scenario};
use crate::trace::{AnySink, EventKind, Site, Violation};
use crate::view::{DiskFigures, ProtocolView};
use crate::world::clients::probe::Probe;
use crate::world::control::node::{ControlNode, Held, Reason, SetTimer};
use crate::world::network::datagram::Content;
use crate::world::{Timer, World};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A running replica of the protocol.
pub(in crate::world) type Process = AnyReplica<Command, Arc<Ledger>>;
pub(in crate::world) type Effect = crate::consensus::Effect<Process>;
pub(in crate::world) type Message = AnyMessage<Command, Arc<Ledger>>;
pub(in crate::world) type Storage = AnyStorage<Command, Arc<Ledger>>;
pub(in crate::world) type Write = AnyWrite<Command, Arc<Ledger>>;

/// What a world with a replicated control plane has besides.
#[derive(Clone)]
pub(in crate::world) struct Plane {
    pub params: AnyParams,
    pub protocol: ProtocolView,
    /// There in a scenario with `compare`.
    pub probe: Option<Box<Probe>>,
    /// How long a disk takes.
    pub sync: Duration,
    pub disks: Option<Disks>,
    /// Without `down` and `broken`, which are not counted here.
    pub disk_counts: DiskFigures,
    pub seed: u64,
    /// The members at the start.
    pub membership: Membership,
    /// The ledger before the first entry.
    pub initial: Arc<Ledger>,
    /// The ledger that is furthest on: with every entry that was applied anywhere.
    pub books: Ledger,
    /// The last of these entries.
    pub observed: Index,
    /// Why entries were proposed, for when they are recorded, whichever node records them. By index and term.
    pub reasons: AscendingMap<(Index, Term), Reason>,
    /// Empty: the room of an outbox, for the next handler.
    spare: Vec<Effect>,
    /// Looks at every step of every replica.
    pub checker: LogChecker,
    pub packets: crate::world::network::datagram::Packets,
    pub gateway: crate::world::clients::gateway::Gateway,
    /// The replicas that were recovering when availability was last counted.
    pub recovering: ReplicaSet,
    /// Who is to vote in the end, and how to get there.
    pub goal: Option<(ReplicaSet, ChangeWay)>,
    /// What was recorded when each read was asked, by its number.
    pub reads: Vec<Index>,
    /// By worker.
    pub posts: Vec<crate::world::workers::reports::Post>,
}

impl World {
    /// Makes the control nodes of a replicated control plane. The workers are there already.
    pub(in crate::world) fn found(&mut self, control: &ControlPolicy, scenario: &Scenario) {
        let Plan::Replicas { nodes, sync, sessions, params } = *control.build() else { return };
        let (seed, regions) = (scenario.seed, &scenario.network.control);
        let voters = ReplicaSet::first(nodes as usize);
        let gateway = crate::world::clients::gateway::Gateway::new(self.setup.classes.len());
        let mut initial = self.controls[0].ledger.clone();
        initial.keep_sessions(sessions as usize, gateway.first_sessions());
        let initial = Arc::new(initial);
        let plane = Plane {
            params,
            protocol: ProtocolView { key: control.key(), numbering: control.numbering(), mistake: control.mistake() },
            probe: scenario.compare.as_ref().map(|compare| Box::new(Probe::new(compare))),
            sync,
            disks: scenario.disks,
            disk_counts: DiskFigures::default(),
            seed,
            membership: Membership { voters, ..Membership::default() },
            books: (*initial).clone(),
            initial,
            observed: Index::ZERO,
            reasons: AscendingMap::default(),
            spare: Vec::new(),
            checker: LogChecker::default(),
            packets: crate::world::network::datagram::Packets::new(seed, params.abilities().ordered_links),
            gateway,
            recovering: ReplicaSet::EMPTY,
            goal: None,
            reads: Vec::new(),
            posts: vec![crate::world::workers::reports::Post::default(); self.workers.len()],
        };
        self.plane = Some(Box::new(plane));
        self.network.common_seed = scenario.compare.as_ref().map(|_| seed);
        self.schedule_probe();
        self.unwatch_all(ReplicaId(0));
        self.controls.clear();
        for place in 0..nodes {
            let region = regions.get(place as usize).map_or(self.setup.home, |name| self.setup.region(Some(name)));
            self.add_control(region);
        }
        self.write_logs(&scenario.logs);
        for control in voters.iter() {
            // A first start only sets timers, and may note that it happened.
            let mut out = Outbox::without_notes();
            self.load(control, &mut out);
            for effect in out.drain() {
                match effect {
                    Effect::SetTimer { timer, min, max } => self.set_timer(control, timer, min, max),
                    Effect::Persist(write) => self.change(control, |replica| replica.disk.write(write)),
                    _ => {}
                }
            }
        }
    }

    /// What stands on the disks at the start.
    fn write_logs(&mut self, logs: &BTreeMap<String, Vec<u64>>) {
        let Some((latest, plane)) = logs.values().flatten().max().zip(self.plane.as_ref()) else { return };
        for replica in self.controls.iter_mut().filter_map(|node| node.replica.as_mut()) {
            let terms = logs.get(&*replica.name).into_iter().flatten();
            let entries = terms.map(|term| Entry { term: Term(*term), payload: Payload::Noop });
            if let Some(storage) = Process::with_log(&plane.params, Term(*latest), entries.collect()) {
                replica.disk.storage = storage;
            }
        }
    }

    /// Adds a control node that is down and no member yet.
    pub(in crate::world) fn add_control(&mut self, region: RegionId) {
        let Some(plane) = &self.plane else { return };
        let name: Arc<str> = format!("n{}", self.controls.len() + 1).into();
        let rng = Rng::stream(plane.seed, &format!("control/{name}"));
        let sync = plane.sync;
        self.controls.push(ControlNode::replicated(name, region, self.no_dispatcher(), sync, rng));
    }

    /// Starts or restarts the replica of a node from what is on its disk.
    pub(in crate::world) fn boot(&mut self, control: ReplicaId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let mut out = outbox(sink);
        self.load(control, &mut out);
        self.perform(control, out, cause, sink);
    }

    /// Makes the replica of a node from what is on its disk.
    fn load(&mut self, control: ReplicaId, out: &mut Outbox<Process>) {
        let Some(plane) = &self.plane else { return };
        let (params, initial) = (plane.params, plane.initial.clone());
        let node = &mut self.controls[control.index()];
        let Some(replica) = &mut node.replica else { return };
        let membership = match plane.membership.voters.contains(control) {
            true => plane.membership,
            false => Membership::default(),
        };
        node.ledger = (*initial).clone();
        replica.applied = Index::ZERO;
        let boot = Boot { id: control, params, membership, storage: replica.disk.storage.clone() };
        let process = replica.process.insert(Process::start(boot, out));
        if let Some(mistake) = plane.protocol.mistake {
            process.break_rule(mistake);
        }
    }

    /// Calls a handler of a node's protocol and does what it wants done.
    pub(in crate::world) fn with_process(
        &mut self,
        control: ReplicaId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
        handler: impl FnOnce(&mut Process, &mut Outbox<Process>),
    ) {
        let replica = self.controls[control.index()].replica.as_mut();
        let Some(process) = replica.and_then(|replica| replica.process.as_mut()) else { return };
        let spare = self.plane.as_mut().map(|plane| std::mem::take(&mut plane.spare));
        let mut out = outbox(sink).with_room(spare.unwrap_or_default());
        handler(process, &mut out);
        self.perform(control, out, cause, sink);
        self.look_at(control, cause, sink);
    }

    /// Whether the replica's last step kept what must always hold.
    fn look_at(&mut self, control: ReplicaId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let process = self.controls[control.index()].replica.as_ref().and_then(|replica| replica.process.as_ref());
        let Some((plane, process)) = self.plane.as_mut().zip(process) else { return };
        if let Some(probe) = &mut plane.probe {
            probe.on_role(control, process.status(), self.now);
        }
        let has_recovered = plane.recovering.contains(control) && !process.is_recovering();
        if let Err(violation) = plane.checker.look(control, process) {
            self.report(violation, cause, sink);
        }
        if has_recovered {
            self.count_led_time();
        }
    }

    /// An invariant was violated.
    pub(in crate::world) fn report(&mut self, violation: Violation, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let told = self.emit(sink, Site::Control(violation.replica), cause, EventKind::Broken { violation });
        self.counts.broken += 1;
        if self.broken.is_none() {
            (self.broken, self.broken_at) = (Some(violation), told);
        }
    }

    /// Notes and timers at once; the rest now, or once what was written before it is durable.
    fn perform(&mut self, control: ReplicaId, out: Outbox<Process>, mut cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let effects = out.into_effects();
        let (mut writes, mut has_rest) = (false, false);
        for effect in &effects {
            match *effect {
                Effect::Note(note) if !note.is_news() => {}
                Effect::Note(note) => {
                    let noted = self.emit(sink, Site::Control(control), cause, EventKind::from(note));
                    if note.leads_on() {
                        cause = noted.or(cause);
                    }
                }
                Effect::SetTimer { timer, min, max } => self.set_timer(control, timer, min, max),
                Effect::CancelTimer(timer) => self.cancel_timer(control, timer),
                Effect::Persist(_) => (writes, has_rest) = (true, true),
                _ => has_rest = true,
            }
        }
        self.check_office(control, cause, sink);
        let Some(replica) = &mut self.controls[control.index()].replica else { return };
        let sync = replica.disk.sync;
        if !has_rest {
            return self.keep_room(effects);
        }
        if let Some(probe) = self.plane.as_mut().and_then(|plane| plane.probe.as_mut()) {
            probe.costs.disk_writes += u64::from(writes);
        }
        if replica.held.is_empty() && !(writes && (!sync.is_zero() || replica.disk.full)) {
            return self.carry_out(control, effects, cause, sink);
        }
        // One write after the other; what comes after a write waits for it.
        let last = replica.held.back().map_or(self.now, |held| held.due);
        let held = replica.held.len();
        let due = if writes { self.durable_at(last, held, sync) } else { last };
        self.change(control, |replica| replica.held.push_back(Held { due, effects, cause }));
        self.pending.push(due.max(self.now), Rank::Timer, Timer::Synced(control));
    }

    /// A disk has made something durable.
    #[inline(never)]
    pub(in crate::world) fn on_synced(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let is_ready =
            |world: &Self| world.controls[control.index()].replica.as_ref().is_some_and(|replica| replica.is_ready());
        let was_ready = is_ready(self);
        while let Some(replica) = &mut self.controls[control.index()].replica {
            let writes = !replica.paused && !replica.disk.full;
            let Some(held) = replica.held.pop_front_if(|held| writes && held.due <= self.now) else { break };
            self.carry_out(control, held.effects, held.cause, sink);
        }
        if !was_ready && is_ready(self) {
            self.unblock(control, sink);
        }
    }

    /// Passes over notes and timers, which [`World::perform`] has seen to.
    fn carry_out(&mut self, control: ReplicaId, mut effects: Vec<Effect>, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        // Where proposals stand is known before what stands there is applied.
        for effect in &effects {
            if let Effect::Respond(response) = effect {
                self.on_response(control, response, cause, sink);
            }
        }
        let mut snapshot = None;
        for effect in effects.drain(..) {
            match effect {
                Effect::Persist(write) => {
                    if let Some(replica) = &mut self.controls[control.index()].replica {
                        replica.disk.write(write);
                    }
                }
                Effect::Send { to, message } => self.send_packet(control, to, Content::Protocol(message), cause, sink),
                Effect::Apply { first, entries } => self.apply_entries(control, first, &entries, cause, sink),
                Effect::Lead { term } => self.take_office(control, term, cause, sink),
                Effect::Restore { index, state } => {
                    let node = &mut self.controls[control.index()];
                    node.ledger = (*state).clone();
                    if let Some(replica) = &mut node.replica {
                        replica.applied = index;
                    }
                }
                Effect::TakeSnapshot { index } => {
                    let ledger = &self.controls[control.index()].ledger;
                    snapshot = Some((index, Arc::new(ledger.clone()), ledger.bytes()));
                }
                Effect::Respond(_) | Effect::Note(_) | Effect::SetTimer { .. } | Effect::CancelTimer(_) => {}
            }
        }
        self.keep_room(effects);
        if let Some((index, state, bytes)) = snapshot {
            let request = Request::Snapshot { index, state, bytes };
            self.with_process(control, cause, sink, |process, out| process.on_request(request, out));
        }
    }

    fn keep_room(&mut self, effects: Vec<Effect>) {
        if let Some(plane) = &mut self.plane {
            plane.spare = effects;
        }
    }

    fn set_timer(&mut self, control: ReplicaId, timer: AnyTimer, min: Duration, max: Duration) {
        self.cancel_timer(control, timer);
        let Some(replica) = &mut self.controls[control.index()].replica else { return };
        // Protocols set their timers anew at different rates, so only a timeout that ran out moves a common draw on.
        let common = self.network.common_seed.filter(|_| timer.alarm() == Alarm::Election);
        let mut common = common.map(|seed| Rng::at(seed, [u64::MAX - u64::from(control.0), replica.timeouts]));
        let drawn = min.0 + common.as_mut().unwrap_or(&mut replica.rng).below(max.0.saturating_sub(min.0) + 1);
        let after = Self::on_clock(Duration(drawn), replica.clock_rate);
        let place = replica.timers.iter().position(Option::is_none).unwrap_or_else(|| {
            replica.timers.push(None);
            replica.timers.len() - 1
        });
        let due = self.now + after;
        let id = self.pending.set(due, Rank::Timer, Timer::Replica { control, place: place as u16 });
        replica.timers[place] = Some(SetTimer { timer, id, set: self.now, due, overdue: false });
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn cancel_timer(&mut self, control: ReplicaId, timer: AnyTimer) {
        let Some(replica) = &mut self.controls[control.index()].replica else { return };
        let named = |set: &&mut Option<SetTimer>| set.is_some_and(|set| set.timer == timer);
        if let Some(set) = replica.timers.iter_mut().find(named).and_then(Option::take) {
            self.pending.cancel(set.id);
        }
    }

    /// The node that leads in the latest term, as far as any node that is up knows of itself.
    pub(in crate::world) fn leader(&self) -> Option<ReplicaId> {
        let leading = |node: &ControlNode| {
            let status = node.replica.as_ref()?.process.as_ref()?.status();
            (status.role == Role::Leader).then_some(status.term)
        };
        let leaders = self.controls.iter().zip(0..).filter_map(|(node, id)| Some((leading(node)?, id)));
        leaders.max().map(|(_, id)| ReplicaId(id))
    }
}

fn outbox(sink: &AnySink<'_>) -> Outbox<Process> {
    if sink.on { Outbox::default() } else { Outbox::without_notes() }
}
