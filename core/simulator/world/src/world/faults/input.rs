//! Inputs: validates and applies the actions of a user or a script.

use crate::ledger::Command;
use crate::world::World;
use crate::world::network::message::MessageBody;
use crate::world::scheduler::policies::{ActivePolicies, PolicyChoice};
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::reports::ReportOutbox;
use crate::world::workers::server::ServerId;
use crate::world::workers::table::Workers;
use crate::world::workers::worker::Worker;
use std::sync::Arc;
use switchyard_base::ids::{NodeId, ReplicaId, Resources, Seq, Speed};
use switchyard_consensus::ProtocolParams as _;
use switchyard_scenario::{Input, NodeSpec, Slow, Submit};
use switchyard_text::{Message, Phrase, message, phrase};
use switchyard_trace::trace::{AnySink, EventKind, PolicyFamily, Site};

/// The maximum number of workers in a world.
pub const NODES_MAX: usize = 10_000;

/// The maximum number of tasks that one input may submit.
pub const SUBMIT_MAX: u32 = 10_000;

impl World {
    /// Applies `input`, or ignores it if it is no longer valid. `cause` is the event of the alarm
    /// or rule that triggered it.
    pub(in crate::world) fn on_input(
        &mut self,
        input: &Input,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let _ = self.try_input(input, cause, sink);
    }

