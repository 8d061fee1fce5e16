//! The attacker's knowledge: what it can derive from the terms that it has seen.
//!
//! Analysis takes terms apart: a pair gives both halves, a signature its content, a ciphertext its plaintext once the
//! key is derivable, a hash nothing. Synthesis builds pairs, ciphertexts and hashes from derivable parts, and
//! signatures with a known private key. Names, numbers, the protocol's words and public keys are known from the start.

#![expect(clippy::disallowed_types, reason = "the set is asked what it contains, and never gone through")]

use super::term::Term;
use std::collections::HashSet;
use std::rc::Rc;

#[derive(Default)]
pub(super) struct Knowledge {
    /// Invariant: closed under analysis. In the order of learning.
    terms: Vec<Term>,
    /// The same terms, for look-ups only.
    index: HashSet<Term>,
    /// Plaintexts that wait, under the key that would open them.
    locked: Vec<(Term, Vec<Rc<Term>>)>,
}

impl Knowledge {
    /// Adds a term and all that follows from it, and returns what is new.
    pub fn learn(&mut self, term: Term) -> &[Term] {
        let before = self.terms.len();
        let mut open = vec![Rc::new(term)];
        while !open.is_empty() {
            while let Some(term) = open.pop() {
                self.analyse(&term, &mut open);
            }
            if let Some(place) = self.locked.iter().position(|(key, _)| self.can_derive(key)) {
                open = self.locked.remove(place).1;
            }
        }
        &self.terms[before..]
    }

    pub fn can_derive(&self, term: &Term) -> bool {
        let is_built = match term {
            Term::Nothing | Term::Name(_) | Term::Number(_) | Term::Payload(_) | Term::PublicKey(_) => true,
            Term::PrivateKey(_) | Term::Nonce(_) => false,
            Term::Pair(first, second) | Term::Encrypted(first, second) => {
                self.can_derive(first) && self.can_derive(second)
            }
            Term::Signed(key, content) => self.can_derive(&Term::PrivateKey(*key)) && self.can_derive(content),
            Term::Hash(content) => self.can_derive(content),
        };
        is_built || self.index.contains(term)
    }

    pub fn terms(&self) -> &[Term] {
        &self.terms
    }

    fn analyse(&mut self, term: &Term, open: &mut Vec<Rc<Term>>) {
        if !self.index.insert(term.clone()) {
            return;
        }
        self.terms.push(term.clone());
        match term {
            Term::Pair(first, second) => open.extend([second.clone(), first.clone()]),
            Term::Signed(_, content) => open.push(content.clone()),
            Term::Encrypted(key, plaintext) => {
                let key = key.inverse();
                match self.locked.iter_mut().find(|(waited_for, _)| *waited_for == key) {
                    Some((_, plaintexts)) => plaintexts.push(plaintext.clone()),
                    None => self.locked.push((key, vec![plaintext.clone()])),
                }
            }
            _ => {}
        }
    }
}
