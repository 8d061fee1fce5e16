//! The tests of a code exercise, in which the student writes a policy as a script. Shows each
//! test's measured value against its bound, and the hints.
//!
//! Tests run on request, not at every pause in typing: each runs all seeds to their end.

use crate::browser;
use crate::modes::script::state::{EditorState, ScriptRequest};
use crate::state::exercise::ActiveExercise;
use crate::state::{Command, Scene};
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use switchyard_api::exercise::{GradingState, Judge, Test, TestVerdict};
use switchyard_api::script::Script;
use switchyard_view::budget::SLICE_STEPS;
use switchyard_view::script::comparison_text::describe_test_result;
use switchyard_view::text::Text;
use wasm_bindgen_futures::spawn_local;
use yew::{Component, Context, Html, Properties, html};

/// Time for which the tests wait for the editor to submit its latest text, in milliseconds.
const SETTLING_MS: u32 = 100;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub scene: Scene,
    pub exercise: Rc<ActiveExercise>,
    pub editor: EditorState,
    /// The script to test, or `None` while the editor's source is not the running script.
    pub script: Option<Script>,
}

pub enum Msg {
    /// Starts the tests.
    RunTests,
    /// Continues the tests for another slice of steps.
    ContinueTests,
}

#[derive(Default)]
pub struct Tests {
    /// The test results for the running script. Empty until the tests have run.
    results: Vec<TestVerdict>,
    /// The grader and its progress, while the tests run.
    running: Option<(Judge, GradingState)>,
    timer: Option<Timeout>,
}

impl Component for Tests {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        let Props { scene, exercise, script, .. } = cx.props();
        let link = cx.link().clone();
        if matches!(msg, Msg::RunTests) {
            // Moving the focus out of the editor submits its latest text.
            browser::focus("run-tests");
            self.timer =
                Some(Timeout::new(SETTLING_MS, move || link.send_message(Msg::ContinueTests)));
            return true;
        }
        let Some((code_rules, script)) = exercise.assignment.coding().zip(script.as_ref()) else {
            return self.timer.take().is_some();
        };
        self.timer = Some(Timeout::new(0, move || link.send_message(Msg::ContinueTests)));
        // With an empty list of seeds, the judge uses those of the exercise.
        let (judge, grading) = self.running.get_or_insert_with(|| {
            (Judge::new(code_rules, &[]), GradingState::new(script.clone()))
        });
        let Some(verdicts) = judge.advance(grading, SLICE_STEPS) else { return false };
        *self = Self { results: verdicts, ..Self::default() };
        if self.is_solved() {
            scene.send(Command::to_mode(ScriptRequest::Solved));
        }
        true
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Props) -> bool {
        let is_new = cx.props().script != old.script || cx.props().exercise != old.exercise;
        if is_new {
            self.results.clear();
            self.running = None;
        }
        is_new || cx.props().scene.ui.lang != old.scene.ui.lang
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let Props { scene, exercise, script, .. } = cx.props();
        let file = exercise.assignment.file();
        let title =
            match exercise.assignment.coding().map_or(0, |code_rules| code_rules.seeds().len()) {
                1 => scene.translate(Text::CodeTestsSingleSeed).to_owned(),
                seeds => scene.translate_with(Text::CodeTests, &[&seeds.to_string()]),
            };
        // Blurring the editor on mouse-down would clear the results and move the button away before
        // the click completes.
        let onmousedown = |event: yew::MouseEvent| event.prevent_default();
        let label = if self.timer.is_some() { Text::CodeRunning } else { Text::CodeRun };
        html! {
            <section class="desk-result code-tests" data-testid="exercise" aria-label={scene.translate(Text::ExerciseTitle)}>
                <header>
                    <h3>{ title }</h3>
                    <button class="plain main" id="run-tests" data-testid="run-tests" {onmousedown} aria-disabled={script.is_none().to_string()}
                        onclick={cx.link().callback(|_| Msg::RunTests)}>{ scene.translate(label) }</button>
                </header>
                <ol class="goals">{ for file.tests.iter().enumerate().map(|(index, test)| test_row(scene, test, self.results.get(index))) }</ol>
                <div role="status" data-testid="tests-result">{ script.as_ref().map(|script| self.result(cx.props(), script)) }</div>
                { crate::overlays::exercise::nested_hints(scene, &file.hints) }
            </section>
        }
    }
}

impl Tests {
    fn is_solved(&self) -> bool {
        !self.results.is_empty() && self.results.iter().all(|verdict| verdict.passed)
    }

    fn result(&self, Props { scene, editor, .. }: &Props, script: &Script) -> Html {
        if !self.is_solved() {
            let [passed, total] =
                [self.results.iter().filter(|result| result.passed).count(), self.results.len()]
                    .map(|count| count.to_string());
            return html! { if !self.results.is_empty() { <p>{ scene.translate_with(Text::CodePassed, &[&passed, &total]) }</p> } };
        }
        let emit = scene.emit.clone();
        let source = script.source().to_owned();
        let lang = scene.ui.lang;
        let copy = move |_| {
            let is_copied = browser::copy_to_clipboard(&source);
            let emit = emit.clone();
            spawn_local(async move {
                emit.emit(Command::ShowToast(lang.translate(if is_copied.await {
                    Text::EmbedDialogCopied
                } else {
                    Text::EmbedDialogNotCopied
                })));
            });
        };
        html! {
            <div class="solved">
                <p><strong>{ scene.translate(Text::CodeSolved) }</strong></p>
                <button class="plain boxed" data-testid="copy-script" onclick={copy}>{ scene.translate(Text::CodeCopy) }</button>
                { super::download_button(scene, editor) }
            </div>
        }
    }
}

fn test_row(scene: &Scene, test: &Test, verdict: Option<&TestVerdict>) -> Html {
    let (class, status_label) = match verdict.map(|verdict| verdict.passed) {
        None => ("open", Text::GoalPending),
        Some(true) => ("reached", Text::GoalReached),
        Some(false) => ("missed", Text::GoalMissed),
    };
    let description = test.description(scene.ui.lang.tag());
    html! {
        <li {class} data-testid="goal" data-mark={class}>
            <span class="unseen">{ scene.translate(status_label) }{ ": " }</span>{ description }
            if let Some(verdict) = verdict {
                { " " }<span class="soft">{ describe_test_result(scene.ui.lang, verdict) }</span>
                if !verdict.passed {
                    { " " }<button class="link" data-testid="show-seed" onclick={scene.command_callback(Command::to_mode(ScriptRequest::ShowSeed(verdict.seed)))}>
                        { scene.translate_with(Text::CodeShowSeed, &[&verdict.seed.to_string()]) }</button>
                }
            }
        </li>
    }
}

/// Renders the button that restores the exercise's starter code.
pub fn start_over_button(scene: &Scene) -> Html {
    let Some(code_rules) =
        scene.ui.exercise.as_ref().and_then(|exercise| exercise.assignment.coding())
    else {
        return html! {};
    };
    let onclick = scene.command_callback(Command::to_mode(ScriptRequest::Replace(
        code_rules.starter_script().source().into(),
    )));
    html! { <button class="plain" data-testid="task-again" {onclick}>{ scene.translate(Text::ExerciseRestart) }</button> }
}
