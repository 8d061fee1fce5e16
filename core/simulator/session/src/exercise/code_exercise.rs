//! Code exercises, in which a student writes a policy as a script. Each has a role (the kind of
//! policy), a starter script and tests.
//!
//! A test bounds a metric, either absolutely or relative to its value under a reference policy. It
//! passes if the bounds hold with every seed.
//!
//! The script and the reference policies replace the policy under `policies`. A source keeps its
//! own queue discipline or balancer, unless no source would then call the script. A source's own
//! retry policy is always replaced.

use super::entry;
use super::file::{ExerciseFile, Test};
use super::judge::{Judge, TestVerdict};
use super::turn_waits;
use switchyard_policies::script::{Role, Script};
use switchyard_scenario::model::{Model, PolicyKey};
use switchyard_scenario::{Bounds, Note, Policies, Scenario};
use switchyard_text::{Message, message, phrase};

/// The value of a test's `reference` that selects the scenario's own policy.
const AS_IS: &str = "as-is";

/// The key and YAML source of every built-in code exercise, in the order of the lessons. A key is
/// `write-` followed by the lesson's key.
pub const CODE_EXERCISES: &[(&str, &str)] = &[
    entry!("write-queues"),
    entry!("write-shortest"),
    entry!("write-starvation"),
    entry!("write-turns"),
    entry!("write-shares"),
    entry!("write-choices"),
    entry!("write-packing"),
    entry!("write-graphs"),
    entry!("write-autoscaling"),
    entry!("write-retries"),
];

/// The rules of a code exercise.
#[derive(Clone, Debug)]
pub struct CodeExerciseRules {
    role: Role,
    starter_script: String,
    seed_count: u32,
    pub(super) tests: Vec<Test>,
    /// The variants of the scenario. Invariant: not empty; the first is the exercise's unchanged
    /// scenario.
    variants: Vec<Variant>,
}

/// One variant of the exercise's scenario.
#[derive(Clone, Debug)]
pub(super) struct Variant {
    /// The scenario with the scenario's own policy.
    pub baseline: Scenario,
    /// The scenario with each test's reference policy, or `None` for a test without one.
    pub references: Vec<Option<Scenario>>,
}

impl CodeExerciseRules {
    /// Checks the rules of a file that asks for a script in `role`. Nothing is run or compiled.
    pub(super) fn new(
        role: Role,
        file: &ExerciseFile,
        scenario: &Scenario,
    ) -> Result<Self, Message> {
        if file.has_input_fields() || file.tests.is_empty() || file.start.trim().is_empty() {
            return Err(message!(
                "a code exercise has write, start and tests, and no goals, choices or inputs",
                "编程练习须有 write、start 和 tests，且不能有目标、选项或输入"
            ));
        }
        let seeds = file.seed_count()?;
        if !scenario.has_decisions_for(role) {
            let role = role.key();
            return Err(message!(
                "the scenario of the exercise never calls a {role} script",
                "练习的场景不会调用 {role} 脚本"
            ));
        }
        // A guard test only catches a solution that overshoots, and earns no point on its own.
        if file.tests.iter().all(|test| test.guard) {
            return Err(message!(
                "a code exercise needs at least one test that is not a guard",
                "编程练习至少要有一项不是 guard 的测试"
            ));
        }

        let variant = |overrides: &[String]| {
            let overrides = overrides
                .iter()
                .map(|assignment| assignment.split_once('='))
                .collect::<Option<Vec<_>>>();
            let baseline = match overrides.ok_or(phrase!(
                "an exercise needs a scenario with until, and overrides of the form path=value",
                "练习要有结束时间，并以 path=value 的形式替换值"
            ))? {
                overrides if overrides.is_empty() => scenario.clone(),
                overrides => {
                    scenario.clone().into_overridden(&overrides).map_err(Message::from_error)?
                }
            };
            let references = file
                .tests
                .iter()
                .map(|test| check_test(test, role, &baseline))
                .collect::<Result<_, _>>()?;
            Ok(Variant { baseline, references })
        };

        let variants = [&[][..]].into_iter().chain(file.variants.iter().map(Vec::as_slice));
        let variants: Vec<_> = variants.map(variant).collect::<Result<_, Message>>()?;
        if variants.len() > seeds as usize {
            return Err(message!(
                "a code exercise needs more seeds than variants, so that each is run",
                "编程练习的种子数必须多于 variants 的数量，才能每种都运行到"
            ));
        }

        Ok(Self {
            role,
            starter_script: file.start.clone(),
            seed_count: seeds,
            tests: file.tests.clone(),
            variants,
        })
    }

    pub(super) fn variant(&self, seed: u64) -> &Variant {
        &self.variants[(seed.wrapping_sub(self.variants[0].baseline.seed)
            % self.variants.len() as u64) as usize]
    }

