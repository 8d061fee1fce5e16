//! Searches that follow the definitions step by step, without any of the analysis's shortcuts.

use std::collections::BTreeSet;
use switchyard_base::rng::Rng;

pub type Logs = Vec<Vec<u8>>;

pub fn can_win(logs: &Logs, candidate: usize) -> bool {
    let last = |log: &Vec<u8>| (log.last().copied(), log.len());
    2 * logs.iter().filter(|log| last(log) <= last(&logs[candidate])).count() > logs.len()
}

/// Returns the logs after `leader` has copied the first entry that `follower` lacks.
fn copy_one(logs: &Logs, leader: usize, follower: usize) -> Option<Logs> {
    let lacking =
        (0..logs[leader].len()).find(|&at| logs[follower].get(at) != Some(&logs[leader][at]))?;
    let mut after = logs.clone();
    after[follower] = logs[leader][..=lacking].to_vec();
    Some(after)
}

/// Returns, for each term up to `last_term`, all sorted logs that can exist at its end, if no log
/// ever has more than `length` entries.
pub fn reachable(nodes: usize, last_term: u8, length: usize) -> Vec<BTreeSet<Logs>> {
    let mut by_term = vec![BTreeSet::from([vec![Vec::new(); nodes]])];
    for term in 1..=last_term {
        // During a reign, the leader's log is the first.
        let mut all = by_term.last().unwrap().clone();
        let mut stack = Vec::new();
        for logs in &all {
            for leader in (0..nodes).filter(|&node| can_win(logs, node)) {
                let mut elected = logs.clone();
                elected.swap(0, leader);
                stack.push(elected);
            }
        }

        let mut seen = BTreeSet::new();
        while let Some(mut logs) = stack.pop() {
            logs[1..].sort();
            if !seen.insert(logs.clone()) {
                continue;
            }
            stack.extend((1..nodes).filter_map(|follower| copy_one(&logs, 0, follower)));
            if logs[0].len() < length {
                let mut appended = logs.clone();
                appended[0].push(term);
                stack.push(appended);
            }
            logs.sort();
            all.insert(logs);
        }
        by_term.push(all);
    }
    by_term
}

/// Returns the log that every node which can win begins with, in every state that copies reach.
pub fn safe_prefix(logs: &Logs) -> Vec<u8> {
    let mut safe = logs[(0..logs.len()).find(|&node| can_win(logs, node)).unwrap()].clone();
    let mut seen = BTreeSet::new();
    let mut stack = vec![logs.clone()];
    while let Some(mut logs) = stack.pop() {
        logs.sort();
        if !seen.insert(logs.clone()) {
            continue;
        }
        for leader in (0..logs.len()).filter(|&node| can_win(&logs, node)) {
            while !logs[leader].starts_with(&safe) {
                safe.pop();
            }
            stack.extend((0..logs.len()).filter_map(|follower| copy_one(&logs, leader, follower)));
        }
    }
    safe
}

/// Plays random reigns. Unless `counts_votes` is set, any node may lead.
pub fn play(nodes: usize, terms: u8, length: usize, counts_votes: bool, rng: &mut Rng) -> Logs {
    let mut below = |bound: usize| rng.below(bound as u64) as usize;
    let mut logs: Logs = vec![Vec::new(); nodes];
    for term in 1..=terms {
        let mut leader = below(nodes);
        while counts_votes && !can_win(&logs, leader) {
            leader = below(nodes);
        }

        let appended = (logs[leader].len() + [0, 1, 1, 1, 2][below(5)]).min(length);
        logs[leader].resize(appended, term);
        for _ in 0..below(nodes) {
            let follower = below(nodes);
            for _ in 0..=below(length) {
                logs = copy_one(&logs, leader, follower).unwrap_or(logs);
            }
        }
    }
    logs
}

/// Returns logs that obey Log Matching, and in which each term follows a random earlier entry.
/// They have far more conflicts than those of [`play`], and often cannot occur.
pub fn branching(nodes: usize, terms: u8, length: usize, rng: &mut Rng) -> Logs {
    let mut below = |bound: usize| rng.below(bound as u64) as usize;
    let mut prefixes: Logs = vec![Vec::new()];
    for term in 1..=terms {
        let parent = below(prefixes.len()).max(below(prefixes.len()));
        let mut log = prefixes[parent].clone();
        for _ in 0..=below(2) {
            log.push(term);
            if log.len() <= length {
                prefixes.push(log.clone());
            }
        }
    }
    (0..nodes).map(|_| prefixes[below(prefixes.len()).max(below(prefixes.len()))].clone()).collect()
}

/// Returns logs that obey Log Matching, of which each ends in a term of its own. A term follows a
/// random entry of an earlier one, mostly of the first, so many logs share old entries.
pub fn rivalling(nodes: usize, rng: &mut Rng) -> Logs {
    let mut below = |bound: usize| rng.below(bound as u64) as usize;
    let mut logs = vec![vec![1; 3]];
    for term in 2..=nodes as u8 + 1 {
        let parent = &logs[below(logs.len()).min(below(logs.len()))];
        let mut log = parent[..below(parent.len() + 1)].to_vec();
        log.push(term);
        logs.push(log);
    }
    logs[below(nodes + 1)] = Vec::new();
    logs.remove(0);
    logs
}
