//! Components and helpers that several parts of the page share.

pub mod focus_move;
pub mod headline;
pub mod field_link;
pub mod form;
pub mod icons;
pub mod colour;
pub mod stylesheet;
pub mod draft_input;
pub mod dialog;
pub mod glossary;
pub mod knob;
pub mod next_suggestion;
pub mod notes;
pub mod script;
pub mod reconcile;
pub mod drawing;
pub mod plot;
pub mod animation_frame;
