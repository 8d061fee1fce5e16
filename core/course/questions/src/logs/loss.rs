//! The elections and copies that lose an entry, and their description.

use super::election::Election;
use super::safety::Entry;
use super::wording::{name, names, votes_of};
use super::{Log, highest_term, last_term};
use crate::markup::Lang;
use switchyard_consensus::Term;
use switchyard_text::translate;

/// A leader's copy of the first entry that a follower lacks, which deletes the follower's rest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct EntryCopy {
    pub leader: usize,
    pub follower: usize,
    /// The entry's index.
    pub index: usize,
}

/// One term of a loss. Like most implementations, each leader appends an empty entry when it wins.
#[derive(Clone, Debug)]
pub(super) struct LossTerm {
    pub term: Term,
    pub election: Election,
    /// The logs at the time of the election.
    pub logs: Vec<Log>,
    /// The copies after which the leader crashes.
    pub copies: Vec<EntryCopy>,
}

/// A way to lose an entry.
#[derive(Clone, Debug)]
pub struct Loss {
    /// The terms whose leaders hold the entry.
    pub(super) preparation: Vec<LossTerm>,
    /// The term whose leader lacks the entry, and reaches everybody.
    pub(super) last: LossTerm,
}

impl Loss {
    /// Groups `copies` into terms, after which `rival` wins.
    pub(super) fn new(logs: &[Log], copies: &[EntryCopy], rival: usize) -> Self {
        let mut logs = logs.to_vec();
        let mut term = highest_term(&logs).next();
        let mut preparation = Vec::new();
        for copies in copies.chunk_by(|left, right| left.leader == right.leader) {
            let leader = copies[0].leader;
            let election = Election::new(&logs, leader);
            preparation.push(LossTerm {
                term,
                election,
                logs: logs.clone(),
                copies: copies.into(),
            });

            logs[leader].push(term);
            for copy in copies {
                logs[copy.follower] = logs[leader][..copy.index].to_vec();
            }
            term = term.next();
        }

        let election = Election::new(&logs, rival);
        Self { preparation, last: LossTerm { term, election, logs, copies: Vec::new() } }
    }

    /// Returns the node that wins without the entry.
    pub fn rival(&self) -> usize {
        self.last.election.candidate
    }

    /// Returns the number of elections, including the rival's.
    pub fn election_count(&self) -> usize {
        self.preparation.len() + 1
    }

    /// Describes the steps that lose `entry`, each in one sentence.
    pub fn steps(&self, entry: &Entry, lang: Lang) -> Vec<String> {
        let rival = name(self.rival());
        let rival_term = last_term(&self.last.logs[self.rival()]);
        let mut steps = Vec::new();
        for reign in &self.preparation {
            steps.push(reign.describe(lang));

            for copy in &reign.copies {
                let follower = name(copy.follower);
                let term = reign.logs[copy.leader][copy.index - 1];
                steps.push(if term < rival_term {
                    translate!(
                        lang,
                        "{follower}’s log now ends in term {term}, which is behind {rival}’s term {rival_term}.",
                        "{follower} 的日志现在止于任期 {term}，落后于 {rival} 的任期 {rival_term}。"
                    )
                } else {
                    translate!(
                        lang,
                        "{follower}’s log now ends in term {term}.",
                        "{follower} 的日志现在止于任期 {term}。"
                    )
                });
            }
        }

        let votes = votes_of(&self.last.election.supporters(), lang);
        let index = entry.index;
        steps.push(translate!(
            lang,
            "{rival} lacks the entry, but wins with {votes}, and erases entry {index}.",
            "{rival} 没有这个条目，却凭 {votes}当选，随后擦掉条目 {index}。"
        ));
        steps
    }
}

impl LossTerm {
    fn describe(&self, lang: Lang) -> String {
        let leader = name(self.election.candidate);
        let mut copies = Vec::new();
        for same_entry in self.copies.chunk_by(|left, right| left.index == right.index) {
            let index = same_entry[0].index;
            let followers: Vec<_> = same_entry.iter().map(|copy| copy.follower).collect();
            let followers = names(&followers, lang);
            copies.push(translate!(
                lang,
                "entry {index} to {followers}",
                "把条目 {index} 复制给 {followers}"
            ));
        }

        let copies = lang.pick(lang.join_with_and(&copies), copies.join("，"));
        translate!(
            lang,
            "{leader} wins, copies its {copies}, and crashes.",
            "{leader} 当选，{copies}，然后宕机。"
        )
    }
}
