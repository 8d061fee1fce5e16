//! Helpers that use the web page as a user does: they read what it displays, and send real clicks
//! and key presses.

use std::{collections::BTreeMap, time::Duration};

use anyhow::{Context, Result, bail, ensure};
use fantoccini::{
    Locator,
    actions::{InputSource, KeyAction, KeyActions, MOUSE_BUTTON_LEFT, MouseActions, PointerAction},
    elements::Element,
    key::Key,
};
use serde::Deserialize;
use serde_json::json;
use switchyard_api::{
    builtin,
    clock::Time,
    link::{self, RunLink},
};

use crate::harness::Page;

/// A snapshot of what the page displays about the simulation.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct PageSnapshot {
    /// The clock's exact time, such as `0:06.240`.
    pub time: String,
    /// Whether the simulation is playing.
    pub playing: bool,
    /// The task counts by state that the inspector panel shows.
    pub tally: BTreeMap<String, u32>,
    /// The displayed worker cards.
    pub workers: Vec<WorkerCard>,
}

/// A worker's card.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct WorkerCard {
    /// The worker's name, such as `w1`.
    pub name: String,
    /// The worker's health, such as `crashed`.
    pub health: String,
    /// The names of the running tasks.
    pub running: Vec<String>,
    /// The names of the waiting tasks.
    pub waiting: Vec<String>,
}

/// The test ids of the buttons that open a menu, each with those of its controls. Only the menu of
/// a figure has the first three.
const MENUS: [(&str, &[&str]); 2] = [
    (
        "menu",
        &[
            "start",
            "end",
            "open-stops",
            "open-race",
            "edit",
            "saved",
            "undo",
            "redo",
            "open-palette",
            "help",
            "theme",
            "menu-language",
        ],
    ),
    ("share", &["copy-link", "export", "embed"]),
];

const SNAPSHOT_SCRIPT: &str = r#"
const shown = (name) => document.querySelector(`[data-testid="${name}"]`);
// In the picture, a worker's tasks follow the worker. A task's label starts with its name.
const workers = [];
for (const part of document.querySelectorAll('.picture :is([data-testid^="worker-"][data-health], [data-testid="run"], [data-testid="slot"])')) {
  const { testid, health } = part.dataset;
  if (health) workers.push({ name: testid.slice(7), health, running: [], waiting: [] });
  else workers.at(-1)?.[testid === "run" ? "running" : "waiting"].push((part.ariaLabel ?? "").split(/[ ,:]/)[0]);
}
return {
  time: shown("time")?.dataset.time ?? "",
  playing: document.querySelector(".page")?.dataset.playing === "true",
  tally: Object.fromEntries([...document.querySelectorAll('[data-testid^="tally-"]')]
    .map((element) => [element.dataset.testid.slice(6), Number(element.textContent)])),
  workers,
};"#;

/// The element that has the keyboard focus.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct Focus {
    /// The element's test id, or else its id, class or tag name.
    pub id: String,
    /// The element's accessible name.
    #[serde(default)]
    pub name: String,
    /// Whether a focus ring is visible.
    pub seen: bool,
}

const FOCUS_SCRIPT: &str = r#"
const it = document.activeElement;
if (!it || it === document.body) return null;
const ringed = (style) => style.outlineStyle !== "none" && parseFloat(style.outlineWidth) >= 2;
const around = [it, it.closest("label"), it.closest(".editor"), it.querySelector("rect")].filter((one) => one);
return {
  id: it.dataset.testid ?? (it.id || it.className?.toString() || it.tagName),
  seen: around.some((one) => ringed(getComputedStyle(one))) || ringed(getComputedStyle(it.closest("switchyard-editor") ?? it, "::after")),
};"#;

const EVENTS_SCRIPT: &str = r#"
return [...document.querySelectorAll('[data-testid="event"]:not(.future)')]
  .map((line) => line.querySelector("button > span:last-child").textContent);"#;

