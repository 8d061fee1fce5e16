//! Tests of the embed dialog, which produces an HTML snippet for a figure (an embedded simulation
//! player): the snippet runs in another page, degrades gracefully, and works offline.

use anyhow::{Context, Result, ensure};
use fantoccini::{Locator, key::Key};
use serde_json::{Value, json};
use std::{fs, time::Duration};
use switchyard_api::{clock::Time, link, scenario::Input, session::Session};
use switchyard_support::Edited as _;
use tokio::time::sleep;

use crate::{
    embed::{ThirdPartySite, call_figure},
    export::{RECORD_DOWNLOADS, download},
    harness::{Page, scratch_dir, with_page, with_page_under},
};

/// Returns a link to a run with a manual crash, and the run's fingerprints (hashes of its events)
/// at the linked time and at `LATER`.
fn link_and_fingerprints() -> Result<(String, [String; 2])> {
    let scenario =
        switchyard::builtin::scenario("leader-crash").context("the scenario is built in")?;
    let mut session = Session::new(scenario)?;
    session.seek(Time(2_000_000));
    session
        .apply_input(Input::Crash("w1".to_owned()))
        .map_err(|refused| anyhow::anyhow!(refused.0))?;
    session.seek(Time(4_000_000));
    let start_fingerprint = session.fingerprint();
    let run = link::encode(
        session.scenario(),
        session.inputs(),
        session.now(),
        Some(start_fingerprint.value()),
    );
    session.seek(LATER);
    Ok((run, [start_fingerprint.to_string(), session.fingerprint().to_string()]))
}

const LATER: Time = Time(7_000_000);

/// Opens the embed dialog and waits for its preview.
pub async fn open_embed_dialog(page: &Page) -> Result<()> {
    page.type_text("q").await?;
    page.find("embed-sheet").await?;
    wait_for_preview(page).await
}

pub async fn wait_for_preview(page: &Page) -> Result<()> {
    page.wait_for_js("the picture", "one('[data-testid=embed-preview][aria-busy=false] > *')").await
}

pub async fn snippet(page: &Page) -> Result<String> {
    page.evaluate("return document.querySelector('[data-testid=embed-snippet]').value", vec![])
        .await
}

