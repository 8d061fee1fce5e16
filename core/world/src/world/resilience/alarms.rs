//! Alerts: each rule is evaluated [`EVALUATIONS`] times per window, fires when it has held for long enough, and then runs its steps.

use super::inputs::Action;
use super::tally::Counters;
use super::{Timer, state};
use crate::view::AlarmView;
use crate::world::World;
use std::collections::VecDeque;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::NodeId;
use switchyard_scenario::{AlarmMetric, AlarmRule};
use switchyard_trace::trace::{AnySink, Incident, Site};

const EVALUATIONS: usize = 60;

#[derive(Clone)]
pub(super) struct Alarm {
    rule: Arc<AlarmRule>,
    /// The counters at the last evaluations, the newest first.
    past: VecDeque<Counters>,
    holds_since: Option<Time>,
    pub view: AlarmView,
}

impl Alarm {
    /// A quotient of two increases over so many looks.
    fn quotient(&self, evaluations: usize, read: fn(&Counters) -> [u64; 2]) -> Option<f64> {
        let [new, old] = [0, evaluations.min(self.past.len() - 1)].map(|age| read(&self.past[age]));
        (new[1] > old[1]).then(|| (new[0] - old[0]) as f64 / (new[1] - old[1]) as f64)
    }

    fn value(&self, waiting: u64, down: usize) -> Option<f64> {
        let errors = |evaluations| self.quotient(evaluations, |it| [it.failed, it.failed + it.answered]);
        match self.rule.metric {
            AlarmMetric::Waiting => Some(waiting as f64),
            AlarmMetric::WorkersDown => Some(down as f64),
            // A window that reaches back before the start would read too low.
            AlarmMetric::Goodput => Some(
                (self.past[0].answered - self.past.get(EVALUATIONS)?.answered) as f64 / self.rule.over.as_secs_f64(),
            ),
            AlarmMetric::ErrorRatio => errors(EVALUATIONS),
            AlarmMetric::Amplification => self.quotient(EVALUATIONS, |it| [it.attempts, it.requests]),
            AlarmMetric::Latency => Some(self.quotient(EVALUATIONS, |it| [it.latency.0, it.answered])? / 1e6),
            AlarmMetric::BurnRate => {
                Some(errors(EVALUATIONS)?.min(errors(EVALUATIONS / 12)?) / (1.0 - self.rule.objective?))
            }
        }
    }
}

impl World {
    pub(super) fn init_alarms(&mut self, rules: &[AlarmRule]) {
        for (place, rule) in (0..).zip(rules) {
            let view = AlarmView { name: rule.name.clone(), ..AlarmView::default() };
            state!(self).alarms.push(Alarm {
                rule: Arc::new(rule.clone()),
                past: VecDeque::new(),
                holds_since: None,
                view,
            });
            self.set_timer_at(self.now, Timer::Alarm(place));
        }
    }

    pub(super) fn evaluate_alarm(&mut self, place: u16, sink: &mut AnySink<'_>) {
        let records = (0..self.workers.len() as u16).map(|node| self.ledger().node(NodeId(node)));
        let down = records.filter(|node| node.down && !node.removed).count();
        let waiting = self.tally().waiting;
        let now = self.now;
        let state = state!(self);
        let alarm = &mut state.alarms[usize::from(place)];
        alarm.past.truncate(EVALUATIONS);
        alarm.past.push_front(state.tally.counters);
        let rule = Arc::clone(&alarm.rule);
        let value = alarm.value(waiting, down);
        let holds = value.is_some_and(|value| {
            rule.above.is_some_and(|most| value > most) || rule.below.is_some_and(|least| value < least)
        });
        alarm.holds_since = holds.then(|| alarm.holds_since.unwrap_or(now));
        let fired = alarm.view.firing;
        let firing = alarm.holds_since.is_some_and(|since| now.since(since) >= rule.lasting);
        alarm.view.value = value;
        alarm.view.holds = holds;
        alarm.view.firing = firing;
        if firing && !fired {
            alarm.view.fired += 1;
            let value = (value.unwrap_or(0.0) * 1e3).round() as u32;
            let cause = self.emit_incident(sink, Site::Gateway, None, Incident::AlarmFired { alarm: place, value });
            rule.then.iter().for_each(|step| {
                self.defer(step.at.since(Time::ZERO), Action::Input(step.input.clone().into()), cause)
            });
        } else if fired && !firing {
            self.emit_incident(sink, Site::Gateway, None, Incident::AlarmResolved { alarm: place });
        }
        self.set_timer_at(now + Duration(rule.over.0 / EVALUATIONS as u64), Timer::Alarm(place));
    }
}
