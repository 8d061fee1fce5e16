//! Documents as trees of elements, in English or Chinese.
//!
//! The description continues in [`mod@switchyard_api::markup`].

pub use switchyard_api::markup::{Lang, Markup};
