//! The reader's way through a story: forward, back, and along the branches that they start.
//!
//! The point of a step is found in advance, so its sentence is shown before the run plays there.
//! As soon as the reader interferes, the sentence is withdrawn, because it may no longer come true.

use super::file::{Story, StoryStep};
use super::plan::{PLACEHOLDERS, Search, Stop, later};
use crate::pictures::{ClickAction, Parts};
use crate::player::Player;
use crate::text::{Lang, Text};
use serde::{Deserialize, Serialize};
use std::mem::discriminant;
use std::rc::Rc;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::Seq;
use switchyard_api::scenario::{Input, Step};
use switchyard_text::selected_language;

/// The simulated time for which a branch is searched for the next step.
const BRANCH_PATIENCE: Duration = Duration::from_secs(30);
/// The real time for which a new sentence is shown before its motion begins.
const READING_PAUSE: Duration = Duration::from_millis(1_200);

/// The limits that the page sets for a move.
#[derive(Clone, Copy)]
pub struct Limits<'a> {
    /// Whether the run jumps to a step instead of playing.
    pub reduced_motion: bool,
    /// Reports that looking ahead has taken too long.
    pub is_out_of_time: &'a dyn Fn() -> bool,
}

/// The state of a reading.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Progress {
    /// The run waits at a step, and its sentence is shown.
    Telling,
    /// The run plays towards the next step, whose sentence is shown unless the reader has interfered.
    Playing,
    /// The reader has interfered, and the run waits. The next step can be reached.
    Branched,
    /// The next step cannot be reached from here, or there is none.
    Stranded,
}

/// A story that is being read.
#[derive(Clone, Debug, PartialEq)]
pub struct Reading {
    /// The story's key or link, as it follows `story=` in an address.
    pub address: Rc<str>,
    /// The story.
    pub story: Rc<Story>,
    progress: Progress,
    /// The points of the steps so far. Invariant: there is at least one, and the history up to each
    /// is that of the current branch.
    stops: Vec<Stop>,
    /// The point of the next step, while playing.
    target: Stop,
    /// The number of `stops` at the time of each of the reader's interferences.
    interferences: Vec<usize>,
    /// The next step's inputs with the times at which to make them, once that step has begun.
    pending: Option<Vec<Step>>,
    /// Whether the current step's `ask` has been made.
    is_answered: bool,
    /// The number of the session's inputs that are accounted for.
    input_count: usize,
    /// The session's revision at that count.
    revision: u64,
    /// The reason why the run refused an input of the next step.
    refusal: Option<String>,
}

/// A reader's place in a story, without the story and its run. The fields are those of [`Reading`].
#[derive(Serialize, Deserialize)]
pub struct Bookmark {
    progress: Progress,
    stops: Vec<Stop>,
    target: Stop,
    interferences: Vec<usize>,
    pending: Option<Vec<Step>>,
    is_answered: bool,
    refusal: Option<String>,
}

impl Reading {
    /// Opens `source` at its first step, with a player that is paused there.
    ///
    /// # Errors
    /// Returns an error if the run is invalid, or if the first step never comes.
    pub fn open(source: Story, address: &str, limits: Limits) -> Result<(Self, Player), String> {
        let mut player = Player::new(source.scenario.clone())?;
        player.rewind_to(Time::ZERO);
        let mut reading = Self {
            address: address.into(),
            story: Rc::new(source),
            progress: Progress::Telling,
            stops: Vec::new(),
            target: Stop::default(),
            interferences: Vec::new(),
            pending: None,
            is_answered: true,
            input_count: 0,
            revision: 0,
            refusal: None,
        };
        reading.next(&mut player, Limits { reduced_motion: true, ..limits });
        match reading.describe_obstacle(selected_language()) {
            Some(obstacle) => Err(obstacle),
            None => Ok((reading, player)),
        }
    }

    /// Returns the reader's place.
    pub fn bookmark(&self) -> Bookmark {
        let Self { progress, stops, target, interferences, pending, is_answered, refusal, .. } =
            self.clone();
        Bookmark { progress, stops, target, interferences, pending, is_answered, refusal }
    }

