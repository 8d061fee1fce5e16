//! Tests that the worker's wasm build of QuickJS judges a student's Raft node as the native build
//! does. They speak to the worker directly.

#[path = "../../core/checkers/quickjs/tests/suite/cases.rs"]
mod cases;

use anyhow::{Context, Result, bail, ensure};
use serde_json::json;
use switchyard_laboratory::external::Checker;
use switchyard_own_raft::{Batch, BatchResult, FreeAction, FreePlan, FreeRun, Stage, Verdict};
use switchyard_support::Edited as _;
use switchyard_view::worker::WorkerRequest;
use switchyard_view::worker::raft::{RaftAnswer, RaftJob};

use crate::harness::{Page, with_page};

const CORRECT: &str = include_str!("../../core/checkers/laboratory/tests/nodes/correct.js");

/// The script that sends a request, to a new worker if asked, and collects the answers except for
/// progress.
const SEND: &str = "
    const [request, isNew] = arguments;
    window.answers = [];
    if (!isNew) return void window.raftWorker.postMessage([request]);
    window.raftWorker?.terminate();
    const loader = document.querySelector('meta[name=switchyard-worker]').content;
    const worker = window.raftWorker = new Worker(loader, { name: 'playground' });
    worker.onmessage = ({ data }) => {
        if (data === '\"Ready\"') worker.postMessage([request]);
        else if (!String(data).startsWith('\"Progress')) window.answers.push(String(data));
    };";

/// Checks that the worker's first answer to `job` is `expected`.
async fn expect(page: &Page, job: RaftJob, expected: &RaftAnswer, is_new: bool) -> Result<()> {
    let request = serde_json::to_string(&WorkerRequest::Raft(job))?;
    page.evaluate::<()>(SEND, vec![json!(request), json!(is_new)]).await?;
    let first_answer = async || page.evaluate("return window.answers[0]", Vec::new()).await;
    let answer: String = page.wait_for("the worker's answer", first_answer).await?;

    let expected = serde_json::to_string(expected)?;
    ensure!(answer == expected, "wasm answers\n{answer}\nand the native engine\n{expected}");
    Ok(())
}

fn run_natively(source: &str, plan: &FreePlan) -> RaftAnswer {
    match switchyard_quickjs::load(source).map(|program| Checker::new(program).run_freely(plan)) {
        Ok(FreeRun::Running(run)) => RaftAnswer::Running(run),
        Ok(FreeRun::Full(run)) => RaftAnswer::Full(run),
        Ok(FreeRun::Failed(failure)) => RaftAnswer::Broken(failure),
        Err(error) => RaftAnswer::Refused(error.describe(), error.line),
    }
}

fn plan() -> FreePlan {
    let actions = vec![(400_000, FreeAction::Crash(0)), (600_000, FreeAction::Restart(0))];
    FreePlan { stage: Stage::Persistence, nodes: 3, seed: 1, actions, until: 1_000_000 }
}

/// Checks that both builds find the same failure once `right` is replaced by `wrong`.
async fn expect_same_failure(page: &Page, right: &str, wrong: &str) -> Result<()> {
    let source = CORRECT.edited(right, wrong);
    let Ok(program) = switchyard_quickjs::load(&source) else { bail!("{wrong} is refused") };
    let batch =
        Batch { stage: Stage::Persistence, walks: 0..200, total_walks: 200, checks_speed: true };
    let result = Checker::new(program).test_batch(&batch, &mut |_| true);
    let BatchResult::Failed(Verdict::Failed(failure)) = result else {
        bail!("{wrong} is not found")
    };

    let expected = RaftAnswer::Tested(BatchResult::Failed(failure));
    expect(page, RaftJob::Test(source, batch, None), &expected, true)
        .await
        .context(wrong.to_owned())
}

#[tokio::test]
async fn both_builds_give_the_same_run_and_the_same_failure() -> Result<()> {
    with_page("quickjs_run", async |page| {
        page.open_default().await?;
        let run = run_natively(CORRECT, &plan());
        ensure!(matches!(run, RaftAnswer::Running(_)), "the correct node fails");
        expect(page, RaftJob::Run(CORRECT.to_owned(), plan()), &run, true).await?;

        let saved_vote = "node.votedFor = from;\n    persist(node);";
        expect_same_failure(page, saved_vote, "node.votedFor = from;").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn both_builds_give_the_same_failures_of_replication() -> Result<()> {
    with_page("quickjs_failures", async |page| {
        page.open_default().await?;
        expect_same_failure(page, "if (termAt(node, index) !== entry.term)", "if (true)").await?;
        expect_same_failure(page, "of request.entries", "of request.entrys").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn both_builds_give_the_same_refusals() -> Result<()> {
    with_page("quickjs_refusals", async |page| {
        page.open_default().await?;
        for (index, case) in cases::all().into_iter().enumerate() {
            let job = RaftJob::Run(case.source.to_owned(), plan());
            let checked = expect(page, job, &run_natively(case.source, &plan()), index == 0).await;
            checked.with_context(|| format!("{}, which gives {}", case.name, case.error))?;
        }
        Ok(())
    })
    .await
}