impl PageSnapshot {
    /// Returns the displayed time in seconds.
    pub fn seconds(&self) -> f64 {
        let parts = self.time.split(':').map(|part| part.parse::<f64>().unwrap_or(f64::NAN));
        parts.fold(0.0, |sum, part| sum * 60.0 + part)
    }

    /// Returns the number of tasks in `state`, or an error if it is not displayed.
    pub fn task_count(&self, state: &str) -> Result<u32> {
        self.tally
            .get(state)
            .copied()
            .with_context(|| format!("no count of {state} tasks is in sight"))
    }

    /// Returns the card of the worker `name`, or an error if there is none.
    pub fn worker(&self, name: &str) -> Result<&WorkerCard> {
        self.workers
            .iter()
            .find(|worker| worker.name == name)
            .with_context(|| format!("there is no worker {name}"))
    }
}

impl Page {
    /// Returns the attribute `name` of the first element that matches `selector`.
    pub async fn attribute(&self, selector: &str, name: &str) -> Result<Option<String>> {
        let script =
            "return document.querySelector(arguments[0])?.getAttribute(arguments[1]) ?? null";
        self.evaluate(script, vec![json!(selector), json!(name)]).await
    }

    /// Dispatches a click event on the first element that matches `selector`, even if it is out of
    /// view.
    pub async fn dispatch_click(&self, selector: &str) -> Result<()> {
        let script = "
            const found = document.querySelector(arguments[0]);
            found?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
            return !!found;";
        let pressed =
            async || Ok(self.evaluate::<bool>(script, vec![json!(selector)]).await?.then_some(()));
        self.wait_for(selector, pressed).await
    }

    /// Loads `path` from scratch, even if only its fragment differs from the current URL.
    pub async fn load(&self, path: &str) -> Result<()> {
        self.client.goto("about:blank").await?;
        self.client
            .goto(&format!("{}{path}", self.address))
            .await
            .with_context(|| path.to_owned())?;
        // On a busy machine the driver can return before the new page is parsed. The script may
        // fail during a redirect.
        let script = "return location.href !== 'about:blank' && document.readyState !== 'loading'";
        self.wait_for(path, async || {
            Ok(self.evaluate(script, Vec::new()).await.unwrap_or(false).then_some(()))
        })
        .await
    }

    /// Loads the playground (the simulator's page) with the URL `fragment`, which may be empty, and
    /// waits until it has started and has reached the time of a link.
    pub async fn open(&self, fragment: &str) -> Result<()> {
        self.load(&format!("play/{fragment}")).await?;
        self.wait_for("the program", async || {
            Ok(self.text("time").await?.filter(|time| !time.is_empty()))
        })
        .await?;
        self.wait_for_js("the link's time", "!one('[data-testid=time][aria-busy]')").await
    }

    /// Opens the default scenario, which is a busy cluster with scripted faults.
    pub async fn open_default(&self) -> Result<()> {
        self.open("#playground").await
    }

    /// Opens the built-in scenario `key` through the chooser's search.
    pub async fn choose_scenario(&self, key: &str) -> Result<()> {
        self.click("scenario").await?;
        self.fill("scenario-words", key).await?;
        self.click(&format!("choose-{key}")).await?;
        self.wait_for_js("the chooser to close", "!one('[data-testid=scenarios]')").await
    }

    /// Opens a built-in scenario, paused at time `at`.
    pub async fn open_at(&self, key: &str, at: Time) -> Result<()> {
        let scenario = builtin::scenario(key).with_context(|| format!("{key} is not built in"))?;
        let mut shared = RunLink::from_scenario(scenario);
        shared.at = at;
        self.open(&format!("#{}", shared.encode())).await
    }

    /// Opens the default scenario after its first election and without its scripted faults, which
    /// would disturb a slow test. Playback is started by keyboard, so nothing has been clicked.
    pub async fn open_without_faults(&self) -> Result<()> {
        let mut scenario = builtin::scenario("playground").context("the scenario is built in")?;
        scenario.script.truncate(1);
        self.open(&format!("#{}", link::encode(&scenario, &[], Time(2_000_000), None))).await?;
        self.type_text("k").await?;
        self.wait_for("time to pass", async || Ok(self.snapshot().await?.playing.then_some(())))
            .await
    }

