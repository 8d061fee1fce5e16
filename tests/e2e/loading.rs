//! Tests of loading the wasm module: what is shown meanwhile, which input is remembered, and what
//! is offered if loading fails.

use std::fs;

use anyhow::{Context, Result, ensure};
use fantoccini::Locator;
use serde_json::json;
use switchyard_api::{builtin, clock::Time, link};
use switchyard_view::text::{Lang, scenario_headline};
use xtask::{files::list_files, server::Server, site};

use crate::files::open_file;
use crate::harness::{Page, copy_site_under, with_page, with_page_at, workspace_root};
use crate::leader::{control_nodes, wait_for_leader};

/// Script that stalls the wasm download at 40 % until `release` is called, and counts the downloads
/// in the top window.
const STALL_DOWNLOAD: &str = "
    const plain = fetch;
    top.held ??= new Promise((go) => (top.release = go));
    fetch = async (address, ...rest) => {
        const answer = await plain(address, ...rest);
        if (!String(address).includes('_bg.wasm')) return answer;
        top.downloads = (top.downloads ?? 0) + 1;
        const bytes = new Uint8Array(await answer.arrayBuffer());
        const part = Math.ceil(0.4 * bytes.length);
        return new Response(new ReadableStream({ async start(stream) {
            stream.enqueue(bytes.slice(0, part));
            await top.held;
            stream.enqueue(bytes.slice(part));
            stream.close();
        } }));
    }";

/// Waits until the element at `selector` is visible and contains `expected`.
async fn wait_for_text(page: &Page, selector: &str, expected: &str) -> Result<()> {
    let script = "const it = document.querySelector(arguments[0]); return it?.checkVisibility() ? it.textContent : null";
    let read_text = async || page.evaluate::<Option<String>>(script, vec![json!(selector)]).await;
    page.wait_for(&format!("{selector} to say {expected:?}"), async || {
        Ok(read_text().await?.filter(|text| text.contains(expected)))
    })
    .await
    .map(drop)
}

pub async fn load_with_stalled_download(page: &Page, path: &str) -> Result<()> {
    page.simulate_first_visit().await?;
    page.add_init_script(STALL_DOWNLOAD).await?;
    page.load(path).await
}

pub async fn resume_download(page: &Page) -> Result<()> {
    page.evaluate("release()", Vec::new()).await
}

/// Returns the coordinates of the centres of the nodes and buttons in `root`, relative to `origin`.
/// Both arguments are JavaScript expressions.
pub async fn centres(page: &Page, root: &str, origin: &str) -> Result<Vec<f64>> {
    let script = format!(
        "const origin = {origin};
        return [...{root}.querySelectorAll('[data-touch^=replica][data-role] circle:first-of-type, [data-testid^=send-], [data-testid=lead-do]')]
            .map((it) => it.getBoundingClientRect()).filter((box) => box.width)
            .flatMap((box) => [box.x + box.width / 2 - origin.x, box.y + box.height / 2 - origin.y])"
    );
    page.evaluate(&script, Vec::new()).await
}

/// Checks that no coordinate has changed by more than a pixel.
pub fn ensure_steady(still: &[f64], live: &[f64]) -> Result<()> {
    ensure!(still.len() >= 10, "the still lacks its five nodes: {still:?}");
    let is_steady =
        still.len() == live.len() && still.iter().zip(live).all(|(a, b)| (a - b).abs() <= 1.0);
    ensure!(is_steady, "parts move from {still:?} to {live:?}");
    Ok(())
}

/// Waits for the still of the sandbox, which is shown while the module loads.
async fn wait_for_poster(page: &Page) -> Result<()> {
    page.wait_for_js("the poster", "!!one('.poster')?.shadowRoot.querySelector('svg')").await
}

async fn wait_for_crash(page: &Page) -> Result<()> {
    let crashed =
        async || Ok(control_nodes(page).await?.into_iter().find(|node| node.health == "crashed"));
    page.wait_for("a control node to be down", crashed).await.map(drop)
}

