//! The presenting mode: the stage fills the screen, one sentence above it can be read from the last row, and a remote's keys
//! lead from cue to cue.
//!
//! What is decided is asked first: the question stands until the run has answered it. Both follow from the moment alone.

use super::protocols::rings;
use crate::browser;
use crate::panels::gantt::Gantt;
use crate::shell::marks::{group_marks, sign};
use crate::shell::topbar::title;
use crate::stage::caption::Caption;
use crate::stage::picture::picture;
use crate::stage::scene_view;
use crate::state::action::ActionContext;
use crate::state::present::{PresentRequest, Presentation};
use crate::state::{Command, Scene};
use crate::widgets::headline::summary;
use crate::widgets::icons::icon;
use crate::widgets::knob::knob;
use crate::widgets::stylesheet::Stylesheet;
use std::collections::BTreeSet;
use switchyard::clock::Time;
use switchyard::ids::Seq;
use switchyard::order::Gather as _;
use switchyard::trace::{CandidateId, Event, EventKind};
use switchyard_picture::actions::{self, key_label};
use switchyard_picture::cue::CueTopic;
use switchyard_picture::frame::Frame;
use switchyard_picture::layout::protocols;
use switchyard_picture::layout::ring::term_class;
use switchyard_picture::layout::stage::FEW_WORKERS;
use switchyard_picture::numbers::format_decimal;
use switchyard_picture::text::{Lang, Text};
use switchyard_picture::wording;
use switchyard_picture::wording::caption::{StageCaption, caption, election_caption, voters_for};
use switchyard_picture::wording::decision;
use yew::{Callback, Html, html};

/// The width for which the Gantt chart is drawn, in CSS pixels; it is enlarged to the screen's.
const CHART_WIDTH: f64 = 640.0;

/// Sizes that only this mode has: fetched when it begins.
const STYLESHEET: &str = include_str!("present/style.css");
/// Marks that are nearer than this part of the course become one.
const MERGE_DISTANCE: f64 = 0.025;

/// The page in this mode.
pub fn present(scene: &Scene, present: Presentation) -> Html {
    let has_picture = scene.ui.shows_picture(&scene.frame);
    let said = stage_caption(scene).map_or_else(
        || html! { <Caption ..scene.clone() /> },
        |StageCaption { text: said, detail }| html! { <><p data-testid="said">{ said }</p><p data-testid="said-more">{ detail }</p></> },
    );
    let view = &scene.frame.view;
    html! {
        <>
            <Stylesheet text={STYLESHEET} />
            <main class="parts">
                <div class="said" aria-live="polite">{ said }</div>
                <section class="stage" id="stage" data-testid="stage" aria-label={scene.translate(Text::Stage)} tabindex="-1">
                    if has_picture { { picture(scene) } } else if scene.frame.protocol_frames.is_empty() { { scene_view(scene) } } else { { rings(scene) } }
                    if !has_picture && view.control.is_empty() && !view.classes.is_empty() && view.workers.len() < FEW_WORKERS {
                        // Who runs when is what such a run is about.
                        <div class="chart-wide" ~style={format!("zoom:{}", format_decimal(browser::width() / CHART_WIDTH, 3))}><Gantt ..scene.clone() /></div>
                    }
                </section>
            </main>
            { footer(scene) }
            if present.blank { <button class="blank" data-testid="blank" aria-label={scene.translate(Text::PresentBlank)} onclick={scene.on(Command::Present(PresentRequest::Blank))}></button> }
        </>
    }
}

/// The words above the stage; none where a picture has its own caption. Questions about leaders and workers are the cluster's.
fn stage_caption(scene: &Scene) -> Option<StageCaption> {
    let frame = &scene.frame;
    let cue = frame.cues.as_ref().and_then(|cues| cues.last(frame.view.now)).map(|cue| &cue.topic);
    match cue {
        _ if !scene.ui.shows_picture(frame) => Some(question(scene)),
        Some(CueTopic::Next(_) | CueTopic::Stop(_) | CueTopic::StopHit(..)) if !frame.view.over => {
            Some(question(scene))
        }
        _ if frame.view.now == Time::ZERO => Some(StageCaption { text: title(scene), detail: summary(scene) }),
        _ => None,
    }
}

