//! Tests of shared links: a link restores the shared state.

use anyhow::{Context, Result, ensure};
use serde_json::json;
use switchyard_api::link;

use crate::harness::{Page, with_page};

#[tokio::test]
async fn a_copied_link_opens_the_same_state_for_somebody_else() -> Result<()> {
    with_page("a_copied_link_opens_the_same_state", async |page| {
        page.open_and_pause().await?;
        page.click_timeline(0.03).await?;
        page.click("worker-w2").await?;
        page.click("crash").await?;
        // U+E00C is WebDriver's Escape key.
        page.type_text("\u{e00c}").await?;
        page.select_option("queue-policy", "sjf").await?;
        page.click_timeline(0.09).await?;
        let fingerprint = displayed_fingerprint(page).await?;
        let shared = page.snapshot().await?;
        let original_link = page.current_link().await?;
        ensure!(original_link.inputs().len() == 2, "{:?}", original_link.inputs());

        // The copied link replays the inputs, and then pauses where it was shared.
        let link = copy_share_link(page).await?;
        let fragment = link.split_once('#').context("the link has a fragment")?.1;
        ensure!(link::RunLink::decode(fragment)?.view.contains_key("replay"), "{link}");
        let other = page.open_another_browser().await?;
        other.client.goto(&link).await?;
        let opened = other.wait_for("the same moment", async || {
            Ok(Some(other.snapshot().await?).filter(|snapshot| snapshot.time == shared.time))
        });
        ensure!(opened.await? == shared, "shared {shared:?}, opened {:?}", other.snapshot().await?);
        ensure!(other.text("banner").await?.is_none(), "{:?}", other.text("banner").await?);
        ensure!(displayed_fingerprint(&other).await? == fingerprint, "the fingerprints differ");
        // Sharing again from the second page produces the same link.
        other.click("copy-link").await?;
        ensure!(other.current_link().await? == original_link);
        ensure!(other.console_problems().await?.is_empty());
        Ok(())
    })
    .await
}

/// Returns the displayed fingerprint (a hash of the run's events so far), as 16 hexadecimal digits.
pub async fn displayed_fingerprint(page: &Page) -> Result<String> {
    let poll = async || Ok(page.text("fingerprint").await?.filter(|text| text.len() == 16));
    page.wait_for("the fingerprint", poll).await
}

/// Clicks the share button and returns the clipboard's text.
pub async fn copy_share_link(page: &Page) -> Result<String> {
    let permissions = json!({ "permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"] });
    page.devtools_command("Browser.grantPermissions", permissions).await?;
    // A mode that hides the run has only its link, which the button copies at once.
    let has_choices = page.attribute("[data-testid=share]", "aria-haspopup").await?.is_some();
    page.click(if has_choices { "copy-link" } else { "share" }).await?;
    page.expect_text("note", &["Link copied"]).await?;
    let read = "const done = arguments[0]; navigator.clipboard.readText().then(done, (error) => done(String(error)))";
    let text = page.client.execute_async(read, Vec::new()).await?;
    Ok(text.as_str().context("the clipboard holds a text")?.to_owned())
}
