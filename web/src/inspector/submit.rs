//! The form for submitting tasks manually, with a task class, a count and the amount of work per
//! task.

use crate::state::Command;
use switchyard_api::scenario::{Input, Submit};
use switchyard_view::text::{Lang, Text};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::{Callback, Html, NodeRef, Properties, SubmitEvent, component, html, use_node_ref};

/// Maximum number of tasks per submission.
const TASKS_MAX: u32 = 1_000;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    /// The name of each class in the scenario, and its display name.
    pub classes: Vec<(String, String)>,
    pub lang: Lang,
    /// The callback that sends a command to the application.
    pub emit: Callback<Command>,
}

/// Renders the task submission form.
#[component]
pub(super) fn SubmitForm(props: &Props) -> Html {
    let Props { classes, lang, emit } = props;
    let class = use_node_ref();
    let count = use_node_ref();
    let work = use_node_ref();
    let onsubmit = {
        let class = class.clone();
        let count = count.clone();
        let work = work.clone();
        let emit = emit.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(submit) = read_form(&class, &count, &work) {
                emit.emit(Command::ApplyInput(Input::Submit(submit)));
            }
        }
    };

    html! {
        <form class="submit" {onsubmit}>
            <label class="field"><span>{ lang.translate(Text::Class) }</span>
                <select ref={class}>
                    { for classes.iter().enumerate().map(|(index, (name, display_name))| html! {
                        <option key={name.clone()} value={name.clone()} selected={index == 0}>{ display_name }</option>
                    }) }
                </select>
            </label>
            <label class="field"><span>{ lang.translate(Text::TaskCountField) }</span>
                <input ref={count} type="number" min="1" max={TASKS_MAX.to_string()} value="5" />
            </label>
            <label class="field"><span>{ lang.translate(Text::WorkPerTask) }</span>
                <input ref={work} type="text" value="1s" pattern="[0-9.]+ ?(us|ms|s|m|h|d)?" />
            </label>
            <button class="plain boxed" data-testid="submit">{ lang.translate(Text::Submit) }</button>
        </form>
    }
}

fn read_form(class: &NodeRef, count: &NodeRef, work: &NodeRef) -> Option<Submit> {
    Some(Submit {
        class: class.cast::<HtmlSelectElement>()?.value(),
        count: count.cast::<HtmlInputElement>()?.value().parse::<u32>().ok()?.clamp(1, TASKS_MAX),
        work: work.cast::<HtmlInputElement>()?.value().parse().ok()?,
        ..Submit::default()
    })
}
