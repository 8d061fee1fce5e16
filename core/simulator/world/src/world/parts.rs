//! The optional parts of a world, and the tables of their entry points.
//!
//! The rest of the world reaches the bulk of a part only through its table, and only the methods
//! that build a [`Parts`] name the tables. The linker therefore drops most of a part that a program
//! does not ask for. Small hooks, and those that are inlined into hot paths, are called directly.
//!
//! A scenario or an input that needs a missing part is refused. So code that has found the state, a
//! timer or a message of a part may use the `expect_` accessors.

#![expect(clippy::type_complexity, reason = "an entry is clearest with its whole signature")]

use crate::ledger::{Command, ContainerCommand, ContainerReport, Outcome};
use crate::progress::StuckChange;
use crate::view::{BatchView, ContainerView, ElasticView, QueueView, ResilienceView, ServiceView};
use crate::world::batch::Batch;
use crate::world::containers::inputs::is_service_input;
use crate::world::context::{context, read_context};
use crate::world::control::propose::ProposalContext;
use crate::world::elastic::Elastic;
use crate::world::network::link::Envelope;
use crate::world::network::message::{MessageBody, ReturnReason};
use crate::world::progress::Deadline;
use crate::world::requests::serving::Refusal;
use crate::world::setup::TaskAttributes;
use crate::world::supervision::Supervision;
use crate::world::workers::server::ServerId;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ClassId, ContainerId, NodeId, ReplicaId, Seq, TaskId};
use switchyard_base::program;
use switchyard_policies::queue::Item;
use switchyard_scenario::model::Model;
use switchyard_scenario::{self as scenario, Input, Shared};
use switchyard_text::{Message, Phrase, message, phrase};
use switchyard_trace::trace::{AnySink, DecisionReason, DisplacementReason};

/// The optional parts that a world can simulate.
#[derive(Clone, Copy)]
pub struct Parts {
    pub(super) resilience: Option<&'static ResilienceTable>,
    pub(super) containers: Option<&'static ContainersTable>,
    pub(super) elasticity: Option<&'static ElasticityTable>,
    pub(super) batch: Option<&'static BatchTable>,
}

impl Parts {
    /// No optional part. Tasks, workers, the network, the control plane and faults remain.
    pub const NONE: Self =
        Self { resilience: None, containers: None, elasticity: None, batch: None };

    /// Every part.
    pub const ALL: Self =
        Self::NONE.with_resilience().with_containers().with_elasticity().with_batch();

    /// Returns the parts that this program has: all of them, or none in the site's small program.
    pub fn of_program() -> Self {
        if program::is_small() { Self::NONE } else { Self::ALL }
    }

    /// Adds requests and supervision, and also containers, because healing may drain a node.
    #[must_use]
    pub const fn with_resilience(self) -> Self {
        Self { resilience: Some(&RESILIENCE), ..self.with_containers() }
    }

    /// Adds containers.
    #[must_use]
    pub const fn with_containers(self) -> Self {
        Self { containers: Some(&CONTAINERS), ..self }
    }

    /// Adds elasticity, and also the containers on which it builds.
    #[must_use]
    pub const fn with_elasticity(self) -> Self {
        Self { elasticity: Some(&ELASTICITY), ..self.with_containers() }
    }

    /// Adds batch jobs.
    #[must_use]
    pub const fn with_batch(self) -> Self {
        Self { batch: Some(&BATCH), ..self }
    }

