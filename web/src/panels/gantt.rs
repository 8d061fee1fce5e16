//! The Gantt chart panel: the node names, and selection of bars by pointer or keyboard.
//!
//! The bars share a single tab stop. Arrow keys move the focus along a row or to adjacent rows, and
//! Enter seeks to the start of the focused bar.

use crate::browser;
use crate::state::{Command, Scene, SelectedItem, data_about_token, filter_callback};
use crate::widgets::drawing::drawing;
use crate::widgets::focus_move::FocusMove;
use std::cmp::Reverse;
use switchyard_api::clock::Time;
use switchyard_api::ids::Seq;
use switchyard_api::view::{Span, TaskPhase};
use switchyard_diagram::svg::{self, Area};
use switchyard_view::chart::Scale;
use switchyard_view::chart::gantt::{self, Row, Window, rows, track_count, visible_spans};
use switchyard_view::frame::Frame;
use switchyard_view::numbers::format_time;
use switchyard_view::text::Text;
use web_sys::Element;
use yew::{Callback, Component, Context, Html, KeyboardEvent, MouseEvent, TargetCast, html};

/// The height of the time axis.
const AXIS_HEIGHT: f64 = 20.0;
/// Target height of all tracks together, in pixels. A node's row has one track for each of its
/// simultaneous bars.
const CHART_HEIGHT: u32 = 176;
/// Minimum height of one track, in pixels.
const TRACK_HEIGHT_MIN: u32 = 9;
/// Maximum height of one track, in pixels.
const TRACK_HEIGHT_MAX: u32 = 30;

/// DOM ID of the element that acts as the chart's tab stop.
const TAB_STOP_ID: &str = "gantt-stop";

/// Renders the Gantt chart panel from `scene`, the current state of the run and the UI.
pub fn panel(scene: &Scene) -> Html {
    html! { <Gantt key="gantt" ..scene.clone() /> }
}

/// A message to the [`Gantt`] component.
pub enum Msg {
    /// A navigation key was pressed.
    MoveFocus(FocusMove),
    /// The bar started by the given event received the focus.
    Focus(Seq),
}

impl FocusMove {
    /// Returns the bar reached by moving from `current` in this direction, or `None` at the edge of
    /// the chart.
    fn target_span<'a>(self, current: &Span, spans: &[&'a Span]) -> Option<&'a Span> {
        let row = spans.iter().copied().filter(|span| span.node == current.node);
        let others = spans.iter().copied().filter(|span| span.node != current.node);
        let distance = |span: &&Span| span.start.0.abs_diff(current.start.0);
        match self {
            Self::Left => {
                row.filter(|span| span.started < current.started).max_by_key(|span| span.started)
            }
            Self::Right => {
                row.filter(|span| span.started > current.started).min_by_key(|span| span.started)
            }
            Self::First => row.min_by_key(|span| span.started),
            Self::Last => row.max_by_key(|span| span.started),
            Self::Up => others
                .filter(|span| span.node < current.node)
                .min_by_key(|span| (Reverse(span.node), distance(span))),
            Self::Down => others
                .filter(|span| span.node > current.node)
                .min_by_key(|span| (span.node, distance(span))),
        }
    }
}

/// The Gantt chart component.
#[derive(Default)]
pub struct Gantt {
    /// Start event of the most recently focused bar, which holds the tab stop. If it is `None` or
    /// out of view, the last bar to have started by the current time holds it.
    focused: Option<Seq>,
    /// Whether a key press has changed `focused` and the DOM focus has yet to follow.
    moved: bool,
}

impl Component for Gantt {
    type Message = Msg;
    type Properties = Scene;

