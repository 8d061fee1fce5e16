//! A recorded failure for the tests of this module.

use switchyard_own_raft::{
    Cause, Entry, Event, Failure, Message, MessageKind, NodeState, Role, Rule, Run, Schedule, Stage,
};
use switchyard_text::Text;

/// Returns three steps, 10 ms apart. In the last one, a late heartbeat makes n2 delete its entry.
pub fn truncation() -> Failure {
    let event = |node, cause, time, role, has_entry: bool| {
        let log = Vec::from_iter(has_entry.then_some(Entry { term: 1, command: Some(1) }));
        Event {
            node,
            cause,
            summary: Text::default(),
            time: Some(time),
            json: format!("{{\"term\":1,\"log\":{}}}", serde_json::to_string(&log).unwrap()),
            state: NodeState { term: 1, role, log, ..NodeState::default() },
            saved: None,
            election_timer: Some((0, 200_000)),
            console: Vec::new(),
        }
    };
    let message = |arrived: usize| Message {
        from: 0,
        to: 1,
        kind: MessageKind::AppendEntries,
        term: 1,
        granted: None,
        entries: None,
        json: r#"{"entries":[],"term":1,"type":"AppendEntries"}"#.to_owned(),
        sent: 1,
        arrived: Some(arrived),
        is_copy: false,
        due: Some(10_000 * arrived as u64),
    };
    let run = Run {
        nodes: ["n1", "n2", "n3"].map(str::to_owned).to_vec(),
        starts: Vec::new(),
        steps: vec![
            event(0, Cause::Command(1), 10_000, Role::Leader, true),
            event(1, Cause::Message(1), 20_000, Role::Follower, true),
            event(1, Cause::Message(0), 30_000, Role::Follower, false),
        ],
        messages: vec![message(3), message(2)],
    };
    Failure {
        stage: Stage::Replication,
        rule: Rule::KeepEntries,
        headline: Text::default(),
        node: Some(1),
        field: Some("log".to_owned()),
        index: Some(1),
        line: None,
        clues: Vec::new(),
        statements: Vec::new(),
        run,
        schedule: Schedule::default(),
        shortened_from: 3,
        walks: 1,
    }
}
