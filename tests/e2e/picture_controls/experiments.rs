//! Two classic Raft experiments, carried out on the picture alone and reopened from their links.

use super::visitor::{Device, Visitor, by_id};
use crate::harness::{Page, with_page};
use anyhow::{Result, ensure};

/// The entry of the first task that arrives after the experiments begin.
const ENTRY: &str = "submit T5";

#[tokio::test]
#[ignore = "with --all"]
async fn a_stale_leader_in_a_minority_commits_nothing() -> Result<()> {
    with_page("a_stale_leader_by_hand", async |page| {
        let visitor = Visitor::open_sandbox(page, Device::Mouse).await?;
        visitor.cut_off_n1_and_n2().await?;
        visitor.step_until(&is_uncommitted_on(ENTRY, "n1 n2")).await?;
        elect(&visitor, "n4", 1).await?;
        visitor.step_until(&is_stored_on("term 2 no-op", "n3 n4 n5")).await?;

        let fresh = reopen(&visitor, 2).await?;
        fresh
            .wait_for_js("a stale leader", "one('[data-testid=control-n1][data-role~=stale]')")
            .await?;
        fresh.wait_for_js("its uncommitted entry", &is_uncommitted_on(ENTRY, "n1 n2")).await
    })
    .await
}

/// The steps have the letters of figure 8 in the Raft paper, whose terms are one higher.
#[tokio::test]
#[ignore = "with --all"]
async fn figure_8_overwrites_an_entry_that_a_majority_stored() -> Result<()> {
    with_page("figure_8_by_hand", async |page| {
        let visitor = Visitor::open_sandbox(page, Device::Mouse).await?;
        // (a) n1 replicates an entry to n2 only.
        visitor.cut_off_n1_and_n2().await?;
        visitor.step_until(&is_uncommitted_on(ENTRY, "n1 n2")).await?;
        visitor.act_on_node("n1", "crash").await?;

        // (b) n5 is elected, and appends an entry at the same index that reaches nobody.
        elect(&visitor, "n5", 1).await?;
        visitor.act_on_node("n5", "isolate").await?;
        visitor.act_on_node("n5", "crash").await?;

        // (c) n1 is elected again and copies its entry to n3. Its no-op must not reach n2, because
        // that would commit both entries.
        visitor.act_on_node("n1", "restart").await?;
        visitor.press(&by_id("wire-n1-n3")).await?;
        elect(&visitor, "n1", 2).await?;
        visitor.press(&by_id("wire-n1-n2")).await?;
        visitor.step_until(&is_stored_on(ENTRY, "n1 n2 n3")).await?;
        visitor.step_until("!one('[data-from=n3], [data-from=n1][data-to^=n]')").await?;
        page.wait_for_js("no commit", &is_uncommitted_on(ENTRY, "n1 n2 n3")).await?;

        // (d) n5 is elected again, and its entry replaces the one on the majority.
        visitor.act_on_node("n1", "crash").await?;
        visitor.press(&by_id("heal-partition")).await?;
        visitor.act_on_node("n5", "restart").await?;
        elect(&visitor, "n5", 2).await?;
        visitor.step_until(&is_stored_on("term 2 no-op", "n2 n3 n4 n5")).await?;

        let fresh = reopen(&visitor, 15).await?;
        fresh.wait_for_js("the entry to be left on n1 only", &is_stored_on(ENTRY, "n1")).await
    })
    .await
}

/// Times the node `name` out until it has a term in which nobody has voted, and lets it win.
async fn elect(visitor: &Visitor<'_>, name: &str, timeout_count: usize) -> Result<()> {
    for _ in 0..timeout_count {
        visitor.step_until("!one('[data-name^=RequestVote]')").await?;
        visitor.act_on_node(name, "time-out").await?;
    }
    visitor.step_until(&format!("one('[data-testid=control-{name}][data-role=leader]')")).await
}

/// Opens the visitor's link in a fresh browser, and checks that it shows the same nodes and logs.
async fn reopen(visitor: &Visitor<'_>, input_count: usize) -> Result<Page> {
    let page = visitor.page;
    visitor.inputs(input_count).await?;
    let address = page.client.current_url().await?;
    let fresh = page.open_another_browser().await?;
    Device::Mouse.emulate(&fresh).await?;
    fresh.open(&format!("#{}", address.fragment().unwrap_or_default())).await?;
    for id in ["time", "logs", "description"] {
        fresh.expect_text(id, &[&page.expect_text(id, &[]).await?]).await?;
    }
    ensure!(fresh.text("banner").await?.is_none(), "the link does not reproduce the run");
    Ok(fresh)
}

/// Returns the JavaScript condition that exactly the logs of `nodes` show `entry`.
fn is_stored_on(entry: &str, nodes: &str) -> String {
    is_drawn_on(entry, "", nodes)
}

/// Returns the JavaScript condition that exactly the logs of `nodes` show `entry` as uncommitted.
fn is_uncommitted_on(entry: &str, nodes: &str) -> String {
    is_drawn_on(entry, ":has([stroke-dasharray])", nodes)
}

fn is_drawn_on(entry: &str, cell_filter: &str, nodes: &str) -> String {
    format!(
        "[...document.querySelectorAll('[data-testid=log-cell]{cell_filter}')]
            .filter((cell) => [...cell.querySelectorAll('text')].some((text) => text.textContent === {entry:?}))
            .map((cell) => cell.closest('[data-nodes]').dataset.nodes).join(' ') === {nodes:?}"
    )
}
