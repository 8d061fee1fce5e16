//! The harness of the end-to-end tests: it serves the site and drives a browser.
//!
//! Helpers that depend on the page's content are in [`crate::page`].

use std::{
    cell::RefCell,
    fs,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    sync::atomic::{AtomicBool, Ordering::Relaxed},
    time::Duration,
};

use anyhow::{Context, Result, bail, ensure};
use fantoccini::{Client, wd::WebDriverCompatibleCommand};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};
use xtask::{files::list_files, scope::is_full_run, server::Server, site};

use crate::browsers::PooledBrowser;

/// Whether a benchmark is running. Pages then draw every frame instead of being throttled.
pub static IS_BENCH: AtomicBool = AtomicBool::new(false);

/// The timeout for waiting on the page.
const TIMEOUT: Duration = Duration::from_secs(60);
/// The interval between checks of a condition.
const POLL_INTERVAL: Duration = Duration::from_millis(40);

/// A browser connected to the served site.
pub struct Page {
    /// The browser's WebDriver client.
    pub client: Client,
    /// The site's base URL, with a trailing slash.
    pub address: String,
    /// The browsers that go back to the pool when the test has passed: this one, and those of
    /// [`Page::open_another_browser`].
    borrowed: RefCell<Vec<PooledBrowser>>,
}

/// Serves the site and runs `test` in a pooled browser. Errors or warnings in the browser's console
/// fail the test. On failure, a screenshot is saved as `target/e2e/<name>.png`.
pub async fn with_page(name: &str, test: impl AsyncFnOnce(&Page) -> Result<()>) -> Result<()> {
    with_page_under(name, "", test).await
}

/// Runs `test` like [`with_page`], with the site served under the path `base`, such as
/// `switchyard/`.
pub async fn with_page_under(
    name: &str,
    base: &str,
    test: impl AsyncFnOnce(&Page) -> Result<()>,
) -> Result<()> {
    let dist = site::dist_dir(&workspace_root()?);
    ensure!(
        dist.join("index.html").is_file(),
        "there is no site to test: `cargo xtask build` makes it"
    );
    let folder = if base.is_empty() { dist } else { copy_site_under(&dist, name, base)? };
    let server = Server::start(&folder, 0)?;
    with_page_at(name, format!("{}{base}", server.address()), test).await
}

/// Runs `test` like [`with_page`], against a site that is already served at `address`.
pub async fn with_page_at(
    name: &str,
    address: String,
    test: impl AsyncFnOnce(&Page) -> Result<()>,
) -> Result<()> {
    let page = Page::from_pool(address).await?;
    let outcome = match test(&page).await {
        Ok(()) => page.console_problems().await.and_then(|problems| {
            ensure!(problems.is_empty(), "the browser complained:\n{}", problems.join("\n"));
            Ok(())
        }),
        Err(error) => Err(error),
    };
    let screenshot_path = scratch_dir()?.join(format!("{name}.png"));
    if outcome.is_err()
        && let Ok(bytes) = page.client.screenshot().await
    {
        fs::write(screenshot_path, bytes)?;
    }
    outcome?;
    for browser in page.borrowed.take() {
        // A browser that cannot be reset, for example after a tab has crashed, is dropped instead.
        let _ = browser.return_to_pool().await;
    }
    Ok(())
}

impl Page {
    /// Wraps an existing WebDriver client of any browser, without resetting it.
    pub fn new(client: Client, address: String) -> Self {
        Self { client, address, borrowed: RefCell::default() }
    }

    /// Takes a browser from the pool and clears its data for `address`, because an earlier test's
    /// server may have used the same port.
    async fn from_pool(address: String) -> Result<Self> {
        let browser = PooledBrowser::take().await?;
        let origin = url::Url::parse(&address)?.origin().ascii_serialization();
        let page = Self::new(browser.client.clone(), address);
        page.borrowed.borrow_mut().push(browser);
        page.devtools_command(
            "Storage.clearDataForOrigin",
            json!({ "origin": origin, "storageTypes": "all" }),
        )
        .await?;
        page.devtools_command("Network.clearBrowserCache", json!({})).await?;
        page.devtools_command("Browser.resetPermissions", json!({})).await?;
        page.devtools_command("Browser.setDownloadBehavior", json!({ "behavior": "default" }))
            .await?;
        page.console_problems().await?;
        page.set_viewport(1440, 900).await?;
        if !is_full_run() && !IS_BENCH.load(Relaxed) {
            page.add_init_script(include_str!("harness/throttle.js")).await?;
        }
        // Most tests need the detailed view of the whole cluster and rely on timing, so they start
        // with a returning visitor's settings.
        page.add_init_script("for (const [key, is] of [['details', 'yes'], ['cluster', 'yes'], ['eased', 'no']]) localStorage[`switchyard.${key}`] ??= is")
            .await?;
        Ok(page)
    }

