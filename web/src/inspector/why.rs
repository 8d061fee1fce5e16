//! The explanation of a decision: the rule, what it compared, and how each candidate fared. The same card for every decision.

use super::funnel::FunnelCard;
use crate::state::{Command, Scene};
use switchyard::balance::Balance;
use switchyard::clock::{Duration, Time};
use switchyard::ids::Seq;
use switchyard::place::Place;
use switchyard::policy::{Family, Measure};
use switchyard::queue::{Queue, level_of};
use switchyard::script;
use switchyard::trace::{Candidate, CandidateId, DecisionReason, Event, EventKind, Rule, Verdict};
use switchyard_picture::frame::Frame;
use switchyard_picture::numbers::{length, script_number, short, stamp};
use switchyard_picture::text::{Lang, Text, policy_name};
use switchyard_picture::wording::container::verdict_text;
use switchyard_picture::wording::{incident, raft, sentence};
use yew::{Html, classes, html};

/// The most candidates a card shows.
const SHOWN: usize = 8;
/// The most candidates that are told in a line.
const BRIEF: usize = 4;

/// The decision in an event, if it holds one.
pub fn decision(kind: &EventKind) -> Option<DecisionReason> {
    match kind {
        EventKind::TaskAssigned { why, .. }
        | EventKind::TaskStarted { why, .. }
        | EventKind::TaskPreempted { why, .. }
        | EventKind::ContainerPlaced { why, .. }
        | EventKind::ContainerUnplaced { why, .. } => Some(*why),
        _ => None,
    }
}

/// The card of the event `seq`; nothing when it is no decision or is forgotten.
pub fn card(scene: &Scene, seq: Seq) -> Html {
    let frame = &scene.frame;
    let session = frame.session();
    let Some(event) = session.trace().get(seq) else { return html! {} };
    let (rule, among, candidates) = match (&event.kind, decision(&event.kind)) {
        (_, Some(why)) => {
            let rule = RuleText::of(scene.ui.lang, why.rule);
            (rule, among(scene.ui.lang, why.among), session.trace().candidates(seq).copied().collect())
        }
        (EventKind::Consensus { note }, None) => {
            (RuleText { name: "", source: raft::source(note), scale: None }, String::new(), Vec::new())
        }
        (EventKind::Protocol { .. }, None) => {
            let source = session.scenario().control.as_ref().map_or("", |control| control.entry().source);
            (RuleText { name: "", source, scale: None }, String::new(), Vec::new())
        }
        (EventKind::Resilience(what), None) => {
            let [name, source] = incident::rule(scene.ui.lang, **what).unwrap_or_default();
            (RuleText { name, source, scale: None }, String::new(), Vec::new())
        }
        (EventKind::SubmitRepeated { .. }, None) => {
            let source = "Ongaro, dissertation, section 6.3";
            (RuleText { name: "", source, scale: None }, String::new(), Vec::new())
        }
        (EventKind::ReadAnswered { .. } | EventKind::ReadRefused { .. }, None) => {
            let source = "Ongaro, dissertation, section 6.4";
            (RuleText { name: "", source, scale: None }, String::new(), Vec::new())
        }
        (
            EventKind::Fenced { .. }
            | EventKind::OrderRefused { .. }
            | EventKind::TookOffice { .. }
            | EventKind::DrainBlocked { .. }
            | EventKind::ContainerBackedOff { .. }
            | EventKind::ContainerStopping { .. },
            None,
        ) => (RuleText { name: "", source: "", scale: None }, String::new(), Vec::new()),
        _ => return html! {},
    };
    let among_all = decision(&event.kind).map_or(0, |why| why.among);
    let future = seq >= frame.view.next;
    let picked = scene.ui.event == Some(seq);
    let kept = session.has_funnel(seq);
    html! {
        <article class={classes!("why", future.then_some("future"), picked.then_some("picked"))} data-testid="why" key={seq.0}>
            <h4>{ title(frame, scene.ui.lang, event) }</h4>
            if !rule.name.is_empty() { <p>{ rule.name }{ among }</p> }
            if kept {
                <FunnelCard scene={scene.clone()} {seq} />
            } else {
                { table(scene, &rule, &candidates, among_all) }
            }
            <p class="source">
                <button class="link" onclick={scene.on(Command::ExplainEvent(seq))}>{ format!("{} · {seq}", stamp(event.at)) }</button>
                { cause(scene, event) }
                { source(scene.ui.lang, rule.source) }
            </p>
        </article>
    }
}

