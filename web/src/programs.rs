//! The two programs of the site. Each is a list of modes, with the tools and views that it has.

pub mod playground;
pub mod small;

mod mounting;
