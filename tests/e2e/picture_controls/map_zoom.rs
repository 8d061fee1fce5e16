//! Zooming the map of many workers, and turning its pages.

use super::visitor::{Device, Visitor, by_id};
use crate::harness::{Page, with_page};
use anyhow::{Context, Result};
use fantoccini::key::Key;
use serde_json::json;
use switchyard::clock::Time;
use switchyard_api::{builtin, cost, link};

const WORKER_COUNT: u16 = 300;
/// The bit of the Ctrl key in the modifiers of a DevTools event.
const CONTROL: u8 = 2;

#[tokio::test]
#[ignore = "with --all"]
async fn buttons_wheel_drag_and_keys_move_the_map() -> Result<()> {
    with_page("the_map_by_mouse_and_keyboard", async |page| {
        let visitor = open_map(page, Device::Mouse).await?;
        visitor.press(&by_id("zoom-in")).await?;
        expect_shown(&visitor, 128).await?;

        let (x, y) = visitor.locate(&by_id("worker-w100")).await?;
        let wheel = json!({
            "type": "mouseWheel", "x": x, "y": y, "deltaX": 0, "deltaY": -100, "modifiers": CONTROL,
        });
        page.devtools_command("Input.dispatchMouseEvent", wheel).await?;
        expect_shown(&visitor, 32).await?;

        let (x, y) = visitor.locate(&by_id("worker-w100")).await?;
        visitor.drag(&[(x, y), (x - 60.0, y)]).await?;
        visitor.expect(&by_id("worker-w132")).await?;
        visitor.expect_none("#card").await?;

        let focus = "document.querySelector('[data-testid=worker-w132]').focus()";
        page.evaluate::<()>(focus, Vec::new()).await?;
        page.type_text("+").await?;
        expect_shown(&visitor, 8).await?;
        page.expect_focus("worker-w132").await?;
        page.press(&[Key::PageUp]).await?;
        page.expect_focus("worker-w121").await?;
        page.type_text("-").await?;
        expect_shown(&visitor, 32).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_pinch_zooms_the_map_and_not_the_page() -> Result<()> {
    with_page("the_map_by_touch", async |page| {
        let visitor = open_map(page, Device::Finger).await?;
        let (x, y) = visitor.locate(&by_id("field-map")).await?;
        for (kind, gap, count) in [
            ("touchStart", 40.0, WORKER_COUNT),
            ("touchMove", 70.0, 128),
            ("touchMove", 120.0, 32),
            ("touchMove", 70.0, 128),
            ("touchEnd", 70.0, 128),
        ] {
            let fingers = json!([{ "x": x, "y": y }, { "x": x - gap, "y": y }]);
            let event = json!({ "type": kind, "touchPoints": fingers });
            page.devtools_command("Input.dispatchTouchEvent", event).await?;
            expect_shown(&visitor, count).await?;
        }
        page.wait_for_js("an unchanged page", "visualViewport.scale === 1 && !one('#card')").await
    })
    .await
}

async fn open_map(page: &Page, device: Device) -> Result<Visitor<'_>> {
    let playground = builtin::scenario("playground").context("the scenario is built in")?;
    let scenario = cost::scale_to_workers(playground, WORKER_COUNT);
    let visitor = Visitor::new(page, device).await?;
    page.open(&format!("#{}", link::encode(&scenario, &[], Time(500_000), None))).await?;
    expect_shown(&visitor, WORKER_COUNT).await?;
    Ok(visitor)
}

async fn expect_shown(visitor: &Visitor<'_>, worker_count: u16) -> Result<()> {
    visitor.expect(&format!("[data-zoomable][data-shown='{worker_count}']")).await
}
