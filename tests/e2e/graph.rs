//! Tests of task graphs opened from files: the graph shows each task's state, selects tasks, and
//! runs to the end.

use std::fmt::Write as _;

use anyhow::{Context, Result, ensure};
use fantoccini::key::Key;
use serde_json::json;

use crate::{
    files::open_file,
    harness::{Page, with_page},
};

const BUILD: &str = "
digraph build {
  fetch [work=2]; fetch -> compile -> link -> test
  fetch -> docs; compile [work=3]; docs [work=1]; link [work=0.5]; test [work=1.5]
}
";

/// Returns the number of tasks in the graph that are in `state`.
async fn count_tasks_in_state(page: &Page, state: &str) -> Result<usize> {
    page.evaluate(
        "return document.querySelectorAll(`.vertex[data-state=${arguments[0]}]`).length",
        vec![json!(state)],
    )
    .await
}

/// Returns the state of the task `name`.
async fn task_state(page: &Page, name: &str) -> Result<Option<String>> {
    let script = "return document.querySelector(`[data-testid='vertex-${arguments[0]}']`)?.dataset.state ?? null";
    page.evaluate(script, vec![json!(name)]).await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_graph_lights_up_as_its_tasks_start_and_finish() -> Result<()> {
    with_page("a_graph_lights_up", async |page| {
        page.open_and_pause().await?;
        open_file(page, "build.dot", BUILD.as_bytes()).await?;
        page.expect_text("inspector", &["build"]).await?;
        page.set_playing(false).await?;
        // The critical path has 7 s of work. Tasks run one or two at a time, and only `fetch` can
        // run at first.
        page.expect_text("graph-says", &["5 tasks", "4 levels", "critical path, 7 s of work"])
            .await?;
        let expect_states = async |time: &str, expected: [&str; 5]| -> Result<()> {
            seek(page, time).await?;
            for (name, expected_state) in
                ["fetch", "compile", "docs", "link", "test"].iter().zip(expected)
            {
                let actual = task_state(page, name).await?;
                ensure!(
                    actual.as_deref() == Some(expected_state),
                    "{name} is {actual:?} at {time}, not {expected_state}"
                );
            }
            Ok(())
        };
        expect_states("0:01", ["runs", "held", "held", "held", "held"]).await?;
        expect_states("0:05.25", ["done", "done", "done", "runs", "held"]).await?;
        expect_states("0:01", ["runs", "held", "held", "held", "held"]).await?;

        // A click or Enter opens the inspector, and the arrow keys move along the edges.
        page.click("vertex-fetch").await?;
        page.expect_text("inspector", &["fetch", "2 s"]).await?;
        page.press(&[Key::Right, Key::Enter]).await?;
        page.expect_text("inspector", &["compile", "3 s"]).await?;
        let selected = "return [...document.querySelectorAll('.vertex[aria-pressed=true]')].map(it => it.dataset.testid)";
        ensure!(page.evaluate::<Vec<String>>(selected, Vec::new()).await? == ["vertex-compile"]);
        Ok(())
    })
    .await
}

/// Seeks to `time`, written as `minutes:seconds`, by clicking the scrubber.
async fn seek(page: &Page, time: &str) -> Result<()> {
    let seconds =
        time.split(':').fold(0.0, |sum, part| sum * 60.0 + part.parse::<f64>().unwrap_or(f64::NAN));
    let duration_ms: f64 = page
        .find("scrubber")
        .await?
        .attr("aria-valuemax")
        .await?
        .context("a slider has an end")?
        .parse()?;
    page.click_timeline(seconds * 1e3 / duration_ms).await.map(drop)
}

/// Generates a WfCommons workflow: one task, `width` tasks that depend on it, and two that depend
/// on all of those.
fn workflow(width: usize) -> String {
    let task = |name: &str, parents: &[String]| json!({ "name": name, "id": name, "parents": parents, "children": [] });
    let run = |name: &str, seconds: f64| json!({ "id": name, "runtimeInSeconds": seconds, "coreCount": 1 });
    let middle: Vec<String> = (0..width).map(|number| format!("search_{number:06}")).collect();
    let mut tasks = vec![task("split", &[])];
    let mut runs = vec![run("split", 0.5)];
    for (number, name) in middle.iter().enumerate() {
        tasks.push(task(name, &["split".to_owned()]));
        runs.push(run(name, 8.0 + number as f64 / 100.0));
    }
    for name in ["gather", "report"] {
        tasks.push(task(name, &middle));
        runs.push(run(name, 1.25));
    }
    let machines = json!([{ "nodeName": "big", "cpu": { "coreCount": width } }]);
    json!({ "name": "search", "schemaVersion": "1.5", "workflow": {
        "specification": { "tasks": tasks, "files": [] },
        "execution": { "makespanInSeconds": 30, "tasks": runs, "machines": machines } } })
    .to_string()
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_workflow_from_a_file_runs_to_its_end() -> Result<()> {
    with_page("a_workflow_from_a_file_runs_to_its_end", async |page| {
        page.open_default().await?;
        open_file(page, "search.json", workflow(40).as_bytes()).await?;
        page.expect_text("inspector", &["search"]).await?;
        page.expect_text("graph-says", &["43 tasks", "3 levels", "critical path, 10.1 s of work"])
            .await?;
        page.set_speed("+", "50×").await?;
        page.expect_text("narration", &["43 of 43 tasks done"]).await?;
        ensure!(count_tasks_in_state(page, "done").await? == 43);
        // Every middle task has a processor, so the makespan equals the critical path.
        page.click("vertex-report").await?;
        page.expect_text("inspector", &["report", "done", "0:10.140"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_large_graph_is_drawn_as_squares_and_each_leads_to_its_task() -> Result<()> {
    with_page("a_large_graph_is_drawn_as_squares", async |page| {
        page.open_default().await?;
        let mut dot = String::from("digraph wide { node [work=2]\n");
        for number in 0..300 {
            writeln!(dot, "start -> middle{number} -> end")?;
        }
        dot.push('}');
        open_file(page, "wide.dot", dot.as_bytes()).await?;
        page.expect_text("graph-says", &["302 tasks", "3 levels"]).await?;
        page.set_playing(false).await?;
        seek(page, "0:01").await?;
        page.expect_text("graph-says", &["1 running"]).await?;
        ensure!(count_tasks_in_state(page, "held").await? == 0, "there are no boxes");
        page.click("graph-squares").await?;
        page.expect_text("inspector", &["middle"]).await?;
        page.set_speed("+", "200×").await?;
        page.set_playing(true).await?;
        page.expect_text("narration", &["302 of 302 tasks done"]).await.map(drop)
    })
    .await
}
