//! Shared components of the inspector, the panel with the details of the selected object: headings,
//! property rows, action buttons and lists.

use crate::state::action::ActionContext;
use crate::state::{Command, Scene, SelectedItem};
use switchyard_api::trace::CandidateVerdict;
use switchyard_api::view::TaskView;
use switchyard_view::actions::{self, shortcut_label};
use switchyard_view::layout::card::TaskChip;
use switchyard_view::numbers::format_duration;
use switchyard_view::text::{Lang, Text};
use switchyard_view::wording::container::verdict_text;
use yew::{Callback, Html, html};

/// Maximum number of tasks in a list.
const TASKS_MAX: usize = 12;

/// Renders each reason for which placement ruled out nodes, with the number of nodes.
pub fn verdict_list(lang: Lang, ruled_out: &[(CandidateVerdict, u32)]) -> Html {
    html! {
        <ul class="reasons">
            { for ruled_out.iter().map(|(verdict, count)| html! {
                <li key={format!("{verdict:?}")}><b>{ count }</b>{ " " }{ lang.translate(verdict_text(*verdict)) }</li>
            }) }
        </ul>
    }
}

/// Renders the heading of the selected object: its `name` and a short `summary`.
pub(super) fn heading(name: &str, summary: &str) -> Html {
    html! {
        <header class="subject"><h2 id="subject" tabindex="-1">{ name }</h2><p>{ summary }</p></header>
    }
}

/// Renders one name and value of a definition list.
pub(super) fn property_row(name: &'static str, value: impl Into<String>) -> Html {
    html! { <div><dt>{ name }</dt><dd>{ value.into() }</dd></div> }
}

/// Renders a button for each action in `keys`. An unavailable action shows the reason in its
/// tooltip.
pub(super) fn action_buttons(scene: &Scene, keys: &[&'static str]) -> Html {
    let action_context = ActionContext::new(&scene.frame, &scene.ui);
    let buttons = keys.iter().filter_map(|key| actions::find_action(key)).map(|action| {
        let availability = action_context.command(action);
        let shortcut_suffix = action.shortcuts.first().map_or(String::new(), |key| format!(" ({})", shortcut_label(key)));
        let title = availability.as_ref().err().cloned().unwrap_or_else(|| format!("{}{shortcut_suffix}", scene.translate(action.label)));
        let disabled = availability.is_err();
        let onclick = availability.map_or_else(|_| Callback::noop(), |command| scene.command_callback(command));
        html! {
            <button key={action.key} class="plain boxed" {title} data-testid={action.key} aria-disabled={disabled.to_string()} {onclick}>
                { scene.translate(action.label) }
            </button>
        }
    });
    html! { <div class="verbs">{ for buttons }</div> }
}

/// Renders a node's `main` actions, with `secondary` in a collapsed section. The actions appear
/// below the node's state and do not move when it changes, but come first in tab order.
pub(super) fn node_actions(scene: &Scene, main: &[&'static str], secondary: Option<Html>) -> Html {
    html! {
        if !main.is_empty() {
            <div class="node-verbs">
                { action_buttons(scene, main) }
                if let Some(secondary) = secondary {
                    <details><summary data-testid="more-verbs">{ scene.translate(Text::More) }</summary><div>{ secondary }</div></details>
                }
            </div>
        }
    }
}

/// Renders the first few `tasks` of a total of `count`, each with a chip (a small symbol) in the
/// colour of its task class. Clicking a row selects that task.
pub(super) fn task_list(scene: &Scene, tasks: &[TaskView], count: usize) -> Html {
    if tasks.is_empty() {
        return html! { <p class="soft">{ scene.translate(Text::EmptyList) }</p> };
    }
    let now = scene.frame.view.now;
    html! {
        <ol class="tasks">
            { for tasks.iter().take(TASKS_MAX).map(|task| html! {
                <li key={task.id.0}>
                    <button onclick={scene.command_callback(Command::Select(SelectedItem::Task(task.id)))}>
                        <span class={format!("chip c-{}", TaskChip::new(task, now).class)}></span>
                        <span>{ &task.name }</span>
                        <span class="soft">{ format_duration(task.remaining) }</span>
                    </button>
                </li>
            }) }
            if count > tasks.len().min(TASKS_MAX) {
                <li class="soft">{ scene.translate_with(Text::AndMore, &[&(count - tasks.len().min(TASKS_MAX)).to_string()]) }</li>
            }
        </ol>
    }
}
