//! Resilience: an outage is caused and cured, failures have reasons, and detectors, alerts and
//! spares have metrics.

use crate::accessibility::{axe_source, check_accessibility};
use crate::harness::{Page, sample_evenly, with_page};
use anyhow::{Result, ensure};
use fantoccini::key::Key;
use switchyard::clock::Time;

pub async fn open_at_second(page: &Page, scenario_key: &str, seconds: u64) -> Result<()> {
    page.open_at(scenario_key, Time(seconds * 1_000_000)).await
}

async fn wait_for_number(page: &Page, id: &str, predicate: fn(f64) -> bool) -> Result<()> {
    page.wait_for(id, async || {
        Ok(page
            .text(id)
            .await?
            .and_then(|text| text.parse().ok())
            .filter(|number| predicate(*number))
            .map(drop))
    })
    .await
}

/// Fails if axe-core reports a violation on the current page. Does nothing if axe-core is
/// unavailable.
pub async fn expect_accessible(page: &Page, description: &str) -> Result<()> {
    let Some(axe) = axe_source()? else { return Ok(()) };
    check_accessibility(page, &axe, description).await
}

#[tokio::test]
async fn three_clicks_make_an_outage_and_cure_it() -> Result<()> {
    with_page("three_clicks", async |page| {
        page.simulate_first_visit_with_cluster_view().await?;
        // `sample_evenly` keeps one case, unless the tests run with `--all`.
        for (width, height) in sample_evenly(1, [(1440, 900), (390, 844)]) {
            page.set_viewport(width, height).await?;
            page.open_default().await?;
            page.choose_scenario("retry-storm").await?;
            wait_for_number(page, "goodput", |rate| rate > 40.0).await?;

            page.expect_text("lead-do", &["Stall w1 for 1"]).await?;
            page.click("lead-do").await?;
            page.expect_text("lead", &["the outage is not"]).await?;
            wait_for_number(page, "goodput", |rate| rate == 0.0).await?;
            wait_for_number(page, "served", |rate| rate > 80.0).await?;
            ensure!(
                page.evaluate::<bool>(
                    "return !!document.querySelector('[data-testid=worker] [aria-label*=\"has left\"]')",
                    Vec::new()
                )
                .await?,
                "no grey task"
            );

            page.expect_text("lead-do", &["Last in, first out"]).await?;
            page.click("lead-do").await?;
            page.expect_text("lead", &["in time again"]).await?;
            wait_for_number(page, "goodput", |rate| rate > 50.0).await?;

            let in_sight =
                "const box = document.querySelector('.board .chart').getBoundingClientRect();
                return box.top > 0 && box.bottom < innerHeight - 60 && box.right < innerWidth";
            ensure!(
                page.evaluate::<bool>(in_sight, Vec::new()).await?,
                "{width} px: the chart is out of sight"
            );
        }

        page.set_playing(false).await?;
        page.find("stall-length").await?.send_keys(&Key::Home).await?;
        page.expect_text("stall", &["100 ms"]).await?;
        expect_accessible(page, "the board").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn six_lanes_show_which_cures_work() -> Result<()> {
    with_page("six_lanes", async |page| {
        open_at_second(page, "metastable", 25).await?;
        page.type_text("v").await?;
        // A race runs the scenario under several policies side by side, one per lane.
        for (lane, name) in
            ["Unchanged", "jitter", "budget", "breaker", "Short queue", "Last in"].into_iter().enumerate()
        {
            page.expect_text(&format!("lane-{lane}-name"), &[name]).await?;
        }
        for (lane, outage) in [(0, "19"), (1, "19"), (4, "1 s")] {
            let script = format!(
                "return document.querySelector('[data-testid=lane-{lane}-clients_outage]')?.textContent ?? ''"
            );
            page.wait_for(outage, async || {
                Ok(page.evaluate::<String>(&script, Vec::new()).await?.starts_with(outage).then_some(()))
            })
            .await?;
        }
        page.expect_text("race-verdict", &["Fewest failed"]).await?;
        expect_accessible(page, "the race").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn failed_request_distinguishes_an_open_breaker_from_a_dead_server() -> Result<()> {
    with_page("a_failed_request", async |page| {
        open_at_second(page, "breaker-or-outage", 7).await?;
        page.expect_text("patience", &["gave up", "breaker open"]).await?;
        page.click("tab-resilience").await?;
        page.click("failure").await?;
        page.expect_text("why-chain", &["own circuit breaker is open", "gobreaker"]).await?;
        page.evaluate::<()>(
            "document.querySelectorAll('[data-testid=failure]')[1].click()",
            Vec::new(),
        )
        .await?;
        page.expect_text("why-chain", &["no server can be reached"]).await?;
        expect_accessible(page, "the panel").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_detector_is_changed_in_a_run_and_alarms_and_spares_are_shown() -> Result<()> {
    with_page("a_detector", async |page| {
        open_at_second(page, "detect-timeout", 19).await?;
        page.set_speed("+", "5×").await?;
        page.click("tab-resilience").await?;
        page.expect_text("detector-messages", &["1.0"]).await?;

        page.select_option("detect-0", "swim").await?;
        page.select_option("heal-0", "restart").await?;
        page.set_playing(true).await?;
        page.expect_text("healing", &["restarted × 1"]).await?;
        page.set_playing(false).await?;
        page.find("suspicion").await?;
        expect_accessible(page, "detection").await?;

        page.click("tab-events").await?;
        page.wait_for_event("suspects w3").await?;

        let others = [
            ("alarms", 15, "alarm", "firing"),
            ("cold-standby", 9_000_000, "formula", "99.68"),
            ("retry-layers", 9, "layers", "database ×"),
        ];
        for (key, seconds, id, expected) in sample_evenly(1, others) {
            open_at_second(page, key, seconds).await?;
            page.click("tab-resilience").await?;
            page.expect_text(id, &[expected]).await?;
            expect_accessible(page, key).await?;
        }
        Ok(())
    })
    .await
}
