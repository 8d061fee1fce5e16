//! Each rule is broken by a node with one bug, and the report names the rule and the line.

use super::{CORRECT, Edit, assert_passes, blamed_line, checker, edit, failure, test};
use serde_json::Value;
use std::fs;
use switchyard_own_raft::{Rule, RuleKind, SharedRaft, Stage, Verdict};

const ALWAYS_TRUNCATES: Edit = (
    "  let index = request.prevLogIndex;",
    "  node.log = node.log.slice(0, request.prevLogIndex);\n  let index = request.prevLogIndex;",
);
const COUNTS_OLD_ENTRIES: Edit = (" && termAt(node, index) === node.term", "");
const COMPARES_LENGTHS: Edit =
    ("isFree && isUpToDate", "isFree && request.lastLogIndex >= node.log.length");
const VOTE_IS_NOT_SAVED: Edit =
    ("node.votedFor = from;\n    persist(node);", "node.votedFor = from;");
const SET_ELECTION_TIMER: &str = "setTimer(\"election\", 150, 300);";

/// Asserts that the node with `bug` breaks `rule` within 200 walks and 20 events, and that the blamed
/// line starts with `line`.
#[track_caller]
fn assert_found(bug: Edit, rule: Rule, line: &str) {
    let source = edit(CORRECT, &[bug]);
    let stage = if rule == Rule::Progress { Stage::Replication } else { rule.stage() };
    // A rule of speed is reported only when all walks are taken.
    let walks = if rule.kind() == RuleKind::Speed { 25 } else { 200 };
    let failure = failure(test(&source, stage, walks));

    assert_eq!(failure.rule, rule, "{}", failure.headline.en);
    assert!(failure.run.steps.len() <= 20, "{:?}", failure.schedule);
    let blamed = blamed_line(&source, &failure);
    assert!(blamed.starts_with(line), "{blamed}: {}", failure.headline.en);
}

#[test]
fn the_five_classic_bugs_are_found_with_their_lines() {
    assert_found(ALWAYS_TRUNCATES, Rule::KeepEntries, "node.log = node.log.slice(0, request.");
    assert_found(COUNTS_OLD_ENTRIES, Rule::CommitOwnTerm, "node.commitIndex = index;");
    assert_found(COMPARES_LENGTHS, Rule::UpToDateVote, "node.votedFor = from;");
    assert_found(VOTE_IS_NOT_SAVED, Rule::Durability, "node.votedFor = from;");
    let always_restarts = (
        "  if (voteGranted) {",
        "  if (request.term === node.term) restartElectionTimer();\n  if (voteGranted) {",
    );
    assert_found(always_restarts, Rule::RefusalKeepsTimer, SET_ELECTION_TIMER);
}

#[test]
fn each_rule_of_elections_can_be_broken() {
    let lowers_term = ("node.term += 1;", "node.term = node.term === 1 ? 0 : node.term + 1;");
    assert_found(lowers_term, Rule::TermsRise, "node.term = node.term === 1");
    assert_found(("&& isFree &&", "&&"), Rule::OneVote, "node.votedFor = from;");
    let counts_refusals = ("  if (!reply.voteGranted) return;\n", "");
    assert_found(counts_refusals, Rule::MajorityOfVotes, "node.role = \"leader\";");
    let counts_old_votes = ("\"candidate\" || reply.term !== node.term", "\"candidate\"");
    assert_found(counts_old_votes, Rule::OldMessage, "node.role = \"leader\";");

    let grants_old_request =
        ("voteGranted = request.term", "voteGranted = node.votedFor === from || request.term");
    assert_found(grants_old_request, Rule::OldMessageKeepsTimer, SET_ELECTION_TIMER);

    let ignores_replies = (
        "message.term > node.term",
        "message.term > node.term && !message.type.endsWith(\"Reply\")",
    );
    assert_found(ignores_replies, Rule::NewTermInReply, "function on");
    let keeps_role = ("    becomeFollower(node);\n    persist", "    persist");
    assert_found(keeps_role, Rule::NewTerm, "function on");
    let stays_candidate =
        ("  becomeFollower(node);\n  restartElectionTimer();", "  restartElectionTimer();");
    assert_found(stays_candidate, Rule::CandidateYields, "function onAppendEntries(");
    let needs_longer_log = ("lastLogIndex >= node.log.length", "lastLogIndex > node.log.length");
    assert_found(needs_longer_log, Rule::Progress, "send(from, { type: \"RequestVoteReply\"");
    let sulks = ("isFree && isUpToDate", "isFree && isUpToDate && node.term !== 2");
    assert_found(sulks, Rule::FreeVote, "send(from, { type: \"RequestVoteReply\"");

    let keeps_timer = ("    persist(node);\n    restartElectionTimer();", "    persist(node);");
    assert_found(keeps_timer, Rule::TimerRestarts, "function onRequestVote(");
    let no_timer = ("\"heartbeat\");\n    restartElectionTimer();", "\"heartbeat\");");
    assert_found(no_timer, Rule::TimerRuns, "node.role = \"follower\";");
    let echoes_term = ("term: node.term, voteGranted", "term: request.term, voteGranted");
    assert_found(echoes_term, Rule::TruthfulMessages, "send(from, { type: \"RequestVoteReply\"");
    let misspelt = ("node.term, voteGranted }", "node.term, granted: voteGranted }");
    assert_found(misspelt, Rule::ValidCode, "send(from, { type: \"RequestVoteReply\"");
}

