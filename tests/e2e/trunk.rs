//! Tests that Trunk can build the playground (the simulator's web page) from `static/index.html`,
//! as an alternative to `cargo xtask`.

use std::{collections::BTreeSet, env, fs, net::TcpStream, process::Command, time::Duration};

use anyhow::{Result, ensure};
use xtask::{
    programs::build_tool,
    scope::report_if_missing,
    server::Server,
    step::{find_on_path, run},
};

use crate::{
    harness::{BackgroundProcess, Page, free_port, scratch_dir, with_page_at, workspace_root},
    leader::wait_for_leader,
};

/// Timeout for `trunk serve`, which only starts listening after its first build.
const BUILD_TIMEOUT: Duration = Duration::from_secs(1_200);

/// Tests `trunk build` and `trunk serve` together, because they compile into the same folder.
#[tokio::test]
#[ignore = "with --all"]
async fn the_page_starts_when_trunk_builds_it_and_when_trunk_serves_it() -> Result<()> {
    let Some(program) = report_if_missing("trunk", find_on_path("trunk")) else { return Ok(()) };
    let root = workspace_root()?;
    let dist = scratch_dir()?.join("trunk");
    let tools = dist.with_file_name("trunk-tools");
    fs::create_dir_all(&tools)?;
    fs::copy(
        build_tool(&root, "switchyard-bindgen")?,
        tools.join("wasm-bindgen").with_extension(env::consts::EXE_EXTENSION),
    )?;
    let path = env::join_paths(
        [tools].into_iter().chain(env::split_paths(&env::var_os("PATH").unwrap_or_default())),
    )?;
    let trunk = |subcommand: &str| {
        let mut command = Command::new(&program);
        command
            .current_dir(&root)
            .env("PATH", &path)
            .args([subcommand, "--skip-version-check", "--dist"])
            .arg(&dist);
        command
    };
    run(&mut trunk("build"))?;
    let server = Server::start(&dist, 0)?;
    with_page_at("trunk_build", server.address(), async |page| {
        check_page_starts(page).await?;
        // Only Trunk's server fills in the CSP nonce. The unfilled placeholder is an invalid source
        // and allows nothing.
        let console_errors = page.console_problems().await?;
        ensure!(console_errors.iter().all(|line| line.contains("{{NONCE}}")), "{console_errors:?}");
        Ok(())
    })
    .await?;

    let port = free_port()?;
    let mut server = BackgroundProcess::start(trunk("serve").arg(format!("--port={port}")))?;
    server
        .wait_until_ready(BUILD_TIMEOUT, || TcpStream::connect(("127.0.0.1", port)).is_ok())
        .await?;
    with_page_at("trunk_serve", format!("http://127.0.0.1:{port}/"), async |page| {
        check_page_starts(page).await?;
        check_header_links(page).await?;

        page.load("play/#story=raft").await?;
        page.expect_text("story-say", &["These five computers"]).await?;

        page.load("play/#raft").await?;
        crate::editor::wait_for_editor(page, "script").await?;
        page.click("raft-test").await?;
        page.expect_text("raft-verdict", &["election timer"]).await.map(drop)
    })
    .await
}

async fn check_page_starts(page: &Page) -> Result<()> {
    page.load("play/").await?;
    wait_for_leader(page, None).await.map(drop)
}

/// Checks that each link starts an application, or names the command that builds its page.
async fn check_header_links(page: &Page) -> Result<()> {
    let script = "return [...document.querySelectorAll('.places [href]')].map(it => it.href)";
    for link in page.evaluate::<BTreeSet<String>>(script, Vec::new()).await? {
        let path = link.trim_start_matches(&page.address);
        page.load(path).await?;
        let condition = match path.split('/').next() {
            Some("" | "play" | "lab") => "one('[data-testid=search]')",
            _ => "one('[data-testid=unbuilt]')?.innerText.includes('cargo xtask serve')",
        };
        page.wait_for_js(&link, condition).await?;
    }
    Ok(())
}
