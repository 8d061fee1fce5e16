//! Adapts the page's sentences to the terminology of the running consensus protocol.
//!
//! The string catalogue uses Raft's "term" and its four roles. A protocol with
//! [`Details`] has its own word for a leadership period (such as
//! "ballot" or "epoch"), its own role names and its own sentences for decisions.

use crate::frame::Frame;
use crate::text::{Lang, Text, fill_template, reason_template, translate_protocol_phrase};
use std::borrow::Cow;
use switchyard_api::consensus::{
    self, AnyNote, Datum, Details, Numbering, Profile, Reason as _, ReplicaView, Role, Term,
};
use switchyard_api::ids::ReplicaId;
use switchyard_api::view::{ControlView, ProtocolView, View};

/// The terminology of one protocol in one language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Vocabulary {
    /// The language.
    pub lang: Lang,
    /// The protocol's encoding of its ballots or epochs as a `Term`.
    numbering: Numbering,
    /// The protocol's English word for a leadership period, or `None` to keep "term".
    term_word: Option<&'static str>,
    /// The protocol's names for a leader and a follower, if it has its own.
    role_names: Option<[&'static str; 2]>,
    /// The protocol's words for a log index and for the commit index, if it has its own.
    log_words: Option<[&'static str; 2]>,
}

/// Returns the descriptive profile of the run's consensus protocol.
pub fn protocol_profile(view: &View) -> Option<&'static Profile> {
    consensus::profile(view.protocol?.key)
}

/// Returns the ordinal number of `term`, which determines its colour.
pub fn term_ordinal(view: &View, term: Term) -> u64 {
    view.protocol.map_or(term.0, |protocol| protocol.numbering.ordinal(term))
}

impl Vocabulary {
    /// Returns the vocabulary of the run's protocol in `lang`.
    pub fn from_view(view: &View, lang: Lang) -> Self {
        let has_own_terminology = view.control.first().is_some_and(|node| node.details.is_some());
        Self::new(view.protocol, has_own_terminology, lang)
    }

    /// Returns the vocabulary of `protocol` in `lang`. A protocol has its own terminology if its
    /// replicas have [`Details`].
    pub fn new(protocol: Option<ProtocolView>, has_own_terminology: bool, lang: Lang) -> Self {
        // `rosetta` is the protocol's column in a comparison table. It begins with the words for a
        // term, a leader and a follower.
        let terminology = match protocol.and_then(|protocol| consensus::profile(protocol.key)) {
            Some(profile) if has_own_terminology => Some(&profile.rosetta),
            _ => None,
        };
        let period = terminology.map(|&[term_word, ..]| term_word);
        let roles = terminology.map(|&[_, leader, follower, ..]| [leader, follower]);
        Self {
            lang,
            numbering: protocol.map(|protocol| protocol.numbering).unwrap_or_default(),
            term_word: period,
            role_names: roles,
            log_words: terminology.map(|&[_, _, _, index, _, _, _, _, commit, ..]| [index, commit]),
        }
    }

    /// Formats `term` in the protocol's notation.
    pub fn term_label(self, term: Term) -> String {
        self.numbering.label(term)
    }

    /// Returns the ordinal number of `term`, which determines its colour.
    pub fn term_ordinal(self, term: Term) -> u64 {
        self.numbering.ordinal(term)
    }

    /// Translates `text` like [`Lang::translate`], using the protocol's word for "term".
    pub fn translate(self, text: Text) -> String {
        self.fill(text, &[])
    }

    /// Fills a template like [`Lang::translate_with`], using the protocol's word for "term". The
    /// `values` are not reworded.
    pub fn fill(self, text: Text, values: &[&str]) -> String {
        fill_template(&self.substitute_term_word(self.lang.translate(text)), values)
    }

    /// Replaces "term" in `text` with the protocol's word for it.
    pub fn substitute_term_word(self, text: &'static str) -> Cow<'static, str> {
        self.term_word.map_or(text.into(), |period| {
            replace_term(text, translate_protocol_phrase(self.lang, period)).into()
        })
    }

    /// Returns the word for a position in the log.
    pub fn index_word(self) -> &'static str {
        match self.log_words {
            // A zxid counts from the start of its epoch, so it is not a position in the whole log.
            None | Some(["zxid", _]) => self.lang.translate(Text::LogsIndex),
            Some([index, _]) => translate_protocol_phrase(self.lang, index),
        }
    }

    /// Returns the label for a commit `index`, such as "commit index 7" or "chosen up to 7".
    pub fn commit_label(self, index: u64) -> String {
        match self.log_words {
            Some([_, commit]) => {
                format!("{} {index}", translate_protocol_phrase(self.lang, commit))
            }
            None => self.lang.translate_with(Text::LogsCommit, &[&index.to_string()]),
        }
    }

