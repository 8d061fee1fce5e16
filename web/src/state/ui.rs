//! UI state: the user's choices, none of which change the run.

use super::column_mapping::ColumnDialog;
use super::database::OpenedDatabase;
use super::exercise::ActiveExercise;
use super::knob::KnobState;
use super::layout::Layout;
use super::mode::ModeFacts;
use super::offer::{Offer, Takeover};
use super::picture::PictureState;
use super::present::Presentation;
use super::race::Race;
use super::recorder::Recorder;
use super::selection::{SelectedItem, Selection};
use super::variants::ShownVariants;
use serde::{Deserialize, Serialize};
use std::ops::Range;
use std::rc::Rc;
use switchyard_api::ids::Seq;
use switchyard_api::predicate::EventCategory;
use switchyard_api::subject::PictureKind;
use switchyard_drafts::storage::Storage;
use switchyard_navigation::Place;
use switchyard_view::embed_layout::EmbedLayout;
use switchyard_view::frame::{ComparedBranch, Frame, StageSide};
use switchyard_view::library;
use switchyard_view::panel::Tab;
use switchyard_view::pictures::{ClickAction, Parts};
use switchyard_view::program::Program;
use switchyard_view::story;
use switchyard_view::text::{Lang, Text, scenario_title};
use switchyard_view::theme::Theme;

/// The part of the page shown on a phone, which fits only one at a time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pane {
    /// The stage: the animated picture of the run.
    #[default]
    Stage,
    /// The inspector; a drawer on a tablet.
    Details,
    /// The panel of the chosen tab.
    Panel,
}

impl Pane {
    /// Returns the value of the `data-pane` attribute.
    pub fn key(self) -> &'static str {
        match self {
            Self::Stage => "stage",
            Self::Details => "details",
            Self::Panel => "panel",
        }
    }
}

/// A message across the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Banner {
    /// A summary of what succeeded or failed.
    pub title: String,
    /// The explanation, including the location of an error.
    pub detail: String,
    /// The path of the scenario field that an error is about, or empty.
    pub field: String,
    /// Whether this is a notice rather than an error.
    pub is_notice: bool,
    /// Whether the banner concerns the table in [`Ui::column_mapping`] and links to the column
    /// dialog.
    pub offers_columns: bool,
}

impl Banner {
    /// Creates an error banner.
    pub fn error(title: String, detail: String) -> Self {
        Self { title, detail, field: String::new(), is_notice: false, offers_columns: false }
    }

    /// Creates an informational banner, for a message too long for a transient note.
    pub fn notice(title: String, detail: String) -> Self {
        Self { title, detail, field: String::new(), is_notice: true, offers_columns: false }
    }
}

/// The dialog that is open over the page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Dialog {
    /// No dialog.
    #[default]
    None,
    /// The main menu.
    Menu,
    /// The ways to share the run.
    Share,
    /// The scenario chooser.
    Scenarios,
    /// The help dialog.
    Help,
    /// The scenario as text.
    Editor,
    /// The run's branches (alternative timelines).
    Branches,
    /// The breakpoints and jump targets.
    Breakpoints,
    /// Figures and data as files.
    Export,
    /// The code for embedding this run in another page.
    Embed,
    /// The form that makes an exercise of this run.
    ExerciseMaker,
    /// The command palette, with all actions and navigation targets.
    Palette,
    /// The runs saved in the browser.
    SavedRuns,
    /// The consensus protocols and their deliberately faulty variants.
    Protocols,
    /// The cluster that is shown, as a link or a file.
    Cluster,
    /// The runs and sweeps of a database.
    Database,
    /// The mapping from an imported table's headings to columns.
    Columns,
    /// The templates for building a new system.
    Templates,
}

