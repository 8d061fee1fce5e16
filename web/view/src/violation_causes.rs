//! Selects the few events that explain a safety violation: those that broke the protocol's
//! assumptions, and those that turned this into damage.
//!
//! The causal chain of a violation follows messages, so it misses causes such as a disk that
//! falsely confirms writes or a fast clock. The explanation therefore uses the last event of each
//! relevant kind.

use switchyard_api::consensus::raft::Why;
use switchyard_api::consensus::{DecisionKind, Role};
use switchyard_api::ids::Seq;
use switchyard_api::trace::{DiskEvent, EventKind, Trace};

/// The maximum number of steps in an explanation, including the violation itself.
const STEPS_MAX: usize = 6;

/// Returns the events that explain the violation at `violation_seq`, in chronological order and
/// ending with the violation. Returns `None` if that event is not a violation.
pub fn explain_violation(trace: &Trace, violation_seq: Seq) -> Option<Vec<Seq>> {
    let EventKind::Broken { violation } = trace.get(violation_seq)?.kind else { return None };

    let commits = |kind: &EventKind| {
        let EventKind::Consensus { note: raft_decision } = kind else { return false };
        matches!(**raft_decision, Why::CommitAdvanced { from, to, .. } if from < violation.index && violation.index <= to)
    };
    // The most informative kinds come first, because the list is truncated.
    let predicates: [&dyn Fn(&EventKind) -> bool; 9] = [
        &|kind| {
            matches!(
                kind,
                EventKind::DiskLies { writes: 1.. }
                    | EventKind::Disk(DiskEvent::EntryCorrupted { .. })
            )
        },
        &|kind| matches!(kind, EventKind::ClockChanged { .. }),
        &|kind| {
            matches!(
                kind,
                EventKind::Disk(DiskEvent::LogTruncated { .. } | DiskEvent::EntryMisread { .. })
            )
        },
        &commits,
        // An event's milestone is its meaning independent of the consensus protocol.
        &|kind| matches!(kind.milestone(), Some(DecisionKind::Became(Role::Leader, _))),
        &|kind| matches!(kind, EventKind::ReplicaCrashed { .. }),
        &|kind| matches!(kind, EventKind::NetworkCut { .. }),
        &|kind| matches!(kind, EventKind::ReplicaPaused),
        // A crash lost writes that the disk had confirmed.
        &|kind| matches!(kind, EventKind::DiskForgot { .. }),
    ];

    let find_last = |predicate: &&dyn Fn(&EventKind) -> bool| {
        trace.until(violation_seq).rev().find(|event| predicate(&event.kind)).map(|it| it.seq)
    };
    let mut steps: Vec<_> = predicates
        .iter()
        .filter_map(find_last)
        .take(STEPS_MAX - 1)
        .chain([violation_seq])
        .collect();
    switchyard_api::order::sort_by_key(&mut steps, |seq| (seq.0, 0));
    Some(steps)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use crate::text::Lang;
    use crate::wording;
    use switchyard_api::builtin;
    use switchyard_api::clock::Time;
    use switchyard_api::scenario::Scenario;

    fn final_frame(scenario: Scenario) -> crate::frame::Frame {
        let mut player = Player::new(scenario).unwrap();
        player.seek(Time::NEVER);
        player.frame()
    }

    #[test]
    fn lying_disk_is_explained_by_false_write_commit_crash_and_election() {
        let frame = final_frame(builtin::scenario("lying-disk").unwrap());
        let trace = frame.trace();
        // `broken_at` is the event of the run's safety violation.
        let steps = explain_violation(&trace, frame.view.broken_at.unwrap()).unwrap();
        let sentences =
            steps.iter().map(|seq| wording::sentence(&frame, Lang::En, trace.get(*seq).unwrap()));
        let prefixes = [
            "the disk of n2 reports",
            "n1 commits up to index 175",
            "n2 crashes",
            "the network",
            "n2 is elected",
            "safety",
        ];
        assert_eq!(steps.len(), prefixes.len());
        for (sentence, start) in sentences.zip(prefixes) {
            assert!(sentence.starts_with(start), "{sentence}");
        }
        assert_eq!(explain_violation(&trace, steps[0]), None);
    }

    #[test]
    fn every_violation_names_a_fault_without_which_it_does_not_happen() {
        let mut explained = Vec::new();
        let builtins =
            builtin::SCENARIOS.iter().map(|(key, _)| (*key, builtin::scenario(key).unwrap()));
        let unchecked = builtin::scenario("corrupt-disk")
            .unwrap()
            .with(&[("disks.checksums", "none")])
            .unwrap();
        for (key, scenario) in
            builtins.chain([("corrupt-disk", unchecked)]).filter(|(_, it)| it.control.is_some())
        {
            let frame = final_frame(scenario.clone());
            let (Some(violation), trace) = (frame.view.broken_at, frame.trace()) else { continue };
            let steps = explain_violation(&trace, violation).unwrap();
            let is_named = |at: Time| steps.iter().any(|seq| trace.get(*seq).unwrap().at == at);
            let is_needed = |index: usize| {
                let mut reduced = scenario.clone();
                // `broken` is the run's first safety violation, if any.
                is_named(reduced.script.remove(index).at)
                    && final_frame(reduced).view.violation.is_none()
            };
            assert!((0..scenario.script.len()).any(is_needed), "{key}");
            explained.push(key);
        }
        assert_eq!(explained, ["lying-disk", "corrupt-disk"]);
    }
}
