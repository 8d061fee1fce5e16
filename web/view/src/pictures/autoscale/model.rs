//! The model of the autoscaling picture: autoscalers and containers, read from the run.

use crate::frame::Frame;
use crate::numbers::{format_decimal, format_duration, format_trimmed};
use crate::text::{Lang, Text};
use crate::ticks;
use switchyard_api::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard_api::ids::ServiceId;
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{HorizontalScaling, ScaleMetric};
use switchyard_api::session::Session;
use switchyard_api::view::{
    AutoscalerIteration, ContainerStatus, ContainerView, ElasticView, Health, ServiceView,
    WorkerView,
};
use switchyard_api::world::World;
use switchyard_diagram::svg::Colour;

pub struct AutoscaleModel<'a> {
    pub frame: &'a Frame,
    pub scenario: &'a Model<'static>,
    pub world: &'a World,
    pub lang: Lang,
    /// The autoscaling metrics, if the scenario scales services or nodes.
    pub elastic: Option<&'a ElasticView>,
    /// The first horizontal autoscaler, whose loop is shown.
    pub scaler: Option<Scaler<'a>>,
}

#[derive(Clone, Copy)]
pub struct Scaler<'a> {
    pub spec: &'a HorizontalScaling,
    pub service: &'a ServiceView,
    /// The autoscaler's latest decision.
    pub decision: Option<AutoscalerIteration>,
}

impl<'a> AutoscaleModel<'a> {
    pub fn new(frame: &'a Frame, session: &'a Session, lang: Lang) -> Self {
        let world = frame.world_in(session);
        let scenario = session.model();
        let scaler =
            scenario.autoscale.as_ref().and_then(|autoscale| autoscale.services.first()).and_then(
                |spec| {
                    let service =
                        frame.view.services.iter().find(|service| service.name == spec.service)?;
                    Some(Scaler { spec, service, decision: world.last_autoscaler_iteration(0) })
                },
            );
        let elastic =
            if scenario.autoscale.is_some() { frame.view.metrics.elastic.as_deref() } else { None };
        Self { frame, scenario, world, lang, elastic, scaler }
    }

    /// Returns the nodes that have not been removed.
    pub fn nodes(&self) -> impl Iterator<Item = &'a WorkerView> + use<'a> {
        self.frame.view.workers.iter().filter(|node| node.health != Health::Removed)
    }

    /// Formats `amount` in the currency of the display language. Prices in a scenario have no
    /// particular currency.
    pub fn format_money(&self, amount: f64) -> String {
        self.lang.translate_with(Text::AutoscaleMoney, &[&format_decimal(amount, 2)])
    }

    pub fn format_hourly(&self, price: f64) -> String {
        self.lang.translate_with(Text::AutoscaleHourly, &[&format_decimal(price, 2)])
    }

    /// Formats the total hourly price of the current nodes, if each has a price.
    pub fn price_label(&self) -> Option<String> {
        self.hourly_price().map(|price| self.format_hourly(price))
    }

    /// Returns the total hourly price of the current nodes, if each has a price.
    pub fn hourly_price(&self) -> Option<f64> {
        self.nodes().map(|node| node.price).sum()
    }

    /// Formats the time until `due`, rounded up to whole seconds.
    pub fn countdown(&self, due: Time) -> String {
        format_delay(Duration(
            due.since(self.frame.view.now).0.div_ceil(MICROS_PER_SECOND) * MICROS_PER_SECOND,
        ))
    }

    /// Returns the end of the time axis, which grows in a few steps.
    pub fn axis_end(&self) -> Time {
        let view = &self.frame.view;
        let min_end = Time((view.until.0 / 4).min(300 * MICROS_PER_SECOND));
        ticks::timeline_end(view.now.max(min_end)).min(view.until)
    }

    /// Returns whether `container` is warming up, during which the autoscaler treats it as fully
    /// busy regardless of its load.
    pub fn is_warming(&self, container: &ContainerView) -> bool {
        let is_new = container.status == ContainerStatus::Ready && container.since > Time::ZERO;
        let age = self.frame.view.now.since(container.since);
        is_new
            && self
                .scaler
                .is_some_and(|it| it.service.id == container.service && age < it.spec.warm_up)
    }

    /// Returns the maximum number of containers and the minimum number of ready ones during a
    /// rolling update of `service`.
    pub fn rollout_bounds(&self, service: &ServiceView) -> [String; 2] {
        let spec = self.scenario.services.get(service.id.index());
        let (surge, unavailable) = spec.map_or((0, 0), |spec| spec.update.bounds(service.desired));
        [service.desired.saturating_add(surge), service.desired.saturating_sub(unavailable)]
            .map(|it| it.to_string())
    }
}

impl Scaler<'_> {
    /// Formats a value of the scaling metric with its unit.
    pub fn format_metric(&self, lang: Lang, value: f64) -> String {
        match self.spec.metric {
            ScaleMetric::Cpu => {
                lang.translate_with(Text::AutoscalePercent, &[&format_trimmed(value, 0)])
            }
            _ => format_trimmed(value, 2),
        }
    }
}

/// Returns the colour for one version of a service.
pub fn service_version_colour(service: ServiceId, version: u16) -> Colour {
    // Reuse the palette of the task classes.
    Colour::for_class(service.0.wrapping_mul(3).wrapping_add(version))
}

/// Formats a delay. From one to ten minutes it uses seconds, in which a doubling is easier to see.
pub fn format_delay(span: Duration) -> String {
    if (60 * MICROS_PER_SECOND..=600 * MICROS_PER_SECOND).contains(&span.0) {
        format!("{} s", span.0 / MICROS_PER_SECOND)
    } else {
        format_duration(span)
    }
}
