//! The laboratory: small systems whose safety properties are checked, and searches for
//! counterexamples.
//!
//! The description continues in [`mod@switchyard_laboratory`].

pub use switchyard_laboratory::{
    Builtin, Counterexample, EtcdTrace, Experiment, Exploration, Group, LabInput, LabInputInfo,
    Progress, PropertyOutcome, Recording, Schedule, SearchLimits, Step, TextbookModel, builtins,
};

pub mod store {
    //! A timed simulation of a replicated store with clients, whose history is checked against a
    //! consistency model.
    //!
    //! The description continues in [`mod@switchyard_laboratory::store`].

    pub use switchyard_laboratory::store::{
        BUILTINS, Cas, Clients, ConflictResolution, ConsistencyLevel, Counterexample, DataModel,
        LinkDelay, Network, OperationMix, Quorum, Recipe, RecipeKind, RecipeMistake, Step, Store,
        Transaction,
    };
}

pub mod threat {
    //! A small scheduler under attack, after D. Dolev and A. Yao, "On the Security of Public Key
    //! Protocols" (1983).
    //!
    //! The description continues in [`mod@switchyard_laboratory::threat`].

    pub use switchyard_laboratory::threat::{
        Action, Attack, Attacker, BUILTINS, Capability, Client, Defence, Link, Policy, Role,
        ScheduledAttack, Step, ThreatScenario,
    };
}
