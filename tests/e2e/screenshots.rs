//! Takes screenshots of six scenarios, at three widths and in both themes, for manual review. They
//! are saved as `dist/shots/scenario-width-theme.png`.
//!
//! Each scene is opened from a link to a fixed time and set up by clicks. Playback is paused, so
//! the screenshots are reproducible.

mod documentation;

use std::{fs, path::Path};

use anyhow::{Context, Result, anyhow, ensure};
use fantoccini::key::Key;
use serde_json::json;
use switchyard_api::{
    builtin,
    clock::{Duration, Time},
    link,
    scenario::Scenario,
    session::Session,
    view::{Health, View},
};
use xtask::site;

use crate::{
    harness::{Page, with_page, workspace_root},
    layout::check_fits_window,
};

const SIZES: [(u32, u32); 3] = [(1440, 900), (768, 1024), (390, 844)];

#[tokio::test]
#[ignore = "with --all"]
async fn six_scenarios_are_pictured_in_light() -> Result<()> {
    with_page("six_scenarios_are_pictured_in_light", async |page| {
        capture_every_scene(page, "light").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn six_scenarios_are_pictured_in_dark() -> Result<()> {
    with_page("six_scenarios_are_pictured_in_dark", async |page| {
        capture_every_scene(page, "dark").await
    })
    .await
}

/// A user action that prepares a screenshot.
enum Step {
    Click(&'static str),
    Type(&'static str),
    Press(Key),
    /// A jump forward in time (Shift+Right).
    JumpForward,
}

use Step::{Click, JumpForward, Press, Type};

/// A state of the page to capture.
struct Scene {
    name: &'static str,
    link: String,
    steps: &'static [Step],
    /// Extra steps for a tablet, which close the inspector's drawer if it covers something more
    /// informative.
    tablet: &'static [Step],
    /// Extra steps for a phone, which select the one part of the page that fits.
    phone: &'static [Step],
}

fn scenes() -> Result<Vec<Scene>> {
    let ms = |ms: u64| Time::ZERO + Duration::from_millis(ms);
    Ok(vec![
        Scene {
            name: "playground",
            link: busy_cluster_link()?,
            steps: &[Click("tab-gantt"), Click("pin"), Click("tab-log")],
            tablet: &[],
            phone: &[Click("tab-stage")],
        },
        Scene {
            name: "split-vote",
            link: link_at("split-vote", ms(236))?,
            steps: &[
                Click("tab-lanes"),
                Click("lanes-closer"),
                Click("lanes-closer"),
                Click("lanes-closer"),
                Click("control-n1"),
            ],
            tablet: &[Click("tab-lanes")],
            phone: &[Click("tab-stage")],
        },
        Scene {
            name: "stale-leader",
            link: link_at("partition", ms(6_300))?,
            steps: &[Click("tab-terms"), Click("pin"), Click("tab-log"), Click("control-n1")],
            tablet: &[Click("tab-log")],
            phone: &[Click("tab-log")],
        },
        Scene {
            name: "funnel",
            link: link_at("kube-funnel", ms(28_000))?,
            steps: &[Click("service-web"), Click("container-web-4")],
            tablet: &[],
            phone: &[Click("tab-details")],
        },
        Scene {
            name: "compare",
            link: link_at("playground", ms(12_000))?,
            steps: &[
                Type("o"),
                Click("control-n1"),
                Click("crash"),
                JumpForward,
                Press(Key::Escape),
                Type("m"),
            ],
            tablet: &[],
            phone: &[],
        },
        Scene {
            name: "regions",
            link: link::encode(&three_region_scenario()?, &[], ms(6_000), None),
            steps: &[Click("tab-metrics"), Click("pin"), Click("tab-queues")],
            tablet: &[],
            phone: &[Click("tab-stage")],
        },
    ])
}

async fn capture_every_scene(page: &Page, theme: &str) -> Result<()> {
    let feature = json!({ "features": [{ "name": "prefers-color-scheme", "value": theme }] });
    page.devtools_command("Emulation.setEmulatedMedia", feature).await?;
    let shots = site::dist_dir(&workspace_root()?).join(site::SCREENSHOTS_FOLDER);
    fs::create_dir_all(&shots)?;
    for scene in scenes()? {
        capture_scene(page, &scene, theme, &shots)
            .await
            .with_context(|| format!("the picture of {}", scene.name))?;
    }
    Ok(())
}

async fn capture_scene(page: &Page, scene: &Scene, theme: &str, shots: &Path) -> Result<()> {
    let (width, height) = SIZES[0];
    page.set_viewport(width, height).await?;
    // Panels that an earlier scene put side by side are remembered.
    page.open_default().await?;
    page.evaluate::<Option<()>>("localStorage.clear()", Vec::new()).await?;
    page.open(&format!("#{}", scene.link)).await?;
    page.set_playing(false).await?;
    perform_steps(page, scene.steps).await?;
    for (width, height) in SIZES {
        page.set_viewport(width, height).await?;
        let steps = match width {
            ..640 => scene.phone,
            640..1024 => scene.tablet,
            _ => &[],
        };
        perform_steps(page, steps).await?;
        settle(page).await?;
        check_fits_window(page, scene.name).await?;
        fs::write(
            shots.join(format!("{}-{width}-{theme}.png", scene.name)),
            page.client.screenshot().await?,
        )?;
    }
    Ok(())
}

async fn perform_steps(page: &Page, steps: &[Step]) -> Result<()> {
    for step in steps {
        match step {
            Click(id) => page.click(id).await?,
            Type(text) => page.type_text(text).await?,
            Press(key) => page.press(&[*key]).await?,
            JumpForward => page.press_with_shift(Key::Right).await?,
        }
    }
    Ok(())
}

/// Waits until notifications have disappeared and the last step's changes have been drawn.
async fn settle(page: &Page) -> Result<()> {
    page.wait_for("notes to go", async || Ok(page.text("note").await?.is_none().then_some(())))
        .await?;
    // Remove the focus, so that no control looks as if it had just been pressed.
    page.evaluate::<Option<()>>("document.activeElement?.blur()", Vec::new()).await?;
    let drawn = "const done = arguments[0]; requestAnimationFrame(() => requestAnimationFrame(() => done(true)))";
    page.client.execute_async(drawn, Vec::new()).await?;
    Ok(())
}

/// Returns a link to the built-in scenario `key` at time `at`.
fn link_at(key: &str, at: Time) -> Result<String> {
    let scenario =
        builtin::scenario(key).with_context(|| format!("{key} comes with the program"))?;
    Ok(link::encode(&scenario, &[], at, None))
}

/// Returns a scenario with 1,200 workers in three regions, one of which loses 60 workers.
fn three_region_scenario() -> Result<Scenario> {
    let lost = (301..=360).map(|number| format!("  - {{at: 4s, crash: north{number}}}\n"));
    let text = format!(
        "\
version: 1
title: Twelve hundred workers in three regions
control: {{raft: {{nodes: 5, election_timeout_min: 1s, election_timeout_max: 2s, heartbeat: 300ms}}}}
nodes:
  - {{name: east, count: 480, region: East}}
  - {{name: west, count: 360, region: West}}
  - {{name: north, count: 360, region: North}}
workload:
  - {{class: web, arrivals: {{poisson: {{rate: 700}}}}, service: {{exponential: {{mean: 1s}}}}}}
  - {{class: batch, arrivals: {{poisson: {{rate: 60}}}}, service: {{exponential: {{mean: 3s}}}}}}
policies: {{queue: fcfs, balance: random, detect: {{heartbeat: 1s, timeout: 3s}}}}
network: {{latency: {{uniform: {{low: 20ms, high: 60ms}}}}}}
until: 20s
script:
  - {{at: 10ms, timeout: n1}}
{}",
        lost.collect::<String>()
    );
    Scenario::parse(&text).map_err(|problem| anyhow!("{problem}"))
}

/// Returns a link to a time in the default scenario at which one worker is down, the others are
/// busy, and task messages are in flight.
pub fn busy_cluster_link() -> Result<String> {
    let (key, _) = builtin::SCENARIOS.first().context("there are built-in scenarios")?;
    let scenario = builtin::scenario(key).context("the first has its own key")?;
    let mut session = Session::new(scenario.clone()).map_err(|problem| anyhow!("{problem}"))?;
    let mut best_score = 0;
    let mut best_time = Time::ZERO;
    for _ in 0..4_000 {
        session.seek(session.now() + Duration::from_millis(10));
        let view = session.view();
        let score = activity_score(&view);
        if score > best_score {
            best_score = score;
            best_time = session.now();
        }
    }
    ensure!(best_score > 0, "no worker is down in the first 40 s of the default scenario");
    Ok(link::encode(&scenario, &[], best_time, None))
}

/// Scores how much a screenshot of `view` would show, or 0 unless exactly one worker is down.
/// Running tasks weigh the most, and the counts of messages and waiting tasks are capped.
///
/// `view.tally` holds the task counts by state.
fn activity_score(view: &View) -> usize {
    let down = view.workers.iter().filter(|worker| worker.health == Health::Crashed).count();
    let in_flight =
        view.messages.iter().filter(|message| message.task.is_some() && !message.lost).count();
    if down == 1 {
        in_flight.min(8) + 6 * view.tally.running as usize + view.tally.waiting.min(12) as usize
    } else {
        0
    }
}
