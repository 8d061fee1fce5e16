//! Tests of keyboard focus: the Gantt chart is one tab stop, and a `<select>` keeps the focus when
//! it is changed by keyboard.

use anyhow::{Context, Result, bail, ensure};
use fantoccini::key::Key;

use crate::harness::{Page, sample_evenly, with_page};

/// Upper bound on the number of tab stops on the page.
const MAX_TAB_STOPS: usize = 80;

#[tokio::test]
#[ignore = "with --all"]
async fn arrows_go_from_bar_to_bar() -> Result<()> {
    with_page("arrows_go_from_bar_to_bar", async |page| {
        page.open_and_pause().await?;
        page.click_timeline(0.15).await?;
        page.click("tab-gantt").await?;
        let first = tab_to_bar(page).await?;
        page.press(&[Key::Tab]).await?;
        ensure!(focused_bar(page).await?.is_none(), "a second bar is a stop of the tab key");
        page.press_with_shift(Key::Tab).await?;
        ensure!(focused_bar(page).await?.as_ref() == Some(&first));

        // Move to the start of the row, along it, and to the adjacent row.
        // The snapshot records what the page displays, including the simulated time.
        let snapshot = page.snapshot().await?;
        page.press(&[Key::Home]).await?;
        let start = wait_for_other_bar(page, &first).await?;
        ensure!(
            start.node() == first.node() && start.start_time() < first.start_time(),
            "{first:?}, {start:?}"
        );
        page.press(&[Key::Right]).await?;
        let next = wait_for_other_bar(page, &start).await?;
        ensure!(
            next.node() == first.node() && next.start_time() > start.start_time(),
            "{start:?}, {next:?}"
        );
        page.press(&[if first.node() == "w1" { Key::Down } else { Key::Up }]).await?;
        let adjacent = wait_for_other_bar(page, &next).await?;
        ensure!(adjacent.node() != next.node(), "{next:?}, {adjacent:?}");
        ensure!(page.snapshot().await? == snapshot, "an arrow on a bar moved the time");

        // Enter seeks to the bar's start and shows its task in the inspector (the details panel),
        // without moving the focus.
        page.press(&[Key::Enter]).await?;
        let after_seek = page.wait_for("the bar's start", async || {
            Ok(Some(page.snapshot().await?).filter(|current| *current != snapshot))
        });
        ensure!(after_seek.await?.time == adjacent.start_time(), "{adjacent:?}");
        page.expect_text("inspector", &[adjacent.task()]).await?;
        ensure!(
            focused_bar(page).await?.as_ref() == Some(&adjacent),
            "{:?}",
            focused_bar(page).await?
        );
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_chooser_keeps_the_focus_of_the_keyboard() -> Result<()> {
    with_page("a_chooser_keeps_the_focus_of_the_keyboard", async |page| {
        page.open_default().await?;
        // The policy selectors are only shown when there are tasks.
        page.choose_scenario("convoy-fcfs").await?;
        page.set_playing(false).await?;
        // The selectors are listed in tab order.
        for test_id in sample_evenly(1, ["queue-policy", "balance-policy"]) {
            tab_to(page, test_id).await?;
            let before: String = page.evaluate(READ_FOCUSED_VALUE, Vec::new()).await?;
            page.press(&[Key::Down]).await?;
            let changed = async || {
                Ok((page.evaluate::<String>(READ_FOCUSED_VALUE, Vec::new()).await? != before)
                    .then_some(()))
            };
            page.wait_for(&format!("{test_id} to change"), changed).await?;
            ensure!(
                focused_test_id(page).await? == test_id,
                "the focus went from {test_id} to {:?}",
                focused_test_id(page).await?
            );
        }
        Ok(())
    })
    .await
}

/// The ARIA label of a Gantt bar, such as `T3 on w1, 0:01.000 to 0:02.500`.
#[derive(Debug, PartialEq)]
struct Bar(String);

impl Bar {
    fn task(&self) -> &str {
        self.0.split(' ').next().unwrap_or_default()
    }

    fn node(&self) -> &str {
        self.0.split([' ', ',']).nth(2).unwrap_or_default()
    }

    fn start_time(&self) -> &str {
        self.0.rsplit(' ').nth(2).unwrap_or_default()
    }
}

/// Returns the bar that has the focus, if any.
async fn focused_bar(page: &Page) -> Result<Option<Bar>> {
    let script = "
        const focused = document.activeElement;
        return focused?.dataset.testid === 'span' ? focused.getAttribute('aria-label') : null";
    Ok(page.evaluate::<Option<String>>(script, Vec::new()).await?.map(Bar))
}

/// Waits until another bar has the focus.
async fn wait_for_other_bar(page: &Page, previous: &Bar) -> Result<Bar> {
    page.wait_for("another bar", async || {
        Ok(focused_bar(page).await?.filter(|bar| bar != previous))
    })
    .await
}

async fn tab_to_bar(page: &Page) -> Result<Bar> {
    tab_to(page, "span").await?;
    focused_bar(page).await?.context("a bar has the focus")
}

async fn tab_to(page: &Page, test_id: &str) -> Result<()> {
    for _ in 0..MAX_TAB_STOPS {
        page.press(&[Key::Tab]).await?;
        if focused_test_id(page).await? == test_id {
            return Ok(());
        }
    }
    bail!("tab does not lead to {test_id}")
}

async fn focused_test_id(page: &Page) -> Result<String> {
    page.evaluate("return document.activeElement?.dataset.testid ?? ''", Vec::new()).await
}

const READ_FOCUSED_VALUE: &str = "return document.activeElement.value ?? ''";