    /// Opens the default scenario and pauses it.
    pub async fn open_and_pause(&self) -> Result<()> {
        self.open_default().await?;
        self.set_playing(false).await
    }

    /// Starts or pauses playback. A short run may end before the test sees it play.
    pub async fn set_playing(&self, playing: bool) -> Result<()> {
        let before = self.snapshot().await?;
        if before.playing != playing {
            self.click("play").await?;
        }
        let description = if playing { "time to pass" } else { "time to stand still" };
        let has_taken_effect =
            |now: PageSnapshot| now.playing == playing || playing && now.time != before.time;
        self.wait_for(description, async || {
            Ok(has_taken_effect(self.snapshot().await?).then_some(()))
        })
        .await
    }

    /// Returns a snapshot of what the page displays.
    pub async fn snapshot(&self) -> Result<PageSnapshot> {
        self.evaluate(SNAPSHOT_SCRIPT, Vec::new()).await
    }

    /// Returns the text of the first element with the test id `id`, if there is one. The clock
    /// gives its exact time instead of the rounded one that it displays.
    pub async fn text(&self, id: &str) -> Result<Option<String>> {
        let script = "
            const found = document.querySelector(`[data-testid=\"${arguments[0]}\"]`);
            return found?.dataset.time ?? found?.textContent.trim() ?? null";
        self.evaluate(script, vec![json!(id)]).await
    }

    /// Waits until the element with the test id `id` contains all `phrases`, and returns its text.
    pub async fn expect_text(&self, id: &str, phrases: &[&str]) -> Result<String> {
        let description = format!("{id} to say {phrases:?}");
        let matching_text = async || {
            Ok(self
                .text(id)
                .await?
                .filter(|text| phrases.iter().all(|phrase| text.contains(phrase))))
        };
        let waited = self.wait_for(&description, matching_text).await;
        match waited {
            Ok(text) => Ok(text),
            Err(error) => Err(error.context(format!("{id} says {:?}", self.text(id).await?))),
        }
    }

    /// Waits for the element with the test id `id` and returns it.
    pub async fn find(&self, id: &str) -> Result<Element> {
        let selector = format!("[data-testid='{id}']");
        let found = async || Ok(self.client.find(Locator::Css(&selector)).await.ok());
        self.wait_for(id, found).await
    }

    /// Clicks the centre of the element with the test id `id`, opening the menu first if necessary.
    /// Retries if a redraw makes the click fail.
    pub async fn click(&self, id: &str) -> Result<()> {
        if let Some((menu, _)) = MENUS.iter().find(|(_, controls)| controls.contains(&id))
            && self.text(id).await?.is_none()
        {
            self.wait_for("the menu to open", async || {
                Ok(self.find(menu).await?.click().await.ok())
            })
            .await?;
        }
        // Some of a node's action buttons (verbs), and most entries of the menu, are folded away.
        let find_fold = "return document.querySelector(`:is(.node-verbs, .menu) details:not([open]):has([data-testid='${arguments[0]}']) > summary`)?.dataset.testid ?? null";
        let click = async || {
            if let Some(fold) = self.evaluate::<Option<String>>(find_fold, vec![json!(id)]).await? {
                // A click that fails is tried again.
                let _ = self.find(&fold).await?.click().await;
            }
            let mut target = self.find(id).await?;
            // The centre of a worker may be one of its tasks, so its name takes the click.
            if id.starts_with("worker-") {
                target = target.find(Locator::Css("text")).await.unwrap_or(target);
            }
            Ok(target.click().await.ok())
        };
        self.wait_for(&format!("{id} to take a click"), click).await
    }

    /// Clicks the elements with these test ids in order.
    pub async fn click_all(&self, ids: &[&str]) -> Result<()> {
        for id in ids {
            self.click(id).await?;
        }
        Ok(())
    }

