//! Spans: how one request spent its time, over all its attempts and calls.
//!
//! A request contains its attempts, and an attempt contains its calls, which are requests again.
//! All other spans are *phases*, such as waiting in a queue or working. The *critical path* is the
//! sequence of phases that the client waited for, and it adds up to the request's latency.
//!
//! A run stores nothing for spans. They are computed by replaying a copy of the world, at once with
//! `World::request_spans` or step by step with a `SpanReplay`.
//!
//! ```
//! # mod switchyard { pub use {switchyard_base::clock, switchyard_world::spans, switchyard_scenario as scenario, switchyard_world::world}; }
//! use switchyard::spans::{RequestChoice, SpanKind};
//! use switchyard::{clock::Duration, scenario::RunConfig, world::World};
//!
//! let config = RunConfig::parse("
//! version: 1
//! nodes: [{name: web, cpu: 2}, {name: db}]
//! workload:
//!   - {class: web, nodes: [web], calls: db, tasks: [{work: 1ms}, {work: 1ms}]}
//!   - {class: db, nodes: [db], service: {fixed: 10ms}}
//! ")?;
//! let tree = World::from_config(&config)?.request_spans(RequestChoice::Slowest)?;
//! assert_eq!(tree.latency, Duration::from_millis(21));
//! assert_eq!(tree.critical_time(SpanKind::Queue), Duration::from_millis(10));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

use serde::Serialize;
use std::fmt;
use std::str::FromStr;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::ids::{RequestId, TaskId};
use switchyard_text::message;

/// The maximum number of spans in a tree.
pub const SPANS_MAX: usize = 10_000;

/// The request whose spans are wanted. All choices but `Id` look at the outermost requests that
/// began after the warm-up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RequestChoice {
    /// The answered request with the median latency.
    Median,
    /// The answered request at the 99th percentile of latency.
    P99,
    /// The answered request with the highest latency.
    Slowest,
    /// The first request to fail.
    Failed,
    /// The given request, which may be a call.
    Id(RequestId),
}

impl FromStr for RequestChoice {
    type Err = SpanError;

    /// Parses `median`, `p99`, `slowest`, `failed`, a request's name such as `R1`, or its ID as in
    /// traces, which counts from 0.
    fn from_str(text: &str) -> Result<Self, SpanError> {
        Ok(match text {
            "median" => Self::Median,
            "p99" => Self::P99,
            "slowest" => Self::Slowest,
            "failed" => Self::Failed,
            _ => {
                let (digits, first) =
                    text.strip_prefix('R').map_or((text, 0), |digits| (digits, 1));
                let id = digits.parse::<u32>().ok().and_then(|number| number.checked_sub(first));
                Self::Id(RequestId(id.ok_or(SpanError::InvalidChoice)?))
            }
        })
    }
}

/// The reason why there are no spans.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SpanError {
    /// The text is not a [`RequestChoice`].
    InvalidChoice,
    /// The scenario has no clients that wait for answers.
    NoClients,
    /// The run has no request that matches the choice.
    NotFound(RequestChoice),
}

impl fmt::Display for SpanError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match self {
            Self::InvalidChoice => message!(
                "expected median, p99, slowest, failed, or a request such as R1",
                "应为 median、p99、slowest、failed，或 R1 这样的请求名"
            ),
            Self::NoClients => message!(
                "no client waits for answers, so there are no requests: give a source a `timeout`",
                "没有等待应答的客户端，因此没有请求：请给某个来源加上 `timeout`"
            ),
            Self::NotFound(RequestChoice::Id(id)) => {
                message!("the run has no request {id}", "这次运行中没有请求 {id}")
            }
            Self::NotFound(RequestChoice::Failed) => message!(
                "no request failed, apart from any in the warm-up",
                "除预热期外，没有请求失败"
            ),
            Self::NotFound(_) => message!(
                "no request was answered, apart from any in the warm-up: choose `failed`, or a \
                 request such as R1",
                "除预热期外，没有请求得到应答：请选择 `failed`，或 R1 这样的请求"
            ),
        })
    }
}

impl std::error::Error for SpanError {}

/// The spans of one request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct SpanTree {
    /// The time until the request was answered or failed, or else until the run ended.
    pub latency: Duration,
    /// The spans in depth-first order, beginning with the request. Siblings are in order of start.
    pub spans: Vec<Span>,
    /// The consecutive intervals that make up the latency.
    pub critical_path: Vec<PathSegment>,
    /// Whether later spans were left out because there were too many. Their time on the critical
    /// path belongs to the enclosing attempt or request.
    pub is_truncated: bool,
}

