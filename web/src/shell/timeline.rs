//! The timeline of the playback bar: a slider over the run's time, with a band for each leader's
//! term or, in a run without control nodes, the density of events.

use super::timeline_marks::{FONT, timeline_marks};
use crate::dialogs::branches::seek_to_pointer_callback;
use crate::state::Scene;
use crate::state::action::ActionContext;
use crate::widgets::plot::left_style;
use crate::widgets::width::use_width;
use switchyard_api::clock::Time;
use switchyard_view::actions::{ACTIONS, ActionGroup};
use switchyard_view::chart::gantt::Window;
use switchyard_view::numbers::{format_decimal, format_time};
use switchyard_view::text::Text;
use switchyard_view::theme::term_css_class;
use yew::{Callback, Html, KeyboardEvent, classes, component, html};

/// Number of columns in the event density graph.
const COLUMNS: usize = 200;
/// Maximum number of leadership periods drawn on the timeline.
const LEADERS_MAX: usize = 200;
/// The room that a term's name needs in its band beyond its own width, in CSS pixels.
const BAND_PADDING: f64 = 12.0;

/// Renders the timeline, with the labels that fit into its width.
#[component]
pub fn Timeline(scene: &Scene) -> Html {
    let (node, width) = use_width();
    let frame = &scene.frame;
    let timeline_end = frame.timeline_end;
    let window = Window { from: Time::ZERO, to: timeline_end };
    let style_at = |at: Time| left_style(window.percent(at));
    let seek = seek_to_pointer_callback(scene, ".timeline", timeline_end);
    let onkeydown = slider_keys(scene);

    html! {
        <div ref={node} class="timeline" role="slider" tabindex="0" data-testid="scrubber" aria-label={scene.translate(Text::Scrubber)}
            aria-valuemin="0" aria-valuemax={(timeline_end.0 / 1_000).to_string()} aria-valuenow={(frame.playhead().0 / 1_000).to_string()}
            aria-valuetext={format_time(frame.playhead())} onpointerdown={seek.clone()} onpointermove={seek} {onkeydown}>
            <div class="rail"><div class="known" ~style={width_style(window.percent(frame.simulated_until))}></div></div>
            if frame.view.control.is_empty() {
                <svg class="density" viewBox={format!("0 0 {COLUMNS} 20")} preserveAspectRatio="none" aria-hidden="true">
                    <path d={density_path(&frame.final_frame.as_ref().unwrap_or(frame).timeline.density_heights(timeline_end, COLUMNS))} />
                </svg>
            } else {
                { term_bands(scene, window, width) }
            }
            { timeline_marks(scene, window, width) }
            { for frame.branches.iter().filter(|branch| branch.id == frame.branch).filter_map(|branch| branch.parent).map(|(_, at)| {
                html! { <span class="fork" ~style={style_at(at)} aria-hidden="true"></span> }
            }) }
            // The point at which this branch diverges from the one that it is compared with.
            if let Some(branch_point) = frame.compared.as_ref().and_then(|compared| compared.branch_point.as_ref()) {
                <span class="parted-line" data-testid="parted-line" data-at={branch_point.at.0.to_string()} ~style={style_at(branch_point.at)} aria-hidden="true"></span>
            }
            <span class="playhead" id="playhead" aria-hidden="true"></span>
        </div>
    }
}

/// Renders a band for each leader's term. A newer leader cuts the band of a stale one short.
fn term_bands(scene: &Scene, window: Window, width: f64) -> Html {
    let frame = &scene.frame;
    let vocabulary = scene.vocabulary();
    let mut next_start = frame.simulated_until;
    let spans = frame.timeline.term_history().leader_spans();
    let bands = spans.into_iter().take(LEADERS_MAX).map(|(span, end)| {
        let left = window.percent(span.from);
        let share = (window.percent(end.unwrap_or(next_start).min(next_start)) - left).max(0.0);
        next_start = span.from;
        let term = vocabulary.fill(Text::TermNumber, &[&vocabulary.term_label(span.term)]);
        let leader = scene.translate_with(Text::TermLeader, &[&frame.replica_name(span.node)]);
        let spare = share / 100.0 * width - BAND_PADDING - FONT.width(&term);
        html! {
            <span class={classes!("term-band", term_css_class(span.term_ordinal))} title={format!("{term}{leader}")} ~style={format!("{};{}", left_style(left), width_style(share))}>
                <b>{ if spare >= 0.0 { term.as_str() } else { "" } }</b>{ if spare >= FONT.width(&leader) { leader.as_str() } else { "" } }
            </span>
        }
    });
    html! { <div data-testid="term-bands" aria-hidden="true">{ for bands }</div> }
}

fn width_style(percent: f64) -> String {
    format!("width:{}%", format_decimal(percent, 2))
}

/// Returns the key handler of the focused timeline. Arrows, Home and End trigger the standard time
/// actions, but arrows jump because a step would be too small.
fn slider_keys(scene: &Scene) -> Callback<KeyboardEvent> {
    let frame = scene.frame.clone();
    let emit = scene.emit.clone();
    let ui = std::rc::Rc::clone(&scene.ui);
    Callback::from(move |event: KeyboardEvent| {
        let name = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" | "PageDown" => "Shift+ArrowLeft",
            "ArrowRight" | "ArrowUp" | "PageUp" => "Shift+ArrowRight",
            "Home" => "Home",
            "End" => "End",
            _ => return,
        };
        event.prevent_default();
        let bound_action = ACTIONS
            .iter()
            .find(|action| action.group == ActionGroup::Time && action.shortcuts.contains(&name));
        let context = ActionContext::new(&frame, &ui);
        if let Some(Ok(command)) = bound_action.map(|action| context.command(action)) {
            emit.emit(command);
        }
    })
}

/// Returns the SVG path of the event density graph, closed along the baseline.
pub(crate) fn density_path(heights: &[f64]) -> String {
    // The view box is 20 units high, and a full column takes 18 of them.
    let mut path = String::from("M0 20");
    for (column, height) in heights.iter().enumerate() {
        path.push_str(&format!("L{column} {}", 20 - (height * 18.0) as i32));
    }
    path.push_str(&format!("L{} 20Z", heights.len()));
    path
}