    /// Presses `keys` in order on the focused element.
    pub async fn press(&self, keys: &[Key]) -> Result<()> {
        self.type_keys(keys.iter().map(|key| char::from(*key))).await
    }

    /// Types `text` into the focused element.
    pub async fn type_text(&self, text: &str) -> Result<()> {
        self.type_keys(text.chars()).await
    }

    /// Presses a key while shift is held.
    pub async fn press_with_shift(&self, key: Key) -> Result<()> {
        let shift = char::from(Key::Shift);
        let key = char::from(key);
        let keys = KeyActions::new("keys".to_owned())
            .then(KeyAction::Down { value: shift })
            .then(KeyAction::Down { value: key })
            .then(KeyAction::Up { value: key })
            .then(KeyAction::Up { value: shift });
        Ok(self.client.perform_actions(keys).await?)
    }

    /// Presses a letter while the control key is held.
    pub async fn press_with_control(&self, key: char) -> Result<()> {
        let control = char::from(Key::Control);
        let keys = KeyActions::new("keys".to_owned())
            .then(KeyAction::Down { value: control })
            .then(KeyAction::Down { value: key })
            .then(KeyAction::Up { value: key })
            .then(KeyAction::Up { value: control });
        Ok(self.client.perform_actions(keys).await?)
    }

    /// Returns the focused element, or `None` if the document body has the focus.
    pub async fn focus(&self) -> Result<Option<Focus>> {
        let found: Option<Focus> = self.evaluate(FOCUS_SCRIPT, Vec::new()).await?;
        let Some(mut focus) = found else { return Ok(None) };
        // Get the accessible name that the browser computes for screen readers.
        let expression = json!({ "expression": "document.activeElement" });
        let element = self.devtools_command("Runtime.evaluate", expression).await?;
        let query = json!({ "objectId": element["result"]["objectId"], "fetchRelatives": false });
        let tree = self.devtools_command("Accessibility.getPartialAXTree", query).await?;
        focus.name =
            tree["nodes"][0]["name"]["value"].as_str().unwrap_or_default().trim().to_owned();
        Ok(Some(focus))
    }

    /// Waits until the element with the test id or id `id` has the focus, and checks that it has a
    /// focus ring and an accessible name.
    pub async fn expect_focus(&self, id: &str) -> Result<Focus> {
        let description = format!("the focus on {id}");
        let matching_focus = async || Ok(self.focus().await?.filter(|focus| focus.id == id));
        let waited = self.wait_for(&description, matching_focus).await;
        let Ok(focus) = waited else {
            bail!("{description} does not come: it is on {:?}", self.focus().await?)
        };
        ensure!(focus.seen, "{id} does not show that it has the focus");
        ensure!(!focus.name.is_empty(), "{id} has no name");
        Ok(focus)
    }

    async fn type_keys(&self, keys: impl Iterator<Item = char>) -> Result<()> {
        let pressed = keys.fold(KeyActions::new("keys".to_owned()), |actions, value| {
            actions.then(KeyAction::Down { value }).then(KeyAction::Up { value })
        });
        Ok(self.client.perform_actions(pressed).await?)
    }

    /// Presses `key`, which is `-` or `+`, until the displayed speed is `wanted`, such as `1/10×`.
    pub async fn set_speed(&self, key: &str, wanted: &str) -> Result<()> {
        self.wait_for(wanted, async || {
            if self.text("speed").await?.as_deref() == Some(wanted) {
                return Ok(Some(()));
            }
            self.type_text(key).await?;
            Ok(None)
        })
        .await
    }

