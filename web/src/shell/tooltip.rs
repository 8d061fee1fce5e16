//! Tooltips: a small card that describes and explains what is hovered or focused.
//!
//! Elements name their subject in a `data-about` attribute, which both selection and tooltips read.
//! The card appears after a short delay and disappears immediately, so it does not obstruct the
//! next click. It never receives pointer events.

use crate::browser;
use crate::state::{Scene, SelectedItem, parse_data_about_token};
use crate::widgets::summary::{Summary, item_summary};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use switchyard_api::causality::cause;
use switchyard_api::ids::Seq;
use switchyard_api::trace::{Event, Site};
use switchyard_api::view::Health;
use switchyard_view::frame::StageSide;
use switchyard_view::numbers::format_time;
use switchyard_view::text::{Text, glossary_definition};
use switchyard_view::wording;
use switchyard_view::wording::decision;
use switchyard_view::wording::vocabulary::role_text;
use wasm_bindgen::JsCast;
use web_sys::{Element, PointerEvent};
use yew::{Component, Context, Html, html};

/// Hover time before the tooltip appears, in milliseconds.
const HOVER_MS: u32 = 350;
/// Number of recent events searched for the last decision about a subject.
const SEARCHED_EVENTS_MAX: usize = 6_000;
/// The distance within which the pointer counts as not having moved, in pixels.
const STILL_DISTANCE: f64 = 12.0;
/// Approximate width of the card, in pixels.
const CARD_WIDTH: f64 = 320.0;
/// Approximate height of the card, in pixels.
const CARD_HEIGHT: f64 = 150.0;

/// A message to the [`Tooltip`] component.
pub enum Msg {
    /// The pointer or the focus entered an element that has a tooltip.
    Over(HoverTarget),
    /// The pointer was pressed at this position.
    Pressed(f64, f64),
    /// The hover delay elapsed.
    HoverDelayElapsed,
    /// The pointer or the focus left, or other input dismissed the tooltip.
    Out,
}

/// The hovered or focused element, with its position in the window.
pub struct HoverTarget {
    /// The element's `data-about` attribute or, for a glossary term, its definition.
    content: String,
    /// The glossary term, if the element is one.
    term: Option<String>,
    /// The stage (animated picture of a run) that contains the element. Comparisons show several
    /// side by side.
    side: StageSide,
    x: f64,
    y: f64,
}

/// The tooltip component.
pub struct Tooltip {
    target: Option<HoverTarget>,
    shown: bool,
    /// The position of the last press, until the pointer enters an element elsewhere.
    pressed_at: Option<(f64, f64)>,
    hover_timer: Option<Timeout>,
    _listeners: Vec<EventListener>,
}

impl Component for Tooltip {
    type Message = Msg;
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        Self {
            target: None,
            shown: false,
            pressed_at: None,
            hover_timer: None,
            _listeners: listeners(cx),
        }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Pressed(x, y) => {
                self.pressed_at = Some((x, y));
                self.update(cx, Msg::Out)
            }
            Msg::Over(target) => {
                // A card that closes uncovers an element at which the user has not pointed.
                let is_near = |(x, y): (f64, f64)| {
                    (target.x - x).abs().max((target.y - y).abs()) < STILL_DISTANCE
                };
                if self.pressed_at.is_some_and(is_near) {
                    return false;
                }
                self.pressed_at = None;
                if self.target.as_ref().is_some_and(|current| {
                    (&current.content, current.side) == (&target.content, target.side)
                }) {
                    return false;
                }
                let link = cx.link().clone();
                self.hover_timer =
                    Some(Timeout::new(HOVER_MS, move || link.send_message(Msg::HoverDelayElapsed)));
                self.target = Some(target);
                std::mem::take(&mut self.shown)
            }
            Msg::HoverDelayElapsed => {
                self.shown = true;
                true
            }
            Msg::Out => {
                self.target = None;
                self.hover_timer = None;
                std::mem::take(&mut self.shown)
            }
        }
    }

    fn changed(&mut self, _cx: &Context<Self>, _old: &Scene) -> bool {
        self.shown
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        if !self.shown || cx.props().ui.picture.is_dismissible() {
            return html! {};
        }
        let Some(HoverTarget { content, term, side, x, y }) = &self.target else {
            return html! {};
        };

        let mut scene = cx.props().clone();
        // A race and a comparison of protocols have one frame (snapshot of a run) per lane.
        if let Some(index) = side.lane()
            && let Some(lane) = cx.props().frame.lane_frames().into_iter().nth(index)
        {
            scene.frame = lane;
        }
        if let (StageSide::Compared, Some(compared)) = (side, &cx.props().frame.compared) {
            scene.frame = compared.frame.clone();
        }

        let card = match term {
            Some(title) => Some(Card { title: title.clone(), lines: vec![content.clone()] }),
            None => content.split(' ').find_map(|token| card_of(&scene, token)),
        };
        let Some(card) = card else { return html! {} };
        html! {
            <div class="peek" role="tooltip" data-testid="peek" ~style={position_style(*x, *y)}>
                <strong>{ card.title }</strong>
                { for card.lines.into_iter().map(|line| html! { <span>{ line }</span> }) }
            </div>
        }
    }
}

