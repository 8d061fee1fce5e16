//! Tests of exported figures and data. A saved figure must equal the natively rendered one byte for
//! byte, and the table of a race that of the command line.

use anyhow::{Context, Result, ensure};
use fantoccini::key::Key;
use serde_json::Value;
use std::path::Path;
use std::process::Command;
use switchyard::clock::Time;
use switchyard::scenario::Scenario;
use switchyard::session::Session;
use switchyard_api::{builtin, link};
use xtask::programs::build_tool;

use crate::harness::{Page, with_page, workspace_root};

/// Script that records downloads in `window.saved` instead of saving them.
pub const RECORD_DOWNLOADS: &str = "
    window.saved = [];
    const known = new Map();
    const make = URL.createObjectURL.bind(URL);
    URL.createObjectURL = (blob) => { const address = make(blob); known.set(address, blob); return address; };
    HTMLAnchorElement.prototype.click = function () {
        const [name, blob] = [this.download, known.get(this.href)];
        blob.text().then((text) => window.saved.push([name, blob.type, blob.size, text]));
    };
    return true";

/// Clicks `button` and returns the name, media type, size and text of the downloaded file.
pub async fn download(page: &Page, button: &str) -> Result<(String, String, f64, String)> {
    let before: usize = page.evaluate("return window.saved.length", vec![]).await?;
    page.click(button).await?;
    let poll = async || {
        let downloads: Vec<(String, String, f64, String)> =
            page.evaluate("return window.saved", vec![]).await?;
        Ok(downloads.into_iter().nth(before))
    };
    page.wait_for("the file", poll).await
}

