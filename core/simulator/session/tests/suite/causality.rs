//! Tests that every causal chain ends at the right origin, and that every cone (an event's causal
//! past and future) agrees with the recorded causes.

use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::Seq;
use switchyard_consensus::raft::Why;
use switchyard_scenario::{Input, Submit};
use switchyard_session::builtin;
use switchyard_session::causality::{Chain, EdgeKind, Origin, chain, cone};
use switchyard_session::session::Session;
use switchyard_trace::trace::{Event, EventKind, MessageKind, Site};

fn run(key: &str, until_secs: u64) -> Session {
    let mut session = Session::new(builtin::scenario(key).unwrap()).unwrap();
    session.seek(Time(until_secs * 1_000_000));
    session
}

fn find_event(session: &Session, from_secs: u64, predicate: impl Fn(&Event) -> bool) -> Seq {
    let mut events = session.trace().iter().filter(|event| event.at >= Time(from_secs * 1_000_000));
    events.find(|event| predicate(event)).unwrap().seq
}

fn kinds<'a>(session: &'a Session, chain: &Chain) -> Vec<&'a EventKind> {
    chain.links.iter().map(|link| &session.trace().get(link.seq).unwrap().kind).collect()
}

#[test]
fn a_placed_task_leads_back_to_its_arrival() {
    let session = run("playground", 12);
    let placed =
        find_event(&session, 9, |event| matches!(event.kind, EventKind::TaskAssigned { .. }));
    let chain = chain(&session, placed).unwrap();
    let kinds = kinds(&session, &chain);
    let EventKind::TaskAssigned { task, .. } = *kinds[0] else { panic!() };
    assert!(
        matches!(kinds.last(), Some(EventKind::TaskArrived { task: arrived, .. }) if *arrived == task)
    );
    assert!(kinds.iter().any(|kind| matches!(kind, EventKind::TaskSubmitted { .. })));
    assert_eq!(chain.origin, Origin::Workload);
}

#[test]
fn task_submitted_by_the_user_leads_back_to_the_user_input() {
    let mut session = run("playground", 5);
    let class = session.scenario().workload[0].class.clone();
    let submit = Submit { class, count: 1, work: Duration::from_secs(1), ..Submit::default() };
    let first = session.apply_input(Input::Submit(submit)).unwrap();
    session.seek(Time(8_000_000));
    let EventKind::TaskArrived { task, .. } = session.trace().get(first).unwrap().kind else {
        panic!()
    };
    let started = find_event(
        &session,
        5,
        |event| matches!(event.kind, EventKind::TaskStarted { task: t, .. } if t == task),
    );
    let chain = chain(&session, started).unwrap();
    assert_eq!(chain.links.last().unwrap().seq, first);
    // `Hand` means an input from the user.
    assert_eq!(chain.origin, Origin::Hand);
}

#[test]
fn an_election_leads_back_to_the_crash_of_the_leader() {
    let mut session = run("leader-crash", 4);
    let crash = session.apply_input(Input::Crash("leader".to_owned())).unwrap();
    session.seek(Time(8_000_000));
    let elected = find_event(
        &session,
        4,
        |event| matches!(&event.kind, EventKind::Consensus { note: reason } if matches!(**reason, Why::BecameLeader { .. })),
    );
    let chain = chain(&session, elected).unwrap();
    assert_eq!(chain.links.last().unwrap().seq, crash);
    assert_eq!(chain.origin, Origin::Hand);
    // `how` is the kind of causal link: here, a timer expired because messages stopped. `beside` is
    // a contributing cause that the chain does not follow.
    let silence = chain.links.iter().find(|link| link.how == EdgeKind::Silence).unwrap();
    let (edge, last_received) = silence.contributing.unwrap();
    assert_eq!(edge, EdgeKind::LastHeard);
    let last = &session.trace().get(last_received).unwrap().kind;
    assert!(matches!(
        last,
        EventKind::MessageDelivered { what: MessageKind::LeaderBeat | MessageKind::Append, .. }
    ));
}

