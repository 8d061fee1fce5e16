//! Read models of the world for pages, reports and sentences about a run.
//!
//! | module | holds |
//! | --- | --- |
//! | `summary` | the whole at one moment |
//! | `control` | control nodes |
//! | `log` | the log of one of them, in memory and on its disk |
//! | `containers` | services and their containers |
//! | `reservations` | who holds room, and reservations |
//! | `facts` | single figures by name |
//! | `animation` | messages on their way |
//! | `queue_state` | keys, slices and waits of single tasks |

pub(super) mod summary;
pub(super) mod control;
pub(super) mod log;
pub(super) mod containers;
mod reservations;
pub(super) mod facts;
pub(super) mod animation;
mod queue_state;