    /// Applies `input`, or returns the reason for refusing it. An input with a label selector is
    /// refused only if it is refused for every selected node.
    pub(super) fn try_input(
        &mut self,
        input: &Input,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Result<(), Message> {
        if self.sites().has_selector(input) {
            let results = self
                .sites()
                .expand_selector(input)?
                .into_iter()
                .map(|expanded| self.try_input(&expanded, cause, sink));
            return results.reduce(Result::or).unwrap_or(Ok(()));
        }
        self.check_input(input)?;

        self.stats.counts.last_change_at = self.timeline.now;
        self.containers.disturbed_at = self.containers.disturbed_at.max(self.timeline.now);
        self.record(move |recorder, world| recorder.on_input(input, world.now()));
        self.apply_action(input, cause, sink);
        Ok(())
    }

    /// Applies a valid input that has only one meaning.
    pub(super) fn apply_plain_input(
        &mut self,
        input: &Input,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        // Resilience inputs concern clients, failure detectors, healing or spares.
        if (self.extensions.has_resilience() || input.resilience_key().is_some())
            && (self.parts.expect_resilience().on_resilience_input)(self, input, cause, sink)
        {
            return;
        }

        let may_affect_leader = matches!(
            input,
            Input::Crash(_) | Input::Pause(_) | Input::Partition(_) | Input::Isolate(_)
        );
        let leader = if may_affect_leader { self.control_plane.leader() } else { None };
        // Outages strike the control plane or the network, and injections strike messages, timers,
        // clocks or disks. Each handler returns whether the input was its kind.
        if self.on_outage_input(input, sink) || self.on_injection(input, sink) {
            if let Some(leader) = leader {
                self.control_plane.record_leader_fault(leader, &self.network, self.timeline.now);
            }
            self.control_plane.update_availability(
                &self.network,
                &mut self.stats.counts,
                self.timeline.now,
            );
            return self.extensions.review_units_soon(&mut self.timeline);
        }

        if self.parts.containers.is_some_and(|part| (part.on_input)(self, input, sink))
            || self.on_membership_input(input, sink)
        {
            return;
        }

        let worker = |name| self.workers.node_by_name(name);
        match input {
            Input::Crash(name) if let Ok(node) = worker(name) => self.crash(node, cause, sink),
            Input::Restart(name) if let Ok(node) = worker(name) => self.restart(node, cause, sink),
            Input::Pause(name) if let Ok(node) = worker(name) => {
                let cause = self.workers.pause(
                    node,
                    cause,
                    &self.active_policies,
                    &self.setup,
                    &mut self.timeline,
                    sink,
                );
                self.on_health_changed(node, cause, sink);
            }
            Input::Resume(name) if let Ok(node) = worker(name) => self.resume(node, cause, sink),
            Input::Slow(Slow { node, factor, .. }) if let Ok(node) = worker(node) => {
                if let Some(batch) = self.batch_jobs.get_mut() {
                    batch.record_speed_change(node, &self.workers, self.timeline.now);
                }
                self.workers.slow(
                    node,
                    factor.unwrap_or(1.0),
                    &self.active_policies,
                    &self.setup,
                    &mut self.timeline,
                    sink,
                )
            }
            Input::RemoveNode(name) if let Ok(node) = worker(name) => {
                self.remove(node, cause, sink)
            }
            Input::AddNode(spec) => {
                for copy in 0..spec.count {
                    if let Ok(node) = self.add_worker(spec, copy) {
                        let cause = self.timeline.emit(
                            sink,
                            Site::Worker(node),
                            cause,
                            EventKind::NodeAdded { node },
                        );
                        if self.control_plane.is_replicated() {
                            // The worker announces its first boot.
                            self.send_report(node, MessageBody::Hello { boot: 1 }, cause, sink);
                        }
                    }
                }
            }
            Input::Submit(submit) => self.submit_from_input(submit, sink),
            Input::SetQueue(policy) => {
                self.propose_policy(PolicyChoice::Queue(policy.clone()), sink)
            }
            Input::SetBalance(policy) => {
                self.propose_policy(PolicyChoice::Balance(policy.clone()), sink)
            }
            Input::SetPlace(policy) => {
                self.propose_policy(PolicyChoice::Place(policy.clone()), sink)
            }
            Input::SetPredict(policy) => {
                self.propose_policy(PolicyChoice::Predict(policy.clone()), sink)
            }
            _ => {}
        }
    }

    pub(in crate::world) fn check_input(&self, input: &Input) -> Result<(), Message> {
        if self.sites().has_selector(input) {
            return self.sites().check_selected(input, |expanded| self.check_input(expanded));
        }
        self.check_action(input)
    }

    /// Checks an input that has only one meaning, and no selector.
    pub(super) fn check_plain_input(&self, input: &Input) -> Result<(), Message> {
        if let Some(plane) = &self.control_plane.replicated {
            input.check_supported(plane.params.abilities())?;
        }
        self.parts.check_input(input)?;
        if input.resilience_key().is_some() {
            return (self.parts.expect_resilience().check_resilience_input)(self, input);
        }

        let verdict = self
            .sites()
            .check_outage_input(input, &self.network)
            .or_else(|| self.sites().check_injection(input, &self.network, &self.active_policies));
        let verdict = verdict
            .or_else(|| (self.parts.containers?.check_input)(self, input))
            .or_else(|| self.sites().check_membership_input(input));
        if let Some(verdict) = verdict {
            return verdict;
        }

        let require = |name: &str, condition: fn(&Worker) -> bool, error: Phrase| {
            let node = self.workers.node_by_name(name)?;
            let worker = &self.workers[node];
            if worker.removed {
                Err(message!("{name} was taken out of service", "{name} 已被移除"))
            } else if condition(worker) {
                Ok(())
            } else {
                Err(message!("{name} {error}", "{name} {error}"))
            }
        };

        // A request for the active policy takes back a change that is under way.
        let policies = &self.active_policies.policies;
        let is_settled = |family| !self.control_plane.is_changing_policy(family);

        match input {
            Input::Crash(name) => {
                require(name, |worker| worker.up, phrase!("is down already", "已经宕机"))
            }
            Input::Restart(name) => {
                require(name, |worker| !worker.up, phrase!("is not down", "没有宕机"))
            }
            Input::Pause(name) => require(
                name,
                |worker| worker.up && !worker.paused,
                phrase!("is down or paused already", "已经宕机或暂停"),
            ),
            Input::Resume(name) => {
                require(name, |worker| worker.paused, phrase!("is not paused", "没有暂停"))
            }
            Input::RemoveNode(name) => require(name, |_| true, Phrase::EMPTY),
            Input::Slow(Slow { node, factor: Some(factor), delay: None }) => {
                if !(*factor > 0.0 && *factor <= 100.0) {
                    return Err(message!(
                        "a factor of {factor}: expected more than 0, at most 100",
                        "倍数 {factor}：应大于 0，不超过 100"
                    ));
                }
                require(node, |worker| worker.up, phrase!("is down", "已宕机"))
            }
            Input::Slow(Slow { node, .. }) => self.workers.node_by_name(node).and_then(|_| {
                Err(message!(
                    "{node} is a worker: expected a factor, and nothing else",
                    "{node} 是工作节点：只需写 factor"
                ))
            }),
            Input::AddNode(spec) => {
                let duplicate_name = (0..spec.count)
                    .filter_map(|copy| node_name(spec, copy))
                    .find(|name| self.workers.contains_name(name));
                match duplicate_name {
                    Some(name) => {
                        Err(message!("there is a node {name} already", "已经有节点 {name}"))
                    }
                    None if self.workers.len() + spec.count as usize > NODES_MAX => {
                        Err(message!("more than {NODES_MAX} nodes", "节点超过 {NODES_MAX} 个"))
                    }
                    None => Ok(()),
                }
            }
            Input::Submit(submit) => self.workers.check_submit(submit, &self.setup),
            Input::SetQueue(policy)
                if *policy == policies.queue && is_settled(PolicyFamily::Queue) =>
            {
                Err(message!("this queue discipline is already in use", "这个排队规则已在使用"))
            }
            Input::SetBalance(policy)
                if *policy == policies.balance
                    && is_settled(PolicyFamily::Balance)
                    && !self.extensions.has_canary() =>
            {
                Err(message!("this balancer is already in use", "这个负载均衡算法已在使用"))
            }
            Input::SetPlace(policy)
                if *policy == policies.place && is_settled(PolicyFamily::Place) =>
            {
                Err(message!("this placement rule is already in use", "这个放置规则已在使用"))
            }
            Input::SetPlace(policy) => {
                policies.check_place_policy(policy).map_err(|problem| problem.message)
            }
            Input::SetPredict(policy)
                if *policy == policies.predict && is_settled(PolicyFamily::Predict) =>
            {
                Err(message!("this predictor is already in use", "这个预测算法已在使用"))
            }
            _ => Ok(()),
        }
    }

    /// Creates a worker and adds it to the cluster. `copy` is its index among the `spec.count`
    /// nodes of `spec`.
    pub(in crate::world) fn add_worker(
        &mut self,
        spec: &NodeSpec,
        copy: u16,
    ) -> Result<NodeId, Message> {
        if self.workers.len() >= NODES_MAX {
            return Err(message!("more than {NODES_MAX} nodes", "节点超过 {NODES_MAX} 个"));
        }
        let node = NodeId(self.workers.len() as u16);
        let name: Arc<str> = node_name(spec, copy).unwrap_or_else(|| node.to_string()).into();
        if self.workers.contains_name(&name) {
            return Err(message!("there are two nodes named {name:?}", "有两个节点都叫“{name}”"));
        }

        let region = self.setup.region(spec.region.as_deref());
        // The number of policy changes so far selects the queue's random stream.
        let queue_stream = self.active_policies.choices.len();
        let queue = self.active_policies.build_local_queue(
            ServerId::of_worker(node),
            None,
            1,
            queue_stream,
            &self.setup,
        );
        let mut worker = Worker {
            queue_rng_stream: queue_stream,
            attributes: self.setup.node_attributes(&name, spec).into(),
            ..Worker::new(name, spec, region, queue, self.timeline.now)
        };
        let uses_processor_sharing = self.active_policies.discipline.shares();
        worker.host_server.set_sharing(uses_processor_sharing, self.timeline.now);
        self.workers.push(worker);
        self.spread_site_faults();

        for image in &spec.images {
            let image = self.containers.intern_image(image);
            self.workers[node].agent.images.push((image, self.timeline.now));
        }

        self.workers.schedule_first_heartbeat(node, &self.active_policies, &mut self.timeline);
        if let Some(plane) = &mut self.control_plane.replicated {
            plane.outboxes.push(ReportOutbox::default());
        } else {
            // Joining emits no event, so apply the command directly to the ledger (the control
            // plane's state) instead of going through `propose` and all its side effects.
            self.control_plane.nodes[0].ledger.apply(&Command::Join { node, boot: 1 });
            self.control_plane.register_worker(
                ReplicaId(0),
                node,
                &self.workers,
                &self.extensions,
                &self.active_policies,
                &mut self.timeline,
            );
            // A daemon needs a container on the new node.
            self.control_plane
                .dispatcher_mut(ReplicaId(0))
                .request_orchestration(None, &self.containers);
        }

        self.routes.add_to_tiers(
            node,
            spec,
            &mut self.control_plane,
            &self.workers,
            &self.setup,
            &mut self.timeline,
        );
        self.extensions.review_units_soon(&mut self.timeline);
        Ok(node)
    }

    fn crash(&mut self, node: NodeId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let lost = self.discard_tasks_and_containers(node, sink);
        let worker = &mut self.workers[node];
        worker.up = false;
        worker.paused = false;
        let cause = self.timeline.emit(
            sink,
            Site::Worker(node),
            cause,
            EventKind::NodeCrashed { node, lost },
        );
        self.on_health_changed(node, cause, sink);
    }

    fn restart(&mut self, node: NodeId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let worker = &mut self.workers[node];
        worker.up = true;
        worker.boot_count += 1;
        worker.speed = worker.nominal_speed;
        let boot = worker.boot_count;
        self.network.reconnect(Site::Worker(node), &mut self.timeline);
        self.workers.resume_worker(node, &self.active_policies, &self.setup, &mut self.timeline);
        let cause =
            self.timeline.emit(sink, Site::Worker(node), cause, EventKind::NodeRestarted { node });
        self.on_health_changed(node, cause, sink);
        if !self.control_plane.stored_results(node).is_empty() {
            self.report_stored_results(node, cause, sink);
        }
        self.send_report(node, MessageBody::Hello { boot }, cause, sink);
        self.workers.start_heartbeats(node, &self.active_policies, &mut self.timeline);
    }

    fn resume(&mut self, node: NodeId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let worker = &mut self.workers[node];
        worker.paused = false;
        let inbox = std::mem::take(&mut worker.inbox);
        let cause =
            self.timeline.emit(sink, Site::Worker(node), cause, EventKind::NodeResumed { node });
        self.on_health_changed(node, cause, sink);
        self.workers.resume_worker(node, &self.active_policies, &self.setup, &mut self.timeline);
        for envelope in inbox {
            self.deliver(&envelope, sink);
        }
        self.workers.start_heartbeats(node, &self.active_policies, &mut self.timeline);
        self.workers.request_scheduling(node);
    }

    fn remove(&mut self, node: NodeId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        self.discard_tasks_and_containers(node, sink);
        let now = self.timeline.now;
        self.workers.removed_count += usize::from(!self.workers[node].removed);
        let worker = &mut self.workers[node];
        worker.removed = true;
        worker.left_at = Some(now);
        let cause =
            self.timeline.emit(sink, Site::Worker(node), cause, EventKind::NodeRemoved { node });
        self.on_health_changed(node, cause, sink);
        self.propose_for_input(Command::RemoveNode { node }, cause, sink);
    }

    fn submit_from_input(&mut self, submit: &Submit, sink: &mut AnySink<'_>) {
        let Some(class) = self.setup.class_by_name(&submit.class) else { return };
        let mut attributes = self
            .setup
            .task_attributes(submit.declared_attributes(), self.setup.class_attributes(class));
        if let Some(key) = &submit.key {
            attributes.key = self.keys.intern(key);
        }
        let source =
            self.setup.sources.iter().position(|source| source.class == class).unwrap_or(0);
        self.set_submitting(true);
        for _ in 0..submit.count {
            self.handle_arrival(source as u16, (class, submit.work, attributes), None, sink);
        }
        self.set_submitting(false);
    }

    fn set_submitting(&mut self, is_submitting: bool) {
        if let Some(requests) = self.extensions.requests_mut() {
            requests.is_submitting = is_submitting;
        }
    }
}

impl Workers {
    fn check_submit(&self, submit: &Submit, setup: &Setup) -> Result<(), Message> {
        let class = setup
            .class_by_name(&submit.class)
            .ok_or_else(|| message!("there is no class {:?}", "没有类别“{}”", submit.class))?;
        if submit.count == 0 || submit.count > SUBMIT_MAX {
            return Err(message!(
                "{} tasks: expected 1 to {SUBMIT_MAX}",
                "{} 个任务：应为 1 到 {SUBMIT_MAX} 个",
                submit.count
            ));
        }
        let attributes =
            setup.task_attributes(submit.declared_attributes(), setup.class_attributes(class));
        // `host_server` runs the tasks outside containers, and has the worker's whole capacity.
        let fits = |worker: &Worker| {
            !worker.removed && worker.host_server.capacity.fits(&attributes.demand)
        };
        if !self.iter().any(fits) {
            return Err(message!(
                "no node is large enough for such a task",
                "没有节点放得下这样的任务"
            ));
        }
        Ok(())
    }

