//! Follows a run of Paxos from outside: what each acceptor has promised and accepted, and which
//! values are chosen.
//!
//! The replicas cannot tell this. A value is chosen before any of them knows it, they discard the
//! ballots of a decided instance, and the term in their status numbers the lock, not the ballot.

use super::node::Replica;
use super::step::{join_names, replica_name};
use crate::replica_text::describe_acceptor;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::paxos::inspect::{lock_value_name, open_decrees};
use switchyard_consensus::paxos::{Acceptor, Write};
use switchyard_consensus::quorum::majority;
use switchyard_consensus::{
    AnyWrite, Ballot, Effect, Entries, Entry, Index, Protocol as _, ReplicaSet, Status,
};
use switchyard_diagram::{Severity, Text, text};

/// The state of a Paxos replica after one handler.
#[derive(Clone, Debug)]
pub(super) struct PaxosState {
    /// The instances that are open, or that the handler both changed and decided.
    instances: Vec<Instance>,
    /// The entries that the handler added to the end of the log.
    learned: Vec<Entry<u8>>,
    last_index: Index,
}

/// One replica's part in choosing the value at `index`.
#[derive(Clone, Debug, Default)]
struct Instance {
    index: Index,
    acceptor: Acceptor<Entries<u8>>,
    /// The replica's own ballot, and the value that it wants.
    attempt: Option<(Ballot, Entries<u8>)>,
}

/// A value in one ballot of one instance.
#[derive(Clone)]
struct Proposal {
    index: Index,
    ballot: Ballot,
    value: Entries<u8>,
    /// The replicas that have ever accepted the proposal.
    acceptors: ReplicaSet,
}

/// The ballots of a run so far. It stays empty under other protocols.
pub(super) struct BallotHistory {
    /// The last known state of each replica's instances, sorted by index.
    replicas: Vec<Vec<Instance>>,
    proposals: Vec<Proposal>,
    /// The proposals that a majority has accepted, as they were at that time.
    chosen: Vec<Proposal>,
}

impl PaxosState {
    /// Returns the state of `replica` after a handler, or `None` if it runs another protocol.
    pub fn new(replica: &Replica, before: Status, effects: &[Effect<Replica>]) -> Option<Self> {
        let decrees = open_decrees(replica)?;
        let last_index = replica.status().last;

        // A cluster of one decides within one handler, and only its writes show the ballot.
        let mut instances = Vec::new();
        for effect in effects {
            if let Effect::Persist(AnyWrite::Paxos(Write::Acceptor(index, acceptor))) = effect
                && *index <= last_index
            {
                instances.push(Instance {
                    index: *index,
                    acceptor: acceptor.clone(),
                    attempt: None,
                });
            }
        }
        for (&index, decree) in decrees {
            let attempt =
                decree.preferred_proposal().map(|(ballot, value)| (ballot, value.clone()));
            instances.push(Instance { index, acceptor: decree.acceptor.clone(), attempt });
        }

        let new_indices = before.last.0 + 1..=last_index.0;
        let learned =
            new_indices.filter_map(|index| replica.entry(Index(index))).cloned().collect();
        Some(Self { instances, learned, last_index })
    }
}

impl BallotHistory {
    pub fn new(replica_count: usize) -> Self {
        Self {
            replicas: vec![Vec::new(); replica_count],
            proposals: Vec::new(),
            chosen: Vec::new(),
        }
    }

