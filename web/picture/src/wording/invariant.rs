//! Safety properties as text: the name of each, and the description of a violation.

use super::vocabulary::Vocabulary;
use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard::trace::{Invariant, Violation};
use switchyard::view::ControlView;

/// What a promise is called.
pub fn invariant_text(invariant: Invariant) -> Text {
    match invariant {
        Invariant::ElectionSafety => Text::PromiseElection,
        Invariant::LeaderAppendOnly => Text::PromiseAppendOnly,
        Invariant::LogMatching => Text::PromiseMatching,
        Invariant::LeaderCompleteness => Text::PromiseCompleteness,
        Invariant::StateMachineSafety => Text::PromiseStateMachine,
        Invariant::ExactlyOnce => Text::PromiseOnce,
        Invariant::Fencing => Text::PromiseFencing,
        Invariant::PeriodOrder => Text::PromisePeriods,
        Invariant::OneLease => Text::PromiseLease,
    }
}

/// What happened that breaks a promise.
pub fn describe_violation(frame: &Frame, lang: Lang, violation: &Violation) -> String {
    let text = match violation.invariant {
        Invariant::ElectionSafety => Text::BreachElection,
        Invariant::LeaderAppendOnly => Text::BreachAppendOnly,
        Invariant::LogMatching => Text::BreachMatching,
        Invariant::LeaderCompleteness => Text::BreachCompleteness,
        Invariant::StateMachineSafety => Text::BreachStateMachine,
        Invariant::ExactlyOnce => Text::BreachOnce,
        Invariant::Fencing => Text::BreachFencing,
        Invariant::PeriodOrder => Text::BreachPeriods,
        Invariant::OneLease => Text::BreachLease,
    };
    let name = frame.replica_name(violation.replica);
    let words = Vocabulary::of(&frame.view, lang);
    words.fill(text, &[&name, &words.term_label(violation.term), &violation.index.to_string()])
}

/// What the protocol relies on and did not get: disks that keep what they called durable, and return it.
pub fn broken_assumptions(frame: &Frame, lang: Lang) -> Vec<String> {
    let forgot = frame.view.control.iter().filter(|node| node.disk_forgot > 0);
    let say = |node: &ControlView| lang.fill(Text::BreachByDisk, &[&node.name, &node.disk_forgot.to_string()]);
    let mut excuses: Vec<_> = forgot.map(say).collect();
    for node in &frame.view.control {
        if node.disk_misread > 0 {
            excuses.push(lang.fill(Text::BreachByMisread, &[&node.name]));
        }
        if node.disk_truncated > 0 {
            excuses.push(lang.fill(Text::BreachByTruncation, &[&node.name]));
        }
    }
    excuses
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use crate::wording;
    use switchyard::builtin;
    use switchyard::clock::Duration;

    #[test]
    fn the_page_names_a_property_as_the_command_line_does() {
        use Invariant::*;
        let of_raft = [ElectionSafety, LeaderAppendOnly, LogMatching, LeaderCompleteness, StateMachineSafety];
        for invariant in of_raft.into_iter().chain([ExactlyOnce, Fencing, PeriodOrder, OneLease]) {
            assert_eq!(Lang::En.translate(invariant_text(invariant)), switchyard::export::invariant_name(invariant));
        }
    }

    #[test]
    fn time_stops_at_a_breach_and_the_page_says_what_broke_and_why_it_could() {
        let scenario = builtin::scenario("lying-disk").expect("it is in the table");
        let mut player = Player::new(scenario).expect("it is sound");
        while player.playing() {
            player.advance(Duration::from_millis(20), || false);
        }
        let frame = player.frame();
        let violation = frame.view.broken.expect("it stopped for that");
        assert_eq!(violation.invariant, Invariant::LeaderCompleteness);
        let said = describe_violation(&frame, Lang::En, &violation);
        let name = frame.replica_name(violation.replica);
        assert!(said.starts_with(&format!("{name} is elected in term 2 without entry ")), "{said}");
        let excuses = broken_assumptions(&frame, Lang::En);
        assert!(excuses.len() == 1, "{excuses:?}");
        assert!(excuses[0].starts_with("The disk of n2 had lost 64 writes"), "{excuses:?}");
        let session = frame.session();
        let event = session.trace().get(frame.view.broken_at.expect("an event tells of it")).expect("it is kept");
        let told = wording::sentence(&frame, Lang::En, event);
        assert_eq!(told, format!("safety violated: leader completeness ({said})"));
    }
}
