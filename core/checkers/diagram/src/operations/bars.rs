//! The bar that represents one operation: its shape, label and description.

use super::JudgedHistory;
use super::scene::{Bar, Scene, end_time};
use crate::canvas::Canvas;
use crate::svg::{Area, Colour, Font, Style};
use switchyard_history::{Access, Action, Operation, Outcome, Value};
use switchyard_text::translate;

pub(super) const FONT: Font = Font::bold(12.0);
pub(super) const LINE_HEIGHT: f64 = 15.0;
/// The maximum number of text lines on the bar of a transaction.
const LINES_MAX: usize = 4;
/// The number of bars up to which a label may put its verb above its value, provided there are at
/// most `FEW_BARS / 4` rows.
const FEW_BARS: usize = 40;

/// The appearance of a bar. Each kind differs from the others in more than its colour.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum BarKind {
    /// An operation that changes the state, drawn filled.
    Mutating,
    /// An operation that changes nothing, drawn outlined.
    ReadOnly,
    /// An operation that is never answered, or that is still pending at the violation and not in
    /// the verdict's order, drawn dashed.
    Pending,
    /// A failed operation, drawn struck out.
    Failed,
    /// An operation that violates the model, drawn with a thick red outline.
    Culprit,
}

/// Returns the appearance of `bar`. `judged` is the history with its consistency verdict, and
/// `scene` is the part of it that is shown.
pub(super) fn kind(judged: &JudgedHistory, scene: &Scene, bar: &Bar) -> BarKind {
    let operation = judged.labels.operation(bar.operation);
    let spans_violation = scene
        .violation_time
        .is_some_and(|time| operation.called <= time && time < end_time(operation));
    match operation.outcome {
        _ if judged.index.culprits.contains(&bar.operation) => BarKind::Culprit,
        Outcome::Failed => BarKind::Failed,
        Outcome::Unknown => BarKind::Pending,
        Outcome::Ok(_) if spans_violation && bar.order_position.is_none() => BarKind::Pending,
        Outcome::Ok(_) if changes_state(operation) => BarKind::Mutating,
        Outcome::Ok(_) => BarKind::ReadOnly,
    }
}

pub(super) fn changes_state(operation: &Operation) -> bool {
    match &operation.action {
        Action::Read | Action::Contains(_) | Action::Len => false,
        Action::Transaction(accesses) => {
            accesses.iter().any(|access| !matches!(access, Access::Read(..)))
        }
        _ => operation.answer() != Some(&Value::Flag(false)),
    }
}

/// Returns the full label of `operation`, including the fencing token of a write.
pub(super) fn label(judged: &JudgedHistory, operation: usize) -> String {
    let label = judged.labels.label(operation);
    match judged.index.fencing_tokens.get(&operation) {
        Some((token, _)) => {
            translate!(judged.labels.language, "{label}, token {token}", "{label}, 令牌 {token}")
        }
        None => label,
    }
}

/// Returns the lines of the longest label that fits on `bar`, and whether that label is complete.
pub(super) fn label_lines(judged: &JudgedHistory, scene: &Scene, bar: &Bar) -> (Vec<String>, bool) {
    let labels = judged.labels;
    let operation = bar.operation;
    let max_width = label_area(scene, bar).width - 5.0;

    let full_label = label(judged, operation);
    let parts: Vec<_> = full_label.split(", ").map(str::to_owned).collect();
    let mut forms = vec![vec![full_label.clone()]];
    if parts.len() <= LINES_MAX {
        forms.push(parts.clone());
    }
    let may_stack = scene.bars.len() <= FEW_BARS
        && scene.rows.len() <= FEW_BARS / 4
        && parts.len() <= 2
        && label_area(scene, bar) == bar.area;
    if may_stack && let Some((verb, operand)) = parts[0].split_once(' ') {
        forms.push(
            [verb, operand]
                .into_iter()
                .map(str::to_owned)
                .chain(parts[1..].iter().cloned())
                .collect(),
        );
    }
    let complete_form_count = forms.len();

    let operand = labels.operand(operation);
    let value = labels.value(operation);
    forms.extend(
        [labels.label(operation), operand.clone(), operand.replace(" = ", "=")]
            .map(|line| vec![line]),
    );
    if !labels.shows_keys {
        forms.push(vec![value]);
    }

    let fits = |form: &Vec<String>| {
        form.iter().all(|line| !line.is_empty() && FONT.width(line) <= max_width)
    };
    match forms.iter().position(fits) {
        Some(found) => (forms.swap_remove(found), found < complete_form_count),
        None if max_width > 70.0 => (vec![FONT.truncate(&full_label, max_width)], false),
        None => (Vec::new(), false),
    }
}

