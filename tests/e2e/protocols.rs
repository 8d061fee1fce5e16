//! Tests of the side-by-side comparison of consensus protocols (one lane each), the protocol
//! selector, and deliberately broken protocol rules.

use anyhow::{Context, Result, ensure};
use switchyard::{builtin, clock::Time, link};

use crate::harness::{Page, with_page};

/// Returns the numbers in the row `label` of the comparison table.
async fn row(page: &Page, label: &str) -> Result<Vec<f64>> {
    let script = "const row = [...document.querySelectorAll('.protocols tr')].find(row => row.cells[0].textContent == arguments[0]);
        return [...row.querySelectorAll('td span')].map(cell => parseFloat(cell.textContent))";
    page.evaluate(script, vec![label.into()]).await
}

async fn count(page: &Page, selector: &str) -> Result<usize> {
    page.evaluate("return document.querySelectorAll(arguments[0]).length", vec![selector.into()])
        .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn one_click_crashes_three_leaders_and_the_protocols_recover_differently() -> Result<()> {
    with_page("three_protocols", async |page| {
        let mut scenario = builtin::scenario("protocols-crash").context("the scenario is built in")?;
        scenario.script.truncate(1);
        page.open(&format!("#{}", link::encode(&scenario, &[], Time(602_000), None))).await?;
        page.expect_text("protocols", &["term 1", "ballot 1.1", "epoch 1", "proposer n1", "settle 20"]).await?;
        ensure!(count(page, ".protocol:has([data-testid=message])").await? == 3, "each lane shows its messages");
        page.expect_text("lead-do", &["Crash the leader"]).await?;
        page.click("lead-do").await?;
        page.expect_text("lead", &["The leader is gone"]).await?;
        ensure!(count(page, "[data-testid=control-n1][data-health=crashed]").await? == 3);
        page.set_playing(true).await?;
        page.expect_text("lead", &["Not yet: Zab"]).await?;
        page.expect_text("lead", &["All answer again", "Zab only after"]).await?;
        page.set_playing(false).await?;
        for (lane, election) in
            [["term 2", "votes"], ["ballot 2.", "promises"], ["epoch 2", "histories"]].iter().enumerate()
        {
            page.expect_text(&format!("protocol-{lane}"), election).await?;
        }
        ensure!(count(page, "[data-role=leader][data-health=up]").await? == 3);
        let messages = row(page, "Messages per command").await?;
        let outage = row(page, "Longest outage").await?;
        ensure!(messages[2] > messages[0] + 3.0 && outage[2] > outage[0].max(outage[1]), "{messages:?} {outage:?}");
        ensure!(row(page, "Acknowledged writes lost").await? == [0.0; 3]);

        // The URL records all compared protocols and the crash.
        page.wait_for("the crash in the address", async || Ok((page.current_link().await?.at > Time(800_000)).then_some(())))
            .await?;
        page.client.refresh().await?;
        page.expect_text("lead", &["All answer again"]).await?;
        ensure!(row(page, "Longest outage").await? == outage);
        page.set_viewport(390, 844).await?;
        let overflow = "const view = document.querySelector('.protocols'); return view.scrollWidth - view.clientWidth";
        ensure!(page.evaluate::<i32>(overflow, Vec::new()).await? == 0);
        page.set_viewport(1440, 900).await?;
        page.type_text("z").await?;
        page.expect_text("said", &["All answer again"]).await?;
        ensure!(count(page, "[data-testid=ring]").await? == 3, "all lanes are presented");
        page.type_text("z").await?;
        page.find("protocols").await?;

        page.evaluate::<()>("document.querySelector('[data-testid=protocol-2] h2 button').click()", Vec::new()).await?;
        page.expect_text("tab-terms", &["Epochs"]).await?;
        page.click("control-n2").await?;
        page.expect_text("inspector", &["epoch 2", "acceptedEpoch", "lastZxid"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_broken_rule_is_chosen_named_and_traced_to_its_causes() -> Result<()> {
    with_page("a_broken_rule", async |page| {
        page.open_and_pause().await?;
        for id in ["menu", "open-protocols", "rules-zab", "break-two_epochs", "run-protocols"] {
            page.click(id).await?;
        }
        page.expect_text("protocol-1", &["Zab", "broken on purpose", "proposals of the old epoch"])
            .await?;
        for id in ["other-protocols", "rules-raft", "show-vote_forgotten"] {
            page.click(id).await?;
        }
        page.expect_text("mistake", &["What if the vote were not on disk?"]).await?;
        page.expect_text("harm", &["election safety"]).await?;
        page.click("harm").await?;
        page.expect_text("inspector", &["safety violated", "votes for"]).await?;
        page.wait_for("the run in the address", async || {
            Ok(page.current_link().await?.scenario.title.contains("vote").then_some(()))
        })
        .await?;
        page.client.refresh().await?;
        page.expect_text("mistake", &["broken on purpose"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn without_workers_the_ring_of_replicas_has_the_whole_width() -> Result<()> {
    with_page("a_ring_without_workers", async |page| {
        let scenario = builtin::scenario("paxos-lock").context("the scenario is built in")?;
        page.open(&format!("#{}", link::encode(&scenario, &[], Time(100_000), None))).await?;
        page.expect_text("picture", &["lock holder"]).await?;
        page.find("logs").await?;
        page.click("closer").await?;
        let fills_picture =
            "one('[data-ring]').getBoundingClientRect().width > 0.9 * one('.picture').offsetWidth";
        page.wait_for_js("a large ring", fills_picture).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn an_embedded_comparison_has_all_its_lanes() -> Result<()> {
    with_page("an_embedded_comparison", async |page| {
        page.open_default().await?;
        let address = page.client.current_url().await?.join("../embed/?scenario=protocols-order&at=900ms")?;
        page.client.goto(address.as_str()).await?;
        let read_logs =
            "return [...document.querySelectorAll('.log-end')].map(log => log.textContent.replace(/[^A-Z]/g, ''))";
        page.wait_for("three logs", async || {
            Ok((page.evaluate::<Vec<String>>(read_logs, Vec::new()).await? == ["CBD", "CD", "CD"]).then_some(()))
        })
        .await
    })
    .await
}
