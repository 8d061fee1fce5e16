//! Tests of the picture of a system of tiers outside the builder: in the playground and in embeds.

use crate::harness::{Page, with_page};
use crate::resilience::expect_accessible;
use anyhow::{Context, Result};
use fantoccini::{Locator, key::Key};
use switchyard::clock::Time;

async fn open_embed(page: &Page, options: &str) -> Result<()> {
    page.client.goto("about:blank").await?;
    let address = format!("{}embed/#scenario=connection-pool&at=9s{options}", page.address);
    Ok(page.client.goto(&address).await?)
}

async fn press_on(page: &Page, selector: &str, key: Key) -> Result<()> {
    page.wait_for_js(selector, &format!("one('{selector}')")).await?;
    Ok(page.client.find(Locator::Css(selector)).await?.send_keys(&key).await?)
}

#[tokio::test]
async fn the_playground_explains_a_system_and_leads_to_the_builder() -> Result<()> {
    with_page("system_in_playground", async |page| {
        page.simulate_first_visit().await?;
        page.open_at("connection-pool", Time(7_000_000)).await?;
        page.find("ghost").await?;
        expect_accessible(page, "the chart over time").await?;

        page.click("one-request").await?;
        page.click("request-median").await?;
        page.expect_text("waterfall", &["the pool for database"]).await?;
        press_on(page, "[data-member=segments]", Key::End).await?;
        let tip = "one('[data-member=segments]:focus text')";
        let is_shown =
            format!("{tip}?.textContent == 'Working 100 ms' && getComputedStyle({tip}).visibility == 'visible'");
        page.wait_for_js("the length of the query", &is_shown).await?;
        expect_accessible(page, "the waterfall").await?;

        // The middle of the card is a little before the middle of the 25 seconds.
        page.click("over-time").await?;
        page.click("time-chart").await?;
        page.expect_text("time", &["0:1"]).await?;
        page.expect_text("chain", &["connection"]).await?;

        press_on(page, "[data-touch=tier-1]", Key::Enter).await?;
        page.wait_for_js("the inspector", "one('#subject')?.textContent == 'db'").await?;
        page.click("lead-do").await?;
        page.click("build-close").await?;
        page.expect_text("lead-do", &["Open in the builder"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn an_embedded_system_fits_a_small_figure_and_opens_in_the_builder() -> Result<()> {
    with_page("system_in_embed", async |page| {
        page.simulate_first_visit().await?;
        page.set_viewport(720, 420).await?;
        open_embed(page, "").await?;
        page.find("gateway").await?;
        open_embed(page, "&views=main").await?;
        let is_alone = "one('.system-diagram text') && !one('.system-trend')";
        page.wait_for_js("the diagram alone", is_alone).await?;

        open_embed(page, "&views=subject").await?;
        page.expect_text("chain", &["of requests fail"]).await?;
        let fits = "['html', '.system-picture', '.system-diagram .drawing'].every(
            part => one(part).scrollHeight <= one(part).clientHeight)";
        page.wait_for_js("no scrolling", fits).await?;
        expect_accessible(page, "the embedded system").await?;
        press_on(page, "[data-testid=knob]", Key::End).await?;
        page.wait_for_js(
            "a cure",
            "one('.system-trend').textContent.includes('Connections = 4') && !one('.symptom')",
        )
        .await?;

        page.expect_text("outside", &["Open in the builder"]).await?;
        let stay = "addEventListener('click', event => event.preventDefault()); return true";
        page.evaluate::<bool>(stay, Vec::new()).await?;
        page.click("outside").await?;
        let link = page.attribute("[data-testid=outside]", "href").await?.context("a link")?;
        page.client.goto(&link).await?;
        page.wait_for_js("the builder", "one('.builder .system-diagram')").await
    })
    .await
}