    /// Clicks the timeline at the fraction `share` of its width, and waits until the page shows
    /// that time.
    pub async fn click_timeline(&self, share: f64) -> Result<PageSnapshot> {
        let scrubber = self.find("scrubber").await?;
        let (left, _, width, _) = scrubber.rectangle().await?;
        let max_ms: f64 =
            scrubber.attr("aria-valuemax").await?.context("a slider has an end")?.parse()?;
        // The middle of an element is a whole pixel, rounded down.
        let x = (width * share).round() - (width / 2.0).floor();
        let duration = Some(Duration::ZERO);
        let clicks = MouseActions::new("mouse".to_owned())
            .then(PointerAction::MoveToElement { element: scrubber, duration, x, y: 0.0 })
            .then(PointerAction::Down { button: MOUSE_BUTTON_LEFT })
            .then(PointerAction::Up { button: MOUSE_BUTTON_LEFT });
        self.client.perform_actions(clicks).await?;
        let wanted = share * max_ms / 1e3;
        let seconds_per_pixel = max_ms / 1e3 / width;
        let description = format!(
            "a click at {} of {width} pixels from {left} to lead to {wanted} s",
            width * share
        );
        let near = |snapshot: &PageSnapshot| {
            (snapshot.seconds() - wanted).abs() <= 2.0 * seconds_per_pixel
        };
        self.wait_for(&description, async || Ok(Some(self.snapshot().await?).filter(near))).await
    }

    /// Selects the option `value` in the `<select>` with the test id `id`.
    pub async fn select_option(&self, id: &str, value: &str) -> Result<()> {
        let chosen = async || Ok(self.find(id).await?.select_by_value(value).await.ok());
        self.wait_for(&format!("{id} to take {value}"), chosen).await
    }

    /// Replaces the content of a text field in one step, as pasting does.
    pub async fn fill(&self, id: &str, text: &str) -> Result<()> {
        let script = "
            const field = document.querySelector(`[data-testid=\"${arguments[0]}\"]`);
            // CodeMirror renders only the lines in view, so its text is selected by key and pasted over.
            const content = field.parentElement.querySelector(':scope > .cm-editor .cm-content');
            if (content) {
              content.focus();
              const modifier = /Mac/.test(navigator.platform) ? 'metaKey' : 'ctrlKey';
              content.dispatchEvent(new KeyboardEvent('keydown', { key: 'a', [modifier]: true }));
              const clipboardData = new DataTransfer();
              clipboardData.setData('text/plain', arguments[1]);
              content.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
              return field.value === arguments[1];
            }
            field.focus();
            field.select();
            return document.execCommand(arguments[1] ? 'insertText' : 'delete', false, arguments[1])";
        self.find(id).await?;
        ensure!(
            self.evaluate::<bool>(script, vec![json!(id), json!(text)]).await?,
            "{id} does not take text"
        );
        Ok(())
    }

    /// Returns the past events in the events panel whose text contains `phrase`.
    pub async fn events_containing(&self, phrase: &str) -> Result<Vec<String>> {
        if self.text("event-filter").await?.is_none() {
            self.click("tab-events").await?;
        }
        self.fill("event-filter", phrase).await?;
        let lower = phrase.to_lowercase();
        self.wait_for("the filter to work", async || {
            let lines: Vec<String> = self.evaluate(EVENTS_SCRIPT, Vec::new()).await?;
            Ok(lines.iter().all(|line| line.to_lowercase().contains(&lower)).then_some(lines))
        })
        .await
    }

    /// Waits for an event whose text contains `phrase`.
    pub async fn wait_for_event(&self, phrase: &str) -> Result<String> {
        self.wait_for(&format!("the event {phrase:?}"), async || {
            Ok(self.events_containing(phrase).await?.pop())
        })
        .await
    }

    /// Waits until the URL encodes the displayed time, and returns the decoded link.
    pub async fn current_link(&self) -> Result<RunLink> {
        self.wait_for("the address to be about this moment", async || {
            let address = self.client.current_url().await?;
            let Ok(link) = RunLink::decode(address.as_str()) else {
                return Ok(None);
            };
            let shown = self.snapshot().await?.seconds();
            Ok(((shown * 1e3).round() as u64 == link.at.0 / 1_000).then_some(link))
        })
        .await
    }
}
