//! Applies the student's requests and the workers' answers.

use super::playback::{Playback, Recording};
use super::workers::Task;
use super::{Action, Msg, Problem, Status, Tab, Workspace};
use crate::browser;
use crate::state::Command;
use crate::state::draft::DraftEdit;
use std::rc::Rc;
use switchyard_own_raft::{Failure, Rule, Stage};
use switchyard_text::Text as Bilingual;
use switchyard_view::actions::Verb;
use switchyard_view::own_raft::{FreePlay, RaftAddress};
use switchyard_view::text::{Lang, Text};
use switchyard_view::worker::raft::{RaftAnswer, RaftJob};

impl Workspace {
    /// Applies `msg`, and returns whether the page must be rendered.
    pub(super) fn on_message(&mut self, msg: Msg) -> bool {
        match msg {
            Msg::Action(Action::Point(part)) if part == self.pointed => return false,
            Msg::Action(action) => self.on_action(action),
            Msg::Edited(text) => {
                self.was_replaced = false;
                if let Some(draft) = &self.draft {
                    self.emit.emit(draft.command(DraftEdit::Type(text)));
                }
            }
            Msg::Picked(file) => {
                self.emit.emit(Command::DragFile(false));
                if let Some(file) = file {
                    self.read_file(file);
                }
            }
            Msg::Read(Some(text)) => self.replace_code(DraftEdit::Replace(text.into())),
            Msg::Read(None) => self.show_toast(Text::OwnRaftBadFile),
            Msg::Fetched(path, content) => self.on_fetched(&path, content),
            Msg::Answer((worker, answer)) => match self.workers.receive(worker, &answer) {
                Some(Task::Batch(id, batch)) => self.on_batch(id, &batch, answer),
                Some(Task::Shown) => self.on_answer(answer),
                None if matches!(answer, RaftAnswer::NotInstalled) => self.on_answer(answer),
                None => return false,
            },
            Msg::Resized => self.is_wide = browser::has_two_columns(),
            Msg::Tick(ms) => {
                let Status::Shown(playback) = &mut self.status else { return false };
                return playback.advance(ms, self.speed);
            }
        }
        true
    }

    /// Asks for the next frame and for more of a free run, if they are needed.
    pub(super) fn continue_playback(&mut self) {
        let Status::Shown(playback) = &mut self.status else { return };
        if playback.is_playing() {
            self.animation_frame.request();
        }
        if let Some(plan) = playback.free.as_mut().and_then(FreePlay::next_request)
            && let Some(source) = &self.status_source
        {
            self.workers.cancel(|task| *task == Task::Shown);
            self.workers.start(Task::Shown, RaftJob::Run(source.to_string(), plan));
        }
    }

    /// Ends the run or the test that is shown, and forgets its result. A test that has a provisional
    /// verdict goes on in the background.
    pub(super) fn clear_status(&mut self) {
        self.workers.cancel(|task| *task == Task::Shown);
        self.stop_watching();
        self.is_failure_late = false;
        self.status = Status::Idle;
        self.status_source = None;
        self.selected_node = 0;
        self.pointed = None;
    }

    pub(super) fn show_failure(&mut self, failure: Box<Failure>) {
        if failure.line.is_some() || self.is_wide {
            self.tab = Tab::Code;
        }
        // An error changes few fields, and those that it has read matter more.
        self.shows_all_fields |= failure.rule == Rule::ValidCode;
        self.selected_node = failure.node.unwrap_or(0);
        self.status = Status::Shown(Box::new(Playback::of_failure(failure)));
    }

    pub(super) fn show_error(&mut self, message: String) {
        self.show_problem(Problem::of_answer(RaftAnswer::Error(message)));
    }

    pub(super) fn show_problem(&mut self, problem: Problem) {
        if problem.line.is_some() {
            self.tab = Tab::Code;
        }
        self.status = Status::Problem(problem);
    }

    pub(super) fn show_toast(&self, text: Text) {
        self.emit.emit(Command::ShowToast(self.translate(text)));
    }

    fn on_action(&mut self, action: Action) {
        // These buttons disappear when they are pressed.
        if matches!(
            action,
            Action::NextStage(_)
                | Action::Cancel
                | Action::ShowLateDefeat
                | Action::AdoptLink
                | Action::OpenDraft
                | Action::OpenExercise(_)
        ) {
            browser::focus("raft-test");
        }

        match action {
            Action::ChooseStage(stage) => self.choose_stage(stage),
            Action::NextStage(stage) => {
                self.choose_stage(stage);
                self.tab = Tab::Task;
            }
            Action::OpenExercise(number) => self.go_to(RaftAddress::Exercise(number)),
            Action::OpenDraft => self.go_to(RaftAddress::Draft(None)),
            Action::Test => self.test(),
            Action::Cancel => {
                self.clear_status();
                self.status = Status::Cancelled;
                self.workers.prepare();
            }
            Action::ShowLateDefeat => self.show_late_defeat(),
            Action::RunFreely => self.run_freely(),
            Action::SetNodeCount(count) => {
                self.node_count = count;
                self.run_freely();
            }

            Action::ShowTab(tab) => self.tab = tab,
            Action::ShowHint => self.shows_hint = !self.shows_hint,
            Action::Download => {
                if let Some(Err(message)) =
                    self.source().map(|it| browser::save::text(it, "raft.js"))
                {
                    self.show_error(message);
                }
            }
            Action::Browse => browser::click("raft-file"),
            Action::StartOver => self.replace_code(DraftEdit::SetAside),
            Action::RestoreEarlier => {
                self.replace_code(DraftEdit::RestoreEarlier);
                self.was_replaced = false;
                browser::focus("raft-tab-code");
            }
            Action::AdoptLink => self.adopt_link(),

            Action::ToggleAllFields => self.shows_all_fields = !self.shows_all_fields,
            Action::SetSpeed(speed) => self.speed = speed,
            Action::SelectNode(node) => self.selected_node = node,
            Action::Point(part) => self.pointed = part,
            Action::SwitchRun
            | Action::Playback(_)
            | Action::GoToStep(_)
            | Action::Seek(_)
            | Action::Act(_) => self.on_playback_action(action),
        }
    }

