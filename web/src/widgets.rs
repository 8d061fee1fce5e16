//! Components and helpers that several parts of the page share.

pub mod arrows;
pub mod headline;
pub mod field;
pub mod form;
pub mod icons;
pub mod colour;
pub mod stylesheet;
pub mod draft;
pub mod dialog;
pub mod glossary;
pub mod knob;
pub mod next;
pub mod notes;
pub mod script;
pub mod reconcile;
pub mod drawing;
pub mod plot;
pub mod animation_frame;
