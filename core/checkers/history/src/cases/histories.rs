//! Solvers for exercises on session guarantees, causal consistency, staleness and transaction
//! anomalies.

use super::json_input::{HistoryInput as _, JsonInput};
use super::linearizability::verdict_as_json;
use crate::causal::CausalVariant;
use crate::read::verbs::{self, Verb};
use crate::session::Guarantee;
use crate::transactions::{self, Isolation, VersionOrder};
use crate::verdict::{Anomaly, Finding};
use crate::{
    Access, Action, Error, History, Model, Operation, Outcome, SourcePosition, Value, WorkBudget,
    order,
};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use switchyard_json::Problem;

pub(super) fn session(case: &JsonInput) -> Result<Json, Problem> {
    let mut builder = Builder::new(Model::Register, Value::Nil);
    let mut writes: BTreeMap<Value, Vec<usize>> = BTreeMap::new();
    for (_, session) in case.field_or_null("sessions")?.fields()? {
        builder.next_client();
        for step in session.items()? {
            let [verb_input, key, value] = step.tuple()?;
            if is_write(&verb_input)? {
                writes.entry(value.to_value()).or_default().push(builder.history.operations.len());
                builder.add(
                    &step,
                    key.as_text()?.into(),
                    Action::Write(value.required_value("a value")?),
                    Value::Nil,
                );
            } else {
                let reads = key
                    .fields()?
                    .into_iter()
                    .map(|(key, value)| Access::Read(Value::Text(key), value.to_value()));
                builder.add(&step, Value::Nil, Action::Transaction(reads.collect()), Value::Nil);
            }
        }
    }

    let write = |value: &JsonInput| match writes.get(&value.to_value()).map(Vec::as_slice) {
        Some(&[write]) => Ok(write),
        _ => Err(value.mismatch("a value that is written once")),
    };
    let order: Vec<_> =
        case.field_or_null("order")?.items()?.iter().map(write).collect::<Result<_, _>>()?;

    let satisfies = |guarantees: &[Guarantee]| {
        builder
            .locate_error(crate::session::check(
                &builder.history,
                &order,
                guarantees,
                WorkBudget::DEFAULT,
            ))
            .map(|verdict| verdict_as_json(&verdict))
    };
    Ok(json!({
        "readYourWrites": satisfies(&[Guarantee::ReadYourWrites])?,
        "monotonicReads": satisfies(&[Guarantee::MonotonicReads])?,
        "monotonicWrites": satisfies(&[Guarantee::MonotonicWrites])?,
        "writesFollowReads": satisfies(&[Guarantee::WritesFollowReads])?,
        "together": satisfies(&Guarantee::ALL)?,
    }))
}

pub(super) fn causal(case: &JsonInput) -> Result<Json, Problem> {
    let mut builder = Builder::new(Model::Register, Value::Int(0));
    for process in case.field_or_null("processes")?.items()? {
        builder.next_client();
        for step in process.items()? {
            let [verb_input, key, value] = step.tuple()?;
            let key = key.required_value("a key")?;
            let value = value.required_value("a value")?;
            if is_write(&verb_input)? {
                builder.add(&step, key, Action::Write(value), Value::Nil)
            } else {
                builder.add(&step, key, Action::Read, value)
            };
        }
    }

    let satisfies = |variant| {
        builder
            .locate_error(crate::causal::check(&builder.history, variant, WorkBudget::DEFAULT))
            .map(|verdict| verdict_as_json(&verdict))
    };
    let causal = satisfies(CausalVariant::Weak)?;
    let convergent = satisfies(CausalVariant::Convergent)?;
    let memory = satisfies(CausalVariant::Memory)?;

    // Sequential consistency implies both variants, so a violation of one saves the search.
    let sequential = if convergent == false || memory == false {
        Json::Bool(false)
    } else {
        verdict_as_json(
            &builder.locate_error(order::sequential(&builder.history, WorkBudget::DEFAULT))?,
        )
    };
    Ok(
        json!({"causal": causal, "convergent": convergent, "memory": memory, "sequential": sequential}),
    )
}

pub(super) fn staleness(case: &JsonInput) -> Result<Json, Problem> {
    let mut builder = Builder::new(Model::Register, Value::Nil);
    builder.next_client();
    let mut previous_end_ms = i64::MIN;
    for step in case.field_or_null("writes")?.items()? {
        let [value, called, answered] = step.tuple()?;
        let called = called.as_whole_number()?;
        let answered = answered.as_whole_number()?;
        if called < std::mem::replace(&mut previous_end_ms, answered) || answered < called {
            return Err(
                step.problem("expected a call after the last answer, and an answer after the call")
            );
        }
        let write = builder.add(
            &step,
            Value::Nil,
            Action::Write(value.required_value("a value")?),
            Value::Nil,
        );
        write.called = called;
        write.answered = Some(answered);
    }

    for step in case.field_or_null("reads")?.items()? {
        let [started, value] = step.tuple()?;
        builder.next_client();
        let read = builder.add(&step, Value::Nil, Action::Read, value.to_value());
        read.called = started.as_whole_number()?;
        read.answered = Some(read.called);
    }
    builder.history.operations.sort_by_key(|operation| operation.called);

    let lags =
        builder.locate_error(crate::staleness::lags(&builder.history, WorkBudget::DEFAULT))?;
    let mut lags =
        lags.ok_or_else(|| case.problem("the reads miss too many writes to count them"))?;

    // The answer lists the reads in the order of the input.
    lags.sort_by_key(|lag| builder.history.operations[lag.read].place.line);
    let (versions, behind_ms): (Vec<_>, Vec<_>) =
        lags.iter().map(|lag| (lag.versions, lag.behind)).unzip();
    Ok(json!({"versions": versions, "behindMs": behind_ms}))
}

