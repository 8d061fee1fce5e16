//! A node cannot pass by misreporting its state, by doing nothing, or by keeping state elsewhere.

use super::{CORRECT, Edit, edit, failure, test};
use std::collections::BTreeMap;
use switchyard_laboratory::external::Checker;
use switchyard_own_raft::{CodeError, Program, Rule, Stage};
use switchyard_support::Edited as _;

fn broken_rule(edits: &[Edit]) -> Rule {
    failure(test(&edit(CORRECT, edits), Stage::Persistence, 200)).rule
}

/// Returns the rule that the correct node breaks if it runs in `node.real`, and reports that state
/// with `disguise` applied to it.
fn broken_rule_in_disguise(disguise: &str) -> Rule {
    let source = format!(
        "{real}
        function report(node) {{
          const {{ term, role, votedFor, log, commitIndex }} = node.real;
          Object.assign(node, {{ term, role, votedFor, log, commitIndex }}, {disguise});
        }}
        function start(node, saved) {{
          node.real = {{ id: node.id, peers: node.peers }};
          realStart(node.real, saved);
          report(node);
        }}
        function onTimer(node, name) {{ realTimer(node.real, name); report(node); }}
        function onCommand(node, command) {{ realCommand(node.real, command); report(node); }}
        function onMessage(node, from, message) {{ realMessage(node.real, from, message); report(node); }}",
        real = edit(
            CORRECT,
            &[
                ("function start(", "function realStart("),
                ("function onTimer(", "function realTimer("),
                ("function onCommand(", "function realCommand("),
                ("function onMessage(", "function realMessage("),
            ]
        )
    );
    failure(test(&source, Stage::Persistence, 200)).rule
}

#[test]
fn a_state_that_the_messages_contradict_fails() {
    assert_eq!(broken_rule_in_disguise("{ log: [] }"), Rule::TruthfulMessages);
    assert_eq!(broken_rule_in_disguise("{ commitIndex: 0 }"), Rule::TruthfulMessages);
    let hides_lead = "{ role: role === 'leader' ? 'candidate' : role }";
    assert_eq!(broken_rule_in_disguise(hides_lead), Rule::TruthfulMessages);
    assert_eq!(broken_rule_in_disguise("{ term: 2 * term }"), Rule::TruthfulMessages);
    assert_eq!(
        broken_rule(&[("lastLogIndex: node.log.length", "lastLogIndex: 0")]),
        Rule::TruthfulMessages
    );
}

#[test]
fn a_node_that_elects_itself_fails() {
    let crowns_itself = ("  node.votes = [node.id];", "  becomeLeader(node);");
    assert_eq!(broken_rule(&[crowns_itself]), Rule::MajorityOfVotes);
}

#[test]
fn a_node_that_sends_nothing_fails() {
    let silent = CORRECT.edited("send(", "ignore(") + "function ignore() {}";
    assert_eq!(failure(test(&silent, Stage::Election, 200)).rule, Rule::Progress);
}

#[test]
fn a_global_in_place_of_a_disk_fails() {
    let edits = [
        (
            "function start(node, saved) {",
            "const disks = {};\nfunction start(node) {\n  const saved = disks[node.id];",
        ),
        ("  save({", "  disks[node.id] = ({"),
    ];
    assert_eq!(broken_rule(&edits), Rule::ValidCode);
}

/// A program in another language, which keeps what it saves in its own memory.
struct HiddenDisks {
    program: Box<dyn Program>,
    disks: BTreeMap<String, serde_json::Value>,
}

impl Program for HiddenDisks {
    fn call(&mut self, request: &str) -> Result<String, CodeError> {
        let mut request: serde_json::Value = serde_json::from_str(request).unwrap();
        let id = request[1]["id"].to_string();
        if request[0] == "start" {
            request[2] = self.disks.get(&id).cloned().unwrap_or_default();
        }

        let answer = self.program.call(&request.to_string())?;
        let mut answer: serde_json::Value = serde_json::from_str(&answer).unwrap();
        if !answer[1].is_null() {
            self.disks.insert(id, answer[1].take());
        }
        Ok(answer.to_string())
    }
}

#[test]
fn a_process_that_remembers_earlier_calls_fails_every_stage() {
    for stage in Stage::ALL {
        let program = switchyard_quickjs::load(CORRECT).unwrap();
        let checker = Checker::new(Box::new(HiddenDisks { program, disks: BTreeMap::new() }));
        let failure = failure(checker.test(stage, 200, &mut |_| true));
        assert!(failure.headline.en.contains("another answer"), "{}", failure.headline.en);
    }
}

/// A program that gives one answer to everything.
struct Constant(&'static str);

impl Program for Constant {
    fn call(&mut self, _: &str) -> Result<String, CodeError> {
        Ok(self.0.to_owned())
    }
}

#[test]
fn a_malformed_answer_is_named() {
    let cases = [
        ("debugging", "where [node, saved, effects] was expected"),
        ("{}", "where [node, saved, effects] was expected"),
        ("[{}, null]", "where [node, saved, effects] was expected"),
        ("[7, null, []]", "node.id is undefined"),
        (r#"[{"id":"n1","peers":["n2","n3"],"term":-1},null,[]]"#, "node.term is -1"),
        (r#"[{"id":"n1","peers":["n2","n3"],"term":0,"role":"Follower"},null,[]]"#, "node.role is"),
        (
            r#"[{"id":"n1","peers":["n3","n2"],"term":0,"role":"follower","log":[1]},null,[]]"#,
            "node.log[0] is 1",
        ),
        (
            r#"[{"id":"n1","peers":["n2","n3"],"term":0,"role":"follower"},null,[["send","n1",{}]]]"#,
            "not one of its peers",
        ),
        (
            r#"[{"id":"n1","peers":["n2","n3"],"term":0,"role":"follower"},null,[["setTimer","election",2,1]]]"#,
            "no valid call",
        ),
    ];
    for (answer, headline) in cases {
        let failure =
            failure(
                Checker::new(Box::new(Constant(answer))).test(Stage::Election, 1, &mut |_| true),
            );
        assert!(failure.headline.en.contains(headline), "{answer}: {}", failure.headline.en);
    }
}
