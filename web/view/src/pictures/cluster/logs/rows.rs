//! The rows of the logs: their names, cells and marks, and the partitions between them.

use super::cell::{Cell, Marks, RADIUS};
use super::{Table, format_range, strong_style};
use crate::drawing::{
    draw_centred_label, draw_cross, draw_crown, draw_label, draw_label_in, small_style, text_width,
};
use crate::pictures::ClickAction;
use crate::pictures::Parts;
use crate::pictures::canvas::test_group;
use crate::pictures::cluster::state::{DiskMark, Node};
use crate::text::Text;
use switchyard_api::consensus::Role;
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, TextStyle};

/// The logs that share a row.
struct Group<'a> {
    /// Invariant: there is at least one member.
    members: Vec<&'a Node>,
    cells: Vec<Cell<'a>>,
    /// The side of a partition that the members are on.
    side: usize,
    /// Whether the only member is selected or leads, so that it is neither shared nor left out.
    is_prominent: bool,
}

pub(super) fn draw(svg: &mut SvgBuilder, table: &Table) {
    let mut groups = group_logs(table);
    let row_area = |position| table.body.cell(position, [1, table.row_count], 0.0);
    let left_out = leave_out(&mut groups, table.row_count);
    for (position, group) in groups.iter().enumerate() {
        let element = test_group("log-row").with("data-nodes", names(&group.members));
        svg.with_parent(element, |svg| group.draw(svg, table, row_area(position)));
    }
    for position in (1..groups.len()).filter(|it| groups[it - 1].side != groups[*it].side) {
        let area = row_area(position);
        svg.line([area.x, area.y, area.right(), area.y], Style::line(Colour::Bad, 2.0));
    }
    if !left_out.is_empty() {
        let area = row_area(groups.len());
        let text = table.canvas.translate_with(Text::LogsOtherNodes, &[&names(&left_out)]);
        draw_label_in(svg, area.inset(2.0, 0.0), small_style(), &text);
    }
}

/// Returns a group for each log or, if there are too few rows, for each set of equal logs.
fn group_logs<'a>(table: &Table<'a>) -> Vec<Group<'a>> {
    let must_share = table.row_count < table.state.nodes.len();
    let mut groups: Vec<Group> = Vec::new();
    for (node, side) in table.state.nodes.iter().zip(table.state.sides()) {
        let cells: Vec<Cell> =
            table.columns.iter().map(|(column, _)| Cell::new(node, *column)).collect();
        let is_prominent =
            node.wears_crown() || table.canvas.is_selected(ClickAction::Replica(node.id));
        let equal = groups.iter_mut().find(|group| {
            must_share
                && !is_prominent
                && !group.is_prominent
                && group.side == side
                && group.members[0].is_down() == node.is_down()
                && group.cells == cells
        });
        match equal {
            Some(group) => group.members.push(node),
            None => groups.push(Group { members: vec![node], cells, side, is_prominent }),
        }
    }
    groups
}

/// Removes the groups that do not fit, leaving a row to name their members, and returns these.
fn leave_out<'a>(groups: &mut Vec<Group<'a>>, row_count: usize) -> Vec<&'a Node> {
    let mut left_out = Vec::new();
    while groups.len() + usize::from(!left_out.is_empty()) > row_count {
        let position = groups.iter().rposition(|group| !group.is_prominent).unwrap_or(0);
        let mut members = groups.remove(position).members;
        members.append(&mut left_out);
        left_out = members;
    }
    left_out
}

fn names(nodes: &[&Node]) -> String {
    nodes.iter().map(|node| node.name.as_str()).collect::<Vec<_>>().join(" ")
}

