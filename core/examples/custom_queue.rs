//! Defines a queue discipline with a parameter, and races it against a built-in one: both run the
//! same tasks.

use std::error::Error;
use switchyard::clock::{Duration, Time};
use switchyard::ids::TaskId;
use switchyard::policy::{Entry, Param, Value};
use switchyard::queue::{EnqueueReason, Item, QueueDiscipline, QueuePolicy};
use switchyard::race::Race;
use switchyard::scenario::{Policies, RunConfig};

const SCENARIO: &str = "
version: 1
nodes: [{name: cpu}]
workload:
  - tasks: [{work: 24s}, {work: 6s}, {work: 3s}]
";

/// The discipline's one parameter, with its key, minimum, default and description.
const PARAMS: &[Param] = &[Param::millis("limit", 0, 5_000, "Maximum work of a short task.")];

static EXPRESS: Entry<dyn QueueDiscipline> = Entry::new("express", PARAMS, |values| {
    Box::new(Express { limit: values.by_key(PARAMS).duration("limit"), waiting: Vec::new() })
});

/// An express checkout: short tasks go before long ones, and each group in order of arrival.
#[derive(Clone)]
struct Express {
    limit: Duration,
    waiting: Vec<Item>,
}

impl QueueDiscipline for Express {
    fn key(&self, _now: Time, item: &Item) -> i64 {
        if item.work <= self.limit { 0 } else { 1 }
    }

    fn enqueue(&mut self, _now: Time, item: Item, _reason: EnqueueReason) {
        self.waiting.push(item);
    }

    fn peek(&mut self, now: Time) -> Option<&Item> {
        self.waiting.iter().min_by_key(|item| (self.key(now, item), item.arrival, item.task))
    }

    fn dequeue(&mut self, now: Time) -> Option<Item> {
        let task = self.peek(now)?.task;
        self.remove(task)
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        let index = self.waiting.iter().position(|item| item.task == task)?;
        Some(self.waiting.remove(index))
    }

    fn len(&self) -> usize {
        self.waiting.len()
    }

    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.waiting.iter().any(predicate)
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    let config = RunConfig::parse(SCENARIO)?;
    let with_queue = |queue| Policies { queue, ..config.scenario.policies.clone() };
    let ten_seconds = Value::Duration(Duration::from_secs(10));
    // Each lane of the race is a label and the policies to run.
    let lanes = [
        ("fcfs", with_queue(QueuePolicy::new("fcfs").ok_or("unknown policy")?)),
        ("express 5s", with_queue(QueuePolicy::custom(&EXPRESS))),
        ("express 10s", with_queue(QueuePolicy::custom(&EXPRESS).with("limit", ten_seconds))),
    ];

    let seeds = 1;
    let mut race = Race::from_policies(&config, &lanes, seeds)?;
    while !race.advance(10_000)? {}
    let table = race.table();
    print!("{}", switchyard::export::race::text(&config.scenario, &table));

    // The tasks run in the orders 24 6 3, then 3 24 6, then 6 3 24.
    let waits: Vec<_> = table.lanes.iter().filter_map(|lane| lane.mean("wait_mean")).collect();
    assert_eq!(waits, [18.0, 10.0, 5.0]);
    Ok(())
}

#[test]
fn express_checkout_shortens_the_wait() -> Result<(), Box<dyn Error>> {
    main()
}
