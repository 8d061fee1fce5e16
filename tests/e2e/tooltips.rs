//! Tooltips of terms and metrics, and the names of opened files.

use anyhow::{Context, Result, ensure};
use serde_json::json;

use crate::{
    files::open_file,
    harness::{Page, with_page},
};

/// Script that returns the centre of the first visible glossary term that contains the given text.
const LOCATE_TERM_SCRIPT: &str = "
const term = [...document.querySelectorAll('.term')].find((term) => term.textContent.includes(arguments[0]) && term.checkVisibility());
term?.scrollIntoView({ block: 'center', behavior: 'instant' });
const box = term?.getBoundingClientRect();
return box ? [box.x + box.width / 2, box.y + box.height / 2] : null;";

async fn expect_tooltip(page: &Page, term: &str, by_touch: bool, expected: &str) -> Result<()> {
    let locate =
        async || page.evaluate::<Option<(f64, f64)>>(LOCATE_TERM_SCRIPT, vec![json!(term)]).await;
    let (x, y) = page.wait_for(term, locate).await?;

    if by_touch {
        page.devtools_command("Emulation.setTouchEmulationEnabled", json!({ "enabled": true }))
            .await?;
        for (kind, points) in [("touchStart", json!([{ "x": x, "y": y }])), ("touchEnd", json!([]))]
        {
            page.devtools_command(
                "Input.dispatchTouchEvent",
                json!({ "type": kind, "touchPoints": points }),
            )
            .await?;
        }
        page.devtools_command("Emulation.setTouchEmulationEnabled", json!({ "enabled": false }))
            .await?;
    } else {
        page.devtools_command(
            "Input.dispatchMouseEvent",
            json!({ "type": "mouseMoved", "x": x, "y": y }),
        )
        .await?;
    }

    page.expect_text("peek", &[term, expected])
        .await
        .with_context(|| format!("{term}, finger: {by_touch}"))?;

    page.devtools_command(
        "Input.dispatchMouseEvent",
        json!({ "type": "mouseMoved", "x": 2, "y": 2 }),
    )
    .await
    .map(drop)
}

#[tokio::test]
#[ignore = "with --all"]
async fn metrics_show_their_formulas_and_bars_their_task_names() -> Result<()> {
    with_page("figures_say_their_formulas", async |page| {
        page.open_default().await?;
        open_file(page, "three.csv", b"process,arrival,burst\nAlice,0,4\nBob,1,3\nCarol,2,5\n").await?;
        page.expect_text("note", &["three.csv was opened"]).await?;
        ensure!(page.text("banner").await?.is_none(), "nothing went wrong");
        page.press(&[fantoccini::key::Key::End]).await?;
        page.click("tab-gantt").await?;
        let names =
            "return [...document.querySelectorAll('.span-names text')].map((name) => name.textContent).join(' ')";
        page.wait_for("the names on the bars", async || {
            Ok((page.evaluate::<String>(names, vec![]).await? == "Alice Bob Carol").then_some(()))
        })
        .await?;

        page.click("tab-metrics").await?;
        for by_touch in [false, true] {
            expect_tooltip(page, "time to start", by_touch, "first start − arrival").await?;
            expect_tooltip(page, "wait", by_touch, "turnaround − the time in which the task runs").await?;
        }
        page.type_text("v").await?;
        expect_tooltip(page, "mean wait", false, "turnaround −").await?;
        page.type_text("v").await?;
        page.type_text("y").await?;
        expect_tooltip(page, "Waiting", true, "turnaround − burst").await
    })
    .await
}
