//! The body of the Play page: the two subjects, the groups of stories and scenarios, the design
//! briefs and the laboratory.
//!
//! A topic's chip is a link to the topic's cards, which `static/landing/gallery.css` shows while
//! they are the address's target. The page therefore unfolds without JavaScript.

use super::activity::Activity;
use super::card::{Topic, Topics};
use super::doors;
use super::groups::Group;
use crate::book::language_folder;
use crate::featured::FeaturedCards;
use crate::learn::element::escape_xml;
use anyhow::{Context as _, Result};
use switchyard_navigation::SiteSection;
use switchyard_view::text::Lang;

const LABORATORY_ID: &str = "laboratory";

/// Returns the page's body.
pub fn html(topics: &Topics, featured: &FeaturedCards, lang: Lang) -> Result<String> {
    let mut groups = String::new();
    for (group, topics) in &topics.groups {
        groups += &group_html(group, topics, featured, lang)?;
    }

    Ok(format!(
        "<div class=\"gallery\"><h1>{}</h1>{}\n\
         <div class=\"heading\" id=\"featured\"><h2>{}</h2><p class=\"filter\"><span role=\"status\" data-label=\"{}\"></span>\
         <input type=\"search\" id=\"filter\" aria-label=\"{filter}\" placeholder=\"{filter}\" maxlength=\"200\"></p></div>\n\
         <div class=\"groups\">{groups}{}{}</div></div>",
        title(lang),
        doors::html(lang)?,
        lang.pick("Stories and scenarios", "故事与场景"),
        lang.pick("Matches: ", "符合条件："),
        briefs_html(lang)?,
        laboratory_html(&topics.laboratory, lang),
        filter = lang.pick("Filter, such as raft or retry", "筛选，如 Raft、重试"),
    ))
}

/// Returns the page's title.
pub fn title(lang: Lang) -> &'static str {
    lang.pick("Sandboxes, games, stories and scenarios", "沙盒、游戏、故事与场景")
}

/// Returns the card of a group, followed by its folded topics.
fn group_html(
    group: &Group,
    topics: &[Topic],
    featured: &FeaturedCards,
    lang: Lang,
) -> Result<String> {
    let Group { id, name: [english, chinese], .. } = group;
    let stories: Result<Vec<_>> =
        group.stories.iter().map(|key| Activity::from_story(key, lang)).collect();
    let stories = stories?;
    let picture = group.stories.first().and_then(|key| featured.picture(key, lang));
    let picture = picture.with_context(|| format!("{id} begins with no featured story"))?;

    // The picture repeats the first link, so keyboards and screen readers skip it.
    Ok(format!(
        "<section class=\"group\" id=\"{id}\">\
         <a class=\"miniature\" href=\"[[root]]{}\" tabindex=\"-1\" aria-hidden=\"true\">{picture}</a>\
         <h3>{} <small>{} {}</small></h3><ul class=\"stories\">{}</ul>{}</section>\n{}",
        stories[0].url,
        lang.pick(english, chinese),
        card_count(topics),
        lang.pick("scenarios", "个场景"),
        items_html(&stories),
        chips_html(topics),
        topics_html(topics, id, lang),
    ))
}

fn briefs_html(lang: Lang) -> Result<String> {
    Ok(format!(
        "<section class=\"group wide\" id=\"briefs\"><h3>{}</h3><p>{}</p><ol class=\"briefs\">{}</ol></section>\n",
        lang.pick("Design briefs", "设计题"),
        lang.pick(
            "Change a failing system until it meets its goal within a budget. The briefs go from easy to hard.",
            "修改一个撑不住的系统，让它在预算之内达到目标。题目由易到难。",
        ),
        items_html(&Activity::briefs(lang)?),
    ))
}

fn laboratory_html(topics: &[Topic], lang: Lang) -> String {
    let section = SiteSection::Laboratory;
    format!(
        "<section class=\"group wide\" id=\"{LABORATORY_ID}\"><h3><a href=\"[[root]]{}\">{}</a> <small>{} {}</small></h3>\
         <p>{}</p>{}</section>\n{}",
        section.relative_url(lang),
        section.name(lang),
        card_count(topics),
        lang.pick("experiments", "个实验"),
        lang.pick(
            "Search thousands of runs for one that breaks a rule, and cut it down to a few steps.",
            "从成千上万次运行中找出违反规则的那一次，再把它精简到几步。",
        ),
        chips_html(topics),
        topics_html(topics, LABORATORY_ID, lang),
    )
}

fn items_html(activities: &[Activity]) -> String {
    let item = |Activity { url, title, .. }: &Activity| {
        format!("<li><a href=\"[[root]]{url}\">{}</a></li>", escape_xml(title))
    };
    activities.iter().map(item).collect()
}

fn chips_html(topics: &[Topic]) -> String {
    let chip = |topic: &Topic| {
        let count = topic.listed_cards().count();
        format!("<a href=\"#{}\">{} <small>{count}</small></a>", topic.id, escape_xml(&topic.title))
    };
    format!("<p class=\"chips\">{}</p>", topics.iter().map(chip).collect::<String>())
}

/// Returns the cards of each topic, under a link that folds them by going back to `group_id`.
fn topics_html(topics: &[Topic], group_id: &str, lang: Lang) -> String {
    let thumbnails =
        format!("[[root]]{}/{}/", SiteSection::Scenarios.folder(), language_folder(lang));
    let mut html = String::new();
    for topic in topics {
        let alias = topic.alias.as_ref().map(|id| format!(" id=\"{id}\"")).unwrap_or_default();
        html += &format!(
            "<section class=\"topic\" id=\"{}\" data-group=\"{group_id}\">\
             <div class=\"heading\"{alias}><h4>{}</h4><a href=\"#{group_id}\">{}</a></div>\
             <ul class=\"cards\">{}</ul></section>\n",
            topic.id,
            escape_xml(&topic.title),
            lang.pick("Close", "收起"),
            topic.listed_cards().map(|card| card.html(&thumbnails)).collect::<String>(),
        );
    }
    html
}

fn card_count(topics: &[Topic]) -> usize {
    topics.iter().flat_map(Topic::listed_cards).count()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::LANGUAGES;

    /// The anchors to which other sites may link.
    const RELEASED_ANCHORS: &str = "start-here consensus paxos-zab-and-others clients-and-retries \
        preventing-overload caches-pools-and-consumers \
        failure-detection-and-alerts self-healing high-availability \
        containers autoscaling-and-sharding batch-jobs-and-teams textbook \
        cpu-scheduling deadlines-and-weights batches-tenants-predictions \
        queueing load-balancing placement faults-and-load consistency \
        locks-and-coordination broken-rules all-orders \
        attacks-and-defences featured";

    #[test]
    fn the_page_has_each_released_anchor_once() {
        let featured = FeaturedCards::draw().unwrap();
        for (lang, _) in LANGUAGES {
            let page = html(&Topics::read(lang).unwrap(), &featured, lang).unwrap();
            for anchor in RELEASED_ANCHORS.split_whitespace() {
                assert_eq!(page.matches(&format!(" id=\"{anchor}\"")).count(), 1, "{anchor}");
            }
        }
    }
}