/// The decision of the event `seq` in two lines: what was decided, and the rule with what it compared.
pub fn brief(scene: &Scene, seq: Seq) -> Option<(String, String)> {
    let (frame, lang) = (&scene.frame, scene.ui.lang);
    let session = frame.session();
    let event = session.trace().get(seq)?;
    let why = decision(&event.kind)?;
    let rule = RuleText::of(lang, why.rule);
    let weighed = session.trace().candidates(seq).filter(|it| matches!(it.verdict, Verdict::Chosen | Verdict::Passed));
    let compared = weighed.take(BRIEF).filter_map(|candidate| {
        let sign = if candidate.verdict == Verdict::Chosen { " ✓" } else { "" };
        let name = who(frame, lang, candidate.who);
        Some(format!("{name} {}{sign}", rule.scale?.shown(candidate.score)))
    });
    let compared = compared.collect::<Vec<_>>().join(" · ");
    let parts = [format!("{}{}", rule.name, among(lang, why.among)), compared];
    let told = parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(": ");
    Some((title(frame, lang, event), told))
}

fn who(frame: &Frame, lang: Lang, who: CandidateId) -> String {
    match who {
        CandidateId::Task(task) => frame.task_name(task),
        CandidateId::Node(node) => frame.node_name(node),
        CandidateId::Container(container) => frame.container_name(container),
        CandidateId::Bound => lang.translate(Text::SearchBound).to_owned(),
    }
}

/// A rule in the reader's words.
struct RuleText {
    name: &'static str,
    source: &'static str,
    scale: Option<Scale>,
}

/// What the numbers of a decision are.
#[derive(Clone, Copy)]
enum Scale {
    Measured(Measure),
    /// Plain numbers of a script, with their name.
    Scripted(Text),
}

impl Scale {
    fn shown(self, number: i64) -> String {
        match self {
            Self::Measured(measure) => score(measure, number),
            Self::Scripted(_) => script_number(number),
        }
    }

    fn name(self) -> Text {
        match self {
            Self::Measured(measure) => measure_text(measure),
            Self::Scripted(name) => name,
        }
    }
}

impl RuleText {
    /// The policy at a place of its family; `numbers` is what a script of the family compares.
    fn of_policy<F: Family>(lang: Lang, place: u8, numbers: Text) -> Option<Self> {
        let entry = F::entry_at(place.into())?;
        let scale = if entry.key == script::KEY { Scale::Scripted(numbers) } else { Scale::Measured(entry.measure) };
        Some(Self { name: policy_name::<F>(lang, entry), source: entry.source, scale: Some(scale) })
    }

    fn of(lang: Lang, rule: Rule) -> Self {
        let plain = |text: Text| Self { name: lang.translate(text), source: "", scale: None };
        let known = |ruling: Option<Self>| ruling.unwrap_or(plain(Text::RuleOrder));
        match rule {
            Rule::Queue(place) => known(Self::of_policy::<Queue>(lang, place, Text::ScriptKey)),
            Rule::Balance(place) => known(Self::of_policy::<Balance>(lang, place, Text::ScriptActive)),
            Rule::Place(place) => known(Self::of_policy::<Place>(lang, place, Text::ScriptScore)),
            Rule::Slice => plain(Text::RuleSlice),
            Rule::Order => plain(Text::RuleOrder),
            Rule::Inherited => plain(Text::RuleInherited),
            Rule::Batch => plain(Text::RuleBatch),
            Rule::Kube => Self {
                name: lang.translate(Text::RuleKube),
                source: "kubernetes/kubernetes 1.33, pkg/scheduler",
                scale: Some(Scale::Measured(Measure::Count)),
            },
        }
    }
}

fn title(frame: &Frame, lang: Lang, event: &Event) -> String {
    let names = |task, node| [frame.task_name(task), frame.node_name(node)];
    match event.kind {
        EventKind::TaskAssigned { task, node, .. } => {
            let [task, node] = names(task, node);
            lang.fill(Text::WhyAssigned, &[&task, &node])
        }
        EventKind::TaskStarted { task, node, .. } => {
            let [task, node] = names(task, node);
            lang.fill(Text::WhyStarted, &[&task, &node])
        }
        EventKind::TaskPreempted { task, node, by: Some(by), .. } => {
            let [task, node] = names(task, node);
            lang.fill(Text::WhyPreemptedBy, &[&task, &node, &frame.task_name(by)])
        }
        EventKind::TaskPreempted { task, node, by: None, .. } => {
            let [task, node] = names(task, node);
            lang.fill(Text::WhyPreempted, &[&task, &node])
        }
        _ => sentence(frame, lang, event),
    }
}

fn among(lang: Lang, among: u32) -> String {
    let said = match among {
        0 => return String::new(),
        1 => lang.translate(Text::OnlyChoice).to_owned(),
        count => lang.fill(Text::Among, &[&count.to_string()]),
    };
    format!(" · {said}")
}

