//! Small random scenarios, which a relation restricts to its conditions and then transforms.
//!
//! Times are drawn from millions of values, so ties between independent events are very rare.

use switchyard::clock::{Duration, Time};
use switchyard::consensus::ControlPolicy;
use switchyard::ids::{Resources, TaskId, TenantId};
use switchyard::policy::{Family, ParamKind, Policy, Value};
use switchyard::queue::{Item, QueuePolicy, RemainingWork};
use switchyard::rng::Rng;
use switchyard::scenario::{
    Batch, Binding, Distribution, Input, Io, Network, NodeSpec, Policies, Scenario, Source, Step,
    TaskSpec, VERSION,
};

/// Drawn times are multiples of this many microseconds, so that most divisions by a speed are
/// exact.
const TIME_GRAIN: u64 = 4;
/// An integer parameter with a larger default is a precision or a limit, and is not drawn.
const SMALL_INTEGER_MAX: i64 = 64;
/// The size of hash tables and rings. Those of the default size take longer to build than a run.
const HASH_TABLE_SIZE: i64 = 31;

#[derive(Clone, Default)]
pub struct Case {
    pub nodes: Vec<NodeSpec>,
    /// The tasks whose schedules are compared, in order of arrival.
    pub tasks: Vec<TaskSpec>,
    /// Sources of further tasks, which are not compared.
    pub background: Vec<Source>,
    pub batch: Batch,
    pub policies: Policies,
    pub control: Option<ControlPolicy>,
    pub script: Vec<Step>,
    pub context_switch: Duration,
    pub warm_up: Duration,
    pub until: Option<Time>,
}

impl Case {
    /// Draws up to 3 nodes, up to 8 tasks and all scheduling policies. Each other feature appears
    /// in some of the cases. The first node is large enough for every task.
    pub fn draw(rng: &mut Rng) -> Self {
        let mut case = Self::default();
        for index in 0..pick(rng, &[1, 2, 2, 3]) {
            case.nodes.push(NodeSpec {
                name: Some(format!("w{}", index + 1)),
                cpu: pick(rng, &[1.0, 1.0, 2.0, 3.0, 4.0]),
                speed: pick(rng, &[0.5, 1.0, 1.0, 2.0, 4.0]),
                ..NodeSpec::default()
            });
        }

        case.draw_tasks(rng);
        if one_in(rng, 3) {
            case.draw_dependencies(rng);
        }
        if one_in(rng, 4) {
            case.context_switch = draw_duration(rng, 10, 50);
        }

        case.policies.queue = draw_queue_where(rng, |_| true);
        case.policies.balance = draw_policy(rng);
        case.policies.binding = pick(rng, &[Binding::Early, Binding::Late]);
        if case.policies.binding == Binding::Late && one_in(rng, 2) {
            case.policies.place = draw_policy(rng);
        }
        case
    }

    /// Draws a case with one node, which leaves all decisions to the queue discipline.
    pub fn draw_on_one_node(rng: &mut Rng) -> Self {
        let mut case = Self::draw(rng);
        case.nodes.truncate(1);
        case.policies.balance = policy("round_robin");
        case.set_binding(case.policies.binding);
        case
    }

    /// Makes each task depend on some earlier ones, whose outputs take up to 2 s to fetch.
    pub fn draw_dependencies(&mut self, rng: &mut Rng) {
        for (index, task) in self.tasks.iter_mut().enumerate() {
            task.after.clear();
            for earlier in 0..index {
                if one_in(rng, 3) {
                    task.after.push(task_name(earlier));
                }
            }
            task.output = draw_duration(rng, 100, 2_000).as_secs_f64();
        }
    }

    /// Sets the binding, and leaves placement to the balancer.
    pub fn set_binding(&mut self, binding: Binding) {
        self.policies.binding = binding;
        self.policies.place = policy("balancer");
    }

    pub fn remove_dependencies(&mut self) {
        for task in &mut self.tasks {
            task.after.clear();
            task.output = 0.0;
        }
    }

