//! The faults on the builder's timeline. A fault is a step of the scenario's script with the later
//! step that ends it, or a spike in a table of arrival rates.

use super::setting::with_unit;
use super::spike::Spike;
use crate::numbers::{format_duration, format_percent, format_time, format_trimmed};
use crate::text::{Lang, Text};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::scenario::{Arrivals, Input, Scenario, Slow, Step};
use switchyard_text::message;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum FaultKind {
    Crash,
    Pause,
    /// A slowdown, with the factor by which the node's speed is multiplied.
    Slow(f64),
    /// The emptying of a cache, which takes no time.
    Flush,
    /// A spike of load, with the factor by which the arrival rate is multiplied.
    Spike(f64),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Fault {
    pub kind: FaultKind,
    /// A node name or a node selector, or the class of a flush or a spike.
    pub node: String,
    pub from: Time,
    /// The end time, or `None` if no step or row ends the fault.
    pub to: Option<Time>,
}

/// A text field in the panel of a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultField {
    /// The speed of a slow node, in percent.
    Speed,
    /// The factor of a spike.
    Factor,
    Start,
    /// The duration, which is empty for a fault that lasts to the end.
    Length,
}

impl FaultKind {
    pub const ALL: [Self; 5] =
        [Self::Crash, Self::Pause, Self::Slow(0.5), Self::Flush, Self::Spike(3.0)];

    pub fn key(self) -> &'static str {
        match self {
            Self::Crash => "crash",
            Self::Pause => "pause",
            Self::Slow(_) => "slow",
            Self::Flush => "flush",
            Self::Spike(_) => "spike",
        }
    }

    pub fn label(self) -> Text {
        match self {
            Self::Crash => Text::BuildCrash,
            Self::Pause => Text::BuildPause,
            Self::Slow(_) => Text::BuildSlow,
            Self::Flush => Text::BuildFlush,
            Self::Spike(_) => Text::BuildSpike,
        }
    }

    /// Returns the workload sources that a flush or a spike can strike. The other kinds strike
    /// nodes, and have none.
    pub fn sources(self, scenario: &Scenario) -> Vec<usize> {
        let workload = &scenario.workload;
        let can_strike = |source: &usize| match self {
            Self::Flush => scenario.workload[*source].cache.is_some(),
            Self::Spike(_) => matches!(workload[*source].arrivals, Some(Arrivals::Poisson { .. })),
            _ => false,
        };
        (0..workload.len()).filter(can_strike).collect()
    }

    /// Returns the inputs that begin and end this kind of fault on `node`.
    fn inputs(self, node: &str) -> Vec<Input> {
        let slow =
            |factor| Input::Slow(Slow { node: node.to_owned(), factor: Some(factor), delay: None });
        match self {
            Self::Crash => vec![Input::Crash(node.to_owned()), Input::Restart(node.to_owned())],
            Self::Pause => vec![Input::Pause(node.to_owned()), Input::Resume(node.to_owned())],
            Self::Slow(factor) => vec![slow(factor), slow(1.0)],
            Self::Flush => vec![Input::Flush(node.to_owned())],
            Self::Spike(_) => Vec::new(),
        }
    }
}

impl Fault {
    /// Returns the faults of the script, followed by the spikes.
    pub fn all(scenario: &Scenario) -> Vec<Self> {
        let scripted = Self::from_script(&scenario.script);
        let spikes = Spike::all(scenario).into_iter().map(|(spike, _)| Self {
            kind: FaultKind::Spike(spike.factor),
            node: scenario.workload[spike.source].class.clone(),
            from: spike.from,
            to: spike.to,
        });
        scripted.into_iter().map(|(fault, _)| fault).chain(spikes).collect()
    }

    /// Removes the fault at the index `old` of [`Self::all`], and adds `new`. A spike that replaces
    /// another of its class keeps that one's ramps.
    pub(super) fn replace(scenario: &mut Scenario, old: Option<usize>, new: Option<&Self>) {
        let old_spike = old.and_then(|index| Self::remove(scenario, index));
        let Some(new) = new else { return };
        let FaultKind::Spike(factor) = new.kind else {
            return new.insert_into(&mut scenario.script);
        };
        let kept = old_spike.map(|spike| (spike.source, spike.ramps));
        let others = new.kind.sources(scenario).into_iter().map(|it| (it, [Duration::ZERO; 2]));
        let workload = &scenario.workload;
        let target = kept.into_iter().chain(others).find(|(it, _)| workload[*it].class == new.node);
        if let Some((source, ramps)) = target {
            Spike { source, factor, from: new.from, to: new.to, ramps }.insert(scenario);
        }
    }