    pub(super) fn require_resilience(&self) -> Result<&'static ResilienceTable, Message> {
        self.resilience
            .ok_or_else(|| missing_part(phrase!("requests and supervision", "请求与监控")))
    }

    pub(super) fn require_containers(&self) -> Result<&'static ContainersTable, Message> {
        self.containers.ok_or_else(|| missing_part(phrase!("containers", "容器")))
    }

    pub(super) fn require_elasticity(&self) -> Result<&'static ElasticityTable, Message> {
        self.elasticity.ok_or_else(|| missing_part(phrase!("elasticity", "弹性伸缩")))
    }

    pub(super) fn require_batch(&self) -> Result<&'static BatchTable, Message> {
        self.batch.ok_or_else(|| missing_part(phrase!("batch jobs", "批处理作业")))
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn expect_resilience(&self) -> &'static ResilienceTable {
        self.resilience.expect("the program has requests and supervision")
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn expect_containers(&self) -> &'static ContainersTable {
        self.containers.expect("the program has containers")
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn expect_elasticity(&self) -> &'static ElasticityTable {
        self.elasticity.expect("the program has elasticity")
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn expect_batch(&self) -> &'static BatchTable {
        self.batch.expect("the program has batch jobs")
    }

    /// Checks that `input` needs no missing part.
    ///
    /// # Errors
    /// Returns an error that names the missing part.
    pub fn check_input(&self, input: &Input) -> Result<(), Message> {
        if input.resilience_key().is_some() {
            self.require_resilience()?;
        } else if is_service_input(input) {
            self.require_containers()?;
        }
        Ok(())
    }
}

fn missing_part(name: Phrase) -> Message {
    message!("this program was built without {name}", "此程序在构建时未包含{name}")
}