    /// Continues at `bookmark`, which another reading of this story made while its run was as that
    /// of `player` is now.
    pub fn resume(&mut self, bookmark: Bookmark, player: &Player) {
        let Bookmark { progress, stops, target, interferences, pending, is_answered, refusal } =
            bookmark;
        let (input_count, revision) = history_of(player);
        *self = Self {
            address: Rc::clone(&self.address),
            story: Rc::clone(&self.story),
            progress,
            stops,
            target,
            interferences,
            pending,
            is_answered,
            input_count,
            revision,
            refusal,
        };
    }

    /// Returns the state of the reading.
    pub fn progress(&self) -> Progress {
        self.progress
    }

    /// Returns the number of the step that was reached last, from 1.
    pub fn position(&self) -> usize {
        self.stops.len()
    }

    /// Returns the number of the step that the run plays towards, or else the [`Self::position`].
    pub fn shown_position(&self) -> usize {
        self.position() + usize::from(self.progress == Progress::Playing)
    }

    /// Returns the [`Self::shown_position`], unless the reader has changed the run.
    pub fn undisturbed_position(&self) -> Option<usize> {
        (!self.is_on_branch()).then(|| self.shown_position())
    }

    /// Returns whether the last step has been reached.
    pub fn is_at_end(&self) -> bool {
        self.position() == self.story.steps.len()
    }

    /// Returns the time of each step that has been reached.
    pub(super) fn times(&self) -> impl Iterator<Item = Time> {
        self.stops.iter().map(|stop| stop.at)
    }

    /// Returns whether the reader is invited to make an input.
    pub fn is_asking(&self) -> bool {
        !self.is_answered && self.current().is_some_and(|step| step.ask.is_some())
    }

    /// Returns whether the reader has changed the run, and no sentence has caught up with it yet.
    pub fn has_left_story(&self) -> bool {
        let has_just_interfered = self.interferences.last() == Some(&self.stops.len());
        match self.progress {
            Progress::Telling => false,
            Progress::Playing => has_just_interfered,
            Progress::Branched | Progress::Stranded => true,
        }
    }

    /// Returns whether the run's own captions tell what happens, because an input of the reader's
    /// is taking effect.
    pub fn is_narrated(&self) -> bool {
        self.is_on_branch() && self.has_left_story()
    }

    /// Returns the sentence in pieces, each with whether it is a name from the run. There are none
    /// while the reader has left the story.
    pub fn sentence(&self, lang: Lang) -> Vec<(&str, bool)> {
        let mut pieces = Vec::new();
        let Some((step, stop)) = self.told() else { return pieces };
        let mut rest = step.say.translate(lang.tag());
        while let Some((before, after)) = rest.split_once('{') {
            let (word, tail) = after.split_once('}').unwrap_or_default();
            if let Some(index) = PLACEHOLDERS.iter().position(|known| *known == word) {
                pieces.extend([(before, false), (&*stop.names[index], true)]);
                rest = tail;
            } else {
                pieces.push((&rest[..=before.len()], false));
                rest = after;
            }
        }
        pieces.push((rest, false));
        pieces
    }

    /// Returns the label that the sentence's step gives to the button that leads on, if any.
    pub fn button_label(&self, lang: Lang) -> Option<&str> {
        let (step, _) = self.told()?;
        Some(step.button.as_ref()?.translate(lang.tag()))
    }

    /// Returns the part of the picture that the sentence is about.
    pub fn pointed(&self) -> Option<ClickAction> {
        let (_, stop) = self.told()?;
        stop.pointed
    }

    /// Returns the parts that the picture leaves out. Those of a step appear on the way to it.
    pub fn hidden(&self) -> Parts {
        let shown = self.story.steps[self.shown_position() - 1].shown;
        let mut hidden = Parts::ALL.without(shown);
        if self.story.is_plain && shown != Parts::ALL {
            hidden = hidden.with(Parts::NAMES);
        }
        // The captions of a run that has left the story speak of roles and terms.
        if self.progress == Progress::Stranded { hidden.without(Parts::RING) } else { hidden }
    }

    /// Explains why the story cannot go on, if it cannot.
    pub fn describe_obstacle(&self, lang: Lang) -> Option<String> {
        if self.progress != Progress::Stranded {
            return None;
        }
        let (false, Some(step)) = (self.is_on_branch(), self.upcoming()) else {
            return Some(lang.translate(Text::StoryLeft).to_owned());
        };
        let number = (self.position() + 1).to_string();
        Some(match (&self.refusal, &step.when) {
            (Some(reason), _) => lang.translate_with(Text::StoryRefused, &[&number, reason]),
            (_, Some(when)) => lang.translate_with(Text::StoryNeverHolds, &[&number, when.text()]),
            _ => lang.translate_with(Text::StoryNeverComes, &[&number]),
        })
    }

