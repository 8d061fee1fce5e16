//! The playground: a page on which a reader watches a simulated cluster, breaks it, rewinds it and shares it.
//!
//! One owner, one direction. [`player::Player`] owns the session and turns real time into simulated time; it hands an
//! unchanging [`frame::Frame`] down to everything that draws. Wishes go up as [`action::Command`]s, most of them from the
//! one table of verbs in [`action`]. Components draw what can be read and focused, ten times a second at most; what
//! moves with every frame is written by [`stage::paint`]. A paused page writes nothing.
//!
//! The build parts the program: what a first view runs is fetched at once, all other functions afterwards, and so are the
//! arms of its functions that it does not take. Constants go with the code that names them, a table as a whole: so [`text`] has
//! sections. A first view formats no float with `{}`, which would bring 6 kB; [`figures`] does without.
//!
//! # The map
//!
//! | modules | what they are |
//! | --- | --- |
//! | [`text`], [`wording`], [`figures`], [`term`] | strings in both languages; events as sentences; numbers; words with their meaning |
//! | [`player`], [`speed`], [`frame`] | the owner of the session, its pace, and the moment that it hands down |
//! | [`timeline`], [`reigns`], [`scan`], [`ticks`], [`lanes`] | what is read from a trace as it grows; axes; the runs of a race |
//! | [`action`], [`keyboard`], [`ui`] | the table of verbs, their keys, and the choices that are no part of a run |
//! | [`page`], [`address`], [`files`], [`background`] | the browser: document, address bar, files, the background worker |
//! | [`library`], [`share`], [`saved`], [`embed`] | runs from scenarios, links, the browser's storage and other pages |
//! | [`icons`], [`ink`], [`rules`], [`draft`], [`sheet`] | parts that components share |
//! | [`topbar`], [`lead`], [`stage`], [`inspector`], [`panels`], [`transport`] | the page from top to bottom |
//! | [`peek`], [`herald`] | what a pointer rests on, and what a screen reader says |
//! | [`race`], [`protocols`], [`resilience`], [`compare`], [`jobs`], [`cluster`], [`exercise`], [`present`] | views beside the stage or in its place |
//! | [`menu`], [`palette`], [`help`], [`editor`], [`branches`], [`stops`], [`export`], [`database`] | sheets over the page |
//! | [`still`] | figures as SVG, without a browser |
//! | [`app`], [`crash_box`] | the root, and what is shown after a panic |

pub mod text;
pub mod figures;
pub mod speed;
pub mod ticks;
pub mod timeline;
pub mod lanes;
pub mod background;
pub mod frame;
pub mod player;
pub mod action;
pub mod keyboard;
pub mod herald;
pub mod ui;
pub mod wording;
pub mod reigns;
pub mod rules;
pub mod draft;
pub mod scan;
pub mod library;
pub mod share;
pub mod embed;
pub mod page;
pub mod address;
pub mod files;
pub mod saved;
pub mod icons;
pub mod ink;
pub mod stage;
pub mod branches;
pub mod stops;
pub mod compare;
pub mod transport;
pub mod topbar;
pub mod menu;
pub mod lead;
pub mod present;
pub mod inspector;
pub mod peek;
pub mod term;
pub mod panels;
pub mod exercise;
pub mod race;
pub mod protocols;
pub mod resilience;
pub mod jobs;
pub mod cluster;
pub mod database;
pub mod sheet;
pub mod editor;
pub mod export;
pub mod help;
pub mod still;
pub mod palette;
pub mod app;
pub mod crash_box;

/// Puts the playground where its frame stands in the document.
pub fn start() {
    // `boot.js` has said that this browser is too old.
    if page::root().is_some_and(|root| root.has_attribute("data-old")) {
        return;
    }
    yew::set_custom_panic_hook(Box::new(crash_box::show));
    let place = page::document().and_then(|document| document.get_element_by_id("playground"));
    match place {
        Some(place) => yew::Renderer::<app::App>::with_root(place).render(),
        None => yew::Renderer::<app::App>::new().render(),
    };
}
