//! Finds the policies that a question asks for, and whether they preempt.

use super::lexicon::{EDF, Kind, PREEMPTIVE_PRIORITY, PRIORITY, ROUND_ROBIN, SJF, SRTF};
use super::sentences::{Sentence, Token};
use super::{Reader, RuleKind};
use crate::jobs::SchedulingMethod;

/// The words that may stand between "preemptive" and its policy, on either side.
const FILLERS: &str = "version versions form variant mode of the both in is with based static \
    cpu process job first 式 的 性 型 基 于 为 础 静 态 最 高 者 优先 进程 作业";
/// The words after which "priority" is a policy.
const CHOICES: &str = "using use under uses 于 按 用";
/// The words that may stand between "using" and "algorithm" without naming a policy.
const GENERIC_WORDS: &str = "the a an each of following these this that those above below given \
    any various different same which what cpu process job your suitable appropriate";
/// The greatest distance between two policies of one list, in tokens.
const LIST_GAP_MAX: usize = 6;

/// A place where a question names a policy.
struct Mention {
    method: SchedulingMethod,
    sentence: usize,
    index: usize,
    /// The answers that the question gives to whether this policy preempts.
    preempts: Vec<bool>,
}

/// A word for or against preemption that stands beside no policy.
struct LooseWord {
    sentence: usize,
    preempts: bool,
}

impl Reader<'_> {
    /// Marks each word "priority" that names the policy, and not the column.
    pub(super) fn mark_priority_policies(&mut self) {
        for sentence in &mut self.sentences {
            for index in 0..sentence.tokens.len() {
                if sentence.tokens[index].is_priority() && names_policy(sentence, index) {
                    sentence.tokens[index].kind = Kind::Policy(PRIORITY);
                }
            }
        }
    }

    pub(super) fn read_policies(&mut self) {
        let mut mentions = Vec::new();
        let mut loose_words = Vec::new();
        for number in 0..self.sentences.len() {
            self.read_turns_among_equals(number);
            collect(&self.sentences[number], number, &mut mentions, &mut loose_words);
            if self.sentences[number].has(Kind::OtherPolicy) {
                self.leave_open(RuleKind::Policy, number);
            }
        }

        self.apply_loose_words(&mut mentions, &loose_words);
        for (index, mention) in mentions.iter().enumerate() {
            if !is_reference(&mentions, index) {
                self.add_mention(mention);
            }
        }

        if self.methods.is_empty() {
            let unknown = self.sentences.iter().position(names_unknown_policy);
            if let Some(number) = unknown.or(loose_words.first().map(|word| word.sentence)) {
                self.leave_open(RuleKind::Policy, number);
            } else if !self.rules.quanta.is_empty() {
                self.methods.push(ROUND_ROBIN);
            }
        }
    }

    /// Reads "priority with round robin", which is one policy.
    fn read_turns_among_equals(&mut self, number: usize) {
        let sentence = &mut self.sentences[number];
        for index in sentence.positions(Kind::Policy(PRIORITY)) {
            let is_based = sentence.is_at(index + 1, "based") || sentence.is_at(index + 1, "的");
            let is_filler = |token: &Token| {
                token.is_scheduling()
                    || token.is_in("based with 的")
                    || is_based && token.text == ","
            };
            if let Some(next) = sentence.next(index, &is_filler)
                && sentence.kind(next) == Kind::Policy(ROUND_ROBIN)
                && (is_based || sentence.is_at(next - 1, "with"))
            {
                sentence.consume(next..next + 1);
                self.rules.equals_take_turns = Some(true);
            }
        }
    }

    /// Gives each word to the policies of its sentence that lack one. A sentence without a policy
    /// speaks of the whole question.
    fn apply_loose_words(&mut self, mentions: &mut [Mention], words: &[LooseWord]) {
        let bare: Vec<_> = (0..mentions.len())
            .filter(|index| has_both_forms(mentions[*index].method))
            .filter(|index| mentions[*index].preempts.is_empty())
            .collect();
        let has_preempting_policy =
            mentions.iter().any(|mention| [ROUND_ROBIN, SRTF].contains(&mention.method));

        for word in words {
            let is_local = mentions.iter().any(|mention| mention.sentence == word.sentence);
            for mention in bare.iter().copied() {
                let mention = &mut mentions[mention];
                if is_local && mention.sentence != word.sentence {
                    continue;
                }
                // The sentence may explain another policy of the list.
                if word.preempts && mention.method == SJF && has_preempting_policy {
                    self.leave_open(RuleKind::Policy, word.sentence);
                } else {
                    mention.preempts.push(word.preempts);
                }
            }
        }
    }

    fn add_mention(&mut self, mention: &Mention) {
        let Mention { method, sentence, .. } = *mention;
        if mention.preempts.is_empty() {
            self.add_method(method);
            if method == PRIORITY {
                self.leave_open(RuleKind::Preemption, sentence);
            }
        }

        for preempts in mention.preempts.iter().copied() {
            let usually_preempts = method.preempts()
                || matches!(method, SchedulingMethod::RoundRobin | SchedulingMethod::Lrtf);
            match (method, preempts) {
                (SJF | SRTF, true) => self.add_method(SRTF),
                (SJF | SRTF, false) => self.add_method(SJF),
                (PRIORITY, true) => self.add_method(PREEMPTIVE_PRIORITY),
                _ if preempts == usually_preempts => self.add_method(method),
                _ => self.leave_open(RuleKind::Policy, sentence),
            }
        }

        if method == PRIORITY && self.rules.larger_first.is_none() {
            self.leave_open(RuleKind::PriorityOrder, sentence);
        }
        // The table lacks the column that the policy needs.
        if [PRIORITY, EDF].contains(&method) && !method.applies_to(&self.jobs) {
            self.leave_open(RuleKind::Policy, sentence);
        }
    }

    fn add_method(&mut self, method: SchedulingMethod) {
        if !self.methods.contains(&method) {
            self.methods.push(method);
        }
    }
}

