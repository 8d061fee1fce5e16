//! Faults as bars on the timeline: a step of the script, and the later step that ends it.

use crate::numbers::{format_duration, format_percent};
use crate::text::{Lang, Text};
use switchyard::clock::Time;
use switchyard::scenario::{Input, Slow, Step};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum FaultKind {
    Crash,
    Pause,
    /// With the factor on the speed.
    Slow(f64),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Fault {
    pub kind: FaultKind,
    /// A name or a selector.
    pub node: String,
    pub from: Time,
    /// `None` for one that lasts.
    pub to: Option<Time>,
}

impl FaultKind {
    pub const ALL: [Self; 3] = [Self::Crash, Self::Pause, Self::Slow(0.5)];

    pub fn key(self) -> &'static str {
        match self {
            Self::Crash => "crash",
            Self::Pause => "pause",
            Self::Slow(_) => "slow",
        }
    }

    pub fn label(self) -> Text {
        match self {
            Self::Crash => Text::BuildCrash,
            Self::Pause => Text::BuildPause,
            Self::Slow(_) => Text::BuildSlow,
        }
    }

    /// The inputs that begin it and end it.
    fn inputs(self, node: &str) -> [Input; 2] {
        let slow = |factor| Input::Slow(Slow { node: node.to_owned(), factor: Some(factor), delay: None });
        match self {
            Self::Crash => [Input::Crash(node.to_owned()), Input::Restart(node.to_owned())],
            Self::Pause => [Input::Pause(node.to_owned()), Input::Resume(node.to_owned())],
            Self::Slow(factor) => [slow(factor), slow(1.0)],
        }
    }
}

impl Fault {
    /// The faults of a script, each with the indexes of its steps.
    pub(super) fn all(script: &[Step]) -> Vec<(Self, Vec<usize>)> {
        let mut faults: Vec<(Self, Vec<usize>)> = Vec::new();
        for (index, Step { at, input }) in script.iter().enumerate() {
            let is_ended =
                |fault: &Self| fault.to.is_none() && fault.from <= *at && fault.kind.inputs(&fault.node)[1] == *input;
            if let Some((fault, steps)) = faults.iter_mut().rfind(|(fault, _)| is_ended(fault)) {
                fault.to = Some(*at);
                steps.push(index);
                continue;
            }
            let (kind, node) = match input {
                Input::Crash(node) => (FaultKind::Crash, node),
                Input::Pause(node) => (FaultKind::Pause, node),
                Input::Slow(Slow { node, factor: Some(factor), delay: None }) if *factor != 1.0 => {
                    (FaultKind::Slow(*factor), node)
                }
                _ => continue,
            };
            faults.push((Self { kind, node: node.clone(), from: *at, to: None }, vec![index]));
        }
        faults
    }

    /// Adds its steps, and leaves the others in their order.
    pub(super) fn insert_into(&self, script: &mut Vec<Step>) {
        for (at, input) in [Some(self.from), self.to].into_iter().zip(self.kind.inputs(&self.node)) {
            let Some(at) = at else { continue };
            let index = script.iter().rposition(|step| step.at <= at).map_or(0, |before| before + 1);
            script.insert(index, Step { at, input });
        }
    }

    /// It after its start and its end have moved by so many microseconds, within a run that ends at `end`. A fault that is
    /// stretched to the end lasts.
    #[must_use]
    pub fn moved(&self, [start, finish]: [i64; 2], end: Time) -> Self {
        let least = (end.0 / 100).max(1);
        let length = self.to.map_or(least, |to| to.0 - self.from.0);
        let from = self.from.0.saturating_add_signed(start).min(end.0.saturating_sub(length).max(self.from.0));
        let to = match (self.to, start == 0) {
            (to, true) => Some(to.unwrap_or(end).0.saturating_add_signed(finish).max(from + least)),
            (to, false) => to.map(|_| from + length),
        };
        Self { from: Time(from), to: to.filter(|to| *to < end.0 || start != 0).map(Time), ..self.clone() }
    }

    pub fn describe(&self, lang: Lang) -> String {
        let what = match self.kind {
            FaultKind::Crash => lang.fill(Text::BuildIsDown, &[&self.node]),
            FaultKind::Pause => lang.fill(Text::BuildIsPaused, &[&self.node]),
            FaultKind::Slow(factor) => lang.fill(Text::BuildIsSlow, &[&self.node, &format_percent(factor)]),
        };
        match self.to {
            Some(to) => lang.fill(Text::BuildLasting, &[&what, &format_duration(to.since(self.from))]),
            None => what,
        }
    }
}
