//! The caption, the description and the number in the middle: what the last change moved, or else who owns what.

use super::owners::{MOVED, Owners, RingItem};
use crate::frame::Frame;
use crate::numbers::format_percent;
use crate::subject::balance;
use crate::subject::balance::captions::{latency_text, truncate_caption, unfinished_caption};
use crate::subject::balance::recent::RecentPicks;
use crate::text::{Lang, Text};
use crate::wording::caption::StageCaption;
use crate::wording::fill_text;
use switchyard::ids::NodeId;
use switchyard::view::{DataFigures, Health};
use switchyard_diagram::svg::Colour;

/// The number that the picture is about: its colour, then itself, what it counts, and a note.
pub fn main_metric(frame: &Frame, lang: Lang, owners: &Owners, recent: &RecentPicks) -> (Colour, [String; 3]) {
    let noun = lang.translate(owners.noun);
    let share = |share| lang.fill(Text::BalancePercent, &[&format_percent(share)]);
    let method = if owners.has_ring() {
        fill_text(lang, Text::RingPoints, &[&owners.points[1].len()])
    } else {
        owners.method.name(lang).to_owned()
    };
    if owners.has_changed() {
        let even = lang.fill(Text::RingEven, &[&format_percent(owners.moved_share_min())]);
        (MOVED, [share(owners.share(RingItem::has_moved)), lang.fill(Text::RingChange, &[noun]), even])
    } else if owners.is_bounded() && !recent.picks.is_empty() {
        let part = overflow_count(frame, recent) as f64 / recent.picks.len() as f64;
        (MOVED, [share(part), lang.translate(Text::RingOverflow).to_owned(), method])
    } else {
        (
            Colour::Text,
            [owners.total.to_string(), fill_text(lang, Text::RingOnNodes, &[&noun, &owners.members[1].len()]), method],
        )
    }
}

pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let Some(owners) = super::owners_of(frame) else { return (balance::PICTURE.caption)(frame, lang) };
    let story = if frame.view.over { result(frame, lang, &owners) } else { event_caption(frame, lang, &owners) };
    StageCaption { text: truncate_caption(&story.text), ..story }
}

pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let Some(owners) = super::owners_of(frame) else { return (balance::PICTURE.describe)(frame, lang) };
    let StageCaption { text: said, detail } = event_caption(frame, lang, &owners);
    let owns = |node: &NodeId| {
        let [before, after] = owners.counts(*node);
        fill_text(lang, Text::RingOwns, &[&frame.node_name(*node), &after, &lang.translate(owners.noun), &before])
    };
    let method = owners.method.name(lang).to_owned() + lang.translate(Text::FullStop);
    [method, said, detail].into_iter().chain(owners.members[1].iter().take(24).map(owns)).collect()
}

/// With bounded loads, a balancer looks at a second node only when the first is full.
fn overflow_count(frame: &Frame, recent: &RecentPicks) -> usize {
    recent.count(|pick| pick.candidates(frame).len() > 1)
}

fn data(frame: &Frame) -> Option<DataFigures> {
    frame.view.metrics.elastic.as_ref()?.data
}

