//! A score reaches a course system that behaves like Moodle, for the right student and attempt,
//! whatever the network does.
//!
//! Building a SCORM package takes seconds, so several cases share one. Each has a student of its
//! own.

use anyhow::{Context, Result, ensure};
use serde_json::json;
use switchyard_api::exercise;

use super::moodle::{Moodle, Network, with_moodle};
use super::{
    EDITOR_PRELUDE, LESSON_PRELUDE, answer_predictions, editor_source, solve_queues_exercise,
    type_source,
};

/// A stand-in for the completion code that a solved exercise produces.
const CODE: &str = "SY1.queues.example";
/// The field of SCORM's data model (CMI) that receives the completion code.
const RESPONSE: &str = "interactions.0.student_response";
const LESSON: [(&str, &str); 1] = [("scorm-lesson", "queues")];

#[tokio::test]
async fn a_score_arrives_after_an_outage() -> Result<()> {
    with_moodle("scorm_outage", &LESSON, async |moodle| {
        solving_offline(moodle).await.context("solving offline")?;
        failing_requests(moodle).await.context("failing requests")?;
        outage_during_a_commit(moodle).await.context("an outage during a commit")?;
        unnoticed_loss(moodle).await.context("an unnoticed loss")?;
        refused_commit(moodle).await.context("a refused commit")?;
        blocked_storage(moodle).await.context("blocked storage")
    })
    .await
}

#[tokio::test]
async fn work_stays_with_its_student_and_attempt() -> Result<()> {
    with_moodle("scorm_attempts", &LESSON, async |moodle| {
        leaving_offline(moodle).await.context("leaving offline")?;
        new_attempt(moodle).await.context("a new attempt")?;
        nothing_arrived(moodle).await.context("an attempt of which nothing arrived")?;
        review_and_preview(moodle).await.context("review and preview")?;
        record_from_earlier_release(moodle).await.context("a released record")?;
        long_code(moodle).await.context("a long code")
    })
    .await
}

