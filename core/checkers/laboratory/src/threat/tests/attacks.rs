//! Tests each simulated attack on a cluster against its defence. A captured node is one that the
//! attacker controls.

use super::super::attacker::AttackOutcome;
use super::super::envelope::Refusal;
use super::super::guarantee::Guarantee;
use super::super::sim::AttackSimulation;
use super::super::{Attacker, BUILTINS, Capability, Defence, Role, ThreatScenario};
use super::{builtin, parse_threat};
use switchyard_base::clock::Duration;

fn violates(threat: &ThreatScenario, seed: u64, guarantee: Guarantee) -> bool {
    AttackSimulation::run(threat, seed).checker.violations.contains_key(&guarantee)
}

fn attack_outcomes(threat: &ThreatScenario) -> Vec<AttackOutcome> {
    threat.check().expect("the scenario is valid");
    AttackSimulation::run(threat, 1)
        .attacker_state
        .attack_steps
        .iter()
        .map(|attack_step| attack_step.outcome)
        .collect()
}

/// Asserts that the built-in `name` violates `guarantee`, that enabling `defence` prevents this,
/// and that the last attack then ends with `outcome`.
fn assert_defence_works(
    name: &str,
    guarantee: Guarantee,
    defence: Defence,
    outcome: Option<AttackOutcome>,
) {
    let unguarded = builtin(name);
    let guarded = builtin(name).with_toggled(defence);
    assert!(!unguarded.has_defence(defence));
    for seed in 0..10 {
        assert!(violates(&unguarded, seed, guarantee), "{name}, seed {seed}");
        assert!(!violates(&guarded, seed, guarantee), "{name} with {defence:?}, seed {seed}");
    }
    assert_eq!(attack_outcomes(&guarded).last().copied(), outcome);
}

fn refused(refusal: Refusal) -> Option<AttackOutcome> {
    Some(AttackOutcome::Refused(refusal))
}

#[test]
fn a_replayed_submit_fails_on_numbered_records_or_signed_commands() {
    assert_defence_works(
        "replayed-submit",
        Guarantee::Authenticity,
        Defence::Encryption,
        refused(Refusal::ReplayedRecord),
    );
    assert_defence_works(
        "replayed-submit",
        Guarantee::Authenticity,
        Defence::Signatures,
        refused(Refusal::ReplayedSerial),
    );
}

#[test]
fn a_forged_heartbeat_fails_on_certificates() {
    assert_defence_works(
        "forged-heartbeat",
        Guarantee::FailureDetection,
        Defence::Certificates,
        refused(Refusal::NoCertificate),
    );
    // In the run's diagram, a span is a running task, and its `lane` is the worker's index.
    let workers = |threat: ThreatScenario| {
        threat.run(1).spans.iter().map(|span| span.lane).collect::<Vec<_>>()
    };
    assert_eq!(workers(builtin("forged-heartbeat")), [2]);
    assert_eq!(workers(builtin("forged-heartbeat").with_toggled(Defence::Certificates)), [2, 3]);
}

#[test]
fn an_impersonated_client_fails_on_tokens() {
    assert_defence_works(
        "impersonated-client",
        Guarantee::Authenticity,
        Defence::Tokens,
        refused(Refusal::NoToken),
    );
}

#[test]
fn eavesdropping_fails_on_encryption() {
    assert_defence_works(
        "eavesdropped-token",
        Guarantee::Authenticity,
        Defence::Encryption,
        refused(Refusal::NoToken),
    );
    assert_defence_works(
        "curious-neighbour",
        Guarantee::Confidentiality,
        Defence::Encryption,
        None,
    );
}

#[test]
fn a_stolen_token_drains_nothing_beyond_its_role() {
    assert_defence_works(
        "stolen-token",
        Guarantee::Availability,
        Defence::Roles,
        refused(Refusal::InsufficientRole),
    );
    let mut operator = builtin("stolen-token").with_toggled(Defence::Roles);
    operator.clients[0].role = Role::Operator;
    assert!(violates(&operator, 1, Guarantee::Availability));
}

#[test]
fn a_flood_fails_on_quotas() {
    assert_defence_works(
        "stolen-token-flood",
        Guarantee::Availability,
        Defence::Quotas,
        refused(Refusal::QuotaExceeded),
    );
}

#[test]
fn a_stolen_token_expires() {
    let threat =
        ThreatScenario { token_lifetime: Duration::from_millis(150), ..builtin("stolen-token") };
    assert_eq!(
        attack_outcomes(&threat),
        [AttackOutcome::Succeeded, AttackOutcome::Refused(Refusal::TokenExpired)]
    );
    assert!(!violates(&threat, 1, Guarantee::Availability));
}

