//! Tests of typed runs of Paxos.

mod model;
mod random;
mod notation;
mod rules;
mod states;
mod variants;

use switchyard_questions::markup::Lang;
use switchyard_questions::paxos::{AcceptorReport, Report, RunOptions, report};

fn try_solve(run: &str) -> Result<Report, String> {
    report(&RunOptions { run: run.to_owned(), lang: Lang::En })
}

fn solve(run: &str) -> Report {
    try_solve(run).unwrap_or_else(|error| panic!("{error}\n{run}"))
}

fn final_states(report: &Report) -> String {
    states_text(report.final_states())
}

/// Returns what each acceptor has promised and accepted, such as `2 1X, - -, 2 -`.
fn states_text(acceptors: &[AcceptorReport]) -> String {
    let mut states = Vec::new();
    for state in acceptors {
        let accepted = state.accepted.as_ref().map(|last| format!("{}{}", last.ballot, last.value));
        let [promised, accepted] =
            [state.promised.as_deref(), accepted.as_deref()].map(|part| part.unwrap_or("-"));
        states.push(format!("{promised} {accepted}"));
    }
    states.join(", ")
}

/// Returns each chosen value with its step.
fn chosen(report: &Report) -> Vec<(&str, usize)> {
    report.chosen.iter().map(|chosen| (chosen.value.as_str(), chosen.step)).collect()
}