/// A comparison that covers the mode. The mode returns when the comparison is closed.
#[derive(Clone, Copy)]
pub enum Overlay<'a> {
    /// A race, which runs the same tasks under several policies.
    Race(&'a Race),
    /// Two branches (alternative timelines) of the run side by side.
    Compare(&'a ComparedBranch),
}

/// The state of the user interface, apart from the run itself.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Ui {
    /// The language.
    pub lang: Lang,
    /// The colour theme that the user chose.
    pub theme: Theme,
    /// The item shown in the inspector.
    pub selected: SelectedItem,
    /// The open card and the other choices on the picture.
    pub picture: PictureState,
    /// The event that was picked.
    pub selected_event: Option<Seq>,
    /// The event whose causes are shown. It stays the same while the user visits those causes.
    pub explained_event: Option<Seq>,
    /// The panel under the stage.
    pub tab: Tab,
    /// The pane shown on a phone, or in the drawer of a short window.
    pub pane: Pane,
    /// Whether the panel in the drawer covers the whole stage.
    pub has_wide_panel: bool,
    /// The open dialog.
    pub dialog: Dialog,
    /// The latest error or notice, shown until dismissed.
    pub banner: Option<Banner>,
    /// The suggested action shown at the foot of the page.
    pub offer: Option<Offer>,
    /// The state of the offer to cancel the script's faults.
    pub takeover: Takeover,
    /// A short note that goes away by itself.
    pub toast: Option<String>,
    /// Index of the running built-in scenario, or `None` for a custom one.
    pub builtin_index: Option<usize>,
    /// Whether the run is the sandbox without a script, under any protocols.
    pub is_sandbox: bool,
    /// Whether the run is the scheduling sandbox or a variant of it.
    pub is_scheduling_sandbox: bool,
    /// Number of workers if the default scenario is running, at its original or another size.
    pub scaled_workers: Option<u16>,
    /// Whether the user chose the scenario's picture over the whole cluster, or `None` if they have
    /// not chosen.
    pub prefers_picture: Option<bool>,
    /// The setting of the picture's knob (adjustable parameter), if the user has changed it.
    pub knob: Option<KnobState>,
    /// The settings of the table of jobs that the user has left to watch its run, as in a link.
    /// The run has only those of its own discipline, and the knob needs the others.
    pub table_settings: Option<String>,
    /// Whether a file is being dragged over the page.
    pub is_dragging_file: bool,
    /// The page layout.
    pub layout: Layout,
    /// The layout when embedded as a figure in another page, or `None` in the standalone
    /// playground.
    pub embed: Option<EmbedLayout>,
    /// Whether this is an embedded figure that plays at a constant speed.
    pub keeps_speed: bool,
    /// The description of the mode that fills the page.
    pub mode: ModeFacts,
    /// The browser's storage, with the drafts.
    pub storage: Rc<Storage>,
    /// The ID of the student whom the address names, or an empty string.
    pub student: String,
    /// Whether the student must type an ID, without which an exercise gives no completion code.
    pub asks_for_student_id: bool,
    /// The student's ID if the query string has it, or else an empty string. The page overwrites the
    /// fragment, so only this ID is sure to find a draft again after a reload.
    pub lasting_student: String,
    /// Whether the browser has failed to autosave the user's own scenario.
    pub has_unsaved_run: bool,
    /// Whether the user has dismissed the notice that the browser does not save their work.
    pub is_storage_notice_dismissed: bool,
    /// The database that was opened last.
    pub database: Option<OpenedDatabase>,
    /// The last table whose headings were not all understood.
    pub column_mapping: Option<Rc<ColumnDialog>>,
    /// The exercise that the run is for.
    pub exercise: Option<Rc<ActiveExercise>>,
    /// The presentation settings, while presentation mode is on.
    pub presentation: Option<Presentation>,
    /// The recorder of stories, while its form is open.
    pub recorder: Option<Rc<Recorder>>,
    /// The race (policy comparison), which is an overlay on the mode.
    pub race: Option<Race>,
    /// The variants of an embedded figure, if it has any.
    pub variants: Option<ShownVariants>,
    /// The category of events that the jump actions seek to.
    pub jump_target: EventCategory,
    /// A breakpoint condition that failed to parse, the offending characters, and the error.
    pub breakpoint_parse_error: Option<(String, Range<usize>, String)>,
}

impl Ui {
    /// Returns whether completion codes are withheld until the student has typed an ID.
    pub fn lacks_student_id(&self) -> bool {
        self.asks_for_student_id && self.student.is_empty()
    }

    /// Returns the parameter `student` for a link to an exercise. An empty one asks for the ID.
    pub fn student_parameter(&self) -> Option<&str> {
        let assigned = self.exercise.as_ref().and_then(|exercise| exercise.assignment.student());
        assigned.or(self.asks_for_student_id.then_some(""))
    }

    /// Returns the overlay that covers the mode. An overlay is hidden while the run is, so a race
    /// that is opened behind the job table appears when the table is closed.
    pub fn overlay<'a>(&'a self, frame: &'a Frame) -> Option<Overlay<'a>> {
        if self.mode.hides_run {
            return None;
        }
        let race = self.race.as_ref().map(Overlay::Race);
        race.or(frame.compared.as_ref().map(Overlay::Compare))
    }

    /// Returns the entry of the header that is marked as the current one.
    pub fn place(&self) -> Place {
        if self.dialog == Dialog::Templates {
            return Place::Build;
        }
        self.mode.place.unwrap_or(Place::Play)
    }

    /// Returns the selected item and event.
    pub fn selection(&self) -> Selection {
        Selection { selected: self.selected, event: self.selected_event }
    }

    /// Returns whether the panels and inspector are shown: on request, or when a selected event or
    /// open panel needs them. The script editor and the scenario builder replace them.
    pub fn shows_details(&self) -> bool {
        let is_requested =
            self.layout.shows_details || self.selected_event.is_some() || self.pane == Pane::Panel;
        is_requested
            && self.mode.edited_role.is_none()
            && !self.mode.is_designing
            && !self.has_brief()
    }

