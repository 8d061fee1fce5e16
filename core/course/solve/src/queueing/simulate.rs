//! Measures a queueing station's metrics by simulation. The first tenth of the jobs is discarded as
//! warm-up.
//!
//! Time is scaled so that the mean job takes one second. The clock's microsecond resolution is then
//! a millionth of a job.

use super::formula::per_class_answer;
use super::service::ServiceDistribution;
use super::{ServiceOrder, Station};
use crate::answer::{Answer, number_record};
use crate::json_input::JsonInput;
use crate::{Problem, scenarios};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::{ArrivalSampler, Sampler};
use switchyard_base::ids::ClassId;
use switchyard_base::policy::Value;
use switchyard_base::rng::Rng;
use switchyard_policies::queue::QueuePolicy;
use switchyard_scenario::{Arrivals, Distribution, Scenario, Source};
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Sink};
use switchyard_world::world::World;

/// The maximum number of jobs in one run.
const SAMPLES_MAX: i64 = 1_000_000;

/// The maximum number of servers in one run.
const SERVERS_MAX: i64 = 1_000;

/// The simulation step budget per job. Even processor sharing needs fewer.
const STEPS_PER_JOB: u64 = 500;

/// Simulates `station`, which was parsed from the exercise `case`.
pub(super) fn measure(
    case: &JsonInput,
    station: &Station,
    simulation_settings: &JsonInput,
) -> Result<Answer, Problem> {
    let samples = simulation_settings.integer("samples", 10, SAMPLES_MAX)? as u64;
    let seed = read_seed(&simulation_settings.field("seed", "a whole number from 0 up")?)?;
    let plan = SimulationPlan { samples, seed };

    match station {
        Station::Markov { arrival_rate, service_rate, servers, single: is_single_server } => {
            if *servers > SERVERS_MAX {
                return Err(case.problem_at(
                    "params.servers",
                    format!("expected at most {SERVERS_MAX} to simulate"),
                ));
            }
            let service = ServiceDistribution::Exponential { mean: 1.0 / service_rate };
            let recorder = plan.run(case, &[(*arrival_rate, &service)], *servers as u16, "fcfs")?;
            Ok(markov_metrics(&recorder, *is_single_server))
        }
        Station::General { arrival_rate, service, order } => {
            let simulate = |policy| plan.run(case, &[(*arrival_rate, service)], 1, policy);
            Ok(match order {
                ServiceOrder::FirstCome => fcfs_metrics(&simulate("fcfs")?),
                ServiceOrder::ProcessorSharing => {
                    let recorder = simulate("processor_sharing")?;
                    number_record([
                        ("rho", recorder.load()),
                        ("W", recorder.mean_time_in_system()),
                        ("mean_slowdown", recorder.slowdown()),
                    ])
                }
                ServiceOrder::ShortestRemaining => {
                    let recorder = simulate("srtf")?;
                    let same_load = simulate("fcfs")?.mean_time_in_system();
                    number_record([
                        ("rho", recorder.load()),
                        ("W", recorder.mean_time_in_system()),
                        ("W_fcfs_same_load", same_load),
                    ])
                }
                ServiceOrder::ShortestJob => {
                    let recorder = simulate("sjf")?;
                    number_record([("rho", recorder.load()), ("W", recorder.mean_time_in_system())])
                }
            })
        }
        Station::PriorityClasses { classes, preemptive } => {
            let sources: Vec<_> =
                classes.iter().map(|class| (class.arrival_rate, &class.service)).collect();
            let policy = if *preemptive { "priority_preemptive" } else { "priority" };
            let recorder = plan.run(case, &sources, 1, policy)?;
            let times = (0..classes.len() as u16).map(|class| recorder.class_means(ClassId(class)));
            Ok(per_class_answer(recorder.load(), &times.collect::<Vec<_>>()))
        }
        Station::Bounded { .. } | Station::Unlimited { .. } => Err(case
            .problem_at("simulate", "this model is solved by formula alone: leave simulate out")),
    }
}

/// Reads a seed as an integer, or as a string (needed above 53 bits).
fn read_seed(input: &JsonInput) -> Result<u64, Problem> {
    let value = input.value();
    let seed = value.as_u64().or_else(|| value.as_str()?.parse().ok());
    seed.ok_or_else(|| input.mismatch("a whole number from 0 up, at most 64 bits"))
}

struct SimulationPlan {
    samples: u64,
    seed: u64,
}

