//! Thumbnails for every scenario and experiment in each language: a picture of a representative
//! time, as an SVG file that follows the colour theme.

use crate::reference::snapshot_time::representative_time;
use crate::{LANGUAGES, book};
use anyhow::{Context as _, Error, Result};
use std::path::Path;
use std::{fs, thread};
use switchyard_api::builtin::{self, TITLES};
use switchyard_api::scenario::Scenario;
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;
use switchyard_diagram::{JudgedRecording, Options, View};
use switchyard_laboratory::{LabInput, builtins};
use switchyard_navigation::SiteSection;
use switchyard_view::player::Player;
use switchyard_view::still::{FigureKind, FigureOptions, draw};

/// Drawing width of a scenario's picture, in CSS pixels.
const WIDTH: u32 = 760;
/// Drawing width of the whole cluster, which needs two columns of workers, in CSS pixels.
const CLUSTER_WIDTH: u32 = 960;
/// Drawing width of the diagrams in the laboratory (the page for experiments), in CSS pixels.
const DIAGRAM_WIDTH: u32 = 480;
/// Number of threads that draw thumbnails.
const THREADS: usize = 4;

/// Returns the file name of a thumbnail.
pub fn file_name(section: SiteSection, key: &str) -> String {
    format!("{}-{key}.svg", section.folder())
}

/// Writes all thumbnails into the language folders under `out`, each with the element `style`.
pub fn write_all(out: &Path, style: &str) -> Result<()> {
    let scenarios = TITLES.iter().map(|(key, _)| (SiteSection::Playground, *key));
    let subjects: Vec<_> = scenarios
        .chain(builtins().map(|builtin| (SiteSection::Laboratory, builtin.name)))
        .collect();
    let write = |&(section, key): &(SiteSection, &str)| {
        let svgs = match section {
            SiteSection::Laboratory => draw_experiment(key),
            _ => draw_scenario(builtin::scenario(key).context("a built-in scenario")?),
        };
        for ((_, folder), svg) in LANGUAGES.into_iter().zip(svgs.with_context(|| key.to_owned())?) {
            fs::write(
                out.join(folder).join(file_name(section, key)),
                crop(&svg, style).context("a picture has a size")?,
            )?;
        }
        Ok(())
    };
    let write_batch =
        |first: usize| subjects.iter().skip(first).step_by(THREADS).try_for_each(write);
    thread::scope(|scope| {
        let handles: Vec<_> =
            (0..THREADS).map(|first| scope.spawn(move || write_batch(first))).collect();
        handles
            .into_iter()
            .try_for_each(|handle| handle.join().expect("pictures are drawn without a panic"))
    })
}

/// Returns a `<style>` element with the colour variables of both themes. An image does not inherit
/// the page's variables, but its media query follows the page's colour scheme.
pub fn style() -> Result<String> {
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
    let (light, dark) = colours(":root {")
        .zip(colours(":root[data-theme=\"dark\"] {"))
        .context("tokens.css has two themes")?;
    Ok(format!(
        "<style>:root{{{light}}}@media (prefers-color-scheme: dark){{:root{{color-scheme: dark;{dark}}}}}</style>"
    ))
}

/// Fits `svg` to a 3:2 aspect ratio, centring a shorter picture and cutting the bottom off a taller
/// one.
fn crop(svg: &str, style: &str) -> Option<String> {
    let (width, height) = svg.split_once("viewBox=\"0 0 ")?.1.split_once('"')?.0.split_once(' ')?;
    let width: f64 = width.parse().ok()?;
    let height: f64 = height.parse().ok()?;
    let cropped_height = (width / 1.5).round();
    let top = ((height - cropped_height) / 2.0).min(0.0);
    Some(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 {top} {width} {cropped_height}\">{style}{svg}</svg>"
    ))
}

fn draw_scenario(scenario: Scenario) -> Result<[String; 2]> {
    let at = representative_time(&scenario)?;
    let width = if PictureKind::from_model(&Model::new(&scenario)) == PictureKind::Cluster {
        CLUSTER_WIDTH
    } else {
        WIDTH
    };
    let mut player = Player::new(scenario).map_err(Error::msg)?;
    let request = |lang| FigureOptions {
        // The picture for the scenario's topic, or else the whole cluster.
        kind: FigureKind::TopicPicture,
        lang,
        width,
        caption: false,
        ..FigureOptions::default()
    };
    Ok(LANGUAGES.map(|(lang, _)| draw(&mut player, at, &request(lang))))
}

fn draw_experiment(name: &str) -> Result<[String; 2]> {
    let experiment = LabInput::open(name).map_err(Error::msg)?;
    let Some(run) = experiment.recorded_run().map_err(Error::msg)? else {
        return draw_scenario(Scenario::parse(&experiment.about().text)?);
    };
    let view = if run.recording.history.is_some() { View::Operations } else { View::Messages };
    let judged =
        JudgedRecording::from_run(run, None).map_err(|error| Error::msg(error.to_string()))?;
    Ok(LANGUAGES.map(|(language, _)| {
        judged.draw(&Options { view, width: DIAGRAM_WIDTH, language, ..Options::default() }).svg
    }))
}
