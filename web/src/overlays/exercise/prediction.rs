//! The sidebar of a prediction question. The student picks a choice, and the run plays until the
//! answer is revealed.

use crate::state::{Command, Scene};
use switchyard_api::clock::Time;
use switchyard_view::numbers::format_time;
use switchyard_view::text::Text;
use yew::{Component, Context, Html, classes, html};

/// The question, its choices, and the answer once the run has shown it.
pub struct Prediction {
    /// The index of the correct choice, and the time at which it comes true.
    answer: Option<(usize, Time)>,
    /// Whether the run has reached the time of the answer. Rewinding does not reset the flag.
    is_revealed: bool,
}

impl Component for Prediction {
    type Message = ();
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        let answer = cx
            .props()
            .ui
            .exercise
            .as_ref()
            .and_then(|exercise| exercise.assignment.correct_choice());
        Self { answer, is_revealed: false }
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        let scene = cx.props();
        if scene.frame.run_id != old.frame.run_id {
            *self = Self::create(cx);
        }
        if let Some((_, at)) =
            self.answer.filter(|(_, at)| !self.is_revealed && *at <= scene.frame.view.now)
            && scene.frame.session().inputs().is_empty()
        {
            self.is_revealed = true;
            if scene.frame.playing {
                scene.send(Command::Play(false));
                scene.send(Command::Seek(at));
            }
        }
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let (Some(exercise), Some((correct, at))) = (&scene.ui.exercise, self.answer) else {
            return html! {};
        };

        let file = exercise.assignment.file();
        let language_tag = scene.ui.lang.tag();
        let is_open = exercise.guess.is_none() && !self.is_revealed;
        let choices = file.choices.iter().enumerate().map(|(index, choice)| {
            let is_chosen = exercise.guess == Some(index);
            let is_closed = !is_chosen && !is_open;
            let onclick = is_open.then(|| scene.command_callback(Command::Guess(index)));
            html! {
                <button class={classes!("plain", if is_chosen { "main" } else { "boxed" })} data-testid={format!("guess-{index}")}
                    aria-pressed={is_chosen.to_string()} aria-disabled={is_closed.to_string()} {onclick}>{ choice.description(language_tag) }</button>
            }
        });

        let verdict = exercise.guess.map(|guess| {
            scene.translate(if guess == correct {
                Text::PredictionRight
            } else {
                Text::PredictionWrong
            })
        });
        let answer = file.choices.get(correct).map(|choice| {
            scene.translate_with(
                Text::PredictionAnswer,
                &[&format_time(at), choice.description(language_tag)],
            )
        });

        html! {
            <section class="task" data-testid="prediction" aria-label={scene.translate(Text::PredictionTitle)}>
                <header>
                    <h2>{ scene.translate(Text::PredictionTitle) }</h2>
                    <button class="plain" data-testid="task-again" onclick={scene.command_callback(Command::Reset)}>{ scene.translate(Text::ExerciseRestart) }</button>
                </header>
                <p>{ file.task.translate(language_tag) }</p>
                <div class="deeds">
                    <div class="verbs">{ for choices }</div>
                    <div role="status">
                        if self.is_revealed {
                            <p data-testid="guess-answer"><strong>{ verdict.unwrap_or_default() }</strong>{ " " }{ answer.unwrap_or_default() }</p>
                        } else if !exercise.inputs.is_empty() {
                            <p class="bad">{ scene.translate(Text::PredictionRunWasChanged) }</p>
                        }
                    </div>
                    if exercise.guess.is_some() && !self.is_revealed {
                        <button class="plain boxed" data-testid="guess-skip" onclick={scene.command_callback(Command::Seek(at))}>{ scene.translate(Text::PredictionSkip) }</button>
                    }
                </div>
            </section>
        }
    }
}
