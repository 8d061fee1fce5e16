//! The page's replies to the user's actions: the headline above a cluster, and the notice of the
//! faults that the script still holds.

use super::fill_text;
use super::message::message_name_from;
use super::status::{describe_leadership, minority_names};
use crate::follow::unfinished::{has_available_worker, is_cut_from_leader, is_silent};
use crate::frame::Frame;
use crate::numbers::format_trimmed;
use crate::quorum::{
    are_connected, can_elect, is_participating, reaches_majority, uses_lease_election,
};
use crate::text::{Lang, Text};
use switchyard_api::clock::Duration;
use switchyard_api::consensus::Role;
use switchyard_api::ids::Seq;
use switchyard_api::scenario::{FOLLOWER, Input, LEADER, OTHER_CONTROL_NODES, Step};
use switchyard_api::trace::{Event, EventKind, Site};
use switchyard_api::view::{ControlView, Health, View};
use switchyard_text::{capitalised, remove_cjk_spaces};

/// The maximum number of pending faults that are named.
const FAULTS_NAMED_MAX: usize = 2;

/// Returns the user's last action and the state of the control plane since. Returns `None` while
/// there is neither an action nor a crash to report.
pub fn cluster_headline(frame: &Frame, lang: Lang) -> Option<String> {
    let action = frame.last_input().and_then(|input| describe_action(frame, lang, &input));
    let action = action.or_else(|| {
        let down = frame.view.control.iter().find(|node| node.health == Health::Crashed)?;
        Some(lang.translate_with(Text::CaptionCrashed, &[&down.name]))
    })?;
    Some(lang.join_sentences([action, describe_outcome(frame, lang)]))
}

/// Lists the scripted faults that are still to come, or returns `None` if there are none.
pub fn describe_pending_faults(frame: &Frame, lang: Lang) -> Option<String> {
    let world = frame.world();
    let faults = world.pending_faults();
    let named = faults.iter().take(FAULTS_NAMED_MAX);
    let mut parts: Vec<_> = named.map(|step| describe_fault(lang, step)).collect();
    if faults.len() > FAULTS_NAMED_MAX {
        parts.push(fill_text(lang, Text::PendingMore, &[&(faults.len() - FAULTS_NAMED_MAX)]));
    }
    let list = parts.join(lang.translate(Text::ListComma));
    (!faults.is_empty()).then(|| lang.translate_with(Text::PendingFaults, &[&list]))
}

fn describe_action(frame: &Frame, lang: Lang, input: &Input) -> Option<String> {
    let word = |text: Text, names: &[&str]| {
        let text = if frame.is_last_input_linked { without_actor(text) } else { text };
        let sentence = lang.translate_with(text, names);
        // A node's name keeps its case at the start of a sentence, but "the leader" does not.
        let is_role = |role| sentence.starts_with(lang.translate(role));
        if is_role(Text::TargetLeader) || is_role(Text::TargetFollower) {
            return capitalised(&sentence);
        }
        sentence
    };
    let fill = |text: Text, name: &str| word(text, &[name]);
    let message = || match *frame.trace().get(Seq(input.target_message()?))? {
        Event { kind: EventKind::MessageSent { what, .. }, site, .. } => {
            Some(message_name_from(lang, what, site))
        }
        _ => None,
    };
    Some(match input {
        Input::DelayMessage { .. } => fill(Text::YouDelayed, message()?),
        Input::MendLink(first, second) => word(Text::YouMended, &[first, second]),
        Input::Drop(_) => fill(Text::YouDropped, message()?),
        Input::Crash(node) => fill(Text::YouCrashed, target_name(lang, node)),
        Input::Restart(node) => fill(Text::YouRestarted, target_name(lang, node)),
        Input::Pause(node) => fill(Text::YouPaused, target_name(lang, node)),
        Input::Resume(node) => fill(Text::YouResumed, target_name(lang, node)),
        Input::Timeout(node) => fill(Text::YouTimedOut, target_name(lang, node)),
        Input::Isolate(node) => fill(Text::YouCutOff, target_name(lang, node)),
        Input::Partition(groups) => describe_partition(lang, groups, &word),
        Input::Heal(_) => fill(Text::YouHealed, ""),
        Input::Submit(submit) if submit.count > 1 => {
            fill(Text::YouSentBurst, &submit.count.to_string())
        }
        Input::Submit(_) => fill(Text::YouSent, &frame.task_name(frame.followed_task?)),
        Input::Write(character) => fill(Text::YouWrote, &character.to_string()),
        _ => return None,
    })
}

