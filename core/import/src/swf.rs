//! Standard Workload Format 2.2: the logs of the Parallel Workloads Archive.
//!
//! One job a line, 18 numbers, -1 for unknown; before them a header of comments, `; Key: value`. A job becomes a task:
//! submit time is its arrival, run time its work, the processors it was given (or, when unknown, the ones it asked
//! for) what it holds; its user is the tenant. Classes are the queues when the log has 2 to 8 of them,
//! by the names in the header; else the jobs' sizes, so that there are always few and each means something. The
//! machine becomes one node with as many processors as the header says, and jobs wait in one central queue. The time
//! that a job asked for is its estimate, and where a log has any, size-based policies use these.
//!
//! Jobs that never started hold nothing up: they are left out. So are the parts of a job that was swapped out, which a
//! summary line covers; where there is no such line, the parts together are the job.
//!
//! Left out: the order between jobs, and what the log says of waits,
//! which the simulation is there to find out.

mod job;

use super::table::UNIX_TIME_RANGE;
use super::{Imported, incoming};
use job::Job;
use std::collections::{BTreeMap, BTreeSet};
use std::io::BufRead;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::order::Gather as _;
use switchyard_base::policy::Policy;
use switchyard_scenario::{Binding, NodeSpec, Policies, Scenario, ScenarioError, Source, TaskSpec, VERSION};

/// The most lines of comments that are kept.
const HEADER_LINES_MAX: usize = 1_000;

pub(super) fn read(name: &str, lines: &mut dyn BufRead) -> Result<Imported, ScenarioError> {
    let mut header = Vec::new();
    let mut jobs = Vec::new();
    let mut line = String::new();
    let mut number = 0;
    while lines.read_line(&mut line).map_err(incoming::scenario_error)? > 0 {
        number += 1;
        let trimmed = line.trim();
        if let Some(comment) = trimmed.strip_prefix([';', '#']) {
            if header.len() < HEADER_LINES_MAX {
                header.push(comment.trim().to_owned());
            }
        } else if !trimmed.is_empty() {
            jobs.push(Job::read(number, &line)?);
        }
        line.clear();
    }
    if jobs.is_empty() {
        return Err(ScenarioError::without_position("there are no jobs in this file: expected lines of 18 numbers"));
    }
    let mut ignored = Vec::new();
    let mut jobs = usable(jobs, &mut ignored);
    if jobs.is_empty() {
        let why = "none of them started, or their submit and run times are unknown";
        return Err(ScenarioError::without_position(format!("no job of this file can be run: {why}")));
    }
    // The format counts from the start of the log, but converters often leave Unix times.
    let first = jobs.iter().filter_map(|job| job.submit_time).min().unwrap_or_default();
    if UNIX_TIME_RANGE.contains(&first.as_secs_f64()) {
        jobs.iter_mut().for_each(|job| job.submit_time = job.submit_time.map(|submit| submit - first));
        ignored.push("submit times are Unix times: they count from the first one".to_owned());
    }
    Ok(Imported { scenario: scenario(name, header, jobs, &mut ignored), ignored })
}

/// The jobs that can be run; the others are counted.
fn usable(mut jobs: Vec<Job>, ignored: &mut Vec<String>) -> Vec<Job> {
    let all = jobs.len();
    let mut note = |count: usize, what: &str| {
        if count > 0 {
            ignored.push(format!("{count} of {all} jobs {what}"));
        }
    };
    if jobs.iter().any(Job::is_part) {
        let whole: BTreeSet<i64> = jobs.iter().filter(|job| !job.is_part()).map(|job| job.number).collect();
        let covered = remove_where(&mut jobs, |job| job.is_part() && whole.contains(&job.number));
        note(covered, "left out: partial executions (status 2 to 4) of jobs that have a summary line");
        let parts = jobs.len();
        jobs = merge_parts(jobs);
        note(parts - jobs.len(), "added to an earlier partial execution, as the job has no summary line");
    }
    let unstarted = remove_where(&mut jobs, Job::never_started);
    note(unstarted, "left out: cancelled or failed before starting");
    let unknown = remove_where(&mut jobs, |job| job.submit_time.is_none() || job.run_time.is_none());
    note(unknown, "left out: unknown submit time or run time");
    let sizeless = jobs.iter().filter(|job| job.processors.is_none()).count();
    note(sizeless, "had no processor count: 1 is assumed");
    let follow = jobs.iter().filter(|job| job.has_predecessor).count();
    note(follow, "named a preceding job, which is ignored: the submit time is used");
    jobs
}

