//! Export requests to the background worker, which renders a figure or a data file for a run
//! encoded as a share link.

use super::{FigureKind, FigureOptions, StepChoice, draw_frame, draw_race, draw_story};
use crate::player::Player;
use crate::race::LaneChoice;
use crate::speed::Speed;
use crate::story::Story;
use crate::text::{Lang, Text};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};
use std::io;
use switchyard_api::builtin;
use switchyard_api::clock::{MICROS_PER_SECOND, Time};
use switchyard_api::export::gantt::Bars;
use switchyard_api::export::metrics;
use switchyard_api::export::ndjson::NdjsonWriter;
use switchyard_api::export::shiviz::VectorClockLog;
use switchyard_api::export::tasks::Table;
use switchyard_api::link::RunLink;
use switchyard_api::session::BranchTree;
use switchyard_api::session::Session;
use switchyard_api::trace::Sink;
use switchyard_api::world::World;
use switchyard_database::{SaveFailure, save_run};
use switchyard_diagram::svg::ColourScheme;

/// The frames per second of a clip. Must match `static/clip/clip.js`.
pub const CLIP_FRAME_RATE: u32 = 20;

/// A format in which the data of a run can be exported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DataExport {
    /// Every event, a line of JSON each.
    Events,
    /// A row for each task.
    Tasks,
    /// A row for each interval in which a task ran.
    Bars,
    /// Metrics over time.
    Metrics,
    /// The events with vector clocks, for ShiViz.
    Shiviz,
    /// The database that `switchyard run --store` writes. [`ExportRequest::render`] returns it in
    /// Base64.
    Database,
}

impl DataExport {
    /// All formats.
    pub const ALL: [Self; 6] =
        [Self::Events, Self::Tasks, Self::Bars, Self::Metrics, Self::Shiviz, Self::Database];

    /// Returns the file name extension.
    pub fn extension(self) -> &'static str {
        match self {
            Self::Events => "ndjson",
            Self::Tasks => "tasks.csv",
            Self::Bars => "gantt.csv",
            Self::Metrics => "metrics.csv",
            Self::Shiviz => "shiviz.log",
            Self::Database => "db",
        }
    }

    /// Returns the display name.
    pub fn label(self) -> Text {
        match self {
            Self::Events => Text::DataEvents,
            Self::Tasks => Text::DataTasks,
            Self::Bars => Text::DataBars,
            Self::Metrics => Text::DataMetrics,
            Self::Shiviz => Text::DataShiviz,
            Self::Database => Text::DataDatabase,
        }
    }
}

/// A request to export a figure or data. Enums are passed as strings, which keeps the serialisation
/// code small.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExportRequest {
    /// The run and the time to export, encoded as the fragment of a share link. The figure of a
    /// race shows all its lanes. A figure may also have the fragment of a story's step, which is
    /// `story=LINK&step=NUMBER`.
    #[serde(rename = "run")]
    pub run_fragment: String,
    /// The export format: the key of a [`FigureKind`], or the extension of a [`DataExport`].
    #[serde(rename = "what")]
    pub format: String,
    /// The tag of a language.
    pub lang: String,
    /// The key of a [`ColourScheme`].
    pub colour_scheme: String,
    /// The figure's width.
    pub width: u32,
    /// Whether to show a caption below the figure.
    pub caption: bool,
    /// The URL that the figure links to.
    pub link: Option<String>,
}

impl ExportRequest {
    /// Renders the requested figure or data as text.
    ///
    /// # Errors
    /// Returns an error if the run cannot be opened or exported, or the format is unknown.
    pub fn render(self) -> Result<String, String> {
        if let Some(data) = DataExport::ALL.into_iter().find(|data| data.extension() == self.format)
        {
            let (session, at) = open_at_start(self.decode()?)?;
            return export_data(data, &session, at, Lang::from_tag(&self.lang))
                .map_err(|error| error.to_string());
        }

        let request = self.figure_options()?;
        if let Some(address) = self.run_fragment.strip_prefix("story=") {
            let (link, step) = address.split_once("&step=").unwrap_or((address, ""));
            let is_storyboard = request.kind == FigureKind::Storyboard;
            let steps = if is_storyboard { StepChoice::All } else { StepChoice::parse(step)? };
            return draw_story(Story::parse(link)?, steps, &request);
        }

        let (mut run, at) = self.open_run()?;
        run.player.set_playing(false);
        Ok(run.draw(at, &request))
    }

