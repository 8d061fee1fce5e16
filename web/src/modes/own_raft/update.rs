//! Applies the student's requests and the workers' answers.

use super::playback::{Playback, Recording};
use super::workers::Task;
use super::{DIVIDER_KEY, OwnRaft, Problem, RaftRequest, Status, Tab};
use crate::page::{Common, Effect, Job, Response, WorkerId};
use std::rc::Rc;
use switchyard_drafts::draft::DraftEdit;
use switchyard_own_raft::{Failure, Rule, Stage};
use switchyard_text::Text as Bilingual;
use switchyard_view::actions::Verb;
use switchyard_view::own_raft::{FreePlay, RaftAddress};
use switchyard_view::text::{Lang, Text};
use switchyard_view::worker::raft::{RaftAnswer, RaftJob};

impl OwnRaft {
    pub fn carry_out(&mut self, request: RaftRequest, common: &mut Common) {
        // These buttons disappear when they are pressed.
        if matches!(
            request,
            RaftRequest::NextStage(_)
                | RaftRequest::Cancel
                | RaftRequest::ShowLateDefeat
                | RaftRequest::AdoptLink
                | RaftRequest::OpenDraft
                | RaftRequest::OpenExercise(_)
                | RaftRequest::ConfirmPartialLink(_)
        ) {
            common.next_focus = Some("raft-test");
        }

        match request {
            RaftRequest::ChooseStage(stage) => self.choose_stage(stage, common),
            RaftRequest::NextStage(stage) => {
                self.choose_stage(stage, common);
                self.tab = Tab::Task;
            }
            RaftRequest::OpenExercise(number) => self.go_to(RaftAddress::Exercise(number), common),
            RaftRequest::OpenDraft => self.go_to(RaftAddress::Draft(None), common),
            RaftRequest::Test => {
                if let Some(source) = self.begin_job(common) {
                    self.start_search(source, common);
                }
            }
            RaftRequest::Cancel => {
                self.clear_status(common);
                self.status = Status::Cancelled;
                self.workers.prepare(common);
            }
            RaftRequest::ShowLateDefeat => self.show_late_defeat(common),
            RaftRequest::RunFreely(node_count) => self.run_freely(node_count, common),

            RaftRequest::ShowTab(tab) => self.tab = tab,
            RaftRequest::ToggleHint => self.shows_hint = !self.shows_hint,
            RaftRequest::MoveDivider(percent) => {
                common.storage_mut().set(DIVIDER_KEY, &format!("{percent:.2}"))
            }
            RaftRequest::Download => {
                if let Some(text) = self.source(&common.ui) {
                    common.ask_job(Job::Download { name: "raft.js".into(), text: (*text).into() });
                }
            }
            RaftRequest::OpenFile(bytes) => {
                let text = bytes.and_then(|bytes| String::from_utf8(bytes).ok());
                match text.filter(|text| !text.contains('\0')) {
                    Some(text) => self.replace_code(DraftEdit::Replace(text.into()), common),
                    None => common.show_toast(common.translate(Text::OwnRaftBadFile)),
                }
            }
            RaftRequest::StartOver => self.replace_code(DraftEdit::SetAside, common),
            RaftRequest::RestoreEarlier => {
                self.replace_code(DraftEdit::RestoreEarlier, common);
                self.replacement = None;
                common.next_focus = Some("raft-tab-code");
            }
            RaftRequest::AdoptLink => self.adopt_link(common),
            RaftRequest::ConfirmPartialLink(is_accepted) => {
                self.offers_partial_link = false;
                if is_accepted {
                    self.share(false, common);
                }
            }

            RaftRequest::ToggleAllFields => self.shows_all_fields = !self.shows_all_fields,
            RaftRequest::SetSpeed(speed) => self.speed = speed,
            RaftRequest::SelectNode(node) => self.selected_node = node,
            RaftRequest::Point(part) => self.pointed = part,
            RaftRequest::SwitchRun
            | RaftRequest::Playback(_)
            | RaftRequest::GoToStep(_)
            | RaftRequest::Seek(_)
            | RaftRequest::Act(_) => self.on_playback_request(request),
        }
    }

    pub fn on_worker(&mut self, id: WorkerId, answer: RaftAnswer, common: &mut Common) -> Response {
        match self.workers.receive(id, &answer, common) {
            Some(Task::Batch(search, batch)) => self.on_batch(search, &batch, answer, common),
            Some(Task::Shown) => self.on_run(answer),
            None if matches!(answer, RaftAnswer::NotInstalled) => self.on_run(answer),
            None => {
                // The worker may have become ready.
                self.hand_out_batches(common);
                return Response::Unchanged;
            }
        }
        Response::Done
    }

