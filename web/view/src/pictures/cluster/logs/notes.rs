//! The explanations around the logs: the legend, the commit line, and the reason why the next entry
//! is not committed.

use super::cell::{draw_box, draw_match_mark, draw_next_mark, draw_strike};
use super::{Table, strong_style};
use crate::drawing::{
    draw_centred_label, draw_label, draw_wrapped, small_style, text_width, title_style,
};
use crate::pictures::Parts;
use crate::pictures::canvas::test_group;
use crate::pictures::cluster::log_status::range_label;
use crate::text::Text;
use switchyard_api::consensus::Role;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The width of a mark in a key, with the space around it.
const MARK_WIDTH: f64 = 20.0;

/// Draws the title, the rule for committing, and the meaning of solid, dashed and struck cells.
pub(super) fn draw_legend(svg: &mut SvgBuilder, table: &Table, area: Area) {
    let canvas = table.canvas;
    let inner = area.inset(16.0, 14.0);
    let edge = area.right() - 7.5;
    svg.line([edge, inner.y, edge, inner.bottom()], Style::line(Colour::Line, 1.0));
    draw_label(
        svg,
        (inner.x, inner.y + 12.0),
        title_style(),
        inner.width,
        canvas.translate(Text::LogsTitle),
    );

    if !canvas.interaction.shows(Parts::COMMIT) {
        return;
    }

    let is_primary_backup = table.state.elects_by_lease;
    let voters = voter_count(table);
    let rule = canvas.translate_with(
        if is_primary_backup { Text::LogsBackupRule } else { Text::LogsMajorityRule },
        &[
            table.vocabulary.role_name(Role::Leader),
            &(voters / 2 + 1).to_string(),
            &voters.to_string(),
        ],
    );
    let (rule_area, keys) =
        inner.split_top(20.0, 0.0).1.split_top((inner.height - 72.0).clamp(47.0, 54.0), 0.0);
    draw_wrapped(svg, rule_area, small_style(), &rule);

    let mut y = keys.y;
    for text in [Text::LogsCommitted, Text::LogsUncommitted, Text::LogsIgnored] {
        let sample = Area::new(keys.x, y, 22.0, 14.0);
        if text == Text::LogsIgnored {
            if first_ignored(table).is_none() || sample.bottom() > area.bottom() {
                break;
            }
            draw_centred_label(svg, sample, small_style(), &["T1"]);
            draw_strike(svg, (sample.x + 3.0, sample.middle().1), 16.0, Colour::MutedText);
        } else {
            draw_box(svg, sample, Colour::MutedText, text == Text::LogsCommitted);
        }
        let label = canvas.translate(text);
        draw_label(svg, (keys.x + 28.0, y + 11.3), small_style(), keys.width - 24.0, label);
        y += 19.0;
    }
}

/// Draws the commit line, the key to the marks, and the line of text under the rows.
pub(super) fn draw_footer(svg: &mut SvgBuilder, table: &Table) {
    let mut footer = Area { y: table.body.bottom(), height: table.margin - 2.0, ..table.body };
    let violation_width = draw_violation(svg, table, footer);
    footer.width -= violation_width;
    if violation_width == 0.0 || table.has_progress {
        footer.width -= draw_key(svg, table, footer);
    }
    let baseline = footer.middle().1 + 4.2;
    let label = table.vocabulary.commit_label(table.state.commit_index);
    let width = text_width(strong_style(), &label);
    let (x, is_between_columns) = commit_position(table);
    let left = if x - 8.0 - width >= footer.x { x - 8.0 - width } else { x + 8.0 };
    let left = left.min(footer.right() - width - 4.0).max(footer.x);
    svg.with_parent(test_group("commit-index"), |svg| {
        // The line must not cross the label of a folded column, or the text of the footer.
        let top =
            if is_between_columns { table.body.y - table.margin + 7.0 } else { footer.y - 2.0 };
        let is_over_text = x > footer.right() || (left..left + width).contains(&x);
        let bottom = if is_over_text { footer.y + 2.0 } else { footer.bottom() - 3.0 };
        svg.line([x, top, x, bottom], Style::line(Colour::Text, 2.0));
        draw_label(svg, (left, baseline), strong_style(), footer.width, &label);
    });
    let Some(note) = explain_ignored(table).or_else(|| explain_next_entry(table)) else { return };
    let note_width = text_width(small_style(), &note);
    let after = (left + width).max(x) + 9.0;
    let before = left.min(x) - 16.0 - note_width;
    if let Some(x) =
        [after, before].into_iter().find(|x| *x >= footer.x && x + note_width <= footer.right())
    {
        svg.text(x, baseline, small_style(), &note);
    }
}

/// Returns the x at which the committed entries end, and whether that is between two columns.
fn commit_position(table: &Table) -> (f64, bool) {
    match table.columns.iter().find(|((_, last), _)| *last > table.state.commit_index) {
        Some(((first, _), area)) if *first > table.state.commit_index => (area.x, true),
        Some((_, area)) => (area.middle().0, false),
        None => (table.cells.right(), true),
    }
}

