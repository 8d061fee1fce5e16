//! One bar: its shape, its label and its sentence.

use super::JudgedHistory;
use super::scene::{Bar, Scene, end};
use crate::canvas::Canvas;
use crate::svg::{Area, Colour, Font, Style};
use switchyard_history::{Access, Action, Operation, Outcome, Value};
use switchyard_text::translate;

pub(super) const FONT: Font = Font::bold(12.0);
pub(super) const LINE_HEIGHT: f64 = 15.0;
/// The most lines on the bar of a transaction.
const LINES_MAX: usize = 4;
/// In a picture of at most so many bars, and a quarter as many rows, a verb may stand above its value.
const FEW_BARS: usize = 40;

/// How a bar looks. Each kind differs from the others in more than its colour.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    /// Filled.
    Changes,
    /// Outlined.
    Looks,
    /// Dashed: without an answer, or without one at the line.
    Open,
    /// Struck out.
    Failed,
    /// Thickly outlined in red.
    Culprit,
}

pub(super) fn kind(case: &JudgedHistory, scene: &Scene, bar: &Bar) -> Kind {
    let operation = case.words.operation(bar.operation);
    let straddles = scene.line.is_some_and(|line| operation.called <= line && line < end(operation));
    match operation.outcome {
        _ if case.index.culprits.contains(&bar.operation) => Kind::Culprit,
        Outcome::Failed => Kind::Failed,
        Outcome::Unknown => Kind::Open,
        Outcome::Ok(_) if straddles && bar.place.is_none() => Kind::Open,
        Outcome::Ok(_) if changes_state(operation) => Kind::Changes,
        Outcome::Ok(_) => Kind::Looks,
    }
}

pub(super) fn changes_state(operation: &Operation) -> bool {
    match &operation.action {
        Action::Read | Action::Contains(_) | Action::Len => false,
        Action::Transaction(accesses) => accesses.iter().any(|access| !matches!(access, Access::Read(..))),
        _ => operation.answer() != Some(&Value::Flag(false)),
    }
}

/// The whole label, with the token that a write carries.
pub(super) fn label(case: &JudgedHistory, operation: usize) -> String {
    let label = case.words.label(operation);
    match case.index.tokens.get(&operation) {
        Some((token, _)) => translate!(case.words.language, "{label}, token {token}", "{label}, 令牌 {token}"),
        None => label,
    }
}

/// The lines of the longest label that fits on the bar, and whether that is the whole one.
pub(super) fn lines(case: &JudgedHistory, scene: &Scene, bar: &Bar) -> (Vec<String>, bool) {
    let words = case.words;
    let operation = bar.operation;
    let room = label_area(scene, bar).width - 5.0;
    let whole = label(case, operation);
    let parts: Vec<_> = whole.split(", ").map(str::to_owned).collect();
    let mut forms = vec![vec![whole.clone()]];
    forms.extend((parts.len() <= LINES_MAX).then(|| parts.clone()));
    let may_stack = scene.bars.len() <= FEW_BARS
        && scene.rows.len() <= FEW_BARS / 4
        && parts.len() <= 2
        && label_area(scene, bar) == bar.area;
    if let Some((verb, object)) = parts[0].split_once(' ').filter(|_| may_stack) {
        forms.push([verb, object].into_iter().map(str::to_owned).chain(parts[1..].iter().cloned()).collect());
    }
    let complete = forms.len();
    let object = words.object(operation);
    let value = words.value(operation);
    forms.extend([words.label(operation), object.clone(), object.replace(" = ", "=")].map(|line| vec![line]));
    forms.extend((!words.keyed).then(|| vec![value]));
    let fits = |form: &Vec<String>| form.iter().all(|line| !line.is_empty() && FONT.width(line) <= room);
    match forms.iter().position(fits) {
        Some(found) => (forms.swap_remove(found), found < complete),
        None if room > 70.0 => (vec![FONT.cut(&whole, room)], false),
        None => (Vec::new(), false),
    }
}

/// Where a bar's label stands: on the wider side of the line, if that crosses it.
fn label_area(scene: &Scene, bar: &Bar) -> Area {
    let area = bar.area;
    match scene.line.map(|line| scene.axis.x(line)).filter(|x| area.x < *x && *x < area.right() - 1.0) {
        Some(x) if x > area.middle().0 => Area { width: x - area.x, ..area },
        Some(x) => Area { x, width: area.right() - x, ..area },
        None => area,
    }
}

pub(super) fn draw(pen: &mut Canvas, scene: &Scene, bar: &Bar, (kind, colour): (Kind, Colour), lines: &[String]) {
    let area = bar.area;
    let paper = Style::fill(Colour::Panel);
    let edge = if area.width < 12.0 { 1.2 } else { 1.8 };
    let (look, letters) = match kind {
        Kind::Changes => (Style::fill(colour).edge(colour, edge), Colour::OnClass),
        Kind::Looks => (paper.edge(colour, edge), Colour::Text),
        Kind::Open => {
            (paper.edge(if bar.place.is_some() { colour } else { Colour::Strong }, 1.4).dash("4 3"), Colour::Soft)
        }
        Kind::Failed => (paper.edge(Colour::Strong, 1.0), Colour::Soft),
        Kind::Culprit => (Style::fill(Colour::BadWash).edge(Colour::Bad, 3.0), Colour::Bad),
    };
    pen.rect(area, (area.width / 4.0).min(3.0), look);
    if kind == Kind::Failed {
        pen.polyline(&[(area.x, area.bottom()), (area.right(), area.y)], Style::line(Colour::Strong, 1.0));
    }
    let (x, y) = label_area(scene, bar).middle();
    for (place, line) in lines.iter().enumerate() {
        let offset = place as f64 - (lines.len() - 1) as f64 / 2.0;
        pen.centred((x, y + offset * LINE_HEIGHT), FONT, letters, line);
    }
    pen.take(area);
}

pub(super) fn sentence(case: &JudgedHistory, bar: &Bar) -> String {
    let words = case.words;
    let language = case.words.language;
    let operation = words.operation(bar.operation);
    let client = words.client(bar.operation);
    let label = label(case, bar.operation);
    let from = words.clock.moment(operation.called);
    let to = words.clock.moment(end(operation));
    let what = match operation.outcome {
        Outcome::Ok(_) => {
            translate!(language, "{client}: {label}, from {from} to {to}.", "{client}：{label}，{from} 至 {to}。")
        }
        Outcome::Failed => {
            translate!(
                language,
                "{client}: {label}, from {from}, failed at {to}.",
                "{client}：{label}，{from} 调用，{to} 失败。"
            )
        }
        Outcome::Unknown => {
            translate!(
                language,
                "{client}: {label}, from {from}, never answered.",
                "{client}：{label}，{from} 调用，没有应答。"
            )
        }
    };
    let place =
        bar.place.map(|(number, _)| translate!(language, "Number {number} in the order.", "排在第 {number} 位。"));
    let role = match &case.verdict.misfit {
        Some(misfit) if misfit.operation == bar.operation => translate!(language, "It fits nowhere.", "它无处可排。"),
        _ if case.index.culprits.contains(&bar.operation) => {
            translate!(language, "It violates the model.", "它违反了一致性模型。")
        }
        _ if case.index.names(bar.operation) => translate!(language, "The explanation names it.", "解释中提到了它。"),
        _ => String::new(),
    };
    language.paragraph([what, place.unwrap_or_default(), role])
}
