//! The first ninety seconds: one sentence, one button, an election that can be followed, and the sentence that says what
//! came of it.

use crate::harness::{few, visit};
use crate::leader::{leader, seats};
use anyhow::{Result, ensure};

/// How much of the page's time passes between two looks.
const STEP_MS: u32 = 500;

/// The parts of the page that are in sight without scrolling.
const IN_SIGHT: &str = "
return [...arguments].every((id) => {
  const box = document.querySelector(`[data-testid='${id}']`)?.getBoundingClientRect();
  return box && box.top >= 0 && box.bottom <= innerHeight && box.width > 0 && box.right <= innerWidth + 1;
});";

#[tokio::test]
async fn one_click_crashes_the_leader_and_the_page_tells_what_followed() -> Result<()> {
    visit("one_click_crashes_the_leader", async |page| {
        page.as_a_newcomer().await?;
        // How long the election takes to watch is counted on the page's clock: a busy machine would add to it.
        page.virtual_clock(50).await?;
        for (width, height) in few(2, [(1440, 900), (768, 1024), (390, 844)]) {
            page.size(width, height).await?;
            page.open("").await?;
            page.pass(2_000).await?;
            let first = leader(page, None).await?;
            let parts = ["lead", "lead-do", "ring", "narration", "play"].map(Into::into);
            ensure!(page.ask::<bool>(IN_SIGHT, parts.to_vec()).await?, "{width} px: something is out of sight");
            page.says("narration", &[&first.name, "leads"]).await?;

            let top = async || anyhow::Ok(page.find("lead-do").await?.rectangle().await?.1);
            let before = top().await?;
            page.click("lead-do").await?;
            page.pass(STEP_MS).await?;
            page.says("lead", &["Who leads next?"]).await?;
            ensure!((top().await? - before).abs() < 2.0, "{width} px: the button moved under the finger");
            let slow = page.says("speed", &["1/"]).await?;
            let mut took_ms = STEP_MS;
            while took_ms < 30_000 && !page.text("lead").await?.is_some_and(|lead| lead.contains("no task was lost")) {
                page.pass(STEP_MS).await?;
                took_ms += STEP_MS;
            }
            ensure!(took_ms > 1_000 && took_ms < 30_000, "{took_ms} ms at {slow}");
            let second = leader(page, Some(&first)).await?;
            page.says("narration", &[&second.name, "leads", "voted for it"]).await?;
            page.says("lead", &[&second.name, "no task was lost"]).await?;
            ensure!(seats(page).await?.iter().any(|seat| seat.name == first.name && seat.health == "crashed"));
        }
        Ok(())
    })
    .await
}
