//! Questions on Raft logs together with the simulator and the homework sheets.

use serde_json::{Value, json};
use switchyard_base::ids::ReplicaId;
use switchyard_base::rng::Rng;
use switchyard_consensus::{Index, Term};
use switchyard_questions::logs::{Analysis, Fate, Log, loss_scenario, sandbox_level};
use switchyard_scenario::{Input, Scenario, Step};
use switchyard_session::exercise::Assignment;
use switchyard_session::session::Session;
use switchyard_teaching::homework::{Homework, HomeworkOptions, HomeworkSubject};

const MODEL: &str = "1 1 2 2 5 5\n1 1 2 2 5\n1 1 2 4\n1 1\n1 1 3 3";

/// Returns logs that obey Log Matching. Each term follows a random entry of an earlier one, mostly
/// of the first, so many logs share old entries.
fn random_logs(seed: u64) -> Vec<Log> {
    let mut rng = Rng::stream(seed, "lost entries");
    let mut below = |bound: usize| rng.below(bound as u64) as usize;
    let nodes = 3 + below(5);
    let mut logs = vec![vec![Term(1); 4]];
    for term in 2..=nodes as u64 + 1 {
        let parent = &logs[below(logs.len()).min(below(logs.len()))];
        let mut log = parent[..below(parent.len() + 1)].to_vec();
        log.extend(vec![Term(term); 1 + below(2)]);
        logs.push(log);
    }
    logs[below(nodes + 1)].truncate(below(2));
    logs.split_off(1)
}

/// Runs `scenario` to its end, and returns the logs.
fn final_logs(document: &Value, nodes: usize) -> Vec<Log> {
    let scenario = Scenario::parse(&document.to_string()).unwrap();
    assert_eq!(scenario.notes(), [], "{document}");
    let end = scenario.until.unwrap();
    let mut session = Session::new(scenario).unwrap();
    session.seek(end);
    assert!(session.world().violation().is_none(), "{document}");

    let mut logs = Vec::new();
    for node in 0..nodes {
        let log = session.world().replica_log(ReplicaId(node as u8)).unwrap();
        logs.push((1..).map_while(|index| log.entry(Index(index))).map(|it| it.term).collect());
    }
    logs
}

/// Plays the losses of `count` random sets of logs, and then `long_count` further losses that need
/// several elections.
fn play_losses(count: u64, long_count: usize) {
    let mut long_losses = 0;
    for seed in 0.. {
        let analysis = Analysis::new(random_logs(seed));
        let mut played = Vec::new();
        for entry in &analysis.entries {
            // Entries with the same holders are lost by the same run.
            let Fate::CanBeLost(loss) = &entry.fate else { continue };
            if seed >= count && loss.election_count() == 1 || played.contains(&&entry.holders) {
                continue;
            }
            played.push(&entry.holders);
            long_losses += usize::from(seed >= count);

            let mut expected = analysis.logs[loss.rival()].clone();
            let highest = analysis.logs.iter().flatten().max().unwrap();
            expected.push(Term(highest.0 + loss.election_count() as u64));
            assert_ne!(expected.get(entry.index - 1), Some(&entry.term), "seed {seed}");

            let scenario = loss_scenario(&analysis.logs, entry, loss);
            let nodes = analysis.logs.len();
            assert_eq!(final_logs(&scenario, nodes), vec![expected; nodes], "{scenario}");
        }
        if long_losses >= long_count {
            return;
        }
    }
}

#[test]
fn every_entry_that_can_be_lost_is_lost_in_the_real_raft() {
    play_losses(1000, 200);
}

#[test]
#[ignore = "with --all"]
fn rare_losses_with_many_elections_happen_in_the_real_raft() {
    play_losses(0, 10_000);
}

#[test]
fn the_sandbox_is_a_level_that_one_successful_election_ends() {
    let logs = [vec![Term(1), Term(2)], vec![Term(1), Term(2)], vec![Term(1)]];
    let level = Assignment::parse(&sandbox_level(&logs).to_string()).unwrap();
    assert!(level.level().is_some());

    let is_won_by = |node: &str| {
        let timeout = Step { at: "2s".parse().unwrap(), input: Input::Timeout(node.to_owned()) };
        level.completion_code(&[timeout]).is_ok()
    };
    assert!(is_won_by("n1"));
    assert!(!is_won_by("n3"));
}

#[test]
fn a_scenario_notes_logs_whose_leader_cannot_have_been_elected() {
    let notes = |nodes: usize| {
        let logs = "{n1: [1, 1, 2], n2: [1, 1, 3], n3: [1, 4]}";
        let text = format!(
            "{{version: 1, until: 1s, nodes: [], control: {{raft: {{nodes: {nodes}}}}}, logs: {logs}}}"
        );
        Scenario::parse(&text).unwrap().notes()
    };
    assert!(notes(3)[0].reason.contains("term 4 can have had at most 1 of 3 votes"));
    // Two more nodes with empty logs vote for anybody.
    assert_eq!(notes(5), []);
}

fn sheets(model: &str, count: usize) -> Result<Vec<Value>, String> {
    let options = HomeworkOptions {
        subject: HomeworkSubject::Logs,
        table: model.to_owned(),
        sheets: count,
        ..Default::default()
    };
    Ok(serde_json::from_value(Homework::new(&options)?.json()).unwrap())
}

/// Teachers print the answers of sheets that an earlier version generated, so never update the
/// expected values.
#[test]
fn sheets_stay_as_they_were_handed_out() {
    let sheets = sheets(MODEL, 3).unwrap();
    let first = json!([[1, 2, 3, 5], [1, 2, 3, 5, 7], [1, 2, 3, 5, 7], [1], [1, 2, 3, 6]]);
    assert_eq!(sheets[0]["logs"], first);
    let third = json!([[1, 1, 3, 5, 5], [1, 1], [1, 1, 2, 4, 4], [1, 1, 2, 4, 4], [1, 1, 2]]);
    assert_eq!(sheets[2]["logs"], third);
}

#[test]
fn sheets_are_as_difficult_as_the_model_and_more_students_only_add_sheets() {
    let all = sheets(MODEL, 12).unwrap();
    assert_eq!(sheets(MODEL, 4).unwrap(), all[..4]);

    for sheet in &all {
        let logs: Vec<Vec<u64>> = serde_json::from_value(sheet["logs"].clone()).unwrap();
        let answers = &sheet["answers"];
        assert_eq!(answers["possible"], true);
        assert_eq!(answers["electable"].as_array().unwrap().len(), 3, "{sheet}");
        assert!((5..=7).contains(&logs.iter().map(Vec::len).max().unwrap()), "{sheet}");

        // As in the model, a majority holds the first entry that is not safe.
        let safe = answers["safe"].as_u64().unwrap() as usize;
        let holders = |term: &u64| logs.iter().filter(|log| log.get(safe) == Some(term)).count();
        assert!(logs.iter().filter_map(|log| log.get(safe)).any(|it| holders(it) >= 3), "{sheet}");
    }
}

#[test]
fn a_model_that_cannot_occur_or_has_few_variants_is_refused() {
    assert!(sheets("1 1 2\n1 1 3\n1 4", 1).unwrap_err().contains("cannot occur"));
    assert!(sheets("1\n1\n1", 30).unwrap_err().starts_with("only "));
}
