//! Notes (warnings to the user, in English and Chinese) on scenario fields that are set but never
//! read, with one function per section.

use super::{Context, NO_TASKS_REASON, Note, OVERRIDDEN_REASON};
use crate::model::PolicyKey;
use crate::{
    Autoscale, Batch, EvictionDelay, Faults, Input, NodeSpec, Portion, ServiceKind, ServiceSpec,
    Source, UpdateStrategy, elastic, is_default,
};
use switchyard_policies::partition::Partitioner;
use switchyard_policies::scale::expander::Expander;
use switchyard_policies::script::Role;
use switchyard_text::{Phrase, phrase};

const NO_BANDWIDTH: Phrase = phrase!(
    "transfers take no time without network.bandwidth",
    "没有设置 network.bandwidth，传输不耗时"
);

/// The strategy that stops one container at a time, and then starts its replacement.
const ONE_AT_A_TIME: UpdateStrategy =
    UpdateStrategy { surge: Portion::Count(0), unavailable: Portion::Count(1) };

/// Adds the notes for all sections. `cx` holds the scenario and facts about its run.
pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    let scenario = cx.scenario;
    let mut root = Section { path: String::new(), notes };
    note_general(cx, &mut root);
    root.note_items("workload", &scenario.workload, |section, spec| note_source(cx, section, spec));
    note_warm_up(cx, &mut root);

    if let Some(faults) = &scenario.faults {
        note_faults(cx, &mut root.within("faults.random"), faults);
    }
    if let Some(autoscale) = &scenario.autoscale {
        note_autoscale(cx, &mut root.within("autoscale"), autoscale);
    }
    if let Some(batch) = &scenario.batch {
        note_batch(cx, &mut root.within("batch"), batch);
    }

    for (path, input) in &cx.steps {
        note_step(cx, &mut root.within(&path.to_string()), input);
    }
    root.note_items("services", &scenario.services, note_service);
    root.note_items("nodes", &scenario.nodes, |section, spec| note_node(cx, section, spec));
}

fn note_general(cx: &Context, section: &mut Section) {
    let Context { scenario, policies, .. } = cx;
    if !cx.has_tasks {
        section.note_if("policies.queue_limit", policies.queue_limit.is_some(), NO_TASKS_REASON);
        section.note_if("policies.client", policies.client.is_some(), NO_TASKS_REASON);
        section.note_if("errors", scenario.errors.is_some(), NO_TASKS_REASON);
        // An alarm's `above` is its upper threshold.
        for (index, alarm) in scenario.alarms.iter().enumerate() {
            section.note_if(
                &format!("alarms.{index}"),
                alarm.counts_requests() && alarm.above.is_some(),
                NO_TASKS_REASON,
            );
        }
    } else if cx.tiers.is_overridden(PolicyKey::Timeout) {
        let is_set = policies.client.is_some_and(|client| client.timeout.is_some());
        section.note_if("policies.client.timeout", is_set, OVERRIDDEN_REASON);
    }

    if scenario.autoscale.as_ref().is_none_or(|autoscale| autoscale.services.is_empty()) {
        section.note_if(
            "policies.autoscaler",
            policies.script(Role::Autoscaler).is_some(),
            phrase!("autoscale.services is empty", "没有设置 autoscale.services"),
        );
    }

    // The section `data` describes sharded data.
    if let Some(data) = scenario.data.as_ref().filter(|data| data.partitioner != Partitioner::Ring)
    {
        section.note_if(
            "data.points",
            data.points != elastic::default_ring_points(),
            phrase!("only the partitioner ring has points", "只有 ring 分区算法使用虚拟节点"),
        );
    }
}

fn note_step(cx: &Context, section: &mut Section, input: &Input) {
    match input {
        Input::SetClient(_) if !cx.has_tasks => {
            section.note_if("set_client", true, NO_TASKS_REASON)
        }
        Input::SetClient(client) => section.note_if(
            "set_client.timeout",
            client.timeout.is_some() && cx.tiers.is_overridden(PolicyKey::Timeout),
            OVERRIDDEN_REASON,
        ),
        Input::SetErrors(_) => section.note_if("set_errors", !cx.has_tasks, NO_TASKS_REASON),
        Input::Cancel(_) if !cx.has_tasks => section.note_if("cancel", true, NO_TASKS_REASON),
        Input::Cancel(_) => section.note_if(
            "cancel",
            !cx.has_clients,
            phrase!(
                "no client waits for an answer without policies.client",
                "没有设置 policies.client，也就没有等待应答的客户端"
            ),
        ),
        Input::AddNode(added) => note_node(cx, &mut section.within("add_node"), added),
        _ => {}
    }
}

