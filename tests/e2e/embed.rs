//! Tests of figures (interactive simulations) embedded in a page of another origin: the custom
//! element, the iframe, and the fallback when neither can run.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::{fs, path::PathBuf};
use switchyard_api::{builtin, clock::Time, exercise, link::RunLink};
use switchyard_support::Edited as _;
use xtask::server::Server;

use crate::harness::{Page, scratch_dir, with_page};

/// One way to solve the exercise on partitions.
const SOLUTION: [&str; 4] = ["seek('4s')", "act('isolate: n1')", "seek('8s')", "act('heal: all')"];

/// A third-party page, on a port of its own.
pub struct ThirdPartySite {
    pub server: Server,
    folder: PathBuf,
}

impl ThirdPartySite {
    /// Serves an HTML page with the given `head` and `body`.
    pub fn serve(name: &str, head: &str, body: &str) -> Result<Self> {
        let folder = scratch_dir()?.join(format!("host-{name}"));
        fs::create_dir_all(&folder)?;
        let page = format!(
            "<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\"><title>A course</title><link rel=\"icon\" href=\"data:,\">{head}</head><body>{body}</body></html>"
        );
        fs::write(folder.join("index.html"), page)?;
        Ok(Self { server: Server::start(&folder, 0)?, folder })
    }
}