    /// Returns the name of `role` for a legend.
    pub fn role_name(self, role: Role) -> &'static str {
        match (self.role_names, role) {
            (Some([leader, _]), Role::Leader) => translate_protocol_phrase(self.lang, leader),
            (Some([_, follower]), Role::Follower) => translate_protocol_phrase(self.lang, follower),
            (Some(_), _) => self.lang.translate(Text::TakingOver),
            (None, role) => self.lang.translate(role_text(role, false)),
        }
    }

    /// Returns the label for the current role or phase (`details.part`) of the control-plane
    /// replica `node`.
    pub fn role_label(self, node: &ControlView) -> &'static str {
        self.replica_role_label(&node.replica, node.details.as_ref(), node.stale)
    }

    /// Returns the label for the role or phase of `replica`, which may be a `stale` leader.
    pub fn replica_role_label(
        self,
        replica: &ReplicaView,
        details: Option<&Details>,
        stale: bool,
    ) -> &'static str {
        match details {
            Some(details) if stale && details.part == "primary" => {
                self.lang.translate(Text::StalePrimary)
            }
            _ if stale => self.lang.translate(Text::StaleLeader),
            Some(details) => translate_protocol_phrase(self.lang, details.part),
            None => self.lang.translate(role_text(
                replica.role,
                replica.membership.learners.contains(replica.id),
            )),
        }
    }
}

fn replace_term(template: &str, period: &str) -> String {
    let mut capitalised = period.to_owned();
    capitalised.get_mut(..1).map(str::make_ascii_uppercase);
    template.replace("term", period).replace("Term", &capitalised).replace("任期", period)
}

/// Formats the value of a protocol field.
pub fn format_datum(frame: &Frame, lang: Lang, datum: &Datum) -> String {
    match datum {
        Datum::Text(text) => text.clone(),
        Datum::Replicas(set) if set.is_empty() => lang.translate(Text::NoneValue).to_owned(),
        Datum::Replicas(set) => {
            lang.join_with_and(&set.iter().map(|id| frame.replica_name(id)).collect::<Vec<_>>())
        }
    }
}

/// Describes a `decision` that the control node `node` recorded, and its reason, without a full
/// stop.
pub fn describe_protocol_decision(
    frame: &Frame,
    lang: Lang,
    node: ReplicaId,
    decision: &AnyNote,
) -> String {
    let template = frame
        .view
        .protocol
        .and_then(|protocol| reason_template(lang, protocol.key, decision.key()));
    let fields = decision.fields().into_iter().chain([("node", node.into())]);
    fields.fold(template.unwrap_or_default().to_owned(), |sentence, (name, value)| {
        sentence.replace(&format!("{{{name}}}"), &format_datum(frame, lang, &value))
    })
}

/// Returns the "What if ...?" question that describes the run's mistake (a protocol rule that it
/// deliberately breaks), if any.
pub fn injected_bug_description(view: &View, lang: Lang) -> Option<&'static str> {
    question_for_rule(view, lang, view.protocol?.mistake?)
}

fn question_for_rule(view: &View, lang: Lang, key: &str) -> Option<&'static str> {
    Some(translate_protocol_phrase(
        lang,
        protocol_profile(view)?.mistakes.iter().find(|mistake| mistake.key == key)?.question,
    ))
}

/// Returns the label for a Raft role.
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
    use switchyard_api::clock::Time;
    use switchyard_api::consensus::Consensus;
    use switchyard_api::policy::Family as _;
    use switchyard_api::scenario::Scenario;

    #[test]
    fn events_are_described_in_the_terminology_of_their_protocol() {
        let profiles = Consensus::TABLE.iter().filter_map(|entry| consensus::profile(entry.key));
        for mistake in profiles
            .filter(|profile| profile.rosetta[0] != "term")
            .flat_map(|profile| profile.mistakes)
        {
            let mut player =
                Player::new(Scenario::parse(mistake.example).expect("the scenario parses"))
                    .expect("the scenario is valid");
            player.seek(Time::NEVER);
            let frame = player.frame();

            let next_event_seq = frame.view.next;
            for lang in [Lang::En, Lang::Zh] {
                assert!(injected_bug_description(&frame.view, lang).is_some());
                for description in
                    frame.trace().until(next_event_seq).map(|event| sentence(&frame, lang, event))
                {
                    let is_malformed = description.is_empty()
                        || ["{", "term", "任期"].iter().any(|word| description.contains(word));
                    assert!(!is_malformed, "{}: {description}", mistake.key);
                }
            }

            let vocabulary = Vocabulary::from_view(&frame.view, Lang::Zh);
            assert!(
                frame.view.control.iter().all(|node| !vocabulary.role_label(node).is_ascii()),
                "{}",
                mistake.key
            );
        }
    }
}
