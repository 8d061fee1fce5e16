//! Tests of opening the site: the page before and after the wasm module loads, and its security
//! policy.

use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use serde_json::json;

use crate::harness::with_page;

#[tokio::test]
async fn the_policy_lets_no_inline_script_run() -> Result<()> {
    with_page("the_policy_lets_no_inline_script_run", async |page| {
        page.open_default().await?;
        let policy: String = page.evaluate(READ_SECURITY_POLICY, Vec::new()).await?;
        let scripts = policy.split(';').map(str::trim).find(|part| part.starts_with("script-src"));
        let scripts: Vec<_> =
            scripts.context("the policy says which scripts may run")?.split_whitespace().collect();
        ensure!(scripts == ["script-src", "'self'", "'wasm-unsafe-eval'"], "{scripts:?}");
        ensure!(policy.starts_with("default-src 'none'"), "{policy}");

        let ran = page.evaluate::<bool>(INJECT_SCRIPT, Vec::new()).await?;
        ensure!(!ran, "a script written into the page ran");
        let console_errors = page.console_problems().await?;
        ensure!(
            console_errors.len() == 1 && console_errors[0].contains("Content Security Policy"),
            "{console_errors:?}"
        );
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn no_page_has_or_allows_an_inline_style_and_the_headers_are_sent() -> Result<()> {
    with_page("no_page_has_or_allows_an_inline_style", async |page| {
        for path in ["", "lab/", "embed/?scenario=leader-crash", "play/"] {
            page.client.goto(&format!("{}{path}", page.address)).await?;
            let policy: String = page.evaluate(READ_SECURITY_POLICY, Vec::new()).await?;
            ensure!(
                policy.starts_with("default-src 'none'") && !policy.contains("'unsafe-"),
                "{path}: {policy}"
            );
            ensure!(
                ["base-uri 'none'", "form-action 'none'"].iter().all(|part| policy.contains(part)),
                "{policy}"
            );

            ensure!(
                !page.evaluate::<bool>(INJECT_STYLE, Vec::new()).await?,
                "{path}: a style written into the page holds"
            );
            let console_errors = page.console_problems().await?;
            let refused = console_errors
                .iter()
                .filter(|message| message.contains("Content Security Policy"))
                .count();
            ensure!((refused, console_errors.len()) == (2, 2), "{path}: {console_errors:?}");
        }

        let (headers, source): (String, String) =
            page.evaluate(FETCH_HEADERS_AND_SOURCE, Vec::new()).await?;
        for header in [
            "x-content-type-options: nosniff",
            "referrer-policy: strict-origin",
            "permissions-policy: camera=()",
        ] {
            ensure!(headers.contains(header), "{header} is not among {headers}");
        }

        let inline = source
            .split("<script")
            .skip(1)
            .filter(|rest| !rest.split('>').next().is_some_and(|tag| tag.contains(" src=")));
        ensure!(
            inline.count() == 0 && !source.contains("<style") && !source.contains(" style="),
            "{source}"
        );
        Ok(())
    })
    .await
}

/// Script that tries to hide a paragraph with a `<style>` element and a `style` attribute, and
/// returns whether either worked.
const INJECT_STYLE: &str = "
    const [sheet, victim] = [document.createElement('style'), document.createElement('p')];
    sheet.textContent = 'p { display: none }';
    victim.setAttribute('style', 'display: none');
    document.body.append(sheet, victim);
    return getComputedStyle(victim).display === 'none'";

/// Script that returns the page's response headers and source.
const FETCH_HEADERS_AND_SOURCE: &str = "
    const request = new XMLHttpRequest();
    request.open('GET', location.pathname, false);
    request.send();
    return [request.getAllResponseHeaders(), request.responseText]";

const READ_SECURITY_POLICY: &str =
    "return document.querySelector('meta[http-equiv=Content-Security-Policy]').content";

const INJECT_SCRIPT: &str = "
    const script = document.createElement('script');
    script.textContent = 'window.injected = true';
    script.nonce = document.querySelector('script').nonce;
    document.body.append(script);
    return window.injected === true";

#[tokio::test]
#[ignore = "with --all"]
async fn page_layout_is_painted_without_the_wasm_module() -> Result<()> {
    with_page("the_frame_is_painted_without_the_program", async |page| {
        page.simulate_first_visit().await?;
        page.devtools_command("Network.enable", json!({})).await?;
        page.devtools_command("Network.setBlockedURLs", json!({ "urls": ["*.wasm*"] })).await?;
        page.client.goto(&format!("{}play/", page.address)).await?;
        let error_text = page
            .wait_for("a sentence", async || {
                page.evaluate::<Option<String>>(READ_ERROR, Vec::new()).await
            })
            .await?;
        ensure!(error_text.contains("Switchyard could not start"), "the page says {error_text:?}");
        let layout = page
            .wait_for("paint", async || {
                page.evaluate::<Option<PageLayout>>(MEASURE_LAYOUT, Vec::new()).await
            })
            .await?;
        ensure!(layout.top.width > 1_000.0 && layout.top.y == 0.0, "{layout:?}");
        ensure!(layout.stage.height > 300.0 && layout.lead.height >= 60.0, "{layout:?}");
        let bottom = layout.transport.y + layout.transport.height;
        ensure!(layout.transport.height > 40.0 && (bottom - 900.0).abs() < 1.0, "{layout:?}");
        // The only console errors allowed are about the missing wasm module.
        let console_errors = page.console_problems().await?;
        let expected = |message: &&String| {
            message.contains(".wasm") || message.contains("TypeError: Failed to fetch")
        };
        ensure!(
            console_errors.iter().filter(|message| !expected(message)).count() == 0,
            "{console_errors:?}"
        );

        page.devtools_command("Network.setBlockedURLs", json!({ "urls": [] })).await?;
        page.open("").await?;
        let later: PageLayout = page.evaluate(MEASURE_LAYOUT, Vec::new()).await?;
        ensure!(layout == later, "the program moves the frame: {layout:?} becomes {later:?}");
        Ok(())
    })
    .await
}

const READ_ERROR: &str = "
    const box = document.getElementById('failed');
    return box && box.checkVisibility() ? box.textContent : null";

const MEASURE_LAYOUT: &str = "
    if (!performance.getEntriesByName('first-contentful-paint').length) return null;
    const place = (what) => {
      const { x, y, width, height } = document.querySelector(what).getBoundingClientRect();
      return { x, y, width, height };
    };
    return { top: place('.top'), stage: place('.stage'), lead: place('.lead'), transport: place('.transport') }";

/// Bounding boxes of the top bar, the cluster view (`stage`), the headline (`lead`) and the
/// playback controls (`transport`).
#[derive(Debug, PartialEq, Deserialize)]
struct PageLayout {
    top: Rect,
    stage: Rect,
    lead: Rect,
    transport: Rect,
}

#[derive(Debug, PartialEq, Deserialize)]
struct Rect {
    x: f64,
    y: f64,
    width: f64,
    height: f64,
}
