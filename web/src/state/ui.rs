//! UI state: the user's choices, none of which change the run.

use super::builder::BuilderState;
use super::cluster::ClusterDump;
use super::columns::ColumnDialog;
use super::database::OpenedDatabase;
use super::exercise::ActiveExercise;
use super::jobs::JobTable;
use super::knob::KnobState;
use super::layout::Layout;
use super::offer::Offer;
use super::present::Presentation;
use super::race::Race;
use super::script::EditorState;
use super::selection::{Selected, Selection};
use std::rc::Rc;
use switchyard::ids::Seq;
use switchyard::predicate::{EventCategory, ParseError};
use switchyard_picture::frame::Frame;
use switchyard_picture::library;
use switchyard_picture::panel::Tab;
use switchyard_picture::text::{Lang, Text, scenario_title};
use switchyard_picture::theme::Theme;
use switchyard_picture::views::EmbedLayout;

/// What a phone shows: there is room for one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pane {
    /// The stage.
    #[default]
    Stage,
    /// The inspector; a drawer on a tablet.
    Details,
    /// The panel of the chosen tab.
    Panel,
}

impl Pane {
    /// How the `data-pane` attribute spells it.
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
    /// What was done, or could not be.
    pub title: String,
    /// Why, with its place.
    pub detail: String,
    /// The path of the scenario field that an error is about, or empty.
    pub field: String,
    /// True when nothing went wrong.
    pub is_notice: bool,
    /// True when it is about the table in [`Ui::column_mapping`], and leads to the choice of its columns.
    pub offers_columns: bool,
}

impl Banner {
    /// Something went wrong.
    pub fn error(title: String, detail: String) -> Self {
        Self { title, detail, field: String::new(), is_notice: false, offers_columns: false }
    }

    /// Something was done, and there is more to say about it than a note can hold.
    pub fn notice(title: String, detail: String) -> Self {
        Self { title, detail, field: String::new(), is_notice: true, offers_columns: false }
    }
}

/// What lies over the page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Dialog {
    /// Nothing.
    #[default]
    None,
    /// What can be done with the page.
    Menu,
    /// How to use the page.
    Help,
    /// The scenario as text.
    Editor,
    /// The branches.
    Branches,
    /// What stops the run, and where to jump.
    Breakpoints,
    /// Figures and data as files.
    Export,
    /// What puts this run into another page.
    Embed,
    /// The form that makes an exercise of this run.
    ExerciseMaker,
    /// Every verb and every place to go to.
    Palette,
    /// Runs that the browser keeps.
    SavedRuns,
    /// The protocols and their mistakes.
    Protocols,
    /// The cluster that is shown, as a link or a file.
    Cluster,
    /// The runs and sweeps of a database.
    Database,
    /// The headings of a table, and the columns that they are.
    Columns,
    /// What a new system starts from.
    Templates,
}

/// The choices of the person before the page.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Ui {
    /// The language.
    pub lang: Lang,
    /// Light or dark.
    pub theme: Theme,
    /// What the inspector looks at.
    pub selected: Selected,
    /// What had the focus on the stage last: of the ring, and of the workers.
    pub last_focused: [Option<Selected>; 2],
    /// The event that was picked.
    pub selected_event: Option<Seq>,
    /// The event whose causes are shown: the one that was picked first, while the reader walks along them.
    pub explained_event: Option<Seq>,
    /// The panel under the stage.
    pub tab: Tab,
    /// What a phone shows, and the drawer of a low window.
    pub pane: Pane,
    /// True when the panel in the drawer takes the whole stage.
    pub has_wide_panel: bool,
    /// What lies over the page.
    pub dialog: Dialog,
    /// What went wrong last, until dismissed.
    pub banner: Option<Banner>,
    /// What is offered at the foot of the page.
    pub offer: Option<Offer>,
    /// A short note that goes away by itself.
    pub note: Option<String>,
    /// The built-in scenario that runs; `None` for one of the reader's own.
    pub builtin_index: Option<usize>,
    /// How many workers it has, when it is the default one, at this or another size.
    pub scaled_workers: Option<u16>,
    /// Whether the stage shows the picture of this scenario or the whole cluster, where the reader has chosen.
    pub prefers_picture: Option<bool>,
    /// The picture's knob, when it was turned.
    pub knob: Option<KnobState>,
    /// True while a file is dragged over the page.
    pub is_dragging_file: bool,
    /// How the page is divided.
    pub layout: Layout,
    /// What a figure in another page shows; `None` on the playground.
    pub embed: Option<EmbedLayout>,
    /// The table of jobs that stands where the stage and the panels stood.
    pub jobs: Option<JobTable>,
    /// The Kubernetes cluster that stands there.
    pub cluster: Option<ClusterDump>,
    /// The database that was opened last.
    pub database: Option<OpenedDatabase>,
    /// The last table whose headings were not all understood.
    pub column_mapping: Option<Rc<ColumnDialog>>,
    /// The exercise that the run is for.
    pub exercise: Option<Rc<ActiveExercise>>,
    /// The script editor, while it is open.
    pub editor: Option<EditorState>,
    /// The builder, while it is open.
    pub builder: Option<BuilderState>,
    /// The room, while the run is presented.
    pub presentation: Option<Presentation>,
    /// The race that stands where the stage and the panels stood.
    pub race: Option<Race>,
    /// What jumps lead to.
    pub jump_target: EventCategory,
    /// The sentence that was not understood, and why.
    pub parse_error: Option<(String, ParseError)>,
}