    /// Renders the figure at each of `times`, as the frames of a video clip. The run is simulated
    /// only once.
    ///
    /// # Errors
    /// Returns an error if the run cannot be opened or the kind of figure is unknown.
    pub fn frames(self, times: Vec<Time>) -> Result<impl Iterator<Item = String>, String> {
        let (mut run, _) = self.open_run()?;
        let request = self.figure_options()?;
        // The player plays at the clip's speed, which decides whether messages have readable names.
        if let [first, second, ..] = times[..] {
            let frame_micros = MICROS_PER_SECOND / u64::from(CLIP_FRAME_RATE);
            run.player.set_speed(Speed::for_playback_time(second.since(first), frame_micros));
        }
        Ok(times.into_iter().map(move |at| run.draw(at, &request)))
    }

    /// Opens the run with its race at the start, and returns it with the link's time.
    fn open_run(&self) -> Result<(ExportedRun, Time), String> {
        let mut run_link = self.decode()?;
        let policies = std::mem::take(&mut run_link.lanes);
        let overrides = std::mem::take(&mut run_link.lane_sets);
        let (session, at) = open_at_start(run_link)?;
        let lanes = LaneChoice::all_from_link(session.model(), policies, overrides)
            .map_err(|error| error.to_string())?;

        let mut player = Player::from_session(session);
        if !lanes.is_empty() {
            player.begin_race(&lanes).map_err(|error| error.to_string())?;
        }
        Ok((ExportedRun { player, lanes }, at))
    }

    fn decode(&self) -> Result<RunLink, String> {
        RunLink::decode(&self.run_fragment).map_err(|error| error.to_string())
    }

    fn figure_options(&self) -> Result<FigureOptions, String> {
        let kind = FigureKind::ALL.into_iter().find(|kind| kind.key() == self.format);
        Ok(FigureOptions {
            kind: kind.ok_or_else(|| format!("there is no figure {:?}", self.format))?,
            lang: Lang::from_tag(&self.lang),
            colour_scheme: ColourScheme::ALL
                .into_iter()
                .find(|colour_scheme| colour_scheme.class_name() == self.colour_scheme)
                .unwrap_or_default(),
            width: self.width,
            caption: self.caption,
            link: self.link.clone(),
            ..FigureOptions::default()
        })
    }
}

/// A run that is drawn, with the competitors of its race if it has one.
struct ExportedRun {
    player: Player,
    lanes: Vec<LaneChoice>,
}

impl ExportedRun {
    fn draw(&mut self, at: Time, request: &FigureOptions) -> String {
        // A storyboard has room for one run.
        if self.lanes.is_empty() || request.kind == FigureKind::Storyboard {
            draw_frame(&mut self.player, at, request)
        } else {
            draw_race(&mut self.player, &self.lanes, at, request)
        }
    }
}

/// Opens the current branch of `link` at its start, and returns it with the link's time.
fn open_at_start(mut link: RunLink) -> Result<(Session, Time), String> {
    link.tree = BranchTree::single_branch(link.inputs().to_vec());
    // The fingerprint is a hash of the run at the link's time.
    link.fingerprint = None;
    let at = std::mem::take(&mut link.at);
    Ok((link.open().map_err(|problem| problem.to_string())?.0, at))
}

/// The number of simulation steps per batch. Task names are collected after each batch, before the
/// simulation discards them.
const BATCH_STEPS: u64 = 1_000;

