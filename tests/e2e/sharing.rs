//! Tests of shared links: a link restores the shared state, and a damaged link is reported.

use anyhow::{Context, Result, ensure};
use serde_json::json;
use switchyard::{builtin, clock::Time, link};

use crate::{
    harness::{Page, visit},
    opening::tasks_finish,
};

#[tokio::test]
async fn a_copied_link_opens_the_same_state_for_somebody_else() -> Result<()> {
    visit("a_copied_link_opens_the_same_state", async |page| {
        page.open_and_pause().await?;
        page.scrub(0.03).await?;
        page.click("worker-w2").await?;
        page.click("crash").await?;
        // U+E00C is WebDriver's Escape key.
page.type_text("\u{e00c}").await?;
        page.choose("queue-policy", "sjf").await?;
        page.scrub(0.09).await?;
        let fingerprint = fingerprint(page).await?;
        let shared = page.snapshot().await?;
        let original_link = page.link().await?;
        ensure!(original_link.inputs().len() == 2, "{:?}", original_link.inputs());

        let link = copied(page).await?;
        ensure!(
            link == page.client.current_url().await?.as_str(),
            "the address is not the copied link"
        );
        let other = page.another().await?;
        other.client.goto(&link).await?;
        let opened = other.wait_for("the same moment", async || {
            Ok(Some(other.snapshot().await?).filter(|snapshot| snapshot.time == shared.time))
        });
        ensure!(opened.await? == shared, "shared {shared:?}, opened {:?}", other.snapshot().await?);
        ensure!(other.text("banner").await?.is_none(), "{:?}", other.text("banner").await?);
        ensure!(self::fingerprint(&other).await? == fingerprint, "the fingerprints differ");
        // Sharing again from the second page produces the same link.
        other.click("share").await?;
        ensure!(other.link().await? == original_link);
        ensure!(other.console_problems().await?.is_empty());
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn truncated_link_is_reported_and_leaves_the_run_unchanged() -> Result<()> {
    visit("half_a_link_says_so", async |page| {
        page.open_and_pause().await?;
        page.scrub(0.04).await?;
        page.link().await?;
        let url = page.client.current_url().await?;
        let fragment = url.fragment().context("the address carries the run")?;
        let half = format!("#{}", &fragment[..fragment.len() / 2]);

        // On a fresh load, the page falls back to the default scenario.
        page.open(&half).await?;
        page.expect_text("banner", &["could not be opened", "cut"]).await?;
        tasks_finish(page).await?;
        page.click("dismiss").await?;

        // In a page that is already open, the damaged link leaves the run unchanged.
        page.play(false).await?;
        page.link().await?;
        let before = page.snapshot().await?;
        page.evaluate::<()>("location.hash = arguments[0]", vec![json!(half)]).await?;
        page.expect_text("banner", &["could not be opened", "untouched", "cut"]).await?;
        ensure!(page.snapshot().await? == before);
        page.link().await?;
        page.play(true).await?;
        tasks_finish(page).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_run_that_ends_by_itself_is_in_the_address() -> Result<()> {
    visit("a_run_that_ends_by_itself_is_in_the_address", async |page| {
        let scenario = builtin::scenario("convoy-fcfs").context("the convoy is built in")?;
        page.open(&format!("#{}", link::encode(&scenario, &[], Time::ZERO, None))).await?;
        page.set_speed("+", "20×").await?;
        page.play(true).await?;
        page.expect_text("narration", &["3 of 3 tasks done"]).await?;
        let at = page.link().await?.at;
        ensure!(at > Time::ZERO, "the address is about the start");
        Ok(())
    })
    .await
}

/// Returns the displayed fingerprint of the run so far, as 16 hexadecimal digits.
/*>>displayed_fingerprint*/ pub async fn fingerprint(page: &Page) -> Result<String> {
    let poll = async || Ok(page.text("fingerprint").await?.filter(|text| text.len() == 16));
    page.wait_for("the fingerprint", poll).await
}

/// Clicks the share button and returns the clipboard's text.
/*>>copy_share_link*/ async fn copied(page: &Page) -> Result<String> {
    let permissions = json!({ "permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"] });
    page.chromium("Browser.grantPermissions", permissions).await?;
    page.click("share").await?;
    page.expect_text("note", &["Link copied"]).await?;
    let read = "const done = arguments[0]; navigator.clipboard.readText().then(done, (error) => done(String(error)))";
    let text = page.client.execute_async(read, Vec::new()).await?;
    Ok(text.as_str().context("the clipboard holds a text")?.to_owned())
}
