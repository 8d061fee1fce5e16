//! The lessons in a browser: they fit every screen, axe-core finds nothing, and guesses are kept.

use anyhow::{Result, ensure};
use fantoccini::{Locator, key::Key};
use serde_json::json;

use crate::access::{axe, look};
use crate::harness::{Page, few, visit, visit_under};

/// The start and every lesson.
fn pages() -> Vec<&'static str> {
    let contents = include_str!("../../static/learn/en/SUMMARY.md");
    contents.lines().filter_map(|line| line.split_once("](")?.1.strip_suffix(".md)")).collect()
}

/// The document of the first figure's frame, as `inner`.
const FIRST: &str =
    "const inner = document.querySelector('switchyard-figure').shadowRoot.querySelector('iframe')?.contentDocument;";

/// Everything that a page loaded, and whether it is wider than its window.
const LOADED: &str = "return performance.getEntriesByType('resource').map(entry => entry.name)";
const WIDER: &str = "return document.documentElement.scrollWidth - document.documentElement.clientWidth";

async fn open(page: &Page, path: &str) -> Result<()> {
    Ok(page.client.goto(&format!("{}learn/{path}", page.address)).await?)
}

/// A reader with this theme, for whom figures start by themselves or not.
async fn reader(page: &Page, theme: &str, motion: &str) -> Result<()> {
    let features = [("prefers-color-scheme", theme), ("prefers-reduced-motion", motion)];
    let features = features.map(|(name, value)| json!({ "name": name, "value": value }));
    page.chromium("Emulation.setEmulatedMedia", json!({ "features": features })).await.map(drop)
}

