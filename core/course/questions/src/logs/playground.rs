//! The files that open typed logs in the playground, where the real Raft runs them.
//!
//! Every message takes the same time, and a leader steps back and copies one entry in each round
//! trip. The time at which an entry arrives can therefore be computed in advance.

use super::loss::{Loss, LossTerm};
use super::report::numbers;
use super::safety::Entry;
use super::wording::{name, names, votes_of};
use super::{Log, common_length};
use crate::markup::Lang;
use serde_json::{Map, Value, json};
use switchyard_base::packing::pack;
use switchyard_text::translate;

/// The time that each message takes. All times in this file are in milliseconds.
const LATENCY: usize = 50;
const ROUND_TRIP: usize = 2 * LATENCY;
/// The delay from an event to the sentence or the fault that follows it.
const REACTION: usize = 5;
/// The pause between a crash, the restart and the next election.
const PAUSE: usize = 100;

/// Returns the scenario whose script plays `loss`, and which ends when all logs are equal.
pub fn loss_scenario(logs: &[Log], entry: &Entry, loss: &Loss) -> Value {
    Script::new(entry, loss).scenario(logs)
}

/// Returns the file of a level in which the player starts the elections. It ends only when a new
/// leader has reached every node, since nothing is left of the question then.
pub fn sandbox_level(logs: &[Log]) -> Value {
    let commits: Vec<_> =
        (0..logs.len()).map(|node| format!("commit of {} >= 1", name(node))).collect();
    json!({
        "title": {"en": "Your logs", "zh": "你的日志"},
        "task": {
            "en": "Time out a node to start an election. Try any faults before a leader repairs the logs.",
            "zh": "让一个节点超时，发起选举。在领导者修复日志之前，可以随意制造故障。",
        },
        "scenario": scenario(logs, "5m"),
        "at": "1s",
        "may": ["timeout", "crash", "restart", "partition", "isolate", "heal", "submit"],
        "inputs_max": 32,
        "par": 1,
        "wait": ["on leader change", "on overwrite"],
        "reach": [{
            "when": commits.join(" and "),
            "say": {"en": "Every node has committed entries", "zh": "每个节点都提交了条目"},
        }],
    })
}

pub(super) fn sandbox_fragment(logs: &[Log]) -> String {
    format!("exercise=e1.{}", pack(sandbox_level(logs).to_string().as_bytes()))
}

pub(super) fn story_fragment(logs: &[Log], entry: &Entry, loss: &Loss) -> String {
    let script = Script::new(entry, loss);
    let index = entry.index;
    let file = json!({
        "version": 1,
        "title": in_both(|lang| translate!(lang, "How entry {index} is lost", "条目 {index} 是怎样丢失的")),
        "scenario": script.scenario(logs),
        "exact": true,
        "steps": script.steps,
    });
    format!("story=s1.{}", pack(file.to_string().as_bytes()))
}

fn scenario(logs: &[Log], until: &str) -> Value {
    let mut named = Map::new();
    for (node, log) in logs.iter().enumerate() {
        named.insert(name(node), numbers(log).into());
    }

    json!({
        "version": 1, "title": "Your logs", "seed": 1, "until": until, "nodes": [], "logs": named,
        "network": {"latency": {"fixed": duration(LATENCY)}},
        "control": {"raft": {
            "nodes": logs.len(),
            "election_timeout_min": "10m", "election_timeout_max": "20m", "heartbeat": "800ms",
            "pre_vote": false, "check_quorum": false, "leader_stickiness": false,
            "fast_backtracking": false, "pipelining": false, "append_entries_max": 1,
        }},
    })
}

/// The inputs of a run, and the steps of the story that tells it.
#[derive(Default)]
struct Script {
    inputs: Vec<Value>,
    steps: Vec<Value>,
    /// The time of the last step.
    now: usize,
}

