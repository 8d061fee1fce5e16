//! A pool of browsers: starting one costs more than most tests do. A test borrows one and gets a
//! new tab in it, with nothing stored for its site and no permissions. The pool grows to as many as
//! are in use at once.
//!
//! Tests do not use separate browser contexts, because those are incognito: sites cannot be
//! installed, and storage limits differ.

use std::{
    sync::{LazyLock, Mutex, Once},
    time::Duration,
};

use anyhow::{Context, Result};
use fantoccini::{Client, ClientBuilder};
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::json;
use tokio::runtime::{Builder, Runtime};
use xtask::browser::{Browser, Driver};

/// The driver's timeout for page loads and scripts.
const TIMEOUT: Duration = Duration::from_secs(60);

/// A flag that stops Chromium from starting spare processes in advance.
const NO_SPARE_PROCESSES: &str =
    "--disable-features=SpareRendererForSitePerProcess,WebUIOmniboxPopup,WebUIOmniboxAimPopup";

/// The idle browsers. Invariant: each has one tab, which is blank and unused.
static IDLE: Mutex<Vec<PooledBrowser>> = Mutex::new(Vec::new());

/// The runtime for the connections to the drivers, which outlive the runtime of any one test.
static DRIVER_RUNTIME: LazyLock<Runtime> = LazyLock::new(|| {
    Builder::new_multi_thread().worker_threads(1).enable_all().build().expect("a thread starts")
});

/// A browser with its driver. Dropping it quits the browser, so a failed test cannot affect others.
pub struct PooledBrowser {
    /// The WebDriver session.
    pub client: Client,
    _driver: Driver,
}

impl PooledBrowser {
    /// Takes an idle browser from the pool, or starts a new one.
    pub async fn take() -> Result<Self> {
        let idle = IDLE.lock().expect("no thread panics while it holds the lock").pop();
        match idle {
            Some(idle) => Ok(idle),
            None => DRIVER_RUNTIME.spawn(Self::start()).await?,
        }
    }

    async fn start() -> Result<Self> {
        close_at_exit();
        let browser = Browser::find()
            .context("there is no browser: `cargo xtask test` gets one or says how")?;
        let driver = browser.start_driver()?;
        let mut capabilities = browser.capabilities();
        capabilities["goog:chromeOptions"]["args"]
            .as_array_mut()
            .context("the browser has a list of flags")?
            .push(NO_SPARE_PROCESSES.into());
        capabilities.insert("goog:loggingPrefs".to_owned(), json!({ "browser": "ALL" }));
        let limit = TIMEOUT.as_millis() as u64;
        capabilities.insert("timeouts".to_owned(), json!({ "pageLoad": limit, "script": limit }));
        let client = ClientBuilder::new(HttpConnector::new())
            .capabilities(capabilities)
            .connect(&driver.address())
            .await?;
        Ok(Self { client, _driver: driver })
    }

    /// Closes every tab, and with it the emulations and scripts that were set for it, and returns
    /// the browser to the pool.
    pub async fn return_to_pool(self) -> Result<()> {
        let used = self.client.windows().await?;
        let blank = self.client.new_window(true).await?.handle;
        for tab in used {
            self.client.switch_to_window(tab).await?;
            self.client.close_window().await?;
        }
        self.client.switch_to_window(blank).await?;
        IDLE.lock().expect("no thread panics while it holds the lock").push(self);
        Ok(())
    }
}

/// Registers an `atexit` hook that quits the idle browsers. Statics are not dropped, and the test
/// harness has no hook after the last test.
#[expect(unsafe_code, reason = "declares a function of the C standard library")]
fn close_at_exit() {
    unsafe extern "C" {
        safe fn atexit(callback: extern "C" fn()) -> std::ffi::c_int;
    }
    extern "C" fn close() {
        if let Ok(mut idle) = IDLE.lock() {
            idle.clear();
        }
    }
    static ONCE: Once = Once::new();
    ONCE.call_once(|| assert_eq!(atexit(close), 0, "there is room for one more function at exit"));
}
