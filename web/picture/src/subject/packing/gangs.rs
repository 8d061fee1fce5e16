//! Gangs that hold room member by member: a card for each of two, and arrows for who waits for whom.

use super::model::{Model, job_colour};
use super::{bars, bins};
use crate::numbers::format_trimmed;
use crate::parts::{GAP, arrow, centred_label, label, name_style, pill, small_style, text_width};
use crate::subject::Canvas;
use crate::subject::canvas::keyed_group;
use crate::text::Text;
use switchyard::order::Sort as _;
use switchyard::scenario::BatchJob;
use switchyard::view::BatchStatus;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The most members that have a tile.
const TILES_MAX: usize = 16;

struct Gang {
    job: usize,
    members: usize,
    held: usize,
    processors: f64,
    is_waiting: bool,
}

pub fn draw(pen: &mut SvgBuilder, model: &Model, canvas: &Canvas) {
    let area = canvas.area;
    let gangs = shown_gangs(model);
    let has_arcs = !canvas.is_narrow() && !canvas.is_low();
    let (middle, cards) = if canvas.is_narrow() {
        let (above, below) = area.split_top(area.height - if canvas.is_low() { 92.0 } else { 150.0 }, 6.0);
        (above, [0, 1].map(|place| below.cell(place, [2, 1], 28.0)))
    } else {
        let row = area.inset(0.0, if has_arcs { 40.0 } else { 0.0 });
        let side = (0.22 * area.width).max(150.0);
        let card = |x| Area { x, width: side, ..row.inset(0.0, if has_arcs { 14.0 } else { 0.0 }) };
        (row.inset(side + 2.0 * GAP, 0.0), [card(row.x), card(row.right() - side)])
    };
    bins::draw(pen, model, middle);
    let unit = bins::blocks_area(middle).height / model.largest_capacity(0);
    for (place, gang) in gangs.iter().enumerate() {
        let Area { x, y, width, height } = cards[place];
        let card = Area::new(0.0, 0.0, width, height);
        keyed_group(pen, &format!("gang-{}", gang.job), (x, y), |pen| draw_card(pen, model, gang, card, unit));
        let Some(other) = gangs.get(1 - place).filter(|other| gang.is_waiting && other.held > 0) else { continue };
        keyed_group(pen, &format!("waits-{}-{}", gang.job, other.job), (0.0, 0.0), |pen| {
            if has_arcs {
                draw_arc(pen, model, [gang, other], [cards[place], cards[1 - place]]);
            } else if canvas.is_narrow() {
                let ends = [cards[0].right() + 2.0, cards[1].x - 2.0];
                let y = y + height / 2.0 + 20.0 * place as f64;
                arrow(pen, (ends[place], y - 10.0), (ends[1 - place], y - 10.0), job_colour(gang.job));
            }
        });
    }
}

/// Two jobs with gangs, in the order of the scenario: those that hold room before others, and those that are done last.
fn shown_gangs(model: &Model) -> Vec<Gang> {
    let specs = model.session.scenario().batch.iter().flat_map(|batch| &batch.jobs);
    let gang = |(job, spec): (usize, &BatchJob)| {
        let stage = spec.stages.iter().find(|stage| stage.gang > 1)?;
        let asked = model.gangs.iter().find(|gang| gang.job() == job && gang.members() > 1);
        let (members, held, processors) =
            asked.map_or((stage.gang as usize, 0, stage.cpu), |it| (it.members(), it.holds().len(), it.demand()[0]));
        Some(Gang { job, members, held, processors, is_waiting: asked.is_some() })
    };
    let mut gangs: Vec<_> = specs.take(model.jobs().len()).enumerate().filter_map(gang).collect();
    gangs.order_by_key(|gang| (gang.held == 0, model.jobs()[gang.job].status == BatchStatus::Done));
    gangs.truncate(2);
    gangs.order_by_key(|gang| gang.job);
    gangs
}

/// From one card to the other: above the bins to the right, below them to the left.
fn draw_arc(pen: &mut SvgBuilder, model: &Model, [gang, other]: [&Gang; 2], [from, to]: [Area; 2]) {
    let colour = job_colour(gang.job);
    let start = from.middle().0;
    let end = to.middle().0;
    let (edge, y) =
        if start < end { (from.y - 2.0, from.y - 40.0) } else { (from.bottom() + 2.0, from.bottom() + 40.0) };
    let look = Style::line(colour, 2.5);
    let bend = if start < end { 24.0 } else { -24.0 };
    pen.curve([(start, edge), (start, y), (start, y), (start + bend, y)], look);
    pen.line([start + bend, y, end - bend, y], look);
    pen.curve([(end - bend, y), (end, y), (end, y), (end, edge - bend / 4.0)], look);
    pen.polyline(&[(end - 6.0, edge - bend / 2.0), (end, edge), (end + 6.0, edge - bend / 2.0)], Style::fill(colour));
    let [waiter, holder] = [gang, other].map(|gang| Font::bold(12.0).cut(&model.job_name(gang.job), 100.0));
    pill(pen, ((start + end) / 2.0, y), colour, &model.lang.fill(Text::PackingWaitsFor, &[&waiter, &holder]));
}

