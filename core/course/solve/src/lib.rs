//! Solves textbook exercises. Both the cases and the answers are JSON.
//!
//! A document is `{"kind": K, "cases": [...]}`, and the input may hold several in a row. Each
//! produces one line: an array with an answer for every case, in order. A case that cannot be
//! solved gets `{"error": {"path", "message"}}` and does not affect the others. A parameter that is
//! misspelt or not applied is such an error. This crate does not duplicate the simulator:
//! scheduling cases run a simulation, and balancing cases use the same policy implementations as
//! scenarios. File and terminal I/O is left to the command line.
//!
//! This crate must not depend on the crates for interactive sessions or for importing files. Use it
//! through the `switchyard` crate. Its own API has no compatibility guarantee.

mod answer;
mod balance;
mod cpu_sched;
mod fraction;
mod fairness;
mod json_input;
#[cfg(feature = "history")]
mod history;
mod kube;
mod makespan;
mod natural_order;
mod placement;
mod prediction;
mod protocols;
mod queueing;
mod quorum;
mod raft;
mod resilience;
mod scenarios;
mod unused_fields;

pub use cpu_sched::{Bar, Chart};

use answer::Answer;
use balance::{hashing, regions};
use json_input::JsonInput;
use serde_json::Value;
use switchyard_json::Problem;
use switchyard_scenario::Note;
use unused_fields::{FieldNotes, FieldReads};

/// The maximum number of notes that `solve_with_notes` returns.
const NOTES_MAX: usize = 50;

/// The answers to some documents.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answers {
    /// The output: one line per document, each a JSON array.
    pub text: String,
    /// Whether every case was solved without an error.
    pub all_solved: bool,
}

/// A function that solves one case of an exercise kind.
type Solver = fn(&JsonInput) -> Result<Answer, Problem>;

