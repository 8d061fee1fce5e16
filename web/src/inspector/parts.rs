//! Shared components of the inspector: headings, facts, verbs and lists.

use crate::state::action::ActionContext;
use crate::state::{Command, Scene, Selected};
use switchyard::trace::Verdict;
use switchyard::view::TaskView;
use switchyard_picture::actions::{self, key_label};
use switchyard_picture::layout::card::Chip;
use switchyard_picture::numbers::format_duration;
use switchyard_picture::text::{Lang, Text};
use switchyard_picture::wording::container::verdict_text;
use yew::{Callback, Html, html};

/// Why nodes were ruled out: a line for each reason, with how many nodes it was.
pub fn verdict_list(lang: Lang, ruled_out: &[(Verdict, u32)]) -> Html {
    html! {
        <ul class="reasons">
            { for ruled_out.iter().map(|(verdict, count)| html! {
                <li key={format!("{verdict:?}")}><b>{ count }</b>{ " " }{ lang.translate(verdict_text(*verdict)) }</li>
            }) }
        </ul>
    }
}

/// The heading of a subject: its name, and what there is to say about it at once.
pub(super) fn heading(name: &str, about: &str) -> Html {
    html! {
        <header class="subject"><h2 id="subject" tabindex="-1">{ name }</h2><p>{ about }</p></header>
    }
}

/// A line of a table of facts.
pub(super) fn fact(name: &'static str, value: impl Into<String>) -> Html {
    html! { <div><dt>{ name }</dt><dd>{ value.into() }</dd></div> }
}

/// The verbs with these keys as buttons; those that are not allowed say why.
pub(super) fn action_buttons(scene: &Scene, keys: &[&'static str]) -> Html {
    let situation = ActionContext::of(&scene.frame, &scene.ui);
    let buttons = keys.iter().filter_map(|key| actions::action(key)).map(|action| {
        let rule = situation.command(action);
        let keys = action.keys.first().map_or(String::new(), |key| format!(" ({})", key_label(key)));
        let title = rule.as_ref().err().cloned().unwrap_or_else(|| format!("{}{keys}", scene.translate(action.label)));
        let disabled = rule.is_err();
        let onclick = rule.map_or_else(|_| Callback::noop(), |command| scene.on(command));
        html! {
            <button key={action.key} class="plain boxed" {title} data-testid={action.key} aria-disabled={disabled.to_string()} {onclick}>
                { scene.translate(action.label) }
            </button>
        }
    });
    html! { <div class="verbs">{ for buttons }</div> }
}

/// A node's verbs: those that suit its state, and `more` behind a disclosure. They are shown below its state, where they stay in
/// place while that changes; the tab key reaches them first.
pub(super) fn node_actions(scene: &Scene, main: &[&'static str], more: Option<Html>) -> Html {
    html! {
        if !main.is_empty() {
            <div class="node-verbs">
                { action_buttons(scene, main) }
                if let Some(more) = more {
                    <details><summary data-testid="more-verbs">{ scene.translate(Text::More) }</summary><div>{ more }</div></details>
                }
            </div>
        }
    }
}

/// A list of tasks, each of which can be looked at.
pub(super) fn tasks(scene: &Scene, tasks: &[TaskView], count: usize) -> Html {
    if tasks.is_empty() {
        return html! { <p class="soft">{ scene.translate(Text::Nobody) }</p> };
    }
    let now = scene.frame.view.now;
    html! {
        <ol class="tasks">
            { for tasks.iter().take(12).map(|task| html! {
                <li key={task.id.0}>
                    <button onclick={scene.on(Command::Select(Selected::Task(task.id)))}>
                        <span class={format!("chip c-{}", Chip::of(task, now).class)}></span>
                        <span>{ &task.name }</span>
                        <span class="soft">{ format_duration(task.remaining) }</span>
                    </button>
                </li>
            }) }
            if count > tasks.len().min(12) {
                <li class="soft">{ scene.fill(Text::AndMore, &[&(count - tasks.len().min(12)).to_string()]) }</li>
            }
        </ol>
    }
}
