//! Tests and runs a student's own Raft node.

use super::{PROGRESS_INTERVAL_MS, reply};
use crate::quickjs::{Engine, LoadError};
use std::cell::{Cell, RefCell};
use switchyard::lab::external::Checker;
use switchyard_own_raft::{
    CodeError, FreePlan, FreeRun, Program, Schedule, Stage, Trace, Verdict, WALKS_PER_TEST,
};
use switchyard_view::worker::WorkerMessage;
use switchyard_view::worker::raft::{RaftAnswer, RaftJob};

thread_local! {
    static ENGINE: RefCell<Option<Engine>> = const { RefCell::new(None) };
    /// The source and the checker of the last free run. The checker remembers the program's
    /// answers, so that a longer run calls it only for the new events.
    static LAST_RUN: RefCell<Option<(String, Checker)>> = const { RefCell::new(None) };
    /// The number of walks that the current job has finished.
    static WALKS: Cell<u32> = const { Cell::new(0) };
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
    let outcome = match job {
        RaftJob::Prepare => return,
        RaftJob::Test(source, stage, schedule) => test(&engine, &source, stage, schedule.as_ref()),
        RaftJob::Run(source, plan) => run(&engine, source, &plan),
    };
    post(&outcome.unwrap_or_else(|error| RaftAnswer::Refused(error.describe(), error.line)));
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

fn test(
    engine: &Engine,
    source: &str,
    stage: Stage,
    schedule: Option<&Schedule>,
) -> Result<RaftAnswer, CodeError> {
    LAST_RUN.set(None);
    start_job();
    let checker = load(engine, source)?;
    let mut progress = |walks| {
        WALKS.set(walks);
        report_progress();
        true
    };

    // An edit may only evade the old schedule, so a search follows if that no longer fails.
    let verdict = match schedule.and_then(|schedule| checker.replay(stage, schedule)) {
        Some(failure) => Verdict::Failed(Box::new(failure)),
        None => checker.test(stage, WALKS_PER_TEST, &mut progress),
    };
    Ok(match verdict {
        Verdict::Passed { events, .. } => RaftAnswer::Passed(events),
        Verdict::Unknown(error) => RaftAnswer::Unknown(error.line),
        Verdict::Cancelled => RaftAnswer::Unknown(None),
        Verdict::Failed(failure) => {
            post(&RaftAnswer::Failed(failure.clone()));
            let consequence = checker.find_consequence(&failure, &mut progress);
            RaftAnswer::Consequence(consequence.map(Box::new))
        }
    })
}

fn run(engine: &Engine, source: String, plan: &FreePlan) -> Result<RaftAnswer, CodeError> {
    start_job();
    let checker = match LAST_RUN.take().filter(|(last_source, _)| *last_source == source) {
        Some((_, checker)) => checker,
        None => load(engine, &source)?,
    };
    let answer = match checker.run_freely(plan) {
        FreeRun::Running(run) => RaftAnswer::Running(run),
        FreeRun::Full(run) => RaftAnswer::Full(run),
        FreeRun::Failed(failure) => RaftAnswer::Broken(failure),
    };
    LAST_RUN.set(Some((source, checker)));
    Ok(answer)
}

/// Posts the first progress, which starts the page's watchdog.
fn start_job() {
    WALKS.set(0);
    post(&RaftAnswer::Progress(0));
}

/// Posts the progress, unless that was done a moment ago.
fn report_progress() {
    let now_ms = js_sys::Date::now();
    if (now_ms - LAST_REPORT_MS.get()).abs() > PROGRESS_INTERVAL_MS {
        LAST_REPORT_MS.set(now_ms);
        post(&RaftAnswer::Progress(WALKS.get()));
    }
}

fn load(engine: &Engine, source: &str) -> Result<Checker, CodeError> {
    Ok(Checker::new(Box::new(ReportingProgram(engine.program(source)?))))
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
