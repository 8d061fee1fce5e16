//! The rows of the side panel: a label and a control that edits the scenario.

use crate::browser;
use crate::inspector::policies::{PolicyTable, control, with_param};
use crate::state::builder::BuildRequest;
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::draft::DraftInput;
use switchyard::policy::{Family, Param, Policy, Value};
use switchyard::view::PolicyView;
use switchyard_picture::builder::{Edit, Shape, System};
use switchyard_picture::text::{Text, param_name};
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, TargetCast, html};

/// What the rows of a panel share.
#[derive(Clone, Copy)]
pub(super) struct Form<'a> {
    pub(super) scene: &'a Scene,
    pub(super) system: &'a System,
}

/// The value, the name and the edit of a choice; the one without an edit is in force.
pub(super) type Choice<'a> = (&'a str, &'a str, Option<Edit>);

/// The edit for what was typed; `None` puts the field back.
type Parse = dyn Fn(&str) -> Option<Edit>;

impl Form<'_> {
    pub(super) fn emit(self) -> Callback<Edit> {
        self.scene.emit.reform(|edit| Command::Build(BuildRequest::Edit(Box::new(edit))))
    }

    pub(super) fn on<E>(self, edit: Edit) -> Callback<E> {
        self.emit().reform(move |_| edit.clone())
    }

    pub(super) fn row(self, label: Text, control: Html) -> Html {
        row(self.scene.translate(label), control)
    }

    /// A field. `hint` stands in it while it is empty, and is its name if no label is around it.
    pub(super) fn input(self, id: &str, value: String, hint: &str, edit: Box<Parse>) -> Html {
        let read = move |event: Event| edit(&event.target_dyn_into::<HtmlInputElement>()?.value());
        let onchange = filter_callback(&self.emit(), read);
        html! {
            <DraftInput key={id} {value}>
                <input type="text" data-testid={id.to_owned()} placeholder={hint.to_owned()} autocomplete="off" spellcheck="false" {onchange} />
            </DraftInput>
        }
    }

    /// The field for a path. Emptied, it sets `default`.
    pub(super) fn path_input(self, path: &str, value: String, (default, hint): (&'static str, &str)) -> Html {
        let target = path.to_owned();
        let edit = move |text: &str| Some(Edit::typed(&target, if text.trim().is_empty() { default } else { text }));
        self.input(path, value, hint, Box::new(edit))
    }

    pub(super) fn field(self, label: Text, path: &str, default: &'static str) -> Html {
        let hint = if default.is_empty() { self.scene.translate(Text::BuildNoLimit) } else { default };
        self.row(label, self.path_input(path, self.system.text(path), (default, hint)))
    }

    /// A number between buttons for 1 less and 1 more.
    pub(super) fn stepper(
        self,
        label: &str,
        id: &str,
        (value, min): (f64, f64),
        edit: impl Fn(f64) -> Edit + 'static,
    ) -> Html {
        let button = |by: f64, name: Text, sign: &'static str, key: &str| {
            let is_allowed = value + by >= min;
            html! {
                <button data-testid={format!("{id}-{key}")} aria-label={self.scene.fill(name, &[label])} aria-disabled={(!is_allowed).to_string()}
                    onclick={is_allowed.then(|| self.on(edit(value + by)))}>{ sign }</button>
            }
        };
        let less = button(-1.0, Text::BuildLess, "−", "less");
        let more = button(1.0, Text::BuildPlus, "+", "more");
        let typed = Box::new(move |text: &str| text.trim().parse().ok().filter(|it: &f64| it.is_finite()).map(&edit));
        html! {
            <div class="builder-row">
                <span aria-hidden="true">{ label }</span>
                <div class="builder-stepper">
                    { less }<label><span class="unseen">{ label }</span>{ self.input(id, value.to_string(), "", typed) }</label>{ more }
                </div>
            </div>
        }
    }

    /// A list whose choices are edits.
    pub(super) fn select(self, id: &str, choices: &[Choice]) -> Html {
        let edits: Vec<_> = choices.iter().map(|(value, _, edit)| ((*value).to_owned(), edit.clone())).collect();
        let onchange = filter_callback(&self.emit(), move |event: Event| {
            let chosen = browser::selected_value(&event)?;
            edits.iter().find(|(value, _)| *value == chosen)?.1.clone()
        });
        // The browser keeps the option that was picked, so each run and each refusal gets new ones.
        let edition = format!("{}{}", self.scene.frame.run_id, self.scene.ui.banner.is_some());
        html! {
            <select data-testid={id.to_owned()} {onchange}>
                { for choices.iter().map(|(value, name, edit)| html! {
                    <option key={format!("{edition}/{value}")} value={(*value).to_owned()} selected={edit.is_none()}>{ *name }</option>
                }) }
            </select>
        }
    }

    pub(super) fn switch(self, label: Text, id: &str, is_on: bool, toggle: Edit) -> Html {
        html! {
            <label class="builder-switch">
                <input type="checkbox" data-testid={id.to_owned()} checked={is_on} onchange={self.on(toggle)} />{ self.scene.translate(label) }
            </label>
        }
    }

    pub(super) fn button(self, label: Text, id: &'static str, edit: Edit) -> Html {
        html! { <button class="plain boxed" data-testid={id} onclick={self.on(edit)}>{ self.scene.translate(label) }</button> }
    }

    /// The choice of a distribution, and its parameters.
    pub(super) fn shape(self, label: Text, id: &str, shape: Option<Shape>) -> Html {
        let (Some(shape), lang) = (shape, self.scene.ui.lang) else { return html! {} };
        let param = |(label, path, text): (&str, String, String)| row(label, self.path_input(&path, text, ("", "")));
        html! { <>{ self.row(label, self.select(id, &shape.choices(lang))) }<>{ for shape.params(lang).into_iter().map(param) }</></> }
    }
}

fn row(label: &str, control: Html) -> Html {
    html! { <label class="builder-row"><span>{ label }</span>{ control }</label> }
}

/// The choice of a policy from its family's table, and its parameters, of which the first `shown` are not folded away.
pub(super) fn policy_rows<F: Family>(
    form: Form,
    (label, id): (Text, &str),
    policy: &Policy<F>,
    shown: usize,
    set: fn(Policy<F>) -> Edit,
) -> Html {
    let lang = form.scene.ui.lang;
    let view = PolicyView::of(policy);
    let Some(table) = PolicyTable::of::<F>(lang, view.key) else { return html! {} };
    let choice = |&(key, name): &(&'static str, &'static str)| {
        (key, name, Policy::new(key).filter(|_| key != view.key).map(set))
    };
    let param = |(param, (_, value)): (&'static Param, &(&str, Value))| {
        let current = view.clone();
        let emit = filter_callback(&form.emit(), move |value| with_param(&current, param.key, value).map(set));
        row(&param_name(lang, view.key, param), control(id, param, value.clone(), &emit))
    };
    let mut params: Vec<_> = table.params.iter().zip(&view.params).map(param).collect();
    let folded = params.split_off(shown.min(params.len()));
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
