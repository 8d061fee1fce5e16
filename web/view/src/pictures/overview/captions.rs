//! The sentence above the overview. It names the most serious thing that is the case now.

use crate::frame::Frame;
use crate::quorum::can_elect;
use crate::text::{Lang, Text};
use crate::wording::caption::StageCaption;
use switchyard_api::clock::Duration;
use switchyard_api::consensus::{DecisionKind, Role};
use switchyard_api::view::Health;

/// The time for which a new leader is news.
const NEWS_TIME: Duration = Duration::from_millis(5_000);

/// Returns the caption for `frame`.
pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let view = &frame.view;
    let say = |text: Text, values: &[&str], detail: Text| StageCaption {
        text: lang.translate_with(text, values),
        detail: lang.translate(detail).to_owned(),
    };

    if view.over {
        return say(Text::OverviewOver, &[], Text::OverviewOverMore);
    }
    let down: Vec<_> = view.workers.iter().filter(|it| it.health == Health::Crashed).collect();
    if !down.is_empty() && down.len() == view.workers.len() {
        return say(Text::OverviewNoWorker, &[], Text::OverviewNoWorkerMore);
    }
    let Some(leader) = frame.effective_leader() else {
        return if !can_elect(view) {
            say(Text::OverviewNoMajority, &[], Text::OverviewNoMajorityMore)
        } else if view.control_tally.entries == 0 {
            say(Text::OverviewFirstElection, &[], Text::OverviewFirstElectionMore)
        } else {
            say(Text::OverviewNoLeader, &[], Text::OverviewNoLeaderMore)
        };
    };

    if let Some(worker) = view.workers.iter().find(|it| it.suspected && it.health == Health::Up) {
        return say(Text::OverviewSuspected, &[&worker.name], Text::OverviewSuspectedMore);
    }
    if is_leader_news(frame) {
        let term = leader.replica.current_term.0.to_string();
        return say(Text::OverviewElected, &[&leader.name, &term], Text::OverviewElectedMore);
    }
    if let Some(worker) = down.iter().min_by_key(|worker| worker.suspected) {
        let detail =
            if worker.suspected { Text::OverviewNoticedMore } else { Text::OverviewUnnoticedMore };
        return say(Text::OverviewDown, &[&worker.name], detail);
    }

    let crashed = view.control.iter().filter(|node| node.health == Health::Crashed);
    let names: Vec<_> = crashed.map(|node| node.name.clone()).collect();
    match &names[..] {
        [] => say(Text::OverviewLive, &[], Text::OverviewLiveMore),
        [name] => say(Text::OverviewDown, &[name], Text::OverviewNodeDownMore),
        _ => {
            let names = lang.join_with_and(&names);
            say(Text::OverviewNodesDown, &[&names], Text::OverviewNodesDownMore)
        }
    }
}

/// Returns whether a leader has just been elected, after something that the user did.
fn is_leader_news(frame: &Frame) -> bool {
    let trace = frame.trace();
    let past = trace.until(frame.view.next).rev();
    let mut recent = past.take_while(|event| frame.view.now.since(event.at) <= NEWS_TIME);
    let election = recent.find(|event| {
        matches!(event.kind.milestone(), Some(DecisionKind::Became(Role::Leader, _)))
    });
    let Some(election) = election else { return false };

    let session = frame.session();
    let mut inputs = session.inputs().iter().filter(|step| step.at <= frame.view.now);
    inputs.next_back().is_some_and(|last| last.at < election.at)
}