/// Returns whether the word "priority" at `index` names the policy.
fn names_policy(sentence: &Sentence, index: usize) -> bool {
    let is_filler = |token: &Token| token.is_in(FILLERS) && !token.is_in("of is in with the");
    let next = sentence.next(index, &|token| is_filler(token) || token.text == "(");
    let previous = sentence.previous(index, &is_filler);
    let is_preemption =
        |index: Option<usize>| index.is_some_and(|it| preemption(sentence, it).is_some());
    let is_compared = index > 0 && sentence.is_at(index - 1, "higher lower high low");
    if is_compared || sentence.kind(index + 1) == Kind::Value {
        return false;
    }
    if next.is_some_and(|next| sentence.tokens[next].is_scheduling())
        || sentence.is_at(index + 1, "based")
        || is_preemption(next)
        || is_preemption(previous)
        || previous.is_some_and(|previous| sentence.is_at(previous, CHOICES))
    {
        return true;
    }

    // The word is an item of a list of policies, or has a line for itself.
    let is_edge = |token: &Token| {
        token.is_separator() || token.kind == Kind::Label || token.is_in(": ( ) \" “ ”")
    };
    let is_item = (index == 0 || is_edge(&sentence.tokens[index - 1]))
        && sentence.tokens.get(index + 1).is_none_or(is_edge);
    let neighbours = index.saturating_sub(LIST_GAP_MAX)..index + LIST_GAP_MAX;
    let has_neighbour =
        neighbours.into_iter().any(|it| matches!(sentence.kind(it), Kind::Policy(_)));
    let starts_item = index > 0 && sentence.kind(index - 1) == Kind::Label;
    is_item && (has_neighbour || starts_item)
}

