//! The space-time diagram of events with logical timestamps.

use crate::svg::{Element, FONT_FAMILY, svg_number};
use crate::{Mark, Message, Options, Recording, Severity, Text, TimeScale, messages};
use switchyard_history::clocks::{self, Execution};

/// An execution, with the choices of how to show it.
pub struct ExecutionDiagram<'a> {
    /// The events and messages.
    pub execution: &'a Execution,
    /// The indices of all events from top to bottom, causes before their effects.
    pub order: &'a [usize],
    /// The indices of the highlighted events.
    pub highlighted: &'a [usize],
    /// The label of the event with an index.
    pub event_label: &'a dyn Fn(usize) -> String,
    /// The label of a message.
    pub message_label: &'a dyn Fn(&clocks::Message) -> String,
}

impl ExecutionDiagram<'_> {
    /// Returns a recording with a column for each process and a step for each event.
    pub fn recording(&self) -> Recording {
        let participants = self.execution.processes();
        let participant = |event: usize| self.execution.events()[event].process;
        let mut steps = vec![0; self.order.len()];
        for (&event, step) in self.order.iter().zip(1..) {
            steps[event] = step;
        }
        let mark = |&event: &usize| Mark {
            lane: participant(event),
            at: steps[event],
            text: Text::untranslated((self.event_label)(event)),
            severity: if self.highlighted.contains(&event) {
                Severity::Good
            } else {
                Severity::Plain
            },
        };
        let message = |message: &clocks::Message| Message {
            from: participant(message.send),
            to: message
                .receive
                .map_or((participant(message.send) + 1) % participants.len(), participant),
            sent: steps[message.send],
            arrived: message.receive.map(|event| steps[event]),
            label: (self.message_label)(message),
        };
        Recording {
            scale: TimeScale::Steps,
            lanes: participants.to_vec(),
            marks: self.order.iter().map(mark).collect(),
            messages: self.execution.messages().iter().map(message).collect(),
            ..Recording::default()
        }
    }

    /// Draws the diagram as an `svg` element. Unlike [`crate::JudgedRecording::draw`], this links
    /// no consistency checker into a program.
    pub fn svg(&self, label: &str, options: &Options) -> Element {
        let mut picture = messages::draw(&self.recording(), &[], Vec::new(), options);
        let [width, height] = [picture.canvas.width, picture.height.ceil()].map(svg_number);
        Element { children: picture.canvas.take_elements(), ..Element::new("svg") }
            .with("viewBox", format!("0 0 {width} {height}"))
            .with("width", width)
            .with("height", height)
            .with("font-family", FONT_FAMILY)
            .with("role", "img")
            .with("aria-label", label)
    }
}
