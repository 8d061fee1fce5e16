//! Profiling of a first view: the built page is opened in a browser, with a program that reports which functions run.

use std::{
    fs,
    io::{BufRead, BufReader, Read, Write},
    net::TcpStream,
    path::Path,
    thread::{self, sleep},
    time::{Duration, Instant},
};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::{
    browser::{Browser, Driver},
    server::Server,
};

/// How much of the opening scenario is a first view, in milliseconds of its clock. By then the next part has come.
const FIRST_VIEW: f64 = 6_000.0;
/// How much of it is watched after the first click: the election, and the crash of a worker with what follows.
const FIRST_CLICK: f64 = 14_000.0;
/// What readers point at and click after that, by test id.
const CLICKS: [&str; 5] = ["lead-do", "play", "control-n2", "worker-w1", "menu"];
/// The time that a click gets to show its effects.
const PAUSE: Duration = Duration::from_millis(800);
/// The widths of windows.
const PHONE: u32 = 500;
const TABLET: u32 = 820;
const DESK: u32 = 1440;
/// How long the driver may take to answer.
const PATIENCE: Duration = Duration::from_secs(60);
/// The moments at which a sweep is drawn lie so many milliseconds apart, taken all together.
const SWEEP_STEP: usize = 10;
/// What is added to the script of the watched program.
pub const WATCH: &str = include_str!("watch.js");

/// The functions that a first view ran in each of these languages; then all that ran until after the first click, and after some more.
///
/// # Errors
/// When the browser does not start, or the page runs nothing.
pub fn first_views(site: &Path, browser: &Browser, languages: &[&str]) -> Result<Vec<Vec<usize>>> {
    ensure!(fs::exists(site.join("play/index.html"))?, "there is a page to visit");
    let server = Server::start(site, 0)?;
    let driver = browser.start_driver()?;
    let address = format!("{}play/", server.address());
    let (driver, address) = (&driver, &address);
    let visits = thread::scope(|scope| {
        let visit =
            |(language, width)| scope.spawn(move || Window::open(driver, browser)?.visit(address, language, width));
        let visits: Vec<_> = languages.iter().copied().zip([PHONE, TABLET].into_iter().cycle()).map(visit).collect();
        visits.into_iter().map(|visit| visit.join().expect("a visit ends without a panic")).collect::<Result<Vec<_>>>()
    })?;
    let mut views: Vec<_> = visits.iter().map(|[_, view, ..]| view.clone()).collect();
    views[0].extend(visits.iter().flat_map(|[glance, ..]| glance));
    views.push(visits.iter().flat_map(|[.., clicked, _]| clicked).copied().collect());
    views.push(visits.into_iter().flat_map(|[.., all]| all).collect());
    Ok(views)
}

/// A browser's window, by the WebDriver protocol: <https://www.w3.org/TR/webdriver2/>.
struct Window<'a> {
    driver: &'a Driver,
    session: String,
}

impl<'a> Window<'a> {
    fn open(driver: &'a Driver, browser: &Browser) -> Result<Self> {
        let wanted = json!({ "capabilities": { "alwaysMatch": browser.capabilities() } });
        let answer = asked(driver, "POST", "/session", &wanted)?;
        let session = answer["sessionId"].as_str().context("the driver opens a session")?.to_owned();
        Ok(Self { driver, session })
    }

    /// A glance at the page in a narrow window, of a browser that has never chosen a language when this is its first visit,
    /// and then a visit in a wide one and in this language. Returns what ran in the glance, in the visit before its first
    /// click, right after it, and in all of the visit.
    fn visit(&self, address: &str, language: &str, narrow: u32) -> Result<[Vec<usize>; 4]> {
        self.resize(narrow)?;
        self.ask("url", &json!({ "url": address }))?;
        let mut glance = self.ran_until(FIRST_VIEW)?;
        glance.extend(self.sweep(narrow)?);
        self.resize(DESK)?;
        self.run(&format!("localStorage.setItem('switchyard.lang', '{language}')"))?;
        self.ask("refresh", &json!({}))?;
        let visit = self.ran_until(FIRST_VIEW)?;
        ensure!(visit.len() > 100, "the page ran {} functions", visit.len());
        // The main button is disabled until there is a leader, and a click on it must not wait for the last part.
        self.run("document.querySelector('button[aria-disabled=true]').click()")?;
        self.click("lead-do")?;
        let clicked = self.ran_until(0.0)?;
        self.ran_until(FIRST_CLICK)?;
        CLICKS.iter().try_for_each(|id| self.click(id))?;
        Ok([glance, visit, clicked, self.ran_until(0.0)?])
    }

