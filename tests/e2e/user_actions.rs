//! The user's actions on a running simulation.

use anyhow::{Result, bail, ensure};
use fantoccini::key::Key;
use switchyard::scenario::{Input, Step};

use crate::harness::{Page, with_page};

#[tokio::test]
#[ignore = "with --all"]
async fn policies_and_parameters_change_while_the_run_goes_on() -> Result<()> {
    with_page("policies_and_parameters_change", async |page| {
        page.open_default().await?;
        page.set_speed("+", "5×").await?;
        page.select_option("balance-policy", "random").await?;
        page.expect_text("gateway", &["Random"]).await?;
        page.select_option("queue-policy", "round_robin").await?;
        page.expect_text("gateway", &["Random", "Round robin"]).await?;
        ensure!(page.snapshot().await?.playing, "a change of policy stopped time");

        // Round robin preempts a task after the quantum, whatever its length.
        page.wait_for_event(" is preempted on ").await?;
        page.fill("queue-policy-quantum", "150ms").await?;
        // The typed text must survive re-rendering of the panels.
        let arrived_before = page.snapshot().await?.task_count("arrived")?;
        page.wait_for("more tasks", async || {
            Ok((page.snapshot().await?.task_count("arrived")? > arrived_before).then_some(()))
        })
        .await?;
        page.press(&[Key::Tab]).await?;
        let changed = "The policy is now Round robin";
        page.wait_for("the other quantum", async || {
            Ok((page.events_containing(changed).await?.len() > 1).then_some(()))
        })
        .await?;
        page.set_playing(false).await?;
        ensure!(page.events_containing("The policy is now Random").await?.len() == 1);
        ensure!(page.events_containing(changed).await?.len() == 2);
        // The page's URL is a shareable link that records each of the user's inputs as a timed
        // `Step`.
        let inputs = page.current_link().await?.inputs().to_vec();
        let [
            Step { input: Input::SetBalance(balance), .. },
            Step { input: Input::SetQueue(first), .. },
            last,
        ] = &inputs[..]
        else {
            bail!("the link tells of {inputs:?}");
        };
        ensure!(balance.key() == "random" && first.key() == "round_robin");
        let Input::SetQueue(queue) = &last.input else { bail!("the last input is {last:?}") };
        let quantum = queue.keyed_values().duration("quantum");
        ensure!(quantum.0 == 150_000, "the quantum is {quantum}");

        // An invalid parameter value is reverted.
        page.fill("queue-policy-quantum", "-3s").await?;
        page.press(&[Key::Tab]).await?;
        let field = page.find("queue-policy-quantum").await?;
        page.wait_for("the old quantum", async || {
            Ok((field.prop("value").await?.as_deref() == Some("150ms")).then_some(()))
        })
        .await?;
        ensure!(page.current_link().await?.inputs() == inputs);
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn tasks_are_submitted_and_workers_come_and_go() -> Result<()> {
    with_page("tasks_are_submitted_and_workers_come_and_go", async |page| {
        page.open_and_pause().await?;
        let before = page.click_timeline(0.02).await?;
        page.click("submit").await?;
        page.wait_for("five more tasks", async || {
            Ok((page.snapshot().await?.task_count("arrived")? == before.task_count("arrived")? + 5)
                .then_some(()))
        })
        .await?;

        let count = before.workers.len();
        page.click("add-worker").await?;
        let new_worker = format!("w{}", count + 1);
        wait_for_health(page, &new_worker, "up").await?;
        page.wait_for_event(&format!("{new_worker} joins")).await?;

        page.click(&format!("worker-{new_worker}")).await?;
        page.expect_text("inspector", &[&new_worker]).await?;
        for (action, expected, event_text) in [
            ("slow", "slow", "now works at 0.5"),
            ("full-speed", "up", "now works at 1"),
            ("freeze", "paused", "is paused"),
            ("resume", "up", "resumes"),
            ("crash", "crashed", "crashes"),
            ("restart", "up", "has restarted, without tasks"),
        ] {
            page.click(action).await?;
            wait_for_health(page, &new_worker, expected).await?;
            page.wait_for_event(&format!("{new_worker} {event_text}")).await?;
        }

        // Remove the worker after it has started a task, which then has to move elsewhere.
        page.set_playing(true).await?;
        page.wait_for_event(&format!("begins on {new_worker}")).await?;
        page.click("remove").await?;
        page.wait_for_event(&format!("{new_worker} is taken out of service")).await?;
        page.wait_for("the card to go", async || {
            Ok(page
                .snapshot()
                .await?
                .workers
                .iter()
                .all(|worker| worker.name != new_worker)
                .then_some(()))
        })
        .await
    })
    .await
}

async fn wait_for_health(page: &Page, worker: &str, expected: &str) -> Result<()> {
    page.wait_for(&format!("{worker} to be {expected}"), async || {
        let snapshot = page.snapshot().await?;
        Ok(snapshot
            .workers
            .iter()
            .any(|card| card.name == worker && card.health == expected)
            .then_some(()))
    })
    .await
}
