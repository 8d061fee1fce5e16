//! Tests of the command palette, which finds every command of the help dialog and every navigation
//! target from a few letters.

use anyhow::{Context, Result, ensure};
use fantoccini::key::Key;
use serde::Deserialize;

use crate::{
    harness::{Page, with_page},
    leader::{control_nodes, wait_for_leader},
};

/// An entry of the palette.
#[derive(Clone, Debug, Deserialize)]
struct Entry {
    kind: String,
    label: String,
    /// The reason why the entry is unavailable, if it is.
    reason: Option<String>,
    /// Whether the entry is highlighted.
    marked: bool,
}

const READ_ENTRIES: &str = r#"
const field = document.querySelector("[data-testid=palette-words]");
return [...document.querySelectorAll("[data-testid=entry]")].map((entry) => {
  const label = entry.querySelector(".entry-label");
  return { kind: entry.firstChild.textContent, label: label.firstChild.textContent,
    reason: entry.ariaDisabled === "true" ? label.querySelector("small").textContent : null,
    marked: entry.ariaSelected === "true" && field.getAttribute("aria-activedescendant") === entry.id };
});"#;

const READ_COMMANDS: &str = r#"return [...document.querySelectorAll("[data-testid=help-sheet] dt")].map((one) => one.textContent);"#;

async fn search_palette(page: &Page, query: &str) -> Result<Vec<Entry>> {
    page.press_with_control('k').await?;
    page.expect_focus("palette-words").await?;
    page.type_text(query).await?;
    let found = async || {
        let typed = page.find("palette-words").await?.prop("value").await?;
        let entries: Vec<Entry> = page.evaluate(READ_ENTRIES, Vec::new()).await?;
        Ok((typed.as_deref() == Some(query)).then_some(entries))
    };
    page.wait_for(query, found).await
}

/// Runs the palette's best match for `query`.
pub async fn run_command(page: &Page, query: &str) -> Result<()> {
    search_palette(page, query).await?;
    page.press(&[Key::Enter]).await?;
    wait_until_closed(page).await
}

async fn wait_until_closed(page: &Page) -> Result<()> {
    page.wait_for("no palette", async || Ok(page.text("palette").await?.is_none().then_some(())))
        .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn palette_lists_every_command_of_the_help_dialog_and_runs_the_selected_one() -> Result<()> {
    with_page("the_palette_has_every_verb", async |page| {
        page.open_without_faults().await?;
        let first = wait_for_leader(page, None).await?;
        page.type_text("?").await?;
        page.find("help-sheet").await?;
        let commands: Vec<String> = page.evaluate(READ_COMMANDS, Vec::new()).await?;
        ensure!(commands.len() > 50, "{commands:?}");
        page.press(&[Key::Escape]).await?;
        page.wait_for("no help", async || {
            Ok(page.text("help-sheet").await?.is_none().then_some(()))
        })
        .await?;

        let all_entries = search_palette(page, "").await?;
        for command in commands.iter().filter(|command| *command != "Command palette") {
            ensure!(
                all_entries.iter().any(|entry| entry.label == *command),
                "{command} is not in the palette"
            );
        }
        for kind in ["do", "panel", "look at", "Scenario"] {
            ensure!(all_entries.iter().any(|entry| entry.kind == kind), "nothing to {kind}");
        }
        let last_possible = all_entries
            .iter()
            .rposition(|entry| entry.reason.is_none())
            .context("at least one entry is available")?;
        let first_impossible = all_entries
            .iter()
            .position(|entry| entry.reason.is_some())
            .context("no node is selected")?;
        ensure!(last_possible < first_impossible, "what cannot be done stands last");
        ensure!(
            all_entries[first_impossible]
                .reason
                .as_deref()
                .is_some_and(|reason| !reason.is_empty())
        );

        page.type_text("lead crash").await?;
        page.wait_for("the verb", async || {
            let entries: Vec<Entry> = page.evaluate(READ_ENTRIES, Vec::new()).await?;
            Ok((entries.len() < all_entries.len()
                && entries[0].marked
                && entries[0].label.contains("Crash"))
            .then_some(()))
        })
        .await?;
        page.press(&[Key::Enter]).await?;
        wait_until_closed(page).await?;
        page.wait_for("the crash", async || {
            let nodes = control_nodes(page).await?;
            Ok(nodes
                .iter()
                .any(|node| node.name == first.name && node.health == "crashed")
                .then_some(()))
        })
        .await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_palette_goes_to_nodes_tasks_panels_scenarios_and_themes() -> Result<()> {
    with_page("the_palette_goes_to_places", async |page| {
        page.open_default().await?;
        wait_for_leader(page, None).await?;
        let task = page
            .wait_for("a task that waits", async || {
                let snapshot = page.snapshot().await?;
                Ok(snapshot
                    .workers
                    .into_iter()
                    .find_map(|worker| worker.running.into_iter().next()))
            })
            .await?;
        page.type_text("k").await?;
        let found = search_palette(page, "w3").await?;
        ensure!(found[0].marked && found[0].label == "w3", "{found:?}");
        page.press(&[Key::Enter]).await?;
        page.expect_text("inspector", &["w3"]).await?;
        ensure!(page.expect_focus("subject").await?.name == "w3");

        // Up wraps from the first entry to the last, and Down wraps back. Escape restores the
        // focus.
        let found = search_palette(page, "events").await?;
        ensure!(found[0].marked && found[0].kind == "panel", "{found:?}");
        page.press(&[Key::Up]).await?;
        page.press(&[Key::Down]).await?;
        page.press(&[Key::Enter]).await?;
        wait_until_closed(page).await?;
        page.expect_focus("tab-events").await?;
        search_palette(page, "qzxqzx").await?;
        page.press(&[Key::Enter]).await?;
        page.press(&[Key::Escape]).await?;
        wait_until_closed(page).await?;
        page.expect_focus("tab-events").await?;

        let found = search_palette(page, &task.to_lowercase()).await?;
        if let Some(index) = found.iter().position(|entry| entry.label == task) {
            for _ in 0..index {
                page.press(&[Key::Down]).await?;
            }
            page.press(&[Key::Enter]).await?;
            page.expect_text("inspector", &[&task]).await?;
        } else {
            let running =
                page.snapshot().await?.workers.iter().any(|worker| worker.running.contains(&task));
            ensure!(!running, "{task} runs and is not found: {found:?}");
            page.press(&[Key::Escape]).await?;
            wait_until_closed(page).await?;
        }

        search_palette(page, "projector").await?;
        page.press(&[Key::Enter]).await?;
        let theme = "return document.documentElement.dataset.theme ?? ''";
        page.wait_for("the theme", async || {
            Ok((page.evaluate::<String>(theme, Vec::new()).await? == "projector").then_some(()))
        })
        .await?;
        search_palette(page, "convoy").await?;
        page.press(&[Key::Enter]).await?;
        page.expect_text("inspector", &["onvoy"]).await?;
        // The theme persists across visits.
        page.open_default().await?;
        ensure!(page.evaluate::<String>(theme, Vec::new()).await? == "projector");
        Ok(())
    })
    .await
}
