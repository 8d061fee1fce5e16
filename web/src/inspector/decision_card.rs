//! The card that explains a decision: the rule, the scores that it compared, and the verdict on
//! each candidate. All kinds of decision use this card.

use super::funnel::FunnelCard;
use crate::state::{Command, Scene};
use switchyard_api::ids::Seq;
use switchyard_api::trace::{CandidateId, CandidateVerdict, DecisionCandidate, Event, EventKind};
use switchyard_view::numbers::format_time;
use switchyard_view::text::{Lang, Text};
use switchyard_view::wording::container::verdict_text;
use switchyard_view::wording::decision::{
    RuleText, ScoreKind, candidate_count_suffix, candidate_name, decision_reason, decision_title,
};
use switchyard_view::wording::{incident, raft};
use yew::{Html, classes, html};

/// Maximum number of candidates on a card.
const CANDIDATES_MAX: usize = 8;

/// Renders the card for the event `seq`. Renders nothing if the event is not a decision or is no
/// longer in the trace.
pub fn card(scene: &Scene, seq: Seq) -> Html {
    let frame = &scene.frame;
    let session = frame.session();
    let Some(event) = session.trace().get(seq) else { return html! {} };

    let (rule, count_text, candidates) = match (&event.kind, decision_reason(&event.kind)) {
        (_, Some(reason)) => {
            let rule = RuleText::new(scene.ui.lang, reason.rule);
            (
                rule,
                candidate_count_suffix(scene.ui.lang, reason.among),
                session.trace().candidates(seq).copied().collect(),
            )
        }
        (EventKind::Consensus { note: raft_reason }, None) => (
            RuleText { name: "", source: raft::citation(raft_reason), score_kind: None },
            String::new(),
            Vec::new(),
        ),
        (EventKind::Protocol { .. }, None) => {
            let source =
                session.model().control.as_ref().map_or("", |control| control.entry().source);
            (RuleText { name: "", source, score_kind: None }, String::new(), Vec::new())
        }
        (EventKind::Resilience(incident), None) => {
            let [name, source] =
                incident::policy_name_and_source(scene.ui.lang, **incident).unwrap_or_default();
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

    let candidate_count = decision_reason(&event.kind).map_or(0, |reason| reason.among);
    let is_future = seq >= frame.view.next;
    let is_selected = scene.ui.selected_event == Some(seq);
    // A funnel shows how the kube-scheduler's filters and scores narrowed down the nodes.
    let has_funnel = session.has_funnel(seq);
    html! {
        <article class={classes!("why", is_future.then_some("future"), is_selected.then_some("picked"))} data-testid="why" key={seq.0}>
            <h4 aria-level="3">{ decision_title(frame, scene.ui.lang, event) }</h4>
            if !rule.name.is_empty() { <p>{ rule.name }{ count_text }</p> }
            if has_funnel {
                <FunnelCard scene={scene.clone()} {seq} />
            } else {
                { candidate_table(scene, &rule, &candidates, candidate_count) }
            }
            <p class="source">
                <button class="link" onclick={scene.command_callback(Command::ExplainEvent(seq))}>{ format!("{} · {seq}", format_time(event.at)) }</button>
                { cause_link(scene, event) }
                { citation_view(scene.ui.lang, rule.source) }
            </p>
        </article>
    }
}

fn candidate_table(
    scene: &Scene,
    rule: &RuleText,
    candidates: &[DecisionCandidate],
    candidate_count: u32,
) -> Html {
    if candidates.is_empty() {
        return html! {};
    }

    let lang = scene.ui.lang;
    // The `Bound` row is not a real candidate, but an optimiser's bound on the best possible score.
    let shown = candidates
        .iter()
        .take(CANDIDATES_MAX)
        .filter(|candidate| candidate.who != CandidateId::Bound)
        .count();
    let omitted_count = (candidate_count as usize).saturating_sub(shown);

    let row = |candidate: &DecisionCandidate| {
        let name = candidate_name(&scene.frame, lang, candidate.who);
        let (class, sign, verdict_label) = match candidate.verdict {
            CandidateVerdict::Chosen => ("won", "✓", lang.translate(Text::Chosen).to_owned()),
            // Eligible, but passed over for another candidate.
            CandidateVerdict::Passed => ("", "", String::new()),
            CandidateVerdict::Proved => {
                ("bound", "✓", lang.translate(Text::SearchProved).to_owned())
            }
            CandidateVerdict::Unproved => (
                "bound",
                "",
                describe_optimality_gap(lang, rule.score_kind, candidates, candidate.score),
            ),
            other => ("out", "✕", lang.translate(verdict_text(other)).to_owned()),
        };
        let score = match (candidate.verdict, rule.score_kind) {
            (
                CandidateVerdict::Chosen
                | CandidateVerdict::Passed
                | CandidateVerdict::Proved
                | CandidateVerdict::Unproved,
                Some(score_kind),
            ) => score_kind.format(candidate.score),
            _ => String::new(),
        };
        html! {
            <tr {class}>
                <th scope="row">{ name }</th><td>{ score }</td><td class="verdict">{ sign }{ " " }{ verdict_label }</td>
            </tr>
        }
    };

    html! {
        <table>
            if let Some(score_kind) = rule.score_kind {
                <caption>{ caption(lang, score_kind, candidates) }</caption>
            }
            <tbody>{ for candidates.iter().take(CANDIDATES_MAX).map(row) }</tbody>
            if omitted_count > 0 {
                <tfoot><tr><td colspan="3">{ lang.translate_with(Text::AndMore, &[&omitted_count.to_string()]) }</td></tr></tfoot>
            }
        </table>
    }
}

/// Returns the caption that names the scores. If an optimiser searched for a plan for several
/// tasks, the scores refer to the whole plan.
fn caption(lang: Lang, score_kind: ScoreKind, candidates: &[DecisionCandidate]) -> String {
    let score_name = lang.translate(score_kind.name());
    if candidates.iter().any(|candidate| candidate.who == CandidateId::Bound) {
        lang.translate_with(Text::ScoreOfPlan, &[score_name])
    } else {
        score_name.to_owned()
    }
}

/// Describes the optimality gap: the distance between the chosen plan's score and `bound`.
fn describe_optimality_gap(
    lang: Lang,
    score_kind: Option<ScoreKind>,
    candidates: &[DecisionCandidate],
    bound: i64,
) -> String {
    match DecisionCandidate::chosen_score(candidates).zip(score_kind) {
        Some((chosen, score_kind)) => {
            lang.translate_with(Text::SearchGap, &[&score_kind.format((chosen - bound).abs())])
        }
        None => lang.translate(Text::SearchUnproved).to_owned(),
    }
}

fn cause_link(scene: &Scene, event: &Event) -> Html {
    let Some(cause) = event.cause else { return html! {} };
    html! { <>{ " ← " }<button class="link" onclick={scene.command_callback(Command::ExplainEvent(cause))}>{ cause.to_string() }</button></> }
}

fn citation_view(lang: Lang, source: &'static str) -> Html {
    if source.is_empty() {
        return html! {};
    }
    html! { <span class="book">{ lang.translate_with(Text::Source, &[source]) }</span> }
}
