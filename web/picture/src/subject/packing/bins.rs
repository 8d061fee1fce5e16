//! Nodes as bins, and the queue in front of them. Height is processors.
//!
//! Where tasks ask for memory, each block begins at the upper right corner of the one before. What is free is then one
//! rectangle in the bin's corner, and a task fits exactly when its block fits there.

use super::model::{EPSILON, Model, fits, job_colour};
use crate::numbers::{format_percent, format_trimmed};
use crate::parts::{centred_label, heading_style, label, pending_style, small_style, text_width};
use crate::subject::canvas::{ClickAction, button, keyed_group};
use crate::text::Text;
use switchyard::view::{Health, TaskView, WorkerView};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The most blocks in all bins; what a bin has beyond its part of them is drawn as one.
const BLOCKS_MAX: usize = 200;
const BINS_MAX: usize = 20;
/// The least width of a bin with its gap.
const SLOT_WIDTH_MIN: f64 = 19.0;

/// Where the blocks of an area stand: below the heading and the room in which a misfit sticks out, above the names.
pub fn blocks_area(area: Area) -> Area {
    let (above, below) = if area.height < 200.0 { (22.0, 18.0) } else { (46.0, 36.0) };
    Area::new(area.x, area.y + above, area.width, (area.height - above - below).max(1.0))
}

pub fn draw(pen: &mut SvgBuilder, model: &Model, area: Area) {
    let (axis, room) = blocks_area(area)
        .split_left(text_width(small_style(), &format_trimmed(model.largest_capacity(0), 1)).min(50.0) + 10.0, 0.0);
    let shown = &model.nodes[..model.nodes.len().min(BINS_MAX).min((room.width / SLOT_WIDTH_MIN) as usize)];
    draw_heading(pen, model, area, model.nodes.len() - shown.len());
    draw_axis(pen, model.largest_capacity(0), axis);
    let memory = |node: &WorkerView| if model.has_memory { node.capacity[1] / model.largest_capacity(1) } else { 1.0 };
    // A small node needs room for its name too.
    let least = if room.width < 400.0 { 0.8 } else { 0.4 };
    let whole = room.width / shown.iter().map(|node| memory(node).max(least)).sum::<f64>().max(1.0);
    let gap = (0.14 * whole).min(28.0);
    let misfit = model.blocked_task();
    let mut x = room.x;
    let mut bins = Vec::new();
    for node in shown {
        let slot = whole * memory(node).max(least);
        let height = room.height * node.capacity[0] / model.largest_capacity(0);
        let across = ((whole - gap) * memory(node)).min(slot - 4.0).max(4.0);
        let inner = Area::new(x + (slot - across) / 2.0, room.bottom() - height, across, height);
        let bin = Bin { model, node, area: inner };
        button(pen, ClickAction::Worker(node.id), &node.name, |pen| {
            bin.draw_walls(pen);
            bin.draw_name(pen, Area::new(x, room.bottom() + 3.0, slot, area.bottom() - room.bottom() - 3.0));
        });
        bin.draw_blocks(pen, BLOCKS_MAX / shown.len());
        bins.push(bin);
        x += slot;
    }
    let Some(misfit) = misfit else { return };
    let tried = bins.iter().filter(|bin| fits(misfit.demand, bin.node.capacity) && bin.free()[0] > EPSILON);
    let nearest =
        tried.reduce(|best, bin| if bin.fitting_share(misfit) > best.fitting_share(misfit) { bin } else { best });
    for bin in &bins {
        if nearest.is_some_and(|nearest| nearest.node.id == bin.node.id) {
            bin.draw_overflow(pen, misfit, Area { y: area.y + 19.0, ..room }, gap)
        } else {
            bin.draw_stranded(pen)
        }
    }
}

fn draw_heading(pen: &mut SvgBuilder, model: &Model, area: Area, left_out: usize) {
    let more = if left_out > 0 { model.lang.fill(Text::PictureMore, &[&left_out.to_string()]) } else { String::new() };
    pen.text(area.right(), area.y + 12.0, small_style().end(), &more);
    let room = area.width - text_width(small_style(), &more) - 4.0;
    let axes = model.lang.translate(Text::PackingAxes);
    let axes = if text_width(heading_style(), axes) <= room { axes } else { model.lang.translate(Text::PackingWidth) };

    let title = if model.has_memory { axes } else { model.lang.translate(Text::PackingProcessors) };
    label(pen, (area.x, area.y + 12.0), heading_style(), room, title);
}

