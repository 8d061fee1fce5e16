//! Draws gangs (groups of tasks that must start together) that acquire capacity one member at a
//! time: the nodes as bins, a card for each of two gangs, and arrows that show which waits for
//! which.

use super::model::{CPU, Model, job_colour};
use super::{bars, bins};
use crate::drawing::{
    GAP, draw_centred_label, draw_label, draw_pill, draw_straight_arrow, name_style, small_style,
    text_width,
};
use crate::numbers::format_trimmed;
use crate::pictures::Canvas;
use crate::pictures::canvas::keyed_group;
use crate::text::Text;
use switchyard_api::order::Sort as _;
use switchyard_api::scenario::BatchJob;
use switchyard_api::view::BatchStatus;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The maximum number of member tiles on a card.
const TILES_MAX: usize = 16;

struct Gang {
    job: usize,
    members: usize,
    /// The number of members for which capacity is already held.
    held: usize,
    /// The processors needed by each member.
    processors: f64,
    is_waiting: bool,
}

pub fn draw(svg: &mut SvgBuilder, model: &Model, canvas: &Canvas) {
    let area = canvas.area;
    let gangs = shown_gangs(model);
    let has_arcs = !canvas.is_narrow() && !canvas.is_short();
    let (middle, cards) = if canvas.is_narrow() {
        let (above, below) =
            area.split_top(area.height - if canvas.is_short() { 92.0 } else { 150.0 }, 6.0);
        (above, [0, 1].map(|index| below.cell(index, [2, 1], 28.0)))
    } else {
        let row = area.inset(0.0, if has_arcs { 40.0 } else { 0.0 });
        let card_width = (0.22 * area.width).max(150.0);
        let card =
            |x| Area { x, width: card_width, ..row.inset(0.0, if has_arcs { 14.0 } else { 0.0 }) };
        (row.inset(card_width + 2.0 * GAP, 0.0), [card(row.x), card(row.right() - card_width)])
    };

    bins::draw(svg, model, middle);
    let height_per_processor = bins::blocks_area(middle).height / model.largest_capacity(CPU);
    for (index, gang) in gangs.iter().enumerate() {
        let Area { x, y, width, height } = cards[index];
        let card = Area::new(0.0, 0.0, width, height);
        keyed_group(svg, &format!("gang-{}", gang.job), (x, y), |svg| {
            draw_card(svg, model, gang, card, height_per_processor)
        });

        let Some(other) = gangs.get(1 - index).filter(|other| gang.is_waiting && other.held > 0)
        else {
            continue;
        };
        keyed_group(svg, &format!("waits-{}-{}", gang.job, other.job), (0.0, 0.0), |svg| {
            if has_arcs {
                draw_arc(svg, model, [gang, other], [cards[index], cards[1 - index]]);
            } else if canvas.is_narrow() {
                let ends = [cards[0].right() + 2.0, cards[1].x - 2.0];
                let y = y + height / 2.0 + 20.0 * index as f64;
                draw_straight_arrow(
                    svg,
                    (ends[index], y - 10.0),
                    (ends[1 - index], y - 10.0),
                    job_colour(gang.job),
                );
            }
        });
    }
}

/// Returns up to two gangs to show, in scenario order. Gangs that hold capacity are preferred, and
/// finished jobs are picked last.
fn shown_gangs(model: &Model) -> Vec<Gang> {
    let specs = model.session.model().batch.iter().flat_map(|batch| &batch.jobs);
    let gang = |(job, spec): (usize, &BatchJob)| {
        // A job stage's `gang` is the number of its tasks that must start together.
        let stage = spec.stages.iter().find(|stage| stage.gang > 1)?;
        let waiting_gang = model.gangs.iter().find(|gang| gang.job() == job && gang.members() > 1);
        let (members, held, processors) = waiting_gang
            .map_or((stage.gang as usize, 0, stage.cpu), |view| {
                (view.members(), view.held_nodes().len(), view.demand()[CPU])
            });
        Some(Gang { job, members, held, processors, is_waiting: waiting_gang.is_some() })
    };
    let mut gangs: Vec<_> = specs.take(model.jobs().len()).enumerate().filter_map(gang).collect();
    gangs.order_by_key(|gang| (gang.held == 0, model.jobs()[gang.job].status == BatchStatus::Done));
    gangs.truncate(2);
    gangs.order_by_key(|gang| gang.job);
    gangs
}

/// Draws a "waits for" arrow between two cards. It passes above the bins when pointing right, and
/// below them when pointing left.
fn draw_arc(svg: &mut SvgBuilder, model: &Model, [gang, other]: [&Gang; 2], [from, to]: [Area; 2]) {
    let colour = job_colour(gang.job);
    let start = from.middle().0;
    let end = to.middle().0;
    let (edge, y) = if start < end {
        (from.y - 2.0, from.y - 40.0)
    } else {
        (from.bottom() + 2.0, from.bottom() + 40.0)
    };
    let style = Style::line(colour, 2.5);
    let bend = if start < end { 24.0 } else { -24.0 };
    svg.curve([(start, edge), (start, y), (start, y), (start + bend, y)], style);
    svg.line([start + bend, y, end - bend, y], style);
    svg.curve([(end - bend, y), (end, y), (end, y), (end, edge - bend / 4.0)], style);
    svg.polyline(
        &[(end - 6.0, edge - bend / 2.0), (end, edge), (end + 6.0, edge - bend / 2.0)],
        Style::fill(colour),
    );
    let [waiter, holder] =
        [gang, other].map(|gang| Font::bold(12.0).truncate(&model.job_name(gang.job), 100.0));
    draw_pill(
        svg,
        ((start + end) / 2.0, y),
        colour,
        &model.lang.translate_with(Text::PackingWaitsFor, &[&waiter, &holder]),
    );
}