    fn create(_cx: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        let direction = match msg {
            Msg::MoveFocus(direction) => direction,
            Msg::Focus(started) => {
                self.focused = Some(started);
                return false;
            }
        };
        let scene = cx.props();
        let session = scene.frame.session();
        let (_, shown) = visible_spans(&scene.frame, session.spans());
        let next = self
            .focused_span(scene, &shown)
            .and_then(|current| direction.target_span(current, &shown));
        self.moved = next.is_some();
        self.focused = next.map(|span| span.started).or(self.focused);
        self.moved
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let frame = &scene.frame;
        let session = frame.session();
        let spans = session.spans();
        if spans.is_empty() {
            return html! { <p class="soft empty">{ scene.translate(Text::NoSpans) }</p> };
        }

        let (window, shown) = visible_spans(frame, spans);
        let rows = rows(&frame.view.workers, &shown);
        let tracks = track_count(&rows);
        let height = (CHART_HEIGHT / tracks).clamp(TRACK_HEIGHT_MIN, TRACK_HEIGHT_MAX);
        let total_height = f64::from(tracks * height);

        // This layout has x in percent of the width and y in pixels.
        let in_percent = chart(frame, &rows, window, Area::new(0.0, 0.0, 100.0, total_height));
        let tab_stop = self
            .focused_span(scene, &shown)
            .and_then(|span| Some((span, in_percent.span_area(span, (Time::ZERO, Time::NEVER))?)));

        let drawing = drawing(None, Some(total_height + AXIS_HEIGHT), {
            let frame = frame.clone();
            let rows = rows.clone();
            let spans = shown.iter().map(|span| **span).collect::<Vec<_>>();
            move |surface, area| {
                let caption = &|span: &Span| frame.task_name(span.task);
                let chart = gantt::Gantt {
                    caption,
                    ..chart(&frame, &rows, window, Area { height: total_height, ..area })
                };
                chart.draw(surface, &frame, &spans.iter().collect::<Vec<_>>());
            }
        });

        html! {
            <div class="gantt" aria-label={scene.translate(Text::GanttHint)} role="group">
                <div class="gantt-names">
                    { for rows.iter().map(|row| html! {
                        // Not focusable, to avoid a tab stop per row. Keyboard users select a
                        // worker through its card.
                        <span key={row.node.0} ~style={format!("height:{}px", row.tracks * height)} data-about={data_about_token(SelectedItem::Worker(row.node))}
                            onclick={scene.command_callback(Command::Select(SelectedItem::Worker(row.node)))}>{ &row.name }</span>
                    }) }
                </div>
                <div class="gantt-chart">
                    <div onclick={on_bar_click(scene)}>{ drawing }</div>
                    { for tab_stop.map(|(span, area)| self.tab_stop(cx, span, area)) }
                </div>
            </div>
        }
    }

    fn rendered(&mut self, _cx: &Context<Self>, _first: bool) {
        if std::mem::take(&mut self.moved) {
            browser::focus(TAB_STOP_ID);
        }
    }
}

impl Gantt {
    /// Returns the bar that holds the tab stop.
    fn focused_span<'a>(&self, scene: &Scene, shown: &[&'a Span]) -> Option<&'a Span> {
        let now = scene.frame.view.now;
        let focused = shown.iter().find(|span| Some(span.started) == self.focused);
        let latest_started = || shown.iter().rev().find(|span| span.start <= now);
        focused.or_else(latest_started).or(shown.first()).copied()
    }

    /// Renders the focusable overlay for `span`, with its accessible name and key handlers.
    fn tab_stop(&self, cx: &Context<Self>, span: &Span, area: Area) -> Html {
        let scene = cx.props();
        let link = cx.link().clone();
        let explain = scene.command_callback(Command::ExplainEvent(span.started));
        let started = span.started;
        let onfocus = link.callback(move |_| Msg::Focus(started));
        let onkeydown = move |event: KeyboardEvent| {
            let key = event.key();
            if let Some(direction) = FocusMove::from_key(&key) {
                link.send_message(Msg::MoveFocus(direction));
            } else if key == "Enter" || key == " " {
                explain.emit(());
            } else {
                return;
            }
            event.prevent_default();
        };
        html! {
            <span id={TAB_STOP_ID} class="span-stop" data-testid="span" data-about={data_about_value(span)} tabindex="0" role="button"
                ~style={format!("left:{}%;width:{}%;top:{}px;height:{}px", svg::svg_number(area.x), svg::svg_number(area.width), area.y, area.height)}
                aria-label={label(scene, span)} onclick={scene.command_callback(Command::ExplainEvent(span.started))} {onfocus} {onkeydown} />
        }
    }
}

