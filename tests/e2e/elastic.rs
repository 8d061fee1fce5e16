//! Tests of the autoscaler charts, and of the Pareto frontier in a race (a side-by-side comparison)
//! between autoscaler settings.

use crate::harness::with_page;
use crate::resilience::{expect_accessible, open_at_second};
use anyhow::{Result, ensure};

#[tokio::test]
#[ignore = "with --all"]
async fn node_pools_have_their_charts_and_their_frontier() -> Result<()> {
    with_page("node_pools", async |page| {
        open_at_second(page, "node-pools", 600).await?;
        page.expect_text("elastic", &["bill so far", "Containers", "Nodes in service"]).await?;
        // The key `v` opens the race, which has one lane per setting.
page.type_text("v").await?;
        page.expect_text("lane-1-name", &["target: 40"]).await?;
        page.expect_text("race-verdict", &["On the Pareto frontier"]).await?;
        let count_positions =
            "return new Set([...document.querySelectorAll('.frontier .letter')].map(dot => dot.style.left)).size";
        ensure!(page.evaluate::<u32>(count_positions, Vec::new()).await? > 2, "the lanes have the same bill");
        expect_accessible(page, "the frontier").await
    })
    .await
}
