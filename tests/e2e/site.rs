//! Tests that all static pages of the built site are accessible and readable without JavaScript.

use std::collections::BTreeMap;

use anyhow::{Result, ensure};
use serde::Deserialize;
use serde_json::json;
use xtask::{files::list_files, site};

use crate::accessibility::{axe_source, check_accessibility};
use crate::harness::{Page, sample_evenly, with_page, workspace_root};

/// Pages that a wasm application renders, and that only show a notice if it cannot run.
const APPLICATION_PAGES: [&str; 3] = ["play/index.html", "embed/index.html", "lab/index.html"];

/// Returns the path of every static page in the site.
fn pages() -> Result<Vec<String>> {
    let dist = site::dist_dir(&workspace_root()?);
    let files = list_files(&dist)?
        .into_iter()
        .filter(|file| file.extension().is_some_and(|extension| extension == "html"));
    let paths =
        files.map(|file| Ok(file.strip_prefix(&dist)?.to_string_lossy().replace('\\', "/")));
    let paths: Vec<_> = paths.collect::<Result<_>>()?;
    Ok(paths
        .into_iter()
        .filter(|path| {
            !APPLICATION_PAGES.contains(&path.as_str())
                && !path.starts_with(site::SCREENSHOTS_FOLDER)
        })
        .collect())
}

/// Returns the first page for each combination of folder and file name prefix.
fn one_of_each_kind(pages: &[String]) -> Vec<&String> {
    let mut kinds = BTreeMap::new();
    for page in pages {
        let (folder, file) = page.rsplit_once('/').unwrap_or(("", page));
        let kind = file.split_once('-').map_or(file, |(family, _)| family);
        kinds.entry((folder, kind)).or_insert(page);
    }
    kinds.into_values().collect()
}

/// A summary of the visible content of a page.
#[derive(Debug, Deserialize)]
struct PageSummary {
    heading: String,
    /// Number of letters and digits in the main content.
    letters: usize,
    /// Visible buttons and fields, which would do nothing without JavaScript.
    idle: Vec<String>,
    /// Horizontal overflow in pixels.
    wider: i32,
}

const SUMMARISE_PAGE: &str = r#"
const seen = (selector) => [...document.querySelectorAll(selector)].filter((one) => one.checkVisibility({ visibilityProperty: true }));
return {
  heading: seen("h1")[0]?.innerText ?? "",
  letters: (seen("main")[0]?.innerText ?? "").replace(/[^\p{L}\p{N}]/gu, "").length,
  idle: seen("button, input[type=search], textarea, select").map((one) => one.outerHTML.slice(0, 120)),
  wider: document.documentElement.scrollWidth - document.documentElement.clientWidth,
};"#;

#[tokio::test]
#[ignore = "with --all"]
async fn every_page_reads_without_a_script() -> Result<()> {
    with_page("pages_unscripted", async |page| {
        page.devtools_command("Emulation.setScriptExecutionDisabled", json!({ "value": true }))
            .await?;
        page.set_viewport(390, 800).await?;
        let pages = pages()?;
        ensure!(pages.len() > 150, "the site has {} pages", pages.len());
        for path in sample_evenly(12, &pages) {
            page.client.goto(&format!("{}{path}", page.address)).await?;
            let summary: PageSummary = page.evaluate(SUMMARISE_PAGE, Vec::new()).await?;
            // Pages that only offer a choice of language have little text.
            let sections = [
                "scenarios",
                "learn",
                "homework",
                "reference",
                "manual",
                "embed/guide",
                "development",
            ];
            let min_letters =
                if sections.iter().any(|section| *path == format!("{section}/index.html")) {
                    15
                } else {
                    200
                };
            let is_readable = !summary.heading.is_empty()
                && summary.letters >= min_letters
                && summary.idle.is_empty()
                && summary.wider <= 0;
            ensure!(is_readable, "{path}: {summary:?}");
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn axe_finds_nothing_on_any_kind_of_page_in_light() -> Result<()> {
    check_pages("axe_on_pages_in_light", "light").await
}

#[tokio::test]
#[ignore = "with --all"]
async fn axe_finds_nothing_on_any_kind_of_page_in_dark() -> Result<()> {
    check_pages("axe_on_pages_in_dark", "dark").await
}

async fn check_pages(name: &str, theme: &str) -> Result<()> {
    let Some(axe) = axe_source()? else { return Ok(()) };
    with_page(name, async |page| {
        let preferences = [("prefers-color-scheme", theme), ("prefers-reduced-motion", "reduce")];
        let features: Vec<_> = preferences
            .iter()
            .map(|(name, value)| json!({ "name": name, "value": value }))
            .collect();
        page.devtools_command("Emulation.setEmulatedMedia", json!({ "features": features }))
            .await?;

        let mut pages = pages()?;
        // The lessons' print page repeats every lesson, and is too large for axe.
        pages.retain(|path| !(path.starts_with("learn/") && path.ends_with("/print.html")));
        for path in sample_evenly(5, one_of_each_kind(&pages)) {
            open(page, path).await?;
            check_accessibility(page, &axe, &format!("{path} in {theme}")).await?;
        }

        for path in [
            "embed/?scenario=leader-crash&at=7s&views=stage,lanes",
            "embed/?scenario=queues&exercise=queues&language=zh",
        ] {
            open(page, path).await?;
            page.wait_for("the figure", async || {
                Ok(page.text("time").await?.filter(|time| !time.is_empty()))
            })
            .await?;
            check_accessibility(page, &axe, &format!("{path} in {theme}")).await?;
        }
        Ok(())
    })
    .await
}

async fn open(page: &Page, path: &str) -> Result<()> {
    page.load(path).await?;
    let expand_details = "document.querySelectorAll('details').forEach((one) => (one.open = true))";
    page.client.execute(expand_details, Vec::new()).await.map(drop).map_err(Into::into)
}
