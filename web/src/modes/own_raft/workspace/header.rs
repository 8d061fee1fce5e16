//! The heading, the stages or exercises, and the buttons that run the code.

use super::draft::StageResult;
use super::{Action, Button, Workspace};
use switchyard_own_raft::{SearchState, Stage};
use switchyard_view::own_raft::{EXERCISE_COUNT, RaftAddress};
use switchyard_view::text::Text;
use yew::{Html, html};

impl Workspace {
    pub(super) fn header(&self) -> Html {
        let mut choices = Vec::new();
        let (title, choices_label) = if let RaftAddress::Exercise(open) = self.address {
            // An embedded exercise is the one that its teacher chose.
            let offered = if self.is_embedded { 0 } else { EXERCISE_COUNT };
            for number in 1..=offered {
                let button = Button::new(&format!("bug-{number}"), "raft-choice")
                    .labelled(&self.numbered(Text::OwnRaftBugNumber, number))
                    .pressed(number == open);
                choices.push(self.button(
                    button,
                    Html::from(number),
                    Some(Action::OpenExercise(number)),
                ));
            }
            (Text::OwnRaftBugTitle, Text::OwnRaftBugTitle)
        } else {
            for stage in Stage::ALL {
                choices.push(self.stage_button(stage));
            }
            (Text::OwnRaftTitle, Text::OwnRaftStages)
        };

        let test = self.numbered(Text::OwnRaftTest, self.stage.number());
        let if_possible = |action| self.can_run().then_some(action);
        html! {
            <header class="raft-head">
                <h2 id="stage" tabindex="-1">{ self.translate(title) }</h2>
                <div class="raft-choices" role="group" aria-label={self.translate(choices_label)}>{ for choices }</div>
                { self.text_button("run", "lead-do secondary", self.translate(Text::OwnRaftRun), if_possible(Action::RunFreely)) }
                { self.button(Button::new("test", "lead-do").labelled(&format!("{test} (Ctrl+Enter)")), Html::from(test), if_possible(Action::Test)) }
            </header>
        }
    }

    fn stage_button(&self, stage: Stage) -> Html {
        let is_provisional = self.searches.iter().any(|search| {
            let is_unbroken = matches!(search.walks.state(), SearchState::Provisional(None));
            search.stage == stage && is_unbroken && Some(&search.source) == self.source()
        });
        let (class, status) = match self.stage_result(stage) {
            StageResult::Untested | StageResult::PassedEarlier if is_provisional => {
                ("raft-choice earlier provisional", Text::OwnRaftPassedSoFar)
            }
            StageResult::Untested => ("raft-choice untested", Text::OwnRaftUntested),
            StageResult::Passed => ("raft-choice passed", Text::OwnRaftPassed),
            StageResult::Failed => ("raft-choice broken", Text::OwnRaftFailed),
            StageResult::PassedEarlier => ("raft-choice earlier", Text::OwnRaftPassedEarlier),
        };
        let name = format!("{} {}", stage.number(), stage.title(self.lang));
        let label = self.lang.translate_with(Text::LabelAndValue, &[&name, self.translate(status)]);
        let button = Button::new(&format!("stage-{}", stage.number()), class)
            .labelled(&label)
            .pressed(stage == self.stage);
        let action = (self.can_run() || stage == self.stage).then_some(Action::ChooseStage(stage));
        self.button(button, Html::from(name), action)
    }

    /// Returns the result of the shown code. Code from a link has only that of its last run.
    fn stage_result(&self, stage: Stage) -> StageResult {
        match &self.draft {
            Some(draft) => draft.result(stage),
            None if stage != self.stage => StageResult::Untested,
            None if matches!(self.status, super::Status::Passed(..)) => StageResult::Passed,
            None if self.playback().is_some_and(|it| it.failure().is_some()) => StageResult::Failed,
            None => StageResult::Untested,
        }
    }
}
