//! The flags of `switchyard test`, which are Maelstrom's and a few more, and the tests that they
//! describe.

use super::cluster::Clock;
use super::program::{Executable, Origin};
use crate::input;
use anyhow::{Error, Result, bail, ensure};
use clap::Args;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use std::ffi::OsString;
use std::num::NonZero;
use std::path::PathBuf;
use switchyard_api::clock::Duration;
use switchyard_history::Criterion;
use switchyard_history::workload::{self, Rules, Workload};
use switchyard_laboratory::{
    workbench::Challenge, workbench::LatencyDistribution, workbench::NODES_MAX, workbench::Nemesis,
    workbench::TestSettings, workbench::Topology,
};
use switchyard_own_raft::Stage;

#[derive(Args)]
#[command(args_override_self = true)]
pub struct Options {
    /// The program that each node runs: an executable file, a WASI module or an interpreter on the
    /// PATH. It reads messages from standard input and writes messages to standard output. The Raft
    /// challenges also take a .js file, which needs no Node.js
    #[arg(long, value_name = "PROGRAM")]
    pub bin: PathBuf,
    /// Arguments for the program; those that begin with a hyphen go after `--`
    pub arguments: Vec<OsString>,
    /// The service that your nodes offer to the clients [default: lin-kv]
    #[arg(short, long, value_parser = name_parser(&Workload::ALL), conflicts_with = "challenge")]
    workload: Option<Workload>,
    /// A challenge of Gossip Glomers, such as 3c, which sets the flags and the thresholds for
    /// passing. Flags that you give take precedence. Or a stage of writing your own Raft: raft-1,
    /// raft-2 or raft-3
    #[arg(long, value_name = "NAME", value_parser = parse_challenge)]
    challenge: Option<AnyChallenge>,
    /// The number of nodes. They are named n0, n1 and so on. Without this flag there are 5, named
    /// n1 to n5
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u64).range(1..=NODES_MAX as u64), help_heading = "Nodes")]
    node_count: Option<u64>,
    /// The names of the nodes, separated by commas; `--node` is the same
    #[arg(
        long,
        short = 'n',
        alias = "node",
        value_name = "NAMES",
        value_delimiter = ',',
        help_heading = "Nodes"
    )]
    nodes: Vec<String>,
    /// A file with the name of a node in each line
    #[arg(long, value_name = "FILE", help_heading = "Nodes")]
    nodes_file: Option<String>,
    /// The number of clients, such as 10, or 2n for 2 per node [default: 1n; 2n for lin-kv]
    #[arg(long, value_name = "COUNT", value_parser = parse_concurrency, help_heading = "Clients")]
    concurrency: Option<Concurrency>,
    /// How long operations are issued, such as 20 or 2m [default: 60]
    #[arg(long, value_name = "SECONDS", value_parser = parse_seconds, help_heading = "Clients")]
    time_limit: Option<Duration>,
    /// The number of operations per second [default: 5]
    #[arg(long, help_heading = "Clients")]
    rate: Option<f64>,
    /// The mean latency between servers [default: 0]
    #[arg(long, value_name = "MILLISECONDS", value_parser = parse_milliseconds, help_heading = "Network and faults")]
    latency: Option<Duration>,
    /// The distribution of latencies [default: constant]
    #[arg(long, value_name = "NAME", value_parser = name_parser(&LatencyDistribution::ALL), help_heading = "Network and faults")]
    latency_dist: Option<LatencyDistribution>,
    /// The kinds of faults to inject, separated by commas
    #[arg(long, value_name = "NAMES", value_delimiter = ',', value_parser = name_parser(&Nemesis::ALL), help_heading = "Network and faults")]
    nemesis: Vec<Nemesis>,
    /// The mean length of a fault, and the mean time between faults of one kind [default: 10]
    #[arg(long, value_name = "SECONDS", value_parser = parse_seconds, help_heading = "Network and faults")]
    nemesis_interval: Option<Duration>,
    /// The share of messages that are affected during a `loss` or `duplicate` fault [default: 0.2]
    #[arg(long, value_name = "SHARE", help_heading = "Network and faults")]
    nemesis_probability: Option<f64>,
    /// The network topology that the broadcast workload suggests to the nodes [default: grid]
    #[arg(long, value_name = "NAME", value_parser = name_parser(&Topology::ALL), help_heading = "Clients")]
    topology: Option<Topology>,
    /// The minimum share of operations that must succeed: total, or 0 to 1
    #[arg(long, value_name = "SHARE", value_parser = parse_availability, help_heading = "Verdict")]
    availability: Option<f64>,
    /// The isolation levels of transactions, separated by commas [default: strict-serializable]
    #[arg(long, value_name = "NAMES", value_delimiter = ',', value_parser = parse_consistency_model, help_heading = "Verdict")]
    consistency_models: Vec<Criterion>,
    /// How many keys transactions and kafka use at a time [default: 10]
    #[arg(long, value_name = "COUNT", help_heading = "Clients")]
    key_count: Option<usize>,
    /// The maximum number of steps in a transaction [default: 4]
    #[arg(long, value_name = "COUNT", help_heading = "Clients")]
    max_txn_length: Option<usize>,
    /// The number of writes after which a key is replaced by a new one [default: 16]
    #[arg(long, value_name = "COUNT", help_heading = "Clients")]
    max_writes_per_key: Option<u64>,
    /// Let all of Switchyard's checks decide the verdict and the exit code, as they do by default
    #[arg(long, help_heading = "Verdict")]
    strict: bool,
    /// Let only the checks that Maelstrom makes decide. They pass some wrong nodes
    #[arg(long, conflicts_with = "strict", help_heading = "Verdict")]
    maelstrom: bool,
    /// The seed of the first run
    #[arg(long, default_value_t = 0, help_heading = "Seeds")]
    pub seed: u64,
    /// Run COUNT seeds, and stop at the first that is not valid
    #[arg(
        long,
        visible_alias = "seeds",
        value_name = "COUNT",
        default_value = "1",
        help_heading = "Seeds"
    )]
    pub test_count: NonZero<u64>,
    /// Try COUNT seeds, and cut the first failing run to a few faults and operations
    #[arg(long, value_name = "COUNT", conflicts_with = "test_count", help_heading = "Seeds")]
    pub hunt: Option<NonZero<u64>>,
    /// Replay the script.json of an earlier run. Give the same flags as in that run
    #[arg(long, value_name = "FILE", conflicts_with_all = ["hunt", "test_count", "seed"], help_heading = "Seeds")]
    pub replay: Option<String>,
    /// Virtual or real time
    #[arg(long, value_enum, default_value_t = Clock::Auto, help_heading = "Nodes")]
    pub clock: Clock,
    /// How long a node may take to answer init, or in virtual time to become idle. In a Raft
    /// challenge, how long one handler may take [default: 10]
    #[arg(long, value_name = "SECONDS", value_parser = parse_seconds, help_heading = "Nodes")]
    pub hang_timeout: Option<Duration>,
    /// The folder for the results
    #[arg(
        long = "store-dir",
        visible_alias = "store",
        value_name = "FOLDER",
        default_value = "store",
        help_heading = "Logs"
    )]
    pub store: PathBuf,
    /// Copy the nodes' logs to standard error
    #[arg(long, help_heading = "Logs")]
    pub log_stderr: bool,
    /// After the run, list every message and whether it arrived on standard error; `--log-net-recv`
    /// is the same
    #[arg(long, alias = "log-net-recv", help_heading = "Logs")]
    pub log_net_send: bool,
    /// Print the verdicts as JSON, and their explanation on standard error
    #[arg(long)]
    pub json: bool,
    /// The number of random walks that a stage must pass [default: 3000]
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u32).range(1..), help_heading = "Raft challenges")]
    pub walks: Option<u32>,
    /// Leave out the rules that only cost time, such as when to restart the election timer
    #[arg(long, help_heading = "Raft challenges")]
    pub no_speed_rules: bool,
    /// The address at which the site is hosted. The link to a failing run begins with it
    #[arg(long, value_name = "URL", help_heading = "Raft challenges")]
    pub site: Option<String>,
    /// Jepsen's flags for SSH, its logs and its databases, which change no verdict
    #[arg(long, hide = true, aliases = ["password", "ssh-private-key"])]
    username: Option<String>,
    #[arg(long, hide = true, aliases = ["strict-host-key-checking", "leave-db-running", "logging-json"])]
    no_ssh: bool,
}

