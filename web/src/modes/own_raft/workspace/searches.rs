//! The tests that are under way. Once a test has a provisional verdict, it goes on in the
//! background while the student edits the code, runs it, or tests another stage.

use super::workers::Task;
use super::{Problem, Status, Workspace};
use crate::shell::host_messages;
use crate::state::Command;
use std::rc::Rc;
use switchyard_own_raft::{
    Batch, BatchResult, Failure, RuleKind, Schedule, SearchState, SplitSearch, Stage,
    WALKS_PER_TEST,
};
use switchyard_view::text::Text;
use switchyard_view::worker::raft::{RaftAnswer, RaftJob};

/// The test of one stage.
pub(super) struct Search {
    id: u32,
    pub stage: Stage,
    pub source: Rc<str>,
    /// The schedule of the last failure, which is tried before the first walk.
    schedule: Option<Schedule>,
    pub walks: SplitSearch<Defeat>,
    /// Whether the verdict's box is about this test.
    pub is_watched: bool,
    /// Whether the student has been given a provisional verdict.
    is_provisional: bool,
    /// Whether that verdict was a broken rule of speed.
    is_slowness_known: bool,
}

/// The reason why a test is not passed.
#[derive(Clone)]
pub(super) enum Defeat {
    Rule(Box<Failure>),
    Code(Problem),
}

/// A test that has failed after its provisional verdict, and waits to be shown.
pub(super) struct LateDefeat {
    pub stage: Stage,
    source: Rc<str>,
    pub defeat: Defeat,
}

impl Workspace {
    /// Starts a test of `source`, in place of any other of the selected stage.
    pub(super) fn start_search(&mut self, source: Rc<str>) {
        let stage = self.stage;
        self.cancel_searches(|search| search.stage == stage);
        self.late_defeats.retain(|late| late.stage != stage);

        // Unchanged code gets the search itself, and so the result that the command line gives.
        let last_failure = self.last_failure.as_ref().filter(|(failed, _)| *failed != source);
        self.search_count += 1;
        self.searches.push(Search {
            id: self.search_count,
            stage,
            schedule: last_failure.map(|(_, schedule)| schedule.clone()),
            source,
            walks: SplitSearch::new(stage, WALKS_PER_TEST, true),
            is_watched: true,
            is_provisional: false,
            is_slowness_known: false,
        });
        self.status = Status::Testing;
    }

    /// Returns the test that the verdict's box is about, while it is under way.
    pub(super) fn watched_search(&self) -> Option<&Search> {
        self.searches.iter().find(|search| search.is_watched)
    }

    /// Leaves the watched test to the background, or ends it if it has no verdict yet.
    pub(super) fn stop_watching(&mut self) {
        self.cancel_searches(|search| !search.is_provisional);
        for search in &mut self.searches {
            search.is_watched = false;
        }
    }

    /// Ends all tests, whose results would belong to other code than the one that is opened.
    pub(super) fn forget_searches(&mut self) {
        if self.searches.iter().any(|search| search.is_provisional && !search.is_slowness_known) {
            self.show_toast(Text::OwnRaftSearchDropped);
        }
        self.cancel_searches(|_| true);
        self.late_defeats.clear();
    }

    fn cancel_searches(&mut self, matches: impl Fn(&Search) -> bool) {
        for search in self.searches.extract_if(.., |search| matches(search)) {
            self.workers.cancel(|task| matches!(task, Task::Batch(id, _) if *id == search.id));
        }
    }

    /// Gives each free worker a batch, of the newest test that has one.
    pub(super) fn hand_out_batches(&mut self) {
        while let Some(search) = self.searches.iter_mut().rfind(|search| search.walks.has_batch())
            && self.workers.find_searcher()
            && let Some(batch) = search.walks.next_batch()
        {
            let job =
                RaftJob::Test(search.source.to_string(), batch.clone(), search.schedule.take());
            self.workers.start(Task::Batch(search.id, batch), job);
        }
    }

