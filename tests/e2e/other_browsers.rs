//! Smoke tests in Firefox and in WebKit, which is Safari's engine: the programs start, both
//! sandboxes and both games respond, and a run is exactly that of native code.
//!
//! These browsers do not take the DevTools commands that the other tests use.

use std::{fs, net::TcpStream, process::Command, time::Duration};

use anyhow::{Context, Result, ensure};
use fantoccini::actions::{InputSource, MOUSE_BUTTON_LEFT, MouseActions, PointerAction};
use fantoccini::{ClientBuilder, key::Key};
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};
use switchyard_api::exercise::{self, beat};
use switchyard_api::{builtin, clock::Time, session::Session};
use xtask::{scope::report_if_missing, server::Server, site, step::find_on_path};

use crate::{
    beat::{Device, play_optimally},
    harness::{BackgroundProcess, Page, free_port, scratch_dir, workspace_root},
    leader::wait_for_leader,
    sharing::displayed_fingerprint,
};

const START_TIMEOUT: Duration = Duration::from_secs(30);

#[tokio::test]
#[ignore = "with --all"]
async fn the_site_works_in_firefox() -> Result<()> {
    let Some(driver) = report_if_missing("geckodriver", find_on_path("geckodriver")) else {
        return Ok(());
    };
    let options = json!({ "args": ["-headless"] });
    check_in_browser(Command::new(driver), "moz:firefoxOptions", options).await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_site_works_in_webkit() -> Result<()> {
    let programs =
        ["WebKitWebDriver", "Xvfb"].map(|name| report_if_missing(name, find_on_path(name)));
    let [Some(driver), Some(x_server)] = programs else { return Ok(()) };

    // WebKitGTK has no headless mode. The script `xvfb-run` would leave its children running when it
    // is killed, so the test starts the X server itself, which picks a free display.
    let display_file = scratch_dir()?.join("webkit-display");
    let read_display = || fs::read_to_string(&display_file).unwrap_or_default();
    let mut command = Command::new(x_server);
    command.args(["-displayfd", "2", "-screen", "0", "1440x900x24", "-nolisten", "tcp"]);
    let mut x_server = BackgroundProcess::start(command.stderr(fs::File::create(&display_file)?))?;
    let find_display = || read_display().lines().find_map(|line| line.parse::<u32>().ok());
    x_server.wait_until_ready(START_TIMEOUT, || find_display().is_some()).await?;
    let display = find_display().context("the X server has named its display")?;

    let mut driver = Command::new(driver);
    driver.env("DISPLAY", format!(":{display}")).env("GDK_BACKEND", "x11");
    // Without a `binary`, the driver starts the MiniBrowser that was built with it.
    check_in_browser(driver, "webkitgtk:browserOptions", json!({ "args": ["--automation"] })).await
}

/// Starts `driver`, and runs the checks in its browser, whose `options` go under `capability`.
async fn check_in_browser(mut driver: Command, capability: &str, options: Value) -> Result<()> {
    let port = free_port()?;
    let mut driver = BackgroundProcess::start(driver.arg(format!("--port={port}")))?;
    driver
        .wait_until_ready(START_TIMEOUT, || TcpStream::connect(("127.0.0.1", port)).is_ok())
        .await?;

    let server = Server::start(&site::dist_dir(&workspace_root()?), 0)?;
    let client = ClientBuilder::new(HttpConnector::new())
        .capabilities([(capability.to_owned(), options)].into_iter().collect())
        .connect(&format!("http://127.0.0.1:{port}"))
        .await?;
    let page = Page::new(client, server.address());
    let outcome = run_checks(&page).await;
    // Close the browser explicitly, because killing the driver would leave it running.
    let closed = page.client.close().await;
    outcome.and(closed.map_err(Into::into))
}

async fn run_checks(page: &Page) -> Result<()> {
    page.client.set_window_size(1440, 900).await?;
    // The game comes first, because the small program runs only until the playground is cached.
    check_raft_game(page).await.context("the game of Raft")?;
    check_gallery(page).await.context("the gallery")?;
    check_scheduling_game(page).await.context("the game of scheduling")?;
    check_raft_sandbox(page).await.context("the Raft sandbox")?;
    check_scheduling_sandbox(page).await.context("the scheduling sandbox")?;
    check_raft_starter(page).await.context("the starter of a student's Raft")?;
    check_fingerprint(page).await
}

/// Solves the first level, during which the menu hands it over to the playground's program.
async fn check_raft_game(page: &Page) -> Result<()> {
    page.load("play/#game=1").await?;
    for node in ["n1", "n2", "n3"] {
        page.wait_for_js("the next turn", "one('[data-testid=game][data-waiting=true]')").await?;
        click_shape(page, &format!("control-{node}")).await?;
        page.click("card-crash").await?;
        page.expect_text("game-moves", &[node]).await?;

        if node == "n1" {
            page.click("menu").await?;
            page.wait_for_js("the playground's menu", "one('[data-testid=menu-sheet]')").await?;
            page.press(&[Key::Escape]).await?;
            page.wait_for_js("the menu to close", "!one('[data-testid=menu-sheet]')").await?;
        }
    }
    page.click("game-code").await?;
    exercise::verify(&page.expect_text("code", &["SY1."]).await?)?;
    Ok(())
}

/// Unfolds a topic, and goes on to the game of scheduling.
async fn check_gallery(page: &Page) -> Result<()> {
    page.load("scenarios/en/#textbook").await?;
    let is_unfolded = "one('#textbook').offsetHeight > 0 && one('#queueing').offsetHeight === 0";
    page.wait_for_js("one unfolded topic", is_unfolded).await?;
    page.click("opening-schedule").await?;
    page.find("game-level").await.map(drop)
}

async fn check_scheduling_game(page: &Page) -> Result<()> {
    page.load("play/#schedule=1").await?;
    play_optimally(page, &beat::levels()[0], Device::Mouse).await
}

async fn check_raft_sandbox(page: &Page) -> Result<()> {
    page.open("").await?;
    let first = wait_for_leader(page, None).await?;
    // The headline's button crashes the leader.
    page.click("lead-do").await?;
    let second = wait_for_leader(page, Some(&first)).await?;
    page.expect_text("lead", &[&second.name]).await?;
    page.type_text("?").await?;
    page.find("help-sheet").await.map(drop)
}

async fn check_scheduling_sandbox(page: &Page) -> Result<()> {
    page.open("#scheduling-sandbox").await?;
    page.select_option("set_balance", "least_connections").await?;
    page.expect_text("waits", &["since you switched", "Least connections", "Round robin"]).await?;
    page.click_all(&["burst", "fault"]).await?;
    page.expect_text("fault", &["Repair all"]).await.map(drop)
}

/// Tests the unfinished Raft, which runs in QuickJS in a worker, and counts the notes of its fault.
async fn check_raft_starter(page: &Page) -> Result<()> {
    page.load("play/#raft").await?;
    crate::editor::wait_for_editor(page, "script").await?;
    page.click("raft-test").await?;
    page.expect_text("raft-verdict", &["election timer"]).await?;
    let has_one_note =
        "['.code-note', '.code-message'].filter((css) => one(css)?.offsetHeight > 1).length === 1";
    page.wait_for_js("exactly one note", has_one_note).await
}

async fn check_fingerprint(page: &Page) -> Result<()> {
    page.client.execute("localStorage['switchyard.details'] = 'yes'", Vec::new()).await?;
    page.open_at("leader-crash", Time(12_000_000)).await?;
    let mut native =
        Session::new(builtin::scenario("leader-crash").context("the scenario is built in")?)?;
    native.seek(Time(12_000_000));

    // A fingerprint is a hash of all events so far.
    let shown = displayed_fingerprint(page).await?;
    let native = native.fingerprint().to_string();
    ensure!(shown == native, "the browser comes to {shown}, natively it is {native}");
    Ok(())
}

/// Clicks the middle of the SVG shape with the test ID `id`. WebKit's driver refuses to aim at such
/// an element, so the mouse goes to its coordinates.
async fn click_shape(page: &Page, id: &str) -> Result<()> {
    let script = "const box = arguments[0].getBoundingClientRect();
        return [box.x + box.width / 2, box.y + box.height / 2].map(Math.round)";
    let [x, y]: [f64; 2] = page.evaluate(script, vec![json!(page.find(id).await?)]).await?;
    let click = MouseActions::new("mouse".to_owned())
        .then(PointerAction::MoveTo { duration: None, x, y })
        .then(PointerAction::Down { button: MOUSE_BUTTON_LEFT })
        .then(PointerAction::Up { button: MOUSE_BUTTON_LEFT });
    Ok(page.client.perform_actions(click).await?)
}
