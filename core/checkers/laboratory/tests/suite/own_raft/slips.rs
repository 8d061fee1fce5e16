//! An ordinary programming mistake is reported with what is needed to mend it.

use super::{CORRECT, Edit, assert_passes, blamed_line, edit, failure, test};
use switchyard_own_raft::{Failure, Stage};

fn failure_of(edits: &[Edit]) -> (String, Failure) {
    let source = edit(CORRECT, edits);
    let failure = failure(test(&source, Stage::Persistence, 100));
    (source, failure)
}

/// Asserts that the blamed line or a clue says `words` about the line that `slip` has changed.
#[track_caller]
fn assert_named(slip: Edit, words: &str) {
    let (source, failure) = failure_of(&[slip]);
    let line = source.lines().zip(CORRECT.lines()).position(|(new, old)| new != old).unwrap() + 1;

    let blamed = failure.line.iter().map(|line| (Some(line.number), &line.note.en));
    let notes: Vec<_> =
        blamed.chain(failure.clues.iter().map(|clue| (clue.line, &clue.note.en))).collect();
    let names_it =
        |(number, note): &(_, &String)| *number == Some(line as u32) && note.contains(words);
    assert!(notes.iter().any(names_it), "line {line}: {notes:?}");
}

#[test]
fn a_misspelt_name_is_given_with_the_one_that_was_meant() {
    assert_named(("!reply.voteGranted", "!reply.votegranted"), "Did you mean voteGranted?");
    assert_named(("node.votes.length", "node.votes.lenght"), "Did you mean length?");
    assert_named(
        ("reply.index)", "reply.matchIndex)"),
        "message.matchIndex, which does not exist. Did you mean index?",
    );
    assert_named(("request.term === node.term", "request.term === node.currentTerm"), "mean term?");
    assert_named(("saved.votedFor", "saved.votedfor"), "saved.votedfor");
    assert_named(("node.commitIndex = index;", "node.comitIndex = index;"), "mean commitIndex?");
    assert_named(("!== \"candidate\"", "!== \"Candidate\""), "Did you mean \"candidate\"?");
    assert_named(("=== \"RequestVoteReply", "=== \"VoteResponse"), "mean \"RequestVoteReply\"?");
    assert_named(("node.votes.push(", "node.votes.add("), "Did you mean push?");
}

#[test]
fn an_assignment_in_a_condition_is_the_only_line_that_is_named() {
    let slips = [
        ("message.type === \"RequestVote\")", "message.type = \"RequestVote\")"),
        ("if (name === ", "if (name = "),
        ("if (node.role === ", "if (node.role = "),
        ("if (index === 0)", "if (index = 0)"),
        ("(request.lastLogTerm === lastTerm", "(request.lastLogTerm = lastTerm"),
    ];
    for slip in slips {
        let (source, failure) = failure_of(&[slip]);
        assert!(blamed_line(&source, &failure).contains(slip.1), "{slip:?}: {:?}", failure.line);
        let cause = format!("The condition on line {} assigns", failure.line.unwrap().number);
        assert!(failure.headline.en.starts_with(&cause), "{}", failure.headline.en);
        assert_eq!(failure.clues, [], "{slip:?}");
    }
}

#[test]
fn an_assignment_that_is_meant_or_has_no_effect_is_not_blamed() {
    let bug = ("  if (!reply.voteGranted) return;\n", "");
    let meant = [
        "let peer;\n  const peers = [...node.peers];\n  while (peer = peers.shift()) {",
        "if ((node.hasStood = true)) for (const peer of node.peers) {",
        "if (node.role = \"candidate\") for (const peer of node.peers) {",
    ];
    for head in meant {
        let edited = format!("{head}\n    send(peer, {{");
        let rewrite = ("for (const peer of node.peers) {\n    send(peer, {", edited.as_str());
        assert_passes(head, &edit(CORRECT, &[rewrite]), Stage::Election, 5);

        let (source, failure) = failure_of(&[rewrite, bug]);
        assert_eq!(blamed_line(&source, &failure), "node.role = \"leader\";", "{head}");
    }
}

#[test]
fn the_clues_of_an_exception_are_about_its_statement() {
    let call = ("node.votes.length)", "node.votes.length())");
    assert_named(call, "called node.votes.length, which is the value 2");
    let (_, failure) = failure_of(&[call]);
    assert!(failure.headline.en.ends_with("node.votes.length is not a function"));
    assert_eq!(failure.clues.len(), 1, "{:?}", failure.clues);

    for statement in ["isFree = request.term > 0;", "null.term = 1;"] {
        let block = format!("if (voteGranted) {{\n    {statement}");
        let (source, failure) = failure_of(&[("if (voteGranted) {", &block)]);
        assert_eq!(blamed_line(&source, &failure), statement);
        assert_eq!(failure.clues, [], "{statement}");
    }
}

#[test]
fn an_exception_shows_its_output_callers_state_and_the_index_that_caused_it() {
    let low_index = ("[from] = node.matchIndex[from] + 1;", "[from] = node.matchIndex[from];");
    assert_named(low_index, "set its nextIndex");

    let probe =
        ("[peer] - 1;", "[peer] - 1; node.probe = prevLogIndex; console.log(prevLogIndex);");
    let (source, failure) = failure_of(&[low_index, probe]);
    assert!(blamed_line(&source, &failure).starts_with("return index <="));
    let caller = failure.line.unwrap().callers[0];
    assert_eq!(source.lines().nth(caller as usize - 1), Some("  send(peer, {"));

    let step = failure.run.steps.last().unwrap();
    assert_eq!(step.console.last().unwrap(), "-1");
    assert!(step.json.contains("\"probe\":-1"), "{}", step.json);
}

#[test]
fn output_survives_an_invalid_field_and_an_endless_loop() {
    for statement in ["node.term = \"one\";", "for (;;) {}", "send(node.id, {});"] {
        let (_, failure) =
            failure_of(&[("node.term += 1;", &format!("console.log(7); {statement}"))]);
        assert_eq!(failure.run.steps.last().unwrap().console, ["7"], "{statement}");
    }
}

#[test]
fn the_line_that_sent_a_wrong_value_is_a_clue() {
    assert_named(("true, index }", "true, index: index + 1 }"), "sent the AppendEntriesReply");
}

#[test]
fn the_statements_of_the_last_step_have_the_values_that_they_read() {
    let (source, failure) = failure_of(&[("return 2 * count", "2 * count")]);
    let statement = failure.statements.last().unwrap();
    assert!(source.lines().nth(statement.line as usize - 1).unwrap().starts_with("  2 * count"));
    assert!(statement.values[0].starts_with("node.peers.length: "), "{statement:?}");
}