fn table(scene: &Scene, rule: &RuleText, candidates: &[Candidate], among: u32) -> Html {
    if candidates.is_empty() {
        return html! {};
    }
    let lang = scene.ui.lang;
    let shown = candidates.iter().take(SHOWN).filter(|candidate| candidate.who != CandidateId::Bound).count();
    let more = (among as usize).saturating_sub(shown);
    let row = |candidate: &Candidate| {
        let name = who(&scene.frame, lang, candidate.who);
        let (class, sign, said) = match candidate.verdict {
            Verdict::Chosen => ("won", "✓", lang.translate(Text::Chosen).to_owned()),
            Verdict::Passed => ("", "", String::new()),
            Verdict::Proved => ("bound", "✓", lang.translate(Text::SearchProved).to_owned()),
            Verdict::Unproved => ("bound", "", gap(lang, rule.scale, candidates, candidate.score)),
            other => ("out", "✕", lang.translate(verdict_text(other)).to_owned()),
        };
        let score = match (candidate.verdict, rule.scale) {
            (Verdict::Chosen | Verdict::Passed | Verdict::Proved | Verdict::Unproved, Some(scale)) => {
                scale.shown(candidate.score)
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
            if let Some(scale) = rule.scale {
                <caption>{ caption(lang, scale, candidates) }</caption>
            }
            <tbody>{ for candidates.iter().take(SHOWN).map(row) }</tbody>
            if more > 0 {
                <tfoot><tr><td colspan="3">{ lang.fill(Text::AndMore, &[&more.to_string()]) }</td></tr></tfoot>
            }
        </table>
    }
}

/// What the numbers are; where a search has found a plan, they are about all of it.
fn caption(lang: Lang, scale: Scale, candidates: &[Candidate]) -> String {
    let said = lang.translate(scale.name());
    match candidates.iter().any(|candidate| candidate.who == CandidateId::Bound) {
        true => lang.fill(Text::OfPlan, &[said]),
        false => said.to_owned(),
    }
}

/// How far the plan that was chosen may be from the best.
fn gap(lang: Lang, scale: Option<Scale>, candidates: &[Candidate], bound: i64) -> String {
    let chosen = candidates.iter().find(|candidate| candidate.verdict == Verdict::Chosen);
    match chosen.zip(scale) {
        Some((chosen, scale)) => lang.fill(Text::SearchGap, &[&scale.shown((chosen.score - bound).abs())]),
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

/// A compared number as its measure means it.
pub fn score(measure: Measure, score: i64) -> String {
    match measure {
        Measure::Time => stamp(Time(score.max(0) as u64)),
        Measure::Duration => length(Duration(score.max(0) as u64)),
        Measure::Longest | Measure::Wait => length(Duration(score.unsigned_abs())),
        Measure::Laxity if score < 0 => format!("−{}", length(Duration(score.unsigned_abs()))),
        Measure::Laxity => length(Duration(score.unsigned_abs())),
        Measure::PerWeight => length(Duration(score.unsigned_abs() / 1_000)),
        Measure::Count | Measure::Priority | Measure::Turn | Measure::Pass => score.to_string(),
        Measure::Level => level_of(score).to_string(),
        Measure::Share => score.unsigned_abs().to_string(),
        Measure::ResponseRatio => short(score.unsigned_abs() as f64 / 1_000.0, 3),
        Measure::VirtualTime => length(Duration(score.max(0) as u64)),
        Measure::Ratio => short(score as f64 / 1_000.0, 3),
        Measure::Distance => format!("{score} km"),
        Measure::Arm => format!("#{score}"),
    }
}

fn measure_text(measure: Measure) -> Text {
    match measure {
        Measure::Time => Text::MeasureTime,
        Measure::Duration | Measure::Longest => Text::MeasureDuration,
        Measure::Laxity => Text::MeasureLaxity,
        Measure::PerWeight => Text::MeasurePerWeight,
        Measure::Level => Text::MeasureLevel,
        Measure::Share => Text::MeasureShare,
        Measure::ResponseRatio => Text::MeasureResponseRatio,
        Measure::VirtualTime => Text::MeasureVirtualTime,
        Measure::Pass => Text::MeasurePass,
        Measure::Count => Text::MeasureCount,
        Measure::Ratio => Text::MeasureRatio,
        Measure::Priority => Text::MeasurePriority,
        Measure::Turn => Text::MeasureTurn,
        Measure::Distance => Text::MeasureDistance,
        Measure::Wait => Text::MeasureWait,
        Measure::Arm => Text::MeasureArm,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scores_are_shown_in_their_measure() {
        assert_eq!(score(Measure::Time, 12_413_000), "0:12.413");
        assert_eq!(score(Measure::Duration, 213_000), "213 ms");
        assert_eq!(score(Measure::Laxity, -213_000), "−213 ms");
        assert_eq!(score(Measure::PerWeight, 213_000_000), "213 ms");
        assert_eq!(score(Measure::Ratio, -1_500), "−1.5");
        assert_eq!(score(Measure::Priority, -3), "-3");
        assert_eq!(score(Measure::Level, 2 << 40 | 7), "2");
        assert_eq!(score(Measure::Share, -84), "84");
        assert_eq!(score(Measure::ResponseRatio, -2_333), "2.333");
    }
}