#[tokio::test]
async fn loading_screen_shows_headline_poster_and_progress_and_replays_a_click() -> Result<()> {
    with_page("loading_click", async |page| {
        load_with_stalled_download(page, "play/").await?;
        wait_for_text(page, ".waiting .lead p", scenario_headline(Lang::En, "raft-sandbox").context("the scenario has a headline")?)
            .await?;
        // The progress of a packed program is an estimate.
        let is_partly_loaded = "return /(3|4)[0-9] %/.test(document.querySelector('.waiting .loading').textContent) || null";
        page.wait_for("about 40 %", async || page.evaluate::<Option<bool>>(is_partly_loaded, Vec::new()).await).await?;
        wait_for_poster(page).await?;
        // The second button beside the headline crashes a control node.
        page.client.find(Locator::Css(".waiting .lead-do.secondary")).await?.click().await?;
        wait_for_text(page, ".waiting .loading", "will run after loading").await?;
        resume_download(page).await?;
        wait_for_crash(page).await?;
        // A second visit downloads nothing.
        let is_cached =
            "return caches.match(new URL(document.querySelector('[data-wasm]').dataset.wasm, location)).then(Boolean)";
        page.wait_for("the cache", async || Ok(page.evaluate::<bool>(is_cached, Vec::new()).await?.then_some(())))
            .await?;
        page.open("").await?;
        ensure!(page.evaluate::<Option<u32>>("return window.downloads", Vec::new()).await?.is_none());
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_picture_starts_where_its_poster_was_and_takes_its_click() -> Result<()> {
    for (width, height) in [(1366, 650), (390, 664), (1920, 951)] {
        with_page("loading_steady", async |page| {
            page.set_viewport(width, height).await?;
            load_with_stalled_download(page, "play/").await?;
            wait_for_poster(page).await?;
            let poster = "document.querySelector('.poster').shadowRoot";
            let still = centres(page, poster, "new DOMPoint()").await?;
            let click = format!("{poster}.querySelector('[data-role=leader]').dispatchEvent(new MouseEvent('click', {{ bubbles: true }}))");
            page.evaluate::<()>(&click, Vec::new()).await?;
            resume_download(page).await?;
            wait_for_text(page, ".part-card", "leader").await?;
            let live = centres(page, "document.querySelector('.picture')", "new DOMPoint()").await?;
            ensure_steady(&still, &live).with_context(|| format!("at {width} px"))
        })
        .await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "with --all"]
async fn loading_screen_is_translated_for_scenarios_and_links_and_replays_a_key() -> Result<()> {
    with_page("loading_key", async |page| {
        page.add_init_script("localStorage['switchyard.lang'] = 'zh-CN'").await?;
        load_with_stalled_download(page, "play/#metastable").await?;
        wait_for_text(
            page,
            ".waiting .lead p",
            scenario_headline(Lang::Zh, "metastable").context("the scenario has a headline")?,
        )
        .await?;
        let scenario = builtin::scenario("playground").context("the scenario is built in")?;
        page.load(&format!("play/#{}", link::encode(&scenario, &[], Time(2_000_000), None)))
            .await?;
        wait_for_text(page, ".waiting .lead p", "分享").await?;
        page.type_text("x").await?;
        resume_download(page).await?;
        wait_for_crash(page).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_figures_of_a_lesson_share_one_download() -> Result<()> {
    with_page("loading_figures", async |page| {
        load_with_stalled_download(page, "learn/en/queues.html").await?;
        // A figure is a simulation embedded in the lesson's page.
        let start = "window.figures = [...document.querySelectorAll('switchyard-figure')].slice(0, 2);
            figures.forEach((figure) => figure.start())";
        page.evaluate::<()>(start, Vec::new()).await?;
        let wait =
            "return figures.filter((it) => it.shadowRoot.querySelector('button').textContent.includes('%')).length";
        page.wait_for("progress", async || Ok((page.evaluate::<u32>(wait, Vec::new()).await? > 0).then_some(())))
            .await?;
        resume_download(page).await?;
        let started =
            "return Promise.all(figures.map((figure) => figure.start())).then((all) => [all.length, downloads])";
        let counts: [u32; 2] = page.evaluate(started, Vec::new()).await?;
        ensure!(counts == [2, 1], "figures and downloads: {counts:?}");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_failed_load_offers_retry() -> Result<()> {
    with_page("loading_retry", async |page| {
        page.devtools_command("Network.enable", json!({})).await?;
        page.devtools_command("Network.setBlockedURLs", json!({ "urls": ["*.wasm*"] })).await?;
        page.load("play/#leader-crash").await?;
        wait_for_text(page, "#failed", "network is down").await?;
        page.devtools_command("Network.setBlockedURLs", json!({ "urls": [] })).await?;
        page.client.find(Locator::Css("#failed button")).await?.click().await?;
        wait_for_leader(page, None).await?;
        ensure!(page.client.current_url().await?.fragment() == Some("leader-crash"));
        page.console_problems().await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn uncompressed_wasm_is_loaded_if_the_compressed_one_is_blocked() -> Result<()> {
    with_page("loading_plain", async |page| {
        page.devtools_command("Network.enable", json!({})).await?;
        page.devtools_command("Network.setBlockedURLs", json!({ "urls": ["*.lzma2"] })).await?;
        page.load("play/#leader-crash").await?;
        wait_for_leader(page, None).await?;
        page.console_problems().await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn after_a_new_deployment_the_page_offers_to_reload_and_keeps_its_run() -> Result<()> {
    let folder = copy_site_under(&site::dist_dir(&workspace_root()?), "deployment", "")?;
    let server = Server::start(&folder, 0)?;
    with_page_at("loading_deployment", server.address(), async |page| {
        page.open_without_faults().await?;
        page.type_text("x").await?;
        wait_for_crash(page).await?;
        let is_engine =
            |file: &&std::path::PathBuf| file.to_string_lossy().contains("switchyard-engine-");
        list_files(&folder)?.iter().filter(is_engine).try_for_each(fs::remove_file)?;
        open_file(page, "graph.dot", b"digraph { a -> b }").await?;
        page.wait_for("the offer", async || crate::offline::update_prompt(page).await).await?;
        page.evaluate::<()>("window.before = true", Vec::new()).await?;
        crate::offline::press_prompt_button(page, 0).await?;
        let is_new = async || {
            Ok(page
                .evaluate::<bool>("return !window.before", Vec::new())
                .await
                .ok()
                .filter(|reloaded| *reloaded))
        };
        page.wait_for("the reload", is_new).await?;
        wait_for_crash(page).await?;
        page.console_problems().await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn after_a_new_deployment_the_small_program_offers_to_reload() -> Result<()> {
    let folder = copy_site_under(&site::dist_dir(&workspace_root()?), "deployment-small", "")?;
    let server = Server::start(&folder, 0)?;
    with_page_at("loading_deployment_small", server.address(), async |page| {
        page.add_init_script(crate::small_program::SAVE_DATA).await?;
        page.load("play/#game=1").await?;
        page.find("game-level").await?;
        page.wait_for_js("the small program", "one('[data-program=small]')").await?;

        let is_playground =
            |file: &&std::path::PathBuf| file.to_string_lossy().contains("switchyard-web-");
        list_files(&folder)?.iter().filter(is_playground).try_for_each(fs::remove_file)?;
        page.click("menu").await?;

        let prompt =
            page.wait_for("the offer", async || crate::offline::update_prompt(page).await).await?;
        ensure!(prompt == "A new version is ready.", "{prompt}");
        page.wait_for_js("no notice about the network", "!one('.program-notice')").await?;
        // The browser's console errors about the missing files are expected.
        page.console_problems().await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_link_with_a_script_blocks_on_no_request() -> Result<()> {
    with_page("loading_script", async |page| {
        switchyard_script::install();
        let text =
            "{version: 1, nodes: [{}], policies: {queue: {script: {source: 'fn key(task, now) { task.work }'}}}}";
        let scenario = switchyard::scenario::Scenario::parse(text)?;
        page.add_init_script("XMLHttpRequest = undefined").await?;
        page.open(&format!("#{}", link::encode(&scenario, &[], Time::ZERO, None))).await?;
        page.find("script").await?;
        ensure!(page.text("banner").await?.is_none(), "{:?}", page.text("banner").await?);
        Ok(())
    })
    .await
}

/// Script that strips the content type from every `fetch` response.
const STRIP_CONTENT_TYPE: &str = "
    const typed = fetch;
    fetch = async (...asked) => new Response(await (await typed(...asked)).arrayBuffer());";

#[tokio::test]
#[ignore = "with --all"]
async fn the_page_runs_on_a_host_that_does_not_know_the_type_of_wasm() -> Result<()> {
    with_page("the_page_runs_on_a_host_that_does_not_know_the_type_of_wasm", async |page| {
        page.simulate_first_visit().await?;
        page.devtools_command(
            "Page.addScriptToEvaluateOnNewDocument",
            json!({ "source": STRIP_CONTENT_TYPE }),
        )
        .await?;
        page.open("").await?;
        wait_for_leader(page, None).await?;
        page.click("lead-do").await?;
        page.expect_text("lead", &["Who leads next?"]).await?;
        Ok(())
    })
    .await
}

/// Script that removes the size of the program from the page. Trunk gives none.
const REMOVE_SIZE: &str = "
    new MutationObserver(() => document.querySelector('script[data-bytes]')?.removeAttribute('data-bytes'))
        .observe(document, { childList: true, subtree: true })";

#[tokio::test]
async fn the_page_runs_without_knowing_the_size_of_its_program() -> Result<()> {
    with_page("the_page_runs_without_a_size", async |page| {
        page.add_init_script(REMOVE_SIZE).await?;
        page.open("").await?;
        wait_for_leader(page, None).await?;
        page.wait_for_js("the size to be gone", "one('script[data-wasm]:not([data-bytes])')").await
    })
    .await
}
