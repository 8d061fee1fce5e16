//! Safety properties as text: the name of each, and the description of a violation.

use super::vocabulary::Vocabulary;
use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard_api::trace::{Invariant, Violation};
use switchyard_api::view::ControlView;

/// Returns the name of a safety property.
pub fn invariant_text(invariant: Invariant) -> Text {
    match invariant {
        Invariant::ElectionSafety => Text::InvariantElection,
        Invariant::LeaderAppendOnly => Text::InvariantAppendOnly,
        Invariant::LogMatching => Text::InvariantMatching,
        Invariant::LeaderCompleteness => Text::InvariantCompleteness,
        Invariant::StateMachineSafety => Text::InvariantStateMachine,
        Invariant::ExactlyOnce => Text::InvariantExactlyOnce,
        Invariant::Fencing => Text::InvariantFencing,
        Invariant::PeriodOrder => Text::InvariantTermOrder,
        Invariant::OneLease => Text::InvariantLease,
    }
}

/// Describes how a safety property was violated.
pub fn describe_violation(frame: &Frame, lang: Lang, violation: &Violation) -> String {
    let text = match violation.invariant {
        Invariant::ElectionSafety => Text::ViolationElection,
        Invariant::LeaderAppendOnly => Text::ViolationAppendOnly,
        Invariant::LogMatching => Text::ViolationMatching,
        Invariant::LeaderCompleteness => Text::ViolationCompleteness,
        Invariant::StateMachineSafety => Text::ViolationStateMachine,
        Invariant::ExactlyOnce => Text::ViolationExactlyOnce,
        Invariant::Fencing => Text::ViolationFencing,
        Invariant::PeriodOrder => Text::ViolationTermOrder,
        Invariant::OneLease => Text::ViolationLease,
    };
    let name = frame.replica_name(violation.replica);
    // The protocol's own words, such as "ballot" for "term".
    let vocabulary = Vocabulary::from_view(&frame.view, lang);
    vocabulary
        .fill(text, &[&name, &vocabulary.term_label(violation.term), &violation.index.to_string()])
}

/// Returns a sentence for each way in which a disk broke the protocol's assumption that durable
/// writes are kept and read back intact.
pub fn describe_disk_faults(frame: &Frame, lang: Lang) -> Vec<String> {
    let nodes_with_lost_writes = frame.view.control.iter().filter(|node| node.disk_forgot > 0);
    let describe = |node: &ControlView| {
        lang.translate_with(Text::ViolationByDisk, &[&node.name, &node.disk_forgot.to_string()])
    };
    let mut explanations: Vec<_> = nodes_with_lost_writes.map(describe).collect();
    for node in &frame.view.control {
        if node.disk_misread > 0 {
            explanations.push(lang.translate_with(Text::ViolationByMisread, &[&node.name]));
        }
        if node.disk_truncated > 0 {
            explanations.push(lang.translate_with(Text::ViolationByTruncation, &[&node.name]));
        }
    }
    explanations
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use crate::wording;
    use switchyard_api::builtin;
    use switchyard_api::clock::Duration;

    #[test]
    fn the_page_names_a_property_as_the_command_line_does() {
        use Invariant::*;
        let raft_invariants =
            [ElectionSafety, LeaderAppendOnly, LogMatching, LeaderCompleteness, StateMachineSafety];
        for invariant in
            raft_invariants.into_iter().chain([ExactlyOnce, Fencing, PeriodOrder, OneLease])
        {
            assert_eq!(
                Lang::En.translate(invariant_text(invariant)),
                switchyard_api::internal::invariant_name(invariant)
            );
        }
    }

    #[test]
    fn playback_stops_at_a_violation_and_reports_it_with_its_cause() {
        let scenario = builtin::scenario("lying-disk").expect("the scenario is built in");
        let mut player = Player::new(scenario).expect("the scenario is valid");
        while player.is_playing() {
            player.advance(Duration::from_millis(20), || false);
        }
        let frame = player.frame();
        let violation = frame.view.violation.expect("the run stopped at a violation");
        assert_eq!(violation.invariant, Invariant::LeaderCompleteness);
        let description = describe_violation(&frame, Lang::En, &violation);
        let name = frame.replica_name(violation.replica);
        assert!(
            description.starts_with(&format!("{name} is elected in term 2 without entry ")),
            "{description}"
        );
        let explanations = describe_disk_faults(&frame, Lang::En);
        assert!(explanations.len() == 1, "{explanations:?}");
        assert!(
            explanations[0].starts_with("The disk of n2 had lost 64 writes"),
            "{explanations:?}"
        );
        let session = frame.session();
        let event = session
            .trace()
            .get(frame.view.broken_at.expect("the violation has an event"))
            .expect("the trace retains the event");
        let sentence = wording::sentence(&frame, Lang::En, event);
        assert_eq!(sentence, format!("safety violated: leader completeness ({description})"));
    }
}