    /// Records the new state of replica `id`, and returns a diagram's marks for what has changed.
    pub fn update(&mut self, id: ReplicaId, state: PaxosState) -> Vec<(Text, Severity)> {
        let PaxosState { mut instances, learned, last_index } = state;

        // A restart loses an open instance that was never written to disk.
        for &Instance { index, .. } in &self.replicas[id.index()] {
            if index > last_index && instances.iter().all(|instance| instance.index != index) {
                instances.push(Instance { index, ..Instance::default() });
            }
        }

        let mut marks = Vec::new();
        let (decided, open): (Vec<_>, Vec<_>) =
            instances.into_iter().partition(|instance| instance.index <= last_index);
        for instance in decided {
            self.update_instance(id, &instance, &mut marks);
        }
        if !learned.is_empty() {
            let value = self.format_value(Index(last_index.0 + 1 - learned.len() as u64), &learned);
            marks.push((text!("learns {value}", "得知 {value}"), Severity::Plain));
        }
        for instance in open {
            self.update_instance(id, &instance, &mut marks);
        }
        marks
    }

    /// Formats the value that begins at log index `first`.
    pub fn format_value(&self, first: Index, entries: &[Entry<u8>]) -> String {
        let mut names = Vec::new();
        for (offset, entry) in entries.iter().enumerate() {
            // Both a request for the lock and a read under that lock are entries without a command.
            let is_lock_held = self.chosen.iter().any(|earlier| {
                earlier.index < first.plus(offset) && earlier.value[0].term == entry.term
            });
            names.push(match entry.command() {
                Some(command) => format!("x={command}"),
                None if is_lock_held => "no-op".to_owned(),
                None => lock_value_name(Ballot(entry.term).owner()).into(),
            });
        }
        names.join("+")
    }

    /// Describes what replica `id` has promised and accepted in the instances after `last_index`,
    /// or else in its latest instance.
    pub fn describe_acceptor(&self, id: ReplicaId, last_index: Index) -> Text {
        let instances = &self.replicas[id.index()];
        let Some(latest) = instances.last() else { return describe_acceptor(None, None) };

        let mut english = Vec::new();
        let mut chinese = Vec::new();
        for Instance { index, acceptor, .. } in instances {
            if *index <= last_index && *index < latest.index {
                continue;
            }
            let promised =
                (acceptor.promised != Ballot::NONE).then(|| acceptor.promised.to_string());
            let accepted = acceptor
                .accepted
                .as_ref()
                .map(|(ballot, value)| self.format_proposal(*index, *ballot, value));
            let Text { en, zh } =
                with_instance(*index, describe_acceptor(promised.as_deref(), accepted.as_deref()));
            english.push(en);
            chinese.push(zh);
        }
        Text { en: english.join("; "), zh: chinese.join("；") }
    }

    /// Formats a ballot with its value, such as `1.2 Y`.
    pub fn format_proposal(&self, index: Index, ballot: Ballot, value: &[Entry<u8>]) -> String {
        format!("{ballot} {}", self.format_value(index, value))
    }

    /// Returns a sentence for each ballot in which a value was chosen.
    pub fn describe_chosen(&self) -> Vec<Text> {
        let mut sentences = Vec::new();
        for Proposal { index, ballot, value, acceptors } in &self.chosen {
            let Text { en, zh } = with_instance(*index, self.chosen_text(*index, value));
            let names = join_names(*acceptors, ", ");
            let zh_names = join_names(*acceptors, "、");
            sentences.push(text!(
                "{en}: {names} accepted it in ballot {ballot}.",
                "{zh}：{zh_names} 在提案 {ballot} 中接受了它。"
            ));
        }
        sentences
    }

    /// Returns a sentence that explains the names of the values.
    pub fn legend(&self) -> Text {
        let meaning = |id| format!("{} = {}", lock_value_name(id), replica_name(id));
        let meanings: Vec<_> =
            ReplicaSet::first_n(self.replicas.len()).iter().map(meaning).collect();
        let en = meanings.join(", ");
        let zh = meanings.join("，");
        text!("A letter is a value that names the leader: {en}.", "字母是指定领导者的值：{zh}。")
    }

