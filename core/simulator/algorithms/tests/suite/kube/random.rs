//! A generator of random cluster changes: nodes are added, updated and removed, and pods are placed
//! and ended.

use switchyard_algorithms::kube::{
    Container, Decision, Effect, Labels, Node, NodeAffinity, NodeId, NodePolicy, NodeTerm,
    Operator, PodId, PodTemplate, PodTerm, Quantities, Requirement, Scheduler, Selector,
    SpreadConstraint, Taint, Toleration, TolerationOperator, Weighted, WhenUnsatisfiable,
};
use switchyard_base::rng::Rng;

/// The scheduling features that the generated pods use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PodFeatures {
    /// Only resource requests.
    Resources,
    /// Resource requests, node labels, tolerations and images.
    Nodes,
    /// Everything in `Nodes`, plus inter-pod affinity and topology spread.
    All,
}

/// One change to the cluster.
#[derive(Clone, Debug)]
pub enum Action {
    Add(Node),
    Update(NodeId, Node),
    Remove(NodeId),
    /// A pod to schedule and bind, with its start time.
    Place(Box<PodTemplate>, i64),
    /// Removal of the bound pod at this index, modulo the number of pods.
    End(usize),
    /// Marks the bound pod at this index, modulo the number of pods, as terminating.
    Terminate(usize),
    /// Sets the labels of a namespace.
    Namespace(String, Option<Labels>),
}

impl Action {
    /// Applies the action to `scheduler`. Returns the scheduling decision if the action is `Place`.
    pub fn apply(&self, scheduler: &mut Scheduler) -> Option<Decision> {
        let pod = |scheduler: &Scheduler, index: usize| {
            let pods: Vec<PodId> = scheduler.cluster().pods().map(|(pod, _)| pod).collect();
            pods.get(index.checked_rem(pods.len())?).copied()
        };
        match self {
            Self::Add(node) => drop(scheduler.add_node(node.clone())),
            Self::Update(id, node) => drop(scheduler.update_node(*id, node.clone())),
            Self::Remove(id) => drop(scheduler.remove_node(*id)),
            Self::End(index) => drop(pod(scheduler, *index).and_then(|pod| scheduler.unbind(pod))),
            Self::Terminate(index) => {
                if let Some(pod) = pod(scheduler, *index) {
                    scheduler.terminate(pod);
                }
            }
            Self::Namespace(name, labels) => scheduler.set_namespace(name.clone(), labels.clone()),
            Self::Place(template, start) => {
                let template = scheduler
                    .add_template(PodTemplate::clone(template))
                    .expect("generated input is valid");
                let decision = scheduler.schedule(template);
                if let Some(node) = decision.node {
                    scheduler.bind(template, node, *start).expect("the node exists");
                }
                return Some(decision);
            }
        }
        None
    }
}

/// A seeded generator of random actions.
pub struct ActionGenerator {
    rng: Rng,
    features: PodFeatures,
    nodes_added: u32,
    templates: Vec<PodTemplate>,
}

impl ActionGenerator {
    pub fn new(seed: u64, features: PodFeatures) -> Self {
        let mut generator = Self {
            rng: Rng::stream(seed, "kube"),
            features,
            nodes_added: 0,
            templates: Vec::new(),
        };
        generator.templates = (0..6).map(|_| generator.pod()).collect();
        generator
    }

    pub fn next_action(&mut self) -> Action {
        let id = NodeId(self.below(self.nodes_added.max(1)));
        // Start with 6 nodes. After that, each arm's share of the 40 values is its probability.
        match self.below(40) {
            _ if self.nodes_added < 6 => self.add(),
            0 => self.add(),
            1 => Action::Update(id, self.node(id.0)),
            2 if self.nodes_added > 8 => Action::Remove(id),
            3 if self.features == PodFeatures::All => {
                let namespace = if self.below(2) == 0 { "default" } else { "other" };
                Action::Namespace(
                    namespace.into(),
                    self.maybe(|generator| generator.labels(&["team"])),
                )
            }
            4 => Action::Terminate(self.below(1_000) as usize),
            5..12 => Action::End(self.below(1_000) as usize),
            _ => {
                let index = self.below(self.templates.len() as u32) as usize;
                Action::Place(Box::new(self.templates[index].clone()), i64::from(self.below(4)))
            }
        }
    }