    /// Removes the fault at an index of [`Self::all`], and returns it if it was a spike.
    fn remove(scenario: &mut Scenario, index: usize) -> Option<Spike> {
        let scripted = Self::from_script(&scenario.script);
        if let Some((_, steps)) = scripted.get(index) {
            for step in steps.iter().rev() {
                scenario.script.remove(*step);
            }
            return None;
        }
        let (spike, rows) = Spike::all(scenario).into_iter().nth(index - scripted.len())?;
        spike.remove(scenario, rows);
        Some(spike)
    }

    /// Returns the number of steps that the fault has in the script.
    pub(super) fn step_count(&self) -> usize {
        self.kind.inputs(&self.node).len().min(1 + usize::from(self.to.is_some()))
    }

    /// Returns the time at which the fault is over, or `None` if it lasts to the end of the run.
    pub fn end(&self) -> Option<Time> {
        if self.kind == FaultKind::Flush { Some(self.from) } else { self.to }
    }

    /// Returns the faults in `script`, each with the indexes of its steps.
    pub(crate) fn from_script(script: &[Step]) -> Vec<(Self, Vec<usize>)> {
        let mut faults: Vec<(Self, Vec<usize>)> = Vec::new();
        for (index, Step { at, input }) in script.iter().enumerate() {
            // The second of a fault's inputs is the one that ends it.
            let is_ended = |fault: &Self| {
                fault.to.is_none()
                    && fault.from <= *at
                    && fault.kind.inputs(&fault.node).get(1) == Some(input)
            };
            if let Some((fault, steps)) = faults.iter_mut().rfind(|(fault, _)| is_ended(fault)) {
                fault.to = Some(*at);
                steps.push(index);
                continue;
            }
            let (kind, node) = match input {
                Input::Crash(node) => (FaultKind::Crash, node.as_str()),
                Input::Pause(node) => (FaultKind::Pause, node.as_str()),
                Input::Slow(Slow { node, factor: Some(factor), delay: None }) if *factor != 1.0 => {
                    (FaultKind::Slow(*factor), node.as_str())
                }
                Input::Flush(target) => (FaultKind::Flush, target.as_str()),
                _ => continue,
            };
            faults.push((Self { kind, node: node.to_owned(), from: *at, to: None }, vec![index]));
        }
        faults
    }

