//! The playground: a page on which a reader watches a simulated cluster, breaks it, rewinds it and shares it.
//!
//! One owner, one direction. [`app::App`] owns the [`Player`](switchyard_picture::player::Player), which turns real time into
//! simulated time, and the reader's choices, [`state::Ui`]. It hands both down as an immutable [`state::Scene`], and components
//! send [`state::Command`]s up. Components render text and controls, at most 10 times per second; animation is
//! drawn by [`stage::paint`]. A paused page writes nothing. Words, layouts and stills need no browser, and are
//! in [`switchyard_picture`].
//!
//! # The map
//!
//! A layer uses only those before it, and the modules within a layer form no cycle; `tests/suite/layers.rs` holds both.
//!
//! | layer | what it is |
//! | --- | --- |
//! | [`browser`], [`address`], [`crash_box`], [`background`] | document and storage; the address bar; the report of a panic; the background worker |
//! | [`state`] | the reader's choices, each mode's state, commands, the rules of verbs, links and saved runs |
//! | [`widgets`] | components that several parts share |
//! | [`boards`] | dashboards of resilience, autoscaling and batch jobs, for stage and panels |
//! | [`stage`] | gateway, control plane and workers, and the painter of messages |
//! | [`panels`], [`inspector`] | the tabs under the stage; the details of what is selected |
//! | [`dialogs`] | modal dialogs |
//! | [`shell`] | top bar, headline, transport, tooltips, keyboard, files |
//! | [`modes`] | race, comparison, protocols, jobs, cluster, exercise, script editor, builder, presentation |
//! | [`app`] | the root component: what each command changes |

// The library without `solve` and `lab`, under its usual paths.
extern crate switchyard_playground as switchyard;

pub mod browser;
pub mod address;
pub mod crash_box;
pub mod background;
pub mod state;
pub mod widgets;
pub mod boards;
pub mod stage;
pub mod panels;
pub mod inspector;
pub mod dialogs;
pub mod shell;
pub mod modes;
pub mod app;

/// Mounts the playground in the document.
pub async fn start() {
    // `boot.js` has said that this browser is too old.
    if browser::root().is_some_and(|root| root.has_attribute("data-old")) {
        return;
    }
    yew::set_custom_panic_hook(Box::new(crash_box::show));
    address::preload_interpreter().await;
    let place = browser::document().and_then(|document| document.get_element_by_id("playground"));
    match place {
        Some(place) => yew::Renderer::<app::App>::with_root(place).render(),
        None => yew::Renderer::<app::App>::new().render(),
    };
}