/// Takes jobs out; how many.
fn remove_where(jobs: &mut Vec<Job>, is: impl Fn(&Job) -> bool) -> usize {
    let before = jobs.len();
    jobs.retain(|job| !is(job));
    before - jobs.len()
}

/// The parts of a job stand for the job.
fn merge_parts(jobs: Vec<Job>) -> Vec<Job> {
    let mut firsts = BTreeMap::new();
    let mut joined: Vec<Job> = Vec::with_capacity(jobs.len());
    for job in jobs {
        let place = if job.is_part() { *firsts.entry(job.number).or_insert(joined.len()) } else { joined.len() };
        match joined.get_mut(place) {
            Some(first) => first.join(&job),
            None => joined.push(job),
        }
    }
    joined
}

fn scenario(name: &str, header: Vec<String>, mut jobs: Vec<Job>, ignored: &mut Vec<String>) -> Scenario {
    let most = jobs.iter().filter_map(|job| job.processors).max().unwrap_or(1);
    let processors = match (header_number(&header, "MaxProcs"), header_number(&header, "MaxNodes")) {
        (Some(processors), _) => processors,
        // Nodes may have several processors each.
        (None, nodes) => nodes.unwrap_or(1).max(most),
    };
    let larger = jobs.iter_mut().filter(|job| job.processors > Some(processors));
    let larger = larger.map(|job| job.processors = Some(processors)).count();
    if larger > 0 {
        ignored.push(format!(
            "the header says {processors} processors, and {larger} jobs hold up to {most}: they hold all {processors}"
        ));
    }
    // As much memory as the processors had, if each had as much as any was seen to use: it never runs out first.
    let megabytes = |kilobytes: f64| kilobytes / 1024.0;
    let each = jobs.iter().filter_map(|job| job.memory).map(megabytes).fold(0.0, f64::max).ceil();
    let memory = f64::from(processors) * each;
    let with_memory = memory <= 4_000_000.0;
    if !with_memory {
        ignored.push("memory is left out: the jobs used more than can be counted".to_owned());
    }
    let title = [header_value(&header, "Computer"), header_value(&header, "Installation")];
    let title = title.into_iter().flatten().collect::<Vec<_>>().join(", ");
    let title = if title.is_empty() { name.to_owned() } else { title };
    let predict = if jobs.iter().any(|job| job.requested_time.is_some()) { "estimate" } else { "exact" };
    Scenario {
        version: VERSION,
        summary: format!(
            "{} of a parallel machine with {}, as they were recorded.",
            switchyard_text::count(jobs.len(), "job"),
            switchyard_text::count(processors as usize, "processor")
        ),
        title,
        seed: 1,
        nodes: vec![NodeSpec {
            name: Some("machine".to_owned()),
            cpu: processors.into(),
            memory: if with_memory { memory } else { 0.0 },
            ..NodeSpec::default()
        }],
        workload: sources(&header, &jobs, with_memory),
        policies: Policies {
            binding: Binding::Late,
            queue: Policy::new("fcfs").expect("the table has fcfs"),
            predict: Policy::new(predict).expect("the table has both"),
            ..Policies::default()
        },
        notes: header,
        ..Scenario::default()
    }
}

/// What the header says under a key, however that is spelt: `; MaxProcs: 128`, `;Max Procs : 128`.
fn header_value<'h>(header: &'h [String], key: &str) -> Option<&'h str> {
    let is = |word: &str| {
        let letters = word.chars().filter(|letter| !letter.is_whitespace());
        letters.map(|letter| letter.to_ascii_lowercase()).eq(key.chars().map(|letter| letter.to_ascii_lowercase()))
    };
    let value = header.iter().find_map(|line| line.split_once(':').filter(|(word, _)| is(word)))?.1.trim();
    (!value.is_empty()).then_some(value)
}

