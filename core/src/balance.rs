//! Load balancers, which choose the node for each task.
//!
//! The description continues in [`mod@switchyard_api::balance`].

pub use switchyard_api::balance::{
    Balance, BalancePolicy, Balancer, Context, Key, NodeState, Request,
};