fn draw_card(
    svg: &mut SvgBuilder,
    model: &Model,
    gang: &Gang,
    area: Area,
    height_per_processor: f64,
) {
    let lang = model.lang;
    let colour = job_colour(gang.job);
    let job = &model.jobs()[gang.job];
    svg.rect(area.inset(1.0, 1.0), 10.0, Style::fill(Colour::Panel).with_outline(colour, 2.0));
    let is_large = area.width >= 220.0 && area.height >= 200.0;
    let (head, mut rest) = area
        .inset(if is_large { 18.0 } else { 9.0 }, if is_large { 16.0 } else { 7.0 })
        .split_top(20.0, 4.0);

    let (status, style) = if gang.is_waiting {
        (
            lang.translate(Text::PackingBlocked).to_owned(),
            TextStyle::new(12.0, colour_of_blocked(model)).bold().right_aligned(),
        )
    } else {
        (
            Font::plain(12.0).truncate(&bars::job_status_label(lang, job), 0.6 * head.width),
            small_style().right_aligned(),
        )
    };
    svg.text(head.right(), head.y + 15.0, style, &status);
    let title = TextStyle { colour, size: if is_large { 20.0 } else { 14.0 }, ..name_style() };
    let title_width = head.width - text_width(style, &status) - 4.0;
    draw_label(
        svg,
        (head.x, head.y + 15.0),
        title,
        title_width,
        &lang.translate_with(Text::PackingJob, &[&model.job_name(gang.job)]),
    );

    if area.height >= 130.0 {
        let rule = lang.translate_with(Text::PackingGangRule, &[&gang.members.to_string()]);
        let style = TextStyle::new(if is_large { 14.0 } else { 12.0 }, Colour::MutedText);
        for line in Font::plain(style.size).wrap(&rule, rest.width, 3) {
            svg.text(rest.x, rest.y + style.size, style, &line);
            rest = rest.split_top(style.size + 4.0, 0.0).1;
        }
        rest = rest.split_top(if is_large { 14.0 } else { 4.0 }, 0.0).1;
    }

    let (tiles, rest) = rest.split_top(if is_large { 34.0 } else { 22.0 }, 4.0);
    draw_tiles(svg, gang, job.status, tiles);
    if gang.is_waiting {
        draw_shortfall(svg, model, gang, rest, height_per_processor);
    }
}

fn draw_tiles(svg: &mut SvgBuilder, gang: &Gang, status: BatchStatus, area: Area) {
    let colour = job_colour(gang.job);
    let tiles = gang.members.min(TILES_MAX);
    for index in 0..tiles {
        let (style, text_colour) = match status {
            BatchStatus::Running | BatchStatus::Done if !gang.is_waiting => {
                (Style::fill(colour), Colour::TextOnFill)
            }
            _ if (index + 1) * gang.members <= gang.held * tiles => {
                (Style::fill(colour).fill_opacity(0.18).with_outline(colour, 1.5), colour)
            }
            _ => (Style::line(colour, 1.2).dash("3 3"), colour),
        };
        let tile = area.cell(index, [tiles, 1], 3.0);
        svg.rect(tile, 4.0, style);
        if tiles == gang.members {
            draw_centred_label(
                svg,
                tile,
                TextStyle::new(12.0, text_colour).bold(),
                &[&(index + 1).to_string()],
            );
        }
    }
}

/// Draws the numbers of held and missing members, and below them the missing members, each as tall
/// as it would be in a bin.
fn draw_shortfall(
    svg: &mut SvgBuilder,
    model: &Model,
    gang: &Gang,
    area: Area,
    height_per_processor: f64,
) {
    let lang = model.lang;
    let colour = job_colour(gang.job);
    let missing = gang.members.saturating_sub(gang.held);
    let style = TextStyle::new(if area.width >= 180.0 { 15.0 } else { 12.0 }, Colour::Text).bold();
    let y = area.y + 14.0;
    draw_label(
        svg,
        (area.x, y),
        style,
        area.width / 2.0,
        &lang.translate_with(Text::PackingMembersHeld, &[&gang.held.to_string()]),
    );
    let missing_label = lang.translate_with(Text::PackingMembersMissing, &[&missing.to_string()]);
    draw_label(svg, (area.right(), y), style.right_aligned(), area.width / 2.0, &missing_label);

    let height = gang.processors * height_per_processor;
    let blocks = missing.min(6);
    if height > area.height - 24.0 {
        return;
    }
    for index in 0..blocks {
        let block =
            Area { y: area.bottom() - height, height, ..area }.cell(index, [blocks.max(2), 1], 6.0);
        svg.rect(block, 5.0, Style::line(colour, 1.5).dash("5 3"));
        let member = format!("{} {}", model.job_name(gang.job), gang.held + index + 1);
        bins::draw_name_and_note(
            svg,
            block,
            colour,
            [
                &member,
                &lang.translate_with(Text::PackingNeeds, &[&format_trimmed(gang.processors, 1)]),
            ],
        );
    }
}

/// Returns the colour of the word "blocked". Waiting is a fault only if no running task can end it.
fn colour_of_blocked(model: &Model) -> Colour {
    if model.frame.view.tally.running == 0 { Colour::Bad } else { Colour::MutedText }
}
