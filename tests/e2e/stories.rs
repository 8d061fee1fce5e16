//! Tests of stories: following the opening one, and recording one for another site.

use anyhow::{Context, Result, ensure};
use fantoccini::{Locator, key::Key};
use switchyard::clock::Time;

use crate::accessibility::{axe_source, check_accessibility};
use crate::embed::ThirdPartySite;
use crate::files::open_file;
use crate::harness::{Page, with_page};

/// Waits for the story's sentence to contain `phrase`.
async fn expect_sentence(page: &Page, phrase: &str) -> Result<()> {
    page.expect_text("story-say", &[phrase]).await.map(drop)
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
        if let Some(axe) = axe_source()? {
            check_accessibility(page, &axe, "a story").await?;
        }
        page.press(&[Key::PageDown]).await?;
        expect_sentence(page, "until its timer runs out").await?;

        crash(page, "n1").await?;
        page.expect_text("story-hint", &["You have changed the run"]).await?;
        ensure!(page.text("story-say").await?.is_none());
        page.click("story-next").await?;
        let sentence = page.expect_text("story-say", &["asks the others"]).await?;
        ensure!(!sentence.contains("n1"), "{sentence}");

        for node in ["n2", "n3"] {
            crash(page, node).await?;
        }
        page.expect_text("story-next", &["Keep exploring"]).await?;
        page.click("story-back").await?;
        expect_sentence(page, &sentence).await?;
        ensure!(page.client.current_url().await?.fragment() == Some("story=raft"));

        page.click("story-leave").await?;
        page.expect_text("scenario", &["Raft sandbox"]).await?;
        Ok(())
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
        page.click("story-next").await?;
        expect_sentence(page, "It has crashed.").await?;
        let health = page.attribute("[data-testid=control-n1]", "data-health").await?;
        ensure!(health.as_deref() == Some("crashed"), "{health:?}");
        page.click("story-next").await?;
        expect_sentence(page, "Another node leads.").await?;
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

        let file = "version: 1\ntitle: Mine\nscenario: figure-8\nsteps:\n- say: One.\n- {when: three leaders, say: Two.}";
        open_file(page, "mine.yaml", file.as_bytes()).await?;
        expect_sentence(page, "One.").await?;
        page.click("story-next").await?;
        page.expect_text("story-hint", &["Step 2 never comes"]).await?;
        page.click_all(&["menu", "record"]).await?;
        let sentence = page.find("recorder-say").await?.prop("value").await?;
        ensure!(sentence.as_deref() == Some("One."), "{sentence:?}");
        Ok(())
    })
    .await
}