impl Group<'_> {
    fn draw(&self, svg: &mut SvgBuilder, table: &Table, area: Area) {
        if table.canvas.is_selected(ClickAction::Replica(self.members[0].id)) {
            let style =
                Style::fill(Colour::Accent).fill_opacity(0.08).with_outline(Colour::Accent, 1.0);
            svg.rect(area.inset(-3.0, 0.0), 6.0, style);
        }

        let is_member = |id| self.members.iter().any(|node| node.id == id);
        let known = table.state.leader().map_or(&[][..], |leader| &leader.replica.peers);
        let known = if table.canvas.interaction.shows(Parts::INDEXES) { known } else { &[] };
        let peers = || known.iter().filter(|peer| is_member(peer.id));
        let matched: Vec<u64> = peers().map(|peer| peer.match_index.0).collect();
        let next: Vec<u64> = if table.state.is_raft {
            peers().map(|peer| peer.next_index.0).collect()
        } else {
            Vec::new()
        };

        for (cell, &((first, last), column)) in self.cells.iter().zip(&table.columns) {
            let gap = if area.height < 22.0 { 1.25 } else { 2.0 };
            let area = Area { y: area.y, height: area.height, ..column }.inset(2.0, gap);
            let is_earlier = last < table.first_recent;
            let is_marked = |indexes: &[u64]| {
                !is_earlier && indexes.iter().any(|it| (first..=last).contains(it))
            };
            // The band behind the followed task would muddy the tint of its cell.
            let entry = if let Cell::Entry(entry) = cell { Some(*entry) } else { None };
            if entry.is_some_and(|entry| entry.is_followed) {
                svg.rect(area, RADIUS, Style::fill(Colour::Panel));
            }

            let marks = Marks { has_match: is_marked(&matched), has_next: is_marked(&next) };
            let mut group = test_group("log-cell");
            if table.names_subjects
                && let Some(subject) = entry.and_then(|entry| entry.subject)
            {
                group = group.with("class", "cell").with("data-about", subject.token());
            }
            svg.with_parent(group, |svg| cell.draw(svg, table, area, is_earlier, marks));
            if self.members[0].disk_marks.contains(&((first, last), DiskMark::Repaired)) {
                svg.rect(area.inset(-1.0, -1.0), RADIUS + 1.0, Style::line(Colour::Good, 2.5));
            }
        }

        let first = svg.element_count();
        self.draw_name(svg, table, Area { width: table.cells.x - area.x, ..area });
        if table.names_subjects {
            let subject = format!("control-{}", self.members[0].id.0);
            svg.group_from(first, Element::new("g").with("data-about", subject));
        }

        let area = area.split_left(table.cells.right() - area.x, 0.0).1;
        if table.has_notes
            && let Some((colour, note)) = &self.members[0].log_note
        {
            draw_label_in(svg, area.split_left(10.0, 0.0).1, TextStyle::new(12.0, *colour), note);
        }
        if table.has_progress {
            svg.with_parent(test_group("log-progress"), |svg| {
                self.draw_progress(svg, table, [&matched, &next], area)
            });
        }
    }

    /// Draws the members' names, and a crown for a leader or a cross for nodes that are down.
    fn draw_name(&self, svg: &mut SvgBuilder, table: &Table, area: Area) {
        let node = self.members[0];
        let style = if node.is_down() { small_style().bold() } else { strong_style() };
        let max_width = area.width - if node.is_down() || node.wears_crown() { 22.0 } else { 4.0 };
        let mut label = names(&self.members);
        for count in (1..self.members.len()).rev() {
            if text_width(style, &label) > max_width {
                label =
                    format!("{} +{}", names(&self.members[..count]), self.members.len() - count);
            }
        }
        let y = area.middle().1;
        draw_label(svg, (area.x + 2.0, y + 4.2), style, max_width, &label);
        let x = area.x + text_width(style, &label).min(max_width) + 15.0;
        if node.is_down() {
            draw_cross(svg, (x, y), 3.5, 1.8);
        } else if node.wears_crown() {
            let colour = table.state.term_colour(node.replica.current_term);
            let style = if node.stale { Style::line(colour, 1.2) } else { Style::fill(colour) };
            draw_crown(svg, (x, y), 14.0, style);
        }
    }

    /// Draws the members' match and next indexes as numbers.
    fn draw_progress(&self, svg: &mut SvgBuilder, table: &Table, indexes: [&[u64]; 2], area: Area) {
        if table.state.leader().is_some_and(|leader| leader.id == self.members[0].id) {
            draw_centred_label(
                svg,
                area,
                small_style(),
                &[table.vocabulary.role_name(Role::Leader)],
            );
        }
        for (position, indexes) in indexes.into_iter().enumerate() {
            let Some((min, max)) = indexes.iter().min().zip(indexes.iter().max()) else { continue };
            let style = TextStyle::new(12.0, Colour::Text);
            draw_centred_label(
                svg,
                area.cell(position, [2, 1], 0.0),
                style,
                &[&format_range((*min, *max)), "…"],
            );
        }
    }
}
