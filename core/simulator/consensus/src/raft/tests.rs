//! Unit tests of Raft: logs, and pairs of replicas whose logs diverge.

use super::{Appended, Log, Message, Params, PresetRole, PresetState, Raft, Storage, Timer, Write};
use crate::{
    Batch, Effect, Entries, Entry, Index, Membership, Outbox, Payload, Proposal, Protocol,
    ReplicaSet, Request, RequestId, Stamp, StartupConfig, Term,
};
use switchyard_base::ids::ReplicaId;

type Server = Raft<u32, ()>;

/// Returns an entry of `term`. Its stamp, the client session and serial number that identify a
/// retry, does not matter here.
fn entry(term: u64) -> Entry<u32> {
    Entry { term: Term(term), payload: Payload::Command { stamp: Stamp::default(), command: 0 } }
}

fn entries(terms: &[u64]) -> Entries<u32> {
    terms.iter().map(|term| entry(*term)).collect()
}

/// Builds a log by appending one entry at a time, as single proposals do.
fn log(terms: &[u64]) -> Log<u32> {
    let mut log = Log::default();
    for term in terms {
        log.append(log.last_index(), Entries::one(entry(*term)));
    }
    log
}

fn terms(log: &Log<u32>) -> Vec<u64> {
    log.iter().map(|entry| entry.term.0).collect()
}

#[test]
fn log_contents_do_not_depend_on_how_entries_were_appended() {
    let one_by_one = log(&[1, 1, 2, 2, 5]);
    let mut at_once = Log::default();
    at_once.append(Index(0), entries(&[1, 1, 2, 7, 7, 7]));
    assert_ne!(one_by_one, at_once);
    at_once.append(Index(3), entries(&[2, 5]));
    assert_eq!(one_by_one, at_once);
    assert_eq!(terms(&at_once), [1, 1, 2, 2, 5]);
    for log in [one_by_one, at_once] {
        assert_eq!((0..=6).map(|i| log.term_at(Index(i)).map(|t| t.0)).collect::<Vec<_>>(), {
            [Some(0), Some(1), Some(1), Some(2), Some(2), Some(5), None]
        });
        assert_eq!(
            log.entries(Index(2), 3).iter().map(|e| e.term.0).collect::<Vec<_>>(),
            [1, 2, 2]
        );
        assert_eq!(log.entries(Index(4), 9).len(), 2);
        assert!(log.entries(Index(6), 9).is_empty());
        assert!(log.entries(Index(0), 9).is_empty());
    }
}

#[test]
fn log_can_be_compacted_and_truncated_at_any_index() {
    for base in 0..=6 {
        let mut compacted = Log::default();
        compacted.append(Index(0), entries(&[1, 1, 2]));
        compacted.append(Index(3), entries(&[2, 3, 3]));
        compacted.compact(Index(base));
        assert_eq!(compacted.base_index(), Index(base));
        assert_eq!(compacted.last_index(), Index(6));
        assert_eq!(terms(&compacted), [1, 1, 2, 2, 3, 3][base as usize..]);
        assert_eq!(compacted.last_term(), Term(3));
        assert_eq!(
            compacted.term_at(Index(base)),
            Some(Term([0, 1, 1, 2, 2, 3, 3][base as usize]))
        );
        for end in base..=6 {
            let mut truncated = compacted.clone();
            truncated.truncate(Index(end));
            assert_eq!(terms(&truncated), [1, 1, 2, 2, 3, 3][base as usize..end as usize]);
            assert_eq!(truncated.last_term(), Term([0, 1, 1, 2, 2, 3, 3][end as usize]));
            truncated.append(Index(end), entries(&[9]));
            assert_eq!(truncated.last_term(), Term(9));
            assert_eq!(truncated.get(Index(end + 1)).map(|e| e.term), Some(Term(9)));
        }
    }
}