#[test]
fn a_stolen_key_serves_until_its_certificate_expires() {
    let mut threat = builtin("forged-heartbeat")
        .with_toggled(Defence::Certificates)
        .with_toggled(Defence::Rotation);
    threat.attacker.stolen_keys = vec!["w1".to_owned()];
    threat.certificate_lifetime = Duration::from_millis(600);
    assert_eq!(
        attack_outcomes(&threat),
        [
            AttackOutcome::Succeeded,
            AttackOutcome::Succeeded,
            AttackOutcome::Refused(Refusal::CertificateExpired)
        ]
    );
}

#[test]
fn a_stolen_key_opens_no_recorded_session() {
    let mut threat = builtin("curious-neighbour").with_toggled(Defence::Encryption);
    threat.attacker.stolen_keys = vec!["w1".to_owned(), "n1".to_owned()];
    assert!(!violates(&threat, 1, Guarantee::Confidentiality));
}

#[test]
fn an_altered_command_fails_on_signatures() {
    assert_defence_works(
        "altered-command",
        Guarantee::Authenticity,
        Defence::Signatures,
        refused(Refusal::NoSignature),
    );
    assert_defence_works(
        "altered-command",
        Guarantee::Authenticity,
        Defence::Encryption,
        // The attacker lacks the message that it would alter.
        Some(AttackOutcome::MissingInput),
    );
}

#[test]
fn an_edit_of_the_audit_log_shows_in_a_hash_chain() {
    assert_defence_works(
        "edited-audit-log",
        Guarantee::TamperEvidence,
        Defence::AuditChain,
        Some(AttackOutcome::Succeeded),
    );
    assert_eq!(
        AttackSimulation::run(&builtin("edited-audit-log").with_toggled(Defence::AuditChain), 1)
            .checker
            .failed_audits,
        [1]
    );
}

#[test]
fn rotation_prevents_an_outage_from_certificate_expiry() {
    assert_defence_works("expired-certificate", Guarantee::Availability, Defence::Rotation, None);
}

#[test]
fn a_captured_voter_makes_two_leaders_under_every_defence_and_an_outsider_does_not() {
    let captured = builtin("rogue-voter");
    assert_eq!(captured.defences.len(), Defence::ALL.len());
    let mut outside = captured.clone();
    outside.attacker.captured.clear();
    outside.attacker.links =
        parse_threat("attacker: {links: [{between: [all, all], can: [read, drop, forge]}]}")
            .attacker
            .links;
    let unguarded = ThreatScenario { defences: [].into(), ..outside.clone() };
    for seed in 0..10 {
        assert_eq!(
            [&captured, &outside, &unguarded].map(|threat| violates(
                threat,
                seed,
                Guarantee::ElectionSafety
            )),
            [true, false, true]
        );
    }
}

#[test]
fn a_vote_for_a_stale_log_loses_a_committed_entry() {
    let threat = parse_threat(
        "{control_nodes: 3, clients: [{name: A}], script: [{at: 100ms, who: A, does: {policy: lifo}}], attacker: {
          captured: [n3], links: [{between: [n1, n2], can: [drop]}],
          script: [{at: 80ms, tries: {drop: {between: [n1, n2], lasting: 1s}}}, {at: 80ms, tries: {vote_twice: n3}}]}}",
    );
    assert!((0..10).any(|seed| violates(&threat, seed, Guarantee::LeaderCompleteness)));
}

#[test]
fn a_captured_worker_gives_away_only_its_own_tasks() {
    // The first sentence of the run's report, in English, lists what the attacker knows.
    let knowledge = &builtin("captured-worker").run(1).facts[0].en;
    assert!(knowledge.contains("a secret input of B"), "{knowledge}");
    assert!(!knowledge.contains("of A"), "{knowledge}");
}

#[test]
fn an_attack_fails_without_the_required_capability() {
    for (name, capability) in [
        ("replayed-submit", Capability::Replay),
        ("eavesdropped-token", Capability::Forge),
        ("altered-command", Capability::Drop),
    ] {
        let mut threat = builtin(name);
        threat.attacker.links[0].can.retain(|granted| *granted != capability);
        assert_eq!(attack_outcomes(&threat), [AttackOutcome::NotCapable], "{name}");
    }
}

#[test]
fn only_certificate_expiry_causes_a_violation_without_an_attacker() {
    for (name, ..) in BUILTINS {
        let threat = ThreatScenario { attacker: Attacker::default(), ..builtin(name) };
        let violation = threat.run(1).violated;
        assert_eq!(violation.is_some(), *name == "expired-certificate", "{name}");
    }
}