    /// Applies the `answer` to a `batch` of the test `id`, unless that test has ended.
    pub(super) fn on_batch(&mut self, id: u32, batch: &Batch, answer: RaftAnswer) {
        let Some(position) = self.searches.iter().position(|search| search.id == id) else {
            return;
        };
        let result = match answer {
            RaftAnswer::Tested(result) => result.map(Defeat::Rule),
            other => BatchResult::Failed(Defeat::Code(Problem::of_answer(other))),
        };

        let mut search = self.searches.remove(position);
        search.walks.receive(batch, result);
        match search.walks.state() {
            SearchState::Passed => return self.on_pass(&search),
            SearchState::Failed(defeat) => return self.on_defeat(&search, defeat.clone()),
            SearchState::Provisional(Some(slow)) if !search.is_slowness_known => {
                self.on_defeat(&search, slow.clone());
                search.is_provisional = true;
                search.is_slowness_known = true;
            }
            SearchState::Provisional(None) if !search.is_provisional => {
                self.status = Status::Provisional;
                search.is_provisional = true;
            }
            _ => {}
        }
        self.searches.insert(position, search);
    }

    /// Shows the first of the failures that were found in the background.
    pub(super) fn show_late_defeat(&mut self) {
        if self.late_defeats.is_empty() {
            return;
        }
        let LateDefeat { stage, source, defeat } = self.late_defeats.remove(0);
        self.choose_stage(stage);
        self.clear_status();
        self.status_source = Some(source);
        self.show_defeat(defeat);
    }

    fn on_pass(&mut self, search: &Search) {
        self.record(search, true);
        if search.stage == self.stage {
            self.last_failure = None;
        }
        if search.is_watched {
            self.status = Status::Passed(search.walks.events(), search.walks.remarks().to_vec());
        }
    }

    fn on_defeat(&mut self, search: &Search, defeat: Defeat) {
        let is_slowness = matches!(&defeat, Defeat::Rule(it) if it.rule.kind() == RuleKind::Speed);
        if is_slowness && search.is_slowness_known {
            return;
        }
        let is_fault_of_code = match &defeat {
            Defeat::Rule(_) => true,
            Defeat::Code(problem) => problem.headline == Text::OwnRaftCannotRun,
        };
        if is_fault_of_code {
            self.record(search, false);
        }

        // A run that the student is reading is never replaced without a click.
        if search.is_watched && self.playback().is_none() {
            self.show_defeat(defeat);
            self.is_failure_late = search.is_provisional;
        } else {
            self.late_defeats.retain(|late| late.stage != search.stage);
            let source = Rc::clone(&search.source);
            self.late_defeats.push(LateDefeat { stage: search.stage, source, defeat });
        }
    }

    fn show_defeat(&mut self, defeat: Defeat) {
        let failure = match defeat {
            Defeat::Rule(failure) => failure,
            Defeat::Code(problem) => return self.show_problem(problem),
        };

        if let Some(source) = self.status_source.clone() {
            if failure.rule.kind() == RuleKind::Safety {
                let job = RaftJob::FindConsequence(source.to_string(), failure.clone());
                self.workers.start(Task::Shown, job);
            }
            self.last_failure = Some((source, failure.schedule.clone()));
        }
        self.show_failure(failure);
    }

    /// Records the result of the test, and reports a pass to the page that embeds this one.
    fn record(&self, search: &Search, has_passed: bool) {
        let Search { stage, ref source, .. } = *search;
        if let Some(draft) = &self.draft {
            self.emit.emit(Command::to_mode(draft.record(stage, source, has_passed)));
        }
        if has_passed && self.is_embedded {
            host_messages::post(&[
                ("event", "solved".into()),
                ("code", "".into()),
                ("script", (&**source).into()),
                ("stage", stage.name().into()),
            ]);
        }
    }
}