/// A number that the header says. Its parts may follow it, and other words: `128 (112, 16)`, `1,024 nodes`.
fn header_number(header: &[String], key: &str) -> Option<u32> {
    let mut groups = header_value(header, key)?.split(',');
    let digits = |group: &str| group.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(group.len());
    let first = groups.next()?;
    let mut number = first[..digits(first)].to_owned();
    if number.len() == first.len() {
        groups.take_while(|group| digits(group) == 3).for_each(|group| number.push_str(&group[..3]));
    }
    number.parse().ok().filter(|number| *number > 0)
}

/// The jobs as tasks: a source for each class, and one for all where jobs of several classes are submitted together, since
/// only within a source do those keep their order.
fn sources(header: &[String], jobs: &[Job], with_memory: bool) -> Vec<Source> {
    let classes = Classes::of(header, jobs);
    let mut submits: Vec<_> = jobs.iter().map(|job| (job.submit_time, classes.class_index(job))).collect();
    submits.sort_unstable();
    let meet = submits.windows(2).any(|pair| pair[0].0 == pair[1].0 && pair[0].1 != pair[1].1);
    let mut counts = BTreeMap::<_, usize>::new();
    submits.iter().for_each(|(_, place)| *counts.entry(*place).or_default() += 1);
    if meet && let Some(&first) = counts.keys().next() {
        let task = |job: &Job| {
            let place = classes.class_index(job);
            TaskSpec { class: (place != first).then(|| classes.name(place)), ..task(job, with_memory) }
        };
        return vec![Source::written(classes.name(first), jobs.iter().map(task).collect())];
    }
    let source = |(place, count)| (place, Source::written(classes.name(place), Vec::with_capacity(count)));
    let mut sources: BTreeMap<i64, Source> = counts.into_iter().map(source).gather();
    for job in jobs {
        if let Some(source) = sources.get_mut(&classes.class_index(job)) {
            source.tasks.push(task(job, with_memory));
        }
    }
    sources.into_values().collect()
}

fn task(job: &Job, with_memory: bool) -> TaskSpec {
    let processors = job.processors.unwrap_or(1);
    TaskSpec {
        name: Some(format!("J{}", job.number)),
        arrival: Time(job.submit_time.unwrap_or_default().0),
        work: job.run_time.unwrap_or(Duration::ZERO),
        estimate: job.requested_time,
        cpu: Some(processors.into()),
        memory: job.memory.filter(|_| with_memory).map(|kilobytes| kilobytes / 1024.0 * f64::from(processors)),
        tenant: job.user.map(|user| format!("user {user}")),
        ..TaskSpec::default()
    }
}

/// What the classes of a log are.
enum Classes {
    /// Its queues, with the names that the header gives them.
    Queues(BTreeMap<i64, String>),
    /// The jobs' sizes.
    Sizes,
}

impl Classes {
    fn of(header: &[String], jobs: &[Job]) -> Self {
        let queues: BTreeSet<i64> = jobs.iter().filter_map(|job| job.queue).collect();
        if !(2..=8).contains(&queues.len()) {
            return Self::Sizes;
        }
        let mut names: BTreeMap<_, _> = queues.into_iter().map(|queue| (queue, format!("queue {queue}"))).gather();
        // `; Queue: 0 interactive`
        for line in header.iter().filter_map(|line| line.strip_prefix("Queue:")) {
            let mut words = line.split_whitespace();
            let number = words.next().and_then(|word| word.parse::<i64>().ok());
            if let (Some(number), Some(name)) = (number, words.next())
                && let Some(known) = names.get_mut(&number)
            {
                *known = name.chars().take(40).collect();
            }
        }
        Self::Queues(names)
    }

    /// The place of a job's class among the classes.
    fn class_index(&self, job: &Job) -> i64 {
        match self {
            Self::Queues(_) => job.queue.unwrap_or(i64::MAX),
            Self::Sizes => match job.processors.unwrap_or(1) {
                1 => 0,
                2..=8 => 1,
                9..=64 => 2,
                _ => 3,
            },
        }
    }

    fn name(&self, place: i64) -> String {
        match (self, place) {
            (Self::Queues(names), _) => names.get(&place).map_or("no queue", String::as_str),
            (Self::Sizes, 0) => "1 processor",
            (Self::Sizes, 1) => "2 to 8 processors",
            (Self::Sizes, 2) => "9 to 64 processors",
            (Self::Sizes, _) => "over 64 processors",
        }
        .to_owned()
    }
}