fn draw_card(pen: &mut SvgBuilder, model: &Model, gang: &Gang, area: Area, unit: f64) {
    let lang = model.lang;
    let colour = job_colour(gang.job);
    let job = &model.jobs()[gang.job];
    pen.rect(area.inset(1.0, 1.0), 10.0, Style::fill(Colour::Panel).edge(colour, 2.0));
    let is_roomy = area.width >= 220.0 && area.height >= 200.0;
    let (head, mut rest) =
        area.inset(if is_roomy { 18.0 } else { 9.0 }, if is_roomy { 16.0 } else { 7.0 }).split_top(20.0, 4.0);
    let (status, kind) = if gang.is_waiting {
        (lang.translate(Text::PackingBlocked).to_owned(), TextStyle::new(12.0, Colour::Bad).bold().end())
    } else {
        (Font::plain(12.0).cut(&bars::status(lang, job), 0.6 * head.width), small_style().end())
    };
    pen.text(head.right(), head.y + 15.0, kind, &status);
    let title = TextStyle { colour, size: if is_roomy { 20.0 } else { 14.0 }, ..name_style() };
    let room = head.width - text_width(kind, &status) - 4.0;
    label(pen, (head.x, head.y + 15.0), title, room, &lang.fill(Text::PackingJob, &[&model.job_name(gang.job)]));
    if area.height >= 130.0 {
        let rule = lang.fill(Text::PackingRule, &[&gang.members.to_string()]);
        let kind = TextStyle::new(if is_roomy { 14.0 } else { 12.0 }, Colour::Soft);
        for line in Font::plain(kind.size).wrap(&rule, rest.width, 3) {
            pen.text(rest.x, rest.y + kind.size, kind, &line);
            rest = rest.split_top(kind.size + 4.0, 0.0).1;
        }
        rest = rest.split_top(if is_roomy { 14.0 } else { 4.0 }, 0.0).1;
    }
    let (tiles, rest) = rest.split_top(if is_roomy { 34.0 } else { 22.0 }, 4.0);
    draw_tiles(pen, gang, job.status, tiles);
    if gang.is_waiting {
        draw_shortfall(pen, model, gang, rest, unit);
    }
}

fn draw_tiles(pen: &mut SvgBuilder, gang: &Gang, status: BatchStatus, area: Area) {
    let colour = job_colour(gang.job);
    let tiles = gang.members.min(TILES_MAX);
    for place in 0..tiles {
        let (look, text) = match status {
            BatchStatus::Running | BatchStatus::Done if !gang.is_waiting => (Style::fill(colour), Colour::OnClass),
            _ if (place + 1) * gang.members <= gang.held * tiles => {
                (Style::fill(colour).fill_opacity(0.18).edge(colour, 1.5), colour)
            }
            _ => (Style::line(colour, 1.2).dash("3 3"), colour),
        };
        let tile = area.cell(place, [tiles, 1], 3.0);
        pen.rect(tile, 4.0, look);
        if tiles == gang.members {
            centred_label(pen, tile, TextStyle::new(12.0, text).bold(), &[&(place + 1).to_string()]);
        }
    }
}

/// The counts, and below them the members without room, as high as they would be in a bin.
fn draw_shortfall(pen: &mut SvgBuilder, model: &Model, gang: &Gang, area: Area, unit: f64) {
    let lang = model.lang;
    let colour = job_colour(gang.job);
    let lacks = gang.members.saturating_sub(gang.held);
    let kind = TextStyle::new(if area.width >= 180.0 { 15.0 } else { 12.0 }, Colour::Text).bold();
    let y = area.y + 14.0;
    label(pen, (area.x, y), kind, area.width / 2.0, &lang.fill(Text::PackingHolds, &[&gang.held.to_string()]));
    let lacking = lang.fill(Text::PackingLacks, &[&lacks.to_string()]);
    label(pen, (area.right(), y), TextStyle { colour: Colour::Bad, ..kind.end() }, area.width / 2.0, &lacking);
    let height = gang.processors * unit;
    let blocks = lacks.min(6);
    if height > area.height - 24.0 {
        return;
    }
    for place in 0..blocks {
        let block = Area { y: area.bottom() - height, height, ..area }.cell(place, [blocks.max(2), 1], 6.0);
        pen.rect(block, 5.0, Style::line(colour, 1.5).dash("5 3"));
        let member = format!("{} {}", model.job_name(gang.job), gang.held + place + 1);
        bins::two_lines(
            pen,
            block,
            colour,
            [&member, &lang.fill(Text::PackingNeeds, &[&format_trimmed(gang.processors, 1)])],
        );
    }
}
