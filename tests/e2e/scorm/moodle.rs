//! Drives `moodle.html`, the stand-in for Moodle, and the network between it and the browser.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use xtask::{scope::report_if_missing, tools};

use super::{SCORM_GUIDE_PAGE, pack_and_serve};
use crate::harness::{Page, with_page};

/// The state of the browser's connection.
#[derive(Clone, Copy, PartialEq)]
pub enum Network {
    Up,
    /// The browser knows that it is offline.
    Offline,
    /// Requests fail while `navigator.onLine` stays true.
    Failing,
}

/// A mock of Moodle that hosts one SCORM package.
pub struct Moodle<'a> {
    pub page: &'a Page,
}

/// Builds a SCORM package with the form on the site's SCORM guide, whose fields are set to
/// `choices`, and runs `test`. Fails if the page ever claims a score that has not arrived.
pub async fn with_moodle(
    name: &str,
    choices: &[(&str, &str)],
    test: impl AsyncFnOnce(&Moodle) -> Result<()>,
) -> Result<()> {
    let Some(tools) = report_if_missing("scorm-again", tools::node_modules()?) else {
        return Ok(());
    };
    with_page(name, async |page| {
        page.load(SCORM_GUIDE_PAGE).await?;
        for (field, value) in choices {
            page.select_option(field, value).await?;
        }
        let server = pack_and_serve(page, &tools, name).await?;

        // With reduced motion, no figure (a simulation embedded in the lesson) starts by itself at
        // each launch.
        let media =
            json!({ "features": [{ "name": "prefers-reduced-motion", "value": "reduce" }] });
        page.devtools_command("Emulation.setEmulatedMedia", media).await?;
        page.devtools_command("Network.enable", json!({})).await?;
        page.client.goto(&format!("{}moodle.html", server.address())).await?;

        let moodle = Moodle { page };
        // An earlier test's server may have had the same port.
        moodle.evaluate("localStorage.clear()").await?;
        test(&moodle).await?;

        let false_claims = moodle.evaluate("moodle.leave(); return moodle.falseClaims").await?;
        ensure!(false_claims == json!([]), "the page claimed {false_claims}");
        let mut complaints = page.console_problems().await?;
        complaints.retain(|complaint| !complaint.contains("net::ERR_"));
        ensure!(complaints.is_empty(), "the browser complained: {complaints:?}");
        Ok(())
    })
    .await
}

impl Moodle<'_> {
    /// Runs a script in the mock Moodle's page.
    pub async fn evaluate(&self, script: &str) -> Result<Value> {
        self.page.evaluate(script, vec![]).await
    }

    /// Opens the student's latest attempt.
    pub async fn launch(&self, student: &str) -> Result<()> {
        self.launch_with(student, json!({})).await
    }

    /// Opens the package with the options of `launch` in `moodle.html`.
    pub async fn launch_with(&self, student: &str, options: Value) -> Result<()> {
        self.page
            .evaluate("return moodle.launch(...arguments)", vec![json!(student), options])
            .await
    }

    /// Changes the connection for the package's requests and for the stand-in's commits.
    pub async fn set_network(&self, network: Network) -> Result<()> {
        let is_failing = network == Network::Failing;
        let is_offline = network == Network::Offline;
        self.evaluate(&format!("moodle.losesCommits = {is_failing}")).await?;
        let blocked = if is_failing { json!(["*"]) } else { json!([]) };
        self.page.devtools_command("Network.setBlockedURLs", json!({ "urls": blocked })).await?;
        let conditions = json!({ "offline": is_offline, "latency": 0, "downloadThroughput": -1, "uploadThroughput": -1 });
        self.page.devtools_command("Network.emulateNetworkConditions", conditions).await?;
        self.page
            .wait_for_js("the new connection", &format!("navigator.onLine !== {is_offline}"))
            .await
    }

    /// Sends the event with which a figure announces its completion code, the proof that its
    /// exercise was solved.
    pub async fn announce_code(&self, code: &str) -> Result<()> {
        let script = "moodle.lesson.querySelector('.exercise switchyard-figure')
            .dispatchEvent(new CustomEvent('solved', { detail: { code: arguments[0] } }))";
        self.page.evaluate(script, vec![json!(code)]).await
    }

    /// Returns the server's value of a field below `cmi`, the root of SCORM's data model, or an
    /// empty text.
    pub async fn cmi_field(&self, name: &str) -> Result<String> {
        self.page
            .evaluate("return moodle.fields[`cmi.${arguments[0]}`] ?? ''", vec![json!(name)])
            .await
    }

    /// Waits until the package's status line contains `text`.
    pub async fn expect_status(&self, text: &str) -> Result<()> {
        let outcome =
            self.page.wait_for_js(text, &format!("moodle.status.includes({})", json!(text))).await;
        outcome.context(format!("the status is {}", self.evaluate("return moodle.status").await?))
    }

    /// Waits until the package has sent `score`, and checks that the server has it.
    pub async fn expect_sent(&self, score: u32) -> Result<()> {
        self.expect_status(&format!("Score: {score} of 100")).await?;
        self.expect_status("sent to the LMS").await?;
        let recorded = self.cmi_field("core.score.raw").await?;
        ensure!(recorded == score.to_string(), "the server has {recorded:?} instead of {score}");
        Ok(())
    }
}