fn event_caption(frame: &Frame, lang: Lang, owners: &Owners) -> StageCaption {
    let fill = |text, values: &[&dyn ToString]| fill_text(lang, text, values);
    let down = owners.members[1].iter().filter_map(|node| frame.worker(*node)).find(|it| it.health == Health::Crashed);
    let copying = data(frame).filter(|data| data.pending > 0).map(|data| fill(Text::RingCopying, &[&data.pending]));
    if let Some((down, data)) = down.zip(data(frame)) {
        let said = fill(Text::RingHolderDown, &[&down.name, &data.under_replicated, &data.lost]);
        return StageCaption { text: said, detail: copying.unwrap_or_else(|| spread(frame, lang, owners)) };
    }
    if owners.has_changed() {
        let changed = owners.left_and_joined().concat();
        let needless = owners.share(|it| it.has_moved() && !changed.contains(&it.from) && !changed.contains(&it.to));
        let detail = copying.unwrap_or_else(|| {
            fill(Text::RingNeedless, &[&format_percent(owners.moved_share_min()), &format_percent(needless)])
        });
        return StageCaption { text: change(frame, lang, owners), detail };
    }
    let recent = RecentPicks::of(frame);
    let last = recent.shown_pick(frame).and_then(|pick| Some((pick, owners.item_of(frame, pick.task)?)));
    let said = match last
        .map(|(pick, draw_item)| (pick, draw_item, owners.name_of(lang, draw_item), frame.node_name(draw_item.to)))
    {
        Some((pick, draw_item, key, owner)) if pick.node == draw_item.to && owners.noun == Text::RingKeys => {
            fill(Text::RingHashed, &[&key, &owner])
        }
        Some((pick, _, key, owner)) if owners.is_bounded() => {
            fill(Text::RingOverflowed, &[&key, &owner, &frame.node_name(pick.node)])
        }
        _ => fill(Text::RingOwners, &[&owners.total, &lang.translate(owners.noun), &owners.members[1].len()]),
    };
    let detail = if owners.is_bounded() && !recent.picks.is_empty() {
        fill(Text::RingBounded, &[&overflow_count(frame, &recent), &recent.picks.len()])
    } else {
        copying.unwrap_or_else(|| spread(frame, lang, owners))
    };
    StageCaption { text: said, detail }
}

fn change(frame: &Frame, lang: Lang, owners: &Owners) -> String {
    let told = owners
        .left_and_joined()
        .into_iter()
        .zip([Text::RingLeft, Text::RingJoined])
        .filter(|(nodes, _)| !nodes.is_empty());
    let told = told.map(|(nodes, text)| {
        let is_down = nodes.iter().all(|node| frame.worker(*node).is_some_and(|it| it.suspected));
        let text = if text == Text::RingLeft && is_down { Text::RingGivenUp } else { text };
        let mut names: Vec<_> = nodes.iter().take(2).map(|node| frame.node_name(*node)).collect();
        names.extend((nodes.len() > 2).then(|| fill_text(lang, Text::PictureMore, &[&(nodes.len() - 2)])));
        lang.fill(text, &[&lang.list(&names)])
    });
    let who = told.collect::<Vec<_>>().join(lang.translate(Text::ListComma));
    let [own, other] = [owners.share(RingItem::has_moved), owners.alternative_share()].map(format_percent);
    lang.fill(Text::RingMoved, &[&who, &own, lang.translate(owners.noun), owners.alternative.0.name(lang), &other])
}

/// Who owns the most and who the fewest, of a sample if that is what is drawn.
fn spread(frame: &Frame, lang: Lang, owners: &Owners) -> String {
    if owners.items.len() < owners.total {
        return fill_text(lang, Text::RingDrawn, &[&owners.items.len()]);
    }
    let counts = || owners.members[1].iter().map(|node| (owners.counts(*node)[1], *node));
    let ((most, first), (fewest, last)) = counts().max().zip(counts().min()).unwrap_or_default();
    let noun = lang.translate(owners.noun);
    fill_text(lang, Text::RingSpread, &[&frame.node_name(first), &noun, &most, &frame.node_name(last), &fewest])
}

fn result(frame: &Frame, lang: Lang, owners: &Owners) -> StageCaption {
    let tally = &frame.view.tally;
    let data = data(frame);
    let said = match data {
        Some(data) => {
            fill_text(lang, Text::RingEndData, &[&format_percent(data.moved_share), &data.lost, &data.failed_reads])
        }
        None => fill_text(lang, Text::RingEndKeys, &[&tally.moved, &tally.arrived]),
    };
    let copying = data.filter(|data| data.pending > 0).map(|data| fill_text(lang, Text::RingCopying, &[&data.pending]));
    let last = || if owners.has_changed() { change(frame, lang, owners) } else { latency_text(frame, lang) };
    StageCaption { text: said, detail: unfinished_caption(frame, lang).or(copying).unwrap_or_else(last) }
}