/// The question that is open, or what was decided last.
fn question(scene: &Scene) -> StageCaption {
    let frame = &scene.frame;
    let lang = scene.ui.lang;
    if !frame.protocol_frames.is_empty() {
        let said = protocols::headline(&frame.protocol_frames, lang).unwrap_or_else(|| title(scene));
        return StageCaption { text: said, detail: String::new() };
    }
    let trace = frame.trace();
    let cue = frame.cues.as_ref().and_then(|cues| cues.last(frame.view.now));
    // What happens on the way to the answer stands below the question.
    let ask = |said: String| {
        let since = cue.map_or(Time::ZERO, |cue| cue.at);
        let detail = if frame.view.now > since { leadership_changes(frame, lang) } else { String::new() };
        StageCaption { text: said, detail }
    };
    let name = |seq: Seq| trace.get(seq).map_or_else(String::new, |event| wording::site_name(frame, lang, event.site));
    let kind = |seq: Seq| trace.get(seq).map(|event| &event.kind);
    match cue.map(|cue| &cue.topic) {
        Some(CueTopic::Leader(seq)) => ask(lang
            .translate(match kind(*seq) {
                Some(EventKind::NetworkCut { .. }) => Text::AskCut,
                Some(EventKind::ReplicaPaused) => Text::AskFrozen,
                _ => Text::LeadWho,
            })
            .to_owned()),
        Some(CueTopic::Vote(seq)) => ask(lang.fill(Text::AskVote, &[&name(*seq)])),
        Some(CueTopic::Tasks(seq)) => {
            let frozen = matches!(kind(*seq), Some(EventKind::NodePaused { .. }));
            ask(lang.fill(if frozen { Text::AskTasksFrozen } else { Text::AskTasks }, &[&name(*seq)]))
        }
        Some(CueTopic::Next(seq)) => {
            let waiting = trace.candidates(*seq).filter_map(|candidate| match candidate.who {
                CandidateId::Task(task) => Some(task),
                _ => None,
            });
            // By number: the order of the candidates would tell.
            let waiting: BTreeSet<_> = waiting.gather();
            let names: Vec<_> = waiting.into_iter().map(|task| frame.task_name(task)).collect();
            StageCaption {
                text: lang.fill(Text::AskNext, &[&names.join(lang.translate(Text::ListComma))]),
                detail: String::new(),
            }
        }
        Some(CueTopic::Invariants) => ask(lang.translate(Text::AskPromises).to_owned()),
        Some(CueTopic::Stop(sentence)) => ask(lang.fill(Text::AskStop, &[sentence])),
        Some(CueTopic::StopHit(sentence, seq)) => {
            let detail = trace.get(*seq).map_or_else(String::new, |event| wording::headline(frame, lang, event));
            StageCaption { text: lang.fill(Text::CameStop, &[sentence]), detail }
        }
        Some(CueTopic::Event(seq)) => {
            trace.get(*seq).map_or_else(|| caption(frame, lang), |event| decision_caption(scene, event))
        }
        None if frame.view.control.len() > 1 && frame.leader().is_none() => {
            ask(lang.translate(Text::AskFirst).to_owned())
        }
        None if frame.view.control.len() > 1 || frame.view.over => caption(frame, lang),
        // Where nothing is decided, it is about the whole.
        None => StageCaption { text: title(scene), detail: summary(scene) },
    }
}

/// What happened to the leadership since it was asked about.
fn leadership_changes(frame: &Frame, lang: Lang) -> String {
    let Some(StageCaption { text: said, detail }) = election_caption(frame, lang) else {
        return caption(frame, lang).text;
    };
    // The crash itself is in the question: what it means is not.
    let crashed = frame.view.control.iter().any(|node| said == lang.fill(Text::StoryCrashed, &[&node.name]));
    if crashed { detail } else { said }
}

