//! A naive tick-by-tick model of one processor that shares no code with the simulator. Both must
//! give the same schedule for random tables of jobs.
//!
//! Each tick handles arrivals, then I/O completions, then the end of a burst or quantum, and then
//! picks a job. If the expired job queues before arrivals, the end of a quantum is handled first.

use switchyard_base::clock::{Duration, MICROS_PER_SECOND};
use switchyard_base::rng::Rng;
use switchyard_playground::jobs::table::{self, Row};
use switchyard_playground::jobs::{
    Discipline, FeedbackLevel, JobSet, SchedulingMethod, SchedulingRules, Settings,
};

#[derive(Clone, Copy, Debug)]
enum Burst {
    Cpu(u64),
    /// An I/O burst's length in ticks and its device, where 0 means none.
    Io(u64, usize),
}

#[derive(Clone, Debug, Default)]
struct Job {
    arrival: u64,
    priority: i64,
    /// The remaining bursts.
    bursts: Vec<Burst>,
    /// The total length of the job's CPU bursts.
    work: u64,
    /// The job's level in the multilevel feedback queue.
    level: usize,
    /// The number of ticks used of the current quantum.
    used: u64,
    end: u64,
}

struct Model<'a> {
    method: SchedulingMethod,
    settings: &'a Settings,
    jobs: Vec<Job>,
    ready: Vec<usize>,
    /// The job on the processor, and the ticks of switching that are left.
    running: Option<(usize, u64)>,
    /// The job that was dispatched last.
    last: Option<usize>,
    /// The jobs doing I/O, each with its completion tick, in request order.
    io: Vec<(usize, u64)>,
    /// The tick at which each device becomes free.
    devices: [u64; 3],
    now: u64,
}

