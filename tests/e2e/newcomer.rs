//! Tests a new visitor's first ninety seconds: a task and an election that are slow enough to
//! follow, a headline that reports the outcome, and no hidden fault.

use crate::harness::{Page, sample_evenly, with_page};
use crate::leader::{control_nodes, wait_for_leader};
use anyhow::{Result, ensure};
use switchyard::clock::Time;

/// Time on the page's clock between two polls.
const STEP_MS: u32 = 500;
/// Timeout for a caption. A few others may come before it.
const CAPTION_MS: u32 = 20_000;

/// Script that returns whether all the given elements are visible without scrolling.
const IN_SIGHT: &str = "
return [...arguments].every((id) => {
  const box = document.querySelector(`[data-testid='${id}']`)?.getBoundingClientRect();
  return box && box.top >= 0 && box.bottom <= innerHeight && box.width > 0 && box.right <= innerWidth + 1;
});";

/// Advances the page's clock until the element `id` contains all of `words`, and returns the
/// elapsed milliseconds.
async fn advance_until_text(page: &Page, id: &str, words: &[&str], timeout_ms: u32) -> Result<u32> {
    let mut elapsed_ms = 0;
    loop {
        let text = page.text(id).await?.unwrap_or_default();
        if words.iter().all(|word| text.contains(word)) {
            return Ok(elapsed_ms);
        }
        ensure!(
            elapsed_ms < timeout_ms,
            "after {elapsed_ms} ms {id} says {text:?}, and not {words:?}"
        );
        page.advance_time(STEP_MS).await?;
        elapsed_ms += STEP_MS;
    }
}

#[tokio::test]
async fn one_click_crashes_the_leader_and_the_page_reports_the_outcome() -> Result<()> {
    with_page("one_click_crashes_the_leader", async |page| {
        page.simulate_first_visit().await?;
        // Measure the election on a virtual clock, because a busy machine would inflate real time.
        page.install_virtual_clock(50).await?;
        for (width, height) in sample_evenly(2, [(1440, 900), (768, 1024), (390, 844)]) {
            page.set_viewport(width, height).await?;
            page.open("").await?;
            page.advance_time(2_000).await?;
            let first = wait_for_leader(page, None).await?;
            // `lead` is the headline, `lead-do` its button, and `ring` the diagram of the control
            // nodes.
            let parts =
                ["lead", "send-task", "lead-do", "ring", "narration", "play"].map(Into::into);
            ensure!(
                page.evaluate::<bool>(IN_SIGHT, parts.to_vec()).await?,
                "{width} px: something is out of sight"
            );
            advance_until_text(page, "narration", &[&first.name, "will commit"], CAPTION_MS)
                .await?;

            let top = async || {
                let (_, y, _, _) = page.find("lead-do").await?.rectangle().await?;
                anyhow::Ok(y)
            };
            let before = top().await?;
            page.click("lead-do").await?;
            page.advance_time(STEP_MS).await?;
            page.expect_text("lead", &["You crashed", &first.name, "Who leads next?"]).await?;
            page.expect_text("lead-do", &["Restart", &first.name]).await?;
            ensure!(
                (top().await? - before).abs() < 2.0,
                "{width} px: the button moved under the finger"
            );
            advance_until_text(page, "narration", &["for votes"], CAPTION_MS).await?;
            let elapsed_ms =
                advance_until_text(page, "lead", &["no task was lost"], 29_000).await?;
            ensure!(elapsed_ms > 1_000, "the election took {elapsed_ms} ms");
            let second = wait_for_leader(page, Some(&first)).await?;
            advance_until_text(
                page,
                "narration",
                &[&second.name, "leads", "voted for it"],
                CAPTION_MS,
            )
            .await?;
            page.expect_text("lead", &[&second.name, "no task was lost"]).await?;
            ensure!(
                control_nodes(page)
                    .await?
                    .iter()
                    .any(|node| node.name == first.name && node.health == "crashed")
            );
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_sent_task_is_followed_to_its_worker() -> Result<()> {
    with_page("a_sent_task_is_followed_to_its_worker", async |page| {
        page.simulate_first_visit().await?;
        page.install_virtual_clock(100).await?;
        page.open("").await?;
        page.click("send-task").await?;
        page.expect_text("lead", &["You sent"]).await?;
        for step in ["forwards", "in its log", "will commit", "picks", "goes to", "runs"] {
            advance_until_text(page, "narration", &[step], CAPTION_MS).await?;
        }
        advance_until_text(page, "aloud", &["runs"], CAPTION_MS).await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_first_action_offers_to_cancel_the_scripted_faults() -> Result<()> {
    with_page("the_first_action_offers_to_cancel", async |page| {
        for (answer, crashed) in [("cancel-script", 1), ("keep-script", 2)] {
            page.open_at("playground", Time(16_000_000)).await?;
            ensure!(page.text("takeover").await?.is_none(), "the offer precedes the action");
            let stage_bounds = async || anyhow::Ok(page.find("stage").await?.rectangle().await?);
            let bounds = stage_bounds().await?;
            page.click("lead-do").await?;
            page.expect_text("takeover", &["the leader crashes at 20"]).await?;
            ensure!(stage_bounds().await? == bounds, "the offer moves the picture");
            page.click(answer).await?;
            page.set_playing(true).await?;
            page.wait_for("the time of the scripted crash", async || {
                Ok((page.snapshot().await?.seconds() > 20.0).then_some(()))
            })
            .await?;
            page.set_playing(false).await?;
            ensure!(page.text("takeover").await?.is_none(), "the offer stays after {answer}");
            let nodes = control_nodes(page).await?;
            let down = nodes.iter().filter(|node| node.health == "crashed").count();
            ensure!(down == crashed, "{down} nodes are down after {answer}");
        }
        Ok(())
    })
    .await
}
