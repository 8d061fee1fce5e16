//! The ending of a level that has been won: the player's moves with the rule switched on, or else
//! the repair of the player's faults.

use super::{Game, find_end_of_turn};
use crate::player::Player;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::raft::Why;
use switchyard_api::consensus::{DecisionKind, Role};
use switchyard_api::race::Setting;
use switchyard_api::scenario::Scenario;
use switchyard_api::session::{Session, Watch};
use switchyard_api::trace::{Event, EventKind};

/// The maximum number of decisions of each run that are compared.
const DECISIONS_MAX: usize = 4_000;

/// The effect of the rule on the player's moves.
#[derive(Clone, Debug, PartialEq)]
pub struct Ending {
    /// The index of the first goal that the moves do not reach with the rule on.
    pub prevented_goal: Option<usize>,
    /// The first decision that only one of the runs takes.
    pub difference: Option<Difference>,
}

/// A decision that is taken only with the rule on, or only with the rule off.
#[derive(Clone, Debug, PartialEq)]
pub struct Difference {
    /// The decision, with its reason.
    pub event: Event,
    /// Whether the decision belongs to the run with the rule on.
    pub has_rule: bool,
    /// The index of the last move before the decision.
    pub move_index: usize,
}

impl Game {
    /// Replays the moves with the rule on. Returns `None` if the level has no rule to switch on.
    pub fn ending(&self) -> Option<Ending> {
        if self.level().rule_overrides.is_empty() {
            return None;
        }

        let moves = self.moves();
        let with_rule = self.assignment.with_rule().ok()?;
        let reached_count = with_rule.grade(&moves).ok()?.reached.len();
        let prevented_goal = (reached_count < self.grade.reached.len()).then_some(reached_count);

        let with_rule = self.decisions(with_rule.scenario().clone());
        let without_rule = self.decisions(self.assignment.scenario().clone());
        let difference = first_difference(with_rule, without_rule).map(|(event, has_rule)| {
            let move_index = moves.iter().rposition(|step| step.at <= event.at).unwrap_or(0);
            Difference { event, has_rule, move_index }
        });
        Some(Ending { prevented_goal, difference })
    }

    /// Returns a player that plays the ending. With an `ending`, it plays both runs from the move
    /// before their difference, and rests there. Otherwise it plays the repairs or, if the
    /// level has none, the last move again.
    pub fn ending_player(&self, ending: Option<&Ending>) -> Player {
        let level = self.level();
        let won_at = self.now();
        let scenario = level.with_repairs(self.assignment.scenario().clone(), won_at + Duration(1));
        let Ok(mut session) = self.replay_in(scenario) else { return self.waiting_player() };

        let Some(Ending { difference, .. }) = ending else {
            if level.repairs.is_empty() {
                session.seek(session.inputs().last().map_or(won_at, |step| step.at));
                return Player::for_turn(session, level.turn, won_at, None);
            }
            let end = find_end_of_turn(&mut session, level.turn, &mut Watch::default());
            session.seek(won_at);
            return Player::for_turn(session, level.turn, end, None);
        };

        let mut rest_at = None;
        if let Some(Difference { event, move_index, .. }) = difference {
            // Halfway along their wires, the messages that carry the decision can be read.
            session.seek(event.at);
            let sent = session.world().messages().filter(|message| message.sent == event.at);
            let arrival = sent.map(|message| message.due).min();
            let flight = arrival.map_or(Duration::ZERO, |due| due.since(event.at));
            rest_at = Some((event.at + Duration(flight.0 / 2)).min(won_at));
            session.seek(session.inputs().get(*move_index).map_or(event.at, |step| step.at));
        }
        let mut player = Player::for_turn(session, level.turn, won_at, rest_at);
        let rule = Setting { name: "rule".to_owned(), sets: level.rule_overrides.clone() };
        player.compare_settings(&[Setting::default(), rule]);
        player
    }

    /// Returns the decisions in the run of `scenario` with the moves, from the first move to the win.
    /// The moves join the script, where one that the run rejects has no effect.
    fn decisions(&self, mut scenario: Scenario) -> Vec<Event> {
        let moves = self.moves();
        let start = moves.first().map_or(Time::NEVER, |step| step.at);
        scenario.script.extend(moves);
        let Ok(mut session) = Session::new(scenario) else { return Vec::new() };
        session.seek(self.now());

        let decisions = session.trace().iter().filter(|it| it.at >= start && is_decision(it));
        decisions.take(DECISIONS_MAX).cloned().collect()
    }
}

/// Returns the earliest decision without a counterpart in the other run, and whether it is one of
/// `with_rule`. A decision that the rule merely postpones is no difference.
fn first_difference(with_rule: Vec<Event>, mut without_rule: Vec<Event>) -> Option<(Event, bool)> {
    let mut unmatched = None;
    for event in with_rule {
        if let Some(index) = without_rule.iter().position(|other| is_same_decision(&event, other)) {
            without_rule.remove(index);
        } else if unmatched.is_none() {
            unmatched = Some(event);
        }
    }

    // At the same time, the run with the rule is the one that gives the reason.
    match (unmatched, without_rule.into_iter().next()) {
        (Some(event), Some(other)) if other.at < event.at => Some((other, false)),
        (Some(event), _) => Some((event, true)),
        (None, other) => other.map(|other| (other, false)),
    }
}

/// Returns whether `event` decides about an election or a commit, or is a stale read.
fn is_decision(event: &Event) -> bool {
    match &event.kind {
        EventKind::Consensus { note } if matches!(**note, Why::CommitHeldBack { .. }) => true,
        EventKind::Consensus { .. } => !matches!(
            event.kind.milestone(),
            Some(DecisionKind::Other | DecisionKind::Became(Role::Follower, _))
        ),
        EventKind::Protocol { .. } => true,
        EventKind::ReadAnswered { index, recorded } => index < recorded,
        _ => false,
    }
}

/// Returns whether a node decides the same in two runs, whatever its reasons are.
fn is_same_decision(left: &Event, right: &Event) -> bool {
    let vote = |event: &Event| match &event.kind {
        EventKind::Consensus { note } => match **note {
            Why::Voted { candidate, term, granted, .. } => Some((candidate, term, granted)),
            _ => None,
        },
        _ => None,
    };
    left.site == right.site
        && (left.kind == right.kind || vote(left).is_some() && vote(left) == vote(right))
}
