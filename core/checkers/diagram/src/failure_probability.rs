//! A chart of the probability that a run fails, against the time from which random continuations
//! (futures) of the run were sampled.

use crate::axis::Axis;
use crate::canvas::Canvas;
use crate::frame::{self, Picture};
use crate::svg::{Area, Colour, Font, Style};
use crate::time_format::TimeFormat;
use crate::{Caption, Drawing, FailureEstimate, Language, Options, Stop, TimeScale};
use switchyard_sort::Sort as _;
use switchyard_text::{translate, truncate_with_ellipsis};

/// The number of points above which a curve is thinned out for drawing.
const POINTS_MAX: usize = 200;
/// The maximum number of causes (events since the previous point) listed for one point.
const CAUSES_MAX: usize = 6;
/// The y coordinate of a probability of 100%.
const TOP: f64 = 28.0;
/// The y coordinate of a probability of 0%.
const BOTTOM: f64 = 178.0;

/// Returns the index in `curve` from which all sampled continuations fail, at that point and every
/// later one. If there is none, returns the index at the end of the steepest rise between two
/// points, or `None` if the probability never rises.
pub fn point_of_no_return(curve: &[FailureEstimate]) -> Option<usize> {
    let certain_count = curve.iter().rev().take_while(|estimate| is_certain(estimate)).count();
    if certain_count > 0 {
        return Some(curve.len() - certain_count);
    }
    let rise = |index: usize| failure_rate(&curve[index]) - failure_rate(&curve[index - 1]);
    (1..curve.len())
        .rev()
        .filter(|&index| rise(index) > 0.0)
        .max_by(|&a, &b| rise(a).total_cmp(&rise(b)))
}

/// Draws the failure probability over time, with the point of no return marked. Each point is a
/// keyboard-focusable [`Stop`] that lists its causes.
pub fn draw_failure_probability(
    curve: &[FailureEstimate],
    scale: TimeScale,
    options: &Options,
) -> Drawing {
    let language = options.language;
    let time_format = TimeFormat { scale, decimals: 0, language };
    let mut curve: Vec<_> = curve.iter().filter(|estimate| estimate.samples > 0).cloned().collect();
    curve.order_by_key(|estimate| estimate.at);
    let turning_point = point_of_no_return(&curve);
    let caption = build_caption(&curve, turning_point, time_format);
    let (Some(first), Some(last)) = (curve.first(), curve.last()) else {
        return frame::into_drawing(Picture::empty(options, &caption.headline), &caption, options);
    };

    let mut canvas = frame::new_canvas(options);
    let full_range = (first.at, last.at);
    // The left margin holds the percentage labels.
    let axis = Axis::linear(full_range, (44.0, canvas.width - 10.0));
    let point = |estimate: &FailureEstimate| {
        (axis.x(estimate.at), BOTTOM - (BOTTOM - TOP) * failure_rate(estimate))
    };
    for (y, label) in [(TOP, "100%"), (f64::midpoint(TOP, BOTTOM), "50%"), (BOTTOM, "0%")] {
        let font = Font::plain(11.5);
        canvas.polyline(&[(axis.left, y), (axis.right, y)], Style::line(Colour::Line, 1.0));
        canvas.text((axis.left - 8.0 - font.width(label), y), font, Colour::MutedText, label);
    }

    let stride = curve.len().div_ceil(POINTS_MAX);
    let is_shown = |index: usize| {
        index.is_multiple_of(stride) || index + 1 == curve.len() || Some(index) == turning_point
    };
    let shown: Vec<_> = (0..curve.len()).filter(|&index| is_shown(index)).collect();
    let points: Vec<_> = shown.iter().map(|&index| point(&curve[index])).collect();

    let outline = [&points[..], &[(axis.right, BOTTOM), (points[0].0, BOTTOM)]].concat();
    canvas.polyline(&outline, Style::fill(Colour::Accent).opacity(0.12));
    if let Some(turning_point) = turning_point {
        canvas.named_group("line", |canvas| {
            draw_turning_point(canvas, &curve[turning_point], &axis, time_format)
        });
    }
    canvas.polyline(&points, Style::line(Colour::Accent, 2.0));

    let radius = ((axis.right - axis.left) / shown.len() as f64 / 3.0).clamp(1.5, 4.0);
    let stop = |(id, &index): (usize, &usize)| {
        let estimate = &curve[index];
        let note = (Some(index) == turning_point).then(|| turning_point_name(estimate, language));
        let note = note.map(|name| translate!(language, "This is the {name}.", "这里是{name}。"));
        let sentence = language.join_sentences([
            odds_sentence(estimate, time_format),
            causes_sentence(estimate, language),
            note.unwrap_or_default(),
        ]);
        let stop = Stop { id, row: 0, at: estimate.at, sentence };

        let (colour, radius) = if Some(index) == turning_point {
            (Colour::Bad, 5.0)
        } else {
            (Colour::Accent, radius)
        };
        let fill = if estimate.causes.is_empty() { Colour::Panel } else { colour };
        canvas.focus_group(&stop, |canvas| {
            canvas.circle(point(estimate), radius, Style::fill(fill).with_outline(colour, 1.5))
        });
        stop
    };
    let stops = shown.iter().enumerate().map(stop).collect();

    axis.draw(&mut canvas, time_format, BOTTOM + 4.0);
    let legend = vec![translate!(
        language,
        "Height: the share of the futures sampled from that moment that go wrong. Filled dot: something happened since the dot before.",
        "高度：从该时刻抽样的后续运行中出错的比例。实心点：自上一个点以来有事件发生。"
    )];
    frame::into_drawing(
        Picture {
            canvas,
            height: BOTTOM + 28.0,
            focus_stops: stops,
            window: full_range,
            full_range,
            legend,
        },
        &caption,
        options,
    )
}

