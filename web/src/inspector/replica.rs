//! The inspector (details panel) of a control node: persistent and volatile state, its most recent
//! decisions, and actions.

use super::decision_card;
use super::parts::{action_buttons, heading, node_actions, property_row};
use crate::state::Scene;
use switchyard_api::consensus::{ControlPolicy, Datum, Details, ReplicaSet, Role};
use switchyard_api::ids::{ReplicaId, Seq};
use switchyard_api::trace::{EventKind, Site};
use switchyard_api::view::{ControlView, Health};
use switchyard_view::numbers::format_duration;
use switchyard_view::text::Text;
use switchyard_view::wording::vocabulary::format_datum;
use yew::{Html, html};

/// Number of recent events that are searched for the node's decisions.
const SEARCHED_EVENTS_MAX: u64 = 4_000;
/// Maximum number of decisions shown.
const DECISIONS_MAX: usize = 3;

/// Renders the inspector for the control node `id`. `scene` holds the displayed state of the run
/// and of the UI.
pub(super) fn replica(scene: &Scene, id: ReplicaId) -> Html {
    let Some(node) = scene.frame.replica(id) else { return html! {} };
    let health = match node.health {
        Health::Crashed if node.repairing => Some(Text::Repairing),
        Health::Crashed => Some(Text::Crashed),
        Health::Removed => Some(Text::Removed),
        Health::Paused => Some(Text::Paused),
        Health::Slow => Some(Text::Slow),
        Health::Up => None,
    };
    // The consensus protocol's own words for roles and terms.
    let vocabulary = scene.vocabulary();
    let summary = match health {
        Some(health) => scene.translate(health).to_owned(),
        None => vocabulary.fill(
            Text::RoleInTerm,
            &[vocabulary.role_label(node), &vocabulary.term_label(node.replica.current_term)],
        ),
    };

    let protocol_features = scene
        .frame
        .session()
        .model()
        .control
        .as_ref()
        .and_then(ControlPolicy::abilities)
        .unwrap_or_default();
    let main_actions: &[&'static str] = match node.health {
        Health::Crashed if node.repairing => &["crash"],
        Health::Crashed => &["restart"],
        Health::Paused => &["crash", "resume"],
        _ => &["crash", "freeze", "isolate"],
    };
    let role_actions: &[&'static str] = match node.health {
        Health::Crashed | Health::Paused => &[],
        _ if node.replica.role == Role::Leader => &["snapshot"],
        _ if protocol_features.transfer => &["time-out", "transfer", "snapshot"],
        _ => &["time-out", "snapshot"],
    };

    let disk = if node.disk_full { "free-disk" } else { "fill-disk" };
    // A lying disk reports up to `disk_lies` writes as durable although they are not.
    let lying_disk = if node.disk_lies > 0 { "honest-disk" } else { "lie-disk" };
    let speed = if node.delay.is_zero() { "slow" } else { "full-speed" };
    let clock = if node.clock_rate == 1.0 { "fast-clock" } else { "right-clock" };
    let secondary_actions = html! {
        <>
            if node.health != Health::Crashed { { action_buttons(scene, &[role_actions, &[speed, "impair", disk, lying_disk, clock]].concat()) } }
            if protocol_features.corruption { { action_buttons(scene, &["corrupt-disk"]) } }
            if protocol_features.membership { { members(scene, node) } }
            if node.health == Health::Up || node.health == Health::Slow {
                <section>
                    <h3>{ scene.translate(Text::Reads) }</h3>
                    { action_buttons(scene, &["read-stale", "read-index", "read-lease"]) }
                </section>
            }
        </>
    };
    let has_secondary_actions = node.health != Health::Crashed
        || protocol_features.corruption
        || protocol_features.membership;

    html! {
        <>
            { heading(&node.name, &summary) }
            { node_actions(scene, main_actions, has_secondary_actions.then_some(secondary_actions)) }
            if let Some(details) = &node.details {
                { protocol_fields(scene, node, details) }
            } else {
                { on_disk(scene, node) }
                if node.health != Health::Crashed { { in_memory(scene, node) } }
            }
            <section>
                <h3>{ scene.translate(Text::Why) }</h3>
                { for decisions(scene, id).into_iter().map(|seq| decision_card::card(scene, seq)) }
            </section>
        </>
    }
}

