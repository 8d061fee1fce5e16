//! Benchmarks the production web page in a browser without a GPU. It measures the script time per
//! frame against plain JavaScript that paints every node and message (the page draws only a bounded
//! number of messages), and the seek time and memory for a simulated hour with more than a million
//! events. [`load`] times visits over slow links, [`play`] the longest task during play, and
//! [`edits`] the builder's edits. `cargo xtask bench --only paint` builds the page and runs this
//! program. Arguments to the program select some of the [`BLOCKS`].
//!
//! The page and the baseline script alternate, so that other load on the machine affects both, and
//! their ratio is what matters. A frame of the page includes the simulation, the painting and, ten
//! times a second, the panels. The program fails if a target is missed.

mod edits;
// A simulated slow network link.
mod line;
mod load;
mod play;

use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use serde_json::json;
use std::time::Duration;
use switchyard::clock::Time;
use switchyard::scenario::Scenario;
use switchyard::session::Session;
use switchyard_api::builtin;
use switchyard_api::link;
use switchyard_tests::harness::{self, Page, with_page};
use tokio::time::sleep;

/// The names of the measurements: visits to the sandbox, visits to other pages, tasks during play,
/// edits in the builder, frames of large clusters, and seeks.
const BLOCKS: [&str; 6] = ["opening", "pages", "play", "edits", "frames", "seek"];
/// The size of the window in which visits, play and edits are measured.
const LAPTOP_WINDOW: (u32, u32) = (1366, 650);
/// The number of alternations between the page and the baseline script.
const ROUNDS: usize = 5;
/// The length of one measurement, which starts after the warm-up.
const MEASUREMENT_TIME: Duration = Duration::from_millis(2_500);
const WARM_UP_TIME: Duration = Duration::from_millis(800);
/// The size of the drawing area in the window that the tests use.
const DRAWING_SIZE: (u32, u32) = (960, 560);
/// The maximum ratio of the page's script time per frame to that of plain SVG.
const RATIO_MAX: f64 = 1.3;
/// The minimum frame rate: 60 per second, minus the frames that a browser drops anyway.
const FRAME_RATE_MIN: f64 = 57.0;
/// The number of seeks with each panel open.
const SEEKS: usize = 20;
const SEEK_MS_MAX: f64 = 100.0;
const MEMORY_MB_MAX: f64 = 200.0;

/// Returns a scenario with `workers` workers. Each sends a heartbeat every second, which is in
/// flight for about a fifth of that time.
fn large_cluster(workers: u32) -> Result<Scenario> {
    let rate = workers / 40;
    let text = format!(
        "version: 1
seed: 1
until: 10m
nodes: [{{count: {workers}}}]
policies: {{balance: round_robin, detect: {{heartbeat: 1s, timeout: 10s}}}}
network: {{latency: {{uniform: {{low: 130ms, high: 230ms}}}}}}
workload: [{{class: work, arrivals: {{poisson: {{rate: {rate}}}}}, service: {{exponential: {{mean: 1s}}}}}}]
"
    );
    Scenario::parse(&text).map_err(|problem| anyhow::anyhow!("{problem}"))
}

/// Returns the default scenario, extended to an hour.
fn hour_long_scenario() -> Result<Scenario> {
    let mut scenario = builtin::scenario("playground").context("the scenario is built in")?;
    scenario.until = Some(Time(3_600_000_000));
    scenario.expect.clear();
    Ok(scenario)
}

/// Statistics of the script time per frame, and the frame rate.
#[derive(Clone, Copy, Debug)]
struct FrameStats {
    median_ms: f64,
    p95_ms: f64,
    mean_ms: f64,
    per_second: f64,
}

impl FrameStats {
    /// Computes the statistics from each frame's timestamp and script time, in milliseconds.
    fn from_samples(frames: &[(f64, f64)]) -> Result<Self> {
        ensure!(frames.len() > 20, "there were {} frames", frames.len());
        let mut script: Vec<_> = frames.iter().map(|(_, script_ms)| *script_ms).collect();
        let mean_ms = script.iter().sum::<f64>() / script.len() as f64;
        let (first_ms, _) = frames[0];
        let (last_ms, _) = frames[frames.len() - 1];
        let seconds = (last_ms - first_ms) / 1e3;
        let median_ms = quantile(&mut script, 0.5);
        let p95_ms = quantile(&mut script, 0.95);
        Ok(Self { median_ms, p95_ms, mean_ms, per_second: (frames.len() - 1) as f64 / seconds })
    }

