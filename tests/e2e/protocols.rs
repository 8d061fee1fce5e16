//! Tests of the side-by-side comparison of consensus protocols (one lane each), the protocol
//! selector, and deliberately broken protocol rules.

use anyhow::{Context, Result, ensure};
use switchyard_api::{builtin, clock::Time, link};

use crate::harness::{Page, sample_evenly, with_page};

/// The key and the name of each protocol, and the label of the button that crashes its leader.
const PROTOCOLS: [(&str, &str, &str); 6] = [
    ("paxos", "Paxos", "Crash the lock holder"),
    ("multi_paxos", "Multi-Paxos", "Crash the leader"),
    ("zab", "Zab", "Crash the leader"),
    ("vr", "Viewstamped Replication", "Crash the primary"),
    ("primary_backup", "Primary-backup", "Crash the primary"),
    ("raft", "Raft", "Crash the leader"),
];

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

/// Ticks exactly the protocols with these `keys` in the dialog, and runs them side by side.
async fn compare(page: &Page, keys: [&str; 2]) -> Result<()> {
    page.click("other-protocols").await?;
    for (key, ..) in PROTOCOLS {
        let id = format!("choose-{key}");
        if page.find(&id).await?.is_selected().await? != keys.contains(&key) {
            page.click(&id).await?;
        }
    }
    page.click("run-protocols").await
}

#[tokio::test]
async fn each_protocol_and_each_pair_is_reached_from_the_landing_page() -> Result<()> {
    with_page("protocols_from_the_landing_page", async |page| {
        page.load("").await?;
        page.evaluate::<()>("document.querySelector('.hero .heading a').click()", Vec::new()).await?;

        for (key, name, crash) in sample_evenly(1, PROTOCOLS) {
            page.click_all(&["other-protocols", &format!("run-{key}")]).await?;
            page.expect_text("scenario", &[&format!("{name} sandbox")]).await?;
            page.expect_text("other-protocols", &[name]).await?;
            page.expect_text("send-task", &["Send a task"]).await?;
            page.expect_text("lead-do", &[crash]).await?;
            page.wait_for_js("a named message", "one('[data-testid=message][data-named]')").await?;
        }

        let later = |index: usize| PROTOCOLS[index + 1..].iter().map(move |it| [PROTOCOLS[index], *it]);
        for [(first, first_name, _), (second, second_name, _)] in
            sample_evenly(1, (0..PROTOCOLS.len()).flat_map(later))
        {
            compare(page, [first, second]).await?;
            page.expect_text("scenario", &[first_name, second_name, " and "]).await?;
            page.set_playing(false).await?;
            page.click_timeline(0.8).await?;
            for lane in ["protocol-0", "protocol-1"] {
                page.expect_text(lane, &["✓ answers"]).await?;
            }
            ensure!(row(page, "Total outage").await? == [0.0; 2], "{first} and {second}");
        }

        page.set_viewport(390, 664).await?;
        let fits = "[...document.querySelectorAll('.protocol')].every(lane => {
            const [box, view] = [lane, one('.protocols')].map(it => it.getBoundingClientRect());
            return box.right <= view.right && box.bottom <= view.bottom })";
        page.wait_for_js("both lanes on a phone", fits).await?;
        page.dispatch_click("[data-testid=protocol-1] [data-testid=control-n2]").await?;
        page.wait_for_js("a card in that lane", "one('[data-testid=protocol-1] #card')").await?;
        page.click("card-crash").await?;
        let crashed = "document.querySelectorAll('[data-testid=control-n2][data-health=crashed]').length === 2";
        page.wait_for_js("n2 down in both lanes", crashed).await
    })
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
        page.load("embed/?scenario=protocols-order&at=900ms").await?;
        let read_logs =
            "return [...document.querySelectorAll('.protocols tr')].filter(row => row.cells[0].textContent == 'End of the latest log')
                .flatMap(row => [...row.querySelectorAll('td')]).map(log => log.textContent.replace(/[^A-Z]/g, ''))";
        page.wait_for("three logs", async || {
            Ok((page.evaluate::<Vec<String>>(read_logs, Vec::new()).await? == ["CBD", "CD", "CD"]).then_some(()))
        })
        .await
    })
    .await
}
