//! Tests of the commands that the ledger (the scheduler's replicated state machine) accepts and
//! refuses.

use super::*;

const TASK: TaskId = TaskId(0);
const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);

fn ledger_after(commands: &[Command]) -> Ledger {
    let mut ledger = Ledger::default();
    // `boot` counts the node's starts.
    for node in [A, B] {
        ledger.apply(&Command::Join { node, boot: 1 });
    }
    for command in commands {
        ledger.apply(command);
    }
    ledger
}

#[test]
fn lost_node_cannot_finish_a_reassigned_task() {
    let mut ledger = ledger_after(&[
        Command::Submit { task: TASK, work: Duration::SECOND },
        Command::Assign { task: TASK, node: A },
        Command::Requeue { task: TASK, attempt: 1, reason: RequeueReason::NodeLost },
        Command::Assign { task: TASK, node: B },
    ]);
    // A stale command is fenced off: the outcome names the current attempt.
    let late = Command::Finish { task: TASK, node: A, attempt: 1 };
    assert_eq!(ledger.apply(&late), Outcome::Fenced { current: 2 });
    let done = Command::Finish { task: TASK, node: B, attempt: 2 };
    assert_eq!(ledger.apply(&done), Outcome::Applied { attempt: 2 });
    assert_eq!(ledger.apply(&done), Outcome::Fenced { current: 2 }, "done once");
}

#[test]
fn a_submit_sent_twice_is_recorded_once() {
    let submit = Command::Submit { task: TASK, work: Duration::SECOND };
    let mut ledger = ledger_after(&[submit, Command::Assign { task: TASK, node: A }]);
    assert_eq!(ledger.apply(&submit), Outcome::Ignored);
    assert_eq!(ledger.get(TASK).map(|record| record.attempt), Some(1));
}

#[test]
fn repeated_request_gets_the_original_reply() {
    let submit = Command::Submit { task: TASK, work: Duration::SECOND };
    // A stamp identifies a client's command. `unanswered` is the lowest serial number that awaits a
    // reply.
    let stamp = Stamp { session: SessionId(1), serial: 1, unanswered: 1 };
    let mut ledger = Ledger::default();
    ledger.reset_sessions(2, [SessionId(1)].into_iter());
    assert_eq!(
        ledger.apply_client_command(stamp, Index(5), &submit),
        Outcome::Applied { attempt: 0 }
    );
    assert_eq!(ledger.apply_client_command(stamp, Index(9), &submit), Outcome::Repeated);
    assert_eq!(ledger.admit(stamp), Admission::Duplicate(&Index(5)));
    // Duplicates are detected per session, not per task: another client may use the same serial
    // number for its own command.
    let other = Stamp { session: SessionId(2), ..stamp };
    assert_eq!(
        ledger.apply_client_command(other, Index(10), &submit),
        Outcome::Expired,
        "its session is not open"
    );
    ledger.apply(&Command::Register { session: SessionId(2) });
    let second = Command::Submit { task: TaskId(1), work: Duration::SECOND };
    assert_eq!(
        ledger.apply_client_command(other, Index(12), &second),
        Outcome::Applied { attempt: 0 }
    );
}

#[test]
fn every_replica_evicts_the_same_session() {
    let mut first = Ledger::default();
    first.reset_sessions(2, [1, 2].map(SessionId).into_iter());
    let mut copies = [first.clone(), first];
    for ledger in &mut copies {
        let stamp = Stamp { session: SessionId(1), serial: 1, unanswered: 1 };
        ledger.apply_client_command(
            stamp,
            Index(1),
            &Command::Submit { task: TASK, work: Duration::SECOND },
        );
        assert_eq!(
            ledger.apply(&Command::Register { session: SessionId(3) }),
            Outcome::Applied { attempt: 0 }
        );
        assert_eq!(ledger.apply(&Command::Register { session: SessionId(3) }), Outcome::Ignored);
        let evicted = Stamp { session: SessionId(2), serial: 1, unanswered: 1 };
        assert_eq!(ledger.admit(evicted), Admission::Unknown);
        assert_eq!(ledger.session_count(), 2);
    }
    assert_eq!(copies[0], copies[1]);
}

#[test]
fn orphans_are_kept_until_the_node_restarts_or_is_declared_down_again() {
    // A node's orphans are the tasks that it was running when it was declared down, with their
    // attempt numbers.
    let down = Command::NodeDown { node: A, silence: Duration::SECOND };
    let mut ledger = ledger_after(&[
        Command::Submit { task: TASK, work: Duration::SECOND },
        Command::Assign { task: TASK, node: A },
        down,
        Command::Requeue { task: TASK, attempt: 1, reason: RequeueReason::NodeLost },
    ]);
    assert_eq!(ledger.orphans(A).collect::<Vec<_>>(), [(TASK, 1)]);
    ledger.apply(&Command::NodeUp { node: A });
    assert_eq!(ledger.orphans(A).count(), 1);
    assert_eq!(ledger.orphans(B).count(), 0);
    for command in [Command::Join { node: A, boot: 2 }, down] {
        let mut ledger = ledger.clone();
        ledger.apply(&command);
        assert_eq!(ledger.orphans(A).count(), 0, "{command:?}");
    }
}

#[test]
fn assign_is_ignored_for_a_down_removed_or_unknown_node() {
    let task = Command::Submit { task: TASK, work: Duration::SECOND };
    let assign = Command::Assign { task: TASK, node: A };
    let down = Command::NodeDown { node: A, silence: Duration::SECOND };
    let mut ledger = ledger_after(&[task, down]);
    assert_eq!(ledger.apply(&assign), Outcome::Ignored);
    assert_eq!(ledger.apply(&Command::NodeUp { node: A }), Outcome::Applied { attempt: 0 });
    assert_eq!(ledger.apply(&Command::NodeUp { node: A }), Outcome::Ignored, "it is up already");
    ledger.apply(&Command::RemoveNode { node: A });
    assert_eq!(ledger.apply(&assign), Outcome::Ignored);
    assert_eq!(ledger.apply(&Command::Assign { task: TASK, node: NodeId(7) }), Outcome::Ignored);
}

#[test]
fn join_is_applied_once_per_boot() {
    let mut ledger = ledger_after(&[]);
    let rejoin = Command::Join { node: A, boot: 2 };
    assert_eq!(ledger.apply(&rejoin), Outcome::Applied { attempt: 0 });
    assert_eq!(ledger.apply(&rejoin), Outcome::Ignored, "said twice");
    assert_eq!(ledger.apply(&Command::Join { node: A, boot: 1 }), Outcome::Ignored, "said late");
}

#[test]
fn ended_tasks_are_forgotten_oldest_first() {
    let mut ledger = ledger_after(&[]);
    for task in (0..10_000).map(TaskId) {
        ledger.apply(&Command::Submit { task, work: Duration::SECOND });
        ledger.apply(&Command::Assign { task, node: A });
        ledger.apply(&Command::Finish { task, node: A, attempt: 1 });
    }
    assert_eq!(ledger.get(TaskId(10)), None);
    assert!(ledger.get(TaskId(9_999)).is_some());
    assert!(ledger.records.len() <= RETAINED_TASK_RECORDS + 1);
    assert_eq!(ledger.apply(&Command::Assign { task: TaskId(3), node: B }), Outcome::Ignored);
}
