//! Spans: how one request spent its time, over all its attempts and calls.
//!
//! The description continues in [`mod@switchyard_api::spans`].

pub use switchyard_api::spans::{
    PathSegment, RequestChoice, SPANS_MAX, Span, SpanError, SpanKind, SpanTree,
};
