//! Tests of the model checker's breadth-first search, on seeded random graphs and on a few that are
//! made to be awkward.

use crate::reference::{states_by_depth, successors};
use switchyard_explore::{
    Expect, Model, Progress, Property, Report, SearchLimits, explore, fingerprint,
};

/// A directed graph as a model. A step is its target node, and each property marks the nodes at
/// which its condition holds.
struct Graph {
    edges: Vec<Vec<u32>>,
    properties: Vec<(Expect, Vec<bool>)>,
}

impl Model for Graph {
    type State = u32;
    type Step = u32;

    fn start(&self) -> u32 {
        0
    }

    fn steps(&self, state: &u32, steps: &mut Vec<u32>) {
        steps.extend(&self.edges[*state as usize]);
    }

    fn next(&self, state: &u32, step: &u32) -> Option<u32> {
        (step != state && (*step as usize) < self.edges.len()).then_some(*step)
    }

    fn fingerprint(&self, state: &u32) -> u64 {
        u64::from(*state)
    }

    fn properties(&self) -> Vec<Property> {
        self.properties
            .iter()
            .map(|(expect, _)| Property { name: "marked", expect: *expect })
            .collect()
    }

    fn holds(&self, property: usize, state: &u32) -> bool {
        let (_, holds_at) = &self.properties[property];
        holds_at[*state as usize]
    }
}

impl Graph {
    fn from_edges(edges: &[&[u32]]) -> Self {
        Self { edges: edges.iter().map(|edges| edges.to_vec()).collect(), properties: Vec::new() }
    }

    /// Generates a graph in which one node in `terminal_one_in` has no edges. The others have
    /// three, some of which lead out of the graph.
    fn random(seed: u32, nodes: u32, terminal_one_in: u64) -> Self {
        let edges = |node| {
            let target =
                |step| (fingerprint(&(seed, node, step)) % u64::from(nodes + nodes / 16)) as u32;
            (0..if node > 0 && fingerprint(&(seed, node)).is_multiple_of(terminal_one_in) {
                0
            } else {
                3
            })
                .map(target)
                .collect()
        };
        Self { edges: (0..nodes).map(edges).collect(), properties: Vec::new() }
    }

    fn with_property(mut self, expect: Expect, holds: impl Fn(u32) -> bool) -> Self {
        self.properties.push((expect, (0..self.edges.len() as u32).map(holds).collect()));
        self
    }

    fn explore(&self, limits: SearchLimits) -> Report<u32> {
        explore(self, &limits, &mut |_| true)
    }

    /// Returns the length of the shortest path that proves or refutes a property, using the
    /// reference search.
    fn shortest(&self, property: usize) -> Option<usize> {
        let (expect, _) = self.properties[property];
        let levels = states_by_depth(self, |node| {
            expect != Expect::Eventually || !self.holds(property, node)
        });
        levels.iter().position(|level| level.iter().any(|node| self.is_settled_at(property, *node)))
    }

    /// Returns whether a path that ends at `node` proves or refutes the property.
    fn is_settled_at(&self, property: usize, node: u32) -> bool {
        match self.properties[property].0 {
            Expect::Always => !self.holds(property, &node),
            Expect::Sometimes => self.holds(property, &node),
            Expect::Eventually => successors(self, &node).is_empty(),
        }
    }

    fn check_path(&self, property: usize, path: &[u32]) {
        let nodes = [&[0], path].concat();
        assert!(
            nodes.windows(2).all(|pair| successors(self, &pair[0]).contains(&pair[1])),
            "{path:?}"
        );
        assert!(self.is_settled_at(property, nodes[path.len()]), "{path:?}");
        if self.properties[property].0 == Expect::Eventually {
            assert!(nodes.iter().all(|node| !self.holds(property, node)), "{path:?}");
        }
    }
}

fn one_in(denominator: u64, salt: u32) -> impl Fn(u32) -> bool {
    move |node| fingerprint(&(salt, node, "mark")).is_multiple_of(denominator)
}

#[test]
fn counts_and_shortest_paths_match_the_reference_search() {
    let mut outcomes = [[0; 2]; 3];
    for seed in 0..240 {
        // The large graphs have levels that are too wide to be cached.
        let nodes = if seed % 5 == 0 { 4000 } else { 30 };
        // Kinds 0, 1 and 2 are `Always`, `Sometimes` and `Eventually`.
        let kind = seed as usize % 3;
        let graph = Graph::random(seed, nodes, u64::from(nodes / 2));
        let rare = one_in(u64::from(nodes), seed);
        let graph = match kind {
            0 => graph.with_property(Expect::Always, |node| !rare(node)),
            1 => graph.with_property(Expect::Sometimes, rare),
            _ => graph
                .with_property(Expect::Eventually, one_in(4, seed))
                .with_property(Expect::Eventually, one_in(5, !seed)),
        };
        let report = graph.explore(SearchLimits::default());

        let shortest: Vec<_> =
            (0..graph.properties.len()).map(|property| graph.shortest(property)).collect();
        let first = shortest.iter().flatten().min().copied();
        for (property, finding) in report.findings.iter().enumerate() {
            let expected = shortest[property].filter(|length| Some(*length) == first);
            assert_eq!(finding.path.as_ref().map(Vec::len), expected, "seed {seed}");
            if let Some(path) = &finding.path {
                graph.check_path(property, path);
            }
        }
        assert_eq!(report.complete, kind == 1 || first.is_none(), "seed {seed}");

        let mut levels = states_by_depth(&graph, |_| true);
        // A refuted `Eventually` is noticed while its node is expanded, which adds one level.
        if kind != 1
            && let Some(length) = first
        {
            levels.truncate(length + 1 + kind / 2);
        }
        assert_eq!(report.states, levels.concat().len() as u64, "seed {seed}");
        assert_eq!(report.depth, levels.len() as u32 - 1, "seed {seed}");
        if kind == 1 {
            let transitions: usize =
                levels.concat().iter().map(|node| successors(&graph, node).len()).sum();
            assert_eq!(report.transitions, transitions as u64, "seed {seed}");
        }
        outcomes[kind][usize::from(first.is_some())] += 1;
    }

    assert!(outcomes.as_flattened().iter().all(|count| *count >= 10), "{outcomes:?}");
}

