//! Tests that every scenario's text is legible as rendered by the browser. Overlapping text is
//! covered by the unit tests of the code that draws the scenarios' SVG pictures.

use crate::harness::with_page;
use anyhow::{Result, ensure};
use switchyard_api::{builtin, clock::Time, link};

/// Script that returns the visible texts that are under 11 px after scaling, or that end in an
/// ellipsis within an SVG.
const FIND_ILLEGIBLE_TEXT: &str =
    "const texts = document.evaluate('//*[@id=\"playground\"]//text()[normalize-space()]', document, null, 7);
    return Array.from({ length: texts.snapshotLength }, (_, index) => texts.snapshotItem(index)).flatMap((node) => {
        const [parent, text] = [node.parentElement, node.data.trim()];
        if (!parent.checkVisibility({ visibilityProperty: true }) || parent.closest('.unseen')) return [];
        const scale = parent instanceof SVGElement ? parent.getScreenCTM().a : 1;
        const size = scale * parseFloat(getComputedStyle(parent).fontSize);
        if (size > 0 && size < 10.95 && /[\\p{L}\\d]/u.test(text)) return [`${text}: ${size.toFixed(1)} px`];
        return parent instanceof SVGElement && text.length > 1 && text.endsWith('…') ? [text] : [];
    })";

#[tokio::test]
#[ignore = "with --all"]
async fn no_text_is_too_small_or_cut_on_a_laptop_or_a_phone() -> Result<()> {
    with_page("legible", async |page| {
        page.simulate_first_visit().await?;
        page.open_default().await?;
        let mut illegible_texts = Vec::new();
        for (width, height) in [(1366, 650), (390, 664)] {
            page.set_viewport(width, height).await?;
            for (key, _) in builtin::SCENARIOS {
                let scenario = builtin::scenario(key).expect("the scenario is built in");
                let at = Time(scenario.until.map_or(u64::MAX, |until| until.0 / 2).min(25_000_000));
                let mut shared = link::RunLink::from_scenario(scenario);
                shared.at = at;
                let show = "const [link, done] = arguments; location.hash = link;
                    addEventListener('hashchange', () => setTimeout(() => requestAnimationFrame(() => done()), 200), { once: true })";
                page.client.execute_async(show, vec![shared.encode().into()]).await?;

                // A longer headline shrinks the picture until the page has drawn it anew.
                let mut found: Vec<String> = Vec::new();
                let waited = page.wait_for("legible text", async || {
                    found = page.evaluate(FIND_ILLEGIBLE_TEXT, Vec::new()).await?;
                    Ok(found.is_empty().then_some(()))
                })
                .await;
                if found.is_empty() {
                    waited?;
                }
                illegible_texts.extend(found.iter().map(|text| format!("{key} at {width} px: {text}")));
            }
        }
        ensure!(illegible_texts.is_empty(), "{}", illegible_texts.join("\n"));
        Ok(())
    })
    .await
}
