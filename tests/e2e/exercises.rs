//! Solves the released exercises by mouse and by touch: in a lesson, in a standalone figure, and in the playground. The solutions use no keyboard, and only controls that a user can press.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use switchyard::exercise;
use tokio::time::sleep;

use crate::harness::{Page, few, visit};

/// One solution per exercise. Each step is a time to seek to (`5s`), a selection (`id=value`) or the test ID of a button.
const SOLUTIONS: [(&str, &[&str]); 8] = [
    ("queues", &["5s", "task-node=server", "do-pause", "16s", "do-resume"]),
    ("starvation", &["task-queue-policy=priority", "task-queue-policy-aging_interval=3s", "task-apply"]),
    (
        "choices",
        &[
            "task-balance-policy=power_of_d_choices",
            "task-apply",
            "task-node=w1",
            "do-remove_node",
            "task-node=w2",
            "do-remove_node",
        ],
    ),
    ("packing", &["task-place-policy=first_fit", "task-apply"]),
    ("log", &["1s", "task-node=n3", "do-crash", "6s", "do-restart"]),
    ("election", &["1s", "task-node=n3", "do-timeout", "task-node=n4", "do-timeout", "task-node=n5", "do-timeout"]),
    ("partition", &["4s", "task-node=n1", "do-isolate", "8s", "do-heal"]),
    ("once", &["5.5s", "task-node=w2", "do-pause", "9s", "do-resume", "12s", "task-node=n3", "do-crash"]),
];

/// The pointing device.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Pointer {
    Mouse,
    Finger,
}

/// The kind of page that shows the exercise.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
/*>>PageKind*/ enum Place {
    Lesson,
    Figure,
    Playground,
}

/// Script prelude that finds the figure's document, which in a lesson is a same-origin iframe.
/*>>FIGURE_PRELUDE*/ const INNER: &str =
    "const frame = document.querySelector('.exercise switchyard-figure')?.shadowRoot.querySelector('iframe');
    const inner = frame ? frame.contentDocument : document;
    const one = (id) => inner.querySelector(`[data-testid=\"${id}\"]`);";

/// Script that scrolls an element into view and returns its window coordinates, or `null` if it cannot be pressed yet.
/*>>LOCATE_ELEMENT*/ const WHERE: &str = "
    const element = one(arguments[0]);
    if (!element || element.getAttribute('aria-disabled') === 'true') return null;
    element.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' });
    const { left, top, width, height } = element.getBoundingClientRect();
    const [x, y] = [left + width * arguments[1], top + height / 2];
    const there = inner.elementFromPoint(x, y);
    if (!there || !(element.contains(there) || there.contains(element))) return null;
    const outer = frame?.getBoundingClientRect() ?? { left: 0, top: 0 };
    return [x + outer.left, y + outer.top];";

impl Pointer {
    async fn press(self, page: &Page, id: &str, fraction: f64) -> Result<()> {
        let script = format!("{INNER}{WHERE}");
        // An iframe grows with its content, so wait until the target has stopped moving.
        let mut before = None;
        let stable_position = async || {
            sleep(Duration::from_millis(150)).await;
            let now = page.ask::<Option<(f64, f64)>>(&script, vec![json!(id), json!(fraction)]).await?;
            let is_stable = now.is_some() && std::mem::replace(&mut before, now) == now;
            Ok(now.filter(|_| is_stable))
        };
        let (x, y) = page.until(&format!("{id} to be pressed"), stable_position).await?;
        match self {
            Self::Mouse => {
                for kind in ["mouseMoved", "mousePressed", "mouseReleased"] {
                    let event = json!({ "type": kind, "x": x, "y": y, "button": "left", "clickCount": 1 });
                    page.chromium("Input.dispatchMouseEvent", event).await?;
                }
            }
            Self::Finger => {
                for (kind, points) in [("touchStart", json!([{ "x": x, "y": y }])), ("touchEnd", json!([]))] {
                    page.chromium("Input.dispatchTouchEvent", json!({ "type": kind, "touchPoints": points })).await?;
                }
            }
        }
        Ok(())
    }
}