#[test]
fn each_rule_of_replication_can_be_broken() {
    let wrong_term = ("{ term: node.term, command }", "{ term: 1, command }");
    assert_found(wrong_term, Rule::LogSource, "node.log.push({ term: 1");
    let checks_only_length = (
        "termAt(node, request.prevLogIndex) !== request.prevLogTerm",
        "request.prevLogIndex > node.log.length",
    );
    assert_found(checks_only_length, Rule::ConsistencyCheck, "");
    assert_found(
        ("const copies = 1 +", "const copies = 2 +"),
        Rule::CommitByMajority,
        "node.commitIndex = index;",
    );
    let commits_all = ("Math.min(request.leaderCommit, index)", "index");
    assert_found(commits_all, Rule::FollowerCommit, "node.commitIndex = Math.max(");
    let assumes_whole_log = ("[from], reply.index)", "[from], node.log.length)");
    assert_found(assumes_whole_log, Rule::MatchIndex, "node.matchIndex[from] =");
    let overwrites = (
        "node.log.push({ term: node.term, command });",
        "node.log[0] = { term: node.term, command };",
    );
    assert_found(overwrites, Rule::LeaderAppendOnly, "node.log[0] =");
}

#[test]
fn a_node_comes_back_as_a_follower() {
    let source = edit(
        CORRECT,
        &[
            ("save({ term: node.term, votedFor: node.votedFor, log: node.log })", "save(node)"),
            (
                "  node.commitIndex = 0;\n",
                "  node.commitIndex = 0;\n  Object.assign(node, saved);\n",
            ),
        ],
    );
    let failure = failure(test(&source, Stage::Persistence, 25));
    assert!(failure.clues.iter().any(|clue| clue.note.en.contains("came back as a leader")));

    let only_stands =
        ("Object.assign(node, saved);", "if (saved?.role === 'candidate') node.role = saved.role;");
    let source = edit(
        &source,
        &[
            only_stands,
            ("  node.term = saved ?", "  node.votes = [node.id];\n  node.term = saved ?"),
        ],
    );
    let failure = self::failure(test(&source, Stage::Persistence, 25));
    assert_eq!(failure.rule, Rule::StartsAsFollower, "{}", failure.headline.en);
    assert!(blamed_line(&source, &failure).starts_with("if (saved?.role"));
}

#[test]
fn a_change_that_is_not_saved_fails_at_its_step() {
    let source = edit(CORRECT, &[("command });\n  persist(node);", "command });")]);
    let failure = failure(test(&source, Stage::Persistence, 25));
    assert_eq!((failure.rule, failure.run.steps.len()), (Rule::Durability, 4));
    assert!(blamed_line(&source, &failure).starts_with("node.log.push"));
}