/// Adds the policies of a sentence to `mentions`, each with the words on preemption beside it.
fn collect(
    sentence: &Sentence,
    number: usize,
    mentions: &mut Vec<Mention>,
    loose_words: &mut Vec<LooseWord>,
) {
    let first = mentions.len();
    let mut owners = Vec::new();
    for (index, token) in sentence.tokens.iter().enumerate() {
        let Kind::Policy(method) = token.kind else { continue };
        // In "shortest job first (SJF)", the brackets repeat the policy.
        let is_filler =
            |token: &Token| token.is_scheduling() || token.is_in("( , or") || token.is_in(FILLERS);
        let is_repeated = mentions[first..].last().is_some_and(|last| {
            let previous = sentence.previous(index, &is_filler);
            last.method == method
                && owners.last().map(|(index, _)| *index) == previous
                && !sentence.is_at(index - 1, ",")
        });
        if !is_repeated {
            mentions.push(Mention { method, sentence: number, index, preempts: Vec::new() });
        }
        owners.push((index, mentions.len() - 1));
    }

    for index in 0..sentence.tokens.len() {
        let Some(preempts) = preemption(sentence, index) else { continue };
        let policy = qualified_policy(sentence, index);
        match owners.iter().find(|(index, _)| Some(*index) == policy) {
            Some((_, owner)) => mentions[*owner].preempts.push(preempts),
            None => loose_words.push(LooseWord { sentence: number, preempts }),
        }
    }
}

fn preemption(sentence: &Sentence, index: usize) -> Option<bool> {
    match sentence.kind(index) {
        Kind::Preemptive => Some(true),
        Kind::NonPreemptive => Some(false),
        _ => None,
    }
}

/// Returns the index of the policy that the word on preemption at `index` stands beside.
fn qualified_policy(sentence: &Sentence, index: usize) -> Option<usize> {
    // "Preemptive and non-preemptive" qualifies one policy twice.
    let is_joint = |at: usize| {
        sentence.tokens[at].is_separator()
            && !sentence.is_at(at, ", ; \n")
            && sentence
                .previous(at, &|it| it.is_in(FILLERS) && it.kind != Kind::Preemptive)
                .is_some_and(|before| preemption(sentence, before).is_some())
            && preemption(sentence, at + 1).is_some()
    };
    let policy_past = |indices: &mut dyn Iterator<Item = usize>, marks: &str| {
        let mut stops = indices.filter(|at| {
            let token = &sentence.tokens[*at];
            let is_filler = token.is_in(FILLERS) || token.is_in(marks) || token.is_scheduling();
            !(is_filler || preemption(sentence, *at).is_some() || is_joint(*at))
        });
        stops.next().filter(|at| matches!(sentence.kind(*at), Kind::Policy(_)))
    };
    let after = |marks| policy_past(&mut (index + 1..sentence.tokens.len()), marks);
    let before = |marks| policy_past(&mut (0..index).rev(), marks);

    after("")
        .or_else(|| before("( ) : ["))
        .or_else(|| after(") , \n \" “"))
        .or_else(|| before("( ) , \" ”"))
}

fn has_both_forms(method: SchedulingMethod) -> bool {
    method == SJF || method == PRIORITY
}

/// Returns whether a mention only refers to a policy whose preemption is stated elsewhere. In a
/// list, SJF beside preemptive SJF is a policy of its own.
fn is_reference(mentions: &[Mention], index: usize) -> bool {
    let mention = &mentions[index];
    let is_qualified =
        |other: &Mention| other.method == mention.method && !other.preempts.is_empty();
    let is_listed = mentions.iter().enumerate().any(|(other_index, other)| {
        let is_next_item = other.sentence.abs_diff(mention.sentence) == 1
            && other.index.max(mention.index) <= LIST_GAP_MAX
            && mention.index > 0;
        let is_near = other.sentence == mention.sentence
            && other.index.abs_diff(mention.index) <= LIST_GAP_MAX;
        other_index != index && (is_near || is_next_item)
    });
    mention.preempts.is_empty()
        && mentions.iter().any(is_qualified)
        && !(mention.method == SJF && is_listed)
}

/// Returns whether a sentence has words such as "using the XYZ algorithm".
fn names_unknown_policy(sentence: &Sentence) -> bool {
    (0..sentence.tokens.len()).any(|index| {
        let name = sentence.next(index, &|token| token.is_in(GENERIC_WORDS));
        sentence.is_at(index, "using use uses under 用")
            && name.is_some_and(|name| {
                !sentence.tokens[name].is_scheduling()
                    && !sentence.is_at(name, "哪 何 什 下 以 上 不同 各")
                    && sentence
                        .clause(name)
                        .skip_while(|it| *it <= name)
                        .take(LIST_GAP_MAX)
                        .any(|it| sentence.tokens[it].is_scheduling())
            })
    })
}
