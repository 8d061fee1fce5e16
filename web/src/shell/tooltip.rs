//! Tooltips: a small card that describes and explains what is hovered or focused.
//!
//! Every mark says what it is about, for the selection; the card reads the same words. It comes after a moment of rest and
//! goes at once, so that it is not in the way of the next click. It never takes the pointer.

use crate::browser;
use crate::state::{Scene, Selected, parse_about};
use crate::widgets::glossary::TERM;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use switchyard::causality::cause;
use switchyard::ids::Seq;
use switchyard::trace::{Event, Site};
use switchyard::view::{Health, TaskStatus};
use switchyard_picture::frame::StageSide;
use switchyard_picture::numbers::format_time;
use switchyard_picture::text::{Text, meaning};
use switchyard_picture::wording;
use switchyard_picture::wording::decision;
use switchyard_picture::wording::vocabulary::role_text;
use wasm_bindgen::JsCast;
use web_sys::{Element, PointerEvent};
use yew::{Component, Context, Html, html};

/// How long something has to be pointed at, in milliseconds.
const HOVER_MS: u32 = 350;
/// How far back the last decision about something is looked for, in events.
const LOOK_BACK: usize = 6_000;
/// About how large the card is, in pixels.
const SIZE: (f64, f64) = (320.0, 110.0);

/// What the card is told.
pub enum Msg {
    /// The pointer or the focus came to this, at this place of the window.
    Over(Spot),
    /// It rested there.
    Dwell,
    /// It went away.
    Out,
}

/// What is pointed at.
pub struct Spot {
    /// What it is about, or the meaning of a word.
    words: String,
    /// The word that has this meaning.
    term: Option<String>,
    /// Which stage it is on.
    side: StageSide,
    x: f64,
    y: f64,
}

/// The card.
pub struct Tooltip {
    over: Option<Spot>,
    shown: bool,
    hover_timer: Option<Timeout>,
    _listeners: Vec<EventListener>,
}

