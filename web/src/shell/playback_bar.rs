//! The transport bar, which has a fixed position and holds the playback controls: play, step,
//! speed, the timeline with its playhead, branches (alternative continuations of the run) and the
//! clock.

use super::timeline_marks::timeline_marks;
use crate::dialogs::branches::{branch_selector, branch_tree, seek_to_pointer_callback};
use crate::state::action::ActionContext;
use crate::state::{Command, Dialog, Scene};
use crate::widgets::icons::icon;
use switchyard::clock::Time;
use switchyard_picture::actions::{self, ACTIONS, ActionGroup};
use switchyard_picture::layout::ring::term_css_class;
use switchyard_picture::numbers::{format_decimal, format_time};
use switchyard_picture::speed::Speed;
use switchyard_picture::text::Text;
use web_sys::HtmlInputElement;
use yew::{Callback, Html, InputEvent, KeyboardEvent, TargetCast, classes, html};

/// Number of columns in the event density graph.
const COLUMNS: usize = 200;
/// Maximum number of leadership periods drawn on the timeline.
const LEADERS_MAX: usize = 200;

/// Renders the transport bar from `scene`, the page's state. The page's current mode supplies an
/// `overlay` for the timeline and `trailing` content to follow it.
pub fn playback_bar(scene: &Scene, [overlay, trailing]: [Html; 2]) -> Html {
    // The snapshot of the run at the playhead.
    let frame = &scene.frame;
    html! {
        <footer class="transport" aria-label={scene.translate(Text::PlaybackControls)}>
            <div class="buttons">
                { for ["start", "step-back", "play", "step", "end"].iter().map(|key| button(scene, key)) }
            </div>
            { speed(scene) }
            <div class={classes!("course", (frame.branches.len() > 1).then_some("forked"))}>{ timeline(scene) }{ branch_tree(scene) }{ overlay }</div>
            { trailing }
            { branch_selector(scene) }
            { breakpoints_button(scene) }
            <output class="clock" id="clock" data-testid="time" aria-label={scene.translate(Text::Time)}>
                // Filled in by `Painter`, which updates the animated elements on every animation
                // frame without a new render.
            </output>
            if frame.cannot_keep_up { <span class="behind" aria-hidden="true">{ "⌛" }</span> }
        </footer>
    }
}

fn button(scene: &Scene, key: &'static str) -> Html {
    let Some(action) = actions::find_action(key) else { return html! {} };
    let context = ActionContext::new(&scene.frame, &scene.ui);
    let command = context.command(action);
    let playing = scene.frame.playing;
    let (icon_name, label) = match (key, playing) {
        ("play", true) => ("pause", scene.translate(Text::Pause)),
        ("play", false) if scene.frame.at_end() => ("undo", scene.translate(Text::Replay)),
        ("play", false) => ("play", scene.translate(Text::Play)),
        _ => (key, scene.translate(action.label)),
    };
    let shortcut_hint = action
        .shortcuts
        .first()
        .map_or(String::new(), |key| format!(" ({})", actions::shortcut_label(key)));
    let title = match &command {
        Ok(_) => format!("{label}{shortcut_hint}"),
        Err(reason) => format!("{label}: {reason}"),
    };
    let disabled = command.is_err();
    let onclick =
        command.map_or_else(|_| Callback::noop(), |command| scene.command_callback(command));
    html! {
        <button class={classes!("round", (key == "play").then_some("primary"))} {title} aria-label={label} data-testid={key}
            aria-disabled={disabled.to_string()} {onclick}>
            { icon(icon_name) }
        </button>
    }
}