/// Performs one step of a solution.
/*>>perform_step*/ async fn deed(page: &Page, pointer: Pointer, step: &str) -> Result<()> {
    if let Some((id, value)) = step.split_once('=') {
        // The browser draws the list of a `<select>` natively, so imitate the effect of choosing an option.
        let script = format!(
            "{INNER} const chooser = one(arguments[0]); if (![...chooser?.options ?? []].some((option) => option.value === arguments[1])) return null;
             chooser.value = arguments[1]; chooser.dispatchEvent(new Event('change', {{ bubbles: true }})); return true;"
        );
        let chosen = async || page.ask::<Option<bool>>(&script, vec![json!(id), json!(value)]).await;
        return page.until(step, chosen).await.map(drop);
    }
    let Some(seconds) = step.strip_suffix('s').and_then(|text| text.parse::<f64>().ok()) else {
        return pointer.press(page, step, if step.starts_with("worker-") { 0.3 } else { 0.5 }).await;
    };
    let read_duration = format!("{INNER} return Number(one('scrubber')?.getAttribute('aria-valuemax')) || null");
    let duration_ms = page.until("the timeline", async || page.ask::<Option<f64>>(&read_duration, vec![]).await).await?;
    pointer.press(page, "scrubber", seconds * 1_000.0 / duration_ms).await?;
    let now = format!("{INNER} return Number(one('scrubber').getAttribute('aria-valuenow'))");
    let has_arrived = async || Ok(((page.ask::<f64>(&now, vec![]).await? / 1_000.0 - seconds).abs() < 0.5).then_some(()));
    page.until(step, has_arrived).await
}

async fn code(page: &Page) -> Result<String> {
    let code = format!("{INNER} return one('code')?.textContent ?? null");
    page.until("the code", async || page.ask::<Option<String>>(&code, vec![]).await).await
}

/// Performs the `steps` of a solution with the mouse.
pub async fn with_mouse(page: &Page, steps: &[&str]) -> Result<()> {
    for step in steps {
        deed(page, Pointer::Mouse, step).await.with_context(|| format!("at {step}"))?;
    }
    Ok(())
}

/// Runs to the end and returns the completion code.
/*>>finish_exercise*/ pub async fn finished(page: &Page) -> Result<String> {
    with_mouse(page, &["task-finish"]).await?;
    code(page).await
}

async fn solve(page: &Page, page_kind: Place, pointer: Pointer, key: &str, solution: &[&str]) -> Result<()> {
    page.client.goto("about:blank").await?;
    let path = match page_kind {
        Place::Lesson => format!("learn/en/{key}.html#exercise"),
        Place::Figure => format!("embed/?exercise={key}"),
        Place::Playground => format!("play/?exercise={key}"),
    };
    page.client.goto(&format!("{}{path}", page.address)).await?;
    if page_kind == Place::Lesson {
        let start = "document.querySelector('.exercise switchyard-figure').scrollIntoView(); document.querySelector('.exercise switchyard-figure').start()";
        page.client.execute(start, vec![]).await?;
    }
    let goals =
        format!("{INNER} return [...inner.querySelectorAll('[data-testid=goal]')].map((goal) => goal.dataset.mark)");
    let before = page
        .until("the task", async || {
            Ok(Some(page.ask::<Vec<String>>(&goals, vec![]).await?).filter(|all| !all.is_empty()))
        })
        .await?;
    ensure!(before.iter().all(|mark| mark == "open"), "before anything was done: {before:?}");
    // Pause, so that consecutive steps happen at the same simulated time.
    let playing = format!("{INNER} return inner.querySelector('.page').dataset.playing === 'true'");
    if page.ask::<bool>(&playing, vec![]).await? {
        pointer.press(page, "play", 0.5).await?;
    }
    for step in solution {
        deed(page, pointer, step).await.with_context(|| format!("at {step}"))?;
    }
    let marks: Vec<String> = page.ask(&goals, vec![]).await?;
    ensure!(marks.last().is_some_and(|mark| mark == "open"), "the end is still to be seen: {marks:?}");
    pointer.press(page, "task-finish", 0.5).await?;
    let code = code(page).await?;
    let solved = exercise::verify(&code).map_err(|refused| anyhow::anyhow!("{code}: {refused}"))?;
    ensure!(solved.exercise.key == key, "{code}");
    let after: Vec<String> = page.ask(&goals, vec![]).await?;
    ensure!(after.iter().all(|mark| mark == "reached"), "solved, and {after:?}");
    // Both the lesson and the playground record the solution in the lesson's stored progress.
    if page_kind != Place::Figure {
        let read_storage = "return JSON.parse(localStorage.getItem('switchyard.learn') ?? '{}')";
        let is_stored =
            async || Ok((page.ask::<Value>(read_storage, vec![]).await?[format!("{key}-code")] == json!(code)).then_some(()));
        page.until("the code in the browser", is_stored).await?;
    }
    Ok(())
}

