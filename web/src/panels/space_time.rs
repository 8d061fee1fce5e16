//! The space-time diagram: a row for each participant, time to the right, and a slanted line for
//! each message. A lost one ends in a cross.
//!
//! Hovering over an event shows its causal past and future as a light cone, and its chain of
//! causes. The canvas is repainted on every animation frame during playback; no frames are
//! requested while paused. The diagram is a single tab stop: arrow keys move between events, and
//! the focused event is described in text.

mod paint;
mod hit_test;

use crate::browser::{self, ResizeWatcher};
use crate::state::{Command, Scene, SelectedItem, data_about_token};
use crate::widgets::animation_frame::AnimationFrame;
use crate::widgets::colour::Colours;
use hit_test::ArrowTarget;
use paint::{AXIS_HEIGHT, Canvas, Picture};
use switchyard_api::causality::{Chain, Cone, chain, cone};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::Seq;
use switchyard_view::layout::space_time::axes::{
    self, Participant, ParticipantRows, WINDOW_LENGTHS_US, Window,
};
use switchyard_view::layout::space_time::backdrop::{self, Interval, TaskClasses};
use switchyard_view::layout::space_time::marks::DiagramContents;
use switchyard_view::numbers::{format_duration, format_time};
use switchyard_view::text::{Lang, Text};
use switchyard_view::theme::Theme;
use switchyard_view::wording;
use web_sys::HtmlCanvasElement;
use yew::{Component, Context, Html, KeyboardEvent, NodeRef, PointerEvent, classes, html};

/// Maximum number of events drawn from a causal chain.
const CHAIN_MAX: usize = 40;

/// Renders the space-time diagram panel.
pub fn panel(scene: &Scene) -> Html {
    html! { <SpaceTime key="lanes" ..scene.clone() /> }
}

/// A message to the [`SpaceTime`] component.
pub enum Msg {
    /// An animation frame.
    Tick,
    /// The diagram's container was resized.
    Resized,
    /// The pointer moved to the given x and y on the canvas.
    PointerMoved(f64, f64),
    /// The pointer left the canvas.
    Leave,
    /// An arrow key was pressed.
    MoveFocus(ArrowTarget),
    /// The diagram gained (`true`) or lost (`false`) the keyboard focus.
    Focus(bool),
    /// A change of zoom level. Positive steps show a longer time span.
    Zoom(i32),
}

/// The hovered or focused event, with its causal cone and chain of causes.
struct PointerTarget {
    seq: Seq,
    cone: Option<Cone>,
    chain: Option<Chain>,
}

/// The space-time diagram component.
pub struct SpaceTime {
    body: NodeRef,
    canvas: NodeRef,
    animation_frame: AnimationFrame,
    resize_watcher: Option<ResizeWatcher>,
    /// Height available for the rows and the time axis, in pixels.
    available_height: f64,
    colours: Option<(Theme, Lang, Colours)>,
    rows: ParticipantRows,
    /// The events and messages in the visible time window.
    contents: DiagramContents,
    /// The intervals in which a participant was in some state, drawn behind the events.
    intervals: Vec<Interval>,
    classes: TaskClasses,
    /// Zoom level, as an index into [`WINDOW_LENGTHS_US`].
    zoom: usize,
    target: Option<PointerTarget>,
    has_focus: bool,
    reduced_motion: bool,
}

