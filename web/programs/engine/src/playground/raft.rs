//! Tests and runs a student's own Raft node.

use super::{PROGRESS_INTERVAL_MS, reply};
use crate::quickjs::{Engine, LoadError};
use std::cell::{Cell, RefCell};
use switchyard_laboratory::external::Checker;
use switchyard_own_raft::{
    Batch, BatchResult, CodeError, FreePlan, FreeRun, Program, RuleKind, Schedule, Trace, Verdict,
};
use switchyard_view::worker::WorkerMessage;
use switchyard_view::worker::raft::{RaftAnswer, RaftJob};

thread_local! {
    static ENGINE: RefCell<Option<Engine>> = const { RefCell::new(None) };
    /// The source and the checker of the last job. The checker remembers the program's answers, so
    /// that a longer free run calls it only for the new events.
    static LAST_CHECKER: RefCell<Option<(String, Checker)>> = const { RefCell::new(None) };
    /// The time of the last report of progress, in milliseconds.
    static LAST_REPORT_MS: Cell<f64> = const { Cell::new(0.0) };
}

/// Does `job`, and posts its answers.
pub async fn serve(job: RaftJob) {
    let engine = match engine().await {
        Ok(engine) => engine,
        Err(LoadError::NotInstalled) => return post(&RaftAnswer::NotInstalled),
        Err(LoadError::Failed(message)) => return post(&RaftAnswer::Error(message)),
    };
    let answer = match job {
        RaftJob::Prepare => RaftAnswer::Prepared,
        RaftJob::Test(source, batch, schedule) => {
            with_checker(&engine, source, |checker| test(checker, &batch, schedule.as_ref()))
        }
        RaftJob::FindConsequence(source, failure) => with_checker(&engine, source, |checker| {
            let consequence = checker.find_consequence(&failure, &mut report_walk);
            RaftAnswer::Consequence(consequence.map(Box::new))
        }),
        RaftJob::Run(source, plan) => with_checker(&engine, source, |checker| run(checker, &plan)),
    };
    post(&answer);
}

async fn engine() -> Result<Engine, LoadError> {
    if let Some(engine) = ENGINE.with_borrow(Clone::clone) {
        return Ok(engine);
    }
    let engine = Engine::load().await?;
    ENGINE.set(Some(engine.clone()));
    Ok(engine)
}

fn post(answer: &RaftAnswer) {
    reply(serde_json::to_string(answer).map(WorkerMessage::Written).map_err(|it| it.to_string()));
}

/// Does a job with the checker of `source`, unless that cannot be loaded.
fn with_checker(
    engine: &Engine,
    source: String,
    job: impl FnOnce(&Checker) -> RaftAnswer,
) -> RaftAnswer {
    // The first progress starts the page's watchdog.
    post(&RaftAnswer::Progress);
    let checker = match LAST_CHECKER.take().filter(|(last_source, _)| *last_source == source) {
        Some((_, checker)) => checker,
        None => match engine.program(&source) {
            Ok(program) => Checker::new(Box::new(ReportingProgram(program))),
            Err(error) => return RaftAnswer::Refused(error.describe(), error.line),
        },
    };

    // After some failures, a program refuses every further call.
    let answer = job(&checker);
    if matches!(answer, RaftAnswer::Tested(BatchResult::Finished { .. }) | RaftAnswer::Running(_)) {
        LAST_CHECKER.set(Some((source, checker)));
    }
    answer
}

fn test(checker: &Checker, batch: &Batch, schedule: Option<&Schedule>) -> RaftAnswer {
    // An edit may only evade the old schedule, so a search follows if that no longer fails. A rule
    // of speed must wait for the search in any case.
    if let Some(failure) = schedule.and_then(|schedule| checker.replay(batch.stage, schedule))
        && failure.rule.kind() != RuleKind::Speed
    {
        return RaftAnswer::Tested(BatchResult::Failed(Box::new(failure)));
    }

    RaftAnswer::Tested(match checker.test_batch(batch, &mut report_walk) {
        BatchResult::Failed(Verdict::Failed(failure)) => BatchResult::Failed(failure),
        BatchResult::Finished { events, remarks, slow: None } => {
            BatchResult::Finished { events, remarks, slow: None }
        }
        BatchResult::Finished { events, remarks, slow: Some(Verdict::Failed(failure)) } => {
            BatchResult::Finished { events, remarks, slow: Some(failure) }
        }
        BatchResult::Failed(Verdict::Unknown(error)) => return RaftAnswer::Unknown(error.line),
        _ => return RaftAnswer::Unknown(None),
    })
}

fn run(checker: &Checker, plan: &FreePlan) -> RaftAnswer {
    match checker.run_freely(plan) {
        FreeRun::Running(run) => RaftAnswer::Running(run),
        FreeRun::Full(run) => RaftAnswer::Full(run),
        FreeRun::Failed(failure) => RaftAnswer::Broken(failure),
    }
}

/// Reports the progress of a search, and lets it go on.
fn report_walk(_: u32) -> bool {
    report_progress();
    true
}

/// Posts the progress, unless that was done a moment ago.
fn report_progress() {
    let now_ms = js_sys::Date::now();
    if (now_ms - LAST_REPORT_MS.get()).abs() > PROGRESS_INTERVAL_MS {
        LAST_REPORT_MS.set(now_ms);
        post(&RaftAnswer::Progress);
    }
}

/// A program that posts the progress between its calls. The page's watchdog thus fires only if a
/// single call takes too long, however slow the machine or the shortening of a failure is.
struct ReportingProgram(Box<dyn Program>);

impl Program for ReportingProgram {
    fn call(&mut self, request: &str) -> Result<String, CodeError> {
        report_progress();
        self.0.call(request)
    }

    fn trace(&mut self, request: &str) -> Option<Trace> {
        self.0.trace(request)
    }
}
