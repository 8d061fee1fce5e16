//! Fallback images of every built-in scenario, for embedded figures whose wasm module cannot run.
//! They show the cluster view and the topic-specific picture.

use crate::book;
use anyhow::{Context as _, Result};
use std::fs;
use std::path::Path;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::subject::PictureKind;
use switchyard_view::player::Player;
use switchyard_view::still::{FigureKind, FigureOptions, draw};

/// The latest time that is drawn. Every scenario has some activity by then.
const LATEST_STILL_TIME: Time = Time(12_500_000);

/// Writes the images of every built-in scenario into `folder`.
///
/// # Errors
/// Returns an error if a file cannot be written.
pub fn build(folder: &Path) -> Result<()> {
    fs::create_dir_all(folder).with_context(|| format!("{} cannot be made", folder.display()))?;
    // An image cannot use the font of its page, nor load a file.
    let ending_with_font = format!("<style>{}</style></svg>", book::read_static("font/font.css")?);
    for (key, _) in builtin::SCENARIOS {
        let scenario = builtin::scenario(key).with_context(|| format!("there is no {key}"))?;
        let mut player =
            Player::new(scenario).map_err(|error| anyhow::anyhow!("{key}: {error}"))?;
        let until = player.session().borrow().until();
        let at = Time(until.0 / 2).min(LATEST_STILL_TIME);
        let has_picture = player.frame().picture_kind != PictureKind::Cluster;
        // `Stage` is the cluster view, and `TopicPicture` the topic-specific picture.
        for (kind, suffix) in [(FigureKind::Stage, "svg")]
            .into_iter()
            .chain(has_picture.then_some((FigureKind::TopicPicture, "subject.svg")))
        {
            let file = folder.join(format!("{key}.{suffix}"));
            let svg = draw(&mut player, at, &FigureOptions { kind, ..FigureOptions::default() });
            fs::write(&file, svg.replace("</svg>", &ending_with_font))
                .with_context(|| format!("{} cannot be written", file.display()))?;
        }
    }
    Ok(())
}