impl Model<'_> {
    /// Returns the CPU ticks in the next `count` bursts of `job`.
    fn remaining_cpu(&self, job: usize, count: usize) -> i64 {
        let bursts = self.jobs[job].bursts.iter().take(count);
        bursts.map(|burst| if let Burst::Cpu(ticks) = burst { *ticks as i64 } else { 0 }).sum()
    }

    /// Returns the value that selection and preemption compare. Smaller values run first. With
    /// `next_burst`, SJF and SRTF compare only the next CPU burst, and with `larger_first`, a
    /// larger priority number wins.
    fn key(&self, job: usize) -> i64 {
        match self.method.closest_discipline() {
            _ if self.method == SchedulingMethod::Feedback => self.jobs[job].level as i64,
            Discipline::Sjf | Discipline::Srtf if self.settings.next_burst => {
                self.remaining_cpu(job, 1)
            }
            Discipline::Sjf => self.jobs[job].work as i64,
            Discipline::Srtf => self.remaining_cpu(job, usize::MAX),
            _ if self.method.has_priorities() && self.settings.rules.larger_first => {
                -self.jobs[job].priority
            }
            _ if self.method.has_priorities() => self.jobs[job].priority,
            _ => 0,
        }
    }

    fn level(&self, job: usize) -> FeedbackLevel {
        match self.method {
            SchedulingMethod::Feedback => self.settings.levels[self.jobs[job].level],
            SchedulingMethod::Basic(Discipline::RoundRobin) => {
                FeedbackLevel::Quantum(self.settings.rules.quantum)
            }
            _ => FeedbackLevel::Fcfs,
        }
    }

    fn next_ready_job(&self) -> Option<usize> {
        let is_fifo = match self.method.closest_discipline() {
            Discipline::PreemptivePriority => self.settings.preempted_to_back,
            discipline => matches!(discipline, Discipline::Fcfs | Discipline::RoundRobin),
        };
        let tie = |job: usize| match self.level(job) {
            FeedbackLevel::Sjf => {
                (self.remaining_cpu(job, usize::MAX), self.jobs[job].arrival, job)
            }
            _ if is_fifo => (0, 0, 0),
            _ => (0, self.jobs[job].arrival, job),
        };
        self.ready.iter().copied().min_by_key(|job| (self.key(*job), tie(*job)))
    }

    /// Starts the next burst of a job that has arrived or finished a burst, or else completes the
    /// job.
    fn advance_job(&mut self, job: usize) {
        match self.jobs[job].bursts.first().copied() {
            None => self.jobs[job].end = self.now,
            Some(Burst::Cpu(_)) => self.ready.push(job),
            Some(Burst::Io(ticks, device)) => {
                self.devices[device] =
                    ticks + if device == 0 { self.now } else { self.now.max(self.devices[device]) };
                self.io.push((job, self.devices[device]));
            }
        }
    }

    /// Takes the job off the processor if its burst or its quantum is over.
    fn end_turn(&mut self) {
        let Some((job, 0)) = self.running else { return };
        let is_expired = self.level(job)
            == FeedbackLevel::Quantum(Duration(self.jobs[job].used * MICROS_PER_SECOND));
        let is_over = matches!(self.jobs[job].bursts[0], Burst::Cpu(0));
        let is_feedback = self.method == SchedulingMethod::Feedback;
        let state = &mut self.jobs[job];
        if is_expired {
            state.level = (state.level + 1).min(self.settings.levels.len() - 1);
        }
        if is_expired || is_over && !is_feedback {
            state.used = 0;
        }
        if is_over {
            state.bursts.remove(0);
        }
        if is_over || is_expired {
            self.running = None;
            self.advance_job(job);
        }
    }

    fn dispatch(&mut self) {
        let Some(head) = self.next_ready_job() else { return };
        if let Some((job, _)) = self.running {
            let preempts = matches!(
                self.method,
                SchedulingMethod::Feedback
                    | SchedulingMethod::Basic(Discipline::Srtf | Discipline::PreemptivePriority)
            );
            if !preempts || self.key(head) >= self.key(job) {
                return;
            }
            if self.settings.preempted_to_back {
                self.jobs[job].used = 0;
            }
            self.ready
                .insert(if self.settings.preempted_to_back { self.ready.len() } else { 0 }, job);
        }
        self.ready.retain(|job| *job != head);
        let switches = self.last.replace(head).is_some_and(|last| last != head);
        self.running = Some((
            head,
            if switches { self.settings.context_switch.0 / MICROS_PER_SECOND } else { 0 },
        ));
    }

    /// Advances the model by one tick, and returns the job that ran.
    fn tick(&mut self) -> Option<usize> {
        let expires_first =
            self.method == SchedulingMethod::Feedback || !self.settings.rules.arrival_first;
        if expires_first
            && self.running.is_some_and(|(job, _)| {
                self.level(job) != FeedbackLevel::Fcfs && self.level(job) != FeedbackLevel::Sjf
            })
        {
            self.end_turn();
        }
        for job in 0..self.jobs.len() {
            if self.jobs[job].arrival == self.now {
                self.advance_job(job);
            }
        }
        while let Some(index) = self.io.iter().position(|(_, end)| *end == self.now) {
            let (job, _) = self.io.remove(index);
            self.jobs[job].bursts.remove(0);
            self.advance_job(job);
        }
        self.end_turn();
        self.dispatch();
        self.now += 1;
        let (job, switching) = self.running.as_mut()?;
        if *switching > 0 {
            *switching -= 1;
            return None;
        }
        let state = &mut self.jobs[*job];
        state.used += 1;
        if let Burst::Cpu(left) = &mut state.bursts[0] {
            *left -= 1;
        }
        Some(*job)
    }
}

