//! Tests of the landing page: it is readable without JavaScript, animated with it, and links to the
//! rest of the site.

use anyhow::{Context, Result, ensure};
use fantoccini::Locator;
use serde_json::json;

use crate::accessibility::{axe_source, check_accessibility};
use crate::harness::{Page, with_page, with_page_under};
use crate::loading::{centres, ensure_steady, load_with_stalled_download, resume_download};

const HORIZONTAL_OVERFLOW: &str =
    "return document.documentElement.scrollWidth - document.documentElement.clientWidth";
const PATH: &str = "return location.pathname + location.hash";
/// An expression for the document of the running figure.
pub const FIGURE_DOCUMENT: &str =
    "document.querySelector('[running]')?.shadowRoot.querySelector('iframe').contentDocument";

/// Waits until the running figure has an element that matches `selector`.
pub async fn wait_in_figure(page: &Page, selector: &str) -> Result<()> {
    let script = format!("return !!{FIGURE_DOCUMENT}?.querySelector('{selector}') || null");
    page.wait_for(selector, async || page.evaluate::<Option<bool>>(&script, Vec::new()).await)
        .await
        .map(drop)
}

pub async fn emulate_media(page: &Page, features: &[(&str, &str)]) -> Result<()> {
    let features: Vec<_> =
        features.iter().map(|(name, value)| json!({ "name": name, "value": value })).collect();
    page.devtools_command("Emulation.setEmulatedMedia", json!({ "features": features }))
        .await
        .map(drop)
}