#[derive(Clone, Copy)]
enum AnyChallenge {
    GossipGlomers(Challenge),
    Raft(Stage),
}

#[derive(Clone, Copy)]
enum Concurrency {
    Total(usize),
    PerNode(usize),
}

impl Options {
    /// Returns the stage that `--challenge` names, if it is one of the Raft challenges.
    pub fn raft_stage(&self) -> Option<Stage> {
        match self.challenge? {
            AnyChallenge::Raft(stage) => Some(stage),
            AnyChallenge::GossipGlomers(_) => None,
        }
    }

    /// Returns the program of `--bin` with its arguments.
    pub fn executable(&self) -> Executable {
        let path = self.bin.clone().into();
        Executable { path, arguments: self.arguments.clone(), origin: Origin::User }
    }

    /// Returns the rules that decide the verdict.
    pub fn rules(&self) -> Rules {
        if self.maelstrom { Rules::Maelstrom } else { Rules::Strict }
    }

    /// Returns the tests that must pass: those of `--challenge`, or else a single test.
    pub fn tests(&self) -> Result<Vec<TestSettings>> {
        ensure!(self.walks.is_none(), "--walks is only for the challenges raft-1 to raft-3");
        ensure!(
            !self.no_speed_rules,
            "--no-speed-rules is only for the challenges raft-1 to raft-3"
        );
        self.refuse_misplaced_flag()?;

        let mut tests = match self.challenge {
            Some(AnyChallenge::GossipGlomers(challenge)) => challenge.tests(),
            _ => vec![TestSettings::new(self.workload.unwrap_or(Workload::LinKv))],
        };
        let listed =
            self.nodes_file.as_deref().map(input::read_utf8).transpose()?.unwrap_or_default();
        let names: Vec<_> =
            listed.split_whitespace().map(str::to_owned).chain(self.nodes.clone()).collect();
        let names = self.node_count.map_or(names, |count| TestSettings::node_names(count as usize));
        for test in &mut tests {
            self.apply(test, &names);
            test.check().map_err(Error::msg)?;
        }
        tests.dedup();
        Ok(tests)
    }

