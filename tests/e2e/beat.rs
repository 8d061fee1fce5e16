//! Tests of the game "Can you beat the scheduler?".

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use fantoccini::key::Key;
use serde_json::json;
use switchyard_api::exercise::beat::{self, Level, Play};
use switchyard_api::exercise::student_id_in_code;

use crate::embed::{ThirdPartySite, figure_element_html, start_and_enter_figure};
use crate::harness::{Page, with_page};
use crate::resilience::expect_accessible;
use crate::sharing::copy_share_link;

#[derive(Clone, Copy)]
pub enum Device {
    Mouse,
    Finger,
    Keys,
}

/// The time after which a second tap is no longer a part of a double tap.
const DOUBLE_TAP_TIME: Duration = Duration::from_millis(450);

/// Touches the middle of the element with the test ID `id`.
async fn tap(page: &Page, id: &str) -> Result<()> {
    tokio::time::sleep(DOUBLE_TAP_TIME).await;
    let (x, y, width, height) = page.find(id).await?.rectangle().await?;
    let point = json!([{ "x": x + width / 2.0, "y": y + height / 2.0 }]);
    for (kind, points) in [("touchStart", point), ("touchEnd", json!([]))] {
        let event = json!({ "type": kind, "touchPoints": points });
        page.devtools_command("Input.dispatchTouchEvent", event).await?;
    }
    Ok(())
}

/// Makes the optimal moves of the open `level`, and waits for its three stars.
pub async fn play_optimally(page: &Page, level: &Level, device: Device) -> Result<()> {
    page.expect_text("game-level", &[level.texts.title.translate("en")]).await?;
    let mut play = Play::new(level);
    for symbol in level.optimal_moves.chars() {
        let option = play.option_with_symbol(symbol).context("the move is possible")?;
        let id = format!("option-{option}");
        match device {
            Device::Mouse => page.click(&id).await?,
            Device::Finger => tap(page, &id).await?,
            Device::Keys => page.type_text(&symbol.to_lowercase().to_string()).await?,
        }

        play = play.with_move(option).context("the move is possible")?;
        let move_count = "document.querySelectorAll('.game-moves li:not(.game-open)').length";
        page.wait_for_js("the move", &format!("{move_count} === {}", play.text().len())).await?;
    }
    page.expect_text("card-you", &["★★★"]).await.map(drop)
}

#[tokio::test]
async fn a_mouse_earns_three_stars_in_every_level_and_the_closing_card() -> Result<()> {
    with_page("beat_by_mouse", async |page| {
        page.load("play/#schedule").await?;
        for level in beat::levels() {
            play_optimally(page, level, Device::Mouse).await?;
            let is_last = level.key == "beat-gaps";
            page.click(if is_last { "game-scores" } else { "game-next" }).await?;
        }
        let phrases = ["You have solved every level", "EASY backfilling", "done at 11 s ★★★"];
        page.expect_text("game-list", &phrases).await?;
        expect_accessible(page, "the closing card").await?;

        page.click("beat-raft").await?;
        page.expect_text("game-level", &["Level 1 of 10"]).await?;
        page.expect_text("game-terms", &["Entry:", "Commit:", "Par:"]).await.map(drop)
    })
    .await
}

