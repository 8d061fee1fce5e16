//! Tests of user-written policy scripts: typing, comparing, sharing, correcting and testing them,
//! and stopping an endless loop.

use anyhow::{Result, ensure};
use fantoccini::key::Key;
use switchyard::clock::Time;
use switchyard::link::RunLink;
use switchyard::script::{Role, Script};
use switchyard_api::builtin;

use crate::accessibility::{axe_source, check_accessibility};
use crate::editor::{expect_code, wait_for_editor};
use crate::harness::{Page, with_page};

const SJF: &str = "fn key(task, now) {\n    task.work\n}";

/// Waits until the editor contains `source`. The text area is filled only after it has been
/// rendered.
async fn wait_for_source(page: &Page, source: &str) -> Result<()> {
    expect_code(page, "script", source).await
}

async fn has_fetched_the_interpreter(page: &Page) -> Result<bool> {
    let script = "return performance.getEntriesByType('resource').some((it) => it.name.endsWith('_script.wasm'))";
    page.evaluate(script, Vec::new()).await
}

#[tokio::test]
async fn shortest_job_first_is_typed_lowers_the_mean_wait_and_opens_from_its_link() -> Result<()> {
    with_page("script_typed", async |page| {
        page.open_default().await?;
        page.click("menu").await?;
        page.find("write").await?;
        ensure!(
            !has_fetched_the_interpreter(page).await?,
            "a page without a script fetched the interpreter"
        );
        page.click("write").await?;
        page.expect_text("rival-0-0", &["10.3 s"]).await?;
        ensure!(
            has_fetched_the_interpreter(page).await?,
            "the interpreter's file has another name"
        );

        wait_for_editor(page, "script").await?;
        page.fill("script", "fn key(task, now) ").await?;
        page.type_text("{").await?;
        page.press(&[Key::Enter]).await?;
        page.type_text("task.wrok").await?;
        page.expect_text("script-fault", &["Line 2", "wrok"]).await?;
        page.expect_text("rival-0-0", &["10.3 s"]).await?;
        // axe-core is an accessibility checker that runs in the page.
        if let Some(axe) = axe_source()? {
            check_accessibility(page, &axe, "the script editor").await?;
        }
        page.click("script-fix").await?;
        page.expect_text("rival-0-0", &["5.6 s"]).await?;
        wait_for_source(page, SJF).await?;
        page.press(&[Key::Tab]).await?;
        ensure!(
            page.evaluate::<bool>("return document.activeElement.id != 'script'", Vec::new())
                .await?,
            "no way out"
        );

        page.click("copy-link").await?;
        let second_page = page.open_another_browser().await?;
        second_page.client.goto(page.client.current_url().await?.as_str()).await?;
        second_page.expect_text("rivals-verdict", &["same results", "Shortest job first"]).await?;
        wait_for_source(&second_page, SJF).await?;
        second_page.expect_text("time", &["0:12.000"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn an_endless_loop_from_a_link_stops_at_its_line_and_the_page_answers() -> Result<()> {
    with_page("script_endless", async |page| {
        let endless = Script::new("fn key(task, now) {\n    let n = 0;\n    loop { n += 1; }\n}");
        let scenario = builtin::scenario("convoy-fcfs")
            .expect("the scenario is built in")
            .with_script(Role::Queue, endless);
        page.open(&format!(
            "#{}",
            RunLink { at: Time(20_000_000), ..RunLink::from_scenario(scenario) }.encode()
        ))
        .await?;
        page.expect_text("script-fault", &["stopped the run", "Line 3"]).await?;
        page.click("close-script").await?;
        page.expect_text("halt", &["Line 3"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_code_exercise_is_made_from_a_script_and_solved_by_its_tests() -> Result<()> {
    with_page("script_exercise", async |page| {
        page.open("#write").await?;
        page.expect_text("rival-0-0", &["10.3 s"]).await?;
        for id in ["menu", "make", "make-code", "make-try"] {
            page.click(id).await?;
        }
        page.expect_text("script-status", &["The script runs again"]).await?;
        page.click("run-tests").await?;
        page.expect_text("goal", &["10.25", "at most 5.625"]).await?;
        page.click("show-seed").await?;
        // The exercise maker ends an unbounded run 1 minute after the displayed time.
        page.expect_text("time", &["1:12.000"]).await?;
        page.fill("script", SJF).await?;
        page.click("run-tests").await?;
        page.expect_text("tests-result", &["Solved"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn script_draft_survives_an_example_a_reload_and_a_change_of_role() -> Result<()> {
    const WRONG: &str = "fn key(task, now) { task.wrok }";
    with_page("script_draft", async |page| {
        page.open("#write").await?;
        page.expect_text("rival-0-0", &["10.3 s"]).await?;
        page.fill("script", WRONG).await?;
        page.expect_text("script-fault", &["wrok"]).await?;
        page.client.refresh().await?;
        wait_for_source(page, WRONG).await?;
        for example in Role::Queue.examples().skip(1).take(2) {
            page.select_option("script-examples", example.key).await?;
            wait_for_source(page, example.source).await?;
        }
        page.click("script-restore").await?;
        wait_for_source(page, WRONG).await?;
        page.select_option("script-role", Role::Balance.key()).await?;
        wait_for_source(page, Role::Balance.examples().next().map_or("", |example| example.source))
            .await?;
        page.select_option("script-role", Role::Queue.key()).await?;
        wait_for_source(page, WRONG).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_scenario_with_an_error_is_kept_until_it_is_discarded() -> Result<()> {
    with_page("scenario_draft", async |page| {
        page.open("#convoy-fcfs").await?;
        page.type_text("e").await?;
        page.fill("editor-text", "{version: 1, nodez: []}").await?;
        page.expect_text("editor-error", &["nodez"]).await?;
        page.client.refresh().await?;
        page.find("play").await?;
        page.type_text("e").await?;
        page.expect_text("editor-error", &["nodez"]).await?;
        page.click("editor-discard").await?;
        let text = async || {
            Ok(page
                .find("editor-text")
                .await?
                .prop("value")
                .await?
                .filter(|value| value.contains("Convoy")))
        };
        page.wait_for("the scenario's own text", text).await.map(drop)
    })
    .await
}

/// The browser ignores the address that the page writes once a reload has begun.
#[tokio::test]
async fn an_edit_right_before_a_reload_is_shown_and_runs() -> Result<()> {
    with_page("script_reload", async |page| {
        page.open("#write").await?;
        page.expect_text("rival-0-0", &["10.3 s"]).await?;
        for source in [SJF.to_owned(), format!("{SJF} // again")] {
            page.fill("script", &source).await?;
            page.client.refresh().await?;
            wait_for_source(page, &source).await?;
        }
        Ok(())
    })
    .await
}
