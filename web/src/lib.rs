//! The playground: a web page on which a user watches a simulated cluster, injects faults, rewinds
//! the run and shares it.
//!
//! State has one owner, and data flows in one direction. [`app::App`] owns the
//! [`Player`](switchyard_view::player::Player), which turns real time into simulated time, and
//! the UI state, [`state::Ui`]. It passes both down as an immutable [`state::Scene`], and
//! components send [`state::Command`]s up. Components render text and controls at most 10 times per
//! second, and [`stage::painter`] draws the picture. A paused page does not modify the DOM. Texts,
//! layouts and still figures need no browser, and are in [`switchyard_view`].
//!
//! # Layers
//!
//! A layer uses only the layers listed before it, and the modules within a layer form no cycle.
//! `tests/suite/layers.rs` checks both rules.
//!
//! | layer | what it is |
//! | --- | --- |
//! | [`browser`], [`page_url`], [`panic_report`], [`background`] | document and storage; the address bar; the report of a panic; the background worker |
//! | [`design_check`] | the runs of a design with all seeds of its brief |
//! | [`state`] | the UI state, each mode's state, commands, the availability of actions, links and saved runs |
//! | [`widgets`] | components that several parts share |
//! | [`boards`] | dashboards of resilience, autoscaling and batch jobs, for the stage (the animated picture of the run) and the panels |
//! | [`stage`] | the picture of the run, its cards, and clicks, strokes and keys on it |
//! | [`panels`], [`inspector`] | the tabs under the stage; the details of what is selected |
//! | [`dialogs`] | modal dialogs |
//! | [`shell`] | top bar, headline, playback controls, tooltips, keyboard, files |
//! | [`modes`] | race of policies on the same tasks, comparison, consensus protocols, job table, Kubernetes cluster, exercise, script editor, scenario builder, design brief, game, a student's own Raft, presentation, story |
//! | [`app`] | the root component: what each command changes |

pub mod browser;
pub mod page_url;
pub mod panic_report;
pub mod background;
pub mod design_check;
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

/// Mounts the playground in the document, in the place of the small program if that runs.
pub async fn start() {
    if prepare() {
        // The interpreter runs a scenario's policy scripts.
        page_url::preload_interpreter().await;
        app::hand_over::mount_playground();
    }
}

/// Mounts the small program in the document, or asks for the playground if the address needs that.
pub fn start_small() {
    if prepare() {
        app::hand_over::mount_small_program();
    }
}

/// Installs the report of panics. Returns `false` if the browser is too old to go on.
fn prepare() -> bool {
    yew::set_custom_panic_hook(Box::new(panic_report::show));
    // `boot.js` sets this attribute.
    !browser::root_element().is_some_and(|root| root.has_attribute("data-old"))
}