    /// Inserts the fault's steps into `script`, preserving the order of the existing steps.
    fn insert_into(&self, script: &mut Vec<Step>) {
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
            _ if self.kind == FaultKind::Flush => None,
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

    /// Returns the fault with the text that was `entered` in `field`, for a run that ends at `until`.
    /// A bare number in a time means seconds.
    ///
    /// # Errors
    /// Returns what the field expects if `entered` is something else.
    pub fn with_entry(
        &self,
        field: FaultField,
        entered: &str,
        until: Option<Time>,
        lang: Lang,
    ) -> Result<Self, String> {
        let text = entered.trim();
        let expected = |hint: Text| lang.translate(hint).to_owned();
        let time = with_unit(text, "1 s").parse::<Duration>();
        let mut fault = self.clone();
        match field {
            FaultField::Speed => match text.trim_end_matches([' ', '%']).parse::<f64>() {
                Ok(percent) if percent.is_finite() && percent > 0.0 && percent != 100.0 => {
                    fault.kind = FaultKind::Slow(percent / 100.0);
                }
                _ => return Err(expected(Text::BuildExpectsSpeed)),
            },
            FaultField::Factor => match text.parse::<f64>() {
                Ok(factor) if factor.is_finite() && factor > 1.0 => {
                    fault.kind = FaultKind::Spike(factor);
                }
                _ => return Err(expected(Text::BuildExpectsFactor)),
            },
            FaultField::Start => {
                fault.from = Time::ZERO + time.map_err(|_| expected(Text::SettingExpectsTime))?;
                check_start(fault.from, until)?;
                fault.to = self.to.map(|to| fault.from + to.since(self.from));
            }
            FaultField::Length => match time {
                _ if text.is_empty() => fault.to = None,
                Ok(length) if !length.is_zero() => fault.to = Some(self.from + length),
                _ => return Err(expected(Text::BuildExpectsLength)),
            },
        }
        Ok(fault)
    }

    /// Returns a short label, such as "web2 down".
    pub fn name(&self, lang: Lang) -> String {
        match self.kind {
            FaultKind::Crash => lang.translate_with(Text::BuildIsDown, &[&self.node]),
            FaultKind::Pause => lang.translate_with(Text::BuildIsPaused, &[&self.node]),
            FaultKind::Slow(factor) => {
                lang.translate_with(Text::BuildIsSlow, &[&self.node, &format_percent(factor)])
            }
            FaultKind::Flush => lang.translate_with(Text::BuildIsFlushed, &[&self.node]),
            FaultKind::Spike(factor) => {
                lang.translate_with(Text::BuildLoadTimes, &[&format_trimmed(factor, 2)])
            }
        }
    }

    /// Returns the name with the duration.
    pub fn describe(&self, lang: Lang) -> String {
        let description = self.name(lang);
        match self.to {
            Some(to) => lang.translate_with(
                Text::BuildFaultWithDuration,
                &[&description, &format_duration(to.since(self.from))],
            ),
            None => description,
        }
    }
}

/// Returns the starts of the faults that never strike, because the run has ended by then. They
/// include faults without a bar on the timeline, such as a partition.
pub fn late_fault_starts(scenario: &Scenario) -> Vec<Time> {
    let Some(until) = scenario.until else { return Vec::new() };
    let steps = scenario.script.iter().filter(|step| step.input.is_fault());
    let spikes = Spike::all(scenario).into_iter().map(|(spike, _)| spike.from);
    steps.map(|step| step.at).chain(spikes).filter(|start| *start >= until).collect()
}

/// Checks that a fault that begins at `start` strikes a run that ends at `until`.
pub(super) fn check_start(start: Time, until: Option<Time>) -> Result<(), String> {
    match until {
        Some(until) if start >= until => Err(message!(
            "a fault at {} would not happen in a run of {}; start it earlier, or use a longer run",
            "{} 的故障不会在 {} 的运行中发生；请把故障提前，或延长运行时间",
            format_time(start),
            format_duration(until.since(Time::ZERO))
        )
        .into()),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scenario(arrivals: &str) -> Scenario {
        let yaml = format!(
            "{{version: 1, until: 60s, nodes: [{{name: web}}], workload: [{{class: web, \
             arrivals: {arrivals}, service: {{fixed: 1ms}}}}]}}"
        );
        Scenario::parse(&yaml).unwrap()
    }

    #[test]
    fn every_kind_of_fault_is_read_back_and_removed_without_a_trace() {
        let original = scenario("{poisson: {rate: 10}}");
        for kind in FaultKind::ALL {
            let to = (kind != FaultKind::Flush).then_some(Time(9));
            let fault = Fault { kind, node: "web".to_owned(), from: Time::ZERO, to };
            let mut edited = original.clone();
            Fault::replace(&mut edited, None, Some(&fault));
            assert_eq!(edited.script.len(), fault.step_count());
            assert_eq!(Fault::all(&edited), [fault]);
            Fault::replace(&mut edited, Some(0), None);
            assert_eq!(edited, original);
        }
    }

    #[test]
    fn a_field_takes_a_valid_entry_and_says_what_it_expects_of_another() {
        use FaultField::{Factor, Length, Speed, Start};
        let [from, to, until] = [15, 17, 60].map(|seconds| Time(seconds * 1_000_000));
        let fault = Fault { kind: FaultKind::Crash, node: "web".to_owned(), from, to: Some(to) };
        let enter = |field, text| fault.with_entry(field, text, Some(until), Lang::En);

        assert_eq!(enter(Start, "59").unwrap().to, Some(Time(61_000_000)));
        assert_eq!(enter(Length, "500 ms").unwrap().to, Some(Time(15_500_000)));
        assert_eq!(enter(Length, " ").unwrap().to, None);
        assert_eq!(enter(Speed, "25 %").unwrap().kind, FaultKind::Slow(0.25));
        assert_eq!(enter(Factor, "1.5").unwrap().kind, FaultKind::Spike(1.5));
        for (field, texts, words) in [
            (Start, &["abc", "-1", ""][..], "enter a time"),
            (Start, &["60", "100"], "would not happen"),
            (Length, &["abc", "-1", "0"], "longer than 0"),
            (Speed, &["abc", "0", "100", "NaN"], "percentage"),
            (Factor, &["abc", "1", "inf"], "above 1"),
        ] {
            for text in texts {
                let message = enter(field, text).unwrap_err();
                assert!(message.contains(words), "{text}: {message}");
            }
        }
    }

    #[test]
    fn a_moved_spike_keeps_its_ramps() {
        let spike_in = |tens: u32| {
            scenario(&format!(
                "{{table: [{{at: 0s, rate: 5}}, {{at: {tens}0s, rate: 5}}, \
                 {{at: {tens}2s, rate: 20, ramp: true}}, {{at: {tens}5s, rate: 20}}, \
                 {{at: {tens}9s, rate: 5, ramp: true}}]}}"
            ))
        };
        let mut edited = spike_in(1);
        let moved = Fault::all(&edited)[0].moved_or_resized([20_000_000; 2], Time(60_000_000));
        Fault::replace(&mut edited, Some(0), Some(&moved));
        assert_eq!(edited.workload[0].arrivals, spike_in(3).workload[0].arrivals);
    }
}
