//! Tests of the way into scheduling: the story, and the sandbox with its controls and its ghost.

use anyhow::{Result, ensure};
use fantoccini::key::Key;
use switchyard::clock::Time;

use crate::accessibility::{axe_source, check_accessibility};
use crate::harness::{Page, with_page};
use crate::landing::emulate_media;
use crate::sharing::copy_share_link;

/// Waits until the card of the waits compares the run with a ghost, and returns its text.
async fn expect_ghost(page: &Page) -> Result<String> {
    page.expect_text("waits", &["since you switched", "Least connections", "Round robin"]).await
}

#[tokio::test]
async fn the_controls_are_inputs_that_a_link_carries_with_the_ghost() -> Result<()> {
    with_page("the_controls_are_inputs", async |page| {
        page.simulate_first_visit().await?;
        page.open_at("scheduling-sandbox", Time(12_000_000)).await?;
        page.expect_text("waits", &["Pick another policy"]).await?;
        page.select_option("set_balance", "least_connections").await?;
        expect_ghost(page).await?;

        page.find("load").await?.send_keys(&Key::End).await?;
        page.expect_text("load-value", &["4 a second"]).await?;
        page.find("workers").await?.send_keys(&Key::Right).await?;
        let fifth_track = "document.querySelector('[data-touch=worker-4]') !== null";
        page.wait_for_js("a fifth worker", fifth_track).await?;
        page.click_all(&["burst", "fault"]).await?;
        page.expect_text("fault", &["Repair all"]).await?;
        page.press_with_control('z').await?;
        page.expect_text("fault", &["Slow a worker"]).await?;
        if let Some(axe) = axe_source()? {
            check_accessibility(page, &axe, "the scheduling sandbox").await?;
        }

        page.set_playing(false).await?;
        let link = copy_share_link(page).await?;
        let (shared, totals) = (page.snapshot().await?, expect_ghost(page).await?);
        ensure!(page.current_link().await?.inputs().len() == 4);

        let other = page.open_another_browser().await?;
        other.simulate_first_visit().await?;
        // Without motion the link waits at its moment. A replay would play on beyond it.
        emulate_media(&other, &[("prefers-reduced-motion", "reduce")]).await?;
        other.client.goto(&link).await?;
        other
            .wait_for("the same moment", async || {
                Ok((other.snapshot().await?.time == shared.time).then_some(()))
            })
            .await?;
        ensure!(expect_ghost(&other).await? == totals);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_story_of_scheduling_leads_to_the_story_of_raft() -> Result<()> {
    with_page("the_story_of_scheduling", async |page| {
        page.load("play/#story=scheduling&step=4").await?;
        page.expect_text("story-next", &["Make the balancer look"]).await?;
        for phrase in ["Least connections picks", "grey run", "goes silent", "balancer dies"] {
            page.click("story-next").await?;
            page.expect_text("story-say", &[phrase]).await?;
        }

        page.click("story-raft").await?;
        page.expect_text("story-say", &["These five computers"]).await?;
        Ok(())
    })
    .await
}