#[tokio::test]
async fn a_snippet_out_of_the_dialog_runs_in_a_page_of_another_origin() -> Result<()> {
    with_page("a_snippet_out_of_the_dialog_runs", async |page| {
        let (run, [start_fingerprint, later_fingerprint]) = link_and_fingerprints()?;
        page.open(&format!("#{run}")).await?;
        page.set_speed("-", "1/500×").await?;
        open_embed_dialog(page).await?;
        page.expect_text("embed-local", &["your own computer"]).await?;
        page.select_option("embed-panel", "lanes").await?;
        page.select_option("embed-theme", "dark").await?;
        // A picture with a panel is large, and would be a file beside the host page.
        page.select_option("embed-picture", "inline").await?;
        wait_for_preview(page).await?;
        // The dialog offers a live preview with the same options, served from this site.
        page.click("embed-run").await?;
        let frame = page.client.find(Locator::Css("[data-testid=embed-preview] iframe")).await?;
        frame.enter_frame().await?;
        page.wait_for("the preview", async || page.text("outside").await).await?;
        ensure!(page.evaluate::<bool>("return document.documentElement.dataset.theme === 'dark'", vec![]).await?);
        page.client.clone().enter_parent_frame().await?;
        // The sizes that the dialog displays are correct.
        let text = snippet(page).await?;
        page.expect_text("embed-length", &[&text.chars().count().to_string()]).await?;
        let script = fs::metadata(xtask::site::dist_dir(&crate::harness::workspace_root()?).join("embed.js"))?.len() as f64;
        let before = page.expect_text("embed-before", &["kB"]).await?;
        let displayed_kb: f64 = before.trim_end_matches(" kB").parse()?;
        ensure!(displayed_kb > 1.0 && displayed_kb * 1e3 < script, "{before} of {script}");

        let permissions = json!({ "permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"] });
        page.devtools_command("Browser.grantPermissions", permissions).await?;
        page.click("embed-copy").await?;
        page.expect_text("embed-copied", &["Copied"]).await?;
        let read = "const done = arguments[0]; navigator.clipboard.readText().then(done, (error) => done(String(error)))";
        let copied = page.client.execute_async(read, Vec::new()).await?;
        ensure!(copied == json!(text), "{copied}");
        ensure!(text.contains("data-speed=\"1/500\""), "the chosen speed is missing: {text}");

        let host = ThirdPartySite::serve("snippet", "", &text)?;
        page.client.goto(&host.server.address()).await?;
        page.wait_for("the element", async || {
            Ok(page.evaluate::<bool>("return !!customElements.get('switchyard-figure')", vec![]).await?.then_some(()))
        })
        .await?;
        let loaded = "return performance.getEntriesByType('resource').map((entry) => entry.name).filter((name) => !name.startsWith('data:'))";
        let before: Vec<String> = page.evaluate(loaded, vec![]).await?;
        ensure!(before == [format!("{}embed.js", page.address)], "{before:?}");
        ensure!(!page.evaluate::<bool>("return document.querySelector('details').checkVisibility()", vec![]).await?);
        // A click on the picture plays the figure, and does not follow its link.
        page.client.find(Locator::Css("[data-switchyard] img")).await?.click().await?;
        let state = call_figure(page, "state()").await?["value"].take();
        ensure!(state["playing"] == json!(true), "{state}");
        let state = call_figure(page, "reset()").await?["value"].take();
        ensure!(state["fingerprint"] == json!(start_fingerprint), "{state}");
        let state = call_figure(page, "seek('7s')").await?["value"].take();
        ensure!(state["fingerprint"] == json!(later_fingerprint), "{state}");
        ensure!(!page.evaluate::<bool>("return document.querySelector('[data-switchyard] img').checkVisibility()", vec![]).await?);
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_snippet_degrades_to_a_frame_and_to_a_picture() -> Result<()> {
    with_page("a_snippet_degrades", async |page| {
        let (run_link, _) = link_and_fingerprints()?;
page.open(&format!("#{run_link}")).await?;
        open_embed_dialog(page).await?;
        // Inline the picture, so that the host page needs no other file.
        page.select_option("embed-picture", "inline").await?;
        let text = snippet(page).await?;
        let has_picture = "const image = document.querySelector('[data-switchyard] img');
            return image.checkVisibility() && image.naturalWidth === 960 && image.alt.length > 3";
        let embedded =
            "return performance.getEntriesByType('resource').filter((entry) => entry.name.includes('/embed/')).length";
        let policy_tag = |policy: &str| format!("<meta http-equiv=\"Content-Security-Policy\" content=\"{policy}\">");

        // If the embed script is blocked, the picture is shown, with a control below it that opens
        // the iframe.
        let host = ThirdPartySite::serve("degrades", &policy_tag("script-src 'none'"), &text)?;
        page.client.goto(&host.server.address()).await?;
        ensure!(page.evaluate::<bool>(has_picture, vec![]).await?, "no picture");
        let href: String = page.evaluate("return document.querySelector('[data-switchyard] a').href", vec![]).await?;
        ensure!(href.starts_with(&format!("{}play/#v3.", page.address)), "{href}");
        sleep(Duration::from_millis(500)).await;
        ensure!(page.evaluate::<u32>(embedded, vec![]).await? == 0, "a closed frame was fetched");
        page.client.find(Locator::Css("summary")).await?.click().await?;
        page.client.find(Locator::Css("[data-switchyard] iframe")).await?.enter_frame().await?;
        page.wait_for("the figure", async || Ok(page.text("time").await?.filter(|time| time == "0:04.000"))).await?;
        page.client.clone().enter_parent_frame().await?;

        // If iframes are blocked too, the picture stays.
        let host = ThirdPartySite::serve("degrades-more", &policy_tag("script-src 'none'; frame-src 'none'"), &text)?;
        page.client.goto(&host.server.address()).await?;
        page.client.find(Locator::Css("summary")).await?.click().await?;
        ensure!(page.evaluate::<bool>(has_picture, vec![]).await?, "no picture");

        // If JavaScript is disabled, the iframe explains that it needs it.
        page.devtools_command("Emulation.setScriptExecutionDisabled", json!({ "value": true })).await?;
        let host = ThirdPartySite::serve("degrades-most", "", &text)?;
        page.client.goto(&host.server.address()).await?;
        ensure!(page.evaluate::<bool>(has_picture, vec![]).await?, "no picture");
        page.client.find(Locator::Css("summary")).await?.click().await?;
        page.client.find(Locator::Css("[data-switchyard] iframe")).await?.enter_frame().await?;
        page.wait_for("the words", async || {
            let has_notice = "return document.querySelector('noscript')?.innerText.includes('JavaScript') ?? false";
            Ok(page.evaluate::<bool>(has_notice, vec![]).await?.then_some(()))
        })
        .await?;
        page.client.clone().enter_parent_frame().await?;
        page.devtools_command("Emulation.setScriptExecutionDisabled", json!({ "value": false })).await?;
        // The browser's console errors about the blocked content are expected.
        page.console_problems().await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_figure_in_one_file_plays_without_a_network() -> Result<()> {
    with_page("a_figure_in_one_file", async |page| {
        let (run, [start_fingerprint, later_fingerprint]) = link_and_fingerprints()?;
        page.open(&format!("#{run}")).await?;
        open_embed_dialog(page).await?;
        page.select_option("embed-panel", "gantt").await?;
        wait_for_preview(page).await?;
        let _: bool = page.evaluate(RECORD_DOWNLOADS, vec![]).await?;
        let (name, media, _, text) = download(page, "save-html").await?;
        ensure!(name == "switchyard-figure-0-04.000.html" && media.starts_with("text/html"), "{name} {media}");
        ensure!(!text.contains("data-interpreter>"), "a figure without a script carries the interpreter");
        let label = page.text("save-html").await?.unwrap_or_default();
        ensure!(label.contains("MB"), "{label}");

        let folder = scratch_dir()?.join("one-file");
        fs::create_dir_all(&folder)?;
        fs::write(folder.join("figure.html"), &text)?;
        // Add a host page that queries the figure's state. The figure answers any host.
        let host_html = "<!doctype html><title>beside</title><link rel=icon href=data:,><iframe src=figure.html width=900 height=800></iframe><script>
            window.heard = []; addEventListener('message', (event) => heard.push(event.data));
            window.order = (what, text) => document.querySelector('iframe').contentWindow.postMessage({ switchyard: 1, id: 1, do: what, with: text }, '*');
            </script>";
        fs::write(folder.join("beside.html"), host_html)?;
        let other = page.open_another_browser().await?;
        let offline = json!({ "offline": true, "latency": 0, "downloadThroughput": 0, "uploadThroughput": 0 });
        other.devtools_command("Network.enable", json!({})).await?;
        other.devtools_command("Network.emulateNetworkConditions", offline).await?;
        let file = |name: &str| format!("file://{}", folder.join(name).display());

        // Opened directly, the file plays and links back to the site that produced it.
        other.client.goto(&file("figure.html")).await?;
        other.wait_for("the program", async || Ok(other.text("time").await?.filter(|time| time == "0:04.000"))).await?;
        let href: String = other.evaluate("return document.querySelector('[data-testid=outside]').href", vec![]).await?;
        ensure!(href.starts_with(&format!("{}play/", page.address)), "{href}");
        ensure!(other.evaluate::<bool>("return !!document.querySelector('.gantt, .empty') && !!document.querySelector('.stage')", vec![]).await?);
        other.type_text("k").await?;
        other.wait_for("time to pass", async || Ok(other.text("time").await?.filter(|time| time.as_str() > "0:04.500"))).await?;
        let connected = "return performance.getEntriesByType('resource').map((entry) => entry.name).filter((name) => !name.startsWith('data:'))";
        ensure!(other.evaluate::<Vec<String>>(connected, vec![]).await?.is_empty());

        other.client.goto(&file("beside.html")).await?;
        other.wait_for("the figure", async || Ok(other.evaluate::<bool>("return heard.some((data) => data.event === 'ready')", vec![]).await?.then_some(()))).await?;
        for (command, argument, fingerprint) in [("state", "", &start_fingerprint), ("seek", "7s", &later_fingerprint)] {
            other.evaluate::<()>("heard.length = 0; order(arguments[0], arguments[1])", vec![json!(command), json!(argument)]).await?;
            let state = other
                .wait_for("the answer", async || other.evaluate::<Option<String>>("return heard.find((data) => data.id === 1)?.state", vec![]).await)
                .await?;
            let state: Value = serde_json::from_str(&state)?;
            ensure!(state["fingerprint"] == json!(fingerprint), "{command}: {}", state["fingerprint"]);
        }
        ensure!(other.console_problems().await?.is_empty(), "{:?}", other.console_problems().await?);

        // The file falls back to a picture and its description when JavaScript is disabled.
        other.client.goto("about:blank").await?;
        other.devtools_command("Emulation.setScriptExecutionDisabled", json!({ "value": true })).await?;
        other.client.goto(&file("figure.html")).await?;
        let (width, visible_text): (f64, String) = other
            .evaluate("const main = document.querySelector('main'); return [main.querySelector('img').naturalWidth, main.innerText]", vec![])
            .await?;
        ensure!(width == 960.0 && visible_text.contains("n1"), "{width} {visible_text}");
        Ok(fs::remove_dir_all(folder)?)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_dialog_is_used_by_keys_alone() -> Result<()> {
    with_page("the_dialog_is_used_by_keys_alone", async |page| {
        page.open("#").await?;
        page.type_text("q").await?;
        page.find("embed-sheet").await?;

        let mut stops = Vec::new();
        for _ in 0..30 {
            page.press(&[Key::Tab]).await?;
            let Some(stop) = page.focus().await? else { continue };
            // Each tab stop must have a visible focus ring and a name.
            ensure!(stop.seen && !stop.name.is_empty(), "{stop:?}");
            if stops.contains(&stop.id) {
                break;
            }
            if stop.id == "embed-stage" {
                page.type_text(" ").await?;
                page.wait_for("views in the snippet", async || {
                    Ok(snippet(page).await?.contains("data-views=").then_some(()))
                })
                .await?;
                // The tab key skips the button while the new still picture is being drawn.
                page.wait_for_js("the picture", "one('[data-testid=save-html]:enabled')").await?;
            }
            stops.push(stop.id);
        }

        let expected = [
            "embed-form",
            "embed-panel",
            "embed-from",
            "embed-height",
            "save-html",
            "embed-width-360",
            "embed-run",
            "embed-copy",
            "embed-snippet",
        ];
        for id in expected {
            ensure!(
                stops.iter().any(|stop| stop == id),
                "the tab key does not come to {id}: {stops:?}"
            );
        }

        page.press(&[Key::Escape]).await?;
        page.wait_for("no dialog", async || {
            Ok(page.text("embed-sheet").await?.is_none().then_some(()))
        })
        .await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn where_wasm_is_forbidden_element_and_frame_show_a_still_picture_and_say_why() -> Result<()>
{
    let name = "where_wasm_is_forbidden";
    with_page_under(name, "s/", async |page| {
        // Imitate a host that serves the site with a stricter Content Security Policy.
        let file = scratch_dir()?.join(name).join("s/embed/index.html");
        let strict = fs::read_to_string(&file)?.edited(" 'wasm-unsafe-eval'", "");
        fs::write(file, strict)?;
        let body = format!(
            "<script type=\"module\" src=\"{0}figure.js\"></script><switchyard-figure scenario=\"leader-crash\"><img id=\"still\" alt=\"still\" src=\"data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg'/>\"></switchyard-figure>
             <iframe id=\"plain\" title=\"figure\" width=\"900\" height=\"700\" src=\"{0}embed/#scenario=leader-crash\"></iframe>",
            page.address
        );
        let host = ThirdPartySite::serve("no-wasm", "", &body)?;
        page.client.goto(&host.server.address()).await?;
        page.wait_for("the element", async || {
            Ok(page.evaluate::<bool>("return !!customElements.get('switchyard-figure')", vec![]).await?.then_some(()))
        })
        .await?;
        page.evaluate::<()>("document.querySelector('switchyard-figure').shadowRoot.querySelector('button').click()", vec![]).await?;
        let shown = "const p = document.querySelector('switchyard-figure').shadowRoot.querySelector('p'); return p.hidden ? null : p.textContent";
        let reason = page.wait_for("the reason", async || page.evaluate::<Option<String>>(shown, vec![]).await).await?;
        ensure!(reason.contains("does not run here") && reason.contains("WebAssembly"), "{reason}");
        ensure!(page.evaluate::<bool>("return document.getElementById('still').checkVisibility()", vec![]).await?);

        page.client.find(Locator::Css("#plain")).await?.enter_frame().await?;
        let (visible_text, picture): (String, String) = page
            .wait_for("the picture", async || {
                let found = "const box = document.getElementById('failed'); const image = box.querySelector('img');
                    return image?.naturalWidth > 400 && box.checkVisibility() ? [box.innerText, image.src] : null";
                page.evaluate::<Option<(String, String)>>(found, vec![]).await
            })
            .await?;
        ensure!(visible_text.contains("WebAssembly") && picture.ends_with("/embed/stills/leader-crash.svg"), "{visible_text} {picture}");
        page.client.clone().enter_parent_frame().await?;
        // The browser's console errors about the blocked wasm are expected.
        page.console_problems().await.map(drop)
    })
    .await
}