    /// Returns the verdict on a run that has chosen two values in one instance, if this run has.
    pub fn describe_disagreement(&self) -> Option<Text> {
        let (first, second) =
            self.chosen.iter().find_map(|first| Some((first, self.chosen_rival(first)?)))?;
        let [one, other] =
            [first, second].map(|proposal| self.format_value(proposal.index, &proposal.value));
        Some(text!(
            "Safety violated: both {one} and {other} are chosen.",
            "安全性被违反：{one} 和 {other} 都被选定。"
        ))
    }

    fn update_instance(
        &mut self,
        id: ReplicaId,
        new: &Instance,
        marks: &mut Vec<(Text, Severity)>,
    ) {
        let index = new.index;
        let instances = &mut self.replicas[id.index()];
        let old = match instances.binary_search_by_key(&index, |instance| instance.index) {
            Ok(position) => std::mem::replace(&mut instances[position], new.clone()),
            Err(position) => {
                instances.insert(position, new.clone());
                Instance::default()
            }
        };

        let mut mark = |text, severity| marks.push((with_instance(index, text), severity));
        let promised = new.acceptor.promised;
        let old_promise = old.acceptor.promised;
        if promised < old_promise {
            mark(
                text!("forgets its promise of {old_promise}", "忘记了对 {old_promise} 的承诺"),
                Severity::Fault,
            );
        } else if let Some((ballot, value)) = &new.attempt
            && new.attempt != old.attempt
        {
            let value = self.format_value(index, value);
            mark(
                text!("starts ballot {ballot}, wants {value}", "发起提案 {ballot}，想提议 {value}"),
                Severity::Plain,
            );
        } else if let Some((ballot, value)) = &new.acceptor.accepted
            && new.acceptor.accepted != old.acceptor.accepted
        {
            let label = self.format_proposal(index, *ballot, value);
            mark(text!("accepts {label}", "接受 {label}"), Severity::Plain);
            if let Some(proposal) = self.count_acceptance(id, index, *ballot, value) {
                let severity = if self.chosen_rival(&proposal).is_some() {
                    Severity::Bad
                } else {
                    Severity::Good
                };
                mark(self.chosen_text(index, value), severity);
                self.chosen.push(proposal);
            }
        } else if promised > old_promise {
            mark(text!("promises {promised}", "承诺 {promised}"), Severity::Plain);
        }
    }

    /// Records that replica `id` accepts a proposal. Returns it if that completes its majority.
    fn count_acceptance(
        &mut self,
        id: ReplicaId,
        index: Index,
        ballot: Ballot,
        value: &Entries<u8>,
    ) -> Option<Proposal> {
        // The values are compared too, because an injected bug can give one ballot two of them.
        let is_same =
            |known: &Proposal| (known.index, known.ballot, &known.value) == (index, ballot, value);
        if self.chosen.iter().any(is_same) {
            return None;
        }
        if !self.proposals.iter().any(is_same) {
            let acceptors = ReplicaSet::EMPTY;
            self.proposals.push(Proposal { index, ballot, value: value.clone(), acceptors });
        }

        let proposal = self.proposals.iter_mut().find(|known| is_same(known))?;
        proposal.acceptors = proposal.acceptors.with(id);
        (proposal.acceptors.len() >= majority(self.replicas.len())).then(|| proposal.clone())
    }

    /// Returns a chosen proposal with another value in the same instance.
    fn chosen_rival(&self, proposal: &Proposal) -> Option<&Proposal> {
        self.chosen
            .iter()
            .find(|other| other.index == proposal.index && other.value != proposal.value)
    }

    fn chosen_text(&self, index: Index, value: &[Entry<u8>]) -> Text {
        let value = self.format_value(index, value);
        text!("{value} is chosen", "{value} 已选定")
    }
}

/// Adds the instance to `text`, unless it is the first. Most runs have no other.
fn with_instance(index: Index, text: Text) -> Text {
    if index == Index(1) {
        return text;
    }
    let Text { en, zh } = text;
    text!("{en} (instance {index})", "{zh}（实例 {index}）")
}
