//! Tests of video clips, which are created in the export dialog and then played and decoded by the
//! browser.

use anyhow::{Result, ensure};
use serde::Deserialize;
use serde_json::json;
use switchyard::clock::Time;

use crate::accessibility::{axe_source, check_accessibility};
use crate::harness::{Page, with_page};

/// Script that intercepts a download and stores the file in `window.kept`.
pub const CAPTURE_DOWNLOAD: &str = "
    const make = URL.createObjectURL.bind(URL);
    let last;
    URL.createObjectURL = (blob) => make(last = blob);
    HTMLAnchorElement.prototype.click = function () { window.kept = new File([last], this.download, { type: last.type }); };";

/// Properties of a clip as decoded by the browser.
#[derive(Debug, Deserialize)]
struct DecodedClip {
    name: String,
    bytes: u32,
    width: u32,
    seconds: f64,
    /// Number of pixels that differ clearly between the first frame and the last.
    changed: u32,
}

async fn open_clip_export(page: &Page, seconds: u32) -> Result<()> {
    // The page's Content Security Policy forbids video, since the page itself plays none. This test
    // does, so it bypasses the policy.
    page.devtools_command("Page.setBypassCSP", json!({ "enabled": true })).await?;
    page.open_at("leader-crash", Time(12_000_000)).await?;
    page.devtools_command("Page.setBypassCSP", json!({ "enabled": false })).await?;
    page.evaluate::<()>(CAPTURE_DOWNLOAD, vec![]).await?;
    // The keyboard shortcut for the export dialog.
    page.type_text("w").await?;
    page.select_option("clip-length", &seconds.to_string()).await
}

async fn save_and_play(page: &Page, extension: &str, seconds: u32) -> Result<()> {
    page.click(&format!("save-{extension}")).await?;
    let is_saved = "return window.kept?.name.endsWith(arguments[0]) || null";
    page.wait_for("the clip", async || {
        page.evaluate::<Option<bool>>(is_saved, vec![json!(extension)]).await
    })
    .await?;
    let played: DecodedClip = page
        .evaluate(&format!("{}\nreturn play(window.kept)", include_str!("clip/play.js")), vec![])
        .await?;
    ensure!(
        played.name.ends_with(&format!("-0-02.000.{extension}")) && played.width == 640,
        "{played:?}"
    );
    ensure!(
        (played.seconds - f64::from(seconds)).abs() < 0.01 && played.changed > 500,
        "{played:?}"
    );
    ensure!(played.bytes < 200_000 * seconds, "{played:?}");
    Ok(())
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_clip_is_cancelled_or_saved_and_plays() -> Result<()> {
    with_page("clip", async |page| {
        open_clip_export(page, 30).await?;
        page.click("save-gif").await?;
        page.find("clip-progress").await?;
        page.click("save-gif").await?;
        page.wait_for("no progress", async || {
            Ok(page.text("clip-progress").await?.is_none().then_some(()))
        })
        .await?;
        ensure!(
            page.evaluate::<bool>("return !window.kept", vec![]).await?,
            "a cancelled clip was saved"
        );
        page.select_option("clip-length", "2").await?;
        save_and_play(page, "webm", 2).await?;
        save_and_play(page, "gif", 2).await?;
        page.fill("clip-to", "1").await?;
        page.click("save-webm").await?;
        page.expect_text("clip-problem", &["the end must be after the start"]).await?;
        // axe-core is the accessibility checker.
        let Some(axe) = axe_source()? else { return Ok(()) };
        check_accessibility(page, &axe, "the export sheet").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn ten_seconds_at_640_pixels_weigh_under_2_mb_and_play() -> Result<()> {
    with_page("clip_of_ten_seconds", async |page| {
        open_clip_export(page, 10).await?;
        save_and_play(page, "webm", 10).await?;
        save_and_play(page, "gif", 10).await
    })
    .await
}
