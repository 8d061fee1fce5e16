//! The faults of a run in sentences.

use crate::clock::Time;
use crate::consensus::Term;
use crate::lab::setting::{joined, period};
use crate::predicate::{Facts as _, Gauge, NodeState};
use crate::scenario::{Impair, Input, Scenario, Slow, Step, Way};
use crate::world::World;
use switchyard_diagram::{Text, text};

/// Each line with the term and the log of every replica that has changed since the line before. The moments ascend.
pub(super) fn storyboard(scenario: &Scenario, lines: impl Iterator<Item = (Time, Text)>) -> Result<Vec<Text>, String> {
    let mut world = World::new(scenario).map_err(|problem| problem.to_string())?;
    let (names, mut before) = (scenario.names().control, Vec::new());
    let told = |(at, line): (Time, Text)| {
        let Some(control) = scenario.control.as_ref().filter(|_| scenario.is_replicated()) else { return line };
        world.run(at, &mut ());
        let state = |name: &String| {
            let is_up = world.node(name, NodeState::Up)?;
            let gauge = |gauge| world.gauge(gauge, name).filter(|_| is_up).map(|value| value as u64);
            let (Text { en, zh }, log) = (period(control, Term(gauge(Gauge::Term)?)), gauge(Gauge::Log)?);
            let (commit, leads) = (gauge(Gauge::Commit)?, world.node(name, NodeState::Leader)?);
            let (role, zh_role) = if leads { ("leader, ", "领导者，") } else { ("", "") };
            Some(text!(
                "{name}: {role}{en}, log up to {log}, {commit} committed.",
                "{name}：{zh_role}{zh}，日志到第 {log} 条，已提交 {commit} 条。"
            ))
        };
        let states: Vec<_> = names.iter().filter_map(state).collect();
        let line = joined([line].into_iter().chain(states.iter().filter(|it| !before.contains(*it)).cloned()));
        before = states;
        line
    };
    Ok(lines.map(told).collect())
}

pub(super) fn timed(at: Time, Text { en, zh }: &Text) -> Text {
    text!("{at}: {en}", "{at}：{zh}")
}

pub(super) fn told(step: &Step) -> Text {
    let what = match &step.input {
        Input::Crash(node) => text!("{node} crashes.", "{node} 崩溃。"),
        Input::Restart(node) => text!("{node} restarts.", "{node} 重启。"),
        Input::Pause(node) => text!("{node} freezes.", "{node} 冻结。"),
        Input::Resume(node) => text!("{node} goes on.", "{node} 恢复运行。"),
        Input::Isolate(node) => text!("{node} is cut off.", "{node} 被隔离。"),
        Input::Timeout(node) => text!("{node} times out and campaigns.", "{node} 超时，发起竞选。"),
        Input::Read(node) => text!("A client reads from {node}.", "客户端从 {node} 读取。"),
        Input::Write(letter) => text!("A client writes {letter}.", "客户端写入 {letter}。"),
        Input::RemoveMember(node) => text!("The leader is asked to remove {node}.", "请求领导者移除 {node}。"),
        Input::Heal(_) => text!("The network heals.", "网络恢复。"),
        Input::Drift { node, rate } => {
            text!("The clock of {node} runs at {rate}×.", "{node} 的时钟以 {rate} 倍速运行。")
        }
        Input::Cut(Way { from, to }) => text!("{to} stops hearing {from}.", "{to} 收不到 {from} 的消息了。"),
        Input::Impair(Impair { from, to, loss: 1.0.., .. }) => {
            text!("Messages from {from} to {to} are lost.", "{from} 发往 {to} 的消息全部丢失。")
        }
        Input::Impair(Impair { from, to, delay, .. }) => {
            text!("Messages from {from} to {to} are up to {delay} late.", "{from} 发往 {to} 的消息最多延迟 {delay}。")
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
        other => Text::same(serde_json::to_string(other).unwrap_or_default()),
    };
    timed(step.at, &what)
}
