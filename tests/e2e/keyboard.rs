//! Tests of keyboard navigation. The focus is moved by real input, never by a script.

use std::collections::BTreeSet;

use anyhow::{Context, Result, ensure};
use fantoccini::key::Key;
use switchyard::clock::Time;

use crate::{
    harness::{Page, with_page},
    leader::{control_nodes, wait_for_leader},
};

/// Upper bound on the number of tab stops on the page.
const MAX_TAB_STOPS: usize = 110;

#[tokio::test]
async fn keys_alone_lead_from_load_to_a_crashed_leader() -> Result<()> {
    with_page("keys_alone_lead_to_a_crashed_leader", async |page| {
        page.open_without_faults().await?;
        let first = wait_for_leader(page, None).await?;

        page.press(&[Key::Tab]).await?;
        let skip = page.expect_focus("skip").await?;
        ensure!(skip.name.contains("main view"), "{skip:?}");

        // The skip link leads to the leader, Enter opens its card, and Tab moves on to its actions.
        page.press(&[Key::Enter]).await?;
        page.expect_focus(&format!("control-{}", first.name)).await?;
        page.press(&[Key::Enter]).await?;
        let card = page.expect_focus("card").await?;
        ensure!(card.name.starts_with(&first.name), "{card:?}");
        page.press(&[Key::Tab]).await?;
        page.expect_focus("card-crash").await?;

        page.press(&[Key::Enter]).await?;
        page.wait_for("the crash", async || {
            let down = |node: &&crate::leader::ControlNode| {
                node.name == first.name && node.health == "crashed"
            };
            Ok(control_nodes(page).await?.iter().find(down).map(|_| ()))
        })
        .await?;

        // The card has closed, and the focus is back on its node.
        page.expect_focus(&format!("control-{}", first.name)).await?;

        let second = wait_for_leader(page, Some(&first)).await?;
        ensure!(second.name != first.name && second.term > first.term);
        page.wait_for("the news aloud", async || {
            let announcement = page.text("aloud").await?.unwrap_or_default();
            Ok(announcement.contains(&format!("{} takes over", second.name)).then_some(()))
        })
        .await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn arrows_go_from_node_to_node_and_escape_comes_back() -> Result<()> {
    with_page("arrows_go_from_node_to_node", async |page| {
        // The arrows go to the nearest part of the picture, so the time is fixed.
        page.open_at("playground", Time(2_000_000)).await?;
        let leader = wait_for_leader(page, None).await?;
        let snapshot = page.snapshot().await?;
        page.press(&[Key::Tab]).await?;
        page.press(&[Key::Enter]).await?;
        // Until the focus has reached the picture, Home would rewind the run.
        page.expect_focus(&format!("control-{}", leader.name)).await?;

        // Visit the whole ring of control nodes, regardless of the leader's position.
        let mut visited = BTreeSet::new();
        page.press(&[Key::Home]).await?;
        for key in [Key::Home, Key::Right, Key::Down, Key::Left, Key::Up] {
            page.press(&[key]).await?;
            let focus = page.focus().await?.context("a node has the focus")?;
            let focus = page.expect_focus(&focus.id).await?;
            ensure!(focus.name.contains("term") || focus.name.contains("leader"), "{focus:?}");
            visited.insert(focus.id);
        }
        ensure!(
            visited.len() == control_nodes(page).await?.len(),
            "arrows met {visited:?} of the ring"
        );

        // The arrows lead on to the workers, and Tab returns to the one that had the focus.
        page.press(&[Key::End, Key::Right, Key::Home]).await?;
        page.expect_focus("worker-w1").await?;
        page.press(&[Key::End]).await?;
        let last = &snapshot.workers.last().context("there are workers")?.name;
        page.expect_focus(&format!("worker-{last}")).await?;
        page.press(&[Key::Tab]).await?;
        let next = page.focus().await?.context("another group has the focus")?;
        ensure!(next.id == "message" || next.id.starts_with("wire-"), "{next:?}");
        page.press_with_shift(Key::Tab).await?;
        page.expect_focus(&format!("worker-{last}")).await?;

        // Enter opens the inspector, and Escape returns the focus to the worker.
        page.press(&[Key::Enter]).await?;
        page.expect_text("inspector", &[last, "Crash"]).await?;
        page.expect_focus("subject").await?;
        page.press(&[Key::Escape]).await?;
        page.expect_focus(&format!("worker-{last}")).await?;
        ensure!(page.snapshot().await?.time == snapshot.time, "an arrow on a node moved the time");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn arrow_keys_step_through_time_after_a_click() -> Result<()> {
    with_page("after_a_click_the_arrows_belong_to_time", async |page| {
        page.open_and_pause().await?;
        page.click("worker-w1").await?;
        let before = page.snapshot().await?.time;
        page.wait_for("a step", async || {
            page.press(&[Key::Right]).await?;
            Ok((page.snapshot().await?.time != before).then_some(()))
        })
        .await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn every_stop_of_the_tab_key_has_a_name_and_can_be_seen() -> Result<()> {
    with_page("every_stop_of_the_tab_key", async |page| {
        page.open_default().await?;
        wait_for_leader(page, None).await?;
        page.type_text("k").await?;

        let mut visited: Vec<String> = Vec::new();
        for _ in 0..MAX_TAB_STOPS {
            page.press(&[Key::Tab]).await?;
            let Some(focus) = page.focus().await? else { break };
            if visited.first() == Some(&focus.id) {
                break;
            }
            // `seen` is whether the focus ring is visible.
            ensure!(focus.seen && !focus.name.is_empty(), "{focus:?} after {visited:?}");
            visited.push(focus.id);
        }

        let count = |prefix: &str| visited.iter().filter(|id| id.starts_with(prefix)).count();
        ensure!((count("control-"), count("wire-")) == (1, 1), "{visited:?}");
        for expected in [
            "skip",
            "scenario",
            "search",
            "share",
            "menu",
            "lead-do",
            "crash-leader",
            "scrubber",
            "play",
        ] {
            ensure!(visited.iter().any(|id| id == expected), "{expected} is not among {visited:?}");
        }
        ensure!(visited.len() < MAX_TAB_STOPS, "the tab key does not come round");
        Ok(())
    })
    .await
}

/// Closing a dialog returns the focus to the element that had it before.
#[tokio::test]
#[ignore = "with --all"]
async fn closing_a_dialog_restores_the_focus() -> Result<()> {
    with_page("a_sheet_gives_the_focus_back", async |page: &Page| {
        page.open_without_faults().await?;
        page.press(&[Key::Tab, Key::Enter]).await?;
        let node = page.expect_focus("control-n1").await?;
        for (key, dialog_id) in [
            ("?", "help-sheet"),
            ("b", "stops-sheet"),
            ("p", "branches-sheet"),
            ("e", "editor"),
            ("j", "saved-sheet"),
        ] {
            page.type_text(key).await?;
            page.find(dialog_id).await?;
            page.press(&[Key::Escape]).await?;
            page.wait_for("no sheet", async || {
                Ok(page.text(dialog_id).await?.is_none().then_some(()))
            })
            .await?;
            page.expect_focus(&node.id).await?;
        }
        Ok(())
    })
    .await
}
