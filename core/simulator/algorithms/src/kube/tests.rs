use super::*;

fn quantities(cpu: i64, memory: i64) -> Quantities {
    [("cpu".to_owned(), cpu), ("memory".to_owned(), memory)].into()
}

fn node(name: &str, cpu: i64) -> Node {
    Node { name: name.into(), allocatable: quantities(cpu, 1_000), ..Node::default() }
}

fn pod(cpu: i64) -> PodTemplate {
    let container = Container { requests: quantities(cpu, 10), ..Container::default() };
    PodTemplate { containers: vec![container], ..PodTemplate::default() }
}

fn labels(pairs: &[(&str, &str)]) -> Labels {
    pairs.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect()
}

#[test]
fn pending_pod_has_an_explanation() {
    let mut scheduler = Scheduler::default();
    let template = scheduler.add_template(pod(100)).unwrap();
    assert_eq!(scheduler.schedule(template), Decision { node: None, score: 0 });
    // `funnel(n)` explains how each node was filtered and scored, `n` decisions before the latest.
    assert_eq!(scheduler.funnel(0).unwrap().pending_reason().unwrap(), "there are no nodes");
    let taints = vec![Taint { key: "gpu".into(), value: "yes".into(), effect: Effect::NoSchedule }];
    scheduler.add_node(Node { taints, ..node("a", 50) }).unwrap();
    for name in ["b", "c"] {
        scheduler.add_node(node(name, 50)).unwrap();
    }
    assert_eq!(scheduler.schedule(template).node, None);
    let funnel = scheduler.funnel(0).unwrap();
    assert_eq!(
        funnel.pending_reason().unwrap(),
        "0/3 nodes are available: 1 TaintToleration, 2 NodeResourcesFit"
    );
    let Outcome::Rejected(rejections) = &funnel.nodes[0].outcome else { panic!("{funnel:?}") };
    let messages: Vec<String> =
        rejections.iter().map(|rejection| rejection.reason.to_string()).collect();
    assert_eq!(messages, ["untolerated taint gpu=yes", "insufficient cpu: 100 asked, 50 free"]);
    assert_eq!(scheduler.preempt(template, &[]), None);
}

#[test]
fn node_without_resources_accepts_only_pods_without_requests() {
    let mut scheduler = Scheduler::default();
    let empty = scheduler.add_node(Node { name: "empty".into(), ..Node::default() }).unwrap();
    let with_requests = scheduler.add_template(pod(1)).unwrap();
    assert_eq!(scheduler.schedule(with_requests).node, None);
    let without_requests = scheduler.add_template(PodTemplate::default()).unwrap();
    // Only `TaintToleration` contributes: the node has no taints, so it scores 100 with weight 3.
    assert_eq!(scheduler.schedule(without_requests), Decision { node: Some(empty), score: 300 });
}

#[test]
fn invalid_fields_are_reported_with_their_path() {
    let mut scheduler = Scheduler::default();
    scheduler.add_node(node("a", 100)).unwrap();
    assert_eq!(
        scheduler.add_node(node("a", 100)).unwrap_err().to_string(),
        r#"name: there is a node "a" already"#
    );
    let message = "allocatable.cpu: expected a whole number from 0 to 9007199254740992, not -1";
    assert_eq!(scheduler.add_node(node("b", -1)).unwrap_err().to_string(), message);

    let message =
        "containers[0].requests.cpu: expected a whole number from 0 to 9007199254740992, not -1";
    assert_eq!(scheduler.add_template(pod(-1)).unwrap_err().to_string(), message);

    let mut limited = pod(100);
    limited.containers[0].limits = quantities(99, 10);
    let message = "containers[0].limits.cpu: expected at least what is requested, not 99";
    assert_eq!(scheduler.add_template(limited).unwrap_err().to_string(), message);

    let spread = vec![SpreadConstraint {
        topology_key: "zone".into(),
        max_skew: 0,
        ..SpreadConstraint::default()
    }];
    let message = "spread[0].max_skew: expected a whole number from 1 up, not 0";
    assert_eq!(
        scheduler.add_template(PodTemplate { spread, ..pod(1) }).unwrap_err().to_string(),
        message
    );

    let preferred_affinity = vec![Weighted { weight: 101, term: PodTerm::default() }];
    let message = "preferred_affinity[0].weight: expected a whole number from 0 to 100, not 101";
    assert_eq!(
        scheduler
            .add_template(PodTemplate { preferred_affinity, ..pod(1) })
            .unwrap_err()
            .to_string(),
        message
    );

    let template = scheduler.add_template(pod(1)).unwrap();
    assert_eq!(
        scheduler.bind(template, NodeId(7), 0).unwrap_err().to_string(),
        "node: there is no node 7"
    );

    assert!(
        Scheduler::new(Profile { hard_pod_affinity_weight: 101, ..Profile::default() }).is_err()
    );
}