impl Script {
    fn new(entry: &Entry, loss: &Loss) -> Self {
        let Entry { index, term, .. } = *entry;
        let mut script = Self::default();
        script.say(0, entry.holders[0], |lang| {
            let holders = names(&entry.holders, lang);
            translate!(
                lang,
                "These are your logs. Watch entry {index} of term {term}, which is on {holders}.",
                "这就是你输入的日志。请留意任期 {term} 的条目 {index}，它在 {holders} 上。"
            )
        });

        for reign in &loss.preparation {
            let won = script.elect(reign);
            script.copy_and_crash(reign, won);
        }

        let won = script.elect(&loss.last);
        let logs = &loss.last.logs;
        let leader = &logs[loss.rival()];
        let lacking = logs.iter().map(|log| leader.len() - common_length(leader, log)).max();
        // The leader steps back over the lacking entries, and then sends them and its own.
        let end = won + LATENCY + 2 * lacking.unwrap_or_default() * ROUND_TRIP;
        let rival = name(loss.rival());
        script.say(end + REACTION, loss.rival(), |lang| {
            translate!(
                lang,
                "{rival} has erased entry {index} of term {term} everywhere. No rule is broken, because that entry was never committed.",
                "{rival} 已从所有节点上擦掉任期 {term} 的条目 {index}。这不违反任何规则，因为它从未提交。"
            )
        });
        script
    }

    fn scenario(&self, logs: &[Log]) -> Value {
        let mut scenario = scenario(logs, &duration(self.now + ROUND_TRIP));
        scenario["script"] = self.inputs.clone().into();
        scenario
    }

    /// Lets the leader of `reign` win while all nodes are connected. Returns the time of its win.
    fn elect(&mut self, reign: &LossTerm) -> usize {
        let leader = name(reign.election.candidate);
        let start = self.now + PAUSE;
        self.input(start, "timeout", leader.as_str());

        let won = start + ROUND_TRIP;
        let term = reign.term;
        self.say(won + REACTION, reign.election.candidate, |lang| {
            let votes = votes_of(&reign.election.supporters(), lang);
            translate!(
                lang,
                "{leader} wins term {term} with {votes}, and appends an empty entry.",
                "{leader} 凭 {votes}在任期 {term} 当选，并追加一个空条目。"
            )
        });
        won
    }

    /// Cuts each node off from the leader of `reign` as soon as it has got what it should.
    fn copy_and_crash(&mut self, reign: &LossTerm, won: usize) {
        let leader = reign.election.candidate;
        let sender = name(leader);
        let log = &reign.logs[leader];

        // The leader steps back from the end of its log, so a higher index arrives earlier.
        let mut waiting = reign.copies.clone();
        waiting.sort_by_key(|copy| copy.index);
        while let Some(copy) = waiting.pop() {
            let mut near = vec![leader, copy.follower];
            near.extend(waiting.iter().map(|copy| copy.follower));
            let (near, far): (Vec<_>, Vec<_>) =
                (0..reign.logs.len()).partition(|node| near.contains(node));
            let groups = [near, far].map(|group| group.into_iter().map(name).collect::<Vec<_>>());
            self.input(self.now + REACTION, "partition", groups.to_vec());

            let index = copy.index;
            let term = log[index - 1];
            let follower = name(copy.follower);
            let arrival = won + LATENCY + (log.len() + 1 - index) * ROUND_TRIP;
            self.say(arrival + REACTION, copy.follower, |lang| {
                translate!(
                    lang,
                    "{sender} copies entry {index} to {follower}, whose log now ends in term {term}.",
                    "{sender} 把条目 {index} 复制给 {follower}，后者的日志现在止于任期 {term}。"
                )
            });
        }

        let crash = self.now + REACTION;
        self.input(crash, "crash", sender.as_str());
        self.input(crash + PAUSE, "heal", "all");
        self.input(crash + PAUSE, "restart", sender.as_str());
        self.say(crash + PAUSE + REACTION, leader, |lang| {
            translate!(
                lang,
                "{sender} crashes before it copies more, and returns as a follower.",
                "{sender} 还没来得及复制更多就宕机了，重启后成为跟随者。"
            )
        });
    }

    fn input(&mut self, at: usize, action: &str, argument: impl Into<Value>) {
        self.inputs.push(json!({"at": duration(at), action: argument.into()}));
    }

    /// Adds a step of the story, which highlights `node`.
    fn say(&mut self, at: usize, node: usize, sentence: impl Fn(Lang) -> String) {
        let after = duration(at - self.now);
        let mut step = json!({"after": after, "point": name(node), "say": in_both(sentence)});
        if self.steps.is_empty() {
            step["show"] = json!(["logs", "terms", "roles", "messages", "votes"]);
        }
        self.steps.push(step);
        self.now = at;
    }
}

fn duration(milliseconds: usize) -> String {
    format!("{milliseconds}ms")
}

fn in_both(text: impl Fn(Lang) -> String) -> Value {
    json!({"en": text(Lang::En), "zh": text(Lang::Zh)})
}
