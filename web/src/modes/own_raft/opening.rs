//! Opens the draft, an exercise or a link, fetches the mode's files, and writes links.

use super::playback::Playback;
use super::{Exercise, OwnRaft, Problem, Tab};
use crate::page::{Common, Effect};
use std::rc::Rc;
use switchyard_drafts::draft::DraftEdit;
use switchyard_own_raft::{SharedRaft, Stage};
use switchyard_text::Text as Bilingual;
use switchyard_view::own_raft::RaftAddress;
use switchyard_view::share::FRAGMENT_LENGTH_MAX;
use switchyard_view::text::Text;

const STARTER: &str = include_str!("../../../../static/own-raft/raft.js");
const EXERCISE_INDEX: &str = "bugs/index.json";

impl OwnRaft {
    /// Shows the code at `address`. It runs only if an earlier test of it is unfinished.
    pub fn open(&mut self, address: RaftAddress, common: &mut Common) {
        if !matches!((&self.address, &address), (RaftAddress::Draft(_), RaftAddress::Draft(_))) {
            self.forget_searches(common);
        }
        self.clear_status(common);
        self.last_failure = None;
        self.original = None;
        self.exercise = None;
        self.tab = Tab::Code;
        self.shows_hint = false;
        self.replacement = None;
        self.address = address.clone();

        match address {
            RaftAddress::Draft(stage) => {
                self.original = Some(STARTER.into());
                let next_stage = self.code(&common.ui).map(|code| code.next_stage());
                self.stage = stage.or(next_stage).unwrap_or(Stage::Election);
                self.resume_searches(common);
            }
            RaftAddress::Exercise(number) => {
                common.ask(Effect::Fetch(self.url(EXERCISE_INDEX)));
                common.ask(Effect::Fetch(self.url(&exercise_path(number))));
            }
            RaftAddress::Link(fragment) => return self.open_link(&fragment),
        }
        self.workers.prepare(common);
    }

    /// Opens `address` unless it is open.
    pub fn go_to(&mut self, address: RaftAddress, common: &mut Common) {
        if address != self.address {
            self.open(address, common);
        }
    }

    /// Makes the code of the open link the student's draft, with the tests that are under way.
    pub fn adopt_link(&mut self, common: &mut Common) {
        let Some(source) = self.original.clone().filter(|_| self.is_link()) else { return };
        self.address = RaftAddress::Draft(Some(self.stage));
        self.original = Some(STARTER.into());
        self.replace_code(DraftEdit::Replace(source), common);
        for search in &self.searches {
            self.store_provisional(search, common);
        }
    }

    pub fn fetch_task(&self, common: &mut Common) {
        common.ask(Effect::Fetch(self.url(&self.task_path())));
    }

    pub fn on_fetched(&mut self, path: &str, text: &Result<String, String>, common: &Common) {
        if path == self.task_path() {
            self.task = Some(text.clone());
        } else if let RaftAddress::Exercise(number) = self.address {
            match text {
                Ok(index) if path == EXERCISE_INDEX => self.read_exercise(index, number),
                Ok(source) if path == exercise_path(number) => {
                    self.original = Some(source[..].into())
                }
                Ok(_) => {}
                Err(message) => self.show_error(message.clone()),
            }
            self.resume_searches(common);
        }
    }

    /// Copies a link to the code, with the run on the screen if the student `wants_run`. If the link
    /// cannot hold that run, the student is asked first.
    pub fn share(&mut self, wants_run: bool, common: &mut Common) {
        // Without code there is nothing to edit or run, so the address has all that is shown.
        let Some(source) = self.source(&common.ui) else {
            return copy_link(&self.address.fragment(), common);
        };
        let mut shared =
            SharedRaft { stage: self.stage, source: Some(source.to_string()), failure: None };
        let Some(without_run) = shared.encode() else {
            return common.show_toast(common.translate(Text::OwnRaftLinkTooLong));
        };
        if !wants_run || self.playback().is_none() {
            return copy_link(&without_run, common);
        }

        // The lines that a failure blames are those of the code that ran.
        let failure = self.playback().and_then(Playback::failure);
        shared.failure = failure.filter(|_| !self.is_edited(Some(&source))).cloned();
        if shared.failure.is_some()
            && let Some(fragment) = shared.encode().filter(|it| it.len() <= FRAGMENT_LENGTH_MAX)
        {
            return copy_link(&fragment, common);
        }
        self.offers_partial_link = true;
        common.ask(Effect::FocusSoon("raft-copy"));
    }

    fn open_link(&mut self, fragment: &str) {
        let Some(shared) = SharedRaft::decode(fragment) else {
            let (headline, reason) = (Text::OwnRaftBadLink, Bilingual::default());
            return self.show_problem(Problem { headline, reason, line: None });
        };
        self.stage = shared.stage;
        self.original = shared.source.map(Rc::from);
        self.status_source = self.original.clone();
        if let Some(failure) = shared.failure {
            self.show_failure(Box::new(failure));
        }
    }

    fn read_exercise(&mut self, index: &str, number: usize) {
        let exercises: Vec<Exercise> = serde_json::from_str(index).unwrap_or_default();
        self.exercise = exercises.into_iter().nth(number - 1);
        match &self.exercise {
            Some(exercise) => self.stage = exercise.stage,
            None => self.show_error(EXERCISE_INDEX.to_owned()),
        }
    }

    fn task_path(&self) -> String {
        format!("task-{}.md", self.lang.code())
    }

    /// Returns the URL of a file in `static/own-raft`.
    pub fn url(&self, path: &str) -> String {
        format!("{}own-raft/{path}", self.site_root)
    }
}

fn exercise_path(number: usize) -> String {
    format!("bugs/{number}.js")
}

fn copy_link(fragment: &str, common: &mut Common) {
    let [on_success, on_failure] =
        [Text::Copied, Text::OwnRaftNotCopied].map(|text| common.translate(text));
    let text = common.address.playground_url(fragment);
    common.ask(Effect::Copy { text, on_success, on_failure });
}
