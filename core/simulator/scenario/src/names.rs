//! The names that conditions on a run of a scenario may use.

use super::{Input, Scenario};
use std::collections::BTreeSet;
use switchyard_base::program;
use switchyard_trace::predicate::{MetricValidator, ValidNames};

impl Scenario {
    /// Returns the distinct task classes, in order of first appearance.
    pub fn classes(&self) -> Vec<&str> {
        let mut seen = BTreeSet::new();
        let workload_classes = self.workload.iter().flat_map(|source| {
            let task_classes = source.tasks.iter().filter_map(|task| task.class.as_deref());
            std::iter::once(source.class.as_str()).chain(task_classes)
        });
        let batch_classes = self.batch.iter().flat_map(|batch| batch.classes());
        workload_classes.chain(batch_classes).filter(|class| seen.insert(*class)).collect()
    }

    /// Returns the names of the workers, control nodes and tasks, including the nodes that the
    /// script adds, with a validator for metric names.
    pub fn condition_names(&self) -> ValidNames<'_> {
        let mut workers = self.node_names();
        let nodes = self.control.as_ref().map_or(0, |control| control.build().nodes());
        let mut control: Vec<_> = (1..=nodes).map(|number| format!("n{number}")).collect();

        let mut add_control = |name: &String| {
            if !control.contains(name) {
                control.push(name.clone());
            }
        };
        for step in &self.script {
            match &step.input {
                Input::AddNode(spec) => spec.append_names(&mut workers),
                Input::SetReplicas { voters, .. } => {
                    for voter in voters {
                        add_control(voter);
                    }
                }
                Input::AddLearner(name) => add_control(name),
                _ => {}
            }
        }

        let tasks = self
            .workload
            .iter()
            .flat_map(|source| &source.tasks)
            .filter_map(|task| task.name.clone());
        let validator: MetricValidator = Box::new(|name| self.check_metric_name(name));
        // `figures` are metrics.
        ValidNames {
            workers,
            control,
            tasks: tasks.collect(),
            figures: program::unless_trimmed(Some(validator)),
        }
    }
}
