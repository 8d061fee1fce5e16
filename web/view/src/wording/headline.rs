//! The page's replies to the user's actions: the headline above a cluster, and the notice of the
//! faults that the script still holds.

use super::fill_text;
use super::message::message_name_from;
use super::status::minority_names;
use crate::frame::Frame;
use crate::numbers::format_trimmed;
use crate::quorum::{can_elect, uses_lease_election};
use crate::text::{Lang, Text};
use switchyard_api::ids::Seq;
use switchyard_api::scenario::{FOLLOWER, Input, Intervention, LEADER, OTHER_CONTROL_NODES, Step};
use switchyard_api::trace::{Event, EventKind};
use switchyard_api::view::Health;
use switchyard_text::remove_cjk_spaces;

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
    let fill = |text: Text, name: &str| lang.translate_with(text, &[name]);
    let message = || match *frame.trace().get(Seq(input.target_message()?))? {
        Event { kind: EventKind::MessageSent { what, .. }, site, .. } => {
            Some(message_name_from(lang, what, site))
        }
        _ => None,
    };
    Some(match (input, input.intervention()) {
        (_, Some(Intervention::DelayMessage { .. })) => fill(Text::YouDelayed, message()?),
        (_, Some(Intervention::MendLink(first, second))) => {
            lang.translate_with(Text::YouMended, &[first, second])
        }
        (Input::Drop(_), _) => fill(Text::YouDropped, message()?),
        (Input::Crash(node), _) => fill(Text::YouCrashed, target_name(lang, node)),
        (Input::Restart(node), _) => fill(Text::YouRestarted, target_name(lang, node)),
        (Input::Pause(node), _) => fill(Text::YouPaused, target_name(lang, node)),
        (Input::Resume(node), _) => fill(Text::YouResumed, target_name(lang, node)),
        (Input::Timeout(node), _) => fill(Text::YouTimedOut, target_name(lang, node)),
        (Input::Isolate(node), _) => fill(Text::YouCutOff, target_name(lang, node)),
        (Input::Partition(groups), _) => describe_partition(lang, groups),
        (Input::Heal(_), _) => fill(Text::YouHealed, ""),
        (Input::Submit(_), _) => fill(Text::YouSent, &frame.task_name(frame.followed_task?)),
        (Input::Write(character), _) => fill(Text::YouWrote, &character.to_string()),
        _ => return None,
    })
}

fn describe_partition(lang: Lang, groups: &[Vec<String>]) -> String {
    const NAMES_MAX: usize = 3;
    let has_only_names = groups.iter().flatten().all(|name| name != OTHER_CONTROL_NODES);
    match groups {
        [first, second] if has_only_names && first.len() == 1 && second.len() == 1 => {
            lang.translate_with(Text::YouCutWire, &[&first[0], &second[0]])
        }
        [first, second] if has_only_names && first.len().min(second.len()) <= NAMES_MAX => {
            let smaller = if first.len() <= second.len() { first } else { second };
            lang.translate_with(Text::YouCutOff, &[&lang.join_with_and(smaller)])
        }
        _ => lang.translate(Text::YouPartitioned).to_owned(),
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
    let is_first_leader = view.control_tally.offices == u64::from(leader.serving);
    let is_sending =
        matches!(frame.last_input(), Some(Input::Submit(_))) && frame.followed_task.is_some();
    let text = if is_sending {
        Text::OutcomeFollowTask
    } else if uses_lease_election(view) {
        Text::StatusHoldsLease
    } else if has_minority {
        Text::OutcomeLeadsMajority
    } else if is_first_leader {
        Text::OutcomeLeads
    } else if view.tally.arrived == 0 || view.tally.rejected > 0 || view.broken.is_some() {
        Text::HeadlineNewLeader
    } else {
        Text::HeadlineNewLeaderNoLoss
    };
    lang.translate_with(text, &[&leader.name])
}

fn describe_fault(lang: Lang, step: &Step) -> String {
    let (text, target) = match &step.input {
        input if input.target_message().is_some() => (Text::PendingNetworkFault, ""),
        input if matches!(input.intervention(), Some(Intervention::FlushCache(_))) => {
            (Text::MarkFlush, "")
        }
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
fn target_name(lang: Lang, target: &str) -> &str {
    match target {
        LEADER => lang.translate(Text::TargetLeader),
        FOLLOWER => lang.translate(Text::TargetFollower),
        name => name,
    }
}
