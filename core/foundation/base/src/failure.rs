//! Failure reasons of requests and attempts.

use serde::Serialize;

/// The reason of a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "RequestFailure"))]
#[serde(rename_all = "snake_case")]
pub enum Failure {
    /// The client's own circuit breaker is open: nothing was sent.
    BreakerOpen,
    /// The client's retry budget is spent: nothing was sent.
    BudgetSpent,
    /// The client has reached its limit of calls in flight: nothing was sent.
    ConcurrencyLimit,
    /// The network path to the gateway is cut, or every worker is down.
    Unreachable,
    // A worker is ejected when it is temporarily taken out of load balancing.
    /// Workers are up, but each of them is ejected or a spare.
    Ejected,
    /// No answer came in time. The work may have been done.
    Timeout,
    /// The server rejected the attempt to keep its queue short.
    Shed,
    /// The server rejected the attempt because of a rate limit.
    RateLimited,
    /// The deadline of the whole request has passed.
    Deadline,
    /// The service answered with an error. The work may have been done.
    Error,
    /// The call to the next tier failed.
    Downstream,
    /// Too many workers were lost while running the request.
    Quarantined,
    /// The client cancelled the request.
    Cancelled,
}

impl Failure {
    /// All variants in declaration order, each with its serialized name.
    pub const ALL: [(Self, &'static str); 13] = [
        (Self::BreakerOpen, "breaker_open"),
        (Self::BudgetSpent, "budget_spent"),
        (Self::ConcurrencyLimit, "concurrency_limit"),
        (Self::Unreachable, "unreachable"),
        (Self::Ejected, "ejected"),
        (Self::Timeout, "timeout"),
        (Self::Shed, "shed"),
        (Self::RateLimited, "rate_limited"),
        (Self::Deadline, "deadline"),
        (Self::Error, "error"),
        (Self::Downstream, "downstream"),
        (Self::Quarantined, "quarantined"),
        (Self::Cancelled, "cancelled"),
    ];

    /// Returns whether this failure may be retried. Client-side rejections are not, nor are
    /// failures for which another attempt is useless.
    pub fn is_retryable(self) -> bool {
        let is_client_side =
            matches!(self, Self::BreakerOpen | Self::BudgetSpent | Self::ConcurrencyLimit);
        !is_client_side && !matches!(self, Self::Deadline | Self::Quarantined | Self::Cancelled)
    }
}