#[test]
fn a_handshake_delays_a_message_by_one_round_trip() {
    let plain = builtin("altered-command");
    let sent = |threat: &ThreatScenario, label| {
        AttackSimulation::run(threat, 1)
            .recording
            .messages
            .into_iter()
            .find(|message| message.label == label)
            .expect("the message was sent")
    };
    let encrypted = plain.with_toggled(Defence::Encryption);
    let before = sent(&plain, "Drain w1").sent;
    let after = sent(&encrypted, "Drain w1").sent;
    assert_eq!(Some(after), sent(&encrypted, "Welcome").arrived);
    assert!((40_000..=48_000).contains(&(after - before)));
}

#[test]
fn report_lists_knowledge_attacks_and_the_effect_of_each_defence() {
    let facts: Vec<_> =
        builtin("eavesdropped-token").run(1).facts.into_iter().map(|fact| fact.en).collect();
    let expected = [
        "The attacker knows: the token of A.",
        "Of the cluster's messages it reads 1 and drops 0.",
        "It sends Cancel t1 as A: it succeeds.",
        "With encryption on, only the clients' own commands take effect, once each.",
        "With signatures on, only the clients' own commands take effect, once each.",
        "Switching any one of these defences does not change the outcome: certificates, rotation, tokens, roles, quotas, the audit chain.",
        "Encryption would cost 3 handshakes, delaying 3 of the messages by up to 42 ms.",
    ];
    assert_eq!(facts, expected);
}

#[test]
fn a_refused_copy_does_not_excuse_a_late_task() {
    let threat = parse_threat(
        "{clients: [{name: A}], defences: [signatures], script: [
            {at: 0ms, who: A, does: {submit: {work: 2s}}},
            {at: 50ms, who: A, does: {submit: {work: 10ms}}}],
          attacker: {links: [{between: [A, n1], can: [read, replay]}],
            script: [{at: 100ms, tries: {replay: A}}]}}",
    );
    assert_eq!(attack_outcomes(&threat), [AttackOutcome::Refused(Refusal::ReplayedSerial)]);
    assert!(violates(&threat, 1, Guarantee::Availability));
}

/// Returns a scenario in which the attacker replays the assignment of a running task of 200 ms.
fn replayed_assignment() -> ThreatScenario {
    parse_threat(
        "{clients: [{name: A}], script: [{at: 0ms, who: A, does: {submit: {work: 200ms}}}],
          attacker: {links: [{between: [n1, w1], can: [read, replay]}],
            script: [{at: 150ms, tries: {replay: n1}}]}}",
    )
}

#[test]
fn a_replayed_assignment_makes_a_command_take_effect_twice() {
    assert!(violates(&replayed_assignment(), 1, Guarantee::Authenticity));
    let encrypted = replayed_assignment().with_toggled(Defence::Encryption);
    assert!(!violates(&encrypted, 1, Guarantee::Authenticity));
}

#[test]
fn a_task_that_starts_again_on_its_worker_does_all_its_work() {
    let spans = replayed_assignment().run(1).spans;
    assert_eq!(spans.len(), 2);
    assert_eq!(spans[1].to - spans[1].from, 200_000);
}

#[test]
fn one_attempt_alters_one_command_and_lets_the_next_pass() {
    let threat = parse_threat(
        "{clients: [{name: A}], script: [
            {at: 50ms, who: A, does: {policy: fifo}},
            {at: 55ms, who: A, does: {submit: {work: 10ms}}}],
          attacker: {links: [{between: [A, n1], can: [read, drop, forge]}],
            script: [{at: 0ms, tries: {alter: {of: A, command: {policy: lifo}}}}]}}",
    );
    assert_eq!(attack_outcomes(&threat), [AttackOutcome::Succeeded]);
    assert_eq!(AttackSimulation::run(&threat, 1).attacker_state.dropped_count, 1);
    assert!(!violates(&threat, 1, Guarantee::Availability));
}

#[test]
fn a_second_vote_needs_the_power_to_intercept_the_request() {
    let mut threat = builtin("rogue-voter");
    threat.attacker.captured.clear();
    assert_eq!(attack_outcomes(&threat), [AttackOutcome::NotCapable]);
}

#[test]
fn a_run_that_ends_early_does_not_count_as_keeping_a_property() {
    // The only worker is dead. Without certificates, two leaders end the run before the deadline.
    let threat = parse_threat(
        "{control_nodes: 3, clients: [{name: A}], defences: [certificates], script: [
            {at: 0ms, who: n2, does: campaign},
            {at: 10ms, who: A, does: {submit: {work: 100ms}}},
            {at: 0ms, who: w1, does: crash}],
          attacker: {links: [{between: [all, n3], can: [read, drop, forge]}],
            script: [{at: 0ms, tries: {vote_twice: n3}}]}}",
    );
    let facts = threat.run(1).facts;
    let expected = "With certificates off, it no longer holds that a term has one leader.";
    assert!(facts.iter().any(|fact| fact.en == expected), "{facts:?}");
}
