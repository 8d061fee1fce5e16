//! The names that items had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#[cfg(not(refuse_old_names))]
pub mod root {
    pub use crate::{
        Describe as Told, PropertyResult as Finding, SearchLimits as Limits,
        StepDescription as Description, StepDescription as Telling,
    };
}
