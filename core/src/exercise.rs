//! Exercises: goals that a learner has to achieve in a scenario, and short completion codes that
//! prove success.
//!
//! The description continues in [`mod@switchyard_api::exercise`].

pub use switchyard_api::exercise::{
    AllowedChange, AllowedPolicies, Assignment, CodeError, CodeExerciseRules, Design, DesignBrief,
    Exercise, ExerciseFile, Goal, Grade, GradingState, Judge, LocalisedText, ReplayMatch,
    RuleViolation, SeedResult, Test, TestVerdict, VerifiedSolution, verify,
};
