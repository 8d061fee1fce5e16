//! The gallery: every built-in scenario and experiment by topic, with a thumbnail, a sentence, its
//! lesson and its reference page.
//!
//! Only the filter needs JavaScript. JSON files next to the page hold its search data, and the
//! related links and headlines that the interactive pages show.

mod card;
mod headlines;
mod related;
mod thumbnail;

use crate::LANGUAGES;
use crate::book::language_folder;
use crate::learn::element::escape_xml;
use crate::page_template::Page;
use anyhow::Result;
use card::{Card, Topic};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use switchyard_picture::text::Lang;
use switchyard_places::SiteSection;

/// Search entries for tools that are not scenarios: URL, keywords, and the title and description in
/// English and Chinese.
const TOOLS: [(&str, &str, [[&str; 2]; 2]); 3] = [
    (
        "play/#cluster",
        "kubectl kubernetes k8s pod pending drain",
        [
            ["Your Kubernetes cluster", "你的 Kubernetes 集群"],
            [
                "Drop the output of kubectl, and ask why a pod is pending, what a drain does, and how much more fits.",
                "拖入 kubectl 的输出，查看 Pod 为什么 Pending、排空节点会怎样、还能放下多少。",
            ],
        ],
    ),
    (
        "play/#jobs",
        "gantt homework calculator 甘特图",
        [
            ["Type your jobs", "输入作业"],
            [
                "A table of jobs gives its Gantt chart, with waiting, turnaround and response times under each discipline.",
                "输入作业表，得到各种调度算法下的甘特图、等待时间、周转时间和响应时间。",
            ],
        ],
    ),
    (
        "lab/",
        "jepsen elle porcupine shiviz opentelemetry",
        [
            ["Check your own history", "检查你自己的历史"],
            [
                "Drop a history of Jepsen, Elle or porcupine on the laboratory, and see whether it is linearizable.",
                "把 Jepsen、Elle 或 porcupine 的历史拖进实验室，检查它是否满足线性一致性。",
            ],
        ],
    ),
];

/// Writes the gallery in both languages into the site at `out`.
///
/// # Errors
/// Returns an error if a source cannot be read, a scenario cannot be run or a file cannot be
/// written.
pub fn build(out: &Path) -> Result<()> {
    for (lang, folder) in LANGUAGES {
        let topics = card::topics(lang)?;
        let title = &format!("Switchyard · {}", SiteSection::Scenarios.name(lang));
        let description = lang.pick(
            "Each is a run of the simulator. Open one, change a setting, break something, and rewind.",
            "每个场景都是模拟器的一次真实运行。打开它，改一个参数，制造故障，再倒回去看。",
        );
        Page {
            section: Some(SiteSection::Scenarios),
            lang,
            title,
            description,
            body: &body(&topics, description, lang),
        }
        .write(out)?;

        let cards: BTreeMap<_, _> = topics
            .iter()
            .flat_map(|topic| &topic.cards)
            .map(|card| (card.relative_url(), card))
            .collect();
        let search_entries: Vec<_> = cards
            .values()
            .map(|card| card.search_entry(lang))
            .chain(tool_search_entries(lang))
            .collect();
        let related: BTreeMap<_, _> =
            cards.iter().map(|(address, card)| (address, &card.related)).collect();
        let out = out.join(SiteSection::Scenarios.folder()).join(folder);
        fs::write(out.join("search.json"), serde_json::to_vec(&search_entries)?)?;
        fs::write(out.join("related.json"), serde_json::to_vec(&related)?)?;
        fs::write(
            out.join("headlines.json"),
            serde_json::to_vec(&headlines::by_scenario_key(lang)?)?,
        )?;
    }
    thumbnail::write_all(&out.join(SiteSection::Scenarios.folder()))
}

/// Returns the HTML cards of the sample scenarios on the landing page.
///
/// # Errors
/// Returns an error if a sample is not a built-in scenario.
pub fn sample_cards_html(lang: Lang) -> Result<String> {
    let cards = card::SAMPLE_SCENARIOS.map(|key| Card::from_scenario(key, lang));
    Ok(card_list_html(&cards.into_iter().collect::<Result<Vec<_>>>()?, lang))
}

fn body(topics: &[Topic], description: &str, lang: Lang) -> String {
    let mut links = String::new();
    let mut sections = String::new();
    for Topic { id, title, cards } in topics {
        let title = escape_xml(title);
        links += &format!("<li><a href=\"#{id}\">{title} <small>{}</small></a></li>", cards.len());
        sections += &format!(
            "<section id=\"{id}\"><h2>{title}</h2>{}</section>\n",
            card_list_html(cards, lang)
        );
    }
    format!(
        "<div class=\"gallery\"><h1>{}</h1><p class=\"lead\">{description}</p>\
         <p class=\"filter\"><input type=\"search\" id=\"filter\" aria-label=\"{filter}\" placeholder=\"{filter}\" maxlength=\"200\">\
         <span role=\"status\" data-label=\"{}\"></span></p>\
         <nav aria-label=\"{}\"><ul class=\"topics\">{links}</ul></nav><div>\n{sections}</div></div>",
        lang.pick("Scenarios and experiments", "场景与实验"),
        lang.pick("Matches: ", "符合条件："),
        lang.pick("Topics", "主题"),
        filter = lang.pick("Filter, such as raft or retry", "筛选，如 Raft、重试"),
    )
}

fn card_list_html(cards: &[Card], lang: Lang) -> String {
    let thumbnails =
        format!("[[root]]{}/{}/", SiteSection::Scenarios.folder(), language_folder(lang));
    format!(
        "<ul class=\"cards\">{}</ul>",
        cards.iter().map(|card| card.html(&thumbnails)).collect::<String>()
    )
}

fn tool_search_entries(lang: Lang) -> [Value; 3] {
    TOOLS.map(|(address, keywords, translations)| {
        let [page, text] = translations.map(|[english, chinese]| lang.pick(english, chinese));
        let href = format!("../../{address}");
        let kind = lang.pick("Tool", "工具");
        json!({ "href": href, "kind": kind, "page": page, "title": "", "text": text, "keywords": keywords })
    })
}
