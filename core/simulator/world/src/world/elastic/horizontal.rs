//! The horizontal autoscaler in a run. Each iteration turns the measured usage into a
//! recommendation, by the rules of [`switchyard_algorithms::kube::hpa`].
//!
//! A container has no metrics if it became ready since the last iteration, or if its node could not
//! be reached then or now. A forecast and a schedule can only raise the recommendation, which then
//! passes through stabilisation windows, scaling policies and bounds. As in Kubernetes, a service
//! that was scaled to zero is left alone, unless its requests wait in a shared queue and its
//! minimum is zero. As with KEDA, such a service has a replica whenever it has had requests since
//! the last iteration.

use super::Elastic;
use super::endpoints::Endpoints;
use crate::ledger::{ContainerCommand, Ledger};
use crate::view::{AutoscalerIteration, AutoscalerView};
use crate::world::Timer;
use crate::world::containers::services::Services;
use crate::world::context::Context;
use crate::world::control::plane::ControlPlane;
use crate::world::extensions::Extensions;
use crate::world::network::link::Network;
use crate::world::setup::{Setup, to_thousandths};
use crate::world::timeline::Timeline;
use crate::world::workers::replica::ReplicaUsage;
use crate::world::workers::table::Workers;
use switchyard_algorithms::kube::hpa::{
    self, Autoscaler, Behavior, PodMeasurement, Policy, PolicyKind, SelectPolicy, Step, Tolerance,
    Usage,
};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::Seq;
use switchyard_base::interpreter::ScriptValue;
use switchyard_base::rng::Rng;
use switchyard_policies::scale::forecast::Forecast;
use switchyard_policies::scale::vertical::UsageHistogram;
use switchyard_policies::script::Role;
use switchyard_policies::script::autoscaler::{AutoscalerMetrics, ScriptedAutoscaler};
use switchyard_scenario::{
    HorizontalScaling, PacePolicy, PaceSelect, Portion, ScaleMetric, ScalingBehaviour,
    ScheduledMinimum,
};
use switchyard_trace::trace::{AnySink, ScaleBasis, ScaleLimit, ScalingEvent, Site};

/// The maximum number of load samples kept. At this limit, every second sample is dropped.
const LOADS_MAX: usize = 128;
/// The amount by which a forecast may exceed a whole number of replicas without adding another.
const ROUNDING_ERROR: f64 = 1e-9;

/// The autoscaler of one service.
#[derive(Clone)]
pub(super) struct Scaler {
    /// The service's replicas and its backlog of requests.
    pub endpoints: Endpoints,
    /// The number of requests that a container serves at once.
    pub slots: u32,
    /// Whether the service scales to and from zero replicas.
    scales_to_zero: bool,
    pub history: UsageHistogram,
    pub view: AutoscalerView,
    /// The latest iteration. This field and `loads` are only for display, and no decision depends
    /// on them.
    pub last_iteration: Option<AutoscalerIteration>,
    /// Samples of the load, as the number of containers that it would keep fully busy.
    pub loads: Vec<(Time, f64)>,
    /// The sum of the desired replica counts over the `iterations` since the warm-up.
    pub desired_sum: u64,
    pub iterations: u64,
    /// The CPU request of a container, in thousandths of a processor.
    cpu_request: u32,
    /// The CPU limit of a container, or else its request, in thousandths. The container uses all of
    /// it while warming up.
    cpu_limit: u32,
    /// The state of the stabilisation windows, scaling policies and bounds.
    rule: Autoscaler,
    /// A user script that replaces the built-in recommendation from the metric.
    script: Option<ScriptedAutoscaler>,
    forecast: Option<Forecast>,
    /// The mean number of requests in progress on all replicas, in the last period.
    last_busy: f64,
    /// The mean CPU usage of all replicas in the last period, in thousandths of a processor.
    last_cpu: f64,
    /// The sequence number of the last scale request, and whether it scaled up.
    last_change: Option<(u16, bool)>,
    /// The constraint that kept the last decision from following the recommendation.
    limit: Option<ScaleLimit>,
}

/// The result of reading a service's meters.
struct Measurement {
    /// The replica count that the metric calls for.
    recommended: u32,
    /// The load of the ready replicas, as a number of containers at their target.
    ready_demand: f64,
    /// The load in the same unit, including the replicas that are stopping or not ready.
    total_demand: f64,
    /// The number of containers that were measured, and the metric's value.
    measured: (u32, f64),
}

