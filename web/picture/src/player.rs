//! The player, which owns the session: turns real time into simulated time, and hands out frames.
//!
//! It knows no browser. Real time comes in through [`Player::advance`], together with a clock that says when enough of the
//! frame was spent, so that a run too fast for this computer becomes slower instead of freezing the page.

mod lookahead;
mod cues;
mod easing;
mod fast_forward;
mod notes;
mod history;
mod protocols;
mod seeking;

use crate::cue::Cues;
use crate::frame::{ComparedBranch, Frame, FrameData, StageSide};
use crate::race::{LaneChoice, Lanes};
use crate::speed::{Speed, TimeRemainder};
use crate::ticks;
use crate::timeline::Timeline;
use easing::Easing;
use lookahead::Lookahead;
use notes::NotesCache;
use protocols::ProtocolLanes;
use std::cell::RefCell;
use std::rc::Rc;
use switchyard::clock::{Duration, Time};
use switchyard::ids::Seq;
use switchyard::race::Refused;
use switchyard::scenario::{Input, RunConfig, Scenario};
use switchyard::session::{Advanced, Rejected, Session, Watch, contrast};
use switchyard::subject::PictureKind;
use switchyard::view::View;

/// Events simulated between two looks at the clock.
const BATCH: u64 = 2_000;
/// The most sentences that are waited for.
pub const STOPS_MAX: usize = 12;
/// The longest stretch of real time that one frame stands for: after a hiccup the run goes on from where it was.
const FRAME_TIME_MAX: Duration = Duration::from_millis(100);

/// Runs a session.
pub struct Player {
    session: Rc<RefCell<Session>>,
    run_id: u32,
    /// Found once for each run: its rules read every task.
    picture_kind: PictureKind,
    notes: NotesCache,
    playing: bool,
    speed: Speed,
    /// True when the reader has chosen the speed of this run.
    is_speed_chosen: bool,
    easing: Easing,
    /// True when the timeline grows with what has happened.
    timeline_grows: bool,
    carry: TimeRemainder,
    is_behind: bool,
    timeline: Timeline,
    /// True when time was stopped because a promise was broken.
    stopped_at_violation: bool,
    /// The lanes of a race, while there is one.
    race_lanes: Option<Lanes>,
    protocols: Option<ProtocolLanes>,
    /// What stops the run, and what stopped it last.
    watch: Watch,
    stop_hit: Option<(String, Seq)>,
    /// Density and marks of the branch that is compared.
    compared_timeline: Timeline,
    /// The cues of the run, while it is presented; and the one to which time passes.
    cues: Option<Cues>,
    target_cue: Option<Time>,
    /// The moment of a seek that has not arrived yet.
    seek_target: Option<Time>,
    /// What the link that it was opened from says of its moment, until that is compared.
    link_fingerprints: Option<seeking::LinkFingerprints>,
    /// This run, and the one before its knob was turned, computed ahead.
    lookahead: Option<Lookahead>,
    baseline: Option<Lookahead>,
    /// The run that the last turn of a knob began.
    variant_run_id: Option<u32>,
}

impl Player {
    /// A player at the start of `scenario`, playing.
    ///
    /// # Errors
    /// The scenario's first problem, in words.
    pub fn new(scenario: impl Into<RunConfig>) -> Result<Self, String> {
        Session::from_config(scenario.into()).map(Self::from_session).map_err(|problem| problem.to_string())
    }

    /// A player of a session, playing.
    pub fn from_session(session: Session) -> Self {
        let speed = speed_for(session.scenario());
        let timeline = Timeline::new(session.edition());
        let picture_kind = PictureKind::of(session.scenario());
        let session = Rc::new(RefCell::new(session));
        Self {
            session,
            run_id: 0,
            picture_kind,
            notes: NotesCache::default(),
            playing: true,
            speed,
            is_speed_chosen: false,
            easing: Easing::default(),
            timeline_grows: false,
            carry: TimeRemainder::default(),
            is_behind: false,
            timeline,
            stopped_at_violation: false,
            race_lanes: None,
            protocols: None,
            watch: Watch::default(),
            stop_hit: None,
            compared_timeline: Timeline::new(u64::MAX),
            cues: None,
            target_cue: None,
            seek_target: None,
            link_fingerprints: None,
            lookahead: None,
            baseline: None,
            variant_run_id: None,
        }
    }

