//! Presentation mode. The stage (the animated view of the run) fills the screen below a caption
//! that is large enough for a lecture hall, and a presenter's remote moves between cues (points at
//! which playback pauses).
//!
//! Before an outcome is shown, the caption poses it as a question, which remains until the run has
//! answered it. Both question and answer depend only on the simulated time.

use super::protocols::replica_rings;
use crate::browser;
use crate::panels::gantt::Gantt;
use crate::shell::timeline_marks::{group_marks, mark_class_and_symbol};
use crate::shell::topbar::title;
use crate::stage::caption::Caption;
use crate::stage::picture::picture;
use crate::state::action::ActionContext;
use crate::state::present::{PresentRequest, Presentation};
use crate::state::{Command, Scene};
use crate::widgets::headline::scenario_headline_text;
use crate::widgets::icons::icon;
use crate::widgets::knob::parameter_knob;
use crate::widgets::stylesheet::Stylesheet;
use std::collections::BTreeSet;
use switchyard_api::clock::Time;
use switchyard_api::ids::Seq;
use switchyard_api::order::CollectOrdered as _;
use switchyard_api::trace::{CandidateId, Event, EventKind};
use switchyard_view::actions::{self, shortcut_label};
use switchyard_view::cue::CueTopic;
use switchyard_view::frame::Frame;
use switchyard_view::layout::protocols;
use switchyard_view::numbers::format_decimal;
use switchyard_view::text::{Lang, Text};
use switchyard_view::theme::term_css_class;
use switchyard_view::wording;
use switchyard_view::wording::caption::{StageCaption, caption, election_caption, format_voters};
use switchyard_view::wording::decision;
use yew::{Callback, Html, html};

/// Width at which the Gantt chart is laid out, in CSS pixels. The chart is then scaled to the
/// screen's width.
const CHART_WIDTH: f64 = 640.0;
/// Maximum number of workers for which the Gantt chart is shown.
const CHART_WORKERS_MAX: usize = 3;

/// The style sheet for this mode's sizes, which is loaded when the mode begins.
const STYLESHEET: &str = include_str!("present/style.css");
/// Fraction of the timeline within which markers are merged.
const MERGE_DISTANCE: f64 = 0.025;

/// Renders the page in presentation mode.
pub fn present(scene: &Scene, present: Presentation) -> Html {
    let has_picture = scene.ui.shows_picture(&scene.frame);
    let caption_html = stage_caption(scene).map_or_else(
        || html! { <Caption ..scene.clone() /> },
        |StageCaption { text, detail }| html! { <><p data-testid="said">{ text }</p><p data-testid="said-more">{ detail }</p></> },
    );
    let view = &scene.frame.view;
    // `protocol_frames` has one frame for each consensus protocol that the scenario compares.
    let has_task_classes = !view.classes.is_empty();
    html! {
        <>
            <main class="parts">
                <div class="said" aria-live="polite">{ caption_html }</div>
                <section class="stage" id="stage" data-testid="stage" aria-label={scene.translate(Text::Stage)} tabindex="-1">
                    if scene.frame.protocol_frames.is_empty() { { picture(scene) } } else { { replica_rings(scene) } }
                    if !has_picture && view.control.is_empty() && has_task_classes && view.workers.len() <= CHART_WORKERS_MAX {
                        // In a small run without a control plane, the schedule is the main point of
                        // interest.
                        <div class="chart-wide" ~style={format!("zoom:{}", format_decimal(browser::window_width() / CHART_WIDTH, 3))}><Gantt ..scene.clone() /></div>
                    }
                </section>
            </main>
            { footer(scene) }
            { presentation_frame(scene, present) }
        </>
    }
}

/// Renders what a presented run and a presented story share: their sizes, and the black screen.
pub fn presentation_frame(scene: &Scene, present: Presentation) -> Html {
    html! {
        <>
            <Stylesheet text={STYLESHEET} />
            if present.blank { <button class="blank" data-testid="blank" aria-label={scene.translate(Text::PresentBlank)} onclick={scene.command_callback(Command::Present(PresentRequest::Blank))}></button> }
        </>
    }
}

/// Returns the caption above the stage, or `None` if a topic-specific picture supplies its own.
/// Questions about leaders and workers only appear with the cluster stage.
fn stage_caption(scene: &Scene) -> Option<StageCaption> {
    let frame = &scene.frame;
    let cue =
        frame.cues.as_ref().and_then(|cues| cues.latest_at(frame.view.now)).map(|cue| &cue.topic);
    // A stop is a breakpoint: a condition on which playback pauses.
    match cue {
        _ if !scene.ui.shows_picture(frame) => Some(cue_caption(scene)),
        Some(CueTopic::NextTaskQuestion(_) | CueTopic::StopQuestion(_) | CueTopic::StopHit(..))
            if !frame.view.over =>
        {
            Some(cue_caption(scene))
        }
        _ if frame.view.now == Time::ZERO => {
            Some(StageCaption { text: title(scene), detail: scenario_headline_text(scene) })
        }
        _ => None,
    }
}