#[tokio::test]
async fn a_solved_script_returns_on_another_computer() -> Result<()> {
    let solution = include_str!("../../solutions/write-shortest.rhai");
    with_moodle("scorm_script", &[("scorm-kind", "coding"), ("scorm-coding", "write-shortest")], async |moodle| {
        let page = moodle.page;
        let open = async || {
            moodle.launch("student-a").await?;
            editor_source(page).await
        };
        let type_draft = async |draft: &str| {
            type_source(page, draft).await?;
            page.wait_for_js("the stored draft", &format!("JSON.stringify(localStorage).includes('{draft}')")).await
        };
        // The editor compiles its text after a pause, and the tests can run only if it compiles.
        let wait_for_tests = async |can_run: bool| {
            let script = format!("{LESSON_PRELUDE} {EDITOR_PRELUDE} return one('run-tests').ariaDisabled");
            let expected = json!((!can_run).to_string());
            page.wait_for("the state of the tests' button", async || Ok((moodle.evaluate(&script).await? == expected).then_some(()))).await
        };

        open().await?;
        type_draft("// An early draft").await?;
        wait_for_tests(false).await?;
        moodle.evaluate("window.otherComputer = { ...localStorage }").await?;

        type_source(page, solution).await?;
        wait_for_tests(true).await?;
        moodle.evaluate(&format!("{LESSON_PRELUDE} {EDITOR_PRELUDE} one('run-tests').click()")).await?;
        moodle.expect_sent(100).await?;

        type_draft("// A later edit").await?;
        ensure!(open().await? == "// A later edit");

        moodle.evaluate("moodle.leave(); localStorage.clear(); Object.assign(localStorage, otherComputer)").await?;
        ensure!(open().await? == solution);

        block_storage(moodle).await?;
        ensure!(open().await? == solution);
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_level_of_the_game_is_scored() -> Result<()> {
    let choices = [("scorm-kind", "level"), ("scorm-level", "break-two-votes")];
    with_moodle("scorm_level", &choices, async |moodle| {
        moodle.launch("student-a").await?;
        let play = format!(
            "{LESSON_PRELUDE} await figure.start();
            await figure.act({{ timeout: 'n1' }});
            await figure.act({{ timeout: 'n3' }});
            await figure.play();"
        );
        moodle.evaluate(&play).await?;
        moodle.expect_sent(100).await?;
        let solved = exercise::verify(&moodle.cmi_field(RESPONSE).await?)?;
        ensure!(solved.exercise.key == "break-two-votes");
        Ok(())
    })
    .await
}

async fn solving_offline(moodle: &Moodle<'_>) -> Result<()> {
    start_halfway(moodle, "student-a").await?;
    moodle
        .evaluate(&format!(
            "{LESSON_PRELUDE} moodle.writeCount = 0; return figure.start().then(() => null)"
        ))
        .await?;
    moodle.set_network(Network::Offline).await?;
    solve_queues_exercise(moodle.page).await?;
    moodle.expect_status("100 of 100 · completed · not saved yet").await?;
    ensure!(moodle.evaluate("return moodle.writeCount").await? == 0);
    moodle.set_network(Network::Up).await?;
    moodle.expect_sent(100).await?;
    ensure!(exercise::verify(&moodle.cmi_field(RESPONSE).await?).is_ok());
    ensure!(moodle.cmi_field("interactions.0.id").await? == "completion-code");
    ensure!(moodle.cmi_field("interactions.0.type").await? == "fill-in");
    Ok(())
}

async fn failing_requests(moodle: &Moodle<'_>) -> Result<()> {
    solve_in_outage(moodle, "student-b", Network::Failing).await?;
    moodle.set_network(Network::Up).await?;
    expect_solved(moodle).await
}

async fn outage_during_a_commit(moodle: &Moodle<'_>) -> Result<()> {
    start_halfway(moodle, "student-c").await?;
    // The first request after a value is set finds the network down, and the next one finds it up
    // again.
    let outage = "const view = moodle.lesson.defaultView, { fetch } = view;
        Object.assign(moodle, { losesCommits: true, writeCount: 0 });
        view.fetch = (...args) => {
            if (!moodle.writeCount || !moodle.losesCommits) return fetch(...args);
            moodle.losesCommits = false;
            return Promise.reject(new TypeError('Failed to fetch'));
        }";
    moodle.evaluate(outage).await?;
    moodle.announce_code(CODE).await?;
    expect_solved(moodle).await
}

/// No page can notice that a single commit is lost while its other requests succeed. A later commit
/// or launch makes up for it.
async fn unnoticed_loss(moodle: &Moodle<'_>) -> Result<()> {
    for (student, relaunches) in [("student-d", true), ("student-e", false)] {
        moodle.launch(student).await?;
        moodle.expect_sent(0).await?;
        moodle.evaluate("moodle.losesCommits = true").await?;
        moodle.announce_code(CODE).await?;
        moodle.expect_status("50 of 100 · not yet completed · sent").await?;
        moodle.evaluate("moodle.losesCommits = false; moodle.falseClaims.pop()").await?;
        if relaunches {
            moodle.launch(student).await?;
            moodle.expect_sent(50).await?;
        }
        answer_predictions(moodle.page).await?;
        expect_solved(moodle).await?;
    }
    Ok(())
}

async fn refused_commit(moodle: &Moodle<'_>) -> Result<()> {
    start_halfway(moodle, "student-f").await?;
    moodle.evaluate("moodle.refusesCommits = true").await?;
    moodle.announce_code(CODE).await?;
    moodle.expect_status("refused").await?;
    moodle.evaluate("moodle.refusesCommits = false; moodle.leave()").await?;
    ensure!(moodle.cmi_field("core.score.raw").await? == "100", "leaving did not send the score");
    Ok(())
}

async fn blocked_storage(moodle: &Moodle<'_>) -> Result<()> {
    block_storage(moodle).await?;
    solve_in_outage(moodle, "student-g", Network::Offline).await?;
    moodle.expect_status("this browser has no copy").await?;
    moodle.set_network(Network::Up).await?;
    expect_solved(moodle).await
}

async fn leaving_offline(moodle: &Moodle<'_>) -> Result<()> {
    solve_and_leave_offline(moodle, "student-a").await?;
    moodle.launch("student-b").await?;
    moodle.expect_sent(0).await?;
    moodle.launch("student-a").await?;
    expect_solved(moodle).await?;

    solve_and_leave_offline(moodle, "student-b").await?;
    moodle.launch_with("student-b", json!({ "keepsApi": true })).await?;
    expect_solved(moodle).await
}

async fn new_attempt(moodle: &Moodle<'_>) -> Result<()> {
    solve_and_leave_offline(moodle, "student-c").await?;
    moodle.launch_with("student-c", json!({ "isNewAttempt": true })).await?;
    moodle.expect_sent(0).await?;
    moodle.launch("student-c").await?;
    moodle.expect_sent(0).await
}

async fn nothing_arrived(moodle: &Moodle<'_>) -> Result<()> {
    // Without an id, the next launch may be another student's.
    for (student, score) in [("student-d", 50), ("", 0)] {
        moodle.evaluate("moodle.refusesCommits = true").await?;
        moodle.launch(student).await?;
        moodle.announce_code(CODE).await?;
        moodle.evaluate("moodle.leave(); moodle.refusesCommits = false").await?;
        moodle.launch("student-e").await?;
        moodle.expect_sent(0).await?;
        moodle.launch(student).await?;
        moodle.expect_sent(score).await?;
    }
    Ok(())
}

async fn review_and_preview(moodle: &Moodle<'_>) -> Result<()> {
    start_halfway(moodle, "student-f").await?;
    for (mode, status) in
        [("review", "your recorded score of 50 of 100 stands"), ("browse", "nothing is saved")]
    {
        moodle.launch_with("student-f", json!({ "mode": mode })).await?;
        moodle.announce_code(CODE).await?;
        moodle.expect_status(status).await?;
        ensure!(
            moodle.evaluate("moodle.leave(); return moodle.writeCount").await? == 0,
            "{mode} wrote a value"
        );
    }
    moodle.launch("student-f").await?;
    moodle.expect_sent(50).await?;
    moodle.announce_code(CODE).await?;
    expect_solved(moodle).await?;
    moodle.launch("student-f").await?;
    moodle.expect_status("Review · your recorded score of 100 of 100 stands").await?;
    moodle.evaluate("moodle.fields['cmi.core.score.raw'] = '50'").await?;
    moodle.launch("student-f").await?;
    moodle.expect_status("Your work earned 100").await
}

async fn record_from_earlier_release(moodle: &Moodle<'_>) -> Result<()> {
    let without_attempt = json!({ "version": 1, "guesses": {}, "solved": true, "code": CODE });
    let stored = serde_json::from_str(include_str!("../../stored/0.1.4/browser/scorm.json"))?;
    for (student, record) in [("student-g", without_attempt), ("student-stored", stored)] {
        let fields = format!("{{ 'cmi.suspend_data': '{record}' }}");
        moodle.evaluate(&format!("moodle.attempts['{student}'] = {fields}")).await?;
        moodle.evaluate("localStorage['switchyard.scorm'] = 'damaged'").await?;
        moodle.launch(student).await?;
        moodle.expect_sent(50).await?;
        ensure!(moodle.cmi_field(RESPONSE).await? == record["code"]);
    }
    Ok(())
}

async fn long_code(moodle: &Moodle<'_>) -> Result<()> {
    moodle.launch("student-h").await?;
    moodle.announce_code(&"x".repeat(5000)).await?;
    moodle.expect_sent(50).await?;
    ensure!(moodle.cmi_field(RESPONSE).await? == "too long for this field");
    moodle.expect_status("Your solution is too long").await
}

/// Launches the lesson and earns half of the score by answering its questions, which ask for
/// predictions.
async fn start_halfway(moodle: &Moodle<'_>, student: &str) -> Result<()> {
    moodle.launch(student).await?;
    answer_predictions(moodle.page).await?;
    moodle.expect_sent(50).await
}

async fn solve_in_outage(moodle: &Moodle<'_>, student: &str, network: Network) -> Result<()> {
    start_halfway(moodle, student).await?;
    moodle.set_network(network).await?;
    moodle.announce_code(CODE).await?;
    moodle.expect_status("not saved yet").await
}

async fn solve_and_leave_offline(moodle: &Moodle<'_>, student: &str) -> Result<()> {
    solve_in_outage(moodle, student, Network::Offline).await?;
    moodle.expect_status("later in this browser").await?;
    moodle.evaluate("moodle.leave()").await?;
    ensure!(moodle.cmi_field("core.score.raw").await? == "50");
    moodle.set_network(Network::Up).await
}

async fn expect_solved(moodle: &Moodle<'_>) -> Result<()> {
    moodle.expect_sent(100).await?;
    ensure!(moodle.cmi_field("core.lesson_status").await? == "completed");
    ensure!(moodle.cmi_field("suspend_data").await?.contains(CODE));
    ensure!(moodle.cmi_field(RESPONSE).await? == CODE);
    Ok(())
}

async fn block_storage(moodle: &Moodle<'_>) -> Result<()> {
    let script = "Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('', 'SecurityError') } })";
    moodle.page.add_init_script(script).await
}