    fn on_playback_action(&mut self, action: Action) {
        let Status::Shown(playback) = &mut self.status else { return };
        match action {
            Action::SwitchRun => {
                playback.switch_run();
                self.selected_node = 0;
            }
            Action::GoToStep(step) => playback.go_to_step(step),
            Action::Seek(time) => playback.seek(time),
            Action::Playback(verb) => {
                playback.apply(verb);
                if matches!(verb, Verb::Step | Verb::StepBack)
                    && let Some(event) = playback.run().steps[..playback.step()].last()
                {
                    self.selected_node = event.node;
                }
            }
            Action::Act(action) => {
                if let Some(play) = playback.free.as_mut().filter(|play| !play.is_over()) {
                    play.act(action);
                }
            }
            _ => {}
        }
    }

    fn go_to(&mut self, address: RaftAddress) {
        if address != self.address {
            self.open(address.clone());
            self.set_address(address);
        }
    }

    pub(super) fn choose_stage(&mut self, stage: Stage) {
        if stage == self.stage {
            return;
        }
        self.clear_status();
        self.last_failure = None;
        self.stage = stage;
        if matches!(self.address, RaftAddress::Draft(_)) {
            self.set_address(RaftAddress::Draft(Some(stage)));
        }
    }

    fn replace_code(&mut self, edit: DraftEdit) {
        let Some(draft) = &self.draft else { return };
        self.emit.emit(draft.command(edit));
        self.was_replaced = true;
        self.tab = Tab::Code;
    }

    /// Forgets the last result, and returns the source that the next one will be about.
    fn begin_job(&mut self) -> Option<Rc<str>> {
        if !self.can_run() {
            return None;
        }
        let source = self.source().cloned()?;
        self.clear_status();
        self.status_source = Some(Rc::clone(&source));
        Some(source)
    }

    fn test(&mut self) {
        if let Some(source) = self.begin_job() {
            self.start_search(source);
        }
    }

    fn run_freely(&mut self) {
        if self.begin_job().is_some() {
            self.seed += 1;
            self.tab = Tab::Code;
            let play = FreePlay::new(self.stage, self.node_count, self.seed);
            let is_playing = !browser::prefers_reduced_motion();
            self.status =
                Status::Shown(Box::new(Playback::of_free_run(play, self.node_count, is_playing)));
        }
    }

    /// Applies an answer about the run that is shown.
    fn on_answer(&mut self, answer: RaftAnswer) {
        // The search for a consequence only adds to a failure, so its own trouble is not reported.
        if let Status::Shown(playback) = &mut self.status
            && playback.free.is_none()
        {
            if let RaftAnswer::Consequence(consequence) = answer {
                playback.other = consequence;
            }
            return;
        }

        match answer {
            RaftAnswer::Consequence(_) => {}
            RaftAnswer::Running(run) => self.extend_free_run(Recording::Sound(run), false),
            RaftAnswer::Full(run) => self.extend_free_run(Recording::Sound(run), true),
            RaftAnswer::Broken(failure) => self.extend_free_run(Recording::Failed(failure), true),
            other => self.show_problem(Problem::of_answer(other)),
        }
    }

    fn extend_free_run(&mut self, recording: Recording, is_final: bool) {
        if let Status::Shown(playback) = &mut self.status
            && playback.free.as_mut().is_some_and(|play| play.receive(recording.run(), is_final))
        {
            playback.recording = recording;
        }
    }
}

impl Problem {
    /// Describes an `answer` that is neither a verdict nor a run.
    pub(super) fn of_answer(answer: RaftAnswer) -> Self {
        let (headline, reason, line) = match answer {
            RaftAnswer::Refused(reason, line) => (Text::OwnRaftCannotRun, reason, line),
            RaftAnswer::Unknown(line) => {
                (Text::OwnRaftUnknown, bilingual(Text::OwnRaftTooSlow), line)
            }
            RaftAnswer::NotInstalled => {
                (Text::OwnRaftNoEngine, bilingual(Text::OwnRaftNoQuickJs), None)
            }
            RaftAnswer::Error(message) => {
                (Text::OwnRaftError, Bilingual::untranslated(message), None)
            }
            _ => (Text::OwnRaftError, Bilingual::default(), None),
        };
        Self { headline, reason, line }
    }
}

fn bilingual(text: Text) -> Bilingual {
    Bilingual { en: Lang::En.translate(text).to_owned(), zh: Lang::Zh.translate(text).to_owned() }
}
