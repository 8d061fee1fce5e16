//! The breakpoints dialog: conditions that pause the run, and jumps to the previous or next event
//! of a category.

use crate::state::{Command, Direction, Scene};
use crate::widgets::dialog::Modal;
use crate::widgets::icons::icon;
use switchyard_api::predicate::EventCategory;
use switchyard_view::text::Text;
use web_sys::HtmlInputElement;
use yew::{Callback, Html, SubmitEvent, component, html, use_node_ref};

/// Example breakpoint conditions.
const EXAMPLES: [&str; 6] = [
    "two leaders",
    "no leader",
    "queue of w3 > 2",
    "task T7 finished",
    "on deadline miss",
    "workers down >= 2",
];

/// Returns the label of one of [`EventCategory::LANDMARKS`].
pub fn category_text(kind: EventCategory) -> Text {
    match kind {
        EventCategory::Election => Text::JumpTargetElection,
        EventCategory::LeaderChange => Text::JumpTargetLeaderChange,
        EventCategory::Commit => Text::JumpTargetCommit,
        // A message is lost, or a task is rejected.
        EventCategory::Drop => Text::JumpTargetDrop,
        EventCategory::Completion => Text::JumpTargetCompletion,
        EventCategory::DeadlineMiss => Text::JumpTargetDeadlineMiss,
        EventCategory::Violation => Text::JumpTargetViolation,
        EventCategory::Crash => Text::JumpTargetCrash,
        EventCategory::Restart | EventCategory::Overwrite => unreachable!("this is no landmark"),
    }
}

/// Renders the breakpoints dialog from the page's state, `scene`.
#[component]
pub fn BreakpointsDialog(scene: &Scene) -> Html {
    let field = use_node_ref();
    let onsubmit = {
        let emit = scene.emit.clone();
        let field = field.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(field) = field.cast::<HtmlInputElement>() {
                emit.emit(Command::AddBreakpoint(field.value()));
            }
        })
    };

    let example = |text: &'static str| {
        let emit = scene.emit.clone();
        let field = field.clone();
        let onclick = Callback::from(move |_: yew::MouseEvent| {
            if let Some(field) = field.cast::<HtmlInputElement>() {
                field.set_value(text);
            }
            emit.emit(Command::AddBreakpoint(text.to_owned()));
        });
        html! { <button class="plain boxed" type="button" {onclick}><code>{ text }</code></button> }
    };

    let error = scene.ui.breakpoint_parse_error.as_ref();
    html! {
        <Modal scene={scene.clone()} title={Text::Breakpoints} name="stops-sheet">
            <p>{ scene.translate(Text::BreakpointsIntro) }</p>
            <form class="stop-form" {onsubmit}>
                <label class="field"><span>{ scene.translate(Text::BreakpointCondition) }</span>
                    <input ref={field.clone()} type="text" autofocus=true spellcheck="false" autocomplete="off" placeholder="queue of w3 > 10" data-testid="stop-sentence"
                        aria-invalid={error.is_some().to_string()} aria-describedby="stop-mistake" />
                </label>
                <button class="plain main" type="submit" data-testid="stop-add">{ scene.translate(Text::BreakpointAdd) }</button>
            </form>
            <div id="stop-mistake" role="status">
                if let Some((text, span, message)) = error {
                    <p class="bad" data-testid="stop-mistake">{ scene.translate_with(Text::BreakpointErrorAt, &[&span.start.to_string(), message]) }</p>
                    <pre class="stop-text" aria-hidden="true">{ highlight_error(text, span.start, span.len()) }</pre>
                }
            </div>
            <p class="stop-examples"><span class="soft">{ scene.translate(Text::BreakpointExamples) }</span>{ for EXAMPLES.map(example) }</p>
            if !scene.frame.stop_conditions.is_empty() {
                <ul class="stop-list">
                    { for scene.frame.stop_conditions.iter().enumerate().map(|(index, text)| {
                        let label = scene.translate_with(Text::BreakpointRemove, &[text]);
                        html! {
                            <li key={text.clone()} data-testid={format!("stop-{index}")}><code>{ text }</code>
                                <button class="plain square" data-testid={format!("stop-remove-{index}")} title={label.clone()} aria-label={label} onclick={scene.command_callback(Command::RemoveBreakpoint(index))}>{ icon("close") }</button></li>
                        }
                    }) }
                </ul>
            }
            <h3>{ scene.translate(Text::JumpTo) }</h3>
            <ul class="jumps">{ for EventCategory::LANDMARKS.map(|kind| jump_buttons(scene, kind)) }</ul>
        </Modal>
    }
}

fn jump_buttons(scene: &Scene, kind: EventCategory) -> Html {
    let name = scene.translate(category_text(kind));
    let button = |direction: Direction, text: Text, icon_name: &'static str, key: &str| {
        let label = scene.translate_with(text, &[name]);
        html! {
            <button class="plain square" data-testid={format!("jump-{key}-{}", kind.name().replace(' ', "-"))} title={label.clone()} aria-label={label}
                onclick={scene.command_callback(Command::Jump(kind, direction))}>{ icon(icon_name) }</button>
        }
    };
    let is_jump_target = scene.ui.jump_target == kind;
    html! {
        <li key={kind.name()}>
            { button(Direction::Back, Text::JumpPrevious, "step-back", "back") }
            <button class={if is_jump_target { "plain current" } else { "plain" }} aria-pressed={is_jump_target.to_string()} title={scene.translate(Text::JumpTargetHint)}
                onclick={scene.command_callback(Command::SetJumpTarget(kind))}>{ name }</button>
            { button(Direction::Forward, Text::JumpNext, "step", "forward") }
        </li>
    }
}

/// Renders `text` with `length` characters highlighted, starting at the 1-based position `at`.
fn highlight_error(text: &str, at: usize, length: usize) -> Html {
    let part = |from: usize, to: usize| text.chars().skip(from).take(to - from).collect::<String>();
    let from = at.saturating_sub(1);
    let to = from + length.max(1);
    let highlighted = part(from, to);
    let highlighted = if highlighted.is_empty() { "\u{2423}".to_owned() } else { highlighted };
    html! { <>{ part(0, from) }<mark>{ highlighted }</mark>{ part(to, to.max(text.chars().count())) }</> }
}
