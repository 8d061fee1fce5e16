//! Tests the diagram's geometry on random systems, and its contents on known ones.

use super::SystemDiagram;
use super::graph::Form;
use super::layout::{Route, orient};
use crate::frame::Frame;
use crate::numbers::format_flow;
use crate::pictures::test_support::{RenderedPicture, player};
use crate::pictures::{Canvas, ClickAction};
use crate::text::Lang;
use switchyard_api::clock::Time;
use switchyard_api::rng::Rng;
use switchyard_diagram::svg::{Area, Colour, SvgBuilder};

const WIDTHS: [f64; 7] = [288.0, 366.0, 560.0, 688.0, 960.0, 1054.0, 1344.0];
const NAMES: [&str; 5] = ["db", "search", "recommendation-engine", "订单数据库", "payments"];

/// A shop whose database slows down after 3 s.
const SHOP: &str = "
version: 1
until: 8s
nodes: [{name: web, count: 3, cpu: 2}, {name: cache}, {name: database, cpu: 2}, {name: mail}]
workload:
  - class: web
    nodes: [web]
    arrivals: {poisson: {rate: 100}}
    keys: {count: 200}
    service: {fixed: 2ms}
    threads: 8
    queue_limit: 10
    retry: {full_jitter: {attempts: 2}}
    calls: [cache, {class: database, on_miss: cache, connections: 4}, {class: mail, async: true}]
  - {class: cache, nodes: [cache], cache: {capacity: 20}, service: {fixed: 1ms}}
  - {class: database, nodes: [database], service: {fixed: 4ms}}
  - {class: mail, nodes: [mail], service: {fixed: 1ms}, calls: [database]}
script: [{at: 3s, slow: {node: database, factor: 0.05}}]
expect: {requests.latency.p99: {max: 300ms}}
";

