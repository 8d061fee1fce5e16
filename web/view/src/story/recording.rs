//! Recording a story by annotating a run: each step gets the inputs since the previous one, and a
//! condition that leads to exactly the point at which the teacher paused.

mod draft;

use super::file::{STEPS_MAX, Story, StoryStep};
use super::reading::{Limits, Reading};
use crate::pictures::Parts;
use crate::player::Player;
use crate::text::{Lang, Text};
use serde_json::Value;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::exercise::LocalisedText;
use switchyard_api::link::RunLink;
use switchyard_api::predicate::{EventCategory, Predicate};
use switchyard_api::scenario::Step;
use switchyard_api::session::{BranchTree, Session};

/// A way to reach a step: the first event of a category, if any, and the time after it.
pub type Trigger = (Option<EventCategory>, Duration);

/// A story that is being recorded.
#[derive(Clone, Debug, PartialEq)]
pub struct Recording {
    /// The story so far. Only this module changes its list of steps.
    pub story: Story,
    /// The ways to reach the newest step, the proposed one first.
    pub triggers: Vec<Trigger>,
    /// The time of each step.
    times: Vec<Time>,
    /// The run's inputs up to the newest step.
    inputs: Vec<Step>,
}

impl Recording {
    /// Starts a story without steps about the run in `session`.
    pub fn new(session: &Session, title: &str) -> Self {
        let scenario = session.scenario().clone();
        Self {
            story: Story {
                title: title.into(),
                scenario,
                is_exact: true,
                is_plain: false,
                steps: Vec::new(),
            },
            triggers: Vec::new(),
            times: Vec::new(),
            inputs: Vec::new(),
        }
    }

    /// Continues the story `source`, as far as it can be played. Returns the player at its last
    /// step.
    ///
    /// # Errors
    /// Returns an error if the story cannot be opened.
    pub fn resume(source: &Story, limits: Limits) -> Result<(Self, Player), String> {
        let mut source = source.clone();
        let (mut replay, mut player) = Reading::open(source.clone(), "", limits)?;
        replay.skip_to(STEPS_MAX, &mut player, limits);

        source.steps.truncate(replay.position());
        let inputs = player.session().borrow().inputs().to_vec();
        let times = replay.times().collect();
        let mut recording = Self { story: source, triggers: Vec::new(), times, inputs };
        recording.withdraw_last_ask();
        Ok((recording, player))
    }

    /// Returns a player that is paused at the newest step, in the run that leads there.
    ///
    /// # Errors
    /// Returns an error if the scenario or an input is invalid.
    pub fn player(&self) -> Result<Player, String> {
        let mut run_link = RunLink::from_scenario(self.story.scenario.clone());
        run_link.tree = BranchTree::single_branch(self.inputs.clone());
        run_link.at = self.last_time().unwrap_or_default();
        let mut player = Player::open(run_link)?;
        player.set_playing(false);
        // A longer run than a story can have arrives gradually.
        let _ = player.finish_seek();
        Ok(player)
    }

    /// Returns the link to the story.
    ///
    /// # Errors
    /// Returns an error with the reason if the story could not be opened yet.
    pub fn link(&self, lang: Lang) -> Result<String, String> {
        let is_blank = |text: &LocalisedText| text.translate(lang.tag()).trim().is_empty();
        let Story { title, steps, .. } = &self.story;
        if is_blank(title) || steps.is_empty() || steps.iter().any(|step| is_blank(&step.say)) {
            return Err(lang.translate(Text::RecorderIncomplete).to_owned());
        }
        let file = self.story.to_yaml();
        Story::parse(&file).map(|_| Story::link_to(&file))
    }

    /// Returns the parts that the newest step hides if it is at `now`, and otherwise none.
    pub fn hidden_at(&self, now: Time) -> Parts {
        match self.story.steps.last() {
            Some(step) if self.last_time() == Some(now) => Parts::ALL.without(step.shown),
            _ => Parts::NONE,
        }
    }

