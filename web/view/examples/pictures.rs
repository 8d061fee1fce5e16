//! Renders the pictures of scenarios to SVG files, for inspection during development.
//!
//! `cargo run -p switchyard-view --example pictures -- FOLDER 1344x560,358x460 [FLAG]...
//! NAME[@SECONDS]...`
//!
//! `NAME` is a built-in scenario, the key of a `PictureKind`, or a scenario file. By default the
//! picture shows the state at 60 % of the run.
//!
//! | Flag | Effect |
//! | --- | --- |
//! | `dark`, `zh` | Selects the dark theme, or Chinese. |
//! | `stage` | Draws the cluster picture, whatever the scenario's topic. |
//! | `main` | Draws only the picture's main part. |
//! | `alone` | Draws only the ring of control nodes. |
//! | `live` | Draws the picture as the playground does, with its hint and its buttons. |

use std::{env, error::Error, fs, path::Path};
use switchyard_api::scenario::model::Model;
use switchyard_api::{builtin, clock::Time, scenario::Scenario, subject::PictureKind};
use switchyard_diagram::svg::{Colour, ColourScheme, SvgBuilder, TextStyle};
use switchyard_view::pictures::{Canvas, Picture};
use switchyard_view::{frame::Frame, player::Player, text::Lang};

const FLAGS: [&str; 6] = ["dark", "zh", "stage", "main", "alone", "live"];

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<_> = env::args().skip(1).collect();
    let [folder, sizes, names @ ..] = &arguments[..] else {
        return Err("a folder, sizes and names are needed".into());
    };
    let [dark, zh, stage, main, alone, live] =
        FLAGS.map(|flag| names.iter().any(|name| name == flag));
    let colour_scheme = if dark { ColourScheme::Dark } else { ColourScheme::Light };
    let lang = if zh { Lang::Zh } else { Lang::En };

    fs::create_dir_all(folder)?;
    for name in names.iter().filter(|name| !FLAGS.contains(&name.as_str())) {
        let (wanted, seconds) =
            name.split_once('@').map_or((name.as_str(), None), |(name, at)| (name, Some(at)));
        for (key, scenario) in scenarios(wanted)? {
            let frame = frame_at(scenario, seconds.map(str::parse).transpose()?)?;
            let kind = if stage { PictureKind::Cluster } else { frame.picture_kind };
            let picture =
                if alone { Picture::RING_ONLY } else { Picture::of_kind(kind).main_only_if(main) };

            let caption = (picture.caption)(&frame, lang);
            println!("{key} at {} µs: {} | {}", frame.view.now.0, caption.text, caption.detail);

            let title = format!("{key}: {}", caption.text);
            let time_suffix = seconds.map_or(String::new(), |at| format!("@{at}"));
            for size in sizes.split(',') {
                let (width, height) = size.split_once('x').ok_or("a size is WIDTHxHEIGHT")?;
                let mut canvas = Canvas::exact(&frame, lang, [width.parse()?, height.parse()?]);
                canvas.interaction.is_live = live;
                canvas.interaction.keeps_workers = live;
                canvas.interaction.shows_hint = live;
                let file = Path::new(folder).join(format!("{size}-{key}{time_suffix}.svg"));
                fs::write(file, render(picture, &canvas, colour_scheme, &title))?;
            }
        }
    }
    Ok(())
}

fn frame_at(scenario: Scenario, seconds: Option<f64>) -> Result<Frame, Box<dyn Error>> {
    let mut player = Player::new(scenario)?;
    player.seek(seconds.map_or(Time::NEVER, |at| Time((at * 1e6) as u64)));
    if seconds.is_none() {
        let end = player.frame().view.now;
        player.seek(Time(end.0 / 5 * 3));
    }
    player.set_playing(false);
    Ok(player.frame())
}

fn render(picture: Picture, canvas: &Canvas, colour_scheme: ColourScheme, title: &str) -> String {
    let mut svg = SvgBuilder::with_palette(colour_scheme.palette());
    let mut height = canvas.area.height;
    svg.transformed(16.0, 16.0, 1.0, |svg| height = height.max((picture.draw)(svg, canvas)));
    svg.text(16.0, height + 38.0, TextStyle::new(13.0, Colour::MutedText), title);
    let size = [canvas.area.width + 32.0, height + 50.0];
    svg.finish(size, Colour::StageBackground, canvas.lang.tag(), title, "")
}

fn scenarios(name: &str) -> Result<Vec<(String, Scenario)>, Box<dyn Error>> {
    if let Some(stem) = Path::new(name).file_stem()
        && Path::new(name).is_file()
    {
        return Ok(vec![(
            stem.to_string_lossy().into_owned(),
            Scenario::parse(&fs::read_to_string(name)?)?,
        )]);
    }

    if let Some(scenario) = builtin::scenario(name) {
        return Ok(vec![(name.to_owned(), scenario)]);
    }

    let of_kind: Vec<_> = builtin::SCENARIOS
        .iter()
        .filter_map(|(key, _)| Some(((*key).to_owned(), builtin::scenario(key)?)))
        .filter(|(_, scenario)| PictureKind::from_model(&Model::new(scenario)).key() == name)
        .collect();
    if of_kind.is_empty() {
        return Err(
            format!("{name} is not a file, a built-in scenario or a kind of picture").into()
        );
    }
    Ok(of_kind)
}
