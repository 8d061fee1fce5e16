//! A run of two-phase commit that may end in crashes, and what the surviving participants can conclude.
//!
//! The survivors tell each other their states. Every reachable state of the model in which they have those states may be the true
//! one. If the coordinator has decided to commit in some, and to abort in others, they are blocked. The facts are `blocked`,
//! `can commit`, `can abort`, and `RM1 committed` with its like.

use super::case::Facts;
use anyhow::{Context as _, Error, Result, anyhow};
use serde::Deserialize;
use serde_json::json;
use std::collections::BTreeSet;
use switchyard::lab::LabInput;
use switchyard::scenario::from_text;
use switchyard_diagram::{Mark, Recording, Severity, Text, text};
use switchyard_explore::two_phase_commit::{State, Step, TwoPhaseCommit};
use switchyard_explore::{Describe, Model};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    participants: u8,
    /// In the model's words. Of `A or B`, the first that is possible is taken.
    steps: Vec<String>,
    /// Who crashes after the last step.
    crash: Vec<String>,
}

/// A state, and what each lane has last become; the coordinator's is first.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Moment {
    state: State,
    lanes: Vec<String>,
}

impl Moment {
    fn start(model: &TwoPhaseCommit) -> Self {
        Self { state: model.start(), lanes: vec![String::new(); model.lanes().len()] }
    }

    /// Each possible step in words, and where it leads.
    fn successors(&self, model: &TwoPhaseCommit) -> Vec<(String, Self)> {
        let mut steps = Vec::new();
        model.steps(&self.state, &mut steps);
        let taken = |step: &Step| {
            let (told, mut lanes) = (model.tell(&self.state, step), self.lanes.clone());
            if let Some((becomes, _)) = told.becomes {
                lanes[told.lane] = becomes;
            }
            Some((told.words, Self { state: model.next(&self.state, step)?, lanes }))
        };
        steps.iter().filter_map(taken).collect()
    }
}

fn reachable(model: &TwoPhaseCommit) -> BTreeSet<Moment> {
    let (mut seen, mut open) = (BTreeSet::new(), vec![Moment::start(model)]);
    while let Some(moment) = open.pop() {
        if seen.insert(moment.clone()) {
            open.extend(moment.successors(model).into_iter().map(|(_, next)| next));
        }
    }
    seen
}

pub(super) fn run(text: &str) -> Result<(Recording, Facts, Text)> {
    let Written { participants, steps, crash } = from_text(text).map_err(|error| anyhow!("{error}"))?;
    let model = TwoPhaseCommit { managers: participants, ..TwoPhaseCommit::default() };
    let (mut now, mut taken) = (Moment::start(&model), Vec::new());
    for step in &steps {
        let possible = now.successors(&model);
        let first = step.split(" or ").find_map(|words| possible.iter().find(|(known, _)| known == words));
        let (words, next) = first.with_context(|| format!("{step:?} is not possible"))?.clone();
        taken.push(words);
        now = next;
    }
    let experiment = json!({"version": 1, "model": {"two_phase_commit": {"managers": participants, "steps": taken}}});
    let recording = LabInput::open(&experiment.to_string()).and_then(|subject| subject.recording());
    let mut recording = recording.map_err(Error::msg)?.context("a model has a recording")?;
    let names = model.lanes();
    let (crashed, alive): (Vec<_>, Vec<_>) = (0..names.len()).partition(|lane| crash.contains(&names[*lane]));
    let at = taken.len() as i64 + 1;
    let mark = |lane| Mark { lane, at, text: text!("crashes", "崩溃"), tone: Severity::Fault };
    recording.marks.extend(crashed.into_iter().map(mark));

    let mut alike = reachable(&model);
    alike.retain(|other| alive.iter().all(|lane| other.lanes[*lane] == now.lanes[*lane]));
    let [commit, abort] =
        ["decides to commit", "decides to abort"].map(|decision| alike.iter().any(|it| it.lanes[0] == decision));
    let verdicts = [("blocked", commit && abort), ("can commit", commit && !abort), ("can abort", !commit)];
    let mut facts: Facts = verdicts.into_iter().map(|(claim, holds)| (claim.to_owned(), holds)).collect();
    for (name, state) in names.iter().zip(&now.lanes).skip(1) {
        facts.extend(["prepared", "committed", "aborted"].map(|it| (format!("{name} {it}"), state == it)));
    }
    let headline = match (commit, abort) {
        (true, false) if crash.is_empty() => text!("The transaction commits.", "事务提交。"),
        _ if crash.is_empty() => text!("The transaction aborts.", "事务中止。"),
        (true, true) => text!(
            "Blocked: for all that the survivors know, TM may have decided either way.",
            "阻塞：就存活的参与者所知，TM 的两种决定都有可能。"
        ),
        (true, false) => {
            text!("The survivors can commit: TM has decided so.", "存活的参与者可以提交：TM 已经决定提交。")
        }
        (false, _) => text!(
            "The survivors can abort: TM cannot have decided to commit.",
            "存活的参与者可以中止：TM 不可能已经决定提交。"
        ),
    };
    Ok((recording, facts, headline))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn survivors_are_blocked_only_when_all_of_them_are_prepared() {
        let decided = "prepare RM1, prepare RM2, deliver Prepared RM1 TM, deliver Prepared RM2 TM, commit TM";
        let told = format!("{decided}, deliver Commit TM RM1");
        let cases = [
            ("prepare RM1", "TM", "can abort"),
            ("prepare RM1", "TM, RM2", "blocked"),
            (decided, "TM", "blocked"),
            (&told, "TM", "can commit"),
        ];
        for (steps, crash, expected) in cases {
            let (_, facts, _) = run(&format!("{{participants: 2, steps: [{steps}], crash: [{crash}]}}")).unwrap();
            assert!(facts[expected], "{steps}; {crash}: {facts:?}");
        }
    }
}