impl Elastic {
    /// Marks the replicas whose metrics the autoscaler at `index` cannot fetch, because their node
    /// has crashed, is paused or is cut off. They count as ready until the failure is detected.
    pub(super) fn find_lost_replicas(&mut self, index: u16, network: &Network, cx: &Context<'_>) {
        let control = cx.control_plane.serving_control().map(Site::Control);
        for entry in &mut self.scalers[usize::from(index)].endpoints.entries {
            let worker = Site::Worker(entry.node);
            let is_cut_off = control.is_some_and(|control| {
                network.is_dead(control, worker) || network.is_dead(worker, control)
            });
            entry.was_lost = entry.is_lost;
            entry.is_lost = entry.is_ready && (is_cut_off || !cx.workers[entry.node].is_healthy());
        }
    }

    /// Runs an iteration of the autoscaler at `index`. Returns the change to propose, if any, with
    /// its cause.
    pub(super) fn scale_service(
        &mut self,
        index: u16,
        services: &mut Services,
        control_plane: &ControlPlane,
        workers: &mut Workers,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) -> Option<(ContainerCommand, Option<Seq>)> {
        let autoscale = self.spec.clone();
        let now = timeline.now;
        let spec = &autoscale.services[usize::from(index)];
        let service = self.scalers[usize::from(index)].endpoints.service;
        timeline.set_timer_after(spec.every, Timer::ScaleService(index));

        // The ledger is the control plane's replicated state.
        let containers = control_plane.ledger().containers();
        let record = containers.services()[service.index()];
        let target_replicas = containers
            .iter()
            .filter(|(_, record)| record.service == service && record.stop.is_none());
        let unready = target_replicas.filter(|(_, record)| !record.is_ready()).count();
        let may_act = control_plane.serving_control().is_some()
            && services.has_request_numbers_left()
            && (record.replicas > 0 || self.scalers[usize::from(index)].scales_to_zero);

        let scaler = &mut self.scalers[usize::from(index)];
        let from = record.replicas;
        scaler.desired_sum += u64::from(from);
        scaler.iterations += 1;
        let Measurement { recommended: by_metric, ready_demand, total_demand, measured } =
            scaler.measure(workers, control_plane.ledger(), spec, now, from.into(), unready);
        let (recommended, basis) =
            scaler.highest_recommendation(spec, now, by_metric, total_demand);
        let recommendation = (recommended, basis);
        let replicas = (from, from);
        let iteration = AutoscalerIteration {
            at: now,
            measured,
            by_metric,
            recommended: recommendation,
            replicas,
            limit: None,
        };
        scaler.last_iteration = Some(iteration);

        // `scale_order` is the number of the last scale request that the ledger has applied.
        if !may_act
            || scaler
                .last_change
                .is_some_and(|(request_number, _)| request_number > record.scale_order)
        {
            // A second request would be based on a replica count that is about to change.
            return None;
        }

        let mut step = scaler.rule.step(now, from.into(), recommended);
        if from == 0 && step.stabilized > 0 && !matches!(spec.up.select, PaceSelect::Disabled) {
            // No percentage of zero would allow the first replica.
            step.desired = step.desired.max(1);
        }
        let to = step.desired as u16;
        let limit = limit_of(step, spec);
        scaler.last_iteration =
            Some(AutoscalerIteration { replicas: (from, to), limit, ..iteration });
        let has_new_limit = std::mem::replace(&mut scaler.limit, limit) != limit && limit.is_some();
        if to == from && !has_new_limit {
            return None;
        }

        let replica_count = if spec.metric == ScaleMetric::Backlog {
            from.max(1).into()
        } else {
            scaler.endpoints.ready().count().max(1)
        };
        let load = (ready_demand / replica_count as f64 * 100.0).round() as u32;
        let decision =
            ScalingEvent::ReplicasDecided { service, from, to, recommended, load, basis, limit };
        let cause = timeline.emit_scaling_event(sink, None, decision, control_plane);
        if to == from {
            return None;
        }

        let order = services.next_request_number();
        scaler.count_change(order, from, to);
        Some((ContainerCommand::Scale { service, replicas: to, order }, cause))
    }
}