fn draw_axis(pen: &mut SvgBuilder, top: f64, area: Area) {
    let is_countable = top <= 16.0 && top == top.floor() && area.height / top >= 16.0;
    let steps = if is_countable { top as usize } else { 1 };
    for step in 0..=steps {
        let part = step as f64 / steps as f64;
        let right = area.right();
        let y = area.bottom() - area.height * part;
        pen.line([right - 5.0, y, right - 1.0, y], Style::line(Colour::Strong, 1.0));
        label(pen, (right - 8.0, y + 3.0), small_style().end(), area.width - 8.0, &format_trimmed(top * part, 1));
    }
}

struct Bin<'a> {
    model: &'a Model<'a>,
    node: &'a WorkerView,
    area: Area,
}

impl Bin<'_> {
    fn free(&self) -> [f64; 3] {
        self.model.free(self.node)
    }

    /// How much of a task would fit, by the resource that it lacks most.
    fn fitting_share(&self, task: &TaskView) -> f64 {
        (0..3).map(|resource| (self.free()[resource] + EPSILON) / (task.demand[resource] + EPSILON)).fold(1.0, f64::min)
    }

    /// The place of an amount on top of another.
    fn block_area(&self, below: [f64; 3], amount: [f64; 3]) -> Area {
        let part = |of: [f64; 3], resource: usize| of[resource] / self.node.capacity[resource].max(EPSILON);
        let Area { x, width, height, .. } = self.area;
        let y = self.area.bottom() - height * (part(below, 0) + part(amount, 0));
        let (left, across) = if self.model.has_memory { (part(below, 1), part(amount, 1)) } else { (0.0, 1.0) };
        Area::new(x + width * left, y, width * across, height * part(amount, 0))
    }

    fn allocated(&self) -> [f64; 3] {
        [0, 1, 2].map(|resource| self.node.capacity[resource] - self.free()[resource])
    }

    fn draw_walls(&self, pen: &mut SvgBuilder) {
        let walls = self.area.inset(-1.5, -0.5);
        let is_down = self.node.health == Health::Crashed;
        pen.rect(walls, 0.0, Style::fill(if is_down { Colour::BadWash } else { Colour::Panel }));
        let left = walls.x;
        let right = walls.right();
        let bottom = walls.bottom() + 1.0;
        let look = if is_down { Style::line(Colour::Bad, 1.5).dash("4 3") } else { Style::line(Colour::Text, 1.5) };
        pen.polyline(&[(left, walls.y), (left, bottom), (right, bottom), (right, walls.y)], look);
    }

    /// Its name, and below it what sets it apart from the other nodes.
    fn draw_name(&self, pen: &mut SvgBuilder, area: Area) {
        let lang = self.model.lang;
        let node = self.node;
        let nodes = &self.model.nodes;
        let (first, second) = area.split_top(15.0, 1.0);
        let free = format!("{} · {}", node.name, lang.fill(Text::PackingFree, &[&format_trimmed(self.free()[0], 1)]));
        let kind = TextStyle::new(if area.width < 60.0 { 11.0 } else { 13.0 }, Colour::Text).bold();
        if text_width(kind, &free) + 8.0 <= area.width {
            centred_label(pen, first, kind, &[&free])
        } else {
            label(pen, (first.middle().0, first.y + 12.0), kind.middle(), area.width, &node.name)
        }
        let is_priced = self.model.session.scenario().nodes.iter().any(|spec| spec.price.is_some());
        let own = match node.health {
            Health::Crashed => lang.translate(Text::Crashed).to_owned(),
            Health::Paused => lang.translate(Text::Paused).to_owned(),
            _ if nodes.iter().any(|it| it.speed != node.speed) => {
                lang.fill(Text::PackingSpeed, &[&format_trimmed(node.speed, 2)])
            }
            _ if is_priced => lang.fill(Text::PackingPrice, &[&format_trimmed(node.price, 2)]),
            _ => String::new(),
        };
        let [busy, bare] =
            [Text::PackingBusy, Text::PackingPercent].map(|it| lang.fill(it, &[&format_percent(node.utilisation)]));
        if own.is_empty() {
            centred_label(pen, second, small_style(), &[&busy, &bare])
        } else {
            centred_label(pen, second, small_style(), &[&format!("{own} · {busy}"), &own])
        }
    }

    /// Held room lies at the bottom: it stays while tasks come and go.
    fn draw_blocks(&self, pen: &mut SvgBuilder, most: usize) {
        let model = self.model;
        let mut below = [0.0; 3];
        let held = model.gangs.iter().flat_map(|gang| {
            let members = gang.holds().iter().zip(1..).filter(|(node, _)| **node == self.node.id);
            members.map(move |(_, member)| {
                let name = format!("{} {member}", model.job_name(gang.job()));
                (format!("held-{}-{member}", gang.job()), name, job_colour(gang.job()), gang.demand())
            })
        });
        let running = self.node.running.iter().map(|task| {
            let again = if task.attempt > 1 { format!("-{}", task.attempt) } else { String::new() };
            (format!("task-{}{again}", task.id.0), task.name.clone(), model.colour(task.id, task.class), task.demand)
        });
        for (key, name, colour, demand) in held.chain(running).take(most) {
            let place = self.block_area(below, demand);
            if place.y < self.area.y - 0.5 {
                break;
            }
            keyed_group(pen, &key, (self.area.x, place.y), |pen| {
                let block = Area { x: place.x - self.area.x, y: 0.0, ..place };
                if key.starts_with("held") {
                    self.draw_held(pen, block, colour, &name)
                } else {
                    self.draw_task(pen, block, colour, &name)
                }
            });
            below = [0, 1, 2].map(|resource| below[resource] + demand[resource]);
        }
        let rest = [0, 1, 2].map(|resource| self.allocated()[resource] - below[resource]);
        if rest[0] > EPSILON && self.node.health != Health::Crashed {
            pen.rect(self.block_area(below, rest), 0.0, Style::fill(Colour::Strong).fill_opacity(0.6));
        }
    }

    fn draw_task(&self, pen: &mut SvgBuilder, block: Area, colour: Colour, name: &str) {
        let margin = (block.height / 8.0).min(1.0);
        if self.model.has_memory {
            pen.rect(
                Area { x: 0.0, width: self.area.width, ..block }.inset(1.0, margin),
                2.0,
                Style::fill(colour).fill_opacity(0.2),
            );
        }
        pen.rect(block.inset(margin, margin), 3.0, Style::fill(colour));
        let large = TextStyle::new(14.0, Colour::OnClass).bold();
        let is_large = block.height >= 40.0 && text_width(large, name) + 16.0 <= block.width;
        centred_label(pen, block, if is_large { large } else { TextStyle { size: 11.0, ..large } }, &[name]);
    }

    fn draw_held(&self, pen: &mut SvgBuilder, block: Area, colour: Colour, name: &str) {
        pen.rect(block.inset(2.0, 2.0), 5.0, Style::fill(colour).fill_opacity(0.18).edge(colour, 2.0));
        two_lines(pen, block, colour, [name, self.model.lang.translate(Text::PackingHeld)]);
    }

    fn draw_hatching(&self, pen: &mut SvgBuilder) -> Area {
        let free = Area { x: self.area.x, width: self.area.width, ..self.block_area(self.allocated(), self.free()) };
        pen.hatch(free.inset(1.0, 1.0), 9.0, Style::line(Colour::Strong, 1.0).opacity(0.6));
        free
    }

    fn draw_stranded(&self, pen: &mut SvgBuilder) {
        if self.free()[0] <= EPSILON {
            return;
        }
        let free = self.draw_hatching(pen);
        let amount = format_trimmed(self.free()[0], 1);
        let kind = TextStyle::new(12.0, Colour::Text).bold();
        let texts = [self.model.lang.fill(Text::PackingStranded, &[&amount]), amount];
        if let Some(text) = texts.iter().find(|text| text_width(kind, text) + 8.0 <= free.width && free.height >= 15.0)
        {
            pen.rect(Area::around(free.middle(), text_width(kind, text) + 8.0, 15.0), 3.0, Style::fill(Colour::Panel));
            centred_label(pen, free, kind, &[text]);
        }
    }

    /// The task where it would stand. It is cut off at the top of `room`, and at the next bin.
    fn draw_overflow(&self, pen: &mut SvgBuilder, task: &TaskView, room: Area, gap: f64) {
        self.draw_hatching(pen);
        let whole = self.block_area(self.allocated(), task.demand);
        let top = whole.y.max(room.y);
        let right = whole.right().min(self.area.right() + gap / 2.0);
        let block = Area::new(0.0, 0.0, right - whole.x, whole.bottom() - top);
        let lang = self.model.lang;
        keyed_group(pen, &format!("misfit-{}", task.id.0), (whole.x, top), |pen| {
            button(pen, ClickAction::Task(task.id), &task.name, |pen| {
                pen.rect(
                    block.inset(1.0, 1.0),
                    4.0,
                    Style::fill(Colour::BadWash).fill_opacity(0.8).edge(Colour::Bad, 2.0).dash("5 3"),
                );
                let texts =
                    [&lang.fill(Text::PackingMisfit, &[&task.name]), lang.translate(Text::PackingMisfitShort), "×"];
                centred_label(pen, block, TextStyle::new(12.0, Colour::Bad).bold(), &texts);
            });
        });
    }
}

