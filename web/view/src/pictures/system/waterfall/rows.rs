//! Arranges the spans of a request in rows: one for the clients, and one for each try of a call.

use switchyard_api::clock::Time;
use switchyard_api::failure::Failure;
use switchyard_api::spans::{Span, SpanKind, SpanTree};

/// The maximum number of segments in a row.
const SEGMENTS_MAX: usize = 24;

pub struct Row {
    /// The name of the replica, or of the class if the try reached none.
    pub name: String,
    /// The number of callers above the row.
    pub depth: usize,
    /// The number of the try, from 1, or 0 if the call has only one.
    pub try_number: usize,
    /// The start of the try, which follows any backoff.
    pub start: Time,
    pub end: Time,
    pub failure: Option<Failure>,
    pub segments: Vec<Segment>,
    has_attempt: bool,
}

#[derive(Clone, Copy)]
pub struct Segment {
    pub kind: SpanKind,
    pub start: Time,
    pub end: Time,
    /// Whether the segment lies on the critical path.
    pub is_critical: bool,
}

/// Returns the rows of `tree`, without the work for which no caller waited.
pub fn rows(tree: &SpanTree, clients: &str) -> Vec<Row> {
    let root = &tree.spans[0];
    let mut rows = vec![Row { name: clients.to_owned(), depth: 0, ..Row::new(root, root.end) }];
    rows[0].failure = None;
    let mut is_critical = vec![false; tree.spans.len()];
    for segment in &tree.critical_path {
        is_critical[segment.span] = true;
    }

    // For each span that is shown: its latest row, and the time until which it was awaited.
    let mut placed: Vec<Option<(usize, Time)>> = vec![None; tree.spans.len()];
    for (index, span) in tree.spans.iter().enumerate() {
        let above = span.parent.map_or(Some((0, root.end)), |parent| placed[parent]);
        let Some((mut row, until)) = above.filter(|it| span.start <= it.1 && !span.is_async) else {
            continue;
        };

        let end = span.end.min(until);
        let request = span.parent.filter(|parent| tree.spans[*parent].kind == SpanKind::Request);
        if span.kind == SpanKind::Request {
            row = rows.len();
            rows.push(Row::new(span, end));
        } else if let Some(request) = request
            && rows[row].has_attempt
        {
            rows[row].try_number = rows[row].try_number.max(1);
            let try_number = rows[row].try_number + 1;
            row = rows.len();
            rows.push(Row {
                try_number,
                start: span.start,
                ..Row::new(&tree.spans[request], until)
            });
            placed[request] = Some((row, until));
        }

        rows[row].add(span, end, is_critical[index]);
        placed[index] = Some((row, end));
    }
    rows
}

impl Row {
    /// Creates the row of a request or an attempt that was awaited until `end`.
    fn new(span: &Span, end: Time) -> Self {
        Self {
            name: span.node.as_ref().unwrap_or(&span.class).clone(),
            // Requests and attempts alternate in the tree.
            depth: span.depth / 2 + 1,
            try_number: 0,
            start: span.start,
            end,
            failure: if span.end == end { span.failure } else { None },
            segments: Vec::new(),
            has_attempt: span.kind == SpanKind::Attempt,
        }
    }

    fn add(&mut self, span: &Span, end: Time, is_critical: bool) {
        match span.kind {
            SpanKind::Request => {}
            SpanKind::Attempt => {
                let segments = std::mem::take(&mut self.segments);
                *self = Self { segments, try_number: self.try_number, ..Self::new(span, end) };
                // A node such as `w2` does not tell which tier it serves.
                if !self.name.starts_with(&span.class) {
                    self.name = format!("{} ({})", span.class, self.name);
                }
            }
            kind if span.start < end && self.segments.len() < SEGMENTS_MAX => {
                self.segments.push(Segment { kind, start: span.start, end, is_critical });
            }
            _ => {}
        }
    }
}
