//! Renders the pictures of scenarios to SVG files, for inspection during development.
//!
//! `cargo run -p switchyard-picture --example pictures -- FOLDER 1344x560,358x460 [dark] [zh]
//! NAME[@SECONDS]...`
//!
//! `NAME` is a built-in scenario, the key of a `PictureKind`, or a scenario file. By default the
//! picture shows the state at 60 % of the run.

use std::{env, error::Error, fs, path::Path};
use switchyard_diagram::svg::{Colour, ColourScheme, SvgBuilder, TextStyle};
use switchyard_picture::subject::{Canvas, Picture};
use switchyard_picture::{player::Player, text::Lang};
use switchyard_playground::{builtin, clock::Time, scenario::Scenario, subject::PictureKind};

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<_> = env::args().skip(1).collect();
    let [folder, sizes, names @ ..] = &arguments[..] else {
        return Err("a folder, sizes and names are needed".into());
    };
    let has_flag = |word: &str| names.iter().any(|name| name == word);
    let colour_scheme = if has_flag("dark") { ColourScheme::Dark } else { ColourScheme::Light };
    let lang = if has_flag("zh") { Lang::Zh } else { Lang::En };
    fs::create_dir_all(folder)?;
    for name in names {
        let (wanted, seconds) =
            name.split_once('@').map_or((name.as_str(), None), |(name, at)| (name, Some(at)));
        for (key, scenario) in scenarios(wanted)? {
            let Some(picture) = Picture::for_scenario(&scenario) else { continue };
            let mut player = Player::new(scenario)?;
            player.seek(
                seconds.map_or(Ok(Time::NEVER), |at| {
                    at.parse().map(|at: f64| Time((at * 1e6) as u64))
                })?,
            );
            if seconds.is_none() {
                let end = player.frame().view.now;
                player.seek(Time(end.0 / 5 * 3));
            }
            let frame = player.frame();
            let caption = (picture.caption)(&frame, lang);
            println!("{key} at {} µs: {} | {}", frame.view.now.0, caption.text, caption.detail);
            for size in sizes.split(',') {
                let (width, height) = size.split_once('x').ok_or("a size is WIDTHxHEIGHT")?;
                let canvas = Canvas::new(&frame, lang, [width.parse()?, height.parse()?]);
                let mut svg = SvgBuilder::with_palette(colour_scheme.palette());
                let mut height = canvas.area.height;
                svg.transformed(16.0, 16.0, 1.0, |svg| {
                    height = height.max((picture.draw)(svg, &canvas))
                });
                svg.text(
                    16.0,
                    height + 38.0,
                    TextStyle::new(13.0, Colour::MutedText),
                    &format!("{key}: {}", caption.text),
                );
                let document = svg.finish(
                    [canvas.area.width + 32.0, height + 50.0],
                    Colour::StageBackground,
                    lang.tag(),
                    &key,
                    "",
                );
                let time_suffix = seconds.map_or(String::new(), |at| format!("@{at}"));
                fs::write(
                    Path::new(folder).join(format!("{size}-{key}{time_suffix}.svg")),
                    document,
                )?;
            }
        }
    }
    Ok(())
}

fn scenarios(name: &str) -> Result<Vec<(String, Scenario)>, Box<dyn Error>> {
    if let Some(stem) = Path::new(name).file_stem().filter(|_| Path::new(name).is_file()) {
        return Ok(vec![(
            stem.to_string_lossy().into_owned(),
            Scenario::parse(&fs::read_to_string(name)?)?,
        )]);
    }
    let all = builtin::SCENARIOS
        .iter()
        .filter_map(|(key, _)| Some(((*key).to_owned(), builtin::scenario(key)?)));
    Ok(all
        .filter(|(key, scenario)| key == name || PictureKind::from_scenario(scenario).key() == name)
        .collect())
}