    /// Shows the next sentence and plays to its step. A motion that is under way is skipped.
    pub fn next(&mut self, player: &mut Player, limits: Limits) {
        if self.progress == Progress::Playing {
            let was_told = self.told().is_some();
            self.arrive(player);
            if !was_told {
                return;
            }
        }
        if self.progress != Progress::Stranded && !self.is_at_end() {
            self.go(player, limits);
        }
    }

    /// Skips the motion that is under way if its sentence asks for an input of the kind of `input`,
    /// which the reader is about to make. The input then counts as the answer.
    pub fn prepare_for_input(&mut self, input: &Input, player: &mut Player) {
        let ask = self.told().and_then(|(step, _)| step.ask.as_ref());
        let is_invited = ask.is_some_and(|ask| discriminant(ask) == discriminant(input));
        if self.progress == Progress::Playing && is_invited {
            self.arrive(player);
        }
    }

    /// Jumps ahead to the step with this `number`, or as far towards it as the story leads.
    pub fn skip_to(&mut self, number: usize, player: &mut Player, limits: Limits) {
        let number = number.min(self.story.steps.len());
        while self.position() < number && self.progress != Progress::Stranded {
            if self.progress == Progress::Playing {
                self.arrive(player);
            } else {
                self.go(player, Limits { reduced_motion: true, ..limits });
            }
        }
    }

    /// Goes back to the previous sentence. From a branch that leads nowhere, goes back to the step
    /// at which the reader last interfered, so that doing so repeatedly always leads out.
    pub fn back(&mut self, player: &mut Player) {
        match (self.progress, self.interferences.last()) {
            (Progress::Telling, _) if self.position() > 1 => _ = self.stops.pop(),
            (Progress::Stranded, Some(&count)) => self.stops.truncate(count),
            _ => {}
        }
        self.return_to_stop(player);
    }

    /// Catches up with `player`: notices an input of the reader's, or the arrival at a step. The
    /// run resumes its way unless `is_held` is set, as it is while the reader has a card open.
    pub fn follow(&mut self, player: &mut Player, is_held: bool, limits: Limits) {
        if (self.input_count, self.revision) != history_of(player) {
            self.on_interference(player, limits);
        }

        let (now, is_over) = {
            let session = player.session().borrow();
            (session.now(), session.is_over())
        };
        match self.progress {
            Progress::Playing if now >= self.target.at || is_over => self.arrive(player),
            Progress::Playing if !is_held => player.resume_to(self.target.at),
            // Only the page that embeds the story can have moved the run.
            Progress::Telling if self.waiting_stop().is_some_and(|stop| stop.at != now) => {
                self.return_to_stop(player);
            }
            Progress::Telling | Progress::Branched => player.set_playing(false),
            Progress::Playing | Progress::Stranded => {}
        }
        // The captions must not speak of a ghost that the story has yet to introduce.
        player.set_ghost_enabled(!self.hidden().contains(Parts::LOGS));
    }

    fn is_on_branch(&self) -> bool {
        !self.interferences.is_empty()
    }

    fn current(&self) -> Option<&StoryStep> {
        self.story.steps.get(self.position().checked_sub(1)?)
    }

    fn upcoming(&self) -> Option<&StoryStep> {
        self.story.steps.get(self.position())
    }

    /// Returns the step whose sentence is shown, with its point.
    fn told(&self) -> Option<(&StoryStep, &Stop)> {
        match self.progress {
            Progress::Telling => self.current().zip(self.stops.last()),
            Progress::Playing if !self.has_left_story() => Some((self.upcoming()?, &self.target)),
            Progress::Playing | Progress::Branched | Progress::Stranded => None,
        }
    }

    fn waiting_stop(&self) -> Option<&Stop> {
        if self.progress == Progress::Telling { self.stops.last() } else { None }
    }