/// The kinds of exercise that every build has, each with its solver.
const KINDS: &[(&str, Solver)] = &[
    ("cpu_sched/cases", cpu_sched::solve),
    ("cpu_sched/parallel_makespan", makespan::solve),
    ("cpu_sched/schedulability", cpu_sched::schedulability::solve),
    ("balance/smooth_weighted_round_robin", balance::smooth_weighted_round_robin),
    ("balance/lvs_weighted_round_robin", balance::lvs_weighted_round_robin),
    ("balance/least_connections", balance::least_connections),
    ("placement/job_shop", placement::job_shop),
    ("placement/bin_packing_1d", placement::bin_packing_1d),
    ("placement/vector_bin_packing_2d", placement::vector_bin_packing),
    ("placement/heterogeneous_min_cost", placement::heterogeneous_min_cost),
    ("placement/generalized_assignment", placement::generalized_assignment),
    ("placement/knapsack", placement::knapsack),
    ("placement/linear_programs", placement::linear_program),
    ("placement/heft", placement::heft),
    ("placement/dependency_start_order", placement::start_order),
    ("balance/ketama", hashing::ketama),
    ("balance/modulo_hash", hashing::modulo_hash),
    ("balance/ring_hash", hashing::ring_hash),
    ("balance/maglev", hashing::maglev),
    ("balance/jump_hash", hashing::jump_hash),
    ("balance/rendezvous", hashing::rendezvous),
    ("balance/priority_failover", regions::priority_failover),
    ("balance/locality_weighted", regions::locality_weighted),
    ("balance/geo", regions::geo),
    ("kube/noderesources", kube::noderesources),
    ("kube/node_affinity", kube::node_affinity),
    ("kube/taints", kube::taints),
    ("kube/interpod_affinity", kube::interpod_affinity),
    ("kube/topology_spread", kube::topology_spread),
    ("kube/preemption", kube::preemption),
    ("kube/hpa", kube::hpa),
    ("queueing/points", queueing::solve),
    ("fairness/drf", fairness::drf),
    ("fairness/mesos", fairness::mesos),
    ("fairness/yarn", fairness::yarn),
    ("fairness/max_min", fairness::max_min),
    ("fairness/jain", fairness::jain),
    ("prediction/exponential_average", prediction::exponential_average),
    ("prediction/rfc6298", prediction::rfc6298),
    ("prediction/linear_regression", prediction::linear_regression),
    ("prediction/ucb1", prediction::ucb1),
    ("prediction/percentiles", prediction::percentiles),
    ("fairness/stride", fairness::stride),
    ("raft/vectors", raft::solve_vector),
    ("raft/pairs", raft::solve_pair),
    ("raft/logs", raft::questions::solve_logs),
    ("quorum/commit", quorum::commit),
    ("quorum/vote", quorum::vote),
    ("paxos/vectors", protocols::paxos::solve_vector),
    ("paxos/run", protocols::paxos_run::solve),
    ("multi_paxos/vectors", protocols::multi_paxos::solve_vector),
    ("zab/vectors", protocols::zab::solve_vector),
    ("zab/election", protocols::zab::election),
    ("vr/vectors", protocols::vr::solve_vector),
    ("primary_backup/vectors", protocols::primary_backup::solve_vector),
    ("primary_backup/lease", protocols::primary_backup::lease),
    ("consensus/scripts", protocols::script::solve),
    ("retry/schedule", resilience::retry::schedule),
    ("retry/budget", resilience::guard::retry_budget),
    ("retry/hedge", resilience::retry::hedge),
    ("retry/amplification", resilience::formula::amplification),
    ("deadline/chain", resilience::retry::deadline),
    ("breaker/script", resilience::guard::breaker),
    ("outlier/script", resilience::outlier::script),
    ("outlier/success_rate", resilience::outlier::success_rate),
    ("limit/token_bucket", resilience::limit::token_bucket),
    ("limit/leaky_bucket", resilience::limit::leaky_bucket),
    ("limit/gcra", resilience::limit::gcra),
    ("limit/red", resilience::limit::red),
    ("limit/codel", resilience::limit::codel),
    ("limit/concurrency", resilience::guard::concurrency_limit),
    ("queueing/closed", resilience::formula::closed_network),
    ("detect/chen", resilience::detect::chen),
    ("detect/swim", resilience::detect::swim),
    ("detect/gossip", resilience::detect::gossip),
    ("availability/repair", resilience::formula::availability_with_repair),
    ("failure_detection/phi", resilience::detect::phi),
    ("failure_detection/scripts", resilience::detect::phi_accrual_script),
    ("failure_detection/swim", resilience::detect::first_detection),
    ("failure_detection/circuit_breaker", resilience::gobreaker::solve),
    ("failure_detection/k_of_n", resilience::formula::k_of_n),
    ("failure_detection/n_plus_m", resilience::formula::n_plus_m),
    ("scale/hpa_over_time", resilience::scale::hpa_over_time),
    ("scale/vpa", resilience::scale::vpa),
    ("scale/nodes_up", resilience::scale::nodes_up),
    ("scale/nodes_down", resilience::scale::nodes_down),
    ("data/moved", resilience::scale::data_moved),
    ("gang/admit", resilience::batch::gang_admit),
    ("share/reclaim", resilience::batch::reclaim),
    ("speculate/late", resilience::batch::late_speculation),
];

/// The kinds that only a build with the feature `history` has.
#[cfg(feature = "history")]
const OPTIONAL_KINDS: &[(&str, Solver)] = history::KINDS;
#[cfg(not(feature = "history"))]
const OPTIONAL_KINDS: &[(&str, Solver)] = &[];

/// Returns the kinds of exercise that every build solves. The feature `history` supports further
/// kinds, about histories of concurrent operations and about stores such as ZooKeeper.
pub fn kinds() -> impl Iterator<Item = &'static str> {
    KINDS.iter().map(|(kind, _)| *kind)
}

/// Solves every document in `text`. Invalid JSON produces one error and ends processing, because
/// the parser cannot find the start of the next document.
///
/// ```
/// # mod switchyard { pub use switchyard_solve as solve; }
/// let answers = switchyard::solve::solve(
///     r#"{"kind": "balance/smooth_weighted_round_robin", "cases": [{"weights": [5, 1, 1]}, {"weights": 7}]}"#,
/// );
/// assert_eq!(
///     answers.text,
///     concat!(
///         r#"[{"sequence_one_cycle":"aabacaa"},"#,
///         r#"{"error":{"path":"cases[1].weights","message":"expected a list, not 7"}}]"#,
///         "\n",
///     ),
/// );
/// assert!(!answers.all_solved);
/// ```
pub fn solve(text: &str) -> Answers {
    solve_with_notes(text).0
}