/// Returns the sentence that reports the same action as `text`, without saying who did it.
fn without_actor(text: Text) -> Text {
    match text {
        Text::YouCrashed => Text::CaptionCrashed,
        Text::YouRestarted => Text::WasRestarted,
        Text::YouPaused => Text::WasPaused,
        Text::YouResumed => Text::WasResumed,
        Text::YouTimedOut => Text::WasTimedOut,
        Text::YouCutOff => Text::WasCutOff,
        Text::YouCutWire => Text::WasWireCut,
        Text::YouMended => Text::WasMended,
        Text::YouPartitioned => Text::WasPartitioned,
        Text::YouHealed => Text::WasHealed,
        Text::YouDropped => Text::WasDropped,
        Text::YouDelayed => Text::WasDelayed,
        Text::YouSent => Text::WasSent,
        Text::YouSentBurst => Text::WasBurstSent,
        Text::YouWrote => Text::WasWritten,
        other => other,
    }
}

fn describe_partition(
    lang: Lang,
    groups: &[Vec<String>],
    word: &dyn Fn(Text, &[&str]) -> String,
) -> String {
    const NAMES_MAX: usize = 3;
    let has_only_names = groups.iter().flatten().all(|name| name != OTHER_CONTROL_NODES);
    match groups {
        [first, second] if has_only_names && first.len() == 1 && second.len() == 1 => {
            word(Text::YouCutWire, &[&first[0], &second[0]])
        }
        [first, second] if has_only_names && first.len().min(second.len()) <= NAMES_MAX => {
            let smaller = if first.len() <= second.len() { first } else { second };
            word(Text::YouCutOff, &[&lang.join_with_and(smaller)])
        }
        _ => word(Text::YouPartitioned, &[]),
    }
}

fn describe_outcome(frame: &Frame, lang: Lang) -> String {
    let view = &frame.view;
    let has_minority = !minority_names(view).is_empty();
    let Some(leader) = frame.effective_leader() else {
        let text = match can_elect(view) {
            false => Text::OutcomeNoMajority,
            true if has_minority => Text::OutcomeOnlyMajority,
            true => Text::OutcomeWhoLeads,
        };
        return lang.translate(text).to_owned();
    };
    if let Some((text, subject)) = find_obstacle(view, leader) {
        return lang.translate_with(text, &[&leader.name, subject]);
    }

    let is_first_leader = view.control_tally.offices == u64::from(leader.serving);
    let sent_count = match frame.last_input() {
        Some(Input::Submit(submit)) => submit.count,
        _ => 0,
    };
    let unnoticed = view.workers.iter().find(|it| is_silent(view, it) && !it.suspected);
    let dead = view.workers.iter().find(|it| it.suspected && it.health != Health::Removed);
    let text = if sent_count == 1 && frame.followed_task.is_some() {
        Text::OutcomeFollowTask
    } else if sent_count > 1 && view.tally.waiting + view.tally.submitting > 1 {
        Text::OutcomeWatchQueues
    } else if unnoticed.is_some() && !has_minority {
        Text::OutcomeUnnoticed
    } else if dead.is_some() && !has_minority && is_first_leader {
        Text::OutcomeDeclaredDead
    } else if uses_lease_election(view) {
        Text::StatusHoldsLease
    } else if has_minority {
        Text::OutcomeLeadsMajority
    } else if is_first_leader && is_settled(view, leader) {
        Text::OutcomeLeads
    } else if is_first_leader {
        return describe_leadership(frame, lang);
    } else if view.tally.arrived == 0 || view.tally.rejected > 0 || view.violation.is_some() {
        Text::HeadlineNewLeader
    } else {
        Text::HeadlineNewLeaderNoLoss
    };
    let worker = unnoticed.or(dead).map_or("", |worker| &worker.name);
    lang.translate_with(text, &[&leader.name, worker])
}