/// The entry points of requests and supervision.
pub(super) struct ResilienceTable {
    pub init: fn(&mut World, &Model<'_>, u64) -> Result<(), Message>,
    pub on_request_timer: fn(&mut World, Timer, &mut AnySink<'_>),
    pub on_supervision_timer: fn(&mut World, Timer, &mut AnySink<'_>),
    pub on_reply: fn(&mut World, TaskId, &mut AnySink<'_>),
    pub check_resilience_input: fn(&World, &Input) -> Result<(), Message>,
    pub on_resilience_input: fn(&mut World, &Input, Option<Seq>, &mut AnySink<'_>) -> bool,
    pub start_open_loop_request: fn(
        &mut World,
        u16,
        (ClassId, Duration, TaskAttributes),
        Option<(u16, u32)>,
        &mut AnySink<'_>,
    ),
    pub on_gateway_message: fn(&mut World, &MessageBody, Option<Seq>, &mut AnySink<'_>),
    pub continue_attempt: fn(&mut World, TaskId, Option<Seq>, &mut AnySink<'_>),
    pub send_call: fn(&mut World, &Item, NodeId, DecisionReason, Option<Seq>, &mut AnySink<'_>),
    pub refuse_call: fn(&mut World, TaskId, Failure, Option<Seq>, &mut AnySink<'_>),
    pub reply_rejected: fn(&mut World, ReplicaId, TaskId, Option<Seq>, &mut AnySink<'_>),
    pub forward_lost_replies: fn(&mut World, Option<Seq>, &mut AnySink<'_>),
    pub on_request_leaving:
        fn(&mut World, ServerId, &Item, ReturnReason, Option<Seq>, &mut AnySink<'_>) -> bool,
    pub resilience_view: fn(&World, &Supervision) -> Box<ResilienceView>,
    pub on_undeliverable: fn(&mut World, &Envelope, &mut AnySink<'_>),
    pub check_attempt: fn(&mut World, ServerId, &Item) -> Result<(), Refusal>,
    pub on_health_changed: fn(&mut World, NodeId, Option<Seq>, &mut AnySink<'_>),
    pub on_supervised_task_ended: fn(&mut World, TaskId, bool, Option<Seq>, &mut AnySink<'_>),
    pub feed_monitor: fn(&mut World, ReplicaId, NodeId, Option<Time>) -> bool,
    pub update_outages: fn(&mut World, Time) -> Time,
    pub layer_metric: fn(&World, &str) -> Option<f64>,
}

static RESILIENCE: ResilienceTable = ResilienceTable {
    init: |world, model, task_seed| {
        world.extensions.enable_resilience();
        world.init_requests(model, task_seed)?;
        world.supervisor().init_supervision(model);
        Ok(())
    },
    on_request_timer: World::on_request_timer,
    on_supervision_timer: World::on_supervision_timer,
    on_reply: World::on_reply,
    check_resilience_input: World::check_resilience_input,
    on_resilience_input: World::on_resilience_input,
    start_open_loop_request: World::start_open_loop_request,
    on_gateway_message: World::on_gateway_message,
    continue_attempt: World::continue_attempt,
    send_call: World::send_call,
    refuse_call: World::refuse_call,
    reply_rejected: World::reply_rejected,
    forward_lost_replies: World::forward_lost_replies,
    on_request_leaving: World::on_request_leaving,
    resilience_view: World::resilience_view,
    on_undeliverable: World::on_undeliverable,
    check_attempt: |world, id, item| {
        world.extensions.check_attempt(id, item, &world.routes, &mut context!(world))
    },
    on_health_changed: |world, node, cause, sink| {
        world.supervisor().record_unit_health(node);
        world.update_requests_on(node, cause, sink);
        world.supervisor().fail_over_to_spares(cause, sink);
    },
    on_supervised_task_ended: World::on_supervised_task_ended,
    feed_monitor: |world, control, node, sent| world.supervisor().feed_monitor(control, node, sent),
    update_outages: World::update_outages,
    layer_metric: World::layer_metric,
};

/// The entry points of containers.
pub(super) struct ContainersTable {
    pub init: fn(&mut World),
    pub on_container_due: fn(&mut World, NodeId, ContainerId, &mut AnySink<'_>),
    pub on_evict: fn(&mut World, ReplicaId, NodeId, &mut AnySink<'_>),
    pub orchestrate: fn(&mut World, ReplicaId, &mut AnySink<'_>),
    pub report_container_command: fn(
        &mut World,
        ReplicaId,
        &ContainerCommand,
        u32,
        ProposalContext,
        &mut AnySink<'_>,
    ) -> Option<Seq>,
    pub act_on_container_command:
        fn(&mut World, ReplicaId, &ContainerCommand, Outcome, Option<Seq>, &mut AnySink<'_>),
    pub reconcile_all_workers: fn(&mut World, ReplicaId, Option<Seq>, &mut AnySink<'_>),
    pub on_container_report: fn(
        &mut World,
        ReplicaId,
        NodeId,
        (ContainerId, u32, ContainerReport),
        Option<Seq>,
        &mut AnySink<'_>,
    ),
    pub admit_containers: fn(&mut World, NodeId, &mut AnySink<'_>) -> bool,
    pub on_stop_container:
        fn(&mut World, NodeId, (ContainerId, u32), Option<u32>, Option<Seq>, &mut AnySink<'_>),
    pub displace_containers:
        fn(&mut World, ReplicaId, NodeId, DisplacementReason, Option<Seq>, &mut AnySink<'_>),
    pub reconcile_returned_worker: fn(&mut World, ReplicaId, NodeId, Option<Seq>, &mut AnySink<'_>),
    pub resend_container_states: fn(&mut World, NodeId, Option<Seq>, &mut AnySink<'_>),
    pub on_input: fn(&mut World, &Input, &mut AnySink<'_>) -> bool,
    pub check_input: fn(&World, &Input) -> Option<Result<(), Message>>,
    pub stuck_containers: fn(&World, &Deadline) -> Option<StuckChange>,
    pub tasks_behind_stopping: fn(&World) -> Vec<TaskId>,
    pub service_views: fn(&World) -> Vec<ServiceView>,
    pub container_views: fn(&World) -> Vec<ContainerView>,
}

static CONTAINERS: ContainersTable = ContainersTable {
    init: |world| {
        world.containers.init(
            &mut world.control_plane,
            &mut world.workers,
            &world.setup,
            &mut world.timeline,
        );
    },
    on_container_due: World::on_container_due,
    on_evict: World::on_evict,
    orchestrate: World::orchestrate,
    report_container_command: World::report_container_command,
    act_on_container_command: World::act_on_container_command,
    reconcile_all_workers: World::reconcile_all_workers,
    on_container_report: World::on_container_report,
    admit_containers: World::admit_containers,
    on_stop_container: World::on_stop_container,
    displace_containers: World::displace_containers,
    reconcile_returned_worker: World::reconcile_returned_worker,
    resend_container_states: World::resend_container_states,
    on_input: World::on_service_input,
    check_input: World::check_service_input,
    stuck_containers: World::stuck_containers,
    tasks_behind_stopping: World::tasks_behind_stopping_containers,
    service_views: |world| {
        world.containers.views(world.control_plane.ledger(), &world.workers, &world.setup)
    },
    container_views: |world| {
        world.containers.container_views(&world.control_plane, &world.workers, &world.setup)
    },
};

/// The entry points of elasticity.
pub(super) struct ElasticityTable {
    pub init: fn(&mut World, &Model<'_>),
    pub place_shards: fn(&mut World),
    pub on_elastic_timer: fn(&mut World, Timer, &mut AnySink<'_>),
    pub on_recorded: fn(&mut World, Command),
    pub on_health_changed: fn(&mut World, NodeId, Option<Seq>, &mut AnySink<'_>),
    pub view: fn(&World, &Elastic) -> Shared<ElasticView>,
}

static ELASTICITY: ElasticityTable = ElasticityTable {
    init: |world, model| {
        world.extensions.enable_elastic(Elastic::new(model, &world.routes, &mut context!(world)));
    },
    place_shards: |world| {
        let spares = world.extensions.idle_spares();
        let planned = world.containers.planned_containers(world.control_plane.ledger());
        world.extensions.expect_shards_mut().place_shards(
            &planned,
            &spares,
            &world.routes,
            &mut context!(world),
        );
    },
    on_elastic_timer: World::on_elastic_timer,
    on_recorded: |world, command| {
        if let Command::Assign { task, node } | Command::Finish { task, node, .. } = command {
            world.keep_node_for_task(node, task);
        }
        world.extensions.expect_elastic_mut().on_recorded(
            command,
            world.control_plane.ledger(),
            &world.workers,
            &mut world.tasks,
            &world.timeline,
        );
    },
    on_health_changed: |world, node, cause, sink| {
        if let Some(store) = world.extensions.shards_mut() {
            store.on_shard_holder_changed(
                node,
                cause,
                &world.workers,
                &world.network,
                &mut world.timeline,
                sink,
            );
        }
    },
    view: |world, elastic| {
        elastic.view(world.control_plane.ledger(), &world.workers, world.timeline.now)
    },
};

/// The entry points of batch jobs.
pub(super) struct BatchTable {
    pub init: fn(&mut World, &Shared<scenario::Batch>, u64) -> Result<(), Message>,
    pub on_batch_timer: fn(&mut World, Timer, &mut AnySink<'_>),
    pub schedule_jobs: fn(&mut World, ReplicaId, &mut AnySink<'_>),
    pub queue_batch_task: fn(&mut World, ReplicaId, TaskId, Option<Seq>, &mut AnySink<'_>),
    pub add_batch_tasks_to_view: fn(&World, &mut QueueView),
    pub view: fn(&World, &Batch) -> Shared<BatchView>,
}

static BATCH: BatchTable = BatchTable {
    init: |world, batch, task_seed| {
        world.batch_jobs =
            Batch::new(batch, task_seed, &world.workers, &world.setup, &mut world.timeline)?.into();
        Ok(())
    },
    on_batch_timer: World::on_batch_timer,
    schedule_jobs: World::schedule_jobs,
    queue_batch_task: World::queue_batch_task,
    add_batch_tasks_to_view: World::add_batch_tasks_to_view,
    view: |world, batch| batch.view(&read_context!(world)),
};
