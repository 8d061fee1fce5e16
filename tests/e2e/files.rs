//! Tests of scenario texts and imported files. Valid ones run as they do natively; an invalid text is
//! rejected with the error's position and does not disturb the current run.

use std::{fmt::Write as _, fs, path::PathBuf};

use anyhow::{Context, Result, anyhow, ensure};
use fantoccini::key::Key;
use serde_json::json;
use switchyard_api::{clock::Time, import, rng::Rng, session::Session};

use crate::harness::{Page, sample_evenly, scratch_dir, with_page};

/// Number of jobs in the generated log, equal to that of the real log that other tests compare the
/// simulator with.
const JOBS: usize = 228;

/// Invalid scenario texts, each with the expected position, path and part of the error message.
const INVALID_SCENARIOS: &[(&str, [&str; 3])] = &[
    (
        "version: 1\nnodes: [{count: 2, cpu: 1}]\npolicies:\n  queue: fcsf\n",
        ["line 4, column 10", "policies.queue", "fcfs"],
    ),
    (
        "version: 1\nnodes: [{count: 2, cpu: 1}]\nworkload:\n  - class: web\n    tasks:\n      - {arrival: 0s, work: -3s}\n",
        ["line 6, column 29", "workload.0.tasks.0.work", "-3s"],
    ),
    (
        "version: 1\nnodes: [{count: 2, cpu: 1}]\nworkload:\n  - class: web\n    arrivals: {poisson: {rate: .nan}}\n    service: 1s\n",
        ["line 5, column 32", "workload.0.arrivals.poisson.rate", "NaN"],
    ),
    (
        "version: 1\nnodes: [{count: 2, cpu: 1}]\nscript:\n  - {at: 5s, crash: w9}\n",
        ["line 4, column 21", "script.0", "w9"],
    ),
    ("version: 1\nnodes: [{count: 2, cpu: 1}\n", ["line 2, column 8", "nodes", "unclosed"]),
];

