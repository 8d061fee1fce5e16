//! Tests of the job table, which shows the waiting times of typed or pasted jobs under every queue
//! discipline.

use crate::harness::with_page;
use anyhow::{Result, ensure};
use serde_json::json;
use switchyard_api::link;

/// Script that sends a paste event to the focused element, and returns whether the default action
/// was allowed.
const PASTE: &str = "
const data = new DataTransfer();
data.setData('text/plain', arguments[0]);
return document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }));";

#[tokio::test]
async fn five_pasted_jobs_show_what_they_wait_under_each_discipline() -> Result<()> {
    with_page("five_pasted_jobs", async |page| {
        page.client.goto("about:blank").await?;
        page.client.goto(&format!("{}play/#jobs", page.address)).await?;
        page.click("jobs-clear").await?;
        page.click("job-0-0").await?;
        let is_default_allowed: bool = page.evaluate(PASTE, vec![json!("P1 0 8, P2 1 4, P3 2 9, P4 3 5, P5 4 2")]).await?;
        ensure!(!is_default_allowed, "the browser pasted the text into one cell");
        page.fill("jobs-quantum", "3").await?;
        for (discipline, waiting) in [("fcfs", "11.4"), ("sjf", "8.2"), ("srtf", "6.6"), ("rr", "14.6")] {
            page.expect_text(&format!("jobs-{discipline}"), &[waiting]).await?;
        }
        // The chart on top names every slice of the chosen method.
        page.click("jobs-choose-rr").await?;
        let names = "[...one('[data-testid=jobs-gantt]').querySelectorAll('text')].map(it => it.textContent).filter(isNaN).join(' ')";
        page.wait_for_js("the slices", &format!("{names} === 'P1 P2 P3 P4 P1 P5 P2 P3 P4 P1 P3'")).await?;
        // The selected discipline is shown above, with its formula.
        page.click("jobs-sjf").await?;
        page.expect_text("jobs-waiting", &["8.2"]).await?;
        page.expect_text("jobs-chart", &["(0 + ", ") ÷ 5 ="]).await?;
        page.expect_text("job-end-2", &["28"]).await?;
        let times = "return [...document.querySelectorAll('[data-testid=jobs-sjf] .drawing text')].map(one => one.textContent).filter(text => text >= 0).join(' ')";
        ensure!(page.evaluate::<String>(times, Vec::new()).await? == "0 8 10 14 19 28");
        // An invalid cell is reported, and the other cells keep their values.
        page.fill("job-4-2", "two").await?;
        page.expect_text("jobs-hint", &["row 5", "number"]).await?;
        page.expect_text("jobs-conflict", &["no answer yet", "row 5"]).await?;
        let results = "getComputedStyle(one('[data-testid=jobs-waiting]')).visibility === 'hidden'";
        page.wait_for_js("no results", results).await?;
        page.fill("job-4-2", "2").await?;
        page.expect_text("jobs-waiting", &["8.2"]).await?;

        page.wait_for("the address to carry the jobs", async || {
            let address = page.client.current_url().await?;
            let shown = link::RunLink::decode(address.as_str()).is_ok_and(|link| {
                let [source] = &link.scenario.workload[..] else { return false };
                link.scenario.policies.queue.key() == "sjf" && source.tasks.len() == 5
            });
            Ok(shown.then_some(()))
        })
        .await?;

        // The jobs can also be run in the simulator.
        page.click("jobs-watch").await?;
        page.wait_for("the stage", async || Ok((page.snapshot().await?.workers.len() == 1).then_some(()))).await
    })
    .await
}

