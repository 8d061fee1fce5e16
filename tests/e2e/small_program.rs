//! Tests of the small program: where it runs, that it shows what the playground shows, and that it
//! hands its run over when it lacks something.
//!
//! Most tests take one journey twice, first as a new visitor and then in pages that have no small
//! program, and compare what they observe on the way.

use std::collections::BTreeMap;

use anyhow::{Context, Result, bail, ensure};
use fantoccini::key::Key;
use serde_json::{Value, json};
use switchyard_api::{builtin, clock::Time, exercise, link::RunLink};
use xtask::scope::is_full_run;

use crate::harness::{Page, sample_evenly, with_page};
use crate::landing::wait_in_figure;

/// The values of the root element's attribute `data-program`.
const SMALL: &str = "small";
const PLAYGROUND: &str = "playground";
/// The number of steps of the opening story.
const STORY_STEPS: usize = 9;

const PROBE: &str = include_str!("small_program/probe.js");
/// Script that asks for little data, so that `play/` does not fetch the playground in advance.
pub const SAVE_DATA: &str =
    "Object.defineProperty(navigator, 'connection', { value: { saveData: true } })";
/// Script that hides the small program from the loader.
const HIDE_SMALL_PROGRAM: &str = "
    new MutationObserver(() => document.querySelector('[data-small-wasm]')?.removeAttribute('data-small-wasm'))
        .observe(document, { childList: true, subtree: true })";

/// The fingerprint, picture, texts and new events of a page at rest, by their names.
type Observation = BTreeMap<String, String>;