/// The log stores single entries in owned chunks, which callers must not be able to observe.
#[test]
fn log_of_single_entries_supports_lookup_truncation_and_compaction() {
    let expected: Vec<u64> = (0..400).map(|i| 1 + i / 90).collect();
    let mut log = log(&expected);
    for (first, count) in [(1, 1), (120, 20), (128, 1), (129, 300), (250, 400)] {
        let found: Vec<_> =
            log.entries(Index(first), count).iter().map(|entry| entry.term.0).collect();
        let last = (first as usize - 1 + count).min(400);
        assert_eq!(found, expected[first as usize - 1..last], "{count} from {first}");
    }
    // `shared_entries` returns an inclusive range of entries, from one chunk of the log.
    assert_eq!(log.shared_entries(Index(100), Index(110)).len(), 11);
    log.truncate(Index(300));
    log.append(Index(300), entries(&[9, 9, 9]));
    log.append(Index(303), Entries::one(entry(10)));
    log.compact(Index(200));
    let mut remaining = expected[200..300].to_vec();
    remaining.extend([9, 9, 9, 10]);
    assert_eq!(terms(&log), remaining);
    assert_eq!(log.base_index(), Index(200));
    assert_eq!(log.last_index(), Index(304));
    assert_eq!(log.last_term(), Term(10));
    assert_eq!((201..=304).filter_map(|index| log.get(Index(index))).count(), 104);
}

/// One batch can be proposed to several leaders, and none of them changes the entries of another.
#[test]
fn batch_gets_the_term_of_the_leader_that_appends_it() {
    let batch: Batch<u32> = (0..3).map(|_| (Stamp::default(), 0)).collect();
    let mut log = Log::default();
    log.append(Index(0), batch.clone().into_entries(Term(2)));
    log.append(Index(3), batch.clone().into_entries(Term(2)));
    log.append(Index(6), batch.into_entries(Term(7)));
    log.truncate(Index(8));
    assert_eq!(log, self::log(&[2, 2, 2, 2, 2, 2, 7, 7]));
    assert_eq!((1..=9).map(|i| log.term_at(Index(i)).map(|t| t.0)).collect::<Vec<_>>(), {
        [Some(2), Some(2), Some(2), Some(2), Some(2), Some(2), Some(7), Some(7), None]
    });
    assert!(
        (0..0)
            .map(|_| (Stamp::default(), 0))
            .collect::<Batch<u32>>()
            .into_entries(Term(2))
            .is_empty()
    );
}

#[test]
fn membership_comes_from_the_latest_remaining_entry() {
    let members = |count| Membership::from_voters(ReplicaSet::first_n(count));
    let change =
        |count| Entries::one(Entry { term: Term(1), payload: Payload::Membership(members(count)) });
    let mut storage: Storage<u32, ()> = Storage::default();
    storage.write(Write::Append { previous: Index(0), entries: entries(&[1]) });
    storage.write(Write::Append { previous: Index(1), entries: change(3) });
    storage.write(Write::Append { previous: Index(2), entries: change(4) });
    assert_eq!(storage.membership(members(2)), (Index(3), members(4)));
    assert_eq!(storage.membership_at(Index(1), members(2)), (Index(0), members(2)));
    storage.write(Write::Append { previous: Index(2), entries: entries(&[2]) });
    assert_eq!(storage.membership(members(2)), (Index(2), members(3)));
}

/// Checks the cases published by etcd's raft: the highest index up to `index` whose term is at most
/// `term`.
#[test]
fn conflict_by_term() {
    for (index, term, expected) in
        [(5, 6, 5), (5, 5, 5), (5, 4, 2), (5, 1, 0), (9, 3, 2), (1, 2, 1)]
    {
        assert_eq!(
            log(&[2, 2, 5, 5, 5]).conflict_by_term(Index(index), Term(term)),
            Index(expected),
            "{index} {term}"
        );
    }
    let mut compacted = log(&[2, 2, 5, 5, 5]);
    compacted.compact(Index(3));
    assert_eq!(compacted.conflict_by_term(Index(5), Term(5)), Index(5));
    // Terms before the base are unknown, so the search stops just before the base.
    assert_eq!(compacted.conflict_by_term(Index(5), Term(4)), Index(2));
}

/// Returns a replica that starts directly in `role`, in term 9, with a log of `terms`.
fn server(id: u8, terms: &[u64], role: PresetRole, params: Params) -> Server {
    let mut storage = Storage { current_term: Term(9), ..Storage::default() };
    storage.write(Write::Append { previous: Index(0), entries: entries(terms) });
    let boot = StartupConfig {
        id: ReplicaId(id),
        params,
        membership: Membership::from_voters(ReplicaSet::first_n(2)),
        storage,
    };
    Raft::from_preset(boot, PresetState { role, commit_index: Index(0) }, &mut Outbox::default())
}

/// Empties the outbox and returns its first message.
fn take_first_message(out: &mut Outbox<Server>) -> Option<Message<u32, ()>> {
    out.drain().find_map(|effect| {
        if let Effect::Send { message, .. } = effect { Some(message) } else { None }
    })
}

