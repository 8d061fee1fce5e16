//! Tests of Raft membership changes and read modes, driven step by step through user inputs.

use switchyard_base::clock::{Duration, Time};
use switchyard_consensus::raft::{ReadRule, Why};
use switchyard_consensus::{Refusal, Role};
use switchyard_scenario::{ControlReadMode, Input, Scenario};
use switchyard_session::session::Session;
use switchyard_trace::trace::{Event, EventKind};

fn raft_session(extra_raft_params: &str) -> Session {
    let text = format!(
        "version: 1
control: {{raft: {{nodes: 3{extra_raft_params}}}}}
nodes: [{{count: 2}}]
network: {{latency: {{fixed: 5ms}}}}
workload: [{{arrivals: {{deterministic: {{every: 100ms}}}}, service: {{fixed: 50ms}}, limit: 100}}]
until: 60s
script: [{{at: 1ms, timeout: n1}}]
"
    );
    let mut session =
        Session::new(Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}"))).unwrap();
    session.seek(Time(1_000_000));
    session
}

fn act_and_run_one_second(session: &mut Session, input: Input) -> Vec<Event> {
    let first_new_event = session.view().next;
    session.apply_input(input).unwrap();
    session.seek(session.now() + Duration::SECOND);
    session.trace().since(first_new_event).cloned().collect()
}

/// Returns the numbers of the voters and of the learners, according to the leader.
fn voters_and_learners(session: &Session) -> [Vec<u8>; 2] {
    let view = session.view();
    let leader = view.control.iter().find(|node| node.serving).unwrap();
    let members = leader.replica.membership;
    [members.voters, members.learners].map(|set| set.iter().map(|id| id.0 + 1).collect())
}

fn first_refusal(events: &[Event]) -> Option<Refusal> {
    events.iter().find_map(|event| match &event.kind {
        EventKind::Consensus { note: decision_reason } => match **decision_reason {
            Why::RequestRefused { reason } => Some(reason),
            _ => None,
        },
        _ => None,
    })
}

#[test]
fn learner_can_be_promoted_and_the_leader_removed() {
    let mut session = raft_session("");
    act_and_run_one_second(&mut session, Input::AddLearner("n4".into()));
    assert_eq!(voters_and_learners(&session), [vec![1, 2, 3], vec![4]]);
    let view = session.view();
    let learner = &view.control[3];
    assert!(learner.replica.last_index.0 > 10, "it has the log and no vote");
    assert!(learner.election.is_none(), "it has the log and no vote");
    act_and_run_one_second(&mut session, Input::Promote("n4".into()));
    assert_eq!(voters_and_learners(&session), [vec![1, 2, 3, 4], vec![]]);
    act_and_run_one_second(&mut session, Input::RemoveMember("leader".into()));
    assert_eq!(voters_and_learners(&session), [vec![2, 3, 4], vec![]]);
    let view = session.view();
    assert!(view.control[0].replica.role == Role::Follower);
    let leaders_elected = view.control_tally.offices;
    assert!(leaders_elected == 2);
    session.seek(Time(60_000_000));
    assert_eq!(session.view().tally.completed, 100);
    let safety_violation = session.view().violation;
    assert_eq!(safety_violation, None);
}

#[test]
fn concurrent_or_premature_membership_changes_have_to_wait() {
    let mut session = raft_session("");
    session.apply_input(Input::AddLearner("n4".into())).unwrap();
    let events = act_and_run_one_second(&mut session, Input::AddLearner("n5".into()));
    assert_eq!(first_refusal(&events), Some(Refusal::ChangeInProgress));
    assert_eq!(voters_and_learners(&session), [vec![1, 2, 3], vec![4, 5]]);
    // A learner that cannot keep up gets no vote.
    act_and_run_one_second(&mut session, Input::Isolate("n5".into()));
    for _ in 0..8 {
        act_and_run_one_second(&mut session, Input::Read("n1".into()));
    }
    let events = act_and_run_one_second(&mut session, Input::Promote("n5".into()));
    assert_eq!(first_refusal(&events), Some(Refusal::NotCaughtUp));
    assert_eq!(voters_and_learners(&session), [vec![1, 2, 3], vec![4, 5]]);
}

#[test]
fn invalid_membership_and_read_inputs_are_rejected() {
    let mut session = raft_session("");
    for (input, expected) in [
        (Input::AddLearner("n1".into()), "is a member already"),
        (Input::AddLearner("n99".into()), "is not a control node"),
        (Input::Promote("n2".into()), "votes already"),
        (Input::Promote("n4".into()), "there is no control node"),
        (Input::RemoveMember("n4".into()), "there is no control node"),
        (Input::ReadAs { node: "n1".into(), mode: ControlReadMode::Lease }, "there are no leases"),
    ] {
        let message = session.check_input(&input).unwrap_err().0;
        assert!(message.contains(expected), "{message}");
    }
    act_and_run_one_second(&mut session, Input::RemoveMember("n3".into()));
    let message = session.check_input(&Input::RemoveMember("n3".into())).unwrap_err().0;
    assert_eq!(message, "n3 is no member");
    act_and_run_one_second(&mut session, Input::Crash("n1".into()));
    assert_eq!(
        session.check_input(&Input::Promote("n3".into())).unwrap_err().0,
        "there is no leader"
    );
}

/// Performs a read, and returns the rule that confirmed it and whether the answer was stale.
fn read(
    session: &mut Session,
    node: &str,
    mode: ControlReadMode,
) -> (Option<ReadRule>, Option<bool>) {
    let events = act_and_run_one_second(session, Input::ReadAs { node: node.into(), mode });
    let rule = events.iter().find_map(|event| match &event.kind {
        EventKind::Consensus { note: decision_reason } => match **decision_reason {
            Why::ReadConfirmed { rule, .. } => Some(rule),
            _ => None,
        },
        _ => None,
    });
    let stale = events.iter().find_map(|event| match event.kind {
        EventKind::ReadAnswered { index: answered_at_index, recorded: latest_index_at_request } => {
            Some(answered_at_index < latest_index_at_request)
        }
        _ => None,
    });
    (rule, stale)
}

#[test]
fn read_uses_the_requested_mode() {
    let mut session = raft_session(", reads: lease, check_quorum: false");
    assert_eq!(
        read(&mut session, "n1", ControlReadMode::Lease),
        (Some(ReadRule::Lease), Some(false))
    );
    assert_eq!(
        read(&mut session, "n1", ControlReadMode::ReadIndex),
        (Some(ReadRule::QuorumAnswered), Some(false))
    );
    assert_eq!(
        read(&mut session, "n2", ControlReadMode::ReadIndex),
        (Some(ReadRule::QuorumAnswered), Some(false))
    );
    assert_eq!(
        read(&mut session, "n2", ControlReadMode::Lease),
        (Some(ReadRule::Lease), Some(false))
    );

    act_and_run_one_second(
        &mut session,
        Input::Partition(vec![
            vec!["n1".into()],
            ["n2", "n3", "gateway", "w1", "w2"].map(String::from).to_vec(),
        ]),
    );
    // The isolated leader has neither a quorum nor a lease, and a local read returns stale data.
    assert_eq!(read(&mut session, "n1", ControlReadMode::ReadIndex), (None, None));
    assert_eq!(read(&mut session, "n1", ControlReadMode::Lease), (None, None));
    assert_eq!(
        read(&mut session, "n1", ControlReadMode::Stale),
        (Some(ReadRule::Local), Some(true))
    );
    let leader_count =
        session.view().control.iter().filter(|node| node.replica.role == Role::Leader).count();
    assert_eq!(leader_count, 2, "it still believes to lead");
}