    fn describe(&self) -> String {
        let Self { median_ms, p95_ms, mean_ms, per_second } = self;
        format!("{median_ms:6.2} ms {p95_ms:6.2} ms {mean_ms:6.2} ms {per_second:6.1}")
    }
}

/// Sorts `values` and returns their `q`-quantile.
fn quantile(values: &mut [f64], q: f64) -> f64 {
    values.sort_by(f64::total_cmp);
    values[((values.len() - 1) as f64 * q).round() as usize]
}

fn median(values: impl Iterator<Item = f64>) -> f64 {
    quantile(&mut values.collect::<Vec<_>>(), 0.5)
}

/// Measures the frames of a page that is already loaded and animating. The injected `meter.js`
/// records them.
async fn measure_frames(page: &Page) -> Result<FrameStats> {
    sleep(WARM_UP_TIME).await;
    page.client.execute("meter.frames = []", vec![]).await?;
    sleep(MEASUREMENT_TIME).await;
    let frames: Vec<(f64, f64)> = page.evaluate("return meter.frames", vec![]).await?;
    FrameStats::from_samples(&frames)
}

/// Measures the real page at a tenth of real time, as a user who watches single messages would run
/// it.
async fn measure_page(page: &Page, fragment: &str) -> Result<FrameStats> {
    page.open(fragment).await?;
    page.set_speed("-", "1/10×").await?;
    page.set_playing(true).await?;
    measure_frames(page).await
}

/// Measures the baseline script.
async fn measure_baseline(
    page: &Page,
    kind: &str,
    nodes: u32,
    messages: usize,
) -> Result<FrameStats> {
    page.client.goto("about:blank").await?;
    let (width, height) = DRAWING_SIZE;
    let arguments = vec![json!(kind), json!(nodes), json!(messages), json!(width), json!(height)];
    page.client.execute(include_str!("plain.js"), arguments).await?;
    measure_frames(page).await
}

/// Measures the page and the baseline alternately, and returns whether the target is met.
async fn compare_with_baseline(page: &Page, kind: &str, workers: u32) -> Result<bool> {
    let at = Time(5_000_000);
    let scenario = large_cluster(workers)?;
    let mut session =
        Session::new(scenario.clone()).map_err(|problem| anyhow::anyhow!("{problem}"))?;
    session.seek(at);
    let messages = session.world().messages().count();
    let fragment = format!("#{}", link::encode(&scenario, &[], at, None));

    println!(
        "\n{workers} nodes, {messages} messages on their way: script for a frame, and frames a second"
    );
    println!("{:24}    median       p95      mean  frames", "");
    let mut rounds = Vec::new();
    for _ in 0..ROUNDS {
        let ours = measure_page(page, &fragment).await?;
        let plain = measure_baseline(page, kind, workers, messages).await?;
        println!(
            "  the page              {}\n  plain JS, {kind:12}  {}",
            ours.describe(),
            plain.describe()
        );
        rounds.push((ours, plain));
    }

    // The floor of 0.05 ms avoids a division by zero.
    let ratios: Vec<_> =
        rounds.iter().map(|(ours, plain)| ours.median_ms / plain.median_ms.max(0.05)).collect();
    let (min, max) = ratios
        .iter()
        .fold((f64::MAX, 0.0), |(min, max): (f64, f64), ratio| (min.min(*ratio), max.max(*ratio)));
    let ratio = median(ratios.into_iter());
    let frame_rate = median(rounds.iter().map(|(ours, _)| ours.per_second));
    println!(
        "  the page over plain JS {kind}: {ratio:.2} ({min:.2} to {max:.2}); it holds {frame_rate:.1} frames a second"
    );

    Ok(match kind {
        "svg" => report_target(ratio <= RATIO_MAX, &format!("at most {RATIO_MAX} times plain SVG")),
        _ => report_target(frame_rate >= FRAME_RATE_MIN, "60 frames a second"),
    })
}

fn report_target(met: bool, label: &str) -> bool {
    println!("  aim: {label}: {}", if met { "met" } else { "MISSED" });
    met
}

/// Prints the median and range of `times`, and returns whether the median is at most `max` ms.
fn report_times(label: &str, times: &mut [f64], max: f64) -> bool {
    let [min, median, worst] = [0.0, 0.5, 1.0].map(|q| quantile(times, q));
    report_target(
        median <= max,
        &format!("{label} within {max} ms: {median:.0} ({min:.0} to {worst:.0})"),
    )
}