#[tokio::test]
async fn the_landing_figure_the_story_and_the_game_need_no_playground() -> Result<()> {
    with_page("small_entrances", async |page| {
        page.add_init_script(PROBE).await?;
        page.load("").await?;
        wait_in_figure(page, "[data-playing=true]").await?;
        page.evaluate::<()>("probe.page().querySelector('[data-testid=lead-do]').click()", vec![])
            .await?;
        wait_in_figure(page, "[data-health=crashed]").await?;
        expect_program(page, SMALL).await?;
        ensure_downloads(page, &["small"]).await?;

        wait_until_cached(page, "smallWasm").await?;
        page.add_init_script(SAVE_DATA).await?;
        for (path, id) in [("play/#story=raft", "story-say"), ("play/#game", "game-level")] {
            page.load(path).await?;
            page.find(id).await?;
            expect_program(page, SMALL).await?;
            ensure_downloads(page, &[]).await.context(path)?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_figure_with_a_link_to_a_built_in_scenario_runs_in_the_small_program() -> Result<()> {
    with_page("small_link", async |page| {
        prepare(page).await?;
        let mut link =
            RunLink::from_scenario(builtin::scenario("leader-crash").context("built in")?);
        link.at = Time(2_000_000);
        open_figure(page, json!({ "scenario": link.encode() })).await?;
        expect_program(page, SMALL).await?;
        ensure_downloads(page, &["small"]).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_story_fetches_the_playground_in_advance_and_the_next_visit_uses_it() -> Result<()> {
    with_page("small_prefetch", async |page| {
        page.add_init_script(PROBE).await?;
        page.load("play/#story=raft").await?;
        wait_until_cached(page, "wasm").await?;
        expect_program(page, SMALL).await?;

        page.load("play/#story=raft").await?;
        expect_program(page, PLAYGROUND).await?;
        ensure_downloads(page, &[]).await
    })
    .await
}

#[tokio::test]
async fn both_programs_show_the_same_figure_under_random_actions() -> Result<()> {
    let action_count = if is_full_run() { 40 } else { 16 };
    for seed in sample_evenly(2, 1..=8_u32) {
        let language = if seed.is_multiple_of(2) { "zh" } else { "en" };
        compare_journeys("small_random", async |page, program| {
            let attributes = json!({
                "scenario": "raft-sandbox",
                "views": "headline,stage",
                "at": "10s",
                "language": language,
            });
            open_figure(page, attributes).await?;
            // Small seeds would begin with similar numbers.
            page.evaluate::<()>("probe.seed = 7919 * arguments[0]", vec![json!(seed)]).await?;

            let mut observations = vec![observe(page).await?];
            for _ in 0..action_count {
                let action: String = page.evaluate("return probe.actAtRandom()", vec![]).await?;
                let mut observation = observe(page).await?;
                let running = running_program(page).await?;
                ensure!(running == program, "{action} has started the program {running:?}");
                observation.insert("action".to_owned(), action);
                observations.push(observation);
            }
            Ok(observations)
        })
        .await
        .with_context(|| {
            format!("seed {seed}: cargo test --test e2e small_program::both_programs_show")
        })?;
    }
    Ok(())
}

#[tokio::test]
async fn both_programs_tell_the_same_story() -> Result<()> {
    for language in sample_evenly(1, ["en", "zh-CN"]) {
        compare_journeys("small_story", async |page, program| {
            page.add_init_script(&format!("localStorage['switchyard.lang'] = '{language}'"))
                .await?;
            page.load("play/#story=raft").await?;
            let mut observations = Vec::new();
            for step in 1..=STORY_STEPS {
                if step > 1 {
                    page.click("story-next").await?;
                }
                wait_for_step(page, step).await?;
                observations.push(observe(page).await?);
            }
            page.find("story-game").await?;
            expect_program(page, program).await?;
            Ok(observations)
        })
        .await
        .context(language)?;
    }
    Ok(())
}

#[tokio::test]
async fn both_programs_give_the_same_code_for_a_solved_level() -> Result<()> {
    compare_journeys("small_level", async |page, program| {
        page.load("play/#game=1").await?;
        let mut observations = Vec::new();
        for node in ["n1", "n2", "n3"] {
            observations.push(crash_in_level(page, node).await?);
        }
        observations.push(reveal_code(page).await?);
        expect_program(page, program).await?;
        Ok(observations)
    })
    .await
}

#[tokio::test]
async fn the_menu_hands_over_a_level_with_its_moves() -> Result<()> {
    compare_journeys("small_level_menu", async |page, program| {
        page.load("play/#game=1").await?;
        let before = crash_in_level(page, "n1").await?;
        expect_program(page, program).await?;

        let after = open_and_close_menu(page).await?;
        crash_in_level(page, "n2").await?;
        crash_in_level(page, "n3").await?;
        // The code contains each move with its time.
        Ok(vec![before, after, reveal_code(page).await?])
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_menu_hands_over_the_story_at_its_step() -> Result<()> {
    compare_journeys("small_story_menu", async |page, program| {
        page.load("play/#story=raft&step=5").await?;
        wait_for_step(page, 5).await?;
        expect_program(page, program).await?;

        let after = open_and_close_menu(page).await?;
        page.click("story-next").await?;
        wait_for_step(page, 6).await?;
        Ok(vec![after, observe(page).await?])
    })
    .await
}

#[tokio::test]
async fn a_host_does_not_notice_that_its_command_has_started_the_playground() -> Result<()> {
    let mut variant = RunLink::from_scenario(builtin::scenario("convoy-fcfs").context("built in")?);
    variant.at = Time(2_000_000);
    let commands = [
        ("act", "set_balance: {power_of_d_choices: {choices: 2}}".to_owned()),
        ("vary", variant.encode()),
    ];
    for (verb, argument) in sample_evenly(1, commands) {
        compare_journeys("small_host", async |page, program| {
            open_figure(page, json!({ "scenario": "raft-sandbox", "at": "10s" })).await?;
            command_figure(page, "act", "crash: n1").await?;
            command_figure(page, "seek", "12s").await?;
            let before = observe(page).await?;
            expect_program(page, program).await?;

            command_figure(page, verb, &argument).await?;
            expect_program(page, PLAYGROUND).await?;
            // An observation lists the events since the last one, so it shows any repetition.
            let after = observe(page).await?;
            command_figure(page, "seek", "15s").await?;
            let later = observe(page).await?;
            command_figure(page, "reset", "").await?;
            Ok(vec![before, after, later, observe(page).await?])
        })
        .await
        .context(verb)?;
    }
    Ok(())
}

#[tokio::test]
async fn the_story_goes_on_after_a_failed_download_and_can_retry_it() -> Result<()> {
    with_page("small_story_failure", async |page| {
        prepare(page).await?;
        block_urls(page, &["*switchyard-web-*"]).await?;
        page.load("play/#story=raft").await?;
        wait_for_step(page, 1).await?;
        page.click("menu").await?;
        page.find("retry-playground").await?;

        page.click("story-next").await?;
        wait_for_step(page, 2).await?;
        expect_program(page, SMALL).await?;

        retry_download(page).await?;
        wait_for_step(page, 2).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_command_is_refused_after_a_failed_download_and_the_next_one_retries() -> Result<()> {
    with_page("small_host_failure", async |page| {
        prepare(page).await?;
        block_urls(page, &["*switchyard-web-*"]).await?;
        open_figure(page, json!({ "scenario": "raft-sandbox" })).await?;
        let variant = RunLink::from_scenario(builtin::scenario("convoy-fcfs").context("built in")?);
        let variant = variant.encode();

        let script = "return probe.figure.vary(arguments[0]).then(() => false, () => true)";
        let is_refused: bool = page.evaluate(script, vec![json!(variant)]).await?;
        ensure!(is_refused, "the small program has run a scenario that it lacks");
        command_figure(page, "act", "crash: n1").await?;
        wait_in_figure(page, "[data-health=crashed]").await?;

        block_urls(page, &[]).await?;
        command_figure(page, "vary", &variant).await?;
        expect_program(page, PLAYGROUND).await?;
        page.console_problems().await.map(drop)
    })
    .await
}

#[tokio::test]
async fn waiting_keys_act_on_the_nodes_that_were_selected_for_them() -> Result<()> {
    compare_journeys("small_waiting_keys", async |page, program| {
        let blocked: &[&str] = if program == SMALL { &["*switchyard-web-*"] } else { &[] };
        block_urls(page, blocked).await?;
        page.load("embed/#scenario=raft-sandbox&at=10s&views=headline,stage").await?;
        for worker in ["worker-w1", "worker-w2"] {
            select(page, worker).await?;
            page.type_text("d").await?;
        }
        select(page, "worker-w3").await?;

        if program == SMALL {
            retry_download(page).await?;
        }
        Ok(vec![observe(page).await?])
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_waiting_key_is_dropped_if_the_user_declines_or_resets() -> Result<()> {
    for is_declined in [true, false] {
        compare_journeys("small_dropped_key", async |page, program| {
            let blocked: &[&str] = if program == SMALL { &["*switchyard-web-*"] } else { &[] };
            block_urls(page, blocked).await?;
            page.load("embed/#scenario=raft-sandbox&at=10s&views=stage").await?;
            select(page, "worker-w1").await?;
            if program == SMALL {
                page.type_text("d").await?;
                page.find("retry-playground").await?;
            }

            if !is_declined {
                page.click("reset").await?;
            } else if program == SMALL {
                page.click("decline-playground").await?;
            }
            block_urls(page, &[]).await?;
            page.click("gateway").await?;
            expect_program(page, PLAYGROUND).await?;
            Ok(vec![observe(page).await?])
        })
        .await
        .with_context(|| format!("declined: {is_declined}"))?;
    }
    Ok(())
}

/// Takes `journey` with each program, and checks that it returns the same observations. Its second
/// argument is the program in which it begins.
async fn compare_journeys(
    name: &str,
    journey: impl AsyncFn(&Page, &str) -> Result<Vec<Observation>>,
) -> Result<()> {
    with_page(name, async |page| {
        prepare(page).await?;
        // The small program goes first, because the loader prefers a playground in the cache.
        let actual = journey(page, SMALL).await.context("beginning in the small program")?;
        page.evaluate::<()>("localStorage.clear()", vec![]).await?;
        page.add_init_script(HIDE_SMALL_PROGRAM).await?;
        let expected = journey(page, PLAYGROUND).await.context("in the playground")?;

        for (index, (actual, expected)) in actual.iter().zip(&expected).enumerate() {
            ensure_same(actual, expected).with_context(|| {
                format!("observation {index}, after {:?}", expected.get("action"))
            })?;
        }
        Ok(())
    })
    .await
}

/// Fails with the first line in which two observations differ.
fn ensure_same(actual: &Observation, expected: &Observation) -> Result<()> {
    for (name, expected) in expected {
        let actual = actual.get(name).map_or("", String::as_str);
        if let Some((actual, expected)) = actual.lines().zip(expected.lines()).find(|(a, b)| a != b)
        {
            bail!("{name} has\n{actual}\nwhere the playground has\n{expected}");
        }
        ensure!(actual == expected, "{name} is\n{actual}\nwhere the playground has\n{expected}");
    }
    Ok(())
}

/// Installs the probe, and keeps pages from animating and from fetching programs unasked.
async fn prepare(page: &Page) -> Result<()> {
    page.add_init_script(PROBE).await?;
    page.add_init_script(SAVE_DATA).await?;
    let media = json!({ "features": [{ "name": "prefers-reduced-motion", "value": "reduce" }] });
    page.devtools_command("Emulation.setEmulatedMedia", media).await.map(drop)
}

async fn block_urls(page: &Page, patterns: &[&str]) -> Result<()> {
    page.devtools_command("Network.enable", json!({})).await?;
    page.devtools_command("Network.setBlockedURLs", json!({ "urls": patterns })).await.map(drop)
}

/// Unblocks the playground after a failed download, and waits until it has taken over.
async fn retry_download(page: &Page) -> Result<()> {
    page.find("retry-playground").await?;
    block_urls(page, &[]).await?;
    page.click("retry-playground").await?;
    expect_program(page, PLAYGROUND).await?;

    // The browser has logged the blocked requests.
    let problems = page.console_problems().await?;
    ensure!(!problems.iter().any(|problem| problem.contains("panic")), "{problems:?}");
    Ok(())
}

/// Opens and closes the card of the node with the test id `id`, so that keys act on that node.
async fn select(page: &Page, id: &str) -> Result<()> {
    page.click(id).await?;
    page.find("card").await?;
    page.press(&[Key::Escape]).await?;
    page.wait_for_js("the card to close", "!one('[data-testid=card]')").await
}

async fn observe(page: &Page) -> Result<Observation> {
    page.evaluate("return probe.observe()", vec![]).await
}

/// Returns the program that runs in the page or its figure, or an empty string before one does.
async fn running_program(page: &Page) -> Result<String> {
    page.evaluate("return probe.page().documentElement.dataset.program ?? ''", vec![]).await
}

async fn expect_program(page: &Page, program: &str) -> Result<()> {
    let is_running = async || Ok((running_program(page).await? == program).then_some(()));
    page.wait_for(&format!("the program {program:?}"), is_running).await
}

/// Waits until the cache has the program that the start script names under `dataset_key`.
async fn wait_until_cached(page: &Page, dataset_key: &str) -> Result<()> {
    let script = "const path = probe.page().querySelector('[data-wasm]').dataset[arguments[0]];
        return caches.match(new URL(path, probe.page().baseURI)).then(Boolean)";
    page.wait_for("the program in the cache", async || {
        Ok(page.evaluate::<bool>(script, vec![json!(dataset_key)]).await?.then_some(()))
    })
    .await
}

/// Checks which programs the page has downloaded, by their packages' names after `switchyard-`.
async fn ensure_downloads(page: &Page, expected: &[&str]) -> Result<()> {
    let actual: Vec<String> = page.evaluate("return probe.downloads()", vec![]).await?;
    ensure!(actual == expected, "the page has downloaded {actual:?}");
    Ok(())
}

/// Starts a figure in a page of the site, from which the probe can see into its frame.
async fn open_figure(page: &Page, attributes: Value) -> Result<()> {
    page.load("scenarios/en/").await?;
    page.evaluate("return probe.openFigure(arguments[0])", vec![attributes]).await
}

async fn command_figure(page: &Page, verb: &str, argument: &str) -> Result<()> {
    let script = "return probe.figure[arguments[0]](arguments[1]).then(() => {})";
    page.evaluate(script, vec![json!(verb), json!(argument)]).await
}

async fn wait_for_step(page: &Page, step: usize) -> Result<()> {
    let sentence = format!("one('[data-step=\"{step}\"] [data-testid=story-say]')");
    page.wait_for_js(&format!("step {step}"), &sentence).await
}

async fn crash_in_level(page: &Page, node: &str) -> Result<Observation> {
    page.wait_for_js("the next turn", "one('[data-testid=game][data-waiting=true]')").await?;
    page.click_all(&[&format!("control-{node}"), "card-crash"]).await?;
    page.expect_text("game-moves", &[node]).await?;
    observe(page).await
}

async fn reveal_code(page: &Page) -> Result<Observation> {
    page.click("game-code").await?;
    exercise::verify(&page.expect_text("code", &["SY1."]).await?)?;
    observe(page).await
}

/// Opens the menu, which only the playground has, and returns what is shown after it is closed.
async fn open_and_close_menu(page: &Page) -> Result<Observation> {
    page.click("menu").await?;
    page.find("open-palette").await?;
    expect_program(page, PLAYGROUND).await?;
    page.wait_for_js("the notice to go", "!one('.program-notice')").await?;
    page.press(&[Key::Escape]).await?;
    page.wait_for_js("the menu to close", "!one('[data-testid=open-palette]')").await?;
    observe(page).await
}
