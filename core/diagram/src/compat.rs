//! The names that items had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::{Caption, JudgedRecording, Language, Recording};
use switchyard_history::{Criterion, Error};

#[cfg(not(refuse_old_names))]
pub mod root {
    pub use crate::{
        Caption as Story, FailureEstimate as Chance, JudgedRecording as Judged,
        LogSelection as Selection, PropertyOutcome as Outcome, Severity as Tone,
        TimeScale as Scale, ViolatedProperty as Broken, consistency_definition as definition,
        criterion_definition as definition_of, draw_failure_probability as chances,
        escape_xml as escaped,
    };
}

#[cfg(not(refuse_old_names))]
pub mod svg {
    pub use crate::escape_xml as escaped;
}

#[doc(hidden)]
impl JudgedRecording {
    pub fn under(recording: Recording, criterion: Option<Criterion>) -> Result<Self, Error> {
        Self::with_criterion(recording, criterion)
    }

    pub fn story(&self, language: Language) -> Caption {
        self.caption(language)
    }
}
