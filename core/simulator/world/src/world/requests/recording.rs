//! The recording of a [`SystemHistory`].
//!
//! Hooks count what ends during a window. Everything else is read from the world when the window
//! closes, so that a run without a recorder pays for few checks.

mod replicas;
mod topology;
mod traffic;

use crate::system::{INPUTS_MAX, SystemHistory, WINDOWS_MAX, Window};
use crate::world::World;
use crate::world::clients::source::Tasks;
use crate::world::containers::services::Services;
use crate::world::context::{ReadContext, read_context};
use crate::world::extensions::Extensions;
use crate::world::scheduler::tiers::Routes;
use replicas::ReplicaMeters;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::order::AscendingMap;
use switchyard_base::program;
use switchyard_base::program::unless_trimmed;
use switchyard_scenario::{Input, Step};
use traffic::{OpenWindow, Traffic};

/// The length below which a run has windows of [`SHORT_WINDOW`].
const SHORT_RUN: Duration = Duration::from_secs(5);
const SHORT_WINDOW: Duration = Duration::from_millis(100);

/// The number of windows that even the largest system may have.
const WINDOWS_MIN: usize = 8;

/// The limit on the cost of all windows, where reading one replica costs 1.
const COST_MAX: usize = 1_000_000;
/// The cost of storing one replica, tier, edge or endpoint.
const STORAGE_COST: usize = 8;

/// The history so far, and the state of the window that is being measured.
#[derive(Clone)]
pub(in crate::world) struct SystemRecorder {
    history: SystemHistory,
    width: Duration,
    open: OpenWindow,
    replicas: ReplicaMeters,
    /// The first endpoint of each class.
    class_endpoints: Vec<Option<usize>>,
    /// The time for which open tries waited for their connections, where it is not zero.
    connection_waits: AscendingMap<TaskId, Duration>,
}

impl World {
    /// Starts to record the [`SystemHistory`]. Call it on a new world.
    pub fn record_system(&mut self) {
        let topology = Arc::new(topology::build(
            &self.setup,
            self.extensions.requests(),
            &self.active_policies,
            self.network.loss,
        ));
        let mut class_endpoints = vec![None; self.setup.classes.len()];
        for (index, source) in self.setup.sources.iter().enumerate() {
            class_endpoints[source.class.index()].get_or_insert(index);
        }

        let length = self.setup.until.since(Time::ZERO);
        let mut recorder = SystemRecorder {
            open: OpenWindow::new(&topology, self.now()),
            history: SystemHistory {
                topology,
                windows: Vec::new(),
                inputs: Vec::new(),
                initial: Arc::default(),
                warm_up_end: self.setup.warm_up_end,
                is_complete: false,
            },
            width: if length < SHORT_RUN { SHORT_WINDOW } else { Duration::SECOND },
            replicas: ReplicaMeters::default(),
            class_endpoints,
            connection_waits: AscendingMap::default(),
        };

        recorder.history.initial = Arc::new(recorder.take_window(
            self.now(),
            &self.routes,
            &self.containers,
            &self.extensions,
            &read_context!(self),
        ));
        if self.setup.until != Time::NEVER {
            let widths = length.0.div_ceil(recorder.width.0);
            recorder.width.0 *= widths.div_ceil(recorder.window_limit() as u64).next_power_of_two();
        }

        self.recorder = Some(Box::new(recorder));
        self.close_windows(self.now());
    }

    /// Returns the windows that have ended, or `None` without [`Self::record_system`]. Once the run
    /// is over, the last window reaches its end.
    pub fn system_history(&mut self) -> Option<SystemHistory> {
        self.close_windows(self.now());
        let has_time_left = self.setup.until != Time::NEVER
            && self.now() < self.setup.until
            && self.script_fault().is_none();
        let is_over = !has_time_left && self.next_time().is_none();
        let recorder = self.recorder.as_deref()?;
        if !is_over {
            return Some(recorder.history.clone());
        }

        let mut recorder = recorder.clone();
        let last = recorder.take_window(
            self.now(),
            &self.routes,
            &self.containers,
            &self.extensions,
            &read_context!(self),
        );
        Some(recorder.finish(last))
    }

