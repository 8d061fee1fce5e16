//! Benchmarks pod placement: 10,000 pods of ten kinds are placed one by one on 10,000 nodes of four
//! sizes.
//!
//! The baseline ("plain scan") loops over rows of numbers and does only the arithmetic of the
//! kube-scheduler's default plugins, without labels, taints or inter-pod constraints. The benchmark
//! asserts that `Scheduler` makes the same decisions, both by scanning every node and with its
//! tournament tree. In both modes it stores its last 1,000 decisions so that it can explain them,
//! except in the "forgetful" variants. The ratios carry over to other machines, but the absolute
//! times do not.
//!
//!
//! Two more cases: 1,000 pods that select among the same nodes by labels and taints, and 300 pods
//! with zone spreading and anti-affinity on 1,000 nodes, which require a full scan.
//!
//! `cargo bench -p switchyard-benches --bench placement`

#![allow(missing_docs)]

use criterion::{BatchSize, Criterion, criterion_group, criterion_main};
use std::hint::black_box;
use switchyard::kube::{
    Container, Effect, Node, NodeAffinity, NodeId, NodeTerm, PodTemplate, PodTerm, Profile,
    Requirement, Scheduler, Search, Selector, SpreadConstraint, Taint, TemplateId, Weighted,
};

const NODES: u32 = 10_000;
const PODS: usize = 10_000;
/// The weighted `TaintToleration` score of a node without taints.
const UNTAINTED_SCORE: i64 = 300;

/// CPU in millicores and memory in bytes.
type CpuAndMemory = [i64; 2];

fn node_capacity(node: u32) -> CpuAndMemory {
    [[4_000, 16 << 30], [8_000, 32 << 30], [16_000, 32 << 30], [32_000, 128 << 30]]
        [node as usize * 7 % 4]
}

fn request(kind: usize) -> CpuAndMemory {
    let kind = kind as i64;
    [100 + 170 * kind, (256 + 301 * kind) << 20]
}

fn pod_kind(pod: usize) -> usize {
    // 7 is coprime to 10, so this cycles through all ten kinds in a mixed order.
    pod * 7 % 10
}

/// The capacity and usage of one resource on a node.
#[derive(Clone, Copy)]
struct ResourceUsage {
    allocatable: i64,
    taken: i64,
}

/// Places all pods by scanning all nodes. Returns each pod's node.
fn plain_scan(nodes: &mut [[ResourceUsage; 2]]) -> Vec<u32> {
    let place_pod = |pod| {
        let requested = request(pod_kind(pod));
        let mut best = -1;
        let mut winner = 0;
        for (id, usages) in nodes.iter().enumerate() {
            let lacks = |resource: usize| {
                requested[resource] > usages[resource].allocatable - usages[resource].taken
            };
            if lacks(0) || lacks(1) {
                continue;
            }

            let taken = |resource: usize| usages[resource].taken + requested[resource];
            let least_allocated = |resource: usize| {
                (usages[resource].allocatable - taken(resource)) * 100
                    / usages[resource].allocatable
            };
            let fraction = |resource: usize| {
                (taken(resource) as f64 / usages[resource].allocatable as f64).min(1.0)
            };
            let deviation = ((fraction(0) - fraction(1)) / 2.0).abs();
            let balanced = ((1.0 - deviation) * 100.0) as i64;
            let total = UNTAINTED_SCORE + (least_allocated(0) + least_allocated(1)) / 2 + balanced;
            if total > best {
                best = total;
                winner = id;
            }
        }

        assert!(best >= 0, "there is room for all");
        for (usage, requested) in nodes[winner].iter_mut().zip(requested) {
            usage.taken += requested;
        }
        winner as u32
    };
    (0..PODS).map(place_pod).collect()
}

fn rows() -> Vec<[ResourceUsage; 2]> {
    (0..NODES)
        .map(|node| node_capacity(node).map(|allocatable| ResourceUsage { allocatable, taken: 0 }))
        .collect()
}

/// Builds a scheduler that stores its last `remembered` decisions, and a template for each kind of
/// pod. `Search::Index` selects the tournament tree.
fn scheduler(search: Search, remembered: usize) -> (Scheduler, Vec<TemplateId>) {
    let profile = Profile { search, remembered, ..Profile::default() };
    let mut scheduler = Scheduler::new(profile).expect("the profile is valid");
    let quantities = |[cpu, memory]: CpuAndMemory| {
        [("cpu".to_owned(), cpu), ("memory".to_owned(), memory)].into()
    };
    for node in 0..NODES {
        let allocatable = quantities(node_capacity(node));
        let node = Node { name: format!("node-{node}"), allocatable, ..Node::default() };
        scheduler.add_node(node).expect("the node is valid");
    }
    let template = |kind| {
        let container = Container { requests: quantities(request(kind)), ..Container::default() };
        let pod = PodTemplate { containers: vec![container], ..PodTemplate::default() };
        scheduler.add_template(pod).expect("the pod is valid")
    };
    let templates = (0..10).map(template).collect();
    (scheduler, templates)
}

/// Places `pods` pods with `scheduler`. Returns each pod's node.
fn place_pods(scheduler: &mut Scheduler, templates: &[TemplateId], pods: usize) -> Vec<u32> {
    let place_pod = |pod| {
        let template = templates[pod_kind(pod) % templates.len()];
        let NodeId(node) =
            scheduler.schedule(template).node.expect("the nodes have capacity for all pods");
        scheduler.bind(template, NodeId(node), pod as i64).expect("the node exists");
        node
    };
    (0..pods).map(place_pod).collect()
}

