//! The names that items had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::transactions::Isolation;
use crate::verdict::{Anomaly, Finding};
use crate::workload::Workload;
use crate::{
    Action, Consistency, ConsistencyCheck, Criterion, History, Model, ParsedHistory, Value,
};

#[cfg(not(refuse_old_names))]
pub mod root {
    pub use crate::{
        ConsistencyCheck as Question, ParsedHistory as Reading, SourcePosition as Place,
        WorkBudget as Work, describe as tell, describe_as as tell_as,
        read_with_skipped_lines as read_all,
    };
}

#[cfg(not(refuse_old_names))]
pub mod verdict {
    pub use crate::verdict::{
        LinearizationPoint as Point, Mismatch as Misfit, RuledOutSource as Alternative,
    };
}

#[cfg(not(refuse_old_names))]
pub mod causal {
    pub use crate::causal::CausalVariant as Causal;
}

#[cfg(not(refuse_old_names))]
pub mod staleness {
    pub use crate::staleness::StalenessBound as Bound;
}

#[cfg(not(refuse_old_names))]
pub mod workload {
    pub use crate::workload::{MissingValue as Missing, operation_entry_indices as operations};
}

#[cfg(not(refuse_old_names))]
pub mod store_quorum {
    pub use crate::store::quorum::TimestampedValue as Stamped;
}

#[cfg(not(refuse_old_names))]
pub mod store_version_vector {
    pub use crate::store::version_vector::SupersedeRule as Rule;
}

#[doc(hidden)]
impl Criterion {
    pub fn named(name: &str) -> Option<Self> {
        Self::from_name(name)
    }

    pub fn words(self) -> (&'static str, &'static str) {
        self.name_and_adjective()
    }
}

#[doc(hidden)]
impl History {
    pub fn initial_of(&self, key: &Value) -> &Value {
        self.initial_value(key)
    }

    pub fn start(&self, key: &Value) -> Value {
        self.initial_state(key)
    }
}

#[doc(hidden)]
impl Consistency {
    pub fn named(name: &str) -> Option<Self> {
        Self::from_name(name)
    }

    pub fn words(self) -> (&'static str, &'static str) {
        self.name_and_adjective()
    }
}

#[doc(hidden)]
impl ConsistencyCheck {
    pub fn about(history: &History) -> Self {
        Self::default_for(history)
    }
}

#[doc(hidden)]
impl Model {
    pub fn named(name: &str) -> Option<Self> {
        Self::from_name(name)
    }

    pub fn knows(self, action: &Action) -> bool {
        self.supports(action)
    }
}

#[doc(hidden)]
impl ParsedHistory {
    pub fn note(&self) -> Option<String> {
        self.skipped_lines_message()
    }
}

#[doc(hidden)]
impl Anomaly {
    pub fn forbidden_from(self) -> Isolation {
        self.weakest_forbidding_level()
    }
}

#[doc(hidden)]
impl Finding {
    pub fn real_time(&self) -> Vec<(usize, usize)> {
        self.real_time_edges()
    }
}

#[doc(hidden)]
impl Workload {
    pub fn named(name: &str) -> Option<Self> {
        Self::from_name(name)
    }
}
