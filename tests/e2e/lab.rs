//! Tests of the laboratory page, which checks histories and searches for counterexamples: verdicts,
//! user-supplied histories, keyboard use, paging, the seed search and the state explorer, phone
//! layout, and embedding.

use anyhow::{Context, Result, ensure};
use fantoccini::key::Key;
use serde_json::json;

use crate::{
    accessibility::{axe_source, check_accessibility},
    embed::{ThirdPartySite, call_figure},
    harness::{Page, with_page},
};
use switchyard_support::Edited as _;

const STALE_READ_HISTORY: &str =
    "<b>A,write,x,1,0,10\n<b>A,write,x,2,20,30\n<img src=x>,read,x,1,40,50\n";

const DROP_FILE: &str = "
const data = new DataTransfer();
data.items.add(new File([arguments[1]], arguments[0]));
document.querySelector('main').dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer: data }));";

const HORIZONTAL_OVERFLOW: &str =
    "return document.documentElement.scrollWidth - document.documentElement.clientWidth";
/// Script that records the duration of scripts in every frame that takes more than 50 ms.
const WATCH_FRAMES: &str = "window.blocked = [];
new PerformanceObserver((list) => blocked.push(...list.getEntries().flatMap((frame) => frame.scripts.map((it) => it.duration))))
  .observe({ type: 'long-animation-frame' });";

async fn open(page: &Page, suffix: &str) -> Result<()> {
    page.client.goto("about:blank").await?;
    page.client.goto(&format!("{}lab/{suffix}", page.address)).await?;
    page.find("headline").await.map(drop)
}

/// Clicks an element directly. [`Page::click`] would look for some of these IDs in the menu of the
/// simulator's main page.
async fn click(page: &Page, id: &str) -> Result<()> {
    page.wait_for(&format!("{id} to take a click"), async || {
        Ok(page.find(id).await?.click().await.ok())
    })
    .await
}

async fn count(page: &Page, selector: &str) -> Result<usize> {
    page.evaluate("return document.querySelectorAll(arguments[0]).length", vec![json!(selector)])
        .await
}

/// Returns the CPU time, in milliseconds, that the page's main thread has spent in scripts.
async fn script_ms(page: &Page) -> Result<f64> {
    let answer = page.devtools_command("Performance.getMetrics", json!({})).await?;
    let metric = answer["metrics"]
        .as_array()
        .into_iter()
        .flatten()
        .find(|metric| metric["name"] == "ScriptDuration");
    Ok(1e3
        * metric
            .and_then(|metric| metric["value"].as_f64())
            .context("the browser times its scripts")?)
}

/// Opens the built-in example `name` through the chooser.
async fn choose(page: &Page, name: &str) -> Result<()> {
    click(page, "scenario").await?;
    page.fill("scenario-words", name).await?;
    click(page, &format!("choose-{name}")).await
}

/// Checks that the page has no horizontal overflow and, by the axe-core checker, no accessibility
/// violations.
async fn check_layout_and_accessibility(page: &Page, description: &str) -> Result<()> {
    let idle = async || Ok((count(page, "[aria-busy='true']").await? == 0).then_some(()));
    page.wait_for("the picture", idle).await?;
    ensure!(
        page.evaluate::<i32>(HORIZONTAL_OVERFLOW, Vec::new()).await? <= 0,
        "{description}: it scrolls sideways"
    );
    match axe_source()? {
        Some(axe) => check_accessibility(page, &axe, description).await,
        None => Ok(()),
    }
}

