//! The probability that a run goes wrong, by the moment from which its futures were sampled.

use crate::axis::Axis;
use crate::canvas::Canvas;
use crate::frame::{self, Picture};
use crate::svg::{Area, Colour, Font, Style};
use crate::time_format::TimeFormat;
use crate::{Caption, Chance, Drawing, Language, Options, Scale, Stop};
use switchyard_text::{shortened, translate};

/// The most moments that are drawn, and the most causes that are listed for one.
const MOMENTS_MAX: usize = 200;
const CAUSES_MAX: usize = 6;
const TOP: f64 = 28.0;
const BOTTOM: f64 = 178.0;

/// The place in a curve of the first moment from which all sampled futures go wrong, at that moment and every later one.
/// Where there is none, that of the end of the steepest rise between two moments; none if the probability never rises.
pub fn point_of_no_return(curve: &[Chance]) -> Option<usize> {
    let certain = curve.iter().rev().take_while(|chance| is_certain(chance)).count();
    if certain > 0 {
        return Some(curve.len() - certain);
    }
    let rise = |place: usize| hit_rate(&curve[place]) - hit_rate(&curve[place - 1]);
    (1..curve.len()).rev().filter(|&place| rise(place) > 0.0).max_by(|&one, &other| rise(one).total_cmp(&rise(other)))
}

/// The probability over time, with the point of no return marked. Each moment is a stop that lists its causes.
pub fn chances(curve: &[Chance], scale: Scale, options: &Options) -> Drawing {
    let (language, clock) = (options.language, TimeFormat { scale, decimals: 0, language: options.language });
    let mut curve: Vec<_> = curve.iter().filter(|chance| chance.samples > 0).cloned().collect();
    curve.sort_by_key(|chance| chance.at);
    let turn = point_of_no_return(&curve);
    let story = caption(&curve, turn, clock);
    let (Some(first), Some(last)) = (curve.first(), curve.last()) else {
        return frame::finish(Picture::empty(options, &story.headline), &story, options);
    };
    let mut pen = frame::new_canvas(options);
    let whole = (first.at, last.at);
    let axis = Axis::to_scale(whole, (44.0, pen.width - 10.0));
    let point = |chance: &Chance| (axis.x(chance.at), BOTTOM - (BOTTOM - TOP) * hit_rate(chance));
    for (y, label) in [(TOP, "100%"), (f64::midpoint(TOP, BOTTOM), "50%"), (BOTTOM, "0%")] {
        let font = Font::plain(11.5);
        pen.polyline(&[(axis.left, y), (axis.right, y)], Style::line(Colour::Line, 1.0));
        pen.text((axis.left - 8.0 - font.width(label), y), font, Colour::Soft, label);
    }
    let stride = curve.len().div_ceil(MOMENTS_MAX);
    let is_shown = |place: usize| place.is_multiple_of(stride) || place + 1 == curve.len() || Some(place) == turn;
    let shown: Vec<_> = (0..curve.len()).filter(|&place| is_shown(place)).collect();
    let points: Vec<_> = shown.iter().map(|&place| point(&curve[place])).collect();
    let outline = [&points[..], &[(axis.right, BOTTOM), (points[0].0, BOTTOM)]].concat();
    pen.polyline(&outline, Style::fill(Colour::Accent).opacity(0.12));
    if let Some(turn) = turn {
        pen.part("line", |pen| draw_turning_point(pen, &curve[turn], &axis, clock));
    }
    pen.polyline(&points, Style::line(Colour::Accent, 2.0));
    let radius = ((axis.right - axis.left) / shown.len() as f64 / 3.0).clamp(1.5, 4.0);
    let stop = |(id, &place): (usize, &usize)| {
        let chance = &curve[place];
        let note = (Some(place) == turn).then(|| turning_point_name(chance, language));
        let note = note.map(|name| translate!(language, "This is the {name}.", "这里是{name}。"));
        let sentence =
            language.paragraph([odds(chance, clock), causes_sentence(chance, language), note.unwrap_or_default()]);
        let stop = Stop { id, row: 0, at: chance.at, sentence };
        let (colour, radius) = if Some(place) == turn { (Colour::Bad, 5.0) } else { (Colour::Accent, radius) };
        let fill = if chance.causes.is_empty() { Colour::Panel } else { colour };
        pen.stop(&stop, |pen| pen.circle(point(chance), radius, Style::fill(fill).edge(colour, 1.5)));
        stop
    };
    let stops = shown.iter().enumerate().map(stop).collect();
    axis.draw(&mut pen, clock, BOTTOM + 4.0);
    let legend = vec![translate!(
        language,
        "Height: the share of the futures sampled from that moment that go wrong. Filled dot: something happened since the dot before.",
        "高度：从该时刻抽样的后续运行中出错的比例。实心点：自上一个点以来有事件发生。"
    )];
    frame::finish(Picture { pen, height: BOTTOM + 28.0, stops, window: whole, whole, legend }, &story, options)
}

