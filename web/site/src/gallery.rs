//! The gallery, which the header's "Play" opens: both subjects, the stories, the design briefs, and
//! the built-in scenarios and experiments by topic.
//!
//! Only the filter needs JavaScript. JSON files next to the page hold its search data, and the
//! related links, headlines and featured cards that the interactive pages show.

mod activity;
mod card;
mod doors;
mod groups;
mod headlines;
mod page;
mod related;
mod thumbnail;

use crate::featured::FeaturedCards;
use crate::page_template::Page;
use crate::{LANGUAGES, poster};
use activity::Activity;
use anyhow::Result;
use card::Topics;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use switchyard_navigation::SiteSection;
use switchyard_view::text::Lang;

/// Writes the pages and data of the gallery in both languages into the site at `out`.
///
/// # Errors
/// Returns an error if a source cannot be read, a scenario cannot be run or a file cannot be
/// written.
pub fn write_pages(out: &Path, featured: &FeaturedCards) -> Result<()> {
    let style = thumbnail::style()?;
    for (lang, folder) in LANGUAGES {
        let topics = Topics::read(lang)?;
        let title = &format!("Switchyard · {}", page::title(lang));
        let description = lang.pick(
            "Watch a story, play a game, or open a scenario and break it. Each is a real run of the simulator.",
            "看故事、闯关，或者打开一个场景制造故障。它们都是模拟器的真实运行。",
        );
        Page {
            file: "index.html",
            head: "",
            section: Some(SiteSection::Scenarios),
            lang,
            title,
            description,
            body: &page::html(&topics, featured, lang)?,
        }
        .write(out)?;

        let cards = topics.iter().flat_map(|topic| &topic.cards);
        let related: BTreeMap<_, _> =
            cards.map(|card| (card.relative_url(), &card.related)).collect();
        let out = out.join(SiteSection::Scenarios.folder()).join(folder);
        fs::write(out.join("featured.json"), featured.to_json(lang, &style).to_string())?;
        fs::write(out.join("search.json"), serde_json::to_vec(&search_entries(&topics, lang)?)?)?;
        fs::write(out.join("related.json"), serde_json::to_vec(&related)?)?;
        fs::write(out.join("headlines.json"), headlines::to_json(lang)?.to_string())?;
    }
    Ok(())
}

/// Writes the posters and thumbnails of the scenarios into the site at `out`.
///
/// # Errors
/// Returns an error in the same cases as [`write_pages`].
pub fn write_images(out: &Path) -> Result<()> {
    let out = out.join(SiteSection::Scenarios.folder());
    for (lang, folder) in LANGUAGES {
        poster::write_all(&out.join(folder).join("posters"), lang)?;
    }
    thumbnail::write_all(&out, &thumbnail::style()?)
}

/// Returns the search data, in the order that settles ties.
fn search_entries(topics: &Topics, lang: Lang) -> Result<Vec<Value>> {
    let mut entries: Vec<_> = Activity::all(lang)?.iter().map(Activity::search_entry).collect();
    for topic in topics.iter() {
        entries.push(topic.search_entry(lang));
        entries.extend(topic.cards.iter().map(|card| card.search_entry(lang)));
    }
    Ok(entries)
}
