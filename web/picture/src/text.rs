//! The page's texts in English and Simplified Chinese, from the crate in `web/text`.

mod errors;

pub use errors::TranslateError;
pub use switchyard_catalogue::*;