/// Returns a caption with the open question or the most recent outcome.
fn cue_caption(scene: &Scene) -> StageCaption {
    let frame = &scene.frame;
    let lang = scene.ui.lang;
    if !frame.protocol_frames.is_empty() {
        let text =
            protocols::headline(&frame.protocol_frames, lang).unwrap_or_else(|| title(scene));
        return StageCaption { text, detail: String::new() };
    }

    let trace = frame.trace();
    let cue = frame.cues.as_ref().and_then(|cues| cues.latest_at(frame.view.now));
    let is_past_cue = frame.view.now > cue.map_or(Time::ZERO, |cue| cue.at);
    // Events that lead up to the answer appear below the question.
    let ask = |text: String| {
        let detail = if is_past_cue { leadership_changes(frame, lang) } else { String::new() };
        StageCaption { text, detail }
    };
    let name = |seq: Seq| {
        trace.get(seq).map_or_else(String::new, |event| wording::site_name(frame, lang, event.site))
    };
    let kind = |seq: Seq| trace.get(seq).map(|event| &event.kind);

    match cue.map(|cue| &cue.topic) {
        Some(CueTopic::LeaderQuestion(seq)) => ask(lang
            .translate(match kind(*seq) {
                Some(EventKind::NetworkCut { .. }) => Text::AskPartitioned,
                Some(EventKind::ReplicaPaused) => Text::AskLeaderPaused,
                _ => Text::HeadlineLeaderCrashed,
            })
            .to_owned()),
        Some(CueTopic::ElectionQuestion(seq)) => {
            ask(lang.translate_with(Text::AskVote, &[&name(*seq)]))
        }
        Some(CueTopic::LostTasksQuestion(seq)) => {
            let frozen = matches!(kind(*seq), Some(EventKind::NodePaused { .. }));
            ask(lang.translate_with(
                if frozen { Text::AskTasksPaused } else { Text::AskTasks },
                &[&name(*seq)],
            ))
        }
        Some(CueTopic::NextTaskQuestion(seq)) => {
            let waiting = trace.candidates(*seq).filter_map(|candidate| match candidate.who {
                CandidateId::Task(task) => Some(task),
                _ => None,
            });
            // Sort by task ID, because the order of the candidates would give the answer away.
            let waiting: BTreeSet<_> = waiting.collect_ordered();
            let names: Vec<_> = waiting.into_iter().map(|task| frame.task_name(task)).collect();
            StageCaption {
                text: lang.translate_with(
                    Text::AskNextTask,
                    &[&names.join(lang.translate(Text::ListComma))],
                ),
                detail: String::new(),
            }
        }
        Some(CueTopic::InvariantsQuestion) => ask(lang.translate(Text::AskSafety).to_owned()),
        Some(CueTopic::StopQuestion(condition)) => {
            ask(lang.translate_with(Text::AskBreakpoint, &[condition]))
        }
        Some(CueTopic::StopHit(condition, seq)) => {
            let detail = trace
                .get(*seq)
                .map_or_else(String::new, |event| wording::event_headline(frame, lang, event));
            StageCaption { text: lang.translate_with(Text::AnswerBreakpoint, &[condition]), detail }
        }
        // An answer gives way to the steps of a followed task once the run goes on.
        Some(CueTopic::Event(_)) if is_past_cue && frame.followed_task.is_some() => {
            caption(frame, lang)
        }
        Some(CueTopic::Event(seq)) => trace
            .get(*seq)
            .map_or_else(|| caption(frame, lang), |event| decision_caption(scene, event)),
        None if frame.view.control.len() > 1 && frame.leader().is_none() => {
            ask(lang.translate(Text::AskFirstLeader).to_owned())
        }
        None if frame.view.control.len() > 1 || frame.view.over => caption(frame, lang),
        // With no question or outcome to show, describe the scenario.
        None => StageCaption { text: title(scene), detail: scenario_headline_text(scene) },
    }
}

/// Describes how the leadership has changed since the question was posed.
fn leadership_changes(frame: &Frame, lang: Lang) -> String {
    let Some(StageCaption { text, detail }) = election_caption(frame, lang) else {
        return caption(frame, lang).text;
    };
    // The question already mentions the crash, so show its consequence instead.
    let crashed = frame
        .view
        .control
        .iter()
        .any(|node| text == lang.translate_with(Text::CaptionCrashed, &[&node.name]));
    if crashed { detail } else { text }
}

