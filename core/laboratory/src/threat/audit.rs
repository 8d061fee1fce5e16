//! A control node's log of the commands that took effect.
//!
//! In a hash chain each entry is stored with the hash of itself and the hash before. Hashes need no key, so an attacker
//! computes them anew; the edit shows only because the auditor keeps the latest hash elsewhere.

use super::term::Term;

pub(super) struct AuditLog {
    /// On the node's disk: the entries, each with its hash where the log is a chain.
    stored: Vec<(Term, Option<Term>)>,
    /// With the auditor: the latest hash. None without a chain.
    head: Option<Term>,
    /// The number of entries that were ever written, which only the judge of the run knows.
    written: usize,
}

impl AuditLog {
    pub fn new(is_chain: bool) -> Self {
        Self { stored: Vec::new(), head: is_chain.then_some(Term::Nothing), written: 0 }
    }

    pub fn append(&mut self, entry: Term) {
        self.head = self.head.take().map(|head| chain_hash(head, &entry));
        self.stored.push((entry, self.head.clone()));
        self.written += 1;
    }

    /// Removes an entry, counted from 1, and makes the stored hashes fit again. False if there is no such entry.
    pub fn erase(&mut self, entry: usize) -> bool {
        if !(1..=self.stored.len()).contains(&entry) {
            return false;
        }
        self.stored.remove(entry - 1);
        let mut previous = Term::Nothing;
        for (entry, hash) in &mut self.stored {
            previous = chain_hash(previous, entry);
            hash.iter_mut().for_each(|hash| *hash = previous.clone());
        }
        true
    }

    /// The auditor's check: every stored hash is right, and the last is the one that the auditor has.
    pub fn verify(&self) -> bool {
        let last = self.stored.iter().try_fold(Term::Nothing, |previous, (entry, hash)| {
            Some(chain_hash(previous, entry)).filter(|computed| hash.as_ref().is_none_or(|hash| hash == computed))
        });
        last.is_some_and(|last| self.head.as_ref().is_none_or(|head| *head == last))
    }

    pub fn is_complete(&self) -> bool {
        self.stored.len() == self.written
    }
}

fn chain_hash(previous: Term, entry: &Term) -> Term {
    Term::hash(Term::pair(previous, entry.clone()))
}