impl Component for SpaceTime {
    type Message = Msg;
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        let frame = &cx.props().frame;
        let zoom = axes::default_zoom_index(frame.session().trace());
        let mut diagram = Self {
            body: NodeRef::default(),
            canvas: NodeRef::default(),
            animation_frame: AnimationFrame::new(cx.link().callback(|_| Msg::Tick)),
            resize_watcher: None,
            available_height: 0.0,
            colours: None,
            rows: ParticipantRows::default(),
            contents: DiagramContents::default(),
            intervals: Vec::new(),
            classes: TaskClasses::default(),
            zoom,
            target: None,
            has_focus: false,
            reduced_motion: browser::prefers_reduced_motion(),
        };
        diagram.update_rows(cx.props());
        diagram
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Tick => {
                self.paint(cx);
                self.request_frame(cx);
                return false;
            }
            Msg::Resized => return self.measure() || self.paint(cx),
            Msg::PointerMoved(x, y) => {
                let found = self.event_at(cx, x, y);
                return self.set_target(cx, found);
            }
            Msg::Leave => return !self.has_focus && self.set_target(cx, None),
            Msg::MoveFocus(direction) => {
                let next = self.neighbour_event(cx, direction);
                return next.is_some() && self.set_target(cx, next);
            }
            Msg::Focus(has_focus) => {
                self.has_focus = has_focus;
                let seq = if has_focus { self.initial_target(cx) } else { None };
                return self.set_target(cx, seq);
            }
            Msg::Zoom(steps) => {
                self.zoom = self
                    .zoom
                    .saturating_add_signed(steps as isize)
                    .min(WINDOW_LENGTHS_US.len() - 1);
                self.update_rows(cx.props());
            }
        }
        true
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        let frame = &cx.props().frame;
        if (old.frame.run_id, old.frame.branch) != (frame.run_id, frame.branch) {
            self.target = None;
        }
        if old.frame.run_id != frame.run_id {
            self.zoom = axes::default_zoom_index(frame.session().trace());
        }
        if old.frame.run_id != frame.run_id || (!frame.playing && old.frame.playing) {
            self.colours = None;
        }
        self.update_rows(cx.props());
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let row_height = self.rows.row_height(self.available_height - AXIS_HEIGHT);
        let link = cx.link();
        let pointer_position =
            |event: &PointerEvent| (f64::from(event.offset_x()), f64::from(event.offset_y()));
        let onpointermove = link.callback(move |event: PointerEvent| {
            let (x, y) = pointer_position(&event);
            Msg::PointerMoved(x, y)
        });

        let target_seq = self.target.as_ref().map(|target| target.seq);
        let emit = scene.emit.clone();
        let onclick = move |_| {
            if let Some(seq) = target_seq {
                emit.emit(Command::ExplainEvent(seq));
            }
        };

        html! {
            <div class="spacetime" data-testid="lanes">
                { self.header(cx) }
                <div class="spacetime-body" id="spacetime" ref={self.body.clone()}>
                    <div class="spacetime-names" aria-hidden="true" ~style={format!("padding-top:{AXIS_HEIGHT}px")}>
                        { for self.rows.participants.iter().map(|participant| participant_label(scene, *participant, row_height)) }
                    </div>
                    <div class="spacetime-plot" tabindex="0" role="application" data-testid="spacetime" data-aim={target_seq.map(|seq| seq.0.to_string())}
                        aria-label={scene.translate_with(Text::SpaceTimeLabel, &[&self.rows.participants.len().to_string()])} aria-describedby="spacetime-said"
                        onfocus={link.callback(|_| Msg::Focus(true))} onblur={link.callback(|_| Msg::Focus(false))} onkeydown={self.key_handler(cx)}>
                        <canvas ref={self.canvas.clone()} ~style={format!("height:{}px", (row_height * self.rows.participants.len() as f64 + AXIS_HEIGHT) as u32)}
                            aria-hidden="true" {onpointermove} onpointerdown={link.callback(move |event: PointerEvent| { let (x, y) = pointer_position(&event); Msg::PointerMoved(x, y) })}
                            onpointerleave={link.callback(|_| Msg::Leave)} {onclick} class={classes!(target_seq.map(|_| "aimed"))} />
                    </div>
                </div>
            </div>
        }
    }

    fn rendered(&mut self, cx: &Context<Self>, first: bool) {
        if first {
            self.resize_watcher =
                browser::watch_size("spacetime", cx.link().callback(|()| Msg::Resized));
            if self.measure() {
                cx.link().send_message(Msg::Zoom(0));
            }
        }
        self.paint(cx);
        self.request_frame(cx);
    }
}