    /// Returns whether the timeline grows with the run. That suits the introductory scenario, which
    /// is about user actions seconds apart and has no final result to seek to. The sandbox has no
    /// script either, so its timeline grows in every view.
    pub fn has_growing_timeline(&self) -> bool {
        self.is_intro_scenario()
            && (self.is_sandbox
                || self.is_scheduling_sandbox
                || self.embed.is_none() && !self.shows_details() && self.presentation.is_none())
    }

    /// Returns whether the run is computed ahead of playback. Timeline marks and the result would
    /// spoil the question posed by an exercise, a lecture or a figure without the headline. A brief
    /// asks for a design, and shows its whole run.
    pub fn precomputes_run(&self) -> bool {
        let may_pose_question = self.embed.is_some_and(|embed| !embed.headline)
            || self.exercise.is_some()
            || self.mode.story.is_some()
            || self.presentation.is_some();
        !(may_pose_question && !self.has_brief()
            || self.mode.hides_run
            || self.mode.edited_role.is_some()
            || self.is_intro_scenario())
    }

    /// Returns whether an introductory scenario is shown, outside the builder.
    fn is_intro_scenario(&self) -> bool {
        let is_sandbox = self.is_sandbox || self.is_scheduling_sandbox;
        (is_sandbox || self.builtin_index.is_some_and(library::is_introduction))
            && !self.mode.is_designing
    }

    /// Returns whether the user is working on a brief.
    pub fn has_brief(&self) -> bool {
        self.exercise.as_ref().is_some_and(|exercise| exercise.design().is_some())
    }

    /// Returns whether the page says that the browser does not save the user's work.
    pub fn shows_storage_notice(&self) -> bool {
        (self.has_unsaved_run || self.storage.has_unsaved_work())
            && !self.is_storage_notice_dismissed
            && !self.mode.reports_storage
    }

    /// Returns the index of the running built-in scenario, even if its knob has been changed.
    pub fn base_builtin_index(&self) -> Option<usize> {
        self.builtin_index.or(self.knob.as_ref().and_then(|knob| knob.builtin_index))
    }

