//! The cards of the site's gallery, topic by topic. Each opens a scenario in the playground (the
//! simulator's page) or an experiment in the laboratory (the checkers' page).

use super::related::{Link, RelatedPages};
use super::thumbnail;
use crate::learn::element::escape_xml;
use anyhow::{Context as _, Result};
use serde_json::{Value, json};
use switchyard_api::builtin::{self, ALL_TITLES};
use switchyard_laboratory::{Builtin, Group, builtins};
use switchyard_navigation::SiteSection;
use switchyard_view::text::{
    Lang, SCENARIO_GROUPS, scenario_group, scenario_headline, scenario_summary, scenario_title,
};

/// The scenarios that the gallery does not list, because another one shows their subject better.
/// The search still finds them, and their links work.
const UNLISTED: [&str; 3] = [
    // Nothing happens until the visitor stalls the server, which `metastable` does by itself.
    "retry-storm",
    // These runs look like those of `retry-budget` and `widths-generalized-assignment`.
    "retries-in-flight",
    "widths-linear-relaxation",
];

/// A group of cards, matching a group in the scenario selector of the playground or the laboratory.
pub struct Topic {
    /// The topic's HTML anchor, which is the same in both languages.
    pub id: String,
    pub title: String,
    pub cards: Vec<Card>,
}

/// A scenario or an experiment.
pub struct Card {
    /// The site section that opens this card: the playground or the laboratory.
    section: SiteSection,
    key: &'static str,
    pub title: String,
    headline: String,
    /// Additional text for the site search.
    summary: String,
    /// Links to pages on the same subject.
    pub related: Vec<Link>,
}

/// Returns the playground's topics, followed by the laboratory's.
pub fn topics(lang: Lang) -> Result<Vec<Topic>> {
    let related = RelatedPages::read(lang)?;
    let mut topics = Vec::new();
    for group in SCENARIO_GROUPS {
        let keys =
            ALL_TITLES.iter().map(|(key, _)| *key).filter(|key| scenario_group(key) == group);
        let card = |key| {
            Ok(Card { related: related.for_scenario(key)?, ..Card::from_scenario(key, lang)? })
        };
        let cards = keys.map(card).collect::<Result<_>>()?;
        topics.push(Topic {
            id: anchor(Lang::En.translate(group)),
            title: lang.translate(group).to_owned(),
            cards,
        });
    }

    for group in Group::ALL {
        let card = |builtin| Card {
            related: related.for_experiments(group),
            ..Card::from_experiment(builtin, lang)
        };
        let cards = builtins().filter(|builtin| builtin.group == group).map(card).collect();
        let title =
            [SiteSection::Laboratory.name(lang), lang.pick(": ", "："), group.title().get(lang)]
                .concat();
        topics.push(Topic { id: anchor(&group.title().en), title, cards });
    }

    topics.retain(|topic| !topic.cards.is_empty());
    Ok(topics)
}

fn anchor(title: &str) -> String {
    let words = title.split(|ch: char| !ch.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").to_ascii_lowercase()
}

impl Card {
    fn from_scenario(key: &'static str, lang: Lang) -> Result<Self> {
        let scenario =
            builtin::config(key).with_context(|| format!("there is no scenario {key}"))?.scenario;
        Ok(Self {
            section: SiteSection::Playground,
            key,
            title: scenario_title(lang, key).unwrap_or(&scenario.title).to_owned(),
            headline: scenario_headline(lang, key)
                .with_context(|| format!("{key} has no headline"))?
                .to_owned(),
            summary: scenario_summary(lang, key).unwrap_or(&scenario.summary).to_owned(),
            related: Vec::new(),
        })
    }

    fn from_experiment(builtin: &Builtin, lang: Lang) -> Self {
        let [title, headline] =
            [builtin.title(), builtin.summary()].map(|text| text.get(lang).to_owned());
        Self {
            section: SiteSection::Laboratory,
            key: builtin.name,
            title,
            headline,
            summary: String::new(),
            related: Vec::new(),
        }
    }

    /// Returns whether the gallery's page shows this card.
    pub fn is_listed(&self) -> bool {
        self.section != SiteSection::Playground || !UNLISTED.contains(&self.key)
    }

    /// Returns the URL that opens this card, relative to the site root.
    pub fn relative_url(&self) -> String {
        format!("{}/#{}", self.section.folder(), self.key)
    }

    /// Returns the card's image from the folder `thumbnails`. It has no alt text, since it adds
    /// nothing to the headline.
    pub fn image_html(&self, thumbnails: &str) -> String {
        let file = thumbnail::file_name(self.section, self.key);
        format!("<img src=\"{thumbnails}{file}\" alt=\"\" loading=\"lazy\">")
    }

    /// Returns the card as an HTML list item, with its image from the folder `thumbnails`.
    pub fn html(&self, thumbnails: &str) -> String {
        let link =
            |Link { href, label }: &Link| format!("<a href=\"{href}\">{}</a>", escape_xml(label));
        format!(
            "<li>{}<h3><a href=\"[[root]]{}\">{}</a></h3><p>{}</p>{}</li>\n",
            self.image_html(thumbnails),
            self.relative_url(),
            escape_xml(&self.title),
            escape_xml(&self.headline),
            self.related.iter().map(link).collect::<String>(),
        )
    }

    /// Returns the card's entry in the search data.
    pub fn search_entry(&self, lang: Lang) -> Value {
        let kind = match self.section {
            SiteSection::Laboratory => lang.pick("Experiment", "实验"),
            _ => lang.pick("Scenario", "场景"),
        };
        let href = format!("../../{}", self.relative_url());
        let text = format!("{} {}", self.headline, self.summary);
        json!({ "href": href, "kind": kind, "page": self.title, "title": "", "text": text, "keywords": self.key })
    }
}
