//! The rows of the side panel of the builder, the editor for a multi-tier system. Each has a label
//! and a control that edits the scenario.

use crate::browser;
use crate::inspector::policies::{PolicyTable, param_control, with_param};
use crate::state::builder::BuildRequest;
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::draft_input::DraftInput;
use switchyard::policy::{Family, Param, Policy, Value};
use switchyard::view::PolicyView;
use switchyard_picture::builder::{DistributionForm, Edit, TieredSystem};
use switchyard_picture::text::{Text, param_name};
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, TargetCast, html};

/// The shared context for rendering a panel's rows.
#[derive(Clone, Copy)]
pub(super) struct Form<'a> {
    /// The page's state, and the callback (`emit`) that receives commands.
    pub(super) scene: &'a Scene,
    pub(super) system: &'a TieredSystem,
}

/// An option of a `<select>`: its value, its label and the edit that it makes. The current option
/// has no edit.
pub(super) type SelectOption<'a> = (&'a str, &'a str, Option<Edit>);

/// A function that converts typed text to an edit. Returning `None` reverts the field.
type Parse = dyn Fn(&str) -> Option<Edit>;

impl Form<'_> {
    pub(super) fn edit_callback(self) -> Callback<Edit> {
        self.scene.emit.reform(|edit| Command::Build(BuildRequest::Edit(Box::new(edit))))
    }

    pub(super) fn apply_on_event<E>(self, edit: Edit) -> Callback<E> {
        self.edit_callback().reform(move |_| edit.clone())
    }

    pub(super) fn row(self, label: Text, control: Html) -> Html {
        row(self.scene.translate(label), control)
    }

    /// Renders a text field. `hint` is its placeholder, and also its accessible name if it has no
    /// label.
    pub(super) fn input(self, id: &str, value: String, hint: &str, edit: Box<Parse>) -> Html {
        let read = move |event: Event| edit(&event.target_dyn_into::<HtmlInputElement>()?.value());
        let onchange = filter_callback(&self.edit_callback(), read);
        html! {
            <DraftInput key={id} {value}>
                <input type="text" data-testid={id.to_owned()} placeholder={hint.to_owned()} autocomplete="off" spellcheck="false" {onchange} />
            </DraftInput>
        }
    }

    /// Renders a text field for the scenario value at `path`. Clearing the field sets the value to
    /// `default`.
    pub(super) fn path_input(
        self,
        path: &str,
        value: String,
        (default, hint): (&'static str, &str),
    ) -> Html {
        let target = path.to_owned();
        let edit = move |text: &str| {
            Some(Edit::set_from_text(&target, if text.trim().is_empty() { default } else { text }))
        };
        self.input(path, value, hint, Box::new(edit))
    }

    pub(super) fn field(self, label: Text, path: &str, default: &'static str) -> Html {
        let hint =
            if default.is_empty() { self.scene.translate(Text::BuildNoLimit) } else { default };
        self.row(label, self.path_input(path, self.system.text_at(path), (default, hint)))
    }

    /// Renders a number field between a decrement and an increment button.
    pub(super) fn stepper(
        self,
        label: &str,
        id: &str,
        (value, min): (f64, f64),
        edit: impl Fn(f64) -> Edit + 'static,
    ) -> Html {
        let button = |delta: f64, name: Text, sign: &'static str, key: &str| {
            let is_allowed = value + delta >= min;
            html! {
                <button data-testid={format!("{id}-{key}")} aria-label={self.scene.translate_with(name, &[label])} aria-disabled={(!is_allowed).to_string()}
                    onclick={is_allowed.then(|| self.apply_on_event(edit(value + delta)))}>{ sign }</button>
            }
        };
        let decrement = button(-1.0, Text::BuildDecrement, "−", "less");
        let increment = button(1.0, Text::BuildIncrement, "+", "more");
        let parse = Box::new(move |text: &str| {
            text.trim().parse().ok().filter(|number: &f64| number.is_finite()).map(&edit)
        });
        html! {
            <div class="builder-row">
                <span aria-hidden="true">{ label }</span>
                <div class="builder-stepper">
                    { decrement }<label><span class="unseen">{ label }</span>{ self.input(id, value.to_string(), "", parse) }</label>{ increment }
                </div>
            </div>
        }
    }

    /// Renders a `<select>` that applies the edit of the chosen option.
    pub(super) fn select(self, id: &str, choices: &[SelectOption]) -> Html {
        let edits: Vec<_> =
            choices.iter().map(|(value, _, edit)| ((*value).to_owned(), edit.clone())).collect();
        let onchange = filter_callback(&self.edit_callback(), move |event: Event| {
            let chosen = browser::selected_value(&event)?;
            edits.iter().find(|(value, _)| *value == chosen)?.1.clone()
        });
        // The browser remembers the picked option, so new keys recreate the options after each
        // rerun and each rejected edit, which shows an error banner.
        let key_prefix = format!("{}{}", self.scene.frame.run_id, self.scene.ui.banner.is_some());
        html! {
            <select data-testid={id.to_owned()} {onchange}>
                { for choices.iter().map(|(value, name, edit)| html! {
                    <option key={format!("{key_prefix}/{value}")} value={(*value).to_owned()} selected={edit.is_none()}>{ *name }</option>
                }) }
            </select>
        }
    }

    pub(super) fn switch(self, label: Text, id: &str, is_on: bool, toggle: Edit) -> Html {
        html! {
            <label class="builder-switch">
                <input type="checkbox" data-testid={id.to_owned()} checked={is_on} onchange={self.apply_on_event(toggle)} />{ self.scene.translate(label) }
            </label>
        }
    }

    pub(super) fn button(self, label: Text, id: &'static str, edit: Edit) -> Html {
        html! { <button class="plain boxed" data-testid={id} onclick={self.apply_on_event(edit)}>{ self.scene.translate(label) }</button> }
    }

    /// Renders the selector for a probability distribution, and its parameters.
    pub(super) fn distribution_rows(
        self,
        label: Text,
        id: &str,
        distribution: Option<DistributionForm>,
    ) -> Html {
        let (Some(distribution), lang) = (distribution, self.scene.ui.lang) else {
            return html! {};
        };
        let param = |(label, path, text): (&str, String, String)| {
            row(label, self.path_input(&path, text, ("", "")))
        };
        html! { <>{ self.row(label, self.select(id, &distribution.choices(lang))) }<>{ for distribution.params(lang).into_iter().map(param) }</></> }
    }
}