fn placement(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("10,000 pods on 10,000 nodes");
    group.sample_size(10);
    let expected = plain_scan(&mut rows());
    group.bench_function("plain scan", |bencher| {
        bencher.iter_batched_ref(rows, |rows| black_box(plain_scan(rows)), BatchSize::LargeInput);
    });
    for (name, search, remembered) in [
        ("scheduler, every node", Search::Scan, 1_000),
        ("scheduler, every node, forgetful", Search::Scan, 0),
        ("scheduler, tournament", Search::Index, 1_000),
        ("scheduler, tournament, forgetful", Search::Index, 0),
    ] {
        let (initial, templates) = scheduler(search, remembered);
        assert_eq!(
            place_pods(&mut initial.clone(), &templates, PODS),
            expected,
            "the decisions are the same"
        );
        group.bench_function(name, |bencher| {
            let run =
                |scheduler: &mut Scheduler| black_box(place_pods(scheduler, &templates, PODS));
            bencher.iter_batched_ref(|| initial.clone(), run, BatchSize::LargeInput);
        });
    }
    group.finish();
}

/// Builds nodes in three zones, some with fast disks and some with a `PreferNoSchedule` taint, and
/// pods that select among them.
fn with_selective_pods(search: Search) -> (Scheduler, Vec<TemplateId>) {
    let (mut scheduler, _) = scheduler(search, 1_000);
    let zone = |number: u32| ("zone".to_owned(), format!("zone-{number}"));
    for id in 0..NODES {
        let mut node = scheduler.cluster().node(NodeId(id)).expect("the node exists").clone();
        node.labels = [zone(id % 3)].into();
        if id % 5 == 0 {
            node.labels.insert("disk".to_owned(), "fast".to_owned());
        }
        if id % 7 == 0 {
            node.taints = vec![Taint {
                key: "spot".into(),
                value: String::new(),
                effect: Effect::PreferNoSchedule,
            }];
        }
        scheduler.update_node(NodeId(id), node).expect("the node is valid");
    }

    let fast = NodeTerm {
        labels: [Requirement::equals("disk", "fast")].into_iter().collect(),
        ..NodeTerm::default()
    };
    let template = |kind: u32| {
        let requests =
            [("cpu".to_owned(), 200), ("memory".to_owned(), i64::from(kind + 1) << 28)].into();
        let node_affinity = NodeAffinity {
            required: None,
            preferred: vec![Weighted { weight: 10, term: fast.clone() }],
        };
        let containers = vec![Container { requests, ..Container::default() }];
        let node_selector = [zone(kind % 3)].into();
        let pod =
            PodTemplate { containers, node_selector, node_affinity, ..PodTemplate::default() };
        scheduler.add_template(pod).expect("the pod is valid")
    };
    let templates = (0..6).map(template).collect();
    (scheduler, templates)
}

/// Builds 1,000 nodes in ten zones, and three kinds of pods that spread over the zones with at most
/// one of a kind per node.
fn with_anti_affinity() -> (Scheduler, Vec<TemplateId>) {
    let mut scheduler = Scheduler::default();
    for id in 0..1_000 {
        let name = format!("node-{id}");
        let labels =
            [("zone".to_owned(), format!("{}", id % 10)), ("host".to_owned(), name.clone())].into();
        let allocatable = [("cpu".to_owned(), 8_000), ("memory".to_owned(), 32 << 30)].into();
        scheduler
            .add_node(Node { name, labels, allocatable, ..Node::default() })
            .expect("the node is valid");
    }

    let template = |app: &str| {
        let selector = Some([Requirement::equals("app", app)].into_iter().collect::<Selector>());
        let spread = vec![SpreadConstraint {
            topology_key: "zone".into(),
            selector: selector.clone(),
            ..Default::default()
        }];
        let anti_affinity =
            vec![PodTerm { selector, topology_key: "host".into(), ..PodTerm::default() }];
        let labels = [("app".to_owned(), app.to_owned())].into();
        scheduler.add_template(PodTemplate {
            labels,
            spread,
            anti_affinity,
            ..PodTemplate::default()
        })
    };
    let templates =
        ["a", "b", "c"].map(template).map(|template| template.expect("the pod is valid")).to_vec();
    (scheduler, templates)
}

fn constrained_placement(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("choices");
    group.sample_size(10);
    let by_scan = with_selective_pods(Search::Scan);
    let by_index = with_selective_pods(Search::Index);
    let (scan_scheduler, scan_templates) = &by_scan;
    let (index_scheduler, index_templates) = &by_index;
    let expected = place_pods(&mut scan_scheduler.clone(), scan_templates, 1_000);
    assert_eq!(
        place_pods(&mut index_scheduler.clone(), index_templates, 1_000),
        expected,
        "the decisions are the same"
    );
    for (name, pods, (initial, templates)) in [
        ("1,000 choosy pods, every node", 1_000, by_scan),
        ("1,000 choosy pods, tournament", 1_000, by_index),
        ("300 pods apart", 300, with_anti_affinity()),
    ] {
        group.bench_function(name, |bencher| {
            let run =
                |scheduler: &mut Scheduler| black_box(place_pods(scheduler, &templates, pods));
            bencher.iter_batched_ref(|| initial.clone(), run, BatchSize::LargeInput);
        });
    }
    group.finish();
}

criterion_group!(benches, placement, constrained_placement);
criterion_main!(benches);
