//! Tests of presentation mode: the cluster view fills the screen, and a presentation remote's keys
//! move from question to answer.

use crate::harness::{Page, with_page};
use crate::leader::{control_nodes, wait_for_leader};
use anyhow::{Result, ensure};
use fantoccini::key::Key;

/// Script that lists the elements that are too small for a lecture hall, outside the window, or
/// covered by a node.
const FIND_UNREADABLE: &str = "
const unit = Math.min(innerWidth / 100, innerHeight * 16 / 900);
const bad = [];
const box = (element) => element.getBoundingClientRect();
const meet = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;
const texts = [...document.querySelectorAll('.said p, .picture text, .clock, .pace')]
  .filter((element) => element.textContent.trim() && element.checkVisibility());
for (const text of texts) {
  const { left, top, right, bottom } = box(text);
  const size = parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM?.().a ?? 1);
  if (size < 1.55 * unit) bad.push(`small: ${text.textContent}`);
  if (left < 0 || top < 0 || right > innerWidth + 1 || bottom > innerHeight + 1) bad.push(`outside: ${text.textContent}`);
  for (const node of document.querySelectorAll('[data-role]')) {
    if (!node.contains(text) && meet(box(text), box(node.querySelector('circle')))) bad.push(`${node.dataset.testid} covers ${text.textContent}`);
  }
}
const ring = document.querySelector('[data-ring]');
if (box(ring).width < 30 * unit) bad.push(`the ring is ${box(ring).width} px wide`);
if (!document.querySelector('[data-testid=worker-w1]')) bad.push('the workers are missing');
return bad;";

async fn wait_for_presentation_mode(page: &Page, expected: bool) -> Result<()> {
    let script = "return document.documentElement.hasAttribute('data-present')";
    page.wait_for("the presenting mode", async || {
        Ok((page.evaluate::<bool>(script, vec![]).await? == expected).then_some(()))
    })
    .await
}

async fn check_readable(page: &Page) -> Result<()> {
    for (width, height) in [(1280, 720), (1920, 1080), (1024, 768)] {
        page.set_viewport(width, height).await?;
        let is_readable = async || {
            Ok(Some(page.evaluate::<Vec<String>>(FIND_UNREADABLE, vec![]).await?)
                .filter(Vec::is_empty))
        };
        if page.wait_for("everything to be read", is_readable).await.is_err() {
            let problems: Vec<String> = page.evaluate(FIND_UNREADABLE, vec![]).await?;
            ensure!(problems.is_empty(), "{width} px: {problems:?}");
        }
    }
    Ok(())
}

/// Advances to the next cue (a point at which the presentation stops) and returns its caption,
/// which has the test ID `said`. The second click skips the playback up to the cue. Both clicks
/// happen in one JavaScript task, because a second click after arrival would advance to another
/// cue.
async fn next_cue(page: &Page) -> Result<String> {
    let twice = "for (const _ of [1, 2]) document.querySelector('[data-testid=cue-on]').click()";
    page.client.execute(twice, vec![]).await?;
    page.wait_for("time to stand still", async || {
        Ok((!page.snapshot().await?.playing).then_some(()))
    })
    .await?;
    page.expect_text("said", &[]).await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_remote_leads_from_the_question_to_the_answer() -> Result<()> {
    with_page("a_remote_leads", async |page| {
        page.set_viewport(1280, 720).await?;
        page.open_default().await?;
        let first = wait_for_leader(page, None).await?;
        page.set_playing(false).await?;
        page.type_text("z").await?;
        wait_for_presentation_mode(page, true).await?;
        check_readable(page).await?;
        page.wait_for("the question", async || {
            Ok(next_cue(page).await?.contains("Who leads next?").then_some(()))
        })
        .await?;
        ensure!(
            control_nodes(page)
                .await?
                .iter()
                .any(|node| node.name == first.name && node.health == "crashed")
        );
        check_readable(page).await?;
        page.press(&[Key::PageDown]).await?;
        let second = wait_for_leader(page, Some(&first)).await?;
        page.expect_text("said", &[&second.name, "leads."]).await?;
        page.expect_text("said-more", &["voted for it"]).await?;
        page.wait_for("time to stand still", async || {
            Ok((!page.snapshot().await?.playing).then_some(()))
        })
        .await?;
        check_readable(page).await?;
        page.press(&[Key::PageUp]).await?;
        page.expect_text("said", &["Who leads next?"]).await?;

        page.press(&[Key::Escape]).await?;
        wait_for_presentation_mode(page, false).await?;
        page.expect_text("narration", &[]).await.map(drop)
    })
    .await
}