    /// Begins another scenario. On an error the present run is untouched. What ran can be had back by undoing.
    ///
    /// # Errors
    /// The scenario's first problem, in words.
    pub fn load(&mut self, scenario: impl Into<RunConfig>) -> Result<(), String> {
        let config = scenario.into();
        let speed = speed_for(&config.scenario);
        self.session.borrow_mut().replace_config(config).map_err(|problem| problem.to_string())?;
        self.reset_after_load();
        self.speed = speed;
        self.playing = true;
        Ok(())
    }

    /// Waits at the moment at which an exercise opens.
    pub fn open_exercise_at(&mut self, at: Time) {
        self.pace_for_exercise();
        self.seek(at);
        self.set_playing(false);
    }

    /// Plays fast enough for an exercise, which is worked through to its end: a protocol alone would play a message a second.
    pub(crate) fn pace_for_exercise(&mut self) {
        const PLAYBACK_MAX_US: u64 = 80_000_000;
        let length = self.session.borrow().until().since(Time::ZERO);
        self.speed = self.speed.max(Speed::for_playback_time(length, PLAYBACK_MAX_US));
    }

    /// Goes on with what another player plays.
    pub fn replace(&mut self, other: Self) {
        *self = Self { run_id: self.run_id + 1, ..other };
    }

    /// Races lanes with these policies, in lockstep with the run, or other lanes than before. They catch up from the start.
    ///
    /// # Errors
    /// Why there is no such race; the lanes are as before then.
    pub fn begin_race(&mut self, choices: &[LaneChoice]) -> Result<(), Refused> {
        let lanes = Lanes::new(&self.session.borrow().to_config(), choices)?;
        self.race_lanes = Some(match &self.race_lanes {
            Some(others) => lanes.inherit_shown(others),
            None => lanes,
        });
        Ok(())
    }

    /// Ends the race; the run goes on.
    pub fn end_race(&mut self) {
        self.race_lanes = None;
    }

    /// True while the run is not yet at the moment that is sought, or lanes are not at that of the run.
    pub fn is_lagging(&self) -> bool {
        self.seek_target.is_some() || self.all_lanes().any(|lanes| !lanes.are_at(self.session.borrow().now()))
    }

    fn all_lanes(&self) -> impl Iterator<Item = &Lanes> {
        self.race_lanes.iter().chain(self.protocols.as_ref().map(|protocols| &protocols.lanes))
    }

    /// Lets the run and its lanes come nearer to their moment, as far as `enough` allows; true when they are there.
    pub fn catch_up(&mut self, mut enough: impl FnMut() -> bool) -> bool {
        if self.seek_target.is_some_and(|to| !self.continue_seek(to, &mut enough)) {
            return false;
        }
        let now = self.session.borrow().now();
        let mut all = self.race_lanes.iter_mut().chain(self.protocols.as_mut().map(|protocols| &mut protocols.lanes));
        all.all(|lanes| lanes.are_at(now) || lanes.seek(now, &mut enough))
    }

