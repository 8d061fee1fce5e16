//! Label selectors in inputs: the input applies to each matching worker, in the order in which they joined.

use crate::world::World;
use switchyard_scenario::{Input, Label};

impl World {
    /// True when it names workers by a label. The name of a worker never is one.
    pub(super) fn has_label(&self, input: &Input) -> bool {
        let is_label = |name: &String| name.contains('=') && self.node_by_name(name).is_err();
        match input {
            Input::Partition(groups) => groups.iter().flatten().any(is_label),
            _ => input.clone().worker_name_mut().is_some_and(|name| is_label(name)),
        }
    }

    /// The inputs that one with a label stands for. The error tells of a label that no worker in service has.
    #[inline(never)]
    pub(super) fn expand_label(&self, input: &Input) -> Result<Vec<Input>, String> {
        if let Input::Partition(groups) = input {
            let mut named = vec![Vec::new(); groups.len()];
            for (names, group) in named.iter_mut().zip(groups) {
                for member in group {
                    names.extend(self.names(member)?);
                }
            }
            return Ok(vec![Input::Partition(named)]);
        }
        let names = input.clone().worker_name_mut().map_or(Ok(Vec::new()), |label| self.names(label))?;
        let for_worker = |name: String| {
            let mut one = input.clone();
            *one.worker_name_mut()? = name;
            Some(one)
        };
        Ok(names.into_iter().filter_map(for_worker).collect())
    }

    /// It is taken if it is for one of its workers: a zone can crash although one of its nodes is down already.
    #[inline(never)]
    pub(super) fn check_labelled(&self, input: &Input) -> Result<(), String> {
        let mut verdict = Ok(());
        for one in self.expand_label(input)? {
            verdict = self.check_input(&one);
            if verdict.is_ok() {
                break;
            }
        }
        verdict
    }

    /// The names that a label means; a name means itself.
    fn names(&self, text: &str) -> Result<Vec<String>, String> {
        let Some(label) = Label::parse(text).filter(|_| self.node_by_name(text).is_err()) else {
            return Ok(vec![text.to_owned()]);
        };
        let workers =
            self.workers.iter().filter(|worker| !worker.removed && label.matches_labels(&worker.attributes.labels));
        let names: Vec<_> = workers.map(|worker| worker.name.to_string()).collect();
        if names.is_empty() { Err(format!("no node has the label {text:?}")) } else { Ok(names) }
    }
}