#[derive(Deserialize)]
struct SeekTiming {
    /// The part of the time spent in scripts, in milliseconds.
    script: f64,
    /// The total time from the press on the timeline to the painted frame, in milliseconds.
    whole: f64,
}

/// Seeks within an hour-long run with each panel open, and returns whether the targets are met.
async fn measure_seeking(page: &Page) -> Result<bool> {
    let scenario = hour_long_scenario()?;
    let end = Time(3_599_000_000);
    page.open(&format!("#{}", link::encode(&scenario, &[], end, None))).await?;
    page.expect_text("time", &["59:59"]).await?;

    println!(
        "\nan hour: from the press on the timeline to the painted moment, and how much of it is script"
    );
    println!(
        "  {:10} {:>9} {:>9} {:>9}   {:>9} {:>9}",
        "panel", "median", "p95", "longest", "script", "p95"
    );

    let tabs: Vec<String> = page
        .evaluate(
            "return [...document.querySelectorAll('[role=tab][data-testid]')].map((tab) => tab.dataset.testid)",
            vec![],
        )
        .await?;
    let mut worst = 0.0_f64;
    let mut position = 0.5_f64;
    for tab in tabs.iter().filter(|tab| tab.starts_with("tab-")) {
        page.click(tab).await?;
        sleep(Duration::from_millis(300)).await;

        let mut totals = Vec::new();
        let mut script = Vec::new();
        for _ in 0..SEEKS {
            // Golden-ratio steps cover the timeline evenly.
            position = (position + 0.618_034) % 1.0;
            let answer =
                page.client.execute_async(include_str!("seek.js"), vec![json!(position)]).await?;
            let seek: SeekTiming = serde_json::from_value(answer)?;
            totals.push(seek.whole);
            script.push(seek.script);
        }

        let [median, p95, longest] = [0.5, 0.95, 1.0].map(|q| quantile(&mut totals, q));
        let [script, script_p95] = [0.5, 0.95].map(|q| quantile(&mut script, q));
        let name = tab.trim_start_matches("tab-");
        println!(
            "  {name:10} {median:6.1} ms {p95:6.1} ms {longest:6.1} ms   {script:6.1} ms {script_p95:6.1} ms"
        );
        worst = worst.max(p95);
    }

    let program: f64 = page.evaluate("return meter.memory.buffer.byteLength", vec![]).await?;
    page.devtools_command("HeapProfiler.collectGarbage", json!({})).await?;
    let heap = page.devtools_command("Runtime.getHeapUsage", json!({})).await?;
    let script = heap["usedSize"].as_f64().context("a heap has a size")?;
    let [program, script] = [program, script].map(|bytes| bytes / 1e6);
    println!("  memory: {program:.0} MB the program's, {script:.0} MB the script's");

    let met = [
        report_target(
            worst <= SEEK_MS_MAX,
            &format!("anywhere within {SEEK_MS_MAX} ms, 95 of 100 times"),
        ),
        report_target(
            program + script <= MEMORY_MB_MAX,
            &format!("an hour within {MEMORY_MB_MAX} MB"),
        ),
    ];
    Ok(met == [true; 2])
}

#[tokio::main]
async fn main() -> Result<()> {
    harness::IS_BENCH.store(true, std::sync::atomic::Ordering::Relaxed);
    let selected: Vec<String> = std::env::args().skip(1).collect();
    for name in &selected {
        ensure!(BLOCKS.contains(&name.as_str()), "there is no block {name:?}: expected {BLOCKS:?}");
    }
    let [opening, pages, play, edits, frames, seek] =
        BLOCKS.map(|block| selected.is_empty() || selected.iter().any(|name| name == block));

    let mut met = Vec::new();
    if opening {
        met.push(load::measure_slow_links(load::SANDBOX_PAGES).await?);
    }
    if pages {
        met.push(load::measure_slow_links(load::OTHER_PAGES).await?);
    }
    if play {
        met.push(play::measure_longest_tasks().await?);
    }
    if edits {
        met.push(edits::measure_edits().await?);
    }
    with_page("paint", async |page| {
        page.add_init_script(include_str!("meter.js")).await?;
        if frames {
            met.push(compare_with_baseline(page, "svg", 1_000).await?);
            met.push(compare_with_baseline(page, "canvas", 10_000).await?);
        }
        if seek {
            met.push(measure_seeking(page).await?);
        }
        Ok(())
    })
    .await?;

    ensure!(met.iter().all(|met| *met), "an aim was missed");
    Ok(())
}