fn speed(scene: &Scene) -> Html {
    let speed = scene.frame.chosen_speed;
    let oninput = scene.emit.reform(|event: InputEvent| {
        let index = event
            .target_dyn_into::<HtmlInputElement>()
            .and_then(|input| input.value().parse().ok());
        Command::SetSpeed(Speed::from_index(index.unwrap_or_else(|| Speed::default().index())))
    });
    html! {
        <label class="speed" title={scene.translate(Text::Speed)}>
            <span data-testid="speed">{ scene.frame.speed.label() }</span>
            if scene.frame.speed < speed { <small>{ scene.translate(Text::SlowedDown) }</small> }
            if scene.frame.speed > speed { <small class="hurrying" data-testid="hurrying">{ scene.translate(Text::FastForwarding) }</small> }
            <input type="range" min="0" max={Speed::FASTEST_INDEX.to_string()} step="1" value={speed.index().to_string()}
                aria-label={scene.translate(Text::Speed)} aria-valuetext={speed.label()} {oninput} />
        </label>
    }
}

fn timeline(scene: &Scene) -> Html {
    let frame = &scene.frame;
    let timeline_end = frame.timeline_end;
    let percent = |at: Time| at.0 as f64 / timeline_end.0.max(1) as f64 * 100.0;
    let left_style =
        |at: Time| format!("left:{}%", format_decimal(percent(at).clamp(0.0, 100.0), 2));
    let seek = seek_to_pointer_callback(scene, ".timeline", timeline_end);
    let onkeydown = slider_keys(scene);
    html! {
        <div class="timeline" role="slider" tabindex="0" data-testid="scrubber" aria-label={scene.translate(Text::Scrubber)}
            aria-valuemin="0" aria-valuemax={(timeline_end.0 / 1_000).to_string()} aria-valuenow={(frame.view.now.0 / 1_000).to_string()}
            aria-valuetext={format_time(frame.view.now)} onpointerdown={seek.clone()} onpointermove={seek} {onkeydown}>
            <svg class="density" viewBox={format!("0 0 {COLUMNS} 20")} preserveAspectRatio="none" aria-hidden="true">
                <path d={density_path(&frame.final_frame.as_ref().unwrap_or(frame).timeline.density_heights(timeline_end, COLUMNS))} />
            </svg>
            <div class="rail">
                <div class="known" ~style={format!("width:{}%", format_decimal(percent(frame.simulated_until).min(100.0), 2))}></div>
                // Leadership periods, coloured by term. A newer leader is drawn over a stale one.
                { for frame.timeline.term_history().leader_spans().into_iter().take(LEADERS_MAX).rev().map(|(term, from, end)| {
                    let end = end.unwrap_or(frame.simulated_until).min(timeline_end);
                    let width = percent(end) - percent(from);
                    html! { <i class={term_css_class(term)} ~style={format!("left:{}%;width:{}%", format_decimal(percent(from), 2), format_decimal(width.max(0.0), 2))}></i> }
                }) }
            </div>
            { timeline_marks(scene) }
            { for frame.branches.iter().filter(|branch| branch.id == frame.branch).filter_map(|branch| branch.parent).map(|(_, at)| {
                html! { <span class="fork" ~style={left_style(at)} aria-hidden="true"></span> }
            }) }
            // The point at which this branch diverges from the one that it is compared with.
            if let Some(branch_point) = frame.compared.as_ref().and_then(|compared| compared.branch_point.as_ref()) {
                <span class="parted-line" data-testid="parted-line" data-at={branch_point.at.0.to_string()} ~style={left_style(branch_point.at)} aria-hidden="true"></span>
            }
            <span class="playhead" id="playhead" aria-hidden="true"></span>
        </div>
    }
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

/// Renders the button that opens the breakpoints dialog, with the number of active stop conditions.
fn breakpoints_button(scene: &Scene) -> Html {
    let count = scene.frame.stop_conditions.len();
    let title = format!("{} (b)", scene.translate(Text::BreakpointsAction));
    html! {
        <button class={classes!("plain", "square", "stops", (count > 0).then_some("set"))} data-testid="open-stops" title={title}
            aria-label={scene.translate(Text::BreakpointsAction)} onclick={scene.command_callback(Command::ToggleDialog(Dialog::Breakpoints))}>
            { icon("stop") }if count > 0 { <sup>{ count }</sup> }
        </button>
    }
}
