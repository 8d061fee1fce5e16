//! Tests of the playground's menu, and of the places that have the other commands.

use anyhow::{Result, ensure};

use crate::harness::{Page, with_page};
use crate::palette::run_command;
use crate::resilience::expect_accessible;

const ENTRIES: &str = "Undo, Redo, Saved runs, Open a file, Edit the scenario, Compare, \
    Build or write, Teach, Settings, All commands, Help";

/// Returns the labels of the visible controls of the open menu.
async fn visible_controls(page: &Page) -> Result<String> {
    page.find("menu-sheet").await?;
    let script =
        "return [...document.querySelectorAll('dialog > div :is(a, button, summary, label)')]
        .filter((it) => it.checkVisibility() && it.getBoundingClientRect().bottom <= innerHeight)
        .map((it) => (it.querySelector('span') ?? it.firstChild).textContent).join(', ')";
    page.evaluate(script, Vec::new()).await
}

#[tokio::test]
async fn the_menu_is_short_and_a_phone_has_two_rows_above_it() -> Result<()> {
    with_page("menu", async |page| {
        page.simulate_first_visit().await?;
        page.open("").await?;
        page.click("menu").await?;
        let controls = visible_controls(page).await?;
        ensure!(controls == ENTRIES, "{controls}");

        page.set_viewport(320, 664).await?;
        let rows = "Play, Build, Learn, Docs, 中文, Share, Look closer, Step by step, Speed";
        let controls = visible_controls(page).await?;
        ensure!(controls == format!("{rows}, {ENTRIES}"), "{controls}");
        page.click("ease").await?;
        expect_accessible(page, "the menu with its settings").await?;

        page.click("menu-share").await?;
        page.find("copy-link").await?;
        page.wait_for_js("the focus in the sheet", "one('dialog:focus-within')").await?;
        page.click("embed").await?;
        page.wait_for_js("the snippet", "one('dialog textarea, dialog pre')").await
    })
    .await
}

#[tokio::test]
async fn the_palette_opens_both_games_and_undoes_their_moves() -> Result<()> {
    with_page("palette_games", async |page| {
        page.open("").await?;
        let is_undo_disabled = "one('[data-testid=game] [data-testid=undo]')?.ariaDisabled";
        for (query, first_move) in [("beat the", "option-0"), ("break raft", "game-go")] {
            run_command(page, query).await?;
            page.click(first_move).await?;
            page.wait_for_js("a move", &format!("{is_undo_disabled} === 'false'")).await?;
            run_command(page, "undo").await?;
            page.wait_for_js("no move", &format!("{is_undo_disabled} === 'true'")).await?;
        }
        Ok(())
    })
    .await
}