fn random_job(rng: &mut Rng) -> (Job, Row) {
    let first = u64::from(rng.below(5) > 0);
    let count = 1 + rng.below(5);
    let burst = |index: u64| match index % 2 {
        1 => Burst::Cpu(1 + rng.below(6)),
        _ => Burst::Io(1 + rng.below(5), rng.below(3) as usize),
    };
    let bursts: Vec<_> = (first..=count).map(burst).collect();
    let format_burst = |burst: &Burst| match burst {
        Burst::Cpu(ticks) => ticks.to_string(),
        Burst::Io(ticks, device) => format!("({} {ticks})", ["", "disk", "tape"][*device]),
    };
    let work =
        bursts.iter().map(|burst| if let Burst::Cpu(ticks) = burst { *ticks } else { 0 }).sum();
    let arrival = rng.below(10);
    let priority = rng.below(3) as i64;
    let row = [
        String::new(),
        arrival.to_string(),
        bursts.iter().map(format_burst).collect(),
        priority.to_string(),
        String::new(),
    ];
    (Job { arrival, priority, bursts, work, ..Job::default() }, row)
}

#[test]
fn a_thousand_random_tables_with_bursts_devices_and_switches_equal_the_model() {
    let is_modelled = |method: &SchedulingMethod| {
        ![SchedulingMethod::Hrrn, SchedulingMethod::Basic(Discipline::Edf)].contains(method)
    };
    let methods: Vec<_> = SchedulingMethod::ALL.into_iter().filter(is_modelled).collect();
    let mut differences = Vec::new();
    for seed in 0..1_000 {
        let mut rng = Rng::stream(seed, "ticks");
        let (jobs, rows): (Vec<_>, Vec<_>) =
            (0..2 + rng.below(4)).map(|_| random_job(&mut rng)).unzip();
        let [arrival_first, larger_first, next_burst, preempted_to_back] =
            [(); 4].map(|()| rng.below(2) == 0);
        let levels =
            FeedbackLevel::parse_all(["1 2 4", "2 fcfs", "1 3 sjf", "2"][rng.below(4) as usize])
                .unwrap();
        let rules = SchedulingRules {
            quantum: Duration::from_secs(1 + rng.below(3)),
            arrival_first,
            larger_first,
        };
        let context_switch = Duration::from_secs(rng.below(3));
        let settings = Settings { rules, context_switch, next_burst, preempted_to_back, levels };
        let (parsed, io) = table::parse_jobs_with_io(&rows);
        let set =
            JobSet { jobs: parsed.jobs.into_iter().map(|(_, job)| job).collect(), io, settings };
        let method = methods[seed as usize % methods.len()];
        let schedule = set.solve(method).unwrap().unwrap().schedule;

        let ready = Vec::new();
        let io = Vec::new();
        let settings = &set.settings;
        let mut model = Model {
            method,
            settings,
            jobs,
            ready,
            running: None,
            last: None,
            io,
            devices: [0; 3],
            now: 0,
        };
        let ticks = 0..=schedule.end().0 / MICROS_PER_SECOND;
        let ran = |tick| {
            schedule
                .bars
                .iter()
                .find(|bar| (bar.start.0..bar.end.0).contains(&(tick * MICROS_PER_SECOND)))
                .map(|bar| bar.job)
        };
        let (actual, expected): (Vec<_>, Vec<_>) =
            ticks.map(|tick| (ran(tick), model.tick())).unzip();
        if actual != expected
            || !schedule
                .times
                .iter()
                .map(|times| times.end.0 / MICROS_PER_SECOND)
                .eq(model.jobs.iter().map(|job| job.end))
        {
            let [actual, expected] = [actual, expected].map(|timeline| {
                timeline
                    .iter()
                    .map(|job| job.map_or(".".to_owned(), |job| job.to_string()))
                    .collect::<String>()
            });
            differences.push(format!(
                "seed {seed}, {} {} {context_switch}: {rows:?}\n{actual}\n{expected}",
                method.key(),
                settings.to_link_value()
            ));
        }
    }
    assert!(
        differences.is_empty(),
        "{} differ:\n{}",
        differences.len(),
        differences[..differences.len().min(8)].join("\n")
    );
}
