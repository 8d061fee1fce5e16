//! The form fields of the exercise maker.

use super::code::CodeExercise;
use super::draft::{ExerciseDraft, GoalKind, GoalRow};
use super::suggestions;
use super::{Edit, ExerciseMaker, Msg, has_earlier_form, stored_draft};
use crate::browser;
use crate::widgets::draft_input::DraftInput;
use crate::widgets::form::{checkbox, labelled_select};
use crate::widgets::icons::icon;
use switchyard_api::clock::Time;
use switchyard_api::script::Role;
use switchyard_view::numbers::format_time;
use switchyard_view::text::{Text, translate_protocol_phrase};
use switchyard_view::wording::exercise::allowed_input_label;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::{Callback, Context, Event, Html, InputEvent, MouseEvent, TargetCast, html};

/// The choices of when a goal's condition must hold: at some point, never, or at the end of the
/// run.
const GOAL_KINDS: [(GoalKind, &str, Text); 3] = [
    (GoalKind::Reach, "reach", Text::MakeReach),
    (GoalKind::Never, "never", Text::MakeNever),
    (GoalKind::End, "end", Text::MakeEnd),
];

/// Returns a callback that applies `edit` to the draft, passing on the callback's argument.
pub fn edit_callback<T: 'static>(
    cx: &Context<ExerciseMaker>,
    edit: impl Fn(&mut ExerciseDraft, T) + Clone + 'static,
) -> Callback<T> {
    cx.link().callback(move |value| {
        let edit = edit.clone();
        Msg::Edit(Edit(Box::new(move |draft| edit(draft, value))))
    })
}

/// Returns a change callback that applies `edit` to the draft, passing the text of the changed
/// field.
pub fn text_callback(
    cx: &Context<ExerciseMaker>,
    edit: impl Fn(&mut ExerciseDraft, String) + Clone + 'static,
) -> Callback<Event> {
    edit_callback(cx, edit).reform(|event: Event| field_text(&event))
}

/// The callbacks of a field for free text, which is stored as it is typed.
pub struct Typing {
    pub oninput: Callback<InputEvent>,
    pub onchange: Callback<Event>,
}

impl Typing {
    /// Creates the callbacks that apply `edit` to the draft, passing the text of the field.
    pub fn new(
        cx: &Context<ExerciseMaker>,
        edit: impl Fn(&mut ExerciseDraft, String) + Clone + 'static,
    ) -> Self {
        let onchange = text_callback(cx, edit.clone());
        let oninput = cx.link().callback(move |event: InputEvent| {
            let (edit, text) = (edit.clone(), field_text(&event));
            Msg::Type(Edit(Box::new(move |draft| edit(draft, text))))
        });
        Self { oninput, onchange }
    }
}

fn field_text(event: &Event) -> String {
    let input_value = event.target_dyn_into::<HtmlInputElement>().map(|field| field.value());
    input_value
        .or_else(|| event.target_dyn_into::<HtmlTextAreaElement>().map(|field| field.value()))
        .unwrap_or_default()
}

/// Returns an edit of the draft that applies `edit` to the goal row at `index`. The row may no
/// longer exist, for example after a second click.
fn edit_row<T>(index: usize, edit: fn(&mut GoalRow, T)) -> impl Fn(&mut ExerciseDraft, T) + Clone {
    move |draft, value| {
        if let Some(row) = draft.goal_rows_mut().get_mut(index) {
            edit(row, value);
        }
    }
}

impl ExerciseMaker {
    /// Renders the form. If `rules` (the fields of a coding exercise or a brief) are given, they
    /// replace the allowed inputs and the goals.
    pub(super) fn form(&self, cx: &Context<Self>, rules: Option<Html>) -> Html {
        let scene = cx.props();
        let draft = &self.draft;
        let button = |text: Text,
                      id: &'static str,
                      pressed: bool,
                      onclick: Option<Callback<MouseEvent>>| {
            html! { <button class="plain boxed" data-testid={id} aria-pressed={pressed.to_string()} {onclick}>{ scene.translate(text) }</button> }
        };

        // In a prediction, students guess the run's outcome. In a coding exercise, they write a
        // script for `role`, a kind of policy.
        let mode = |is_prediction: bool, role: Option<Role>, text: Text, id: &'static str| {
            let onclick = edit_callback(cx, move |draft, _| {
                draft.is_prediction = is_prediction;
                draft.brief = None;
                draft.code =
                    role.map(|role| draft.code.take().unwrap_or_else(|| CodeExercise::new(role)));
            });
            let pressed = draft.is_prediction == is_prediction
                && draft.code.is_some() == role.is_some()
                && draft.brief.is_none();
            button(text, id, pressed, Some(onclick))
        };
        let start_brief =
            draft.brief.is_none().then(|| edit_callback(cx, |draft, _| draft.start_brief()));