    /// Returns an error if an argument for the tested program was probably meant as a flag, such as
    /// one with an en dash. The test would lack that setting, and might pass for that reason.
    fn refuse_misplaced_flag(&self) -> Result<()> {
        // Unicode's hyphens and dashes, and the minus sign.
        let is_dash = |ch| ('\u{2010}'..='\u{2015}').contains(&ch) || ch == '\u{2212}';
        let escaped_count = std::env::args_os().skip_while(|word| word != "--").skip(1).count();
        let unescaped = &self.arguments[..self.arguments.len().saturating_sub(escaped_count)];

        for argument in unescaped.iter().filter_map(|argument| argument.to_str()) {
            let advice = if argument.starts_with(is_dash) {
                "a flag begins with 2 hyphens (--)"
            } else if Nemesis::ALL.iter().any(|(name, _)| *name == argument) {
                "faults are given as in --nemesis partition,kill"
            } else {
                continue;
            };
            bail!(
                "{argument:?} would not change the test: {advice}. To pass it to the program, put it after --"
            );
        }
        Ok(())
    }

    fn apply(&self, test: &mut TestSettings, names: &[String]) {
        fn set<T>(field: &mut T, flag_value: Option<T>) {
            if let Some(value) = flag_value {
                *field = value;
            }
        }
        fn list<T: Clone>(values: &[T]) -> Option<Vec<T>> {
            (!values.is_empty()).then(|| values.to_vec())
        }

        // Maelstrom's default of one client per node is too few for its own default workload,
        // `lin-kv`.
        let min_per_node = if test.workload == Workload::LinKv { 2 } else { 1 };
        let default_concurrency =
            Concurrency::PerNode((test.concurrency / test.nodes.len()).max(min_per_node));
        set(&mut test.nodes, list(names));
        test.concurrency = match self.concurrency.unwrap_or(default_concurrency) {
            Concurrency::Total(count) => count,
            Concurrency::PerNode(count) => count.saturating_mul(test.nodes.len()),
        };

        set(&mut test.time_limit, self.time_limit);
        set(&mut test.rate, self.rate);
        set(&mut test.latency, self.latency);
        set(&mut test.latency_distribution, self.latency_dist);
        set(&mut test.nemeses, list(&self.nemesis));
        set(&mut test.nemesis_interval, self.nemesis_interval);
        set(&mut test.nemesis_probability, self.nemesis_probability);
        set(&mut test.topology, self.topology);
        set(&mut test.checks.availability, self.availability.map(Some));
        set(&mut test.checks.consistency_models, list(&self.consistency_models));
        set(&mut test.key_count, self.key_count);
        set(&mut test.max_txn_length, self.max_txn_length);
        set(&mut test.max_writes_per_key, self.max_writes_per_key);
        set(&mut test.init_timeout, self.hang_timeout);

        // A challenge's performance thresholds are for a network without faults.
        if !test.nemeses.is_empty() {
            test.thresholds = None;
        }
    }
}

