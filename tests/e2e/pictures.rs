//! Tests of the topic-specific visualisations (pictures) in the playground, in presentation mode
//! and in an embed. A picture's knob is a control that varies one setting.

use crate::harness::{Page, with_page};
use crate::resilience::expect_accessible;
use anyhow::{Context, Result, ensure};
use fantoccini::{Locator, key::Key};
use serde_json::json;
use switchyard::session::Session;
use switchyard_api::{builtin, clock::Time, link, scenario::Scenario, subject::PictureKind};
use switchyard_view::pictures::Knob;
use switchyard_view::{pictures::Picture, player::Player, text::Lang};

/// One scenario per kind of picture, with a time in milliseconds at which its knob makes a
/// difference.
const CASES: [(&str, u64); 10] = [
    ("round-robin-quantum", 9_000),
    ("two-choices", 20_000),
    ("sessions-ketama", 30_000),
    ("packing-first-fit", 20_000),
    ("graph-heft", 30_000),
    ("autoscaler-oscillates", 120_000),
    ("metastable", 12_000),
    ("detect-phi", 20_000),
    ("paxos-duel", 900),
    ("lying-disk", 6_400),
];

/// Returns the screen-reader description of the scenario's picture at time `at`, computed natively.
fn description(scenario: Scenario, at: Time) -> Result<Vec<String>> {
    let picture = Picture::for_scenario(&scenario);
    let mut player = Player::new(scenario).map_err(anyhow::Error::msg)?;
    player.seek(at);
    Ok((picture.describe)(&player.frame(), Lang::En))
}

/// Waits for the page's description to have all these `lines`. A ghost adds others between them.
async fn expect_description(page: &Page, lines: &[String]) -> Result<()> {
    page.expect_text("description", &lines.iter().map(String::as_str).collect::<Vec<_>>()).await?;
    Ok(())
}

async fn wait_for_picture(page: &Page, picture_key: &str) -> Result<()> {
    let drawn = "return document.querySelectorAll(`.picture[data-subject=${arguments[0]}] svg *`).length > 15";
    page.wait_for(picture_key, async || {
        Ok(page.evaluate::<bool>(drawn, vec![json!(picture_key)]).await?.then_some(()))
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn each_knob_runs_the_same_seed_again() -> Result<()> {
    with_page("each_knob_runs_the_same_seed_again", async |page| {
        page.simulate_first_visit().await?;
        page.open_default().await?;

        for (key, millis) in CASES {
            let scenario = builtin::scenario(key).context("the scenario is built in")?;
            let at = Time(millis * 1_000);
            let link = link::encode(&scenario, &[], at, None);
            page.evaluate::<String>("return location.hash = arguments[0]", vec![json!(link)])
                .await?;
            let kind = PictureKind::from_model(Session::new(scenario.clone())?.model());
            wait_for_picture(page, kind.key()).await?;
            let before = description(scenario.clone(), at)?;
            expect_description(page, &before).await?;

            let knob = Knob::for_scenario(&scenario, Lang::En).context("the picture has a knob")?;
            let mut ends = Vec::new();
            for (index, press) in [(0, Key::Home), (knob.choices.len() - 1, Key::End)] {
                ends.push((
                    index,
                    press,
                    description(knob.choices[index].apply_to(&scenario)?, at)?,
                ));
            }
            let (index, press, after) = ends
                .into_iter()
                .find(|(_, _, text)| *text != before)
                .with_context(|| format!("the knob of {key} does nothing"))?;

            if knob.is_numeric {
                page.find("knob").await?.send_keys(&press).await?;
            } else {
                page.client
                    .find(Locator::Css(&format!("[data-testid=knob-{index}]")))
                    .await?
                    .click()
                    .await?;
            }
            page.expect_text("knob-value", &[knob.choices[index].short_label()]).await?;
            expect_description(page, &after).await?;
            expect_accessible(page, key).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_knob_keeps_the_focus_from_its_first_value_to_its_last() -> Result<()> {
    with_page("knob_keeps_focus", async |page| {
        page.simulate_first_visit().await?;
        for key in ["feedback", "metastable"] {
            page.open(&format!("#{key}")).await?;
            let scenario = builtin::scenario(key).context("the scenario is built in")?;
            let knob = Knob::for_scenario(&scenario, Lang::En).context("the picture has a knob")?;
            page.expect_text("knob-value", &[&knob.choices[knob.chosen].label]).await?;
            let focus =
                "document.querySelector('.knob :is([type=range], :checked)').focus(); return true";
            page.evaluate::<bool>(focus, Vec::new()).await?;
            ensure!(knob.choices.len() > knob.chosen + 2, "{key} has too few values to the right");
            for choice in &knob.choices[knob.chosen + 1..] {
                page.press(&[Key::Right]).await?;
                page.expect_text("knob-value", &[&choice.label]).await?;
            }
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_result_is_one_click_away_and_the_run_can_be_replayed() -> Result<()> {
    with_page("result_and_replay", async |page| {
        page.simulate_first_visit().await?;
        page.open("#metastable").await?;
        page.press(&[Key::End]).await?;
        page.expect_text("time", &["0:40.000"]).await?;
        let label = async || page.attribute("[data-testid=play]", "aria-label").await;
        page.wait_for("Replay", async || Ok(label().await?.filter(|label| label == "Replay")))
            .await?;
        page.click("play").await?;
        page.expect_text("time", &["0:0"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn nodes_and_messages_open_cards_in_the_picture_of_a_subject() -> Result<()> {
    with_page("subject_cards", async |page| {
        page.simulate_first_visit().await?;
        page.open_at("paxos-duel", Time(300_000)).await?;
        wait_for_picture(page, "paxos").await?;
        page.client.find(Locator::Css("[data-touch^=message]")).await?.click().await?;
        page.find("card-drop").await?;
        page.press(&[Key::Escape]).await?;
        page.client.find(Locator::Css("[data-touch=replica-2]")).await?.click().await?;
        page.expect_text("card", &["n3", "Crash"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn picture_can_be_inspected_presented_embedded_and_switched_to_the_cluster_view() -> Result<()>
{
    with_page("a_picture_is_touched", async |page| {
        page.simulate_first_visit().await?;
        page.open_at("two-choices", Time(20_000_000)).await?;
        wait_for_picture(page, "balance").await?;
        page.client
            .find(Locator::Css("[data-touch=worker-2]"))
            .await?
            .send_keys(&Key::Enter)
            .await?;
        page.expect_text("card", &["w3", "Crash"]).await?;
        page.press(&[Key::Escape]).await?;
        page.click("switch-stage").await?;
        page.find("gateway").await?;
        page.click("switch-stage").await?;
        wait_for_picture(page, "balance").await?;
        page.set_viewport(1280, 720).await?;
        page.type_text("z").await?;
        page.find("said").await?;
        wait_for_picture(page, "balance").await?;

        page.set_viewport(720, 400).await?;
        page.client
            .goto(&format!("{}embed/#scenario=metastable&views=subject&at=12s", page.address))
            .await?;
        wait_for_picture(page, "requests").await?;
        let fits = "return document.documentElement.scrollHeight <= innerHeight";
        ensure!(page.evaluate::<bool>(fits, Vec::new()).await?, "an embed of 400 px scrolls");
        for id in ["knob", "switch-stage"] {
            ensure!(page.find(id).await?.is_displayed().await?, "an embed of 400 px has no {id}");
        }
        page.client.goto("about:blank").await?;
        page.client.goto(&format!("{}embed/#scenario=metastable&at=12s", page.address)).await?;
        page.find("gateway").await.map(drop)
    })
    .await
}
