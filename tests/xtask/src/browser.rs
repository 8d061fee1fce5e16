//! The test browser, for the wasm and end-to-end tests: Chrome or Chromium with its driver, found
//! or, as root on Debian and Ubuntu, installed. Its options are in `tests/webdriver.json`, which
//! `.cargo/config.toml` names to the wasm test runner.

use std::{
    fs,
    io::{BufRead, BufReader, Read, Write},
    net::{Ipv4Addr, TcpStream},
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Map, Value, json};

use crate::step::{find_on_path, output_of, run, step};

const BROWSERS: [&str; 4] =
    ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
const BROWSER_MAC: &str = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome";
/// The time that a driver may take to close its browsers.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(5);
const CAPABILITIES: &str = include_str!("../../webdriver.json");

/// A browser and the WebDriver server that controls it.
pub struct Browser {
    /// Path of the browser executable.
    pub chrome: PathBuf,
    /// Path of the `chromedriver` executable.
    pub driver: PathBuf,
}

impl Browser {
    /// Finds an installed browser and driver, through the variables `CHROME` and `CHROMEDRIVER`
    /// first, then PATH.
    pub fn find() -> Option<Self> {
        let from_env = |variable| std::env::var_os(variable).map(PathBuf::from);
        let from_path = || BROWSERS.iter().find_map(|name| find_on_path(name));
        let mac = || Some(PathBuf::from(BROWSER_MAC)).filter(|path| path.is_file());
        Some(Self {
            chrome: from_env("CHROME").or_else(from_path).or_else(mac)?,
            driver: from_env("CHROMEDRIVER").or_else(|| find_on_path("chromedriver"))?,
        })
    }

    /// Returns the installed browser, installing one if there is none.
    pub fn find_or_install() -> Result<Self> {
        if Self::find().is_none() {
            install()?;
        }
        let browser = Self::find().context(install_instructions())?;
        let versions = [&browser.chrome, &browser.driver].map(|program| {
            let output = output_of(program, &["--version"]);
            output.with_context(|| format!("{} does not start", program.display()))
        });
        let [chrome, driver] = versions;
        let chrome = chrome?;
        let driver = driver?;
        println!("browser: {}, driver: {}", first_words(&chrome), first_words(&driver));
        ensure!(
            major_version(&chrome) == major_version(&driver),
            "the browser and its driver differ in version: install two that match, or name them with CHROME and CHROMEDRIVER"
        );
        Ok(browser)
    }

    /// Configures a cargo `command` to run its wasm tests in this browser.
    pub fn configure_wasm_tests(&self, root: &Path, command: &mut Command) -> Result<()> {
        let capabilities = root.join("target/webdriver.json");
        fs::create_dir_all(root.join("target"))?;
        fs::write(&capabilities, serde_json::to_vec(&self.capabilities())?)?;
        command
            .env("CHROMEDRIVER", &self.driver)
            .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", &capabilities);
        Ok(())
    }

    /// Returns the WebDriver capabilities to request for a session.
    pub fn capabilities(&self) -> Map<String, Value> {
        let mut capabilities: Map<_, _> =
            serde_json::from_str(CAPABILITIES).expect("tests/webdriver.json is a JSON object");
        let options = &mut capabilities["goog:chromeOptions"];
        options["binary"] = json!(self.chrome.to_string_lossy());
        // Chromium refuses to start its sandbox as root.
        if is_root()
            && let Some(arguments) = options["args"].as_array_mut()
        {
            arguments.push(json!("--no-sandbox"));
        }
        capabilities
    }

    /// Starts the driver on a free port.
    pub fn start_driver(&self) -> Result<Driver> {
        // The driver picks a port that is free for IPv6, and exits if it is taken for IPv4.
        let retry = |_| self.spawn_driver();
        self.spawn_driver().or_else(retry).or_else(retry)
    }

    fn spawn_driver(&self) -> Result<Driver> {
        let mut process = Command::new(&self.driver)
            .args(["--port=0", "--log-level=SEVERE"])
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .spawn()
            .with_context(|| format!("cannot start {}", self.driver.display()))?;
        let stdout = BufReader::new(
            process.stdout.take().context("standard output was asked for as a pipe")?,
        );
        let mut driver = Driver { process, port: 0 };
        let port = stdout.lines().map_while(|line| line.ok()).find_map(|line| port_in(&line));
        driver.port = port.context("the driver stopped before it named its port")?;
        Ok(driver)
    }
}

/// A running driver. It ends when it is dropped, and its browsers with it.
pub struct Driver {
    process: Child,
    port: u16,
}

impl Driver {
    /// Returns the URL at which the driver listens.
    pub fn address(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }

    fn request_shutdown(&self) -> std::io::Result<()> {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port))?;
        stream
            .write_all(b"GET /shutdown HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n")?;
        stream.set_read_timeout(Some(SHUTDOWN_TIMEOUT))?;
        stream.read_to_end(&mut Vec::new()).map(drop)
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        // A graceful shutdown closes the driver's browsers, whereas killing it leaves them running.
        if self.request_shutdown().is_ok() {
            let deadline = Instant::now() + SHUTDOWN_TIMEOUT;
            while matches!(self.process.try_wait(), Ok(None)) && Instant::now() < deadline {
                thread::sleep(Duration::from_millis(10));
            }
        }
        // Errors are ignored because the process may have exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn is_root() -> bool {
    output_of("id", &["-u"]).is_some_and(|id| id.trim() == "0")
}

fn install() -> Result<()> {
    let system = fs::read_to_string("/etc/os-release").unwrap_or_default();
    let (Some(packages), Some(_)) = (apt_packages(&system), find_on_path("apt-get")) else {
        bail!(install_instructions())
    };
    // Install only as root, as in a container. On a personal machine, the user decides what is
    // installed.
    ensure!(is_root(), install_instructions());
    let apt = |arguments: &[&str]| {
        run(Command::new("apt-get")
            .env("DEBIAN_FRONTEND", "noninteractive")
            .arg("-qq")
            .args(arguments))
    };
    step(&format!("installing {} with apt: about a minute, once", packages.join(" and ")), || {
        apt(&["update"])?;
        apt(&[&["install", "--yes", "--no-install-recommends"], packages].concat())
    })
}

/// Returns the apt packages of the browser and the driver, given the contents of `/etc/os-release`,
/// or `None` if the system is not based on Debian or Ubuntu.
fn apt_packages(os_release: &str) -> Option<&'static [&'static str]> {
    let value =
        |key: &str| os_release.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix('='));
    let names =
        [value("ID"), value("ID_LIKE")].map(|names| names.unwrap_or_default().trim_matches('"'));
    let mut names = names.iter().flat_map(|names| names.split(' '));
    names.find_map(|name| match name {
        "debian" => Some(["chromium", "chromium-driver"].as_slice()),
        "ubuntu" => Some(["chromium-browser", "chromium-chromedriver"].as_slice()),
        _ => None,
    })
}

fn install_instructions() -> String {
    let path = std::env::var_os("PATH").unwrap_or_default();
    format!(
        "the browser tests need Chrome or Chromium and the chromedriver of the same version.
  Debian:  apt install chromium chromium-driver
  Ubuntu:  apt install chromium-browser chromium-chromedriver
  Fedora:  dnf install chromium chromedriver
  Arch:    pacman -S chromium
  macOS:   brew install --cask google-chrome chromedriver
Where they are elsewhere, name them: CHROME=/path/to/chrome CHROMEDRIVER=/path/to/chromedriver.
Without a browser, `cargo xtask test --native-only` runs the rest. PATH is {}",
        Path::new(&path).display()
    )
}

fn first_words(version: &str) -> String {
    version.split_whitespace().take(2).collect::<Vec<_>>().join(" ")
}

/// Returns the major version, such as 156 for `Chromium 156.0.1 built on Debian`.
fn major_version(version: &str) -> Option<u32> {
    let number =
        version.split_whitespace().find(|word| word.starts_with(|c: char| c.is_ascii_digit()))?;
    number.split('.').next()?.parse().ok()
}

/// Returns the port in a line such as `ChromeDriver was started successfully on port 41017.`
fn port_in(line: &str) -> Option<u16> {
    line.split_once("successfully on port ")?.1.trim_end_matches('.').parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn apt_packages_are_chosen_from_os_release() {
        let cases = [
            ("NAME=\"Debian\"\nVERSION_ID=\"13\"\nID=debian\n", Some("chromium-driver")),
            ("ID=ubuntu\nID_LIKE=debian\n", Some("chromium-chromedriver")),
            ("ID=pop\nID_LIKE=\"ubuntu debian\"\n", Some("chromium-chromedriver")),
            ("ID=fedora\n", None),
            ("", None),
        ];
        for (text, driver) in cases {
            assert_eq!(apt_packages(text).map(|packages| packages[1]), driver, "{text}");
        }
    }

    #[test]
    fn version_and_port_are_parsed_from_program_output() {
        assert_eq!(major_version("Chromium 156.0.7000.1 built on Debian GNU/Linux"), Some(156));
        assert_eq!(major_version("ChromeDriver 156.0.7000.1 (abc-refs/heads/156@{#1})"), Some(156));
        assert_eq!(major_version("nothing"), None);
        assert_eq!(port_in("ChromeDriver was started successfully on port 41017."), Some(41017));
        assert_eq!(port_in("Starting ChromeDriver 156.0"), None);
    }

    #[test]
    fn the_capabilities_name_the_browser_and_keep_the_flags() {
        let browser = Browser { chrome: "/opt/chrome".into(), driver: "/opt/driver".into() };
        let capabilities = browser.capabilities();
        assert_eq!(capabilities["goog:chromeOptions"]["binary"], "/opt/chrome");
        assert_eq!(capabilities["goog:chromeOptions"]["args"][0], "--headless");
    }
}
