//! Converts the workload sources of a scenario to the simulation's units.

use super::{ListedTask, Setup, SourceSetup, TaskAttributes, TaskGenerator};
use crate::world::workers::io::IoPlan;
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::ArrivalSampler;
use switchyard_base::dist::KeySampler;
use switchyard_base::ids::{ClassId, TenantId};
use switchyard_base::order::{Sort as _, sort_by_key};
use switchyard_scenario::model::{Model, SourceModel};
use switchyard_scenario::{Arrivals, OnCrash, TaskSpec};
use switchyard_text::{Message, message};

impl Setup {
    /// Appends the next source of the workload.
    pub(super) fn add_source(&mut self, source: SourceModel, model: &Model) -> Result<(), Message> {
        self.add_tenants_and_keys(source)?;
        let class = self.class_by_name(&source.class).expect("the scenario lists every class");
        let mut attributes =
            self.task_attributes(source.declared_attributes(), TaskAttributes::DEFAULT);
        if let Some(Arrivals::Deterministic { every }) = source.arrivals {
            attributes.period = attributes.period.or(Some(every));
        }

        let service = source
            .service
            .as_ref()
            .map(|time| time.sampler().map_err(|(_, message)| message))
            .transpose()?;
        let generator = task_generator(source)?;
        let listed_tasks = self.list_tasks(source, class, attributes);
        let is_warm = source.cache().is_some_and(|cache| cache.warm);

        self.sources.push(SourceSetup {
            class,
            generator,
            service,
            mean_work: mean_work(source, &listed_tasks),
            listed_tasks,
            attributes,
            tier: source.tier_index(),
            holds_worker: source.holds_worker(),
            has_followup: source.has_calls() || source.cache().is_some(),
            is_called_async: false,
            fails_on_crash: source.on_crash() == OnCrash::Fail,
            avoids_failed: source.avoid_failed(),
            cache: source.cache(),
            warm_key_count: if is_warm { key_count_of(model, &source.class) } else { 0 },
            admit: source.admit().overriding().cloned(),
            guard: source.guard().overriding().cloned(),
        });
        Ok(())
    }

    /// Returns a listed task, given by its position: its source and its index in that source.
    pub fn listed_at(&self, (source, index): (u16, u32)) -> &ListedTask {
        &self.sources[usize::from(source)].listed_tasks[index as usize]
    }

    /// Returns the positions of the listed tasks called `name`, in order of arrival.
    pub fn tasks_named(&self, name: &str) -> &[(u16, u32)] {
        let name_at = |position: &(u16, u32)| self.listed_at(*position).name.as_deref();
        let positions = self.named_tasks.get_or_init(|| {
            let mut positions = Vec::new();
            for (source, source_index) in self.sources.iter().zip(0..) {
                for (task, index) in source.listed_tasks.iter().zip(0..) {
                    if task.name.is_some() {
                        positions.push((source_index, index));
                    }
                }
            }
            positions
                .order_by_key(|position| (name_at(position), self.listed_at(*position).arrival));
            positions
        });

        let start = positions.partition_point(|position| name_at(position) < Some(name));
        let end = positions.partition_point(|position| name_at(position) <= Some(name));
        &positions[start..end]
    }

    fn add_tenants_and_keys(&mut self, source: SourceModel) -> Result<(), Message> {
        for tenant in std::iter::once(&source.tenant)
            .chain(source.tasks.iter().map(|task| &task.tenant))
            .flatten()
        {
            if !self.tenant_ids.contains_key(tenant) {
                let id = u16::try_from(self.tenants.len())
                    .map_err(|_| message!("more than 65535 tenants", "租户超过 65535 个"))?;
                self.tenant_ids.insert(tenant.clone(), TenantId(id));
                self.tenants.push(tenant.clone());
            }
        }
        for key in
            std::iter::once(source.key()).chain(source.tasks.iter().map(|task| &task.key)).flatten()
        {
            Arc::make_mut(&mut self.keys).intern(key);
        }
        Ok(())
    }

    /// Returns the tasks that `source` lists, with `class` and `attributes` as their defaults.
    fn list_tasks(
        &mut self,
        source: SourceModel,
        class: ClassId,
        attributes: TaskAttributes,
    ) -> Vec<ListedTask> {
        if source.tasks.is_empty() {
            return Vec::new();
        }

        let mut io_plans = BTreeMap::new();
        for (index, task) in source.tasks.iter().enumerate() {
            let bursts = &task.io_bursts;
            if !bursts.is_empty() {
                io_plans.insert(index, IoPlan::Bursts(self.bursts.len()));
                self.bursts.push(bursts.clone());
            }
        }

        let class_of = |task: &TaskSpec| {
            task.class.as_ref().and_then(|name| self.class_by_name(name)).unwrap_or(class)
        };
        let first_vertex =
            self.sources.iter().map(|source| source.listed_tasks.len()).sum::<usize>();
        let listed_tasks = source.tasks.iter().enumerate().map(|(index, task)| ListedTask {
            vertex: (first_vertex + index) as u32,
            name: task.name.clone(),
            class: class_of(task),
            arrival: task.arrival,
            work: task.work,
            attributes: self.task_attributes(
                task.declared_attributes(),
                TaskAttributes {
                    io: io_plans.get(&index).copied().unwrap_or(attributes.io),
                    ..attributes
                },
            ),
            output: (task.output * 1_000.0 + 0.5) as u64,
        });

        let mut listed_tasks: Vec<_> = listed_tasks.collect();
        sort_by_key(&mut listed_tasks, |task| (task.arrival.0, 0));
        listed_tasks
    }
}

fn task_generator(source: SourceModel) -> Result<Option<TaskGenerator>, Message> {
    let Some(arrivals) = source.written().arrivals.as_ref() else { return Ok(None) };
    Ok(Some(TaskGenerator {
        arrivals: ArrivalSampler::new(arrivals)?,
        keys: source.keys().as_ref().map(KeySampler::new),
        limit: source.limit.unwrap_or(u64::MAX),
        start: source.start,
        end: source.end.unwrap_or(Time::NEVER),
    }))
}

fn mean_work(source: SourceModel, listed: &[ListedTask]) -> Duration {
    match source.written().service.as_ref() {
        Some(service) => service.mean(),
        None => {
            let total: Duration = listed.iter().map(|task| task.work).sum();
            Duration(total.0 / listed.len().max(1) as u64)
        }
    }
}

/// Returns the number of keys that the requests to `class` are drawn from. A call inherits the key
/// of its caller, unless its class has keys of its own.
fn key_count_of(model: &Model<'_>, class: &str) -> u32 {
    let graph = model.call_graph();
    let mut inherited = vec![0; model.sources().len()];
    let mut key_count = 0;
    for &index in &graph.order {
        let source = model.source(index);
        let count = match source.keys() {
            Some(keys) => keys.count,
            None if source.key().is_some() => 0,
            None => inherited[index],
        };
        if source.class == class {
            key_count = key_count.max(count);
        }
        for call in graph.stages[index].iter().flatten().filter(|call| call.probability > 0.0) {
            inherited[call.callee] = count.max(inherited[call.callee]);
        }
    }
    key_count
}