#[test]
fn an_index_beyond_a_batch_is_found_in_the_first_walks() {
    let commits_log = (
        "Math.min(request.leaderCommit, index)",
        "Math.min(request.leaderCommit, node.log.length)",
    );
    let acknowledges_log = ("success: true, index }", "success: true, index: node.log.length }");
    for size in [1, 2, 5, 16] {
        let batch = format!("slice(prevLogIndex, prevLogIndex + {size})");
        for (bug, rule) in
            [(commits_log, Rule::FollowerCommit), (acknowledges_log, Rule::MatchIndex)]
        {
            let source = edit(CORRECT, &[("slice(prevLogIndex)", &batch), bug]);
            assert_eq!(failure(test(&source, Stage::Replication, 8)).rule, rule, "{size}");
        }
    }
}

#[test]
fn a_commit_beyond_a_batch_is_found_if_the_leader_pipelines() {
    let edits = [
        ("slice(prevLogIndex)", "slice(prevLogIndex, prevLogIndex + 5)"),
        (
            "node.commitIndex,\n  });",
            "node.commitIndex,\n  });\n  node.nextIndex[peer] = Math.min(prevLogIndex + 5, node.log.length) + 1;",
        ),
        ("success: false };", "success: false, index: request.prevLogIndex };"),
        (
            "node.nextIndex[from] -= 1;",
            "node.nextIndex[from] = Math.max(node.matchIndex[from] + 1, reply.index - 8);",
        ),
    ];
    let correct = edit(CORRECT, &edits);
    assert_passes("pipelined batches", &correct, Stage::Replication, 8);

    let bug = (
        "Math.min(request.leaderCommit, index)",
        "Math.min(request.leaderCommit, node.log.length)",
    );
    let failure = failure(test(&edit(&correct, &[bug]), Stage::Replication, 8));
    assert_eq!(failure.rule, Rule::FollowerCommit);
}

#[test]
fn a_rule_of_safety_is_reported_before_one_of_speed() {
    let always_restarts = (
        "  node.role = \"follower\";\n}",
        "  node.role = \"follower\";\n  restartElectionTimer();\n}",
    );
    let slow = edit(CORRECT, &[always_restarts]);
    assert_eq!(failure(test(&slow, Stage::Replication, 50)).rule, Rule::RefusalKeepsTimer);

    let unsafe_too = edit(&slow, &[COUNTS_OLD_ENTRIES]);
    assert_eq!(failure(test(&unsafe_too, Stage::Replication, 200)).rule, Rule::CommitOwnTerm);
}

#[test]
fn a_refusal_that_is_answered_at_once_is_explained_like_any_other() {
    let source = edit(CORRECT, &[("    node.nextIndex[from] -= 1;\n", "")]);
    let failure = failure(test(&source, Stage::Replication, 200));
    assert!(failure.headline.en.contains("does not go back"), "{}", failure.headline.en);
    assert!(blamed_line(&source, &failure).starts_with("function onAppendEntriesReply"));
}

#[test]
fn a_lack_of_progress_is_explained() {
    let cases = [
        (("\"election\", 150, 300", "\"election\", 150, 150"), "keep splitting the vote"),
        (("\"election\", 150, 300", "\"election\", 9000, 12000"), "No election timer fires"),
        (
            (
                "isFree && isUpToDate",
                "isFree && isUpToDate && request.lastLogIndex >= node.log.length",
            ),
            "counts for more than length",
        ),
        (("\"heartbeat\", 50, 50", "\"heartbeat\", 400, 400"), "without a message from"),
        (("node.votes = [node.id];", "node.votes = [];"), "did not become the leader"),
        (("  node.log.push({ term: node.term, command });\n", ""), "did not append command"),
        (
            ("    node.nextIndex[from] -= 1;\n    sendEntries(node, from);\n", ""),
            "does not go back",
        ),
        (("const copies = 1 +", "const copies ="), "never commits it"),
        (("leaderCommit: node.commitIndex", "leaderCommit: 0"), "no leaderCommit tells"),
        (("Math.min(request.leaderCommit, index)", "0"), "its commitIndex stays below"),
    ];
    for (bug, explanation) in cases {
        let failure = failure(test(&edit(CORRECT, &[bug]), Stage::Replication, 400));
        assert_eq!(failure.rule, Rule::Progress, "{bug:?}: {}", failure.headline.en);
        assert!(failure.headline.en.contains(explanation), "{bug:?}: {}", failure.headline.en);
    }
}

