//! How many more fit and what a repacking frees: cases, and properties of seeded clusters.

use super::{Edit, ZONE, budget, cluster, file, node, object, pod};
use serde_json::{Value, json};
use switchyard_base::rng::Rng;
use switchyard_cluster::Phrase;

#[test]
fn cpu_is_stranded_where_memory_runs_out() {
    let snapshot = cluster(&[node("n1", 8, 4), node("n2", 2, 16), pod("db-1", "n1", 1_000, 1_024)]);
    let fits = snapshot.fits(&file(pod("new-1", "", 1_000, 1_024))).unwrap();
    assert_eq!(fits.summary.text, "5 more fit, on 2 nodes.");
    let stranded: Vec<_> = fits.stranded.iter().map(|it| it.summary.text.as_str()).collect();
    assert_eq!(stranded, ["4 cpu on 1 node without enough memory", "14Gi memory on 1 node without enough cpu"]);
}

#[test]
fn limit_ranges_and_quotas_apply_to_a_new_pod() {
    let items = [
        node("n1", 8, 8),
        object("LimitRange", "usual").spec("limits", json!([{"defaultRequest": {"cpu": "500m"}}])),
        object("ResourceQuota", "team").spec("hard", json!({"requests.cpu": 3})),
    ];
    let fits = cluster(&items).fits(&file("kind: Pod\nmetadata: {name: bare}\nspec: {containers: [{}]}")).unwrap();
    assert_eq!(fits.count, 6);
    assert_eq!(fits.room, 16);
}

#[test]
fn a_repacking_frees_the_least_used_node_that_may_go() {
    let nodes = ["n1", "n2", "n3"].map(|name| node(name, 4, 8));
    let pods = [pod("web-1", "n1", 2_000, 64), pod("web-2", "n2", 1_000, 64), pod("db-1", "n3", 500, 64)];
    let repack = cluster(&[&nodes[..], &pods, &[budget("db", "minAvailable", json!(1))]].concat()).repack();
    let summary = "1 move frees 1 of 3 nodes, with 4 cpu and 8Gi memory. One by one that takes 40 s.";
    assert_eq!(repack.summary.text, summary);
    assert_eq!(repack.freed[0].node.as_str(), "n2");
    assert_eq!(repack.freed[0].moves[0].to.as_str(), "n1");
    assert_eq!(repack.kept[0].node.as_str(), "n3");
    assert_eq!(repack.kept[0].cause.phrase, Phrase::BudgetBlocks);
}

/// A drawn cluster, with what the properties need to know of it. Nodes are `n0`, `n1`, ..., apps `app0`, `app1`, ...
struct Drawn {
    items: Vec<Value>,
    /// The millicores and mebibytes that each node has free.
    free: Vec<[i64; 2]>,
    pods: Vec<Placed>,
    /// How many pods of each app have to stay ready.
    least: Vec<usize>,
}

struct Placed {
    app: usize,
    node: usize,
    asks: [i64; 2],
    is_ready: bool,
}

/// The pods of app 0 avoid each other.
fn draw(rng: &mut Rng) -> Drawn {
    let mut drawn = Drawn { items: Vec::new(), free: Vec::new(), pods: Vec::new(), least: Vec::new() };
    for place in 0..3 + rng.below(5) {
        let cores = 2 + rng.below(6);
        let gibibytes = 2 + rng.below(10);
        let node = node(&format!("n{place}"), cores, gibibytes).label(ZONE, &format!("z{}", rng.below(3)));
        drawn.items.push(node.spec("unschedulable", json!(rng.below(10) == 0)));
        drawn.free.push([cores as i64 * 1_000, gibibytes as i64 * 1_024]);
    }
    for app in 0..4 {
        let name = format!("app{app}");
        let asks = [100 + rng.below(1_200), 64 + rng.below(1_500)];
        for _ in 0..1 + rng.below(5) {
            let node = rng.below(drawn.free.len() as u64) as usize;
            let is_ready = rng.below(8) > 0;
            let is_avoided = app == 0 && drawn.pods.iter().any(|other| other.node == node);
            if is_avoided || (0..2).any(|at| drawn.free[node][at] < asks[at] as i64) {
                continue;
            }
            let ready = json!([{"type": "Ready", "status": if is_ready { "True" } else { "False" }}]);
            let pod = pod(&format!("{name}-{}", drawn.pods.len()), &format!("n{node}"), asks[0], asks[1]);
            let pod = pod.at(&["status", "conditions"], ready);
            drawn.items.push(if app == 0 { pod.avoiding(&name) } else { pod });
            (0..2).for_each(|at| drawn.free[node][at] -= asks[at] as i64);
            drawn.pods.push(Placed { app, node, asks: asks.map(|it| it as i64), is_ready });
        }
        let replicas = drawn.pods.iter().filter(|pod| pod.app == app).count();
        let slack = rng.below(3) as usize;
        drawn.least.push(replicas.saturating_sub(slack));
        drawn.items.push(match rng.below(2) {
            0 => budget(&name, "maxUnavailable", json!(slack)),
            _ => budget(&name, "minAvailable", json!(drawn.least[app])),
        });
    }
    drawn
}

