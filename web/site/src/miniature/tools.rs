//! Miniatures of the lessons, the builder and the tools for teachers.

use super::{CONTENT, bold, draw_row_text, run_builtin, run_to_end};
use crate::learn::exercise::load_assignment;
use anyhow::{Context as _, Result, anyhow};
use std::f64::consts::TAU;
use switchyard_api::consensus::Role;
use switchyard_api::scenario::{Step, from_text};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};
use switchyard_view::builder::{TEMPLATES, TieredSystem};
use switchyard_view::drawing::{
    draw_card_background, draw_centred_label, draw_label, draw_progress_bar, small_style,
};
use switchyard_view::numbers::{format_flow, format_percent};
use switchyard_view::text::Lang;

/// Draws a numbered tile for each lesson. `parts` has each part's title and number of lessons.
pub fn lessons(svg: &mut SvgBuilder, parts: &[(String, usize)]) -> Result<()> {
    let columns = parts.iter().map(|(_, count)| *count).max().context("no lessons")?;
    let style = TextStyle::new(11.5, Colour::Text);
    let number_style = TextStyle::new(10.5, Colour::Text).centred();
    let mut number = 0;
    for (index, (title, count)) in parts.iter().enumerate() {
        let row = CONTENT.inset(-3.0, -2.0).cell(index, [1, parts.len()], 2.0);
        let (name, tiles) = row.split_left(126.0, 3.0);
        draw_label(svg, (name.x, name.bottom() - 4.0), style, name.width, title);
        for column in 0..*count {
            number += 1;
            let tile = tiles.cell(column, [columns, 1], 0.0);
            svg.rect(
                tile.inset(1.0, 0.0),
                3.0,
                Style::fill(Colour::for_class(index as u16)).fill_opacity(0.2),
            );
            draw_row_text(svg, tile.middle().0, tile, number_style, &number.to_string());
        }
    }
    Ok(())
}

/// Draws the builder's web shop with the CPU utilisation of its tiers.
pub fn web_shop(svg: &mut SvgBuilder, lang: Lang) -> Result<()> {
    let template = TEMPLATES.iter().find(|template| template.key == "shop").context("no shop")?;
    let system = TieredSystem::from_scenario(template.scenario(""));
    let run = run_to_end(system.scenario.clone())?;
    let layers = run.world().layers();

    let clients = Area::new(10.0, 32.0, 56.0, 40.0);
    let front = Area { x: 80.0, width: 82.0, ..clients };
    let back = Area { x: 180.0, width: 114.0, ..CONTENT };

    draw_card_background(svg, clients);
    let (x, y) = clients.middle();
    svg.text(x, y - 3.0, bold(Colour::Text).centred(), lang.pick("clients", "客户端"));
    svg.text(
        x,
        y + 13.0,
        small_style().centred(),
        &format_flow(system.arrival_rate(0).context("no load")?),
    );

    for (index, tier) in layers.iter().enumerate() {
        let utilisation = tier.cpu.as_ref().context("a tier has no CPU")?.utilisation;
        let (caller, card) = match index {
            0 => (clients, front),
            _ => (front, back.cell(index - 1, [1, layers.len() - 1], 3.0)),
        };
        let (_, card_y) = card.middle();
        let wire = [(caller.right(), y), (card.x, y), (caller.right(), card_y), (card.x, card_y)];
        svg.curve(wire, Style::line(Colour::Indigo, 4.0).opacity(0.3));

        draw_card_background(svg, card);
        let (heading, bar) = card.inset(8.0, (card.height - 20.0) / 2.0).split_top(13.0, 3.0);
        draw_row_text(svg, heading.x, heading, bold(Colour::Text), &tier.name);
        draw_row_text(
            svg,
            heading.right(),
            heading,
            bold(Colour::Indigo).right_aligned(),
            &(format_percent(utilisation) + " %"),
        );
        draw_progress_bar(svg, bar, Colour::Indigo, utilisation);
    }
    Ok(())
}

/// Draws a course page with a cluster, and the grades of three attempts at its exercise.
pub fn graded_exercise(svg: &mut SvgBuilder, lang: Lang) -> Result<()> {
    const MOVES: &str = "[{at: 1s, timeout: n2}, {at: 1s, timeout: n3}]";
    let (page, grades) = CONTENT.split_left(124.0, 14.0);
    draw_course_page(svg, page, lang)?;
    let assignment = load_assignment("election")?;
    let moves: Vec<Step> = from_text(MOVES).map_err(|error| anyhow!("{error}"))?;
    let goals = assignment.file().goals().count();
    let attempts = moves.len() + 1;
    let row = |index| grades.cell(index, [1, attempts + 1], 0.0);
    draw_row_text(
        svg,
        grades.x,
        row(0),
        bold(Colour::Text),
        lang.pick("Goals reached", "达成的目标"),
    );
    // The first attempt makes no move, and each later one makes one more.
    for attempt in 1..=attempts {
        let grade = assignment.grade(&moves[..attempt - 1]).map_err(|error| anyhow!("{error}"))?;
        let reached = grade.reached.len() + grade.end.iter().filter(|holds| **holds).count();
        let is_solved = grade.is_solved(assignment.exercise());
        let (mark, colour) = if is_solved { ("✓", Colour::Good) } else { ("✗", Colour::Bad) };
        let name = format!("{} {attempt}", lang.pick("Attempt", "提交"));
        draw_row_text(svg, grades.x, row(attempt), small_style(), &name);
        let result = format!("{reached} / {goals} {mark}");
        draw_row_text(svg, grades.right(), row(attempt), bold(colour).right_aligned(), &result);
    }
    Ok(())
}

fn draw_course_page(svg: &mut SvgBuilder, page: Area, lang: Lang) -> Result<()> {
    draw_card_background(svg, page);
    let (heading, figure) = page.inset(6.0, 6.0).split_top(15.0, 3.0);
    draw_centred_label(
        svg,
        heading,
        bold(Colour::Text),
        &[lang.pick("Your course page", "你的课程页面")],
    );
    svg.rect(figure, 4.0, Style::fill(Colour::StageBackground));

    let nodes = run_builtin("first-election")?.view().control;
    let leader =
        nodes.iter().find(|node| node.replica.role == Role::Leader).context("no leader")?;
    let colour = Colour::for_term(leader.replica.current_term.0);

    let (x, y) = figure.middle();
    let position = |index: usize| {
        let (sin, cos) = (TAU * index as f64 / nodes.len() as f64).sin_cos();
        (x + 32.0 * sin, y + 2.0 - 19.0 * cos)
    };
    let top = position(0);
    for follower in (1..nodes.len()).map(position) {
        svg.polyline(&[top, follower], Style::line(Colour::NetworkLink, 1.0));
        svg.circle(
            follower.0,
            follower.1,
            5.5,
            Style::fill(Colour::Panel).with_outline(colour, 1.5),
        );
    }
    svg.circle(top.0, top.1, 7.0, Style::fill(colour));
    Ok(())
}
