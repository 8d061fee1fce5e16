//! The challenges of Gossip Glomers (fly.io/dist-sys), each with the tests that its page demands.

use super::{Nemesis, TestSettings, Thresholds};
use switchyard_base::clock::Duration;
use switchyard_history::workload::{Options, Workload};

/// A Gossip Glomers challenge, which is passed when all its tests are valid.
#[derive(Clone, Copy, Debug)]
pub struct Challenge {
    /// The challenge's name, such as `3c`.
    pub name: &'static str,
    tests: fn() -> Vec<TestSettings>,
}

/// All challenges, in their published order.
pub const CHALLENGES: [Challenge; 14] = [
    Challenge {
        name: "1",
        tests: || {
            vec![TestSettings {
                time_limit: Duration::from_secs(10),
                ..base_test(Workload::Echo, 1, 5)
            }]
        },
    },
    Challenge { name: "2", tests: || vec![with_partitions(with_availability(unique_ids()))] },
    Challenge { name: "3a", tests: || vec![base_test(Workload::Broadcast, 1, 10)] },
    Challenge { name: "3b", tests: || vec![base_test(Workload::Broadcast, 5, 10)] },
    Challenge {
        name: "3c",
        tests: || vec![with_partitions(base_test(Workload::Broadcast, 5, 10))],
    },
    Challenge { name: "3d", tests: || efficiency_tests(30, 400, 600) },
    Challenge { name: "3e", tests: || efficiency_tests(20, 1_000, 2_000) },
    Challenge { name: "4", tests: || vec![with_partitions(base_test(Workload::GCounter, 3, 100))] },
    Challenge { name: "5a", tests: || vec![high_rate_test(Workload::Kafka, 1)] },
    Challenge { name: "5b", tests: || vec![high_rate_test(Workload::Kafka, 2)] },
    Challenge { name: "5c", tests: || vec![high_rate_test(Workload::Kafka, 2)] },
    Challenge {
        name: "6a",
        tests: || vec![with_availability(isolation_test("read-uncommitted", 1))],
    },
    Challenge {
        name: "6b",
        tests: || {
            vec![
                isolation_test("read-uncommitted", 2),
                with_partitions(with_availability(isolation_test("read-uncommitted", 2))),
            ]
        },
    },
    Challenge {
        name: "6c",
        tests: || vec![with_partitions(with_availability(isolation_test("read-committed", 2)))],
    },
];

impl Challenge {
    /// Looks up a challenge by name.
    ///
    /// # Errors
    /// Returns an error if `name` is unknown, with a list of the valid names.
    pub fn from_name(name: &str) -> Result<Self, String> {
        let found = CHALLENGES.into_iter().find(|challenge| challenge.name == name);
        found.ok_or_else(|| {
            format!(
                "expected one of the challenges {}",
                CHALLENGES.map(|challenge| challenge.name).join(", ")
            )
        })
    }

    /// Returns the challenge's one or two tests.
    pub fn tests(self) -> Vec<TestSettings> {
        (self.tests)()
    }
}

fn base_test(workload: Workload, nodes: usize, rate: u32) -> TestSettings {
    let time_limit = Duration::from_secs(20);
    let rate = rate.into();
    TestSettings {
        nodes: TestSettings::node_names(nodes),
        concurrency: nodes,
        time_limit,
        rate,
        ..TestSettings::new(workload)
    }
}

fn unique_ids() -> TestSettings {
    TestSettings { time_limit: Duration::from_secs(30), ..base_test(Workload::UniqueIds, 3, 1_000) }
}

fn high_rate_test(workload: Workload, nodes: usize) -> TestSettings {
    TestSettings { concurrency: 2 * nodes, ..base_test(workload, nodes, 1_000) }
}

fn isolation_test(model: &str, nodes: usize) -> TestSettings {
    let mut test = high_rate_test(Workload::TxnRwRegister, nodes);
    test.checks.consistency_models =
        vec![Options::consistency_model(model).expect("the table names known models")];
    // Replication shows in that each node reads a value that another has written.
    test.needs_replication = nodes > 1;
    test
}

/// Returns two broadcast tests: one without faults, which must meet the thresholds, and one with
/// partitions, which only has to be valid.
fn efficiency_tests(
    messages_per_operation: u64,
    median_ms: u64,
    maximum_ms: u64,
) -> Vec<TestSettings> {
    let test = TestSettings {
        latency: Duration::from_millis(100),
        ..base_test(Workload::Broadcast, 25, 100)
    };
    let thresholds = Some(Thresholds { messages_per_operation, median_ms, maximum_ms });
    vec![TestSettings { thresholds, ..test.clone() }, with_partitions(test)]
}

/// Adds network partitions as the nemesis (the fault injector).
fn with_partitions(test: TestSettings) -> TestSettings {
    TestSettings { nemeses: vec![Nemesis::Partition], ..test }
}

fn with_availability(mut test: TestSettings) -> TestSettings {
    test.checks.availability = Some(1.0);
    test
}