/// Returns the caption for a deciding event: the outcome, and either its reason or the current
/// state.
fn decision_caption(scene: &Scene, event: &Event) -> StageCaption {
    let frame = &scene.frame;
    let lang = scene.ui.lang;
    let name = wording::site_name(frame, lang, event.site);
    match &event.kind {
        EventKind::Consensus { .. } | EventKind::Protocol { .. } => StageCaption {
            text: lang.translate_with(Text::CaptionNodeLeads, &[&name]),
            detail: match format_voters(frame, lang, event) {
                voters if voters.is_empty() => wording::task_summary(frame, lang),
                voters => lang.translate_with(Text::CaptionWon, &[&voters]),
            },
        },
        EventKind::TaskStarted { task, .. } => StageCaption {
            text: lang.translate_with(Text::AnswerNextTask, &[&frame.task_name(*task)]),
            detail: decision::brief_explanation(&scene.frame, scene.ui.lang, event.seq)
                .map_or_else(String::new, |(_, rule)| rule),
        },
        EventKind::ReplicaCrashed { .. } => {
            let detail = wording::status::describe_crash_effect(frame, lang);
            StageCaption { text: lang.translate_with(Text::CaptionCrashed, &[&name]), detail }
        }
        _ => StageCaption {
            text: wording::event_headline(frame, lang, event),
            detail: wording::task_summary(frame, lang),
        },
    }
}

/// Renders the footer with the time, the run's progress and the buttons.
/// The knob among them is a control that varies one parameter of the scenario.
fn footer(scene: &Scene) -> Html {
    let frame = &scene.frame;
    let end_micros = frame.timeline_end.0.max(1) as f64;
    let percent = |at: Time| (at.0 as f64 / end_micros * 100.0).clamp(0.0, 100.0);
    let next_event_seq = frame.view.next;
    // Hide future markers, which would give answers away.
    let past = frame.timeline.marks().partition_point(|marker| marker.seq < next_event_seq);
    let now = frame.view.now;
    let leaders = frame
        .timeline
        .term_history()
        .leader_spans()
        .into_iter()
        .filter(|(span, _)| span.from <= now);

    html! {
        <footer class="cues" aria-label={scene.translate(Text::PlaybackControls)}>
            <output class="clock" id="clock" data-testid="time" aria-label={scene.translate(Text::Time)}></output>
            <span class="pace" data-testid="speed">{ frame.speed.label() }</span>
            <div class="cue-course" aria-hidden="true">
                { for leaders.rev().map(|(span, end)| {
                    let end = end.unwrap_or(now).min(now);
                    html! { <i class={term_css_class(span.term_ordinal)} ~style={format!("left:{:.2}%;width:{:.2}%", percent(span.from), percent(end) - percent(span.from))}></i> }
                }) }
                { for group_marks(&frame.timeline.marks()[..past], end_micros * MERGE_DISTANCE).map(|group| {
                    let (class, sign) = mark_class_and_symbol(group);
                    html! { <span {class} ~style={format!("left:{:.2}%", percent(group[0].at))}>{ sign }</span> }
                }) }
                <span class="playhead" id="playhead"></span>
            </div>
            { parameter_knob(scene) }
            if scene.ui.offers_stage_switch(frame) { { button(scene, "switch-stage") } }
            { for ["cue-back", "cue-on", "room", "present"].map(|key| button(scene, key)) }
        </footer>
    }
}

fn button(scene: &Scene, key: &'static str) -> Html {
    let Some(action) = actions::find_action(key) else { return html! {} };
    let command = ActionContext::new(&scene.frame, &scene.ui).command(action);
    let icon_name = match key {
        "cue-back" => "step-back",
        "cue-on" => "step",
        "room" => "theme",
        "switch-stage" => "protocols",
        _ => "close",
    };
    let label = if key == "present" { Text::PresentEnd } else { action.label };
    let keys = if key == "present" { Some("Escape") } else { action.shortcuts.first().copied() };
    let title = format!(
        "{}{}",
        scene.translate(label),
        keys.map_or(String::new(), |key| format!(" ({})", shortcut_label(key)))
    );
    let onclick =
        command.map_or_else(|_| Callback::noop(), |command| scene.command_callback(command));
    html! {
        <button class="round" data-testid={key} {title} aria-label={scene.translate(label)} {onclick}>{ icon(icon_name) }</button>
    }
}