#[test]
fn a_broken_rule_leads_to_a_violated_property() {
    let cases = [
        (VOTE_IS_NOT_SAVED, Stage::Persistence),
        (ALWAYS_TRUNCATES, Stage::Replication),
        (COMPARES_LENGTHS, Stage::Replication),
        (COUNTS_OLD_ENTRIES, Stage::Replication),
    ];
    for (bug, stage) in cases {
        let checker = checker(&edit(CORRECT, &[bug]));
        let failure = failure(checker.test(stage, 200, &mut |_| true));
        let consequence = checker.find_consequence(&failure, &mut |_| true).unwrap();
        assert!(consequence.rule.property_name(Default::default()).is_some(), "{bug:?}");
    }
}

#[test]
fn a_failure_is_repeated_by_its_schedule_until_the_bug_is_fixed() {
    let no_commit = ("const copies = 1 +", "const copies =");
    for bug in [ALWAYS_TRUNCATES, no_commit] {
        let source = edit(CORRECT, &[bug]);
        let found = failure(test(&source, Stage::Replication, 200));

        let repeated = checker(&source).replay(Stage::Replication, &found.schedule).unwrap();
        assert_eq!((repeated.headline, repeated.run), (found.headline, found.run));
        assert_eq!(checker(CORRECT).replay(Stage::Replication, &found.schedule), None);
    }
}

#[test]
fn a_second_test_gives_the_same_verdict_from_remembered_answers() {
    let checker = checker(&edit(CORRECT, &[ALWAYS_TRUNCATES]));
    let first = checker.test(Stage::Replication, 200, &mut |_| true);
    assert_eq!(checker.test(Stage::Replication, 200, &mut |_| true), first);
}

#[test]
fn a_test_can_be_cancelled() {
    let verdict = checker(CORRECT).test(Stage::Election, 200, &mut |walks| walks < 2);
    assert_eq!(verdict, Verdict::Cancelled);
}

#[test]
fn a_link_holds_a_failure_and_refuses_a_run_that_refers_to_nothing() {
    let source = edit(CORRECT, &[ALWAYS_TRUNCATES]);
    let found = failure(test(&source, Stage::Replication, 200));
    let mut shared = SharedRaft { stage: found.stage, source: Some(source), failure: Some(found) };
    assert_eq!(SharedRaft::decode(&shared.encode().unwrap()).as_ref(), Some(&shared));

    shared.failure.as_mut().unwrap().run.messages.clear();
    assert_eq!(shared.encode(), None);
}

#[test]
fn each_exercise_fails_for_its_bug_and_passes_once_it_is_fixed() {
    let read = |name: &str| {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../static/own-raft/bugs");
        fs::read_to_string(format!("{folder}/{name}")).unwrap()
    };
    let index: Vec<Value> = serde_json::from_str(&read("index.json")).unwrap();
    let fixes: Vec<Value> =
        serde_json::from_str(include_str!("../../nodes/bug_fixes.json")).unwrap();
    let rules = [
        Rule::RefusalKeepsTimer,
        Rule::Durability,
        Rule::UpToDateVote,
        Rule::KeepEntries,
        Rule::CommitOwnTerm,
    ];
    assert_eq!(index.len(), rules.len());

    for (number, ((exercise, fix), rule)) in (1..).zip(index.iter().zip(&fixes).zip(rules)) {
        let name = format!("{number}.js");
        let source = read(&name);
        let stage = Stage::from_name(exercise["stage"].as_str().unwrap()).unwrap();
        let failure = failure(test(&source, stage, 100));
        assert_eq!(failure.rule, rule, "{name}");
        assert!(failure.run.steps.len() <= 20, "{name}");

        let fix = (fix["from"].as_str().unwrap(), fix["to"].as_str().unwrap());
        assert_passes(&name, &edit(&source, &[fix]), stage, 20);
    }
}
