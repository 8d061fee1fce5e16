//! The task "Write your own Raft": its stages and rules, the protocol by which a student's program
//! is called, and the reports of its checker.
//!
//! This crate is plain data and text, so that the page can show a report without the checker. The
//! checker is `switchyard_laboratory::external`. This crate has no compatibility guarantee.

mod stage;
mod rule;
mod code_error;
mod program;
pub mod javascript;
mod run;
mod report;
mod search;
mod link;

pub use code_error::{CodeError, CodeErrorKind};
pub use link::{LINK_PREFIX, SharedRaft};
pub use program::{Change, Program, Read, Trace, limits};
pub use report::{
    Clue, CodeLine, Failure, FreeAction, FreePlan, FreeRun, Schedule, Statement, Verdict,
};
pub use rule::{Rule, RuleKind};
pub use run::{Cause, Entry, Event, Message, MessageKind, NodeState, Role, Run, Timer};
pub use search::{
    Batch, BatchResult, PROVISIONAL_WALKS, Remark, SearchState, SplitSearch, WALKS_PER_TEST,
};
pub use stage::Stage;

#[cfg(all(test, target_arch = "wasm32"))]
#[macro_use]
extern crate switchyard_support;
#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
