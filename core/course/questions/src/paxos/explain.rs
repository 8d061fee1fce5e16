//! The sentences that explain each step of a run.

use super::protocol::{Choice, Reply};
use super::replay::{Objection, Outcome, Replay, Tally};
use super::run::{Fault, Message, Run, ballot_of, rank};
use crate::markup::Lang;
use switchyard_consensus::{Ballot, ReplicaSet};
use switchyard_text::translate;

/// Explains the step that `replay` has just played.
pub struct Explainer<'a> {
    pub replay: &'a Replay<'a>,
    pub lang: Lang,
}

/// Returns a value for the middle of a sentence, where a bare number would look like a ballot.
pub fn value_phrase(value: &str, lang: Lang) -> String {
    labelled(value, lang.pick("the value", "值"))
}

/// Returns a value for the start of a sentence.
pub fn value_subject(value: &str, lang: Lang) -> String {
    labelled(value, lang.pick("The value", "值"))
}

fn labelled(value: &str, label: &str) -> String {
    if value.contains(char::is_alphabetic) { value.to_owned() } else { format!("{label} {value}") }
}

impl Explainer<'_> {
    /// Returns what the acceptors did with a message, and what follows from it.
    pub fn message(&self, message: &Message, outcome: &Outcome) -> String {
        let mut sentences = Vec::new();
        let is_presumed = !outcome.presumed.is_empty();
        if is_presumed {
            let (names, number) = (self.list(outcome.presumed), self.run().number(message.ballot));
            sentences.push(translate!(
                self.lang,
                "This step is possible only with a promise for ballot {number} that {names} gave before the start.",
                "只有算上 {names} 在初始状态之前对提案 {number} 作出的承诺，这一步才可能发生。"
            ));
        }
        // If the promises are part of the starting states, no earlier step has explained the value.
        if outcome.objection.is_none() && (is_presumed || !self.run().is_prepared(message.ballot)) {
            sentences.push(self.choices(message.ballot, &outcome.choices));
        }
        if let (Some(tally), None) = (&outcome.tally, &outcome.objection)
            && message.value.is_none()
        {
            sentences.push(self.assumption(tally, &outcome.choices));
        }
        sentences.extend(self.mishaps(message, outcome));
        sentences.push(match &outcome.tally {
            Some(tally) => self.tally(tally, outcome.is_chosen),
            None => self.promises(message.ballot, &outcome.choices),
        });
        self.lang.join_sentences(sentences)
    }

    pub fn fault(&self, name: &str, fault: Fault) -> String {
        let lang = self.lang;
        let is_acceptor = self.run().acceptors.iter().any(|acceptor| acceptor == name);
        match fault {
            Fault::Crash => translate!(
                lang,
                "{name} receives nothing until it restarts. Its earlier messages can still arrive.",
                "{name} 在重启之前收不到任何消息，但它先前发出的消息仍可能到达。"
            ),
            Fault::Forget { .. } if !is_acceptor => translate!(
                lang,
                "{name} forgets its ballots and may use one again with another value, so safety is no longer guaranteed.",
                "{name} 忘记了自己用过的提案号，可能用同一个提案号发出别的值，安全性从此没有保证。"
            ),
            Fault::Restart if !is_acceptor => {
                translate!(lang, "{name} can hear replies again.", "{name} 又能收到回复了。")
            }
            Fault::Restart => translate!(
                lang,
                "{name} reads from its disk what it has promised and accepted.",
                "{name} 从磁盘读回自己承诺过和接受过的提案。"
            ),
            Fault::Forget { .. } => translate!(
                lang,
                "{name} restarts without state that Paxos needs on disk, so safety is no longer guaranteed.",
                "{name} 重启时丢失了 Paxos 要求写入磁盘的状态，安全性从此没有保证。"
            ),
        }
    }

    /// Returns the reason that a message is impossible.
    pub fn objection(&self, message: &Message, objection: &Objection) -> String {
        let lang = self.lang;
        let number = self.run().number(message.ballot);
        let proposer = self.proposer(message.ballot);
        match objection {
            Objection::SecondProposer => translate!(
                lang,
                "Ballot {number} belongs to {proposer}, and two proposers never share a ballot.",
                "提案号 {number} 属于 {proposer}，两个提议者不能使用同一个提案号。"
            ),
            Objection::SecondValue(value) => translate!(
                lang,
                "Ballot {number} already has the value {value}, and a ballot has only one value.",
                "提案 {number} 的值已经是 {value}，一个提案只能有一个值。"
            ),
            Objection::NoMajority(promisers) => {
                let (count, majority) = (promisers.len(), self.run().majority());
                translate!(
                    lang,
                    "{proposer} needs {majority} promises for ballot {number} before it sends accept, but has {count}.",
                    "{proposer} 要先得到 {majority} 个对提案 {number} 的承诺才能发送 accept，但现在只有 {count} 个。"
                )
            }
            Objection::WrongValue(choices, value) => {
                let value = value_phrase(value, lang);
                lang.join_sentences([
                    self.choices(message.ballot, choices),
                    translate!(lang, "It cannot send {value}.", "它不能发送 {value}。"),
                ])
            }
        }
    }

    /// Returns which value the proposer of `ballot` uses and why, and what else it may use.
    pub fn choices(&self, ballot: Ballot, choices: &[Choice]) -> String {
        let lang = self.lang;
        let Some((first, others)) = choices.split_first() else { return String::new() };
        let proposer = self.proposer(ballot);
        let verb = if others.is_empty() {
            lang.pick("must", "必须")
        } else {
            lang.pick("may", "可以")
        };
        let mut sentences = vec![match &first.value {
            Some(value) if first.is_implied => {
                let phrase = value_phrase(value, lang);
                translate!(
                    lang,
                    "{proposer} {verb} use {phrase}, given what the acceptors must have accepted on their way to the starting states.",
                    "根据接受者到达初始状态之前必须接受过的提案，{proposer} {verb}使用 {phrase}。"
                )
            }
            Some(value) if first.highest != Ballot::NONE => {
                let promises = &self.replay.rounds[rank(ballot)].promises;
                let reporters = promises
                    .iter()
                    .filter(|promise| ballot_of(&promise.accepted) == first.highest)
                    .map(|promise| promise.from);
                let names = self.list(reporters.collect());
                let highest = self.run().number(first.highest);
                let phrase = value_phrase(value, lang);
                translate!(
                    lang,
                    "{proposer} {verb} use {phrase}, the value of the highest reported ballot ({highest}, from {names}).",
                    "{proposer} {verb}沿用 {phrase}，因为承诺中报告的最大提案是 {highest}（来自 {names}），其值为 {value}。"
                )
            }
            Some(value) => translate!(
                lang,
                "{proposer} hears of no accepted value, so it is free to use its own, {value}.",
                "承诺中没有已接受的值，所以 {proposer} 可以用自己的值 {value}。"
            ),
            None => translate!(
                lang,
                "{proposer} hears of no accepted value, so it is free to use any value.",
                "承诺中没有已接受的值，所以 {proposer} 可以任选一个值。"
            ),
        }];

        for Choice { quorum, value, is_implied, .. } in others {
            let names = self.list(*quorum);
            let value =
                value_phrase(value.as_deref().unwrap_or(lang.pick("any value", "任意值")), lang);
            sentences.push(if *is_implied {
                translate!(
                    lang,
                    "It may also use {value}, which an acceptor can have reported before the start.",
                    "也可以用 {value}，因为接受者在初始状态之前可能报告过这个值。"
                )
            } else {
                translate!(
                    lang,
                    "If it counts only {names}, it may use {value}.",
                    "如果只看 {names} 的承诺，也可以用 {value}。"
                )
            });
        }
        lang.join_sentences(sentences)
    }

    /// Returns the sentence that a proposal is chosen.
    pub fn chosen(&self, Tally { ballot, value, acceptors, .. }: &Tally) -> String {
        let (names, number) = (self.list(*acceptors), self.run().number(*ballot));
        let value = value_subject(value, self.lang);
        translate!(
            self.lang,
            "{value} is chosen: {names}, a majority, have accepted ballot {number}.",
            "{value} 被选定：{names} 构成多数派，都接受了提案 {number}。"
        )
    }

    /// Returns how an accept message without a value got one, if there was more than one way.
    fn assumption(&self, tally: &Tally, choices: &[Choice]) -> String {
        let value = &tally.value;
        match choices {
            [Choice { value: None, .. }] => translate!(
                self.lang,
                "The proposer’s own value is called {value} here.",
                "这里把提议者自己的值记作 {value}。"
            ),
            [_, _, ..] => translate!(
                self.lang,
                "The step names no value, so {value} is assumed.",
                "这一步没有写明值，这里按 {value} 计算。"
            ),
            _ => String::new(),
        }
    }

    /// Returns a sentence each for the acceptors that refuse, that are down, and that go unheard.
    fn mishaps(&self, message: &Message, outcome: &Outcome) -> Vec<String> {
        let lang = self.lang;
        let repliers: ReplicaSet = outcome.replies.iter().map(|(id, _)| *id).collect();
        let refusals = outcome.replies.iter().filter(|(_, reply)| *reply == Reply::Refused);
        let refusers: ReplicaSet = refusals.map(|(id, _)| *id).collect();
        let down = message.receivers.difference(repliers);

        let mut sentences = Vec::new();
        if !refusers.is_empty() {
            let names = self.list(refusers);
            let verb = if refusers.len() == 1 { "refuses" } else { "refuse" };
            sentences.push(match lang {
                Lang::En => format!("{names} {verb}, having promised a higher ballot."),
                Lang::Zh => format!("{names} 已承诺更大的提案号，所以拒绝。"),
            });
        }
        if !down.is_empty() {
            let names = self.list(down);
            sentences.push(translate!(
                lang,
                "The message is lost at {names} because of the crash.",
                "{names} 已崩溃，收不到这条消息。"
            ));
        }
        if !outcome.unheard.is_empty() {
            let (proposer, names) = (self.proposer(message.ballot), self.list(outcome.unheard));
            sentences.push(translate!(
                lang,
                "{proposer} does not hear from {names}.",
                "{proposer} 没有收到 {names} 的回复。"
            ));
        }
        sentences
    }

    fn promises(&self, ballot: Ballot, choices: &[Choice]) -> String {
        let lang = self.lang;
        if let Some(value) = &self.replay.rounds[rank(ballot)].value {
            let number = self.run().number(ballot);
            return translate!(
                lang,
                "Ballot {number} keeps its value, {value}.",
                "提案 {number} 的值仍然是 {value}。"
            );
        }
        if !choices.is_empty() {
            return self.choices(ballot, choices);
        }

        let proposer = self.proposer(ballot);
        let (count, majority) = (self.replay.promisers(ballot).len(), self.run().majority());
        translate!(
            lang,
            "{proposer} has {count} of the {majority} promises that it needs, so it cannot start phase 2 yet.",
            "{proposer} 需要 {majority} 个承诺，目前只有 {count} 个，所以还不能进入第二阶段。"
        )
    }

    fn tally(&self, tally: &Tally, is_chosen: bool) -> String {
        let lang = self.lang;
        let (count, majority) = (tally.acceptors.len(), self.run().majority());
        let (number, value) = (self.run().number(tally.ballot), &tally.value);
        if is_chosen {
            let mut sentences = vec![self.chosen(tally)];
            if tally.heard.len() < majority {
                let proposer = self.proposer(tally.ballot);
                sentences.push(translate!(
                    lang,
                    "{proposer} does not know this, which changes nothing.",
                    "{proposer} 还不知道，但这不影响结果。"
                ));
            }
            return lang.join_sentences(sentences);
        }
        if self.replay.chosen.iter().any(|chosen| chosen.value == *value) {
            let value = value_subject(value, lang);
            return translate!(lang, "{value} is already chosen.", "{value} 此前已被选定。");
        }

        let phrase = value_phrase(value, lang);
        let mut sentences = vec![translate!(
            lang,
            "Ballot {number} has {count} of the {majority} acceptances that would choose {phrase}.",
            "提案 {number} 要有 {majority} 个接受者接受才能选定 {phrase}，目前有 {count} 个。"
        )];
        let holders = self.run().acceptors_where(|index| {
            self.replay.states[index].accepted.as_ref().is_some_and(|(_, held)| held == value)
        });
        if holders.len() >= majority {
            sentences.push(translate!(
                lang,
                "A majority holds {phrase}, but not in one ballot.",
                "虽然多数派都持有 {phrase}，但不属于同一个提案。"
            ));
        }
        lang.join_sentences(sentences)
    }

    /// Returns the name of a ballot's proposer, for the start of a sentence.
    fn proposer(&self, ballot: Ballot) -> &str {
        let name = self.run().info(ballot).proposer.as_deref();
        name.unwrap_or(self.lang.pick("The proposer", "提议者"))
    }

    fn list(&self, acceptors: ReplicaSet) -> String {
        self.lang.join_with_and(&self.run().names(acceptors))
    }

    fn run(&self) -> &Run {
        self.replay.run
    }
}
