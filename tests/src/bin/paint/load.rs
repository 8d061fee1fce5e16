//! Measures page loads over a slow link with gzipped files: the time until the headline and the
//! static preview ("still") are painted, the time until the program runs, and the longest browser
//! task. In the sandbox, "Crash the leader" is clicked while it loads and tasks are sent while it
//! plays; elsewhere a key is pressed twice a second. The first visit has an empty cache, and a
//! second visit follows it.
//!
//! The landing page is timed until its figure shows the effect of that click. It is also visited
//! through the server of `switchyard serve`, because a host that does not compress sends about
//! 500 kB more of HTML, styles and scripts, which take 2.5 s on the slower link.

use crate::harness::{Page, copy_site_under, with_page_at, workspace_root};
use crate::line::SlowLink;
use crate::play::PLAY_TASK_MS_MAX;
use crate::{LAPTOP_WINDOW, median, report_target, report_times};
use anyhow::{Context, Result};
use serde::Deserialize;
use std::fs;
use std::net::SocketAddr;
use std::time::Duration;
use switchyard_bundle::sizes::{Compression, gzipped};
use tokio::time::sleep;
use xtask::{files::list_files, server::Server, site};

const ROUNDS: usize = 3;
/// The paths of the pages that open the sandbox.
pub const SANDBOX_PAGES: [&str; 2] = ["", "play/"];
/// The paths of another scenario and of a lesson.
pub const OTHER_PAGES: [&str; 2] = ["play/#metastable", "learn/en/queues.html"];
/// The simulated links, each with the time in milliseconds within which a first visit must be
/// running.
const LINKS: [(SlowLink, f64); 2] = [
    (SlowLink { megabits_per_second: 1.6, round_trip: Duration::from_millis(150) }, 12_000.0),
    (SlowLink { megabits_per_second: 10.0, round_trip: Duration::from_millis(40) }, 3_000.0),
];
/// The time within which the landing page's figure must answer a click, on either link.
const ANSWER_MS_MAX: f64 = 6_000.0;
/// The size of the programs that the landing page may download until then.
const PROGRAM_KB_MAX: f64 = 850.0;
const STILL_MS_MAX: f64 = 1_500.0;
const REVISIT_MS_MAX: f64 = 1_000.0;
const TASK_MS_MAX: f64 = 300.0;
const CLICK_MS_MAX: f64 = 1_000.0;
/// The time for which a run is watched, which also lets the service worker cache the page.
const PLAY_TIME: Duration = Duration::from_secs(8);

/// The timings of a visit in milliseconds. `still` and `running` count from the navigation, and
/// `task` is the length of the longest task.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct VisitTimings {
    still: f64,
    running: f64,
    task: f64,
    /// The length of the longest task while the sandbox plays, or 0 if none exceeds 50 ms.
    play_task: Option<f64>,
    /// The time from the sandbox's start until the click made while loading has had its effect.
    click: Option<f64>,
    /// The time from the navigation until the landing page's figure shows that effect.
    answer: Option<f64>,
    /// The bytes of wasm, glue and unpacker that the landing page has received until then.
    program_bytes: Option<f64>,
}

/// Measures visits to `pages` and returns whether all targets are met.
pub async fn measure_slow_links(pages: [&str; 2]) -> Result<bool> {
    let folder = copy_site_under(&site::dist_dir(&workspace_root()?), "load", "")?;
    for file in list_files(&folder)? {
        fs::write(
            file.with_added_extension("gz"),
            gzipped(&fs::read(&file)?, Compression::default())?,
        )?;
    }

    let server = Server::static_host(&folder, 0)?;
    let socket = socket_of(&server)?;

    let mut all_met = true;
    for ((link, running_ms_max), path) in
        LINKS.iter().flat_map(|link| pages.map(|path| (link, path)))
    {
        let mut rows = Vec::new();
        let mut program_sizes = Vec::new();
        for _ in 0..ROUNDS {
            with_page_at("load", link.start_proxy(socket)?, async |page| {
                prepare_first_visit(page).await?;
                let first = measure_visit(page, path).await?;
                let revisit = measure_visit(page, path).await?;
                rows.push([
                    Some(first.still),
                    Some(first.running),
                    Some(revisit.running),
                    Some(first.task.max(revisit.task)),
                    first.play_task,
                    first.click,
                    first.answer,
                ]);
                program_sizes.extend(first.program_bytes);
                Ok(())
            })
            .await?;
        }

        println!(
            "\n/{path} at {} Mbit/s and {:?}, the median of {ROUNDS} visits",
            link.megabits_per_second, link.round_trip
        );
        all_met &= report_visits(&rows, *running_ms_max);
        if !program_sizes.is_empty() {
            let kilobytes = median(program_sizes.into_iter()) / 1e3;
            let label =
                format!("at most {PROGRAM_KB_MAX} kB of program until then: {kilobytes:.0}");
            all_met &= report_target(kilobytes <= PROGRAM_KB_MAX, &label);
            let answer_ms = measure_answer_through_serve(*link).await?;
            println!("  through `switchyard serve`, the figure answers after {answer_ms:.0} ms");
        }
    }
    Ok(all_met)
}

/// Returns the median time in milliseconds until the landing page's figure answers a click, if the
/// site is served as it was built, by the server of `switchyard serve`.
async fn measure_answer_through_serve(link: SlowLink) -> Result<f64> {
    let server = Server::start(&site::dist_dir(&workspace_root()?), 0)?;
    let mut times: Vec<f64> = Vec::new();
    for _ in 0..ROUNDS {
        with_page_at("load", link.start_proxy(socket_of(&server)?)?, async |page| {
            prepare_first_visit(page).await?;
            page.load("").await?;
            let script = "return window.running.then(() => window.visit.answer)";
            times.push(page.evaluate(script, Vec::new()).await?);
            Ok(())
        })
        .await?;
    }
    Ok(median(times.into_iter()))
}

fn socket_of(server: &Server) -> Result<SocketAddr> {
    let sockets = url::Url::parse(&server.address())?.socket_addrs(|| None)?;
    sockets.first().copied().context("the server has a socket address")
}

async fn prepare_first_visit(page: &Page) -> Result<()> {
    page.simulate_first_visit().await?;
    let (width, height) = LAPTOP_WINDOW;
    page.set_viewport(width, height).await?;
    page.add_init_script(include_str!("load.js")).await
}

/// Prints the median and range of each column, and returns whether all medians meet their targets.
fn report_visits(rows: &[[Option<f64>; 7]], running_ms_max: f64) -> bool {
    let mut all_met = true;
    let targets = [
        ("headline and still", STILL_MS_MAX),
        ("running", running_ms_max),
        ("running on the second visit", REVISIT_MS_MAX),
        ("the longest task", TASK_MS_MAX),
        ("the longest task during play", PLAY_TASK_MS_MAX),
        ("a click while loading is carried out", CLICK_MS_MAX),
        ("the figure answers that click, from the navigation,", ANSWER_MS_MAX),
    ];
    for (index, (label, max)) in targets.into_iter().enumerate() {
        let mut times: Vec<_> = rows.iter().filter_map(|row| row[index]).collect();
        if !times.is_empty() {
            all_met &= report_times(label, &mut times, max);
        }
    }
    all_met
}

async fn measure_visit(page: &Page, path: &str) -> Result<VisitTimings> {
    page.load(path).await?;
    page.evaluate::<()>("return window.running", Vec::new()).await?;
    page.evaluate::<()>("return navigator.serviceWorker.ready.then(() => {})", Vec::new()).await?;
    sleep(PLAY_TIME).await;
    page.evaluate("return window.visit", Vec::new()).await
}
