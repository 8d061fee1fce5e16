//! The panel of the Gantt chart: the nodes' names, and the ways to choose a bar.
//!
//! All bars together are one stop of the tab key. Arrows go from bar to bar, along a row and to the rows beside it; Enter
//! goes to the moment when the bar began.

use crate::browser;
use crate::state::{Command, Scene, Selected, about_attribute, filter_callback};
use crate::widgets::arrows::FocusMove;
use crate::widgets::drawing::drawing;
use std::cmp::Reverse;
use switchyard::clock::Time;
use switchyard::ids::Seq;
use switchyard::view::{Span, TaskPhase};
use switchyard_diagram::svg::{self, Area};
use switchyard_picture::chart::Scale;
use switchyard_picture::chart::gantt::{self, Row, Window, lane_count, rows, visible_spans};
use switchyard_picture::frame::Frame;
use switchyard_picture::numbers::format_time;
use switchyard_picture::text::Text;
use web_sys::Element;
use yew::{Callback, Component, Context, Html, KeyboardEvent, MouseEvent, TargetCast, html};

/// The height of the time axis.
const AXIS: f64 = 20.0;
/// Lanes share this height in pixels, and each gets at least and at most so much of it.
const CHART: u32 = 176;
const LANE: [u32; 2] = [9, 30];

/// The id of the bar that the tab key leads to.
const TAB_STOP_ID: &str = "gantt-stop";

/// The panel.
pub fn panel(scene: &Scene) -> Html {
    html! { <Gantt key="gantt" ..scene.clone() /> }
}

/// What the chart is told.
pub enum Msg {
    /// An arrow was pressed.
    Go(FocusMove),
    /// The bar that this event began has the focus.
    Focus(Seq),
}

impl FocusMove {
    /// The bar that lies this way from `here`; none at the edge.
    fn bar<'a>(self, here: &Span, spans: &[&'a Span]) -> Option<&'a Span> {
        let row = spans.iter().copied().filter(|span| span.node == here.node);
        let others = spans.iter().copied().filter(|span| span.node != here.node);
        let nearest = |span: &&Span| span.start.0.abs_diff(here.start.0);
        match self {
            Self::Left => row.filter(|span| span.started < here.started).max_by_key(|span| span.started),
            Self::Right => row.filter(|span| span.started > here.started).min_by_key(|span| span.started),
            Self::First => row.min_by_key(|span| span.started),
            Self::Last => row.max_by_key(|span| span.started),
            Self::Up => {
                others.filter(|span| span.node < here.node).min_by_key(|span| (Reverse(span.node), nearest(span)))
            }
            Self::Down => others.filter(|span| span.node > here.node).min_by_key(|span| (span.node, nearest(span))),
        }
    }
}

/// The panel.
#[derive(Default)]
pub struct Gantt {
    /// The bar that the tab key leads to, by the event that began it: the one that had the focus last. Before that it is the
    /// newest bar, whichever that is.
    focused: Option<Seq>,
    /// True from an arrow until the focus has followed it.
    moved: bool,
}

impl Component for Gantt {
    type Message = Msg;
    type Properties = Scene;