/// Names the marks, above their numbers or else in the `footer`. Returns the width that is used at
/// the footer's right end.
fn draw_key(svg: &mut SvgBuilder, table: &Table, footer: Area) -> f64 {
    let canvas = table.canvas;
    let leader = table.state.leader().filter(|leader| !leader.replica.peers.is_empty());
    let texts: &[Text] = match leader {
        _ if !canvas.interaction.shows(Parts::INDEXES) => &[],
        _ if table.state.is_raft => &[Text::LogsMatchMark, Text::LogsNextMark],
        Some(_) => &[Text::LogsAcknowledgedMark],
        None => &[],
    };

    let width_of = |text: &Text| text_width(small_style(), canvas.translate(*text)) + MARK_WIDTH;
    let width = if table.has_progress {
        (footer.right() - table.cells.right()).max(0.0)
    } else {
        texts.iter().map(width_of).sum()
    };
    let mut area = footer.split_left(footer.width - width, 0.0).1;
    if table.has_progress {
        if let Some(leader) = leader {
            let source = canvas.translate_with(Text::LogsAsKnownBy, &[&leader.name]);
            draw_centred_label(svg, area, small_style(), &[&source]);
        }
        area = table.header(table.body.split_left(table.cells.right() - table.body.x, 0.0).1);
    }

    for (position, text) in texts.iter().enumerate() {
        let (middle, y) = area.cell(position, [texts.len(), 1], 0.0).middle();
        let x = middle - width_of(text) / 2.0 + 8.0;
        let draw_mark = if *text == Text::LogsNextMark { draw_next_mark } else { draw_match_mark };
        draw_mark(svg, (x, y), Colour::Text);
        svg.text(x + 8.0, y + 4.2, small_style(), canvas.translate(*text));
    }
    width
}

/// Names the violated indexes at the right end of the `footer`, and returns the width that is used.
fn draw_violation(svg: &mut SvgBuilder, table: &Table, footer: Area) -> f64 {
    let Some((first, last)) = table.state.violation else { return 0.0 };
    let text =
        if table.state.has_lost_commits { Text::LogsCommitsLost } else { Text::LogsViolated };
    let range = range_label(table.vocabulary.lang, first, last);
    let text = table.canvas.translate_with(text, &[&range]);
    let style = TextStyle::new(12.0, Colour::Bad).bold().right_aligned();
    let width = text_width(style, &text).min(0.64 * footer.width);
    draw_label(svg, (footer.right(), footer.middle().1 + 4.2), style, width, &text);
    width + 6.0
}

fn voter_count(table: &Table) -> usize {
    let node = table.state.leader().or(table.state.nodes.first());
    node.map_or(0, |node| node.replica.membership.voters.len())
}

/// Returns the index of the first visible entry that is ignored.
fn first_ignored(table: &Table) -> Option<u64> {
    let is_ignored = |index: &u64| {
        table.state.nodes.iter().any(|node| node.entry(*index).is_some_and(|it| it.is_ignored))
    };
    let single = table.columns.iter().filter(|((first, last), _)| first == last);
    single.map(|((index, _), _)| *index).find(is_ignored)
}

/// Explains a struck entry in a card that has no legend.
fn explain_ignored(table: &Table) -> Option<String> {
    if table.has_legend {
        return None;
    }
    let index = first_ignored(table)?.to_string();
    Some(table.canvas.translate_with(Text::LogsEntryIgnored, &[&index]))
}

/// Explains why the leader has not committed the entry after the commit line.
fn explain_next_entry(table: &Table) -> Option<String> {
    let state = table.state;
    let leader = state.leader().filter(|leader| !leader.stale)?;
    let replica = &leader.replica;
    let index = state.commit_index + 1;
    let entry = leader.entry(index).filter(|entry| !entry.is_committed)?;

    let voters = replica.membership.voters;
    let holders = state.nodes.iter().filter(|node| {
        voters.contains(node.id)
            && node
                .entry(index)
                .is_some_and(|it| (it.term, &it.label) == (entry.term, &entry.label))
    });
    let copies = holders.clone().count();
    let known = holders
        .filter(|node| state.peer(node).is_none_or(|peer| peer.match_index.0 >= index))
        .count();
    let is_from_earlier_term = table.state.commits_only_own_term
        && entry.term < replica.current_term
        && 2 * copies > voters.len();

    let [index, copies, known, voters] =
        [index as usize, copies, known, voters.len()].map(|it| it.to_string());
    let canvas = table.canvas;
    Some(if is_from_earlier_term {
        canvas.translate_with(Text::LogsEntryOfEarlierTerm, &[&index, &copies, &voters])
    } else if known == copies {
        canvas.translate_with(Text::LogsEntryCopies, &[&index, &copies, &voters])
    } else {
        canvas
            .translate_with(Text::LogsEntryCopiesUnknown, &[&index, &copies, &leader.name, &known])
    })
}
