//! The tests that are under way. Once a test has a provisional verdict, it goes on in the
//! background while the student edits the code, runs it, or tests another stage. The storage has the
//! code of a provisional pass, so that a test which the page could not finish starts again.

use super::workers::Task;
use super::{OwnRaft, Problem, Status};
use crate::page::Common;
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
    pub standing: Standing,
}

/// The provisional verdict that the student has been given.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Standing {
    Open,
    PassedSoFar,
    /// A rule of speed is broken, and the search for a worse bug goes on.
    Slow,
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

impl OwnRaft {
    /// Starts a test of `source`, in place of any other of the selected stage.
    pub fn start_search(&mut self, source: Rc<str>, common: &mut Common) {
        let stage = self.stage;
        self.cancel_searches(|search| search.stage == stage, common);
        self.late_defeats.retain(|late| late.stage != stage);
        if let Some(code) = self.code(&common.ui) {
            common.storage_mut().remove(&code.provisional_key(stage));
        }

        // Unchanged code gets the search itself, and so the result that the command line gives.
        let last_failure = self.last_failure.as_ref().filter(|(failed, _)| *failed != source);
        let schedule = last_failure.map(|(_, schedule)| schedule.clone());
        self.add_search(stage, source).schedule = schedule;
        self.status = Status::Testing;
    }

    /// Starts the test of each stored provisional pass again, unless it is under way.
    pub fn resume_searches(&mut self, common: &Common) {
        let Some(code) = self.code(&common.ui).filter(|_| self.can_run()) else { return };
        for stage in Stage::ALL {
            if let Some(source) = common.ui.storage.get(&code.provisional_key(stage))
                && self.searches.iter().all(|search| search.stage != stage)
            {
                let is_watched = stage == self.stage && matches!(self.status, Status::Idle);
                if is_watched {
                    self.status = Status::Testing;
                    self.status_source = Some(Rc::clone(source));
                }
                let search = self.add_search(stage, Rc::clone(source));
                search.is_watched = is_watched;
                search.standing = Standing::PassedSoFar;
            }
        }
    }

    /// Stores the code of `search` if that has passed so far.
    pub fn store_provisional(&self, search: &Search, common: &mut Common) {
        if search.standing == Standing::PassedSoFar
            && let Some(code) = self.code(&common.ui)
        {
            common.storage_mut().set(&code.provisional_key(search.stage), &search.source);
        }
    }

    /// Returns the test that the verdict's box is about, while it is under way.
    pub fn watched_search(&self) -> Option<&Search> {
        self.searches.iter().find(|search| search.is_watched)
    }

    /// Leaves the watched test to the background, or ends it if it has no verdict yet.
    pub fn stop_watching(&mut self, common: &mut Common) {
        self.cancel_searches(|search| search.standing == Standing::Open, common);
        for search in &mut self.searches {
            search.is_watched = false;
        }
    }

    /// Ends all tests, whose results would belong to other code than the one that is opened.
    pub fn forget_searches(&mut self, common: &mut Common) {
        // The code of a link has no place in the storage, so its test cannot start again.
        let has_pass = self.searches.iter().any(|search| search.standing == Standing::PassedSoFar);
        if has_pass && self.is_link() {
            common.show_toast(common.translate(Text::OwnRaftSearchDropped));
        }
        self.cancel_searches(|_| true, common);
        self.late_defeats.clear();
    }

    /// Gives each free worker a batch, of the newest test that has one.
    pub fn hand_out_batches(&mut self, common: &mut Common) {
        while let Some(search) = self.searches.iter_mut().rfind(|search| search.walks.has_batch())
            && self.workers.find_searcher(common)
            && let Some(batch) = search.walks.next_batch()
        {
            let job =
                RaftJob::Test(search.source.to_string(), batch.clone(), search.schedule.take());
            self.workers.start(Task::Batch(search.id, batch), job, common);
        }
    }