    /// Pauses a worker, and returns the event that reports it.
    fn pause(
        &mut self,
        node: NodeId,
        cause: Option<Seq>,
        active_policies: &ActivePolicies,
        setup: &Setup,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) -> Option<Seq> {
        self.suspend_worker(node, active_policies, setup, timeline);
        self[node].paused = true;
        timeline.emit(sink, Site::Worker(node), cause, EventKind::NodePaused { node })
    }

    fn slow(
        &mut self,
        node: NodeId,
        factor: f64,
        active_policies: &ActivePolicies,
        setup: &Setup,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        self.suspend_worker(node, active_policies, setup, timeline);
        let worker = &mut self[node];
        let speed = Speed(((f64::from(worker.nominal_speed.0) * factor + 0.5) as u32).max(1));
        worker.speed = speed;
        if worker.is_healthy() {
            self.resume_worker(node, active_policies, setup, timeline);
        }
        timeline.emit(
            sink,
            Site::Worker(node),
            None,
            EventKind::NodeSlowed { node, speed: speed.0 },
        );
    }
}

/// Returns the name of the node with index `copy` in `spec`, or `None` if the node is named after
/// its ID.
fn node_name(spec: &NodeSpec, copy: u16) -> Option<String> {
    let name = spec.name.as_ref()?;
    Some(if spec.count == 1 { name.clone() } else { format!("{name}{}", copy + 1) })
}

/// Converts `resources` from thousandths to the scenario's units: processors, memory, disk.
pub(in crate::world) fn to_scenario_units(resources: &Resources) -> [f64; 3] {
    resources.amounts().map(|amount: f64| amount / 1_000.0)
}
