//! Jobs about a student's own Raft node, and their answers.
//!
//! A worker does its jobs in order. Any number of [`RaftAnswer::Progress`] come before each result.

use serde::{Deserialize, Serialize};
use switchyard_own_raft::{Batch, BatchResult, Failure, FreePlan, Run, Schedule};
use switchyard_text::Text;

/// A job for the worker. The strings are JavaScript sources.
#[derive(Serialize, Deserialize)]
pub enum RaftJob {
    /// Loads the JavaScript engine.
    Prepare,
    /// Tests a batch, beginning with the schedule of an earlier failure if there is one.
    Test(String, Batch, Option<Schedule>),
    /// Searches for a run in which the code of this failure violates a safety property.
    FindConsequence(String, Box<Failure>),
    /// Runs the nodes by a clock.
    Run(String, FreePlan),
}

/// A message from the worker about its job.
#[derive(Serialize, Deserialize)]
pub enum RaftAnswer {
    /// The student's code is running.
    Progress,
    /// The JavaScript engine is loaded.
    Prepared,
    /// The batch is tested. The watchdog's verdict and a refusal have answers of their own.
    Tested(BatchResult<Box<Failure>>),
    /// The run in which the failing code violates a safety property, if one was found.
    Consequence(Option<Box<Failure>>),
    /// The run has reached the end of its plan.
    Running(Run),
    /// The run cannot be extended.
    Full(Run),
    /// The run's last step broke a rule.
    Broken(Box<Failure>),
    /// The source could not be loaded, for this reason and at this line.
    Refused(Text, Option<u32>),
    /// The watchdog stopped the code, at this line.
    Unknown(Option<u32>),
    /// This build of the site has no JavaScript engine.
    NotInstalled,
    /// The worker or the JavaScript engine failed with this message.
    Error(String),
}
