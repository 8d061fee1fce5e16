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
    /// The client has as many calls in flight as it allows itself: nothing was sent.
    ConcurrencyLimit,
    /// The way to the gateway is cut, or every worker is down.
    Unreachable,
    /// Workers are up, but each of them is ejected or a spare.
    Ejected,
    /// No answer came in time. The work may have been done.
    Timeout,
    /// The server refused it to keep its queue short.
    Shed,
    /// The server refused it by a rate limit.
    RateLimited,
    /// The deadline of the whole request is over.
    Deadline,
    /// The service answered with an error. The work may have been done.
    Error,
    /// The call to the next layer failed.
    Downstream,
    /// Too many workers were lost while they ran it.
    Quarantined,
    /// The client withdrew it.
    Cancelled,
}

impl Failure {
    /// All of them in their order, each as files spell it.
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

    /// False for the client's own refusals, and where another attempt is of no use.
    pub fn is_retried(self) -> bool {
        let own = matches!(self, Self::BreakerOpen | Self::BudgetSpent | Self::ConcurrencyLimit);
        !own && !matches!(self, Self::Deadline | Self::Quarantined | Self::Cancelled)
    }
}
