//! A naive tick-by-tick model of a machine that shares no code with the simulator. Both must
//! give the same schedule for random tables of jobs.
//!
//! Each tick handles arrivals, then I/O completions, then the end of a burst or quantum, and then
//! picks a job. If the expired job queues before arrivals, the end of a quantum is handled first.
//! Jobs enter memory after the arrivals, and whenever a job ends.

use std::collections::BTreeSet;
use switchyard_base::clock::{Duration, MICROS_PER_SECOND};
use switchyard_base::rng::Rng;
use switchyard_scenario::AdmissionOrder;
use switchyard_teaching::jobs::table::{self, Row};
use switchyard_teaching::jobs::{FeedbackLevel, JobSet, SchedulingMethod, Settings};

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
    deadline: u64,
    /// The remaining bursts.
    bursts: Vec<Burst>,
    /// The total length of the job's CPU bursts.
    work: u64,
    /// The job's level in a multilevel queue, from 0.
    level: usize,
    /// The number of ticks used of the current quantum.
    used: u64,
    /// The position of the job's last entry among all entries at the back of the ready queue.
    turn: i64,
    /// The ticks spent in I/O or waiting for a device.
    io_time: u64,
    admitted: u64,
    end: u64,
}

struct Model<'a> {
    method: SchedulingMethod,
    settings: &'a Settings,
    jobs: Vec<Job>,
    ready: Vec<usize>,
    /// The number of entries at the back of the ready queue so far.
    turns: i64,
    /// The jobs that wait to enter memory.
    pool: Vec<usize>,
    in_memory: u32,
    /// The jobs on the processors in the order of their starts, each with its ticks of switching.
    running: Vec<(usize, u64)>,
    /// The job that was dispatched last.
    last: Option<usize>,
    /// The jobs doing I/O, each with its completion tick, in request order.
    io: Vec<(usize, u64)>,
    /// The tick at which each device becomes free.
    devices: [u64; 3],
    now: u64,
}

impl<'a> Model<'a> {
    fn new(mut jobs: Vec<Job>, method: SchedulingMethod, settings: &'a Settings) -> Self {
        if method == SchedulingMethod::Multilevel {
            for job in &mut jobs {
                job.level = job.priority as usize - 1;
            }
        }
        Self {
            method,
            settings,
            jobs,
            ready: Vec::new(),
            turns: 0,
            pool: Vec::new(),
            in_memory: 0,
            running: Vec::new(),
            last: None,
            io: Vec::new(),
            devices: [0; 3],
            now: 0,
        }
    }

    fn has_levels(&self) -> bool {
        matches!(self.method, SchedulingMethod::Feedback | SchedulingMethod::Multilevel)
    }

    fn priority_key(&self, job: usize) -> i64 {
        let is_reversed = self.settings.larger_first && self.method != SchedulingMethod::Multilevel;
        if is_reversed { -self.jobs[job].priority } else { self.jobs[job].priority }
    }

    /// Returns the negated response ratio in millionths, which tells all ratios of small jobs apart.
    fn ratio_key(&self, job: usize) -> i64 {
        let Job { arrival, work, io_time, .. } = self.jobs[job];
        let io_time = if self.settings.io_counts_as_waiting { 0 } else { io_time };
        -((self.now - arrival - io_time) as i64 + self.remaining_cpu(job, usize::MAX)) * 1_000_000
            / work as i64
    }

    /// Returns the CPU ticks in the next `count` bursts of `job`.
    fn remaining_cpu(&self, job: usize, count: usize) -> i64 {
        let bursts = self.jobs[job].bursts.iter().take(count);
        bursts.map(|burst| if let Burst::Cpu(ticks) = burst { *ticks as i64 } else { 0 }).sum()
    }

    /// Returns the value that selection and preemption compare. Smaller values run first. With
    /// `next_burst`, SJF and SRTF compare only the next CPU burst, and with `larger_first`, a
    /// larger priority number wins.
    fn key(&self, job: usize) -> i64 {
        match self.method {
            _ if self.has_levels() => self.jobs[job].level as i64,
            _ if self.method == SchedulingMethod::Lrtf => -self.remaining_cpu(job, usize::MAX),
            _ if self.method == SchedulingMethod::Hrrn => self.ratio_key(job),
            SchedulingMethod::Edf => self.jobs[job].deadline as i64,
            SchedulingMethod::Sjf | SchedulingMethod::Srtf if self.settings.next_burst => {
                self.remaining_cpu(job, 1)
            }
            SchedulingMethod::Sjf => self.jobs[job].work as i64,
            SchedulingMethod::Srtf => self.remaining_cpu(job, usize::MAX),
            _ if self.method.has_priorities() => self.priority_key(job),
            _ => 0,
        }
    }