/// A name, and a note below it where both fit.
pub fn two_lines(pen: &mut SvgBuilder, area: Area, colour: Colour, [name, note]: [&str; 2]) {
    let large = TextStyle::new(18.0, colour).bold();
    let is_large = area.height >= 60.0 && text_width(large, name) + 32.0 <= area.width;
    let kind = if is_large { large } else { TextStyle { size: 11.0, ..large } };
    if area.height < 44.0 || text_width(small_style(), note) + 4.0 > area.width {
        return centred_label(pen, area, kind, &[name]);
    }
    let (x, y) = area.middle();
    label(pen, (x, y - 2.0), kind.middle(), area.width - 4.0, name);
    pen.text(x, y + 14.0, TextStyle::new(12.0, Colour::Text).middle(), note);
}

/// The waiting tasks in columns, as high as they would be in a bin. The first in line is at the bottom, next to the bins.
pub fn draw_queue(pen: &mut SvgBuilder, model: &Model, area: Area) {
    let queue = &model.frame.view.central;
    let room = blocks_area(area);
    let title = model.lang.fill(Text::PackingWaiting, &[&queue.length.to_string()]);
    let kind = if text_width(heading_style(), &title) <= area.width {
        heading_style()
    } else {
        TextStyle::new(11.0, Colour::Soft)
    };
    label(pen, (area.x, area.y + 12.0), kind, area.width, &title);
    pen.line([room.x, room.bottom() + 1.5, room.right() - 6.0, room.bottom() + 1.5], Style::line(Colour::Strong, 1.5));
    if queue.length == 0 {
        pen.rect(Area { width: room.width - 6.0, ..room }.inset(0.5, 2.0), 6.0, pending_style().opacity(0.5));
        return centred_label(pen, room, small_style(), &[model.lang.translate(Text::PackingNobody)]);
    }
    let columns = ((room.width / 70.0) as usize).clamp(1, 6);
    let mut column = 0;
    let mut used = 0.0;
    let mut drawn = 0;
    for task in &queue.tasks {
        let height = (room.height * task.demand[0] / model.largest_capacity(0)).clamp(1.0, room.height);
        if used + height > room.height + 0.5 {
            column += 1;
            used = 0.0;
        }
        if column == columns {
            break;
        }
        used += height;
        drawn += 1;
        let cell = Area { width: room.width - 6.0, ..room }.cell(columns - 1 - column, [columns, 1], 4.0);
        let colour = model.colour(task.id, task.class);
        let block = Area::new(0.0, 0.0, cell.width, height);
        keyed_group(pen, &format!("waiting-{}", task.id.0), (cell.x, room.bottom() - used), |pen| {
            pen.rect(
                block.inset(1.0, (height / 8.0).min(1.5)),
                3.0,
                Style::fill(colour).fill_opacity(0.1).edge(colour, 1.5).dash("4 3"),
            );
            let needs = model.lang.fill(Text::PackingNeeds, &[&format_trimmed(task.demand[0], 1)]);
            two_lines(pen, block, colour, [&task.name, &needs]);
        });
    }
    if drawn < queue.length {
        let more = model.lang.fill(Text::PictureMore, &[&(queue.length - drawn).to_string()]);
        label(pen, (area.x, room.bottom() + 15.0), small_style(), area.width, &more);
    }
}
