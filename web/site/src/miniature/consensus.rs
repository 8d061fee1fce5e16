//! Miniatures of consensus protocols.

use super::{
    CONTENT, bold, draw_block, draw_failed_arrow, draw_row_text, draw_tinted_block, first_time,
};
use anyhow::{Context as _, Result};
use switchyard_api::clock::Time;
use switchyard_api::consensus::{AnyNote, Ballot, Role, paxos};
use switchyard_api::session::Session;
use switchyard_api::trace::{EventKind, Site};
use switchyard_api::view::ControlView;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};
use switchyard_view::drawing::draw_straight_arrow;
use switchyard_view::text::Lang;

/// Draws the logs just before the leader crashes, and marks the entry that its successor replaces.
pub fn replaced_entry(svg: &mut SvgBuilder, run: &mut Session, lang: Lang) -> Result<()> {
    let is_leader = |node: &ControlView| node.replica.role == Role::Leader;
    let successor =
        run.view().control.iter().position(is_leader).context("no leader at the end")?;
    seek_to_before_crash(run)?;
    let nodes = run.view().control;
    let leader = nodes.iter().find(|node| is_leader(node)).context("no leader")?;
    let mut pairs = leader.log.iter().zip(&nodes[successor].log);
    let disputed = pairs.position(|(a, b)| a.term != b.term).context("the logs agree")?;
    let term = leader.log[disputed].term;

    for (index, node) in nodes.iter().enumerate() {
        let row = draw_log_row(svg, CONTENT.cell(index, [1, nodes.len()], 2.0), node);
        for (column, entry) in node.log.iter().enumerate() {
            let draw = if column < disputed { draw_block } else { draw_tinted_block };
            let colour = Colour::for_term(entry.term.0);
            draw(svg, row.cell(column, [6, 1], 3.0), colour, &entry.term.0.to_string());
        }
        if index == successor {
            let colour = Colour::for_term(node.log[disputed].term.0);
            let (_, y) = row.middle();
            draw_straight_arrow(svg, (170.0, y), (128.0, y), colour);
            let text = node.name.clone() + lang.pick(" can replace it", " 仍能覆盖它");
            draw_row_text(svg, 178.0, row, bold(colour), &text);
        }
    }

    let has_entry = |node: &&ControlView| node.log.get(disputed).is_some_and(|it| it.term == term);
    let count = nodes.iter().filter(has_entry).count();
    let total = nodes.len();
    let [subject, predicate] = match lang {
        Lang::Zh => [format!("任期 {} 的条目", term.0), format!("已在 {count}/{total} 个节点上")],
        Lang::En => [format!("term {}’s entry", term.0), format!("is on {count} of {total}")],
    };
    svg.text(178.0, 31.0, bold(Colour::for_term(term.0)), &subject);
    svg.text(178.0, 48.0, bold(Colour::for_term(term.0)), &predicate);
    Ok(())
}

/// Draws two proposers at the first moment at which each has the promises of half the acceptors.
pub fn duel(svg: &mut SvgBuilder, run: &mut Session, lang: Lang) -> Result<()> {
    let (promises, ballots) = first_even_split(run).context("the acceptors are never split")?;
    let (middle, y) = CONTENT.middle();
    let acceptors = Area::centred_at((middle, y), 44.0, CONTENT.height);
    for (ballot, (side, colour)) in
        ballots.into_iter().zip([(-1.0, Colour::Blue), (1.0, Colour::Purple)])
    {
        let x = middle + side * 108.0;
        let label = ballot.to_string();
        for (index, promise) in promises.iter().enumerate() {
            let acceptor = acceptors.cell(index, [1, promises.len()], 4.0);
            let tip = (middle + side * 25.0, acceptor.middle().1);
            if *promise == ballot {
                draw_block(svg, acceptor, colour, &label);
                draw_straight_arrow(svg, (x, y), tip, colour);
            } else {
                draw_failed_arrow(svg, (x, y), tip, colour);
            }
        }
        svg.circle(x, y, 27.0, Style::fill(colour));
        let style = TextStyle::new(12.0, Colour::TextOnTerm).centred();
        svg.text(x, y - 4.0, style, lang.pick("ballot", "编号"));
        svg.text(x, y + 13.0, TextStyle { size: 15.0, ..style.bold() }, &label);
    }
    Ok(())
}

/// Draws the length of each log after a restart, with the entries that a disk forgot.
pub fn forgotten_entries(svg: &mut SvgBuilder, run: &mut Session, lang: Lang) -> Result<()> {
    let restart = first_time(run, |kind| matches!(kind, EventKind::ReplicaRestarted))
        .context("no restart")?;
    seek_to_before_crash(run)?;
    let before = run.view().control;
    run.seek(restart);
    let after = run.view().control;
    let length = |node: &ControlView| node.replica.last_index.0;
    let longest = after.iter().map(length).max().context("no logs")?;
    let rows = CONTENT.inset(0.0, 3.0);
    for (index, (node, earlier)) in after.iter().zip(&before).enumerate() {
        let row = draw_log_row(svg, rows.cell(index, [1, after.len()], 6.0), node);
        let width = |entries: u64| row.width * entries as f64 / longest as f64;
        let (kept, rest) = row.split_left(width(length(node)), 2.0);
        let label = format!("{} {}", length(node), lang.pick("entries", "条"));
        draw_block(svg, kept, Colour::for_term(node.replica.current_term.0), &label);
        let lost = length(earlier).saturating_sub(length(node));
        if lost > 0 {
            let label = format!("{lost} {}", lang.pick("lost", "条丢失"));
            draw_tinted_block(svg, Area { width: width(lost), ..rest }, Colour::Bad, &label);
            let text = node.name.clone() + lang.pick(" had said “stored”", " 曾回复“已写入”");
            svg.text(row.right(), row.bottom() + 21.0, bold(Colour::Bad).right_aligned(), &text);
        }
    }
    Ok(())
}

/// Returns the ballot that each acceptor has promised when two ballots first divide them in half,
/// and those two ballots.
fn first_even_split(run: &Session) -> Option<(Vec<Ballot>, [Ballot; 2])> {
    let mut promises = vec![Ballot::NONE; run.view().control.len()];
    for event in run.trace().iter() {
        if let (Site::Control(node), EventKind::Protocol { note }) = (event.site, &event.kind)
            && let AnyNote::Paxos(paxos::Why::Promised { ballot }) = **note
        {
            promises[node.index()] = ballot;
            let rival = *promises.iter().min()?;
            let count = promises.iter().filter(|promise| **promise == ballot).count();
            if rival != Ballot::NONE && 2 * count == promises.len() {
                return Some((promises, [rival, ballot]));
            }
        }
    }
    None
}

fn seek_to_before_crash(run: &mut Session) -> Result<()> {
    let crash = first_time(run, |kind| matches!(kind, EventKind::ReplicaCrashed { .. }))
        .context("no crash")?;
    run.seek(Time(crash.0.saturating_sub(1)));
    Ok(())
}

/// Draws the name of `node`, and returns the rest of `row`.
fn draw_log_row(svg: &mut SvgBuilder, row: Area, node: &ControlView) -> Area {
    draw_row_text(svg, row.x, row, bold(Colour::Text), &node.name);
    row.split_left(24.0, 0.0).1
}