    /// Sets the sentence of the step at `index`, or the title. A translation is kept.
    pub fn reword(&mut self, index: Option<usize>, lang: Lang, words: &str) {
        let text = match index.and_then(|index| self.story.steps.get_mut(index)) {
            Some(step) => &mut step.say,
            None => &mut self.story.title,
        };
        let mut stored = Value::from(text.clone());
        match stored.get_mut(lang.code()) {
            Some(translation) => *translation = words.into(),
            None => stored = words.into(),
        }
        *text = LocalisedText::try_from(stored).unwrap_or_default();
    }

    fn last_time(&self) -> Option<Time> {
        self.times.last().copied()
    }

    /// Returns the reason why no step can be added at the present of `session`, if there is one.
    pub fn obstacle(&self, session: &Session) -> Option<Text> {
        let start = self.last_time().unwrap_or_default();
        let earlier = session.inputs().iter().take_while(|step| step.at <= start);
        let is_other_run = !self.times.is_empty() && *session.scenario() != self.story.scenario;
        if self.times.len() == STEPS_MAX {
            Some(Text::RecorderFull)
        } else if is_other_run || !earlier.eq(&self.inputs) {
            Some(Text::RecorderOtherBranch)
        } else if session.now() < start {
            Some(Text::RecorderTooEarly)
        } else {
            None
        }
    }

    /// Adds a step without a sentence at the present of `session`, unless there is an
    /// [obstacle](Self::obstacle).
    pub fn add_step(&mut self, session: &Session) {
        if self.obstacle(session).is_some() {
            return;
        }
        self.story.scenario.clone_from(session.scenario());
        let now = session.now();
        let start = self.last_time().unwrap_or_default();
        let shown = self.story.steps.last().map_or(Parts::ALL, |step| step.shown);
        let mut step = StoryStep { shown, ..StoryStep::default() };

        let mut waiting_since = start;
        for timed in session.inputs().iter().filter(|it| start < it.at && it.at <= now) {
            // An input was made a microsecond before it took effect.
            step.inputs.push(Step { at: Time(timed.at.0 - start.0 - 1), ..timed.clone() });
            self.inputs.push(timed.clone());
            waiting_since = timed.at;
        }

        // Only the first event of each category can be awaited.
        self.triggers = vec![(None, now.since(waiting_since))];
        for event in session.trace().iter() {
            if event.at <= start || event.at < waiting_since || event.at > now {
                continue;
            }
            for category in EventCategory::LANDMARKS.into_iter().filter(|it| it.matches(event)) {
                if self.triggers.iter().all(|(known, _)| *known != Some(category)) {
                    self.triggers.insert(0, (Some(category), now.since(event.at)));
                }
            }
        }

        self.story.steps.push(step);
        self.times.push(now);
        self.choose_trigger(0);
    }

    /// Makes the newest step wait for the trigger at `index`.
    pub fn choose_trigger(&mut self, index: usize) {
        if let Some((step, (category, after))) =
            self.story.steps.last_mut().zip(self.triggers.get(index))
        {
            step.when = category.map(Predicate::on_event);
            step.after = *after;
        }
    }

    /// Shows or hides `part` from the newest step on. Hiding it there hides it in all earlier steps
    /// too, because a part that has appeared stays.
    pub fn show_part(&mut self, part: Parts, is_shown: bool) {
        for step in self.story.steps.iter_mut().rev() {
            if is_shown {
                step.shown = step.shown.with(part);
                return;
            }
            step.shown = step.shown.without(part);
        }
    }

    /// Removes the newest step.
    pub fn remove_step(&mut self) {
        self.story.steps.pop();
        self.times.pop();
        self.triggers.clear();
        let end = self.last_time().unwrap_or_default();
        self.inputs.retain(|step| step.at <= end);
        self.withdraw_last_ask();
    }

    /// Removes the invitation of the newest step. The teacher's own inputs lead on from there.
    fn withdraw_last_ask(&mut self) {
        if let Some(step) = self.story.steps.last_mut() {
            step.ask = None;
        }
    }
}
