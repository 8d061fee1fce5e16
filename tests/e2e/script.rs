//! A reader's own policy: typed, compared, shared, corrected, tested, and stopped when it never ends.

use anyhow::{Result, ensure};
use fantoccini::key::Key;
use switchyard::builtin;
use switchyard::clock::Time;
use switchyard::link::Link;
use switchyard::script::{Role, Script};

use crate::access::{axe, look};
use crate::harness::{Page, visit};

const SJF: &str = "fn key(task, now) {\n    task.work\n}";

/// The text area gets its text after it is rendered.
async fn has_source(page: &Page, source: &str) -> Result<()> {
    page.until(source, async || Ok(page.find("script").await?.prop("value").await?.filter(|text| text == source)))
        .await
        .map(drop)
}

async fn has_fetched_the_interpreter(page: &Page) -> Result<bool> {
    let script = "return performance.getEntriesByType('resource').some((it) => it.name.endsWith('_script.wasm'))";
    page.ask(script, Vec::new()).await
}

#[tokio::test]
async fn shortest_job_first_is_typed_lowers_the_mean_wait_and_opens_from_its_link() -> Result<()> {
    visit("script_typed", async |page| {
        page.open("").await?;
        page.click("menu").await?;
        page.find("write").await?;
        ensure!(!has_fetched_the_interpreter(page).await?, "a page without a script fetched the interpreter");
        page.click("write").await?;
        page.says("rival-0-0", &["10.3 s"]).await?;
        ensure!(has_fetched_the_interpreter(page).await?, "the interpreter's file has another name");

        page.fill("script", "fn key(task, now) {").await?;
        page.press(&[Key::Enter]).await?;
        page.type_text("task.wrok").await?;
        page.press(&[Key::Enter]).await?;
        page.type_text("}").await?;
        page.says("script-fault", &["Line 2", "wrok"]).await?;
        page.says("rival-0-0", &["10.3 s"]).await?;
        if let Some(axe) = axe()? {
            look(page, &axe, "the script editor").await?;
        }
        page.click("script-fix").await?;
        page.says("rival-0-0", &["5.6 s"]).await?;
        has_source(page, SJF).await?;
        page.press(&[Key::Escape, Key::Tab]).await?;
        ensure!(page.ask::<bool>("return document.activeElement.id != 'script'", Vec::new()).await?, "no way out");

        page.click("share").await?;
        let reader = page.another().await?;
        reader.client.goto(page.client.current_url().await?.as_str()).await?;
        reader.says("rivals-verdict", &["same figures", "Shortest job first"]).await?;
        has_source(&reader, SJF).await?;
        reader.says("time", &["0:12.000"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn an_endless_loop_from_a_link_stops_at_its_line_and_the_page_answers() -> Result<()> {
    visit("script_endless", async |page| {
        let endless = Script::new("fn key(task, now) {\n    let n = 0;\n    loop { n += 1; }\n}");
        let scenario = builtin::scenario("convoy-fcfs").expect("it is built in").scripted(Role::Queue, endless);
        page.open(&format!("#{}", Link { at: Time(20_000_000), ..Link::to(scenario) }.encode())).await?;
        page.says("script-fault", &["stopped the run", "Line 3"]).await?;
        page.click("close-script").await?;
        page.says("halt", &["Line 3"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_code_exercise_is_made_from_a_script_and_solved_by_its_tests() -> Result<()> {
    visit("script_exercise", async |page| {
        page.open("#write").await?;
        page.says("rival-0-0", &["10.3 s"]).await?;
        for id in ["menu", "make", "make-code", "make-try"] {
            page.click(id).await?;
        }
        page.says("script-status", &["It runs again"]).await?;
        page.click("run-tests").await?;
        page.says("goal", &["10.25", "at most 5.625"]).await?;
        page.click("show-seed").await?;
        // The maker ends an open run 1 minute after the moment on the screen.
        page.says("time", &["1:12.000"]).await?;
        page.fill("script", SJF).await?;
        page.click("run-tests").await?;
        page.says("tests-result", &["Solved"]).await.map(drop)
    })
    .await
}
