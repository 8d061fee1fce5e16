//! Pseudo-localisation test. With every UI string 40 % longer, at every window size, no text is cut
//! off without a way to read it, nothing is outside the window, and no buttons overlap.

use anyhow::{Result, ensure};
use fantoccini::key::Key;

use crate::harness::{Page, sample_evenly, with_page};
use crate::screenshots::busy_cluster_link;

const SIZES: [(u32, u32); 4] = [(1440, 900), (768, 1024), (390, 844), (320, 640)];
/// The names of the panel tabs to check.
const PANELS: [&str; 6] = ["queues", "gantt", "metrics", "events", "lanes", "log"];
/// The keyboard shortcuts of the dialogs to check.
const DIALOG_KEYS: [&str; 5] = ["e", "?", "p", "b", "w"];

#[tokio::test]
#[ignore = "with --all"]
async fn words_that_are_two_fifths_longer_fit_everywhere() -> Result<()> {
    with_page("stretched", async |page| {
        page.open_default().await?;
        page.client
            .execute("localStorage.setItem('switchyard.lang', 'x-pseudo')", Vec::new())
            .await?;
        let mut all_problems = Vec::new();
        for (width, height) in sample_evenly(1, SIZES.into_iter().rev()) {
            page.set_viewport(width, height).await?;
            page.open(&format!("#{}", busy_cluster_link()?)).await?;
            collect_layout_problems(page, width, &mut all_problems).await?;
        }
        ensure!(
            all_problems.is_empty(),
            "{} places:\n{}",
            all_problems.len(),
            all_problems.join("\n")
        );
        Ok(())
    })
    .await
}

async fn collect_layout_problems(
    page: &Page,
    width: u32,
    all_problems: &mut Vec<String>,
) -> Result<()> {
    let mut check = async |part: &str| -> Result<()> {
        let problems: Vec<String> = page.evaluate(FIND_CLIPPED_TEXT, Vec::new()).await?;
        all_problems
            .extend(problems.iter().map(|problem| format!("{width} px, {part}: {problem}")));
        Ok(())
    };

    // The phone layout has tabs of its own for the cluster view and the details.
    if width < 700 {
        page.click("tab-stage").await?;
        check("the stage").await?;
        page.click("tab-details").await?;
        check("details").await?;
    }

    for panel in PANELS {
        page.click(&format!("tab-{panel}")).await?;
        check(panel).await?;
    }

    for key in DIALOG_KEYS {
        page.type_text(key).await?;
        page.wait_for("a sheet", async || {
            Ok(page.evaluate::<bool>(IS_DIALOG_OPEN, Vec::new()).await?.then_some(()))
        })
        .await?;
        check(&format!("the sheet of {key}")).await?;
        page.press(&[Key::Escape]).await?;
        page.wait_for("no sheet", async || {
            Ok((!page.evaluate::<bool>(IS_DIALOG_OPEN, Vec::new()).await?).then_some(()))
        })
        .await?;
    }

    page.type_text("v").await?;
    for tab in ["race-lanes", "race-sweep"] {
        page.click(tab).await?;
        check(tab).await?;
    }
    page.click("close-race").await
}

const IS_DIALOG_OPEN: &str =
    "return document.querySelector('dialog[open], [role=dialog]') !== null";

/// Script that lists the pseudo-localised strings, recognised by their accents, that are not fully
/// visible.
const FIND_CLIPPED_TEXT: &str = include_str!("stretched.js");
