//! Read models of the world for pages, reports and sentences about a run.
//!
//! | module | holds |
//! | --- | --- |
//! | `summary` | the whole at one moment |
//! | `control` | control nodes |
//! | `containers` | services and their containers |
//! | `facts` | single figures by name |
//! | `motion` | messages on their way |
//! | `standing` | keys, slices and waits of single tasks |

pub(super) mod summary;
pub(super) mod control;
pub(super) mod containers;
pub(super) mod facts;
pub(super) mod motion;
mod standing;