/// An event that decides something: what, and how it came about or how things are.
fn decision_caption(scene: &Scene, event: &Event) -> StageCaption {
    let frame = &scene.frame;
    let lang = scene.ui.lang;
    let name = wording::site_name(frame, lang, event.site);
    match &event.kind {
        EventKind::Consensus { .. } | EventKind::Protocol { .. } => StageCaption {
            text: lang.fill(Text::StoryLeadsAlone, &[&name]),
            detail: match voters_for(frame, lang, event) {
                voters if voters.is_empty() => wording::task_summary(frame, lang),
                voters => lang.fill(Text::StoryWon, &[&voters]),
            },
        },
        EventKind::TaskStarted { task, .. } => StageCaption {
            text: lang.fill(Text::ToldNext, &[&frame.task_name(*task)]),
            detail: decision::brief_explanation(&scene.frame, scene.ui.lang, event.seq)
                .map_or_else(String::new, |(_, rule)| rule),
        },
        EventKind::ReplicaCrashed { .. } => {
            let detail = wording::status::after_crash(frame, lang);
            StageCaption { text: lang.fill(Text::StoryCrashed, &[&name]), detail }
        }
        _ => StageCaption { text: wording::headline(frame, lang, event), detail: wording::task_summary(frame, lang) },
    }
}

/// The time, how far the run is, and what a pointer may press.
fn footer(scene: &Scene) -> Html {
    let frame = &scene.frame;
    let reach = frame.timeline_end.0.max(1) as f64;
    let share = |at: Time| (at.0 as f64 / reach * 100.0).clamp(0.0, 100.0);
    // What comes is not told before it is asked.
    let past = frame.timeline.marks().partition_point(|notable| notable.seq < frame.view.next);
    let now = frame.view.now;
    let leaders = frame.timeline.term_history().leaders().into_iter().filter(|(_, from, _)| *from <= now);
    html! {
        <footer class="cues" aria-label={scene.translate(Text::Transport)}>
            <output class="clock" id="clock" data-testid="time" aria-label={scene.translate(Text::Time)}></output>
            <span class="pace" data-testid="speed">{ frame.speed.label() }</span>
            <div class="cue-course" aria-hidden="true">
                { for leaders.rev().map(|(term, from, end)| {
                    let end = end.unwrap_or(now).min(now);
                    html! { <i class={term_class(term)} ~style={format!("left:{:.2}%;width:{:.2}%", share(from), share(end) - share(from))}></i> }
                }) }
                { for group_marks(&frame.timeline.marks()[..past], reach * MERGE_DISTANCE).map(|group| {
                    let (class, sign) = sign(group);
                    html! { <span {class} ~style={format!("left:{:.2}%", share(group[0].at))}>{ sign }</span> }
                }) }
                <span class="playhead" id="playhead"></span>
            </div>
            { knob(scene) }
            if scene.ui.has_picture(frame) { { button(scene, "switch-stage") } }
            { for ["cue-back", "cue-on", "room", "present"].map(|key| button(scene, key)) }
        </footer>
    }
}

fn button(scene: &Scene, key: &'static str) -> Html {
    let Some(action) = actions::action(key) else { return html! {} };
    let command = ActionContext::of(&scene.frame, &scene.ui).command(action);
    let sign = match key {
        "cue-back" => "step-back",
        "cue-on" => "step",
        "room" => "theme",
        "switch-stage" => "protocols",
        _ => "close",
    };
    let label = if key == "present" { Text::PresentEnd } else { action.label };
    let keys = if key == "present" { Some("Escape") } else { action.keys.first().copied() };
    let title =
        format!("{}{}", scene.translate(label), keys.map_or(String::new(), |key| format!(" ({})", key_label(key))));
    let onclick = command.map_or_else(|_| Callback::noop(), |command| scene.on(command));
    html! {
        <button class="round" data-testid={key} {title} aria-label={scene.translate(label)} {onclick}>{ icon(sign) }</button>
    }
}
