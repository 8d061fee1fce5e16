//! Tests of SCORM packages, which are built on the teacher's guide page, validated against the
//! SCORM 1.2 schemas, and run with `scorm-again` as the learning management system (LMS).

mod delivery;
mod moodle;

use std::{fs, path::Path, process::Command};

use anyhow::{Error, Result, ensure};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use serde_json::{Value, json};
use switchyard_api::exercise::{self, Assignment};
use xtask::{scope::report_if_missing, server::Server, tools};

use crate::accessibility::{axe_source, check_accessibility};
use crate::clip::CAPTURE_DOWNLOAD;
use crate::harness::{Page, scratch_dir, with_page, workspace_root};

const SCORM_GUIDE_PAGE: &str = "embed/guide/en/scorm.html";

/// A custom exercise that [`solve_queues_exercise`] also solves.
const CUSTOM_EXERCISE: &str =
    "{title: Pile up, task: Let 5 tasks wait., scenario: single-queue, set: [until=60s, 'expect={}'],
    may: [pause, resume], inputs_max: 2, reach: [{when: queue of server >= 5, say: 5 tasks wait}]}";

/// Script prelude that binds `lesson` to the document in the LMS's iframe, and `figure` to the
/// embedded simulator of its exercise.
const LESSON_PRELUDE: &str = "const lesson = document.querySelector('iframe').contentDocument;
    const figure = lesson.querySelector('.exercise switchyard-figure');";

/// Script prelude that defines `one`, which finds an element of the figure by its test ID. Must
/// follow [`LESSON_PRELUDE`].
const EDITOR_PRELUDE: &str = "figure.scrollIntoView(); const one = (id) =>
    figure.shadowRoot.querySelector('iframe').contentDocument.querySelector(`[data-testid=${id}]`);";

/// Saves the package that the form describes, validates and unpacks it, and serves it together with
/// a test LMS.
async fn pack_and_serve(page: &Page, tools: &Path, name: &str) -> Result<Server> {
    page.evaluate::<()>(CAPTURE_DOWNLOAD, vec![]).await?;
    page.click("scorm-save").await?;
    page.expect_text("scorm-status", &["Saved"]).await?;
    let read = "const reader = new FileReader(); reader.readAsDataURL(window.kept);
        return new Promise((done) => reader.onload = () => done(reader.result.split(',')[1]))";
    let folder = scratch_dir()?.join(name);
    let zip = folder.with_extension("zip");
    fs::write(&zip, BASE64_STANDARD.decode(page.evaluate::<String>(read, vec![]).await?)?)?;
    let script = workspace_root()?.join("tests/e2e/scorm/unpack.mjs");
    let unpacked = Command::new("node").args([&script, tools, &zip, &folder]).output()?;
    ensure!(unpacked.status.success(), "{}", String::from_utf8_lossy(&unpacked.stderr));
    Server::start(&folder, 0)
}

/// Launches the package for a student whose LMS data is `record`.
async fn launch(page: &Page, course: &Server, record: &Value) -> Result<()> {
    page.client.goto(&course.address()).await?;
    page.evaluate("return launch(arguments[0])", vec![record.clone()]).await
}

/// Waits until the LMS has committed `status` and `score`, and returns the whole record.
async fn wait_for_commit(page: &Page, status: &str, score: u32) -> Result<Value> {
    let is_expected = |cmi: &Value| {
        cmi["core"]["lesson_status"] == status
            && cmi["core"]["score"]["raw"] == json!(score.to_string())
    };
    let poll = async || {
        Ok(Some(page.evaluate::<Value>("return window.committed", vec![]).await?)
            .filter(is_expected))
    };
    let record = page.wait_for(&format!("{status} with {score}"), poll).await?;
    let errors: Vec<String> = page.evaluate("return window.errors", vec![]).await?;
    ensure!(errors.is_empty(), "the runtime refused {errors:?}");
    Ok(record)
}

/// Answers every prediction question of the lesson correctly.
async fn answer_predictions(page: &Page) -> Result<()> {
    let script = format!(
        "{LESSON_PRELUDE} for (const question of lesson.querySelectorAll('.question')) {{
            const answer = question.querySelector('details[data-right]');
            question.querySelector(`input[value='${{answer.dataset.right}}']`).click();
            // Without its link a question tells the answer at once, and plays no figure first.
            question.querySelector(':scope > .open')?.remove();
            answer.open = true;
        }}"
    );
    page.evaluate(&script, vec![]).await
}

/// Starts the figure of a code exercise, and returns the text in its editor.
async fn editor_source(page: &Page) -> Result<String> {
    page.evaluate::<()>(
        &format!("{LESSON_PRELUDE} {EDITOR_PRELUDE} return figure.start().then(() => null)"),
        vec![],
    )
    .await?;
    let read = format!("{LESSON_PRELUDE} {EDITOR_PRELUDE} return one('script')?.value");
    page.wait_for("the editor", async || page.evaluate::<Option<String>>(&read, vec![]).await).await
}