    /// Lets `elapsed` real time pass. `enough` says when this frame's share of the computer is used up. When the run is
    /// over, time stops.
    pub fn advance(&mut self, elapsed: Duration, mut enough: impl FnMut() -> bool) {
        let elapsed = elapsed.min(FRAME_TIME_MAX);
        let (speed, limit) = self.pace();
        self.easing.advance(elapsed, self.speed);
        let due = speed.advance(elapsed, &mut self.carry);
        // The run waits for its lanes, so that they are never shown at different times.
        if !self.catch_up(&mut enough) {
            self.is_behind = true;
            self.carry = TimeRemainder::default();
            return;
        }
        let mut session = self.session.borrow_mut();
        let to = (session.now() + due).min(limit).min(self.target_cue.unwrap_or(Time::NEVER));
        self.is_behind = false;
        loop {
            let advanced = if !self.watch.is_empty() {
                session.advance_until(to, BATCH, &mut self.watch)
            } else if session.advance(to, BATCH) {
                Advanced::Arrived
            } else {
                Advanced::Paused
            };
            if let Advanced::Stopped(hit) = advanced {
                let sentence = self.watch.predicates().nth(hit.sentence).map(|sentence| sentence.text().to_owned());
                self.stop_hit = sentence.map(|sentence| (sentence, hit.event));
                self.playing = false;
            }
            if advanced != Advanced::Paused {
                break;
            }
            if enough() {
                self.is_behind = true;
                self.carry = TimeRemainder::default();
                break;
            }
        }
        let broken = session.world().broken().is_some();
        let arrived = self.target_cue.is_some_and(|goal| session.now() >= goal);
        drop(session);
        if arrived {
            self.set_playing(false);
        }
        self.is_behind |= !self.catch_up(&mut enough);
        self.playing &= !self.is_over();
        if (broken || self.protocols.as_ref().is_some_and(ProtocolLanes::has_violation)) && !self.stopped_at_violation {
            self.playing = false;
            self.stopped_at_violation = true;
        }
    }

    /// Starts or stops time; a run that is over stays where it is.
    pub fn set_playing(&mut self, playing: bool) {
        self.playing = playing && !self.is_over();
        self.is_behind = false;
        self.target_cue = None;
    }

    /// True when nothing is left to happen, in the lanes of a race neither. They cannot pass a run that a script has stopped.
    fn is_over(&self) -> bool {
        let session = self.session.borrow();
        session.is_over() && (self.all_lanes().all(Lanes::are_over) || session.world().script_fault().is_some())
    }

    /// True while time passes.
    pub fn playing(&self) -> bool {
        self.playing
    }

    /// Changes the speed.
    pub fn set_speed(&mut self, speed: Speed) {
        self.speed = speed;
        self.is_speed_chosen = true;
        self.easing.override_speed();
        self.carry = TimeRemainder::default();
        self.is_behind = false;
    }

    /// The speed that was chosen, where it is not the one that the run begins with.
    pub fn speed_override(&self) -> Option<Speed> {
        Some(self.speed).filter(|speed| *speed != speed_for(self.session.borrow().scenario()))
    }

    /// Lets time slow down by itself around elections, or not; lets the timeline grow with what has happened, or show the
    /// whole run from the start; and looks for cues, or no longer.
    pub fn set_easing(&mut self, eased: bool, grows: bool, presents: bool) {
        self.easing.enabled = eased;
        self.timeline_grows = grows;
        if presents != self.cues.is_some() {
            self.cues = presents.then(|| Cues::new(self.session.borrow().scenario()));
            self.target_cue = None;
        }
    }

    /// One event on, and stop.
    pub fn step(&mut self) -> Option<Seq> {
        self.playing = false;
        self.seek_target = None;
        self.session.borrow_mut().step()
    }

    /// One event back, and stop.
    pub fn step_back(&mut self) -> Option<Seq> {
        self.playing = false;
        self.seek_target = None;
        self.session.borrow_mut().step_back()
    }

    /// Does something to the run now.
    ///
    /// # Errors
    /// Why the run does not take it.
    pub fn act(&mut self, input: Input) -> Result<Seq, Rejected> {
        if self.protocols.is_some() {
            self.check_in_lanes(&input)?;
        }
        // What comes next is another thing from here on.
        self.target_cue = None;
        self.seek_target = None;
        self.link_fingerprints = None;
        self.easing.reset();
        self.session.borrow_mut().act(input)
    }

    /// The moment, for the painter: made anew, cheaper than a frame.
    pub fn view(&self) -> View {
        self.session.borrow().view()
    }

    /// The run itself, for the address bar and the crash box.
    pub fn session(&self) -> &Rc<RefCell<Session>> {
        &self.session
    }

    /// The frame after all lanes have caught up, however long that takes.
    pub fn settled_frame(&mut self) -> Frame {
        self.sync_protocols();
        self.catch_up(|| false);
        self.frame()
    }

