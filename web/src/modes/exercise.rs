//! An exercise beside its figure: the task, what may be done, the goals as far as the run has come, and the code at last.
//!
//! What is done is graded when it is done, to the end of the run (`Exercise::grade`), and each goal is ticked when the
//! moment at which it is reached has come. The completion code comes with the last tick.

mod allowed_inputs;
mod prediction;

use crate::state::exercise::{ActiveExercise, GoalStatus};
use crate::state::{Command, Scene};
use crate::widgets::draft::DraftInput;
use crate::{address, browser};
use prediction::Prediction;
use switchyard::exercise::{Goal, RuleViolation, Words};
use switchyard::expect;
use switchyard::predicate::Predicate;
use switchyard_picture::numbers::{format_seconds, format_time, format_trimmed};
use switchyard_picture::text::Text;
use switchyard_picture::wording::exercise::label;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::{Event, Html, TargetCast as _, classes, html};

/// The exercise beside the figure.
pub fn sidebar(scene: &Scene, task: &ActiveExercise) -> Html {
    let file = task.assignment.file();
    let exercise = task.assignment.exercise();
    if !file.choices.is_empty() {
        return html! { <Prediction ..scene.clone() /> };
    }
    let tag = scene.ui.lang.tag();
    let frame = &scene.frame;
    let goals = task.goals(frame.view.now, frame.at_end());
    let predicates = exercise.reach.iter().chain(&exercise.never).chain(&exercise.end);
    let foul = match &task.outcome {
        Some(Err(RuleViolation::TooMany(most))) => Some(scene.fill(Text::TaskTooMany, &[&most.to_string()])),
        Some(Err(RuleViolation::MayNot(name))) => {
            Some(scene.fill(Text::TaskMayNot, &[label(name).map_or(name, |text| scene.translate(text))]))
        }
        Some(Err(RuleViolation::Wrong(problem))) => Some(problem.to_string()),
        _ => None,
    };
    html! {
        <section class="task" data-testid="exercise" aria-label={scene.translate(Text::TaskTitle)}>
            <header>
                <h2>{ scene.translate(Text::TaskTitle) }</h2>
                { hints(scene, &file.hints) }
                <button class="plain" data-testid="task-again" onclick={scene.on(Command::Reset)}>{ scene.translate(Text::TaskAgain) }</button>
            </header>
            <div class="say">
                <p>{ file.task.say(tag) }</p>
                { student(scene, task) }
                if let Some(code) = task.earlier_code().filter(|_| task.inputs.is_empty()) { { solved_notice(scene, Text::SolvedEarlier, &code) } }
            </div>
            <ol class="goals">
                { for goals.iter().zip(file.goals()).zip(predicates).map(|((mark, words), predicate)| goal(scene, *mark, words, predicate)) }
            </ol>
            if let Some(code) = task.code() {
                { solved_notice(scene, Text::Solved, code) }
            } else {
                if let Some(foul) = foul { <p class="bad" role="status" data-testid="task-foul">{ foul }</p> }
                { allowed_inputs::input_controls(scene, task) }
            }
        </section>
    }
}

/// The first hint, folded, with the next inside it.
pub fn hints(scene: &Scene, all: &[Words]) -> Html {
    all.iter().enumerate().rev().fold(html! {}, |next, (index, hint)| {
        let label = scene.translate(if index == 0 { Text::TaskHint } else { Text::TaskNextHint });
        html! { <details class="hints"><summary>{ label }</summary><div><p>{ hint.say(scene.ui.lang.tag()) }</p>{ next }</div></details> }
    })
}

/// The present value of the metric that a goal compares, if it is one comparison with a number.
fn present_value(scene: &Scene, goal: &Predicate) -> Option<String> {
    // A bound of 0 or 1 asks whether something happens, which the mark tells.
    let (metric, _) = goal.metric_and_bound().filter(|(_, bound)| ![0.0, 1.0].contains(bound))?;
    let value = expect::measured(&scene.frame.view, scene.frame.session().world(), metric)?;
    let is_time = expect::unit(metric) == Some(expect::Unit::Seconds);
    value.is_finite().then(|| if is_time { format_seconds(value) } else { format_trimmed(value, 2) })
}

fn goal(scene: &Scene, mark: GoalStatus, goal: &Goal, predicate: &Predicate) -> Html {
    let (class, said) = match mark {
        GoalStatus::Open => ("open", Text::GoalOpen),
        GoalStatus::Reached(_) => ("reached", Text::GoalReached),
        GoalStatus::Missed => ("missed", Text::GoalMissed),
    };
    let at = match mark {
        GoalStatus::Reached(Some(at)) => Some(format_time(at)),
        _ => present_value(scene, predicate).map(|value| scene.fill(Text::GoalValue, &[&value])),
    };
    html! {
        <li class={classes!(class)} data-testid="goal" data-mark={class}>
            <span class="unseen">{ scene.translate(said) }{ ": " }</span>{ goal.said(scene.ui.lang.tag()) }
            if let Some(at) = at { <small>{ at }</small> }
        </li>
    }
}

/// The student's id: as a field where the address asks for one.
fn student(scene: &Scene, task: &ActiveExercise) -> Html {
    let id = task.assignment.student().unwrap_or_default().to_owned();
    if !address::asks_for_student() {
        return html! { if !id.is_empty() { <small data-testid="student">{ scene.fill(Text::TaskFor, &[&id]) }</small> } };
    }
    let onchange = scene
        .emit
        .reform(|event: Event| Command::SetStudent(event.target_unchecked_into::<HtmlInputElement>().value()));
    html! {
        <label class="field">
            <span>{ scene.translate(Text::TaskStudent) }</span>
            <DraftInput value={id}><input type="text" maxlength="100" spellcheck="false" autocapitalize="off" data-testid="student" {onchange} /></DraftInput>
        </label>
    }
}

fn solved_notice(scene: &Scene, heading: Text, code: &str) -> Html {
    let emit = scene.emit.clone();
    let lang = scene.ui.lang;
    let text = code.to_owned();
    let copy = move |_| {
        let emit = emit.clone();
        let is_copied = browser::copy(&text);
        spawn_local(async move {
            let is_copied = is_copied.await || browser::select_and_copy(".solved code").is_some();
            emit.emit(Command::ShowNote(lang.translate(if is_copied {
                Text::QuoteCopied
            } else {
                Text::TaskNotCopied
            })));
        });
    };
    html! {
        <div class="solved" role="status">
            <p><strong>{ scene.translate(heading) }</strong></p>
            <code data-testid={if heading == Text::Solved { "code" } else { "earlier-code" }}>{ code }</code>
            <button class="plain boxed" data-testid="copy-code" onclick={copy}>{ scene.translate(Text::TaskCopy) }</button>
        </div>
    }
}
