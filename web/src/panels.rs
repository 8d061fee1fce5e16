//! The panels and their tab strip. They appear under the stage (the animated picture of the run)
//! or, in a short window, in a drawer shared with the inspector, which shows the details of the
//! selected item. On a phone the strip also has a button for the stage.

mod events;
pub mod gantt;
mod graph;
mod log;
mod metrics;
mod queues;
mod services;
mod splitter;
mod terms;
mod resilience;
mod space_time;

pub use services::{ServiceHealth, condition_text};

use crate::browser;
use crate::state::{Command, Pane, Scene};
use crate::widgets::icons::icon;
use switchyard_view::panel::Tab;
use switchyard_view::text::Text;
use yew::{Html, KeyboardEvent, classes, html};

/// Renders the tab strip, the selected panel and the pinned panel, if any, from the page state in
/// `scene`.
pub fn panels(scene: &Scene) -> Html {
    let ui = &scene.ui;
    let pinned = pinned_tab(scene);
    let pane_button = |pane: Pane, label: Text| {
        let current = ui.pane == pane;
        html! {
            <button class={classes!("tab", "phone", current.then_some("current"))} aria-pressed={current.to_string()}
                data-testid={format!("tab-{}", pane.key())} onclick={scene.command_callback(Command::ShowPane(pane))}>{ scene.translate(label) }</button>
        }
    };

    html! {
        <section class="panels" aria-label={scene.translate(Text::Panels)}>
            { splitter::height_splitter(scene) }
            <div class="strip">
                { pane_button(Pane::Stage, Text::Stage) }
                { pane_button(Pane::Details, Text::Details) }
                <div class="tabs" role="tablist" aria-label={scene.translate(Text::Panels)}>
                    { for tabs(scene).iter().map(|tab| tab_button(scene, *tab)) }
                </div>
                if ui.layout.fits_two_panels { { pin(scene) } }
                <button class="plain square widen" data-testid="widen" title={scene.translate(Text::PanelWiden)} aria-label={scene.translate(Text::PanelWiden)}
                    aria-pressed={ui.has_wide_panel.to_string()} onclick={scene.command_callback(Command::WidenPanel(!ui.has_wide_panel))}>{ icon("widen") }</button>
            </div>
            <div class={classes!("pair", pinned.map(|_| "two"))}>
                <div class="panel" role="tabpanel" id="panel" aria-labelledby={format!("tab-{}", ui.tab.key())}>{ body(scene, ui.tab) }</div>
                if let Some(tab) = pinned {
                    { splitter::width_splitter(scene) }
                    <section class="panel" id="panel-beside" data-testid="panel-beside" aria-label={scene.vocabulary().translate(tab.label())}>{ body(scene, tab) }</section>
                }
            </div>
        </section>
    }
}

// Generates `body` from the table of panels, using only each row's `Tab` variant and module.
macro_rules! bodies {
    ($($name:ident $key:literal $module:ident $applies_to_run:ident $static_figure:ident;)*) => {
        /// Renders the contents of the panel for `tab`.
        fn body(scene: &Scene, tab: Tab) -> Html {
            match tab { $(Tab::$name => $module::panel(scene),)* }
        }
    };
}

switchyard_view::panels!(bodies);

/// Returns the tab that is pinned next to the selected one, if it is available in this run.
fn pinned_tab(scene: &Scene) -> Option<Tab> {
    scene
        .ui
        .layout
        .visible_pinned_tab(scene.ui.tab)
        .filter(|tab| available_tabs(scene).contains(tab))
}

/// Renders the pin controls. Pinning moves the selected panel to the right and selects the first
/// other available tab.
fn pin(scene: &Scene) -> Html {
    if let Some(tab) = pinned_tab(scene) {
        let others = available_tabs(scene).into_iter().filter(|other| *other != scene.ui.tab);
        let onchange = {
            let emit = scene.emit.clone();
            move |event| {
                let key = browser::selected_value(&event);
                let chosen = key.and_then(|key| Tab::from_key(&key));
                emit.emit(Command::PinPanel(chosen));
            }
        };
        return html! {
            <span class="pin">
                <select aria-label={scene.translate(Text::PinnedPanel)} data-testid="pinned" {onchange}>
                    { for others.map(|other| html! {
                        <option key={other.key()} value={other.key()} selected={other == tab}>{ scene.vocabulary().translate(other.label()) }</option>
                    }) }
                </select>
                <button class="plain boxed" data-testid="unpin" title={scene.translate(Text::Unpin)} aria-label={scene.translate(Text::Unpin)}
                    onclick={scene.command_callback(Command::PinPanel(None))}>{ "✕" }</button>
            </span>
        };
    }

    let emit = scene.emit.clone();
    let chosen = scene.ui.tab;
    let next = available_tabs(scene).into_iter().find(|tab| *tab != chosen);
    let onclick = move |_| {
        emit.emit(Command::PinPanel(Some(chosen)));
        if let Some(next) = next {
            emit.emit(Command::ShowPanel(next));
        }
    };
    html! {
        <span class="pin">
            <button class="plain boxed" data-testid="pin" title={scene.translate(Text::PinHint)} {onclick}>{ icon("pin") }{ scene.translate(Text::Pin) }</button>
        </span>
    }
}

/// Returns the tabs shown in the strip: all available tabs except the pinned one.
fn tabs(scene: &Scene) -> Vec<Tab> {
    let pinned = pinned_tab(scene);
    available_tabs(scene).into_iter().filter(|tab| Some(*tab) != pinned).collect()
}

/// Returns the tabs whose panels apply to the current run.
pub fn available_tabs(scene: &Scene) -> Vec<Tab> {
    // The resilience panel stays available while it is open, and shows a notice if it is empty.
    let is_available =
        |tab: &Tab| tab.applies(&scene.frame) || (*tab == Tab::Resilience && scene.ui.tab == *tab);
    Tab::ALL.into_iter().filter(is_available).collect()
}

fn tab_button(scene: &Scene, tab: Tab) -> Html {
    let visible_tabs = tabs(scene);
    let current = scene.ui.tab == tab;
    let emit = scene.emit.clone();
    let onkeydown = move |event: KeyboardEvent| {
        let index = visible_tabs.iter().position(|other| *other == tab).unwrap_or(0);
        let next = match event.key().as_str() {
            "ArrowRight" => (index + 1) % visible_tabs.len(),
            "ArrowLeft" => (index + visible_tabs.len() - 1) % visible_tabs.len(),
            "Home" => 0,
            "End" => visible_tabs.len() - 1,
            _ => return,
        };
        event.prevent_default();
        browser::focus(&format!("tab-{}", visible_tabs[next].key()));
        emit.emit(Command::ShowPanel(visible_tabs[next]));
    };
    html! {
        <button key={tab.key()} class={classes!("tab", current.then_some("current"))} role="tab" id={format!("tab-{}", tab.key())}
            data-testid={format!("tab-{}", tab.key())} aria-selected={current.to_string()} aria-controls="panel"
            tabindex={if current { "0" } else { "-1" }} onclick={scene.command_callback(Command::ShowPanel(tab))} {onkeydown}>
            { scene.vocabulary().translate(tab.label()) }
        </button>
    }
}
