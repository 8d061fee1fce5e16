//! Compares the attacker's knowledge with a naive fixpoint of the Dolev-Yao rules.

#![expect(clippy::disallowed_types, reason = "a fixpoint is the same in any order")]

use super::super::guarantee::Guarantee;
use super::super::knowledge::Knowledge;
use super::super::sim::AttackSimulation;
use super::super::term::{Key, Nonce, Term};
use super::super::{Defence, ThreatScenario};
use super::{parse_threat, pick};
use std::collections::HashMap;
use switchyard_base::rng::Rng;

/// All subterms of some terms, each with whether it is derivable. A shortest derivation needs no
/// other terms.
struct Fixpoint(HashMap<Term, bool>);

impl Fixpoint {
    fn new(seen: &[Term], queries: &[Term]) -> Self {
        let mut derivable = HashMap::new();
        let mut worklist = [seen, queries].concat();
        while let Some(term) = worklist.pop() {
            match &term {
                Term::Pair(first, second) | Term::Encrypted(first, second) => {
                    worklist.extend([first, second].map(|part| (**part).clone()))
                }
                Term::Signed(_, content) | Term::Hash(content) => {
                    worklist.push((**content).clone())
                }
                _ => {}
            }
            derivable.insert(term, false);
        }
        derivable.extend(seen.iter().map(|term| (term.clone(), true)));
        let mut fixpoint = Self(derivable);
        while fixpoint.apply_rules() {}
        fixpoint
    }

    fn has(&self, term: &Term) -> bool {
        self.0.get(term) == Some(&true)
    }

    /// Applies every rule to every term once. Returns whether anything new was derived.
    fn apply_rules(&mut self) -> bool {
        let mut found: Vec<&Term> = Vec::new();
        for (term, is_known) in &self.0 {
            match (term, is_known) {
                (Term::Pair(first, second), true) => found.extend([&**first, &**second]),
                (Term::Signed(_, content), true) => found.push(content),
                (Term::Encrypted(key, plaintext), true) => match **key {
                    Term::PublicKey(pair) if self.has(&Term::PrivateKey(pair)) => {
                        found.push(plaintext)
                    }
                    Term::PublicKey(_) => {}
                    _ if self.has(key) => found.push(plaintext),
                    _ => {}
                },
                (_, true) | (Term::PrivateKey(_) | Term::Nonce(_), false) => {}
                (Term::Pair(a, b) | Term::Encrypted(a, b), false) => {
                    if self.has(a) && self.has(b) {
                        found.push(term);
                    }
                }
                (Term::Signed(key, content), false) => {
                    if self.has(&Term::PrivateKey(*key)) && self.has(content) {
                        found.push(term);
                    }
                }
                (Term::Hash(content), false) => {
                    if self.has(content) {
                        found.push(term);
                    }
                }
                (_, false) => found.push(term),
            }
        }

        let new: Vec<_> = found
            .into_iter()
            .filter(|term| !self.has(term))
            .map(|term| (term.clone(), true))
            .collect();
        let grows = !new.is_empty();
        self.0.extend(new);
        grows
    }
}

fn random_term(rng: &mut Rng, depth: u32) -> Term {
    let key = Key::Ephemeral(rng.below(3));
    match rng.below(if depth == 0 { 5 } else { 12 }) {
        0 => Term::Number(rng.below(2)),
        1 => Term::PublicKey(key),
        2 => Term::PrivateKey(key),
        3 | 4 => Term::Nonce(Nonce::Input { client: 0, serial: rng.below(5) }),
        5 | 6 => Term::pair(random_term(rng, depth - 1), random_term(rng, depth - 1)),
        7..=9 => Term::encrypted(random_term(rng, depth / 2), random_term(rng, depth - 1)),
        10 => Term::signed(key, random_term(rng, depth - 1)),
        _ => Term::hash(random_term(rng, depth - 1)),
    }
}

