//! Tests of the placement funnel, which shows how filters and scores narrow down the nodes for a
//! container or task.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::{
    files::open_file,
    harness::{Page, with_page},
};

/// Returns the texts of all elements in the first funnel that match `selector`.
async fn texts(page: &Page, selector: &str) -> Result<Vec<String>> {
    let script = "
        const funnel = document.querySelector('[data-testid=funnel]');
        return [...(funnel?.querySelectorAll(arguments[0]) ?? [])].map((one) => one.textContent.trim());";
    page.evaluate(script, vec![json!(selector)]).await
}

#[tokio::test]
#[ignore = "with --all"]
async fn funnel_explains_placed_and_pending_containers() -> Result<()> {
    with_page("a_container_says_why_it_is_where_it_is", async |page| {
        page.open_and_pause().await?;
        page.choose_scenario("kube-funnel").await?;
        page.set_playing(false).await?;
        page.click_timeline(0.9).await?;
        page.click("service-web").await?;
        page.click("container-web-4").await?;
        page.expect_text("funnel", &["Nodes", "Taints", "Spread", "Chosen", "3 ruled out"]).await?;
        let remaining = texts(page, ".funnel-stages b").await?;
        ensure!(remaining == ["5", "4", "2", "2", "1"], "{remaining:?}");
        // The best node comes first, and the scores in its column add up to its total.
        let headings = texts(page, "thead th").await?;
        ensure!(headings[1].starts_with('✓') && headings.len() == 3, "{headings:?}");
        let script = "
            const rows = [...document.querySelectorAll('[data-testid=funnel-scores] tbody tr')];
            return rows.map((row) => Number(row.cells[1].firstChild.textContent));";
        let scores: Vec<i64> = page.evaluate(script, Vec::new()).await?;
        let totals = texts(page, "tfoot td").await?;
        ensure!(totals[0] == scores.iter().sum::<i64>().to_string(), "{scores:?} {totals:?}");

        page.click("service-batch").await?;
        page.click("container-batch-6").await?;
        page.expect_text("inspector", &["batch-6", "pending", "4 no room now"]).await?;
        page.expect_text("funnel", &["5 ruled out", "vault", "cpu: 1 requested, 0.5 free of 4"])
            .await?;
        let remaining = texts(page, ".funnel-stages b").await?;
        ensure!(remaining == ["5", "4", "0", "0", "0"], "{remaining:?}");
        Ok(())
    })
    .await
}

const TASKS: &str = "
version: 1
nodes: [{name: small, cpu: 2}, {name: large, cpu: 4}]
policies: {binding: late, place: kube}
workload: [{tasks: [{name: one, cpu: 3, work: 9s}, {name: two, cpu: 2, work: 9s}, {name: three, cpu: 2, work: 1s}]}]
";

#[tokio::test]
#[ignore = "with --all"]
async fn waiting_task_shows_what_each_node_lacks() -> Result<()> {
    with_page("a_task_that_waits_says_what_each_node_lacks", async |page| {
        page.open_and_pause().await?;
        open_file(page, "tasks.yaml", TASKS.as_bytes()).await?;
        page.set_playing(false).await?;
        page.click_timeline(0.2).await?;
        page.dispatch_click("[data-testid=central-queue] [data-testid=slot]").await?;
        page.expect_text(
            "prospect",
            &[
                "no node can take it now",
                "cpu: 2 requested, 1 free of 4",
                "cpu: 2 requested, 0 free of 2",
            ],
        )
        .await?;
        page.click_timeline(0.95).await?;
        page.expect_text("inspector", &["three", "was assigned to large", "Chosen"]).await?;
        ensure!(page.text("prospect").await?.is_none(), "it waits no more");
        Ok(())
    })
    .await
}
