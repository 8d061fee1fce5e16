//! The names that conditions on a run of a scenario may use.

use super::{Input, Scenario};
use std::collections::BTreeSet;
use switchyard_trace::predicate::{MetricValidator, Names};

impl Scenario {
    /// The classes of its tasks, in the order in which it names them.
    pub fn classes(&self) -> Vec<&str> {
        let mut known = BTreeSet::new();
        let all = self.workload.iter().flat_map(|source| {
            let own = source.tasks.iter().filter_map(|task| task.class.as_deref());
            std::iter::once(source.class.as_str()).chain(own)
        });
        let of_jobs = self.batch.iter().flat_map(|batch| batch.classes());
        all.chain(of_jobs).filter(|class| known.insert(*class)).collect()
    }

    /// What a run begins with, and what its script adds.
    pub fn names(&self) -> Names<'_> {
        let mut workers = self.node_names();
        let nodes = self.control.as_ref().map_or(0, |control| control.build().nodes());
        let mut control: Vec<_> = (1..=nodes).map(|number| format!("n{number}")).collect();
        let mut join = |name: &String| {
            if !control.contains(name) {
                control.push(name.clone());
            }
        };
        for step in &self.script {
            match &step.input {
                Input::AddNode(spec) => spec.name_into(&mut workers),
                Input::SetReplicas { voters, .. } => voters.iter().for_each(&mut join),
                Input::AddLearner(name) => join(name),
                _ => {}
            }
        }
        let tasks = self.workload.iter().flat_map(|source| &source.tasks).filter_map(|task| task.name.clone());
        let figures: MetricValidator = Box::new(|name| self.has_metric(name));
        Names { workers, control, tasks: tasks.collect(), figures: Some(figures) }
    }
}
