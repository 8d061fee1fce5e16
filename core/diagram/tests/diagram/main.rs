//! Pictures are read back as XML, and judged by their geometry and their words.

mod samples;
mod seen;
mod stories;
mod operations;
mod messages;
mod pictures;
mod reading;
