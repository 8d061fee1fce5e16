//! A control node's log of the commands that took effect.
//!
//! In a hash chain, each entry is stored with the hash of the entry and the previous hash. Hashes
//! need no key, so an attacker can recompute them; an edit is detected only because the auditor
//! keeps the latest hash elsewhere.

use super::term::Term;

/// A log whose entries and hashes are `Term`s: symbolic expressions rather than bytes.
pub(super) struct AuditLog {
    /// The entries on the node's disk, each with its hash if the log is a hash chain.
    stored: Vec<(Term, Option<Term>)>,
    /// The latest hash, which the auditor keeps, or `None` if the log is not a hash chain.
    head: Option<Term>,
    /// The number of entries ever written, which only the simulation's property checker knows.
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

    /// Removes the one-based `entry` and recomputes the stored hashes. Returns false if there is no
    /// such entry.
    pub fn erase(&mut self, entry: usize) -> bool {
        if !(1..=self.stored.len()).contains(&entry) {
            return false;
        }
        self.stored.remove(entry - 1);
        let mut previous = Term::Nothing;
        for (entry, hash) in &mut self.stored {
            previous = chain_hash(previous, entry);
            if let Some(hash) = hash {
                *hash = previous.clone();
            }
        }
        true
    }

    /// Returns whether the log passes the audit: every stored hash is correct, and the last equals
    /// the auditor's.
    pub fn verify(&self) -> bool {
        let last = self.stored.iter().try_fold(Term::Nothing, |previous, (entry, hash)| {
            let computed = chain_hash(previous, entry);
            hash.as_ref().is_none_or(|hash| *hash == computed).then_some(computed)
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
