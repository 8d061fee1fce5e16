//! Tests of the linked views: a selection in one view applies to all, and an event's chain of
//! causes leads back to an input.

use anyhow::{Context, Result, ensure};
use fantoccini::key::Key;
use serde::Deserialize;
use serde_json::json;
use switchyard_api::{builtin, clock::Time, link};

use crate::harness::{Page, with_page};

/// Returns the URL fragment for the built-in scenario `key` at `at` microseconds.
fn fragment_at(key: &str, at: u64) -> Result<String> {
    let scenario = builtin::scenario(key).context("a built-in scenario")?;
    Ok(format!("#{}", link::encode(&scenario, &[], Time(at), None)))
}

/// Counts of the elements that represent one task, node or event.
#[derive(Debug, Deserialize)]
struct SelectionCounts {
    /// Number of elements that are styled as selected.
    marked: usize,
    all: usize,
}

const COUNT_SELECTED_SCRIPT: &str = r#"
const [word, where] = arguments;
const found = [...document.querySelectorAll(`${where} [data-about~="${word}"]:not(.span-stop)`)];
const looks = (one) => {
  const style = getComputedStyle(one);
  const washed = style.backgroundColor !== "rgba(0, 0, 0, 0)" && one.matches(".event, tr, .term-row, span");
  return (style.outlineStyle === "solid" && parseFloat(style.outlineWidth) >= 2) || washed || (one.matches(".span") && style.strokeWidth === "2px");
};
return { all: found.length, marked: found.filter(looks).length };"#;

/// Waits until `container` has elements with `token` in their `data-about` attribute, and either
/// all or none of them look `selected`.
async fn expect_selection(page: &Page, container: &str, token: &str, selected: bool) -> Result<()> {
    let description =
        format!("{token} to be {} in {container}", if selected { "selected" } else { "as others" });
    let poll = async || {
        let counts: SelectionCounts =
            page.evaluate(COUNT_SELECTED_SCRIPT, vec![json!(token), json!(container)]).await?;
        Ok((counts.all > 0 && counts.marked == if selected { counts.all } else { 0 }).then_some(()))
    };
    let waited = page.wait_for(&description, poll).await;
    match waited {
        Ok(()) => Ok(()),
        Err(error) => {
            let counts: SelectionCounts =
                page.evaluate(COUNT_SELECTED_SCRIPT, vec![json!(token), json!(container)]).await?;
            Err(error.context(format!("{counts:?}")))
        }
    }
}

/// Returns the `task-…` token of a `data-about` attribute.
fn task_token(tokens: &str) -> Result<String> {
    let token = tokens.split(' ').find(|token| token.starts_with("task-"));
    Ok(token.with_context(|| format!("a task among {tokens}"))?.to_owned())
}

