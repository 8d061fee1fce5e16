//! The names that methods had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::{Format, InputStream};

#[doc(hidden)]
impl<'a> InputStream<'a> {
    pub fn log(&self, format: Option<Format>, name: &str) -> Option<Format> {
        self.log_format(format, name)
    }
}
