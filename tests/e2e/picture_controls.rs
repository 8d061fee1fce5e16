//! The cluster picture as the control of a run, by mouse, touch and keyboard.

mod experiments;
mod gateway;
mod levels;
mod map_zoom;
mod steadiness;
pub mod visitor;

use crate::accessibility::{axe_source, check_accessibility};
use crate::harness::{Page, with_page};
use anyhow::{Context, Result, ensure};
use fantoccini::key::Key;
use serde_json::json;
use switchyard::scenario::Input;
use visitor::{CALM_TIME, Device, Visitor, by_id};

const VOTE_REQUEST: &str = "[data-name=RequestVote]";

/// The limits are the numbers of actions that the same tasks take in RaftScope. Dropping a message
/// takes two there, the first of which opens it. RaftScope has no partitions.
#[tokio::test]
async fn common_tasks_take_no_more_clicks_than_in_raftscope() -> Result<()> {
    with_page("common_tasks_by_mouse", async |page| {
        let visitor = Visitor::open_sandbox(page, Device::Mouse).await?;
        visitor.locate(&by_id("logs")).await?;
        page.expect_text("logs", &["n5", "match", "next", "commit index"]).await?;
        visitor.finish_task("seeing the logs", 0)?;

        for (action, health) in [("crash", "crashed"), ("restart", "up")] {
            visitor.act_on_node("n3", action).await?;
            visitor.expect(&format!("[data-testid=control-n3][data-health={health}]")).await?;
            visitor.finish_task(action, 2)?;
        }
        visitor.act_on_node("n4", "time-out").await?;
        visitor.expect("[data-testid=control-n4][data-role=candidate]").await?;
        visitor.finish_task("forcing a timeout", 2)?;

        let dropped = message_id(page, VOTE_REQUEST).await?;
        visitor.press(&format!("[data-touch=message-{dropped}]")).await?;
        page.expect_text("card", &["RequestVote", "candidateId", "lastLogIndex", "will"]).await?;
        visitor.finish_task("reading a message", 1)?;
        visitor.press(&by_id("card-drop")).await?;
        ensure!(visitor.inputs(4).await?[3] == Input::Drop(dropped));
        visitor.finish_task("dropping the open message", 1)?;

        visitor.cut_off_n1_and_n2().await?;
        ensure!(visitor.inputs(5).await?[4] == minority_partition());
        visitor.finish_task("partitioning", 1)?;

        visitor.press(&by_id("send-task")).await?;
        visitor.finish_task("sending a request", 2)?;
        visitor.expect("[data-playing=true]").await?;
        page.set_playing(false).await?;
        ensure!(matches!(visitor.inputs(6).await?[5], Input::Submit(_)));

        visitor.press(&by_id("speed-choice")).await?;
        page.expect_text("speed", &["10×"]).await?;
        visitor.finish_task("changing the speed", 1)?;

        let (x, y, width, height) = page.find("scrubber").await?.rectangle().await?;
        visitor.drag(&[(x + 0.2 * width, y + height / 2.0)]).await?;
        visitor.expect_none(&by_id("rift")).await?;
        ensure!(page.snapshot().await?.seconds() < CALM_TIME.0 as f64 / 1e6);
        visitor.finish_task("rewinding", 1)
    })
    .await
}

