//! Tests of the branching timeline: comparing two branches, undo and redo, breakpoints, and jumps
//! to events.

use anyhow::{Context, Result, ensure};
use fantoccini::actions::{InputSource, KeyAction, KeyActions};
use fantoccini::key::Key;
use serde::Deserialize;
use serde_json::json;
use switchyard::clock::Time;
use switchyard::scenario::Input;
use switchyard::session::{BranchId, Session};
use switchyard::trace::EventKind;

use crate::harness::{Page, with_page};

#[tokio::test]
async fn acting_in_the_past_leaves_two_futures_that_can_be_compared() -> Result<()> {
    with_page("acting_in_the_past_leaves_two_futures_that_can_be_compared", async |page| {
        page.open_and_pause().await?;
        // Run past the time of the crash and come back, so that the crash is injected in the past.
        page.click_timeline(0.03).await?;
        // The page's share link holds the run, the time shown (`at`), and a hash of the events so
        // far (`fingerprint`).
        let start = page.current_link().await?.at;
        page.press_with_shift(Key::Right).await?;
        let later = page
            .wait_for("a later moment", async || {
                Ok(Some(page.current_link().await?.at).filter(|at| *at > start))
            })
            .await?;
        page.press_with_shift(Key::Left).await?;
        page.wait_for("the moment before", async || {
            Ok((page.current_link().await?.at == start).then_some(()))
        })
        .await?;
        page.click("worker-w1").await?;
        page.click("crash").await?;
        page.expect_text("branches", &["First run", "Branch 2"]).await?;
        page.expect_text("twig-0", &["First run"]).await?;
        page.press(&[Key::Escape]).await?;
        page.press_with_shift(Key::Right).await?;
        let end = page.wait_for("the same later moment", async || {
            Ok(Some(page.current_link().await?).filter(|link| link.at > later))
        });
        let link = end.await?;

        // The page must agree with a native session on the input and on the first event that
        // differs.
        page.type_text("m").await?;
        let page_text =
            page.expect_text("parting", &["crash w1", "Branch 2", "w1 crashes"]).await?;
        let mut session = Session::new(link.scenario.clone()).map_err(to_anyhow)?;
        let crashed = BranchId(1);
        session.seek(later);
        session.seek(start);
        session
            .apply_input(Input::Crash("w1".to_owned()))
            .map_err(|rejected| to_anyhow(rejected.0))?;
        session.seek(link.at);
        session.compare(Some(BranchId(0)));
        ensure!(session.branch() == crashed);
        let divergence = session.branch_point().context("both are known beyond the crash")?.clone();
        let [left, right] = divergence.events.map(|event| event.context("both branches go on"));
        let left = left?;
        let right = right?;
        ensure!(matches!(left.kind, EventKind::NodeCrashed { .. }) && left.seq == right.seq);
        let marked: Option<String> = attribute(page, "parting", "seq").await?;
        ensure!(
            marked == Some(left.seq.0.to_string()),
            "the page says {page_text:?}, the core {}",
            left.seq
        );
        // The divergence is marked on both timelines and above them.
        let marks: u32 = page
            .evaluate("return document.querySelectorAll('.parted-line').length", vec![])
            .await?;
        ensure!(marks == 3, "{marks} marks");
        let at: Option<String> = attribute(page, "parted-line", "at").await?;
        ensure!(at == Some(divergence.at.0.to_string()));

        // Both cluster views are drawn with their connecting lines and show the same time, also
        // after seeking.
        let cluster_views: [RenderedCluster; 2] = page.evaluate(MEASURE_CLUSTERS, vec![]).await?;
        let now = link.at.0.to_string();
        ensure!(
            cluster_views
                .iter()
                .all(|view| view.now == now && view.nodes == 5 && view.workers == 8),
            "{cluster_views:?}"
        );
        ensure!(
            cluster_views.iter().all(|view| view.wires >= 4 && view.width > 400.0),
            "{cluster_views:?}"
        );
        ensure!(
            cluster_views[0].down == ["w1", "w7"] && cluster_views[1].down == ["w7"],
            "{cluster_views:?}"
        );
        page.press_with_shift(Key::Left).await?;
        page.wait_for("both stages to go back", async || {
            let [left, right]: [RenderedCluster; 2] =
                page.evaluate(MEASURE_CLUSTERS, vec![]).await?;
            Ok((left.now == right.now
                && left.now != now
                && left.now == page.current_link().await?.at.0.to_string())
            .then_some(()))
        })
        .await?;
        page.press_with_shift(Key::Right).await?;
        page.wait_for("both stages to come again", async || {
            let cluster_views: [RenderedCluster; 2] =
                page.evaluate(MEASURE_CLUSTERS, vec![]).await?;
            Ok(cluster_views.iter().all(|view| view.now == now).then_some(()))
        })
        .await?;

        // Differences are highlighted in both views now, but not before the crash.
        ensure!(w1_difference_marks(page).await? == [true, true], "w1 is down here and up there");
        page.find("figure-differs").await?;
        page.press(&[Key::Home]).await?;
        page.find("no-difference").await?;
        ensure!(w1_difference_marks(page).await? == [false, false]);

        // Swap the two sides, then leave the comparison.
        page.click("swap").await?;
        page.expect_text("column-a", &["First run"]).await?;
        page.press(&[Key::Escape]).await?;
        page.find("gateway").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn undo_and_redo_cover_inputs_scenarios_and_branches() -> Result<()> {
    with_page("everything_is_undone_and_done_again", async |page| {
        page.open_and_pause().await?;
        page.click_timeline(0.02).await?;
        let before = page.current_link().await?;
        page.click("worker-w1").await?;
        page.click("crash").await?;
        let crashed = page
            .wait_for("the crash", async || {
                Ok(Some(page.current_link().await?).filter(|link| link.inputs().len() == 1))
            })
            .await?;
        press_with_control(page, &['z']).await?;
        let undone = page.wait_for("the crash undone", async || {
            Ok(Some(page.current_link().await?).filter(|link| link.inputs().is_empty()))
        });
        let undone = undone.await?;
        ensure!(
            (undone.at, undone.fingerprint) == (before.at, before.fingerprint),
            "undone leads back"
        );
        page.expect_text("note", &["Undone: crash w1"]).await?;
        press_with_control(page, &[char::from(Key::Shift), 'z']).await?;
        let redone = page.wait_for("the crash again", async || {
            Ok(Some(page.current_link().await?).filter(|link| link.inputs().len() == 1))
        });
        let redone = redone.await?;
        ensure!(
            (redone.at, redone.fingerprint) == (crashed.at, crashed.fingerprint),
            "done again is the same"
        );

        // Undoing a change of scenario restores the previous scenario with its inputs.
        page.choose_scenario("stale-leader").await?;
        page.set_playing(false).await?;
        page.wait_for("the other scenario", async || {
            Ok((page.current_link().await?.scenario != redone.scenario).then_some(()))
        })
        .await?;
        page.click("undo").await?;
        let restored = page.wait_for("the scenario back", async || {
            Ok(Some(page.current_link().await?)
                .filter(|link| link.scenario == redone.scenario && link.inputs().len() == 1))
        });
        let restored = restored.await?;
        ensure!(
            (restored.at, restored.fingerprint) == (redone.at, redone.fingerprint),
            "with what was done"
        );
        // Undo also restores a deleted branch with its name.
        page.type_text("o").await?;
        page.expect_text("branches", &["First run", "Branch 2"]).await?;
        page.click("open-branches").await?;
        page.fill("name-1", "what if").await?;
        page.press(&[Key::Tab]).await?;
        page.expect_text("branches", &["what if"]).await?;
        page.click("delete-1").await?;
        page.wait_for("the branch to go", async || {
            Ok(page.text("branch-1").await?.is_none().then_some(()))
        })
        .await?;
        page.press(&[Key::Escape]).await?;
        page.wait_for("the sheet to go", async || {
            Ok(page.text("branches-sheet").await?.is_none().then_some(()))
        })
        .await?;
        page.click("undo").await?;
        page.expect_text("branches", &["First run", "what if"]).await?;
        // The timer that hides the notification must not close the menu.
        page.click("menu").await?;
        let gone =
            async || Ok(page.text("note").await?.unwrap_or_default().is_empty().then_some(()));
        page.wait_for("the note to go", gone).await?;
        ensure!(page.text("menu-sheet").await?.is_some(), "the menu closed by itself");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn breakpoint_pauses_at_exactly_the_matching_event() -> Result<()> {
    with_page("a_stop_pauses_at_exactly_the_event", async |page| {
        page.open_and_pause().await?;
        page.press(&[Key::Home]).await?;
        page.type_text("b").await?;
        page.fill("stop-sentence", "task T7 finishd").await?;
        page.click("stop-add").await?;
        page.expect_text("stop-mistake", &["character 9", "did you mean", "finished"]).await?;
        page.fill("stop-sentence", "task T7 finished").await?;
        page.click("stop-add").await?;
        page.expect_text("stop-0", &["task T7 finished"]).await?;

        // Each row's button removes that row.
        page.fill("stop-sentence", "two leaders").await?;
        page.click("stop-add").await?;
        page.expect_text("stop-1", &["two leaders"]).await?;
        page.click("stop-remove-1").await?;
        page.expect_text("stop-0", &["task T7 finished"]).await?;

        page.press(&[Key::Escape]).await?;
        page.set_speed("+", "20×").await?;
        page.set_playing(true).await?;
        page.wait_for("the stop", async || Ok((!page.snapshot().await?.playing).then_some(())))
            .await?;
        page.expect_text("note", &["task T7 finished", "T7"]).await?;
        let link = page.current_link().await?;

        // The page pauses right after the completion is recorded, in the same state as a native
        // session.
        let mut session = Session::new(link.scenario.clone()).map_err(to_anyhow)?;
        session.seek(Time(link.at.0 + 1));
        let done =
            |kind: &EventKind| matches!(kind, EventKind::TaskCompleted { task, .. } if task.0 == 6);
        let event = session
            .trace()
            .iter()
            .find(|event| done(&event.kind))
            .cloned()
            .context("T7 is done by then")?;
        session.seek_to_event(event.seq);
        ensure!(link.at == event.at && link.fingerprint == Some(session.fingerprint().value()));

        // Jump forward to the next leader change, then back to the previous completion.
        page.click("set-stops").await?;
        page.click("jump-forward-leader-change").await?;
        let next = page
            .wait_for("a jump", async || {
                Ok(Some(page.current_link().await?.at).filter(|at| *at > link.at))
            })
            .await?;
        page.click("jump-back-completion").await?;
        page.wait_for("a jump back", async || {
            Ok(Some(page.current_link().await?.at).filter(|at| *at < next))
        })
        .await?;
        Ok(())
    })
    .await
}

fn to_anyhow(problem: impl std::fmt::Display) -> anyhow::Error {
    anyhow::anyhow!("{problem}")
}

/// Returns the `data-{name}` attribute of the element with the test ID `id`.
async fn attribute<T: serde::de::DeserializeOwned>(page: &Page, id: &str, name: &str) -> Result<T> {
    let script = "return document.querySelector(`[data-testid=\"${arguments[0]}\"]`)?.dataset[arguments[1]] ?? null";
    page.evaluate(script, vec![json!(id), json!(name)]).await
}

/// Measurements of one rendered cluster view.
#[derive(Debug, Deserialize)]
struct RenderedCluster {
    now: String,
    /// The number of control nodes.
    nodes: usize,
    workers: usize,
    /// The names of the crashed workers.
    down: Vec<String>,
    wires: usize,
    width: f64,
}

const MEASURE_CLUSTERS: &str = r#"
return [...document.querySelectorAll(".future-column")].map((column) => ({
  now: column.dataset.now,
  nodes: column.querySelectorAll("[data-touch^=replica-]").length,
  workers: column.querySelectorAll("[data-touch^=worker-]").length,
  down: [...column.querySelectorAll("[data-touch^=worker-][data-health=crashed]")].map((worker) => worker.dataset.testid.replace("worker-", "")),
  wires: column.querySelectorAll("[data-testid^=wire-]").length,
  width: column.querySelector(".picture").getBoundingClientRect().width,
}));"#;

/// Returns, for each cluster view, whether `w1` is marked as different both visually and in its
/// ARIA label.
async fn w1_difference_marks(page: &Page) -> Result<Vec<bool>> {
    let script = "
        return [...document.querySelectorAll('[data-testid=worker-w1]')]
            .map((worker) => !!worker.querySelector('[stroke*=class-5][stroke-dasharray]') && worker.getAttribute('aria-label').includes('differs'));";
    page.evaluate(script, vec![]).await
}

/// Presses keys while control is held.
async fn press_with_control(page: &Page, keys: &[char]) -> Result<()> {
    let modifier = char::from(Key::Control);
    let down = |actions: KeyActions, value: &char| actions.then(KeyAction::Down { value: *value });
    let up = |actions: KeyActions, value: &char| actions.then(KeyAction::Up { value: *value });
    let actions = KeyActions::new("keys".to_owned()).then(KeyAction::Down { value: modifier });
    let actions = keys.iter().rev().fold(keys.iter().fold(actions, down), up);
    Ok(page.client.perform_actions(actions.then(KeyAction::Up { value: modifier })).await?)
}
