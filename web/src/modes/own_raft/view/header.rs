//! The heading, the stages or exercises, and the buttons that run the code.

use super::{Button, View};
use crate::modes::own_raft::draft::StageResult;
use crate::modes::own_raft::searches::Standing;
use crate::modes::own_raft::{RaftRequest, Status};
use switchyard_own_raft::Stage;
use switchyard_view::own_raft::{EXERCISE_COUNT, RaftAddress};
use switchyard_view::text::Text;
use yew::{Html, html};

impl View<'_> {
    pub(super) fn header(&self) -> Html {
        let mut choices = Vec::new();
        let (title, choices_label) = if let RaftAddress::Exercise(open) = self.state.address {
            // An embedded exercise is the one that its teacher chose.
            let offered = if self.scene.ui.embed.is_some() { 0 } else { EXERCISE_COUNT };
            for number in 1..=offered {
                let button = Button::new(&format!("bug-{number}"), "raft-choice")
                    .labelled(&self.numbered(Text::OwnRaftBugNumber, number))
                    .pressed(number == open);
                let request = Some(RaftRequest::OpenExercise(number));
                choices.push(self.button(button, number.into(), request));
            }
            (Text::OwnRaftBugTitle, Text::OwnRaftBugTitle)
        } else {
            for stage in Stage::ALL {
                choices.push(self.stage_button(stage));
            }
            (Text::OwnRaftTitle, Text::OwnRaftStages)
        };

        let test = self.numbered(Text::OwnRaftTest, self.state.stage.number());
        let if_possible = |request| self.state.can_run().then_some(request);
        html! {
            <header class="raft-head">
                <h2 id="stage" tabindex="-1">{ self.translate(title) }</h2>
                <div class="raft-choices" role="group" aria-label={self.translate(choices_label)}>{ for choices }</div>
                { self.button(Button::new("run", "lead-do secondary"), self.translate(Text::OwnRaftRun).into(), if_possible(RaftRequest::RunFreely(self.state.node_count))) }
                { self.button(Button::new("test", "lead-do").labelled(&format!("{test} (Ctrl+Enter)")), Html::from(test), if_possible(RaftRequest::Test)) }
            </header>
        }
    }

    fn stage_button(&self, stage: Stage) -> Html {
        let is_provisional = self.state.searches.iter().any(|search| {
            let is_shown = Some(&search.source) == self.source.as_ref();
            search.stage == stage && search.standing == Standing::PassedSoFar && is_shown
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
            .pressed(stage == self.state.stage);
        let request = (self.state.can_run() || stage == self.state.stage)
            .then_some(RaftRequest::ChooseStage(stage));
        self.button(button, Html::from(name), request)
    }

    /// Returns the result of the shown code. Code from a link has only that of its last run.
    fn stage_result(&self, stage: Stage) -> StageResult {
        let has_failed = self.state.playback().is_some_and(|it| it.failure().is_some());
        match &self.draft {
            Some(draft) => draft.result(stage),
            None if stage != self.state.stage => StageResult::Untested,
            None if matches!(self.state.status, Status::Passed(..)) => StageResult::Passed,
            None if has_failed => StageResult::Failed,
            None => StageResult::Untested,
        }
    }
}