impl Drop for ThirdPartySite {
    fn drop(&mut self) {
        // Leftover files would interfere with the next run.
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// Evaluates the method `call` on the page's figure element, and returns `{ value }` or
/// `{ error }`.
pub async fn call_figure(page: &Page, call: &str) -> Result<Value> {
    let script = format!(
        "const done = arguments[0];
         const figure = document.querySelector('switchyard-figure') ?? document.querySelector('div[data-switchyard]').figure;
         (async () => figure.{call})().then((value) => done({{ value }}), (error) => done({{ error: String(error) }}));"
    );
    Ok(page.client.execute_async(&script, Vec::new()).await?)
}

pub fn figure_element_html(page: &Page, attributes: &str) -> String {
    let script = format!("<script type=\"module\" src=\"{}figure.js\"></script>", page.address);
    let listeners = "<script>window.heard = {}; for (const name of ['ready', 'event', 'solved', 'error'])
        addEventListener(name, (event) => { if (event.detail) (heard[name] ??= []).push(event.detail); }, true);</script>";
    format!(
        "{listeners}{script}<switchyard-figure {attributes}><p id=\"still\">A still picture</p></switchyard-figure>"
    )
}

#[tokio::test]
async fn cross_origin_page_shows_and_controls_a_figure_and_receives_its_events() -> Result<()> {
    with_page("a_page_of_another_origin_shows_a_figure", async |page| {
        let host = ThirdPartySite::serve("element", "", &figure_element_html(page, "scenario=\"leader-crash\" views=\"stage,events\" at=\"1s\" autoplay=\"false\""))?;
        page.client.goto(&host.server.address()).await?;
        page.wait_for("the element", async || Ok(page.evaluate::<bool>("return !!customElements.get('switchyard-figure')", vec![]).await?.then_some(()))).await?;
        // No application code is fetched before the figure is started.
        let fetched = "return performance.getEntriesByType('resource').filter((entry) => entry.name.includes('wasm') || entry.name.includes('embed')).length";
        ensure!(page.evaluate::<u32>(fetched, vec![]).await? == 0);
        page.evaluate::<()>("document.querySelector('switchyard-figure').shadowRoot.querySelector('button').click()", vec![]).await?;
        page.wait_for("the figure", async || Ok(page.evaluate::<bool>("return !!heard.ready", vec![]).await?.then_some(()))).await?;
        let [expected, actual]: [f64; 2] = page
            .evaluate("const frame = document.querySelector('switchyard-figure').shadowRoot.querySelector('iframe'); return [540 + 264 + 54 + 44, frame.clientHeight]", vec![])
            .await?;
        ensure!((actual - expected).abs() < 4.0, "{actual} instead of {expected} pixels high");

        let state = call_figure(page, "state()").await?["value"].take();
        ensure!(state["playing"] == json!(false) && state["view"]["now"] == json!("1s"), "{state}");
        let crashed = call_figure(page, "act('crash: w1')").await?["value"].take();
        ensure!(crashed.is_object(), "{crashed}");
        let later = call_figure(page, "seek('3s')").await?["value"].take();
        ensure!(later["view"]["workers"][0]["health"] == json!("crashed"), "{}", later["view"]["workers"][0]);
        ensure!(call_figure(page, "act('smash: w1')").await?["error"].as_str().is_some_and(|error| error.contains("act: ")));
        let count_crashes = "return (heard.event ?? []).map((event) => JSON.stringify(event)).filter((event) => event.includes('node_crashed')).length";
        ensure!(page.evaluate::<u32>(count_crashes, vec![]).await? == 1, "one crash is told once");
        let after_reset = call_figure(page, "reset()").await?["value"].take();
        ensure!(after_reset["fingerprint"] == state["fingerprint"], "{after_reset}");

        // The link of the run without the crash replaces the run with it, until the next reset.
        let mut clean = RunLink::from_scenario(builtin::scenario("leader-crash").context("it is built in")?);
        clean.at = Time(2_000_000);
        call_figure(page, "act('crash: w1')").await?;
        let varied = call_figure(page, &format!("vary('{}')", clean.encode())).await?["value"].take();
        ensure!(varied["view"]["workers"][0]["health"] == state["view"]["workers"][0]["health"], "{varied}");
        ensure!(page.evaluate::<u32>(count_crashes, vec![]).await? == 2, "a crash after a reset is told");
        let after_reset = call_figure(page, "reset()").await?["value"].take();
        ensure!(after_reset["fingerprint"] == state["fingerprint"], "{after_reset}");

        // The figure must not change the host page's URL.
        ensure!(page.client.current_url().await?.fragment().is_none());
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_started_figure_stays_at_its_moment_unless_it_has_autoplay() -> Result<()> {
    /// Script that presses the start button, which may be hidden or disabled under `autoplay`.
    const START: &str = "
        const figure = document.querySelector('switchyard-figure') ?? document.querySelector('div[data-switchyard]').figure;
        figure.shadowRoot.querySelector('button').click()";

    with_page("a_started_figure", async |page| {
        let snippet = format!(
            "<div data-switchyard=leader-crash data-at=3s><script async src=\"{}embed.js\"></script></div>",
            page.address
        );
        let cases = [
            (snippet, false),
            (figure_element_html(page, "scenario=leader-crash at=3s"), false),
            (figure_element_html(page, "scenario=leader-crash at=3s autoplay"), true),
            (figure_element_html(page, "scenario=leader-crash"), true),
        ];
        for (index, (html, plays)) in cases.into_iter().enumerate() {
            let host = ThirdPartySite::serve(&format!("moment-{index}"), "", &html)?;
            page.client.goto(&host.server.address()).await?;
            page.wait_for_js("the element", "customElements.get('switchyard-figure')").await?;
            page.evaluate::<()>(START, Vec::new()).await?;

            let state = call_figure(page, "state()").await?["value"].take();
            ensure!(state["playing"] == json!(plays), "{html}: {}", state["playing"]);
            if !plays {
                ensure!(state["view"]["now"] == json!("3s"), "{html}: {}", state["view"]["now"]);
            }
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_figure_has_the_language_of_its_page_and_reports_an_invalid_height() -> Result<()> {
    with_page("language_and_height", async |page| {
        let figure = figure_element_html(page, "scenario=\"convoy-fcfs\" height=\"50%\"");
        let host =
            ThirdPartySite::serve("language", "", &format!("<div lang=\"zh-CN\">{figure}</div>"))?;
        page.client.goto(&host.server.address()).await?;
        page.wait_for_js("the element", "customElements.get('switchyard-figure')").await?;
        call_figure(page, "state()").await?;

        let frame =
            "document.querySelector('switchyard-figure').shadowRoot.querySelector('iframe')";
        page.wait_for_js("Chinese", &format!("{frame}.src.includes('language=zh')")).await?;
        page.wait_for_js("the automatic height", &format!("{frame}.clientHeight > 200")).await?;
        page.wait_for_js("the message", "heard.error?.[0].message.startsWith('height')").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn iframe_takes_options_from_its_url_and_reports_its_height() -> Result<()> {
    with_page("a_frame_takes_the_same_as_parameters", async |page| {
        let frame = format!("{}embed/?scenario=three-nodes-fcfs&views=gantt&controls=no&theme=dark&language=zh", page.address);
        let body = format!("<script>window.heard = []; addEventListener('message', (event) => heard.push(event.data))</script><iframe src=\"{frame}\" title=\"figure\" width=\"700\"></iframe>");
        let host = ThirdPartySite::serve("frame", "", &body)?;
        page.client.goto(&host.server.address()).await?;
        let height = page
            .wait_for("its height", async || {
                page.evaluate::<Option<u32>>("return heard.find((data) => data.event === 'height')?.height", vec![]).await
            })
            .await?;
        ensure!(height == 264 + 44, "{height}");
        let frame = page.client.find(fantoccini::Locator::Css("iframe")).await?;
        frame.enter_frame().await?;
        let shown = page.wait_for("the chart", async || page.text("outside").await).await?;
        ensure!(shown == "在 Switchyard 中打开", "{shown}");
        let [has_cluster_diagram, gantt, dark]: [bool; 3] = page
            .evaluate("return [!!document.querySelector('.stage'), !!document.querySelector('.gantt, .empty'), document.documentElement.dataset.theme === 'dark']", vec![])
            .await?;
        ensure!(!has_cluster_diagram && gantt && dark);
        page.client.clone().enter_parent_frame().await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn figure_keeps_its_still_picture_and_shows_the_reason_when_frames_are_forbidden()
-> Result<()> {
    with_page("where_frames_are_forbidden", async |page| {
        let policy = "<meta http-equiv=\"Content-Security-Policy\" content=\"frame-src 'none'\">";
        let host = ThirdPartySite::serve("forbidden", policy, &figure_element_html(page, "scenario=\"leader-crash\""))?;
        page.client.goto(&host.server.address()).await?;
        page.wait_for("the element", async || Ok(page.evaluate::<bool>("return !!customElements.get('switchyard-figure')", vec![]).await?.then_some(()))).await?;
        page.evaluate::<()>("document.querySelector('switchyard-figure').shadowRoot.querySelector('button').click()", vec![]).await?;
        let reason = page
            .wait_for("the reason", async || {
                let shown = "const p = document.querySelector('switchyard-figure').shadowRoot.querySelector('p'); return p.hidden ? null : p.textContent";
                page.evaluate::<Option<String>>(shown, vec![]).await
            })
            .await?;
        ensure!(reason.contains("content security policy"), "{reason}");
        ensure!(page.evaluate::<bool>("return document.getElementById('still').checkVisibility()", vec![]).await?);
        // The browser's console errors about the blocked frame are expected.
        page.console_problems().await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn an_old_browser_gets_a_sentence_and_the_still_picture() -> Result<()> {
    with_page("an_old_browser", async |page| {
        // Imitate a browser that lacks the CSS features that the pages need.
        let old = json!({ "source": "CSS.supports = () => false" });
        page.devtools_command("Page.addScriptToEvaluateOnNewDocument", old).await?;
        page.client.goto(&format!("{}embed/#scenario=leader-crash", page.address)).await?;
        let shown = "const box = document.getElementById('failed'); const image = box?.querySelector('img');
            return image?.naturalWidth > 400 && box.checkVisibility() ? box.innerText : null";
        let message =
            page.wait_for("the picture", async || page.evaluate::<Option<String>>(shown, vec![]).await).await?;
        ensure!(message.contains("too old") && message.contains("Firefox 121"), "{message}");
        ensure!(page.text("time").await?.is_none(), "the program runs all the same");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn an_exercise_solved_in_a_figure_gives_a_valid_completion_code() -> Result<()> {
    with_page("an_exercise_that_is_solved_gives_a_code", async |page| {
        let host = ThirdPartySite::serve("exercise", "", &figure_element_html(page, "exercise=\"partition\" student=\"s 1\""))?;
        page.client.goto(&host.server.address()).await?;
        page.wait_for("the element", async || {
            Ok(page.evaluate::<bool>("return !!customElements.get('switchyard-figure')", vec![]).await?.then_some(()))
        })
        .await?;
        for call in SOLUTION {
            let answer = call_figure(page, call).await?;
            ensure!(answer["error"].is_null(), "{call}: {answer}");
        }
        ensure!(page.evaluate::<bool>("return !heard.solved", vec![]).await?, "the end is still to be seen");
        call_figure(page, "seek(20)").await?;
        let code = page
            .wait_for("the code", async || {
                page.evaluate::<Option<String>>("return heard.solved?.[0]?.code", vec![]).await
            })
            .await?;
        let solved = exercise::verify(&code).ok().context("the code replays")?;
        ensure!(solved.exercise.key == "partition" && exercise::student_id_in_code(&code).as_deref() == Some("s 1"), "{code}");
        let allowed = "return document.querySelector('switchyard-figure').shadowRoot.querySelector('iframe').allow";
        ensure!(page.evaluate::<String>(allowed, vec![]).await? == "clipboard-write");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_figure_fits_its_slide_passes_its_keys_on_and_follows_a_dark_switch() -> Result<()> {
    with_page("a_figure_on_a_slide", async |page| {
        let head = "<style>.slides { height: 600px } .dark { color: #eee }</style>
            <script>addEventListener('keydown', (event) => { window.turned = event.keyCode })</script>";
        let shown = figure_element_html(page, "scenario=\"leader-crash\" views=\"stage,lanes\"");
        let body =
            format!("<div class=\"reveal\"><div class=\"slides\"><section><h2>Raft</h2>{shown}</section></div></div>");
        let host = ThirdPartySite::serve("slide", head, &body)?;
        page.client.goto(&host.server.address()).await?;
        page.wait_for_js("the element", "customElements.get('switchyard-figure')").await?;
        call_figure(page, "state()").await?;
        page.wait_for_js("a full slide", "one('section').offsetHeight > 500 && one('section').offsetHeight <= 600")
            .await?;
        page.evaluate::<()>("document.body.className = 'dark'", vec![]).await?;
        enter_figure(page).await?;
        page.wait_for_js("the dark theme", "document.documentElement.dataset.theme === 'dark'").await?;
        page.find("scrubber").await?.send_keys(&fantoccini::key::Key::PageDown).await?;
        page.client.enter_parent_frame().await?;
        // The key codes of Page Down and Page Up are 34 and 33.
page.wait_for_js("the key", "window.turned === 34").await?;

        let laboratory = "const figure = document.querySelector('switchyard-figure');
            figure.setAttribute('views', 'operations'); figure.setAttribute('scenario', 'lock-without-fencing')";
        page.evaluate::<()>(laboratory, vec![]).await?;
        page.wait_for_js("the laboratory's figure", "heard.ready.length > 1").await?;
        enter_figure(page).await?;
        page.client.find(fantoccini::Locator::Css("body")).await?.send_keys(&fantoccini::key::Key::PageUp).await?;
        page.client.enter_parent_frame().await?;
        page.wait_for_js("its key", "window.turned === 33").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_figure_whose_frame_stays_silent_fails_with_an_error_event() -> Result<()> {
    with_page("a_silent_frame", async |page| {
        // A sandboxed frame without scripts sends no messages, just like one blocked by
        // `X-Frame-Options`. The 20 s timeout is shortened.
        let head = "<script>const wait = setTimeout, make = document.createElement.bind(document);
            setTimeout = (work, ms) => wait(work, Math.min(ms, 300));
            document.createElement = (name) => Object.assign(make(name), name === 'iframe' ? { sandbox: '' } : {})</script>";
        let host = ThirdPartySite::serve("silent", head, &figure_element_html(page, "scenario=\"leader-crash\" autoplay"))?;
        page.client.goto(&host.server.address()).await?;
        page.wait_for_js("the error", "heard.error?.[0].message.includes('X-Frame-Options') && one('#still').checkVisibility()").await?;
        page.console_problems().await.map(drop)
    })
    .await
}

#[tokio::test]
async fn a_still_fits_its_slide_and_a_missing_file_is_named() -> Result<()> {
    with_page("a_still_on_a_slide", async |page| {
        let image = "<img width=\"100%\" alt=\"\" src=\"data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 4 3'/%3E\">";
        let figure = figure_element_html(page, "scenario=./mine.yaml").edited("<p id=\"still\">A still picture</p>", image);
        let slide = format!("<div class=marpit><section style=\"width: 800px; height: 450px\"><h1>Title</h1>{figure}</section></div>");
        let host = ThirdPartySite::serve("still", "", &slide)?;
        page.client.goto(&host.server.address()).await?;
        let fits = "one('img').height > 300 && one('img').getBoundingClientRect().bottom <= one('section').getBoundingClientRect().bottom";
        page.wait_for_js("the still within its slide", fits).await?;

        let result = call_figure(page, "state()").await?;
        ensure!(result["error"] == json!(format!("Error: {}mine.yaml: 404", host.server.address())), "{result}");
        // The browser's console error about the missing file is expected.
        page.console_problems().await.map(drop)
    })
    .await
}

#[tokio::test]
async fn a_small_figure_keeps_ring_logs_buttons_and_play_in_sight() -> Result<()> {
    with_page("a_small_figure", async |page| {
        page.set_viewport(720, 420).await?;
        let fits = "['control-n1', 'control-n4', 'logs', 'send-task', 'lead-do', 'play', 'outside']
            .map((id) => one(`[data-testid=${id}]`)?.getBoundingClientRect())
            .every((box) => box?.height > 0 && box.top >= 0 && box.bottom <= 420 && box.right <= 720)";
        for views in ["stage", "headline,stage"] {
            let query = format!("scenario=raft-sandbox&at=5s&views={views}");
            page.client.goto(&format!("{}embed/?{query}", page.address)).await?;
            page.wait_for_js(&format!("{views} on one screen"), fits).await?;
            page.click("lead-do").await?;
            page.wait_for_js("the crash", "one('[data-testid=control-n1][data-health=crashed]')").await?;
        }
        Ok(())
    })
    .await
}

async fn enter_figure(page: &Page) -> Result<()> {
    let frame = "const figure = document.querySelector('switchyard-figure') ?? document.querySelector('div[data-switchyard]').figure;
        return figure.shadowRoot.querySelector('iframe')";
    let frame: Value = page.evaluate(frame, vec![]).await?;
    let id =
        frame.as_object().and_then(|frame| frame.values().next()?.as_str()).context("a frame")?;
    Ok(fantoccini::elements::Element::from_element_id(page.client.clone(), id.to_owned().into())
        .enter_frame()
        .await?)
}

/// Starts the page's figure, and makes its frame the one that the test acts in.
pub async fn start_and_enter_figure(page: &Page) -> Result<()> {
    page.wait_for_js("the element", "!!customElements.get('switchyard-figure')").await?;
    call_figure(page, "start()").await?;
    enter_figure(page).await
}
