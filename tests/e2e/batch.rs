//! Tests of the batch view: the stages of jobs, the shares of queues, and a race (a side-by-side
//! comparison) between batch scheduler settings.

use crate::harness::with_page;
use crate::resilience::{expect_accessible, open_at_second};
use anyhow::Result;

#[tokio::test]
#[ignore = "with --all"]
async fn jobs_show_their_stages_and_a_race_frees_two_gangs() -> Result<()> {
    with_page("jobs_show_their_stages", async |page| {
        page.simulate_first_visit_with_cluster_view().await?;
        open_at_second(page, "mapreduce", 210).await?;
        page.expect_text("batch-job", &["map 64 of 64 done", "reduce 12 of 12 done", "done after"])
            .await?;
        open_at_second(page, "team-queues", 90).await?;
        page.expect_text("batch-queue", &["production", "50 %, guaranteed 50 %"]).await?;
        page.expect_text("batch-preempted", &["12"]).await?;
        expect_accessible(page, "the jobs").await?;
        open_at_second(page, "gang-deadlock", 110).await?;
        page.expect_text("batch-job", &["holds slots for 4"]).await?;
        page.expect_text(
            "narration",
            &["12 tasks are unfinished, stuck since 0:18.025", "(deadlock)"],
        )
        .await?;
        // The key V starts the race, which shows each setting in a lane.
        page.type_text("v").await?;
        page.expect_text("lane-1-name", &["gangs: backfill"]).await?;
        page.expect_text("race-verdict", &["B", "Most jobs done: 3, against 1"]).await?;
        Ok(())
    })
    .await
}
