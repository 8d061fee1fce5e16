//! Nodes: their capacity, labels and taints.

use super::container::{extended, resources};
use super::object::Object;
use super::placement::taint;
use super::{Context, PODS, objects, pod};
use crate::import::assumed;
use crate::import::tree::{field, flag, read, text};
use crate::scenario::{NodeSpec, Taint};
use crate::yaml::ReadError;

/// The taint of a node that takes no pods.
const UNSCHEDULABLE: &str = "node.kubernetes.io/unschedulable";

pub fn node(object: &Object, cx: &mut Context) -> Result<NodeSpec, ReadError> {
    let (node, name) = (object.node, object.name()?);
    let mut spec = NodeSpec {
        name: Some(name.clone()),
        labels: pod::labels(node)?,
        cpu: assumed::HOST[0],
        memory: assumed::HOST[1],
        disk: assumed::HOST[2],
        containers: Some(PODS),
        ..NodeSpec::default()
    };
    assumed::label_as_kubelet(&mut spec.labels);
    read(node, "spec", |part| {
        spec.taints = objects(part, "taints", taint)?;
        if read(part, "unschedulable", flag)?.unwrap_or(false)
            && !spec.taints.iter().any(|taint| taint.key == UNSCHEDULABLE)
        {
            spec.taints.push(Taint { key: UNSCHEDULABLE.to_owned(), ..Taint::default() });
        }
        Ok(())
    })?;
    let sized = read(node, "status", |status| {
        let images = objects(status, "images", |image| objects(image, "names", text))?;
        spec.images = images.into_iter().flatten().take(200).collect();
        let key = if field(status, "allocatable").is_some() { "allocatable" } else { "capacity" };
        read(status, key, |amounts| {
            let mut amounts = resources(amounts)?;
            spec.cpu = amounts.remove("cpu").unwrap_or(spec.cpu);
            spec.memory = amounts.remove("memory").unwrap_or(spec.memory);
            spec.disk = amounts.remove("ephemeral-storage").unwrap_or(spec.disk);
            spec.containers = amounts.remove("pods").map(|pods| pods as u32).or(spec.containers);
            spec.extended = extended(amounts);
            Ok(())
        })
    })?;
    if sized.flatten().is_none() {
        cx.ignored.add(format!("the node {name} states no capacity: 4 processors and 16 GiB are assumed"));
    }
    Ok(spec)
}
