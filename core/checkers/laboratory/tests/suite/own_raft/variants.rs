//! Correct nodes pass, however they differ from the usual one, and each stage asks only for its part.

use super::{CORRECT, Edit, assert_passes, edit, failure, test};
use switchyard_own_raft::{Rule, Stage};

const VARIANTS: [(&str, &[Edit]); 7] = [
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