impl SimulationPlan {
    /// Simulates `sources`, each an arrival rate and a service distribution. The first has the
    /// highest priority.
    fn run(
        &self,
        case: &JsonInput,
        sources: &[(f64, &ServiceDistribution)],
        servers: u16,
        policy: &str,
    ) -> Result<JobRecorder, Problem> {
        let rate: f64 = sources.iter().map(|(rate, _)| rate).sum();
        // Simulated seconds per time unit of the case.
        let scale = rate / sources.iter().map(|(rate, service)| rate * service.mean()).sum::<f64>();
        let workload = sources.iter().enumerate().map(|(class_index, &(source_rate, service))| {
            let mut source = self.source(class_index, source_rate / scale, service, scale)?;
            match sources.len() {
                1 => source.limit = source.limit.map(|_| self.samples),
                _ => {
                    source.limit = None;
                    let end = Duration::from_secs_f64(self.samples as f64 * scale / rate)
                        .map(|end| Time(end.0));
                    if source.tasks.is_empty() {
                        source.end = end;
                    } else {
                        source.tasks.retain(|task| end.is_none_or(|end| task.arrival < end));
                        // A source cannot be empty, so it gets arrivals that end before the first.
                        if source.tasks.is_empty() {
                            source.arrivals = Some(Arrivals::Poisson { rate: 1e-9 });
                            source.service =
                                Some(Distribution::Fixed(Duration::from_secs(1)).into());
                            source.end = Some(Time(1));
                        }
                    }
                }
            }
            Ok(source)
        });
        let workload = workload
            .collect::<Result<Vec<_>, String>>()
            .map_err(|message| case.problem_at("params", message))?;

        let scenario = Scenario {
            seed: self.seed,
            ..scenarios::with_servers(servers, queue_policy(policy), workload)
        };
        let mut world = World::new(&scenario)
            .map_err(|problem| case.problem_at("params", problem.to_string()))?;

        let mut recorder =
            JobRecorder { jobs: Vec::with_capacity(self.samples as usize), scale, servers };
        if world.run_with_step_limit(
            Time::NEVER,
            self.samples.saturating_mul(STEPS_PER_JOB),
            &mut recorder,
        ) {
            recorder.without_warm_up(case)
        } else {
            Err(case.problem_at("simulate", "this takes too long to simulate"))
        }
    }

    fn source(
        &self,
        class_index: usize,
        rate: f64,
        service: &ServiceDistribution,
        scale: f64,
    ) -> Result<Source, String> {
        let length = |units: f64| {
            Duration::from_secs_f64(units * scale)
                .ok_or_else(|| "a service time is too long".to_owned())
        };
        let distribution = match *service {
            ServiceDistribution::Deterministic { mean } => Distribution::Fixed(length(mean)?),
            ServiceDistribution::Exponential { mean } => {
                Distribution::Exponential { mean: length(mean)? }
            }
            ServiceDistribution::Uniform { low, high } => {
                Distribution::Uniform { low: length(low)?, high: length(high)? }
            }
            ServiceDistribution::Hyperexponential { p, mean1, mean2 } => {
                Distribution::Hyperexponential { p, mean1: length(mean1)?, mean2: length(mean2)? }
            }
            ServiceDistribution::Lognormal { mean, sigma } => {
                Distribution::Lognormal { mean: length(mean)?, sigma }
            }
            ServiceDistribution::Pareto { scale, shape } => {
                Distribution::Pareto { scale: length(scale)?, shape }
            }
            ServiceDistribution::Erlang { phases, mean } => {
                let phase = Sampler::new(&Distribution::Exponential {
                    mean: length(mean / phases as f64)?,
                })?;
                return self.listed_source(class_index, rate, |rng| {
                    (0..phases).map(|_| phase.sample(rng)).sum()
                });
            }
            // Sample by the inverse CDF: low (1 − u · share)^(−1/α).
            ServiceDistribution::BoundedPareto { low, high, shape } => {
                let longest = length(high)?;
                let share = 1.0 - libm::pow(low / high, shape);
                return self.listed_source(class_index, rate, |rng| {
                    let size = low * libm::pow(1.0 - rng.next_f64() * share, -1.0 / shape);
                    length(size).unwrap_or(longest)
                });
            }
        };

        Ok(Source {
            arrivals: Some(Arrivals::Poisson { rate }),
            service: Some(distribution.into()),
            limit: Some(self.samples),
            priority: Some(class_index as i32),
            ..scenarios::empty_source(&format!("class {}", class_index + 1))
        })
    }

    /// Builds a source with an explicit task list, for a distribution that scenarios do not
    /// support.
    fn listed_source(
        &self,
        class_index: usize,
        rate: f64,
        work: impl Fn(&mut Rng) -> Duration,
    ) -> Result<Source, String> {
        let mut rng = Rng::stream(self.seed, &format!("phases/{class_index}"));
        let mut arrivals = ArrivalSampler::new(&Arrivals::Poisson { rate })?;
        let mut now = Time::ZERO;
        let tasks = (0..self.samples).map(|_| {
            now = arrivals.next(now, &mut rng);
            scenarios::task(now, work(&mut rng), Some(class_index as i32))
        });
        Ok(Source {
            tasks: tasks.collect(),
            ..scenarios::empty_source(&format!("class {}", class_index + 1))
        })
    }
}

fn queue_policy(policy: &str) -> QueuePolicy {
    let new = |key| QueuePolicy::new(key).expect("the key names a built-in policy");
    match policy {
        "priority_preemptive" => new("priority").with("preemptive", Value::Flag(true)),
        key => new(key),
    }
}

