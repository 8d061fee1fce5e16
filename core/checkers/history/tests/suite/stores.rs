//! Tests of the models of etcd and ZooKeeper, for cases that the exercises do not cover.

use switchyard_history::Value;
use switchyard_history::store::etcd::{Command, Etcd, Refusal, Request};
use switchyard_history::store::zookeeper::{self, Answer, Change, Mode, ZooKeeper};

#[test]
fn a_watch_replays_from_its_revision_unless_that_is_compacted() {
    let mut store = Etcd::default();
    // Returns each watch event as (watch ID, revision, whether the key exists).
    let mut apply = |command| {
        let events = store.apply(command)?.events;
        Ok(events
            .iter()
            .map(|(watch, event)| (*watch, event.revision, event.entry.is_some()))
            .collect::<Vec<_>>())
    };
    let put = |key: &str, lease| Command::Single(Request::Put(key.to_owned(), Value::Nil, lease));
    for command in [put("a/1", None), put("b", None), Command::Grant(7), put("a/2", Some(7))] {
        assert_eq!(apply(command), Ok(vec![]));
    }
    // `Watch` takes an ID, a key prefix and a start revision. 7 is the ID of a lease.
    assert_eq!(apply(Command::Watch(1, "a/".to_owned(), 2)), Ok(vec![(1, 2, true), (1, 4, true)]));
    assert_eq!(apply(Command::Revoke(7)), Ok(vec![(1, 5, false)]));
    assert_eq!(apply(Command::Compact(9)), Err(Refusal::FutureRevision));
    assert_eq!(apply(Command::Compact(5)), Ok(vec![]));
    assert_eq!(apply(Command::Watch(2, String::new(), 4)), Err(Refusal::Compacted));
    assert_eq!(apply(Command::Watch(2, String::new(), 5)), Ok(vec![(2, 5, false)]));
    assert_eq!(apply(Command::Cancel(1)), Ok(vec![]));
    assert_eq!(apply(put("a/1", None)), Ok(vec![(2, 6, true)]));
}

#[test]
fn a_transaction_with_a_lost_lease_changes_nothing() {
    let mut store = Etcd::default();
    let put = |lease| Request::Put("x".to_owned(), Value::Nil, lease);
    let refused = store.apply(Command::Transaction(vec![], vec![put(None), put(Some(7))], vec![]));
    assert_eq!(refused, Err(Refusal::LeaseNotFound));
    assert_eq!(store, Etcd::default());
}

#[test]
fn a_watch_fires_once_and_the_next_read_has_the_newest_data() {
    use zookeeper::Command::{Create, Get, Set};
    let mut tree = ZooKeeper::default();
    let mut events = Vec::new();
    let commands = [
        Create("a".into(), Mode::default()),
        Get,
        Set("b".into(), None),
        Set("c".into(), Some(1)),
        Get,
    ];
    // The commands come from session 0. The numbers in `Set` and `Data` are versions.
    let answers = commands.map(|command| tree.apply((0, "/config"), command, &mut events));
    assert_eq!(answers[4], Ok(Answer::Data("c".into(), 2)));
    assert_eq!(
        events.iter().map(|event| event.change).collect::<Vec<_>>(),
        [Change::NodeDataChanged]
    );
}