#[tokio::test]
#[ignore = "with --all"]
async fn a_setting_without_effect_is_named_in_the_editor_and_above_the_run() -> Result<()> {
    with_page("a_setting_without_effect_is_named", async |page| {
        const NOTE: [&str; 2] = ["policies.place", "backfilling chooses the node"];
        page.open_default().await?;
        page.click("edit").await?;
        let policies = "policies: {binding: late, queue: easy, place: best_fit}";
        let text = format!(
            "{{version: 1, nodes: [{{}}], workload: [{{tasks: [{{work: 9}}]}}], {policies}}}"
        );
        page.fill("editor-text", &text).await?;
        page.expect_text("editor-notes", &NOTE).await?;
        page.click("apply").await?;
        page.click("notes-bar").await?;
        page.expect_text("notes", &NOTE).await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn invalid_text_is_rejected_with_its_position_while_the_run_continues() -> Result<()> {
    with_page("a_bad_text_is_refused_at_its_place", async |page| {
        page.open_default().await?;
        page.click("edit").await?;
        page.expect_text("editor-error", &["Valid"]).await?;
        for (text, expected) in sample_evenly(2, INVALID_SCENARIOS) {
            page.fill("editor-text", text).await?;
            page.expect_text("editor-error", expected).await?;
            ensure!(!page.find("apply").await?.is_enabled().await?, "{text:?} can be applied");
            wait_for_task_completions(page).await?;
        }
        page.fill(
            "editor-text",
            "version: 1\ntitle: Mine\nuntil: 1m\nnodes: [{count: 3, cpu: 1}]\n",
        )
        .await?;
        page.expect_text("editor-error", &["Valid"]).await?;
        ensure!(
            page.snapshot().await?.workers.len() > 3,
            "a text began to run before it was applied"
        );
        page.click("apply").await?;
        page.expect_text("inspector", &["Mine"]).await?;
        ensure!(page.snapshot().await?.workers.len() == 3);
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn main_and_lab_pages_read_a_workbook_and_name_an_unsupported_format() -> Result<()> {
    const WORKBOOK: &[u8] = include_bytes!("../../core/tests/tables.xlsx");
    const TRACE: &[u8] = include_bytes!("../../core/readers/import/tests/foreign/zipkin.json");
    with_page("both_pages_read_a_workbook", async |page| {
        page.open_and_pause().await?;
        open_file(page, "tables.xlsx", WORKBOOK).await?;
        page.expect_text("banner", &["tables.xlsx was opened", "the sheet \"Jobs\""]).await?;
        open_file(page, "spans.json", TRACE).await?;
        page.expect_text("banner", &["a Zipkin trace"]).await?;
        page.load("lab/").await?;
        open_file(page, "tables.xlsx", WORKBOOK).await?;
        page.expect_text("sheet-note", &["the sheet \"History\""]).await?;
        open_file(page, "spans.json", TRACE).await?;
        page.expect_text("error", &["a Zipkin trace"]).await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_workload_from_a_file_runs_as_it_does_natively() -> Result<()> {
    with_page("a_workload_from_a_file_runs_as_it_does_natively", async |page| {
        let log = generate_swf_log();
        let scenario =
            import::open("log.swf", log.as_bytes()).map_err(|error| anyhow!("{error}"))?.scenario;
        let mut native = Session::new(scenario.clone()).map_err(|problem| anyhow!("{problem}"))?;
        native.seek(Time::NEVER);
        ensure!(native.view().tally.completed as usize == JOBS && native.view().over);

        page.open_default().await?;
        open_file(page, "log.swf", log.as_bytes()).await?;
        page.expect_text("inspector", &["log.swf"]).await?;
        page.set_speed("+", "5000×").await?;
        page.expect_text("narration", &["228 of 228 tasks done"]).await?;
        let end = page.snapshot().await?;
        ensure!(end.task_count("completed")? as usize == JOBS && !end.playing, "{end:?}");
        page.press(&[Key::Escape]).await?;
        page.click("copy-link").await?;
        let link = page.current_link().await?;
        ensure!(link.scenario == scenario, "the page read another scenario");
        let hash = native.fingerprint().value();
        ensure!(
            link.fingerprint == Some(hash),
            "the page comes to {:x?}, natively it is {hash:x}",
            link.fingerprint
        );
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_dropped_file_is_opened() -> Result<()> {
    with_page("a_dropped_file_is_opened", async |page| {
        page.open_default().await?;
        let drop = "
            const data = new DataTransfer();
            data.items.add(new File([arguments[0]], 'jobs.csv'));
            const page = document.querySelector('.page');
            for (const type of ['dragover', 'drop']) {
              page.dispatchEvent(new DragEvent(type, { bubbles: true, cancelable: true, dataTransfer: data }));
            }";
        page.evaluate::<()>(drop, vec![json!("arrival,length\n0,2\n1,4\n")]).await?;
        page.expect_text("inspector", &["jobs"]).await?;
        page.set_speed("+", "20×").await?;
        page.expect_text("narration", &["2 of 2 tasks done"]).await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn user_maps_unrecognised_csv_headings_to_columns() -> Result<()> {
    with_page("the_reader_says_which_heading_is_which", async |page| {
        page.open_default().await?;
        open_file(page, "orders.csv", b"Tilaus,Saapui,Kesto,Huom\nA,0,2,x\nB,1,4,y\n").await?;
        page.expect_text("columns-sheet", &["Kesto (first row: 2)"]).await?;
        ensure!(
            !page.find("apply-columns").await?.is_enabled().await?,
            "a table without a length can be opened"
        );

        // A wrong mapping is rejected with the position of the bad cell, and can be corrected.
        page.select_option("column-length", "4").await?;
        page.click("apply-columns").await?;
        page.expect_text("banner", &["orders.csv was not opened", "line 2, column 4"]).await?;

        page.click("choose-columns").await?;
        page.select_option("column-length", "3").await?;
        page.select_option("column-arrival", "2").await?;
        page.click("apply-columns").await?;
        page.expect_text("banner", &["orders.csv was opened", "\"Huom\" is not used"]).await?;

        page.click("dismiss").await?;
        page.set_speed("+", "20×").await?;
        page.expect_text("narration", &["2 of 2 tasks done"]).await?;

        page.press(&[Key::Escape]).await?;
        page.click("copy-link").await?;
        let tasks = page.current_link().await?.scenario.workload.swap_remove(0).tasks;
        let times: Vec<_> =
            tasks.iter().map(|task| format!("{} {}", task.arrival, task.work)).collect();
        ensure!(times == ["0s 2s", "1s 4s"], "{times:?}");
        Ok(())
    })
    .await
}

/// Writes `bytes` to a scratch file called `name` and opens it through the page's file picker.
pub async fn open_file(page: &Page, name: &str, bytes: &[u8]) -> Result<()> {
    let path: PathBuf = scratch_dir()?.join(name);
    fs::write(&path, bytes)?;
    let input = page.find("open").await?;
    input.send_keys(path.to_str().context("a path in Unicode")?).await?;
    Ok(())
}

/// Generates a parallel machine's log in the Standard Workload Format, with jobs of all sizes, many
/// of which must queue.
fn generate_swf_log() -> String {
    let mut rng = Rng::stream(1, "log");
    let mut log = String::from("; Version: 2.2\n; Computer: Test machine\n; MaxProcs: 64\n");
    let mut submit = 0;
    for job in 1..=JOBS {
        submit += rng.next_u64() % 90;
        let run = 1 + rng.next_u64() % 600;
        let size = 1 << (rng.next_u64() % 7);
        let user = rng.next_u64() % 9;
        let line =
            format!("{job} {submit} -1 {run} {size} -1 -1 {size} -1 -1 1 {user} 1 -1 -1 -1 -1 -1");
        writeln!(log, "{line}").expect("writing to a string cannot fail");
    }
    log
}

/// Waits until five more tasks have completed.
async fn wait_for_task_completions(page: &Page) -> Result<()> {
    let completed = async || page.snapshot().await?.task_count("completed");
    let before = completed().await?;
    page.wait_for("tasks to finish", async || Ok((completed().await? >= before + 5).then_some(())))
        .await
}
