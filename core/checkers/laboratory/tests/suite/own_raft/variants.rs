//! Correct nodes pass, however they differ from the usual one, and each stage asks only for its part.

use super::{CORRECT, Edit, assert_passes, checker, edit, failure, test};
use switchyard_laboratory::external::Checker;
use switchyard_own_raft::{Batch, BatchResult, CodeError, Program, Remark, Rule, Stage, Verdict};

const VARIANTS: [(&str, &[Edit]); 12] = [
    (
        "a leader that keeps cancelling its election timer",
        &[(
            "  if (message.term > node.term) {",
            "  if (node.role === \"leader\") cancelTimer(\"election\");\n  if (message.term > node.term) {",
        )],
    ),
    (
        "no-ops",
        &[(
            "  cancelTimer(\"election\");",
            "  cancelTimer(\"election\");\n  node.log.push({ term: node.term, command: null });\n  persist(node);",
        )],
    ),
    (
        "pipelining",
        &[
            (
                "    leaderCommit: node.commitIndex,\n  });",
                "    leaderCommit: node.commitIndex,\n  });\n  node.nextIndex[peer] = node.log.length + 1;",
            ),
            ("success: false };", "success: false, index: request.prevLogIndex };"),
            (
                "= node.matchIndex[from] + 1;",
                "= Math.max(node.nextIndex[from], node.matchIndex[from] + 1);",
            ),
            (
                "node.nextIndex[from] > node.matchIndex[from] + 1",
                "reply.index > node.matchIndex[from] && reply.index < node.nextIndex[from]",
            ),
            ("node.nextIndex[from] -= 1;", "node.nextIndex[from] = reply.index;"),
        ],
    ),
    ("one entry per message", &[("slice(prevLogIndex)", "slice(prevLogIndex, prevLogIndex + 1)")]),
    ("two entries per message", &[("slice(prevLogIndex)", "slice(prevLogIndex, prevLogIndex + 2)")]),
    ("five entries per message", &[("slice(prevLogIndex)", "slice(prevLogIndex, prevLogIndex + 5)")]),
    (
        "batches, and a follower that remembers how far its log is verified",
        &[
            ("slice(prevLogIndex)", "slice(prevLogIndex, prevLogIndex + 2)"),
            (
                "  node.commitIndex = Math.max(node.commitIndex, Math.min(request.leaderCommit, index));",
                "  if (node.verified?.term === node.term) index = Math.max(index, node.verified.index);
                node.verified = { term: node.term, index };
                node.commitIndex = Math.max(node.commitIndex, Math.min(request.leaderCommit, index));",
            ),
        ],
    ),
    (
        "entries of a class, and a follower that answers an old request with its commit index",
        &[
            ("function start(", "class Entry { constructor(term, command) { this.term = term; this.command = command; } }\nfunction start("),
            ("{ term: node.term, command }", "new Entry(node.term, command)"),
            (
                "  if (termAt(node, request.prevLogIndex) !==",
                "  if (request.prevLogIndex < node.commitIndex) return send(from, { ...refusal, success: true, index: node.commitIndex });\n  if (termAt(node, request.prevLogIndex) !==",
            ),
        ],
    ),
    (
        "batches, and indexes that are verified by their terms",
        &[
            ("slice(prevLogIndex)", "slice(prevLogIndex, prevLogIndex + 2)"),
            ("    leaderCommit:", "    commitTerm: termAt(node, node.commitIndex),\n    leaderCommit:"),
            (
                "  send(from, { type: \"AppendEntriesReply\", term: node.term, success: true, index });",
                "  if (termAt(node, request.leaderCommit) === request.commitTerm) node.commitIndex = Math.max(node.commitIndex, request.leaderCommit);
                send(from, { ...refusal, success: true, index, last: node.log.length, lastTerm: termAt(node, node.log.length) });",
            ),
            ("[from], reply.index)", "[from], termAt(node, reply.last) === reply.lastTerm ? reply.last : reply.index)"),
        ],
    ),
    (
        "replication only at heartbeats",
        &[
            ("  persist(node);\n  sendHeartbeats(node);", "  persist(node);"),
            ("    sendEntries(node, from);\n", ""),
        ],
    ),
    (
        "truncation at a failed consistency check",
        &[(
            "request.prevLogTerm) return send(from, refusal);",
            "request.prevLogTerm) {\n    node.log = node.log.slice(0, request.prevLogIndex - 1);\n    persist(node);\n    return send(from, refusal);\n  }",
        )],
    ),
    (
        "slow timers, one entry per heartbeat, and a commit index that may fall",
        &[
            ("\"election\", 150, 300", "\"election\", 1000, 2000"),
            ("\"heartbeat\", 50, 50", "\"heartbeat\", 400, 400"),
            ("slice(prevLogIndex)", "slice(prevLogIndex, prevLogIndex + 1)"),
            ("    sendEntries(node, from);\n", ""),
            (
                "node.commitIndex = Math.max(node.commitIndex, Math.min(request.leaderCommit, index));",
                "if (request.leaderCommit > node.commitIndex) node.commitIndex = Math.min(request.leaderCommit, index);",
            ),
        ],
    ),
];

