//! The page's sentences in the words of the protocol that runs.
//!
//! The catalogue says "term" and names four roles. A protocol with [`Details`](switchyard::consensus::Details) has its own
//! word for a period, its own names for roles and its own sentences for reasons.

use crate::frame::Frame;
use crate::text::{Lang, Text, fill_template, phrase, reason_sentence};
use std::borrow::Cow;
use switchyard::consensus::{self, AnyNote, Datum, Numbering, Profile, Reason as _, Role, Term};
use switchyard::ids::ReplicaId;
use switchyard::view::{ControlView, View};

/// The words of one protocol in one language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Vocabulary {
    /// The language.
    pub lang: Lang,
    numbering: Numbering,
    /// Its word for a period in English, unless that is "term".
    period: Option<&'static str>,
    /// Its words for a leader and a follower, if it has its own.
    roles: Option<[&'static str; 2]>,
}

/// What the protocol of a run tells readers.
pub fn profile(view: &View) -> Option<&'static Profile> {
    consensus::profile(view.protocol?.key)
}

/// The number that gives a period its colour.
pub fn ordinal(view: &View, term: Term) -> u64 {
    view.protocol.map_or(term.0, |protocol| protocol.numbering.ordinal(term))
}

impl Vocabulary {
    /// The words of a run's protocol.
    pub fn of(view: &View, lang: Lang) -> Self {
        let has_own = view.control.first().is_some_and(|node| node.details.is_some());
        let own = profile(view).filter(|_| has_own).map(|profile| &profile.rosetta);
        let period = own.map(|words| words[0]);
        let roles = own.map(|words| [words[1], words[2]]);
        Self { lang, numbering: view.protocol.map(|protocol| protocol.numbering).unwrap_or_default(), period, roles }
    }

    /// A period as the protocol writes it.
    pub fn term_label(self, term: Term) -> String {
        self.numbering.label(term)
    }

    /// The number that gives a period its colour.
    pub fn ordinal(self, term: Term) -> u64 {
        self.numbering.ordinal(term)
    }

    /// As [`Lang::translate`].
    pub fn translate(self, text: Text) -> String {
        self.fill(text, &[])
    }

    /// As [`Lang::fill`]. The values are left as they are.
    pub fn fill(self, text: Text, values: &[&str]) -> String {
        fill_template(&self.reword(self.lang.translate(text)), values)
    }

    /// A text of the page with the protocol's word for a period.
    pub fn reword(self, text: &'static str) -> Cow<'static, str> {
        self.period.map_or(text.into(), |period| replace_term(text, phrase(self.lang, period)).into())
    }

    /// What a role is called in a legend.
    pub fn role_name(self, role: Role) -> &'static str {
        match (self.roles, role) {
            (Some([leader, _]), Role::Leader) => phrase(self.lang, leader),
            (Some([_, follower]), Role::Follower) => phrase(self.lang, follower),
            (Some(_), _) => self.lang.translate(Text::TakingOver),
            (None, role) => self.lang.translate(role_text(role, false)),
        }
    }

    /// What a node is, or which phase it is in.
    pub fn role_label(self, node: &ControlView) -> &'static str {
        match &node.details {
            _ if node.stale => self.lang.translate(Text::StaleLeader),
            Some(details) => phrase(self.lang, details.part),
            None => {
                self.lang.translate(role_text(node.replica.role, node.replica.membership.learners.contains(node.id)))
            }
        }
    }
}

fn replace_term(template: &str, period: &str) -> String {
    let mut capital = period.to_owned();
    capital.get_mut(..1).map(str::make_ascii_uppercase);
    template.replace("term", period).replace("Term", &capital).replace("任期", period)
}

/// The value of a field.
pub fn format_datum(frame: &Frame, lang: Lang, datum: &Datum) -> String {
    match datum {
        Datum::Text(text) => text.clone(),
        Datum::Replicas(set) if set.is_empty() => lang.translate(Text::NobodyYet).to_owned(),
        Datum::Replicas(set) => lang.list(&set.iter().map(|id| frame.replica_name(id)).collect::<Vec<_>>()),
    }
}

/// What a control node decided, and why, without the full stop.
pub fn reason(frame: &Frame, lang: Lang, at: ReplicaId, note: &AnyNote) -> String {
    let template = frame.view.protocol.and_then(|protocol| reason_sentence(lang, protocol.key, note.key()));
    let fields = note.fields().into_iter().chain([("node", at.into())]);
    fields.fold(template.unwrap_or_default().to_owned(), |sentence, (name, value)| {
        sentence.replace(&format!("{{{name}}}"), &format_datum(frame, lang, &value))
    })
}

/// The rule that a run breaks on purpose, as a question.
pub fn mistake_question(view: &View, lang: Lang) -> Option<&'static str> {
    question(view, lang, view.protocol?.mistake?)
}

fn question(view: &View, lang: Lang, key: &str) -> Option<&'static str> {
    Some(phrase(lang, profile(view)?.mistakes.iter().find(|rule| rule.key == key)?.question))
}

/// What a role is called.
pub fn role_text(role: Role, learner: bool) -> Text {
    match role {
        Role::Follower if learner => Text::Learner,
        Role::Follower => Text::Follower,
        Role::PreCandidate => Text::PreCandidate,
        Role::Candidate => Text::Candidate,
        Role::Leader => Text::Leader,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use crate::wording::sentence;
    use switchyard::clock::Time;
    use switchyard::consensus::Consensus;
    use switchyard::policy::Family as _;
    use switchyard::scenario::Scenario;

    #[test]
    fn every_event_of_a_protocol_is_told_in_its_own_words() {
        let profiles = Consensus::TABLE.iter().filter_map(|entry| consensus::profile(entry.key));
        for rule in profiles.filter(|profile| profile.rosetta[0] != "term").flat_map(|profile| profile.mistakes) {
            let mut player = Player::new(Scenario::parse(rule.example).expect("it reads")).expect("it is sound");
            player.seek(Time::NEVER);
            let frame = player.frame();
            for lang in [Lang::En, Lang::Zh] {
                assert!(mistake_question(&frame.view, lang).is_some());
                for said in frame.trace().until(frame.view.next).map(|event| sentence(&frame, lang, event)) {
                    let is_wrong = said.is_empty() || ["{", "term", "任期"].iter().any(|word| said.contains(word));
                    assert!(!is_wrong, "{}: {said}", rule.key);
                }
            }
            let words = Vocabulary::of(&frame.view, Lang::Zh);
            assert!(frame.view.control.iter().all(|node| !words.role_label(node).is_ascii()), "{}", rule.key);
        }
    }
}
