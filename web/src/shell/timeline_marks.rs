//! The labels of the timeline: times, past events, and future events if the run was computed ahead.

use crate::state::Scene;
use crate::widgets::plot::left_style;
use switchyard_api::clock::Time;
use switchyard_diagram::svg::Font;
use switchyard_view::chart::gantt::Window;
use switchyard_view::numbers::format_time;
use switchyard_view::shown_marks::{mark_name, shown_marks};
use switchyard_view::text::Text;
use switchyard_view::timeline::labels::{LabelRow, round_times, time_label};
use switchyard_view::timeline::{MarkKind, TimelineMark};
use switchyard_view::wording;
use web_sys::HtmlElement;
use yew::{Callback, Html, PointerEvent, TargetCast, classes, html};

/// Distance in CSS pixels within which marks are merged.
const MARK_PX: f64 = 14.0;
/// Minimum width in CSS pixels at which crowded names follow each other instead of being left out.
const CHAIN_WIDTH_MIN: f64 = 500.0;
/// Maximum number of events of one diamond that are named, beside it or in its tooltip.
const NAMED_EVENTS_MAX: usize = 6;
/// The font of the timeline's labels.
pub(super) const FONT: Font = Font { size: 12.0, bold: true };

/// Renders the labels that fit into `width` CSS pixels. The total length is always named. The other
/// times yield to events, unless those have a row of their own.
pub fn timeline_marks(scene: &Scene, window: Window, width: f64) -> Html {
    let frame = &scene.frame;
    let latest_frame = frame.final_frame.as_ref().unwrap_or(frame);
    // The bands of the terms take the row above the rail, and show the elections.
    let above = frame.view.control.is_empty().then(|| LabelRow::new(width));
    let marks = shown_marks(latest_frame);
    let mut labels = Labels {
        now: frame.view.now,
        window,
        width,
        is_chained: above.is_none() && width >= CHAIN_WIDTH_MIN,
        above,
        below: LabelRow::new(width),
        names: Vec::new(),
    };
    let merge_span = window.to.0 as f64 * MARK_PX / width;

    let mut moments = vec![labels.time(window.to)];
    let mut times = round_times(window.to, width);
    if labels.above.is_some() {
        moments.extend(times.by_ref().map(|at| labels.time(at)));
    }
    // The result stands once nothing more happens, which may be long before the run ends. Its
    // label then yields to those of the events that led to it.
    let last_event_at = frame.final_frame.as_ref().map(|end| end.timeline.last_event_at());
    let early_result = last_event_at.filter(|at| window.to.since(*at).0 as f64 > merge_span);
    let result = scene.translate(Text::MarkResult);
    // Below the rail, the total length takes the room at the end.
    if last_event_at.is_some() && early_result.is_none() && labels.above.is_some() {
        moments.push(labels.event(window.to, "result", result, true, None));
    }

    // The most severe mark of a group has its diamond. One name of each other kind gets the room
    // that is left, except in a chain, which must keep the order of time.
    let mut in_order = Vec::new();
    let mut others = Vec::new();
    for group in group_marks(&marks, merge_span) {
        let severest = most_severe(group);
        for (index, mark) in group.iter().enumerate() {
            if std::ptr::eq(mark, severest) {
                in_order.push((mark, group, true));
            } else if index < NAMED_EVENTS_MAX
                && group[..index].iter().all(|it| it.label != mark.label)
            {
                let list = if labels.is_chained { &mut in_order } else { &mut others };
                list.push((mark, group, false));
            }
        }
    }
    in_order.append(&mut others);
    for (mark, group, has_diamond) in in_order {
        let (class, _) = mark_class_and_symbol(std::slice::from_ref(mark));
        let name = mark_name(latest_frame, scene.ui.lang, mark);
        let tooltip = Some(tooltip_callback(scene, group));
        moments.push(labels.event(mark.at, class, &name, has_diamond, tooltip));
    }

    labels.is_chained = false;
    moments.extend(early_result.map(|at| labels.event(at, "result", result, true, None)));
    moments.extend(times.map(|at| labels.time(at)));
    html! { <div class="landmarks" data-testid="marks" aria-hidden="true">{ for moments }</div> }
}

/// The room for labels above and below the rail.
struct Labels {
    now: Time,
    window: Window,
    width: f64,
    above: Option<LabelRow>,
    below: LabelRow,
    /// Whether a name without room follows the previous one, after an arrow.
    is_chained: bool,
    /// The names that have been placed.
    names: Vec<String>,
}

impl Labels {
    /// Renders a tick, with its time if there is room.
    fn time(&mut self, at: Time) -> Html {
        let percent = self.window.percent(at);
        let text = time_label(at);
        let offset = self.below.place_centred(percent / 100.0 * self.width, FONT.width(&text));
        html! { <span class="moment" ~style={left_style(percent)}>{ label(&text, offset, false) }</span> }
    }

    /// Renders an event that seeks to `at`, with its `name` if there is room. A name that has been
    /// placed before is repeated only at a diamond.
    fn event(
        &mut self,
        at: Time,
        class: &'static str,
        name: &str,
        has_diamond: bool,
        onpointerover: Option<Callback<PointerEvent>>,
    ) -> Html {
        let is_new = self.names.iter().all(|placed| placed != name);
        if !is_new && !has_diamond {
            return Html::default();
        }

        let percent = self.window.percent(at);
        let x = percent / 100.0 * self.width;
        let place_in = |row: &mut LabelRow| row.place_near(x, FONT.width(name));
        let above = self.above.as_mut().and_then(place_in);
        let mut offset = above.or_else(|| place_in(&mut self.below));
        let mut text = name.to_owned();
        if offset.is_none() && self.is_chained && is_new {
            text.insert_str(0, "→ ");
            offset = self.below.place_after_latest(x, FONT.width(&text));
        }
        if offset.is_some() {
            self.names.push(name.to_owned());
        } else if !has_diamond {
            return Html::default();
        }

        html! {
            <span class={classes!("moment", class, (!has_diamond).then_some("joined"), (at > self.now).then_some("coming"))} ~style={left_style(percent)} data-seek={at.0.to_string()} {onpointerover}>
                { label(&text, offset, above.is_some()) }
            </span>
        }
    }
}

fn label(text: &str, offset: Option<f64>, is_above: bool) -> Html {
    let Some(offset) = offset else { return Html::default() };
    html! { <b class={is_above.then_some("above")} ~style={format!("left:{}px", offset as i32)}>{ text }</b> }
}

/// Returns a callback that sets the tooltip of `group`. The text is built only on hover, because
/// marks are rendered again throughout playback.
fn tooltip_callback(scene: &Scene, group: &[TimelineMark]) -> Callback<PointerEvent> {
    let scene = scene.clone();
    let count = group.len();
    let listed = group[..count.min(NAMED_EVENTS_MAX)].to_vec();
    Callback::from(move |event: PointerEvent| {
        event.target_unchecked_into::<HtmlElement>().set_title(&describe(&scene, &listed, count));
    })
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

/// Returns the tooltip for a group of `count` marks: a line for each of `listed`, then the number
/// omitted.
fn describe(scene: &Scene, listed: &[TimelineMark], count: usize) -> String {
    let frame = scene.frame.final_frame.as_ref().unwrap_or(&scene.frame);
    let trace = frame.trace();
    let lang = scene.ui.lang;
    let sentence = |mark: &TimelineMark| {
        let description = mark.event(&trace).map_or_else(
            || mark_name(frame, lang, mark),
            |event| wording::sentence(frame, lang, event),
        );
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
    use switchyard_api::ids::Seq;
    use switchyard_api::trace::Site;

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
