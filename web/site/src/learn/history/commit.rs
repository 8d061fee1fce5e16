//! A run of two-phase commit that may end in crashes, and what the surviving participants can
//! conclude.
//!
//! [`protocol`] produces the run, which is checked against Gray and Lamport's model. The survivors
//! share their states, and any reachable model state consistent with those may be the true one. If
//! the coordinator has committed in some of them and aborted in others, the survivors are blocked.
//! The coordinator is called TM and the participants RM1, RM2 and so on. The claims that a lesson
//! can make about the run are `blocked`, `can commit`, `can abort`, `atomic`, `locks held`, a count
//! such as `8 messages`, a participant's state such as `RM1 committed`, and `safe`, which covers
//! all runs of the model.

mod protocol;

use super::case::ClaimResults;
use anyhow::{Result, anyhow, ensure};
use protocol::{COORDINATOR, CommitRun, DiskRecord};
use serde::Deserialize;
use std::collections::BTreeMap;
use switchyard_api::scenario::from_text;
use switchyard_diagram::{Recording, Text, text};
use switchyard_explore::two_phase_commit::{Decision, State, Step, TwoPhaseCommit};
use switchyard_explore::{Describe, Model};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CommitSpec {
    participants: u8,
    /// The script of the run, in the syntax of [`protocol`].
    steps: String,
    /// Whether to inject a bug: the coordinator commits on the first Yes.
    #[serde(default)]
    #[serde(rename = "hasty")]
    commits_early: bool,
    /// Whether the headline describes all runs of the model instead of this one.
    #[serde(default)]
    explore: bool,
}

/// The last record that each node wrote to disk, starting with the coordinator.
type Disks = Vec<Option<DiskRecord>>;

/// Returns every reachable state with its disk contents. States are opaque, so the contents are
/// derived from the steps that lead to them.
fn reachable(model: &TwoPhaseCommit) -> BTreeMap<State, Disks> {
    let record = |decision| {
        if decision == Decision::Commit { DiskRecord::Commit } else { DiskRecord::Abort }
    };
    let mut seen = BTreeMap::new();
    // The model has one lane for each node.
    let mut pending = vec![(model.start(), vec![None; model.lanes().len()])];
    while let Some((state, disks)) = pending.pop() {
        if seen.insert(state, disks.clone()).is_some() {
            continue;
        }
        let mut steps = Vec::new();
        model.steps(&state, &mut steps);
        for step in &steps {
            let description = model.tell(&state, step);
            let acting_node = description.lane;
            let mut disks = disks.clone();
            disks[acting_node] = match *step {
                Step::Prepare(_) => Some(DiskRecord::Prepared),
                Step::Refuse(_) => Some(DiskRecord::Abort),
                Step::Decide(decision) | Step::Learn(_, decision) => Some(record(decision)),
                Step::Count(_) => None,
            };
            pending.extend(model.next(&state, step).map(|next| (next, disks)));
        }
    }
    seen
}

fn is_atomic(disks: &Disks) -> bool {
    ![DiskRecord::Commit, DiskRecord::Abort]
        .iter()
        .all(|outcome| disks[COORDINATOR + 1..].contains(&Some(*outcome)))
}