fn draw_turning_point(
    canvas: &mut Canvas,
    estimate: &FailureEstimate,
    axis: &Axis,
    time_format: TimeFormat,
) {
    let x = axis.x(estimate.at);
    let label = turning_point_name(estimate, time_format.language);
    if is_certain(estimate) {
        canvas.rect(
            Area::new(x, TOP, axis.right - x, BOTTOM - TOP),
            0.0,
            Style::fill(Colour::BadTint),
        );
    }
    canvas.polyline(&[(x, TOP - 10.0), (x, BOTTOM + 8.0)], Style::line(Colour::Bad, 2.5));
    canvas.label(&[(x, TOP - 19.0)], Font::bold(12.5), Colour::Bad, &label);
    canvas.label(
        &[(x, BOTTOM + 17.0)],
        Font::bold(11.5),
        Colour::Bad,
        &time_format.tick_label(estimate.at),
    );
}

fn turning_point_name(estimate: &FailureEstimate, language: Language) -> String {
    if is_certain(estimate) {
        translate!(language, "point of no return", "不可挽回点")
    } else {
        translate!(language, "steepest rise", "升幅最大处")
    }
}

fn build_caption(
    curve: &[FailureEstimate],
    turning_point: Option<usize>,
    time_format: TimeFormat,
) -> Caption {
    let language = time_format.language;
    let Some(turning_point) = turning_point else {
        let headline = if curve.is_empty() {
            translate!(language, "No futures were sampled.", "没有抽样任何后续运行。")
        } else {
            translate!(language, "The probability never rises.", "出错的概率始终没有上升。")
        };
        return Caption { headline, ..Caption::default() };
    };

    let estimate = &curve[turning_point];
    let time = time_format.timestamp(curve[turning_point].at);
    let headline = if is_certain(estimate) {
        translate!(
            language,
            "From {time} on, every sampled future goes wrong.",
            "从 {time} 起，抽样的后续运行全部出错。"
        )
    } else {
        translate!(
            language,
            "The probability rises most just before {time}.",
            "出错的概率在 {time} 之前升幅最大。"
        )
    };

    let before =
        turning_point.checked_sub(1).map(|before| odds_sentence(&curve[before], time_format));
    let summary =
        language.join_sentences(before.into_iter().chain([odds_sentence(estimate, time_format)]));

    let mut reasons = Vec::new();
    if !estimate.causes.is_empty() {
        let question = translate!(language, "What happened in between?", "其间发生了什么？");
        reasons.push((question, causes(estimate, language)));
    }
    Caption { headline, summary, reasons, ..Caption::default() }
}

fn odds_sentence(estimate: &FailureEstimate, time_format: TimeFormat) -> String {
    let time = time_format.timestamp(estimate.at);
    let hits = estimate.hits.min(estimate.samples);
    let samples = estimate.samples;
    translate!(
        time_format.language,
        "From {time}, {hits} of {samples} futures go wrong.",
        "从 {time} 出发，{samples} 次后续运行中有 {hits} 次出错。"
    )
}

fn causes_sentence(estimate: &FailureEstimate, language: Language) -> String {
    let causes = causes(estimate, language);
    if estimate.causes.is_empty() {
        String::new()
    } else {
        translate!(language, "Just before: {causes}", "此前：{causes}")
    }
}

fn causes(estimate: &FailureEstimate, language: Language) -> String {
    let listed = estimate.causes.iter().take(CAUSES_MAX).map(|cause| {
        truncate_with_ellipsis(cause.get(language).trim_end_matches(['.', '。']), 200)
    });
    let omitted = estimate.causes.len().saturating_sub(CAUSES_MAX);
    let listed: Vec<_> = listed
        .chain(
            (omitted > 0).then(|| translate!(language, "and {omitted} more", "另有 {omitted} 件")),
        )
        .collect();
    listed.join(&translate!(language, "; ", "；")) + &translate!(language, ".", "。")
}

fn is_certain(estimate: &FailureEstimate) -> bool {
    estimate.samples > 0 && estimate.hits >= estimate.samples
}

/// Returns the share of the sampled continuations that fail, which `hits` counts.
fn failure_rate(estimate: &FailureEstimate) -> f64 {
    f64::from(estimate.hits.min(estimate.samples)) / f64::from(estimate.samples.max(1))
}
