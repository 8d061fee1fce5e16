//! The cards of the gallery, topic by topic.

use super::related::{Link, RelatedPages};
use super::thumbnail;
use crate::learn::element::escaped;
use anyhow::{Context as _, Result};
use serde_json::{Value, json};
use switchyard::builtin::{self, TITLES};
use switchyard::lab::{Builtin, Group, builtins};
use switchyard_picture::text::{GROUPS, Lang, scenario_group, scenario_headline, scenario_summary, scenario_title};
use switchyard_places::Place;

/// The scenarios to start with. All but the first stand in their own topics, too.
pub const SAMPLES: [&str; 8] =
    ["playground", "paxos-duel", "detect-swim", "feedback", "two-choices", "hot-key", "gang-deadlock", "graph-heft"];

/// A group of the playground's or the laboratory's chooser.
pub struct Topic {
    /// Its anchor, the same in both languages.
    pub id: String,
    pub title: String,
    pub cards: Vec<Card>,
}

/// A scenario or an experiment.
pub struct Card {
    /// The program that opens it.
    place: Place,
    key: &'static str,
    title: String,
    sentence: String,
    /// What else it is found by.
    summary: String,
    pub related: Vec<Link>,
}

/// All topics: the playground's, then the laboratory's.
pub fn topics(lang: Lang) -> Result<Vec<Topic>> {
    let related = RelatedPages::read(lang)?;
    let mut topics = Vec::new();
    for group in GROUPS {
        let own = TITLES.iter().map(|(key, _)| *key).filter(|key| scenario_group(key) == group);
        let keys = own.chain(SAMPLES.into_iter().skip(1).filter(|_| group == GROUPS[0]));
        let card = |key| Ok(Card { related: related.of_scenario(key)?, ..Card::of_scenario(key, lang)? });
        let cards = keys.map(card).collect::<Result<_>>()?;
        topics.push(Topic { id: anchor(Lang::En.translate(group)), title: lang.translate(group).to_owned(), cards });
    }
    for group in Group::ALL {
        let card = |builtin| Card { related: related.of_experiments(group), ..Card::of_experiment(builtin, lang) };
        let cards = builtins().filter(|builtin| builtin.group == group).map(card).collect();
        let title = [Place::Laboratory.name(lang), lang.pick(": ", "："), group.title().of(lang)].concat();
        topics.push(Topic { id: anchor(&group.title().en), title, cards });
    }
    topics.retain(|topic| !topic.cards.is_empty());
    Ok(topics)
}

fn anchor(title: &str) -> String {
    let words = title.split(|sign: char| !sign.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").to_ascii_lowercase()
}

impl Card {
    pub fn of_scenario(key: &'static str, lang: Lang) -> Result<Self> {
        let scenario = builtin::scenario(key).with_context(|| format!("there is no scenario {key}"))?;
        Ok(Self {
            place: Place::Playground,
            key,
            title: scenario_title(lang, key).unwrap_or(&scenario.title).to_owned(),
            sentence: scenario_headline(lang, key).with_context(|| format!("{key} has no headline"))?.to_owned(),
            summary: scenario_summary(lang, key).unwrap_or(&scenario.summary).to_owned(),
            related: Vec::new(),
        })
    }

    fn of_experiment(builtin: &Builtin, lang: Lang) -> Self {
        let [title, sentence] = [builtin.title(), builtin.summary()].map(|text| text.of(lang).to_owned());
        Self {
            place: Place::Laboratory,
            key: builtin.name,
            title,
            sentence,
            summary: String::new(),
            related: Vec::new(),
        }
    }

    /// From the root of the site.
    pub fn address(&self) -> String {
        format!("{}/#{}", self.place.folder(), self.key)
    }

    /// As an item of a list; its thumbnail is in the folder `thumbnails`. The picture says nothing that the sentence does not.
    pub fn html(&self, thumbnails: &str) -> String {
        let link = |Link { href, label }: &Link| format!("<a href=\"{href}\">{}</a>", escaped(label));
        format!(
            "<li><img src=\"{thumbnails}{}\" alt=\"\" loading=\"lazy\"><h3><a href=\"[[root]]{}\">{}</a></h3><p>{}</p>{}</li>\n",
            thumbnail::file(self.place, self.key),
            self.address(),
            escaped(&self.title),
            escaped(&self.sentence),
            self.related.iter().map(link).collect::<String>(),
        )
    }

    /// As the search reads it.
    pub fn search_entry(&self, lang: Lang) -> Value {
        let kind = match self.place {
            Place::Laboratory => lang.pick("Experiment", "实验"),
            _ => lang.pick("Scenario", "场景"),
        };
        let href = format!("../../{}", self.address());
        let text = format!("{} {}", self.sentence, self.summary);
        json!({ "href": href, "kind": kind, "page": self.title, "title": "", "text": text, "keywords": self.key })
    }
}
