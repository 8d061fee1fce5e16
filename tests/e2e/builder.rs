//! Tests of the scenario builder as a new user would use it: in a few actions and without writing
//! YAML.

use anyhow::{Result, ensure};
use fantoccini::actions::{InputSource as _, MOUSE_BUTTON_LEFT, MouseActions, PointerAction};
use fantoccini::key::Key;
use std::time::Duration;

use crate::accessibility::{axe_source, check_accessibility};
use crate::harness::{Page, with_page};

async fn fill_and_submit(page: &Page, id: &str, text: &str) -> Result<()> {
    page.fill(id, text).await?;
    page.press(&[Key::Enter]).await
}

async fn wait_for_search(page: &Page) -> Result<()> {
    page.find("build-use").await?;
    page.wait_for_js("the search ends", "!document.querySelector('[data-testid=build-progress]')")
        .await
}

#[tokio::test]
async fn builder_sizes_a_tier_with_a_slow_server_and_shares_the_answer_by_link() -> Result<()> {
    with_page("builder_servers", async |page| {
        page.open_and_pause().await?;
        let add_server = "nodes.0.count-more";
        page.click_all(&[
            "new",
            "template-server",
            add_server,
            add_server,
            "build-slow",
            "build-clients",
        ])
        .await?;
        fill_and_submit(page, "workload.0.arrivals.poisson.rate", "10").await?;
        page.expect_text("build-tiers", &["10 /s", "server3"]).await?;
        page.expect_text("build-headline", &["server1 is the bottleneck"]).await?;

        fill_and_submit(page, "goal-max", "900 ms").await?;
        page.expect_text("build-verdict", &["Not met"]).await?;
        page.click("build-find").await?;
        wait_for_search(page).await?;
        let answer = page
            .expect_text("build-answer", &["The fewest", "5 of 5 seeds", "confidence interval"])
            .await?;
        if let Some(axe) = axe_source()? {
            check_accessibility(page, &axe, "the builder").await?;
        }
        page.click("share").await?;
        let second_page = page.open_another_browser().await?;
        second_page.client.goto(page.client.current_url().await?.as_str()).await?;
        wait_for_search(&second_page).await?;
        ensure!(second_page.expect_text("build-answer", &["The fewest"]).await? == answer);
        second_page.click("build-use").await?;
        second_page.expect_text("build-verdict", &["Met"]).await.map(drop)
    })
    .await
}

#[tokio::test]
async fn tiers_and_faults_are_edited_by_mouse_and_keys_and_undone() -> Result<()> {
    with_page("builder_edits", async |page| {
        page.open_and_pause().await?;
        page.click_all(&["new", "template-server", "build-crash", "add-behind-server"]).await?;
        fill_and_submit(page, "tier-name", "store").await?;
        page.find("tier-store").await?;
        page.select_option("add-call", "server").await?;
        page.expect_text("banner", &["was not made", "cycle"]).await?;
        page.click("dismiss").await?;

        let expect_bar_label = async |expected: &str| {
            let condition =
                format!("document.querySelector('[data-testid=fault-bar]').ariaLabel.includes('{expected}')");
            page.wait_for_js(expected, &condition).await
        };
        expect_bar_label("0:15").await?;
        let is_visible = "getComputedStyle(document.querySelector('[data-testid=fault-bar]')).overflow === 'visible'";
        page.wait_for_js("the name beside the bar to be seen", is_visible).await?;
        let duration = Some(Duration::ZERO);
        let (_, _, width, _) = page.find("scrubber").await?.rectangle().await?;
        let drag = MouseActions::new("mouse".to_owned())
            .then(PointerAction::MoveToElement { element: page.find("fault-bar").await?, duration, x: -6.0, y: 0.0 })
            .then(PointerAction::Down { button: MOUSE_BUTTON_LEFT })
            .then(PointerAction::MoveBy { duration, x: (width / 4.0).round(), y: 0.0 })
            .then(PointerAction::Up { button: MOUSE_BUTTON_LEFT });
        page.client.perform_actions(drag).await?;
        expect_bar_label("0:30").await?;
        page.press_with_shift(Key::Right).await?;
        expect_bar_label("down for 3").await?;
        page.press_with_control('z').await?;
        page.press_with_control('z').await?;
        expect_bar_label("0:15").await?;

        page.click_all(&["tier-server", "build-crash"]).await?;
        page.set_viewport(390, 664).await?;
        let is_short = "/^server1?$/.test(document.querySelector('[data-testid=fault-bar]').textContent)";
        page.wait_for_js("a bar with little room to name only its node", is_short).await?;
        page.set_viewport(1440, 900).await?;

        page.click("build-yaml").await?;
        page.wait_for_js(
            "the text",
            "document.querySelector('[data-testid=editor-text]')?.value.includes('calls: store')",
        )
        .await
    })
    .await
}

#[tokio::test]
async fn going_to_a_scenario_closes_the_templates() -> Result<()> {
    with_page("builder_leave", async |page| {
        page.open("#build").await?;
        page.find("template-server").await?;
        page.evaluate::<()>("location.hash = 'chained'", Vec::new()).await?;
        page.wait_for_js("the templates to close", "!one('dialog[open]')").await
    })
    .await
}

#[tokio::test]
async fn the_goal_stays_in_view_on_a_phone_while_a_tier_is_edited() -> Result<()> {
    with_page("builder_phone", async |page| {
        page.set_viewport(390, 664).await?;
        page.open("#build").await?;
        page.click_all(&["template-server", "tier-server", "nodes.0.count-more"]).await?;
        let is_in_view = "['goal-max', 'build-verdict'].every((id) => {
            const part = one(`[data-testid=${id}]`);
            const box = part.getBoundingClientRect();
            return document.elementFromPoint(box.x + 10, box.y + box.height / 2) === part;
        })";
        page.wait_for_js("the goal and its verdict to be in view", is_in_view).await
    })
    .await
}