fn row(label: &str, control: Html) -> Html {
    html! { <label class="builder-row"><span>{ label }</span>{ control }</label> }
}

/// Renders the selector for a policy of the family `F` (such as queue disciplines), and its
/// parameters. All but the first `visible_count` parameters are collapsed.
pub(super) fn policy_rows<F: Family>(
    form: Form,
    (label, id): (Text, &str),
    policy: &Policy<F>,
    visible_count: usize,
    set: fn(Policy<F>) -> Edit,
) -> Html {
    let lang = form.scene.ui.lang;
    let view = PolicyView::from_policy(policy);
    let Some(table) = PolicyTable::for_family::<F>(lang, view.key) else { return html! {} };
    let choice = |&(key, name): &(&'static str, &'static str)| {
        (key, name, Policy::new(key).filter(|_| key != view.key).map(set))
    };
    let param = |(param, (_, value)): (&'static Param, &(&str, Value))| {
        let current = view.clone();
        let emit = filter_callback(&form.edit_callback(), move |value| {
            with_param(&current, param.key, value).map(set)
        });
        row(&param_name(lang, view.key, param), param_control(id, param, value.clone(), &emit))
    };
    let mut params: Vec<_> = table.params.iter().zip(&view.params).map(param).collect();
    let folded = params.split_off(visible_count.min(params.len()));
    html! {
        <>
            { form.row(label, form.select(id, &table.choices.iter().map(choice).collect::<Vec<_>>())) }
            <>{ for params }</>
            if !folded.is_empty() {
                <details class="builder-more"><summary>{ lang.translate(Text::Parameters) }</summary><div class="builder-form">{ for folded }</div></details>
            }
        </>
    }
}