    /// Leaves the tasks nothing but their work: no dependencies, I/O or context switches.
    pub fn remove_overheads(&mut self) {
        self.remove_dependencies();
        self.context_switch = Duration::ZERO;
        for task in &mut self.tasks {
            task.io = None;
        }
    }

    pub fn use_one_core_per_task(&mut self) {
        for task in &mut self.tasks {
            task.cpu = None;
        }
    }

    pub fn use_equal_speeds(&mut self) {
        let speed = self.nodes[0].speed;
        for node in &mut self.nodes {
            node.speed = speed;
        }
    }

    /// Delays the arrival of every task and job.
    pub fn delay(&mut self, delay: Duration) {
        for task in &mut self.tasks {
            task.arrival = task.arrival + delay;
        }
        for job in &mut self.batch.jobs {
            job.arrival = job.arrival + delay;
        }
    }

    /// Returns a copy of the case with one more step in its script.
    pub fn with_step(&self, at: Time, input: Input) -> Self {
        let mut case = self.clone();
        case.script.push(Step { at, input });
        case
    }

    /// Returns the case as a scenario, whose network has no latency and a bandwidth of 1.
    pub fn scenario(&self, seed: u64) -> Scenario {
        let case = self.clone();
        let mut workload = Vec::new();
        if !case.tasks.is_empty() {
            workload.push(Source { class: "main".into(), tasks: case.tasks, ..Source::default() });
        }
        workload.extend(case.background);

        let latency = case.control.is_some().then_some(Distribution::Fixed(Duration::ZERO));
        let mut scenario = Scenario {
            version: VERSION,
            seed,
            until: case.until,
            control: case.control,
            nodes: case.nodes,
            workload,
            policies: case.policies,
            network: Network { latency, bandwidth: Some(1.0), ..Network::default() },
            script: case.script,
            batch: (!case.batch.jobs.is_empty()).then(|| case.batch.into()),
            ..Scenario::default()
        };
        scenario.context_switch = case.context_switch;
        scenario.warm_up = case.warm_up;
        scenario
    }

    fn draw_tasks(&mut self, rng: &mut Rng) {
        let max_cores = if one_in(rng, 3) { 1 } else { self.nodes[0].cpu as u64 };
        let max_gap_millis = pick(rng, &[300, 1_000, 2_000]);
        let has_io = one_in(rng, 3);
        let tenants = ["a", "b"].map(|name| (name, pick(rng, &[1, 2, 8])));

        let mut arrival = Time::ZERO;
        for index in 0..2 + rng.below(7) as usize {
            arrival = arrival + draw_duration(rng, 1, max_gap_millis);
            let (tenant, weight) = pick(rng, &tenants);
            let io = (has_io && one_in(rng, 2)).then(|| Io {
                every: draw_duration(rng, 500, 2_000),
                length: draw_duration(rng, 100, 2_000),
            });
            self.tasks.push(TaskSpec {
                name: Some(task_name(index)),
                arrival,
                work: draw_duration(rng, 200, 5_000),
                cpu: Some((1 + rng.below(max_cores)) as f64),
                priority: Some(rng.below(5) as i32),
                deadline: Some(draw_duration(rng, 1_000, 10_000)),
                period: Some(draw_duration(rng, 1_000, 10_000)),
                tenant: Some(tenant.to_owned()),
                weight: Some(weight),
                key: Some(format!("k{}", rng.below(9))),
                io,
                ..TaskSpec::default()
            });
        }
    }
}

pub fn task_name(index: usize) -> String {
    format!("t{index}")
}

pub fn pick<T: Copy>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.below(choices.len() as u64) as usize]
}

pub fn one_in(rng: &mut Rng, count: u64) -> bool {
    rng.below(count) == 0
}

pub fn draw_duration(rng: &mut Rng, min_millis: u64, max_millis: u64) -> Duration {
    let grains = rng.below((max_millis - min_millis) * 1_000 / TIME_GRAIN);
    Duration::from_millis(min_millis) + Duration(grains * TIME_GRAIN)
}

/// Draws a time before `end`.
pub fn draw_time(rng: &mut Rng, end: Time) -> Time {
    Time(rng.below(end.0 / TIME_GRAIN) * TIME_GRAIN)
}

