//! The explanation of a decision: the rule, what it compared, and how each candidate fared. The same card for every decision.

use super::funnel::FunnelCard;
use crate::state::{Command, Scene};
use switchyard::ids::Seq;
use switchyard::trace::{Candidate, CandidateId, Event, EventKind, Verdict};
use switchyard_picture::numbers::format_time;
use switchyard_picture::text::{Lang, Text};
use switchyard_picture::wording::container::verdict_text;
use switchyard_picture::wording::decision::{RuleText, ScoreKind, among_text, candidate_name, decision_reason, title};
use switchyard_picture::wording::{incident, raft};
use yew::{Html, classes, html};

/// The most candidates a card shows.
const CANDIDATES_MAX: usize = 8;

/// The card of the event `seq`; nothing when it is no decision or is forgotten.
pub fn card(scene: &Scene, seq: Seq) -> Html {
    let frame = &scene.frame;
    let session = frame.session();
    let Some(event) = session.trace().get(seq) else { return html! {} };
    let (rule, among, candidates) = match (&event.kind, decision_reason(&event.kind)) {
        (_, Some(why)) => {
            let rule = RuleText::of(scene.ui.lang, why.rule);
            (rule, among_text(scene.ui.lang, why.among), session.trace().candidates(seq).copied().collect())
        }
        (EventKind::Consensus { note }, None) => {
            (RuleText { name: "", source: raft::citation(note), score_kind: None }, String::new(), Vec::new())
        }
        (EventKind::Protocol { .. }, None) => {
            let source = session.scenario().control.as_ref().map_or("", |control| control.entry().source);
            (RuleText { name: "", source, score_kind: None }, String::new(), Vec::new())
        }
        (EventKind::Resilience(what), None) => {
            let [name, source] = incident::rule(scene.ui.lang, **what).unwrap_or_default();
            (RuleText { name, source, score_kind: None }, String::new(), Vec::new())
        }
        (EventKind::SubmitRepeated { .. }, None) => {
            let source = "Ongaro, dissertation, section 6.3";
            (RuleText { name: "", source, score_kind: None }, String::new(), Vec::new())
        }
        (EventKind::ReadAnswered { .. } | EventKind::ReadRefused { .. }, None) => {
            let source = "Ongaro, dissertation, section 6.4";
            (RuleText { name: "", source, score_kind: None }, String::new(), Vec::new())
        }
        (
            EventKind::Fenced { .. }
            | EventKind::OrderRefused { .. }
            | EventKind::TookOffice { .. }
            | EventKind::DrainBlocked { .. }
            | EventKind::ContainerBackedOff { .. }
            | EventKind::ContainerStopping { .. },
            None,
        ) => (RuleText { name: "", source: "", score_kind: None }, String::new(), Vec::new()),
        _ => return html! {},
    };
    let among_all = decision_reason(&event.kind).map_or(0, |why| why.among);
    let future = seq >= frame.view.next;
    let picked = scene.ui.selected_event == Some(seq);
    let kept = session.has_funnel(seq);
    html! {
        <article class={classes!("why", future.then_some("future"), picked.then_some("picked"))} data-testid="why" key={seq.0}>
            <h4 aria-level="3">{ title(frame, scene.ui.lang, event) }</h4>
            if !rule.name.is_empty() { <p>{ rule.name }{ among }</p> }
            if kept {
                <FunnelCard scene={scene.clone()} {seq} />
            } else {
                { table(scene, &rule, &candidates, among_all) }
            }
            <p class="source">
                <button class="link" onclick={scene.on(Command::ExplainEvent(seq))}>{ format!("{} · {seq}", format_time(event.at)) }</button>
                { cause(scene, event) }
                { source(scene.ui.lang, rule.source) }
            </p>
        </article>
    }
}

fn table(scene: &Scene, rule: &RuleText, candidates: &[Candidate], among: u32) -> Html {
    if candidates.is_empty() {
        return html! {};
    }
    let lang = scene.ui.lang;
    let shown = candidates.iter().take(CANDIDATES_MAX).filter(|candidate| candidate.who != CandidateId::Bound).count();
    let more = (among as usize).saturating_sub(shown);
    let row = |candidate: &Candidate| {
        let name = candidate_name(&scene.frame, lang, candidate.who);
        let (class, sign, said) = match candidate.verdict {
            Verdict::Chosen => ("won", "✓", lang.translate(Text::Chosen).to_owned()),
            Verdict::Passed => ("", "", String::new()),
            Verdict::Proved => ("bound", "✓", lang.translate(Text::SearchProved).to_owned()),
            Verdict::Unproved => ("bound", "", gap(lang, rule.score_kind, candidates, candidate.score)),
            other => ("out", "✕", lang.translate(verdict_text(other)).to_owned()),
        };
        let score = match (candidate.verdict, rule.score_kind) {
            (Verdict::Chosen | Verdict::Passed | Verdict::Proved | Verdict::Unproved, Some(scale)) => {
                scale.format(candidate.score)
            }
            _ => String::new(),
        };
        html! {
            <tr {class}>
                <th scope="row">{ name }</th><td>{ score }</td><td class="verdict">{ sign }{ " " }{ said }</td>
            </tr>
        }
    };
    html! {
        <table>
            if let Some(scale) = rule.score_kind {
                <caption>{ caption(lang, scale, candidates) }</caption>
            }
            <tbody>{ for candidates.iter().take(CANDIDATES_MAX).map(row) }</tbody>
            if more > 0 {
                <tfoot><tr><td colspan="3">{ lang.fill(Text::AndMore, &[&more.to_string()]) }</td></tr></tfoot>
            }
        </table>
    }
}

/// What the numbers are; where a search has found a plan, they are about all of it.
fn caption(lang: Lang, scale: ScoreKind, candidates: &[Candidate]) -> String {
    let said = lang.translate(scale.name());
    if candidates.iter().any(|candidate| candidate.who == CandidateId::Bound) {
        lang.fill(Text::OfPlan, &[said])
    } else {
        said.to_owned()
    }
}

/// How far the plan that was chosen may be from the best.
fn gap(lang: Lang, scale: Option<ScoreKind>, candidates: &[Candidate], bound: i64) -> String {
    match Candidate::chosen_score(candidates).zip(scale) {
        Some((chosen, scale)) => lang.fill(Text::SearchGap, &[&scale.format((chosen - bound).abs())]),
        None => lang.translate(Text::SearchUnproved).to_owned(),
    }
}

fn cause(scene: &Scene, event: &Event) -> Html {
    let Some(cause) = event.cause else { return html! {} };
    html! { <>{ " ← " }<button class="link" onclick={scene.on(Command::ExplainEvent(cause))}>{ cause.to_string() }</button></> }
}

fn source(lang: Lang, source: &'static str) -> Html {
    if source.is_empty() {
        return html! {};
    }
    html! { <span class="book">{ lang.fill(Text::Source, &[source]) }</span> }
}