/// Returns the area for a bar's label. If the violation line crosses the bar, this is the wider
/// side.
fn label_area(scene: &Scene, bar: &Bar) -> Area {
    let area = bar.area;
    match scene
        .violation_time
        .map(|time| scene.axis.x(time))
        .filter(|x| area.x < *x && *x < area.right() - 1.0)
    {
        Some(x) if x > area.middle().0 => Area { width: x - area.x, ..area },
        Some(x) => Area { x, width: area.right() - x, ..area },
        None => area,
    }
}

pub(super) fn draw(
    canvas: &mut Canvas,
    scene: &Scene,
    bar: &Bar,
    (kind, colour): (BarKind, Colour),
    lines: &[String],
) {
    let area = bar.area;
    let background = Style::fill(Colour::Panel);
    let stroke_width = if area.width < 12.0 { 1.2 } else { 1.8 };
    let (style, text_colour) = match kind {
        BarKind::Mutating => {
            (Style::fill(colour).with_outline(colour, stroke_width), Colour::TextOnFill)
        }
        BarKind::ReadOnly => (background.with_outline(colour, stroke_width), Colour::Text),
        BarKind::Pending => (
            background
                .with_outline(
                    if bar.order_position.is_some() { colour } else { Colour::StrongLine },
                    1.4,
                )
                .dash("4 3"),
            Colour::MutedText,
        ),
        BarKind::Failed => (background.with_outline(Colour::StrongLine, 1.0), Colour::MutedText),
        BarKind::Culprit => {
            (Style::fill(Colour::BadTint).with_outline(Colour::Bad, 3.0), Colour::Bad)
        }
    };

    canvas.rect(area, (area.width / 4.0).min(3.0), style);
    if kind == BarKind::Failed {
        canvas.polyline(
            &[(area.x, area.bottom()), (area.right(), area.y)],
            Style::line(Colour::StrongLine, 1.0),
        );
    }

    let (x, y) = label_area(scene, bar).middle();
    for (line_index, line) in lines.iter().enumerate() {
        let offset = line_index as f64 - (lines.len() - 1) as f64 / 2.0;
        canvas.centred_text((x, y + offset * LINE_HEIGHT), FONT, text_colour, line);
    }
    canvas.reserve(area);
}

pub(super) fn describe(judged: &JudgedHistory, bar: &Bar) -> String {
    let labels = judged.labels;
    let language = judged.labels.language;
    let operation = labels.operation(bar.operation);
    let client = labels.client_name(bar.operation);
    let label = label(judged, bar.operation);
    let from = labels.time_format.timestamp(operation.called);
    let to = labels.time_format.timestamp(end_time(operation));
    let description = match operation.outcome {
        Outcome::Ok(_) => {
            translate!(
                language,
                "{client}: {label}, from {from} to {to}.",
                "{client}：{label}，{from} 至 {to}。"
            )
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

    let order_sentence = bar.order_position.map(|(number, _)| {
        translate!(language, "Number {number} in the order.", "排在第 {number} 位。")
    });
    // The misfit is the operation that no valid order can include.
    let role = match &judged.verdict.misfit {
        Some(mismatch) if mismatch.operation == bar.operation => {
            translate!(language, "It fits nowhere.", "它无处可排。")
        }
        _ if judged.index.culprits.contains(&bar.operation) => {
            translate!(language, "It violates the model.", "它违反了一致性模型。")
        }
        _ if judged.index.is_mentioned(bar.operation) => {
            translate!(language, "The explanation names it.", "解释中提到了它。")
        }
        _ => String::new(),
    };
    language.join_sentences([description, order_sentence.unwrap_or_default(), role])
}
