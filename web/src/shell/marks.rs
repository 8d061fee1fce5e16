//! The marks on the timeline: what has happened, and what is to come where the run was computed ahead.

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

/// Marks that are nearer than this become one, in CSS pixels. A name needs this much beside its own width.
const MARK_PX: f64 = 32.0;
/// A mark names at most so many events.
const NAMED_EVENTS_MAX: usize = 6;
/// The font of `.mark b`, with room for a system's face that is wider than Helvetica.
const FONT: Font = Font { size: 13.5, bold: true };

/// A sign for each group of marks, with its name on the side that has room for it.
pub fn marks(scene: &Scene) -> Html {
    let frame = &scene.frame;
    let lang = scene.ui.lang;
    let width = browser::timeline_px();
    let known = frame.final_frame.as_ref().unwrap_or(frame);
    let reach = frame.timeline_end.0.max(1) as f64;
    let groups: Vec<_> = group_marks(known.timeline.marks(), reach * MARK_PX / width).collect();
    let x = |group: &[TimelineMark]| (group[0].at.0 as f64 / reach).min(1.0) * width;
    let result = frame.final_frame.as_ref().map(|_| scene.translate(Text::MarkResult));
    let result = result.filter(|text| groups.last().is_none_or(|last| x(last) + FONT.width(text) + MARK_PX < width));
    let end = width - result.map_or(-MARK_PX / 2.0, |text| FONT.width(text));
    // Where the last sign or name ends.
    let mut taken = -MARK_PX / 2.0;
    let mark = |(index, group): (usize, &&[TimelineMark])| {
        let gravest = most_severe(group);
        let (class, sign) = sign(group);
        let name = name(known, lang, gravest);
        let at = x(group);
        let needed = FONT.width(&name) + MARK_PX;
        let is_before = at - needed >= taken;
        let is_after = !is_before && at + needed <= groups.get(index + 1).map_or(end, |next| x(next));
        taken = at + if is_after { needed - MARK_PX / 2.0 } else { 0.0 };
        let class = classes!(class, (group[0].at > frame.view.now).then_some("coming"), is_before.then_some("before"));
        // Its sentences are written when they are asked for: the marks are drawn anew while the run plays.
        let scene = scene.clone();
        let group = *group;
        let named = group[..group.len().min(NAMED_EVENTS_MAX)].to_vec();
        let count = group.len();
        let onpointerover = move |event: PointerEvent| {
            event.target_unchecked_into::<HtmlElement>().set_title(&describe(&scene, &named, count));
        };
        html! {
            <span key={group[0].seq.0} {class} ~style={format!("left:{}%", format_decimal(at / width * 100.0, 2))} data-seek={gravest.at.0.to_string()}
                {onpointerover} aria-hidden="true">
                { sign }if is_before || is_after { <b>{ name }</b> }
            </span>
        }
    };
    html! {
        <div class="landmarks" data-testid="marks">
            <>{ for groups.iter().enumerate().map(mark) }</>
            if let Some(text) = result { <span class="result" data-seek={frame.timeline_end.0.to_string()} aria-hidden="true">{ text }</span> }
        </div>
    }
}

/// The marks in groups that do not overlap: each ends within `near` microseconds of its first.
pub(crate) fn group_marks(mut rest: &[TimelineMark], near: f64) -> impl Iterator<Item = &[TimelineMark]> {
    std::iter::from_fn(move || {
        let first = rest.first()?.at;
        let count = rest.iter().take_while(|notable| notable.at.since(first).0 as f64 <= near).count();
        let (group, later) = rest.split_at(count);
        rest = later;
        Some(group)
    })
}

/// The gravest mark of a group; of those that are equally grave, the first.
fn most_severe(group: &[TimelineMark]) -> &TimelineMark {
    let find = |mark| group.iter().find(|notable| notable.kind == mark);
    [MarkKind::Crash, MarkKind::Down, MarkKind::Elected, MarkKind::Recovered]
        .into_iter()
        .find_map(find)
        .unwrap_or(&group[0])
}

/// The class and the sign of a group.
pub(crate) fn sign(group: &[TimelineMark]) -> (&'static str, &'static str) {
    match most_severe(group).kind {
        MarkKind::Crash => ("mark bad", "✕"),
        MarkKind::Elected => ("mark", "♛"),
        MarkKind::Down => ("mark bad", "!"),
        MarkKind::Recovered => ("mark good", "↑"),
        MarkKind::Change => ("mark", "◆"),
    }
}

/// A few words, such as "w3 crashes".
fn name(frame: &Frame, lang: Lang, mark: &TimelineMark) -> String {
    let node = match (mark.node, mark.site) {
        (Some(node), _) => frame.node_name(node),
        (None, Site::Control(id)) => frame.replica_name(id),
        _ => String::new(),
    };
    lang.fill(mark.name, &[&node])
}

/// A line for each of the first marks of a group of `count`, and how many more there are.
fn describe(scene: &Scene, named: &[TimelineMark], count: usize) -> String {
    let frame = scene.frame.final_frame.as_ref().unwrap_or(&scene.frame);
    let trace = frame.trace();
    let lang = scene.ui.lang;
    let sentence = |mark: &TimelineMark| {
        let told =
            trace.get(mark.seq).map_or_else(|| name(frame, lang, mark), |event| wording::sentence(frame, lang, event));
        format!("{} {told}", format_time(mark.at))
    };
    let mut lines: Vec<_> = named.iter().map(sentence).collect();
    if count > named.len() {
        lines.push(scene.fill(Text::AndMore, &[&(count - named.len()).to_string()]));
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::clock::Time;
    use switchyard::ids::Seq;

    #[test]
    fn near_marks_are_one() {
        let marks = [0, 5, 10, 11, 30].map(|at| TimelineMark {
            at: Time(at),
            seq: Seq(at),
            kind: MarkKind::Down,
            node: None,
            site: Site::Gateway,
            name: Text::MarkAlarm,
        });
        let sizes: Vec<_> = group_marks(&marks, 10.0).map(<[_]>::len).collect();
        assert_eq!(sizes, [3, 1, 1]);
        let pair = [marks[0], TimelineMark { kind: MarkKind::Crash, ..marks[1] }];
        assert_eq!(sign(&pair), ("mark bad", "✕"));
    }
}
