//! Accessibility at 200 % zoom, on the narrowest phone, by touch, and with reduced motion.

use anyhow::{Result, ensure};
use fantoccini::key::Key;
use serde_json::json;
use switchyard::clock::Time;

use crate::{
    harness::{Page, sample_evenly, save_screenshot, with_page},
    leader::wait_for_leader,
};

/// Viewport sizes: a 1440 by 900 window at 200 % zoom, and the narrowest supported phone.
const SIZES: [(u32, u32); 2] = [(720, 450), (320, 640)];

#[tokio::test]
#[ignore = "with --all"]
async fn at_twice_the_size_and_at_320_pixels_nothing_is_cut_off() -> Result<()> {
    with_page("at_twice_the_size_and_at_320_pixels", async |page| {
        for size in SIZES {
            check_at_size(page, size, "zoom", FIND_CLIPPED_SCRIPT).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn touch_targets_are_at_least_44_pixels_square() -> Result<()> {
    with_page("what_a_finger_presses", async |page| {
        let touch = json!({ "enabled": true, "maxTouchPoints": 5 });
        page.devtools_command("Emulation.setTouchEmulationEnabled", touch).await?;
        for (width, height) in sample_evenly(1, [(320, 640), (390, 844), (844, 390), (768, 1024)]) {
            let metrics =
                json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": true });
            page.devtools_command("Emulation.setDeviceMetricsOverride", metrics).await?;
            page.open_default().await?;
            let coarse: bool =
                page.evaluate("return matchMedia('(pointer: coarse)').matches", Vec::new()).await?;
            ensure!(coarse, "the browser does not play a finger");
            check_every_part(page, &format!("touch-{width}"), FIND_SMALL_TARGETS_SCRIPT).await?;
            check_every_part(page, &format!("touch-{width}"), FIND_CLIPPED_SCRIPT).await?;
        }
        Ok(())
    })
    .await
}

async fn check_at_size(
    page: &Page,
    (width, height): (u32, u32),
    name: &str,
    script: &str,
) -> Result<()> {
    page.set_viewport(width, height).await?;
    page.open_default().await?;
    check_every_part(page, &format!("{name}-{width}"), script).await
}

/// Opens each part of the page, runs `script`, and fails if it returns any problems.
async fn check_every_part(page: &Page, name: &str, script: &str) -> Result<()> {
    wait_for_leader(page, None).await?;
    page.set_playing(false).await?;
    let check = async |part: &str| -> Result<()> {
        save_screenshot(page, &format!("{name}-{part}")).await?;
        let problems: Vec<String> = page.evaluate(script, Vec::new()).await?;
        ensure!(problems.is_empty(), "{name}, {part}:\n{}", problems.join("\n"));
        Ok(())
    };

    // A narrow layout shows one part at a time, selected by tabs.
    let is_narrow_script = "return getComputedStyle(document.querySelector('[data-testid=tab-stage]')).display !== 'none'";
    if page.evaluate(is_narrow_script, Vec::new()).await? {
        page.click("tab-stage").await?;
    }
    check("stage").await?;

    for subject in ["control-n1", "worker-w1"] {
        page.click(subject).await?;
        check(subject).await?;
        page.press(&[Key::Escape]).await?;
    }

    for tab in ["events", "gantt", "metrics", "queues", "log"] {
        page.click(&format!("tab-{tab}")).await?;
        check(tab).await?;
    }

    page.press_with_control('k').await?;
    page.expect_focus("palette-words").await?;
    check("palette").await?;
    page.press(&[Key::Escape]).await?;
    page.wait_for("no palette", async || Ok(page.text("palette").await?.is_none().then_some(())))
        .await
}

/// Script that lists controls and headings that overflow the window, buttons with clipped text, and
/// a page or cluster view that does not fit. Scrolling strips, charts and tables are exempt.
const FIND_CLIPPED_SCRIPT: &str = r#"
const found = [];
const tell = (one) => `${one.dataset.testid ?? one.className} ${one.textContent.trim().slice(0, 30)}`;
if (document.documentElement.scrollWidth > innerWidth) found.push(`the page is ${document.documentElement.scrollWidth} px wide`);
if (document.documentElement.scrollHeight > innerHeight + 1) found.push(`the page is ${document.documentElement.scrollHeight} px high`);
const yard = document.getElementById("yard");
if (yard && yard.scrollWidth > yard.clientWidth) found.push(`the stage holds ${yard.scrollWidth} px in ${yard.clientWidth}`);
const over = document.querySelector("dialog");
for (const one of (over ?? document).querySelectorAll("button, select, input, h2, h3, [role=slider], output")) {
  const box = one.getBoundingClientRect();
  const style = getComputedStyle(one);
  if (box.width === 0 || style.visibility === "hidden" || one.closest(".skip, .unseen, .strip, .gantt, .spacetime, .log, .events, table")) continue;
  if (one.classList.contains("skip") || one.classList.contains("unseen")) continue;
  if (box.left < -1 || box.right > innerWidth + 1) found.push(`${tell(one)} ends at ${box.left} and ${box.right}`);
  if (one.matches("button") && one.scrollWidth > one.clientWidth + 1 && style.overflow !== "visible") found.push(`${tell(one)} is cut off`);
}
const stage = document.querySelector(".page")?.dataset.pane === "stage" && document.getElementById("yard");
if (stage && stage.clientHeight < 130) found.push(`the stage is ${stage.clientHeight} px high`);
return found;"#;

/// Script that lists touch targets under 44 by 44 pixels, measuring the enclosing label where there
/// is one. Chart marks are exempt, because their size represents data and adjacent lists offer the
/// same items. In a low window eight workers are one-line rows, with the 24 pixels of WCAG AA.
const FIND_SMALL_TARGETS_SCRIPT: &str = r#"
const found = [];
const over = document.querySelector("dialog");
for (const one of (over ?? document).querySelectorAll("button, a[href], select, input, summary, [role=slider], [role=option], [data-part=nodes] [role=button], [data-touch^=worker], [data-touch=gateway]")) {
  if (one.closest(".gantt, .spacetime, .term-rows, .log, .tree, .skip, .splitter, table")) continue;
  const style = getComputedStyle(one);
  if (style.visibility === "hidden" || style.pointerEvents === "none") continue;
  const whole = one.matches("input") ? one.closest("label, .field") ?? one : one;
  const box = whole.getBoundingClientRect();
  if (box.width === 0) continue;
  const isWorkerRow = one.matches("[data-touch^=worker]") && innerHeight < 800;
  if (box.width < 43.5 || box.height < (isWorkerRow ? 24 : 43.5))
    found.push(`${one.dataset.testid ?? one.className} ${one.textContent.trim().slice(0, 30)}: ${box.width.toFixed(1)} by ${box.height.toFixed(1)}`);
}
return found;"#;

#[tokio::test]
#[ignore = "with --all"]
async fn reduced_motion_stops_message_animation() -> Result<()> {
    with_page("where_motion_is_unwelcome", async |page| {
        // The distance that a message mark (the dot for a message in flight) moves per frame
        // depends on the size of the cluster view.
        page.simulate_first_visit().await?;
        // Use a virtual clock, because late frames also increase that distance, and the number of
        // messages in flight varies over time.
        page.install_virtual_clock(16).await?;
        let (small_steps, marks) = count_small_steps(page, "no-preference").await?;
        ensure!(
            marks > 200 && 2 * small_steps > marks,
            "{small_steps} small steps of {marks} marks"
        );
        // Allow a few steps, because a mark may make way for the label of another message.
        let (small_steps, marks) = count_small_steps(page, "reduce").await?;
        ensure!(
            marks > 200 && 50 * small_steps < marks,
            "{small_steps} small steps of {marks} marks"
        );
        Ok(())
    })
    .await
}

/// Returns how often a message mark moved slightly between two frames, and how many marks were
/// observed.
async fn count_small_steps(page: &Page, motion: &str) -> Result<(u32, u32)> {
    let features = json!({ "features": [{ "name": "prefers-reduced-motion", "value": motion }] });
    page.devtools_command("Emulation.setEmulatedMedia", features).await?;
    page.open_at("playground", Time(2_000_000)).await?;
    page.set_speed("-", "1/20×").await?;
    page.set_playing(true).await?;
    let counted = page.client.execute_async(COUNT_SMALL_STEPS_SCRIPT, Vec::new()).await?;
    Ok(serde_json::from_value(counted)?)
}

/// Script that counts the steps in which a mark moves and keeps its size.
const COUNT_SMALL_STEPS_SCRIPT: &str = r#"
const done = arguments[arguments.length - 1];
const last = new Map();
let [steps, marks, frames] = [0, 0, 0];
const look = () => {
  for (const mark of document.querySelectorAll("[data-testid=message]")) {
    const now = mark.getBoundingClientRect();
    const before = last.get(mark);
    marks += 1;
    if (before && before.width.toFixed(0) === now.width.toFixed(0) && (now.x !== before.x || now.y !== before.y)) steps += 1;
    last.set(mark, now);
  }
  frames += 1;
  if (frames < 120) requestAnimationFrame(look); else done([steps, marks]);
};
granted = Infinity;
look();"#;