#[tokio::test]
async fn practice_reports_the_first_wrong_slot_and_accepts_the_right_chart() -> Result<()> {
    use switchyard_api::jobs::practice::{GanttSlots, generate_table};
    use switchyard_api::jobs::{JobSet, SchedulingMethod, Settings, table::parse_jobs_with_io};

    with_page("practice", async |page| {
        page.load("play/#practice=srtf").await?;
        page.click("practice-io").await?;
        page.expect_text("practice-table", &["(disk"]).await?;

        let method = SchedulingMethod::Srtf;
        let settings = Settings::from_link_value("");
        let (parsed_table, io_bursts) =
            parse_jobs_with_io(&generate_table(1, true, method, &settings));
        let jobs = parsed_table.jobs.into_iter().map(|(_, job)| job).collect();
        let solution = JobSet { jobs, io: io_bursts, settings }.solve(method)?;
        let slots = solution
            .as_ref()
            .and_then(GanttSlots::from_solution)
            .map(|slots| slots.jobs)
            .unwrap_or_default();

        page.click("fill-c-3").await?;
        page.click("practice-check").await?;
        page.expect_text(
            "practice-verdict",
            &["That is wrong. At 0, P1", "P4 has not arrived", "Ready queue", "least time left"],
        )
        .await?;

        let keys: String =
            slots.iter().map(|job| job.map_or(0, |job| job + 1).to_string()).collect();
        page.find("practice-slots").await?.send_keys(&format!("{keys}\n")).await?;
        page.expect_text("practice-verdict", &["All slots are right"]).await?;

        page.click("practice-next").await?;
        page.expect_text("practice-table", &["Table 2"]).await.map(drop)
    })
    .await
}

#[tokio::test]
async fn practice_shows_the_queue_before_the_choice() -> Result<()> {
    with_page("practice_queue", async |page| {
        page.load("play/#practice=rr").await?;
        page.find("practice-slots").await?.send_keys("11223\n").await?;
        let reply = ["P1 has waited since 2, and P3 only since 3.", "P1 ← P3 ← P4 ← P2"];
        page.expect_text("practice-verdict", &reply).await.map(drop)
    })
    .await
}

#[tokio::test]
async fn cpus_and_memory_change_the_results_or_name_their_conflict() -> Result<()> {
    with_page("jobs_machine", async |page| {
        page.load("play/#jobs").await?;
        page.fill("jobs-cpus", "2").await?;
        // Under FCFS, the jobs of the example wait 0, 0, 3, 5 and 9.
        page.expect_text("jobs-fcfs", &["3.4", "2.167"]).await?;
        page.fill("jobs-memory", "1").await?;
        page.expect_text("jobs-waiting", &["11.4"]).await?;
        page.expect_text("job-row-1", &["in memory at 8"]).await?;
        page.fill("jobs-switch", "1").await?;
        page.expect_text("jobs-conflict", &["several CPUs"]).await.map(drop)
    })
    .await
}

#[tokio::test]
async fn a_guess_about_a_pasted_table_is_shown_and_can_be_corrected() -> Result<()> {
    with_page("pasted_guess", async |page| {
        page.client.goto("about:blank").await?;
        page.client.goto(&format!("{}play/#jobs", page.address)).await?;
        page.click("job-0-0").await?;
        page.evaluate::<bool>(PASTE, vec![json!("Job Burst Rank\nA 4 2\nB 2 1\nTotal 6")]).await?;
        page.expect_text("pasted", &["skipped Total 6"]).await?;
        page.expect_text("pasted-warning", &["rests on a guess"]).await?;

        page.click("job-0-0").await?;
        page.evaluate::<bool>(PASTE, vec![json!("Periodic tasks\nA (2, 3, 8)\nB (2, 4, 8)")])
            .await?;
        page.expect_text("periodic-verdict", &["Not schedulable."]).await?;
        page.expect_text("pasted-warning", &["rests on a guess"]).await?;
        let choose = "const menu = document.querySelector('[data-testid=pasted-column-3]');
            menu.value = 'period';
            menu.dispatchEvent(new Event('change'))";
        page.client.execute(choose, Vec::new()).await?;
        page.wait_for_js("the address", "location.hash === '#periodic=A,8,2,3;B,8,2,4&policy=rm'")
            .await?;
        page.click("pasted-accept").await?;
        page.wait_for_js("no warning", "!document.querySelector('.pasted-warning p')").await
    })
    .await
}

