//! Tests what a viewer would conclude from watching: commits are permanent, a deposed leader does
//! not return, a retry is not executed twice, and a followed task does not vanish.

use super::drawn_state::{self, commit_line, leaders, row_labels};
use super::{Check, SIZES, draw, pick, wait};
use crate::pictures::test_support::player;
use crate::player::Player;
use switchyard_api::clock::Time;
use switchyard_api::consensus::Term;
use switchyard_api::rng::Rng;
use switchyard_api::scenario::{All, Input};
use switchyard_api::view::Health;

const PROTOCOLS: [&str; 6] = ["raft", "paxos", "multi_paxos", "zab", "vr", "primary_backup"];
const SEEDS: u64 = 4;

/// A viewer who remembers the earlier pictures.
#[derive(Default)]
struct Viewer {
    commit_line: u64,
    /// The names and terms of the leaders that were drawn as stale.
    deposed: Vec<(String, Term)>,
    /// The number of pictures in which no node knew of the last commit.
    forgotten_commits: usize,
    /// The number of pictures in which only deposed leaders were left.
    lone_stale_leaders: usize,
}

impl Viewer {
    /// Watches the run for this many milliseconds.
    fn watch(&mut self, player: &mut Player, millis: u64) -> Check {
        for step in 0..4 {
            wait(player, if step == 0 { 1 } else { millis / 3 });
            let frame = player.frame();
            let picture = draw(&frame, SIZES[step % 2]);

            let line = commit_line(&picture);
            ensure!(line >= self.commit_line, "the line fell from {} to {line}", self.commit_line);
            self.commit_line = line;
            let is_forgotten = frame.view.control.iter().all(|it| it.replica.commit_index.0 < line);
            self.forgotten_commits += usize::from(is_forgotten);

            let leaders = leaders(&picture, &frame);
            let are_all_stale = leaders.iter().all(|(.., is_stale)| *is_stale);
            self.lone_stale_leaders += usize::from(are_all_stale && !leaders.is_empty());
            for (name, term, is_stale) in leaders {
                let leader = (name, term);
                ensure!(is_stale || !self.deposed.contains(&leader), "{leader:?} leads again");
                if is_stale {
                    self.deposed.push(leader);
                }
            }
            drawn_state::check(&picture, &frame)?;
        }
        Ok(())
    }

    /// Watches a leader being cut off, its successor crashing, and everything recovering.
    fn watch_faults(&mut self, protocol: &str, seed: u64) -> Check {
        let mut rng = Rng::stream(seed, "viewer");
        let params = if protocol == "raft" { "check_quorum: false" } else { "" };
        let mut player = player(&format!(
            "{{version: 1, seed: {seed}, until: 10m, control: {{{protocol}: {{nodes: 5, {params}}}}}, \
             nodes: [{{count: 2}}], network: {{latency: {{uniform: {{low: 5ms, high: 20ms}}}}}}, \
             workload: [{{arrivals: {{poisson: {{rate: 6}}}}, service: {{fixed: 200ms}}}}]}}"
        ));
        self.watch(&mut player, 1_200)?;

        for fault in [Input::Isolate, Input::Pause, Input::Crash] {
            for fault in [fault, Input::Crash] {
                let frame = player.frame();
                let node = frame.leader().unwrap_or_else(|| pick(&mut rng, &frame.view.control));
                // A fault that does not suit the node's state is refused, and changes nothing.
                let _ = player.apply_input(fault(node.name.clone()));
                self.watch(&mut player, 900 + rng.below(900))?;
            }

            let _ = player.apply_input(Input::Heal(All::All));
            for node in player.view().control {
                if node.health == Health::Crashed {
                    let _ = player.apply_input(Input::Restart(node.name));
                } else if node.health == Health::Paused {
                    let _ = player.apply_input(Input::Resume(node.name));
                }
            }
            self.watch(&mut player, 1_200)?;
        }
        Ok(())
    }
}

#[test]
fn commits_and_depositions_are_permanent_under_every_protocol() {
    let mut errors = Vec::new();
    for protocol in PROTOCOLS {
        let mut forgotten_commits = 0;
        let mut lone_stale_leaders = 0;
        for seed in 0..SEEDS {
            let mut viewer = Viewer::default();
            if let Err(error) = viewer.watch_faults(protocol, seed) {
                errors.push(format!("{protocol}, seed {seed}: {error}"));
            }
            forgotten_commits += viewer.forgotten_commits;
            lone_stale_leaders += viewer.lone_stale_leaders;
        }
        // Paxos stores what is chosen, and a primary without its lease steps down by itself.
        let tests_commits = forgotten_commits > 0 || protocol == "paxos";
        let tests_leaders = lone_stale_leaders > 0 || protocol == "primary_backup";
        if !(tests_commits && tests_leaders) {
            errors.push(format!("{protocol}: the faults are too mild"));
        }
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

fn isolated_leader() -> Player {
    let mut player = player("raft-sandbox");
    player.apply_input(Input::Partition(vec![vec!["n1".to_owned()], followers()])).unwrap();
    player
}

fn followers() -> Vec<String> {
    ["n2", "n3", "n4", "n5"].map(str::to_owned).into()
}

#[test]
fn a_retried_entry_is_struck_out_and_its_original_is_not() {
    let mut player = isolated_leader();
    let mut struck_count = 0;
    for _ in 0..20 {
        wait(&mut player, 250);
        let frame = player.frame();
        let log = &frame.view.control[0].log;
        let mut labels = row_labels(&draw(&frame, SIZES[0]), "n1");
        labels.retain(|(label, _)| !label.is_empty());
        let (label, is_struck) = labels.pop().unwrap();
        let (last, earlier) = log.split_last().unwrap();
        let is_repeat = earlier.iter().any(|it| (it.what, it.task) == (last.what, last.task));
        if last.task.is_some() && !label.contains("more") {
            assert_eq!(is_struck, is_repeat, "{label} at {:?}", frame.view.now);
            struck_count += usize::from(is_struck);
        }
    }
    assert!(struck_count > 0);
}

#[test]
fn the_entry_of_a_followed_task_keeps_its_cell() {
    let mut player = isolated_leader();
    let task = player.frame().session().task_input().unwrap();
    player.apply_input(task).unwrap();
    let start = player.target_time();
    let mut checked = 0;
    for step in 1..40 {
        player.seek(Time(start.0 + step * 100_000));
        let frame = player.frame();
        let (Some(task), Some(leader)) = (frame.followed_task, frame.leader()) else { continue };
        if leader.log.iter().any(|entry| entry.task == Some(task)) {
            checked += 1;
            for size in SIZES {
                let labels = row_labels(&draw(&frame, size), &leader.name);
                let name = frame.task_name(task);
                assert!(labels.iter().any(|(label, _)| label.contains(&name)), "{labels:?}");
            }
        }
    }
    assert!(checked > 5);
}
