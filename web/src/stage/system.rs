//! The picture of a system of tiers on the page: its headline, its diagram and its charts. The
//! playground, the builder and design briefs each arrange these parts in their own layout.

mod charts;

pub use charts::charts;

use super::accessibility::TabStops;
use super::hit_test::{event_part, part_of};
use super::roving_focus;
use crate::browser;
use crate::state::{Command, Scene, SelectedItem, filter_callback};
use crate::widgets::drawing::scrolling_drawing;
use crate::widgets::headline::{button, headline_row};
use crate::widgets::knob::parameter_knob;
use crate::widgets::stylesheet::Stylesheet;
use switchyard_api::diagnosis::{ChainStep, Role};
use switchyard_api::view::Health;
use switchyard_diagram::svg::{Area, Element, SvgBuilder};
use switchyard_view::frame::SystemFrame;
use switchyard_view::pictures::{Canvas, ClickAction, Interaction, SystemDiagram, headline_text};
use switchyard_view::text::Text;
use yew::{Callback, Html, KeyboardEvent, MouseEvent, html};

const STYLESHEET: &str = include_str!("system/style.css");
/// The space around the diagram for the outline of a focused card, in pixels.
const MARGIN: f64 = 3.0;

/// Renders the sentence that names the cause, and the chain from the cause to the symptom.
pub fn headline(scene: &Scene, on_select: &Callback<ClickAction>) -> Html {
    headline_with(scene, Some(on_select))
}

/// Renders the diagram, whose cards and edges are buttons.
pub fn diagram(
    scene: &Scene,
    selected: Option<ClickAction>,
    on_select: &Callback<ClickAction>,
) -> Html {
    diagram_with(scene, selected, Some(on_select))
}

/// Renders the playground's row above the stage: the headline, a way to the builder, and the knob.
pub fn headline_bar(scene: &Scene) -> Html {
    let open = Command::OpenBuilder(None);
    let action = (scene.translate(Text::BuildAction).to_owned(), Some(open));
    let action = if scene.ui.embed.is_none() { button(scene, action) } else { Html::default() };
    headline_row(scene, headline_with(scene, inspect(scene).as_ref()), action)
}

/// Renders the picture on the stage of the playground or of an embedded figure.
pub fn picture(scene: &Scene) -> Html {
    let ui = &scene.ui;
    let is_whole = ui.embed.is_none_or(|embed| !embed.main_only);
    let is_plain_run = ui.exercise.is_none() && ui.mode.edited_role.is_none();
    let own_header = ui.embed.filter(|embed| is_whole && is_plain_run && !embed.headline);
    let previous = scene.knob_comparison.comparison.as_ref().map_or("", |it| it.names[1].as_str());
    let chart = match ui.embed {
        Some(_) if is_whole => charts::figure_chart(scene, previous),
        None => charts(scene, previous),
        Some(_) => Html::default(),
    };
    html! {
        <div class="system-picture" data-testid="picture" data-subject="system">
            <Stylesheet text={super::picture::STYLESHEET} />
            if let Some(embed) = own_header {
                <div class="system-header">
                    { headline_with(scene, None) }
                    if embed.controls && embed.knob { { parameter_knob(scene) } }
                </div>
            }
            { diagram_with(scene, inspected_part(scene), inspect(scene).as_ref()) }
            { chart }
        </div>
    }
}

fn headline_with(scene: &Scene, on_select: Option<&Callback<ClickAction>>) -> Html {
    let Some(system) = scene.frame.system() else { return Html::default() };
    let diagnosis = &system.diagnosis;
    let lang = scene.ui.lang;
    let sentence = headline_text(diagnosis, lang);
    let step = |step: &ChainStep| {
        let role = match step.role {
            Role::Cause => "cause",
            Role::Saturated => "saturated",
            Role::Waiting => "waiting",
        };
        let part = step.tier.map_or(ClickAction::Clients, ClickAction::Tier);
        let onclick = on_select.map(|select| select.reform(move |_: MouseEvent| part));
        let tag = if onclick.is_some() { "button" } else { "span" };
        let number = step.number.map(|number| number.to_string());
        html! { <li><@{tag} data-role={role} data-number={number} {onclick}>{ step.text.get(lang).to_owned() }</@></li> }
    };
    html! {
        <div class="system-headline">
            <p data-testid="lead">{ scene.extras.replay_headline(scene, sentence.to_owned()) }</p>
            <ol data-testid="chain">
                { for diagnosis.chain.iter().map(step) }
                if let Some(symptom) = &diagnosis.symptom { <li class="symptom">{ symptom.get(lang).to_owned() }</li> }
            </ol>
            if let Some(evidence) = evidence(scene, system) { <small data-testid="evidence">{ evidence.to_owned() }</small> }
            <Stylesheet text={STYLESHEET} />
        </div>
    }
}