#[test]
fn remove_node_returns_its_pods() {
    let mut scheduler = Scheduler::default();
    let a = scheduler.add_node(node("a", 100)).unwrap();
    let b = scheduler.add_node(node("b", 100)).unwrap();
    let template = scheduler.add_template(pod(60)).unwrap();
    assert_eq!(scheduler.schedule(template).node, Some(a));
    scheduler.bind(template, a, 1).unwrap();
    assert_eq!(scheduler.schedule(template).node, Some(b));
    scheduler.bind(template, b, 2).unwrap();
    assert_eq!(scheduler.schedule(template).node, None);
    assert_eq!(
        scheduler.remove_node(a),
        [BoundPod { template, node: a, start: 1, terminating: false }]
    );
    assert_eq!(scheduler.remove_node(a), []);
    assert_eq!(scheduler.schedule(template).node, None);
    scheduler.update_node(b, node("b", 120)).unwrap();
    assert_eq!(scheduler.schedule(template).node, Some(b));
    assert_eq!(scheduler.cluster().requested(b, "cpu"), 60);
    // A decision from before these changes can still be explained.
    assert_eq!(scheduler.funnel(4).unwrap().winner, Some(a));
    assert_eq!(scheduler.funnel(4).unwrap().nodes.len(), 2);
}

#[test]
fn ties_go_to_the_first_node_or_are_uniformly_random() {
    let mut random =
        Scheduler::new(Profile { tie: Tie::Random { seed: 1 }, ..Profile::default() }).unwrap();
    let mut first = Scheduler::default();
    for name in ["a", "b", "c"] {
        random.add_node(node(name, 100)).unwrap();
        first.add_node(node(name, 100)).unwrap();
    }
    let template = first.add_template(pod(1)).unwrap();
    random.add_template(pod(1)).unwrap();
    let mut counts = [0; 3];
    for _ in 0..600 {
        assert_eq!(first.schedule(template), Decision { node: Some(NodeId(0)), score: 499 });
        counts[random.schedule(template).node.unwrap().index()] += 1;
    }
    assert_eq!(first.funnel(0).unwrap().ties, 3);
    assert!(counts.iter().all(|count| (160..240).contains(count)), "{counts:?}");
}

#[test]
fn sampling_resumes_where_the_last_scan_ended() {
    let mut scheduler =
        Scheduler::new(Profile { sampling: Sampling::Percentage(50), ..Profile::default() })
            .unwrap();
    for index in 0..300 {
        scheduler.add_node(node(&format!("n{index}"), 100)).unwrap();
    }
    let template = scheduler.add_template(pod(1)).unwrap();
    let winners: Vec<_> = (0..3).map(|_| scheduler.schedule(template).node.unwrap().0).collect();
    assert_eq!(winners, [0, 150, 0]);
    let examined = |funnel: &Funnel| {
        funnel.nodes.iter().filter(|node| node.outcome != Outcome::NotLookedAt).count()
    };
    assert_eq!(examined(&scheduler.funnel(1).unwrap()), 150);
    assert_eq!(scheduler.funnel(1).unwrap().nodes[0].outcome, Outcome::NotLookedAt);
}

#[test]
fn image_score_scales_with_size_and_fraction_of_nodes() {
    let mut scheduler = Scheduler::default();
    let images = |size: i64| [("web".to_owned(), size << 20)].into();
    let nodes: Vec<NodeId> = [("a", 500), ("b", 250), ("c", 0)]
        .map(|(name, size)| {
            let images = if size > 0 { images(size) } else { Default::default() };
            scheduler.add_node(Node { images, ..node(name, 100) }).unwrap()
        })
        .to_vec();
    let mut web_pod = pod(1);
    web_pod.containers[0].image = "web:latest".into();
    let template = scheduler.add_template(web_pod).unwrap();
    // Two of three nodes have the image, so it counts as 333 MiB and 166 MiB on a scale from 23 to
    // 1,000 MiB.
    let scores = scheduler.scores(template, Plugin::ImageLocality, &nodes).unwrap();
    assert_eq!(scores.iter().map(|score| score.normalized).collect::<Vec<_>>(), [31, 14, 0]);
}

