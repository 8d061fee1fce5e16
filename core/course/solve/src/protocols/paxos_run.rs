//! The exercise `paxos/run`: a run of single-decree Paxos, typed as the messages that reach each
//! acceptor.

use super::{Answer, JsonInput, ReadResult, answer_from_json};
use serde_json::{Value, json};
use switchyard_questions::markup::Lang;
use switchyard_questions::paxos::{RunOptions, StepReport, report};

/// Works out `run`, which is a text or a list of its lines.
pub(crate) fn solve(case: &JsonInput) -> ReadResult<Answer> {
    let run = case.field("run", "a text or a list of lines")?;
    let lines = run.items().unwrap_or_else(|_| vec![run.clone()]);
    let lines = lines.iter().map(JsonInput::as_text).collect::<ReadResult<Vec<_>>>()?;
    let options = RunOptions { run: lines.join("\n"), lang: Lang::En };
    let report = report(&options).map_err(|message| run.problem(message))?;

    let outlook =
        report.outlook.map(|outlook| json!({"values": outlook.values, "any": outlook.any}));
    let steps = report.steps.iter().map(|step| step_json(step, &report.acceptors));
    let possible = match report.impossible {
        None if report.is_undecided => json!("unknown"),
        None => json!(true),
        Some(_) => json!(false),
    };
    Ok(answer_from_json(&json!({
        "possible": possible,
        "impossible": report.impossible,
        "chosen": report.chosen,
        "can_be_chosen": outlook,
        "steps": steps.collect::<Vec<_>>(),
    })))
}

fn step_json(step: &StepReport, names: &[String]) -> Value {
    let mut acceptors = Vec::new();
    for (name, state) in names.iter().zip(&step.acceptors) {
        acceptors.push(json!({
            "name": name,
            "promised": state.promised,
            "accepted": state.accepted,
            "reply": state.reply,
        }));
    }
    json!({"step": step.number, "value": step.value, "allowed": step.allowed, "acceptors": acceptors})
}