    /// Clears the preset view settings, so that pages open as on a first visit.
    pub async fn simulate_first_visit(&self) -> Result<()> {
        self.add_init_script(
            "for (const key of ['details', 'cluster', 'eased']) localStorage.removeItem(`switchyard.${key}`)",
        )
        .await
    }

    /// Simulates a first visit, except that every scenario opens with the view of the whole
    /// cluster.
    pub async fn simulate_first_visit_with_cluster_view(&self) -> Result<()> {
        self.simulate_first_visit().await?;
        self.add_init_script("localStorage['switchyard.cluster'] = 'yes'").await
    }

    /// Runs `script` before the scripts of every page opened from now on. Exceptions, such as from
    /// unavailable storage, are ignored.
    pub async fn add_init_script(&self, script: &str) -> Result<()> {
        let source = format!("try {{ {script} }} catch {{}}");
        self.devtools_command("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source }))
            .await
            .map(drop)
    }

    /// Opens another browser on the same site, with separate storage.
    pub async fn open_another_browser(&self) -> Result<Self> {
        let other = Self::from_pool(self.address.clone()).await?;
        self.borrowed.borrow_mut().append(&mut other.borrowed.borrow_mut());
        Ok(other)
    }

    /// Installs a virtual clock in pages opened from now on. Each animation frame advances it by
    /// `step_ms`, up to the time that [`Page::grant_time`] allows.
    pub async fn install_virtual_clock(&self, step_ms: u32) -> Result<()> {
        self.add_init_script(&format!(
            "const STEP = {step_ms};\n{}",
            include_str!("harness/clock.js")
        ))
        .await
    }

    /// Allows the [`Page::install_virtual_clock`] to advance by another `ms` milliseconds.
    pub async fn grant_time(&self, ms: u32) -> Result<()> {
        self.evaluate("granted = Math.max(granted, 0) + arguments[0]", vec![json!(ms)]).await
    }

    /// Grants `ms` milliseconds of virtual time and waits until they have passed.
    pub async fn advance_time(&self, ms: u32) -> Result<()> {
        self.grant_time(ms).await?;
        let is_over = async || {
            Ok(self.evaluate::<bool>("return granted <= 0", Vec::new()).await?.then_some(()))
        };
        self.wait_for("the time that was granted to pass", is_over).await
    }

    /// Runs `script` in the page and deserialises its return value.
    pub async fn evaluate<T: serde::de::DeserializeOwned>(
        &self,
        script: &str,
        arguments: Vec<Value>,
    ) -> Result<T> {
        let answer = self.client.execute(script, arguments).await?;
        serde_json::from_value(answer.clone())
            .with_context(|| format!("the page answered {answer}"))
    }

    /// Calls `poll` until it returns `Some`. `description` names the condition in errors.
    pub async fn wait_for<T>(
        &self,
        description: &str,
        mut poll: impl AsyncFnMut() -> Result<Option<T>>,
    ) -> Result<T> {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            if let Some(found) =
                poll().await.with_context(|| format!("while waiting for {description}"))?
            {
                return Ok(found);
            }
            if Instant::now() > deadline {
                bail!("waited {} s for {description}", TIMEOUT.as_secs());
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// Waits until the JavaScript expression `condition` is true. The expression may use `one(css)`
    /// for `document.querySelector`.
    pub async fn wait_for_js(&self, description: &str, condition: &str) -> Result<()> {
        let script =
            format!("const one = (css) => document.querySelector(css); return !!({condition})");
        self.wait_for(description, async || {
            Ok(self.evaluate::<bool>(&script, Vec::new()).await?.then_some(()))
        })
        .await
    }

    /// Emulates a viewport of this size.
    pub async fn set_viewport(&self, width: u32, height: u32) -> Result<()> {
        let metrics =
            json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
        self.devtools_command("Emulation.setDeviceMetricsOverride", metrics).await.map(drop)
    }

    /// Sends a Chrome DevTools Protocol command.
    pub async fn devtools_command(&self, command: &str, parameters: Value) -> Result<Value> {
        let body = json!({ "cmd": command, "params": parameters });
        Ok(self.client.issue_cmd(VendorCommand { path: "goog/cdp/execute", body }).await?)
    }

    /// Returns the console's errors and warnings since the last call, including those about blocked
    /// content.
    pub async fn console_problems(&self) -> Result<Vec<String>> {
        let log = self
            .client
            .issue_cmd(VendorCommand { path: "se/log", body: json!({ "type": "browser" }) })
            .await?;
        let entries = log.as_array().context("a log is a list")?;
        let problems = entries
            .iter()
            .filter(|entry| entry["level"] == "SEVERE" || entry["level"] == "WARNING");
        Ok(problems.map(|entry| entry["message"].to_string()).collect())
    }
}

/// A vendor-specific WebDriver command.
#[derive(Debug)]
struct VendorCommand {
    path: &'static str,
    body: Value,
}

impl WebDriverCompatibleCommand for VendorCommand {
    fn endpoint(
        &self,
        base: &url::Url,
        session: Option<&str>,
    ) -> Result<url::Url, url::ParseError> {
        base.join(&format!("session/{}/{}", session.unwrap_or_default(), self.path))
    }

    fn method_and_body(&self, _: &url::Url) -> (http::Method, Option<String>) {
        (http::Method::POST, Some(self.body.to_string()))
    }
}

/// Returns `count` evenly spaced items from the first to the last, or all items if the tests run
/// with `--all`.
pub fn sample_evenly<T>(count: usize, items: impl IntoIterator<Item = T>) -> Vec<T> {
    let items = Vec::from_iter(items);
    let last = items.len().saturating_sub(1);
    let is_taken = |index: usize| {
        is_full_run() || (0..count).any(|nth| nth * last / (count - 1).max(1) == index)
    };
    items
        .into_iter()
        .enumerate()
        .filter(|(index, _)| is_taken(*index))
        .map(|(_, item)| item)
        .collect()
}

/// Saves a screenshot in `target/shots/` for manual review, if the tests run with `--all`.
pub async fn save_screenshot(page: &Page, name: &str) -> Result<()> {
    if is_full_run() {
        let shots = workspace_root()?.join("target/shots");
        fs::create_dir_all(&shots)?;
        fs::write(shots.join(format!("{name}.png")), page.client.screenshot().await?)?;
    }
    Ok(())
}

/// Returns a free port, for a program that cannot choose one itself.
pub fn free_port() -> Result<u16> {
    Ok(xtask::server::listen(0)?.local_addr()?.port())
}

/// A child process that runs during a test and is killed on drop.
pub struct BackgroundProcess(Child);

impl BackgroundProcess {
    /// Starts the command without waiting for it.
    pub fn start(command: &mut Command) -> Result<Self> {
        Ok(Self(command.stdin(Stdio::null()).stdout(Stdio::null()).spawn()?))
    }

    /// Waits until `is_ready` returns true. Fails if the process exits or `timeout` passes first.
    pub async fn wait_until_ready(
        &mut self,
        timeout: Duration,
        is_ready: impl Fn() -> bool,
    ) -> Result<()> {
        let deadline = Instant::now() + timeout;
        while !is_ready() {
            ensure!(self.0.try_wait()?.is_none(), "the program ended before it was ready");
            ensure!(Instant::now() < deadline, "waited {} s for the program", timeout.as_secs());
            sleep(POLL_INTERVAL).await;
        }
        Ok(())
    }
}

impl Drop for BackgroundProcess {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Returns the workspace's root directory.
pub fn workspace_root() -> Result<PathBuf> {
    let tests = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    Ok(tests.parent().context("the tests lie in the workspace")?.to_owned())
}

/// Creates and returns `target/e2e`, the folder for the tests' temporary files.
pub fn scratch_dir() -> Result<PathBuf> {
    let folder = workspace_root()?.join("target/e2e");
    fs::create_dir_all(&folder)?;
    Ok(folder)
}

/// Copies the site `dist` to the path `base` inside the scratch folder `name`, and returns that
/// folder.
pub fn copy_site_under(dist: &Path, name: &str, base: &str) -> Result<PathBuf> {
    let folder = scratch_dir()?.join(name);
    let inner = folder.join(base);
    if folder.is_dir() {
        fs::remove_dir_all(&folder)?;
    }
    for file in list_files(dist)? {
        let copy = inner.join(file.strip_prefix(dist)?);
        fs::create_dir_all(copy.parent().context("a file is in a folder")?)?;
        fs::copy(&file, copy)?;
    }
    Ok(folder)
}
