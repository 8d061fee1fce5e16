//! Shared code of Envoy's two outlier detectors: the limit on ejections, their growing length, and
//! the sweeps that end them.
//!
//! A worker returns at a sweep, not when its time is over. The limit counts the ejections of both
//! detectors. Envoy's panic mode is left out.

use super::{Context, Remedy};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{KeyedValues, Param};

/// The default of `cap`, unless `base` is longer.
const DEFAULT_CAP_MILLIS: u64 = 300_000;

pub(super) const SWEEP_INTERVAL: Param =
    Param::millis("interval", 1, 10_000, "Interval between checks of the workers.");
pub(super) const BASE_EJECTION_TIME: Param = Param::millis(
    "base",
    0,
    30_000,
    "Length of the first ejection; each further one adds as much.",
);
pub(super) const EJECTION_TIME_MAX: Param =
    Param::millis("cap", 0, DEFAULT_CAP_MILLIS, "Maximum ejection time.");
pub(super) const EJECTED_PERCENT_MAX: Param =
    Param::real("max_percent", 0.0, 100.0, 10.0, "Maximum percentage of workers ejected at once.");
pub(super) const SLOW_THRESHOLD: Param =
    Param::millis("slow", 0, 60_000, "An answer that takes longer counts as an error.");

#[derive(Clone, Default)]
pub(super) struct Host {
    /// Earliest end of the host's ejection, if it is ejected. The host returns at the first sweep
    /// from then on.
    ejected_until: Option<Time>,
    /// The length of the host's ejection, in multiples of the base time. Sweeps lower it while the
    /// host is not ejected.
    multiplier: u64,
    /// The time of the sweep at which the host last returned.
    returned_at: Time,
    /// The number of responses from the host since the last sweep, if the detector counts them.
    pub answers: u32,
    pub errors: u32,
}

#[derive(Clone)]
pub(super) struct Ejections {
    interval: Duration,
    base_ejection_time: Duration,
    max_ejection_time: Duration,
    max_ejected_percent: f64,
    pub slow_threshold: Duration,
    pub hosts: Vec<Host>,
    ejected_by_others: Vec<NodeId>,
    pub next_sweep: Time,
}

impl Ejections {
    /// Creates the state from `values`, which must include the five parameters defined in this
    /// module.
    pub fn new(values: KeyedValues<'_>) -> Self {
        let interval = values.duration("interval");
        let base = values.duration("base");
        let cap = values.duration("cap");
        let has_default_cap = cap == Duration::from_millis(DEFAULT_CAP_MILLIS);
        let slow_threshold = values.duration("slow");
        Self {
            interval,
            base_ejection_time: base,
            max_ejection_time: if has_default_cap { cap.max(base) } else { cap },
            max_ejected_percent: values.real("max_percent"),
            slow_threshold,
            hosts: Vec::new(),
            ejected_by_others: Vec::new(),
            next_sweep: Time::ZERO + interval,
        }
    }

    /// Returns the record of `node`, or `None` while it is ejected.
    pub fn host_unless_ejected(&mut self, node: NodeId) -> Option<&mut Host> {
        self.hosts.resize(self.hosts.len().max(node.index() + 1), Host::default());
        let host = &mut self.hosts[node.index()];
        (host.ejected_until.is_none() && !self.ejected_by_others.contains(&node)).then_some(host)
    }

    /// Records the `nodes` that other rules have ejected. They are not judged until they return.
    pub fn set_ejected_by_others(&mut self, nodes: Vec<NodeId>) {
        for node in &nodes {
            if let Some(host) = self.hosts.get_mut(node.index()) {
                host.answers = 0;
                host.errors = 0;
            }
        }
        self.ejected_by_others = nodes;
    }

    /// Adds the ejection of `node` to `cx.remedies`, the actions for the simulation to take.
    /// Reports it as withheld instead if too many workers would be ejected.
    pub fn eject(&mut self, cx: &mut Context, node: NodeId) {
        let ejected = self.hosts.iter().filter(|host| host.ejected_until.is_some());
        let ejected_count = 1 + ejected.count() + self.ejected_by_others.len();
        if ejected_count as f64 * 100.0 > self.max_ejected_percent * cx.nodes as f64 {
            return cx.remedies.push(Remedy::Withheld { node });
        }
        let host = &mut self.hosts[node.index()];
        // Once the length has reached its cap, the multiplier grows by one more at most.
        let base = self.base_ejection_time;
        host.multiplier += u64::from(base * host.multiplier < self.max_ejection_time + base);
        let length = (base * host.multiplier).min(self.max_ejection_time);
        host.ejected_until = Some(cx.now + length);
        cx.remedies.push(Remedy::Eject { node, length });
    }

    /// Clears the record of `node`, so that it no longer counts towards the limit.
    pub fn forget(&mut self, node: NodeId) {
        if let Some(host) = self.hosts.get_mut(node.index()) {
            *host = Host::default();
        }
    }

    /// Returns the hosts whose time is over, ejects the `outliers`, and then lowers the multipliers
    /// of the hosts that have stayed in service.
    pub fn sweep(&mut self, cx: &mut Context, outliers: &[usize]) {
        self.next_sweep = cx.now + self.interval;
        for (host, node) in self.hosts.iter_mut().zip((0..).map(NodeId)) {
            if host.ejected_until.take_if(|end| *end <= cx.now).is_some() {
                host.returned_at = cx.now;
                cx.remedies.push(Remedy::Return { node });
            }
        }

        for &host in outliers {
            self.eject(cx, NodeId(host as u16));
        }

        for host in &mut self.hosts {
            if host.ejected_until.is_none() && host.returned_at < cx.now {
                host.multiplier = host.multiplier.saturating_sub(1);
            }
        }
    }
}
