//! A visitor who acts on the cluster picture with real mouse and touch events, and counts them.

use crate::harness::Page;
use anyhow::{Result, ensure};
use serde_json::json;
use std::cell::Cell;
use switchyard::clock::Time;
use switchyard::scenario::Input;

/// A position in the window.
pub type Point = (f64, f64);

/// A time at which the sandbox has a leader and no task is being replicated.
pub const CALM_TIME: Time = Time(10_900_000);
/// Maximum number of events to step through while waiting for a condition.
const STEPS_MAX: u32 = 100;

/// Script that lets a rendering finish, which Yew spreads over a few timers on a busy machine.
const AWAIT_RENDERING: &str =
    "for (let turn = 0; turn < 4; turn++) await new Promise((done) => setTimeout(done, 5));";

/// Script that returns a point on a diagonal of an element at which nothing covers it. A wire
/// receives no pointer events, so its point is one on its line that has no other part.
const LOCATE: &str = "
for (const element of document.querySelectorAll(arguments[0])) {
  const box = element.getBoundingClientRect();
  for (const along of [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9]) for (const down of [along, 1 - along]) {
    const point = [Math.round(box.x + along * box.width), Math.round(box.y + down * box.height)];
    if (element.contains(document.elementFromPoint(...point))) return point;
    if (!element.dataset.cut) continue;
    const line = element.firstElementChild;
    const { x, y } = line.getPointAtLength(along * line.getTotalLength()).matrixTransform(line.getScreenCTM());
    if (!document.elementFromPoint(x, y).closest('[data-touch], #card')) return [x, y];
  }
}
return null;";

/// The visitor's device: a laptop with a mouse, or a phone.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Device {
    Mouse,
    Finger,
}

impl Device {
    /// Sets `page` up for a first visit with this device.
    pub async fn emulate(self, page: &Page) -> Result<()> {
        page.simulate_first_visit().await?;
        let is_phone = self == Self::Finger;
        page.devtools_command("Emulation.setTouchEmulationEnabled", json!({ "enabled": is_phone }))
            .await?;
        let (width, height) = if is_phone { (390, 664) } else { (1366, 650) };
        page.set_viewport(width, height).await
    }
}

pub struct Visitor<'a> {
    pub page: &'a Page,
    device: Device,
    action_count: Cell<u32>,
}

/// Returns the selector of the element with the test id `id`.
pub fn by_id(id: &str) -> String {
    format!("[data-testid={id}]")
}

impl<'a> Visitor<'a> {
    /// Prepares a first visit with `device`.
    pub async fn new(page: &'a Page, device: Device) -> Result<Self> {
        device.emulate(page).await?;
        Ok(Self { page, device, action_count: Cell::new(0) })
    }

    /// Opens the sandbox as on a first visit, paused at [`CALM_TIME`].
    pub async fn open_sandbox(page: &'a Page, device: Device) -> Result<Self> {
        let visitor = Self::new(page, device).await?;
        page.open_at("raft-sandbox", CALM_TIME).await?;
        visitor.expect("[data-testid=control-n1][data-role=leader]").await?;
        Ok(visitor)
    }

    /// Checks that `task` took at most `limit` clicks and strokes, and starts counting again.
    pub fn finish_task(&self, task: &str, limit: u32) -> Result<()> {
        let count = self.action_count.take();
        ensure!(count <= limit, "{task} took {count} actions instead of {limit}");
        Ok(())
    }

    /// Waits for an element that matches `selector`.
    pub async fn expect(&self, selector: &str) -> Result<()> {
        self.page.wait_for_js(selector, &format!("one({selector:?})")).await
    }

    /// Waits until no element matches `selector`.
    pub async fn expect_none(&self, selector: &str) -> Result<()> {
        self.page.wait_for_js(&format!("no {selector}"), &format!("!one({selector:?})")).await
    }

    /// Returns a point of an element that is in view without scrolling.
    pub async fn locate(&self, selector: &str) -> Result<Point> {
        let script = format!("{AWAIT_RENDERING}{LOCATE}");
        let locate = async || self.page.evaluate(&script, vec![json!(selector)]).await;
        self.page.wait_for(&format!("{selector} to be in view"), locate).await
    }

    /// Clicks or taps an element that matches `selector`.
    pub async fn press(&self, selector: &str) -> Result<()> {
        self.drag(&[self.locate(selector).await?]).await
    }

    /// Opens the card of the control node `name`, and presses the button of `action`.
    pub async fn act_on_node(&self, name: &str, action: &str) -> Result<()> {
        self.press(&by_id(&format!("control-{name}"))).await?;
        self.press(&by_id(&format!("card-{action}"))).await?;
        self.expect_none("#card").await
    }

    /// Draws a line that has n1 and n2 on one side, and the other nodes on the other.
    pub async fn cut_off_n1_and_n2(&self) -> Result<()> {
        let between = async |first: &str, second: &str| -> Result<Point> {
            let first = self.locate(&by_id(first)).await?;
            let second = self.locate(&by_id(second)).await?;
            Ok((first.0.midpoint(second.0), first.1.midpoint(second.1)))
        };
        let from = between("control-n2", "control-n3").await?;
        let to = between("control-n1", "control-n5").await?;
        let point =
            |share: f64| (from.0 + share * (to.0 - from.0), from.1 + share * (to.1 - from.1));
        self.drag(&[-0.1, 0.2, 0.5, 0.8, 1.1].map(point)).await?;
        self.expect(&by_id("rift")).await
    }

    /// Presses at the first point of `path`, moves along it, and releases at its end.
    pub async fn drag(&self, path: &[Point]) -> Result<()> {
        self.action_count.set(self.action_count.get() + 1);
        self.send(["mousePressed", "touchStart"], path[0]).await?;
        for point in &path[1..] {
            self.send(["mouseMoved", "touchMove"], *point).await?;
        }
        self.send(["mouseReleased", "touchEnd"], path[path.len() - 1]).await
    }

    /// Steps through events until `condition` holds, which is written as for `wait_for_js`.
    pub async fn step_until(&self, condition: &str) -> Result<()> {
        let script = format!(
            "{AWAIT_RENDERING}
            const one = (css) => document.querySelector(css);
            if ({condition}) return true;
            one('[data-testid=step]').click();
            return false;"
        );
        let mut step_count = 0;
        while !self.page.evaluate::<bool>(&script, Vec::new()).await? {
            step_count += 1;
            ensure!(step_count < STEPS_MAX, "no step leads to {condition}");
        }
        Ok(())
    }

    /// Waits until the page's link has `count` inputs, and returns them.
    pub async fn inputs(&self, count: usize) -> Result<Vec<Input>> {
        let inputs = async || {
            let link = self.page.current_link().await?;
            let inputs: Vec<_> = link.inputs().iter().map(|step| step.input.clone()).collect();
            Ok((inputs.len() == count).then_some(inputs))
        };
        self.page.wait_for(&format!("a link with {count} inputs"), inputs).await
    }

    async fn send(&self, [mouse_type, touch_type]: [&str; 2], (x, y): Point) -> Result<()> {
        let (command, event) = match self.device {
            Device::Mouse => (
                "Input.dispatchMouseEvent",
                json!({ "type": mouse_type, "x": x, "y": y, "button": "left", "clickCount": 1 }),
            ),
            Device::Finger => (
                "Input.dispatchTouchEvent",
                json!({ "type": touch_type, "touchPoints": [{ "x": x, "y": y }] }),
            ),
        };
        self.page.devtools_command(command, event).await.map(drop)
    }
}
