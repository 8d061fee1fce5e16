//! The user's work: how each kind is entered, and the controls by which it is found again.
//!
//! Each piece has a mark that no other text contains.

use super::browser::{Browser, Profile};
use crate::dialogs::editor;
use crate::modes::brief::BriefRequest;
use crate::modes::builder::BuildRequest;
use crate::modes::jobs::JobsRequest;
use crate::modes::own_raft::own_draft_id;
use crate::modes::script::ScriptRequest;
use crate::programs::playground::Playground;
use crate::state::Command;
use crate::state::recorder::{RecorderRequest, StoryEdit};
use switchyard_api::jobs::table::Column;
use switchyard_api::link::RunLink;
use switchyard_api::script::Role;
use switchyard_drafts::draft::{DraftEdit, DraftId};
use switchyard_view::builder::{Change, Edit};

/// The number of times that a user presses a button which goes round the earlier versions.
const RESTORE_COUNT: usize = 10;

/// The end of a typed line, with what a careless store or link would change.
const AWKWARD_TEXT: &str = "  \t\"注释\" 100% & a+b=<c> \\n 🚂 ";

/// A kind of work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A change of a system in the builder.
    System,
    /// A scenario that is applied in the editor.
    AppliedScenario,
    /// A scenario that is left unfinished in the editor.
    ScenarioDraft,
    /// A cell of the table of jobs.
    Job,
    /// A script that runs.
    Script,
    /// A script with an error.
    BrokenScript,
    /// A design for a brief.
    Design,
    /// A sentence of a recorded story.
    Story,
    /// The code of a Raft node.
    Raft,
    /// The form that makes an exercise.
    ExerciseForm,
}

/// A piece of work that was entered.
#[derive(Clone, Debug)]
pub struct Work {
    pub mark: String,
    /// The student whom the address named, if the work is stored by student.
    pub student: String,
    /// The whole text, if it was typed into an editor. It must return byte for byte.
    text: Option<String>,
    home: Home,
}

/// The place where a user looks for a piece of work.
#[derive(Clone, Debug)]
enum Home {
    SavedRuns,
    /// The saved runs or, once a control has written the scenario anew, the editor with this draft.
    Applied(DraftId),
    /// An editor, with the name of its draft.
    Editor(DraftId),
    /// The script editor for this role, at this URL.
    Script(String, Role),
    /// The page at this URL.
    Page(String),
    /// The recorder, at this URL.
    Recorder(String),
}

impl Kind {
    pub const ALL: [Self; 10] = [
        Self::System,
        Self::AppliedScenario,
        Self::ScenarioDraft,
        Self::Job,
        Self::Script,
        Self::BrokenScript,
        Self::Design,
        Self::Story,
        Self::Raft,
        Self::ExerciseForm,
    ];

    /// Opens the editor for this kind of work, unless it is open.
    pub fn open_editor(self, browser: &mut Browser) {
        let mode = browser.ui().mode.key;
        match self {
            Self::System if mode != "builder" || browser.scenario().classes().is_empty() => {
                browser.send(Command::OpenBuilder(Some(0)))
            }
            Self::Job if mode != "jobs" => browser.send(Command::OpenJobs),
            Self::Job => browser.request(JobsRequest::SetPeriodic(None)),
            Self::Script | Self::BrokenScript if mode != "script" => {
                browser.send(Command::OpenSampleScript(Role::Queue))
            }
            Self::Design if mode != "brief" => follow_fragment(browser, "exercise=design-backlog"),
            Self::Story => {
                if mode == "game" {
                    browser.choose("raft-sandbox");
                }
                browser.send(Command::Record(RecorderRequest::Open));
            }
            Self::Raft if mode != "own-raft" => follow_fragment(browser, "raft"),
            Self::AppliedScenario | Self::ScenarioDraft
                if ["own-raft", "cluster", "beat"].contains(&mode) =>
            {
                browser.send(Command::CloseMode)
            }
            _ => {}
        }
        browser.wait();
    }

