//! Export requests to the background worker: a figure, or data, of a run in a link.

use super::{Kind, Request, draw};
use crate::player::Player;
use crate::text::{Lang, Text};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};
use std::io;
use switchyard::builtin;
use switchyard::clock::Time;
use switchyard::export::gantt::Bars;
use switchyard::export::metrics;
use switchyard::export::ndjson::Lines;
use switchyard::export::shiviz::Clocks;
use switchyard::export::tasks::Table;
use switchyard::link::RunLink;
use switchyard::session::Session;
use switchyard::session::Tree;
use switchyard::trace::Sink;
use switchyard::world::World;
use switchyard_database::{SaveFailure, save};
use switchyard_diagram::svg::ColourScheme;

/// A table or a log of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DataExport {
    /// Every event, a line of JSON each.
    Events,
    /// A row for each task.
    Tasks,
    /// A row for each stretch of running.
    Bars,
    /// Figures over time.
    Metrics,
    /// The events with vector clocks, for ShiViz.
    Shiviz,
    /// What `switchyard run --store` keeps. As the text of an order it is in Base64.
    Database,
}

impl DataExport {
    /// All of them.
    pub const ALL: [Self; 6] = [Self::Events, Self::Tasks, Self::Bars, Self::Metrics, Self::Shiviz, Self::Database];

    /// The end of its file's name.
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

    /// What it is called.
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

/// What is asked for. Kinds are told by their names, so that little code has to read and write them.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExportRequest {
    /// The run and its moment, as a link's fragment.
    pub run: String,
    /// The key of a [`Kind`], or the ending of [`DataExport`].
    pub what: String,
    /// The tag of a language.
    pub lang: String,
    /// The key of a [`ColourScheme`].
    pub colour_scheme: String,
    /// The figure's width.
    pub width: u32,
    /// Whether a caption stands below it.
    pub caption: bool,
    /// The address for its link.
    pub link: Option<String>,
}

impl ExportRequest {
    /// What was asked for, as text.
    ///
    /// # Errors
    /// Why there is no such run, or nothing of that name.
    pub fn render(self) -> Result<String, String> {
        let (session, at) = self.session()?;
        if let Some(data) = DataExport::ALL.into_iter().find(|data| data.extension() == self.what) {
            return export_data(data, &session, at, Lang::of_tag(&self.lang)).map_err(|error| error.to_string());
        }
        Ok(draw(&mut Player::from_session(session), at, &self.request()?))
    }

    /// The figure at each of these moments, as the frames of a clip. The run is simulated once for all.
    ///
    /// # Errors
    /// Why there is no such run, or no figure of that name.
    pub fn frames(self, moments: impl Iterator<Item = Time>) -> Result<impl Iterator<Item = String>, String> {
        let mut player = Player::from_session(self.session()?.0);
        let request = self.request()?;
        Ok(moments.map(move |at| draw(&mut player, at, &request)))
    }

    fn session(&self) -> Result<(Session, Time), String> {
        let mut shared = RunLink::decode(&self.run).map_err(|error| error.to_string())?;
        let link = &mut shared.link;
        link.tree = Tree::lone(link.inputs().to_vec());
        link.fingerprint = None;
        let at = std::mem::take(&mut link.at);
        Ok((shared.open().map_err(|problem| problem.to_string())?.0, at))
    }

    fn request(self) -> Result<Request, String> {
        let kind = Kind::ALL.into_iter().find(|kind| kind.key() == self.what);
        Ok(Request {
            kind: kind.ok_or_else(|| format!("there is no figure {:?}", self.what))?,
            lang: Lang::of_tag(&self.lang),
            colour_scheme: ColourScheme::ALL
                .into_iter()
                .find(|colour_scheme| colour_scheme.class_name() == self.colour_scheme)
                .unwrap_or_default(),
            width: self.width,
            caption: self.caption,
            link: self.link,
            ..Request::default()
        })
    }
}

/// Events between two looks at names: fewer than the world keeps them for.
const STEPS: u64 = 1_000;