    fn add(&mut self) -> Action {
        self.nodes_added += 1;
        Action::Add(self.node(self.nodes_added - 1))
    }

    /// Returns a random number in `0..n`.
    fn below(&mut self, n: u32) -> u32 {
        self.rng.below(u64::from(n)) as u32
    }

    /// Returns the result of `make` one time in three.
    fn maybe<T>(&mut self, make: impl FnOnce(&mut Self) -> T) -> Option<T> {
        (self.below(3) == 0).then(|| make(self))
    }

    fn random_list<T>(&mut self, max: u32, mut make: impl FnMut(&mut Self) -> T) -> Vec<T> {
        let is_empty = self.below(2) == 0;
        let count = if is_empty { 0 } else { self.below(max + 1) };
        (0..count).map(|_| make(self)).collect()
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len() as u32) as usize]
    }

    fn labels(&mut self, keys: &[&str]) -> Labels {
        let mut labels = Labels::new();
        for key in keys {
            if self.below(4) > 0 {
                labels.insert((*key).to_owned(), self.pick(&["a", "b", "3"]).to_owned());
            }
        }
        labels
    }

    fn quantities(&mut self, max: [u32; 3]) -> Quantities {
        let mut quantities = Quantities::new();
        for (resource, max) in ["cpu", "memory", "example.com/gpu"].into_iter().zip(max) {
            if self.below(6) > 0 {
                quantities.insert(resource.into(), i64::from(self.below(max + 1)));
            }
        }
        quantities
    }

    fn node(&mut self, id: u32) -> Node {
        let mut node = Node {
            name: format!("n{id}"),
            allocatable: self.quantities([900, 2_000, 4]),
            ..Node::default()
        };
        node.pods_max = self.maybe(|generator| generator.below(6));
        if self.features != PodFeatures::Resources {
            node.labels = self.labels(&["zone", "disk", "kubernetes.io/hostname"]);
            node.taints = self.random_list(2, Self::taint);
            node.images = self
                .random_list(2, |generator| {
                    (generator.pick(&["web", "db:1", "web:latest"]).to_owned(), 600 << 20)
                })
                .into_iter()
                .collect();
            node.unschedulable = self.below(12) == 0;
        }
        node
    }

    fn effect(&mut self) -> Effect {
        self.pick(&[
            Effect::NoSchedule,
            Effect::PreferNoSchedule,
            Effect::PreferNoSchedule,
            Effect::NoExecute,
        ])
    }

    fn taint(&mut self) -> Taint {
        let key = self.pick(&["x", "y"]);
        let value = self.pick(&["a", "b"]);
        Taint { key: key.into(), value: value.into(), effect: self.effect() }
    }

    fn toleration(&mut self) -> Toleration {
        let operator = self.pick(&[TolerationOperator::Equal, TolerationOperator::Exists]);
        let key = self.pick(&["x", "y"]);
        let value = self.pick(&["a", "b"]);
        Toleration {
            key: key.into(),
            operator,
            value: value.into(),
            effect: self.maybe(Self::effect),
        }
    }

    fn selector(&mut self, keys: &[&'static str]) -> Selector {
        let requirement = |generator: &mut Self| {
            let (_, operator) = generator.pick(&Operator::ALL);
            let values: &[&str] = match operator {
                Operator::In | Operator::NotIn => {
                    [&["a"][..], &["a", "b"]][generator.below(2) as usize]
                }
                Operator::Exists | Operator::DoesNotExist => &[],
                Operator::Gt | Operator::Lt => &["2"],
            };
            let values = values.iter().map(|value| (*value).to_owned()).collect();
            Requirement::new(generator.pick(keys), operator, values)
                .expect("generated input is valid")
        };
        self.random_list(2, requirement).into_iter().collect()
    }

    fn node_term(&mut self) -> NodeTerm {
        NodeTerm { labels: self.selector(&["zone", "disk"]), fields: Selector::default() }
    }

    fn weighted<T>(&mut self, make: fn(&mut Self) -> T) -> Weighted<T> {
        Weighted { weight: self.below(101) as i32, term: make(self) }
    }

    /// Returns a selector of pods, or `None` in one case of eight.
    fn pod_selector(&mut self) -> Option<Selector> {
        let selector = self.selector(&["app", "tier"]);
        (self.below(8) > 0).then_some(selector)
    }

    fn pod_term(&mut self) -> PodTerm {
        PodTerm {
            selector: self.pod_selector(),
            topology_key: self.pick(&["zone", "kubernetes.io/hostname"]).to_owned(),
            namespaces: self
                .maybe(|generator| vec![generator.pick(&["default", "other"]).to_owned()])
                .unwrap_or_default(),
            namespace_selector: self.maybe(|generator| generator.selector(&["team"])),
            match_label_keys: self.maybe(|_| vec!["tier".to_owned()]).unwrap_or_default(),
            mismatch_label_keys: Vec::new(),
        }
    }

    fn constraint(&mut self) -> SpreadConstraint {
        let policy = [NodePolicy::Honor, NodePolicy::Ignore];
        SpreadConstraint {
            max_skew: 1 + self.below(3),
            topology_key: self.pick(&["zone", "kubernetes.io/hostname"]).to_owned(),
            when_unsatisfiable: self
                .pick(&[WhenUnsatisfiable::DoNotSchedule, WhenUnsatisfiable::ScheduleAnyway]),
            selector: self.pod_selector(),
            min_domains: self.maybe(|generator| 1 + generator.below(4)),
            node_affinity_policy: self.pick(&policy),
            node_taints_policy: self.pick(&policy),
            match_label_keys: self.maybe(|_| vec!["tier".to_owned()]).unwrap_or_default(),
            optional: self.below(3) == 0,
        }
    }

    fn pod(&mut self) -> PodTemplate {
        let container = |generator: &mut Self| Container {
            image: generator.pick(&["web", "db:1"]).to_owned(),
            requests: generator.quantities([200, 500, 1]),
            ..Container::default()
        };
        let mut pod = PodTemplate {
            containers: (0..=self.below(2)).map(|_| container(self)).collect(),
            priority: self.below(4) as i32 - 1,
            ..PodTemplate::default()
        };
        if self.features == PodFeatures::Resources {
            return pod;
        }

        pod.tolerations = self.random_list(2, Self::toleration);
        pod.node_selector = self.maybe(|generator| generator.labels(&["zone"])).unwrap_or_default();
        pod.node_name = (self.below(12) == 0).then(|| format!("n{}", self.below(8)));
        let required = self.maybe(|generator| generator.random_list(3, Self::node_term));
        pod.node_affinity = NodeAffinity {
            required,
            preferred: self.random_list(3, |generator| generator.weighted(Self::node_term)),
        };
        if self.features == PodFeatures::Nodes {
            return pod;
        }

        pod.namespace = self.pick(&["default", "other"]).to_owned();
        pod.labels = self.labels(&["app", "tier"]);
        pod.affinity =
            self.maybe(|generator| generator.random_list(2, Self::pod_term)).unwrap_or_default();
        pod.anti_affinity =
            self.maybe(|generator| generator.random_list(2, Self::pod_term)).unwrap_or_default();
        pod.preferred_affinity =
            self.random_list(1, |generator| generator.weighted(Self::pod_term));
        pod.preferred_anti_affinity =
            self.random_list(1, |generator| generator.weighted(Self::pod_term));
        pod.spread =
            self.maybe(|generator| generator.random_list(2, Self::constraint)).unwrap_or_default();
        pod
    }
}
