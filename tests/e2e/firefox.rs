//! Tests that in Firefox the page starts, loads its lazy modules, and simulates exactly as native
//! code does.

use std::{net::TcpStream, time::Duration};

use anyhow::{Context, Result, ensure};
use fantoccini::ClientBuilder;
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::json;
use switchyard::{builtin, clock::Time, session::Session};
use xtask::{scope::report_if_missing, server::Server, site, step::find_on_path};

use crate::{
    harness::{BackgroundProcess, Page, free_port, workspace_root},
    leader::wait_for_leader,
    sharing::displayed_fingerprint,
};

#[tokio::test]
#[ignore = "with --all"]
async fn in_firefox_the_leader_is_crashed_and_a_link_leads_to_the_same_moment() -> Result<()> {
    let Some(driver) = report_if_missing("geckodriver", find_on_path("geckodriver")) else {
        return Ok(());
    };
    let port = free_port()?;
    let mut driver =
        BackgroundProcess::start(std::process::Command::new(driver).arg(format!("--port={port}")))?;
    driver
        .wait_until_ready(Duration::from_secs(30), || {
            TcpStream::connect(("127.0.0.1", port)).is_ok()
        })
        .await?;
    let options = json!({ "args": ["-headless", "--width=1440", "--height=900"] });
    let capabilities = [("moz:firefoxOptions".to_owned(), options)].into_iter().collect();
    let client = ClientBuilder::new(HttpConnector::new())
        .capabilities(capabilities)
        .connect(&format!("http://127.0.0.1:{port}"))
        .await?;
    let server = Server::start(&site::dist_dir(&workspace_root()?), 0)?;
    let page = Page::new(client, server.address());
    let outcome = run_checks(&page).await;
    // Close the browser explicitly, because killing the driver would leave it running.
    let closed = page.client.close().await;
    outcome.and(closed.map_err(Into::into))
}

async fn run_checks(page: &Page) -> Result<()> {
    page.open_without_faults().await?;
    let first = wait_for_leader(page, None).await?;
    // The headline's button crashes the leader.
    page.click("lead-do").await?;
    let second = wait_for_leader(page, Some(&first)).await?;
    page.expect_text("lead", &[&second.name, "no task was lost"]).await?;
    page.type_text("?").await?;
    page.find("help-sheet").await?;

    page.client.execute("localStorage['switchyard.closer'] = 'yes'", Vec::new()).await?;
    page.open_at("leader-crash", Time(12_000_000)).await?;
    let mut native =
        Session::new(builtin::scenario("leader-crash").context("the scenario is built in")?)?;
    native.seek(Time(12_000_000));
    // A fingerprint is a hash of all events so far.
    let shown = displayed_fingerprint(page).await?;
    let native = native.fingerprint().to_string();
    ensure!(shown == native, "Firefox comes to {shown}, natively it is {native}");
    Ok(())
}