/// A simulated job. Times are in microseconds.
#[derive(Clone, Copy)]
struct Job {
    class: ClassId,
    arrival: Time,
    work: Duration,
    end: Time,
}

impl Job {
    fn time_in_system(&self) -> f64 {
        self.end.since(self.arrival).as_secs_f64()
    }

    fn wait(&self) -> f64 {
        self.end.since(self.arrival).saturating_sub(self.work).as_secs_f64()
    }
}

/// An event sink that records each job's arrival and end. It reports metrics in the case's time
/// unit.
struct JobRecorder {
    jobs: Vec<Job>,
    /// The simulated seconds per time unit of the case.
    scale: f64,
    servers: u16,
}

impl Sink for JobRecorder {
    fn emit(&mut self, event: Event, _candidates: &[DecisionCandidate]) {
        match event.kind {
            EventKind::TaskArrived { class, work, .. } => {
                self.jobs.push(Job { class, arrival: event.at, work, end: Time::ZERO });
            }
            EventKind::TaskFinished { task, .. } => self.jobs[task.index()].end = event.at,
            _ => {}
        }
    }
}

impl JobRecorder {
    /// Drops the first tenth of the jobs, which arrived before the steady state.
    fn without_warm_up(mut self, case: &JsonInput) -> Result<Self, Problem> {
        self.jobs.drain(..self.jobs.len() / 10);
        match self.jobs.len() {
            0 | 1 => {
                Err(case.problem_at("simulate.samples", "too few jobs arrived to measure anything"))
            }
            _ => Ok(self),
        }
    }

    fn mean(&self, metric: impl Fn(&Job) -> f64) -> f64 {
        self.jobs.iter().map(metric).sum::<f64>() / self.jobs.len() as f64
    }

    fn mean_time_in_system(&self) -> f64 {
        self.mean(Job::time_in_system) / self.scale
    }

    fn mean_wait(&self) -> f64 {
        self.mean(Job::wait) / self.scale
    }

    /// Returns the mean ratio of time in the system to work, counting work as at least a
    /// microsecond.
    fn slowdown(&self) -> f64 {
        self.mean(|job| job.time_in_system() / job.work.as_secs_f64().max(1e-6))
    }

    /// Returns the number of arrivals per time unit, between the first and the last arrival.
    fn arrival_rate(&self) -> f64 {
        let first = self.jobs[0];
        let last = self.jobs[self.jobs.len() - 1];
        (self.jobs.len() - 1) as f64 / last.arrival.since(first.arrival).as_secs_f64().max(1e-6)
            * self.scale
    }

    fn load(&self) -> f64 {
        self.arrival_rate() * self.mean(|job| job.work.as_secs_f64())
            / self.scale
            / f64::from(self.servers)
    }

    fn share_waiting(&self) -> f64 {
        self.mean(|job| f64::from(u8::from(job.wait() > 0.0)))
    }

    /// Returns the mean time in the system and the mean wait of `class`, if it has any jobs.
    fn class_means(&self, class: ClassId) -> Option<(f64, f64)> {
        let jobs: Vec<_> = self.jobs.iter().filter(|job| job.class == class).copied().collect();
        let part = Self { jobs, ..*self };
        (!part.jobs.is_empty()).then(|| (part.mean_time_in_system(), part.mean_wait()))
    }

    fn percentile(&self, percent: u64) -> f64 {
        let mut times: Vec<u64> =
            self.jobs.iter().map(|job| job.end.since(job.arrival).0).collect();
        times.sort_unstable();
        Duration(
            times[switchyard_base::order::nearest_rank(times.len() as u64, percent) as usize - 1],
        )
        .as_secs_f64()
            / self.scale
    }
}

/// Builds the metrics of M/M/c. `L` and `Lq` follow from Little's law over the measured jobs.
fn markov_metrics(recorder: &JobRecorder, is_single_server: bool) -> Answer {
    let rate = recorder.arrival_rate();
    let time = recorder.mean_time_in_system();
    let wait = recorder.mean_wait();
    let mut fields = vec![
        ("rho", recorder.load()),
        ("L", rate * time),
        ("Lq", rate * wait),
        ("W", time),
        ("Wq", wait),
        ("P_wait", recorder.share_waiting()),
    ];
    if is_single_server {
        let percentiles = [("W_p50", 50), ("W_p95", 95), ("W_p99", 99)];
        fields.extend(percentiles.map(|(key, percent)| (key, recorder.percentile(percent))));
    }
    number_record(fields)
}

fn fcfs_metrics(recorder: &JobRecorder) -> Answer {
    let rate = recorder.arrival_rate();
    let time = recorder.mean_time_in_system();
    let wait = recorder.mean_wait();
    let work = recorder.mean(|job| job.work.as_secs_f64());
    let square = recorder.mean(|job| job.work.as_secs_f64() * job.work.as_secs_f64());
    number_record([
        ("rho", recorder.load()),
        ("scv", square / (work * work) - 1.0),
        ("Wq", wait),
        ("W", time),
        ("Lq", rate * wait),
        ("L", rate * time),
    ])
}