    fn on_interference(&mut self, player: &mut Player, limits: Limits) {
        (self.input_count, self.revision) = history_of(player);
        let session = player.session().borrow();
        let now = session.now();
        let ask =
            if self.is_asking() { self.current().and_then(|it| it.ask.as_ref()) } else { None };
        // The reader crashes `n1` where the story asks for `leader`, which then names nobody.
        let is_answer =
            ask.zip(session.inputs().last()).is_some_and(|(ask, Step { input, .. })| {
                ask == input
                    || discriminant(ask) == discriminant(input) && session.check_input(ask).is_err()
            });
        drop(session);

        self.is_answered |= is_answer;
        if !is_answer || self.is_at_end() {
            self.interferences.push(self.stops.len());
        }
        let was_playing = self.progress == Progress::Playing;
        if let Some(pending) = &mut self.pending
            && was_playing
        {
            // An input takes effect a microsecond after it is made.
            pending.retain(|step| step.at.0 + 1 >= now.0);
        }

        if was_playing || is_answer {
            self.go(player, limits);
        } else if self.search(player, limits).is_some() {
            self.progress = Progress::Branched;
        } else {
            self.strand(player, limits);
        }
    }

    /// Finds the next step's point, and the inputs that lead there.
    fn search(&mut self, player: &Player, limits: Limits) -> Option<(Stop, Vec<Step>)> {
        if self.is_on_branch() && self.story.is_exact {
            return None;
        }
        let step = self.upcoming()?;
        let session = player.session().borrow();
        let mut begin = session.now();

        let mut inputs = Vec::new();
        if self.is_asking()
            && let Some(input) = self.current()?.ask.clone()
            && session.check_input(&input).is_ok()
        {
            inputs.push(Step { at: begin, input });
            begin = later(begin, Duration(1));
        }
        if let Some(pending) = &self.pending {
            inputs.extend_from_slice(pending);
        } else {
            for Step { at, input } in &step.inputs {
                inputs.push(Step { at: later(begin, Duration(at.0)), input: input.clone() });
            }
        }

        let search = Search {
            step,
            inputs: &inputs,
            since: self.stops.last().map_or(Seq(0), |stop| stop.next),
            patience: self.is_on_branch().then_some(BRANCH_PATIENCE),
            is_out_of_time: limits.is_out_of_time,
        };
        let found = search.find(&session);
        self.refusal = found.as_ref().err().cloned();
        Some((found.ok()??, inputs))
    }

    fn go(&mut self, player: &mut Player, limits: Limits) {
        let Some((target, inputs)) = self.search(player, limits) else {
            return self.strand(player, limits);
        };

        // The inputs are made in advance, and playback starts before the first delayed one.
        let mut start = player.session().borrow().now();
        let mut delayed = Vec::new();
        for step in inputs {
            let now = player.session().borrow().now();
            player.seek_now(step.at.max(now));
            // The search has made the same input in the same state.
            _ = player.apply_input(step.input.clone());
            if step.at <= start {
                start = player.session().borrow().now();
            } else {
                delayed.push(step);
            }
        }
        player.seek_now(start);

        (self.input_count, self.revision) = history_of(player);
        self.pending = Some(delayed);
        self.is_answered = true;
        self.progress = Progress::Playing;
        self.target = target;
        if limits.reduced_motion || start >= self.target.at {
            self.arrive(player);
        } else {
            player.play_briefly_to(self.target.at);
            if !self.has_left_story() {
                player.pause_for_reading(READING_PAUSE);
            }
        }
    }

    fn arrive(&mut self, player: &mut Player) {
        self.stops.push(std::mem::take(&mut self.target));
        self.return_to_stop(player);
    }

    /// Shows the latest step, and forgets what has happened since.
    fn return_to_stop(&mut self, player: &mut Player) {
        player.rewind_to(self.stops.last().map_or(Time::ZERO, |stop| stop.at));
        (self.input_count, self.revision) = history_of(player);
        self.interferences.retain(|count| *count < self.stops.len());
        self.pending = None;
        self.is_answered = false;
        self.progress = Progress::Telling;
    }

    /// Gives up on the next step. The reader's own run plays on, to show where it leads.
    fn strand(&mut self, player: &mut Player, limits: Limits) {
        self.progress = Progress::Stranded;
        player.set_auto_speed();
        player.set_playing(self.is_on_branch() && !limits.reduced_motion);
    }
}

/// Returns two numbers of which at least one changes with every input.
fn history_of(player: &Player) -> (usize, u64) {
    let session = player.session().borrow();
    (session.inputs().len(), session.revision())
}
