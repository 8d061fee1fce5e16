//! Read models of the world for pages, reports and sentences about a run.
//!
//! | module | holds |
//! | --- | --- |
//! | `summary` | the whole at one moment |
//! | `control` | control nodes |
//! | `log` | the log of one of them, in memory and on its disk |
//! | `containers` | services and their containers |
//! | `room` | who holds room, and reservations |
//! | `facts` | single figures by name |
//! | `motion` | messages on their way |
//! | `standing` | keys, slices and waits of single tasks |

pub(super) mod summary;
pub(super) mod control;
pub(super) mod log;
pub(super) mod containers;
mod room;
pub(super) mod facts;
pub(super) mod motion;
mod standing;