#[tokio::test]
#[ignore = "with --all"]
async fn landing_page_is_readable_without_javascript() -> Result<()> {
    with_page_under("first_page_unscripted", "switchyard/", async |page| {
        page.devtools_command("Emulation.setScriptExecutionDisabled", json!({ "value": true })).await?;
        for path in ["", "zh/"] {
            page.load(path).await?;
            let read_text = "return document.querySelector('main').innerText";
            // The driver's own scripts still run.
            let content = page.evaluate::<String>(read_text, Vec::new()).await?;
            let count = content.chars().filter(|ch| ch.is_alphanumeric()).count();
            ensure!(count > 600, "{path:?} has {count} letters");
            let count_static_pictures =
                "return [...document.querySelectorAll('main svg:not(.ways *)')].filter(one => one.checkVisibility()).length";
            ensure!(page.evaluate::<usize>(count_static_pictures, Vec::new()).await? == 1 + 4 + 12, "the pictures of {path:?} are seen");
            let buttons = "return [...document.querySelectorAll('button')].filter(one => one.checkVisibility({ visibilityProperty: true })).length";
            ensure!(page.evaluate::<usize>(buttons, Vec::new()).await? == 0, "nothing is there that needs a script");
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn hero_figure_plays_unless_motion_is_reduced() -> Result<()> {
    with_page("first_page_hero", async |page| {
        let running = "return document.querySelector('.hero switchyard-figure').matches('[running]:state(running)')";
        let frames = "return document.querySelector('.hero switchyard-figure').shadowRoot.querySelectorAll('iframe').length";
        emulate_media(page, &[("prefers-reduced-motion", "reduce")]).await?;
        page.load("").await?;
        let loaded = "return document.readyState === 'complete' && !!customElements.get('switchyard-figure')";
        page.wait_for("the page", async || Ok(page.evaluate::<bool>(loaded, Vec::new()).await?.then_some(()))).await?;
        tokio::time::sleep(std::time::Duration::from_millis(600)).await;
        ensure!(page.evaluate::<usize>(frames, Vec::new()).await? == 0, "nothing moves for those who asked for calm");
        emulate_media(page, &[]).await?;
        page.load("").await?;
        page.wait_for("the live figure", async || Ok(page.evaluate::<bool>(running, Vec::new()).await?.then_some(()))).await?;
        let time = "const done = arguments[arguments.length - 1];
            document.querySelector('.hero switchyard-figure').state().then(state => done(state.view.now), error => done(null))";
        let now = async || page.client.execute_async(time, Vec::new()).await?.as_str().map(str::to_owned).context("a time");
        let first = now().await?;
        page.wait_for("time to pass", async || Ok((now().await? != first).then_some(()))).await
    })
    .await
}

#[tokio::test]
async fn the_first_screen_has_six_entrances_pause_and_few_words() -> Result<()> {
    with_page("first_page_fold", async |page| {
        let is_all_visible = format!(
            "const figure = document.querySelector('switchyard-figure').getBoundingClientRect();
            const inside = ['narration', 'play', 'lead-do', 'send-burst']
                .map((id) => {FIGURE_DOCUMENT}.querySelector(`[data-testid=${{id}}]`).getBoundingClientRect());
            const entrances = [...document.querySelectorAll('.ways a')].map((it) => it.getBoundingClientRect());
            return inside.every((box) => box.height > 0 && box.bottom <= figure.height)
                && entrances.length === 6 && entrances.every((box) => box.bottom <= innerHeight)"
        );
        for (width, height) in [(390, 664), (1366, 650)] {
            page.set_viewport(width, height).await?;
            page.load("").await?;
            wait_in_figure(page, "[data-playing=true] [data-role=leader]").await?;
            let fits = page.evaluate::<bool>(&is_all_visible, Vec::new()).await?;
            ensure!(fits, "something is below the fold at {width} × {height}");
        }

        let count_words = format!(
            "let count = 0;
            for (const root of [document, {FIGURE_DOCUMENT}]) {{
                const texts = root.createTreeWalker(root.body, NodeFilter.SHOW_TEXT);
                while (texts.nextNode()) {{
                    const parent = texts.currentNode.parentElement;
                    const box = parent.getBoundingClientRect();
                    const isSeen = parent.checkVisibility() && box.width > 1 && box.top >= 0 && box.top < innerHeight;
                    if (isSeen) count += texts.currentNode.data.match(/[\\p{{L}}\\p{{N}}]+/gu)?.length ?? 0;
                }}
            }}
            return count"
        );
        let count = page.evaluate::<usize>(&count_words, Vec::new()).await?;
        ensure!((80..=130).contains(&count), "the first screen has {count} words and numbers");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_click_crashes_or_restarts_a_node_and_the_sentence_follows() -> Result<()> {
    with_page("first_page_crash", async |page| {
        let click = async |selector: &str| {
            let script = format!(
                "{FIGURE_DOCUMENT}.querySelector('{selector}').dispatchEvent(new MouseEvent('click', {{ bubbles: true }}))"
            );
            page.evaluate::<()>(&script, Vec::new()).await
        };
        let expect_sentence = async |expected: &str| {
            let script = format!("return {FIGURE_DOCUMENT}.querySelector('[data-testid=narration]').textContent");
            let read = async || page.evaluate::<String>(&script, Vec::new()).await;
            page.wait_for(expected, async || Ok(read().await?.contains(expected).then_some(()))).await
        };
        page.load("").await?;
        wait_in_figure(page, "[data-playing=true] [data-role=leader]").await?;

        click("[data-touch=worker-1]").await?;
        expect_sentence("w2 is down").await?;
        click("[data-touch=worker-1]").await?;
        expect_sentence("This is a live run").await?;

        click("[data-role=leader]").await?;
        expect_sentence("lost its leader").await?;
        expect_sentence("leads in term").await?;
        click("[data-testid=play]").await?;
        wait_in_figure(page, "[data-playing=false]").await
    })
    .await
}

#[tokio::test]
async fn a_figure_with_a_headline_holds_a_touched_message_and_links_to_its_run() -> Result<()> {
    with_page("headline_figure", async |page| {
        page.set_viewport(390, 664).await?;
        emulate_media(page, &[("prefers-reduced-motion", "reduce")]).await?;
        page.load("").await?;
        emulate_media(page, &[]).await?;
        let replace = "document.querySelector('main').innerHTML =
            `<switchyard-figure scenario=raft-sandbox views=headline,stage autoplay></switchyard-figure>`";
        page.evaluate::<()>(replace, Vec::new()).await?;
        wait_in_figure(page, "[data-testid=gesture-hint]").await?;

        // A finger on a message holds it, and opens no card if it turns into a scroll.
        let touch = |target: &str, name: &str| {
            format!(
                "return {FIGURE_DOCUMENT}.querySelector('{target}')?.dispatchEvent(
                    new ({FIGURE_DOCUMENT}.defaultView.PointerEvent)('{name}', {{ pointerType: 'touch', isPrimary: true, bubbles: true }})) ?? null"
            )
        };
        let press = touch("[data-playing=true] [data-member=messages]", "pointerdown");
        page.wait_for("a message", async || page.evaluate::<Option<bool>>(&press, Vec::new()).await).await?;
        wait_in_figure(page, "[data-playing=false]").await?;
        page.evaluate::<bool>(&touch("#drawing", "pointercancel"), Vec::new()).await?;
        wait_in_figure(page, "[data-playing=true]:not(:has(.part-card))").await?;

        // A button is no gesture on the picture, so the hint stays.
        let one = format!("const one = (id) => {FIGURE_DOCUMENT}.querySelector(`[data-testid=${{id}}]`);");
        page.evaluate::<()>(&format!("{one} one('lead-do').click()"), Vec::new()).await?;
        wait_in_figure(page, "[data-health=crashed]").await?;
        wait_in_figure(page, ".gesture-hint:not(:empty)").await?;

        // The middle button sends no click, and the browser does not wait for queued work.
        let press = "one('outside').dispatchEvent(new PointerEvent('pointerdown', { button: 1, bubbles: true }))";
        let address: String = page.evaluate(&format!("{one} {press}; return one('outside').href"), Vec::new()).await?;
        ensure!(switchyard::link::RunLink::decode(&address)?.inputs().len() == 1, "the crash is missing: {address}");

        let click = "one('control-n2').dispatchEvent(new MouseEvent('click', { bubbles: true }))";
        page.evaluate::<()>(&format!("{one} {click}"), Vec::new()).await?;
        wait_in_figure(page, ".gesture-hint:empty").await
    })
    .await
}

#[tokio::test]
async fn a_click_on_the_still_is_carried_out_when_the_figure_runs() -> Result<()> {
    with_page("first_page_click", async |page| {
        load_with_stalled_download(page, "").await?;
        page.client.find(Locator::Css(".stand-in [data-testid=lead-do]")).await?.click().await?;
        resume_download(page).await?;
        wait_in_figure(page, "[data-health=crashed]").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn nodes_and_buttons_stay_in_place_when_the_figure_starts() -> Result<()> {
    with_page("first_page_steady", async |page| {
        emulate_media(page, &[("prefers-reduced-motion", "reduce")]).await?;
        for (path, width) in [("", 1366), ("zh/", 1024), ("", 768), ("", 680), ("", 420), ("", 340)]
        {
            page.set_viewport(width, 800).await?;
            page.load(path).await?;
            let figure = "document.querySelector('switchyard-figure')";
            let still = centres(page, figure, &format!("{figure}.getBoundingClientRect()")).await?;
            page.evaluate::<()>(&format!("{figure}.start()"), Vec::new()).await?;
            wait_in_figure(page, "[data-role=leader]").await?;
            let live = centres(page, FIGURE_DOCUMENT, "new DOMPoint()").await?;
            ensure_steady(&still, &live).with_context(|| format!("{path:?} at {width} px"))?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn every_kind_of_page_uses_the_shipped_font() -> Result<()> {
    with_page_under("font", "switchyard/", async |page| {
        let is_used = "return [...document.fonts].some((face) => face.family === 'Inter' && face.status === 'loaded') || null";
        for path in ["scenarios/en/", "learn/en/queues.html", "lab/", "embed/", "play/"] {
            page.load(path).await?;
            page.wait_for(path, async || page.evaluate::<Option<bool>>(is_used, Vec::new()).await).await?;
        }
        let export = "return decodeURIComponent(switchyardImageUrl('<svg></svg>'))";
        let image: String = page.evaluate(export, Vec::new()).await?;
        ensure!(image.matches("data:font/woff2").count() == 2, "an exported image lacks the font");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn landing_page_redirects_old_links_and_follows_the_chosen_language() -> Result<()> {
    with_page_under("first_page_leads", "switchyard/", async |page| {
        let wait_for_path = async |expected: &str| {
            let has_arrived = async || {
                Ok(page
                    .evaluate::<String>(PATH, Vec::new())
                    .await?
                    .starts_with(expected)
                    .then_some(()))
            };
            page.wait_for(expected, has_arrived).await
        };
        page.open_and_pause().await?;
        page.current_link().await?;
        let address = page.client.current_url().await?;
        let fragment = address.fragment().unwrap_or_default().to_owned();
        let snapshot = page.snapshot().await?;
        page.load(&format!("#{fragment}")).await?;
        wait_for_path("/switchyard/play/#").await?;
        page.wait_for("the same moment", async || {
            Ok((page.snapshot().await? == snapshot).then_some(()))
        })
        .await?;

        page.load("").await?;
        wait_for_path("/switchyard/").await?;
        page.client.execute("document.querySelector('[data-lang]').click()", Vec::new()).await?;
        wait_for_path("/switchyard/zh/").await?;
        page.load("").await?;
        wait_for_path("/switchyard/zh/").await?;
        // An explicit choice of language overrides the stored one.
        page.client.execute("document.querySelector('[data-lang]').click()", Vec::new()).await?;
        wait_for_path("/switchyard/").await?;
        ensure!(
            page.evaluate::<String>("return document.documentElement.lang", Vec::new()).await?
                == "en"
        );
        page.client.execute("document.querySelector('#featured li a').click()", Vec::new()).await?;
        wait_for_path("/switchyard/play/").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn landing_page_fits_every_screen_and_is_accessible() -> Result<()> {
    let Some(accessibility_checker) = axe_source()? else { return Ok(()) };
    with_page("first_page_fits", async |page| {
        for (path, scheme) in [("", "light"), ("zh/", "dark")] {
            emulate_media(
                page,
                &[("prefers-color-scheme", scheme), ("prefers-reduced-motion", "reduce")],
            )
            .await?;

            for width in [1440, 1024, 768, 390, 320] {
                page.set_viewport(width, 800).await?;
                page.load(path).await?;
                let overflow = page.evaluate::<i32>(HORIZONTAL_OVERFLOW, Vec::new()).await?;
                ensure!(overflow <= 0, "{path:?} is {overflow} px wider than {width}");

                if [1440, 320].contains(&width) {
                    page.client
                        .execute(
                            "document.querySelectorAll('details').forEach(one => one.open = true)",
                            Vec::new(),
                        )
                        .await?;
                    check_accessibility(
                        page,
                        &accessibility_checker,
                        &format!("{path:?} in {scheme}, {width} px"),
                    )
                    .await?;
                }
            }
        }
        Ok(())
    })
    .await
}