/// Simulates the run up to `at` and returns its data in the format `data`.
fn export_data(data: DataExport, session: &Session, at: Time, lang: Lang) -> io::Result<String> {
    let scenario = session.to_scenario();
    let mut world =
        World::new(&scenario).map_err(|problem| io::Error::other(problem.to_string()))?;

    let mut out = Vec::new();
    match data {
        DataExport::Events => {
            let mut lines = NdjsonWriter::new(&mut out);
            run_in_batches(&mut world, at, &mut lines, |_, _| ());
            lines.check()?;
        }
        DataExport::Tasks => {
            let mut table = Table::default();
            run_in_batches(&mut world, at, &mut table, |world, table| {
                table.record_task_names(world)
            });
            table.write(&world, &mut out)?;
        }
        DataExport::Bars => {
            let mut bars = Bars::default();
            run_in_batches(&mut world, at, &mut bars, |world, bars| bars.record_task_names(world));
            bars.write(&world, &mut out)?;
        }
        DataExport::Metrics => {
            run_in_batches(&mut world, at, &mut (), |_, ()| ());
            let view = world.view();
            metrics::write(&view.metrics.series, &world.layers(), view.now, &mut out)?;
        }
        DataExport::Shiviz => {
            let mut clocks = VectorClockLog::default();
            run_in_batches(&mut world, at, &mut clocks, |_, _| ());
            clocks.write(&world, &mut out)?;
        }
        DataExport::Database => {
            return match save_run(builtin::key_of(&scenario).unwrap_or("page"), &scenario, at) {
                Ok(file) => Ok(STANDARD.encode(file)),
                Err(SaveFailure::Scenario(problem)) => Err(io::Error::other(problem.to_string())),
                Err(SaveFailure::TooLong) => {
                    Err(io::Error::other(lang.translate(Text::DatabaseTooLong)))
                }
            };
        }
    }

    String::from_utf8(out).map_err(io::Error::other)
}

fn run_in_batches<S: Sink>(
    world: &mut World,
    to: Time,
    sink: &mut S,
    mut after_batch: impl FnMut(&World, &mut S),
) {
    while !world.run_with_step_limit(to, BATCH_STEPS, sink) {
        after_batch(world, sink);
    }
    after_batch(world, sink);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::still::draw;

    fn export_request(format: &str) -> ExportRequest {
        let mut session = Session::new(builtin::scenario("playground").unwrap()).unwrap();
        session.seek(Time(4_000_000));
        ExportRequest {
            run_fragment: RunLink::from_branch(&session, session.now(), None).encode(),
            format: format.to_owned(),
            lang: "en".to_owned(),
            colour_scheme: "light".to_owned(),
            width: 960,
            caption: true,
            link: None,
        }
    }

    #[test]
    fn exported_figure_equals_the_directly_drawn_one() {
        let mut player = Player::new(builtin::scenario("playground").unwrap()).unwrap();
        for kind in FigureKind::ALL {
            let drawn = draw(
                &mut player,
                Time(4_000_000),
                &FigureOptions { kind, ..FigureOptions::default() },
            );
            assert_eq!(export_request(kind.key()).render().unwrap(), drawn, "{kind:?}");
        }
    }

    #[test]
    fn clip_frame_equals_the_figure_at_its_time() {
        let request = ExportRequest { caption: false, ..export_request("stage") };
        let times = vec![Time(3_999_900), Time(4_000_000)];
        let frames: Vec<_> = request.clone().frames(times).unwrap().collect();
        // The transcript begins with the caption, which depends on the speed.
        let drawing = |svg: &str| svg.split_once("</desc>").unwrap().1.to_owned();
        assert_eq!(drawing(&frames[1]), drawing(&request.render().unwrap()));
        assert_ne!(drawing(&frames[0]), drawing(&frames[1]));
    }

    #[test]
    fn only_a_slow_clip_names_messages() {
        let names_a_message = |step: u64| {
            let times = (0..20).map(|index| Time(1_000_000 + index * step)).collect();
            let mut frames = export_request("stage").frames(times).unwrap();
            frames.any(|svg| svg.contains(">AppendEntries<"))
        };
        assert!(names_a_message(1_000));
        assert!(!names_a_message(100_000));
    }

    #[test]
    fn data_exports_have_their_formats() {
        let export = |data: DataExport| export_request(data.extension()).render().unwrap();
        let events = export(DataExport::Events);
        assert!(events.lines().count() > 500);
        assert!(events.lines().all(|line| line.starts_with('{')));
        assert!(export(DataExport::Tasks).starts_with("task,class,"));
        assert!(export(DataExport::Bars).starts_with("node,task,class,"));
        assert!(export(DataExport::Metrics).lines().any(|line| line.contains(",waiting,")));
        assert_eq!(export(DataExport::Shiviz).lines().count(), 2 + 2 * events.lines().count());
    }

    #[test]
    fn unknown_format_and_invalid_link_are_rejected() {
        assert!(export_request("hologram").render().unwrap_err().contains("hologram"));
        assert!(
            ExportRequest { run_fragment: "nonsense".to_owned(), ..export_request("stage") }
                .render()
                .is_err()
        );
    }
}
