//! The transport: play, step, speed, the timeline with its playhead, branches, and the time. It never moves.

use super::marks::marks;
use crate::dialogs::branches::{chooser, seek_on, tree};
use crate::state::action::ActionContext;
use crate::state::{Command, Dialog, Scene};
use crate::widgets::icons::icon;
use switchyard::clock::Time;
use switchyard_picture::actions::{self, ACTIONS, Group};
use switchyard_picture::layout::ring::term_class;
use switchyard_picture::numbers::{format_decimal, format_time};
use switchyard_picture::speed::Speed;
use switchyard_picture::text::Text;
use web_sys::HtmlInputElement;
use yew::{Callback, Html, InputEvent, KeyboardEvent, TargetCast, classes, html};

/// Columns of the density drawing.
const COLUMNS: usize = 200;
/// The most leaders that the rail shows.
const LEADERS_MAX: usize = 200;

/// The transport, with what a mode lays over the timeline and puts after it.
pub fn transport(scene: &Scene, [over, after]: [Html; 2]) -> Html {
    let frame = &scene.frame;
    html! {
        <footer class="transport" aria-label={scene.translate(Text::Transport)}>
            <div class="buttons">
                { for ["start", "step-back", "play", "step", "end"].iter().map(|key| button(scene, key)) }
            </div>
            { speed(scene) }
            <div class={classes!("course", (frame.branches.len() > 1).then_some("forked"))}>{ timeline(scene) }{ tree(scene) }{ over }</div>
            { after }
            { chooser(scene) }
            { stops(scene) }
            <output class="clock" id="clock" data-testid="time" aria-label={scene.translate(Text::Time)}>
                // Written by the painter, which is the only one that knows the time of every frame.
            </output>
            if frame.is_behind { <span class="behind" aria-hidden="true">{ "⌛" }</span> }
        </footer>
    }
}

fn button(scene: &Scene, key: &'static str) -> Html {
    let Some(action) = actions::action(key) else { return html! {} };
    let situation = ActionContext::of(&scene.frame, &scene.ui);
    let rule = situation.command(action);
    let playing = scene.frame.playing;
    let (sign, label) = match (key, playing) {
        ("play", true) => ("pause", scene.translate(Text::Pause)),
        ("play", false) if scene.frame.at_end() => ("undo", scene.translate(Text::Replay)),
        ("play", false) => ("play", scene.translate(Text::Play)),
        _ => (key, scene.translate(action.label)),
    };
    let keys = action.keys.first().map_or(String::new(), |key| format!(" ({})", actions::key_label(key)));
    let title = match &rule {
        Ok(_) => format!("{label}{keys}"),
        Err(reason) => format!("{label}: {reason}"),
    };
    let disabled = rule.is_err();
    let onclick = rule.map_or_else(|_| Callback::noop(), |command| scene.on(command));
    html! {
        <button class={classes!("round", (key == "play").then_some("primary"))} {title} aria-label={label} data-testid={key}
            aria-disabled={disabled.to_string()} {onclick}>
            { icon(sign) }
        </button>
    }
}

fn speed(scene: &Scene) -> Html {
    let speed = scene.frame.chosen_speed;
    let oninput = scene.emit.reform(|event: InputEvent| {
        let index = event.target_dyn_into::<HtmlInputElement>().and_then(|input| input.value().parse().ok());
        Command::SetSpeed(Speed::at(index.unwrap_or_else(|| Speed::default().index())))
    });
    html! {
        <label class="speed" title={scene.translate(Text::Speed)}>
            <span data-testid="speed">{ scene.frame.speed.label() }</span>
            if scene.frame.speed < speed { <small>{ scene.translate(Text::SlowedDown) }</small> }
            if scene.frame.speed > speed { <small class="hurrying" data-testid="hurrying">{ scene.translate(Text::Hurrying) }</small> }
            <input type="range" min="0" max={Speed::FASTEST.to_string()} step="1" value={speed.index().to_string()}
                aria-label={scene.translate(Text::Speed)} aria-valuetext={speed.label()} {oninput} />
        </label>
    }
}