/// Replaces the text in the editor of a code exercise.
async fn type_source(page: &Page, source: &str) -> Result<()> {
    let script = format!(
        "{LESSON_PRELUDE} {EDITOR_PRELUDE}
        const content = one('script').parentElement.querySelector('.cm-content');
        if (!content) return false;
        content.focus();
        const modifier = /Mac/.test(navigator.platform) ? 'metaKey' : 'ctrlKey';
        content.dispatchEvent(new KeyboardEvent('keydown', {{ key: 'a', [modifier]: true }}));
        const clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', arguments[0]);
        content.dispatchEvent(new ClipboardEvent('paste', {{ clipboardData }}));
        return one('script').value === arguments[0]"
    );
    page.wait_for("the editor to take the text", async || {
        Ok(page.evaluate::<bool>(&script, vec![json!(source)]).await?.then_some(()))
    })
    .await
}

/// Solves the exercise of the `queues` lesson in the packaged simulator.
async fn solve_queues_exercise(page: &Page) -> Result<()> {
    let script = format!(
        "{LESSON_PRELUDE} figure.scrollIntoView(); return (async () => {{
            await figure.pause(); await figure.seek(5); await figure.act('pause: server');
            await figure.seek(16); await figure.act('resume: server'); await figure.seek(60);
        }})()"
    );
    page.evaluate(&script, vec![]).await
}