/// An interval in the life of a request. A span outlasts its parent if nobody waits for it, as with
/// an asynchronous call or with work that continues after a timeout.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "RequestSpan"))]
#[non_exhaustive]
pub struct Span {
    /// The index of the enclosing span.
    pub parent: Option<usize>,
    /// The number of enclosing spans.
    pub depth: usize,
    /// The meaning of the span.
    pub kind: SpanKind,
    /// The start time.
    pub start: Time,
    /// The end time. An attempt ends when its client stops waiting for it.
    pub end: Time,
    /// The request or call to which the span belongs.
    pub request: RequestId,
    /// The name of that request's class.
    pub class: String,
    /// The task of the attempt to which the span belongs.
    pub task: Option<TaskId>,
    /// The name of the worker to which an attempt was last assigned.
    pub node: Option<String>,
    /// The reason why a request or an attempt failed.
    pub failure: Option<Failure>,
    /// Whether the span is a call whose failure the caller tolerates.
    pub is_optional: bool,
    /// Whether the span is a call for which the caller does not wait.
    pub is_async: bool,
    /// Whether the span had not ended when the run did.
    pub is_unfinished: bool,
}

/// The meaning of a span.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum SpanKind {
    /// A request or a call, with all its attempts.
    Request,
    /// One attempt at a request.
    Attempt,
    /// A wait in a queue for a replica, a thread or a core.
    Queue,
    /// Work, including the time by which sharing cores slows it down.
    Work,
    /// The task's own I/O.
    Io,
    /// A wait for a connection from the caller's pool.
    Connection,
    /// The journey of a message, including its retransmissions.
    Network,
    /// The delay between a failed attempt and the next.
    Backoff,
    /// A wait at a client's guard, such as a bulkhead.
    Guard,
    /// A delay by an admission rule, such as a leaky bucket.
    Admission,
    /// A wait for a replicated control plane to record, assign or complete the task.
    ControlPlane,
    /// A wait for the calls of another request that missed the same cache key.
    CoalescedMiss,
    /// A wait on a replica that has crashed, is paused or hangs.
    ReplicaDown,
}

/// The part of a span that lies on the critical path.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct PathSegment {
    /// The index of the span.
    pub span: usize,
    /// The start time.
    pub start: Time,
    /// The end time.
    pub end: Time,
}

impl PathSegment {
    /// Returns the length of the segment.
    pub fn duration(&self) -> Duration {
        self.end.since(self.start)
    }
}

impl SpanTree {
    /// Returns the time that the critical path spends in spans of `kind`.
    pub fn critical_time(&self, kind: SpanKind) -> Duration {
        let segments =
            self.critical_path.iter().filter(|segment| self.spans[segment.span].kind == kind);
        segments.map(PathSegment::duration).sum()
    }

    /// Builds the tree of `recorded`, which has the root first and the rest in order of start.
    pub(crate) fn new(recorded: &[Span], is_truncated: bool) -> Self {
        let children = children_of(recorded);
        let mut spans = Vec::new();
        let mut stack = vec![(0, None)];
        while let Some((index, parent)) = stack.pop() {
            stack.extend(children[index].iter().rev().map(|child| (*child, Some(spans.len()))));
            spans.push(Span { parent, ..recorded[index].clone() });
        }
        let whole = PathSegment { span: 0, start: spans[0].start, end: spans[0].end };
        let critical_path = critical_path(&spans, whole);
        Self { latency: whole.duration(), spans, critical_path, is_truncated }
    }
}

/// Returns the indices of the children of each span.
fn children_of(spans: &[Span]) -> Vec<Vec<usize>> {
    let mut children = vec![Vec::new(); spans.len()];
    for (index, span) in spans.iter().enumerate() {
        if let Some(parent) = span.parent {
            children[parent].push(index);
        }
    }
    children
}

/// Walks `whole` backwards from its end, always descending into the child that was waited for.
fn critical_path(spans: &[Span], whole: PathSegment) -> Vec<PathSegment> {
    let children = children_of(spans);
    let mut path = Vec::new();
    let mut stack = vec![whole];
    while let Some(segment @ PathSegment { span, start, end }) = stack.pop() {
        if start == end {
            continue;
        }
        let overlaps = |child: &Span| child.start < end && child.end > start && !child.is_async;
        let candidates = children[span].iter().filter(|child| overlaps(&spans[**child]));
        match candidates.max_by_key(|child| claim_to_path(&spans[**child], end)) {
            None => path.push(segment),
            Some(&child) if spans[child].end < end => {
                path.push(PathSegment { start: spans[child].end, ..segment });
                stack.push(PathSegment { end: spans[child].end, ..segment });
            }
            Some(&child) => {
                let split = spans[child].start.max(start);
                stack.push(PathSegment { end: split, ..segment });
                stack.push(PathSegment { span: child, start: split, end });
            }
        }
    }
    path.reverse();
    path
}

/// Ranks the siblings that could explain the time just before `end`. The greatest one does.
fn claim_to_path(span: &Span, end: Time) -> (Time, u64) {
    let precedence = match span.kind {
        // A caller waits for the slowest of its parallel calls.
        SpanKind::Request => span.end.0,
        // A client waits only for the first answer to its hedged attempts.
        SpanKind::Attempt => u64::from(span.end == end) + 2 * u64::from(span.failure.is_none()),
        // A call that overlaps a phase was made by a copy of the task that has been replaced.
        _ => u64::MAX,
    };
    (span.end.min(end), precedence)
}
