//! The start order of services: a topological order of their dependencies.

use crate::Scenario;
use std::collections::BTreeMap;
use switchyard_base::order::CollectOrdered as _;
use switchyard_text::{Message, message};

impl Scenario {
    /// Returns the start wave of each service: 0 if it has no dependencies, and otherwise one more
    /// than the latest wave that it depends on. Dependencies on unknown services are ignored.
    ///
    /// # Errors
    /// Returns an error if the dependencies form a cycle. The error holds the index of a service on
    /// the cycle, and a message that lists the cycle.
    pub fn start_waves(&self) -> Result<Vec<u16>, (usize, Message)> {
        let index_by_name: BTreeMap<_, _> = self
            .services
            .iter()
            .enumerate()
            .map(|(index, service)| (service.name.as_str(), index))
            .collect_ordered();
        let dependencies = |index: usize| {
            self.services[index]
                .depends_on
                .keys()
                .filter_map(|name| index_by_name.get(name.as_str()))
        };

        let mut waves: Vec<Option<u16>> = vec![None; self.services.len()];
        // One wave at a time: there are at most as many waves as services.
        for wave in 0..=self.services.len() as u16 {
            let is_in_earlier_wave =
                |other: &usize| waves[*other].is_some_and(|other| other < wave);
            let ready: Vec<_> = (0..waves.len())
                .filter(|index| {
                    waves[*index].is_none() && dependencies(*index).all(is_in_earlier_wave)
                })
                .collect();
            if ready.is_empty() {
                break;
            }
            for index in ready {
                waves[index] = Some(wave);
            }
        }
        if let Some(waves) = waves.iter().copied().collect() {
            return Ok(waves);
        }

        // A service without a wave depends on another without one: following these leads into a
        // cycle.
        let blocked_by =
            |index: usize| dependencies(index).copied().find(|other| waves[*other].is_none());
        let mut path = Vec::new();
        let mut current = waves.iter().position(Option::is_none);
        while let Some(index) = current.filter(|index| !path.contains(index)) {
            path.push(index);
            current = blocked_by(index);
        }

        let start = path.iter().position(|index| Some(*index) == current).unwrap_or(0);
        let cycle = &path[start..];
        let names =
            cycle.iter().chain(cycle.first()).map(|index| self.services[*index].name.as_str());
        let cycle_text = names.collect::<Vec<_>>().join(" → ");
        Err((
            cycle[0],
            message!("services wait for each other: {cycle_text}", "服务互相等待：{cycle_text}"),
        ))
    }
}
