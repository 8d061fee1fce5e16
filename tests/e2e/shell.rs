//! Tests of what surrounds the picture: the header, the scenario chooser and the playback bar.

use crate::harness::{Page, with_page};
use crate::resilience::expect_accessible;
use anyhow::{Result, ensure};
use fantoccini::{Locator, key::Key};
use switchyard::clock::Time;

/// Lists the controls in the window. A group in the picture that Tab reaches as a whole counts once.
const CONTROLS: &str = "
    return [...document.querySelectorAll('a[href], button, input, select, summary, [tabindex=\"0\"]')]
        .filter((one) => one.checkVisibility() && one.getBoundingClientRect().bottom > 0)
        .map((one) => one.ariaLabel ?? one.dataset.testid ?? one.textContent)";

/// Lists the labels of the timeline that overlap another one.
const OVERLAPPING_LABELS: &str = "
    const labels = [...document.querySelectorAll('.moment b')].map((one) => [one.textContent, one.getBoundingClientRect()]);
    const overlap = (a, b) => a !== b && a.top === b.top && a.left < b.right && b.left < a.right;
    return labels.filter(([, a]) => labels.some(([, b]) => overlap(a, b))).map(([text]) => text)";

#[tokio::test]
async fn the_opening_is_the_sandbox_with_few_controls() -> Result<()> {
    with_page("opening_controls", async |page| {
        page.simulate_first_visit().await?;
        page.open("").await?;
        page.expect_text("scenario", &["Raft sandbox"]).await?;
        ensure!(page.client.find(Locator::Css("h1")).await?.text().await? == "Switchyard");
        page.set_playing(false).await?;
        for (width, height) in [(1366, 650), (390, 664)] {
            page.set_viewport(width, height).await?;
            let controls: Vec<String> = page.evaluate(CONTROLS, Vec::new()).await?;
            ensure!((10..=23).contains(&controls.len()), "at {width} px: {controls:?}");
            // A phone has the picture's hint in a row below it.
            let has_room =
                "one('.picture').clientHeight + one('.gesture-hint').clientHeight >= 430";
            page.wait_for_js("room for the picture", has_room).await?;
        }
        page.set_viewport(1366, 650).await?;
        page.click("closer").await?;
        let shows_messages = "one('[data-testid=tab-lanes]')?.ariaSelected === 'true' && one('.pair').checkVisibility()";
        page.wait_for_js("the messages", shows_messages).await
    })
    .await
}

#[tokio::test]
async fn the_chooser_has_twelve_pictures_a_search_and_the_gallery() -> Result<()> {
    with_page("chooser", async |page| {
        page.open_and_pause().await?;
        page.click("scenario").await?;
        let pictures = "[...document.querySelectorAll('.picture-cards img')].filter((it) => it.naturalWidth).length === 12";
        page.wait_for_js("twelve pictures", pictures).await?;
        expect_accessible(page, "the chooser").await?;
        page.client.find(Locator::Css("[href='#story=gang-deadlock'] img")).await?.click().await?;
        page.expect_text("story-say", &["All eight processors are busy"]).await?;

        page.click("scenario").await?;
        page.expect_focus("scenario-words").await?;
        page.type_text("<b>?").await?;
        page.expect_text("scenario-count", &["0 scenarios"]).await?;
        page.fill("scenario-words", "Stride").await?;
        page.press(&[Key::Down]).await?;
        page.expect_focus("choose-stride").await?;
        page.press(&[Key::Up]).await?;
        page.expect_focus("scenario-words").await?;
        page.press(&[Key::Enter]).await?;
        page.expect_text("scenario", &["Stride"]).await?;
        // The story has ended, which passes the focus to the stage.
        page.wait_for_js("the focus on the stage", "one('#stage:focus')").await?;
        page.click("scenario").await?;
        page.expect_focus("scenario-words").await?;
        page.press(&[Key::Escape]).await?;
        page.expect_focus("scenario").await?;

        page.click_all(&["scenario", "gallery"]).await?;
        page.wait_for_js("the gallery", "location.pathname.endsWith('scenarios/en/index.html')").await
    })
    .await
}

