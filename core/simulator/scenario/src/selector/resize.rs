//! Keeps the steps of a script on the right workers when a group of nodes changes its size.
//!
//! The replicas of a group are alike, so a fault on a replica that goes away moves to one that
//! stays. Faults that overlap in time stay on different replicas.

use super::NodeGroup;
use crate::{Input, NodeSpec, Scenario};
use std::collections::BTreeMap;
use std::ops::{Range, RangeInclusive};
use switchyard_base::clock::Time;
use switchyard_text::{Message, message};

impl Scenario {
    /// Rewrites the names of workers in the script for an override that sets `path` to `value`.
    /// Does nothing unless that changes the `count` of a group of nodes. The name of a group of one
    /// means its only replica.
    ///
    /// # Errors
    /// Returns an error if the script strikes more replicas at once than the group will have.
    #[doc(hidden)]
    pub fn retarget_script(&mut self, path: &str, value: &str) -> Result<(), Message> {
        let Some(group) = self.group_counted_at(path) else { return Ok(()) };
        let Ok(count @ 1..) = value.parse::<u16>() else { return Ok(()) };
        if count == self.nodes[group].count || self.script.is_empty() {
            return Ok(());
        }

        let first = self.nodes[..group].iter().map(|spec| usize::from(spec.count)).sum();
        let old_members = first..first + usize::from(self.nodes[group].count);
        let new_members = first..first + usize::from(count);
        let old_names = self.node_names();
        let old_alias = NodeGroup::from_spec(&self.nodes[group]).alias;
        let worker_named = |name: &str| {
            let worker = old_names.iter().position(|other| other == name);
            worker.or((old_alias.as_deref() == Some(name)).then_some(first))
        };

        let resized = NodeSpec { count, ..self.nodes[group].clone() };
        let mut new_names = Vec::new();
        for (index, spec) in self.nodes.iter().enumerate() {
            if index == group { &resized } else { spec }.append_names(&mut new_names);
        }
        if let Some(alias) = NodeGroup::from_spec(&resized).alias {
            new_names[first] = alias;
        }

        let periods = self.fault_periods(&old_members, &worker_named);
        let targets = assign_replicas(&periods, &new_members).ok_or_else(|| {
            message!(
                "the faults need more than {count} replicas, because they overlap in time",
                "这些故障在时间上重叠，{count} 个副本不够分配"
            )
        })?;

        for step in &mut self.script {
            step.input.edit_node_names(&mut |name| {
                let new_index = match worker_named(name) {
                    Some(worker) if worker >= old_members.end => {
                        worker - old_members.end + new_members.end
                    }
                    Some(worker) => targets.get(&worker).copied().unwrap_or(worker),
                    None => return,
                };
                name.clone_from(&new_names[new_index]);
            });
        }
        Ok(())
    }

    /// Returns the index of the group whose `count` is at `path`.
    fn group_counted_at(&self, path: &str) -> Option<usize> {
        let key = path.strip_prefix("nodes.")?.strip_suffix(".count")?;
        match key.parse() {
            Ok(index) => (index < self.nodes.len()).then_some(index),
            Err(_) => self.nodes.iter().position(|spec| spec.name.as_deref() == Some(key)),
        }
    }

    /// Returns those of `members` that the script names, each with the time from its first step to
    /// the repair of its last fault.
    fn fault_periods(
        &self,
        members: &Range<usize>,
        worker_named: &dyn Fn(&str) -> Option<usize>,
    ) -> BTreeMap<usize, RangeInclusive<Time>> {
        let mut steps: BTreeMap<usize, Vec<(Time, bool)>> = BTreeMap::new();
        for step in &self.script {
            let is_repair = step.input.is_fault_or_repair() && !step.input.is_fault();
            step.input.clone().edit_node_names(&mut |name| {
                if let Some(worker) = worker_named(name).filter(|it| members.contains(it)) {
                    steps.entry(worker).or_default().push((step.at, is_repair));
                }
            });
        }

        let mut periods = BTreeMap::new();
        for (worker, steps) in steps {
            let first = steps.iter().fold(Time::NEVER, |first, (at, _)| first.min(*at));
            let last = steps.iter().fold(Time::ZERO, |last, (at, _)| last.max(*at));
            let repair_count = steps.iter().filter(|(_, is_repair)| *is_repair).count();
            let is_repaired = 2 * repair_count >= steps.len();
            periods.insert(worker, first..=if is_repaired { last } else { Time::NEVER });
        }
        periods
    }
}

impl Input {
    /// Calls `edit` with each name in the input that may be that of a worker.
    fn edit_node_names(&mut self, edit: &mut dyn FnMut(&mut String)) {
        let names = match self {
            Self::Partition(sides) => sides.iter_mut().flatten().collect(),
            Self::MendLink(first, second) => vec![first, second],
            Self::Cut(link) => vec![&mut link.from, &mut link.to],
            Self::Impair(link) => vec![&mut link.from, &mut link.to],
            input => input.selector_mut(&|_| true).into_iter().collect(),
        };
        for name in names {
            edit(name);
        }
    }
}

/// Returns one of `members` for each worker in `periods`, or `None` if there are too few. A worker
/// that is among `members` keeps its faults, and a replica without faults is preferred.
fn assign_replicas(
    periods: &BTreeMap<usize, RangeInclusive<Time>>,
    members: &Range<usize>,
) -> Option<BTreeMap<usize, usize>> {
    let mut targets: BTreeMap<usize, usize> = BTreeMap::new();
    for (&worker, period) in periods {
        if members.contains(&worker) {
            targets.insert(worker, worker);
            continue;
        }

        let is_unused = |replica: &usize| targets.values().all(|target| target != replica);
        let is_free_then = |replica: &usize| {
            targets.iter().filter(|(_, target)| *target == replica).all(|(other, _)| {
                periods[other].end() < period.start() || period.end() < periods[other].start()
            })
        };
        let unused = members.clone().rfind(is_unused);
        let target = unused.or_else(|| members.clone().rfind(is_free_then))?;
        targets.insert(worker, target);
    }
    Some(targets)
}