pub(super) fn anomalies(case: &JsonInput) -> Result<Json, Problem> {
    let mut builder = Builder::new(Model::Transactions, Value::Nil);
    for transaction in case.field_or_null("transactions")?.items()? {
        let ops = transaction.field_or_null("ops")?;
        let status = transaction.field_or_null("status")?;
        let access = |step: &JsonInput| {
            let [verb_input, key, value] = step.tuple()?;
            let key = key.as_text()?.into();
            Ok(if is_write(&verb_input)? {
                Access::Write(key, value.required_value("a value")?)
            } else {
                Access::Read(key, value.to_value())
            })
        };
        let accesses = ops.items()?.iter().map(access).collect::<Result<_, _>>()?;

        builder.next_client();
        let added =
            builder.add(&transaction, Value::Nil, Action::Transaction(accesses), Value::Nil);
        match status.optional().map(JsonInput::as_text).transpose()? {
            None | Some("committed") => {}
            Some("aborted") => added.outcome = Outcome::Failed,
            Some(_) => return Err(status.mismatch("committed or aborted")),
        }
    }

    let mut order = VersionOrder::new();
    for (key, values) in case.field_or_null("versions")?.fields()? {
        order.insert(Value::Text(key), values.items()?.iter().map(JsonInput::to_value).collect());
    }

    let verdict = builder.locate_error(transactions::check(
        &builder.history,
        Some(&order),
        Isolation::Serializable,
        WorkBudget::DEFAULT,
    ))?;
    if let Some(Finding::ThinAir { read }) = verdict.findings.first() {
        return Err(builder.steps[*read].problem("a value is read that no operation wrote"));
    }

    let has_anomaly = |wanted| {
        let is_found = verdict.findings.iter().any(
            |finding| matches!(finding, Finding::Anomaly { anomaly, .. } if *anomaly == wanted),
        );
        // A verdict with a caveat may have missed an anomaly.
        (is_found || verdict.caveat.is_none()).then_some(is_found)
    };
    Ok(json!({
        "G0": has_anomaly(Anomaly::G0),
        "G1a": has_anomaly(Anomaly::G1a),
        "G1b": has_anomaly(Anomaly::G1b),
        "G1c": has_anomaly(Anomaly::G1c),
        "GSingle": has_anomaly(Anomaly::GSingle),
        "G2": has_anomaly(Anomaly::G2),
        "lostUpdate": has_anomaly(Anomaly::LostUpdate),
        "writeSkew": has_anomaly(Anomaly::WriteSkew),
    }))
}

pub(super) fn is_write(verb_input: &JsonInput) -> Result<bool, Problem> {
    match verbs::parse_verb(verb_input.as_text()?) {
        Ok((verb @ (Verb::Read | Verb::Write), _)) => Ok(verb == Verb::Write),
        _ => Err(verb_input.mismatch("read or write")),
    }
}

/// A builder that creates a history without timestamps, client by client. An operation's line
/// number is the index of its step in `steps`.
struct Builder<'a> {
    history: History,
    steps: Vec<JsonInput<'a>>,
}

impl<'a> Builder<'a> {
    fn new(model: Model, initial: Value) -> Self {
        let history =
            History { model, initial, clients: Vec::new(), operations: Vec::new(), decimals: 0 };
        Self { history, steps: Vec::new() }
    }

    fn next_client(&mut self) {
        self.history.clients.push(Value::Int(self.history.clients.len() as i64));
    }

    fn add(
        &mut self,
        step: &JsonInput<'a>,
        key: Value,
        action: Action,
        answer: Value,
    ) -> &mut Operation {
        let line = self.steps.len();
        let client = self.history.clients.len() - 1;
        let name = if matches!(action, Action::Write(_)) { "write" } else { "read" };
        let outcome = Outcome::Ok(answer);
        let position = SourcePosition { line, column: 0 };
        self.steps.push(step.clone());
        self.history.operations.push(Operation {
            client,
            name,
            key,
            action,
            outcome,
            called: 0,
            answered: Some(0),
            place: position,
        });
        &mut self.history.operations[line]
    }

    fn locate_error<T>(&self, result: Result<T, Error>) -> Result<T, Problem> {
        result.map_err(|error| self.steps[error.place.line].problem(error.message))
    }
}
