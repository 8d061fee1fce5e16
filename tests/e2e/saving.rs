//! Saved runs: naming, export and import, and recovery of a lost tab's state.

use std::{fs, path::PathBuf};

use anyhow::{Context, Result, ensure};
use fantoccini::key::Key;
use serde_json::json;
use switchyard_api::link;

use crate::{
    files::open_file,
    harness::{Page, scratch_dir, with_page},
    page::PageSnapshot,
    sharing::displayed_fingerprint,
};

#[tokio::test]
async fn a_saved_run_survives_a_reload() -> Result<()> {
    with_page("a_saved_run_survives_a_reload", async |page| {
        let (shown, hash) = run_with_a_crash(page, 0.09).await?;
        page.click("tab-metrics").await?;
        // The URL is updated after a short delay.
        let has_tab = async || {
            Ok(Some(page.current_link().await?)
                .filter(|link| link.view.values().any(|value| value == "metrics")))
        };
        let saved_link = page.wait_for("the tab in the address", has_tab).await?;
        page.press_with_control('s').await?;
        page.expect_text("note", &["Saved: "]).await?;

        open_saved_runs(page).await?;
        page.fill("run-name", "Mine <b>").await?;
        page.press(&[Key::Enter]).await?;
        page.expect_text("saved-said", &["Renamed: Mine <b>"]).await?;

        page.open_default().await?;
        page.set_playing(false).await?;
        open_saved_runs(page).await?;
        page.expect_text("saved-list", &["1 manual action", &shown.time]).await?;
        ensure!(saved_run_names(page).await? == ["Mine <b>"], "{:?}", saved_run_names(page).await?);
        page.click("open-run").await?;
        wait_for_snapshot(page, &shown, &hash).await?;
        ensure!(
            page.text("saved-sheet").await?.is_none(),
            "the sheet lies over the run that it opened"
        );
        page.wait_for("what was looked at", async || {
            Ok((page.current_link().await? == saved_link).then_some(()))
        })
        .await?;
        // A second save derives its name from the first.
        page.press_with_control('s').await?;
        page.expect_text("note", &["Saved: Mine <b> 2"]).await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn saved_runs_are_exported_and_imported() -> Result<()> {
    with_page("saved_runs_leave_as_files_and_come_back", async |page| {
        let folder = set_download_folder(page, "saved_runs_leave_as_files").await?;
        let (shown, hash) = run_with_a_crash(page, 0.09).await?;
        open_saved_runs(page).await?;
        page.expect_text("saved-none", &["Nothing is saved yet"]).await?;
        for name in ["First", "Second"] {
            page.fill("save-name", name).await?;
            page.press(&[Key::Enter]).await?;
            page.expect_text("saved-said", &["Saved", name]).await?;
        }
        ensure!(
            saved_run_names(page).await? == ["Second", "First"],
            "{:?}",
            saved_run_names(page).await?
        );

        page.click("export-run").await?;
        let single_run = wait_for_download(page, &folder, "Second.switchyard").await?;
        ensure!(
            link::RunLink::decode(&single_run)?.inputs().len() == 1,
            "the file is not the run's link"
        );
        page.click("export-runs").await?;
        let status = page.expect_text("saved-said", &["switchyard-"]).await?;
        let bundle_name = status.split_whitespace().last().context("the file has a name")?;
        wait_for_download(page, &folder, bundle_name).await?;

        // Delete a run, restore it, and then delete both runs.
        page.click("delete-run").await?;
        page.expect_text("saved-said", &["Deleted: Second"]).await?;
        page.wait_for("one run", async || {
            Ok((saved_run_names(page).await? == ["First"]).then_some(()))
        })
        .await?;
        page.click("restore").await?;
        page.wait_for("both runs", async || {
            Ok((saved_run_names(page).await?.len() == 2).then_some(()))
        })
        .await?;
        for remaining in [1, 0] {
            page.click("delete-run").await?;
            page.wait_for("a run less", async || {
                Ok((saved_run_names(page).await?.len() == remaining).then_some(()))
            })
            .await?;
        }
        page.expect_text("saved-none", &["Nothing is saved yet"]).await?;

        let path = folder.join(bundle_name);
        let input = page.find("import-runs").await?;
        input.send_keys(path.to_str().context("a path in Unicode")?).await?;
        page.expect_text("saved-said", &["2 runs imported"]).await?;
        page.wait_for("both runs", async || {
            Ok((saved_run_names(page).await? == ["Second", "First"]).then_some(()))
        })
        .await?;
        input.send_keys(path.to_str().context("a path in Unicode")?).await?;
        page.expect_text("saved-said", &["0 runs imported", "2 were there already"]).await?;

        // An exported run opens like any other file, even in a fresh browser profile.
        let other = page.open_another_browser().await?;
        other.open_default().await?;
        open_file(&other, "Second.switchyard", single_run.as_bytes()).await?;
        wait_for_snapshot(&other, &shown, &hash).await?;
        ensure!(other.console_problems().await?.is_empty());
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn crashed_tab_offers_to_restore_its_run() -> Result<()> {
    with_page("a_crashed_tab_offers_what_it_held", async |page| {
        let spare_window = page.client.new_window(true).await?.handle;
        let (shown, hash) = run_with_a_crash(page, 0.09).await?;
        wait_for_autosave(page, &shown).await?;
        // Crash the tab, and ignore the driver's error about it.
        let _ = page.client.goto("chrome://crash").await;
        page.client.switch_to_window(spare_window.clone()).await?;
        // Each tab has its own viewport, whose size decides how many queued tasks are drawn.
        page.set_viewport(1440, 900).await?;
        // A student who follows the link to an exercise is not offered an unrelated run. If it were
        // offered, opening the list would decline it, and the offer below would be missing.
        page.open("?exercise=packing").await?;
        open_saved_runs(page).await?;
        page.expect_text("left-list", &[&shown.time]).await?;
        page.open("").await?;
        page.expect_text("offer", &["Continue where you left", &shown.time]).await?;
        page.click("take-offer").await?;
        wait_for_snapshot(page, &shown, &hash).await?;
        ensure!(page.text("offer").await?.is_none(), "what was taken is still offered");

        // Another tab offers to restore this tab's run only after this tab has closed, and only
        // once.
        let third = page.client.new_window(true).await?.handle;
        page.client.switch_to_window(third.clone()).await?;
        page.set_viewport(1440, 900).await?;
        page.open("").await?;
        open_saved_runs(page).await?;
        page.expect_text("saved-none", &["Nothing is saved yet"]).await?;
        ensure!(page.text("left-list").await?.is_none(), "a tab that is there counts as gone");
        page.client.switch_to_window(spare_window).await?;
        page.client.close_window().await?;
        page.client.switch_to_window(third).await?;
        page.open("").await?;
        page.find("offer").await?;
        page.type_text("k").await?;
        page.wait_for("no offer", async || Ok(page.text("offer").await?.is_none().then_some(())))
            .await?;
        wait_for_declined_recovery(page).await?;
        page.open("").await?;
        open_saved_runs(page).await?;
        page.expect_text("left-list", &[&shown.time]).await?;
        ensure!(page.text("offer").await?.is_none(), "it is offered twice");
        page.click("open-run").await?;
        wait_for_snapshot(page, &shown, &hash).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn blocked_storage_is_reported_and_a_file_is_offered() -> Result<()> {
    with_page("a_browser_that_keeps_nothing_says_so", async |page| {
        let folder = set_download_folder(page, "a_browser_that_keeps_nothing").await?;
        let refuse =
            json!({ "source": "IDBFactory.prototype.open = () => { throw new DOMException('no', 'SecurityError') }" });
        page.devtools_command("Page.addScriptToEvaluateOnNewDocument", refuse).await?;
        run_with_a_crash(page, 0.05).await?;
        page.press_with_control('s').await?;
        page.expect_text("offer", &["Not saved", "does not let the page keep anything"]).await?;
        page.click("take-offer").await?;
        let note = page.expect_text("note", &["Saved as the file"]).await?;
        let text = wait_for_download(page, &folder, note.trim_start_matches("Saved as the file ")).await?;
        ensure!(link::RunLink::decode(&text)?.inputs().len() == 1);
        open_saved_runs(page).await?;
        page.expect_text("saved-said", &["does not let the page keep anything", "Save as a file"]).await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn exceeded_storage_quota_is_reported() -> Result<()> {
    with_page("a_full_browser_says_so", async |page| {
        // Set the quota before the page first stores its state, because Chromium caches the free
        // space that it finds then.
        let origin = page.address.trim_end_matches('/');
        page.devtools_command(
            "Storage.overrideQuotaForOrigin",
            json!({ "origin": origin, "quotaSize": 1 }),
        )
        .await?;
        run_with_a_crash(page, 0.05).await?;
        page.press_with_control('s').await?;
        page.expect_text("offer", &["Not saved", "no room left"]).await?;
        page.devtools_command("Storage.overrideQuotaForOrigin", json!({ "origin": origin }))
            .await?;
        page.press_with_control('s').await?;
        page.expect_text("note", &["Saved: "]).await?;
        Ok(())
    })
    .await
}

/// Crashes a worker in the default scenario and seeks to `fraction` of the timeline. Returns the
/// page's state and the run's fingerprint (the hash of its events).
async fn run_with_a_crash(page: &Page, fraction: f64) -> Result<(PageSnapshot, String)> {
    page.open_and_pause().await?;
    page.click_timeline(0.03).await?;
    page.click("worker-w2").await?;
    page.click("crash").await?;
    page.press(&[Key::Escape]).await?;
    page.click_timeline(fraction).await?;
    Ok((page.snapshot().await?, displayed_fingerprint(page).await?))
}

/// Opens the dialog of saved runs, and waits until its list has loaded.
async fn open_saved_runs(page: &Page) -> Result<()> {
    page.find("stage").await?;
    page.type_text("j").await?;
    page.find("saved-sheet").await?;
    let read = "return document.querySelector('[data-testid=saved-list], [data-testid=left-list], [data-testid=saved-none], .saved-said .bad') !== null";
    page.wait_for("the list", async || {
        Ok(page.evaluate::<bool>(read, Vec::new()).await?.then_some(()))
    })
    .await
}

/// Returns the names of the saved runs.
async fn saved_run_names(page: &Page) -> Result<Vec<String>> {
    page.evaluate(
        "return [...document.querySelectorAll('[data-testid=run-name]')].map((field) => field.value)",
        Vec::new(),
    )
    .await
}

/// Waits until the page's state equals `expected`, and checks that its fingerprint is `hash`.
async fn wait_for_snapshot(page: &Page, expected: &PageSnapshot, hash: &str) -> Result<()> {
    let poll = async || Ok(Some(page.snapshot().await?).filter(|snapshot| snapshot == expected));
    let waited = page.wait_for("the saved moment", poll).await;
    ensure!(
        waited.is_ok(),
        "expected {expected:?}, and the page shows {:?}",
        page.snapshot().await?
    );
    ensure!(displayed_fingerprint(page).await? == hash, "the fingerprints differ");
    ensure!(page.text("banner").await?.is_none(), "{:?}", page.text("banner").await?);
    Ok(())
}

/// Returns the raw entries of the page's IndexedDB store.
async fn stored_entries(page: &Page) -> Result<Vec<String>> {
    let found = page.client.execute_async(READ_STORE, Vec::new()).await?;
    Ok(serde_json::from_value(found)?)
}

/// Waits for an autosave with one user action, at the time of `shown`.
async fn wait_for_autosave(page: &Page, shown: &PageSnapshot) -> Result<()> {
    let is_expected_time = |at: f64| (at - shown.seconds()).abs() < 0.001;
    page.wait_for("the state to be kept", async || {
        let stored = stored_entries(page).await?;
        let entries =
            stored.iter().filter_map(|text| serde_json::from_str::<serde_json::Value>(text).ok());
        let at = |entry: &serde_json::Value| {
            let span = entry["at"].as_str()?.parse::<switchyard::clock::Duration>().ok()?;
            Some(span.0 as f64 / 1e6)
        };
        // Only autosaves have the field `left`, and `deeds` counts the user's actions.
        let mut autosaves =
            entries.filter(|entry| !entry["left"].is_null() && entry["deeds"].as_u64() == Some(1));
        Ok(autosaves.any(|entry| at(&entry).is_some_and(is_expected_time)).then_some(()))
    })
    .await
}

async fn wait_for_declined_recovery(page: &Page) -> Result<()> {
    page.wait_for("the state to be declined", async || {
        Ok(stored_entries(page)
            .await?
            .iter()
            .any(|text| text.contains("\"declined\":true"))
            .then_some(()))
    })
    .await
}

/// Directs the browser's downloads to an empty folder, and returns that folder.
async fn set_download_folder(page: &Page, name: &str) -> Result<PathBuf> {
    let folder = scratch_dir()?.join(name);
    if folder.is_dir() {
        fs::remove_dir_all(&folder)?;
    }
    fs::create_dir_all(&folder)?;
    let behavior = json!({ "behavior": "allow", "downloadPath": folder.to_str().context("a path in Unicode")? });
    page.devtools_command("Browser.setDownloadBehavior", behavior).await?;
    Ok(folder)
}

/// Waits for the download `name` and returns its text.
async fn wait_for_download(page: &Page, folder: &PathBuf, name: &str) -> Result<String> {
    let file = folder.join(name);
    let read = async || Ok(fs::read_to_string(&file).ok().filter(|text| !text.is_empty()));
    let text = page.wait_for(name, read).await;
    text.with_context(|| {
        format!(
            "there is {:?}",
            fs::read_dir(folder).map(|entries| entries.flatten().collect::<Vec<_>>())
        )
    })
}

const READ_STORE: &str = r#"
const done = arguments[arguments.length - 1];
// Opening it would make it.
indexedDB.databases().then((known) => {
  if (!known.some(({ name }) => name === "switchyard")) return done([]);
  const request = indexedDB.open("switchyard");
  request.onsuccess = () => {
    const database = request.result;
    const all = database.transaction("entries").objectStore("entries").getAll();
    all.onsuccess = () => { database.close(); done(all.result); };
  };
});"#;
