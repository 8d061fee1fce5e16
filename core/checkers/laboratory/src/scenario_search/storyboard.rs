//! The storyboard (step-by-step narrative) of a scheduler run: its faults, and the state of its
//! replicas at each fault.

use crate::protocol_params::join_sentences;
use crate::replica_text::describe_replica;
use switchyard_base::clock::Time;
use switchyard_consensus::paxos::inspect::lock_value_name;
use switchyard_consensus::{Ballot, ControlPolicy, ReplicaView, Term};
use switchyard_diagram::{Text, text};
use switchyard_scenario::{DirectedLink, Impair, Input, Scenario, Slow, Step};
use switchyard_trace::predicate::{Facts as _, NodeState};
use switchyard_world::view::ControlView;
use switchyard_world::world::World;

const ENTRIES_SHOWN: usize = 8;

/// Appends to each line the term and the log of every replica that is up and has changed since the
/// previous line. `lines` must be in time order.
pub(super) fn add_replica_states(
    scenario: &Scenario,
    lines: impl Iterator<Item = (Time, Text)>,
) -> Result<Vec<Text>, String> {
    let mut world = World::new(scenario).map_err(|problem| problem.to_string())?;
    let mut before = Vec::new();
    let with_states = |(at, line): (Time, Text)| {
        let protocol = match &scenario.control {
            Some(protocol) if scenario.is_replicated() => protocol,
            _ => return line,
        };

        world.run(at, &mut ());
        let state = |node: &ControlView| {
            let log = format_log(protocol, &node.replica);
            describe_replica(protocol, &node.name, &node.replica, node.details.as_ref(), &log)
        };
        let is_up = |node: &&ControlView| world.node(&node.name, NodeState::Up) == Some(true);
        let states: Vec<_> = world.view().control.iter().filter(is_up).map(state).collect();

        let line = join_sentences(
            [line].into_iter().chain(states.iter().filter(|it| !before.contains(*it)).cloned()),
        );
        before = states;
        line
    };
    Ok(lines.map(with_states).collect())
}

/// Formats the terms of the last entries, preceded by the index of the last omitted entry. `?`
/// marks a gap in the log. Paxos has the names of its locks instead, and `·` for other entries.
fn format_log(protocol: &ControlPolicy, replica: &ReplicaView) -> String {
    let (earlier, shown) =
        replica.log_terms.split_at(replica.log_terms.len().saturating_sub(ENTRIES_SHOWN));
    let hidden = replica.last_index.0.saturating_sub(shown.len() as u64);

    let mut previous = earlier.last().copied().or(replica.snapshot.map(|(_, term)| term));
    let label = |&term: &Term| {
        let begins_term = previous.replace(term) != Some(term);
        match protocol.key() {
            _ if term.0 == 0 => "?".to_owned(),
            "paxos" if begins_term => lock_value_name(Ballot(term).owner()).into(),
            "paxos" => "·".to_owned(),
            _ => protocol.term_numbering().label(term),
        }
    };
    (hidden > 0)
        .then(|| format!("≤{hidden}"))
        .into_iter()
        .chain(shown.iter().map(label))
        .collect::<Vec<_>>()
        .join(", ")
}

pub(super) fn prefix_with_time(at: Time, Text { en, zh }: &Text) -> Text {
    text!("{at}: {en}", "{at}：{zh}")
}

pub(super) fn describe_step(step: &Step) -> Text {
    let description = match &step.input {
        Input::Crash(node) => text!("{node} crashes.", "{node} 宕机。"),
        Input::Restart(node) => text!("{node} restarts.", "{node} 重启。"),
        Input::Pause(node) => text!("{node} pauses.", "{node} 暂停。"),
        Input::Resume(node) => text!("{node} resumes.", "{node} 恢复运行。"),
        Input::Isolate(node) => text!("{node} is cut off.", "{node} 被隔离。"),
        Input::Timeout(node) => text!("{node} times out and campaigns.", "{node} 超时，发起竞选。"),
        Input::Read(node) => text!("A client reads from {node}.", "客户端从 {node} 读取。"),
        Input::Write(value) => text!("A client writes {value}.", "客户端写入 {value}。"),
        Input::RemoveMember(node) => {
            text!("The leader is asked to remove {node}.", "请求领导者移除 {node}。")
        }
        Input::Heal(_) => text!("The network heals.", "网络恢复。"),
        Input::Drift { node, rate } => {
            text!("The clock of {node} runs at {rate}×.", "{node} 的时钟以 {rate} 倍速运行。")
        }
        Input::Cut(DirectedLink { from, to }) => {
            text!("{to} stops hearing {from}.", "{to} 收不到 {from} 的消息了。")
        }
        Input::Impair(Impair { from, to, loss: 1.0.., .. }) => {
            text!("Messages from {from} to {to} are lost.", "{from} 发往 {to} 的消息全部丢失。")
        }
        Input::Impair(Impair { from, to, delay, .. }) => {
            text!(
                "Messages from {from} to {to} are up to {delay} late.",
                "{from} 发往 {to} 的消息最多延迟 {delay}。"
            )
        }
        Input::Slow(Slow { node, factor: Some(factor), .. }) => {
            text!("{node} works at {factor}× its speed.", "{node} 以 {factor} 倍速工作。")
        }
        Input::Partition(groups) => {
            let groups = groups.iter().map(|group| group.join(" ")).collect::<Vec<_>>().join(" | ");
            text!("The network splits: {groups}.", "网络分区：{groups}。")
        }
        Input::SetReplicas { voters, .. } => {
            let voters = voters.join(" ");
            text!("The voters become {voters}.", "投票成员改为 {voters}。")
        }
        other => Text::untranslated(serde_json::to_string(other).unwrap_or_default()),
    };
    prefix_with_time(step.at, &description)
}