/// Returns what the experiments say about the headline, or `None` if the run has none. The text is
/// empty while the window has no trouble, so that its line stays and the diagram stands still.
fn evidence<'a>(scene: &Scene, system: &'a SystemFrame) -> Option<&'a str> {
    let lang = scene.ui.lang;
    if !scene.ui.confirms_causes() {
        return None;
    }
    if system.awaits_confirmation() {
        let has_trouble = system.diagnosis.symptom.is_some();
        return Some(if has_trouble { lang.translate(Text::SystemUnconfirmed) } else { "" });
    }

    system.confirmations.as_ref()?.iter().find(|it| !it.evidence.en.is_empty())?;
    Some(system.current_confirmation().map_or("", |confirmation| confirmation.evidence.get(lang)))
}

fn diagram_with(
    scene: &Scene,
    selected: Option<ClickAction>,
    on_select: Option<&Callback<ClickAction>>,
) -> Html {
    let frame = scene.frame.clone();
    let lang = scene.ui.lang;
    let is_live = on_select.is_some();
    let description = lang.join_sentences(SystemDiagram::describe(&frame, lang));

    let draw = move |svg: &mut SvgBuilder, area: Area| {
        let inner = area.inset(MARGIN, MARGIN);
        let mut canvas = Canvas::new(&frame, lang, [inner.width, inner.height]);
        canvas.interaction = Interaction { selected, is_live, ..Interaction::default() };
        let Some(diagram) = SystemDiagram::new(&canvas, inner.height, true) else {
            return [0.0; 2];
        };
        svg.transformed(MARGIN, MARGIN, 1.0, |svg| diagram.draw(svg, &canvas));

        let mut group = Element::new("g");
        group.children = svg.take_elements();
        let focused = browser::focused_element().as_ref().and_then(part_of);
        TabStops::default().annotate(&mut group.children, &frame, &|_| is_live, selected, focused);
        svg.with_parent(group, |_| {});
        diagram.size().map(|length| length + 2.0 * MARGIN)
    };

    let onclick = on_select.map(|it| filter_callback(it, |event: MouseEvent| event_part(&event)));
    let onkeydown = on_select.map(|it| filter_callback(it, activated_part));
    html! {
        <div class="system-diagram" data-testid="system-diagram" {onclick} {onkeydown}>
            <Stylesheet text={STYLESHEET} />
            { scrolling_drawing(scene.translate(Text::Picture), draw) }
            <p class="unseen" data-testid="description">{ description }</p>
        </div>
    }
}

/// Returns the part that a key activates, or moves the focus if the key is an arrow.
fn activated_part(event: KeyboardEvent) -> Option<ClickAction> {
    roving_focus::on_key_down(&event);
    if !matches!(event.key().as_str(), "Enter" | " ") {
        return None;
    }

    let part = event_part(&event)?;
    event.prevent_default();
    Some(part)
}

/// Returns the callback that selects a replica of a part, if the page can show a selection. A
/// faulty replica is preferred, and each further click selects the next one.
fn inspect(scene: &Scene) -> Option<Callback<ClickAction>> {
    let ui = &scene.ui;
    if ui.embed.is_some() && ui.exercise.is_none() {
        return None;
    }

    let system = scene.frame.system()?.clone();
    let selected = ui.selected;
    Some(filter_callback(&scene.emit, move |part| {
        let tier = match part {
            ClickAction::Tier(tier) => tier,
            ClickAction::Edge(edge) => system.history().topology.edges.get(edge)?.to,
            _ => return Some(Command::Select(SelectedItem::Gateway)),
        };
        let replicas = &system.window.tiers.get(tier)?.replicas;
        let current = replicas.iter().rposition(|it| SelectedItem::Worker(it.node) == selected);
        let faulty = replicas.iter().position(|replica| replica.health != Health::Up);
        let index = current.map(|index| (index + 1) % replicas.len()).or(faulty).unwrap_or(0);
        Some(Command::Select(SelectedItem::Worker(replicas.get(index)?.node)))
    }))
}

/// Returns the card that holds the selected item.
fn inspected_part(scene: &Scene) -> Option<ClickAction> {
    match scene.ui.selected {
        SelectedItem::Gateway => Some(ClickAction::Clients),
        SelectedItem::Worker(node) => {
            let mut tiers = scene.frame.system()?.window.tiers.iter();
            let tier = tiers.position(|tier| tier.replicas.iter().any(|it| it.node == node));
            tier.map(ClickAction::Tier)
        }
        _ => None,
    }
}
