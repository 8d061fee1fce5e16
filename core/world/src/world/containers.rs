//! Services: their containers, where they run, and changes of their versions.
//!
//! | module | holds |
//! | --- | --- |
//! | `services` | what was asked for, by service and version |
//! | `orchestrate` | the controller: from what was asked for and what there is to the next change |
//! | `apply` | container commands of the ledger, and their orders to workers |
//! | `eviction` | containers of lost workers |

pub(super) mod services;
pub(super) mod orchestrate;
pub(super) mod apply;
pub(super) mod eviction;