impl Scaler {
    /// Reads and resets the usage meters.
    fn measure(
        &mut self,
        workers: &mut Workers,
        ledger: &Ledger,
        spec: &HorizontalScaling,
        now: Time,
        current: u32,
        unready: usize,
    ) -> Measurement {
        let request = self.cpu_request;
        let period = spec.every.0 as f64;
        let mut pods =
            vec![PodMeasurement { request: request.into(), usage: Usage::Unready }; unready];
        let mut busy_sum = 0.0;
        let mut cpu_sum = 0.0;
        let mut reporting = 0;

        for replica in self.endpoints.ready() {
            let is_younger =
                |length| replica.ready_since.is_some_and(|since| now.since(since) < length);
            let is_lost = replica.is_lost || replica.was_lost;
            let has_metrics = !is_lost && !is_younger(spec.every);
            let is_warming = is_younger(spec.warm_up);
            let is_initialized = !is_younger(spec.initialization);
            let server =
                replica.container.and_then(|container| workers.server_of(replica.node, container));
            let meters = server.map(|id| &mut workers[id.node].replicas[usize::from(id.slot) - 1]);
            let usage = meters.map(|replica| replica.take_usage(now)).unwrap_or_default();
            let busy = usage.busy / period;
            let cpu = usage.cpu / period;
            let used = cpu.max(if is_warming { self.cpu_limit.into() } else { 0.0 }).round();
            if is_initialized && has_metrics {
                self.history.add(now, used as u32);
            }

            let value = if spec.metric == ScaleMetric::Cpu { used } else { (busy * 1e3).round() };
            let usage = if spec.metric == ScaleMetric::Cpu && !is_initialized {
                Usage::Unready
            } else {
                Usage::Ready(has_metrics.then_some(value as i64))
            };
            // The forecast uses the load from served requests, which neither a warm-up nor a new
            // container distorts.
            if !is_lost {
                busy_sum += busy;
                cpu_sum += cpu;
                reporting += 1;
            }
            pods.push(PodMeasurement { request: request.into(), usage });
        }

        let ready = self.endpoints.ready().count() as u32;
        if reporting < ready {
            busy_sum = estimate_total(busy_sum, self.last_busy, reporting, ready);
            cpu_sum = estimate_total(cpu_sum, self.last_cpu, reporting, ready);
        }
        self.last_busy = busy_sum;
        self.last_cpu = cpu_sum;

        // Without the other replicas, a scale-down would look like a drop in the load.
        let others = self.take_remaining_usage(workers, ledger, now);
        let total_busy = busy_sum + others.busy / period;
        let total_cpu = cpu_sum + others.cpu / period;

        let backlog = self.endpoints.backlog.take_integral(now) / period;
        let [value, target] = [backlog, spec.target].map(|amount| (amount * 1e3).round() as u64);
        let tolerance = Tolerance { up: spec.tolerance, down: spec.tolerance };
        let (recommended, amount) = match spec.metric {
            ScaleMetric::Cpu => {
                let found = hpa::replicas_for_utilization(
                    current,
                    spec.target.round() as u32,
                    &pods,
                    tolerance,
                );
                (found.ok(), cpu_sum * 100.0 / f64::from(request))
            }
            ScaleMetric::Concurrency => {
                let values: Vec<_> = pods.iter().map(|pod| pod.usage).collect();
                (hpa::replicas_for_pod_metric(current, target, &values, tolerance).ok(), busy_sum)
            }
            ScaleMetric::Backlog => {
                (Some(hpa::replicas_for_average_value(current, value, target, tolerance)), backlog)
            }
            ScaleMetric::TotalBacklog => (
                (ready > 0)
                    .then(|| hpa::replicas_for_value(current, ready, value, target, tolerance)),
                backlog * f64::from(ready),
            ),
        };

        let total_amount = match spec.metric {
            ScaleMetric::Cpu => total_cpu * 100.0 / f64::from(request),
            ScaleMetric::Concurrency => total_busy,
            ScaleMetric::Backlog | ScaleMetric::TotalBacklog => amount,
        };
        let measured = match spec.metric {
            ScaleMetric::Cpu => {
                mean_usage(&pods, |mean| (mean * 100.0 / f64::from(request.max(1))).floor())
            }
            ScaleMetric::Concurrency => mean_usage(&pods, |mean| mean / 1e3),
            ScaleMetric::Backlog => (current, backlog / f64::from(current.max(1))),
            ScaleMetric::TotalBacklog => (ready, backlog),
        };

        let needs_replica =
            self.scales_to_zero && (backlog > 0.0 || self.endpoints.backlog.count > 0);
        let recommended = recommended.unwrap_or(current).max(needs_replica.into());
        let recommended = self.script.as_mut().map_or(Some(recommended), |script| {
            let (measured_count, value) = measured;
            if measured_count == 0 && reporting < ready {
                // The script would take the missing value for an idle service.
                return None;
            }
            let target = spec.target;
            let slots = self.slots;
            let service = spec.service.clone();
            script.recommend(AutoscalerMetrics {
                replicas: current,
                ready,
                value,
                target,
                busy: total_busy,
                slots,
                backlog,
                now,
                service,
            })
        });

        self.record_load(now, total_busy / f64::from(self.slots));
        Measurement {
            recommended: recommended.unwrap_or(current),
            ready_demand: amount / spec.target,
            total_demand: total_amount / spec.target,
            measured,
        }
    }

