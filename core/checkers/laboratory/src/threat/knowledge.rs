//! The attacker's knowledge: what it can derive from the terms (symbolic messages, as in the
//! Dolev-Yao model) that it has seen.
//!
//! Analysis takes terms apart: a pair gives both halves, a signature its content, a ciphertext its
//! plaintext once the key is derivable, a hash nothing. Synthesis builds pairs, ciphertexts and
//! hashes from derivable parts, and signatures with a known private key. Names, numbers, message
//! bodies and public keys are known from the start.

#![expect(
    clippy::disallowed_types,
    reason = "the set is asked what it contains, and never gone through"
)]

use super::term::Term;
use std::collections::HashSet;
use std::rc::Rc;

#[derive(Default)]
pub(super) struct Knowledge {
    /// The known terms, in the order in which they were learned. Invariant: closed under analysis.
    terms: Vec<Term>,
    /// The contents of `terms` as a set, used only for look-ups.
    index: HashSet<Term>,
    /// The plaintexts that cannot be decrypted yet, grouped by the key that is needed.
    locked: Vec<(Term, Vec<Rc<Term>>)>,
}

impl Knowledge {
    /// Adds `term` and everything that analysis yields from it. Returns the new terms.
    pub fn learn(&mut self, term: Term) -> &[Term] {
        let before = self.terms.len();
        let mut worklist = vec![Rc::new(term)];
        while !worklist.is_empty() {
            while let Some(term) = worklist.pop() {
                self.analyse(&term, &mut worklist);
            }
            if let Some(position) = self.locked.iter().position(|(key, _)| self.can_derive(key)) {
                let (_, plaintexts) = self.locked.remove(position);
                worklist = plaintexts;
            }
        }
        &self.terms[before..]
    }

    pub fn can_derive(&self, term: &Term) -> bool {
        let can_synthesise = match term {
            Term::Nothing
            | Term::Name(_)
            | Term::Number(_)
            | Term::Payload(_)
            | Term::PublicKey(_) => true,
            Term::PrivateKey(_) | Term::Nonce(_) => false,
            Term::Pair(first, second) | Term::Encrypted(first, second) => {
                self.can_derive(first) && self.can_derive(second)
            }
            Term::Signed(key, content) => {
                self.can_derive(&Term::PrivateKey(*key)) && self.can_derive(content)
            }
            Term::Hash(content) => self.can_derive(content),
        };
        can_synthesise || self.index.contains(term)
    }

    pub fn terms(&self) -> &[Term] {
        &self.terms
    }

    fn analyse(&mut self, term: &Term, worklist: &mut Vec<Rc<Term>>) {
        if !self.index.insert(term.clone()) {
            return;
        }
        self.terms.push(term.clone());
        match term {
            Term::Pair(first, second) => worklist.extend([second.clone(), first.clone()]),
            Term::Signed(_, content) => worklist.push(content.clone()),
            Term::Encrypted(key, plaintext) => {
                let key = key.decryption_key();
                match self.locked.iter_mut().find(|(needed_key, _)| *needed_key == key) {
                    Some((_, plaintexts)) => plaintexts.push(plaintext.clone()),
                    None => self.locked.push((key, vec![plaintext.clone()])),
                }
            }
            _ => {}
        }
    }
}