fn name_parser<T: Copy + Send + Sync>(
    table: &'static [(&'static str, T)],
) -> impl TypedValueParser<Value = T> {
    let names = PossibleValuesParser::new(table.iter().map(|(name, _)| *name));
    names.map(|name| {
        let (_, value) = table
            .iter()
            .find(|(candidate, _)| *candidate == name)
            .expect("clap has checked the name");
        *value
    })
}

fn parse_challenge(name: &str) -> Result<AnyChallenge, String> {
    if let Some(stage) = Stage::from_name(name) {
        return Ok(AnyChallenge::Raft(stage));
    }
    Challenge::from_name(name)
        .map(AnyChallenge::GossipGlomers)
        .map_err(|expected| format!("{expected}, {}", Stage::ALL.map(Stage::name).join(", ")))
}

fn parse_seconds(text: &str) -> Result<Duration, &'static str> {
    let seconds = text.parse().ok().and_then(Duration::from_secs_f64);
    seconds
        .or_else(|| text.parse().ok())
        .ok_or("expected a number of seconds, or a time such as 500ms or 2m")
}

fn parse_milliseconds(text: &str) -> Result<Duration, &'static str> {
    let has_unit = text.ends_with(char::is_alphabetic);
    let time = if has_unit {
        text.parse().ok()
    } else {
        text.parse().ok().map(|millis: u32| Duration::from_millis(millis.into()))
    };
    time.ok_or("expected whole milliseconds, or a time such as 500us or 1s")
}

fn parse_concurrency(text: &str) -> Result<Concurrency, &'static str> {
    let parsed = match text.strip_suffix('n') {
        Some(count) => count.parse().map(Concurrency::PerNode),
        None => text.parse().map(Concurrency::Total),
    };
    parsed.map_err(|_| "expected a number, such as 10, or a number for each node, such as 2n")
}

fn parse_availability(text: &str) -> Result<f64, &'static str> {
    if text == "total" {
        Ok(1.0)
    } else {
        text.parse().map_err(|_| "expected total, or a share from 0 to 1")
    }
}

fn parse_consistency_model(name: &str) -> Result<Criterion, String> {
    let error_message =
        || format!("expected one of {}", workload::Options::CONSISTENCY_MODELS.join(", "));
    workload::Options::consistency_model(name.trim()).ok_or_else(error_message)
}
