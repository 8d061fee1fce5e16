//! Shareable links that encode a run: the scenario, the user's inputs in each branch (alternative
//! timeline), and the time being viewed.
//!
//! The description continues in [`mod@switchyard_api::link`].

pub use switchyard_api::link::{LinkError, RunLink};