    /// Applies the `answer` to a `batch` of the test `id`, unless that test has ended.
    pub fn on_batch(&mut self, id: u32, batch: &Batch, answer: RaftAnswer, common: &mut Common) {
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
            SearchState::Passed => return self.on_pass(&search, common),
            SearchState::Failed(defeat) => return self.on_defeat(&search, defeat.clone(), common),
            SearchState::Provisional(Some(slow)) if search.standing != Standing::Slow => {
                self.on_defeat(&search, slow.clone(), common);
                search.standing = Standing::Slow;
            }
            SearchState::Provisional(None) if search.standing == Standing::Open => {
                search.standing = Standing::PassedSoFar;
                self.store_provisional(&search, common);
            }
            _ => {}
        }
        self.searches.insert(position, search);
    }

    /// Shows the first of the failures that were found in the background.
    pub fn show_late_defeat(&mut self, common: &mut Common) {
        if self.late_defeats.is_empty() {
            return;
        }
        let LateDefeat { stage, source, defeat } = self.late_defeats.remove(0);
        self.choose_stage(stage, common);
        self.clear_status(common);
        self.status_source = Some(source);
        self.show_defeat(defeat, common);
    }

    fn add_search(&mut self, stage: Stage, source: Rc<str>) -> &mut Search {
        self.search_count += 1;
        self.searches.push_mut(Search {
            id: self.search_count,
            stage,
            source,
            schedule: None,
            walks: SplitSearch::new(stage, WALKS_PER_TEST, true),
            is_watched: true,
            standing: Standing::Open,
        })
    }

    fn cancel_searches(&mut self, matches: impl Fn(&Search) -> bool, common: &mut Common) {
        for search in self.searches.extract_if(.., |search| matches(search)) {
            self.workers
                .cancel(|it| matches!(it, Some(Task::Batch(id, _)) if *id == search.id), common);
        }
    }

    fn on_pass(&mut self, search: &Search, common: &mut Common) {
        self.record(search, Some(true), common);
        if common.ui.embed.is_some() {
            common.post_solved_script(&search.source, Some(search.stage.name()));
        }

        if search.stage == self.stage {
            self.last_failure = None;
        }
        if search.is_watched {
            self.status = Status::Passed(search.walks.events(), search.walks.remarks().to_vec());
        }
    }

    fn on_defeat(&mut self, search: &Search, defeat: Defeat, common: &mut Common) {
        let is_slowness = matches!(&defeat, Defeat::Rule(it) if it.rule.kind() == RuleKind::Speed);
        if is_slowness && search.standing == Standing::Slow {
            return;
        }
        let is_fault_of_code = match &defeat {
            Defeat::Rule(_) => true,
            Defeat::Code(problem) => problem.headline == Text::OwnRaftCannotRun,
        };
        self.record(search, is_fault_of_code.then_some(false), common);

        // A run that the student is reading is never replaced without a click.
        if search.is_watched && self.playback().is_none() {
            self.show_defeat(defeat, common);
            self.is_failure_late = search.standing != Standing::Open;
        } else {
            self.late_defeats.retain(|late| late.stage != search.stage);
            let source = Rc::clone(&search.source);
            self.late_defeats.push(LateDefeat { stage: search.stage, source, defeat });
        }
    }

    fn show_defeat(&mut self, defeat: Defeat, common: &mut Common) {
        let failure = match defeat {
            Defeat::Rule(failure) => failure,
            Defeat::Code(problem) => return self.show_problem(problem),
        };

        if let Some(source) = self.status_source.clone() {
            if failure.rule.kind() == RuleKind::Safety {
                let job = RaftJob::FindConsequence(source.to_string(), failure.clone());
                self.workers.start(Task::Shown, job, common);
            }
            self.last_failure = Some((source, failure.schedule.clone()));
        }
        self.show_failure(failure);
    }

    /// Stores whether the code `has_passed`, if that is known, in place of its provisional pass.
    fn record(&self, search: &Search, has_passed: Option<bool>, common: &mut Common) {
        let Some(code) = self.code(&common.ui) else { return };
        let storage = common.storage_mut();
        if let Some(has_passed) = has_passed {
            code.record(search.stage, &search.source, has_passed, storage);
        }

        // Another tab may be testing newer code.
        let key = code.provisional_key(search.stage);
        if storage.get(&key) == Some(&search.source) {
            storage.remove(&key);
        }
    }
}