impl Ui {
    /// What is selected.
    pub fn selection(&self) -> Selection {
        Selection { selected: self.selected, event: self.selected_event }
    }

    /// Whether panels and inspector are shown: when they were asked for, and where what was shared needs them. The
    /// script editor and the builder take their room.
    pub fn shows_details(&self) -> bool {
        let is_asked = self.layout.shows_details || self.selected_event.is_some() || self.pane == Pane::Panel;
        is_asked && self.editor.is_none() && self.builder.is_none()
    }

    /// Whether the timeline grows with the run. The opening scenario is about what the reader does, seconds apart, and has no
    /// result to go to.
    pub fn has_growing_timeline(&self) -> bool {
        self.is_opening() && self.embed.is_none() && !self.shows_details() && self.presentation.is_none()
    }

    /// Whether the run is computed ahead. Its marks and result would give away what a figure, an exercise or a lecture asks.
    pub fn looks_ahead(&self) -> bool {
        let is_asking = self.embed.is_some() || self.exercise.is_some() || self.presentation.is_some();
        let is_hidden = self.cluster.is_some() || self.jobs.is_some();
        !(is_asking || is_hidden || self.editor.is_some() || self.is_opening())
    }

    /// True while the opening scenario is watched.
    fn is_opening(&self) -> bool {
        self.builtin_index == Some(0) && self.builder.is_none()
    }

    /// The index of the built-in scenario that runs, also with its knob turned.
    pub fn base_builtin_index(&self) -> Option<usize> {
        self.builtin_index.or(self.knob.as_ref().and_then(|turned| turned.builtin_index))
    }

    /// The key of that scenario.
    pub fn base_builtin_key(&self) -> Option<&'static str> {
        Some(library::builtins().nth(self.base_builtin_index()?)?.0)
    }

    /// What the scenario that runs is called.
    pub fn title(&self, frame: &Frame) -> String {
        let lang = self.lang;
        let session = frame.session();
        let own = Some(session.scenario().title.as_str()).filter(|own| !own.is_empty());
        (self.cluster.as_ref().map(|_| lang.translate(Text::ClusterTitle)))
            .or_else(|| self.exercise.as_ref()?.title(lang))
            .or_else(|| self.editor.as_ref().map(|_| lang.translate(Text::ScriptTitle)))
            .or_else(|| scenario_title(lang, self.base_builtin_key()?))
            .or(own)
            .unwrap_or(lang.translate(Text::OwnScenario))
            .to_owned()
    }

    /// True when protocols side by side stand in the place of the stage.
    pub fn shows_protocols(&self, frame: &Frame) -> bool {
        !frame.protocol_frames.is_empty() && frame.compared.is_none() && self.embed.is_none_or(|embed| embed.stage)
    }

    /// True when the stage can show a picture. Figures with `views=stage` are written for the whole cluster.
    pub fn has_picture(&self, frame: &Frame) -> bool {
        frame.picture_kind != switchyard::subject::PictureKind::Cluster
            && (self.editor.is_some() || self.embed.is_none_or(|embed| embed.starts_with_picture))
    }

    /// True when it does.
    pub fn shows_picture(&self, frame: &Frame) -> bool {
        self.has_picture(frame) && self.prefers_picture.unwrap_or(self.embed.is_some() || !self.layout.cluster_first)
    }

    /// The theme that is shown: the room's while the run is presented.
    pub fn shown_theme(&self) -> Theme {
        self.presentation.map_or(self.theme, Presentation::theme)
    }

    /// Whether time slows down by itself around elections; figures in other pages keep to their clock.
    pub fn has_auto_slowdown(&self) -> bool {
        self.layout.auto_slowdown && self.embed.is_none()
    }

    /// Opens a panel, on a phone too, and in the place of the script editor or the builder.
    pub fn show_panel(&mut self, tab: Tab) {
        self.tab = tab;
        self.pane = Pane::Panel;
        self.builder = None;
        self.editor.take_if(|_| self.exercise.is_none());
    }

    /// Remembers what has the focus on the stage, so that the tab key leads back to it.
    pub fn remember_focus(&mut self, subject: Selected) {
        self.last_focused[usize::from(matches!(subject, Selected::Worker(_)))] = Some(subject);
    }

    /// Nothing is selected any more: it was of another run.
    pub fn forget_selection(&mut self) {
        self.selected = Selected::System;
        self.last_focused = [None; 2];
        self.forget_event();
    }

    /// No event is picked any more, and nothing is asked.
    pub fn forget_event(&mut self) {
        self.selected_event = None;
        self.explained_event = None;
    }
}
