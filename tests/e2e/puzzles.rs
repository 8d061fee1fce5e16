//! Tests a lesson on consistency: a diagram is stepped through, and a multiple-choice puzzle is
//! solved by mouse.

use anyhow::{Result, ensure};
use fantoccini::Locator;
use switchyard_api::exercise::puzzle;

use crate::harness::with_page;

#[tokio::test]
#[ignore = "with --all"]
async fn a_picture_steps_and_a_puzzle_is_solved_by_mouse() -> Result<()> {
    with_page("puzzle", async |page| {
        page.client.goto(&format!("{}learn/en/quorums.html", page.address)).await?;
        page.client.find(Locator::Css(".stepper input")).await?.click().await?;
        let faded = page
            .evaluate::<bool>("return !!document.querySelector('[data-stop].later')", Vec::new())
            .await?;
        ensure!(faded, "the events after the middle of the slider are faded");

        page.client.execute("location.hash = 'exercise'", Vec::new()).await?;
        page.wait_for_js("the puzzle to be unfolded", "one('.puzzle').checkVisibility()").await?;
        let read_completion_code =
            "return document.querySelector('.puzzle .code code').textContent";
        for option in ["[name=quorums-choice0][value='1']", "[name=quorums-choice1][value='2']"] {
            ensure!(
                page.evaluate::<String>(read_completion_code, Vec::new()).await?.is_empty(),
                "there is a code before {option}"
            );
            page.client.find(Locator::Css(option)).await?.click().await?;
        }
        let code = page.evaluate::<String>(read_completion_code, Vec::new()).await?;
        ensure!(puzzle::verify(&code) == Ok("quorums"), "{code:?}");
        Ok(())
    })
    .await
}