        let textarea = |text: Text, id: &'static str, value: &str, typing: Typing| {
            let Typing { oninput, onchange } = typing;
            html! { <label class="field"><span>{ scene.translate(text) }</span><DraftInput value={value.to_owned()}><textarea rows="2" data-testid={id} {oninput} {onchange} /></DraftInput></label> }
        };
        let task = if draft.is_prediction { Text::MakeQuestion } else { Text::MakeTask };
        let title = Typing::new(cx, |draft, text| draft.title = text);

        html! {
            <>
                <div class="verbs">
                    { mode(false, None, Text::MakeExercise, "make-exercise") }
                    { mode(true, None, Text::MakePrediction, "make-prediction") }
                    { self.roles.first().map(|role| mode(false, Some(*role), Text::MakeCode, "make-code")) }
                    if self.system.is_some() { { button(Text::MakeBrief, "make-brief", draft.brief.is_some(), start_brief) } }
                </div>
                { self.run_fields(cx) }
                if let Some(rules) = rules { { rules } } else {
                    if !draft.is_prediction { { self.broken_rule_field(cx) }{ self.allowed_input_fields(cx) } }
                    { self.goal_list(cx) }
                }
                <label class="field"><span>{ scene.translate(Text::MakeName) }</span>
                    <DraftInput value={draft.title.clone()}><input type="text" data-testid="make-title" oninput={title.oninput} onchange={title.onchange} /></DraftInput></label>
                { textarea(task, "make-task", &draft.task, Typing::new(cx, |draft, text| draft.task = text)) }
                if !draft.is_prediction { { textarea(Text::MakeHints, "make-hints", &draft.hints, Typing::new(cx, |draft, text| draft.hints = text)) } }
            </>
        }
    }

    /// Renders the fields of the exercise's run: its end, and whether to keep the scenario's
    /// scripted inputs and the teacher's manual ones.
    fn run_fields(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let draft = &self.draft;
        let run = &draft.run;
        let prediction_title = draft
            .is_prediction
            .then(|| scene.translate_with(Text::MakeAskedAt, &[&run.title, &format_time(run.now)]));
        let until = text_callback(cx, |draft, text| {
            if let Some(seconds) =
                text.parse::<f64>().ok().filter(|seconds| (0.001..=1e6).contains(seconds))
            {
                draft.run.until = Time((seconds * 1e6).round() as u64);
            }
        });

        html! {
            <fieldset>
                <legend>{ scene.translate(Text::MakeRun) }</legend>
                <div class="verbs">
                    <strong data-testid="make-run">{ prediction_title.unwrap_or_else(|| run.title.clone()) }</strong>
                    <button class="plain boxed" data-testid="make-take" onclick={cx.link().callback(|_| Msg::CaptureRun)}>{ scene.translate(Text::MakeUseCurrentRun) }</button>
                    <button class="plain boxed" data-testid="make-clear" onclick={cx.link().callback(|_| Msg::Clear)}>{ scene.translate(Text::MakeClear) }</button>
                    if has_earlier_form(&stored_draft(scene)) {
                        <button class="plain boxed" id="make-restore" data-testid="make-restore" onclick={cx.link().callback(|_| Msg::RestoreEarlier)}>{ scene.translate(Text::DraftRestore) }</button>
                    }
                </div>
                <div class="verbs">
                    <label class="tick">{ scene.translate(Text::MakeUntil) }
                        <DraftInput value={(run.until.0 as f64 / 1e6).to_string()}><input type="number" min="0" step="any" data-testid="make-until" onchange={until} /></DraftInput></label>
                    if !draft.is_prediction && !run.scenario_inputs().is_empty() {
                        { checkbox(scene, Text::MakeKeepScript, "make-script", !draft.drops_script, edit_callback(cx, |draft, keeps: bool| draft.drops_script = !keeps)) }
                    }
                    if !draft.is_prediction && !run.inputs.is_empty() {
                        { checkbox(scene, Text::MakeKeepInputs, "make-inputs", draft.keeps_inputs, edit_callback(cx, |draft, keeps| draft.keeps_inputs = keeps)) }
                    }
                </div>
            </fieldset>
        }
    }

    /// Renders the choice of a rule to break, if the run has a consensus protocol.
    fn broken_rule_field(&self, cx: &Context<Self>) -> Option<Html> {
        let scene = cx.props();
        let (_, rules) = self.draft.run.breakable_rules()?;
        let mut options = vec![(String::new(), scene.translate(Text::GameKeepRules).to_owned())];
        for rule in rules {
            let question = translate_protocol_phrase(scene.ui.lang, rule.question);
            options.push((rule.key.to_owned(), question.to_owned()));
        }

        let choose = edit_callback(cx, move |draft, index: usize| {
            draft.break_rule(index.checked_sub(1).map_or("", |index| rules[index].key));
        });
        let current = &self.draft.broken_rule;
        let select =
            labelled_select(scene, Text::GameChangeRule, "make-rule", &options, current, choose);
        let use_example = edit_callback(cx, |draft, _| draft.use_example());
        Some(html! {
            <div class="maker-rule">
                { select }
                if self.draft.chosen_rule().is_some() {
                    <p class="soft">{ scene.translate(Text::GameExampleHint) }</p>
                    <button class="plain boxed" data-testid="make-example" onclick={use_example}>{ scene.translate(Text::GameUseExample) }</button>
                }
            </div>
        })
    }

    fn allowed_input_fields(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let draft = &self.draft;
        let action = |name: &'static str| {
            let set = edit_callback(cx, move |draft, is_allowed: bool| {
                draft.allowed_inputs.retain(|entry| entry != name);
                if is_allowed {
                    draft.allowed_inputs.push(name.to_owned());
                }
            });
            Some(checkbox(
                scene,
                allowed_input_label(name)?,
                format!("may-{name}"),
                draft.allowed_inputs.iter().any(|entry| entry == name),
                set,
            ))
        };
        let on_inputs_max = text_callback(cx, |draft, text| {
            draft.inputs_max = text.parse().unwrap_or(draft.inputs_max).max(1)
        });

        html! {
            <fieldset data-testid="make-may">
                <legend>{ scene.translate(Text::MakeAllowedActions) }</legend>
                <div class="maker-actions">{ for self.offered_inputs.iter().copied().filter_map(action) }</div>
                <label class="tick">{ scene.translate(Text::MakeMaxActions) }
                    <input type="number" min="1" data-testid="make-times" value={draft.inputs_max.to_string()} onchange={on_inputs_max} /></label>
            </fieldset>
        }
    }

    /// Renders the goals. Each has a condition (`when`) and a description for students (`say`).
    fn goal_list(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let draft = &self.draft;
        let add_button = |row: &GoalRow, label: &str| {
            let id = format!("offer-{}", row.goal.when.replace(' ', "-"));
            let row = row.clone();
            let onclick = edit_callback(cx, move |draft, _| suggestions::add(draft, &row));
            html! { <button class="plain boxed" data-testid={id} {onclick}>{ label }</button> }
        };
        html! {
            <fieldset>
                <legend>{ scene.translate(if draft.is_prediction { Text::MakeChoices } else { Text::MakeGoals }) }</legend>
                <ol class="maker-lines">{ for draft.goal_rows().iter().enumerate().map(|(index, row)| self.goal_row(cx, index, row)) }</ol>
                <div class="maker-offers">
                    <span class="soft" id="make-offers" tabindex="-1">{ scene.translate(Text::MakeAdd) }</span>
                    { for self.suggested_goals.iter().map(|row| add_button(row, row.goal.description(scene.ui.lang.tag()))) }
                    { add_button(&GoalRow::default(), scene.translate(Text::MakeCustomCondition)) }
                </div>
            </fieldset>
        }
    }

    fn goal_row(&self, cx: &Context<Self>, index: usize, row: &GoalRow) -> Html {
        let scene = cx.props();
        let kinds =
            GOAL_KINDS.map(|(_, key, text)| (key.to_owned(), scene.translate(text).to_owned()));
        let kind =
            GOAL_KINDS.iter().find(|(kind, ..)| *kind == row.kind).map_or("", |(_, key, _)| key);

        let choose = edit_callback(
            cx,
            edit_row(index, |row, chosen: usize| row.kind = GOAL_KINDS[chosen].0),
        );
        let condition = Typing::new(cx, edit_row(index, |row, text| row.goal.when = text));
        let description = Typing::new(
            cx,
            edit_row(index, |row, text: String| row.goal.say = text.as_str().into()),
        );
        let remove = edit_callback(cx, move |draft, _| {
            if index < draft.goal_rows().len() {
                draft.goal_rows_mut().remove(index);
            }
            browser::focus("make-offers");
        });

        let name = scene.translate_with(Text::MakeRemove, &[&row.goal.when]);
        // A `<select>` ignores `selected` once the user has changed it, so the key recreates the
        // rows when one is added or removed.
        html! {
            <li key={format!("{index}/{}", self.draft.goal_rows().len())} data-testid="make-line">
                if !self.draft.is_prediction { { labelled_select(scene, Text::MakeWhen, "make-kind", &kinds, kind, choose) } }
                <label><span>{ scene.translate(Text::MakeCondition) }</span>
                    <input type="text" class="maker-when" spellcheck="false" autocapitalize="off" data-testid="make-when" value={row.goal.when.clone()} oninput={condition.oninput} onchange={condition.onchange} /></label>
                <label><span>{ scene.translate(Text::MakeStudentText) }</span>
                    <input type="text" value={row.goal.say.translate(scene.ui.lang.tag()).to_owned()} oninput={description.oninput} onchange={description.onchange} /></label>
                <button class="plain square" title={name.clone()} aria-label={name} onclick={remove}>{ icon("close") }</button>
            </li>
        }
    }
}
