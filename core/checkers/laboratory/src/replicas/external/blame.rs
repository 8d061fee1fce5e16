//! Finds the line of a student's code that is to blame for a finding, by tracing one call again.

use super::call::Call;
use super::cluster::Cluster;
use super::finding::{Blame, Finding};
use switchyard_diagram::{Text, text};
use switchyard_own_raft::{Change, CodeLine, NodeState, Rule, Trace};

/// The maximum number of callers that a program may name for an error.
const CALLERS_MAX: usize = 40;

/// A line to blame.
pub(super) enum Blamed {
    /// The statement that had the wrong effect.
    Statement(CodeLine),
    /// The first line of a function that lacks the right one.
    Function(CodeLine),
}

/// Returns the line to blame for `finding`, which the call at `position` has caused.
pub(super) fn find_line(cluster: &Cluster, position: usize, finding: &Finding) -> Option<Blamed> {
    let site = Site { cluster, position };
    match &finding.blame {
        Blame::Nothing => None,
        Blame::Error(error) => {
            let name = site.name();
            let mut lines = vec![error.line?];
            lines.extend(error.callers.iter().take(CALLERS_MAX));
            // A callback and the call that it is passed to share a line.
            lines.dedup();
            site.line(&lines, text!("failed on {name}", "在 {name} 上出错"))
        }
        Blame::Unsaved(field) => find_unsaved_line(site, field),
        _ => {
            let trace = site.trace()?;
            site.find_statement(&trace, finding).or_else(|| site.handler_line(&trace))
        }
    }
}

/// One call of a run.
#[derive(Clone, Copy)]
struct Site<'a> {
    cluster: &'a Cluster<'a>,
    position: usize,
}

impl Site<'_> {
    fn call(&self) -> &Call {
        &self.cluster.calls[self.position]
    }

    fn name(&self) -> &str {
        &self.cluster.names[self.call().node]
    }

    fn trace(&self) -> Option<Trace> {
        self.cluster.handlers.trace(&self.call().exchange.request)
    }

    /// Returns the statement that had the effect of which `finding` complains, if one had.
    fn find_statement(&self, trace: &Trace, finding: &Finding) -> Option<Blamed> {
        let name = self.name();
        let last = |matches: &dyn Fn(&Change) -> bool| trace.changes.iter().rfind(|it| matches(it));

        let (change, effect) = match finding.blame {
            Blame::Field(field) => (
                last(&|change| change.target == field)?,
                text!("changed {field} on {name}", "改变了 {name} 的 {field}"),
            ),
            Blame::Deletion => {
                let index = finding.index?;
                (
                    trace.changes.iter().find(|change| change.target == "log")?,
                    text!("deleted entry {index} on {name}", "删除了 {name} 的条目 {index}"),
                )
            }
            Blame::MatchIndex(peer) => {
                let peer = &self.cluster.names[peer];
                let is_about_peer = |key: &str| key.is_empty() || key == peer;
                (
                    last(&|change| change.target == "matchIndex" && is_about_peer(&change.key))?,
                    text!(
                        "set {name}'s matchIndex for {peer}",
                        "设置了 {name} 对 {peer} 的 matchIndex"
                    ),
                )
            }
            Blame::Send(position) => (
                trace.changes.iter().filter(|change| change.target == "send()").nth(position)?,
                text!("sent {name}'s message", "发送了 {name} 的这条消息"),
            ),
            Blame::Timer(timer) => {
                let timer = timer.name();
                let Some(change) = last(&|it| it.target.ends_with("Timer()") && it.key == timer)
                else {
                    return self.find_role_change(trace, finding, timer);
                };
                let effect = if change.target == "setTimer()" {
                    text!("set {name}'s {timer} timer", "设置了 {name} 的 {timer} 计时器")
                } else {
                    text!("cancelled {name}'s {timer} timer", "取消了 {name} 的 {timer} 计时器")
                };
                (change, effect)
            }
            _ => return None,
        };
        self.line(&change.lines, effect)
    }

    /// Returns the statement that gave the node a role in which it needs `timer`, if one did.
    fn find_role_change(&self, trace: &Trace, finding: &Finding, timer: &str) -> Option<Blamed> {
        if finding.rule != Rule::TimerRuns || self.call().before.role == self.call().after().role {
            return None;
        }

        let change = trace.changes.iter().rfind(|change| change.target == "role")?;
        let name = self.name();
        let effect = text!(
            "changed role on {name}, but no {timer} timer was set",
            "改变了 {name} 的 role，却没有设置 {timer} 计时器"
        );
        self.line(&change.lines, effect)
    }

    fn handler_line(&self, trace: &Trace) -> Option<Blamed> {
        let Text { en, zh } = self.cluster.describe_time(self.position);
        let name = self.name();
        let note = text!(
            "{en}, {name} ran this function. A statement is missing, or a condition skips it.",
            "{zh}，{name} 执行了这个函数。其中缺少某条语句，或者它被某个条件跳过了。"
        );
        Some(Blamed::Function(CodeLine { number: trace.handler_line?, callers: Vec::new(), note }))
    }

    /// Returns the first of `lines`, whose callers follow it, with a note about its `effect`.
    fn line(&self, lines: &[u32], Text { en: effect, zh: zh_effect }: Text) -> Option<Blamed> {
        let (number, callers) = lines.split_first()?;
        let Text { en, zh } = self.cluster.describe_time(self.position);
        let note = text!("{en}, this line {effect}.", "{zh}，这一行{zh_effect}。");
        Some(Blamed::Statement(CodeLine { number: *number, callers: callers.to_vec(), note }))
    }
}

/// Returns the line to blame for the loss of `field` at a `restart`. That is the last assignment to
/// the field if nothing was saved after it, and otherwise the line that failed to restore it.
fn find_unsaved_line(restart: Site, field: &'static str) -> Option<Blamed> {
    let name = restart.name();
    let differs = |before: &NodeState, after: &NodeState| match field {
        "term" => before.term != after.term,
        "votedFor" => before.voted_for != after.voted_for,
        _ => before.log != after.log,
    };

    let mut is_saved = false;
    for position in (0..restart.position).rev() {
        let site = Site { position, ..restart };
        let call = site.call();
        if call.node != restart.call().node {
            continue;
        }
        if !differs(&call.before, call.after()) {
            is_saved |= call.answer().is_some_and(|answer| answer.saved.is_some());
            continue;
        }

        let trace = site.trace()?;
        let last = trace.changes.iter().rfind(|it| it.target == field || it.target == "save()")?;
        if last.target == field && !is_saved {
            let effect = text!(
                "changed {field} on {name}, and nothing was saved after it",
                "改变了 {name} 的 {field}，此后没有再保存"
            );
            return site.line(&last.lines, effect);
        }
        break;
    }

    let trace = restart.trace()?;
    let Some(change) = trace.changes.iter().rfind(|change| change.target == field) else {
        return restart.handler_line(&trace);
    };
    let effect = text!(
        "did not restore {field} on {name}. Check that save() gets it, and that start() reads it",
        "没有恢复 {name} 的 {field}。请检查 save() 是否保存了它，start() 是否读取了它"
    );
    restart.line(&change.lines, effect)
}