/// Replicates from a leader to a follower until their logs agree. Returns the `prev_log_index` and
/// the rejection hint of each append.
fn probes(
    leader_log: &[u64],
    follower_log: &[u64],
    params: Params,
) -> Vec<(u64, Option<(u64, u64)>)> {
    let leader_role = PresetRole::Leader { matched: Vec::new(), next: Vec::new() };
    let mut leader = server(0, leader_log, leader_role, params);
    let mut follower = server(1, follower_log, PresetRole::Follower { leader: None }, params);
    let mut out = Outbox::default();
    let mut probes = Vec::new();

    leader.on_timer(Timer::Heartbeat, &mut out);
    while let Some(append) = take_first_message(&mut out) {
        let Message::AppendEntries { prev_log_index, .. } = append else {
            panic!("no append: {append:?}")
        };
        follower.on_message(ReplicaId(0), append, &mut out);
        let reply = take_first_message(&mut out).expect("an append is answered");
        let Message::AppendEntriesReply { outcome, .. } = reply else {
            panic!("no answer: {reply:?}")
        };
        leader.on_message(ReplicaId(1), reply, &mut out);
        probes.push(match outcome {
            Appended::Rejected { hint, .. } => {
                (prev_log_index.0, hint.map(|(index, term)| (index.0, term.0)))
            }
            Appended::Accepted { .. } | Appended::Stale => (prev_log_index.0, None),
        });
    }

    assert_eq!(terms(&follower.storage().log)[..leader_log.len()], *leader_log);
    probes
}

/// Checks the two cases that etcd's raft publishes, which take one probe per term. Without fast
/// backtracking it takes one probe per entry.
#[test]
fn fast_backtracking_skips_a_term_at_a_time() {
    let fast = Params { fast_backtracking: true, ..Params::without_extensions() };
    let follower = [1, 2, 2, 3, 3, 3, 3, 3, 3, 3, 3];
    assert_eq!(probes(&[1, 2, 2, 4, 4, 4, 4], &follower, fast), [(7, Some((7, 3))), (3, None)]);
    assert_eq!(probes(&[1, 2, 2, 3, 4, 4, 4, 5], &follower, fast), [(8, Some((8, 3))), (4, None)]);
    let slow: Vec<_> = (3..=7).rev().map(|prev| (prev, None)).collect();
    assert_eq!(probes(&[1, 2, 2, 4, 4, 4, 4], &follower, Params::without_extensions()), slow);
}

/// Replicates three proposals. Returns the leader, the follower, a transcript of all messages and
/// responses, and the number of other effects.
fn replicate_three_proposals(mut out: Outbox<Server>) -> (Server, Server, Vec<String>, usize) {
    let leader_role =
        PresetRole::Leader { matched: vec![(ReplicaId(1), Index(2))], next: Vec::new() };
    let mut servers = [
        server(0, &[9, 9], leader_role, Params::default()),
        server(1, &[9, 9], PresetRole::Follower { leader: None }, Params::default()),
    ];
    let mut transcript = Vec::new();
    let mut other_effects = 0;

    for number in 0..3 {
        let proposal = Proposal { id: RequestId(number), stamp: Stamp::default(), command: 7 };
        servers[0].on_request(Request::Propose(proposal), &mut out);
        let mut from = 0;
        while !out.effects().is_empty() {
            let effects: Vec<_> = out.drain().collect();
            for effect in effects {
                match effect {
                    Effect::Send { to, message } => {
                        transcript.push(format!("{from} to {to}: {message:?}"));
                        servers[to.index()].on_message(ReplicaId(from), message, &mut out);
                    }
                    Effect::Respond(response) => transcript.push(format!("{response:?}")),
                    _ => other_effects += 1,
                }
            }
            from = 1 - from;
        }
    }

    let [leader, follower] = servers;
    (leader, follower, transcript, other_effects)
}

#[test]
fn messages_only_outbox_drops_other_effects_without_changing_behaviour() {
    let (leader, follower, transcript, other_effects) =
        replicate_three_proposals(Outbox::default());
    assert_eq!(leader.commit_index(), Index(5));
    assert_eq!(transcript.len(), 9);
    assert!(other_effects > 9, "writes, timers, notes and applied entries: {other_effects}");
    assert_eq!(
        replicate_three_proposals(Outbox::messages_only()),
        (leader, follower, transcript, 0)
    );
}