    fn level(&self, job: usize) -> FeedbackLevel {
        match self.method {
            SchedulingMethod::Lrtf => FeedbackLevel::Quantum(Duration::SECOND),
            _ if self.has_levels() => self.settings.levels[self.jobs[job].level],
            SchedulingMethod::RoundRobin => FeedbackLevel::Quantum(self.settings.quantum),
            _ => FeedbackLevel::Fcfs,
        }
    }

    fn next_ready_job(&self) -> Option<usize> {
        let is_fifo = match self.method {
            _ if self.has_levels() => true,
            _ if self.method == SchedulingMethod::Lrtf => false,
            SchedulingMethod::PreemptivePriority => self.settings.preempted_to_back,
            discipline => {
                matches!(discipline, SchedulingMethod::Fcfs | SchedulingMethod::RoundRobin)
            }
        };
        let tie = |job: usize| match self.level(job) {
            FeedbackLevel::Sjf => {
                (self.remaining_cpu(job, usize::MAX), self.jobs[job].arrival, job)
            }
            _ if is_fifo => (self.jobs[job].turn, 0, 0),
            _ => (0, self.jobs[job].arrival, job),
        };
        self.ready.iter().copied().min_by_key(|job| (self.key(*job), tie(*job)))
    }

    fn send_to_back(&mut self, job: usize) {
        self.turns += 1;
        self.jobs[job].turn = self.turns;
    }

    fn admit(&mut self) {
        while self.settings.memory_limit.is_none_or(|limit| self.in_memory < limit) {
            let key =
                |job: &usize| match self.settings.memory_limit.map(|_| self.settings.admission) {
                    Some(AdmissionOrder::Sjf) => self.jobs[*job].work as i64,
                    Some(AdmissionOrder::Hrrn) => self.ratio_key(*job),
                    Some(AdmissionOrder::Priority) => self.priority_key(*job),
                    _ => 0,
                };
            let Some(job) = self.pool.iter().copied().min_by_key(key) else { return };
            self.pool.retain(|other| *other != job);
            self.in_memory += 1;
            self.jobs[job].admitted = self.now;
            self.advance_job(job);
        }
    }

    /// Starts the next burst of a job that has arrived or finished a burst, or else completes the
    /// job.
    fn advance_job(&mut self, job: usize) {
        match self.jobs[job].bursts.first().copied() {
            None => {
                self.jobs[job].end = self.now;
                self.in_memory -= 1;
                self.admit();
            }
            Some(Burst::Cpu(_)) => {
                self.send_to_back(job);
                self.ready.push(job);
            }
            Some(Burst::Io(ticks, device)) => {
                self.devices[device] =
                    ticks + if device == 0 { self.now } else { self.now.max(self.devices[device]) };
                self.jobs[job].io_time += self.devices[device] - self.now;
                self.io.push((job, self.devices[device]));
            }
        }
    }

    /// Ends the turns that are over among those of the running jobs that satisfy `is_due`.
    fn end_turns(&mut self, is_due: fn(&Self, usize) -> bool) {
        for (job, switching) in self.running.clone() {
            if switching == 0 && is_due(self, job) {
                self.end_turn(job);
            }
        }
    }

    /// Takes the job off its processor if its burst or its quantum is over.
    fn end_turn(&mut self, job: usize) {
        let is_expired = self.level(job)
            == FeedbackLevel::Quantum(Duration(self.jobs[job].used * MICROS_PER_SECOND));
        let is_over = matches!(self.jobs[job].bursts[0], Burst::Cpu(0));
        let is_feedback = self.method == SchedulingMethod::Feedback;
        let state = &mut self.jobs[job];
        if is_expired && is_feedback {
            state.level = (state.level + 1).min(self.settings.levels.len() - 1);
        }
        if is_expired || is_over && !is_feedback {
            state.used = 0;
        }
        if is_over {
            state.bursts.remove(0);
        }
        if is_over || is_expired {
            self.running.retain(|(other, _)| *other != job);
            self.advance_job(job);
        }
    }

