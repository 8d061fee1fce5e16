//! Tests of the lessons: they fit every screen, pass axe-core's accessibility checks, and remember
//! the reader's guesses at quiz questions. A figure is a simulation embedded in a lesson.

use anyhow::{Result, bail, ensure};
use fantoccini::{Locator, key::Key};
use serde_json::json;

use crate::accessibility::{axe_source, check_accessibility};
use crate::harness::{Page, sample_evenly, with_page, with_page_under};

/// Returns the names of the index page and of every lesson.
fn pages() -> Vec<&'static str> {
    let contents = include_str!("../../static/learn/en/SUMMARY.md");
    contents.lines().filter_map(|line| line.split_once("](")?.1.strip_suffix(".md)")).collect()
}

/// Script prelude that binds `inner` to the document of the first figure's iframe.
const FIRST_FIGURE_PRELUDE: &str = "const inner = document.querySelector('switchyard-figure').shadowRoot.querySelector('iframe')?.contentDocument;";

/// Script that returns the URLs of all resources that the page has loaded.
const LIST_LOADED_URLS: &str =
    "return performance.getEntriesByType('resource').map(entry => entry.name)";
const HORIZONTAL_OVERFLOW: &str =
    "return document.documentElement.scrollWidth - document.documentElement.clientWidth";

async fn open(page: &Page, path: &str) -> Result<()> {
    Ok(page.client.goto(&format!("{}learn/{path}", page.address)).await?)
}

/// Opens a lesson and skips its questions, so that all of it is shown.
async fn open_unfolded(page: &Page, path: &str) -> Result<()> {
    open(page, path).await?;
    let skip = "document.querySelectorAll('.skip-question').forEach(button => button.click())";
    page.evaluate(skip, Vec::new()).await
}

/// Emulates a colour scheme and a reduced-motion preference. The latter decides whether figures
/// start automatically.
async fn set_preferences(page: &Page, theme: &str, motion: &str) -> Result<()> {
    let features = [("prefers-color-scheme", theme), ("prefers-reduced-motion", motion)];
    let features = features.map(|(name, value)| json!({ "name": name, "value": value }));
    page.devtools_command("Emulation.setEmulatedMedia", json!({ "features": features }))
        .await
        .map(drop)
}

