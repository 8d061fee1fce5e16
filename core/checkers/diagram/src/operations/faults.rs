//! Faults with a duration, such as a pause, drawn along the row of the affected client to explain
//! why it is inactive.

use super::JudgedHistory;
use super::scene::Scene;
use crate::canvas::Canvas;
use crate::svg::{Colour, Font, Style};
use crate::{Recording, Severity, Span, Stop};
use switchyard_text::{translate, truncate_with_ellipsis};

const FAULTS_MAX: usize = 20;
const FONT: Font = Font::bold(11.5);

/// A fault's time span, and the row of the client that has the same name as the span's participant
/// (the node on which it was recorded).
pub(super) struct Fault<'r> {
    span: &'r Span,
    pub row: usize,
}

/// Returns the faults in the time window of `scene`, the laid-out diagram of the checked history
/// `judged`.
pub(super) fn visible_faults<'r>(
    recording: &'r Recording,
    judged: &JudgedHistory,
    scene: &Scene,
) -> Vec<Fault<'r>> {
    let rows: Vec<_> = scene.rows.iter().map(|&client| judged.labels.row_heading(client)).collect();
    let is_shown = |span: &&Span| {
        let severity = span.severity;
        let (window_start, window_end) = scene.window;
        severity == Severity::Fault && span.from < window_end && span.to > window_start
    };
    let fault = |span: &'r Span| {
        let participant = recording.lanes.get(span.lane)?;
        Some(Fault { span, row: rows.iter().position(|row| row == participant)? })
    };
    recording.spans.iter().filter(is_shown).filter_map(fault).take(FAULTS_MAX).collect()
}

impl Fault<'_> {
    /// Returns the fault as a stop of keyboard navigation, with a sentence that describes it.
    pub fn focus_stop(&self, judged: &JudgedHistory, scene: &Scene, id: usize) -> Stop {
        let labels = judged.labels;
        let span = self.span;
        let client = labels.row_heading(scene.rows[self.row]);
        let text = truncate_with_ellipsis(span.text.get(labels.language), 300);
        let from = labels.time_format.timestamp(span.from);
        let to = labels.time_format.timestamp(span.to);
        let sentence = translate!(
            labels.language,
            "{client}: {text}, from {from} to {to}.",
            "{client}：{text}，{from} 至 {to}。"
        );
        Stop { id, row: self.row, at: span.from, sentence }
    }

    pub fn draw_line(&self, canvas: &mut Canvas, scene: &Scene, y: f64) {
        let ends = [self.span.from, self.span.to].map(|time| (scene.axis.x(time), y));
        canvas.polyline(&ends, Style::line(Colour::for_severity(Severity::Fault), 5.0).dash("2 3"));
    }

    pub fn draw_label(&self, canvas: &mut Canvas, judged: &JudgedHistory, scene: &Scene, y: f64) {
        let from = scene.axis.x(self.span.from);
        let to = scene.axis.x(self.span.to);
        let label = FONT.truncate(
            &truncate_with_ellipsis(self.span.text.get(judged.labels.language), 60),
            (to - from).max(50.0),
        );
        canvas.boxed_label(
            &[0.5, 0.3, 0.7].map(|fraction| (from + (to - from) * fraction, y)),
            FONT,
            Colour::for_severity(Severity::Fault),
            &label,
        );
    }
}