    fn create(_cx: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        let way = match msg {
            Msg::Go(way) => way,
            Msg::Focus(started) => {
                self.focused = Some(started);
                return false;
            }
        };
        let scene = cx.props();
        let session = scene.frame.session();
        let (_, shown) = visible_spans(&scene.frame, session.spans());
        let next = self.focused_span(scene, &shown).and_then(|here| way.bar(here, &shown));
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
        let lanes = lane_count(&rows);
        let height = (CHART / lanes).clamp(LANE[0], LANE[1]);
        let all = f64::from(lanes * height);
        // In percent of the width, and in pixels of the height.
        let in_percent = chart(frame, &rows, window, Area::new(0.0, 0.0, 100.0, all));
        let stop = self
            .focused_span(scene, &shown)
            .and_then(|span| Some((span, in_percent.area(span, (Time::ZERO, Time::NEVER))?)));
        let drawing = drawing(None, Some(all + AXIS), {
            let frame = frame.clone();
            let rows = rows.clone();
            let spans = shown.iter().map(|span| **span).collect::<Vec<_>>();
            move |pen, area| {
                let caption = &|span: &Span| frame.task_name(span.task);
                let chart = gantt::Gantt { caption, ..chart(&frame, &rows, window, Area { height: all, ..area }) };
                chart.draw(pen, &frame, &spans.iter().collect::<Vec<_>>());
            }
        });
        html! {
            <div class="gantt" aria-label={scene.translate(Text::GanttHint)} role="group">
                <div class="gantt-names">
                    { for rows.iter().map(|row| html! {
                        // For the pointer alone: keys reach the same worker by its card, without a stop for each row here.
                        <span key={row.node.0} ~style={format!("height:{}px", row.lanes * height)} data-about={about_attribute(Selected::Worker(row.node))}
                            onclick={scene.on(Command::Select(Selected::Worker(row.node)))}>{ &row.name }</span>
                    }) }
                </div>
                <div class="gantt-chart">
                    <div onclick={visit(scene)}>{ drawing }</div>
                    { for stop.map(|(span, area)| self.tab_stop(cx, span, area)) }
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
    /// The bar that the tab key leads to.
    fn focused_span<'a>(&self, scene: &Scene, shown: &[&'a Span]) -> Option<&'a Span> {
        let now = scene.frame.view.now;
        let aimed = shown.iter().find(|span| Some(span.started) == self.focused);
        let begun = || shown.iter().rev().find(|span| span.start <= now);
        aimed.or_else(begun).or(shown.first()).copied()
    }

    /// What stands over the bar that has the tab stop, with its name and the keys that lead away from it.
    fn tab_stop(&self, cx: &Context<Self>, span: &Span, area: Area) -> Html {
        let scene = cx.props();
        let link = cx.link().clone();
        let visit = scene.on(Command::ExplainEvent(span.started));
        let started = span.started;
        let onfocus = link.callback(move |_| Msg::Focus(started));
        let onkeydown = move |event: KeyboardEvent| {
            let key = event.key();
            if let Some(way) = FocusMove::of_key(&key) {
                link.send_message(Msg::Go(way));
            } else if key == "Enter" || key == " " {
                visit.emit(());
            } else {
                return;
            }
            event.prevent_default();
        };
        html! {
            <span id={TAB_STOP_ID} class="span-stop" data-testid="span" data-about={subjects(span)} tabindex="0" role="button"
                ~style={format!("left:{}%;width:{}%;top:{}px;height:{}px", svg::number(area.x), svg::number(area.width), area.y, area.height)}
                aria-label={label(scene, span)} onclick={scene.on(Command::ExplainEvent(span.started))} {onfocus} {onkeydown} />
        }
    }
}

fn chart<'a>(frame: &Frame, rows: &'a [Row], window: Window, area: Area) -> gantt::Gantt<'a> {
    gantt::Gantt {
        scale: Scale::new(area, (window.from, window.to)),
        rows,
        now: frame.view.now,
        known_until: frame.known_until,
        caption: &|_| String::new(),
        group: Some(|span| svg::Element::new("g").with("class", "span").with("data-about", subjects(span))),
    }
}

/// What a bar is about.
fn subjects(span: &Span) -> String {
    format!("task-{} event-{}", span.task.0, span.started.0)
}

/// Goes to the bar that is clicked.
fn visit(scene: &Scene) -> Callback<MouseEvent> {
    filter_callback(&scene.emit, |event: MouseEvent| {
        let words = event.target_dyn_into::<Element>()?.closest(".span").ok()??.get_attribute("data-about")?;
        let started = words.split(' ').find_map(|word| word.strip_prefix("event-")?.parse().ok())?;
        Some(Command::ExplainEvent(Seq(started)))
    })
}

fn label(scene: &Scene, span: &Span) -> String {
    let end = span.end.unwrap_or(scene.frame.view.now.max(span.start));
    let task = scene.frame.task_name(span.task);
    let node = scene.frame.node_name(span.node);
    let text = match span.stretch {
        TaskPhase::Run => Text::GanttBar,
        TaskPhase::Io => Text::GanttIo,
    };
    scene.fill(text, &[&task, &node, &format_time(span.start), &format_time(end)])
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::ids::NodeId;
    use switchyard::view::Outcome;

    #[test]
    fn arrows_go_along_a_row_and_to_the_rows_beside_it() {
        let span = |node, start, seq| Span {
            node: NodeId(node),
            task: switchyard::ids::TaskId(seq as u32),
            stretch: TaskPhase::Run,
            class: switchyard::ids::ClassId(0),
            attempt: 1,
            start: Time(start),
            end: Some(Time(start + 5)),
            outcome: Outcome::Finished,
            lane: 0,
            started: Seq(seq),
        };
        let all = [span(0, 0, 1), span(0, 10, 4), span(2, 1, 2), span(2, 12, 5), span(3, 3, 3)];
        let spans: Vec<&Span> = all.iter().collect();
        let go = |seq: u64, way: FocusMove| {
            let here = all.iter().find(|span| span.started == Seq(seq)).unwrap();
            way.bar(here, &spans).map(|span| span.started.0)
        };
        assert_eq!(
            [go(1, FocusMove::Right), go(4, FocusMove::Right), go(4, FocusMove::Left)],
            [Some(4), None, Some(1)]
        );
        assert_eq!([go(4, FocusMove::Down), go(5, FocusMove::Down), go(3, FocusMove::Down)], [Some(5), Some(3), None]);
        assert_eq!([go(3, FocusMove::Up), go(5, FocusMove::Up), go(1, FocusMove::Up)], [Some(2), Some(4), None]);
        assert_eq!([go(4, FocusMove::First), go(2, FocusMove::Last)], [Some(1), Some(5)]);
    }
}
