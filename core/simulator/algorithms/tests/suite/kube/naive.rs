//! A naive reference implementation of the kube-scheduler's filters, which rescans all pods for
//! every check.

use switchyard_algorithms::kube::{
    BoundPod, Cluster, Container, Effect, Labels, Node, NodeId, NodePolicy, PodId, PodTemplate,
    PodTerm, SpreadConstraint, Status, WhenUnsatisfiable,
};

/// A pod to schedule, and the cluster to check it against.
pub struct NaiveScheduler<'a> {
    pub cluster: &'a Cluster,
    pub pod: &'a PodTemplate,
}

impl NaiveScheduler<'_> {
    /// Returns the status from the first filter that rejects `node`, or `Status::Fits`.
    pub fn filter_status(&self, node: NodeId) -> Status {
        let spec = self.cluster.node(node).expect("the node exists");
        if spec.unschedulable
            || !self.matches_node_name(spec)
            || !self.tolerates(spec)
            || !self.matches_node_affinity(spec)
        {
            return Status::UnschedulableAndUnresolvable;
        }
        [self.resource_status(node, spec), self.spread_status(spec), self.pod_affinity_status(spec)]
            .into_iter()
            .find(|status| *status != Status::Fits)
            .unwrap_or(Status::Fits)
    }

    fn matches_node_name(&self, node: &Node) -> bool {
        self.pod.node_name.as_ref().is_none_or(|name| *name == node.name)
    }

    fn tolerates(&self, node: &Node) -> bool {
        let mut hard = node.taints.iter().filter(|taint| taint.effect != Effect::PreferNoSchedule);
        hard.all(|taint| self.pod.tolerations.iter().any(|toleration| toleration.tolerates(taint)))
    }

    fn matches_node_affinity(&self, node: &Node) -> bool {
        let selected =
            self.pod.node_selector.iter().all(|(key, value)| node.labels.get(key) == Some(value));
        let required = self.pod.node_affinity.required.as_ref();
        selected && required.is_none_or(|terms| terms.iter().any(|term| term.matches(node)))
    }

    fn resource_status(&self, node: NodeId, spec: &Node) -> Status {
        self.resource_status_with(spec, self.cluster.pods_on(node).to_vec())
    }

    fn resource_status_with(&self, spec: &Node, pods: Vec<PodId>) -> Status {
        let total_request = |pod: &PodTemplate, resource: &str| -> i64 {
            let request_of =
                |container: &Container| container.requests.get(resource).copied().unwrap_or(0);
            pod.containers.iter().map(request_of).sum()
        };
        let template =
            |pod: &PodId| self.template(self.cluster.pod(*pod).expect("the pod is bound"));
        let pods: Vec<&PodTemplate> = pods.iter().map(template).collect();
        let mut status = Status::Fits;
        if spec.pods_max.is_some_and(|max| pods.len() as u32 >= max) {
            status = Status::Unschedulable;
        }
        for resource in ["cpu", "memory", "example.com/gpu"] {
            let allocatable = spec.allocatable.get(resource).copied().unwrap_or(0);
            let used: i64 = pods.iter().map(|pod| total_request(pod, resource)).sum();
            let request = total_request(self.pod, resource);
            if request > 0 && request > allocatable - used {
                let exceeds_node = request > allocatable;
                status = status.max(if exceeds_node {
                    Status::UnschedulableAndUnresolvable
                } else {
                    Status::Unschedulable
                });
            }
        }
        status
    }

    /// Returns the node and the victims that preemption should choose when only resources matter.
    pub fn preemption(&self) -> Option<(NodeId, Vec<PodId>)> {
        let fits = |node: NodeId, victims: &[PodId]| {
            let spec = self.cluster.node(node).expect("the node exists");
            let pods = self
                .cluster
                .pods_on(node)
                .iter()
                .filter(|pod| !victims.contains(pod))
                .copied()
                .collect();
            self.resource_status_with(spec, pods) == Status::Fits
        };
        let pod = |pod: &PodId| self.cluster.pod(*pod).expect("the pod is bound");
        let priority = |id: &PodId| self.template(pod(id)).priority;

        let candidate = |node: NodeId| {
            let node_pods = self.cluster.pods_on(node).iter().copied();
            let mut preemptible: Vec<PodId> =
                node_pods.filter(|pod| priority(pod) < self.pod.priority).collect();
            preemptible.sort_by_key(|id| (-priority(id), pod(id).start));

            let mut victims = preemptible.clone();
            if !fits(node, &victims) {
                return None;
            }
            for pod in preemptible {
                let other_victims: Vec<PodId> =
                    victims.iter().copied().filter(|other| *other != pod).collect();
                if fits(node, &other_victims) {
                    victims = other_victims;
                }
            }

            let highest = victims.iter().map(priority).max().unwrap_or(i32::MIN);
            // Priorities are measured from `i32::MIN`, so that no victim lowers the sum.
            let sum: i64 = victims.iter().map(|pod| i64::from(priority(pod)) + (1 << 31)).sum();
            let earliest = victims
                .iter()
                .filter(|pod| priority(pod) == highest)
                .map(|id| pod(id).start)
                .min()
                .unwrap_or(0);
            Some(((highest, sum, victims.len(), -earliest, node), victims))
        };

        let ((.., node), victims) =
            self.cluster.nodes().filter_map(|(node, _)| candidate(node)).min()?;
        Some((node, victims))
    }

    fn pods(&self) -> impl Iterator<Item = (&BoundPod, NodeId)> {
        self.cluster.pods().map(|(_, bound)| (bound, bound.node))
    }

    fn template(&self, bound: &BoundPod) -> &PodTemplate {
        self.cluster.pod_template(bound.template)
    }

    fn label(&self, node: NodeId, key: &str) -> Option<&String> {
        self.cluster.node(node)?.labels.get(key)
    }

    fn spread_status(&self, node: &Node) -> Status {
        let hard = |constraint: &&SpreadConstraint| {
            constraint.when_unsatisfiable == WhenUnsatisfiable::DoNotSchedule
        };
        let hard: Vec<_> = self.pod.spread.iter().filter(hard).collect();
        for constraint in &hard {
            let Some(domain) = node.labels.get(&constraint.topology_key) else {
                return Status::UnschedulableAndUnresolvable;
            };

            let is_present = |key: &&String| self.pod.labels.contains_key(*key);
            let present_keys: Vec<&String> =
                constraint.match_label_keys.iter().filter(is_present).collect();
            let matches = |other: &PodTemplate| {
                other.namespace == self.pod.namespace
                    && constraint
                        .selector
                        .as_ref()
                        .is_some_and(|selector| selector.matches(&other.labels))
                    && present_keys
                        .iter()
                        .all(|key| other.labels.get(*key) == self.pod.labels.get(*key))
            };
            let counts_pods =
                constraint.selector.as_ref().is_some_and(|selector| !selector.is_empty())
                    || !present_keys.is_empty();
            let counts_node = |node: &Node| {
                hard.iter().all(|constraint| node.labels.contains_key(&constraint.topology_key))
                    && (constraint.node_affinity_policy == NodePolicy::Ignore
                        || self.matches_node_affinity(node))
                    && (constraint.node_taints_policy == NodePolicy::Ignore || self.tolerates(node))
            };

            let count = |domain: &String| {
                let counted = self.pods().filter(|(bound, host)| {
                    let node = self.cluster.node(*host).expect("a bound pod's node exists");
                    !bound.terminating
                        && counts_pods
                        && matches(self.template(bound))
                        && counts_node(node)
                        && node.labels.get(&constraint.topology_key) == Some(domain)
                });
                counted.count() as i64
            };

            let nodes = self.cluster.nodes().filter(|(_, node)| counts_node(node));
            let mut domains: Vec<&String> =
                nodes.map(|(_, node)| &node.labels[&constraint.topology_key]).collect();
            domains.sort();
            domains.dedup();
            let has_min_domains = domains.len() >= constraint.min_domains.unwrap_or(1) as usize;
            let min_count = if has_min_domains {
                domains.iter().map(|domain| count(domain)).min().unwrap_or(0)
            } else {
                0
            };
            if count(domain) + i64::from(matches(self.pod)) - min_count
                > i64::from(constraint.max_skew)
            {
                return Status::Unschedulable;
            }
        }
        Status::Fits
    }

    fn pod_affinity_status(&self, node: &Node) -> Status {
        let meets_all = |other: &PodTemplate| {
            self.pod.affinity.iter().all(|term| self.covers(term, self.pod, other))
        };
        let in_domain = |host: NodeId, key: &str| {
            node.labels.contains_key(key) && self.label(host, key) == node.labels.get(key)
        };

        if self.pod.affinity.iter().any(|term| !node.labels.contains_key(&term.topology_key)) {
            return Status::UnschedulableAndUnresolvable;
        }
        let met = |term: &PodTerm| {
            self.pods().any(|(bound, host)| {
                in_domain(host, &term.topology_key) && meets_all(self.template(bound))
            })
        };
        if !self.pod.affinity.iter().all(met) {
            let matches_anywhere = self.pods().any(|(bound, host)| {
                let has_any = self
                    .pod
                    .affinity
                    .iter()
                    .any(|term| self.label(host, &term.topology_key).is_some());
                has_any && meets_all(self.template(bound))
            });
            if matches_anywhere || !meets_all(self.pod) {
                return Status::UnschedulableAndUnresolvable;
            }
        }

        let refuses = |owner: &PodTemplate, other: &PodTemplate, host: NodeId| {
            owner
                .anti_affinity
                .iter()
                .any(|term| in_domain(host, &term.topology_key) && self.covers(term, owner, other))
        };
        let refused = self.pods().any(|(bound, host)| {
            let other = self.template(bound);
            refuses(self.pod, other, host) || refuses(other, self.pod, host)
        });
        if refused { Status::Unschedulable } else { Status::Fits }
    }

    /// Returns whether the affinity `term` of the pod `owner` selects the pod `other`.
    fn covers(&self, term: &PodTerm, owner: &PodTemplate, other: &PodTemplate) -> bool {
        let same_namespace_only = term.namespaces.is_empty() && term.namespace_selector.is_none();
        let labels = self.cluster.namespace(&other.namespace).cloned().unwrap_or_else(Labels::new);
        let namespace = term.namespaces.contains(&other.namespace)
            || term.namespace_selector.as_ref().is_some_and(|selector| selector.matches(&labels))
            || (same_namespace_only && owner.namespace == other.namespace);
        let present_keys =
            term.match_label_keys.iter().filter(|key| owner.labels.contains_key(*key));
        namespace
            && term.selector.as_ref().is_some_and(|selector| selector.matches(&other.labels))
            && present_keys.into_iter().all(|key| owner.labels.get(key) == other.labels.get(key))
    }
}