fn chart<'a>(frame: &Frame, rows: &'a [Row], window: Window, area: Area) -> gantt::Gantt<'a> {
    gantt::Gantt {
        scale: Scale::new(area, (window.from, window.to)),
        rows,
        now: frame.view.now,
        known_until: frame.simulated_until,
        caption: &|_| String::new(),
        wrap_bar: Some(|span| {
            svg::Element::new("g").with("class", "span").with("data-about", data_about_value(span))
        }),
    }
}

/// Returns a bar's `data-about` attribute, which names its task and start event.
fn data_about_value(span: &Span) -> String {
    format!("task-{} event-{}", span.task.0, span.started.0)
}

/// Returns a click handler that jumps to the start event of the clicked bar.
fn on_bar_click(scene: &Scene) -> Callback<MouseEvent> {
    filter_callback(&scene.emit, |event: MouseEvent| {
        let subjects = event
            .target_dyn_into::<Element>()?
            .closest(".span")
            .ok()??
            .get_attribute("data-about")?;
        let started =
            subjects.split(' ').find_map(|word| word.strip_prefix("event-")?.parse().ok())?;
        Some(Command::ExplainEvent(Seq(started)))
    })
}

fn label(scene: &Scene, span: &Span) -> String {
    let end = span.end.unwrap_or(scene.frame.view.now.max(span.start));
    let task = scene.frame.task_name(span.task);
    let node = scene.frame.node_name(span.node);
    let phase = span.stretch;
    let text = match phase {
        TaskPhase::Run => Text::GanttBar,
        TaskPhase::Io => Text::GanttIo,
    };
    scene.translate_with(text, &[&task, &node, &format_time(span.start), &format_time(end)])
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::ids::NodeId;
    use switchyard_api::view::Outcome;

    #[test]
    fn arrow_keys_move_along_a_row_and_to_adjacent_rows() {
        let span = |node, start, seq| Span {
            node: NodeId(node),
            task: switchyard_api::ids::TaskId(seq as u32),
            stretch: TaskPhase::Run,
            class: switchyard_api::ids::ClassId(0),
            attempt: 1,
            start: Time(start),
            end: Some(Time(start + 5)),
            outcome: Outcome::Finished,
            lane: 0,
            started: Seq(seq),
        };
        let all = [span(0, 0, 1), span(0, 10, 4), span(2, 1, 2), span(2, 12, 5), span(3, 3, 3)];
        let spans: Vec<&Span> = all.iter().collect();
        let navigate = |seq: u64, direction: FocusMove| {
            let current = all.iter().find(|span| span.started == Seq(seq)).unwrap();
            direction.target_span(current, &spans).map(|span| span.started.0)
        };

        assert_eq!(
            [
                navigate(1, FocusMove::Right),
                navigate(4, FocusMove::Right),
                navigate(4, FocusMove::Left)
            ],
            [Some(4), None, Some(1)]
        );
        assert_eq!(
            [
                navigate(4, FocusMove::Down),
                navigate(5, FocusMove::Down),
                navigate(3, FocusMove::Down)
            ],
            [Some(5), Some(3), None]
        );
        assert_eq!(
            [navigate(3, FocusMove::Up), navigate(5, FocusMove::Up), navigate(1, FocusMove::Up)],
            [Some(2), Some(4), None]
        );
        assert_eq!(
            [navigate(4, FocusMove::First), navigate(2, FocusMove::Last)],
            [Some(1), Some(5)]
        );
    }
}