fn assert_variants_pass(walks: u32) {
    for (name, edits) in VARIANTS {
        assert_passes(name, &edit(CORRECT, edits), Stage::Persistence, walks);
    }
}

#[test]
fn correct_variants_pass() {
    assert_variants_pass(40);
}

#[test]
#[ignore = "with --all"]
fn correct_variants_pass_ten_thousand_walks() {
    assert_variants_pass(10_000);
}

/// The word `try` turns the harness's sharing of frozen values off.
#[test]
fn the_sharing_of_values_changes_no_answer() {
    struct Twins([Box<dyn Program>; 2]);
    impl Program for Twins {
        fn call(&mut self, request: &str) -> Result<String, CodeError> {
            let [shared, plain] = self.0.each_mut().map(|program| program.call(request));
            assert_eq!(shared, plain, "{request}");
            shared
        }
    }

    let aliases: &[Edit] = &[(
        "  if (message.term > node.term) {",
        "  node.isSame = node.last === node.log.at(-1) || node.copy === node.peers;
        node.last = node.log.at(-1);
        node.copy = node.peers;
        node.peers.sort();
        if (node.last && message.term % 3 === 0) node.last.seen = message.term % 2;
        if (message.term % 2) delete node.extra; else node.extra = message.term % 4 ? -0 : undefined;
        node.sign = String(1 / (node.zero ?? 1));
        node.zero = message.term % 3 ? 0 : -0;
        if (message.term > node.term) {",
    )];
    for edits in VARIANTS.map(|(_, edits)| edits).into_iter().chain([aliases]) {
        let source = edit(CORRECT, edits);
        let sources = [source.clone(), source + "function unused() { try {} catch {} }"];
        let twins = Twins(sources.map(|source| switchyard_quickjs::load(&source).unwrap()));
        let verdict = Checker::new(Box::new(twins)).test(Stage::Persistence, 10, &mut |_| true);
        assert!(matches!(verdict, Verdict::Passed { .. }), "{verdict:?}");
    }
}

#[test]
fn an_index_that_falls_gets_a_remark() {
    let remarks = |edits: &[Edit]| {
        let batch =
            Batch { stage: Stage::Replication, walks: 0..60, total_walks: 60, checks_speed: true };
        match checker(&edit(CORRECT, edits)).test_batch(&batch, &mut |_| true) {
            BatchResult::Finished { remarks, slow: None, .. } => remarks,
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(remarks(&[]), []);
    let takes_any_index = ("Math.max(node.matchIndex[from], reply.index)", "reply.index");
    assert_eq!(remarks(&[takes_any_index]), [Remark::MatchIndexFalls]);
    let takes_any_commit = (
        "Math.max(node.commitIndex, Math.min(request.leaderCommit, index))",
        "Math.min(request.leaderCommit, index)",
    );
    assert_eq!(remarks(&[takes_any_commit]), [Remark::CommitIndexFalls]);
}

#[test]
fn the_starter_fails_stage_1() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../static/own-raft/raft.js");
    let failure = failure(test(&std::fs::read_to_string(path).unwrap(), Stage::Election, 200));
    assert_eq!((failure.rule, failure.run.steps.len()), (Rule::TimerRuns, 0));
}

#[test]
fn a_node_that_only_elects_passes_only_stage_1() {
    let source = include_str!("../../nodes/election_only.js");
    assert_passes("elections", source, Stage::Election, 100);
    for stage in [Stage::Replication, Stage::Persistence] {
        assert_eq!(failure(test(source, stage, 200)).rule, Rule::ValidCode);
    }
}

#[test]
fn a_node_that_saves_nothing_fails_only_stage_3() {
    let save = "  save({ term: node.term, votedFor: node.votedFor, log: node.log });\n";
    let source = edit(CORRECT, &[(save, "")]);
    assert_passes("no saving", &source, Stage::Replication, 40);
    assert_eq!(failure(test(&source, Stage::Persistence, 200)).rule, Rule::Durability);
}
