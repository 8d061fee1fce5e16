//! The formulas and the state of single policies, for textbook exercises and visualisations.
//! `admit` is admission control, `detect` failure detection, `guard` client-side protection against
//! overload, and `heal` self-healing.
//!
//! The crate `switchyard` does not re-export this module, so its items may change in any release.

pub use crate::admit::{gcra::Gcra, red::Red, token_bucket::TokenBucket};
pub use crate::balance::bandit::ArmStatistics;
pub use crate::balance::circle::{RingLayout, task_limit};
pub use crate::balance::geoproximity::{EARTH_RADIUS_KM, central_angle};
pub use crate::balance::hash::{RING_HASH_NAMES, RingHash};
pub use crate::balance::jump_hash::jump_bucket;
pub use crate::balance::ketama::POINTS_PER_WEIGHT;
pub use crate::balance::locality::{apportion_percentages, health_percent};
pub use crate::balance::maglev::{
    TableMember, build_table as build_maglev_table, is_prime, table_members,
};
pub use crate::balance::priority_failover::loads_from_healths;
pub use crate::balance::ring::{POINTS_MAX, Point, Ring};
pub use crate::balance::ring_hash::{build_ring, ring_scale};
pub use crate::detect::gossip::HeartbeatEntry;
pub use crate::detect::phi_accrual::{PHI_FORMULA_NAMES, PhiAccrual, phi as accrual_phi};
pub use crate::detect::swim::{Belief, Status, periods_to_detection};
pub use crate::guard::consecutive_breaker::{Breaker, Counts};
pub use crate::guard::{envoy_budget::Budget, gradient::Gradient, grpc_budget::Throttle};
pub use crate::heal::{replay::replay_signals, success_rate::SuccessRate};
pub use crate::predict::{exponential_average::next_average, least_squares::LinearModel};
pub use crate::queue::mlfq::LevelDiscipline;
