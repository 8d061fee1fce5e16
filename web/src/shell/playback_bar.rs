//! The transport bar, which has a fixed position and holds the playback controls: play, step,
//! speed, the timeline with its playhead, branches (alternative continuations of the run) and the
//! clock.

use super::timeline::Timeline;
use crate::dialogs::branches::{branch_selector, branch_tree};
use crate::dialogs::menu::menu_button;
use crate::state::action::ActionContext;
use crate::state::{Command, Dialog, Scene};
use crate::widgets::icons::icon;
use crate::widgets::speed::speed_slider;
use switchyard_api::clock::Time;
use switchyard_view::actions;
use switchyard_view::chart::gantt::Window;
use switchyard_view::numbers::{format_clock, format_decimal, format_time};
use switchyard_view::text::Text;
use wasm_bindgen::JsCast;
use web_sys::{Document, HtmlElement};
use yew::{Callback, Html, classes, html};

/// Renders the transport bar from `scene`, the page's state. The page's current mode supplies an
/// `overlay` for the timeline and `trailing` content to follow it.
pub fn playback_bar(scene: &Scene, [overlay, trailing]: [Html; 2]) -> Html {
    let has_breakpoints = !scene.frame.stop_conditions.is_empty();
    html! {
        <footer class="transport" aria-label={scene.translate(Text::PlaybackControls)}>
            <div class="buttons">
                { for ["step-back", "play", "step"].iter().map(|key| playback_button(scene, key)) }
            </div>
            { speed_slider(scene, "speed-choice") }
            <div class="course"><Timeline ..scene.clone() />{ branch_tree(scene) }{ overlay }</div>
            { trailing }
            { branch_selector(scene) }
            if has_breakpoints { { breakpoints_button(scene) } }
            { clock(scene) }
            // An embedded figure has no header to hold this button.
            if scene.ui.embed.is_some() { { menu_button(scene) } }
        </footer>
    }
}

/// Moves the playhead and sets the clock, which change on every animation frame without a render.
pub fn paint_playhead(document: &Document, now: Time, timeline_end: Time) {
    // The browser rejects only malformed names, so the results are ignored.
    if let Some(playhead) = document.get_element_by_id("playhead") {
        let percent = Window { from: Time::ZERO, to: timeline_end }.percent(now);
        let left = format!("{}%", format_decimal(percent, 3));
        let _ = playhead.unchecked_into::<HtmlElement>().style().set_property("left", &left);
    }
    let exact = format_time(now);
    if let Some(clock) = document.get_element_by_id("clock")
        && clock.get_attribute("data-time").as_ref() != Some(&exact)
    {
        let _ = clock.set_attribute("data-time", &exact);
        clock.set_text_content(Some(&format_clock(now)));
    }
}

/// Renders the clock, which [`paint_playhead`] fills in, above the speed at which it runs.
fn clock(scene: &Scene) -> Html {
    let frame = &scene.frame;
    let state = if frame.playing {
        // A simulation that cannot keep up runs at less than the speed that follows.
        if frame.cannot_keep_up { "< " } else { "" }
    } else {
        scene.translate(if frame.at_end() { Text::PlaybackEnded } else { Text::PlaybackPaused })
    };
    html! {
        <div class="time">
            <output class="clock" id="clock" data-testid="time" aria-live="off" aria-busy={frame.is_seeking.then_some("true")} aria-label={scene.translate(Text::Time)} title={format_time(frame.playhead())}></output>
            <small>{ state }<span data-testid="speed" hidden={!frame.playing}>{ frame.speed.label() }</span></small>
        </div>
    }
}

pub(super) fn playback_button(scene: &Scene, key: &'static str) -> Html {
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

/// Renders the button that opens the breakpoints dialog, with the number of active stop conditions.
fn breakpoints_button(scene: &Scene) -> Html {
    let count = scene.frame.stop_conditions.len();
    let title = format!("{} (b)", scene.translate(Text::BreakpointsAction));
    html! {
        <button class="plain square stops" data-testid="set-stops" title={title}
            aria-label={scene.translate(Text::BreakpointsAction)} onclick={scene.command_callback(Command::ToggleDialog(Dialog::Breakpoints))}>
            { icon("stop") }<sup>{ count }</sup>
        </button>
    }
}
