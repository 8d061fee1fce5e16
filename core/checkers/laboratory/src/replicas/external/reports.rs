//! Checks the states that a Maelstrom program reports about itself. Its messages and timers have no
//! fixed form, so only the rules about states apply.

use super::answer::read_state;
use super::fields::Fields;
use super::finding::{Blame, Checked, Finding};
use super::state_rules::{StateRules, common_length};
use super::summary::summarise_change;
use serde_json::Value;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use switchyard_base::clock::Time;
use switchyard_diagram::{Text, text};
use switchyard_own_raft::{Cause, Event, Failure, NodeState, Role, Rule, Run, Schedule, Stage};

/// The number of changes before a failure that its run shows.
const SHOWN_CHANGES: usize = 20;

pub(crate) struct ReportChecker {
    names: Rc<[String]>,
    rules: StateRules,
    /// The number of each command, by its JSON. Commands are numbered in the order of appearance.
    commands: BTreeMap<String, u64>,
    /// The last change of each node before the recent ones.
    earlier: Vec<Option<Event>>,
    recent: VecDeque<Event>,
    restarts: Vec<Option<Restart>>,
    /// The state of each node when it last sent to a peer, which it must have saved by then.
    promised: Vec<Rc<NodeState>>,
    /// Whether each node has sent to a peer since it was last idle.
    has_sent: Vec<bool>,
    pub coverage: ReportCoverage,
    /// The first broken rule, with its time. Later reports are ignored.
    pub failure: Option<(Time, Failure)>,
}

/// The extent of a run's reports.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ReportCoverage {
    pub report_count: usize,
    /// Whether the reports show that a leader has committed an entry.
    pub shows_commit: bool,
}

/// A restart after which a node has not reported yet.
#[derive(Clone, Copy, PartialEq)]
enum Restart {
    /// The node is handling its first input, so its next report has the log that it has loaded.
    Starting,
    /// The node has handled some input, which may have changed the log that it has loaded.
    Running,
}

impl ReportChecker {
    pub fn new(names: &[String]) -> Self {
        let names: Rc<[String]> = names.into();
        Self {
            rules: StateRules::new(Stage::Persistence, Rc::clone(&names)),
            commands: BTreeMap::new(),
            earlier: vec![None; names.len()],
            recent: VecDeque::new(),
            restarts: vec![None; names.len()],
            promised: vec![Rc::default(); names.len()],
            has_sent: vec![false; names.len()],
            coverage: ReportCoverage::default(),
            failure: None,
            names,
        }
    }

    /// Notes that `node` starts again, without its memory.
    pub fn on_restart(&mut self, node: usize) {
        self.restarts[node] = Some(Restart::Starting);
    }

    /// Notes that `node` has sent a message to a peer.
    pub fn on_send(&mut self, node: usize) {
        self.has_sent[node] = true;
    }

    /// Notes that `node` has finished with an input.
    pub fn on_idle(&mut self, node: usize) {
        let has_sent = std::mem::take(&mut self.has_sent[node]);
        if let Some(restart) = &mut self.restarts[node] {
            *restart = Restart::Running;
        } else if has_sent {
            self.promised[node] = Rc::clone(&self.rules.states[node]);
        }
    }

    /// Checks the state that `node` reports as `json`.
    pub fn on_report(&mut self, now: Time, node: usize, json: &str) {
        self.coverage.report_count += 1;
        if self.failure.is_none()
            && let Err(finding) = self.check(now, node, json)
        {
            self.failure = Some((now, self.to_failure(*finding)));
        }
    }

    fn check(&mut self, now: Time, node: usize, json: &str) -> Checked {
        let name = &self.names[node];
        let Ok(mut value) = serde_json::from_str::<Value>(json) else {
            let headline = text!(
                "{name} reported a state that is not one line of JSON.",
                "{name} 上报的状态不是一行 JSON。"
            );
            return Finding::new(Rule::ValidCode, node, headline, Blame::Nothing).fail();
        };
        self.number_commands(&mut value);
        let fields = Fields::of_node(&value, node);
        let state = read_state(&fields, &self.names)?;

        // A report without a log would pass every rule about logs.
        fields.number("commitIndex")?;
        if fields.get("log").is_none() {
            return Err(fields.wrong("log", text!("an array", "数组")));
        }

        let restart = self.restarts[node].take();
        if restart.is_none() && state == *self.rules.states[node] {
            return Ok(());
        }
        self.record(now, node, &state, &value, restart.is_some());

        self.coverage.shows_commit |= state.role == Role::Leader && state.commit_index > 0;

        if let Some(restart) = restart {
            self.rules.states[node] = Rc::new(self.with_promises(node, &state, restart));
        }
        let change = self.rules.update(node, Rc::new(state), restart.is_some());
        self.rules.check_durability(&change)?;
        self.rules.check_term_and_vote(&change)?;
        self.rules.check_deletion(&change)?;
        self.rules.check_replication(&change)?;
        self.rules.check_properties(&change)
    }