/// Solves `text` like [`solve`], and also returns the first notes of all cases. They include notes
/// on a case's unused top-level fields, which its answer omits.
pub fn solve_with_notes(text: &str) -> (Answers, Vec<Note>) {
    let mut notes = Vec::new();
    let mut answers = Answers { text: String::new(), all_solved: true };
    let mut documents = 0;
    for document in serde_json::Deserializer::from_str(text).into_iter::<Value>() {
        documents += 1;
        match document {
            Ok(document) => answers.add_document(&document, &mut notes),
            Err(error) => answers.add(&[answer::error_record(&json_syntax_problem(&error))], false),
        }
    }
    if documents == 0 {
        let empty_input =
            Problem::new("", r#"there is nothing here: expected {"kind": ..., "cases": [...]}"#);
        answers.add(&[answer::error_record(&empty_input)], false);
    }
    (answers, notes)
}

impl Answers {
    fn add_document(&mut self, document: &Value, notes: &mut Vec<Note>) {
        // Tracks which fields the solver reads, so that the others can be reported as unused.
        let reads = FieldReads::default();
        let document = JsonInput::document(document, &reads);

        match solver(&document).and_then(|solver| Ok((solver, document.list("cases")?))) {
            Ok((solver, cases)) => {
                let mut answers = Vec::new();
                let mut all_solved = true;
                for case in &cases {
                    let (solved, case_notes) = match solve_case(solver, &document, case) {
                        Ok((answer, notes)) => (Ok(answer), notes),
                        Err(problem) => (Err(problem), FieldNotes::default()),
                    };
                    all_solved &= solved.is_ok();

                    let mut answer = answer::with_case_label(json_input::case_label(case), solved);
                    answer.add_notes(&case_notes.warnings);
                    answers.push(answer);
                    let FieldNotes { unused, warnings, .. } = case_notes;
                    notes.extend(unused.into_iter().chain(warnings).take(NOTES_MAX - notes.len()));
                }
                self.add(&answers, all_solved);
            }
            Err(problem) => {
                // A document-level error is repeated for each case.
                let cases = document.list("cases").map_or(1, |cases| cases.len().max(1));
                self.add(&vec![answer::error_record(&problem); cases], false);
            }
        }
    }

    fn add(&mut self, answers: &[Answer], all_solved: bool) {
        self.text += &serde_json::to_string(answers)
            .expect("answers have no maps with keys that are not text");
        self.text.push('\n');
        self.all_solved &= all_solved;
    }
}

fn solve_case(
    solver: Solver,
    document: &JsonInput,
    case: &JsonInput,
) -> Result<(Answer, FieldNotes), Problem> {
    case.context().begin_case();
    let answer = solver(case)?;
    if !answer.is_finite() {
        return Err(case.problem(
            "the numbers of this case are so large or so small that its answer cannot be computed",
        ));
    }
    unused_fields::check_document(document)?;
    let notes = FieldNotes::find(case, &answer)?;
    Ok((answer, notes))
}

fn solver(document: &JsonInput) -> Result<Solver, Problem> {
    let kind = document.text("kind")?;
    let found = KINDS.iter().chain(OPTIONAL_KINDS).find(|(name, _)| *name == kind);
    found.map(|(_, solver)| *solver).ok_or_else(|| {
        let names: Vec<_> = kinds().chain(OPTIONAL_KINDS.iter().map(|(kind, _)| *kind)).collect();
        document.problem_at(
            "kind",
            format!(
                "there is no kind {}: expected one of {}",
                json_input::quote_truncated(kind),
                names.join(", ")
            ),
        )
    })
}

/// Converts a JSON syntax error, moving the position from the end of the message into `path`.
fn json_syntax_problem(error: &serde_json::Error) -> Problem {
    let message = error.to_string();
    let reason = message.rsplit_once(" at line ").map_or(&*message, |(reason, _)| reason);
    Problem::new(
        format!("line {}, column {}", error.line(), error.column()),
        format!("this is not JSON: {reason}"),
    )
}
