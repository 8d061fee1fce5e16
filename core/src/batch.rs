//! Rules for large jobs in a shared cluster, over plain values. Exercises use them; a run does not.
//!
//! | module | decides |
//! | --- | --- |
//! | [`gang`] | when jobs start whose members run together or not at all |
//! | [`reclaim`] | which workloads give borrowed quota back |
//! | [`speculate`] | which slow task gets a second copy |

pub mod gang;
pub mod reclaim;
pub mod speculate;