    /// Frees the processor of the running job that ranks last, if `head` may preempt it.
    fn preempt_for(&mut self, head: usize) -> bool {
        let preempts = self.has_levels()
            || matches!(
                self.method,
                SchedulingMethod::Srtf
                    | SchedulingMethod::PreemptivePriority
                    | SchedulingMethod::Edf
            );
        let rank = |&job: &usize| {
            let has_turn = self.has_levels() && self.level(job) != FeedbackLevel::Sjf;
            (self.key(job), has_turn.then_some(self.jobs[job].turn), self.jobs[job].arrival, job)
        };
        let job = self.running.iter().map(|(job, _)| *job).max_by_key(rank).unwrap();
        if !preempts || self.key(head) >= self.key(job) {
            return false;
        }
        if self.settings.preempted_to_back {
            self.jobs[job].used = 0;
            self.send_to_back(job);
        }
        self.running.retain(|(other, _)| *other != job);
        self.ready.push(job);
        true
    }

    fn dispatch(&mut self) {
        while let Some(head) = self.next_ready_job()
            && (self.running.len() < self.settings.cpus as usize || self.preempt_for(head))
        {
            self.ready.retain(|job| *job != head);
            let switches = self.last.replace(head).is_some_and(|last| last != head);
            let cost = self.settings.context_switch.0 / MICROS_PER_SECOND;
            self.running.push((head, if switches { cost } else { 0 }));
        }
    }

    /// Advances the model by one tick, and returns the jobs that ran.
    fn tick(&mut self) -> BTreeSet<usize> {
        let expires_first = match self.method {
            SchedulingMethod::Feedback => true,
            SchedulingMethod::Lrtf => false,
            _ => !self.settings.arrival_first,
        };
        if expires_first {
            self.end_turns(|model, job| {
                matches!(model.level(job), FeedbackLevel::Quantum(_))
                    && model.remaining_cpu(job, usize::MAX) > 0
            });
        }

        self.pool.extend((0..self.jobs.len()).filter(|job| self.jobs[*job].arrival == self.now));
        self.admit();
        while let Some(index) = self.io.iter().position(|(_, end)| *end == self.now) {
            let (job, _) = self.io.remove(index);
            self.jobs[job].bursts.remove(0);
            self.advance_job(job);
        }

        self.end_turns(|model, job| model.remaining_cpu(job, 1) == 0);
        self.end_turns(|_, _| true);
        self.dispatch();

        self.now += 1;
        let mut ran = BTreeSet::new();
        for (job, switching) in &mut self.running {
            let state = &mut self.jobs[*job];
            if *switching > 0 {
                *switching -= 1;
            } else if let Burst::Cpu(left) = &mut state.bursts[0] {
                *left -= 1;
                state.used += 1;
                ran.insert(*job);
            }
        }
        ran
    }
}

fn random_job(rng: &mut Rng, levels: usize) -> (Job, Row) {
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
    let priority = 1 + rng.below(levels as u64) as i64;
    let deadline = arrival + 1 + rng.below(20);
    let row = [
        String::new(),
        arrival.to_string(),
        bursts.iter().map(format_burst).collect(),
        priority.to_string(),
        deadline.to_string(),
    ];
    (Job { arrival, priority, deadline, bursts, work, ..Job::default() }, row)
}

/// Draws the settings for one CPU and unlimited memory.
fn random_settings(rng: &mut Rng) -> Settings {
    let [arrival_first, larger_first, next_burst, preempted_to_back] =
        [(); 4].map(|()| rng.below(2) == 0);
    let levels = ["1 2 4", "2 fcfs", "1 3 sjf", "2", "sjf fcfs 2"][rng.below(5) as usize];
    let quantum = Duration::from_secs(1 + rng.below(3));
    Settings {
        context_switch: Duration::from_secs(rng.below(3)),
        next_burst,
        io_counts_as_waiting: rng.below(2) == 0,
        preempted_to_back,
        equals_take_turns: false,
        levels: FeedbackLevel::parse_all(levels).unwrap(),
        quantum,
        arrival_first,
        larger_first,
        ..Settings::default()
    }
}