#[tokio::test]
async fn a_saved_figure_is_the_one_that_is_drawn_natively() -> Result<()> {
    with_page("a_saved_figure_is_the_one_that_is_drawn_natively", async |page| {
        let scenario = builtin::scenario("playground").context("the scenario is built in")?;
        let mut session = Session::new(scenario)?;
        session.seek(Time(22_500_000));
        let hash = session.fingerprint().value();
        let run = link::encode(session.scenario(), session.inputs(), session.now(), Some(hash));
        page.open(&format!("#{run}")).await?;
        let _: bool = page.evaluate(RECORD_DOWNLOADS, vec![]).await?;

        // The `w` key opens the export dialog.
        page.type_text("w").await?;
        // The golden figures belong to no page, so turn off the embedded link.
        page.wait_for("the sheet", async || Ok(page.text("export-sheet").await?)).await?;
        page.click("export-link").await?;

        for (kind, name) in [
            ("stage", "playground.stage.svg"),
            ("lanes", "playground.lanes.svg"),
            ("log", "playground.log.svg"),
        ] {
            page.select_option("export-kind", kind).await?;
            wait_for_preview(page).await?;
            let (file, media, _, text) = download(page, "save-svg").await?;
            ensure!(
                file == format!("switchyard-{kind}-0-22.500.svg") && media == "image/svg+xml",
                "{file} {media}"
            );
            let golden = format!("{}/golden/figures/{name}", env!("CARGO_MANIFEST_DIR"));
            ensure!(text == std::fs::read_to_string(&golden)?, "{kind} is not {golden}:\n{text}");
        }

        let (file, media, size, _) = download(page, "save-png").await?;
        ensure!(
            file.ends_with(".png") && media == "image/png" && size > 10_000.0,
            "{file} {media} {size}"
        );

        let (file, _, _, events) = download(page, "save-ndjson").await?;
        // The sequence number of the next event equals the number of events so far.
        let event_count = session.view().next.0 as usize;
        ensure!(
            file == "switchyard-0-22.500.ndjson" && events.lines().count() == event_count,
            "{file}: not {event_count} events"
        );
        ensure!(page.console_problems().await?.is_empty(), "{:?}", page.console_problems().await?);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_table_of_jobs_saves_its_chart_and_a_race_that_of_a_lane() -> Result<()> {
    with_page("the_table_of_jobs_saves_its_chart", async |page| {
        page.load("play/#jobs").await?;
        page.click("jobs-picture").await?;
        let _: bool = page.evaluate(RECORD_DOWNLOADS, vec![]).await?;
        wait_for_preview(page).await?;
        let (file, _, _, svg) = download(page, "save-svg").await?;
        ensure!(file == "switchyard-srtf-gantt-0-28.000.svg", "{file}");
        ensure!(svg.contains(">Shortest remaining time first (SRTF)<"), "{svg}");

        page.press(&[Key::Escape]).await?;
        page.click("jobs-watch").await?;
        page.type_text("v").await?;
        page.type_text("w").await?;
        wait_for_preview(page).await?;
        let (file, _, _, svg) = download(page, "save-svg").await?;
        ensure!(file.starts_with("switchyard-race-"), "{file}");
        ensure!(svg.contains(">Lane A: ") && svg.contains(">Lane B: "), "{svg}");

        page.select_option("export-run", "2").await?;
        page.select_option("export-kind", "gantt").await?;
        wait_for_preview(page).await?;
        let (file, _, _, svg) = download(page, "save-svg").await?;
        ensure!(file.starts_with("switchyard-lane-b-first-come-first-served-gantt-"), "{file}");
        ensure!(svg.contains("(FCFS)<"), "{svg}");

        let (file, _, _, csv) = download(page, "save-table-csv").await?;
        let lanes: Vec<_> = csv.lines().filter_map(|line| line.split(',').next()).collect();
        ensure!(
            file == "switchyard-race.csv" && lanes == ["lane", "srtf", "fcfs"],
            "{file}: {csv}"
        );
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_tables_of_a_race_and_its_sweep_are_those_of_the_command_line() -> Result<()> {
    let program = build_tool(&workspace_root()?, "switchyard")?;
    let scenario = Scenario::parse(
        "{version: 1, title: A server, nodes: [{}], lanes: [queue=fcfs, queue=sjf, queue=srtf],
          workload: [{limit: 300, arrivals: {poisson: {rate: 0.7}}, service: {exponential: {mean: 1s}}}],
          expect: {all.wait.mean: {max: 1500ms}}}",
    )?;

    with_page("the_tables_of_a_race", async |page| {
        page.open(&format!("#{}", link::encode(&scenario, &[], Time(5_000_000), None))).await?;
        let _: bool = page.evaluate(RECORD_DOWNLOADS, vec![]).await?;
        page.type_text("v").await?;
        page.find("lane-2").await?;
        page.type_text("w").await?;
        let text = expect_files_of(&program, &[], page).await?;
        ensure!(
            ["fcfs", "sjf", "srtf", "at most 1.5 s"].iter().all(|it| text.contains(it)),
            "{text}"
        );

        page.press(&[Key::Escape]).await?;
        page.click("race-sweep").await?;
        for (field, value) in [("low", "0.2"), ("high", "0.8"), ("points", "3"), ("seeds", "2")] {
            page.fill(&format!("sweep-{field}"), value).await?;
            page.evaluate::<()>("document.activeElement.blur()", vec![]).await?;
        }
        page.click("sweep-start").await?;
        page.find("sweep-goals").await?;
        page.find("sweep-start").await?;
        page.evaluate::<()>("document.activeElement.blur()", vec![]).await?;
        page.type_text("w").await?;
        expect_files_of(&program, &["--load", "0.2..0.8/3", "--seeds", "2"], page).await.map(drop)
    })
    .await
}

/// Saves the table in each format, and checks that `switchyard race` with `flags` prints the same
/// bytes for the link that the file names. Returns the text.
async fn expect_files_of(program: &Path, flags: &[&str], page: &Page) -> Result<String> {
    let (.., text) = download(page, "save-table-txt").await?;
    let (.., csv) = download(page, "save-table-csv").await?;
    let (.., json) = download(page, "save-table-json").await?;
    let document: Value = serde_json::from_str(&json)?;
    let source = document["made_by"]["source"].as_str().context("the file names its link")?;

    for (format, saved) in [("text", &text), ("csv", &csv), ("json", &json)] {
        let output = Command::new(program)
            .args(["race", source, "--format", format])
            .args(flags)
            .output()?;
        ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let printed = String::from_utf8(output.stdout)?;
        ensure!(*saved == printed, "the page saved\n{saved}\nand the program printed\n{printed}");
    }
    Ok(text)
}

/// Waits until the preview reflects the latest selection.
async fn wait_for_preview(page: &Page) -> Result<()> {
    page.wait_for_js("the figure", "one('[data-testid=export-preview][aria-busy=false]')").await
}
