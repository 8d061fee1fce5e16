//! Tests of the side-by-side comparison of consensus protocols, the protocol selector, and deliberately broken protocol rules.

use anyhow::{Context, Result, ensure};
use switchyard::{builtin, clock::Time, link};

use crate::harness::{Page, visit};

/// Returns the numbers in the row `label` of the comparison table.
async fn row(page: &Page, label: &str) -> Result<Vec<f64>> {
    let script = "const row = [...document.querySelectorAll('.protocols tr')].find(row => row.cells[0].textContent == arguments[0]);
        return [...row.querySelectorAll('td span')].map(cell => parseFloat(cell.textContent))";
    page.ask(script, vec![label.into()]).await
}

async fn count(page: &Page, selector: &str) -> Result<usize> {
    page.ask("return document.querySelectorAll(arguments[0]).length", vec![selector.into()]).await
}

#[tokio::test]
#[ignore = "with --all"]
async fn one_click_crashes_three_leaders_and_the_protocols_recover_differently() -> Result<()> {
    visit("three_protocols", async |page| {
        let mut scenario = builtin::scenario("protocols-crash").context("it is built in")?;
        scenario.script.truncate(1);
        page.open(&format!("#{}", link::encode(&scenario, &[], Time(602_000), None))).await?;
        page.says("protocols", &["term 1", "ballot 1.1", "epoch 1", "proposer n1", "settle 20"]).await?;
        ensure!(count(page, ".protocol:has(.marks circle:not(.off))").await? == 3, "each lane shows its messages");
        page.says("lead-do", &["Crash the leader"]).await?;
        page.click("lead-do").await?;
        page.says("lead", &["The leader is gone"]).await?;
        ensure!(count(page, "[data-testid=control-n1].crashed").await? == 3);
        page.play(true).await?;
        page.says("lead", &["Not yet: Zab"]).await?;
        page.says("lead", &["All answer again", "Zab only after"]).await?;
        page.play(false).await?;
        for (lane, election) in
            [["Term 2", "votes"], ["Ballot 2.", "promises"], ["Epoch 2", "histories"]].iter().enumerate()
        {
            page.says(&format!("protocol-{lane}"), election).await?;
        }
        ensure!(count(page, ".seat.leader").await? == 3);
        let messages = row(page, "Messages per command").await?;
        let outage = row(page, "Longest outage").await?;
        ensure!(messages[2] > messages[0] + 3.0 && outage[2] > outage[0].max(outage[1]), "{messages:?} {outage:?}");
        ensure!(row(page, "Acknowledged writes lost").await? == [0.0; 3]);

        // The URL records all compared protocols and the crash.
        page.until("the crash in the address", async || Ok((page.link().await?.at > Time(800_000)).then_some(())))
            .await?;
        page.client.refresh().await?;
        page.says("lead", &["All answer again"]).await?;
        ensure!(row(page, "Longest outage").await? == outage);
        page.size(390, 844).await?;
        let overflow = "const view = document.querySelector('.protocols'); return view.scrollWidth - view.clientWidth";
        ensure!(page.ask::<i32>(overflow, Vec::new()).await? == 0);
        page.size(1440, 900).await?;
        page.type_text("z").await?;
        page.says("said", &["All answer again"]).await?;
        ensure!(count(page, ".ring").await? == 3, "all lanes are presented");
        page.type_text("z").await?;
        page.find("protocols").await?;

        page.ask::<()>("document.querySelector('[data-testid=protocol-2] h2 button').click()", Vec::new()).await?;
        page.says("tab-terms", &["Epochs"]).await?;
        page.click("control-n2").await?;
        page.says("inspector", &["epoch 2", "acceptedEpoch", "lastZxid"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_broken_rule_is_chosen_named_and_traced_to_its_causes() -> Result<()> {
    visit("a_broken_rule", async |page| {
        page.open_and_pause().await?;
        for id in ["menu", "open-protocols", "rules-zab", "break-two_epochs", "run-protocols"] {
            page.click(id).await?;
        }
        page.says("protocol-1", &["Zab", "broken on purpose", "proposals of the old epoch"]).await?;
        for id in ["other-protocols", "rules-raft", "show-vote_forgotten"] {
            page.click(id).await?;
        }
        page.says("mistake", &["What if the vote were not on disk?"]).await?;
        page.says("harm", &["election safety"]).await?;
        page.click("harm").await?;
        page.says("inspector", &["safety violated", "votes for"]).await?;
        page.until("the run in the address", async || {
            Ok(page.link().await?.scenario.title.contains("vote").then_some(()))
        })
        .await?;
        page.client.refresh().await?;
        page.says("mistake", &["broken on purpose"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_ring_without_workers_fills_the_stage_and_its_log_has_small_marks() -> Result<()> {
    visit("a_ring_without_workers", async |page| {
        let scenario = builtin::scenario("paxos-lock").context("it is built in")?;
        page.open(&format!("#{}", link::encode(&scenario, &[], Time(100_000), None))).await?;
        page.says("control-n1", &["lock holder"]).await?;
        let width = async |selector: &str| {
            page.ask::<u32>("return document.querySelector(arguments[0]).offsetWidth", vec![selector.into()]).await
        };
        page.find("log").await?;
        ensure!(width(".log .who i").await? == 9);
        page.click("closer").await?;
        page.until("a large ring", async || Ok((width(".ring").await? > 420).then_some(()))).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn an_embedded_comparison_has_all_its_lanes() -> Result<()> {
    visit("an_embedded_comparison", async |page| {
        page.open("").await?;
        let address = page.client.current_url().await?.join("../embed/?scenario=protocols-order&at=900ms")?;
        page.client.goto(address.as_str()).await?;
        let read_logs =
            "return [...document.querySelectorAll('.log-end')].map(log => log.textContent.replace(/[^A-Z]/g, ''))";
        page.until("three logs", async || {
            Ok((page.ask::<Vec<String>>(read_logs, Vec::new()).await? == ["CBD", "CD", "CD"]).then_some(()))
        })
        .await
    })
    .await
}
