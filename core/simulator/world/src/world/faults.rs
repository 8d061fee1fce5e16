//! Fault injection and other inputs that change a run: scripted, interactive or random.
//!
//! | module | holds |
//! | --- | --- |
//! | `input` | validation of inputs, and their dispatch to handlers; faults of workers |
//! | `selectors` | inputs that name nodes by a label, a group or a region |
//! | `schedule` | the scheduled inputs, and the warnings about scripted inputs that could not be applied |
//! | `crash` | crashes and partitions of control nodes |
//! | `inject` | faults of timers, disks, clocks and messages |
//! | `intervention` | delaying a message, mending one link, and cancelling the scripted faults |
//! | `pending` | requests that are not recorded yet |

pub(super) mod input;
mod selectors;
pub(super) mod schedule;
pub(super) mod crash;
pub(super) mod inject;
mod intervention;
mod pending;
