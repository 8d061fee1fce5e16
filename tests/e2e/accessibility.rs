//! Accessibility checks of the playground (the simulator's page) with axe-core: in both themes and
//! languages, with each panel and dialog open.

use crate::harness::{Page, sample_evenly, with_page};
use anyhow::{Context, Result, ensure};
use fantoccini::key::Key;
use serde_json::json;
use std::fs;
use xtask::scope::{is_full_run, report_if_missing};
use xtask::tools;

/// Scenarios that together cover every panel.
const SCENARIOS: [&str; 4] = ["playground", "drain-blocked", "graph-heft", "kube-funnel"];

#[tokio::test]
async fn axe_finds_nothing_in_light_and_english() -> Result<()> {
    check_playground("axe_in_light", "light", false).await
}

#[tokio::test]
#[ignore = "with --all"]
async fn axe_finds_nothing_in_dark_and_chinese() -> Result<()> {
    check_playground("axe_in_dark", "dark", true).await
}

async fn check_playground(name: &str, theme: &str, chinese: bool) -> Result<()> {
    let Some(axe) = axe_source()? else { return Ok(()) };
    with_page(name, async |page| {
        let feature = json!({ "features": [{ "name": "prefers-color-scheme", "value": theme }] });
        page.devtools_command("Emulation.setEmulatedMedia", feature).await?;
        page.open_default().await?;
        if chinese {
            page.click("language").await?;
        }

        // `sample_evenly` takes only that many items, unless the tests run with `--all`.
        for scenario in sample_evenly(1, SCENARIOS) {
            page.choose_scenario(scenario).await?;
            wait_for_busy_worker(page).await?;
            page.set_playing(false).await?;

            let tabs: Vec<String> = page.evaluate(LIST_TAB_IDS, Vec::new()).await?;
            ensure!(tabs.len() > 3, "{scenario} has the panels {tabs:?}");
            for tab in sample_evenly(1, tabs) {
                page.click(&tab).await?;
                check_accessibility(page, &axe, &format!("{scenario}, {tab}")).await?;
            }

            for subject in sample_evenly(1, ["worker-", "control-n"]) {
                let clicked =
                    page.evaluate::<bool>(CLICK_BY_ID_PREFIX, vec![json!(subject)]).await?;
                if clicked {
                    check_accessibility(page, &axe, &format!("{scenario}, {subject}")).await?;
                    page.press(&[Key::Escape]).await?;
                }
            }
        }

        // Each of these keyboard shortcuts opens a dialog.
        for key in sample_evenly(1, ["e", "?", "p", "b", "w", "j", "q"]) {
            page.type_text(key).await?;
            page.wait_for("a sheet", async || {
                Ok(page.evaluate::<bool>(IS_DIALOG_OPEN, Vec::new()).await?.then_some(()))
            })
            .await?;
            check_accessibility(page, &axe, &format!("the sheet of {key}")).await?;
            page.press(&[Key::Escape]).await?;
            page.wait_for("no sheet", async || {
                Ok((!page.evaluate::<bool>(IS_DIALOG_OPEN, Vec::new()).await?).then_some(()))
            })
            .await?;
        }

        if is_full_run() {
            check_comparisons(page, &axe).await?;
        }
        Ok(())
    })
    .await
}

/// Checks the race of policies and the comparison of protocols.
async fn check_comparisons(page: &Page, axe: &str) -> Result<()> {
    page.choose_scenario(SCENARIOS[0]).await?;
    page.click("open-race").await?;
    for tab in ["race-lanes", "race-sweep"] {
        page.click(tab).await?;
        check_accessibility(page, axe, tab).await?;
    }

    page.choose_scenario("protocols-slow-clock").await?;
    page.find("protocol-1").await?;
    page.set_playing(false).await?;
    for step in ["other-protocols", "rules-raft", "show-vote_twice", "harm"] {
        page.find(step).await?;
        check_accessibility(page, axe, &format!("before {step}")).await?;
        page.click(step).await?;
    }
    Ok(())
}

/// Returns the source code of axe-core, or `None` if it is unavailable.
pub fn axe_source() -> Result<Option<String>> {
    let Some(axe) = report_if_missing("axe-core", tools::node_module_path("axe-core/axe.min.js")?)
    else {
        return Ok(None);
    };
    fs::read_to_string(&axe).map(Some).with_context(|| format!("cannot read {}", axe.display()))
}

/// Waits until a worker is busy, so that there are cards, bars and lines to check.
async fn wait_for_busy_worker(page: &Page) -> Result<()> {
    let script = "return document.querySelector('[data-testid=run], [data-testid=crate]') !== null";
    page.wait_for("work on a card", async || {
        Ok(page.evaluate::<bool>(script, Vec::new()).await?.then_some(()))
    })
    .await
}

/// Runs axe-core on the current page and fails if it reports a violation.
pub async fn check_accessibility(page: &Page, axe: &str, description: &str) -> Result<()> {
    if !page.evaluate::<bool>("return window.axe !== undefined", Vec::new()).await? {
        page.client.execute(axe, Vec::new()).await?;
    }
    let violations = page.client.execute_async(RUN_AXE, Vec::new()).await?;
    let violations: Vec<String> = serde_json::from_value(violations)?;
    ensure!(violations.is_empty(), "{description}:\n{}", violations.join("\n"));
    Ok(())
}

const LIST_TAB_IDS: &str =
    r#"return [...document.querySelectorAll("[role=tab]")].map((tab) => tab.dataset.testid);"#;

const IS_DIALOG_OPEN: &str =
    "return document.querySelector('dialog[open], [role=dialog]') !== null";

const CLICK_BY_ID_PREFIX: &str = r#"
const one = document.querySelector(`[data-testid^="${arguments[0]}"]`);
one?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
return one !== null;"#;

const RUN_AXE: &str = r#"
const done = arguments[arguments.length - 1];
// A text that is still fading in has too little contrast.
const willEnd = (it) => it.playState === "running" && it.effect.getComputedTiming().endTime < Infinity;
const ends = document.getAnimations().filter(willEnd).map((it) => it.finished);
Promise.allSettled(ends).then(() => axe.run(document, { resultTypes: ["violations"] })).then(
  ({ violations }) => done(violations.flatMap(({ id, nodes }) =>
    nodes.map((node) => `${id}: ${node.html.slice(0, 200)}: ${node.failureSummary}`))),
  (error) => done([String(error)]));"#;