    /// Resets the meters of the service's replicas that have not just been read, and returns their
    /// sum. A node that is paused or declared dead reports nothing.
    fn take_remaining_usage(
        &self,
        workers: &mut Workers,
        ledger: &Ledger,
        now: Time,
    ) -> ReplicaUsage {
        let mut total = ReplicaUsage::default();
        for node in workers.ids() {
            let usage = workers[node].take_service_usage(self.endpoints.service, now);
            if workers[node].is_healthy() && !ledger.node(node).down {
                total.add(usage);
            }
        }
        total
    }

    fn record_load(&mut self, now: Time, load: f64) {
        if self.loads.len() == LOADS_MAX {
            self.loads = self.loads.iter().copied().step_by(2).collect();
        }
        self.loads.push((now, load));
    }

    /// Returns the largest of the replica counts from the metric, the forecast and the schedule,
    /// together with its source.
    fn highest_recommendation(
        &mut self,
        spec: &HorizontalScaling,
        now: Time,
        by_metric: u32,
        demand: f64,
    ) -> (u32, ScaleBasis) {
        let by_forecast = self.forecast.as_mut().map_or(0, |forecast| {
            (forecast.record_and_forecast(demand) - ROUNDING_ERROR).ceil() as u32
        });
        let is_active = |entry: &&ScheduledMinimum| {
            now >= entry.at
                && now.since(entry.at).0 % entry.every.map_or(u64::MAX, |every| every.0)
                    < entry.length.0
        };
        let by_schedule =
            spec.schedule.iter().filter(is_active).map(|entry| entry.min.into()).max().unwrap_or(0);
        match by_metric.max(by_forecast).max(by_schedule) {
            max if max == by_metric => (max, ScaleBasis::Metric),
            max if max == by_forecast => (max, ScaleBasis::Forecast),
            max => (max, ScaleBasis::Schedule),
        }
    }

    fn count_change(&mut self, request_number: u16, from: u16, to: u16) {
        let previous = self.last_change.replace((request_number, to > from));
        self.view.changes += 1;
        self.view.reversals +=
            u32::from(previous.is_some_and(|(_, went_up)| went_up != (to > from)));
        self.view.peak = self.view.peak.max(to);
    }