/// Runs the [`CommitSpec`] in `text`. Returns the recording, whether each claim holds, and the
/// figure's headline.
pub(super) fn run(text: &str) -> Result<(Recording, ClaimResults, Text)> {
    let CommitSpec { participants, steps, commits_early, explore } =
        from_text(text).map_err(|error| anyhow!("{error}"))?;
    let model = TwoPhaseCommit {
        managers: participants,
        hasty: commits_early,
        ..TwoPhaseCommit::default()
    };
    let CommitRun { nodes, recording, .. } = CommitRun::run(model.lanes(), commits_early, &steps)?;
    let reachable_states = reachable(&model);
    let disks: Disks = nodes.iter().map(|node| node.disk).collect();
    ensure!(
        reachable_states.values().any(|other| *other == disks),
        "the model has no state {disks:?}"
    );

    let matches_survivors = |other: &&Disks| {
        nodes.iter().zip(*other).all(|(node, disk)| node.is_down || node.disk == *disk)
    };
    let [may_have_committed, may_have_aborted] =
        [DiskRecord::Commit, DiskRecord::Abort].map(|decision| {
            reachable_states
                .values()
                .filter(matches_survivors)
                .any(|other| other[COORDINATOR] == Some(decision))
        });
    let states = reachable_states.len();
    let violations = reachable_states.values().filter(|other| !is_atomic(other)).count();
    let messages = recording.messages.len();
    let is_locked = nodes.iter().any(|node| node.lock_span.is_some());
    let verdicts = [
        ("blocked", may_have_committed && may_have_aborted),
        ("can commit", may_have_committed && !may_have_aborted),
        ("can abort", !may_have_committed),
        ("atomic", is_atomic(&disks)),
        ("safe", violations == 0),
        ("locks held", is_locked),
        (&format!("{messages} messages"), true),
    ];
    let mut facts: ClaimResults =
        verdicts.into_iter().map(|(claim, holds)| (claim.to_owned(), holds)).collect();
    for (name, disk) in recording.lanes.iter().zip(&disks).skip(1) {
        let state_names = [
            ("prepared", DiskRecord::Prepared),
            ("committed", DiskRecord::Commit),
            ("aborted", DiskRecord::Abort),
        ];
        facts.extend(
            state_names.map(|(state_name, record)| {
                (format!("{name} {state_name}"), *disk == Some(record))
            }),
        );
    }
    let headline = match (may_have_committed, may_have_aborted) {
        _ if explore && violations == 0 => text!(
            "Safe: in none of the {states} reachable states has one participant committed and another aborted.",
            "安全：{states} 个可达状态中，没有一个是有的参与者提交、有的中止。"
        ),
        _ if explore => text!(
            "Unsafe: in {violations} of the {states} reachable states, one participant has committed and another aborted.",
            "不安全：{states} 个可达状态中，有 {violations} 个是有的参与者提交、有的中止。"
        ),
        _ if !nodes[COORDINATOR].is_down => match disks[COORDINATOR] {
            Some(DiskRecord::Commit) => {
                text!(
                    "The transaction commits, with {messages} messages.",
                    "事务提交，共 {messages} 条消息。"
                )
            }
            Some(_) => text!(
                "The transaction aborts, with {messages} messages.",
                "事务中止，共 {messages} 条消息。"
            ),
            None => text!("TM has not decided yet.", "TM 尚未决定。"),
        },
        (true, true) => text!(
            "Blocked: for all that the survivors know, TM may have decided either way.",
            "阻塞：就存活的参与者所知，TM 的两种决定都有可能。"
        ),
        (true, false) => {
            text!(
                "The survivors can commit: TM has decided so.",
                "存活的参与者可以提交：TM 已经决定提交。"
            )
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

    fn run_script(
        participants: u8,
        hasty: bool,
        steps: &str,
    ) -> Result<(Recording, ClaimResults, Text)> {
        run(&format!("{{participants: {participants}, hasty: {hasty}, steps: '{steps}'}}"))
    }

    #[test]
    fn a_commit_takes_four_messages_for_each_participant_and_holds_locks_until_the_decision_arrives()
     {
        let (recording, facts, _) =
            run_script(3, false, "deliver, deliver, decide, deliver, deliver").unwrap();
        let labels: Vec<_> =
            recording.messages.iter().map(|message| message.label.as_str()).collect();
        assert_eq!(labels, ["Prepare", "Yes", "Commit", "Ack"].map(|label| [label; 3]).concat());
        let decision_arrival = recording.messages[6].arrived.unwrap();
        assert_eq!(
            recording.spans.iter().map(|span| (span.from, span.to)).collect::<Vec<_>>(),
            [(1, decision_arrival); 3]
        );
        assert!(facts["12 messages"]);
        assert!(facts["RM3 committed"]);
        assert!(facts["safe"]);
        assert!(!facts["locks held"]);
    }

    #[test]
    fn survivors_are_blocked_only_when_all_of_them_are_prepared() {
        let cases = [
            ("deliver RM1, crash TM", "can abort"),
            ("deliver RM1, crash TM RM2", "blocked"),
            ("deliver, deliver, decide, crash TM", "blocked"),
            ("deliver, timeout, crash TM", "blocked"),
            ("deliver, deliver, decide, deliver RM1, crash TM", "can commit"),
        ];
        for (steps, expected) in cases {
            let (_, facts, _) = run_script(2, false, steps).unwrap();
            assert!(facts[expected], "{steps}: {facts:?}");
            assert!(facts["locks held"], "{steps}: {facts:?}");
        }
    }

    #[test]
    fn participants_agree_and_release_locks_after_a_restart_at_any_step() {
        let steps = ["deliver", "deliver", "decide", "deliver", "deliver"];
        // The earliest crash step at which the transaction still commits: TM must have logged its
        // decision, and RM2's vote must have arrived.
        for (node, commits_from) in [("TM", 3), ("RM2", 2)] {
            for crash_step in 0..=steps.len() {
                let before = steps[..crash_step].join(",");
                let after = "deliver, deliver, decide, timeout, deliver, deliver";
                let (_, facts, _) = run_script(
                    2,
                    false,
                    &format!("{before}, crash {node}, restart {node}, {after}"),
                )
                .unwrap();
                let outcome = if crash_step >= commits_from { "committed" } else { "aborted" };
                let all_agree =
                    facts[&format!("RM1 {outcome}")] && facts[&format!("RM2 {outcome}")];
                assert!(all_agree, "{node} at {crash_step}: {facts:?}");
                assert!(!facts["locks held"], "{node} at {crash_step}: {facts:?}");
            }
        }
    }

    #[test]
    fn a_commit_on_the_first_yes_breaks_atomicity() {
        for commits_early in [false, true] {
            let (_, facts, _) =
                run_script(2, commits_early, "fail RM2, deliver, deliver RM1, decide, deliver")
                    .unwrap();
            assert_eq!([facts["atomic"], facts["safe"]], [!commits_early; 2]);
        }
    }

    #[test]
    fn a_step_that_cannot_be_taken_is_an_error() {
        for steps in
            ["commit", "crash RM3", "crash TM, decide", "restart RM1", "crash TM, crash TM"]
        {
            assert!(run_script(2, false, steps).is_err(), "{steps}");
        }
    }
}
