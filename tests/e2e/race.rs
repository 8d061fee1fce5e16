//! Tests of the race view, which runs several policy settings side by side, each in a lane, on one
//! clock, and of its background load sweep.

use anyhow::{Context, Result, ensure};
use serde_json::json;
use switchyard_api::{
    builtin,
    clock::Time,
    link,
    race::{Setting, Sweep, TurnaroundStatistic, combine_axes, parse_axis, parse_loads},
    scenario::Scenario,
};

use crate::harness::{Page, with_page};

#[tokio::test]
async fn lanes_race_on_one_clock_and_their_policies_can_be_changed() -> Result<()> {
    with_page("lanes_race_on_one_clock", async |page| {
        let scenario = builtin::scenario("convoy-fcfs").context("the convoy is built in")?;
        page.open(&format!("#{}", link::encode(&scenario, &[], Time::ZERO, None))).await?;
        page.type_text("v").await?;
        page.find("lane-2").await?;
        ensure!(page.text("stage").await?.is_none(), "the race stands where the stage stood");
        page.wait_for_js(
            "the picture of the queue",
            "one('[data-testid=lane-2] .picture [data-key]')",
        )
        .await?;
        page.set_speed("+", "20×").await?;
        page.set_playing(true).await?;
        page.expect_text("race-verdict", &["B", "is ahead", "13 s", "27 s of lane A"]).await?;
        page.expect_text(
            "parted-1",
            &["Differs from A from 0:00.000 on", "P2 starts on cpu", "P1 starts on cpu"],
        )
        .await?;
        page.wait_for("all lanes to be done", async || {
            let done = [page.text("lane-0-completed").await?, page.text("lane-2-completed").await?];
            Ok(done.iter().flatten().all(|text| text.contains('3')).then_some(()))
        })
        .await?;

        // All lanes show the same time, also after rewinding. At 4 s the third lane switches to a
        // short task.
        page.evaluate::<()>(
            "document.querySelector('[data-testid=parted-2] button').click()",
            Vec::new(),
        )
        .await?;
        page.wait_for("the first difference", async || {
            Ok((page.snapshot().await?.time == "0:04.000").then_some(()))
        })
        .await?;
        page.expect_text("lane-1-completed", &["1"]).await?;
        page.expect_text("lane-0-completed", &["0"]).await?;

        // A task's card opens in the lane that was clicked.
        let open_card = "document.querySelector('[data-testid=lane-1] [data-touch^=task]')
            .dispatchEvent(new MouseEvent('click', { bubbles: true }))";
        page.evaluate::<()>(open_card, Vec::new()).await?;
        page.wait_for_js("the card", "one('[data-testid=lane-1] #card')").await?;
        page.click("card-close").await?;

        // Change a policy, add a lane, and remove it again.
        page.select_option("lane-1-queue-policy", "fcfs").await?;
        page.expect_text("parted-1", &["No difference from A"]).await?;
        page.click("add-lane").await?;
        page.find("lane-3").await?;
        page.click("lane-3-remove").await?;
        page.wait_for("three lanes", async || {
            Ok(page.text("lane-3").await?.is_none().then_some(()))
        })
        .await?;
        expect_no_dom_writes(page).await?;

        // Closing the race with Escape (U+E00C in WebDriver) brings back a working cluster view.
        page.type_text("\u{e00c}").await?;
        page.find("worker-cpu").await?;
        ensure!(page.text("race-view").await?.is_none());
        page.set_playing(true).await?;
        page.expect_text("tally-completed", &["3"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_verdict_names_starvation_when_both_lanes_leave_equal_work() -> Result<()> {
    with_page("a_starving_lane", async |page| {
        let scenario = Scenario::parse(
            "{version: 1, nodes: [{}], until: 100s, workload: [
              {class: a, priority: 1, arrivals: {deterministic: {every: 1s}}, service: 1s},
              {class: b, priority: 2, arrivals: {deterministic: {every: 5s}}, service: 1s}]}",
        )?;
        page.open(&format!("#{}", link::encode(&scenario, &[], Time(100_000_000), None))).await?;
        page.type_text("v").await?;
        page.select_option("lane-1-queue-policy", "priority").await?;
        page.expect_text("race-verdict", &["is ahead: lane B starves a class or a tenant"]).await?;
        Ok(())
    })
    .await
}

/// Checks that the paused race does not modify the DOM for one second.
async fn expect_no_dom_writes(page: &Page) -> Result<()> {
    let script = "
        const [done] = arguments;
        let writes = 0;
        const observer = new MutationObserver((records) => { writes += records.length; });
        observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
        setTimeout(() => { observer.disconnect(); done(writes); }, 1_000);";
    let writes = page.client.execute_async(script, Vec::new()).await?;
    ensure!(writes == json!(0), "the paused race wrote {writes} times");
    Ok(())
}

/// Returns a scenario with a single server and few tasks.
fn small_scenario() -> Result<Scenario> {
    let single = builtin::scenario("single-queue").context("M/M/1 is built in")?;
    Ok(single.with(&[("workload.0.limit", "400"), ("expect", "{all.wait.mean: {max: 1000s}}")])?)
}

fn lanes() -> Result<Vec<Setting>> {
    let axes = [parse_axis("queue=fcfs,srtf").map_err(anyhow::Error::msg)?];
    combine_axes(&axes).map_err(anyhow::Error::msg)
}

#[tokio::test]
async fn a_sweep_in_the_background_gives_the_same_curves_as_natively() -> Result<()> {
    with_page("a_sweep_in_the_background", async |page| {
        page.open(&format!("#{}", link::encode(&small_scenario()?, &[], Time::ZERO, None))).await?;
        page.set_playing(false).await?;
        page.click("open-race").await?;
        page.select_option("lane-1-queue-policy", "srtf").await?;
        page.click("race-sweep").await?;
        for (field, value) in [("low", "0.2"), ("high", "0.8"), ("points", "4"), ("seeds", "3")] {
            let field = format!("sweep-{field}");
            page.fill(&field, value).await?;
            page.evaluate::<()>("document.activeElement.blur()", Vec::new()).await?;
        }
        page.click("sweep-start").await?;
        page.expect_text("crossings-mean", &["B is best at every load"]).await?;
        page.find("sweep-start").await?;
        let goals = ["Mean waiting time: at most 1000 s", "A meets all goals at every load."];
        page.expect_text("sweep-goals", &goals).await?;

        let mut sweep = Sweep::new(
            &small_scenario()?,
            &lanes()?,
            parse_loads("0.2..0.8/4").map_err(anyhow::Error::msg)?,
            3,
        )?;
        while !sweep.advance(u64::MAX)? {}
        let native = sweep.curves();
        let shown: Vec<Vec<String>> = page.evaluate(READ_RESULT_ROWS, Vec::new()).await?;
        ensure!(shown.len() == 4, "{shown:?}");
        // `rho` is the load level (ρ).
        for (row, point) in shown.iter().zip(&native.points) {
            ensure!(row[0] == point.rho.to_string(), "{row:?} is not at {}", point.rho);
            let columns = [
                (TurnaroundStatistic::Mean, 0),
                (TurnaroundStatistic::Mean, 1),
                (TurnaroundStatistic::P99, 0),
                (TurnaroundStatistic::P99, 1),
            ];
            for (cell, (statistic, lane)) in row[1..].iter().zip(columns) {
                let expected =
                    point.lanes[lane].estimate(statistic).context("tasks were done")?.mean;
                let seconds = read_seconds(cell).with_context(|| format!("{cell:?} is a time"))?;
                ensure!(
                    (seconds / expected - 1.0).abs() < 0.006,
                    "{cell:?} at {} is {expected} natively",
                    point.rho
                );
            }
        }
        Ok(())
    })
    .await
}

/// Script that returns the rows of the results table.
const READ_RESULT_ROWS: &str = r#"
return [...document.querySelectorAll(".numbers-table tbody tr")].map((row) =>
  [...row.cells].map((cell) => cell.firstChild.textContent.trim()));"#;

/// Parses a duration such as `1.24 s`, `831 ms` or `1 min 2 s` into seconds.
fn read_seconds(text: &str) -> Option<f64> {
    let words: Vec<_> = text.split(' ').collect();
    match words[..] {
        [number, "s"] => number.parse().ok(),
        [number, "ms"] => number.parse::<f64>().ok().map(|ms| ms / 1e3),
        [minutes, "min", seconds, "s"] => {
            Some(minutes.parse::<f64>().ok()? * 60.0 + seconds.parse::<f64>().ok()?)
        }
        _ => None,
    }
}

#[tokio::test]
#[ignore = "with --all"]
async fn sweep_reports_a_web_worker_that_fails_to_load() -> Result<()> {
    with_page("a_worker_that_cannot_be_loaded", async |page| {
        page.open_default().await?;
        let script =
            "document.querySelector('meta[name=switchyard-worker]').content = './missing.js'";
        page.evaluate::<()>(script, Vec::new()).await?;
        page.type_text("v").await?;
        page.click("race-sweep").await?;
        page.click("sweep-start").await?;
        page.expect_text("sweep-failed", &["The sweep failed"]).await?;
        page.find("sweep-start").await?;
        // The browser's console error about the missing worker is expected.
        page.console_problems().await.map(drop)
    })
    .await
}

#[tokio::test]
async fn a_race_begins_with_the_goals_of_the_scenario() -> Result<()> {
    with_page("race_goals", async |page| {
        let scenario = Scenario::parse(
            "{version: 1, nodes: [{}], lanes: [queue=fcfs, queue=sjf],
              workload: [{tasks: [{work: 6s}, {work: 1s}, {work: 1s}]}],
              expect: {all.wait.mean: {max: 2s}}}",
        )?;
        page.open(&format!("#{}", link::encode(&scenario, &[], Time::ZERO, None))).await?;
        page.type_text("v").await?;
        page.find("lane-1").await?;
        page.set_speed("+", "20×").await?;
        page.set_playing(true).await?;
        page.expect_text("race-goals", &["Mean waiting time: at most 2 s", "4.33 s✕", "1 s✓"])
            .await?;
        page.expect_text("race-goals-verdict", &["Only lane B meets all goals."]).await?;

        // A workload without an arrival rate cannot be swept, and the page explains why.
        page.click("race-sweep").await?;
        page.expect_text("sweep-problem", &["workload.0", "written out"]).await?;
        Ok(())
    })
    .await
}