#[tokio::test]
async fn a_packed_lesson_validates_and_reports_its_score() -> Result<()> {
    let Some(tools) = report_if_missing("scorm-again", tools::node_modules()?) else {
        return Ok(());
    };
    with_page("scorm", async |page| {
        page.load(SCORM_GUIDE_PAGE).await?;
        page.select_option("scorm-lesson", "queues").await?;
        let course = pack_and_serve(page, &tools, "scorm-lesson").await?;
        if let Some(axe) = axe_source()? {
            check_accessibility(page, &axe, SCORM_GUIDE_PAGE).await?;
        }
        launch(page, &course, &json!({})).await?;
        wait_for_commit(page, "incomplete", 0).await?;
        answer_predictions(page).await?;
        let halfway = wait_for_commit(page, "incomplete", 50).await?;

        // Progress belongs to the LMS record: another student in the same browser starts from
        // scratch, and the first one resumes.
        launch(page, &course, &json!({})).await?;
        wait_for_commit(page, "incomplete", 0).await?;
        launch(page, &course, &json!({ "suspend_data": halfway["suspend_data"] })).await?;
        solve_queues_exercise(page).await?;
        let record = wait_for_commit(page, "completed", 100).await?;
        let stored: Value =
            serde_json::from_str(record["suspend_data"].as_str().unwrap_or_default())?;
        ensure!(exercise::verify(stored["code"].as_str().unwrap_or_default()).is_ok(), "{stored}");
        page.evaluate::<()>("document.querySelector('iframe').remove()", vec![]).await?;
        ensure!(
            page.evaluate::<bool>("return API.isTerminated()", vec![]).await?,
            "the session did not end"
        );
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn an_exercise_is_packed_alone_or_from_its_link() -> Result<()> {
    let Some(tools) = report_if_missing("scorm-again", tools::node_modules()?) else {
        return Ok(());
    };
    with_page("scorm_exercise", async |page| {
        for kind in ["exercise", "own"] {
            page.load(SCORM_GUIDE_PAGE).await?;
            page.select_option("scorm-lesson", "queues").await?;
            page.select_option("scorm-kind", kind).await?;
            if kind == "own" {
                page.fill("scorm-title", "<b>Queues</b> & \"$&\"").await?;
                page.fill("scorm-link", "https://example.org/").await?;
                page.click("scorm-save").await?;
                page.expect_text("scorm-status", &["no exercise"]).await?;

                page.fill("scorm-link", "play/#exercise=e1.cut").await?;
                page.click("scorm-save").await?;
                let is_refused = "return document.querySelector('.scorm .failed')?.textContent.includes('exercise=') === false || null";
                page.wait_for("a refusal", async || page.evaluate::<Option<bool>>(is_refused, vec![]).await).await?;

                let link = Assignment::parse(CUSTOM_EXERCISE).map_err(Error::msg)?.link();
                page.fill("scorm-link", &format!("{}play/#exercise={link}", page.address)).await?;
            }

            let course = pack_and_serve(page, &tools, "scorm-exercise").await?;
            launch(page, &course, &json!({})).await?;
            wait_for_commit(page, "incomplete", 0).await?;
            let others = format!("{LESSON_PRELUDE} return lesson.querySelectorAll('.question, h1 b').length");
            ensure!(page.evaluate::<u32>(&others, vec![]).await? == 0, "{kind}: there is more than the exercise");

            solve_queues_exercise(page).await?;
            wait_for_commit(page, "completed", 100).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_puzzle_is_packed_alone_and_reports_its_score() -> Result<()> {
    let Some(tools) = report_if_missing("scorm-again", tools::node_modules()?) else {
        return Ok(());
    };
    with_page("scorm_puzzle", async |page| {
        page.load(SCORM_GUIDE_PAGE).await?;
        page.select_option("scorm-lesson", "alerts").await?;
        page.select_option("scorm-kind", "exercise").await?;
        let course = pack_and_serve(page, &tools, "scorm-puzzle").await?;
        launch(page, &course, &json!({})).await?;
        wait_for_commit(page, "incomplete", 0).await?;
        let solve = format!(
            "{LESSON_PRELUDE} lesson.getElementsByName('alerts-choice0')[1].click();
            lesson.getElementsByName('alerts-choice1')[2].click()"
        );
        page.evaluate::<()>(&solve, vec![]).await?;
        wait_for_commit(page, "completed", 100).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_packed_lesson_brings_the_laboratory_along() -> Result<()> {
    let Some(tools) = report_if_missing("scorm-again", tools::node_modules()?) else {
        return Ok(());
    };
    with_page("scorm_laboratory", async |page| {
        page.load(SCORM_GUIDE_PAGE).await?;
        page.select_option("scorm-lesson", "linearizable").await?;
        let course = pack_and_serve(page, &tools, "scorm-laboratory").await?;
        launch(page, &course, &json!({})).await?;
        let start =
            format!("{LESSON_PRELUDE} return lesson.querySelector('[views=operations]').start().then(() => null)");
        page.evaluate(&start, vec![]).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_completion_code_too_long_for_the_record_is_left_out_and_the_score_stays() -> Result<()> {
    with_page("scorm_record", async |page| {
        page.load(SCORM_GUIDE_PAGE).await?;
        let script = "return import(arguments[0]).then(({ read, written }) => [4000, 4096].map((length) => {
            const text = written({ version: 1, guesses: { q: 1 }, solved: true, code: 'x'.repeat(length) });
            return [text.length <= 4096, read(text).solved, read(text).code?.length ?? 0];
        }))";
        let stored: Value = page.evaluate(script, vec![json!(format!("{}scorm/record.js", page.address))]).await?;
        ensure!(stored == json!([[true, true, 4000], [true, true, 0]]), "{stored}");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn code_exercise_records_its_script_and_hides_it_from_the_next_student() -> Result<()> {
    let Some(tools) = report_if_missing("scorm-again", tools::node_modules()?) else {
        return Ok(());
    };
    let solution = include_str!("../solutions/write-shortest.rhai");

    with_page("scorm_coding", async |page| {
        page.load(SCORM_GUIDE_PAGE).await?;
        page.select_option("scorm-kind", "coding").await?;
        page.select_option("scorm-coding", "write-shortest").await?;
        let course = pack_and_serve(page, &tools, "scorm-coding").await?;
        let source = async |student: &str| {
            launch(page, &course, &json!({ "core": { "student_id": student } })).await?;
            editor_source(page).await
        };

        let start = source("s1").await?;
        type_source(page, solution).await?;
        page.evaluate::<()>(
            &format!("{LESSON_PRELUDE} {EDITOR_PRELUDE} one('run-tests').click()"),
            vec![],
        )
        .await?;

        let record = wait_for_commit(page, "completed", 100).await?;
        let stored: Value =
            serde_json::from_str(record["suspend_data"].as_str().unwrap_or_default())?;
        ensure!(stored["script"] == solution, "{stored}");
        ensure!([source("s2").await?, source("s1").await?] == [&*start, solution]);
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_packed_brief_reports_its_score_and_has_its_design_on_another_computer() -> Result<()> {
    let Some(tools) = report_if_missing("scorm-again", tools::node_modules()?) else {
        return Ok(());
    };
    with_page("scorm_brief", async |page| {
        let in_figure = async |expression: &str| {
            let script = format!(
                "{LESSON_PRELUDE} {EDITOR_PRELUDE} return figure.start().then(() => {expression})"
            );
            page.evaluate::<Value>(&script, vec![]).await
        };
        page.load(SCORM_GUIDE_PAGE).await?;
        page.select_option("scorm-kind", "brief").await?;
        let course = pack_and_serve(page, &tools, "scorm-brief").await?;
        launch(page, &course, &json!({})).await?;
        wait_for_commit(page, "incomplete", 0).await?;
        for (id, value) in [("nodes.0.cpu", 2), ("nodes.0.count", 4)] {
            let field = format!("Object.assign(one(CSS.escape('{id}')), {{ value: {value} }})");
            in_figure(&format!("{field}.dispatchEvent(new Event('change'))")).await?;
        }
        in_figure("one('check').click()").await?;
        let record = wait_for_commit(page, "completed", 100).await?;

        page.evaluate::<()>("localStorage.clear()", vec![]).await?;
        launch(page, &course, &json!({ "suspend_data": record["suspend_data"] })).await?;
        let replicas = in_figure("one(CSS.escape('nodes.0.count')).value").await?;
        ensure!(replicas == "4", "web has {replicas} replicas");
        Ok(())
    })
    .await
}