#[test]
fn the_report_does_not_depend_on_the_number_of_threads() {
    let base_graph =
        || Graph::random(1, 20_000, u64::MAX).with_property(Expect::Sometimes, one_in(9000, 1));
    let graphs = [
        base_graph(),
        base_graph().with_property(Expect::Always, |node| node != 12_345),
        base_graph().with_property(Expect::Eventually, one_in(3, 2)),
    ];
    for graph in graphs {
        for limits in
            [SearchLimits::default(), SearchLimits { states: 7777, ..SearchLimits::default() }]
        {
            let single_threaded = graph.explore(limits);
            assert!(single_threaded.states > 2000, "{}", single_threaded.states);
            for threads in [0, 2, 5] {
                assert_eq!(graph.explore(SearchLimits { threads, ..limits }), single_threaded);
            }
        }
    }
}

#[test]
fn a_path_that_misses_the_goal_is_found_although_a_shorter_one_passes_it() {
    let graph = Graph::from_edges(&[&[1, 2], &[4], &[3], &[4], &[]])
        .with_property(Expect::Eventually, |node| node == 1);
    let report = graph.explore(SearchLimits::default());
    assert_eq!(report.states, 5);
    assert_eq!(report.findings[0].path.clone(), Some(vec![2, 3, 4]));
}

#[test]
fn a_cycle_is_no_counterexample_to_eventually() {
    let report = Graph::from_edges(&[&[1], &[0, 2], &[]])
        .with_property(Expect::Eventually, |node| node == 2)
        .explore(SearchLimits::default());
    assert_eq!(report.findings[0].holds(report.complete), Some(true));
}

#[test]
fn a_search_is_complete_exactly_when_its_limits_leave_nothing_out() {
    let graph = Graph::from_edges(&[&[1, 2], &[3], &[3], &[0]])
        .with_property(Expect::Eventually, |node| node == 0);
    let within = |depth, states| {
        let report = graph.explore(SearchLimits { depth, states, threads: 1 });
        (report.states, report.depth, report.findings[0].holds(report.complete))
    };
    assert_eq!(
        [0, 1, 2].map(|depth| within(Some(depth), 9)),
        [(1, 0, None), (3, 1, None), (4, 2, Some(true))]
    );
    assert_eq!(
        [0, 2, 4].map(|states| within(None, states)),
        [(1, 0, None), (2, 1, None), (4, 2, Some(true))]
    );
}

#[test]
fn a_path_that_the_depth_cuts_off_has_not_ended() {
    let graph = Graph::from_edges(&[&[1], &[2], &[]]).with_property(Expect::Eventually, |_| false);
    let path = |depth| {
        graph
            .explore(SearchLimits { depth: Some(depth), ..SearchLimits::default() })
            .findings
            .remove(0)
            .path
    };
    assert_eq!([path(1), path(2)], [None, Some(vec![1, 2])]);
}

#[test]
fn cancelling_stops_at_the_last_reported_counts() {
    let mut reported = Progress::default();
    let report =
        explore(&Graph::random(2, 20_000, u64::MAX), &SearchLimits::default(), &mut |progress| {
            reported = progress;
            progress.states < 5000
        });
    assert_eq!(report.states, reported.states);
    assert_eq!(report.transitions, reported.transitions);
    assert!(!report.complete);
    assert!((5000..12_000).contains(&report.states), "{}", report.states);
}

#[test]
fn a_long_chain_and_a_wide_fan_give_their_paths() {
    let chain =
        Graph { edges: (1..=30_000).map(|next| vec![next]).collect(), properties: Vec::new() };
    let mut report =
        chain.with_property(Expect::Always, |node| node != 29_999).explore(SearchLimits::default());
    assert_eq!(report.findings.remove(0).path, Some((1..30_000).collect()));

    let mut fan = Graph { edges: vec![Vec::new(); 20_001], properties: Vec::new() };
    fan.edges[0] = (1..20_000).collect();
    fan.edges[19_000] = vec![20_000];
    let mut report = fan
        .with_property(Expect::Sometimes, |node| node == 20_000)
        .explore(SearchLimits::default());
    assert_eq!(report.findings.remove(0).path, Some(vec![19_000, 20_000]));
}