    /// Asks for the next frame and for more of a free run, if they are needed.
    pub fn continue_playback(&mut self, common: &mut Common) {
        let Status::Shown(playback) = &mut self.status else { return };
        if playback.is_playing() {
            common.ask(Effect::RequestTick);
        }
        if let Some(plan) = playback.free.as_mut().and_then(FreePlay::next_request)
            && let Some(source) = &self.status_source
        {
            self.workers.cancel(|task| *task == Some(Task::Shown), common);
            self.workers.start(Task::Shown, RaftJob::Run(source.to_string(), plan), common);
        }
    }

    /// Ends the run or the test that is shown, and forgets its result. A test that has a provisional
    /// verdict goes on in the background.
    pub fn clear_status(&mut self, common: &mut Common) {
        self.workers.cancel(|task| *task == Some(Task::Shown), common);
        self.stop_watching(common);
        self.offers_partial_link = false;
        self.is_failure_late = false;
        self.status = Status::Idle;
        self.status_source = None;
        self.selected_node = 0;
        self.pointed = None;
    }

    pub fn show_failure(&mut self, failure: Box<Failure>) {
        if failure.line.is_some() || self.device.has_two_columns {
            self.tab = Tab::Code;
        }
        // An error changes few fields, and those that it has read matter more.
        self.shows_all_fields |= failure.rule == Rule::ValidCode;
        self.selected_node = failure.node.unwrap_or(0);
        self.status = Status::Shown(Box::new(Playback::of_failure(failure)));
    }

    pub fn show_error(&mut self, message: String) {
        self.show_problem(Problem::of_answer(RaftAnswer::Error(message)));
    }

    pub fn show_problem(&mut self, problem: Problem) {
        if problem.line.is_some() {
            self.tab = Tab::Code;
        }
        self.status = Status::Problem(problem);
    }

    fn on_playback_request(&mut self, request: RaftRequest) {
        let Status::Shown(playback) = &mut self.status else { return };
        match request {
            RaftRequest::SwitchRun => {
                playback.switch_run();
                self.selected_node = 0;
            }
            RaftRequest::GoToStep(step) => playback.go_to_step(step),
            RaftRequest::Seek(time) => playback.seek(time),
            RaftRequest::Playback(verb) => {
                playback.apply(verb);
                if matches!(verb, Verb::Step | Verb::StepBack)
                    && let Some(event) = playback.run().steps[..playback.step()].last()
                {
                    self.selected_node = event.node;
                }
            }
            RaftRequest::Act(action) => {
                if let Some(play) = playback.free.as_mut().filter(|play| !play.is_over()) {
                    play.act(action);
                }
            }
            _ => {}
        }
    }

    pub fn choose_stage(&mut self, stage: Stage, common: &mut Common) {
        if stage == self.stage {
            return;
        }
        self.clear_status(common);
        self.last_failure = None;
        self.stage = stage;
        if matches!(self.address, RaftAddress::Draft(_)) {
            self.address = RaftAddress::Draft(Some(stage));
        }
    }

    pub fn replace_code(&mut self, edit: DraftEdit, common: &mut Common) {
        let Some(code) = self.code(&common.ui) else { return };
        common.edit_draft(code.id().clone(), edit);
        self.replacement = self.source(&common.ui);
        self.tab = Tab::Code;
    }

    /// Forgets the last result, and returns the source that the next one will be about.
    fn begin_job(&mut self, common: &mut Common) -> Option<Rc<str>> {
        let source = self.source(&common.ui).filter(|_| self.can_run())?;
        self.clear_status(common);
        self.status_source = Some(Rc::clone(&source));
        Some(source)
    }

    fn run_freely(&mut self, node_count: usize, common: &mut Common) {
        if self.begin_job(common).is_some() {
            self.node_count = node_count;
            self.seed += 1;
            self.tab = Tab::Code;
            let play = FreePlay::new(self.stage, node_count, self.seed);
            let is_playing = !common.device.prefers_reduced_motion;
            self.status =
                Status::Shown(Box::new(Playback::of_free_run(play, node_count, is_playing)));
        }
    }

    /// Applies an answer about the run that is shown.
    fn on_run(&mut self, answer: RaftAnswer) {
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
    pub fn of_answer(answer: RaftAnswer) -> Self {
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