#[tokio::test]
async fn build_offers_the_templates_each_time_and_keeps_the_run() -> Result<()> {
    with_page("build_link", async |page| {
        let is_current = |name| format!("one('.top [aria-current=true]').innerText === '{name}'");
        page.open_at("stride", Time(3_000_000)).await?;
        for _ in 0..2 {
            page.client.find(Locator::LinkText("Build")).await?.click().await?;
            page.find("templates").await?;
            page.wait_for_js("Build", &is_current("Build")).await?;
            page.press(&[Key::Escape]).await?;
            page.wait_for_js("the dialog to close", "!one('dialog')").await?;
            page.wait_for_js("Play", &is_current("Play")).await?;
        }
        ensure!(page.current_link().await?.at == Time(3_000_000));
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_timeline_has_times_terms_and_the_result_where_the_work_ends() -> Result<()> {
    with_page("timeline_labels", async |page| {
        page.open_at("stride", Time::ZERO).await?;
        page.expect_text("marks", &["10 s", "20 s", "result"]).await?;
        page.client.find(Locator::Css(".moment.result b")).await?.click().await?;
        page.expect_text("time", &["0:08.0"]).await?;

        page.open_at("leader-crash", Time(15_000_000)).await?;
        page.expect_text("term-bands", &["Term 1: n", "Term 2: n"]).await?;
        page.expect_text("marks", &["crashes", "restarts"]).await?;
        for width in [1366, 700, 320] {
            page.set_viewport(width, 700).await?;
            page.wait_for(&format!("labels that stay apart at {width} px"), async || {
                let overlapping: Vec<String> =
                    page.evaluate(OVERLAPPING_LABELS, Vec::new()).await?;
                Ok(overlapping.is_empty().then_some(()))
            })
            .await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_speed_slider_takes_one_click_follows_the_keys_and_returns_to_auto() -> Result<()> {
    with_page("speed_slider", async |page| {
        page.simulate_first_visit().await?;
        page.open_at("stride", Time::ZERO).await?;
        expect_chosen_speed(page, "auto").await?;
        page.click("speed-choice").await?;
        page.expect_text("speed", &["10×"]).await?;
        page.type_text("-").await?;
        expect_chosen_speed(page, "5×").await?;

        page.set_viewport(390, 664).await?;
        page.click_all(&["menu", "menu-speed"]).await?;
        for speed in ["5×", "2×", "1×", "auto", "1/2×"] {
            page.press(&[Key::Left]).await?;
            expect_chosen_speed(page, speed).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_narrow_figure_has_the_other_playback_controls_in_a_menu() -> Result<()> {
    with_page("figure_menu", async |page| {
        page.set_viewport(320, 560).await?;
        page.client.goto(&format!("{}embed/?scenario=leader-crash&at=3s", page.address)).await?;
        page.expect_text("time", &["0:03.000"]).await?;
        for (button, time) in [("start", "0:00.000"), ("end", "0:03.000")] {
            page.click(button).await?;
            page.expect_text("time", &[time]).await?;
        }
        page.click("menu").await?;
        expect_accessible(page, "a figure's menu").await?;
        // This figure keeps a constant speed, so no stop lies between 1× and 1/2×.
        page.find("menu-speed").await?.send_keys(&Key::Left).await?;
        expect_chosen_speed(page, "1/2×").await?;
        page.click_all(&["menu-branches", "fork"]).await?;
        page.find("twig-0").await?;
        page.press(&[Key::Escape]).await?;
        page.click("open-stops").await?;
        page.wait_for_js("the breakpoints", "one('dialog .stop-form')").await
    })
    .await
}

async fn expect_chosen_speed(page: &Page, speed: &str) -> Result<()> {
    let is_chosen = format!("one('[data-testid=speed-choice]').ariaValueText === '{speed}'");
    page.wait_for_js(speed, &is_chosen).await
}