/// Renders the node's membership status according to the leader (or to the node, if there is no
/// leader), and the actions that change it.
fn members(scene: &Scene, node: &ControlView) -> Html {
    let names = |set: ReplicaSet| {
        set.iter().map(|id| scene.frame.replica_name(id)).collect::<Vec<_>>().join(" ")
    };
    let source_node = scene.frame.leader().unwrap_or(node);
    let members = source_node.replica.membership;
    let (text, member_actions): (String, &[&'static str]) = if members.is_joint() {
        let text = scene
            .translate_with(Text::MemberJoint, &[&names(members.outgoing), &names(members.voters)]);
        (text, &[])
    } else if members.voters.contains(node.id) {
        let text = scene.translate_with(Text::MemberVoter, &[&members.voters.len().to_string()]);
        (text, &["remove-member", "remove-jointly"])
    } else if members.learners.contains(node.id) {
        (
            scene.translate(Text::MemberLearner).to_owned(),
            &["promote", "promote-jointly", "remove-member"],
        )
    } else {
        (
            scene.translate(Text::NotAMember).to_owned(),
            &["add-learner", "promote", "promote-jointly"],
        )
    };

    html! {
        <section data-testid="members">
            <h3>{ scene.translate(Text::Membership) }</h3>
            <p class="soft">{ text }</p>
            { action_buttons(scene, member_actions) }
        </section>
    }
}

/// Renders a replica's state with the field names that its protocol uses.
fn protocol_fields(scene: &Scene, node: &ControlView, details: &Details) -> Html {
    let field = |(name, value): &(&'static str, Datum)| {
        property_row(name, format_datum(&scene.frame, scene.ui.lang, value))
    };
    let timers = [(Text::ElectionTimer, &node.election), (Text::Lease, &node.lease)].into_iter();
    let timers = timers.filter_map(|(name, timer)| {
        Some(property_row(
            scene.translate(name),
            format_duration(timer.as_ref()?.due.since(scene.frame.view.now)),
        ))
    });
    html! {
        <>
            <section><h3>{ scene.translate(Text::OnDisk) }</h3><dl class="facts">{ for details.durable.iter().map(field) }</dl></section>
            if node.health != Health::Crashed {
                <section><h3>{ scene.translate(Text::InMemory) }</h3><dl class="facts">{ for details.volatile.iter().map(field).chain(timers) }</dl></section>
            }
        </>
    }
}

fn on_disk(scene: &Scene, node: &ControlView) -> Html {
    let replica = &node.replica;
    let voted = replica.voted_for.map_or_else(
        || scene.translate(Text::NoneValue).to_owned(),
        |id| scene.frame.replica_name(id),
    );
    let count = (replica.last_index.0 + 1).saturating_sub(replica.first_index.0).to_string();
    let unsynced_writes = node.disk_owes;
    let corrupted: Vec<_> = node.disk_corrupted.iter().map(ToString::to_string).collect();
    let last = replica.log_terms.last().map_or_else(String::new, |term| {
        scene.translate_with(Text::LastEntry, &[&term.to_string(), &replica.last_index.to_string()])
    });

    html! {
        <section>
            <h3>{ scene.translate(Text::OnDisk) }</h3>
            <dl class="facts">
                { property_row("currentTerm", replica.current_term.to_string()) }
                { property_row("votedFor", voted) }
                { property_row("log", format!("{}{last}", scene.translate_with(Text::Entries, &[&count]))) }
                if !corrupted.is_empty() { { property_row(scene.translate(Text::CorruptedEntries), corrupted.join(", ")) } }
                if node.disk_lies > 0 {
                    { property_row(scene.translate(Text::DiskLies), scene.translate_with(Text::DiskUnsyncedWrites, &[&unsynced_writes.to_string()])) }
                }
                if let Some((index, term)) = replica.snapshot {
                    { property_row("snapshot", scene.translate_with(Text::UpToIndex, &[&index.to_string(), &term.to_string()])) }
                }
            </dl>
        </section>
    }
}

fn in_memory(scene: &Scene, node: &ControlView) -> Html {
    let replica = &node.replica;
    let names = |set: ReplicaSet| {
        set.iter().map(|id| scene.frame.replica_name(id)).collect::<Vec<_>>().join(" ")
    };
    let is_campaigning = matches!(replica.role, Role::Candidate | Role::PreCandidate);
    let votes = &replica.votes;
    let ballots = [(votes.granted, "✓"), (votes.refused, "✕"), (votes.pending, "?")];
    let ballots = ballots.iter().flat_map(|(set, sign)| {
        set.iter().map(|id| format!("{} {sign}", scene.frame.replica_name(id))).collect::<Vec<_>>()
    });
    let ballots = ballots.collect::<Vec<_>>().join("  ");

    let leader = replica.leader.map_or_else(
        || scene.translate(Text::NoneValue).to_owned(),
        |id| scene.frame.replica_name(id),
    );
    let time_to_election =
        node.election.as_ref().map(|timer| timer.due.since(scene.frame.view.now));

    html! {
        <section>
            <h3>{ scene.translate(Text::InMemory) }</h3>
            <dl class="facts">
                { property_row("commitIndex", replica.commit_index.to_string()) }
                { property_row("lastApplied", replica.last_applied.to_string()) }
                if is_campaigning { { property_row(scene.translate(Text::Votes), ballots) } }
                if replica.role != Role::Leader { { property_row(scene.translate(Text::KnownLeader), leader) } }
                { property_row(scene.translate(Text::SessionsRow), node.sessions.to_string()) }
                if !node.delay.is_zero() { { property_row(scene.translate(Text::TimePerMessage), format_duration(node.delay)) } }
                if node.unread > 0 { { property_row(scene.translate(Text::UnreadMessages), node.unread.to_string()) } }
                if let Some(time_to_election) = time_to_election { { property_row(scene.translate(Text::ElectionTimer), format_duration(time_to_election)) } }
                { property_row(scene.translate(Text::Voters), names(replica.membership.voters)) }
                { for replica.peers.iter().map(|peer| html! {
                    <div key={peer.id.0}>
                        <dt>{ scene.frame.replica_name(peer.id) }</dt>
                        <dd>{ format!("nextIndex {} · matchIndex {}", peer.next_index, peer.match_index) }</dd>
                    </div>
                }) }
            </dl>
        </section>
    }
}

/// Returns the event numbers of the most recent decisions of the node `id`, newest first.
fn decisions(scene: &Scene, id: ReplicaId) -> Vec<Seq> {
    let session = scene.frame.session();
    let next = scene.frame.view.next;
    let recent = session
        .trace()
        .since(Seq(next.0.saturating_sub(SEARCHED_EVENTS_MAX)))
        .take_while(|event| event.seq < next);
    // `TookOffice` means that a leader began to serve, and `OrderRefused` that a worker refused a
    // deposed leader's command.
    let node_decisions = recent.filter(|event| {
        event.site == Site::Control(id)
            && matches!(
                event.kind,
                EventKind::Consensus { .. }
                    | EventKind::Protocol { .. }
                    | EventKind::TookOffice { .. }
                    | EventKind::OrderRefused { .. }
                    | EventKind::ReadAnswered { .. }
                    | EventKind::ReadRefused { .. }
            )
    });
    let seqs: Vec<_> = node_decisions.map(|event| event.seq).collect();
    seqs.into_iter().rev().take(DECISIONS_MAX).collect()
}
