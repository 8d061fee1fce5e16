//! Tests of stories: following the opening one, and recording one for another site.

use anyhow::{Context, Result, ensure};
use fantoccini::{Locator, key::Key};
use switchyard::clock::Time;

use crate::accessibility::{axe_source, check_accessibility};
use crate::embed::{ThirdPartySite, call_figure, figure_element_html};
use crate::export::{RECORD_DOWNLOADS, download};
use crate::files::open_file;
use crate::harness::{Page, scratch_dir, with_page};
use crate::sharing::copy_share_link;
use crate::snippet::open_embed_dialog;

/// Waits for the story's sentence to contain `phrase`.
async fn expect_sentence(page: &Page, phrase: &str) -> Result<()> {
    page.expect_text("story-say", &[phrase]).await.map(drop)
}

/// Waits for the motion of the step with this `number` to end.
async fn wait_for_step(page: &Page, number: usize) -> Result<()> {
    page.wait_for_js("the end of the motion", &format!("one('[data-step=\"{number}\"]')")).await
}

async fn crash(page: &Page, node: &str) -> Result<()> {
    page.click_all(&[&format!("control-{node}"), "card-crash"]).await
}

/// Adds a step with this `sentence` to the recording.
async fn add_step(page: &Page, sentence: &str) -> Result<()> {
    page.click("recorder-add").await?;
    page.expect_focus("recorder-say").await?;
    page.type_text(sentence).await
}