#[test]
fn images_that_are_too_small_alone_count_together() {
    let mut scheduler = Scheduler::default();
    // Each image is on one of two nodes, so it counts as 20 MiB. Up to 23 MiB scores 0.
    let images = ["a:1", "b:1", "c:1"].map(str::to_owned);
    scheduler.add_node(node("empty", 1_000)).unwrap();
    let holder = Node {
        images: images.clone().map(|image| (image, 40 << 20)).into(),
        ..node("holder", 1_000)
    };
    let holder = scheduler.add_node(holder).unwrap();
    let mut score = |count: usize| {
        let container = |image: &String| Container { image: image.clone(), ..Container::default() };
        let pod = PodTemplate {
            containers: images[..count].iter().map(container).collect(),
            ..PodTemplate::default()
        };
        let template = scheduler.add_template(pod).unwrap();
        scheduler.scores(template, Plugin::ImageLocality, &[holder]).unwrap()[0].raw
    };
    assert_eq!([score(1), score(3)], [0, 1]);
}

#[test]
fn disruption_budgets_affect_the_choice_of_victims() {
    let mut scheduler = Scheduler::default();
    let selector =
        |app: &str| Some([Requirement::equals("app", app)].into_iter().collect::<Selector>());
    let app_pod =
        |cpu, app: &str| PodTemplate { labels: labels(&[("app", app)]), priority: 1, ..pod(cpu) };
    let protected = scheduler.add_template(app_pod(50, "kept")).unwrap();
    let unprotected = scheduler.add_template(app_pod(50, "free")).unwrap();
    let node = scheduler.add_node(node("a", 100)).unwrap();
    let first = scheduler.bind(unprotected, node, 0).unwrap();
    let second = scheduler.bind(protected, node, 9).unwrap();
    let urgent = scheduler.add_template(PodTemplate { priority: 10, ..pod(50) }).unwrap();
    let victims = |scheduler: &Scheduler, budgets: &[DisruptionBudget]| {
        scheduler.preempt(urgent, budgets).unwrap()
    };

    // The pod that started later is evicted, unless its budget is used up.
    assert_eq!(victims(&scheduler, &[]), Preemption { node, victims: vec![second], violations: 0 });
    let budget =
        |app: &str| DisruptionBudget { selector: selector(app), ..DisruptionBudget::default() };
    assert_eq!(
        victims(&scheduler, &[budget("kept")]),
        Preemption { node, victims: vec![first], violations: 0 }
    );

    let both = [budget("kept"), budget("free")];
    assert_eq!(
        victims(&scheduler, &both),
        Preemption { node, victims: vec![second], violations: 1 }
    );

    let fills_node = scheduler.add_template(PodTemplate { priority: 10, ..pod(100) }).unwrap();
    assert_eq!(scheduler.preempt(fills_node, &both).unwrap().violations, 2);

    let non_preempting = scheduler
        .add_template(PodTemplate { priority: 10, never_preempts: true, ..pod(50) })
        .unwrap();
    assert_eq!(scheduler.preempt(non_preempting, &[]), None);
}

#[test]
fn scheduler_handles_thousands_of_labels() {
    let mut scheduler = Scheduler::default();
    let many_labels: Labels =
        (0..5_000).map(|index| (format!("key-{index}"), format!("value-{index}"))).collect();
    for index in 0..20 {
        scheduler
            .add_node(Node { labels: many_labels.clone(), ..node(&format!("n{index}"), 100) })
            .unwrap();
    }
    let template = scheduler
        .add_template(PodTemplate {
            node_selector: many_labels.clone(),
            labels: many_labels,
            ..pod(1)
        })
        .unwrap();
    assert_eq!(scheduler.schedule(template).node, Some(NodeId(0)));
    assert_eq!(scheduler.funnel(0).unwrap().ties, 20);
}

#[test]
fn weights_whose_sum_overflows_are_rejected() {
    let mut profile = Profile::default();
    profile.weights[1].1 = i64::MAX;

    assert_eq!(
        profile.check().unwrap_err().to_string(),
        "weights[1]: expected weights from 0 up, together at most 1000000, not 9223372036854775807"
    );
}
