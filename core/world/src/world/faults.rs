//! Fault injection and other inputs that change a run: scripted, interactive or random.
//!
//! | module | holds |
//! | --- | --- |
//! | `input` | validation of inputs, and their dispatch to handlers; faults of workers |
//! | `selectors` | inputs that name nodes by a label, a group or a region |
//! | `skipped_steps` | notes about script steps that were refused |
//! | `schedule` | the scheduled inputs, and the notes about skipped steps |
//! | `crash` | crashes and partitions of control nodes |
//! | `inject` | timers, disks, clocks and messages |

pub(super) mod input;
mod selectors;
pub(super) mod schedule;
pub(super) mod crash;
pub(super) mod inject;