impl Component for Tooltip {
    type Message = Msg;
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        Self { over: None, shown: false, hover_timer: None, _listeners: listeners(cx) }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Over(spot) => {
                if self.over.as_ref().is_some_and(|over| (&over.words, over.side) == (&spot.words, spot.side)) {
                    return false;
                }
                let link = cx.link().clone();
                self.hover_timer = Some(Timeout::new(HOVER_MS, move || link.send_message(Msg::Dwell)));
                self.over = Some(spot);
                std::mem::take(&mut self.shown)
            }
            Msg::Dwell => {
                self.shown = true;
                true
            }
            Msg::Out => {
                self.over = None;
                self.hover_timer = None;
                std::mem::take(&mut self.shown)
            }
        }
    }

    fn changed(&mut self, _cx: &Context<Self>, _old: &Scene) -> bool {
        self.shown
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let Some(Spot { words, term, side, x, y }) = self.over.as_ref().filter(|_| self.shown) else { return html! {} };
        let mut scene = cx.props().clone();
        if let Some(lane) = cx.props().frame.protocol_frames.iter().find(|lane| lane.side == *side) {
            scene.frame = lane.clone();
        }
        if let (StageSide::Compared, Some(beside)) = (side, &cx.props().frame.compared) {
            scene.frame = beside.frame.clone();
        }
        let card = match term {
            Some(title) => Some(Card { title: title.clone(), lines: vec![words.clone()] }),
            None => words.split(' ').find_map(|word| card_of(&scene, word)),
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

/// Beside the pointer, within the window.
fn position_style(x: f64, y: f64) -> String {
    let size = |side: Result<wasm_bindgen::JsValue, _>| side.ok().and_then(|side| side.as_f64()).unwrap_or(1_000.0);
    let window = browser::window();
    let (width, height) = window.map_or((1_000.0, 800.0), |it| (size(it.inner_width()), size(it.inner_height())));
    let left = (x + 14.0).min(width - SIZE.0 - 8.0).max(8.0) as u32;
    if y + SIZE.1 + 24.0 > height {
        format!("left:{left}px;bottom:{}px", (height - y + 12.0).max(8.0) as u32)
    } else {
        format!("left:{left}px;top:{}px", (y + 16.0) as u32)
    }
}

/// A name and what there is to say.
struct Card {
    title: String,
    lines: Vec<String>,
}

/// What there is to say about a word of `data-about`.
fn card_of(scene: &Scene, word: &str) -> Option<Card> {
    if let Some(seq) = word.strip_prefix("event-").and_then(|seq| seq.parse().ok()) {
        return event(scene, Seq(seq));
    }
    let plain =
        |title: Text, line: &str| Some(Card { title: scene.translate(title).to_owned(), lines: vec![line.to_owned()] });
    if word == TERM {
        let lines = vec![scene.vocabulary().reword(meaning(scene.ui.lang, Text::FigTerm)?).into_owned()];
        return Some(Card { title: scene.vocabulary().translate(Text::FigTerm), lines });
    }
    let frame = &scene.frame;
    let subject = parse_about(word)?;
    let session = frame.session();
    let card = |title: String, state: String| {
        // Reasons are read in the branch that is shown.
        if frame.side == StageSide::Compared {
            return Some(Card { title, lines: vec![state] });
        }
        let recent = || session.trace().until(frame.view.next).rev().take(LOOK_BACK);
        let decided =
            recent().find(|event| is_about(event, subject) && decision::decision_reason(&event.kind).is_some());
        let brief = decided.and_then(|event| decision::brief_explanation(&scene.frame, scene.ui.lang, event.seq));
        let noted = || {
            let noted = recent().find(|event| is_about(event, subject) && event.kind.milestone().is_some());
            noted.map(|event| wording::sentence(frame, scene.ui.lang, event))
        };
        let mut lines = vec![state];
        match brief {
            Some((decided, rule)) => lines.extend([decided, rule]),
            None => lines.extend(noted()),
        }
        lines.retain(|line| !line.is_empty());
        Some(Card { title, lines })
    };
    match subject {
        Selected::Task(_) if frame.side == StageSide::Compared => None,
        Selected::Task(id) => {
            let detail = session.task(id)?;
            let status = match detail.status {
                TaskStatus::Waiting => Text::StatusWaiting,
                TaskStatus::Assigned => Text::StatusAssigned,
                TaskStatus::Completed => Text::StatusCompleted,
                TaskStatus::Rejected => Text::StatusRejected,
            };
            let node = detail.node.map_or_else(String::new, |node| frame.node_name(node));
            let state =
                format!("{} · {}", frame.class_name(scene.ui.lang, detail.task.class), scene.fill(status, &[&node]));
            card(frame.task_name(id), state)
        }
        Selected::Worker(id) => {
            let worker = frame.worker(id)?;
            let health = match worker.health {
                Health::Crashed => Text::Crashed,
                Health::Removed => Text::Removed,
                Health::Paused => Text::Paused,
                Health::Slow => Text::Slow,
                Health::Up => Text::Up,
            };
            let [running, waiting] = [worker.running.len(), worker.queue.length].map(|count| count.to_string());
            card(worker.name.clone(), scene.fill(Text::PeekWorker, &[scene.translate(health), &running, &waiting]))
        }
        Selected::Replica(id) => {
            let node = frame.replica(id)?;
            let learner = node.replica.membership.learners.contains(id);
            let role = match node.health {
                Health::Crashed => scene.translate(Text::Crashed),
                _ => scene.vocabulary().role_label(node),
            };
            let period = scene.vocabulary().term_label(node.replica.current_term);
            let mut card = card(node.name.clone(), scene.vocabulary().fill(Text::RoleInTerm, &[role, &period]))?;
            let label = role_text(node.replica.role, learner);
            card.lines.extend(
                meaning(scene.ui.lang, label)
                    .filter(|_| node.health != Health::Crashed && node.details.is_none())
                    .map(str::to_owned),
            );
            Some(card)
        }
        Selected::Container(id) => card(frame.container_name(id), String::new()),
        Selected::Service(id) => card(frame.service_name(id), String::new()),
        Selected::Gateway => plain(Text::GatewayTitle, scene.translate(Text::GatewayHint)),
        Selected::Control => plain(Text::Ledger, meaning(scene.ui.lang, Text::Ledger)?),
        Selected::System => None,
    }
}

/// An event, with what it came of.
fn event(scene: &Scene, seq: Seq) -> Option<Card> {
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

fn is_about(event: &Event, subject: Selected) -> bool {
    match subject {
        Selected::Task(id) => event.kind.task() == Some(id),
        Selected::Worker(id) => event.site == Site::Worker(id),
        Selected::Replica(id) => event.site == Site::Control(id),
        Selected::Container(id) => event.kind.container() == Some(id),
        _ => false,
    }
}

/// Follows the pointer and the focus over the whole page.
fn listeners(cx: &Context<Tooltip>) -> Vec<EventListener> {
    let Some(document) = browser::document() else { return Vec::new() };
    let listen = |name: &'static str, message: fn(&web_sys::Event) -> Msg| {
        let link = cx.link().clone();
        EventListener::new(&document, name, move |event| link.send_message(message(event)))
    };
    let mut all = vec![
        listen("pointerover", |event| match event.dyn_ref::<PointerEvent>() {
            // A finger points at nothing without pressing it.
            Some(pointer) if pointer.pointer_type() != "touch" => {
                over(event, Some((f64::from(pointer.client_x()), f64::from(pointer.client_y()))))
            }
            _ => Msg::Out,
        }),
        listen("focusin", |event| over(event, None)),
    ];
    all.extend(["pointerdown", "keydown", "focusout", "wheel"].map(|name| listen(name, |_| Msg::Out)));
    all
}

/// What an event of the browser points at.
fn over(event: &web_sys::Event, at: Option<(f64, f64)>) -> Msg {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    // What has the focus by a click was looked at already; a word is touched for its meaning alone.
    let target = target.filter(|target| at.is_some() || target.matches(":focus-visible, .term").unwrap_or(false));
    let found = target.and_then(|target| target.closest("[data-about], [data-meaning]").ok().flatten());
    let Some(element) = found else { return Msg::Out };
    let meaning = element.get_attribute("data-meaning");
    let term = meaning.is_some().then(|| element.text_content().unwrap_or_default());
    let Some(words) = meaning.or_else(|| element.get_attribute("data-about")) else { return Msg::Out };
    let (x, y) = at.unwrap_or_else(|| {
        let shape = element.get_bounding_client_rect();
        (shape.right(), shape.bottom())
    });
    let there = element.closest("#yard-there").is_ok_and(|scene_view| scene_view.is_some());
    let lane =
        element.closest(".protocol").ok().flatten().and_then(|lane| lane.get_attribute("data-lane")?.parse().ok());
    Msg::Over(Spot {
        words,
        term,
        side: lane.map_or(if there { StageSide::Compared } else { StageSide::Shown }, StageSide::Lane),
        x,
        y,
    })
}
