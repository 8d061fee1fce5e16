//! Code splitting: what a first view does without, how later parts load, and the message when they cannot.

use anyhow::{Result, ensure};
use fantoccini::Locator;
use serde_json::{Value, json};

use crate::harness::{Page, visit};
use crate::leader::leader;

/// The parts after the first.
const CHINESE: u32 = 1;
const CLICK: u32 = 2;
const NEXT: u32 = 3;
const LATER: u32 = 4;

/// Which of them the program has called.
const CALLED: &str = "
    const done = arguments[arguments.length - 1];
    wasmBindings.default().then((program) => done([1, 2, 3, 4].filter((part) => program[`p${part}`].value === 1)))";

async fn called(page: &Page) -> Result<Vec<u32>> {
    let called: Value = page.client.execute_async(CALLED, Vec::new()).await?;
    Ok(serde_json::from_value(called)?)
}

/// From now on these files cannot be had.
async fn block(page: &Page, files: &str) -> Result<()> {
    page.chromium("Network.enable", json!({})).await?;
    page.chromium("Network.setBlockedURLs", json!({ "urls": [files] })).await.map(drop)
}

/// Opens the page for a newcomer and lets three seconds pass. A first view is the first six: what comes after them, such as
/// the crash of a worker, is in the next part, and a slow test would meet it on the page's own clock.
async fn first_view(page: &Page) -> Result<()> {
    page.virtual_clock(50).await?;
    page.open("").await?;
    page.pass(3_000).await?;
    leader(page, None).await.map(drop)
}

#[tokio::test]
async fn a_first_view_runs_nothing_of_later_parts() -> Result<()> {
    visit("a_first_view_runs_nothing_of_later_parts", async |page| {
        page.as_a_newcomer().await?;
        first_view(page).await?;
        let first = called(page).await?;
        ensure!(first.is_empty(), "parts {first:?} were called");
        page.click("lead-do").await?;
        page.pass(500).await?;
        page.says("lead", &["Who leads next?"]).await?;
        // The autosave comes by a timer of real time, so only a slow test would see what it runs.
        let is_saved = "return localStorage.getItem('switchyard.left')";
        page.until("the autosave", async || page.ask::<Option<String>>(is_saved, vec![]).await).await?;
        let clicked = called(page).await?;
        ensure!(
            clicked.first() == Some(&CLICK) && !clicked.contains(&LATER),
            "parts {clicked:?} were called for the first click"
        );
        page.type_text("?").await?;
        page.until("the help", async || Ok(page.client.find(Locator::Css("dialog[open]")).await.ok())).await?;
        let then = called(page).await?;
        ensure!(then == [CLICK, NEXT, LATER], "parts {then:?} were called");
        Ok(())
    })
    .await
}

/// Takes the type from whatever is fetched.
const UNTYPED: &str = "
    const typed = fetch;
    fetch = async (...asked) => new Response(await (await typed(...asked)).arrayBuffer());";

#[tokio::test]
#[ignore = "with --all"]
async fn the_page_runs_on_a_host_that_does_not_know_the_type_of_wasm() -> Result<()> {
    visit("the_page_runs_on_a_host_that_does_not_know_the_type_of_wasm", async |page| {
        page.as_a_newcomer().await?;
        page.chromium("Page.addScriptToEvaluateOnNewDocument", json!({ "source": UNTYPED })).await?;
        page.open("").await?;
        leader(page, None).await?;
        page.click("lead-do").await?;
        page.says("lead", &["Who leads next?"]).await?;
        let complaints = page.complaints().await?;
        let are_of_the_type = complaints.iter().all(|said| said.contains("application/wasm"));
        ensure!(!complaints.is_empty() && are_of_the_type, "{complaints:?}");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_first_view_in_chinese_runs_the_chinese_part_alone() -> Result<()> {
    visit("a_first_view_in_chinese_runs_the_chinese_part_alone", async |page| {
        page.as_a_newcomer().await?;
        page.open("").await?;
        page.client.execute("localStorage.setItem('switchyard.lang', 'zh-CN')", Vec::new()).await?;
        first_view(page).await?;
        let first = called(page).await?;
        ensure!(first == [CHINESE], "parts {first:?} were called");
        Ok(())
    })
    .await
}

/// Sets `refused` when something could not be fetched.
const NOTE_FAILURES: &str = "
    const plain = fetch;
    fetch = (...asked) => plain(...asked).catch((error) => { window.refused = true; throw error; });";

#[tokio::test]
async fn a_part_that_is_needed_before_it_was_fetched_comes_at_once() -> Result<()> {
    visit("a_part_that_is_needed_before_it_was_fetched_comes_at_once", async |page| {
        page.as_a_newcomer().await?;
        block(page, "*switchyard-later-*").await?;
        page.before_pages(NOTE_FAILURES).await?;
        page.open("").await?;
        page.until("the first attempt to fail", async || {
            page.ask::<Option<bool>>("return window.refused", vec![]).await
        })
        .await?;
        block(page, "*no-such-file*").await?;
        page.type_text("?").await?;
        page.until("the help", async || Ok(page.client.find(Locator::Css("dialog[open]")).await.ok())).await?;
        page.complaints().await.map(drop)
    })
    .await
}

#[tokio::test]
async fn a_page_that_is_cut_off_from_a_part_says_so() -> Result<()> {
    visit("a_page_that_is_cut_off_from_a_part_says_so", async |page| {
        page.as_a_newcomer().await?;
        block(page, "*switchyard-later-*").await?;
        page.open("").await?;
        page.type_text("?").await?;
        let alert = page
            .until("the alert", async || Ok(page.client.find(Locator::Css("body > .failed[role=alert]")).await.ok()))
            .await?;
        let said = alert.text().await?;
        ensure!(said.contains("network is down") && said.contains("switchyard-later-"), "{said}");
        page.complaints().await.map(drop)
    })
    .await
}
