//! Tests of the controls around a visualisation: the precomputed run, the knob (a control that
//! varies one setting and compares the results), the side drawer, and the causes of a safety
//! violation.

use crate::harness::with_page;
use crate::resilience::expect_accessible;
use anyhow::{Result, ensure};
use fantoccini::key::Key;
use switchyard::clock::Time;

#[tokio::test]
async fn a_turned_knob_is_compared_with_the_scenario_and_survives_a_reload() -> Result<()> {
    with_page("knob_compares", async |page| {
        page.simulate_first_visit().await?;
        page.set_viewport(1366, 650).await?;
        page.open_at("metastable", Time(1_000_000)).await?;
        page.expect_text("marks", &["w1 stalls", "result"]).await?;
        page.client.find(fantoccini::Locator::Css(".mark.coming b")).await?.click().await?;
        page.expect_text("time", &["0:05.000"]).await?;
        page.press(&[Key::End]).await?;
        page.expect_text("next", &["Retry budget"]).await?;
        page.click("next").await?;
        page.expect_text("next", &["Breaker"]).await?;
        page.wait_for("its link", async || {
            Ok(page.current_link().await?.view.contains_key("knob").then_some(()))
        })
        .await?;
        page.client.refresh().await?;
        page.expect_text(
            "lead",
            &["A retry budget ends the outage after 7", "instead of", "456", "2400"],
        )
        .await?;
        page.expect_text("picture", &["No protection"]).await?;
        expect_accessible(page, "a turned knob").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_headline_that_claims_a_difference_opens_with_both_runs() -> Result<()> {
    with_page("opens_compared", async |page| {
        page.simulate_first_visit().await?;
        page.open_at("mapreduce", Time::ZERO).await?;
        page.expect_text("picture", &["With backup copies", "Without backup copies"]).await?;
        page.expect_text("baseline", &["map: 0 of 64 done"]).await?;
        page.wait_for_js("a passive baseline", "!one('.baseline [data-touch]')").await?;
        page.press(&[Key::End]).await?;
        page.expect_text("lead", &["the job ends after 206"]).await?;
        page.click("next").await?;
        page.expect_text("lead", &["Without copies, the job takes 362"]).await?;
        page.click("next").await?;
        page.expect_text("lead", &["Hedged requests"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn an_embed_shows_both_runs_only_with_its_headline() -> Result<()> {
    with_page("embed_compared", async |page| {
        let embed = format!("{}embed/", page.address);
        let address = |views| format!("{embed}?scenario=convoy-sjf&at=7s&views={views}");
        page.client.goto(&address("headline")).await?;
        page.expect_text("picture", &["done at 3 s", "whole run: mean wait 17 s"]).await?;
        page.expect_text("baseline", &["P1 · 17 s left"]).await?;
        page.client.goto(&address("subject")).await?;
        page.expect_text("picture", &["done at 3 s"]).await?;
        page.wait_for_js("a single run", "!one('.baseline')").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn short_window_shows_a_drawer_next_to_a_legible_picture() -> Result<()> {
    with_page("drawer", async |page| {
        page.simulate_first_visit().await?;
        page.set_viewport(1366, 650).await?;
        page.open_at("lying-disk", Time(6_400_000)).await?;
        page.click("lead-do").await?;
        page.expect_text(
            "why-story",
            &["disk of n2", "commits", "n2 crashes", "is elected", "safety violated"],
        )
        .await?;
        page.wait_for_js("a high picture", "one('.picture').clientHeight > 340").await?;
        expect_accessible(page, "the drawer").await?;
        page.click("tab-log").await?;
        page.wait_for_js(
            "a panel in the drawer",
            "!one('.side').checkVisibility() && one('#panel').clientWidth < 500",
        )
        .await?;
        page.click("widen").await?;
        page.wait_for_js("a wide panel", "one('#panel').clientWidth === innerWidth").await?;
        page.click("tab-details").await?;
        ensure!(page.find("picture").await?.is_displayed().await?, "the picture is not back");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_cause_of_a_violation_may_be_a_deliberate_protocol_bug() -> Result<()> {
    with_page("why_mistake", async |page| {
        page.simulate_first_visit().await?;
        page.open_at("figure-8", Time(200_000)).await?;
        page.client.find(fantoccini::Locator::Css("[data-testid=knob-1]")).await?.click().await?;
        page.expect_text("lead-do", &["Show why"]).await?;
        page.click("lead-do").await?;
        page.expect_text("why-mistake", &["committed by counting"]).await.map(drop)
    })
    .await
}