/// Draws settings with several CPUs, a limit on memory, or both.
fn random_machine(rng: &mut Rng) -> Settings {
    let mut settings = random_settings(rng);
    settings.cpus = 1 + rng.below(3) as u32;
    if settings.cpus > 1 {
        settings.context_switch = Duration::ZERO;
    }
    if settings.cpus == 1 || rng.below(2) == 0 {
        settings.memory_limit = Some(1 + rng.below(5) as u32);
        settings.admission = AdmissionOrder::ALL[rng.below(4) as usize];
    }
    settings
}

/// Describes how the simulator and the model differ on the table of `seed`, if they do. Only the
/// model's settings pass through `distort`.
fn difference(
    seed: u64,
    draw: fn(&mut Rng) -> Settings,
    distort: fn(&mut Settings),
) -> Option<String> {
    let mut rng = Rng::stream(seed, "ticks");
    let mut settings = draw(&mut rng);
    let count = 2 * u64::from(settings.cpus) + rng.below(4);
    let (jobs, rows): (Vec<_>, Vec<_>) =
        (0..count).map(|_| random_job(&mut rng, settings.levels.len())).unzip();
    let (parsed, io) = table::parse_jobs_with_io(&rows);
    let set = JobSet {
        jobs: parsed.jobs.into_iter().map(|(_, job)| job).collect(),
        io,
        settings: settings.clone(),
    };

    let method = SchedulingMethod::ALL[seed as usize % SchedulingMethod::ALL.len()];
    let solution = set.solve(method).unwrap().unwrap();
    let bars_by_cpu = solution.bars_by_cpu();
    assert!(bars_by_cpu.len() <= settings.cpus as usize, "seed {seed}");
    let ran = |tick: u64| -> BTreeSet<usize> {
        let at = tick * MICROS_PER_SECOND;
        bars_by_cpu
            .iter()
            .flatten()
            .filter(|bar| (bar.start.0..bar.end.0).contains(&at))
            .map(|bar| bar.job)
            .collect()
    };

    distort(&mut settings);
    let mut model = Model::new(jobs, method, &settings);
    let ticks = 0..=solution.schedule.end().0 / MICROS_PER_SECOND;
    let (actual, expected): (Vec<_>, Vec<_>) = ticks.map(|tick| (ran(tick), model.tick())).unzip();
    let stays = solution
        .admitted
        .iter()
        .zip(&solution.schedule.times)
        .map(|(admitted, times)| [admitted.0, times.end.0].map(|at| at / MICROS_PER_SECOND));
    let agrees =
        actual == expected && stays.eq(model.jobs.iter().map(|job| [job.admitted, job.end]));
    (!agrees).then(|| {
        format!("seed {seed}, {method:?}, {settings:?}: {rows:?}\n{actual:?}\n{expected:?}")
    })
}

fn assert_a_thousand_tables_agree(draw: fn(&mut Rng) -> Settings) {
    let differences: Vec<_> =
        (0..1_000).filter_map(|seed| difference(seed, draw, |_| ())).collect();
    let first = differences[..differences.len().min(8)].join("\n");
    assert!(differences.is_empty(), "{} differ:\n{first}", differences.len());
}

#[test]
fn a_thousand_random_tables_with_bursts_devices_and_switches_equal_the_model() {
    assert_a_thousand_tables_agree(random_settings);
}

#[test]
fn a_thousand_random_tables_with_several_cpus_or_limited_memory_equal_the_model() {
    assert_a_thousand_tables_agree(random_machine);
}

#[test]
fn the_comparison_notices_each_wrong_setting() {
    let distortions: [fn(&mut Settings); 10] = [
        |settings| settings.cpus = settings.cpus.min(2),
        |settings| settings.memory_limit = settings.memory_limit.map(|limit| limit + 1),
        |settings| settings.admission = AdmissionOrder::Fcfs,
        |settings| settings.levels.reverse(),
        |settings| settings.context_switch = Duration::ZERO,
        |settings| settings.next_burst = false,
        |settings| settings.io_counts_as_waiting = false,
        |settings| settings.preempted_to_back = false,
        |settings| settings.arrival_first = true,
        |settings| settings.larger_first = false,
    ];
    for (index, distort) in distortions.into_iter().enumerate() {
        let is_noticed = (0..1_000).any(|seed| difference(seed, random_machine, distort).is_some());
        assert!(is_noticed, "distortion {index}");
    }
}
