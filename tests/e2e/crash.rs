//! Tests the first experiment that the page suggests: crash a worker, see that no task is lost, and
//! rewind.

use anyhow::{Result, ensure};
use fantoccini::key::Key;

use crate::{
    harness::{Page, with_page},
    page::{PageSnapshot, WorkerCard},
};

#[tokio::test]
async fn the_tasks_of_a_crashed_worker_finish_elsewhere_and_scrubbing_shows_them_again()
-> Result<()> {
    with_page("the_tasks_of_a_crashed_worker", async |page| {
        page.open_and_pause().await?;
        let (fraction, before, victim) = find_busy_worker(page).await?;
        let lost: Vec<&String> = victim.running.iter().chain(&victim.waiting).collect();

        crash(page, &victim.name).await?;
        page.set_speed("+", "10×").await?;
        let detected = page.wait_for_event(&format!("{} is declared dead", victim.name)).await?;
        ensure!(
            detected.contains("no message for") && detected.contains("the limit is"),
            "{detected:?}"
        );
        for task in &lost {
            page.wait_for_event(&format!("{task} is requeued")).await?;
            page.wait_for_event(&format!("{task} is done")).await?;
        }
        page.press(&[Key::Escape]).await?;
        // An arrow key on the scrubber (the timeline's slider, used below) advances by 12 s, a
        // twentieth of four minutes, so the run must get that far first.
        let target_seconds = before.seconds() + 13.0;
        page.wait_for("more time to pass", async || {
            Ok((page.snapshot().await?.seconds() > target_seconds).then_some(()))
        })
        .await?;
        page.set_playing(false).await?;
        check_finished_once_elsewhere(page, &lost, &victim.name).await?;
        let after = page.snapshot().await?;
        ensure!(after.task_count("requeued")? as usize >= lost.len(), "{after:?}");
        ensure!(after.task_count("completed")? > before.task_count("completed")?, "{after:?}");
        ensure!(
            after.task_count("arrived")? == total_tasks(&after)?,
            "tasks are missing: {after:?}"
        );

        // Rewind by clicking the scrubber, and then with the keyboard.
        page.click_timeline(fraction).await?;
        wait_for_snapshot(page, &before).await?;
        focus_scrubber(page).await?;
        page.press(&[Key::Right]).await?;
        page.wait_for("the key to go on", async || {
            Ok((page.snapshot().await?.time != before.time).then_some(()))
        })
        .await?;
        page.press(&[Key::Left]).await?;
        wait_for_snapshot(page, &before).await?;

        // Seeking forward again must restore the same counts.
        page.press(&[Key::End]).await?;
        wait_for_snapshot(page, &after).await
    })
    .await
}

/// Seeks to a time before the scripted faults at which a worker has both running and queued tasks.
/// Returns the fraction of the timeline, the page's state and that worker.
async fn find_busy_worker(page: &Page) -> Result<(f64, PageSnapshot, WorkerCard)> {
    let mut fraction = 0.01;
    page.wait_for("a busy worker", async || {
        fraction += 0.004;
        let snapshot = page.click_timeline(fraction).await?;
        let busy = |worker: &&WorkerCard| {
            worker.health == "up" && !worker.running.is_empty() && !worker.waiting.is_empty()
        };
        let worker = snapshot.workers.iter().find(busy).cloned();
        Ok(worker.map(|worker| (fraction, snapshot, worker)))
    })
    .await
}

/// Crashes `worker` by clicking during playback, at a speed so low that the worker still has the
/// same tasks.
async fn crash(page: &Page, worker: &str) -> Result<()> {
    page.set_speed("-", "1/1000×").await?;
    page.click(&format!("worker-{worker}")).await?;
    page.expect_text("inspector", &[worker, "Crash"]).await?;
    page.set_playing(true).await?;
    page.click("crash").await?;
    page.wait_for("the crash", async || {
        let snapshot = page.snapshot().await?;
        let card = snapshot.worker(worker)?;
        Ok((snapshot.playing && card.health == "crashed" && card.running.is_empty()).then_some(()))
    })
    .await
}

/// Checks that each of `tasks` completed exactly once, on a worker other than `crashed`.
async fn check_finished_once_elsewhere(
    page: &Page,
    tasks: &[&String],
    crashed: &str,
) -> Result<()> {
    for task in tasks {
        let done = page.events_containing(&format!("{task} is done")).await?;
        ensure!(done.len() == 1, "{task} was not done once: {done:?}");
        let finished = page.events_containing(&format!("{task} is finished on ")).await?;
        let elsewhere = !finished.iter().any(|line| line.ends_with(&format!(" {crashed}")));
        ensure!(
            finished.len() == 1 && elsewhere,
            "{task} did not finish once and elsewhere: {finished:?}"
        );
        let assignments = page.events_containing(&format!("{task} is assigned to ")).await?;
        let has_attempt_number = assignments
            .last()
            .is_some_and(|line| line.ends_with(&format!(", attempt {}", assignments.len())));
        ensure!(
            assignments.len() > 1 && has_attempt_number,
            "the attempts of {task} are not counted: {assignments:?}"
        );
    }
    Ok(())
}

/// Returns the sum of the task counts over all states.
fn total_tasks(snapshot: &PageSnapshot) -> Result<u32> {
    let states = ["submitting", "waiting", "running", "completed", "rejected"];
    states.into_iter().map(|state| snapshot.task_count(state)).sum()
}

/// Waits until the page's state equals `expected`.
async fn wait_for_snapshot(page: &Page, expected: &PageSnapshot) -> Result<()> {
    let shown = async || Ok(Some(page.snapshot().await?).filter(|snapshot| snapshot == expected));
    let waited = page.wait_for(&expected.time, shown).await;
    ensure!(
        waited.is_ok(),
        "expected {expected:?}, and the page shows {:?}",
        page.snapshot().await?
    );
    Ok(())
}

async fn focus_scrubber(page: &Page) -> Result<()> {
    page.evaluate("document.querySelector('[data-testid=scrubber]').focus()", Vec::new()).await
}