fn note_node(cx: &Context, section: &mut Section, node: &NodeSpec) {
    if cx.scenario.services.is_empty() {
        let cause = phrase!(
            "it applies only to containers, and there are no services",
            "它只作用于容器，而场景里没有服务"
        );
        section.note_if("taints", !node.taints.is_empty(), cause);
        section.note_if("images", !node.images.is_empty(), cause);
        section.note_if("containers", node.containers.is_some(), cause);
        section.note_if("extended", !node.extended.is_empty(), cause);
    }
    section.note_if("weight", node.weight != 1 && !cx.has_tasks, NO_TASKS_REASON);
}

/// Adds notes on a source of tasks. `think` is the think time of its closed-loop clients.
fn note_source(cx: &Context, section: &mut Section, source: &Source) {
    if source.arrivals.is_none() && source.think.is_none() {
        let cause = phrase!("this source has no arrivals of its own", "这个任务来源自己不产生任务");
        section.note_if("limit", source.limit.is_some(), cause);
        section.note_if("start", !is_default(&source.start), cause);
        section.note_if("end", source.end.is_some(), cause);
    }
    // Only the first such task gets a note, because a list may have millions.
    if cx.scenario.network.bandwidth.is_none()
        && let Some(index) = source.tasks.iter().position(|task| task.output > 0.0)
    {
        section.note_if(&format!("tasks.{index}.output"), true, NO_BANDWIDTH);
    } else if cx.scenario.network.bandwidth.is_none()
        && let Some(index) = source.tasks.iter().position(|task| !task.inputs.is_empty())
    {
        section.note_if(&format!("tasks.{index}.inputs"), true, NO_BANDWIDTH);
    }
}

fn note_warm_up(cx: &Context, root: &mut Section) {
    let Context { scenario, .. } = cx;
    root.note_if(
        "warm_up",
        !scenario.warm_up.is_zero()
            && !cx.has_tasks
            && !cx.has_detector
            && scenario.control.is_none()
            && scenario.redundancy.is_none()
            && scenario.autoscale.is_none()
            && scenario.batch.is_none()
            && scenario.compare.is_none(),
        NO_TASKS_REASON,
    );
}

fn note_service(section: &mut Section, service: &ServiceSpec) {
    let is_delayed =
        matches!(service.eviction_delay, EvictionDelay::After(delay) if !delay.is_zero());
    section.note_if(
        "eviction_delay",
        is_delayed && service.kind == ServiceKind::Daemon,
        phrase!("a daemon is never evicted", "守护服务不会被驱逐"),
    );

    note_update(section, service);

    let ServiceSpec { health, startup, liveness, readiness, .. } = service;
    for (field, probe) in
        [("health", health), ("startup", startup), ("liveness", liveness), ("readiness", readiness)]
    {
        let is_ignored = probe
            .as_ref()
            .is_some_and(|probe| probe.start_interval.is_some() && probe.start_period.is_zero());
        section.within(field).note_if(
            "start_interval",
            is_ignored,
            phrase!("there is no start_period", "没有设置 start_period"),
        );
    }

    let is_ignored = liveness.as_ref().is_some_and(|probe| probe.successes != 1);
    section.note_if(
        "liveness.successes",
        is_ignored,
        phrase!("a liveness probe does not decide readiness", "存活探针不决定容器是否就绪"),
    );

    let is_ignored = readiness.as_ref().is_some_and(|probe| !is_default(&probe.unhealthy));
    section.note_if(
        "readiness.unhealthy",
        is_ignored,
        phrase!("a readiness probe never restarts a container", "就绪探针不会重启容器"),
    );
}