#[tokio::test]
async fn a_pasted_question_shows_its_rules_and_asks_for_an_open_one() -> Result<()> {
    with_page("pasted_rules", async |page| {
        page.set_viewport(320, 640).await?;
        page.load("play/#jobs").await?;
        let table = "Process Arrival Burst\nP1 0 5\nP2 1 3\nP3 2 1";
        page.click("job-4-0").await?;
        let question = format!("{table}\nDraw the charts for round robin with a quantum of 4 ms, and for FCFS.");
        page.evaluate::<bool>(PASTE, vec![json!(question)]).await?;
        page.expect_text("jobs-in-force", &["Round robin", "quantum 4"]).await?;
        let in_sight = "(({ top, bottom }) => top >= 0 && bottom <= innerHeight)(one('.jobs-in-force').getBoundingClientRect())";
        page.wait_for_js("the rules in sight", in_sight).await?;
        page.click("jobs-asked-1").await?;
        page.expect_text("jobs-in-force", &["FCFS"]).await?;

        page.click("job-0-0").await?;
        let sentence = "Use round robin with a quantum of q.";
        page.evaluate::<bool>(PASTE, vec![json!(format!("{table}\n{sentence}"))]).await?;
        page.expect_text("jobs-open-rule", &[sentence, "How long is the quantum?"]).await?;
        page.fill("jobs-open-field", "1").await?;
        page.click("jobs-settle").await?;
        page.expect_text("jobs-in-force", &["Round robin", "quantum 1"]).await.map(drop)
    })
    .await
}

#[tokio::test]
async fn periodic_tasks_take_a_pasted_column_and_keep_typed_cells() -> Result<()> {
    with_page("periodic_column", async |page| {
        let has_rows = async |rows: &str| {
            let condition = format!("location.hash === '#periodic={rows}&policy=rm'");
            page.wait_for_js(rows, &condition).await
        };
        page.load("play/#periodic").await?;
        page.click("task-0-0").await?;
        page.evaluate::<bool>(PASTE, vec![json!("Task Period WCET\nA 5 1\nB 7 2\nC 9 1")]).await?;
        has_rows("A,5,1;B,7,2;C,9,1").await?;

        page.click("task-1-1").await?;
        page.evaluate::<bool>(PASTE, vec![json!("10\n20\n")]).await?;
        has_rows("A,5,1;B,10,2;C,20,1").await?;
        page.click("pasted-row-0").await?;
        has_rows("B,10,2;C,20,1").await
    })
    .await
}

#[tokio::test]
async fn a_pasted_table_with_periods_gets_its_chart_its_analysis_and_a_link() -> Result<()> {
    with_page("periodic_tasks", async |page| {
        page.client.goto("about:blank").await?;
        page.client.goto(&format!("{}play/#jobs", page.address)).await?;
        page.click("job-0-0").await?;
        let table = "Task\tPeriod\tWCET\tDeadline\nT1\t5\t2\t5\nT2\t7\t2\t7\nT3\t12\t2\t10";
        page.evaluate::<bool>(PASTE, vec![json!(table)]).await?;
        page.expect_text("periodic-verdict", &["Schedulable."]).await?;
        page.expect_text("periodic-working", &["R = 10 ≤ D = 10", "The hyperperiod is 420."])
            .await?;

        page.fill("task-2-3", "9ms").await?;
        page.expect_text("periodic-verdict", &["when the marked cells are valid"]).await?;

        // The miss comes from the simulator, and the address keeps the edit.
        page.fill("task-2-3", "9").await?;
        page.expect_text("periodic-verdict", &["T3 misses its deadline at 9, and finishes at 10."])
            .await?;
        page.wait_for_js(
            "the address",
            "location.hash === '#periodic=T1,5,2,5;T2,7,2,7;T3,12,2,9&policy=rm'",
        )
        .await?;
        page.client.refresh().await?;
        page.expect_text("periodic-verdict", &["T3 misses its deadline at 9"]).await?;

        page.click("periodic-practise").await?;
        page.click("fill-idle").await?;
        page.click("periodic-check").await?;
        page.expect_text("practice-verdict", &["At 0, T", "(period "]).await?;
        page.click("periodic-restore").await?;
        page.expect_text("periodic-verdict", &["T3 misses"]).await?;
        page.click("periodic-watch").await?;
        page.wait_for("the stage", async || {
            Ok((page.snapshot().await?.workers.len() == 1).then_some(()))
        })
        .await
    })
    .await
}
