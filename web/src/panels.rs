//! The panels, behind one strip of tabs: under the stage, or in a low window in a drawer that they share with the inspector.
//! On a phone the strip also leads to the stage.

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
use switchyard_picture::panel::Tab;
use switchyard_picture::text::Text;
use yew::{Html, KeyboardEvent, classes, html};

/// The panels.
pub fn panels(scene: &Scene) -> Html {
    let ui = &scene.ui;
    let beside = pinned_tab(scene);
    let turn = |pane: Pane, label: Text| {
        let current = ui.pane == pane;
        html! {
            <button class={classes!("tab", "phone", current.then_some("current"))} aria-pressed={current.to_string()}
                data-testid={format!("tab-{}", pane.key())} onclick={scene.on(Command::ShowPane(pane))}>{ scene.translate(label) }</button>
        }
    };
    html! {
        <section class="panels" aria-label={scene.translate(Text::Panels)}>
            { splitter::height_splitter(scene) }
            <div class="strip">
                { turn(Pane::Stage, Text::Stage) }
                { turn(Pane::Details, Text::Details) }
                <div class="tabs" role="tablist" aria-label={scene.translate(Text::Panels)}>
                    { for tabs(scene).iter().map(|tab| tab_button(scene, *tab)) }
                </div>
                if ui.layout.wide { { pin(scene) } }
                <button class="plain square widen" data-testid="widen" title={scene.translate(Text::PanelWiden)} aria-label={scene.translate(Text::PanelWiden)}
                    aria-pressed={ui.has_wide_panel.to_string()} onclick={scene.on(Command::WidenPanel(!ui.has_wide_panel))}>{ icon("widen") }</button>
            </div>
            <div class={classes!("pair", beside.map(|_| "two"))}>
                <div class="panel" role="tabpanel" id="panel" aria-labelledby={format!("tab-{}", ui.tab.key())}>{ body(scene, ui.tab) }</div>
                if let Some(tab) = beside {
                    { splitter::width_splitter(scene) }
                    <section class="panel" id="panel-beside" data-testid="panel-beside" aria-label={scene.vocabulary().translate(tab.label())}>{ body(scene, tab) }</section>
                }
            </div>
        </section>
    }
}

macro_rules! bodies {
    ($($name:ident $key:literal $module:ident $applies:ident $still:ident;)*) => {
        /// What a panel shows.
        fn body(scene: &Scene, tab: Tab) -> Html {
            match tab { $(Tab::$name => $module::panel(scene),)* }
        }
    };
}

switchyard_picture::panels!(bodies);

/// The panel that stands beside the chosen one.
fn pinned_tab(scene: &Scene) -> Option<Tab> {
    scene.ui.layout.pinned_beside(scene.ui.tab).filter(|tab| available_tabs(scene).contains(tab))
}

/// What puts a panel beside another: the chosen one goes to the right, and the next takes its place.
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
                    onclick={scene.on(Command::PinPanel(None))}>{ "✕" }</button>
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

/// The tabs of the strip: all but the one that stands beside.
fn tabs(scene: &Scene) -> Vec<Tab> {
    let beside = pinned_tab(scene);
    available_tabs(scene).into_iter().filter(|tab| Some(*tab) != beside).collect()
}

/// The panels that this run has something to show in.
pub fn available_tabs(scene: &Scene) -> Vec<Tab> {
    // The panel of resilience stays while it is open, and says that there is nothing to show.
    let has = |tab: &Tab| tab.applies(&scene.frame) || (*tab == Tab::Resilience && scene.ui.tab == *tab);
    Tab::ALL.into_iter().filter(has).collect()
}

fn tab_button(scene: &Scene, tab: Tab) -> Html {
    let all = tabs(scene);
    let current = scene.ui.tab == tab;
    let emit = scene.emit.clone();
    let onkeydown = move |event: KeyboardEvent| {
        let place = all.iter().position(|other| *other == tab).unwrap_or(0);
        let next = match event.key().as_str() {
            "ArrowRight" => (place + 1) % all.len(),
            "ArrowLeft" => (place + all.len() - 1) % all.len(),
            "Home" => 0,
            "End" => all.len() - 1,
            _ => return,
        };
        event.prevent_default();
        browser::focus(&format!("tab-{}", all[next].key()));
        emit.emit(Command::ShowPanel(all[next]));
    };
    html! {
        <button key={tab.key()} class={classes!("tab", current.then_some("current"))} role="tab" id={format!("tab-{}", tab.key())}
            data-testid={format!("tab-{}", tab.key())} aria-selected={current.to_string()} aria-controls="panel"
            tabindex={if current { "0" } else { "-1" }} onclick={scene.on(Command::ShowPanel(tab))} {onkeydown}>
            { scene.vocabulary().translate(tab.label()) }
        </button>
    }
}