impl SpaceTime {
    /// Requests the next animation frame if the simulation is playing.
    fn request_frame(&self, cx: &Context<Self>) {
        if cx.props().frame.playing {
            self.animation_frame.request();
        }
    }

    /// Updates the rows, task classes and state intervals from `scene`. Messages are read later, in
    /// `paint`.
    fn update_rows(&mut self, scene: &Scene) {
        let frame = &scene.frame;
        let selected_worker = match scene.ui.selected {
            SelectedItem::Worker(id) => Some(id),
            _ => None,
        };
        self.rows = ParticipantRows::new(frame, selected_worker);
        self.classes.update(frame);
        let window = self.window(frame.view.now);
        self.intervals = backdrop::intervals(frame, &self.rows, window);
    }

    fn window(&self, now: Time) -> Window {
        Window::around(now, Duration(WINDOW_LENGTHS_US[self.zoom]), self.reduced_motion)
    }

    /// Measures the container's height. Returns whether it changed.
    fn measure(&mut self) -> bool {
        let Some(body) = self.body.cast::<web_sys::Element>() else { return false };
        let height = f64::from(body.client_height());
        std::mem::replace(&mut self.available_height, height) != height
    }

    /// Paints the canvas. Always returns `false`, because Yew need not re-render.
    fn paint(&mut self, cx: &Context<Self>) -> bool {
        let scene = cx.props();
        let Some(canvas) = self
            .canvas
            .cast::<HtmlCanvasElement>()
            .and_then(|canvas| Canvas::from_element(&canvas))
        else {
            return false;
        };

        if !self
            .colours
            .as_ref()
            .is_some_and(|(theme, lang, _)| (*theme, *lang) == (scene.ui.theme, scene.ui.lang))
        {
            self.colours = Some((scene.ui.theme, scene.ui.lang, Colours::read()));
        }

        let session = scene.frame.session();
        let now = session.now();
        let window = self.window(now);
        self.contents = DiagramContents::from_trace(session.trace(), &window, &self.rows);
        let cause_chain: Vec<Seq> =
            match self.target.as_ref().and_then(|target| target.chain.as_ref()) {
                Some(chain) => chain.links.iter().map(|link| link.seq).take(CHAIN_MAX).collect(),
                None => Vec::new(),
            };

        let picture = Picture {
            window,
            now,
            known_until: scene.frame.simulated_until,
            rows: &self.rows,
            marks: &self.contents,
            intervals: &self.intervals,
            trace: session.trace(),
            classes: &self.classes.by_task,
            selected_task: match scene.ui.selected {
                SelectedItem::Task(task) => Some(task),
                _ => None,
            },
            selected_row: self
                .rows
                .participants
                .iter()
                .position(|participant| subject_of(*participant) == Some(scene.ui.selected)),
            selected_event: scene.ui.selected_event,
            cone: self.target.as_ref().and_then(|target| target.cone.as_ref()),
            chain: &cause_chain,
        };
        if let Some((_, _, colours)) = &self.colours {
            canvas.paint(colours, &picture);
        }
        false
    }

    /// Sets or clears the highlighted event. Returns whether it changed.
    fn set_target(&mut self, cx: &Context<Self>, seq: Option<Seq>) -> bool {
        if self.target.as_ref().map(|target| target.seq) == seq {
            return false;
        }
        let session = cx.props().frame.session();
        let (first, end) = self.contents.range;
        self.target = seq.map(|seq| PointerTarget {
            seq,
            cone: cone(session.trace(), seq, first.min(seq)..end.max(Seq(seq.0 + 1))),
            chain: chain(&session, seq),
        });
        true
    }

