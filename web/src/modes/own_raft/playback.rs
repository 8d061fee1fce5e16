//! The run that is shown, and the position in it: a step of a failing run, or the time of a free one.

use std::mem;
use switchyard_own_raft::{Failure, Run};
use switchyard_view::actions::Verb;
use switchyard_view::own_raft::FreePlay;
use switchyard_view::speed::Speed;

/// The time for which each step of a failing run is shown during playback, in milliseconds.
const STEP_MS: f64 = 1_200.0;
/// The longest time that counts between two frames, in milliseconds. A hidden tab has no frames.
const FRAME_MS_MAX: f64 = 100.0;

/// A run from the worker or from a link.
pub enum Recording {
    Sound(Run),
    Failed(Box<Failure>),
}

impl Recording {
    pub fn run(&self) -> &Run {
        match self {
            Self::Sound(run) => run,
            Self::Failed(failure) => &failure.run,
        }
    }
}

pub struct Playback {
    pub recording: Recording,
    /// The failure that is not shown, if the first one has led to a violated safety property.
    pub other: Option<Box<Failure>>,
    /// Whether `recording` and `other` have changed places.
    pub is_switched: bool,
    /// The play head and the student's actions, if the run is a free one.
    pub free: Option<FreePlay>,
    /// The selected step of a run that is not free.
    step: usize,
    is_playing: bool,
    last_frame_ms: Option<f64>,
    /// The time for which the selected step has been played, in milliseconds.
    shown_ms: f64,
}

impl Playback {
    /// Shows the last step of `failure`.
    pub fn of_failure(failure: Box<Failure>) -> Self {
        Self::new(Recording::Failed(failure), None)
    }

    /// Shows the start of a free run, of which nothing is known yet.
    pub fn of_free_run(play: FreePlay, nodes: usize, is_playing: bool) -> Self {
        Self { is_playing, ..Self::new(Recording::Sound(idle_run(nodes)), Some(play)) }
    }

    fn new(recording: Recording, free: Option<FreePlay>) -> Self {
        Self {
            recording,
            other: None,
            is_switched: false,
            free,
            step: usize::MAX,
            is_playing: false,
            last_frame_ms: None,
            shown_ms: 0.0,
        }
    }

    pub fn run(&self) -> &Run {
        self.recording.run()
    }

    /// Returns the failure to report. A free run reports it only once the play head is there.
    pub fn failure(&self) -> Option<&Failure> {
        let Recording::Failed(failure) = &self.recording else { return None };
        self.free.as_ref().is_none_or(FreePlay::is_over).then_some(failure)
    }

    /// Returns the failure if the selected step is the one that broke the rule.
    pub fn failure_at_step(&self) -> Option<&Failure> {
        if self.is_at_end() { self.failure() } else { None }
    }

    pub fn step(&self) -> usize {
        let run = self.run();
        self.free.as_ref().map_or(self.step.min(run.steps.len()), |play| play.step(run))
    }

    pub fn is_playing(&self) -> bool {
        self.is_playing
    }

    pub fn is_at_end(&self) -> bool {
        self.free.as_ref().map_or(self.step() == self.run().steps.len(), FreePlay::is_over)
    }

    /// Pauses after `step`, or after the last one.
    pub fn go_to_step(&mut self, step: usize) {
        self.is_playing = false;
        self.step = step.min(self.run().steps.len());
        let time = self.time_of(self.step);
        if let Some(play) = &mut self.free {
            play.seek(time);
        }
    }

    /// Pauses a free run at `time`.
    pub fn seek(&mut self, time: u64) {
        self.is_playing = false;
        if let Some(play) = &mut self.free {
            play.seek(time);
        }
    }

    /// Does what the playground's action with this `verb` does to a run.
    pub fn apply(&mut self, verb: Verb) {
        match verb {
            Verb::Start => self.go_to_step(0),
            Verb::End => self.go_to_step(usize::MAX),
            Verb::Step if self.step() < self.run().steps.len() => self.go_to_step(self.step() + 1),
            Verb::Step => self.seek(u64::MAX),
            Verb::StepBack => {
                // The play head cannot stand between two events of the same time.
                let mut step = self.step().saturating_sub(1);
                while self.free.is_some()
                    && step > 0
                    && self.time_of(step) == self.time_of(step + 1)
                {
                    step -= 1;
                }
                self.go_to_step(step);
            }
            _ => {
                let was_playing = self.is_playing;
                if self.is_at_end() {
                    self.go_to_step(0);
                }
                self.is_playing = !was_playing;
                self.last_frame_ms = None;
                self.shown_ms = 0.0;
            }
        }
    }

    /// Plays until the frame at `now_ms`. Returns whether there is something new to show.
    pub fn advance(&mut self, now_ms: f64, speed: Speed) -> bool {
        if !self.is_playing {
            return false;
        }
        let last_ms = self.last_frame_ms.replace(now_ms).unwrap_or(now_ms);
        let elapsed_ms = (now_ms - last_ms).min(FRAME_MS_MAX);

        if let Some(play) = &mut self.free {
            play.seek(
                play.now() + (elapsed_ms * speed.simulated_micros(1) as f64 / 1_000.0) as u64,
            );
        } else {
            self.shown_ms += elapsed_ms;
            if self.shown_ms < STEP_MS {
                return false;
            }
            self.shown_ms = 0.0;
            self.step = self.step() + 1;
        }
        self.is_playing = !self.is_at_end();
        true
    }

    /// Shows the last step of the other failure.
    pub fn switch_run(&mut self) {
        if let (Recording::Failed(shown), Some(other)) = (&mut self.recording, &mut self.other) {
            mem::swap(shown, other);
            self.is_switched = !self.is_switched;
            self.go_to_step(usize::MAX);
        }
    }

    fn time_of(&self, step: usize) -> u64 {
        step.checked_sub(1).and_then(|index| self.run().steps.get(index)?.time).unwrap_or(0)
    }
}

/// Returns a run in which this number of nodes have not started.
pub fn idle_run(nodes: usize) -> Run {
    Run { nodes: (1..=nodes).map(|number| format!("n{number}")).collect(), ..Run::default() }
}