    /// Enters a piece of work with this `number` in the open editor. Returns it if the editor shows
    /// it, and has not refused it.
    pub fn enter(self, number: u64, browser: &mut Browser) -> Option<Work> {
        let ui = browser.ui().clone();
        let mark = if self == Self::Design {
            (700 + number).to_string()
        } else {
            format!("mark{number}x")
        };
        let page_of_student = format!("play/?student={}", ui.lasting_student);
        let page_of_student =
            if ui.lasting_student.is_empty() { "play/" } else { &page_of_student };
        let exercise_url = ui.exercise.as_ref().map(|exercise| {
            let student = exercise.assignment.student().map(|id| format!("&student={id}"));
            format!("play/?exercise={}{}", exercise.assignment.link(), student.unwrap_or_default())
        });

        let mut typed = None;
        let home = match self {
            Self::System => {
                browser.request(BuildRequest::Edit(Box::new(Edit::Rename(0, mark.clone()))));
                Home::SavedRuns
            }
            Self::AppliedScenario => {
                let mut scenario = browser.scenario();
                scenario.seed = 700 + number;
                if number.is_multiple_of(2) {
                    scenario.title = format!("Scenario {number}");
                }
                let text = format!("# {mark}{AWKWARD_TEXT}\n\n{}\n", scenario.to_yaml());
                let edit = DraftEdit::Replace(text.as_str().into());
                browser.send(Command::Draft(self.draft_id(browser), edit));
                browser.send(Command::OpenText(text.clone()));
                // A level refuses the text, and the editor of a script may apply its own draft.
                let running = browser.scenario();
                if running.seed == scenario.seed && !running.has_script() {
                    assert_eq!(scenario_text(browser), text);
                }
                typed = Some(text);
                Home::Applied(self.draft_id(browser))
            }
            Self::Job => {
                browser.request(JobsRequest::SetCell(0, Column::Name, mark.clone()));
                Home::SavedRuns
            }
            Self::Script | Self::BrokenScript => {
                let comment = if self == Self::Script { "//" } else { "}" };
                let source = format!("{}\n{comment} {mark}{AWKWARD_TEXT}\n", browser.editor_text());
                browser.request(ScriptRequest::TrySource(source.as_str().into()));
                typed = Some(source);
                Home::Script(
                    exercise_url.unwrap_or(page_of_student.to_owned()),
                    ui.mode.edited_role?,
                )
            }
            Self::Design => {
                let change = Change {
                    path: "workload.1.queue_limit".to_owned(),
                    yaml: (700 + number).to_string(),
                };
                browser.request(BriefRequest::Change(Ok(change)));
                Home::Page(exercise_url?)
            }
            Self::Story => {
                let steps = &ui.recorder.as_ref()?.recording.story.steps;
                browser.send(Command::Record(RecorderRequest::Edit(StoryEdit::Add)));
                let new_count = browser.ui().recorder.as_ref()?.recording.story.steps.len();
                if new_count == steps.len() {
                    return None;
                }
                let edit = StoryEdit::Reword(Some(new_count - 1), mark.clone());
                browser.send(Command::Record(RecorderRequest::Edit(edit)));
                Home::Recorder(page_of_student.to_owned())
            }
            Self::ScenarioDraft | Self::Raft | Self::ExerciseForm => {
                let id = self.draft_id(browser);
                let text = format!("{} {mark}{AWKWARD_TEXT}", draft_text(browser, &id));
                browser.send(Command::Draft(id.clone(), DraftEdit::Type(text.as_str().into())));
                typed = Some(text);
                Home::Editor(id)
            }
        };

        let student = if self == Self::Raft { ui.student } else { String::new() };
        let is_shown = matches!(home, Home::Editor(_)) || shown_work(browser).contains(&mark);
        is_shown.then_some(Work { mark, student, text: typed, home })
    }

