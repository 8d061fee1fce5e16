//! Generates an indexed Kubernetes Job for a parameter sweep. A ConfigMap carries the sweep's plan,
//! and each part (one pod's share of the runs) writes its own database on a shared volume.

use super::plan::LoadedSweep;
use crate::memory;
use anyhow::{Result, ensure};
use serde_json::json;

/// The maximum size of a ConfigMap that the API server accepts.
const CONFIG_MAP_BYTES_MAX: usize = 1 << 20;
/// The number of retries for each part. A pod lost to a cluster disruption does not count.
const RETRIES: u32 = 3;
const NOBODY_UID: u32 = 65_534;

/// Returns the ConfigMap and the Job as a Kubernetes `List` in JSON.
pub fn manifest(sweep: &LoadedSweep, parts: u32, image: &str, volume: &str) -> Result<String> {
    let plan = sweep.portable_plan()?;
    // The key identifies the sweep in the names of objects and files.
    let key = sweep.key();
    ensure!(
        plan.len() + sweep.scenario_yaml.len() < CONFIG_MAP_BYTES_MAX,
        "the scenario is too large for a ConfigMap, which holds 1 MiB"
    );

    // A Job is immutable, so a different number of seeds or parts needs a new Job and ConfigMap.
    // The databases' names omit both numbers, so that the new Job finds the completed trials.
    let name = format!("switchyard-{key}-{}-{parts}", sweep.design.seeds);
    let metadata = json!({"name": name, "labels": {"app.kubernetes.io/name": "switchyard", "app.kubernetes.io/instance": key}});

    let index = "metadata.annotations['batch.kubernetes.io/job-completion-index']";
    let part = format!("$(PART)/{parts}");
    let store = format!("/results/{key}-$(PART).db");
    let args = ["sweep", "/plan/plan.yaml", "--part", &part, "--store", &store, "--threads", "1"];
    let args: Vec<_> = args.map(str::to_owned).into_iter().chain(memory::limit_flag()).collect();
    let container = json!({
        "name": "sweep",
        "image": image,
        "args": args,
        "env": [{"name": "PART", "valueFrom": {"fieldRef": {"fieldPath": index}}}],
        "resources": {"requests": {"cpu": "1", "memory": "256Mi"}},
        "securityContext": {"allowPrivilegeEscalation": false, "readOnlyRootFilesystem": true, "capabilities": {"drop": ["ALL"]}},
        "volumeMounts": [{"name": "plan", "mountPath": "/plan", "readOnly": true}, {"name": "results", "mountPath": "/results"}],
    });

    let pod = json!({
        "restartPolicy": "Never",
        "automountServiceAccountToken": false,
        "securityContext": {"runAsNonRoot": true, "runAsUser": NOBODY_UID, "fsGroup": NOBODY_UID, "seccompProfile": {"type": "RuntimeDefault"}},
        "containers": [container],
        "volumes": [{"name": "plan", "configMap": {"name": name}}, {"name": "results", "persistentVolumeClaim": {"claimName": volume}}],
    });
    let job = json!({
        "completionMode": "Indexed",
        "completions": parts,
        "parallelism": parts,
        "backoffLimitPerIndex": RETRIES,
        // Two pods of one part would write one database from two hosts.
        "podReplacementPolicy": "Failed",
        "podFailurePolicy": {"rules": [{"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget", "status": "True"}]}]},
        "template": {"spec": pod},
    });

    let data = json!({"plan.yaml": plan, "scenario.yaml": sweep.scenario_yaml});
    let items = [
        json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}),
        json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": job}),
    ];
    Ok(serde_json::to_string_pretty(&json!({"apiVersion": "v1", "kind": "List", "items": items}))?
        + "\n")
}