fn note_update(section: &mut Section, service: &ServiceSpec) {
    let update = service.update;
    if is_default(&update) || update == ONE_AT_A_TIME {
        return;
    }

    match service.kind {
        ServiceKind::Service => section.note_if(
            "update",
            service.ordered,
            phrase!(
                "an ordered service stops and replaces one container at a time",
                "有序服务每次只停止并替换一个容器"
            ),
        ),
        ServiceKind::Job => {
            section.note_if("update", true, phrase!("a job is never updated", "作业不会被更新"))
        }
        ServiceKind::Daemon => {
            // The default surge matters only if the author relies on it to keep all containers.
            let is_surge_set = update.surge != UpdateStrategy::default().surge;
            section.note_if(
                "update.surge",
                is_surge_set && !update.surge.is_zero() || update.unavailable.is_zero(),
                phrase!(
                    "a daemon stops a container before it replaces it, so at least 1 is \
                     unavailable, even with unavailable: 0",
                    "守护服务先停止旧容器再启动新容器，所以即使设置了 unavailable: 0，也至少有 1 个容器不可用"
                ),
            );
        }
    }
}

fn note_faults(cx: &Context, section: &mut Section, faults: &Faults) {
    if !cx.scenario.is_replicated() {
        for (kind, rate) in faults.random.named_rates() {
            let is_ignored = rate > 0.0 && !["worker_crash", "isolate"].contains(&kind);
            section.note_if(
                kind,
                is_ignored,
                phrase!(
                    "only worker_crash and isolate occur without a replicated control plane",
                    "控制平面没有多副本时，只会发生 worker_crash 和 isolate"
                ),
            );
        }
    }
}

fn note_autoscale(cx: &Context, section: &mut Section, autoscale: &Autoscale) {
    section.note_if(
        "nodes",
        !is_default(&autoscale.nodes) && autoscale.pools.is_empty(),
        phrase!("autoscale.pools is empty", "没有设置 autoscale.pools"),
    );

    section.note_items("services", &autoscale.services, |section, scaler| {
        let is_ignored = scaler.tolerance != elastic::default_tolerance()
            && cx.policies.script(Role::Autoscaler).is_some();
        section.note_if(
            "tolerance",
            is_ignored,
            phrase!(
                "the script of policies.autoscaler recommends the replicas",
                "副本数由 policies.autoscaler 的脚本给出"
            ),
        );
    });

    section.note_items("pools", &autoscale.pools, |section, pool| {
        let is_ignored = pool.priority != 0 && autoscale.nodes.expander != Expander::Priority;
        section.note_if(
            "priority",
            is_ignored,
            phrase!("only the expander priority reads it", "只有 expander 为 priority 时才用到它"),
        );
        note_node(cx, &mut section.within("node"), &pool.node);
    });
}

fn note_batch(cx: &Context, section: &mut Section, batch: &Batch) {
    let has_input =
        batch.jobs.iter().flat_map(|job| &job.stages).any(|stage| stage.input.is_some());
    // `late` holds the settings of LATE, the algorithm for speculative execution.
    section.note_if(
        "late",
        !is_default(&batch.late) && !batch.speculate,
        phrase!("batch.speculate is false", "没有开启 batch.speculate"),
    );
    section.note_if(
        "reclaim",
        batch.reclaim && batch.queues.len() < 2,
        phrase!("there is only 1 queue", "只有 1 个队列"),
    );
    section.note_if(
        "locality_wait",
        !batch.locality_wait.is_zero() && !has_input,
        phrase!("no stage has an input", "各阶段都没有输入数据"),
    );

    if cx.scenario.network.bandwidth.is_none() {
        section.note_items("jobs", &batch.jobs, |section, job| {
            section.note_items("stages", &job.stages, |section, stage| {
                section.note_if("output", stage.output > 0.0, NO_BANDWIDTH)
            });
        });
    }
}

/// A part of the scenario, whose fields get notes.
pub(super) struct Section<'a> {
    /// The section's path prefix, which is empty or ends with a dot.
    pub path: String,
    pub notes: &'a mut Vec<Note>,
}

impl Section<'_> {
    pub fn note_if(&mut self, field: &str, is_ignored: bool, cause: Phrase) {
        if is_ignored {
            self.notes.push(Note::no_effect(format!("{}{field}", self.path), cause));
        }
    }

    pub fn within(&mut self, field: &str) -> Section<'_> {
        Section { path: format!("{}{field}.", self.path), notes: self.notes }
    }

    fn note_items<T>(&mut self, field: &str, list: &[T], rule: impl Fn(&mut Section, &T)) {
        for (index, item) in list.iter().enumerate() {
            rule(&mut self.within(&format!("{field}.{index}")), item);
        }
    }
}