    /// Creates the autoscaler of `spec`.
    pub(super) fn new(spec: &HorizontalScaling, setup: &Setup) -> Option<Scaler> {
        let endpoints = Endpoints::from_names(&spec.service, &spec.class, setup)?;
        let service = &setup.services[endpoints.service.index()];
        let tier = setup.tiers.iter().find(|tier| tier.service == Some(endpoints.service));
        let sources = tier.iter().flat_map(|tier| &tier.sources);
        let classes = sources
            .map(|source| setup.sources[usize::from(*source)].class)
            .chain(setup.class_by_name(&spec.class));
        let task_cpu =
            classes.map(|class| setup.class_attributes(class).demand.cpu).fold(1, u32::max);
        let request = service.demand.cpu;
        let cpu_limit = service.spec.limits.cpu.map_or(request, to_thousandths);

        let up = behavior(&spec.up, Behavior::default_scale_up());
        let behaviors = [up, behavior(&spec.down, Behavior::default_scale_down())];

        let iterations_in = |length: Duration| length.0.div_ceil(spec.every.0) as usize;
        Some(Scaler {
            endpoints,
            slots: tier.and_then(|tier| tier.threads).unwrap_or((cpu_limit / task_cpu).max(1)),
            scales_to_zero: spec.min == 0 && tier.is_some_and(|tier| tier.has_shared_queue),
            history: UsageHistogram::default(),
            view: AutoscalerView {
                name: spec.service.clone(),
                peak: service.spec.replicas,
                ..AutoscalerView::default()
            },
            last_iteration: None,
            loads: Vec::new(),
            desired_sum: 0,
            iterations: 0,
            cpu_request: request,
            cpu_limit,
            rule: Autoscaler::with_initial_replicas(
                service.spec.replicas.into(),
                [spec.min.into(), spec.max.into()],
                behaviors,
            ),
            script: setup.policies.script(Role::Autoscaler).map(|script| {
                ScriptedAutoscaler::new(
                    script,
                    Rng::stream(setup.seed, &format!("autoscaler/{}", spec.service)),
                )
            }),
            forecast: spec.predict.map(|predict| {
                Forecast::new(iterations_in(predict.lead), predict.season.map(iterations_in))
            }),
            last_busy: 0.0,
            last_cpu: 0.0,
            last_change: None,
            limit: None,
        })
    }
}

impl Extensions {
    /// Returns the metrics that the first autoscaler's script last received.
    pub fn script_metrics(&self) -> Option<ScriptValue> {
        let scaler = self.scalers().first()?;
        scaler.script.as_ref()?.last_metrics.as_ref().map(AutoscalerMetrics::to_record)
    }
}

/// Estimates the total load of `ready` replicas from the `sum` of those that are `reporting`. Each
/// of the others is taken to have between no load and the mean, whichever keeps the total closest
/// to the `previous` one, so that missing metrics alone move neither a forecast nor a script.
fn estimate_total(sum: f64, previous: f64, reporting: u32, ready: u32) -> f64 {
    if reporting == 0 {
        return previous;
    }
    previous.max(sum).min(sum * f64::from(ready) / f64::from(reporting))
}

/// Returns the number of containers that have metrics, and their mean usage passed through
/// `convert`.
fn mean_usage(pods: &[PodMeasurement], convert: impl Fn(f64) -> f64) -> (u32, f64) {
    let (count, sum) = pods.iter().fold((0, 0.0), |(count, sum), pod| match pod.usage {
        Usage::Ready(Some(value)) => (count + 1, sum + value as f64),
        _ => (count, sum),
    });
    (count, convert(sum / f64::from(count.max(1))))
}

fn limit_of(
    Step { recommended, stabilized, desired }: Step,
    spec: &HorizontalScaling,
) -> Option<ScaleLimit> {
    let bounded = |replicas: u32| replicas.clamp(spec.min.into(), spec.max.into());
    if desired == recommended {
        None
    } else if desired == bounded(recommended) {
        Some(ScaleLimit::Bounds)
    } else if desired == bounded(stabilized) {
        Some(ScaleLimit::Window)
    } else {
        Some(ScaleLimit::Policy)
    }
}

fn behavior(configured: &ScalingBehaviour, defaults: Behavior) -> Behavior {
    let policy = |policy: &PacePolicy| match policy.by {
        Portion::Count(pods) => {
            Policy { kind: PolicyKind::Pods, value: pods.into(), period: policy.per }
        }
        Portion::Percent(percent) => {
            Policy { kind: PolicyKind::Percent, value: percent, period: policy.per }
        }
    };
    Behavior {
        stabilization: configured.window.unwrap_or(defaults.stabilization),
        select: match configured.select {
            PaceSelect::Max => SelectPolicy::Max,
            PaceSelect::Min => SelectPolicy::Min,
            PaceSelect::Disabled => SelectPolicy::Disabled,
        },
        policies: if configured.policies.is_empty() {
            defaults.policies
        } else {
            configured.policies.iter().map(policy).collect()
        },
    }
}