    /// What first views run that are drawn at other moments each, however busy the machine is. Two windows take turns.
    fn sweep(&self, narrow: u32) -> Result<Vec<usize>> {
        let (mut ran, first) = (Vec::new(), if narrow == PHONE { 0 } else { SWEEP_STEP });
        for phase in (first..100).step_by(2 * SWEEP_STEP) {
            self.run(&format!("sessionStorage.setItem('sweep', '[{phase}, {FIRST_VIEW}]')"))?;
            self.ask("refresh", &json!({}))?;
            ran.extend(self.ran_until(FIRST_VIEW)?);
        }
        self.run("sessionStorage.removeItem('sweep')")?;
        Ok(ran)
    }

    /// Moves the mouse to an element and clicks there.
    fn click(&self, id: &str) -> Result<()> {
        let element =
            self.ask("element", &json!({ "using": "css selector", "value": format!("[data-testid={id}]") }))?;
        let actions = json!([
            { "type": "pointerMove", "origin": element, "x": 0, "y": 0 },
            { "type": "pointerDown", "button": 0 },
            { "type": "pointerUp", "button": 0 },
        ]);
        self.ask("actions", &json!({ "actions": [{ "type": "pointer", "id": "mouse", "actions": actions }] }))?;
        sleep(PAUSE);
        Ok(())
    }

    fn resize(&self, width: u32) -> Result<Value> {
        self.ask("window/rect", &json!({ "width": width, "height": 900 }))
    }

    /// What has run when the page's clock has passed `ms`: a busy machine sees as much as an idle one.
    fn ran_until(&self, ms: f64) -> Result<Vec<usize>> {
        let clock = "return Number(document.querySelector('[data-testid=scrubber]')?.ariaValueNow ?? 0)";
        let began = Instant::now();
        while self.run(clock)?.as_f64() < Some(ms) {
            ensure!(began.elapsed() < 3 * PATIENCE, "the page's clock does not reach {ms} ms");
            sleep(PAUSE / 4);
        }
        Ok(serde_json::from_value(self.run("return [...globalThis.ran ?? []]")?)?)
    }

    fn run(&self, script: &str) -> Result<Value> {
        self.ask("execute/sync", &json!({ "script": script, "args": [] }))
    }

    fn ask(&self, what: &str, with: &Value) -> Result<Value> {
        asked(self.driver, "POST", &format!("/session/{}/{what}", self.session), with)
    }
}

/// The value that the driver answers with.
fn asked(driver: &Driver, verb: &str, path: &str, with: &Value) -> Result<Value> {
    let host = driver.address();
    let host = host.strip_prefix("http://").unwrap_or(&host);
    let mut stream = TcpStream::connect(host)?;
    stream.set_read_timeout(Some(PATIENCE))?;
    let body = with.to_string();
    let length = body.len();
    write!(
        stream,
        "{verb} {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\nContent-Length: {length}\r\n\r\n{body}"
    )?;
    let mut answer = BufReader::new(stream);
    let (mut line, mut length) = (String::new(), 0);
    while answer.read_line(&mut line)? > 2 {
        if let Some(value) = line.to_ascii_lowercase().strip_prefix("content-length:") {
            length = value.trim().parse()?;
        }
        line.clear();
    }
    let mut body = vec![0; length];
    answer.read_exact(&mut body)?;
    let mut answer: Value = serde_json::from_slice(&body)?;
    let value = answer["value"].take();
    ensure!(value.get("error").is_none_or(Value::is_null), "the driver says {value}");
    Ok(value)
}