/// Returns the CSS that positions the card next to the pointer and inside the window.
fn position_style(x: f64, y: f64) -> String {
    let height = browser::window_height();
    let left = (x + 14.0).min(browser::window_width() - CARD_WIDTH - 8.0).max(8.0) as u32;
    if y + CARD_HEIGHT + 24.0 > height {
        format!("left:{left}px;bottom:{}px", (height - y + 12.0).max(8.0) as u32)
    } else {
        format!("left:{left}px;top:{}px", (y + 16.0) as u32)
    }
}

/// The contents of a tooltip.
struct Card {
    title: String,
    lines: Vec<String>,
}

/// Returns the tooltip for one token of a `data-about` attribute.
fn card_of(scene: &Scene, token: &str) -> Option<Card> {
    if let Some(seq) = token.strip_prefix("event-").and_then(|seq| seq.parse().ok()) {
        return event_card(scene, Seq(seq));
    }

    let subject = parse_data_about_token(token)?;
    let Summary { title, state } = item_summary(scene, subject)?;
    let mut lines = vec![state];
    // Explanations are available only for the displayed timeline of the run, not for the one that
    // it is compared with.
    if scene.frame.side != StageSide::Compared {
        lines.extend(latest_news(scene, subject));
    }

    if let SelectedItem::Replica(id) = subject
        && let Some(node) = scene.frame.replica(id)
        && node.health != Health::Crashed
        && node.details.is_none()
    {
        let role = role_text(node.replica.role, node.replica.membership.learners.contains(id));
        lines.extend(glossary_definition(scene.ui.lang, role).map(str::to_owned));
    }
    if let SelectedItem::Replica(_) = subject
        && let Some(definition) = glossary_definition(scene.ui.lang, Text::CompareTerm)
    {
        let vocabulary = scene.vocabulary();
        let word = vocabulary.translate(Text::CompareTerm);
        lines.push(format!("{word} · {}", vocabulary.substitute_term_word(definition)));
    }

    lines.retain(|line| !line.is_empty());
    Some(Card { title, lines })
}

/// Describes the last decision about `subject`, or else its last notable event.
fn latest_news(scene: &Scene, subject: SelectedItem) -> Vec<String> {
    let Scene { frame, ui, .. } = scene;
    let session = frame.session();
    let recent = || {
        let events = session.trace().until(frame.view.next).rev().take(SEARCHED_EVENTS_MAX);
        events.filter(|event| is_about(event, subject))
    };
    let explanation = recent()
        .find(|event| decision::decision_reason(&event.kind).is_some())
        .and_then(|event| decision::brief_explanation(frame, ui.lang, event.seq));
    if let Some((outcome, rule)) = explanation {
        return vec![outcome, rule];
    }
    let milestone = recent().find(|event| event.kind.milestone().is_some());
    milestone.map(|event| vec![wording::sentence(frame, ui.lang, event)]).unwrap_or_default()
}