#[tokio::test]
async fn the_opening_story_waits_and_survives_interference() -> Result<()> {
    with_page("the_opening_story", async |page| {
        page.load("play/#story=raft").await?;
        expect_sentence(page, "These five computers").await?;
        page.press(&[Key::PageDown]).await?;
        expect_sentence(page, "until its timer runs out").await?;
        wait_for_step(page, 2).await?;

        crash(page, "n1").await?;
        page.expect_text("story-hint", &["You have changed the run"]).await?;
        ensure!(page.text("story-say").await?.is_none());
        page.click("story-next").await?;
        let sentence = page.expect_text("story-say", &["asks the others"]).await?;
        wait_for_step(page, 3).await?;
        ensure!(!sentence.contains("n1"), "{sentence}");

        for node in ["n2", "n3"] {
            crash(page, node).await?;
        }
        page.expect_text("story-next", &["Keep exploring"]).await?;
        page.click("story-back").await?;
        expect_sentence(page, &sentence).await?;
        page.wait_for_js("the step in the address", "location.hash === '#story=raft&step=3'")
            .await?;

        page.click("story-leave").await?;
        page.expect_text("scenario", &["Raft sandbox"]).await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_story_tells_before_it_moves_and_ends_with_a_trial() -> Result<()> {
    with_page("a_story_ends_with_a_trial", async |page| {
        page.load("play/#story=convoy-fcfs").await?;
        page.click("story-next").await?;
        let is_early = "one('[data-step=\"1\"] .story-say')?.innerText.includes('only 3 s each')";
        page.wait_for_js("the sentence before its step", is_early).await?;

        page.press(&[Key::End]).await?;
        page.expect_text("story-next", &["Try shortest job first"]).await?;
        page.click("story-next").await?;
        page.expect_text("lead", &["The mean wait falls from 17"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_recorded_story_plays_in_a_page_of_another_origin() -> Result<()> {
    with_page("a_recorded_story", async |page| {
        page.open_at("raft-sandbox", Time(10_000_000)).await?;
        page.click_all(&["menu", "record"]).await?;
        add_step(page, "<b>n1</b> leads.").await?;
        page.click("part-logs").await?;
        crash(page, "n1").await?;
        add_step(page, "It has crashed.").await?;
        page.click("play").await?;
        let leader = "[data-role=leader]";
        page.wait_for("a leader", async || page.attribute(leader, "data-testid").await).await?;
        add_step(page, "Another node leads.").await?;
        page.click("part-logs").await?;
        let successor = page.attribute(leader, "data-testid").await?;
        if let Some(axe) = axe_source()? {
            check_accessibility(page, &axe, "the recorder").await?;
        }

        let code = page.find("recorder-embed").await?.prop("value").await?.context("a value")?;
        let host = ThirdPartySite::serve("story", "", &code)?;
        page.client.goto(&host.server.address()).await?;
        page.client.find(Locator::Css("iframe")).await?.enter_frame().await?;
        expect_sentence(page, "<b>n1</b> leads.").await?;
        ensure!(page.text("logs").await?.is_none());
        if let Some(axe) = axe_source()? {
            check_accessibility(page, &axe, "an embedded story").await?;
        }
        page.click("story-next").await?;
        expect_sentence(page, "It has crashed.").await?;
        wait_for_step(page, 2).await?;
        let health = page.attribute("[data-testid=control-n1]", "data-health").await?;
        ensure!(health.as_deref() == Some("crashed"), "{health:?}");
        page.click("story-next").await?;
        expect_sentence(page, "Another node leads.").await?;
        wait_for_step(page, 3).await?;
        ensure!(page.attribute(leader, "data-testid").await? == successor);
        page.find("logs").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_scenario_offers_its_story_and_a_file_can_be_edited_again() -> Result<()> {
    with_page("a_story_file", async |page| {
        page.open("#figure-8").await?;
        page.click("open-story").await?;
        expect_sentence(page, "disagree about entry 2").await?;

        let file = "version: 1\ntitle: Mine\nscenario: figure-8\nsteps:\n- {say: One., point: leader, when: 1 leader}\n- {when: three leaders, say: Two.}";
        open_file(page, "mine.yaml", file.as_bytes()).await?;
        expect_sentence(page, "One.").await?;
        page.click("story-next").await?;
        page.expect_text("story-hint", &["Step 2 never comes"]).await?;
        page.click_all(&["menu", "record"]).await?;
        let sentence = page.find("recorder-say").await?.prop("value").await?;
        ensure!(sentence.as_deref() == Some("One."), "{sentence:?}");
        let point = page.find("recorder-point").await?.prop("value").await?;
        ensure!(point.as_deref() == Some("leader"), "{point:?}");
        Ok(())
    })
    .await
}

/// Goes on until the step with this `number` is told.
async fn go_to_step(page: &Page, number: usize) -> Result<()> {
    let step = async || -> Result<usize> {
        let step = page.attribute("[data-testid=story]", "data-step").await?;
        Ok(step.context("a story")?.parse()?)
    };
    for current in step().await?..number {
        page.click("story-next").await?;
        page.wait_for("the next step", async || Ok((step().await? > current).then_some(())))
            .await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_opening_story_is_shared_and_leads_to_level_1_and_back() -> Result<()> {
    with_page("story_and_game", async |page| {
        page.load("play/#story=raft").await?;
        expect_sentence(page, "These five computers").await?;
        if let Some(axe) = axe_source()? {
            check_accessibility(page, &axe, "a story").await?;
        }
        // The story has made an input by now, and a run with inputs is shared as a replay.
        go_to_step(page, 5).await?;
        let link = copy_share_link(page).await?;
        ensure!(link.ends_with("#story=raft"), "{link}");

        page.client.refresh().await?;
        expect_sentence(page, "A client sends").await?;
        page.press(&[Key::End]).await?;
        page.expect_text("story-hint", &["Zab", "Viewstamped Replication"]).await?;
        page.click_all(&["menu", "present", "story-game"]).await?;
        page.expect_text("exercise", &["Level 1 of 10"]).await?;
        ensure!(page.client.current_url().await?.fragment() == Some("game=1"));

        crate::palette::run_command(page, "step by step").await?;
        expect_sentence(page, "These five computers").await?;
        page.client.back().await?;
        page.expect_text("exercise", &["Level 1 of 10"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_embed_dialog_saves_a_story_as_one_file() -> Result<()> {
    with_page("story_in_one_file", async |page| {
        page.load("play/#story=convoy-fcfs").await?;
        expect_sentence(page, "Three tasks").await?;
        open_embed_dialog(page).await?;
        let snippet = page.find("embed-snippet").await?.prop("value").await?.context("a value")?;
        ensure!(snippet.contains("data-story=\"convoy-fcfs\""), "{snippet}");

        page.evaluate::<bool>(RECORD_DOWNLOADS, vec![]).await?;
        let (.., text) = download(page, "save-html").await?;
        let file = scratch_dir()?.join("story.html");
        std::fs::write(&file, text)?;
        page.client.goto(&format!("file://{}", file.display())).await?;
        expect_sentence(page, "Three tasks").await?;
        page.click("story-next").await?;
        expect_sentence(page, "only 3 s each").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_story_in_one_file_turns_the_slide_after_its_last_step() -> Result<()> {
    with_page("story_on_a_slide", async |page| {
        page.load("play/").await?;
        let file = "version: 1\ntitle: Two steps\nscenario: convoy-fcfs\nsteps: [say: One., say: Two.]";
        open_file(page, "story.yaml", file.as_bytes()).await?;
        page.expect_text("story-hint", &["Every step comes: at 0:00.000 and 0:00.000."]).await?;
        open_embed_dialog(page).await?;
        page.evaluate::<bool>(RECORD_DOWNLOADS, vec![]).await?;
        let (.., text) = download(page, "save-html").await?;

        // The page records the calls of reveal.js's postMessage API.
        let slide = "<script>window.calls = []; addEventListener('message', ({ data }) => typeof data === 'string' && calls.push(data))</script>
            <iframe src=\"framed-story.html\" width=\"900\" height=\"600\"></iframe>";
        let folder = scratch_dir()?;
        std::fs::write(folder.join("framed-story.html"), text)?;
        std::fs::write(folder.join("slide.html"), slide)?;
        page.client.goto(&format!("file://{}", folder.join("slide.html").display())).await?;

        page.client.find(Locator::Css("iframe")).await?.enter_frame().await?;
        expect_sentence(page, "One.").await?;
        let button = page.find("story-next").await?;
        button.send_keys(&Key::PageDown).await?;
        expect_sentence(page, "Two.").await?;
        button.send_keys(&Key::PageDown).await?;
        page.client.enter_parent_frame().await?;
        page.wait_for_js("the key", "calls.length > 0 && document.activeElement === document.body").await?;
        let calls: Vec<String> = page.evaluate("return calls", vec![]).await?;
        ensure!(calls == [r#"{"method":"triggerKey","args":[34]}"#], "{calls:?}");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_figure_is_ready_with_its_story_or_reports_why_not() -> Result<()> {
    with_page("story_in_a_figure", async |page| {
        let figure = figure_element_html(page, "story=\"zab\"");
        let host = ThirdPartySite::serve("story-figure", "", &figure)?;
        page.client.goto(&host.server.address()).await?;
        let state = call_figure(page, "state()").await?;
        ensure!(state["value"]["view"]["now"] == "990ms", "{state}");

        let figure = figure_element_html(page, "story=\"zap\" language=\"zh\"");
        let host = ThirdPartySite::serve("story-unknown", "", &figure)?;
        page.client.goto(&host.server.address()).await?;
        call_figure(page, "start()").await?;
        let error: String = page.evaluate("return heard.error[0].message", vec![]).await?;
        ensure!(error.starts_with("\"zap\" is unknown"), "{error}");
        Ok(())
    })
    .await
}
