//! The first ninety seconds: one sentence, one button, an election that can be followed, and the sentence that says what
//! came of it.

use crate::harness::{Page, few, visit};
use crate::leader::{leader, seats};
use anyhow::{Result, ensure};

/// How much of the page's time passes between two looks.
const STEP_MS: u32 = 500;
/// A caption stays for 1.6 s before the next one comes.
const CAPTION_MS: u32 = 2_000;

/// The parts of the page that are in sight without scrolling.
const IN_SIGHT: &str = "
return [...arguments].every((id) => {
  const box = document.querySelector(`[data-testid='${id}']`)?.getBoundingClientRect();
  return box && box.top >= 0 && box.bottom <= innerHeight && box.width > 0 && box.right <= innerWidth + 1;
});";

/// Lets the page's time pass until a part says these words; returns how many milliseconds that took.
async fn pass_until(page: &Page, id: &str, words: &[&str], most_ms: u32) -> Result<u32> {
    let mut took_ms = 0;
    loop {
        let text = page.text(id).await?.unwrap_or_default();
        if words.iter().all(|word| text.contains(word)) {
            return Ok(took_ms);
        }
        ensure!(took_ms < most_ms, "after {took_ms} ms {id} says {text:?}, and not {words:?}");
        page.pass(STEP_MS).await?;
        took_ms += STEP_MS;
    }
}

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
            pass_until(page, "narration", &[&first.name, "leads"], CAPTION_MS).await?;

            let top = async || anyhow::Ok(page.find("lead-do").await?.rectangle().await?.1);
            let before = top().await?;
            page.click("lead-do").await?;
            page.pass(STEP_MS).await?;
            page.says("lead", &["Who leads next?"]).await?;
            ensure!((top().await? - before).abs() < 2.0, "{width} px: the button moved under the finger");
            let slow = page.says("speed", &["1/"]).await?;
            let took_ms = STEP_MS + pass_until(page, "lead", &["no task was lost"], 29_000).await?;
            ensure!(took_ms > 1_000, "{took_ms} ms at {slow}");
            let second = leader(page, Some(&first)).await?;
            pass_until(page, "narration", &[&second.name, "leads", "voted for it"], CAPTION_MS).await?;
            page.says("lead", &[&second.name, "no task was lost"]).await?;
            ensure!(seats(page).await?.iter().any(|seat| seat.name == first.name && seat.health == "crashed"));
        }
        Ok(())
    })
    .await
}
