//! The modes, each of which fills the page between its bars.
//!
//! A mode is a file and a folder. The file has its function `open` and its implementation of
//! [`Mode`](crate::page::Mode). Its state is private, and a line in a program's table names it; see
//! [`crate::programs`].

pub mod beat;
pub mod brief;
pub mod builder;
pub mod cluster;
pub mod game;
pub mod jobs;
pub mod own_raft;
pub mod script;
pub mod story;