    /// Returns the key of the running built-in scenario, even if its knob has been changed.
    pub fn base_builtin_key(&self) -> Option<&'static str> {
        Some(library::builtins().nth(self.base_builtin_index()?)?.0)
    }

    /// Returns the localised title of the current scenario.
    pub fn title(&self, frame: &Frame) -> String {
        let lang = self.lang;
        let session = frame.session();
        let title = Some(session.scenario().title.as_str()).filter(|title| !title.is_empty());
        (self.mode.title.as_deref())
            .or_else(|| self.exercise.as_ref()?.title(lang))
            .or_else(|| scenario_title(lang, self.base_builtin_key()?))
            .or(title)
            .unwrap_or(lang.translate(Text::CustomScenario))
            .to_owned()
    }

    /// Returns whether the side-by-side protocol comparison replaces the stage.
    pub fn shows_protocols(&self, frame: &Frame) -> bool {
        !frame.protocol_frames.is_empty()
            && frame.compared.is_none()
            && self.embed.is_none_or(|embed| embed.stage)
    }

    /// Returns whether the stage can show a topic-specific picture. Figures with `views=stage`
    /// always expect the whole cluster.
    pub fn has_picture(&self, frame: &Frame) -> bool {
        frame.picture_kind != PictureKind::Cluster
            && Program::current().has_picture(frame.picture_kind)
            && (self.mode.edited_role.is_some()
                || self.has_brief() && !self.mode.is_designing
                || self.embed.is_none_or(|embed| embed.starts_with_picture))
    }

    /// Returns whether the stage currently shows the topic-specific picture.
    pub fn shows_picture(&self, frame: &Frame) -> bool {
        self.has_picture(frame)
            && self.prefers_picture.unwrap_or(
                self.embed.is_some()
                    || self.mode.is_designing
                    || self.has_brief()
                    || !self.layout.prefers_cluster_view,
            )
    }

    /// Returns whether a button switches between the picture and the whole cluster. The cluster of
    /// a single CPU would be an almost empty page.
    pub fn offers_stage_switch(&self, frame: &Frame) -> bool {
        let is_single_cpu =
            frame.picture_kind == PictureKind::Queue && frame.view.workers.len() < 2;
        self.has_picture(frame) && !(is_single_cpu && self.shows_picture(frame))
    }

    /// Returns the kind of picture that is drawn for `frame`. Compared branches and protocols show
    /// their clusters.
    pub fn picture_kind(&self, frame: &Frame) -> PictureKind {
        let is_alone = frame.side == StageSide::Current
            && (frame.compared.is_none() || self.presentation.is_some());
        if is_alone && self.shows_picture(frame) || matches!(frame.side, StageSide::Raced(_)) {
            frame.picture_kind
        } else {
            PictureKind::Cluster
        }
    }

    /// Returns whether the page is a figure that shows the overview of a cluster.
    pub fn shows_overview(&self) -> bool {
        self.embed.is_some_and(|embed| embed.overview)
    }

    /// Returns whether the stage shows `frame` as a system of tiers.
    pub fn shows_system(&self, frame: &Frame) -> bool {
        self.picture_kind(frame) == PictureKind::System
    }

    /// Returns whether the page is a figure whose author has put a control or a race in the place of
    /// the picture's knob.
    pub fn replaces_knob(&self) -> bool {
        self.variants.as_ref().is_some_and(|shown| shown.variants.control().is_some())
            || self.embed.is_some_and(|embed| embed.race)
    }

    /// Returns whether the page is an embedded figure of a system, which charts the whole run and
    /// links to the builder.
    pub fn is_system_figure(&self, kind: PictureKind) -> bool {
        kind == PictureKind::System
            && self.embed.is_some_and(|embed| embed.starts_with_picture && !embed.race)
            && self.exercise.is_none()
            && self.mode.is_plain_run()
    }

    /// Returns whether the causes of missed goals are confirmed by experiment. A plain figure does
    /// not download the worker for that.
    pub fn confirms_causes(&self) -> bool {
        self.embed.is_none() || self.exercise.is_some()
    }

    /// Returns whether the parts of the picture of `frame` open cards. A system has no nodes or
    /// messages, but tiers, which are selected.
    pub fn has_cards(&self, frame: &Frame) -> bool {
        let is_ending = self.mode.turns.is_some_and(|turns| turns.is_won);
        !is_ending
            && frame.side != StageSide::Compared
            && self.picture_kind(frame) != PictureKind::System
    }

    /// Returns whether selecting an item opens the inspector.
    pub fn has_inspector(&self) -> bool {
        self.embed.is_none()
            && self.presentation.is_none()
            && self.exercise.is_none()
            && self.mode.story.is_none()
    }

    /// Returns the key of the built-in story about the run in `frame`. A level is about Raft.
    pub fn story_key(&self, frame: &Frame) -> Option<&'static str> {
        if self.mode.turns.is_some() {
            return Some(story::OPENING_STORY);
        }
        story::key_for(self.base_builtin_key(), self.is_sandbox, frame)
    }

    /// Returns the parts that the picture leaves out: for the mode, for the newest recorded step
    /// while the run rests there, or for an embedded figure.
    pub fn hidden_parts(&self, frame: &Frame) -> Parts {
        match (self.mode.hidden_parts, &self.recorder) {
            (Some(parts), _) => parts,
            (None, Some(recorder)) => recorder.recording.hidden_at(frame.view.now),
            (None, None) => self.embed.map_or(Parts::NONE, |embed| embed.hidden),
        }
    }

    /// Returns whether the inspector is open.
    pub fn shows_inspector(&self) -> bool {
        self.has_inspector() && (self.shows_details() || self.selected != SelectedItem::System)
    }

    /// Returns the part that the picture highlights: that of the open card, or else the selection.
    pub fn selected_part(&self) -> Option<ClickAction> {
        self.picture.card.or(self.selected.part())
    }

    /// Returns the item to which actions apply: the highlighted one, or else that of the last card.
    pub fn action_subject(&self) -> SelectedItem {
        self.action_part().and_then(SelectedItem::from_part).unwrap_or_default()
    }

    /// Returns the part of the picture that stands for [`Self::action_subject`].
    pub fn action_part(&self) -> Option<ClickAction> {
        self.selected_part().or(self.picture.last_opened)
    }

    /// Returns the effective theme, which presentation mode overrides.
    pub fn shown_theme(&self) -> Theme {
        self.presentation.map_or(self.theme, Presentation::theme)
    }

    /// Returns whether playback slows down automatically around elections.
    pub fn has_auto_slowdown(&self) -> bool {
        self.layout.auto_slowdown && !self.keeps_speed
    }

    /// Shows the panel for `tab`, also on a phone.
    pub fn show_panel(&mut self, tab: Tab) {
        self.tab = tab;
        self.pane = Pane::Panel;
    }

    /// Returns the browser's storage for modification.
    pub fn storage_mut(&mut self) -> &mut Storage {
        Rc::make_mut(&mut self.storage)
    }

    /// Clears the selection and the choices on the picture, which refer to a previous run.
    pub fn forget_selection(&mut self) {
        self.selected = SelectedItem::System;
        self.picture = PictureState::default();
        self.forget_event();
    }

    /// Clears the selected event and the explained event.
    pub fn forget_event(&mut self) {
        self.selected_event = None;
        self.explained_event = None;
    }
}