    /// Renders the header: a description of the highlighted event and its cause, and the zoom
    /// buttons.
    fn header(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let frame = &scene.frame;
        let lang = scene.ui.lang;
        let session = frame.session();
        let describe =
            |seq: Seq| session.trace().get(seq).map(|event| wording::sentence(frame, lang, event));
        let status = match &self.target {
            Some(target) => {
                let links = target.chain.as_ref().map_or(&[][..], |chain| &chain.links);
                let cause = links.get(1).and_then(|link| describe(link.seq));
                let at = session
                    .trace()
                    .get(target.seq)
                    .map_or_else(String::new, |event| format_time(event.at));
                let description = describe(target.seq).unwrap_or_default();
                match cause {
                    Some(cause) => format!("{at} · {description} ← {cause}"),
                    None => format!("{at} · {description}"),
                }
            }
            None if self.contents.is_truncated => {
                scene.translate(Text::SpaceTimeTruncated).to_owned()
            }
            None if frame.view.workers.len() > axes::WORKERS_MAX => {
                scene.translate_with(Text::SpaceTimeFirstWorkers, &[&axes::WORKERS_MAX.to_string()])
            }
            None => scene.translate(Text::SpaceTimeHint).to_owned(),
        };

        let button = |symbol: &'static str, steps: i32, text: Text, at_end: bool| {
            html! {
                <button class="plain boxed" aria-label={scene.translate(text)} title={scene.translate(text)} aria-disabled={at_end.to_string()}
                    data-testid={if steps < 0 { "lanes-closer" } else { "lanes-wider" }} onclick={cx.link().callback(move |_| Msg::Zoom(steps))}>{ symbol }</button>
            }
        };
        html! {
            <div class="spacetime-head">
                <p id="spacetime-said" class={classes!(self.target.is_none().then_some("soft"))} role="status" data-testid="lanes-said">{ status }</p>
                <span class="soft span">{ format_duration(Duration(WINDOW_LENGTHS_US[self.zoom])) }</span>
                { button("−", 1, Text::SpaceTimeZoomOut, self.zoom + 1 == WINDOW_LENGTHS_US.len()) }
                { button("+", -1, Text::SpaceTimeZoomIn, self.zoom == 0) }
            </div>
        }
    }

    fn key_handler(&self, cx: &Context<Self>) -> impl Fn(KeyboardEvent) + 'static {
        let link = cx.link().clone();
        let emit = cx.props().emit.clone();
        let target_seq = self.target.as_ref().map(|target| target.seq);
        move |event: KeyboardEvent| {
            let key = event.key();
            match (ArrowTarget::from_key(&key), target_seq) {
                (Some(direction), _) if !event.shift_key() => {
                    link.send_message(Msg::MoveFocus(direction))
                }
                (None, Some(seq)) if key == "Enter" => emit.emit(Command::ExplainEvent(seq)),
                _ => return,
            }
            event.prevent_default();
        }
    }
}

/// Returns the selection that corresponds to a row, or `None` for the clients' row.
fn subject_of(participant: Participant) -> Option<SelectedItem> {
    Some(match participant {
        Participant::Clients => return None,
        Participant::Gateway => SelectedItem::Gateway,
        Participant::Control(id) => SelectedItem::Replica(id),
        Participant::Worker(id) => SelectedItem::Worker(id),
    })
}

/// Renders a row's clickable label. The label is not focusable, since keyboard users can use the
/// participant's card in the picture of the cluster.
fn participant_label(scene: &Scene, participant: Participant, row_height: f64) -> Html {
    let frame = &scene.frame;
    let is_unreplicated = frame.view.control.is_empty();
    let (subject, name) = match participant {
        Participant::Clients => {
            (SelectedItem::System, scene.translate(Text::ParticipantClients).to_owned())
        }
        Participant::Gateway => (SelectedItem::Gateway, scene.translate(Text::Gateway).to_owned()),
        Participant::Control(_) if is_unreplicated => {
            (SelectedItem::Control, scene.translate(Text::ParticipantControl).to_owned())
        }
        Participant::Control(id) => (SelectedItem::Replica(id), frame.replica_name(id)),
        Participant::Worker(id) => (SelectedItem::Worker(id), frame.node_name(id)),
    };
    html! {
        <span ~style={format!("height:{row_height}px")}
            data-about={data_about_token(subject)} onclick={scene.command_callback(Command::Select(subject))}>{ name }</span>
    }
}