#[test]
fn as_many_fit_as_repeated_placement_places() {
    let mut total = 0;
    for seed in 0..48 {
        let mut rng = Rng::stream(seed, "fits");
        let mut items = draw(&mut rng).items;
        let asks = [700 + rng.below(1_500), 500 + rng.below(2_500)];
        let new = |number: usize, on: &str| match (seed % 4, pod(&format!("new-{number}"), on, asks[0], asks[1])) {
            (0, pod) => pod,
            (1, pod) => pod.avoiding("new"),
            (2, pod) => pod.spread_by_zone("new"),
            (_, pod) => pod.spec("nodeSelector", json!({ZONE: "z1"})),
        };
        let fits = cluster(&items).fits(&file(new(0, ""))).unwrap();
        // Each placement is written into the dump, which is read anew.
        let mut placed = 0;
        while let Some(on) = cluster(&[&items[..], &[new(999, "")]].concat()).why("new-999").unwrap().node {
            items.push(new(placed, &on));
            placed += 1;
        }
        assert_eq!(fits.count, placed, "seed {seed}");
        total += placed;
    }
    assert!(total > 150, "{total}");
}

#[test]
fn no_move_of_a_repacking_breaks_a_budget_or_overfills_a_node() {
    let number = |name: &str| name.rsplit(['-', 'n']).next().unwrap().parse::<usize>().unwrap();
    let mut moves = 0;
    let mut blocked = 0;
    for seed in 0..500 {
        let Drawn { items, mut free, mut pods, least } = draw(&mut Rng::stream(seed, "repack"));
        let repack = cluster(&items).repack();
        let mut now = 0;
        for step in repack.freed.iter().flat_map(|freed| &freed.moves) {
            let place = number(&step.pod);
            let to = number(&step.to);
            let Placed { app, asks, is_ready, .. } = pods[place];
            assert!(step.down >= now, "seed {seed}: two pods are away at once");
            pods[place].is_ready = false;
            let ready = pods.iter().filter(|pod| pod.app == app && pod.is_ready).count();
            assert!(ready >= least[app], "seed {seed}: {step:?} leaves {ready} of {}", least[app]);
            assert!(app != 0 || !pods.iter().any(|pod| pod.app == 0 && pod.node == to), "seed {seed}: {step:?}");
            (0..2).for_each(|at| free[to][at] -= asks[at]);
            assert!(free[to].iter().all(|left| *left >= 0), "seed {seed}: {step:?}");
            // A pod that was not ready need not become so elsewhere.
            pods[place] = Placed { app, node: to, asks, is_ready };
            now = step.ready;
            moves += 1;
        }
        assert!(repack.freed.iter().all(|freed| pods.iter().all(|pod| pod.node != number(&freed.node))), "seed {seed}");
        blocked += repack.kept.iter().filter(|kept| kept.cause.phrase == Phrase::BudgetBlocks).count();
    }
    assert!(moves > 300, "{moves} moves, {blocked} nodes kept by budgets");
    assert!(blocked > 300, "{moves} moves, {blocked} nodes kept by budgets");
}