/// Returns the sentence for what keeps `leader` from getting a new task done, and the name of the
/// node that is to blame, if there is one.
fn find_obstacle<'a>(view: &'a View, leader: &ControlView) -> Option<(Text, &'a str)> {
    // A view service announces a later view without wanting to lead it.
    let challenger = view.control.iter().find(|node| {
        node.replica.current_term > leader.replica.current_term
            && !uses_lease_election(view)
            && (are_connected(view, leader, node) || reaches_majority(view, node))
    });
    if let Some(node) = challenger {
        Some((Text::OutcomeChallenged, &node.name))
    } else if view.classes.is_empty() {
        None
    } else if is_cut_from_leader(view, Site::Gateway) {
        Some((Text::OutcomeGatewayCutOff, ""))
    } else if !has_available_worker(view) {
        Some((Text::OutcomeNoWorker, ""))
    } else {
        None
    }
}

/// Returns whether `leader` serves, can record tasks, and is followed by every running node, none
/// of which is about to time out.
fn is_settled(view: &View, leader: &ControlView) -> bool {
    // Half a period is allowed for the next heartbeat's way to the followers.
    let next_heartbeat = leader
        .heartbeat
        .map_or(view.now, |timer| timer.due + Duration(timer.due.since(timer.set).0 / 2));
    let follows = |node: &ControlView| {
        are_connected(view, leader, node)
            && node.replica.role == Role::Follower
            && node.replica.leader == Some(leader.id)
            && node.election.is_none_or(|timer| timer.due > next_heartbeat)
    };
    let mut running = view.control.iter().filter(|node| is_participating(node));
    leader.serving
        && view.violation.is_none()
        && view.tally.rejected == 0
        && running.all(|node| !node.disk_full && (node.id == leader.id || follows(node)))
}

fn describe_fault(lang: Lang, step: &Step) -> String {
    let (text, target) = match &step.input {
        input if input.target_message().is_some() => (Text::PendingNetworkFault, ""),
        Input::Flush(_) => (Text::MarkFlush, ""),
        Input::Crash(node) => (Text::MarkCrashes, node.as_str()),
        Input::Pause(node) => (Text::MarkStalls, node.as_str()),
        Input::Stall(stall) => (Text::MarkStalls, stall.node.as_str()),
        Input::Slow(slow) => (Text::MarkSpeed, slow.node.as_str()),
        Input::Partition(_) | Input::Cut(_) | Input::Isolate(_) => (Text::MarkPartition, ""),
        Input::Impair(_) => (Text::PendingNetworkFault, ""),
        Input::Timeout(_) | Input::SplitVote(_) | Input::AlignTimers(_) => {
            (Text::PendingTimeout, "")
        }
        Input::FillDisk(node)
        | Input::SlowDisk { node, .. }
        | Input::LyingDisk { node, .. }
        | Input::CorruptDisk { node, .. }
        | Input::CorruptResults(node) => (Text::PendingDiskFault, node.as_str()),
        _ => (Text::PendingOtherFault, ""),
    };
    let fault = lang.translate_with(text, &[target_name(lang, target)]);
    let seconds = format_trimmed(step.at.as_secs_f64(), 2);
    remove_cjk_spaces(&lang.translate_with(Text::PendingAt, &[&fault, &seconds]))
}

/// Returns the words for the target of an input, which may select a node by its role.
pub(super) fn target_name(lang: Lang, target: &str) -> &str {
    match target {
        LEADER => lang.translate(Text::TargetLeader),
        FOLLOWER => lang.translate(Text::TargetFollower),
        name => name,
    }
}