fn draw_turning_point(pen: &mut Canvas, chance: &Chance, axis: &Axis, clock: TimeFormat) {
    let x = axis.x(chance.at);
    let words = turning_point_name(chance, clock.language);
    if is_certain(chance) {
        pen.rect(Area::new(x, TOP, axis.right - x, BOTTOM - TOP), 0.0, Style::fill(Colour::BadWash));
    }
    pen.polyline(&[(x, TOP - 10.0), (x, BOTTOM + 8.0)], Style::line(Colour::Bad, 2.5));
    pen.label(&[(x, TOP - 19.0)], Font::bold(12.5), Colour::Bad, &words);
    pen.label(&[(x, BOTTOM + 17.0)], Font::bold(11.5), Colour::Bad, &clock.tick(chance.at));
}

fn turning_point_name(chance: &Chance, language: Language) -> String {
    if is_certain(chance) {
        translate!(language, "point of no return", "不可挽回点")
    } else {
        translate!(language, "steepest rise", "升幅最大处")
    }
}

fn caption(curve: &[Chance], turn: Option<usize>, clock: TimeFormat) -> Caption {
    let language = clock.language;
    let Some(turn) = turn else {
        let headline = if curve.is_empty() {
            translate!(language, "No futures were sampled.", "没有抽样任何后续运行。")
        } else {
            translate!(language, "The probability never rises.", "出错的概率始终没有上升。")
        };
        return Caption { headline, ..Caption::default() };
    };
    let chance = &curve[turn];
    let moment = clock.moment(curve[turn].at);
    let headline = if is_certain(chance) {
        translate!(
            language,
            "From {moment} on, every sampled future goes wrong.",
            "从 {moment} 起，抽样的后续运行全部出错。"
        )
    } else {
        translate!(language, "The probability rises most just before {moment}.", "出错的概率在 {moment} 之前升幅最大。")
    };
    let before = turn.checked_sub(1).map(|before| odds(&curve[before], clock));
    let summary = language.paragraph(before.into_iter().chain([odds(chance, clock)]));
    let question = translate!(language, "What happened in between?", "其间发生了什么？");
    let reasons = Vec::from_iter((!chance.causes.is_empty()).then(|| (question, causes(chance, language))));
    Caption { headline, summary, reasons, ..Caption::default() }
}

fn odds(chance: &Chance, clock: TimeFormat) -> String {
    let moment = clock.moment(chance.at);
    let hits = chance.hits.min(chance.samples);
    let samples = chance.samples;
    translate!(
        clock.language,
        "From {moment}, {hits} of {samples} futures go wrong.",
        "从 {moment} 出发，{samples} 次后续运行中有 {hits} 次出错。"
    )
}

fn causes_sentence(chance: &Chance, language: Language) -> String {
    let causes = causes(chance, language);
    if chance.causes.is_empty() {
        String::new()
    } else {
        translate!(language, "Just before: {causes}", "此前：{causes}")
    }
}

fn causes(chance: &Chance, language: Language) -> String {
    let listed = chance
        .causes
        .iter()
        .take(CAUSES_MAX)
        .map(|cause| shortened(cause.of(language).trim_end_matches(['.', '。']), 200));
    let more = chance.causes.len().saturating_sub(CAUSES_MAX);
    let listed: Vec<_> =
        listed.chain((more > 0).then(|| translate!(language, "and {more} more", "另有 {more} 件"))).collect();
    listed.join(&translate!(language, "; ", "；")) + &translate!(language, ".", "。")
}

fn is_certain(chance: &Chance) -> bool {
    chance.samples > 0 && chance.hits >= chance.samples
}

fn hit_rate(chance: &Chance) -> f64 {
    f64::from(chance.hits.min(chance.samples)) / f64::from(chance.samples.max(1))
}
