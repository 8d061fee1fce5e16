//! The encoders that the site's scripts use, as a wasm program of its own. `static/codecs/codecs.d.ts` declares them.

#![cfg(target_arch = "wasm32")]

mod gif;
mod palette;
mod zip;

pub use self::gif::Gif;
pub use self::zip::Zip;
