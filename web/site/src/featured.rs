//! The scenarios to start with, as picture cards that open their stories. The landing page and the
//! playground's chooser show this list, and the gallery some of its pictures.

use crate::miniature::{
    card_html, consensus, failures, miniature, placement, run_builtin, schedules, standalone,
};
use anyhow::{Context as _, Result};
use serde_json::{Value, json};
use switchyard_api::session::Session;
use switchyard_diagram::svg::SvgBuilder;
use switchyard_view::text::{Lang, scenario_title};

/// A built-in scenario that has a picture card.
struct Featured {
    key: &'static str,
    /// The question that the scenario answers, in English and Chinese.
    question: [&'static str; 2],
    /// Draws the card's picture from the finished run, which it may rewind.
    draw: fn(&mut SvgBuilder, &mut Session, Lang) -> Result<()>,
}

const FEATURED: [Featured; 12] = [
    Featured {
        key: "figure-8",
        question: ["Can an entry on a majority still be lost?", "多数节点都有的条目还会丢吗？"],
        draw: consensus::replaced_entry,
    },
    Featured {
        key: "paxos-duel",
        question: ["Can Paxos fail to choose a value?", "Paxos 会一直选不出值吗？"],
        draw: consensus::duel,
    },
    Featured {
        key: "lying-disk",
        question: ["What if a disk lies about its writes?", "磁盘谎报写入成功会怎样？"],
        draw: consensus::forgotten_entries,
    },
    Featured {
        key: "detect-swim",
        question: ["Is a node down, or only slow?", "节点是宕机了，还是响应慢？"],
        draw: failures::indirect_probes,
    },
    Featured {
        key: "metastable",
        question: ["Why does a stall become an outage?", "短暂停顿为何变成持续故障？"],
        draw: failures::lasting_overload,
    },
    Featured {
        key: "circuit-breaker",
        question: ["Can refusing calls help a server?", "拒绝调用能帮服务器恢复吗？"],
        draw: failures::breaker_states,
    },
    Featured {
        key: "sessions-ketama",
        question: ["Which keys move when a node leaves?", "节点离开时，哪些键要迁移？"],
        draw: placement::moved_keys,
    },
    Featured {
        key: "kube-funnel",
        question: ["Why is this pod pending?", "这个 Pod 为什么 Pending？"],
        draw: placement::pending_pod,
    },
    Featured {
        key: "convoy-fcfs",
        question: ["What if the long task goes first?", "长任务排在最前面会怎样？"],
        draw: schedules::convoy,
    },
    Featured {
        key: "easy-backfilling",
        question: ["When may a job jump the queue?", "作业什么时候可以插队？"],
        draw: schedules::backfilling,
    },
    Featured {
        key: "gang-deadlock",
        question: ["Why does nothing run on a full cluster?", "集群占满了，为何没有作业在运行？"],
        draw: placement::deadlocked_gangs,
    },
    Featured {
        key: "mapreduce",
        question: ["Can a copy overtake the slowest task?", "备份任务能赶超最慢的任务吗？"],
        draw: schedules::straggler,
    },
];

/// The cards in both languages.
pub struct FeaturedCards {
    english: Vec<Card>,
    chinese: Vec<Card>,
}

struct Card {
    key: &'static str,
    question: &'static str,
    title: String,
    /// The miniature, as an `<svg>` element.
    picture: String,
}

impl FeaturedCards {
    /// Runs the scenarios and draws their cards.
    ///
    /// # Errors
    /// Returns an error if a run lacks the event that its picture is about.
    pub fn draw() -> Result<Self> {
        let mut cards = Self { english: Vec::new(), chinese: Vec::new() };
        for featured in &FEATURED {
            let mut run = run_builtin(featured.key)?;
            cards.english.push(featured.card(&mut run, Lang::En)?);
            cards.chinese.push(featured.card(&mut run, Lang::Zh)?);
        }
        Ok(cards)
    }

    /// Returns the cards for the playground's chooser, which shows each picture as an image with
    /// the colours of the element `style`.
    pub fn to_json(&self, lang: Lang, style: &str) -> Value {
        let entry = |Card { key, question, title, picture }: &Card| {
            let picture = standalone(picture, style);
            json!({ "key": key, "question": question, "title": title, "picture": picture })
        };
        self.cards(lang).map(entry).collect()
    }

    /// Returns the cards as a section of a page, with the HTML `aside` next to its heading.
    pub fn section_html(&self, lang: Lang, aside: &str) -> String {
        let item = |Card { key, question, title, picture }: &Card| {
            card_html(&format!("play/#story={key}"), question, title, picture)
        };
        format!(
            "<section id=\"featured\"><div class=\"heading\"><h2>{}</h2>{aside}</div>\
             <ul class=\"picture-cards\">{}</ul></section>",
            lang.pick("Twelve stories to start with", "从这十二个故事开始"),
            self.cards(lang).map(item).collect::<String>(),
        )
    }

    /// Returns the `<svg>` element on the card of the scenario `key`, if it has a card.
    pub fn picture(&self, key: &str, lang: Lang) -> Option<&str> {
        self.cards(lang).find(|card| card.key == key).map(|card| card.picture.as_str())
    }

    fn cards(&self, lang: Lang) -> impl Iterator<Item = &Card> {
        lang.pick(&self.english, &self.chinese).iter()
    }
}

impl Featured {
    fn card(&self, run: &mut Session, lang: Lang) -> Result<Card> {
        let Self { key, question: [english, chinese], draw } = *self;
        // An earlier drawing may have rewound the run.
        run.seek(run.until());
        let title = scenario_title(lang, key).unwrap_or(&run.model().title).to_owned();
        let picture = miniature(|svg| draw(svg, run, lang)).context(key)?;
        Ok(Card { key, question: lang.pick(english, chinese), title, picture })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cards_show_the_results_of_their_runs() {
        let html = FeaturedCards::draw().unwrap().section_html(Lang::En, "");
        for fact in [
            "is on 3 of 5",
            "n5 can replace it",
            "2.2",
            "64 lost",
            "0 answered in time",
            "20 %",
            "17 s",
            "long jumps ahead",
            "holds 4",
        ] {
            assert!(html.contains(&format!(">{fact}<")), "{fact}");
        }
    }

    #[test]
    fn every_card_opens_a_built_in_story() {
        let html = FeaturedCards::draw().unwrap().section_html(Lang::En, "");
        let stories = switchyard_view::story::builtin_keys();
        let linked = stories.filter(|key| html.contains(&format!("play/#story={key}\"")));
        assert_eq!(linked.count(), FEATURED.len());
    }

    #[test]
    fn every_featured_scenario_has_written_results() {
        for Featured { key, .. } in FEATURED {
            assert!(switchyard_view::pictures::WrittenResults::for_builtin(key).is_some(), "{key}");
        }
    }

    #[test]
    fn a_run_without_the_pictured_event_is_an_error() {
        let mut svg = SvgBuilder::new(Default::default());
        let mut run = run_builtin("first-election").unwrap();
        let error = consensus::forgotten_entries(&mut svg, &mut run, Lang::En).unwrap_err();
        assert_eq!(error.to_string(), "no restart");
    }
}
