//! The browser's part of an embedded figure: its height, its heading and its footer.

use super::{App, Msg};
use crate::overlays::exercise;
use crate::overlays::race::RACE_BODY_ID;
use crate::page::Event as PageEvent;
use crate::shell::topbar::title;
use crate::shell::{headline, host_messages};
use crate::state::{Command, Scene};
use crate::widgets::variants::BAR_ID;
use crate::{browser, page_url};
use gloo_events::EventListener;
use switchyard_view::text::{Lang, Text};
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, Event};
use yew::{Context, Html, html};

/// The part of a frame's height that its two borders take, in CSS pixels.
const FRAME_BORDERS: u32 = 2;
/// The element ID of the footer's link to the playground.
const PLAYGROUND_LINK_ID: &str = "playground-link";

impl App {
    /// Follows the size of the element that decides the height of a figure's frame, if there is one.
    pub(super) fn watch_figure_content(&mut self, cx: &Context<Self>) {
        let ui = &self.page.common().ui;
        let Some(embed) = ui.embed else { return };
        let id = ui.mode.content_id.unwrap_or(if embed.race { RACE_BODY_ID } else { BAR_ID });
        let on_resize = cx.link().callback(|()| Msg::Event(PageEvent::Resized));
        self._figure_watcher = browser::watch_size(id, on_resize);
    }

    /// Posts the figure's preferred height to the host page, if it has changed.
    pub(super) fn post_height(&mut self) {
        let common = self.page.common();
        let Some(options) = common.figure_options() else { return };
        let width = browser::window_width();
        let height = if common.ui.mode.content_id.is_some() || common.ui.race.is_some() {
            browser::height_of(".page").unwrap_or_default() + FRAME_BORDERS
        } else if common.ui.mode.edited_role.is_some() {
            editor_height(width)
        } else {
            options.height(width, exercise::phone_height(), Some(common.frame.picture_kind))
                + browser::height_of(".variants").unwrap_or_default()
        };

        if height != self.figure_height {
            self.figure_height = height;
            host_messages::post(&[("event", "height".into()), ("height", height.into())]);
        }
    }
}

/// Returns the listeners that point the footer's link to the current run before any way of
/// following or copying it. They bypass Yew's queue, which may deliver a message after the click.
pub fn playground_link_listeners(cx: &Context<App>, document: &Document) -> [EventListener; 4] {
    ["pointerdown", "focusin", "contextmenu", "click"].map(|name| {
        let scope = cx.link().clone();
        EventListener::new(document, name, move |event: &Event| {
            if let Some(link) = event.target().and_then(|target| target.dyn_into::<Element>().ok())
                && link.id() == PLAYGROUND_LINK_ID
                && let Some(app) = scope.get_component()
            {
                // The call fails only for a malformed attribute name.
                let _ = link.set_attribute("href", &app.page.common().playground_url());
            }
        })
    })
}

/// Renders the footer of an embedded player, with a reset button and a link to the playground.
pub fn footer(scene: &Scene) -> Html {
    let lang: Lang = scene.ui.lang;
    let label = if scene.ui.is_system_figure(scene.frame.picture_kind) {
        Text::BuildAction
    } else {
        Text::OpenInSwitchyard
    };
    html! {
        <nav class="embed-foot" aria-label="Switchyard">
            if !scene.ui.embed.is_some_and(|embed| embed.headline) && scene.ui.mode.content_id.is_none() {
                <button class="plain" data-testid="reset" onclick={scene.command_callback(Command::Reset)}>{ lang.translate(Text::Reset) }</button>
                { picture_controls(scene) }
            }
            if !page_url::site_root_url().is_empty() {
                <a id={PLAYGROUND_LINK_ID} href={page_url::current().playground_url("")} target="_blank" rel="noopener" data-testid="outside">{ lang.translate(label) }</a>
            }
            if let Some(guide) = page_url::embed_guide_url(lang) {
                <a href={guide} data-testid="guide">{ lang.translate(Text::EmbedGuide) }</a>
            }
        </nav>
    }
}

/// Renders the controls that the playground has beside its headline: the buttons that act on the
/// control nodes, or the knob of a topic's picture.
fn picture_controls(scene: &Scene) -> Html {
    let Scene { ui, frame, .. } = scene;
    let are_wanted = ui
        .embed
        .is_some_and(|embed| embed.stage && embed.controls && embed.knob && !embed.main_only);
    if !are_wanted
        || ui.replaces_knob()
        || ui.mode.edited_role.is_some()
        || ui.exercise.is_some()
        || ui.shows_protocols(frame)
        || ui.shows_system(frame)
    {
        html! {}
    } else if frame.view.control.len() > 1 && !ui.shows_picture(frame) {
        headline::actions(scene)
    } else {
        scene.extras.knob(scene)
    }
}

/// Renders the embedded player's title as a hidden heading for screen readers.
pub fn heading(scene: &Scene) -> Html {
    html! { <h1 class="unseen">{ title(scene) }</h1> }
}

/// Returns the preferred height of a code exercise, in CSS pixels. In the one-column layout, this
/// is the total rendered height of its parts.
fn editor_height(width: f64) -> u32 {
    const SIDE_BY_SIDE_HEIGHT: u32 = 760;
    const SIDE_BY_SIDE_MIN_WIDTH: f64 = 1024.0;
    const GAP: u32 = 16;
    let parts = [
        ".desk-head",
        ".desk-editor",
        ".desk-result",
        ".stage",
        ".desk-names",
        ".transport",
        ".embed-foot",
    ];
    if width >= SIDE_BY_SIDE_MIN_WIDTH {
        SIDE_BY_SIDE_HEIGHT
    } else {
        parts.into_iter().filter_map(browser::height_of).map(|height| height + GAP).sum()
    }
}
