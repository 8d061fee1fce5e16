//! Lamport timestamps (Lamport 1978) and vector timestamps (Fidge 1988, Mattern 1989).
//!
//! All clocks start at 0. An event takes the maximum of its process's clock and the timestamps that
//! it receives, then increments the Lamport counter and its process's vector entry. `read.rs` has
//! the notation for typed events, and `explain.rs` puts the results into words.

mod explain;
mod read;

use crate::WorkBudget;
use crate::graph::Graph;
use switchyard_sort::Sort as _;
use switchyard_text::Text;

/// Processes, their events and the messages between them, with the timestamps of every event.
#[derive(Clone, Debug)]
pub struct Execution {
    processes: Vec<String>,
    events: Vec<Event>,
    messages: Vec<Message>,
    /// Invariant: has an entry for each of `events`.
    stamps: Vec<Stamp>,
    notes: Vec<Text>,
}

/// A step of one process.
#[derive(Clone, Debug)]
pub struct Event {
    /// The event's name.
    pub name: String,
    /// The index of the event's process.
    pub process: usize,
}

/// A message from one event to another.
#[derive(Clone, Debug)]
pub struct Message {
    /// The message's name, which may be empty.
    pub name: String,
    /// The index of the sending event.
    pub send: usize,
    /// The index of the receiving event; `None` if the message is lost.
    pub receive: Option<usize>,
}

/// The two timestamps of an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stamp {
    /// The Lamport timestamp.
    pub lamport: u32,
    /// The vector timestamp, with an entry for each process.
    pub vector: Vec<u32>,
}

/// The relation of one event to another under happens-before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// The first event happens before the second.
    Before,
    /// The second event happens before the first.
    After,
    /// Neither event happens before the other.
    Concurrent,
    /// The two are one event.
    Same,
}

impl Relation {
    /// Returns the relation's name in JSON and in forms.
    pub fn key(self) -> &'static str {
        match self {
            Self::Before => "before",
            Self::After => "after",
            Self::Concurrent => "concurrent",
            Self::Same => "same",
        }
    }
}

impl Stamp {
    /// Formats the vector, such as `(2,1,0)`.
    pub fn format_vector(&self) -> String {
        let entries: Vec<_> = self.vector.iter().map(u32::to_string).collect();
        format!("({})", entries.join(","))
    }

    fn zero(processes: usize) -> Self {
        Self { lamport: 0, vector: vec![0; processes] }
    }
}

impl Execution {
    /// Stamps `events`, in which those of each process are in the order of their occurrence.
    ///
    /// # Errors
    /// Returns the indices of the events on a cycle, if an event would happen before itself.
    ///
    /// # Panics
    /// Panics if the index of a process or of an event is out of range.
    pub fn new(
        processes: Vec<String>,
        events: Vec<Event>,
        messages: Vec<Message>,
    ) -> Result<Self, Vec<usize>> {
        let stamps = vec![Stamp::zero(processes.len()); events.len()];
        let mut execution = Self { processes, events, messages, stamps, notes: Vec::new() };

        let mut graph = Graph::new(execution.events.len());
        for event in 0..execution.events.len() {
            for cause in execution.causes(event) {
                graph.add_edge(cause, event, cause);
            }
        }
        if let Ok(Some(cycle)) = graph.find_cycle(&mut WorkBudget(u64::MAX)) {
            return Err(cycle);
        }

        for event in graph.reverse_postorder() {
            let mut stamp = execution.merged_causes(event);
            stamp.lamport += 1;
            stamp.vector[execution.events[event].process] += 1;
            execution.stamps[event] = stamp;
        }
        Ok(execution)
    }

    /// Returns the names of the processes, in the order of the vectors' entries.
    pub fn processes(&self) -> &[String] {
        &self.processes
    }

    /// Returns the events, in the order in which they were given.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// Returns the messages.
    pub fn messages(&self) -> &[Message] {
        &self.messages
    }

    /// Returns the timestamps, in the order of [`Self::events`].
    pub fn stamps(&self) -> &[Stamp] {
        &self.stamps
    }

    /// Returns notes on typed events that [`Self::read`] may have misunderstood.
    pub fn notes(&self) -> &[Text] {
        &self.notes
    }

    /// Returns the name of the event with the index `event`.
    pub fn name(&self, event: usize) -> &str {
        &self.events[event].name
    }

    /// Returns the index of the event called `name`.
    pub fn find(&self, name: &str) -> Option<usize> {
        find_event(&self.events, name)
    }

    /// Returns the relation of event `a` to event `b`, by comparing their vectors.
    pub fn relation(&self, a: usize, b: usize) -> Relation {
        let is_at_most = |a: usize, b: usize| {
            self.stamps[a].vector.iter().zip(&self.stamps[b].vector).all(|(a, b)| a <= b)
        };
        match (is_at_most(a, b), is_at_most(b, a)) {
            (true, true) => Relation::Same,
            (true, false) => Relation::Before,
            (false, true) => Relation::After,
            (false, false) => Relation::Concurrent,
        }
    }

    /// Returns the names of the events that are concurrent with `event`.
    pub fn concurrent_with(&self, event: usize) -> Vec<&str> {
        (0..self.events.len())
            .filter(|other| self.relation(event, *other) == Relation::Concurrent)
            .map(|other| self.name(other))
            .collect()
    }

    /// Returns the events by Lamport timestamp. Ties go to the process that was given first.
    pub fn total_order(&self) -> Vec<usize> {
        let mut order: Vec<_> = (0..self.events.len()).collect();
        order.order_by_key(|&event| (self.stamps[event].lamport, self.events[event].process));
        order
    }

    /// Returns the events whose messages `event` receives.
    pub fn senders(&self, event: usize) -> impl Iterator<Item = usize> {
        let received = self.messages.iter().filter(move |message| message.receive == Some(event));
        received.map(|message| message.send)
    }

    fn previous(&self, event: usize) -> Option<usize> {
        self.events[..event].iter().rposition(|other| other.process == self.events[event].process)
    }

    /// Returns the events that directly precede `event`.
    fn causes(&self, event: usize) -> impl Iterator<Item = usize> {
        self.previous(event).into_iter().chain(self.senders(event))
    }

    /// Returns the maximum of the timestamps of the events that directly precede `event`.
    fn merged_causes(&self, event: usize) -> Stamp {
        let mut merged = Stamp::zero(self.processes.len());
        for cause in self.causes(event).map(|cause| &self.stamps[cause]) {
            merged.lamport = merged.lamport.max(cause.lamport);
            for (entry, incoming) in merged.vector.iter_mut().zip(&cause.vector) {
                *entry = (*entry).max(*incoming);
            }
        }
        merged
    }
}

fn find_event(events: &[Event], name: &str) -> Option<usize> {
    events.iter().position(|event| event.name == name)
}