/// Returns the tooltip for an event, including its cause.
fn event_card(scene: &Scene, seq: Seq) -> Option<Card> {
    let frame = &scene.frame;
    let lang = scene.ui.lang;
    let session = frame.session();
    let event = session.trace().get(seq)?;
    let rule = decision::brief_explanation(&scene.frame, scene.ui.lang, seq).map(|(_, rule)| rule);
    let cause = cause(&session, seq).and_then(|(_, cause)| session.trace().get(cause));
    let cause = cause.map(|cause| format!("← {}", wording::sentence(frame, lang, cause)));
    let title = format!("{} · {}", format_time(event.at), wording::sentence(frame, lang, event));
    Some(Card { title, lines: rule.into_iter().chain(cause).collect() })
}

fn is_about(event: &Event, subject: SelectedItem) -> bool {
    match subject {
        SelectedItem::Task(id) => event.kind.task() == Some(id),
        SelectedItem::Worker(id) => event.site == Site::Worker(id),
        SelectedItem::Replica(id) => event.site == Site::Control(id),
        SelectedItem::Container(id) => event.kind.container() == Some(id),
        _ => false,
    }
}

/// Registers document-wide listeners that track the pointer and the focus.
fn listeners(cx: &Context<Tooltip>) -> Vec<EventListener> {
    let Some(document) = browser::document() else { return Vec::new() };
    let listen = |name: &'static str, message: fn(&web_sys::Event) -> Msg| {
        let link = cx.link().clone();
        EventListener::new(&document, name, move |event| link.send_message(message(event)))
    };
    let mut listeners = vec![
        listen("pointerover", |event| match event.dyn_ref::<PointerEvent>() {
            // Touch input has no hover.
            Some(pointer) if pointer.pointer_type() != "touch" => hover_message(
                event,
                Some((f64::from(pointer.client_x()), f64::from(pointer.client_y()))),
            ),
            _ => Msg::Out,
        }),
        listen("pointerdown", |event| match event.dyn_ref::<PointerEvent>() {
            Some(pointer) => Msg::Pressed(pointer.client_x().into(), pointer.client_y().into()),
            None => Msg::Out,
        }),
        listen("focusin", |event| hover_message(event, None)),
    ];
    listeners.extend(["keydown", "focusout", "wheel"].map(|name| listen(name, |_| Msg::Out)));
    listeners
}

/// Converts a DOM event into a tooltip message. `at` is the pointer position, or `None` for a focus
/// event.
fn hover_message(event: &web_sys::Event, at: Option<(f64, f64)>) -> Msg {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    // An element focused by a click has already been inspected. Glossary terms are exempt, since
    // they are tapped only for their definition.
    let target = target
        .filter(|target| at.is_some() || target.matches(":focus-visible, .term").unwrap_or(false));
    let found =
        target.and_then(|target| target.closest("[data-about], [data-meaning]").ok().flatten());
    let Some(element) = found else { return Msg::Out };

    let meaning = element.get_attribute("data-meaning");
    let term = meaning.is_some().then(|| element.text_content().unwrap_or_default());
    let Some(content) = meaning.or_else(|| element.get_attribute("data-about")) else {
        return Msg::Out;
    };

    let (x, y) = at.unwrap_or_else(|| {
        let bounds = element.get_bounding_client_rect();
        (bounds.right(), bounds.bottom())
    });
    let is_compared = element.closest("#yard-there").is_ok_and(|scene_view| scene_view.is_some());
    let lane = element.closest("[data-lane]").ok().flatten().and_then(|lane| {
        let side =
            if lane.class_name() == "racer" { StageSide::Raced } else { StageSide::Protocol };
        Some(side(lane.get_attribute("data-lane")?.parse().ok()?))
    });

    Msg::Over(HoverTarget {
        content,
        term,
        side: lane.unwrap_or(if is_compared { StageSide::Compared } else { StageSide::Current }),
        x,
        y,
    })
}