fn timeline(scene: &Scene) -> Html {
    let frame = &scene.frame;
    let reach = frame.timeline_end;
    let share = |at: Time| at.0 as f64 / reach.0.max(1) as f64 * 100.0;
    let place = |at: Time| format!("left:{}%", format_decimal(share(at).clamp(0.0, 100.0), 2));
    let seek = seek_on(scene, ".timeline", reach);
    let onkeydown = slider_keys(scene);
    html! {
        <div class="timeline" role="slider" tabindex="0" data-testid="scrubber" aria-label={scene.translate(Text::Scrubber)}
            aria-valuemin="0" aria-valuemax={(reach.0 / 1_000).to_string()} aria-valuenow={(frame.view.now.0 / 1_000).to_string()}
            aria-valuetext={format_time(frame.view.now)} onpointerdown={seek.clone()} onpointermove={seek} {onkeydown}>
            <svg class="density" viewBox={format!("0 0 {COLUMNS} 20")} preserveAspectRatio="none" aria-hidden="true">
                <path d={density(&frame.final_frame.as_ref().unwrap_or(frame).timeline.density_heights(reach, COLUMNS))} />
            </svg>
            <div class="rail">
                <div class="known" ~style={format!("width:{}%", format_decimal(share(frame.known_until).min(100.0), 2))}></div>
                // Who led when, in the colours of the terms; a later leader lies over a stale one.
                { for frame.timeline.term_history().leaders().into_iter().take(LEADERS_MAX).rev().map(|(term, from, end)| {
                    let end = end.unwrap_or(frame.known_until).min(reach);
                    let width = share(end) - share(from);
                    html! { <i class={term_class(term)} ~style={format!("left:{}%;width:{}%", format_decimal(share(from), 2), format_decimal(width.max(0.0), 2))}></i> }
                }) }
            </div>
            { marks(scene) }
            { for frame.branches.iter().filter(|branch| branch.id == frame.branch).filter_map(|branch| branch.parent).map(|(_, at)| {
                html! { <span class="fork" ~style={place(at)} aria-hidden="true"></span> }
            }) }
            if let Some(parting) = frame.compared.as_ref().and_then(|beside| beside.branch_point.as_ref()) {
                <span class="parted-line" data-testid="parted-line" data-at={parting.at.0.to_string()} ~style={place(parting.at)} aria-hidden="true"></span>
            }
            <span class="playhead" id="playhead" aria-hidden="true"></span>
        </div>
    }
}

/// Arrows, Home and End on the focused timeline: the same verbs as elsewhere, with jumps where a step would be too small.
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
        let wanted = ACTIONS.iter().find(|action| action.group == Group::Time && action.keys.contains(&name));
        let situation = ActionContext::of(&frame, &ui);
        if let Some(Ok(command)) = wanted.map(|action| situation.command(action)) {
            emit.emit(command);
        }
    })
}

/// The outline of the density, as a path that closes on the ground line.
pub(crate) fn density(heights: &[f64]) -> String {
    let mut path = String::from("M0 20");
    for (place, height) in heights.iter().enumerate() {
        path.push_str(&format!("L{place} {}", 20 - (height * 18.0) as i32));
    }
    path.push_str(&format!("L{} 20Z", heights.len()));
    path
}

/// The door to stops and jumps; it says how many sentences are waited for.
fn stops(scene: &Scene) -> Html {
    let count = scene.frame.stop_conditions.len();
    let title = format!("{} (b)", scene.translate(Text::StopsAction));
    html! {
        <button class={classes!("plain", "square", "stops", (count > 0).then_some("set"))} data-testid="open-stops" title={title}
            aria-label={scene.translate(Text::StopsAction)} onclick={scene.on(Command::ToggleDialog(Dialog::Breakpoints))}>
            { icon("stop") }if count > 0 { <sup>{ count }</sup> }
        </button>
    }
}