    /// The moment as all panels see it.
    pub fn frame(&mut self) -> Frame {
        if self.protocols.is_some() || self.session.borrow().scenario().compare.is_some() {
            self.sync_protocols();
        }
        let session = self.session.borrow();
        self.timeline.catch_up(session.edition(), session.trace());
        if let Some(cues) = &mut self.cues {
            cues.update(session.edition(), session.trace());
        }
        let view = session.view();
        match &self.protocols {
            Some(protocol_frames) => self.easing.observe_lanes(&protocol_frames.lanes.shown()),
            None => self.easing.observe(&view, &self.timeline),
        }
        let there = session.beside().and_then(|branch| {
            let edition = session.edition_of(branch)?;
            self.compared_timeline.catch_up(edition, session.trace_of(branch)?);
            Some((branch, edition, session.beside_view()?))
        });
        let contrast = Rc::new(there.as_ref().map_or_else(Default::default, |(_, _, there)| contrast(&view, there)));
        let known_until = session.known_until();
        let final_frame = self.lookahead.as_ref().and_then(Lookahead::frame);
        let is_comparable = self.lookahead.is_some() && session.inputs().is_empty();
        let baseline = self.baseline.as_ref().filter(|_| is_comparable).and_then(Lookahead::frame);
        let timeline_end = match view.until {
            Time::NEVER if view.over => known_until.max(Time(1)),
            Time::NEVER => {
                final_frame.as_ref().map_or_else(|| ticks::timeline_end(known_until), |end| end.view.now.max(Time(1)))
            }
            until if self.timeline_grows => until.min(ticks::timeline_end(known_until)),
            until => until,
        };
        let moment = FrameData {
            side: StageSide::Shown,
            run_id: self.run_id,
            picture_kind: self.picture_kind,
            notes: self.notes.of(self.run_id, &session),
            playing: self.playing,
            speed: self.pace().0,
            chosen_speed: self.speed,
            is_behind: self.is_behind,
            known_until,
            timeline_end,
            edition: session.edition(),
            undo_redo: [session.undoable().cloned(), session.redoable().cloned()],
            stop_conditions: self.watch.predicates().map(|predicate| predicate.text().to_owned()).collect(),
            compared: None,
            contrast,
            branch: session.branch(),
            branches: session.branches(),
            timeline: self.timeline.clone(),
            view,
            race_lanes: self.race_lanes.as_ref().map(Lanes::shown),
            protocol_frames: Vec::new(),
            cues: self.cues.clone(),
            is_looking_ahead: self.is_looking_ahead(),
            final_frame,
            baseline,
            session: Rc::clone(&self.session),
        };
        let compared = there.map(|(branch, edition, view)| ComparedBranch {
            frame: Frame(Rc::new(FrameData {
                edition,
                branch,
                ..moment.for_side(StageSide::Compared, view, self.compared_timeline.clone())
            })),
            inputs: session.parting_inputs().cloned().unwrap_or_default(),
            branch_point: session.parting().cloned(),
        });
        let protocol_frames =
            self.protocols.as_ref().map_or_else(Vec::new, |protocol_frames| protocol_frames.frames(&moment));
        Frame(Rc::new(FrameData { compared, protocol_frames, ..moment }))
    }
}

/// The speed a run begins with: long ones begin fast, and those that are about a protocol's messages alone begin slowly.
fn speed_for(scenario: &Scenario) -> Speed {
    let is_study = scenario.compare.is_some() || scenario.control.as_ref().is_some_and(|it| it.mistake().is_some());
    if is_study && scenario.workload.is_empty() {
        return Speed::for_playback_time(Duration::SECOND, 10_000_000);
    }
    if scenario.workload.is_empty() && scenario.services.is_empty() && scenario.is_replicated() {
        // A message of 10 ms can be read in a second, and followed in half of that.
        match PictureKind::of(scenario) {
            PictureKind::Paxos => return Speed::for_playback_time(Duration::from_millis(10), 1_000_000),
            PictureKind::Logs if !scenario.logs.is_empty() => {
                return Speed::for_playback_time(Duration::from_millis(10), 500_000);
            }
            _ => {}
        }
    }
    let tasks = scenario.workload.iter().flat_map(|source| &source.tasks);
    let last = tasks.map(|task| task.arrival).max().unwrap_or_default();
    Speed::for_run_length(last.max(scenario.until.unwrap_or_default()).since(Time::ZERO))
}