#[tokio::test]
#[ignore = "with --all"]
async fn axe_finds_nothing_on_any_lesson() -> Result<()> {
    let Some(axe) = axe_source()? else { return Ok(()) };
    with_page("axe_on_lessons", async |page| {
        for (folder, scheme) in [("en", "light"), ("zh", "dark")] {
            set_preferences(page, scheme, "reduce").await?;
            for name in pages() {
                open_unfolded(page, &format!("{folder}/{name}.html")).await?;
                // A question without its link shows the answer without running a figure.
                let expand_details =
                    "document.querySelectorAll('.question > .open').forEach(one => one.remove());
                    document.querySelectorAll('details').forEach(one => one.open = true)";
                page.client.execute(expand_details, Vec::new()).await?;
                check_accessibility(page, &axe, &format!("{folder}/{name}")).await?;
            }
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn lessons_fit_every_screen_and_load_no_wasm() -> Result<()> {
    with_page("lessons_fit", async |page| {
        set_preferences(page, "light", "reduce").await?;
        for name in sample_evenly(2, pages()) {
            for (width, folder) in [(1440, "en"), (768, "zh"), (390, "en"), (320, "zh")] {
                page.set_viewport(width, 800).await?;
                open(page, &format!("{folder}/{name}.html")).await?;
                let overflow = page.evaluate::<i32>(HORIZONTAL_OVERFLOW, Vec::new()).await?;
                ensure!(overflow <= 0, "{folder}/{name} is {overflow} px wider than {width}");
                let loaded = page.evaluate::<Vec<String>>(LIST_LOADED_URLS, Vec::new()).await?;
                ensure!(
                    loaded.iter().all(|file| !file.contains(".wasm")),
                    "{folder}/{name} loads {loaded:?}"
                );
            }
        }
        Ok(())
    })
    .await
}

/// Checks that every figure and question fits a laptop's window with its controls and its caption.
async fn check_figures_fit(page: &Page, is_running: bool) -> Result<()> {
    const BOXES: &str = "document.querySelectorAll('main > figure, .question')";
    set_preferences(page, "light", "reduce").await?;
    page.set_viewport(1366, 650).await?;
    let mut problems = Vec::new();
    for name in sample_evenly(3, pages()) {
        for folder in ["en", "zh"] {
            open_unfolded(page, &format!("{folder}/{name}.html")).await?;
            let prepare = format!("{} return {BOXES}.length", include_str!("lessons/fit.js"));
            let count: usize = page.evaluate(&prepare, Vec::new()).await?;
            ensure!(count > 0 || name == "index", "{name} has no figure");
            for index in 0..count {
                let measure = format!("return fitProblems({BOXES}[{index}], {is_running})");
                let found: Vec<String> = page.evaluate(&measure, Vec::new()).await?;
                problems.extend(found.iter().map(|it| format!("{folder}/{name}, {index}: {it}")));
            }
        }
    }
    ensure!(problems.is_empty(), "{}", problems.join("\n"));
    Ok(())
}

#[tokio::test]
async fn every_still_figure_fits_a_laptop_window() -> Result<()> {
    with_page("stills_fit", async |page| check_figures_fit(page, false).await).await
}

#[tokio::test]
#[ignore = "with --all"]
async fn every_running_figure_fits_a_laptop_window() -> Result<()> {
    with_page("running_figures_fit", async |page| check_figures_fit(page, true).await).await
}

#[tokio::test]
async fn the_address_of_a_moved_section_leads_to_its_new_lesson() -> Result<()> {
    let anchors = include_str!("../../static/learn/anchors.txt").lines();
    let moved = anchors.filter(|line| !line.starts_with('#') && line.contains(".html#"));
    let moved = sample_evenly(2, moved);
    ensure!(!moved.is_empty());
    with_page("moved_section", async |page| {
        set_preferences(page, "light", "reduce").await?;
        for line in &moved {
            let words: Vec<_> = line.split(' ').collect();
            let [lesson, target, anchor, ..] = words[..] else { bail!("{line}") };
            open(page, &format!("{lesson}#{anchor}")).await?;
            let has_arrived = format!(
                "decodeURI(location.href).endsWith('/{target}') && one(':target')?.checkVisibility()"
            );
            page.wait_for_js(line, &has_arrived).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_solved_lesson_does_not_tick_its_namesake_in_the_manual() -> Result<()> {
    with_page("lesson_ticks", async |page| {
        open(page, "en/index.html").await?;
        let solve = "localStorage.setItem('switchyard.learn', JSON.stringify({'retries-code': 'a'}))";
        page.evaluate::<()>(solve, Vec::new()).await?;
        for (path, expected) in [("zh/index.html", true), ("../manual/en/retries.html", false)] {
            open(page, path).await?;
            let is_ticked = "return !!document.querySelector('.contents [href^=retries]').querySelector('.done')";
            ensure!(page.evaluate::<bool>(is_ticked, Vec::new()).await? == expected, "{path}");
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_node_of_a_raft_lesson_is_crashed_from_its_card() -> Result<()> {
    with_page("lesson_crash", async |page| {
        set_preferences(page, "light", "reduce").await?;
        open(page, "en/election.html").await?;
        let start = "const figure = document.querySelector('switchyard-figure');
            figure.scrollIntoView(); return figure.start().then(() => null)";
        page.evaluate::<()>(start, Vec::new()).await?;
        for part in ["[data-touch=replica-1]", "[data-testid=card-crash]", "[data-touch=replica-1][data-health=crashed]"] {
            let click = format!(
                "{FIRST_FIGURE_PRELUDE} return inner.querySelector('{part}')?.dispatchEvent(new inner.defaultView.MouseEvent('click', {{bubbles: true}}))"
            );
            page.wait_for(part, async || page.evaluate::<Option<bool>>(&click, Vec::new()).await).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_running_figure_shows_only_its_parts_and_follows_the_command() -> Result<()> {
    with_page("lesson_parts", async |page| {
        set_preferences(page, "light", "reduce").await?;
        open(page, "en/log.html").await?;
        let start = "const figure = document.querySelector('switchyard-figure');
            figure.scrollIntoView(); return figure.seek('125ms').then(() => null)";
        page.evaluate::<()>(start, Vec::new()).await?;
        let read = format!("{FIRST_FIGURE_PRELUDE} return inner.body.textContent");
        let poll = async || {
            let text: String = page.evaluate(&read, Vec::new()).await?;
            Ok(text.contains("The client sends “A” to n1.").then_some(()))
        };
        page.wait_for("the caption", poll).await?;
        let read = format!(
            "{FIRST_FIGURE_PRELUDE} return [...inner.querySelectorAll('.stage svg text')].map((it) => it.textContent)"
        );
        let labels: Vec<String> = page.evaluate(&read, Vec::new()).await?;
        ensure!(labels.iter().any(|label| label == "Client"), "{labels:?}");
        ensure!(!labels.iter().any(|label| label.contains("term")), "{labels:?}");
        Ok(())
    })
    .await
}

/// Scrolls the top of the first figure to this `share` of the window's height, and returns whether
/// the figure then begins to load.
async fn starts_after_scrolling(page: &Page, share: f64) -> Result<bool> {
    let script = "const figure = document.querySelector('switchyard-figure');
        scrollBy(0, figure.getBoundingClientRect().top - arguments[0] * innerHeight);
        return new Promise(done => setTimeout(() => done(!!figure.shadowRoot.querySelector('iframe')), 1000))";
    page.evaluate(script, vec![json!(share)]).await
}

#[tokio::test]
#[ignore = "with --all"]
async fn first_figure_autoplays_unless_motion_is_reduced() -> Result<()> {
    with_page("lesson_opens", async |page| {
        page.install_virtual_clock(100).await?;
        set_preferences(page, "light", "reduce").await?;
        open(page, "en/queues.html").await?;
        ensure!(!starts_after_scrolling(page, 0.2).await?, "motion is reduced");
        set_preferences(page, "light", "no-preference").await?;
        page.set_viewport(1366, 400).await?;
        open(page, "zh/queues.html").await?;
        ensure!(!starts_after_scrolling(page, 0.8).await?, "the text before it is being read");
        ensure!(starts_after_scrolling(page, 0.2).await?);
        let plays = format!("{FIRST_FIGURE_PRELUDE} return inner?.querySelector('.page')?.dataset.playing === 'true'");
        page.wait_for("the figure to play", async || Ok(page.evaluate::<bool>(&plays, Vec::new()).await?.then_some(())))
            .await
    })
    .await
}

#[tokio::test]
async fn a_slider_shows_another_run_and_a_guess_is_kept() -> Result<()> {
    with_page_under("lesson_guess", "switchyard/", async |page| {
        set_preferences(page, "light", "reduce").await?;
        open(page, "en/queues.html").await?;
        let shown = "return document.querySelector('[data-slider]').innerText";
        let before = page.evaluate::<String>(shown, Vec::new()).await?;
        page.client.find(Locator::Css("[data-slider] [type=range]")).await?.send_keys(&Key::End.to_string()).await?;
        let after = page.evaluate::<String>(shown, Vec::new()).await?;
        let last = "return document.querySelector('[data-slider] .variant:last-of-type').checkVisibility()";
        ensure!(before != after && page.evaluate::<bool>(last, Vec::new()).await?, "{before}\n{after}");

        page.wait_for_js("the rest to be folded", "!one('.exercise').checkVisibility()").await?;
        // A question without a figure reveals its answer immediately.
        let guess = "const question = document.querySelector('.question'); question.querySelector('.open')?.remove();
            question.querySelector(`input:not([value='${question.querySelector('details').dataset.right}'])`).click();
            question.querySelector('summary').click()";
        page.client.execute(guess, Vec::new()).await?;
        let guessed = "return document.querySelector('.question').dataset.guessed || ''";
        let is_marked_wrong =
            async || Ok((page.evaluate::<String>(guessed, Vec::new()).await? == "wrong").then_some(()));
        page.wait_for("the verdict", is_marked_wrong).await?;
        open(page, "en/queues.html").await?;
        ensure!(page.evaluate::<String>(guessed, Vec::new()).await? == "wrong", "the guess is kept");
        let ticks =
            page.evaluate::<usize>("return document.querySelectorAll('.contents .done').length", Vec::new()).await?;
        ensure!(ticks == 0, "a guess solves no exercise, and {ticks} lessons are ticked");
        let unfolded = "one('.question').nextElementSibling.checkVisibility()";
        page.wait_for_js("the cross on the guess", &format!("{unfolded} && one('label.guess:not(.right) :checked')"))
            .await?;

        open(page, "en/log.html").await?;
        page.client.find(Locator::Css(".skip-question")).await?.click().await?;
        page.wait_for_js("what follows a skipped question", unfolded).await?;
        open(page, "en/log.html").await?;
        page.wait_for_js("the same after a reload", unfolded).await?;
        open(page, "en/print.html").await?;
        page.wait_for_js(
            "the script of the page for printing",
            "one('.knob [type=range]:disabled') && !one('figure switchyard-figure')",
        )
        .await?;
        open(page, "en/partition.html#words-and-signs").await?;
        page.wait_for_js("the section of an old address", "one('#summary').checkVisibility() && scrollY > 0").await
    })
    .await
}

#[tokio::test]
async fn a_slider_acts_on_the_figure_that_runs() -> Result<()> {
    with_page("lesson_varies", async |page| {
        set_preferences(page, "light", "reduce").await?;
        open(page, "en/turns.html").await?;
        let change_variant = "const [done] = arguments, box = document.querySelector('[data-slider]');
            const figure = box.querySelector('switchyard-figure'), frame = () => figure.shadowRoot.querySelector('iframe');
            // It plays once it is ready, so the seek comes after that.
            figure.state().then(() => figure.seek('9s')).then(async (before) => {
                const first = frame();
                [...box.querySelectorAll('[type=radio]')].at(-1).click();
                await new Promise((next) => setTimeout(next));
                const after = await figure.state();
                done([first === frame(), before.view.now === after.view.now, before.fingerprint !== after.fingerprint]);
            })";
        page.wait_for_js("the element", "customElements.get('switchyard-figure')").await?;
        let checks = page.client.execute_async(change_variant, Vec::new()).await?;
        ensure!(checks == serde_json::json!([true, true, true]), "the same frame, the same moment, another run: {checks}");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn after_a_prediction_the_figure_runs_on_to_the_answer() -> Result<()> {
    with_page("lesson_runs_on", async |page| {
        page.install_virtual_clock(100).await?;
        set_preferences(page, "light", "reduce").await?;
        open(page, "en/partition.html").await?;
        let guess = "document.querySelector('.question input[value=\"0\"]').click();
            document.querySelector('.question summary').click()";
        page.client.execute(guess, Vec::new()).await?;
        let waits = "one('.question switchyard-figure') && !one('.answer').checkVisibility()";
        page.wait_for_js("the answer to wait for the figure", waits).await?;
        let read_state = "const question = document.querySelector('.question');
            const inner = question.querySelector('switchyard-figure')?.shadowRoot.querySelector('iframe')?.contentDocument;
            const time = inner?.querySelector('[data-testid=time]')?.dataset.time ?? '';
            const playing = inner?.querySelector('.page')?.dataset.playing === 'true';
            return [time, playing]";
        let state = async || page.evaluate::<(String, bool)>(read_state, Vec::new()).await;
        let playing = async || Ok(Some(state().await?).filter(|(_, is_playing)| *is_playing));
        let (first_time, _) = page.wait_for("the figure to run", playing).await?;
        // The virtual clock holds the figure back, as a slow computer would.
        page.wait_for_js("the answer", "one('.answer').checkVisibility()").await?;
        page.grant_time(u32::MAX).await?;
        let stopped = async || Ok(Some(state().await?).filter(|(_, is_playing)| !is_playing));
        let (last_time, _) = page.wait_for("the figure to stop", stopped).await?;
        ensure!(last_time > first_time, "{first_time} {last_time}");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_lessons_open_in_the_language_that_was_chosen() -> Result<()> {
    with_page("lesson_language", async |page| {
        let wait_for_path = async |path: &str| {
            let script = "return location.pathname";
            let has_arrived = async || {
                Ok(page.evaluate::<String>(script, Vec::new()).await?.ends_with(path).then_some(()))
            };
            page.wait_for(path, has_arrived).await
        };
        open(page, "").await?;
        wait_for_path("/learn/en/index.html").await?;
        open(page, "en/log.html").await?;
        page.client.execute("document.querySelector('[data-lang]').click()", Vec::new()).await?;
        wait_for_path("/learn/zh/log.html").await?;
        open(page, "").await?;
        wait_for_path("/learn/zh/index.html").await
    })
    .await
}
