//! The cards of the site's gallery, topic by topic. Each opens a scenario in the playground (the
//! simulator's page) or an experiment in the laboratory (the checkers' page).

use super::groups::{GROUPS, Group, topic_name, topic_of};
use super::related::{Link, RelatedPages};
use super::thumbnail;
use crate::learn::element::escape_xml;
use anyhow::{Context as _, Result};
use serde_json::{Value, json};
use switchyard_api::builtin::{self, TITLES};
use switchyard_laboratory::{self as laboratory, Builtin, builtins};
use switchyard_navigation::SiteSection;
use switchyard_view::text::{Lang, Text, scenario_headline, scenario_summary, scenario_title};

/// The scenarios that the gallery does not list, because another one shows their subject better.
/// The search still finds them, and their links work.
const UNLISTED: [&str; 3] = [
    // Nothing happens until the visitor stalls the server, which `metastable` does by itself.
    "retry-storm",
    // These runs look like those of `retry-budget` and `widths-generalized-assignment`.
    "retries-in-flight",
    "widths-linear-relaxation",
];
/// The number of cards whose titles describe a topic in the search.
const TITLES_IN_SEARCH: usize = 4;

/// The topics of the page, in its order.
pub struct Topics {
    /// The groups of scenarios, each with its topics.
    pub groups: Vec<(&'static Group, Vec<Topic>)>,
    pub laboratory: Vec<Topic>,
}

/// A list of cards, matching a group in the scenario selector of the playground or the laboratory.
pub struct Topic {
    /// The topic's HTML anchor, which is the same in both languages.
    pub id: String,
    /// The anchor of another of the selector's groups, whose cards this topic lists too.
    pub alias: Option<String>,
    pub title: String,
    pub cards: Vec<Card>,
}

/// A scenario or an experiment.
pub struct Card {
    /// The site section that opens this card: the playground or the laboratory.
    section: SiteSection,
    key: &'static str,
    title: String,
    headline: String,
    /// Additional text for the site search.
    summary: String,
    /// Links to pages on the same subject.
    pub related: Vec<Link>,
}

impl Topics {
    /// Collects the cards of all scenarios and experiments.
    pub fn read(lang: Lang) -> Result<Self> {
        let related = RelatedPages::read(lang)?;
        let mut groups = Vec::new();
        for group in &GROUPS {
            let topics =
                group.topics.iter().map(|label| Topic::of_scenarios(*label, &related, lang));
            groups.push((group, topics.collect::<Result<_>>()?));
        }

        let laboratory =
            laboratory::Group::ALL.map(|group| Topic::of_experiments(group, &related, lang));
        Ok(Self { groups, laboratory: laboratory.into() })
    }

    /// Returns all topics.
    pub fn iter(&self) -> impl Iterator<Item = &Topic> {
        self.groups.iter().flat_map(|(_, topics)| topics).chain(&self.laboratory)
    }
}

impl Topic {
    /// Returns the cards that the page shows.
    pub fn listed_cards(&self) -> impl Iterator<Item = &Card> {
        self.cards.iter().filter(|card| card.is_listed())
    }

    /// Returns the topic's entry in the search data.
    pub fn search_entry(&self, lang: Lang) -> Value {
        let href = format!("index.html#{}", self.id);
        let kind = lang.pick("Topic", "专题");
        let titles: Vec<_> =
            self.listed_cards().take(TITLES_IN_SEARCH).map(|card| card.title.as_str()).collect();
        json!({ "href": href, "kind": kind, "page": self.title, "title": "", "text": titles.join(" · "), "keywords": "" })
    }

    fn of_scenarios(label: Text, related: &RelatedPages, lang: Lang) -> Result<Self> {
        let mut cards = Vec::new();
        for (key, _) in TITLES {
            if topic_of(key) == label {
                let related = related.for_scenario(key)?;
                cards.push(Card { related, ..Card::from_scenario(key, lang)? });
            }
        }

        let anchor_of = |label| anchor(Lang::En.translate(label));
        Ok(Self {
            id: anchor_of(label),
            alias: (label == Text::GroupConsensus).then(|| anchor_of(Text::GroupStart)),
            title: topic_name(label, lang).to_owned(),
            cards,
        })
    }

    fn of_experiments(group: laboratory::Group, related: &RelatedPages, lang: Lang) -> Self {
        let card = |builtin| Card {
            related: related.for_experiments(group),
            ..Card::from_experiment(builtin, lang)
        };
        Self {
            id: anchor(&group.title().en),
            alias: None,
            title: group.title().get(lang).to_owned(),
            cards: builtins().filter(|builtin| builtin.group == group).map(card).collect(),
        }
    }
}

fn anchor(title: &str) -> String {
    let words = title.split(|ch: char| !ch.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").to_ascii_lowercase()
}

impl Card {
    fn from_scenario(key: &'static str, lang: Lang) -> Result<Self> {
        let scenario =
            builtin::scenario(key).with_context(|| format!("there is no scenario {key}"))?;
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
    fn is_listed(&self) -> bool {
        self.section != SiteSection::Playground || !UNLISTED.contains(&self.key)
    }

    /// Returns the URL that opens this card, relative to the site root.
    pub fn relative_url(&self) -> String {
        format!("{}/#{}", self.section.folder(), self.key)
    }

    /// Returns the card as an HTML list item, with its image from the folder `thumbnails`. The image
    /// has no alt text, since it adds nothing to the headline.
    pub fn html(&self, thumbnails: &str) -> String {
        let link =
            |Link { href, label }: &Link| format!("<a href=\"{href}\">{}</a>", escape_xml(label));
        format!(
            "<li><img src=\"{thumbnails}{}\" alt=\"\" loading=\"lazy\">\
             <h5><a href=\"[[root]]{}\">{}</a></h5><p>{}</p>{}</li>\n",
            thumbnail::file_name(self.section, self.key),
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
