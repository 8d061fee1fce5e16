//! Workloads that run to completion: Jobs, CronJobs, and jobs with several kinds of pods.

use super::Context;
use super::object::Object;
use super::pod::{ConvertedService, from_spec, read_spec};
use super::workload::{replica_count, template};
use crate::assumed;
use crate::tree::{entries, field, flag, items, note_unused_keys, read, required, text, whole_number};
use switchyard_base::clock::Duration;
use switchyard_base::yaml::{Node, ReadError};
use switchyard_scenario::{CONTAINERS, RestartPolicy, ServiceKind};

/// What defines the jobs of Volcano.
pub const VOLCANO: &str = "batch.volcano.sh";

/// The pods that an object makes; `None` for kinds that make none.
pub fn workload(object: &Object, cx: &mut Context) -> Result<Option<Vec<ConvertedService>>, ReadError> {
    let made = match (object.kind.as_str(), object.group.as_str()) {
        ("Job", VOLCANO) => volcano_job(object, cx)?,
        ("Job", _) => {
            let name = object.name()?;
            vec![required(object.node, "spec", |spec| job(name, spec, None, cx))?]
        }
        ("CronJob", _) => vec![cron(object, cx)?],
        ("JobSet", _) => job_set(object, cx)?,
        (_, "kubeflow.org") => match kubeflow_job(object, cx)? {
            Some(made) => made,
            None => return Ok(None),
        },
        _ => return Ok(None),
    };
    Ok(Some(made))
}

/// `restart` is what a controller fills in for pods that name no policy; the API server refuses a Job without any.
fn job(
    name: String,
    spec: &Node,
    restart: Option<RestartPolicy>,
    cx: &mut Context,
) -> Result<ConvertedService, ReadError> {
    let mut made = template(name, spec, cx)?;
    if ["template", "spec", "restartPolicy"].into_iter().try_fold(spec, field).is_none() {
        let missing = "\"restartPolicy\" is missing: the pods of a Job are restarted OnFailure or Never";
        made.service.restart.policy = Some(restart.ok_or_else(|| ReadError::at(spec.mark, missing))?);
    }
    if made.service.restart.policy == Some(RestartPolicy::Always) {
        return Err(ReadError::at(spec.mark, "the pods of a Job are restarted OnFailure or Never, not Always"));
    }
    let parallelism = read(spec, "parallelism", replica_count)?;
    let completions = read(spec, "completions", replica_count)?.or(parallelism).unwrap_or(1);
    make_job(&mut made, completions);
    made.service.parallelism = Some(parallelism.unwrap_or(1)).filter(|at_once| *at_once > 0);
    if parallelism == Some(0) {
        made.service.replicas = 0;
        cx.ignored.add(format!("{} has a parallelism of 0, so it has no pods", made.service.name));
    }
    apply_suspend(std::slice::from_mut(&mut made), spec, cx)?;
    made.service.backoff_limit = Some(read(spec, "backoffLimit", |it| whole_number(it, u32::MAX))?.unwrap_or(6));
    let used = [
        "backoffLimit",
        "completionMode",
        "completions",
        "manualSelector",
        "parallelism",
        "podReplacementPolicy",
        "selector",
        "suspend",
        "template",
        "ttlSecondsAfterFinished",
    ];
    note_unused_keys(spec, &used, "a Job", &mut cx.ignored)?;
    Ok(made)
}

/// A suspended job has no pods: so Kueue holds one until there is room for it. True when `spec` says so.
fn apply_suspend(parts: &mut [ConvertedService], spec: &Node, cx: &mut Context) -> Result<bool, ReadError> {
    let is_suspended = read(spec, "suspend", flag)?.unwrap_or(false);
    for ConvertedService { service, .. } in parts.iter_mut().filter(|_| is_suspended) {
        service.replicas = 0;
        cx.ignored.add(format!("{} is suspended, so it has no pods: write suspend: false to see it run", service.name));
    }
    Ok(is_suspended)
}

/// So many pods that end after their work.
pub fn make_job(made: &mut ConvertedService, pods: u16) {
    let service = &mut made.service;
    service.kind = ServiceKind::Job;
    service.work = Some(assumed::JOB_DURATION);
    service.replicas = pods;
    if service.restart.policy != Some(RestartPolicy::OnFailure) {
        // A pod that is never restarted is replaced by another, after 10 s, 20 s, ... 360 s.
        service.restart.first = None;
        service.restart.max = Duration::from_secs(360);
    }
    service.restart.policy = Some(RestartPolicy::OnFailure);
}