/*>>solve_all*/ async fn all(page_kind: Place) -> Result<()> {
    visit(&format!("exercises_{page_kind:?}").to_lowercase(), async |page| {
        let solutions = few(3, SOLUTIONS);
        let reduced_motion = json!({ "features": [{ "name": "prefers-reduced-motion", "value": "reduce" }] });
        page.chromium("Emulation.setEmulatedMedia", reduced_motion).await?;
        for pointer in [Pointer::Mouse, Pointer::Finger] {
            let finger = pointer == Pointer::Finger;
            page.chromium("Emulation.setTouchEmulationEnabled", json!({ "enabled": finger, "maxTouchPoints": 5 }))
                .await?;
            if finger {
                let phone = json!({ "width": 390, "height": 844, "deviceScaleFactor": 1, "mobile": true });
                page.chromium("Emulation.setDeviceMetricsOverride", phone).await?;
            }
            for (key, solution) in &few(if finger { 1 } else { 3 }, SOLUTIONS) {
                solve(page, page_kind, pointer, key, solution).await.with_context(|| format!("{key} by {pointer:?}"))?;
            }
        }
        let done = "return document.querySelectorAll('.contents .done').length";
        if page_kind == Place::Lesson {
            let ticked = async || Ok((page.ask::<usize>(done, vec![]).await? == solutions.len()).then_some(()));
            page.until("these lessons to be marked", ticked).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn every_exercise_is_solved_by_pointers_in_its_lesson() -> Result<()> {
    all(Place::Lesson).await
}

#[tokio::test]
#[ignore = "with --all"]
async fn every_exercise_is_solved_by_pointers_in_a_figure() -> Result<()> {
    all(Place::Figure).await
}

#[tokio::test]
#[ignore = "with --all"]
async fn every_exercise_is_solved_by_pointers_on_the_playground() -> Result<()> {
    all(Place::Playground).await
}

#[tokio::test]
async fn task_picture_and_play_share_a_frame_and_a_policy_may_be_tried_again() -> Result<()> {
    visit("exercises_screen", async |page| {
        page.size(720, 600).await?;
        let fits = "['.say', '.goals', '.stage', '.deeds', '[data-testid=play]'].map((css) => one(css)?.getBoundingClientRect())
            .every((box) => box?.height > 0 && box.top >= 0 && box.bottom <= 600) && one('.stage').offsetHeight >= 280";
        for (key, _) in exercise::EXERCISES.iter().step_by(switchyard_support::scope::cases(12, 1)) {
            page.client.goto(&format!("{}embed/?exercise={key}&views=subject", page.address)).await?;
            page.holds(&format!("{key} on one screen"), fits).await?;
        }
        page.client.goto(&format!("{}embed/?exercise=shortest&views=subject", page.address)).await?;
        with_mouse(page, &["task-queue-policy=lifo", "task-apply", "task-finish"]).await?;
        page.holds("a missed goal with its value", "one('.picture') && one('.goals .missed small')").await?;
        with_mouse(page, &["task-queue-policy=srtf", "task-apply"]).await?;
        ensure!(exercise::verify(&finished(page).await?).is_ok());
        Ok(())
    })
    .await
}

#[tokio::test]
async fn apply_stays_in_place_and_in_sight_while_the_values_of_the_goals_change() -> Result<()> {
    visit("exercises_steady", async |page| {
        page.as_a_newcomer().await?;
        page.size(1366, 650).await?;
        page.load("play/?exercise=starvation").await?;
        page.find("task-apply").await?;
        page.play(false).await?;
        let bottom = format!("{INNER} return one('task-apply').getBoundingClientRect().bottom");
        let mut bottoms = Vec::new();
        for fraction in [0.001, 0.05, 0.15, 0.4] {
            page.scrub(fraction).await?;
            bottoms.push(page.ask::<f64>(&bottom, vec![]).await?);
        }
        ensure!(bottoms.iter().all(|position| *position == bottoms[0]), "it moved: {bottoms:?}");
        let shown = "!one('.goals li:first-child small') && one('.goals li:last-child small')";
        page.holds("a wait for urgent tasks, and none for the patient ones, of which none is done", shown).await?;
        let above = "one('[data-testid=task-apply]').getBoundingClientRect().bottom <= one('.task').getBoundingClientRect().bottom";
        page.holds("Apply in sight", above).await
    })
    .await
}

#[tokio::test]
async fn completion_code_includes_the_student_id_and_is_hidden_from_other_students() -> Result<()> {
    visit("exercises_student", async |page| {
        let open = async |student: &str| {
            page.client.goto("about:blank").await?;
            page.client.goto(&format!("{}embed/#exercise=packing&student={student}", page.address)).await?;
            page.find("student").await
        };
        open("").await?.send_keys("s1\t").await?;
        for step in ["task-place-policy=first_fit", "task-apply", "task-finish"] {
            deed(page, Pointer::Mouse, step).await?;
        }
        let code = code(page).await?;
        ensure!(exercise::verify(&code).is_ok() && exercise::student_in(&code).as_deref() == Some("s1"), "{code}");
        open("").await?;
        page.says("earlier-code", &[&code]).await?;
        page.client.execute("navigator.clipboard.writeText = () => Promise.reject()", vec![]).await?;
        page.click("copy-code").await?;
        let is_selected =
            async || Ok((page.ask::<String>("return `${getSelection()}`", vec![]).await? == code).then_some(()));
        page.until("the code to be selected", is_selected).await?;
        open("s2").await?;
        ensure!(page.text("earlier-code").await?.is_none(), "another student sees the code");
        Ok(())
    })
    .await
}
