//! The stored form of an unfinished recording. A story's file would refuse it, as for a step without
//! a sentence, and lacks the times of the steps.

use super::Recording;
use crate::pictures::Parts;
use crate::story::file::{STEPS_MAX, Story, StoryStep};
use serde::{Deserialize, Serialize};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::exercise::LocalisedText;
use switchyard_api::predicate::{EventCategory, Predicate};
use switchyard_api::scenario::{Scenario, Step, from_text};

/// The fields of a [`Recording`].
#[derive(Serialize, Deserialize)]
struct StoredRecording {
    title: LocalisedText,
    /// The scenario as YAML.
    scenario: String,
    exact: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    plain: bool,
    steps: Vec<StoredStep>,
    /// The name of each trigger's category, and its delay.
    triggers: Vec<(Option<String>, Duration)>,
    inputs: Vec<Step>,
}

/// The fields of a [`StoryStep`], and its time in the run.
#[derive(Serialize, Deserialize)]
struct StoredStep {
    at: Time,
    inputs: Vec<Step>,
    when: Option<String>,
    after: Duration,
    /// The names of the parts that are drawn.
    show: Vec<String>,
    point: String,
    say: LocalisedText,
    ask: Option<Step>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    button: Option<LocalisedText>,
}

impl Recording {
    /// Returns the recording as JSON, however incomplete it is.
    pub fn to_draft(&self) -> String {
        let mut triggers = Vec::new();
        for (category, after) in &self.triggers {
            triggers.push((category.map(|category| category.name().to_owned()), *after));
        }

        let stored = StoredRecording {
            title: self.story.title.clone(),
            scenario: self.story.scenario.to_yaml(),
            exact: self.story.is_exact,
            plain: self.story.is_plain,
            steps: self.story.steps.iter().zip(&self.times).map(StoredStep::new).collect(),
            triggers,
            inputs: self.inputs.clone(),
        };
        serde_json::to_string(&stored).expect("a recording has text keys")
    }

    /// Reads the result of [`Self::to_draft`]. Returns `None` for any other text.
    pub fn from_draft(text: &str) -> Option<Self> {
        let stored: StoredRecording = from_text(text).ok()?;
        let times = stored.steps.iter().take(STEPS_MAX).map(|step| step.at).collect();
        let steps = stored.steps.into_iter().take(STEPS_MAX).map(StoredStep::into_step).collect();

        let mut triggers = Vec::new();
        for (name, after) in stored.triggers {
            let is_named = |category: &EventCategory| Some(category.name()) == name.as_deref();
            triggers.push((EventCategory::LANDMARKS.into_iter().find(is_named), after));
        }

        let scenario = Scenario::parse(&stored.scenario).ok()?;
        let source = Story {
            title: stored.title,
            scenario,
            is_exact: stored.exact,
            is_plain: stored.plain,
            steps,
        };
        Some(Self { story: source, triggers, times, inputs: stored.inputs })
    }
}

impl StoredStep {
    fn new((step, &at): (&StoryStep, &Time)) -> Self {
        let shown = Parts::NAMED.iter().filter(|(part, ..)| step.shown.contains(*part));
        Self {
            at,
            inputs: step.inputs.clone(),
            when: step.when.as_ref().map(|condition| condition.text().to_owned()),
            after: step.after,
            show: shown.map(|(_, name, _)| (*name).to_owned()).collect(),
            point: step.point.clone(),
            say: step.say.clone(),
            ask: step.ask.clone().map(|input| Step { at: Time::ZERO, input }),
            button: step.button.clone(),
        }
    }

    fn into_step(self) -> StoryStep {
        let parts = self.show.iter().filter_map(|name| Parts::from_name(name));
        StoryStep {
            inputs: self.inputs,
            when: self.when.and_then(|text| Predicate::parse(&text).ok()),
            after: self.after,
            shown: parts.fold(Parts::NONE, Parts::with),
            point: self.point,
            say: self.say,
            ask: self.ask.map(|step| step.input),
            button: self.button,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use crate::text::Lang;
    use switchyard_api::builtin;
    use switchyard_api::scenario::Input;

    #[test]
    fn a_recording_without_a_title_and_a_sentence_is_read_back_whole() {
        let mut player = Player::new(builtin::scenario("raft-sandbox").unwrap()).unwrap();
        let mut recording = Recording::new(&player.session().borrow(), "");
        for (seconds, node) in [(4, "n1"), (9, "n2")] {
            player.apply_input(Input::Crash(node.to_owned())).unwrap();
            player.seek(Time(seconds * 1_000_000));
            recording.add_step(&player.session().borrow());
        }
        recording.reword(Some(0), Lang::En, "<b>\"任期\": 2</b> ");
        recording.show_part(Parts::LOGS, false);

        assert_eq!(recording.story.steps.len(), 2);
        assert_eq!(Recording::from_draft(&recording.to_draft()), Some(recording));
        assert_eq!(Recording::from_draft("{}"), None);
    }
}