/// Generates a scenario with random defences, whose attacker has every capability on every link,
/// random initial access and random attacks.
fn random_threat(seed: u64) -> ThreatScenario {
    let rng = &mut Rng::stream(seed, "threat");
    let commands = ["{submit: {work: 50ms}}", "{cancel: 1}", "{drain: w1}", "{policy: lifo}"];
    let mut attempts = Vec::new();
    for _ in 0..5 {
        let client = pick(rng, &["A", "B"]);
        let command = pick(rng, &commands);
        let target = pick(rng, &["A", "n1", "w1"]);
        let attacks = [
            format!("replay: {target}"),
            format!("forge: {{of: {client}, command: {command}}}"),
            format!("alter: {{of: {client}, command: {command}}}"),
            format!("drop: {{between: [{target}, all], lasting: 100ms}}"),
            "heartbeat: w1".to_owned(),
            "vote_twice: n1".to_owned(),
            "erase: {of: n1, entry: 1}".to_owned(),
        ];
        attempts.push(format!("{{at: {}ms, tries: {{{}}}}}", rng.below(400), pick(rng, &attacks)));
    }

    let initial_access = pick(
        rng,
        &[
            "neighbour_of: [w1]",
            "neighbour_of: [A]",
            "stolen_tokens: [A]",
            "stolen_keys: [A, w1]",
            "captured: [w2]",
            "captured: [n1]",
        ],
    );
    let text = format!(
        "{{until: 500ms, clients: [{{name: A}}, {{name: B, role: admin}}], control_nodes: {}, workers: 2, script: [
          {{at: 120ms, who: A, does: {{submit: {{work: 50ms, secret: true}}}}}}, {{at: 250ms, who: B, does: {}}},
          {{at: 300ms, who: {}, does: crash}}],
          attacker: {{links: [{{between: [all, all], can: [read, drop, replay, forge]}}], {initial_access}, script: [{}]}}}}",
        pick(rng, &[1, 3]),
        pick(rng, &commands),
        pick(rng, &["n1", "w1", "w2"]),
        attempts.join(", ")
    );

    let mut defences = std::collections::BTreeSet::new();
    for defence in Defence::ALL {
        if rng.below(3) > 0 {
            defences.insert(defence);
        }
    }
    ThreatScenario { defences, ..parse_threat(&text) }
}

#[test]
fn the_closure_equals_a_naive_fixpoint() {
    let mut verdict_counts = [0; 2];
    for seed in 0..500 {
        let rng = &mut Rng::stream(seed, "terms");
        let [seen, queries] =
            [6, 4].map(|count| (0..count).map(|_| random_term(rng, 3)).collect::<Vec<_>>());
        let mut knowledge = Knowledge::default();
        for term in &seen {
            knowledge.learn(term.clone());
        }
        for (term, is_derivable) in Fixpoint::new(&seen, &queries).0 {
            assert_eq!(knowledge.can_derive(&term), is_derivable, "seed {seed}: {term:?}");
            verdict_counts[usize::from(is_derivable)] += 1;
        }
    }
    assert!(verdict_counts.iter().all(|count| *count > 1000), "{verdict_counts:?}");
}

#[test]
fn attacker_learns_and_sends_only_derivable_terms() {
    let mut leaks = 0;
    let mut sent = 0;
    for seed in 0..30 {
        let threat = random_threat(seed);
        threat.check().expect("a generated scenario is valid");
        let sim = AttackSimulation::run(&threat, seed);

        let intruder = &sim.attacker_state;
        let fixpoint = Fixpoint::new(&sim.attacker_state.seen_terms, &[]);
        assert!(intruder.knowledge.terms().iter().all(|term| fixpoint.has(term)), "seed {seed}");
        assert!(!fixpoint.has(&Term::PrivateKey(Key::Authority)));

        // This nonce stands for the confidential input of the first client's task.
        let leaked = fixpoint.has(&Term::Nonce(Nonce::Input { client: 0, serial: 1 }));
        assert_eq!(
            leaked,
            sim.checker.violations.contains_key(&Guarantee::Confidentiality),
            "seed {seed}"
        );

        if let Some((seen_count, term)) = intruder.sent_terms.first() {
            assert!(
                Fixpoint::new(&intruder.seen_terms[..*seen_count], std::slice::from_ref(term))
                    .has(term),
                "seed {seed}"
            );
            sent += 1;
        }
        leaks += u32::from(leaked);
    }

    assert!((1..30).contains(&leaks), "{leaks} {sent}");
    assert!(sent > 15, "{leaks} {sent}");
}

#[test]
fn with_every_defence_an_attacker_without_keys_can_only_delay() {
    for seed in 0..100 {
        let mut threat = ThreatScenario { defences: Defence::ALL.into(), ..random_threat(seed) };
        threat.attacker.captured.clear();
        threat.attacker.stolen_keys.clear();
        let violations = AttackSimulation::run(&threat, seed).checker.violations;
        assert!(
            violations.keys().all(|guarantee| *guarantee == Guarantee::Availability),
            "seed {seed}: {violations:?}"
        );
    }
}