/// Returns the policy called `key` with its default parameters.
pub fn policy<F: Family>(key: &str) -> Policy<F> {
    Policy::new(key).expect("the policy is in its family's table")
}

/// Draws a policy from the table of the family `F`, and the values of its parameters.
pub fn draw_policy<F: Family>(rng: &mut Rng) -> Policy<F> {
    let mut policy = policy::<F>(crate::soak::random_policy_key::<F>(rng));
    for param in policy.entry().params {
        let value = match param.kind {
            // The case has this setting for all disciplines.
            _ if param.key == "context_switch" => continue,
            // This rule subtracts work from time, so it is defined only at speed 1.
            _ if param.key == "io_counts_as_waiting" => continue,
            _ if param.key.ends_with("_size") => Value::Integer(HASH_TABLE_SIZE),
            ParamKind::Flag { .. } => Value::Flag(one_in(rng, 2)),
            ParamKind::Choice { options, .. } => {
                Value::Choice(rng.below(options.len() as u64) as usize)
            }
            ParamKind::Duration { default, .. } if !default.is_zero() || one_in(rng, 2) => {
                Value::Duration(draw_duration(rng, 200, 1_000))
            }
            ParamKind::Durations { .. } => Value::Durations(vec![draw_duration(rng, 200, 1_000)]),
            ParamKind::Integer { default: ..=SMALL_INTEGER_MAX, .. } if one_in(rng, 3) => {
                Value::Integer(pick(rng, &[1, 2, 3]))
            }
            _ => continue,
        };
        if param.kind.allows(&value) {
            policy = policy.with(param.key, value);
        }
    }
    policy
}

/// Draws a policy that satisfies `condition`.
pub fn draw_policy_where<F: Family>(
    rng: &mut Rng,
    condition: impl Fn(&Policy<F>) -> bool,
) -> Policy<F> {
    let mut candidates = std::iter::repeat_with(|| draw_policy(rng)).take(10_000);
    candidates.find(condition).expect("some policy of the table satisfies the condition")
}

/// Draws a queue discipline that satisfies `condition`. Those that preempt or plan around running
/// tasks meet more of the simulator, and are drawn more often.
pub fn draw_queue_where(rng: &mut Rng, condition: impl Fn(&QueuePolicy) -> bool) -> QueuePolicy {
    let accepts_any = one_in(rng, 2);
    draw_policy_where(rng, |queue: &QueuePolicy| {
        let discipline = queue.build();
        condition(queue) && (accepts_any || discipline.preemptive() || discipline.watches())
    })
}

/// Returns whether the discipline preempts tasks for a tenant's share.
pub fn reclaims(queue: &QueuePolicy) -> bool {
    queue.params().any(|(param, value)| param.key == "reclaim" && *value == Value::Flag(true))
}

/// Returns the interval of the discipline's periodic priority boost, if it has one.
pub fn boost_interval(queue: &QueuePolicy) -> Option<Duration> {
    match queue.params().find(|(param, _)| param.key == "boost")? {
        (_, Value::Duration(interval)) if !interval.is_zero() => Some(*interval),
        _ => None,
    }
}

/// Returns whether tasks take turns on a processor under the discipline, or share it.
pub fn is_time_sharing(queue: &QueuePolicy) -> bool {
    let item = Item {
        task: TaskId(0),
        arrival: Time::ZERO,
        queued: Time::ZERO,
        work: Duration::SECOND,
        remaining: Duration::SECOND,
        done: Duration::ZERO,
        left: RemainingWork::new(Duration::SECOND),
        class: switchyard::ids::ClassId(0),
        priority: 0,
        deadline: Time::ZERO + Duration::SECOND,
        weight: 1,
        period: Duration::LONGEST,
        tenant: TenantId(0),
        demand: Resources::default(),
        attempt: 1,
        mark: 0,
        unspent: Duration::ZERO,
    };
    let discipline = queue.build();
    discipline.shares() || discipline.slice(&item).is_some()
}
