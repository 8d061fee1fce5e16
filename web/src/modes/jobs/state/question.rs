//! The demands of a pasted question beyond its jobs: the policies that it asks for, and the rules
//! on which the page must ask the user before it answers.

use super::{JobTable, JobsRequest, SettingField};
use serde::{Deserialize, Serialize};
use switchyard_api::jobs::SchedulingMethod;
use switchyard_api::jobs::question::{OpenRule, Question, RuleKind};
use switchyard_api::jobs::table::format_micros;

/// The method of the example, and of a question that names none.
pub const DEFAULT_METHOD: SchedulingMethod = SchedulingMethod::Srtf;

/// The keys under which drafts store the kinds of open rules.
const RULE_KEYS: [(RuleKind, &str); 9] = [
    (RuleKind::Policy, "policy"),
    (RuleKind::Preemption, "preemption"),
    (RuleKind::Quantum, "quantum"),
    (RuleKind::ContextSwitch, "switch"),
    (RuleKind::PriorityOrder, "order"),
    (RuleKind::QuantumEnd, "ties"),
    (RuleKind::Levels, "levels"),
    (RuleKind::Cpus, "cpus"),
    (RuleKind::MemoryLimit, "memory"),
];

/// The demands of the question from which the table came. Drafts store them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Demands {
    /// The keys of the methods, in the order of the text.
    methods: Vec<String>,
    /// The quanta of round robin.
    quanta: Vec<String>,
    /// The rules that the user has not settled yet, each as the key of its kind and its sentence.
    open_rules: Vec<(String, String)>,
}

impl Demands {
    /// Returns the rule on which the page asks next, with its sentence.
    pub fn open_rule(&self) -> Option<(RuleKind, &str)> {
        let (key, sentence) = self.open_rules.first()?;
        let known = RULE_KEYS.iter().find(|(_, other)| other == key);
        Some((known.map_or(RuleKind::Other, |(kind, _)| *kind), sentence))
    }

    /// Returns the charts that the question asks for. Round robin has one for each of several quanta.
    pub fn charts(&self) -> Vec<(SchedulingMethod, Option<&str>)> {
        let mut charts = Vec::new();
        for method in self.methods.iter().filter_map(|key| SchedulingMethod::from_key(key)) {
            if method == SchedulingMethod::RoundRobin && self.quanta.len() > 1 {
                charts.extend(self.quanta.iter().map(|quantum| (method, Some(quantum.as_str()))));
            } else {
                charts.push((method, None));
            }
        }
        charts
    }

    /// Notes that the user has given the rule `kind`. Returns whether it was open.
    pub fn settle(&mut self, kind: RuleKind) -> bool {
        let count = self.open_rules.len();
        if kind != RuleKind::Other {
            self.open_rules.retain(|(key, _)| key != rule_key(kind));
        } else if count > 0 {
            // Each of these sentences states another rule.
            self.open_rules.remove(0);
        }
        self.open_rules.len() < count
    }

    fn first_method(&self) -> Option<SchedulingMethod> {
        SchedulingMethod::from_key(self.methods.first()?)
    }
}

impl JobTable {
    /// Returns the demands on the rows that are shown. A table for practice has none.
    pub fn shown_demands(&self) -> Option<&Demands> {
        self.rows_before_practice.is_none().then_some(&self.demands)
    }

    /// Returns the rule that the user must settle before there is an answer, with its sentence.
    pub fn open_rule(&self) -> Option<(RuleKind, &str)> {
        self.shown_demands()?.open_rule()
    }

    /// Takes the policy and the rules of a new question. Nothing remains of an earlier one.
    pub(super) fn adopt_question(&mut self, question: &Question) {
        self.forget_question();
        self.adopt_methods(question);
        self.adopt_rules(question);
        self.demands.open_rules = question.open_rules.iter().map(stored_rule).collect();
    }

    /// Drops the demands of the question and its method. A method that the user has chosen stays.
    pub(super) fn forget_question(&mut self) {
        if self.demands.methods.iter().any(|key| key == self.method.key()) {
            self.method = DEFAULT_METHOD;
        }
        self.demands = Demands::default();
    }

    /// Takes what a correction of the pasted text has changed in its question.
    pub(super) fn follow_question(&mut self, old: &Question, new: &Question) {
        if new.methods != old.methods {
            self.adopt_methods(new);
        }
        if new.rules != old.rules {
            self.adopt_rules(new);
        }

        let open_rules = new.open_rules.iter().filter(|rule| {
            !old.open_rules.contains(rule) || self.demands.open_rules.contains(&stored_rule(rule))
        });
        self.demands.open_rules = open_rules.map(stored_rule).collect();
    }

    /// Shows the chart of `method`, which also says which policy an unclear question means.
    pub(super) fn choose_method(&mut self, method: SchedulingMethod) {
        self.method = method;
        let key = method.key().to_owned();
        if self.demands.settle(RuleKind::Policy) && !self.demands.methods.contains(&key) {
            self.demands.methods.push(key);
        }
    }

    /// Settles whether the question's priority scheduling preempts.
    pub(super) fn settle_preemption(&mut self, preempts: bool) {
        self.demands.settle(RuleKind::Preemption);
        if !preempts {
            return;
        }

        for key in &mut self.demands.methods {
            if key == SchedulingMethod::Priority.key() {
                SchedulingMethod::PreemptivePriority.key().clone_into(key);
            }
        }
        if self.method == SchedulingMethod::Priority {
            self.method = SchedulingMethod::PreemptivePriority;
        }
    }

    fn adopt_methods(&mut self, question: &Question) {
        self.demands.methods = question.methods.iter().map(|it| it.key().to_owned()).collect();
        self.method = self.demands.first_method().unwrap_or(self.method);
    }

    fn adopt_rules(&mut self, question: &Question) {
        self.settings = question.rules.to_settings();
        self.setting_texts = SettingField::texts(&self.settings);
        self.demands.quanta = question.rules.quanta.iter().map(|it| format_micros(it.0)).collect();
    }
}

/// Returns the request that shows one of [`Demands::charts`].
pub fn chart_request(method: SchedulingMethod, quantum: Option<&str>) -> JobsRequest {
    match quantum {
        Some(quantum) => JobsRequest::ChooseRoundRobin(quantum.to_owned()),
        None => JobsRequest::ChooseMethod(method),
    }
}

fn stored_rule(rule: &OpenRule) -> (String, String) {
    (rule_key(rule.kind).to_owned(), rule.sentence.clone())
}

fn rule_key(kind: RuleKind) -> &'static str {
    RULE_KEYS.iter().find(|(other, _)| *other == kind).map_or("other", |(_, key)| key)
}
