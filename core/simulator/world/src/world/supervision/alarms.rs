//! Alerts: each rule is evaluated [`EVALUATIONS_PER_WINDOW`] times per window (`rule.over`), fires
//! when it has held for `rule.lasting`, and then runs its scripted steps (`rule.then`).

use super::Supervision;
use super::actions::DeferredAction;
use crate::view::AlarmView;
use crate::world::Timer;
use crate::world::context::Context;
use crate::world::requests::Counters;
use crate::world::timeline::Timeline;
use std::collections::VecDeque;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::NodeId;
use switchyard_scenario::{AlarmMetric, AlarmRule};
use switchyard_trace::trace::{AnySink, ResilienceEvent, Site};

const EVALUATIONS_PER_WINDOW: usize = 60;

/// Number of evaluations in the short window of a multiwindow burn-rate alert.
const SHORT_WINDOW_EVALUATIONS: usize = EVALUATIONS_PER_WINDOW / 12;

#[derive(Clone)]
pub(super) struct Alarm {
    rule: Arc<AlarmRule>,
    /// The clients' request counters at the last evaluations, the newest first.
    history: VecDeque<Counters>,
    /// The time since which the rule's condition has been true.
    holds_since: Option<Time>,
    pub view: AlarmView,
}

impl Alarm {
    /// Returns the ratio of the increases of two counters over the last `evaluations` evaluations.
    /// `read` selects the numerator and the denominator.
    fn quotient(&self, evaluations: usize, read: fn(&Counters) -> [u64; 2]) -> Option<f64> {
        let [[new_numerator, new_denominator], [old_numerator, old_denominator]] =
            [0, evaluations.min(self.history.len() - 1)].map(|age| read(&self.history[age]));
        (new_denominator > old_denominator).then(|| {
            (new_numerator - old_numerator) as f64 / (new_denominator - old_denominator) as f64
        })
    }

    fn value(&self, waiting_tasks: u64, workers_down: usize) -> Option<f64> {
        let errors = |evaluations| {
            self.quotient(evaluations, |counters| {
                [counters.failed, counters.failed + counters.answered]
            })
        };

        match self.rule.metric {
            AlarmMetric::Waiting => Some(waiting_tasks as f64),
            AlarmMetric::WorkersDown => Some(workers_down as f64),
            // A window that reaches back before the start would read too low.
            AlarmMetric::Goodput => Some(
                (self.history[0].answered - self.history.get(EVALUATIONS_PER_WINDOW)?.answered)
                    as f64
                    / self.rule.over.as_secs_f64(),
            ),
            AlarmMetric::ErrorRatio => errors(EVALUATIONS_PER_WINDOW),
            AlarmMetric::Amplification => self.quotient(EVALUATIONS_PER_WINDOW, |counters| {
                [counters.attempts, counters.requests]
            }),
            AlarmMetric::Latency => Some(
                self.quotient(EVALUATIONS_PER_WINDOW, |counters| {
                    [counters.latency.0, counters.answered]
                })? / 1e6,
            ),
            AlarmMetric::BurnRate => Some(
                errors(EVALUATIONS_PER_WINDOW)?.min(errors(SHORT_WINDOW_EVALUATIONS)?)
                    / (1.0 - self.rule.objective?),
            ),
        }
    }
}

impl Supervision {
    pub(super) fn init_alarms(&mut self, rules: &[AlarmRule], timeline: &mut Timeline) {
        for (index, rule) in (0..).zip(rules) {
            let view = AlarmView { name: rule.name.clone(), ..AlarmView::default() };
            self.alarms.push(Alarm {
                rule: Arc::new(rule.clone()),
                history: VecDeque::new(),
                holds_since: None,
                view,
            });
            timeline.set_timer_at(timeline.now, Timer::Alarm(index));
        }
    }

    #[inline(never)]
    pub(super) fn evaluate_alarm(
        &mut self,
        index: u16,
        counters: Counters,
        waiting: u64,
        cx: &mut Context<'_>,
        sink: &mut AnySink<'_>,
    ) {
        let records =
            (0..cx.workers.len() as u16).map(|node| cx.control_plane.ledger().node(NodeId(node)));
        let down = records.filter(|node| node.down && !node.removed).count();
        let now = cx.timeline.now;

        let alarm = &mut self.alarms[usize::from(index)];
        alarm.history.truncate(EVALUATIONS_PER_WINDOW);
        alarm.history.push_front(counters);
        let rule = Arc::clone(&alarm.rule);
        let value = alarm.value(waiting, down);

        let holds = value.is_some_and(|value| {
            rule.above.is_some_and(|max| value > max) || rule.below.is_some_and(|min| value < min)
        });
        alarm.holds_since = holds.then(|| alarm.holds_since.unwrap_or(now));
        let was_firing = alarm.view.firing;
        let firing = alarm.holds_since.is_some_and(|since| now.since(since) >= rule.lasting);
        alarm.view.value = value;
        alarm.view.holds = holds;
        alarm.view.firing = firing;

        if firing && !was_firing {
            alarm.view.fired += 1;
            let value = (value.unwrap_or(0.0) * 1e3).round() as u32;
            let cause = cx.timeline.emit_resilience_event(
                sink,
                Site::Gateway,
                None,
                ResilienceEvent::AlarmFired { alarm: index, value },
            );
            for step in &rule.then {
                self.defer_action(
                    step.at.since(Time::ZERO),
                    DeferredAction::Input(step.input.clone().into()),
                    cause,
                    cx.timeline,
                );
            }
        } else if was_firing && !firing {
            cx.timeline.emit_resilience_event(
                sink,
                Site::Gateway,
                None,
                ResilienceEvent::AlarmResolved { alarm: index },
            );
        }

        cx.timeline.set_timer_at(
            now + Duration(rule.over.0 / EVALUATIONS_PER_WINDOW as u64),
            Timer::Alarm(index),
        );
    }
}