#[test]
fn a_lost_vote_leads_back_to_the_script() {
    let session = run("split-vote", 1);
    let is_lost = |event: &Event| {
        matches!(
            event.kind,
            EventKind::MessageDropped { what: MessageKind::RequestVote | MessageKind::Vote, .. }
        )
    };
    for lost in session.trace().iter().filter(|event| is_lost(event)) {
        let chain = chain(&session, lost.seq).unwrap();
        assert_eq!(chain.origin, Origin::Script, "{}", lost.seq);
        // An obstacle is an earlier event that prevented the delivery.
        assert_eq!(chain.links[0].how, EdgeKind::Obstacle);
        assert!(matches!(kinds(&session, &chain).last(), Some(EventKind::NetworkCut { .. })));
        assert!(matches!(chain.links[0].contributing, Some((EdgeKind::Cause, _))));
    }
    let count = session.trace().iter().filter(|event| is_lost(event)).count();
    assert!(count > 0, "no vote is lost");
    // A refused vote leads back to the candidate, and from there to the script that made it one.
    let refused = find_event(
        &session,
        0,
        |event| matches!(&event.kind, EventKind::Consensus { note: reason } if matches!(**reason, Why::Voted { granted: false, .. })),
    );
    assert_eq!(chain(&session, refused).unwrap().origin, Origin::Script);
}

#[test]
fn node_declared_dead_leads_back_to_its_crash() {
    for (key, until) in [("playground", 12), ("crash-and-recovery", 14)] {
        let session = run(key, until);
        let down =
            find_event(&session, 0, |event| matches!(event.kind, EventKind::NodeDown { .. }));
        let chain = chain(&session, down).unwrap();
        assert!(
            matches!(kinds(&session, &chain)[1], EventKind::NodeCrashed { .. }),
            "{key}: {chain:?}"
        );
        assert_eq!(chain.origin, Origin::Script);
    }
}

/// Samples the events of runs that include message loss, partitions, pauses, containers and random
/// faults.
#[test]
fn every_chain_goes_back_and_ends_at_an_origin() {
    for key in [
        "leader-crash",
        "partition",
        "crash-and-recovery",
        "rolling-update",
        "random-cluster",
        "single-queue",
    ] {
        let session = run(key, 12);
        let mut origin_counts = std::collections::BTreeMap::new();
        for event in session.trace().iter().step_by(7) {
            let chain = chain(&session, event.seq).unwrap();
            assert!(
                chain.links.is_sorted_by(|later, earlier| later.seq > earlier.seq),
                "{key} {}",
                event.seq
            );
            // `Forgotten` would mean that the earlier events are no longer retained.
            assert_ne!(chain.origin, Origin::Forgotten, "{key} {}: {chain:?}", event.seq);
            *origin_counts.entry(format!("{:?}", chain.origin)).or_insert(0) += 1;

            let last = session.trace().get(chain.links.last().unwrap().seq).unwrap();
            let from_workload = matches!(last.kind, EventKind::TaskArrived { .. });
            assert_eq!(
                from_workload,
                chain.origin == Origin::Workload,
                "{key} {}: {chain:?}",
                event.seq
            );
        }
        assert!(!origin_counts.is_empty(), "{key}");
    }
}

#[test]
fn cone_contains_causes_and_its_past_mirrors_the_future() {
    let session = run("leader-crash", 6);
    let trace = session.trace();
    let all = Seq(0)..Seq(trace.len() as u64);
    let mut seen = 0;
    for event in trace.iter().step_by(41) {
        let event_cone = cone(trace, event.seq, all.clone()).unwrap();
        if let Some(cause) = event.cause.and_then(|cause| trace.get(cause)) {
            assert!(event_cone.past_contains(cause), "{} of {}", cause.seq, event.seq);
        }

        for (site, last) in &event_cone.past {
            let earlier_cone = cone(trace, *last, all.clone()).unwrap();
            assert!(
                earlier_cone.future_contains(event, trace),
                "{} at {site:?} leads to {}",
                last,
                event.seq
            );

            let after = trace
                .since(Seq(last.0 + 1))
                .find(|later| later.site == *site && later.seq < event.seq);
            let lost = |later: &Event| matches!(later.kind, EventKind::MessageDropped { .. });
            if let Some(after) = after.filter(|after| !lost(after)) {
                assert!(
                    !cone(trace, after.seq, all.clone()).unwrap().future_contains(event, trace)
                );
                seen += 1;
            }
        }
    }

    assert!(seen > 20, "{seen}");
    assert!(trace.iter().any(|event| matches!(event.site, Site::Control(_))));
}

#[test]
fn a_call_leads_back_to_the_outermost_request() {
    let session = run("retry-layers", 3);
    let call = find_event(&session, 1, |event| {
        matches!((&event.kind, event.site), (EventKind::TaskAssigned { .. }, Site::Worker(_)))
    });
    let chain = chain(&session, call).unwrap();
    let origin = session.trace().get(chain.links.last().unwrap().seq).unwrap();
    assert_eq!(chain.origin, Origin::Workload);
    assert!(matches!(origin.site, Site::Client(class) if class.index() == 0), "{origin:?}");
}
