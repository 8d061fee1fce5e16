//! The reasons for an event's timestamps and for the relation of two events, in sentences.

use super::{Execution, Relation, Stamp};
use switchyard_text::{Language, Text, text, translate};

impl Execution {
    /// Returns the calculation of a Lamport timestamp, such as `max(1, 2) + 1 = 3`.
    pub fn lamport_working(&self, event: usize) -> String {
        let maximum = self.format_maximum(event, |stamp| stamp.lamport.to_string());
        format!("{maximum} + 1 = {}", self.stamps[event].lamport)
    }

    /// Returns the calculation of a vector, such as `max((0,1), (2,0)) + (0,1) = (2,2)`.
    pub fn vector_working(&self, event: usize) -> String {
        let mut increment = Stamp::zero(self.processes.len());
        increment.vector[self.events[event].process] = 1;
        format!(
            "{} + {} = {}",
            self.format_maximum(event, Stamp::format_vector),
            increment.format_vector(),
            self.stamps[event].format_vector()
        )
    }

    /// Explains the Lamport timestamp of `event`.
    pub fn explain_lamport(&self, event: usize, language: Language) -> String {
        let working = self.lamport_working(event);
        let rule = if self.senders(event).next().is_some() {
            translate!(
                language,
                "Take the larger of the process's counter and the message's, then add 1: {working}.",
                "先取本进程计数器与消息时间戳中的较大者，再加 1：{working}。"
            )
        } else {
            translate!(language, "The counter grows by 1: {working}.", "计数器加 1：{working}。")
        };
        language.join_sentences([self.describe_causes(event, language), rule])
    }

    /// Explains the vector timestamp of `event`.
    pub fn explain_vector(&self, event: usize, language: Language) -> String {
        let working = self.vector_working(event);
        let process = &self.processes[self.events[event].process];
        let rule = if self.senders(event).next().is_some() {
            translate!(
                language,
                "Take the larger number in each entry, then add 1 to the entry of {process}: {working}.",
                "先逐个分量取较大者，再把 {process} 的分量加 1：{working}。"
            )
        } else {
            translate!(
                language,
                "Only the entry of {process} grows: {working}.",
                "只有 {process} 的分量加 1：{working}。"
            )
        };
        language.join_sentences([self.describe_causes(event, language), rule])
    }

    /// States the relation of two events in one sentence.
    pub fn describe_relation(&self, first: usize, second: usize) -> Text {
        let [a, b] = [first, second].map(|event| self.name(event));
        match self.relation(first, second) {
            Relation::Before => text!("{a} happens before {b}.", "{a} 先发生于 {b}。"),
            Relation::After => self.describe_relation(second, first),
            Relation::Concurrent => text!("{a} and {b} are concurrent.", "{a} 与 {b} 并发。"),
            Relation::Same => text!("Both events are {a}.", "两者是同一个事件 {a}。"),
        }
    }

    /// States the relation of two events, and gives the reason from the diagram and the vectors.
    pub fn explain_relation(&self, first: usize, second: usize, language: Language) -> String {
        let [u, v] = [first, second].map(|event| self.stamps[event].format_vector());
        let reason = match self.relation(first, second) {
            Relation::After => return self.explain_relation(second, first, language),
            Relation::Same => String::new(),
            Relation::Before => {
                let path = self.path(first, second).join(" → ");
                translate!(
                    language,
                    "The path {path} joins them, and no entry of {u} is greater than that of {v}.",
                    "两者之间有路径 {path}，且 {u} 的每个分量都不大于 {v} 的对应分量。"
                )
            }
            Relation::Concurrent => {
                let [p, q] =
                    [first, second].map(|event| &self.processes[self.events[event].process]);
                translate!(
                    language,
                    "No path leads from one to the other: {u} is greater in the entry of {p}, and {v} in that of {q}.",
                    "两者之间没有路径：{u} 在 {p} 的分量上较大，{v} 在 {q} 的分量上较大。"
                )
            }
        };
        let statement = self.describe_relation(first, second).get(language).to_owned();
        language.join_sentences([statement, reason])
    }

    /// Returns the names along a path from `first` to `last`, which `first` must happen before.
    fn path(&self, first: usize, last: usize) -> Vec<&str> {
        let step_back = |event: &usize| {
            self.causes(*event)
                .filter(|cause| {
                    matches!(self.relation(first, *cause), Relation::Before | Relation::Same)
                })
                .min_by_key(|cause| self.stamps[*cause].lamport)
        };
        let mut path: Vec<_> =
            std::iter::successors(Some(last), step_back).map(|event| self.name(event)).collect();
        path.reverse();
        path
    }

    fn describe_causes(&self, event: usize, language: Language) -> String {
        let name = self.name(event);
        let process = &self.processes[self.events[event].process];
        let position = match self.previous(event).map(|previous| self.name(previous)) {
            Some(previous) => translate!(
                language,
                "follows {previous} in {process}",
                "在 {process} 中紧接着 {previous}"
            ),
            None => {
                translate!(language, "is the first event of {process}", "是 {process} 的第一个事件")
            }
        };
        let senders: Vec<_> = self.senders(event).map(|send| self.name(send).to_owned()).collect();
        let received = match language.join_with_and(&senders).as_str() {
            "" => translate!(language, "receives nothing", "没有接收消息"),
            senders => translate!(
                language,
                "receives a message from {senders}",
                "并接收 {senders} 发出的消息"
            ),
        };
        translate!(
            language,
            "Event {name} {position}, and {received}.",
            "事件 {name} {position}，{received}。"
        )
    }

    /// Formats the process's clock before `event`, within `max(…)` if the event receives messages.
    fn format_maximum(&self, event: usize, format: fn(&Stamp) -> String) -> String {
        let zero = Stamp::zero(self.processes.len());
        let local = format(self.previous(event).map_or(&zero, |previous| &self.stamps[previous]));
        let received: Vec<_> = self.senders(event).map(|send| format(&self.stamps[send])).collect();
        if received.is_empty() { local } else { format!("max({local}, {})", received.join(", ")) }
    }
}
