//! Timeline markers for past events, and for future events if the run was computed ahead.

use crate::browser;
use crate::state::Scene;
use switchyard::trace::Site;
use switchyard_diagram::svg::Font;
use switchyard_picture::frame::Frame;
use switchyard_picture::numbers::{format_decimal, format_time};
use switchyard_picture::text::{Lang, Text};
use switchyard_picture::timeline::{MarkKind, TimelineMark};
use switchyard_picture::wording;
use web_sys::HtmlElement;
use yew::{Html, PointerEvent, TargetCast, classes, html};

/// Distance in CSS pixels within which marks are merged. Also the padding that a label needs beyond
/// its own width.
const MARK_PX: f64 = 32.0;
/// Maximum number of events listed in a mark's tooltip.
const NAMED_EVENTS_MAX: usize = 6;
/// The font of `.mark b`, oversized to allow for system fonts wider than Helvetica.
const FONT: Font = Font { size: 13.5, bold: true };

/// Renders a symbol for each group of marks, with a label on whichever side has enough space.
pub fn timeline_marks(scene: &Scene) -> Html {
    // A frame is a snapshot of the run. `final_frame` is set once the run has been computed to its
    // end.
    let frame = &scene.frame;
    let lang = scene.ui.lang;
    let width = browser::estimated_timeline_width();
    let latest_frame = frame.final_frame.as_ref().unwrap_or(frame);
    let timeline_end = frame.timeline_end.0.max(1) as f64;
    let groups: Vec<_> =
        group_marks(latest_frame.timeline.marks(), timeline_end * MARK_PX / width).collect();
    let x = |group: &[TimelineMark]| (group[0].at.0 as f64 / timeline_end).min(1.0) * width;
    let result_label = frame.final_frame.as_ref().map(|_| scene.translate(Text::MarkResult));
    let result_label = result_label.filter(|text| {
        groups.last().is_none_or(|last| x(last) + FONT.width(text) + MARK_PX < width)
    });
    let end = width - result_label.map_or(-MARK_PX / 2.0, |text| FONT.width(text));
    // The x coordinate at which the previous symbol or label ends.
    let mut occupied_until = -MARK_PX / 2.0;
    let mark = |(index, group): (usize, &&[TimelineMark])| {
        let main_mark = most_severe(group);
        let (class, sign) = mark_class_and_symbol(group);
        let name = name(latest_frame, lang, main_mark);
        let at = x(group);
        let label_width = FONT.width(&name) + MARK_PX;
        let is_before = at - label_width >= occupied_until;
        let is_after =
            !is_before && at + label_width <= groups.get(index + 1).map_or(end, |next| x(next));
        occupied_until = at + if is_after { label_width - MARK_PX / 2.0 } else { 0.0 };
        let class = classes!(
            class,
            (group[0].at > frame.view.now).then_some("coming"),
            is_before.then_some("before")
        );
        // The tooltip is built only on hover, because marks are re-rendered throughout playback.
        let scene = scene.clone();
        let group = *group;
        let listed = group[..group.len().min(NAMED_EVENTS_MAX)].to_vec();
        let count = group.len();
        let onpointerover = move |event: PointerEvent| {
            event
                .target_unchecked_into::<HtmlElement>()
                .set_title(&describe(&scene, &listed, count));
        };
        html! {
            <span key={group[0].seq.0} {class} ~style={format!("left:{}%", format_decimal(at / width * 100.0, 2))} data-seek={main_mark.at.0.to_string()}
                {onpointerover} aria-hidden="true">
                { sign }if is_before || is_after { <b>{ name }</b> }
            </span>
        }
    };
    html! {
        <div class="landmarks" data-testid="marks">
            <>{ for groups.iter().enumerate().map(mark) }</>
            if let Some(text) = result_label { <span class="result" data-seek={frame.timeline_end.0.to_string()} aria-hidden="true">{ text }</span> }
        </div>
    }
}

/// Splits the marks into consecutive groups, each spanning at most `max_span` microseconds.
pub(crate) fn group_marks(
    mut rest: &[TimelineMark],
    max_span: f64,
) -> impl Iterator<Item = &[TimelineMark]> {
    std::iter::from_fn(move || {
        let first = rest.first()?.at;
        let count =
            rest.iter().take_while(|mark| mark.at.since(first).0 as f64 <= max_span).count();
        let (group, later) = rest.split_at(count);
        rest = later;
        Some(group)
    })
}

/// Returns the most severe mark of a group, or the first such mark on a tie.
fn most_severe(group: &[TimelineMark]) -> &TimelineMark {
    let find = |kind| group.iter().find(|mark| mark.kind == kind);
    [MarkKind::Crash, MarkKind::Down, MarkKind::Elected, MarkKind::Recovered]
        .into_iter()
        .find_map(find)
        .unwrap_or(&group[0])
}

/// Returns the CSS class and the symbol of a group.
pub(crate) fn mark_class_and_symbol(group: &[TimelineMark]) -> (&'static str, &'static str) {
    match most_severe(group).kind {
        MarkKind::Crash => ("mark bad", "✕"),
        MarkKind::Elected => ("mark", "♛"),
        MarkKind::Down => ("mark bad", "!"),
        MarkKind::Recovered => ("mark good", "↑"),
        MarkKind::Change => ("mark", "◆"),
    }
}

/// Returns a short label, such as "w3 crashes".
fn name(frame: &Frame, lang: Lang, mark: &TimelineMark) -> String {
    let node = match (mark.node, mark.site) {
        (Some(node), _) => frame.node_name(node),
        (None, Site::Control(id)) => frame.replica_name(id),
        _ => String::new(),
    };
    lang.translate_with(mark.label, &[&node])
}

/// Returns the tooltip for a group of `count` marks: a line for each of `listed`, then the number
/// omitted.
fn describe(scene: &Scene, listed: &[TimelineMark], count: usize) -> String {
    let frame = scene.frame.final_frame.as_ref().unwrap_or(&scene.frame);
    let trace = frame.trace();
    let lang = scene.ui.lang;
    let sentence = |mark: &TimelineMark| {
        let description = trace
            .get(mark.seq)
            .map_or_else(|| name(frame, lang, mark), |event| wording::sentence(frame, lang, event));
        format!("{} {description}", format_time(mark.at))
    };
    let mut lines: Vec<_> = listed.iter().map(sentence).collect();
    if count > listed.len() {
        lines.push(scene.translate_with(Text::AndMore, &[&(count - listed.len()).to_string()]));
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::clock::Time;
    use switchyard::ids::Seq;

    #[test]
    fn nearby_marks_are_grouped() {
        let marks = [0, 5, 10, 11, 30].map(|at| TimelineMark {
            at: Time(at),
            seq: Seq(at),
            kind: MarkKind::Down,
            node: None,
            site: Site::Gateway,
            label: Text::MarkAlarm,
        });
        let sizes: Vec<_> = group_marks(&marks, 10.0).map(<[_]>::len).collect();
        assert_eq!(sizes, [3, 1, 1]);
        let pair = [marks[0], TimelineMark { kind: MarkKind::Crash, ..marks[1] }];
        assert_eq!(mark_class_and_symbol(&pair), ("mark bad", "✕"));
    }
}
