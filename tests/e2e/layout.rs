//! Layout tests in both themes, from a wide screen to a small phone: nothing overflows
//! horizontally, and the playback controls stay visible. The stage is the animated picture of the
//! run.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::{
    harness::{Page, sample_evenly, with_page},
    screenshots::busy_cluster_link,
};

const SIZES: [(u32, u32); 6] =
    [(1440, 900), (1280, 720), (1024, 768), (768, 1024), (390, 844), (320, 640)];

#[tokio::test]
async fn nothing_scrolls_sideways_in_light() -> Result<()> {
    with_page("nothing_scrolls_sideways_in_light", async |page| {
        check_every_size(page, "light").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn nothing_scrolls_sideways_in_dark() -> Result<()> {
    with_page("nothing_scrolls_sideways_in_dark", async |page| check_every_size(page, "dark").await)
        .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn stored_layout_applies_at_the_first_paint() -> Result<()> {
    with_page("division_at_the_first_paint", async |page| {
        // An animation frame can fire before the parser has reached the page's elements.
        let watch = "requestAnimationFrame(function look() {
            const page = document.querySelector('.page:has(.transport)');
            if (page) window.painted = page.dataset.closer ?? ''; else requestAnimationFrame(look);
        })";
        for (newcomer, expected) in [(false, "true"), (true, "")] {
            if newcomer {
                page.simulate_first_visit().await?;
            }
            page.devtools_command(
                "Page.addScriptToEvaluateOnNewDocument",
                json!({ "source": watch }),
            )
            .await?;
            page.open_default().await?;
            let painted: String = page
                .wait_for("a frame", async || page.evaluate("return window.painted", vec![]).await)
                .await?;
            ensure!(painted == expected, "{painted:?} is not {expected:?}");
        }
        Ok(())
    })
    .await
}

async fn check_every_size(page: &Page, theme: &str) -> Result<()> {
    let feature = json!({ "features": [{ "name": "prefers-color-scheme", "value": theme }] });
    page.devtools_command("Emulation.setEmulatedMedia", feature).await?;
    page.open(&format!("#{}", busy_cluster_link()?)).await?;

    for (width, height) in sample_evenly(2, SIZES) {
        page.set_viewport(width, height).await?;
        page.click("tab-gantt").await?;
        let phone = width < 700;
        if phone {
            page.click("tab-stage").await?;
        }
        check_fits_window(page, "the stage").await?;

        for tab in sample_evenly(1, ["queues", "gantt", "metrics", "events", "lanes"]) {
            page.click(&format!("tab-{tab}")).await?;
            check_fits_window(page, tab).await?;
        }

        for dialog in sample_evenly(1, ["edit", "help"]) {
            page.type_text(if dialog == "edit" { "e" } else { "?" }).await?;
            page.wait_for(dialog, async || {
                Ok(page.evaluate::<bool>(IS_DIALOG_OPEN, Vec::new()).await?.then_some(()))
            })
            .await?;
            check_fits_window(page, dialog).await?;
            // U+E00C is WebDriver's Escape key.
            page.type_text("\u{e00c}").await?;
            page.wait_for("no sheet", async || {
                Ok((!page.evaluate::<bool>(IS_DIALOG_OPEN, Vec::new()).await?).then_some(()))
            })
            .await?;
        }

        page.type_text("v").await?;
        for tab in sample_evenly(1, ["race-lanes", "race-sweep"]) {
            page.click(tab).await?;
            check_fits_window(page, tab).await?;
        }
        page.click("close-race").await?;
        page.wait_for("the stage", async || {
            Ok(page.text("race-view").await?.is_none().then_some(()))
        })
        .await?;

        if phone {
            page.click("tab-details").await?;
            check_fits_window(page, "details").await?;
        }
    }
    Ok(())
}

const IS_DIALOG_OPEN: &str =
    "return document.querySelector('dialog[open], [role=dialog]') !== null";

/// Checks that nothing is wider than the window and that all playback controls are inside it.
pub async fn check_fits_window(page: &Page, description: &str) -> Result<()> {
    let problems: Vec<String> = page.evaluate(FIND_OVERFLOW, Vec::new()).await?;
    ensure!(problems.is_empty(), "{description}: {}", problems.join(", "));
    Ok(())
}

const FIND_OVERFLOW: &str = r#"
const found = [];
const root = document.documentElement;
if (root.scrollWidth > innerWidth || document.body.scrollWidth > innerWidth) {
  const wide = [...document.body.querySelectorAll("*")].find((one) => one.getBoundingClientRect().right > innerWidth + 1);
  found.push(`${root.scrollWidth} px in a window of ${innerWidth}, because of ${wide?.outerHTML.slice(0, 120)}`);
}
const yard = document.getElementById("yard");
if (yard && yard.scrollWidth > yard.clientWidth) {
  found.push(`the stage holds ${yard.scrollWidth} px in ${yard.clientWidth}`);
}
const race = document.getElementById("race-body");
if (race && race.scrollWidth > race.clientWidth) {
  found.push(`the race holds ${race.scrollWidth} px in ${race.clientWidth}`);
}
for (const id of ["step-back", "play", "step", "scrubber", "time"]) {
  const box = document.querySelector(`.transport [data-testid="${id}"]`)?.getBoundingClientRect();
  const inside = box && box.width > 0 && box.left >= 0 && box.top >= 0
    && box.right <= innerWidth && box.bottom <= innerHeight;
  if (!inside) found.push(`${id} of the transport is at ${JSON.stringify(box ?? null)}`);
}
return found;"#;