    /// Returns the kind of policy that the script implements.
    pub fn role(&self) -> Role {
        self.role
    }

    /// Returns the starter script that a student begins with.
    pub fn starter_script(&self) -> Script {
        Script::new(&self.starter_script)
    }

    /// Returns the seeds that a student sees: consecutive numbers starting at the scenario's seed.
    pub fn seeds(&self) -> Vec<u64> {
        self.seeds_from(self.variants[0].baseline.seed)
    }

    /// Returns the exercise's number of consecutive seeds, starting at `first`.
    pub fn seeds_from(&self, first: u64) -> Vec<u64> {
        super::consecutive_seeds(first, self.seed_count)
    }

    /// Returns the scenario that runs `script` with `seed`.
    pub fn scenario(&self, script: &Script, seed: u64) -> Scenario {
        let mut scenario = self.variant(seed).baseline.with_script(self.role, script.clone());
        scenario.seed = seed;
        let policies = scenario.policies.clone();
        self.set_source_policies(&mut scenario, Some(&policies));
        scenario
    }

    /// Gives the [`replaced_sources`] their policy in `from`, or removes their own if it is `None`.
    fn set_source_policies(&self, scenario: &mut Scenario, from: Option<&Policies>) {
        let Some(key) = PolicyKey::for_role(self.role) else { return };
        for index in replaced_sources(scenario, self.role) {
            key.set_in_source(&mut scenario.workload[index], from);
        }
    }

    /// Returns the warnings about likely mistakes in `script`, such as a misspelt function.
    pub fn notes(&self, script: &Script) -> Vec<Note> {
        let path = format!("policies.{}", self.role.key());
        let baseline = &self.variants[0].baseline;
        let baseline_notes = baseline.notes();

        let mut scenario = self.scenario(script, baseline.seed);
        // With its copies in the sources, the script at `path` would be noted as having no effect.
        self.set_source_policies(&mut scenario, None);
        let mut notes = scenario.notes();
        notes.retain(|note| {
            (note.path == path || note.path.is_empty()) && !baseline_notes.contains(note)
        });
        notes
    }

    /// Returns the starter script and other trivial scripts, which use no information or only the
    /// clock. Each should fail at least one of the exercise's tests.
    pub fn trivial_scripts(&self) -> Vec<Script> {
        let (signature, bodies): (_, &[_]) = match self.role {
            Role::Queue => ("key(task, now)", &["0", "-task.turn"]),
            Role::Balance => ("pick(task, nodes)", &["nodes[0]", "nodes[random(nodes.len())]"]),
            Role::Place => ("score(task, node)", &["0", "random()"]),
            Role::Retry => ("delay(attempt)", &["()", "1"]),
            _ => (
                "replicas(metrics)",
                &["metrics.replicas", "1000", "if metrics.now < 60 { 1000 } else { 1 }"],
            ),
        };
        let trivial =
            bodies.iter().map(|body| Script::new(&format!("fn {signature} {{ {body} }}")));
        [self.starter_script()].into_iter().chain(trivial).collect()
    }

    /// Returns the result of each test for `script`. To grade many scripts, reuse one [`Judge`],
    /// which caches the reference runs.
    pub fn judge(&self, script: &Script, seeds: &[u64]) -> Vec<TestVerdict> {
        Judge::new(self, seeds).judge(script)
    }
}

/// Checks a test, and returns the scenario under its reference policy if it has one.
fn check_test(test: &Test, role: Role, scenario: &Scenario) -> Result<Option<Scenario>, Message> {
    let Test { metric, reference, .. } = test;
    test.checked_bounds()?;
    if metric != turn_waits::METRIC {
        let expect = [(metric.clone(), Bounds::exactly(1.0))].into();
        Scenario { expect, ..scenario.clone() }.check().map_err(|problem| problem.message)?;
    }

    let Some(policy) = reference else { return Ok(None) };
    if policy.as_str() == Some(AS_IS) {
        return Ok(Some(scenario.clone()));
    }

    let mut paths = vec![format!("policies.{}", role.key())];
    for index in replaced_sources(scenario, role) {
        paths.push(format!("workload.{index}.{}", role.key()));
    }
    let policy = policy.to_string();
    let overrides: Vec<_> = paths.iter().map(|path| (path.as_str(), policy.as_str())).collect();
    scenario.clone().into_overridden(&overrides).map(Some).map_err(Message::from_error)
}

/// Returns the indices of the sources whose own policy for `role` the exercise replaces.
fn replaced_sources(scenario: &Scenario, role: Role) -> Vec<usize> {
    let model = Model::new(scenario);
    let key = match PolicyKey::for_role(role) {
        Some(key) if key == PolicyKey::Retry || model.tiers().is_overridden(key) => key,
        _ => return Vec::new(),
    };
    model.sources().filter(|source| source.sets(key)).map(|source| source.index()).collect()
}