#[tokio::test]
async fn the_lock_fails_without_fencing_and_holds_with_it() -> Result<()> {
    with_page("lab_lock", async |page| {
        open(page, "").await?;
        ensure!(
            page.client.current_url().await?.fragment() == Some("lock-without-fencing"),
            "another address"
        );
        ensure!(count(page, "#headline .bad").await? == 1, "{:?}", page.text("headline").await?);
        check_layout_and_accessibility(page, "the lock").await?;
        choose(page, "lock-with-fencing").await?;
        page.wait_for("another verdict", async || {
            Ok((count(page, "#headline .good").await? == 1).then_some(()))
        })
        .await?;
        page.client.back().await?;
        page.wait_for("the first verdict", async || {
            Ok((count(page, "#headline .bad").await? == 1).then_some(()))
        })
        .await?;
        click(page, "menu").await?;
        click(page, "theme").await?;
        click(page, "language").await?;
        page.expect_text("headline", &["。"]).await?;
        check_layout_and_accessibility(page, "the lock, dark and in Chinese").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_dropped_history_is_judged_read_by_keyboard_edited_and_shared() -> Result<()> {
    with_page("lab_history", async |page| {
        open(page, "").await?;
        page.evaluate::<()>(DROP_FILE, vec![json!("stale.csv"), json!(STALE_READ_HISTORY)]).await?;
        page.expect_text("headline", &["Not linearizable", "<img src=x>"]).await?;
        ensure!(count(page, "main img, main b").await? == 0, "a name became markup");

        page.evaluate::<()>("document.querySelector('[data-testid=picture]').focus()", Vec::new())
            .await?;
        page.press(&[Key::Right]).await?;
        let first = page.expect_text("picture-sentence", &["<b>A"]).await?;
        page.press(&[Key::End]).await?;
        let last = page.expect_text("picture-sentence", &["<img src=x>"]).await?;
        ensure!(count(page, ".picture .at").await? == 1, "the stop is not marked");
        click(page, "picture-words").await?;
        page.expect_text("picture-list", &[&first, &last]).await?;

        page.select_option("consistency", "sequential").await?;
        let verdict = page.expect_text("headline", &["Sequentially consistent"]).await?;
        let address = page.client.current_url().await?;
        page.client.goto("about:blank").await?;
        page.client.goto(address.as_str()).await?;
        page.expect_text("headline", &[&verdict]).await?;

        click(page, "edit").await?;
        ensure!(page.text("share-lacks-edit").await?.is_none());
        page.fill("editor", &STALE_READ_HISTORY.edited("20,30", "soon,30")).await?;
        page.expect_text("share-lacks-edit", &["not in the link"]).await?;
        click(page, "run").await?;
        page.expect_text("editor-error", &["line 2"]).await?;
        page.expect_text("wrong-line", &["2"]).await?;
        check_layout_and_accessibility(page, "the editor with an error").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_long_trace_is_paged_through_by_keyboard() -> Result<()> {
    with_page("lab_pages", async |page| {
        // A page has 80 events at any width.
        let log: String =
            (1..=300).map(|count| format!("event-{count}-\na {{\"a\":{count}}}\n")).collect();
        open(page, "").await?;
        page.evaluate::<()>(DROP_FILE, vec![json!("long.log"), json!(log)]).await?;
        page.expect_text("picture", &["event-1-"]).await?;
        page.expect_text("page-status", &["Page 1 of 4"]).await?;

        page.evaluate::<()>(
            "document.querySelector('[data-testid=next-page]').focus()",
            Vec::new(),
        )
        .await?;
        page.press(&[Key::Enter, Key::Enter]).await?;
        page.expect_text("picture", &["event-200-"]).await?;
        page.expect_text("page-status", &["Page 3 of 4"]).await?;

        page.fill("page", "4").await?;
        page.press(&[Key::Enter]).await?;
        page.expect_text("picture", &["event-300-"]).await?;
        ensure!(
            count(page, "[data-testid=next-page][aria-disabled=true]").await? == 1,
            "a page follows the last"
        );
        check_layout_and_accessibility(page, "the last page").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn seed_search_blocks_no_frame_can_be_cancelled_and_shows_its_counterexample() -> Result<()> {
    with_page("lab_hunt", async |page| {
        open(page, "#lock-with-fencing").await?;
        page.fill("seeds", "1000000000").await?;
        page.evaluate::<()>(WATCH_FRAMES, Vec::new()).await?;
        page.devtools_command("Performance.enable", json!({ "timeDomain": "threadTicks" })).await?;
        let mut cpu_samples = vec![script_ms(page).await?];
        click(page, "hunt").await?;
        let read_progress = "return document.querySelector('#lab progress')?.value ?? 0";
        page.wait_for("seeds", async || {
            cpu_samples.push(script_ms(page).await?);
            Ok((page.evaluate::<f64>(read_progress, Vec::new()).await? >= 200.0).then_some(()))
        })
        .await?;
        click(page, "hunt").await?;
        page.expect_text("hunt-result", &["Cancelled"]).await?;
        let blocked: Vec<f64> = page.evaluate("return blocked", Vec::new()).await?;
        cpu_samples.push(script_ms(page).await?);
        // Other processes can inflate a script's wall time, so it counts as blocking only if it
        // also used that much CPU time.
        let is_busy = cpu_samples.windows(2).any(|pair| pair[1] - pair[0] > 50.0);
        ensure!(!is_busy || blocked.iter().all(|ms| *ms <= 50.0), "scripts ran for {blocked:?} ms");

        choose(page, "dynamo").await?;
        page.wait_for("another hunt", async || {
            Ok(page.text("hunt-result").await?.filter(String::is_empty))
        })
        .await?;
        click(page, "hunt").await?;
        page.expect_text("hunt-result", &["Found with seed"]).await?;
        page.find("back").await?;
        page.expect_text("headline", &["Not linearizable"]).await?;
        check_layout_and_accessibility(page, "a counterexample").await?;
        click(page, "futures").await?;
        page.find("curve").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_explorer_counts_states_and_its_counterexample_opens_as_a_run() -> Result<()> {
    with_page("lab_explore", async |page| {
        open(page, "#two-phase-commit").await?;
        click(page, "explore").await?;
        page.expect_text("explore-result", &["Every state was visited", "8,832"]).await?;
        open(page, "#two-phase-commit-hasty").await?;
        click(page, "explore").await?;
        click(page, "counterexample").await?;
        page.find("back").await?;
        ensure!(count(page, "#headline .bad").await? == 1, "{:?}", page.text("headline").await?);
        ensure!(count(page, ".picture [data-stop]").await? > 3, "the counterexample is not drawn");
        check_layout_and_accessibility(page, "a counterexample").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_counterexample_of_replicas_plays_in_the_cluster_picture() -> Result<()> {
    with_page("lab_playback", async |page| {
        open(page, "").await?;
        let schedule = "version: 1\nschedule:\n  control: {raft: {nodes: 3, pre_vote: false}}\n  \
                        steps: [campaign n1, exchange RequestVote n1 n2]\n";
        page.evaluate::<()>(DROP_FILE, vec![json!("election.yaml"), json!(schedule)]).await?;
        page.expect_text("event", &["n1: leads, term 1."]).await?;
        page.expect_text("picture", &["leader", "AppendEntries", "commit index 0"]).await?;
        check_layout_and_accessibility(page, "the cluster").await?;

        click(page, "previous-state").await?;
        page.expect_text("event", &["n1's RequestVote reaches n2."]).await?;
        let open_card = "document.querySelector('[data-name=RequestVoteReply]')
            .dispatchEvent(new MouseEvent('click', { bubbles: true }))";
        page.evaluate::<()>(open_card, Vec::new()).await?;
        page.expect_text("card", &["n2 to n1", "n1 will take the lead."]).await?;
        click(page, "play").await?;
        page.expect_text("position", &["3 / 3"]).await?;

        click(page, "messages").await?;
        page.expect_text("picture", &["RequestVoteReply"]).await?;
        click(page, "scenario").await?;
        check_layout_and_accessibility(page, "the chooser").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_busy_register_is_drawn_for_a_phone() -> Result<()> {
    with_page("lab_phone", async |page| {
        page.set_viewport(390, 800).await?;
        open(page, "#busy-register").await?;
        check_layout_and_accessibility(page, "390 px").await?;
        let shrunk = "const svg = document.querySelector('.picture svg');
            return svg.viewBox.baseVal.width - svg.getBoundingClientRect().width";
        ensure!(
            page.evaluate::<f64>(shrunk, Vec::new()).await?.abs() < 1.0,
            "the picture is drawn for another width"
        );
        let picture = page.text("picture").await?;
        click(page, "closer").await?;
        page.wait_for("a closer look", async || {
            Ok((page.text("picture").await? != picture).then_some(()))
        })
        .await?;
        click(page, "reset").await?;
        page.wait_for("the first look", async || {
            Ok((page.text("picture").await? == picture).then_some(()))
        })
        .await?;
        page.set_viewport(320, 640).await?;
        check_layout_and_accessibility(page, "320 px").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_snippet_and_the_lesson_show_the_laboratorys_figure() -> Result<()> {
    with_page("lab_embed", async |page| {
        open(page, "#lock-without-fencing").await?;
        let headline = page.text("headline").await?;
        let snippet = page.find("snippet").await?.prop("value").await?.unwrap_or_default();
        let host = ThirdPartySite::serve("lab", "", &snippet)?;
        page.client.goto(&host.server.address()).await?;
        let is_attached = "return !!document.querySelector('div[data-switchyard]').figure";
        page.wait_for("the element", async || Ok(page.evaluate::<bool>(is_attached, Vec::new()).await?.then_some(())))
            .await?;
        let state = call_figure(page, "state()").await?;
        ensure!(state["value"] == json!({ "holds": false, "headline": headline }), "{state}");

        page.client.goto(&format!("{}learn/en/linearizable.html", page.address)).await?;
        // The figure is hidden until its question is answered.
        let show_answer = "document.querySelector('details[data-right]').open = true";
        page.evaluate::<()>(show_answer, Vec::new()).await?;
        let state = call_figure(page, "state()").await?;
        ensure!(state["value"]["holds"] == json!(false), "{state}");
        let fits = "const frame = document.querySelector('switchyard-figure').shadowRoot.querySelector('iframe');
            const height = frame.contentDocument.querySelector('#lab').offsetHeight;
            return height > 0 && Math.abs(height - frame.clientHeight) <= 2";
        page.wait_for("the frame to fit", async || Ok(page.evaluate::<bool>(fits, Vec::new()).await?.then_some(())))
            .await?;
        Ok(())
    })
    .await
}
