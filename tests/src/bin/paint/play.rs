//! Measures the longest task on the browser's main thread while a run plays and a visitor sends a
//! task and crashes the leader.

use crate::harness::{Page, with_page};
use crate::{LAPTOP_WINDOW, report_times};
use anyhow::{Context, Result, ensure};
use std::time::Duration;
use switchyard::clock::Time;
use switchyard_api::{builtin, cost, link};
use tokio::time::sleep;

/// The longest that a task may take during play, in milliseconds.
pub const PLAY_TASK_MS_MAX: f64 = 100.0;
const ROUNDS: usize = 3;
/// The time for which the run is watched after each click.
const WATCH_TIME: Duration = Duration::from_secs(5);
/// Script that records the longest task. The browser reports only those that exceed 50 ms.
const WATCH_TASKS: &str = "window.longestTask = 0;
    new PerformanceObserver((tasks) => {
        longestTask = Math.max(longestTask, ...tasks.getEntries().map((task) => task.duration));
    }).observe({ type: 'longtask' })";

/// Runs the measurements and returns whether all targets are met.
pub async fn measure_longest_tasks() -> Result<bool> {
    let busy = builtin::scenario("playground").context("the scenario is built in")?;
    let large = cost::scale_to_workers(busy.clone(), 1_000);
    // The first election is over at this time.
    let [busy, large] = [busy, large]
        .map(|scenario| format!("#{}", link::encode(&scenario, &[], Time(2_000_000), None)));
    println!("\nthe longest task during play in {ROUNDS} runs; 0 means none over 50 ms");
    let mut all_met = true;
    with_page("play", async |page| {
        page.simulate_first_visit().await?;
        let (width, height) = LAPTOP_WINDOW;
        page.set_viewport(width, height).await?;
        for (label, fragment) in [
            ("the sandbox", ""),
            ("the busy cluster", busy.as_str()),
            ("1,000 workers", large.as_str()),
        ] {
            let mut times = Vec::new();
            for _ in 0..ROUNDS {
                times.push(longest_task(page, fragment).await?);
            }
            all_met &= report_times(label, &mut times, PLAY_TASK_MS_MAX);
        }
        Ok(())
    })
    .await?;
    Ok(all_met)
}

async fn longest_task(page: &Page, fragment: &str) -> Result<f64> {
    page.open(fragment).await?;
    page.set_playing(true).await?;
    page.evaluate::<()>(WATCH_TASKS, Vec::new()).await?;
    for button in ["send-task", "lead-do"] {
        page.click(button).await?;
        sleep(WATCH_TIME).await;
    }
    ensure!(page.snapshot().await?.playing, "the run has stopped");
    page.evaluate("return longestTask", Vec::new()).await
}