#[test]
fn nothing_overlaps_in_random_systems() {
    let mut errors = Vec::new();
    let mut forms = Vec::new();
    for seed in 0..switchyard_support::scope::quick_or_full(24, 200) {
        let frame = frame_at(&random_system(seed, 2 + seed as usize % 8), 4);
        for width in WIDTHS {
            for (lang, can_scroll) in [(Lang::En, seed % 3 > 0), (Lang::Zh, seed % 3 == 0)] {
                let canvas = Canvas::new(&frame, lang, [width, 600.0]);
                let max_height = if can_scroll { 244.0 } else { 600.0 };
                let diagram = SystemDiagram::new(&canvas, max_height, can_scroll).unwrap();
                assert!(can_scroll || diagram.size()[0] <= width, "seed {seed}, {width} px");
                let form = diagram.layout.form;
                forms.push(form);
                for error in [crossings(&diagram), text_errors(&diagram, &canvas)].concat() {
                    errors.push(format!("seed {seed}, {width} px, {form:?}: {error}"));
                }
            }
        }
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
    for form in [Form::Full, Form::Figure, Form::Low, Form::Rows, Form::List] {
        assert!(forms.contains(&form), "{form:?} was never tested");
    }
}

#[test]
fn a_shop_has_straight_edges_in_each_form() {
    let frame = frame_at(SHOP, 6);
    for (width, form, height) in [
        (1054.0, Form::Full, 244.0),
        (688.0, Form::Figure, 200.0),
        (366.0, Form::Rows, 290.0),
        (288.0, Form::Rows, 290.0),
    ] {
        let (diagram, canvas) = lay_out(&frame, width);
        assert_eq!((diagram.layout.form, diagram.size()), (form, [width, height]));
        for Route { points, .. } in &diagram.layout.routes {
            assert!(points.iter().all(|point| point.1 == points[0].1), "{width} px: {points:?}");
        }
        assert_eq!(text_errors(&diagram, &canvas), [""; 0]);
    }
}

#[test]
fn cards_and_edges_show_the_window_at_the_playhead() {
    let [healthy, failing] = [2, 7].map(|second| frame_at(SHOP, second));
    let system = failing.system().unwrap();
    let (entry, _) = system.history().topology.edges_from(None).next().unwrap();
    let retries = format_flow(system.window.edges[entry].retries as f64);
    for (part, text) in [
        (ClickAction::Edge(entry), format!("+{retries} retries").as_str()),
        (ClickAction::Edge(entry), "rejected"),
        (ClickAction::Tier(0), "24 of 24"),
        (ClickAction::Tier(2), "1 slow"),
        (ClickAction::Tier(2), "Cause"),
    ] {
        assert!(words(&failing, part).contains(text), "{text}: {}", words(&failing, part));
        assert!(!words(&healthy, part).contains(text), "{text}");
        assert!(SystemDiagram::describe(&failing, Lang::En).concat().contains(text), "{text}");
    }
}

#[test]
fn the_layout_is_the_same_before_and_after_a_fault() {
    for seed in 0..4 {
        let [before, after] = [1, 4].map(|second| frame_at(&random_system(seed, 8), second));
        for width in WIDTHS {
            assert_eq!(
                lay_out(&before, width).0.layout,
                lay_out(&after, width).0.layout,
                "seed {seed}"
            );
        }
    }
}

#[test]
fn tiers_fold_from_six_on() {
    for (count, folds) in [(5, false), (6, true)] {
        let (diagram, _) = lay_out(&frame_at(&random_system(1, count), 1), 1054.0);
        assert_eq!(diagram.graph.nodes.iter().any(|node| node.is_folded), folds);
    }
}

#[test]
fn a_huge_system_says_what_it_omits() {
    let frame = frame_at(&random_system(1, 30), 1);
    let (diagram, canvas) = lay_out(&frame, 366.0);
    assert_eq!(diagram.layout.cards.len(), 25);
    assert!(render(&diagram, &canvas).texts.last().unwrap().0.contains("not drawn"));
}

/// Returns a scenario with `count` tiers of all kinds, whose last tier crashes after 2 s.
fn random_system(seed: u64, count: usize) -> String {
    let mut rng = Rng::stream(seed, "diagram");
    let mut below = |bound: usize| rng.below(bound as u64) as usize;
    let names: Vec<_> =
        (0..count).map(|tier| format!("{}{tier}", NAMES[below(NAMES.len())])).collect();

    let mut calls = vec![Vec::new(); count];
    for (tier, name) in names.iter().enumerate().skip(1) {
        let first = below(tier);
        for (caller, calls) in calls[..tier].iter_mut().enumerate() {
            if caller == first || below(count) == 0 {
                let option =
                    ["async: true", "optional: true", "connections: 2", "probability: 0.7"];
                calls.push(format!("{{class: {name}, {}}}", option[below(option.len())]));
            }
        }
    }

    let mut nodes = String::new();
    let mut workload = String::new();
    for (tier, name) in names.iter().enumerate() {
        let replicas = [1, 2, 3, 8, 50][below(5)];
        nodes += &format!("  - {{name: n{tier}x, count: {replicas}, cpu: 2}}\n");
        let keys = match (tier, below(4)) {
            (0, _) => "arrivals: {poisson: {rate: 30}}, keys: {count: 50}, threads: 16",
            (_, 0) => "cache: {capacity: 20}",
            (_, 1) => "threads: 100, queue_limit: 1000",
            _ => "queue_limit: 5",
        };
        workload += &format!(
            "  - {{class: {name}, nodes: [n{tier}x], service: {{fixed: {}ms}}, calls: [{}], {keys}, \
             timeout: 300ms, retry: {{full_jitter: {{attempts: 2}}}}}}\n",
            [2, 10, 90][below(3)],
            calls[tier].join(", "),
        );
    }

    format!(
        "version: 1\nuntil: 5s\nnodes:\n{nodes}workload:\n{workload}\
         script: [{{at: 2s, crash: n{}x}}]\nexpect: {{requests.latency.p99: {{max: 250ms}}}}",
        count - 1
    )
}

fn frame_at(scenario: &str, second: u64) -> Frame {
    let mut player = player(scenario);
    player.seek(Time(second * 1_000_000));
    player.frame_after_lookahead()
}

fn lay_out(frame: &Frame, width: f64) -> (SystemDiagram, Canvas<'_>) {
    let canvas = Canvas::new(frame, Lang::En, [width, 600.0]);
    (SystemDiagram::new(&canvas, 600.0, true).unwrap(), canvas)
}

fn render(diagram: &SystemDiagram, canvas: &Canvas) -> RenderedPicture {
    RenderedPicture::record(|svg| {
        diagram.draw(svg, canvas);
        diagram.size()[1]
    })
}

/// Returns each text of the diagram with its area and the card or edge that it belongs to.
fn texts(diagram: &SystemDiagram, canvas: &Canvas) -> Vec<(String, Area, ClickAction)> {
    let mut svg = SvgBuilder::with_palette(Colour::variable);
    diagram.draw(&mut svg, canvas);
    let mut texts = Vec::new();
    for group in svg.take_elements() {
        let part = ClickAction::parse(group.attribute("data-touch").unwrap()).unwrap();
        let drawn = RenderedPicture::record(|svg| {
            svg.with_parent(group, |_| {});
            0.0
        });
        texts.extend(drawn.texts.into_iter().map(|(text, area, _)| (text, area, part)));
    }
    texts
}

fn words(frame: &Frame, part: ClickAction) -> String {
    let (diagram, canvas) = lay_out(frame, 1054.0);
    let texts = texts(&diagram, &canvas).into_iter().filter(|(.., owner)| *owner == part);
    texts.map(|(text, ..)| text + " ").collect()
}

/// Returns the texts that overlap, are cut short, or leave their card or channel.
fn text_errors(diagram: &SystemDiagram, canvas: &Canvas) -> Vec<String> {
    let SystemDiagram { graph, layout } = diagram;
    let mut errors = render(diagram, canvas).layout_errors(diagram.size());
    for (text, area, part) in texts(diagram, canvas) {
        let bounds = match part {
            ClickAction::Edge(edge) => layout.routes[edge].labels,
            ClickAction::Tier(tier) => {
                layout.cards[graph.nodes.iter().position(|node| node.tier == Some(tier)).unwrap()]
            }
            _ => layout.cards[0],
        };
        let is_inside = area.x >= bounds.x
            && area.y >= bounds.y
            && area.right() <= bounds.right()
            && area.bottom() <= bounds.bottom();
        if !is_inside || text.ends_with('…') {
            errors.push(format!("{text:?} at {area:.1?} does not fit {part:?} at {bounds:.1?}"));
        }
    }
    errors
}

/// Returns the cards and areas of labels that overlap each other, or that another edge crosses.
fn crossings(diagram: &SystemDiagram) -> Vec<String> {
    let layout = &diagram.layout;
    let labels = layout.routes.iter().map(|route| route.labels);
    let areas: Vec<_> =
        labels.chain(layout.cards.clone()).map(|area| area.inset(0.1, 0.1)).collect();
    let mut errors = Vec::new();
    for (index, area) in areas.iter().enumerate() {
        if areas[..index].iter().any(|other| other.overlaps(*area)) {
            errors.push(format!("area {index} overlaps another"));
        }
        for (edge, route) in layout.routes.iter().enumerate() {
            let crosses = route.points.windows(2).any(|ends| {
                let [(x1, y1), (x2, y2)] = [ends[0], ends[1]].map(|end| orient(layout.form, end));
                Area::new(x1.min(x2), y1.min(y2), (x2 - x1).abs(), (y2 - y1).abs()).overlaps(*area)
            });
            if crosses && edge != index {
                errors.push(format!("edge {edge} crosses area {index}"));
            }
        }
    }
    errors
}
