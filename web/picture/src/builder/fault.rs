//! Faults shown as bars on the timeline of the scenario builder, whose texts have the prefix
//! `Build`. A fault consists of a step of the scenario's script and the later step that ends it.

use crate::numbers::{format_duration, format_percent};
use crate::text::{Lang, Text};
use switchyard::clock::Time;
use switchyard::scenario::{Input, Slow, Step};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum FaultKind {
    Crash,
    Pause,
    /// A slowdown, with the factor by which the node's speed is multiplied.
    Slow(f64),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Fault {
    pub kind: FaultKind,
    /// A node name or a node selector.
    pub node: String,
    pub from: Time,
    /// The end time, or `None` if the fault never ends.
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

    /// Returns the inputs that begin and end this kind of fault on `node`.
    fn inputs(self, node: &str) -> [Input; 2] {
        let slow =
            |factor| Input::Slow(Slow { node: node.to_owned(), factor: Some(factor), delay: None });
        match self {
            Self::Crash => [Input::Crash(node.to_owned()), Input::Restart(node.to_owned())],
            Self::Pause => [Input::Pause(node.to_owned()), Input::Resume(node.to_owned())],
            Self::Slow(factor) => [slow(factor), slow(1.0)],
        }
    }
}

impl Fault {
    /// Returns the faults in `script`, each with the indexes of its steps.
    pub(super) fn from_script(script: &[Step]) -> Vec<(Self, Vec<usize>)> {
        let mut faults: Vec<(Self, Vec<usize>)> = Vec::new();
        for (index, Step { at, input }) in script.iter().enumerate() {
            // The second of a fault's inputs is the one that ends it.
            let is_ended = |fault: &Self| {
                fault.to.is_none()
                    && fault.from <= *at
                    && fault.kind.inputs(&fault.node)[1] == *input
            };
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

    /// Inserts the fault's steps into `script`, preserving the order of the existing steps.
    pub(super) fn insert_into(&self, script: &mut Vec<Step>) {
        for (at, input) in [Some(self.from), self.to].into_iter().zip(self.kind.inputs(&self.node))
        {
            let Some(at) = at else { continue };
            let index =
                script.iter().rposition(|step| step.at <= at).map_or(0, |before| before + 1);
            script.insert(index, Step { at, input });
        }
    }

    /// Returns the fault moved or resized within a run that ends at `end`. A non-zero `start_shift`
    /// moves the whole fault by that many microseconds, and `end_shift` is then ignored. Otherwise
    /// `end_shift` moves only its end, and a fault that is stretched to `end` becomes permanent.
    #[must_use]
    pub fn moved_or_resized(&self, [start_shift, end_shift]: [i64; 2], end: Time) -> Self {
        // A resized fault lasts at least 1 % of the run.
        let min_length = (end.0 / 100).max(1);
        let length = self.to.map_or(min_length, |to| to.0 - self.from.0);
        let from = self
            .from
            .0
            .saturating_add_signed(start_shift)
            .min(end.0.saturating_sub(length).max(self.from.0));
        let to = match (self.to, start_shift == 0) {
            (to, true) => {
                Some(to.unwrap_or(end).0.saturating_add_signed(end_shift).max(from + min_length))
            }
            (to, false) => to.map(|_| from + length),
        };
        Self {
            from: Time(from),
            to: to.filter(|to| *to < end.0 || start_shift != 0).map(Time),
            ..self.clone()
        }
    }

    pub fn describe(&self, lang: Lang) -> String {
        let description = match self.kind {
            FaultKind::Crash => lang.translate_with(Text::BuildIsDown, &[&self.node]),
            FaultKind::Pause => lang.translate_with(Text::BuildIsPaused, &[&self.node]),
            FaultKind::Slow(factor) => {
                lang.translate_with(Text::BuildIsSlow, &[&self.node, &format_percent(factor)])
            }
        };
        match self.to {
            Some(to) => lang.translate_with(
                Text::BuildFaultWithDuration,
                &[&description, &format_duration(to.since(self.from))],
            ),
            None => description,
        }
    }
}
