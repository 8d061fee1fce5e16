//! A thumbnail of each scenario and experiment in each language: its picture at the telling moment, as a file that follows the theme.

use crate::reference::moment::busy_time;
use crate::{LANGUAGES, book};
use anyhow::{Context as _, Error, Result};
use std::path::Path;
use std::{fs, thread};
use switchyard::builtin::{self, TITLES};
use switchyard::lab::{LabInput, builtins};
use switchyard::scenario::Scenario;
use switchyard_diagram::{Judged, Options, View};
use switchyard_picture::player::Player;
use switchyard_picture::still::{Kind, Request, draw};
use switchyard_picture::subject::Picture;
use switchyard_places::Place;

/// The width at which they are drawn, in CSS pixels.
const WIDTH: u32 = 760;
/// The same for the whole cluster, which needs room for two columns of workers.
const STAGE_WIDTH: u32 = 960;
/// The same for the laboratory's diagrams.
const DIAGRAM_WIDTH: u32 = 480;
/// How many are drawn at a time.
const THREADS: usize = 4;

/// The name of a thumbnail's file.
pub fn file(place: Place, key: &str) -> String {
    format!("{}-{key}.svg", place.folder())
}

/// Writes all into the folders of the languages in `out`.
pub fn write_all(out: &Path) -> Result<()> {
    let scenarios = TITLES.iter().map(|(key, _)| (Place::Playground, *key));
    let all: Vec<_> = scenarios.chain(builtins().map(|builtin| (Place::Laboratory, builtin.name))).collect();
    let style = style()?;
    let write = |&(place, key): &(Place, &str)| {
        let drawn = match place {
            Place::Laboratory => of_experiment(key),
            _ => of_scenario(builtin::scenario(key).context("a built-in scenario")?),
        };
        for ((_, folder), svg) in LANGUAGES.into_iter().zip(drawn.with_context(|| key.to_owned())?) {
            fs::write(out.join(folder).join(file(place, key)), crop(&svg, &style).context("a picture has a size")?)?;
        }
        Ok(())
    };
    let share = |first: usize| all.iter().skip(first).step_by(THREADS).try_for_each(write);
    thread::scope(|scope| {
        let shares: Vec<_> = (0..THREADS).map(|first| scope.spawn(move || share(first))).collect();
        shares.into_iter().try_for_each(|share| share.join().expect("pictures are drawn without a panic"))
    })
}

/// The tokens of both themes. An image does not inherit the page's, but its media query follows the page's colour scheme.
fn style() -> Result<String> {
    let tokens = book::read_static("styles/tokens.css")?;
    let colours = |selector: &str| {
        let (block, _) = tokens.split_once(selector)?.1.split_once('}')?;
        Some(
            block
                .lines()
                .map(str::trim)
                .filter(|line| line.contains(": #") || line.contains(": rgb"))
                .collect::<String>(),
        )
    };
    let (light, dark) =
        colours(":root {").zip(colours(":root[data-theme=\"dark\"] {")).context("tokens.css has two themes")?;
    Ok(format!(
        "<style>:root{{{light}}}@media (prefers-color-scheme: dark){{:root{{color-scheme: dark;{dark}}}}}</style>"
    ))
}

/// The picture at 3 to 2: a lower one in the middle, a higher one without its bottom.
fn crop(svg: &str, style: &str) -> Option<String> {
    let (width, height) = svg.split_once("viewBox=\"0 0 ")?.1.split_once('"')?.0.split_once(' ')?;
    let width: f64 = width.parse().ok()?;
    let height: f64 = height.parse().ok()?;
    let room = (width / 1.5).round();
    let top = ((height - room) / 2.0).min(0.0);
    Some(format!("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 {top} {width} {room}\">{style}{svg}</svg>"))
}

fn of_scenario(scenario: Scenario) -> Result<[String; 2]> {
    let at = busy_time(&scenario)?;
    let width = if Picture::of(&scenario).is_some() { WIDTH } else { STAGE_WIDTH };
    let mut player = Player::new(scenario).map_err(Error::msg)?;
    let request = |lang| Request { kind: Kind::Subject, lang, width, caption: false, ..Request::default() };
    Ok(LANGUAGES.map(|(lang, _)| draw(&mut player, at, &request(lang))))
}

fn of_experiment(name: &str) -> Result<[String; 2]> {
    let subject = LabInput::open(name).map_err(Error::msg)?;
    let Some(recording) = subject.recording().map_err(Error::msg)? else {
        return of_scenario(Scenario::parse(&subject.about().text)?);
    };
    let view = if recording.history.is_some() { View::Operations } else { View::Messages };
    let judged = Judged::new(recording, None).map_err(|error| Error::msg(error.to_string()))?;
    Ok(LANGUAGES
        .map(|(language, _)| judged.draw(&Options { view, width: DIAGRAM_WIDTH, language, ..Options::default() }).svg))
}