#[tokio::test]
#[ignore = "with --all"]
async fn axe_finds_nothing_on_any_lesson() -> Result<()> {
    let Some(axe) = axe()? else { return Ok(()) };
    visit("axe_on_lessons", async |page| {
        for (folder, scheme) in [("en", "light"), ("zh", "dark")] {
            reader(page, scheme, "reduce").await?;
            for name in pages() {
                open(page, &format!("{folder}/{name}.html")).await?;
                let all = "document.querySelectorAll('details').forEach(one => one.open = true)";
                page.client.execute(all, Vec::new()).await?;
                look(page, &axe, &format!("{folder}/{name}")).await?;
            }
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn lessons_fit_every_screen_and_load_no_wasm() -> Result<()> {
    visit("lessons_fit", async |page| {
        reader(page, "light", "reduce").await?;
        for name in few(2, pages()) {
            for (width, folder) in [(1440, "en"), (768, "zh"), (390, "en"), (320, "zh")] {
                page.size(width, 800).await?;
                open(page, &format!("{folder}/{name}.html")).await?;
                let wider = page.ask::<i32>(WIDER, Vec::new()).await?;
                ensure!(wider <= 0, "{folder}/{name} is {wider} px wider than {width}");
                let loaded = page.ask::<Vec<String>>(LOADED, Vec::new()).await?;
                ensure!(loaded.iter().all(|file| !file.contains(".wasm")), "{folder}/{name} loads {loaded:?}");
            }
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_first_figure_plays_by_itself_unless_motion_is_unwelcome() -> Result<()> {
    visit("lesson_opens", async |page| {
        page.virtual_clock(100).await?;
        reader(page, "light", "reduce").await?;
        open(page, "en/shortest.html").await?;
        ensure!(!page.ask::<bool>("return !!document.querySelector('[autoplay]')", Vec::new()).await?);
        reader(page, "light", "no-preference").await?;
        open(page, "en/shortest.html").await?;
        let plays = format!("{FIRST} return inner?.querySelector('.page')?.dataset.playing === 'true'");
        page.until("the figure to play", async || Ok(page.ask::<bool>(&plays, Vec::new()).await?.then_some(()))).await
    })
    .await
}

#[tokio::test]
async fn a_slider_shows_another_run_and_a_guess_is_kept() -> Result<()> {
    visit_under("lesson_guess", "switchyard/", async |page| {
        reader(page, "light", "reduce").await?;
        open(page, "en/queues.html").await?;
        let shown = "return document.querySelector('[data-slider]').innerText";
        let before = page.ask::<String>(shown, Vec::new()).await?;
        page.client.find(Locator::Css("[data-slider] [type=range]")).await?.send_keys(&Key::End.to_string()).await?;
        let after = page.ask::<String>(shown, Vec::new()).await?;
        let last = "return document.querySelector('[data-slider] .variant:last-of-type').checkVisibility()";
        ensure!(before != after && page.ask::<bool>(last, Vec::new()).await?, "{before}\n{after}");

        page.holds("the rest to be folded", "!one('.exercise').checkVisibility()").await?;
        // Without its picture a question is answered at once.
        let guess = "const question = document.querySelector('.question'); question.querySelector('.open')?.remove();
            question.querySelector(`input:not([value='${question.querySelector('details').dataset.right}'])`).click();
            question.querySelector('summary').click()";
        page.client.execute(guess, Vec::new()).await?;
        let guessed = "return document.querySelector('.question').dataset.guessed || ''";
        let told = async || Ok((page.ask::<String>(guessed, Vec::new()).await? == "wrong").then_some(()));
        page.until("the verdict", told).await?;
        open(page, "en/queues.html").await?;
        ensure!(page.ask::<String>(guessed, Vec::new()).await? == "wrong", "the guess is kept");
        let ticks = page.ask::<usize>("return document.querySelectorAll('.contents .done').length", Vec::new()).await?;
        ensure!(ticks == 0, "a guess solves no exercise, and {ticks} lessons are ticked");
        let unfolded = "one('.question').nextElementSibling.checkVisibility()";
        page.holds("the cross on the guess", &format!("{unfolded} && one('label.guess:not(.right) :checked')")).await?;

        open(page, "en/log.html").await?;
        page.client.find(Locator::Css(".skip-question")).await?.click().await?;
        page.holds("what follows a skipped question", unfolded).await?;
        open(page, "en/log.html").await?;
        page.holds("the same after a reload", unfolded).await?;
        open(page, "en/print.html").await?;
        page.holds(
            "the script of the page for printing",
            "one('.knob [type=range]:disabled') && !one('figure switchyard-figure')",
        )
        .await?;
        open(page, "en/partition.html#words-and-signs").await?;
        page.holds("the section of an old address", "one('#summary').checkVisibility() && scrollY > 0").await
    })
    .await
}

#[tokio::test]
async fn a_slider_acts_on_the_figure_that_runs() -> Result<()> {
    visit("lesson_varies", async |page| {
        reader(page, "light", "reduce").await?;
        open(page, "en/turns.html").await?;
        let turn = "const [done] = arguments, box = document.querySelector('[data-slider]');
            const figure = box.querySelector('switchyard-figure'), frame = () => figure.shadowRoot.querySelector('iframe');
            // It plays once it is ready, so the seek comes after that.
            figure.state().then(() => figure.seek('9s')).then(async (before) => {
                const first = frame();
                [...box.querySelectorAll('[type=radio]')].at(-1).click();
                await new Promise((next) => setTimeout(next));
                const after = await figure.state();
                done([first === frame(), before.view.now === after.view.now, before.fingerprint !== after.fingerprint]);
            })";
        page.holds("the element", "customElements.get('switchyard-figure')").await?;
        let kept = page.client.execute_async(turn, Vec::new()).await?;
        ensure!(kept == serde_json::json!([true, true, true]), "the same frame, the same moment, another run: {kept}");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn after_a_prediction_the_figure_runs_on_to_the_answer() -> Result<()> {
    visit("lesson_runs_on", async |page| {
        page.virtual_clock(100).await?;
        reader(page, "light", "reduce").await?;
        open(page, "en/partition.html").await?;
        let guess = "document.querySelector('.question input[value=\"0\"]').click();
            document.querySelector('.question summary').click()";
        page.client.execute(guess, Vec::new()).await?;
        // The answer stands below the figure when the run has come there, not before.
        let seen = "const question = document.querySelector('.question');
            const inner = question.querySelector('switchyard-figure')?.shadowRoot.querySelector('iframe')?.contentDocument;
            const time = inner?.querySelector('[data-testid=time]')?.textContent ?? '';
            const playing = inner?.querySelector('.page')?.dataset.playing === 'true';
            return [time, playing, question.querySelector('.answer').checkVisibility()]";
        let first = page.until("the figure to run", async || {
            Ok(Some(page.ask::<(String, bool, bool)>(seen, Vec::new()).await?).filter(|seen| seen.1))
        });
        let first = first.await?;
        ensure!(!first.2, "{first:?}");
        page.grant(u32::MAX).await?;
        let last = page.until("the answer", async || {
            Ok(Some(page.ask::<(String, bool, bool)>(seen, Vec::new()).await?).filter(|seen| seen.2))
        });
        let last = last.await?;
        ensure!(!last.1 && last.0 > first.0, "{first:?} {last:?}");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_lessons_open_in_the_language_that_was_chosen() -> Result<()> {
    visit("lesson_language", async |page| {
        let here = async |path: &str| {
            let script = "return location.pathname";
            let there = async || Ok(page.ask::<String>(script, Vec::new()).await?.ends_with(path).then_some(()));
            page.until(path, there).await
        };
        open(page, "").await?;
        here("/learn/en/index.html").await?;
        open(page, "en/log.html").await?;
        page.client.execute("document.querySelector('[data-lang]').click()", Vec::new()).await?;
        here("/learn/zh/log.html").await?;
        open(page, "").await?;
        here("/learn/zh/index.html").await
    })
    .await
}
