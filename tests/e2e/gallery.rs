//! Tests of the gallery, which the header's "Play" opens: its links, its chips and its filter.

use anyhow::{Result, ensure};
use fantoccini::Locator;
use switchyard_api::builtin;
use switchyard_laboratory::{self as lab};

use crate::accessibility::{axe_source, check_accessibility};
use crate::harness::{Page, with_page};

/// The number of scenarios that only the search finds.
const UNLISTED: usize = 3;

#[tokio::test]
async fn play_in_the_header_leads_to_a_story() -> Result<()> {
    with_page("gallery_story", async |page| {
        page.load("lab/").await?;
        page.expect_text("purpose", &["Laboratory", "whether a design can go wrong"]).await?;
        click(page, ".places [aria-current=true]").await?;
        click(page, "#overload .stories a").await?;
        page.find("story-say").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn the_gallery_leads_to_a_scenario_and_that_to_its_lesson() -> Result<()> {
    with_page("gallery", async |page| {
        page.load("scenarios/en/#textbook").await?;
        let count = "return new Set([...document.querySelectorAll('.cards h5 a')].map((it) => it.href)).size";
        let cards: usize = page.evaluate(count, Vec::new()).await?;
        let expected = builtin::SCENARIOS.len() - UNLISTED + lab::builtins().count();
        ensure!(cards == expected, "{cards} of {expected} have a card");
        page.wait_for_js("a thumbnail", "one('#textbook img').naturalWidth > 0").await?;

        page.dispatch_click(".cards [href$='#convoy-fcfs']").await?;
        let lesson = "one('.lead switchyard-related a')?.href.includes('learn/en/shortest.html')";
        page.wait_for_js("the link to the lesson", lesson).await
    })
    .await
}

#[tokio::test]
async fn a_chip_unfolds_its_topic_and_folds_it_again() -> Result<()> {
    with_page("gallery_chips", async |page| {
        // This topic's cards are now among those of Raft.
        page.load("scenarios/en/#start-here").await?;
        expect_visible(page, ".topic", "id", "consensus").await?;

        click(page, ".chips [href='#queueing']").await?;
        expect_visible(page, ".topic", "id", "queueing").await?;
        click(page, ".chips [aria-expanded=true][href='#queues-and-cpus']").await?;
        expect_visible(page, ".topic", "id", "").await
    })
    .await
}

#[tokio::test]
async fn the_filter_keeps_what_has_every_word() -> Result<()> {
    with_page("gallery_filter", async |page| {
        page.load("scenarios/en/").await?;
        let field = page.client.find(Locator::Id("filter")).await?;
        field.send_keys("ketama").await?;
        expect_visible(page, ".stories a", "hash", "#story=sessions-ketama").await?;
        field.send_keys(" ring").await?;
        expect_visible(page, ".cards h5 a", "hash", "#sessions-ketama").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn axe_finds_nothing_in_the_gallery() -> Result<()> {
    let Some(axe) = axe_source()? else { return Ok(()) };
    with_page("gallery_axe", async |page| {
        for (width, path) in [(1440, "scenarios/en/#textbook"), (320, "scenarios/zh/#all-orders")] {
            page.set_viewport(width, 800).await?;
            page.load(path).await?;
            check_accessibility(page, &axe, path).await?;
        }
        Ok(())
    })
    .await
}

/// Clicks the first element that matches `selector`, as soon as there is one.
async fn click(page: &Page, selector: &str) -> Result<()> {
    let element = async || Ok(page.client.find(Locator::Css(selector)).await.ok());
    Ok(page.wait_for(selector, element).await?.click().await?)
}

/// Waits until the `property` of the visible elements that match `selector` lists as `expected`.
async fn expect_visible(page: &Page, selector: &str, property: &str, expected: &str) -> Result<()> {
    let condition = format!(
        "[...document.querySelectorAll('{selector}')].filter((it) => it.checkVisibility())
            .map((it) => it.{property}).join() === '{expected}'"
    );
    page.wait_for_js(&format!("{selector} to be {expected:?}"), &condition).await
}
