//! Tests an embedded exercise in a page of another origin that follows the SPLICE specification.
//! `web/src/native_tests/splice.rs` covers each kind of exercise.

use anyhow::{Result, ensure};
use serde_json::Value;
use switchyard_api::exercise;

use crate::embed::ThirdPartySite;
use crate::harness::{Page, with_page};

/// The host's side of the protocol. It keeps the last report in its own storage.
const HOST_SCRIPT: &str = "<script>
    window.saved = JSON.parse(localStorage.getItem('report'));
    addEventListener('message', ({ source, data }) => {
        const frame = document.querySelector('iframe');
        if (source !== frame.contentWindow || typeof data.message_id !== 'string') return;
        if (data.subject === 'SPLICE.getState') {
            const state = saved?.state ?? null;
            source.postMessage({ subject: 'SPLICE.getState.response', message_id: data.message_id, state }, '*');
        } else if (data.subject === 'SPLICE.reportScoreAndState') {
            saved = data;
            localStorage.setItem('report', JSON.stringify(data));
        } else if (data.subject === 'lti.frameResize') {
            frame.height = data.height;
        }
    });
</script>";

/// Opens the host's page, waits for its frame to get its height, and enters the frame.
async fn enter_exercise(page: &Page, host: &ThirdPartySite) -> Result<()> {
    page.client.goto(&host.server.address()).await?;
    page.wait_for_js("the frame's height", "one('iframe').height >= 600").await?;
    Ok(page.client.enter_frame(0).await?)
}

/// Removes what the frame has stored, so that only the host can restore it, and leaves the frame.
async fn leave_exercise(page: &Page) -> Result<()> {
    page.evaluate::<()>("localStorage.clear()", vec![]).await?;
    Ok(page.client.enter_parent_frame().await?)
}

#[tokio::test]
async fn a_host_receives_the_score_and_restores_the_attempt() -> Result<()> {
    with_page("splice", async |page| {
        let frame = format!(
            "<iframe src=\"{}embed/#exercise=queues\" title=\"Exercise\" width=\"900\" height=\"300\"></iframe>",
            page.address
        );
        let host = ThirdPartySite::serve("splice", HOST_SCRIPT, &frame)?;
        page.set_viewport(1000, 900).await?;

        enter_exercise(page, &host).await?;
        page.click_timeline(4.5 / 60.0).await?;
        page.click("do-pause").await?;
        leave_exercise(page).await?;
        page.wait_for_js("half an attempt", "saved?.score === 0").await?;

        // The run can be finished only once it has an action, which the host restores.
        enter_exercise(page, &host).await?;
        page.find("task-finish").await?;
        page.click_timeline(16.5 / 60.0).await?;
        page.click_all(&["do-resume", "task-finish"]).await?;
        let code = page.expect_text("code", &["SY1.queues."]).await?;
        exercise::verify(&code)?;
        leave_exercise(page).await?;
        page.wait_for_js("the score", "saved.score === 1").await?;
        let state: Value = page.evaluate("return saved.state", vec![]).await?;
        ensure!(state["switchyard"]["solution"] == code, "{state}");

        enter_exercise(page, &host).await?;
        page.expect_text("code", &[&code]).await.map(drop)
    })
    .await
}