#[tokio::test]
async fn a_finger_cuts_drops_and_partitions() -> Result<()> {
    with_page("the_picture_by_touch", async |page| {
        let visitor = Visitor::open_sandbox(page, Device::Finger).await?;
        visitor.press(&by_id("wire-n2-n3")).await?;
        page.expect_text("picture", &["Cut this wire"]).await?;
        visitor.expect("[data-testid=wire-n2-n3][data-cut=none]").await?;
        visitor.press(&by_id("wire-n2-n3")).await?;
        visitor.expect("[data-testid=wire-n2-n3][data-cut=both]").await?;

        visitor.act_on_node("n4", "time-out").await?;
        visitor.press(VOTE_REQUEST).await?;
        visitor.press(&by_id("card-drop")).await?;
        visitor.cut_off_n1_and_n2().await?;
        let inputs = visitor.inputs(4).await?;
        ensure!(matches!(inputs[2], Input::Drop(_)), "{inputs:?}");
        ensure!(inputs[3] == minority_partition(), "{inputs:?}");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn keys_alone_drop_partition_and_mend() -> Result<()> {
    with_page("the_picture_by_keyboard", async |page| {
        let visitor = Visitor::open_sandbox(page, Device::Mouse).await?;
        page.press(&[Key::Tab, Key::Enter]).await?;
        page.expect_focus("control-n1").await?;
        page.press(&[Key::End]).await?;
        press_card_button(page, 3, "card-time-out").await?;
        page.expect_focus("control-n5").await?;

        page.press(&[Key::Tab, Key::Right]).await?;
        let dropped = message_id(page, ":focus").await?;
        press_card_button(page, 1, "card-drop").await?;
        page.expect_focus("message").await?;

        page.press_with_shift(Key::Tab).await?;
        for key in [Key::Home, Key::Left] {
            page.press(&[key]).await?;
            page.press_with_shift(Key::Enter).await?;
        }
        page.expect_text("picture-status", &["n1, n2"]).await?;
        page.press(&[Key::Tab]).await?;
        ensure!(page.expect_focus("card-partition").await?.name == "Partition these");
        page.press(&[Key::Enter]).await?;
        page.expect_focus("control-n2").await?;

        page.press(&[Key::Tab]).await?;
        page.expect_focus("message").await?;
        page.press(&[Key::Tab, Key::Home, Key::Right]).await?;
        page.expect_focus("wire-n1-n3").await?;
        page.press(&[Key::Enter]).await?;
        let mend = Input::MendLink("n1".into(), "n3".into());
        let inputs = visitor.inputs(4).await?;
        ensure!(inputs[1..] == [Input::Drop(dropped), minority_partition(), mend], "{inputs:?}");
        page.expect_focus("wire-n1-n3").await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_near_miss_catches_a_moving_message_and_playback_waits_for_its_card() -> Result<()> {
    with_page("a_moving_message", async |page| {
        page.install_virtual_clock(16).await?;
        let visitor = Visitor::open_sandbox(page, Device::Mouse).await?;
        visitor.act_on_node("n4", "time-out").await?;
        page.set_playing(true).await?;
        let above_messages = "
            const boxes = [...document.querySelectorAll('[data-name=RequestVote]')].map((one) => one.getBoundingClientRect());
            const [top] = boxes.sort((a, b) => a.y - b.y);
            return [top.x + top.width / 2, top.y - 8];";
        visitor.drag(&[page.evaluate(above_messages, Vec::new()).await?]).await?;
        visitor.expect("[data-playing=false] #card[data-message]").await?;
        visitor.press(&by_id("card-delay")).await?;
        visitor.expect("[data-playing=true]").await?;
        page.set_playing(false).await?;
        let inputs = visitor.inputs(2).await?;
        ensure!(matches!(inputs[1], Input::DelayMessage { .. }));
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn cards_pass_axe_and_neither_move_the_picture_nor_cover_the_logs() -> Result<()> {
    let axe = axe_source()?;
    let read_bounds =
        "return JSON.stringify(document.querySelector('[data-ring]').getBoundingClientRect())";
    let is_clear = "((card, logs) => card.top >= 0 && (card.bottom <= logs.top || card.top >= logs.bottom - 2))(
        one('#card').getBoundingClientRect(), one('[data-part=logs]').getBoundingClientRect())";

    with_page("cards_of_the_picture", async |page| {
        for (device, theme) in [(Device::Mouse, "light"), (Device::Finger, "dark")] {
            let media = json!({ "features": [{ "name": "prefers-color-scheme", "value": theme }] });
            page.devtools_command("Emulation.setEmulatedMedia", media).await?;
            let visitor = Visitor::open_sandbox(page, device).await?;
            visitor.act_on_node("n4", "time-out").await?;
            let before: String = page.evaluate(read_bounds, Vec::new()).await?;

            for part in
                [&by_id("control-n1"), &by_id("control-n3"), &by_id("worker-w3"), VOTE_REQUEST]
            {
                visitor.press(part).await?;
                visitor.locate("#card").await?;
                page.wait_for_js(&format!("the card of {part} to clear the logs"), is_clear)
                    .await?;
                ensure!(
                    page.evaluate::<String>(read_bounds, Vec::new()).await? == before,
                    "{part}"
                );
                if let Some(axe) = &axe {
                    check_accessibility(page, axe, &format!("{theme}, {part}")).await?;
                }
                visitor.press(&by_id("card-close")).await?;
            }

            visitor.act_on_node("n1", "details").await?;
            page.expect_text("inspector", &["n1", "currentTerm"]).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn exercises_and_embeds_offer_only_what_they_allow() -> Result<()> {
    let read_buttons = "return [...document.querySelectorAll('#card button')].map((one) => one.dataset.testid.slice(5)).join(' ')";
    with_page("allowed_actions_on_the_picture", async |page| {
        for (query, expected, has_wires) in [
            ("scenario=raft-sandbox", "crash freeze time-out isolate close", true),
            ("scenario=raft-sandbox&controls=0", "close", false),
            ("exercise=election", "crash time-out close", false),
        ] {
            page.load(&format!("embed/?{query}&views=stage")).await?;
            page.dispatch_click("[data-role=follower]").await?;
            page.find("card").await?;
            let buttons: String = page.evaluate(read_buttons, Vec::new()).await?;
            ensure!(buttons == expected, "{query}: {buttons}");
            ensure!(
                page.attribute("[data-member=wires]", "role").await?.is_some() == has_wires,
                "{query}"
            );
        }
        Ok(())
    })
    .await
}

fn minority_partition() -> Input {
    let names = |names: &str| names.split(' ').map(str::to_owned).collect();
    Input::Partition(vec![names("n1 n2"), names("n3 n4 n5")])
}

/// Returns the number of the first message that matches `selector`.
async fn message_id(page: &Page, selector: &str) -> Result<u64> {
    let token = page.attribute(selector, "data-touch").await?.unwrap_or_default();
    Ok(token.strip_prefix("message-").with_context(|| format!("{selector} is {token}"))?.parse()?)
}

/// Opens the card of the focused part, and presses the button `id` after `tab_count` stops.
async fn press_card_button(page: &Page, tab_count: usize, id: &str) -> Result<()> {
    page.press(&[Key::Enter]).await?;
    page.expect_focus("card").await?;
    page.press(&vec![Key::Tab; tab_count]).await?;
    page.expect_focus(id).await?;
    page.press(&[Key::Enter]).await
}