    /// Returns the `loaded` state of a node that has restarted, with the term, vote or entries put
    /// back that it had to keep. The paper lets a node lose a change that no peer has heard of.
    fn with_promises(&self, node: usize, loaded: &NodeState, restart: Restart) -> NodeState {
        let promised = &self.promised[node];
        let mut state = loaded.clone();
        state.term = state.term.max(promised.term);
        if loaded.term == promised.term && promised.voted_for.is_some() {
            state.voted_for = promised.voted_for;
        }

        let kept = common_length(&promised.log, &self.rules.states[node].log) as usize;
        if restart == Restart::Starting && !loaded.log.starts_with(&promised.log[..kept]) {
            state.log = promised.log[..kept].to_vec();
        }
        state
    }

    /// Replaces the command of each entry in a `report` by its number.
    fn number_commands(&mut self, report: &mut Value) {
        let Some(log) = report.get_mut("log").and_then(Value::as_array_mut) else { return };
        for entry in log {
            if let Some(command) = entry.get_mut("command")
                && !command.is_null()
            {
                let next = self.commands.len() as u64 + 1;
                *command = (*self.commands.entry(command.to_string()).or_insert(next)).into();
            }
        }
    }

    fn record(
        &mut self,
        now: Time,
        node: usize,
        state: &NodeState,
        value: &Value,
        is_restart: bool,
    ) {
        let name = &self.names[node];
        let summary = if is_restart {
            text!("{name} restarts", "{name} 重启")
        } else {
            self.summarise(node, state)
        };
        self.recent.push_back(Event {
            node,
            cause: if is_restart { Cause::Restart } else { Cause::Report },
            summary,
            time: Some(now.0),
            state: state.clone(),
            json: value.to_string(),
            saved: None,
            election_timer: None,
            console: Vec::new(),
        });

        if self.recent.len() > SHOWN_CHANGES
            && let Some(oldest) = self.recent.pop_front()
        {
            let node = oldest.node;
            self.earlier[node] = Some(oldest);
        }
    }

    fn summarise(&self, node: usize, after: &NodeState) -> Text {
        let (name, before) = (&self.names[node], &self.rules.states[node]);
        if let Some(summary) = summarise_change(name, before, after) {
            return summary;
        }

        let term = after.term;
        let is_new_vote = (before.term, before.voted_for) != (term, after.voted_for);
        match after.voted_for.map(|id| &self.names[id]) {
            _ if after.role == Role::Candidate && is_new_vote => {
                text!("{name} stands for term {term}", "{name} 在任期 {term} 参选")
            }
            Some(vote) if is_new_vote => text!("{name} votes for {vote}", "{name} 投票给 {vote}"),
            _ if term != before.term => {
                text!("{name} enters term {term}", "{name} 进入任期 {term}")
            }
            _ if after.role == Role::Leader => {
                text!("{name} updates its indexes", "{name} 更新各节点的索引")
            }
            _ => text!("{name} reports a change", "{name} 上报了变化"),
        }
    }

    fn to_failure(&self, finding: Finding) -> Failure {
        Failure {
            stage: Stage::Persistence,
            rule: finding.rule,
            field: finding.field().map(str::to_owned),
            headline: finding.headline,
            node: finding.node,
            index: finding.index,
            line: None,
            clues: Vec::new(),
            statements: Vec::new(),
            run: Run {
                nodes: self.names.to_vec(),
                starts: self.earlier.iter().flatten().cloned().collect(),
                steps: self.recent.iter().cloned().collect(),
                messages: Vec::new(),
            },
            schedule: Schedule::default(),
            shortened_from: self.recent.len(),
            walks: 0,
        }
    }
}