#[tokio::test]
async fn keys_and_a_finger_earn_three_stars() -> Result<()> {
    with_page("beat_by_keys_and_touch", async |page| {
        for index in [2, 5] {
            page.load(&format!("play/#schedule={}", index + 1)).await?;
            page.wait_for_js("the focus", "document.activeElement.id === 'game-task'").await?;
            play_optimally(page, &beat::levels()[index], Device::Keys).await?;
        }
        page.press(&[Key::Backspace]).await?;
        page.expect_text("game-words", &["G goes to w2, and waits 0 s", "H has arrived"]).await?;

        // No key waits for the board to show the move before it.
        page.load("play/#schedule=2").await?;
        page.find("option-0").await?;
        let burst = "for (const key of arguments[0]) document.dispatchEvent(new KeyboardEvent('keydown', { key }))";
        page.evaluate::<()>(burst, vec![json!(beat::levels()[1].optimal_moves)]).await?;
        page.expect_text("card-you", &["★★★"]).await?;

        // The clicked button goes away, and the keys still reach the game.
        page.load("play/#schedule=1").await?;
        page.click("option-3").await?;
        page.wait_for_js("the focus", "document.activeElement.id === 'stage'").await?;
        page.type_text("e").await?;
        page.expect_text("game-words", &["E runs from 1 s to 3 s"]).await?;

        page.set_viewport(390, 664).await?;
        let touch = json!({ "enabled": true });
        page.devtools_command("Emulation.setTouchEmulationEnabled", touch).await?;
        for index in [4, 7] {
            page.load(&format!("play/#schedule={}", index + 1)).await?;
            play_optimally(page, &beat::levels()[index], Device::Finger).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_double_click_is_one_move_and_keys_work_from_the_header() -> Result<()> {
    with_page("beat_double_click", async |page| {
        let expect_moves = async |moves: &str| {
            let condition = format!("location.hash.endsWith('&moves={moves}')");
            page.wait_for_js(moves, &condition).await
        };
        page.load("play/#schedule=6").await?;
        let (x, y, width, height) = page.find("option-0").await?.rectangle().await?;
        let (x, y) = (x + width / 2.0, y + height / 2.0);
        for count in [1, 2] {
            for kind in ["mousePressed", "mouseReleased"] {
                let event =
                    json!({ "type": kind, "x": x, "y": y, "button": "left", "clickCount": count });
                page.devtools_command("Input.dispatchMouseEvent", event).await?;
            }
        }

        page.click("language").await?;
        page.type_text("2").await?;
        expect_moves("12").await?;

        // The keys of a dialog are its own.
        page.click("scenario").await?;
        page.click("scenario-words").await?;
        page.type_text("1").await?;
        page.wait_for_js("the digit", "one('[data-testid=scenario-words]').value === '1'").await?;
        expect_moves("12").await
    })
    .await
}

#[tokio::test]
async fn a_link_carries_a_play_and_illegal_moves_are_refused() -> Result<()> {
    with_page("beat_links", async |page| {
        page.load("play/#schedule=2&beat=33").await?;
        page.expect_text("game-score", &["33 s of waiting"]).await?;
        play_optimally(page, &beat::levels()[1], Device::Mouse).await?;
        page.find("game-code").await?;
        page.expect_text("exercise", &["That beats your friend's score (33 s"]).await?;
        let link = copy_share_link(page).await?;

        let other = page.open_another_browser().await?;
        other.client.goto(&link).await?;
        other.expect_text("beat-headline", &["5 of your 6 moves", "Move 3 beat it"]).await?;

        // Back returns from the next level to the play and its code.
        page.click("game-next").await?;
        page.expect_text("game-level", &["Interruptions"]).await?;
        page.client.back().await?;
        page.find("game-code").await?;

        page.load("play/#schedule=2&moves=AG").await?;
        page.expect_text("banner", &["move 2 of \"AG\" is not possible"]).await.map(drop)
    })
    .await
}

#[tokio::test]
async fn an_embedded_level_reports_a_code_with_the_students_id() -> Result<()> {
    with_page("beat_embedded", async |page| {
        let figure = figure_element_html(page, "exercise=\"beat-queue\" student=\"s1\"");
        let host = ThirdPartySite::serve("beat", "", &figure)?;
        page.client.goto(&host.server.address()).await?;
        start_and_enter_figure(page).await?;
        play_optimally(page, &beat::levels()[0], Device::Mouse).await?;
        ensure!(page.text("game-next").await?.is_none());

        page.client.enter_parent_frame().await?;
        page.wait_for_js("the code", "heard.solved !== undefined").await?;
        let code: String = page.evaluate("return heard.solved[0].code", Vec::new()).await?;
        ensure!(beat::verify(&code)?.stars() == 3);
        ensure!(student_id_in_code(&code).as_deref() == Some("s1"));
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn every_board_and_ending_is_accessible_and_fits_a_narrow_phone() -> Result<()> {
    with_page("beat_accessible", async |page| {
        for (width, height) in [(1366, 650), (320, 568)] {
            page.set_viewport(width, height).await?;
            for (number, level) in (1..).zip(beat::levels()) {
                for moves in [&level.optimal_moves[..2], &level.optimal_moves] {
                    page.load(&format!("play/#schedule={number}&moves={moves}")).await?;
                    page.expect_text("game-level", &[level.texts.title.translate("en")]).await?;
                    page.wait_for_js("the end of all motion", "document.getAnimations().length === 0").await?;
                    let fits = "const game = document.querySelector('.game'); return game.scrollWidth <= game.clientWidth";
                    ensure!(page.evaluate::<bool>(fits, Vec::new()).await?, "{number}: {moves}");
                    expect_accessible(page, level.key).await?;
                }
            }
        }
        Ok(())
    })
    .await
}