    /// Returns the name of the draft that this kind's editor shows, as its component finds it.
    pub fn draft_id(self, browser: &Browser) -> DraftId {
        let ui = browser.ui();
        match self {
            Self::Raft => own_draft_id(&ui.student),
            Self::ExerciseForm => DraftId::new("maker", &ui.lasting_student),
            _ => editor::draft_id(&browser.common().frame.session(), ui),
        }
    }
}

impl Work {
    /// Returns whether a user finds the work in a new tab, with nothing but what `profile` has.
    pub fn is_reachable(&self, profile: &Profile) -> bool {
        let profile = Profile { refuses_writes: false, ..profile.clone() };
        let open = |url| Browser::with_profile(profile.clone(), &Playground, url);
        let is_in_saved_run = || {
            // A new tab deletes the runs that are over their limits.
            let runs = open("play/").profile.runs;
            let mut links = runs.values().filter_map(|(_, link)| RunLink::decode(link).ok());
            links.any(|link| {
                link.source.as_ref().is_some_and(|source| self.is_in(source.text()))
                    || link.to_scenario().to_yaml().contains(&self.mark)
            })
        };

        match &self.home {
            Home::SavedRuns => is_in_saved_run(),
            Home::Page(url) => shown_work(&open(url)).contains(&self.mark),
            Home::Applied(_) if is_in_saved_run() => true,
            Home::Editor(id) | Home::Applied(id) => {
                let restore = Command::Draft(id.clone(), DraftEdit::RestoreEarlier);
                self.appears(open("play/"), &restore, &|browser| draft_text(browser, id))
            }
            Home::Recorder(url) => {
                let mut browser = open(url);
                browser.send(Command::Record(RecorderRequest::Open));
                self.appears(
                    browser,
                    &Command::Record(RecorderRequest::RestoreEarlier),
                    &shown_work,
                )
            }
            Home::Script(url, role) => {
                let mut browser = open(url);
                if browser.ui().exercise.is_none() {
                    browser.send(Command::OpenSampleScript(*role));
                    browser.wait();
                }
                let restore = Command::to_mode(ScriptRequest::RestoreEarlier);
                self.appears(browser, &restore, &Browser::editor_text) || is_in_saved_run()
            }
        }
    }

    /// Returns whether `shown` has the work. Later typing only adds to its end.
    fn is_in(&self, shown: &str) -> bool {
        shown.contains(self.text.as_ref().unwrap_or(&self.mark))
    }

    /// Returns whether `read` gives the work, at once or after `restore` has been repeated.
    fn appears(
        &self,
        mut browser: Browser,
        restore: &Command,
        read: &dyn Fn(&Browser) -> String,
    ) -> bool {
        for _ in 0..RESTORE_COUNT {
            if self.is_in(&read(&browser)) {
                return true;
            }
            browser.send(restore.clone());
        }
        false
    }
}

/// Returns the text with which the scenario editor opens if it has no draft.
pub fn scenario_text(browser: &Browser) -> String {
    editor::original_text(&browser.common().player.session().borrow())
}

/// Returns the texts of the run and of the mode's editor.
pub fn shown_run(browser: &Browser) -> String {
    scenario_text(browser) + &browser.editor_text()
}

/// Returns the texts of the run, the mode's editor and the recorder.
pub fn shown_work(browser: &Browser) -> String {
    let recorded = browser.ui().recorder.as_ref().map(|it| it.recording.story.to_yaml());
    shown_run(browser) + &recorded.unwrap_or_default()
}

pub fn draft_text(browser: &Browser, id: &DraftId) -> String {
    browser.common().draft(id.clone()).text().map_or("", |text| text).to_owned()
}

/// Follows a link to `fragment` in the same page, for the same student.
pub fn follow_fragment(browser: &mut Browser, fragment: &str) {
    let fragment = browser.common().address.keeping_student(fragment);
    let page = browser.url().split('#').next().unwrap_or_default();
    browser.follow(&format!("{page}#{fragment}"));
}
