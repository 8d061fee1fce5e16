//! Renders a board. Each piece is an element whose position is given in custom properties, so the
//! style sheet animates it, and its text keeps its size at every width.

use super::state::BeatRequest;
use crate::state::{Command, Scene, filter_callback};
use std::fmt::Write as _;
use switchyard_diagram::svg::Area;
use switchyard_view::beat::{Board, Piece, Target};
use yew::{Html, MouseEvent, classes, html};

/// Renders `board`, with a button for each move.
pub fn board(scene: &Scene, board: &Board) -> Html {
    let size = format!("--seconds:{};--rows:{}", board.seconds, board.rows);
    html! {
        <div class="beat-board" data-notes={board.has_notes.then_some("")} ~style={size}>
            <div aria-hidden="true">{ arrows(board) }{ pieces(&board.pieces) }</div>
            { for board.targets.iter().map(|it| target(scene, it)) }
        </div>
    }
}

fn position(area: Area) -> String {
    format!("--x:{};--y:{};--w:{};--h:{}", area.x, area.y, area.width, area.height)
}

fn pieces(pieces: &[Piece]) -> Html {
    let element = |piece: &Piece| {
        let colour = piece.task.map(|task| format!("c-{task}"));
        // The prefix keeps names such as `note` apart from the page's own classes.
        let kinds: Vec<_> = piece.class.split(' ').map(|kind| format!("as-{kind}")).collect();
        html! {
            <div key={piece.key.clone()} class={classes!("beat-piece", kinds, colour)} ~style={position(piece.area)}>
                if !piece.name.is_empty() { <b>{ piece.name.clone() }</b> }
                if !piece.detail.is_empty() { <span>{ piece.detail.clone() }</span> }
            </div>
        }
    };
    pieces.iter().map(element).collect()
}

fn target(scene: &Scene, target: &Target) -> Html {
    let request = BeatRequest::Move(target.option);
    // The second click of a double click lands on a button of the next decision.
    let onclick = filter_callback(&scene.emit, move |event: MouseEvent| {
        (event.detail() < 2).then(|| Command::to_mode(request))
    });
    html! {
        <div key={target.option} class="beat-option">
            <button class="beat-piece as-target" data-testid={format!("option-{}", target.option)} aria-label={target.label.clone()} ~style={position(target.area)} {onclick} />
            <div aria-hidden="true">{ pieces(&target.preview) }</div>
        </div>
    }
}

fn arrows(board: &Board) -> Html {
    let mut path = String::new();
    for [(from_x, from_y), (x, y)] in &board.arrows {
        // An arrow runs level past the other tasks of its column, and bends just before its end.
        let (bend, middle) = (from_x.max(x - 1.4), x - 0.8);
        let _ = write!(
            path,
            "M{from_x} {from_y}H{bend}C{middle} {from_y} {middle} {y} {} {y}H{x}",
            x - 0.3
        );
        let _ = write!(path, "m-.25 -.12l.25 .12l-.25 .12");
    }
    let view_box = format!("0 0 {} {}", board.seconds, board.rows);
    html! { <svg viewBox={view_box} preserveAspectRatio="none"><path d={path} /></svg> }
}
