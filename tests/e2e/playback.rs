//! Playback: pausing, moving by keys, and branching.

use anyhow::{Context, Result, ensure};
use fantoccini::key::Key;
use serde::Deserialize;
use serde_json::Value;
use switchyard::clock::Time;
use switchyard_api::{builtin, cost, link};

use crate::{
    harness::{Page, sample_evenly, with_page},
    page::PageSnapshot,
};

#[tokio::test]
#[ignore = "with --all"]
async fn a_paused_page_writes_and_paints_nothing() -> Result<()> {
    with_page("a_paused_page_writes_and_paints_nothing", async |page| {
        page.open_default().await?;
        let is_active = |activity: &Activity| activity.writes > 0 && activity.frames > 0;
        page.wait_for("the measure to see a page that plays", async || {
            Ok(Some(measure_activity(page, 300).await?).filter(is_active))
        })
        .await?;
        page.set_playing(false).await?;
        page.current_link().await?;
        for tab in
            sample_evenly(1, ["log", "terms", "queues", "gantt", "metrics", "events", "lanes"])
        {
            page.click(&format!("tab-{tab}")).await?;
            expect_idle(page, tab).await?;
        }
        // Two panels side by side.
        page.click("pin").await?;
        for [pinned, tab] in
            sample_evenly(1, [["lanes", "gantt"], ["events", "metrics"], ["queues", "log"]])
        {
            page.select_option("pinned", pinned).await?;
            page.click(&format!("tab-{tab}")).await?;
            expect_idle(page, &format!("{tab} beside {pinned}")).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_paused_map_of_workers_writes_and_paints_nothing() -> Result<()> {
    with_page("a_paused_map_of_workers_writes_and_paints_nothing", async |page| {
        let mut scenario = builtin::scenario("playground").context("the scenario is built in")?;
        scenario = cost::scale_to_workers(scenario, 1_000);
        page.open(&format!("#{}", link::encode(&scenario, &[], Time(2_000_000), None))).await?;
        page.find("field").await?;
        page.find("message").await?;
        expect_idle(page, "a map").await
    })
    .await
}

/// Checks that the paused page, once it has handled the last input, does nothing for two seconds.
async fn expect_idle(page: &Page, description: &str) -> Result<()> {
    page.wait_for(description, async || {
        Ok((measure_activity(page, 200).await?.writes == 0).then_some(()))
    })
    .await?;
    let activity = measure_activity(page, 2_000).await?;
    ensure!(activity == Activity::default(), "the paused page with {description}: {activity:?}");
    Ok(())
}

#[tokio::test]
#[ignore = "with --all"]
async fn acting_in_the_past_keeps_the_old_future() -> Result<()> {
    with_page("acting_in_the_past_keeps_the_old_future", async |page| {
        page.open_and_pause().await?;
        let start = page.click_timeline(0.03).await?;
        page.press_with_shift(Key::Right).await?;
        let old_end = wait_for_later_time(page, &start).await?;
        page.press_with_shift(Key::Left).await?;
        ensure!(wait_for_time(page, &start.time).await? == start);
        ensure!(page.text("branches").await?.is_none(), "one branch needs no chooser");
        page.click("worker-w1").await?;
        page.click("crash").await?;
        page.expect_text("branches", &["First run", "Branch 2"]).await?;
        wait_for_health(page, "crashed").await?;

        // The new branch differs from the old one.
        page.press(&[Key::Escape]).await?;
        page.press_with_shift(Key::Right).await?;
        let new_end = wait_for_time(page, &old_end.time).await?;
        ensure!(new_end != old_end, "the crash changed nothing");

        // Both branches remain available.
        page.select_option("branches", "0").await?;
        wait_for_health(page, "up").await?;
        let old_again = wait_for_time(page, &old_end.time).await?;
        ensure!(old_again == old_end, "the old future was {old_end:?} and is {old_again:?}");
        page.select_option("branches", "1").await?;
        wait_for_health(page, "crashed").await?;
        let new_again = wait_for_time(page, &old_end.time).await?;
        ensure!(new_again == new_end, "the new future was {new_end:?} and is {new_again:?}");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn keyboard_controls_playback_and_the_focus_is_visible() -> Result<()> {
    with_page("the_keyboard_drives_the_transport", async |page| {
        page.open_default().await?;
        for playing in [false, true, false] {
            page.type_text(" ").await?;
            page.wait_for("space", async || {
                Ok((page.snapshot().await?.playing == playing).then_some(()))
            })
            .await?;
        }

        // Step one event forward and one back.
        let initial = trace_fingerprint(page).await?;
        page.press(&[Key::Right]).await?;
        let next = page
            .wait_for("a step", async || {
                Ok(Some(trace_fingerprint(page).await?).filter(|hash| *hash != initial))
            })
            .await?;
        page.press(&[Key::Left]).await?;
        page.wait_for("a step back", async || {
            Ok((trace_fingerprint(page).await? == initial).then_some(()))
        })
        .await?;
        page.press(&[Key::Right]).await?;
        page.wait_for("the same step", async || {
            Ok((trace_fingerprint(page).await? == next).then_some(()))
        })
        .await?;

        // Seek to both ends of the timeline, and move by jumps.
        let end = page.snapshot().await?;
        page.press(&[Key::Home]).await?;
        let start = wait_for_time(page, "0:00.000").await?;
        page.press_with_shift(Key::Right).await?;
        let jumped = wait_for_later_time(page, &start).await?;
        page.press(&[Key::End]).await?;
        page.wait_for("the end", async || {
            Ok((page.snapshot().await?.seconds() >= end.seconds()).then_some(()))
        })
        .await?;
        page.press(&[Key::Home]).await?;
        wait_for_time(page, "0:00.000").await?;
        page.press_with_shift(Key::Right).await?;
        ensure!(wait_for_time(page, &jumped.time).await? == jumped);
        page.press_with_shift(Key::Left).await?;
        wait_for_time(page, "0:00.000").await?;

        page.set_speed("-", "1/10×").await?;
        page.set_speed("+", "20×").await?;
        check_focus_indicators(page).await
    })
    .await
}

/// Presses Tab up to 120 times, and checks that every tab stop shows its focus and that the
/// playback controls are among them.
async fn check_focus_indicators(page: &Page) -> Result<()> {
    let mut visited = Vec::new();
    for _ in 0..120 {
        page.press(&[Key::Tab]).await?;
        let focus: Option<Focus> = page.evaluate(FOCUS_SCRIPT, Vec::new()).await?;
        let Some(focus) = focus else { break };
        ensure!(focus.seen, "the focus on {:?} is not visible", focus.name);
        visited.push(focus.name);
    }
    for expected in ["step-back", "play", "step", "speed-choice", "scrubber"] {
        ensure!(
            visited.iter().any(|name| name == expected),
            "tab does not lead to {expected}: {visited:?}"
        );
    }
    Ok(())
}

#[derive(Deserialize)]
struct Focus {
    name: String,
    /// Whether the element has a visible focus outline.
    seen: bool,
}

/// Script that returns the focused element's name and whether its focus is visible. A hidden file
/// input shows its focus on its label.
const FOCUS_SCRIPT: &str = r#"
const element = document.activeElement;
if (!element || element === document.body) return null;
const marked = (element) => {
  const styles = [getComputedStyle(element), getComputedStyle(element, "::after")];
  return styles.some((style) => style.outlineStyle !== "none" && parseFloat(style.outlineWidth) >= 1);
};
const box = element.getBoundingClientRect();
const shown = element.classList.contains("unseen") ? element.parentElement : element;
return { name: element.dataset.testid ?? element.ariaLabel ?? element.outerHTML.slice(0, 200),
  seen: element.matches(":focus-visible") && marked(shown) && box.width > 0 && box.height > 0 };"#;

/// Counts of the page's rendering activity during an observation period.
#[derive(Debug, Default, PartialEq, Deserialize)]
struct Activity {
    /// Number of DOM mutations.
    writes: u32,
    /// Number of animation frames requested.
    frames: u32,
    /// Calls that draw on a canvas.
    drawings: u32,
}

async fn measure_activity(page: &Page, milliseconds: u32) -> Result<Activity> {
    let answer =
        page.client.execute_async(ACTIVITY_SCRIPT, vec![Value::from(milliseconds)]).await?;
    Ok(serde_json::from_value(answer)?)
}

const ACTIVITY_SCRIPT: &str = "
    const [length, done] = arguments;
    const seen = { writes: 0, frames: 0, drawings: 0 };
    const undo = [];
    const count = (owner, name, what) => {
      const real = owner[name];
      owner[name] = function (...rest) { seen[what] += 1; return real.apply(this, rest); };
      undo.push(() => { owner[name] = real; });
    };
    count(window, 'requestAnimationFrame', 'frames');
    for (const name of ['fillRect', 'clearRect', 'fill', 'stroke', 'drawImage', 'fillText']) {
      count(CanvasRenderingContext2D.prototype, name, 'drawings');
    }
    const observer = new MutationObserver((records) => { seen.writes += records.length; });
    observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
    setTimeout(() => {
      seen.writes += observer.takeRecords().length;
      observer.disconnect();
      undo.forEach((one) => one());
      done(seen);
    }, length)";

/// Returns the trace's fingerprint at the displayed time.
async fn trace_fingerprint(page: &Page) -> Result<u64> {
    Ok(page.current_link().await?.fingerprint.unwrap_or_default())
}

async fn wait_for_time(page: &Page, time: &str) -> Result<PageSnapshot> {
    page.wait_for(time, async || {
        Ok(Some(page.snapshot().await?).filter(|snapshot| snapshot.time == time))
    })
    .await
}

async fn wait_for_later_time(page: &Page, old: &PageSnapshot) -> Result<PageSnapshot> {
    let later = async || {
        Ok(Some(page.snapshot().await?).filter(|snapshot| snapshot.seconds() > old.seconds()))
    };
    page.wait_for("a later time", later).await
}

/// Waits until worker `w1` has the given `health`.
async fn wait_for_health(page: &Page, health: &str) -> Result<()> {
    page.wait_for(health, async || {
        Ok((page.snapshot().await?.worker("w1")?.health == health).then_some(()))
    })
    .await
}