/// The data of a run until `at`.
fn export_data(data: DataExport, session: &Session, at: Time, lang: Lang) -> io::Result<String> {
    let config = session.to_config();
    let mut world = World::from_config(&config).map_err(|problem| io::Error::other(problem.to_string()))?;
    let mut out = Vec::new();
    match data {
        DataExport::Events => {
            let mut lines = Lines::new(&mut out);
            run_in_batches(&mut world, at, &mut lines, |_, _| ());
            lines.check()?;
        }
        DataExport::Tasks => {
            let mut table = Table::default();
            run_in_batches(&mut world, at, &mut table, |world, table| table.learn_names(world));
            table.write(&world, &mut out)?;
        }
        DataExport::Bars => {
            let mut bars = Bars::default();
            run_in_batches(&mut world, at, &mut bars, |world, bars| bars.learn_names(world));
            bars.write(&world, &mut out)?;
        }
        DataExport::Metrics => {
            run_in_batches(&mut world, at, &mut (), |_, ()| ());
            let view = world.view();
            metrics::write(&view.metrics.series, view.now, &mut out)?;
        }
        DataExport::Shiviz => {
            let mut clocks = Clocks::default();
            run_in_batches(&mut world, at, &mut clocks, |_, _| ());
            clocks.write(&world, &mut out)?;
        }
        DataExport::Database => {
            return match save(config.as_scenario().and_then(builtin::key_of).unwrap_or("page"), &config, at) {
                Ok(file) => Ok(STANDARD.encode(file)),
                Err(SaveFailure::Scenario(problem)) => Err(io::Error::other(problem.to_string())),
                Err(SaveFailure::TooLong) => Err(io::Error::other(lang.translate(Text::DatabaseTooLong))),
            };
        }
    }
    String::from_utf8(out).map_err(io::Error::other)
}

fn run_in_batches<S: Sink>(world: &mut World, to: Time, sink: &mut S, mut pause: impl FnMut(&World, &mut S)) {
    while !world.run_some(to, STEPS, sink) {
        pause(world, sink);
    }
    pause(world, sink);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn order(what: &str) -> ExportRequest {
        let mut session = Session::new(builtin::scenario("playground").unwrap()).unwrap();
        session.seek(Time(4_000_000));
        ExportRequest {
            run: RunLink::of_branch(&session, session.now(), None).encode(),
            what: what.to_owned(),
            lang: "en".to_owned(),
            colour_scheme: "light".to_owned(),
            width: 960,
            caption: true,
            link: None,
        }
    }

    #[test]
    fn an_order_is_the_figure_that_is_drawn_without_it() {
        let mut player = Player::new(builtin::scenario("playground").unwrap()).unwrap();
        for kind in Kind::ALL {
            let drawn = draw(&mut player, Time(4_000_000), &Request { kind, ..Request::default() });
            assert_eq!(order(kind.key()).render().unwrap(), drawn, "{kind:?}");
        }
    }

    #[test]
    fn a_frame_is_the_figure_of_its_moment() {
        let frames: Vec<_> = order("stage").frames([Time(3_000_000), Time(4_000_000)].into_iter()).unwrap().collect();
        assert_eq!(frames[1], order("stage").render().unwrap());
        assert_ne!(frames[0], frames[1]);
    }

    #[test]
    fn data_ends_at_the_moment() {
        let first = |data: DataExport| order(data.extension()).render().unwrap();
        let events = first(DataExport::Events);
        assert!(events.lines().count() > 500);
        assert!(events.lines().all(|line| line.starts_with('{')));
        assert!(first(DataExport::Tasks).starts_with("task,class,"));
        assert!(first(DataExport::Bars).starts_with("node,task,class,"));
        assert!(first(DataExport::Metrics).lines().any(|line| line.contains(",waiting,")));
        assert_eq!(first(DataExport::Shiviz).lines().count(), 2 + 2 * events.lines().count());
    }

    #[test]
    fn what_does_not_exist_is_refused() {
        assert!(order("hologram").render().unwrap_err().contains("hologram"));
        assert!(ExportRequest { run: "nonsense".to_owned(), ..order("stage") }.render().is_err());
    }
}
