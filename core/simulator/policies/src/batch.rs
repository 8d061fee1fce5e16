//! Scheduling rules for large jobs in a shared cluster, as functions of plain data. Simulation runs
//! and the solver of textbook exercises use them.
//!
//! | module | decides | used by |
//! | --- | --- | --- |
//! | [`hierarchy`] | which queue is served next, and which gives a borrowed share back | runs |
//! | [`room`] | where tasks fit, and which may backfill ahead of a waiting gang | runs |
//! | [`speculate`] | which slow task gets a second copy | runs and exercises |
//! | [`gang`] | when gangs start on identical slots | exercises |
//! | [`reclaim`] | which workloads give borrowed quota back in Kueue | exercises |

pub mod gang;
pub mod hierarchy;
pub mod reclaim;
pub mod room;
pub mod speculate;
