//! A model of the workers that run a student's code. A whole test of the real checker is too slow
//! here, so one engine lets every walk pass.

use crate::background::WorkerMessage;
use crate::native_tests::browser::Browser;
use crate::page::{Answer, Event, WorkerId};
use switchyard_laboratory::external::Checker;
use switchyard_own_raft::{BatchResult, FreeRun, Verdict};
use switchyard_view::worker::raft::{RaftAnswer, RaftJob};

/// The function that answers a worker's job.
pub type Engine = fn(RaftJob) -> RaftAnswer;

/// Answers `job` with the real checker, which looks for no consequence and replays no schedule.
pub fn checking(job: RaftJob) -> RaftAnswer {
    let source = match &job {
        RaftJob::Prepare => return RaftAnswer::Prepared,
        RaftJob::FindConsequence(..) => return RaftAnswer::Consequence(None),
        RaftJob::Test(source, ..) | RaftJob::Run(source, _) => source,
    };
    let checker = match switchyard_quickjs::load(source) {
        Ok(program) => Checker::new(program),
        Err(error) => return RaftAnswer::Refused(error.describe(), error.line),
    };

    match job {
        RaftJob::Test(_, batch, _) => {
            let result = checker.test_batch(&batch, &mut |_| true);
            RaftAnswer::Tested(result.map(|verdict| match verdict {
                Verdict::Failed(failure) => failure,
                other => panic!("the batch has no verdict: {other:?}"),
            }))
        }
        RaftJob::Run(_, plan) => match checker.run_freely(&plan) {
            FreeRun::Running(run) => RaftAnswer::Running(run),
            FreeRun::Full(run) => RaftAnswer::Full(run),
            FreeRun::Failed(failure) => RaftAnswer::Broken(failure),
        },
        _ => unreachable!("the other jobs need no checker"),
    }
}

/// Answers that each batch has passed with 100 events.
pub fn passing(job: RaftJob) -> RaftAnswer {
    if !matches!(job, RaftJob::Test(..)) {
        return checking(job);
    }
    RaftAnswer::Tested(BatchResult::Finished { events: 100, remarks: Vec::new(), slow: None })
}

/// Has `engine` answer the jobs until the page `is_ready`.
#[track_caller]
pub fn work_until(browser: &mut Browser, engine: Engine, is_ready: impl Fn(&Browser) -> bool) {
    while !is_ready(browser) {
        assert!(answer_job(browser, engine), "the workers have no more jobs");
    }
}

/// Has `engine` answer all jobs, and those that follow from them.
pub fn finish_work(browser: &mut Browser, engine: Engine) {
    while answer_job(browser, engine) {}
}

/// Sends `answer` to the page as a message of `worker`.
pub fn post(browser: &mut Browser, worker: WorkerId, answer: &RaftAnswer) {
    let message = WorkerMessage::Written(serde_json::to_string(answer).unwrap());
    browser.deliver(0, Event::Answer(Answer::Worker(worker, message)));
}

/// Answers the job with the earliest walks, and returns whether there was one.
fn answer_job(browser: &mut Browser, engine: Engine) -> bool {
    let busy = browser.tabs[0].raft_workers.iter_mut().filter(|(_, jobs)| !jobs.is_empty());
    let next = busy.min_by_key(|(_, jobs)| match &jobs[0] {
        RaftJob::Test(_, batch, _) => Some(batch.walks.start),
        _ => None,
    });
    let Some((worker, jobs)) = next else { return false };
    let (worker, job) = (*worker, jobs.pop_front().unwrap());

    if !matches!(job, RaftJob::Prepare) {
        post(browser, worker, &RaftAnswer::Progress);
    }
    post(browser, worker, &engine(job));
    true
}