    /// Closes the windows that end by `now`, before any state changes at that time.
    pub(in crate::world) fn close_windows(&mut self, now: Time) {
        let Some(mut recorder) = unless_trimmed(self.recorder.take()) else { return };
        // The last window stays open for the events at the very end of the run.
        while recorder.window_end() < self.setup.until {
            let end = recorder.window_end();
            if end > now {
                self.stats.next_usage_sample_at = self.stats.next_usage_sample_at.min(end);
                break;
            }
            let window = recorder.take_window(
                end,
                &self.routes,
                &self.containers,
                &self.extensions,
                &read_context!(self),
            );
            recorder.push(window);
        }
        self.recorder = Some(recorder);
    }

    /// Runs `hook` if the system is being recorded.
    #[inline]
    pub(in crate::world) fn record(
        &mut self,
        hook: impl FnOnce(&mut SystemRecorder, &Traffic<'_>),
    ) {
        if let Some(recorder) = unless_trimmed(self.recorder.as_mut()) {
            recorder.run_hook(hook, &self.extensions, &self.tasks, self.timeline.now);
        }
    }
}

impl SystemRecorder {
    #[cold]
    fn run_hook(
        &mut self,
        hook: impl FnOnce(&mut Self, &Traffic<'_>),
        extensions: &Extensions,
        tasks: &Tasks,
        now: Time,
    ) {
        hook(self, &Traffic::new(extensions, tasks, now));
    }

    pub fn on_input(&mut self, input: &Input, at: Time) {
        if self.history.inputs.len() < INPUTS_MAX {
            self.history.inputs.push(Step { at, input: input.clone() });
        }
    }

    fn window_end(&self) -> Time {
        self.open.window.start + self.width
    }

    /// Completes the open window with the state of `world`, and opens the next one.
    fn take_window(
        &mut self,
        end: Time,
        routes: &Routes,
        containers: &Services,
        extensions: &Extensions,
        cx: &ReadContext<'_>,
    ) -> Window {
        program::never_in_small("system diagrams");
        self.open.window.end = end;
        self.read_replicas(routes, containers, extensions, cx);
        let traffic = Traffic::new(extensions, cx.tasks, cx.now);
        self.read_open_requests(&traffic, cx.active_policies.is_late_binding());
        std::mem::replace(&mut self.open, OpenWindow::new(&self.history.topology, end)).close()
    }

    /// Appends `window`. A full history then merges its windows in pairs.
    fn push(&mut self, window: Window) {
        self.history.windows.push(Arc::new(window));
        let count = self.history.windows.len();
        if count >= self.window_limit() && count.is_multiple_of(2) {
            let pair = |index| Arc::new(self.history.merged(2 * index..2 * index + 2));
            self.history.windows = (0..count / 2).map(pair).collect();
            self.width.0 *= 2;
        }
    }

    /// Returns the number of windows that a system of the latest size may have.
    fn window_limit(&self) -> usize {
        let latest = self.history.window_at(Time::NEVER);
        let mut cost = STORAGE_COST * (1 + latest.edges.len() + latest.endpoints.len());
        for tier in &latest.tiers {
            cost += tier.replica_count as usize + STORAGE_COST * (1 + tier.replicas.len());
        }
        (COST_MAX / cost).clamp(WINDOWS_MIN, WINDOWS_MAX)
    }

    /// Returns the history of a run that is over. A short remainder joins the window before it,
    /// because its own rates would be noise.
    fn finish(mut self, mut last: Window) -> SystemHistory {
        if last.end.since(last.start).0 < self.width.0 / 2
            && let Some(earlier) = self.history.windows.pop()
        {
            last.prepend(&earlier);
        }
        self.history.windows.push(Arc::new(last));
        SystemHistory { is_complete: true, ..self.history }
    }
}