#[tokio::test]
async fn selection_in_one_view_applies_to_all() -> Result<()> {
    with_page("what_is_selected_in_one_view_is_selected_in_all", async |page| {
        page.open(&fragment_at("playground", 12_000_000)?).await?;
        page.set_playing(false).await?;

        // A waiting task selected in the cluster view (`.stage`) is also selected in its queue, the
        // events and the log.
        let tokens = page.attribute(".stage [data-testid=slot]", "data-about").await?.context("a task waits")?;
        let task = task_token(&tokens)?;
        expect_selection(page, ".stage", &task, false).await?;
        page.dispatch_click(&format!(".stage [data-testid=slot][data-about='{tokens}']")).await?;
        expect_selection(page, ".stage", &task, true).await?;
        page.click("tab-queues").await?;
        expect_selection(page, ".queues", &task, true).await?;
        page.click("tab-log").await?;
        expect_selection(page, ".log", &task, true).await?;
        page.click("tab-events").await?;
        page.select_option("event-place", "selected").await?;
        expect_selection(page, ".event-list", &task, true).await?;
        let event_tokens: Vec<String> =
            page.evaluate("return [...document.querySelectorAll('.event')].map((one) => one.dataset.about)", vec![]).await?;
        ensure!(event_tokens.iter().all(|tokens| tokens.split(' ').any(|token| token == task)), "{event_tokens:?} is not all about {task}");

        // Selecting a Gantt bar selects its task and its event.
        page.click("tab-gantt").await?;
        let find_running_bar = "const on = new Set([...document.querySelectorAll('.stage [data-testid=run]')].map((run) => run.dataset.about));
            return [...document.querySelectorAll('.span')].map((bar) => bar.dataset.about)
              .find((words) => words.split(' ').some((word) => on.has(word)));";
        // The chart has its bars once it is laid out.
        let tokens: String = page.wait_for("the bar of a running task", async || page.evaluate(find_running_bar, vec![]).await).await?;
        let running = task_token(&tokens)?;
        expect_selection(page, ".stage", &task, true).await?;
        page.dispatch_click(&format!(".span[data-about='{tokens}']")).await?;
        expect_selection(page, ".gantt", &running, true).await?;
        let event = tokens.split(' ').find(|token| token.starts_with("event-")).context("a bar has its event")?.to_owned();
        page.click("tab-events").await?;
        page.select_option("event-place", "selected").await?;
        expect_selection(page, ".event-list", &event, true).await?;

        // An entry of the log.
        page.click("tab-log").await?;
        let tokens = page.attribute(".log .cell[data-about^=task]", "data-about").await?.context("entries about tasks")?;
        page.dispatch_click(&format!(".log .cell[data-about='{tokens}']")).await?;
        expect_selection(page, ".log", &task_token(&tokens)?, true).await?;

        // A control node is selected in the terms panel and the space-time diagram, and a worker in
        // that diagram and the queues.
        page.click("control-n2").await?;
        page.click("tab-terms").await?;
        expect_selection(page, ".term-rows", "control-1", true).await?;
        page.click("tab-lanes").await?;
        expect_selection(page, ".spacetime-names", "control-1", true).await?;
        expect_selection(page, ".spacetime-names", "worker-2", false).await?;
        page.click("worker-w3").await?;
        expect_selection(page, ".spacetime-names", "worker-2", true).await?;
        page.click("tab-queues").await?;
        expect_selection(page, ".queues", "worker-2", true).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn hovering_over_a_task_shows_an_explanation() -> Result<()> {
    with_page("what_the_pointer_rests_on_says_why", async |page| {
        page.open(&fragment_at("playground", 12_000_000)?).await?;
        page.set_playing(false).await?;
        let script = "
            const found = document.querySelector('.stage [data-testid=run]');
            const box = found.getBoundingClientRect();
            const at = { bubbles: true, pointerType: 'mouse', clientX: box.x + 3, clientY: box.y + 3 };
            found.dispatchEvent(new PointerEvent(arguments[0], at));
            return found.ariaLabel;";
        let name: String = page.evaluate(script, vec![json!("pointerover")]).await?;
        page.expect_text("peek", &[&name, "assigned to", "Priority"]).await?;
        page.evaluate::<String>(script, vec![json!("pointerdown")]).await?;
        page.wait_for("no card", async || Ok(page.text("peek").await?.is_none().then_some(()))).await
    })
    .await
}

/// Returns the texts of the causes that the inspector lists.
async fn causes(page: &Page) -> Result<Vec<String>> {
    page.evaluate(
        "return [...document.querySelectorAll('[data-testid=cause] button')].map((one) => one.textContent)",
        vec![],
    )
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_placed_task_leads_back_to_its_arrival() -> Result<()> {
    with_page("a_placed_task_leads_back_to_its_arrival", async |page| {
        page.open(&fragment_at("playground", 12_000_000)?).await?;
        page.set_playing(false).await?;
        let placed = page.wait_for_event("is assigned to").await?;
        let task = placed.split(' ').next().context("the event begins with the task's name")?.to_owned();
        page.dispatch_click(".event:not(.future):last-child button").await?;
        let explanation = page.expect_text("why-chain", &["was assigned to", "Least connections", "chosen"]).await?;
        ensure!(explanation.contains("From the workload"), "{explanation}");
        ensure!(page.attribute("[data-testid=origin]", "data-origin").await?.as_deref() == Some("workload"));
        let links = causes(page).await?;
        ensure!(links.len() >= 4 && links[0].contains("is recorded by the scheduler"), "{links:?}");
        let first = links.last().context("a first cause")?;
        ensure!(first.contains(&format!("{task} arrives")), "{links:?} of {placed}");

        // Jumping to the first cause keeps the same chain of causes on display.
        let before = page.snapshot().await?;
        let script = "const all = document.querySelectorAll('[data-testid=cause] button'); all[all.length - 1].click()";
        page.evaluate::<Option<bool>>(script, vec![]).await?;
        let after =
            page.wait_for("the arrival", async || Ok(Some(page.snapshot().await?).filter(|at| *at != before))).await?;
        ensure!(first.starts_with(&after.time), "{first} is not at {}", after.time);
        ensure!(causes(page).await? == links, "another question: {:?}", causes(page).await?);
        page.expect_text("why-chain", &["was assigned to"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_lost_vote_leads_back_to_the_script() -> Result<()> {
    with_page("a_lost_vote_leads_back_to_the_script", async |page| {
        page.open(&fragment_at("split-vote", 1_500_000)?).await?;
        page.set_playing(false).await?;
        page.wait_for_event("the connection is cut").await?;
        page.dispatch_click(".event:not(.future) button").await?;
        let explanation =
            page.expect_text("why-chain", &["blocked by", "From the scenario's script"]).await?;
        ensure!(explanation.to_lowercase().contains("vote"), "{explanation}");
        ensure!(
            page.attribute("[data-testid=origin]", "data-origin").await?.as_deref()
                == Some("script")
        );

        // A refused vote leads back to the input that started the election.
        page.wait_for_event("refuses").await?;
        page.dispatch_click(".event:not(.future) button").await?;
        let links = page
            .wait_for("the causes", async || {
                Ok(Some(causes(page).await?).filter(|links| links.len() >= 3))
            })
            .await?;
        ensure!(links.iter().any(|link| link.contains("becomes a candidate")), "{links:?}");
        ensure!(
            page.attribute("[data-testid=origin]", "data-origin").await?.as_deref()
                == Some("script")
        );
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn space_time_diagram_is_painted_and_reached_by_keyboard() -> Result<()> {
    with_page("lanes_are_painted_and_reached_by_keyboard", async |page| {
        page.open(&fragment_at("playground", 12_000_000)?).await?;
        page.set_playing(false).await?;
        page.click("tab-lanes").await?;
        let count_colours = "
            const canvas = document.querySelector('.spacetime canvas');
            if (!canvas?.width) return 0;
            const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
            const colours = new Set();
            for (let place = 0; place < data.length; place += 4) colours.add((data[place] << 16) | (data[place + 1] << 8) | data[place + 2]);
            return colours.size;";
        page.wait_for("a picture", async || Ok((page.evaluate::<usize>(count_colours, vec![]).await? > 30).then_some(()))).await?;
        page.find("spacetime").await?;
        page.evaluate::<Option<bool>>("document.querySelector('[data-testid=spacetime]').focus()", vec![]).await?;
        let cursor = async || page.attribute("[data-testid=spacetime]", "data-aim").await;
        let start = page.wait_for("something to point at", async || cursor().await).await?;
        let mut seen = vec![start];
        // Move along a node's row, to whichever adjacent row exists, and back in time.
        for keys in [&[Key::Left][..], &[Key::Left], &[Key::Up, Key::Down], &[Key::Left]] {
            let last = seen.last().cloned();
            let next = page.wait_for("another event", async || {
                for key in keys {
                    page.press(&[*key]).await?;
                    if let Some(now) = cursor().await?.filter(|now| Some(now) != last.as_ref()) {
                        return Ok(Some(now));
                    }
                }
                Ok(None)
            });
            seen.push(next.await?);
        }
        page.expect_text("lanes-said", &["0:11.", "·"]).await?;
        let before = page.snapshot().await?.time;
        page.press(&[Key::Enter]).await?;
        page.expect_text("why-chain", &["Why this happened"]).await?;
        ensure!(page.snapshot().await?.time <= before, "{seen:?}");

        // Zoom in on the time axis, and out again.
        let span = async || page.evaluate::<String>("return document.querySelector('.spacetime-head .span').textContent", vec![]).await;
        let before = span().await?;
        page.click("lanes-closer").await?;
        page.wait_for("a shorter stretch", async || Ok((span().await? != before).then_some(()))).await?;
        page.click("lanes-wider").await?;
        page.wait_for("the same stretch", async || Ok((span().await? == before).then_some(()))).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn pinned_panel_and_panel_sizes_persist() -> Result<()> {
    with_page("two_panels_stand_side_by_side_and_sizes_stay", async |page| {
        page.open(&fragment_at("playground", 12_000_000)?).await?;
        page.set_playing(false).await?;

        page.click("tab-lanes").await?;
        page.click("pin").await?;
        page.find("panel-beside").await?;
        ensure!(page.text("tab-lanes").await?.is_none(), "the pinned panel is in the strip, too");
        page.click("tab-gantt").await?;
        let both =
            "return [!!document.querySelector('#panel .gantt'), !!document.querySelector('#panel-beside .spacetime')]";
        page.wait_for("both panels", async || {
            Ok((page.evaluate::<(bool, bool)>(both, vec![]).await? == (true, true)).then_some(()))
        })
        .await?;

        let sizes = "
            const box = (name) => document.querySelector(name).getBoundingClientRect();
            return [Math.round(box('.panels').height), Math.round(box('#panel').width)];";
        let (old_height, old_width): (f64, f64) = page.evaluate(sizes, vec![]).await?;
        for (splitter, key) in [("upper", Key::Up), ("upper", Key::Up), ("between", Key::Left)] {
            let focus = format!("document.querySelector('[data-testid=splitter-{splitter}]').focus()");
            page.evaluate::<Option<bool>>(&focus, vec![]).await?;
            page.press(&[key]).await?;
        }
        let larger = |(height, width): (f64, f64)| height > old_height + 40.0 && width < old_width - 20.0;
        let after = page
            .wait_for("other sizes", async || Ok(Some(page.evaluate(sizes, vec![]).await?).filter(|now| larger(*now))))
            .await?;

        page.open_default().await?;
        page.find("panel-beside").await?;
        page.wait_for("the sizes again", async || {
            Ok((page.evaluate::<(f64, f64)>(sizes, vec![]).await? == after).then_some(()))
        })
        .await?;

        // A tablet fits only one panel.
        page.set_viewport(900, 900).await?;
        page.wait_for("one panel", async || Ok(page.text("panel-beside").await?.is_none().then_some(()))).await?;
        page.set_viewport(1440, 900).await?;
        page.click("unpin").await?;
        page.wait_for("one panel", async || Ok(page.text("panel-beside").await?.is_none().then_some(()))).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn charts_keep_their_data_after_rewinding() -> Result<()> {
    with_page("charts_keep_what_was_seen_after_going_back", async |page| {
        page.open(&fragment_at("playground", 30_000_000)?).await?;
        page.set_playing(false).await?;
        page.click("tab-metrics").await?;
        let lines = "return [...document.querySelectorAll('[data-testid=chart] path')].map((path) => path.getAttribute('d').length)";
        let seen: Vec<usize> = page.wait_for("charts", async || Ok(Some(page.evaluate::<Vec<usize>>(lines, vec![]).await?).filter(|lengths| lengths.len() == 7))).await?;
        ensure!(seen.iter().all(|length| *length > 40), "{seen:?}");
        page.find("histogram").await?;
        page.click_timeline(0.04).await?;
        let back: Vec<usize> = page.evaluate(lines, vec![]).await?;
        ensure!(back == seen, "{back:?} after {seen:?}");
        let is_dimmed: bool = page.evaluate("const veil = document.querySelector('.veil'); return veil.getBBox().width > 0.4 * veil.ownerSVGElement.clientWidth", vec![]).await?;
        ensure!(is_dimmed, "what is to come is not veiled");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn charts_drop_the_future_that_was_undone() -> Result<()> {
    with_page("charts_drop_the_future_that_was_undone", async |page| {
        page.open(&fragment_at("playground", 30_000_000)?).await?;
        page.set_playing(false).await?;
        page.click_all(&["worker-w1", "tab-metrics"]).await?;
        // The label of a chart has its current value and its maximum.
        let script = "return [...document.querySelectorAll('[data-testid=chart] [aria-label]')].map((chart) => chart.getAttribute('aria-label'))";
        let labels = async || page.evaluate::<Vec<String>>(script, vec![]).await;
        let before = page.wait_for("charts", async || Ok(Some(labels().await?).filter(|all| !all.is_empty()))).await?;

        page.click("crash").await?;
        page.click_timeline(0.9).await?;
        page.wait_for("other charts", async || Ok((labels().await? != before).then_some(()))).await?;
        page.press_with_control('z').await?;
        page.wait_for("the first charts", async || Ok((labels().await? == before).then_some(()))).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_task_that_no_worker_takes_waits_in_the_central_row() -> Result<()> {
    with_page("a_task_that_no_worker_takes_waits_in_the_central_row", async |page| {
        let scenario = switchyard::scenario::Scenario::parse(
            "{version: 1, until: 60s, nodes: [{count: 1}], script: [{at: 1s, drain: w1}],
              workload: [{class: a, tasks: [{name: Unplaced, arrival: 5s, work: 1s}]}]}",
        )?;
        page.open(&format!("#{}", link::encode(&scenario, &[], Time(8_000_000), None))).await?;
        page.set_playing(false).await?;
        page.click("tab-queues").await?;
        let has_task = "/central queue.*Unplaced/.test(one('.queues tbody tr')?.textContent)";
        page.wait_for_js("the task in the central row", has_task).await
    })
    .await
}

/// Focuses the element with `test_id`, presses each key of `steps` and expects its worker, and then
/// opens and closes the inspector of w1.
async fn inspect_first_tile_by_keyboard(
    page: &Page,
    test_id: &str,
    steps: &[(Key, &str)],
) -> Result<()> {
    let focus = format!("document.querySelector('[data-testid={test_id}]').focus()");
    page.evaluate::<Option<bool>>(&focus, vec![]).await?;
    for (key, worker) in steps {
        page.press(&[*key]).await?;
        // A separate tile takes the focus, and a merged one is described under the grid.
        let script = "return (document.activeElement.matches('[data-grid]')
            ? document.querySelector('[data-testid=field-summary]').textContent
            : document.activeElement.ariaLabel) ?? ''";
        let is_reached = async || {
            let description: String = page.evaluate(script, vec![]).await?;
            Ok((description.contains(&format!("{worker}:")) && description.contains("running"))
                .then_some(()))
        };
        page.wait_for(worker, is_reached).await?;
    }
    page.press(&[Key::Enter]).await?;
    page.expect_text("inspector", &["w1"]).await?;
    page.press(&[Key::Escape]).await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_default_scenario_goes_to_five_thousand_workers() -> Result<()> {
    with_page("the_default_scenario_goes_to_five_thousand_workers", async |page| {
        page.open_and_pause().await?;
        ensure!(page.text("field").await?.is_none(), "eight workers are cards");
        let set_slider = "
            const slider = document.querySelector('[data-testid=scale-slider]');
            slider.value = arguments[0];
            slider.dispatchEvent(new Event('change', { bubbles: true }));
            return slider.max;";
        let slider_max: String = page.evaluate(set_slider, vec![json!("4")]).await?;
        page.wait_for("a map of a hundred", async || {
            Ok(page
                .attribute("[data-testid=field]", "data-count")
                .await?
                .filter(|count| count == "100"))
        })
        .await?;
        page.set_playing(false).await?;
        page.expect_text("scale", &["100 workers"]).await?;

        let steps = [(Key::Right, "w2"), (Key::Left, "w1")];
        inspect_first_tile_by_keyboard(page, "worker-w1", &steps).await?;

        page.wait_for("the slider", async || {
            let script = format!(
                "if (!document.querySelector('[data-testid=scale-slider]')) return null; {set_slider}"
            );
            page.evaluate::<Option<String>>(&script, vec![json!(slider_max)]).await
        })
        .await?;
        page.wait_for("a map of five thousand", async || {
            Ok(page
                .attribute("[data-testid=field]", "data-count")
                .await?
                .filter(|count| count == "5000"))
        })
        .await?;
        page.set_playing(false).await?;
        let steps = [(Key::Right, "w1"), (Key::Right, "w2"), (Key::Left, "w1")];
        inspect_first_tile_by_keyboard(page, "field-map", &steps).await?;
        page.find("cost").await?;
        // The curve of messages by cluster size is measured only once its section is expanded.
        page.evaluate::<Option<bool>>(
            "document.querySelector('[data-testid=cost]').click()",
            vec![],
        )
        .await?;
        page.wait_for("the whole curve", async || {
            Ok(page
                .attribute("[data-testid=cost-curve]", "data-points")
                .await?
                .filter(|points| points == "11"))
        })
        .await?;
        page.expect_text("scale", &["heartbeats", "of consensus"]).await.map(drop)
    })
    .await
}