/// The job of a CronJob, once.
fn cron(object: &Object, cx: &mut Context) -> Result<ConvertedService, ReadError> {
    let name = object.name()?;
    required(object.node, "spec", |spec| {
        let mut made = required(spec, "jobTemplate", |template| {
            required(template, "spec", |spec| job(name.clone(), spec, None, cx))
        })?;
        let schedule = read(spec, "schedule", text)?.unwrap_or_default();
        if !apply_suspend(std::slice::from_mut(&mut made), spec, cx)? && made.service.replicas > 0 {
            cx.ignored.add(format!(
                "the CronJob {name} runs once, when the run begins, and not by its schedule of {schedule:?}"
            ));
        }
        Ok(made)
    })
}

/// A job of Volcano: several tasks, each with pods of its own.
fn volcano_job(object: &Object, cx: &mut Context) -> Result<Vec<ConvertedService>, ReadError> {
    let name = object.name()?;
    cx.ignored.add(format!("the pods of the Volcano job {name} start one by one, not as a gang"));
    required(object.node, "spec", |spec| {
        let class = read(spec, "priorityClassName", text)?.unwrap_or_default();
        let mut made = Vec::new();
        for (place, task) in required(spec, "tasks", |tasks| Ok(items(tasks)?.to_vec()))?.iter().enumerate() {
            let own = read(task, "name", text)?.unwrap_or_else(|| format!("task{place}"));
            let one = part(format!("{name}-{own}"), task, &class, cx);
            made.push(one.map_err(|error| error.within_list(place).within("tasks"))?);
        }
        Ok(made)
    })
}

/// A job of Kubeflow: a map of roles, such as a master and workers. `None` for other kinds of that group.
fn kubeflow_job(object: &Object, cx: &mut Context) -> Result<Option<Vec<ConvertedService>>, ReadError> {
    let Some(spec) = field(object.node, "spec") else { return Ok(None) };
    let Some(specs) = entries(spec)?.iter().find(|pair| pair.key.ends_with("ReplicaSpecs")) else { return Ok(None) };
    let name = object.name()?;
    let mut made = Vec::new();
    for role in entries(&specs.node)? {
        let one = part(format!("{name}-{}", role.key.to_lowercase()), &role.node, "", cx);
        made.push(one.map_err(|error| error.within(&role.key).within(&specs.key).within("spec"))?);
    }
    read(spec, "runPolicy", |policy| apply_suspend(&mut made, policy, cx)).map_err(|error| error.within("spec"))?;
    Ok(Some(made))
}

/// Pods alike of a job that has others too. `class` is the priority class of pods that name none.
fn part(name: String, node: &Node, class: &str, cx: &mut Context) -> Result<ConvertedService, ReadError> {
    let pods = read(node, "replicas", replica_count)?.unwrap_or(1);
    let mut made = required(node, "template", |template| {
        let mut spec = read_spec(template, cx)?;
        if spec.priority_class.is_empty() {
            class.clone_into(&mut spec.priority_class);
        }
        from_spec(name, template, spec, cx)
    })?;
    make_job(&mut made, pods);
    Ok(made)
}

/// A set of Jobs, each of them several times.
fn job_set(object: &Object, cx: &mut Context) -> Result<Vec<ConvertedService>, ReadError> {
    let name = object.name()?;
    required(object.node, "spec", |spec| {
        let jobs = required(spec, "replicatedJobs", |jobs| Ok(items(jobs)?.to_vec()))?;
        let mut made = Vec::new();
        for (place, one) in jobs.iter().enumerate() {
            let mut read_one = || {
                let own = required(one, "name", text)?;
                let times = read(one, "replicas", replica_count)?.unwrap_or(1);
                let mut made = required(one, "template", |template| {
                    required(template, "spec", |spec| {
                        job(format!("{name}-{own}"), spec, Some(RestartPolicy::OnFailure), cx)
                    })
                })?;
                note_unused_keys(one, &["groupName", "name", "replicas", "template"], "a Job", &mut cx.ignored)?;
                let service = &mut made.service;
                let most = CONTAINERS as u16;
                service.replicas = service.replicas.saturating_mul(times).min(most);
                service.parallelism = service.parallelism.map(|at_once| at_once.saturating_mul(times).clamp(1, most));
                Ok::<_, ReadError>(made)
            };
            made.push(read_one().map_err(|error| error.within_list(place).within("replicatedJobs"))?);
        }
        apply_suspend(&mut made, spec, cx)?;
        note_unused_keys(spec, &["replicatedJobs", "suspend", "ttlSecondsAfterFinished"], "a JobSet", &mut cx.ignored)?;
        Ok(made)
    })
}
