//! The few events that lead to a safety violation: what broke the protocol's assumptions, and what turned that into harm.
//!
//! The causal chain of a violation follows messages, and a lie of a disk or a fast clock is none. So the story is told by the
//! last event of each kind that matters.

use switchyard::consensus::raft::Why;
use switchyard::consensus::{Milestone, Role};
use switchyard::ids::Seq;
use switchyard::trace::{DiskEvent, EventKind, Trace};

/// The most steps, with the violation itself.
const STEPS_MAX: usize = 6;

/// The steps in the order of their times, the last of which is the event `of`; `None` when that is no violation.
pub fn of_violation(trace: &Trace, of: Seq) -> Option<Vec<Seq>> {
    let EventKind::Broken { violation } = trace.get(of)?.kind else { return None };
    let commits = |kind: &EventKind| {
        let EventKind::Consensus { note } = kind else { return false };
        matches!(**note, Why::CommitAdvanced { from, to, .. } if from < violation.index && violation.index <= to)
    };
    // The most telling first, since not all may have room.
    let kinds: [&dyn Fn(&EventKind) -> bool; 9] = [
        &|kind| matches!(kind, EventKind::DiskLies { writes: 1.. } | EventKind::Disk(DiskEvent::EntryCorrupted { .. })),
        &|kind| matches!(kind, EventKind::ClockChanged { .. }),
        &|kind| matches!(kind, EventKind::Disk(DiskEvent::LogTruncated { .. } | DiskEvent::EntryMisread { .. })),
        &commits,
        &|kind| matches!(kind.milestone(), Some(Milestone::Became(Role::Leader, _))),
        &|kind| matches!(kind, EventKind::ReplicaCrashed { .. }),
        &|kind| matches!(kind, EventKind::NetworkCut { .. }),
        &|kind| matches!(kind, EventKind::ReplicaPaused),
        &|kind| matches!(kind, EventKind::DiskForgot { .. }),
    ];
    let last = |is: &&dyn Fn(&EventKind) -> bool| trace.until(of).rev().find(|event| is(&event.kind)).map(|it| it.seq);
    let mut steps: Vec<_> = kinds.iter().filter_map(last).take(STEPS_MAX - 1).chain([of]).collect();
    switchyard::order::sort_by_key(&mut steps, |seq| (seq.0, 0));
    Some(steps)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use crate::text::Lang;
    use crate::wording;
    use switchyard::builtin;
    use switchyard::clock::Time;
    use switchyard::scenario::Scenario;

    fn ended(scenario: Scenario) -> crate::frame::Frame {
        let mut player = Player::new(scenario).unwrap();
        player.seek(Time::NEVER);
        player.frame()
    }

    #[test]
    fn a_lying_disk_is_told_as_lie_commit_crash_and_election() {
        let frame = ended(builtin::scenario("lying-disk").unwrap());
        let trace = frame.trace();
        let steps = of_violation(&trace, frame.view.broken_at.unwrap()).unwrap();
        let told = steps.iter().map(|seq| wording::sentence(&frame, Lang::En, trace.get(*seq).unwrap()));
        let starts = [
            "the disk of n2 reports",
            "n1 commits up to index 175",
            "n2 crashes",
            "the network",
            "n2 is elected",
            "safety",
        ];
        assert_eq!(steps.len(), starts.len());
        told.zip(starts).for_each(|(sentence, start)| assert!(sentence.starts_with(start), "{sentence}"));
        assert_eq!(of_violation(&trace, steps[0]), None);
    }

    #[test]
    fn every_violation_names_a_fault_without_which_it_does_not_happen() {
        let mut told = Vec::new();
        let own = builtin::SCENARIOS.iter().map(|(key, _)| (*key, builtin::scenario(key).unwrap()));
        let unchecked = builtin::scenario("corrupt-disk").unwrap().with(&[("disks.checksums", "none")]).unwrap();
        for (key, scenario) in own.chain([("corrupt-disk", unchecked)]).filter(|(_, it)| it.control.is_some()) {
            let frame = ended(scenario.clone());
            let (Some(violation), trace) = (frame.view.broken_at, frame.trace()) else { continue };
            let steps = of_violation(&trace, violation).unwrap();
            let is_named = |at: Time| steps.iter().any(|seq| trace.get(*seq).unwrap().at == at);
            let is_needed = |index: usize| {
                let mut without = scenario.clone();
                is_named(without.script.remove(index).at) && ended(without).view.broken.is_none()
            };
            assert!((0..scenario.script.len()).any(is_needed), "{key}");
            told.push(key);
        }
        assert_eq!(told, ["lying-disk", "corrupt-disk"]);
    }
}
