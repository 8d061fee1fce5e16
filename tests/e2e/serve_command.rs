//! `switchyard serve` on the store (the folder of recorded test runs) that `switchyard test` has
//! written. Each run opens in the laboratory, the page that shows histories.

#![cfg(unix)]

use std::{fs, net::TcpStream, process::Command, time::Duration};

use anyhow::{Context, Result, ensure};
use xtask::{programs::build_tool, scope::report_if_missing, site, step::find_on_path};

use crate::{
    accessibility::{axe_source, check_accessibility},
    harness::{BackgroundProcess, free_port, scratch_dir, with_page_at, workspace_root},
};

/// Script that returns the workload and the verdict of each table row.
const ROWS: &str = "return [...document.querySelectorAll('tbody tr')].map((row) => `${row.cells[1].innerText} ${row.cells[2].innerText}`)";

#[tokio::test]
#[ignore = "with --all"]
async fn a_store_is_a_table_whose_runs_open_in_the_laboratory() -> Result<()> {
    let Some(python) = report_if_missing("Python", find_on_path("python3")) else { return Ok(()) };
    let root = workspace_root()?;
    let store = scratch_dir()?.join("served-store");
    let program = build_tool(&root, "switchyard")?;
    if store.exists() {
        fs::remove_dir_all(&store)?;
    }
    for (node_program, exit_code) in [("echo.py", 0), ("echo_wrong.py", 1)] {
        let mut test = Command::new(&program);
        test.args(
            "test -w echo --node-count 1 --time-limit 2 --hang-timeout 120 --store-dir".split(' '),
        )
        .arg(&store);
        test.arg("--bin")
            .arg(&python)
            .args(["--", "-B"])
            .arg(root.join("static/manual/nodes/python").join(node_program));
        let output = test.output()?;
        ensure!(output.status.code() == Some(exit_code), "{node_program}: {output:?}");
    }
    let port = free_port()?;
    let mut serve = Command::new(&program);
    serve
        .args(["serve", "--no-open", &format!("--port={port}"), "--site"])
        .arg(site::dist_dir(&root))
        .arg(&store);
    let mut server = BackgroundProcess::start(&mut serve)?;
    server
        .wait_until_ready(Duration::from_secs(60), || {
            TcpStream::connect(("127.0.0.1", port)).is_ok()
        })
        .await?;

    with_page_at("served_store", format!("http://127.0.0.1:{port}/"), async |page| {
        page.load("store.html").await?;
        page.wait_for_js("the table", "document.querySelector('table') !== null").await?;
        let rows: Vec<String> = page.evaluate(ROWS, Vec::new()).await?;
        ensure!(rows == ["echo ✗ invalid", "echo ✓ valid"], "{rows:?}");
        if let Some(axe) = axe_source()? {
            check_accessibility(page, &axe, "the table of runs").await?;
        }
        page.load(&page.attribute("tbody th a", "href").await?.context("a run has a link")?)
            .await?;
        page.expect_text("headline", &["Please echo"]).await.map(drop)
    })
    .await
}
