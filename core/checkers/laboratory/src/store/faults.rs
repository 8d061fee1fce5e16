//! Applies the scripted faults of a key-value store simulation, and marks them in the run's
//! space-time diagram. A fault that does not apply, such as the restart of a running node, has no
//! effect.

use super::Step;
use super::network::Link;
use super::sim::{Event, Sim};
use crate::event_queue::DEFAULT_TIE_BREAK_RANK;
use switchyard_base::clock::{Duration, Time};
use switchyard_diagram::{Severity, Text, text};
use switchyard_scenario::{ALL_PEERS, LEADER};

impl Sim<'_> {
    pub fn on_fault(&mut self, step: &Step) {
        self.for_each_participant(&step.crash, Self::crash);
        self.for_each_participant(&step.restart, Self::restart);
        self.for_each_participant(&step.pause, Self::pause);
        self.for_each_participant(&step.resume, Self::resume);

        self.for_each_participant(&step.isolate, |sim, participant| {
            for other in 0..sim.participant_names.len() {
                sim.links[participant][other].is_cut = true;
                sim.links[other][participant].is_cut = true;
            }
            sim.record_mark(participant, Severity::Fault, || text!("is cut off", "被隔离"));
        });
        if let Some(groups) = &step.partition {
            self.partition(groups);
        }
        if let Some(link) = &step.cut {
            let from = &link.from;
            let to = &link.to;
            let other = receiver_label(to);
            let (en, zh) = (&other.en, &other.zh);
            self.impair([from, to], None, &text!("cannot reach {en}", "到{zh}的链路中断"));
        }
        if let Some(slow) = &step.slow {
            let other = receiver_label(&slow.to);
            let delay = slow.by;
            let (en, zh) = (&other.en, &other.zh);
            let label = text!("reaches {en} {delay} later", "到{zh}的延迟增加 {delay}");
            self.impair([&slow.from, &slow.to], Some(delay), &label);
        }

        if step.heal.is_some() {
            // Mark only the participants with the most impaired links: an isolated node, or the
            // smaller side of a partition.
            let impaired = |links: &Vec<Link>| {
                links.iter().filter(|link| link.is_cut || !link.extra_delay.is_zero()).count()
            };
            let counts: Vec<_> = self.links.iter().map(impaired).collect();
            let max_impaired = counts.iter().copied().fold(1, usize::max);
            for participant in
                (0..counts.len()).filter(|participant| counts[*participant] == max_impaired)
            {
                self.record_mark(participant, Severity::Plain, || {
                    text!("has its links back", "链路恢复")
                });
            }
            self.heal_links();
        }
    }

    /// Returns whether no node is down or paused, and no link is cut or slow.
    pub fn is_fault_free(&self) -> bool {
        self.participants[self.first_node_index()..]
            .iter()
            .all(|participant| participant.down_since.or(participant.paused_since).is_none())
            && self.links.iter().flatten().all(|link| !link.is_cut && link.extra_delay.is_zero())
    }

    /// Ends a participant's crash or pause, and records its duration as a span in the diagram.
    pub fn end_outage(&mut self, participant: usize) {
        if let Some(since) = self.participants[participant].down_since.take() {
            self.record_span(participant, since..self.now, Severity::Fault, || {
                text!("down", "宕机")
            });
        }
        if let Some(since) = self.participants[participant].paused_since.take() {
            self.record_span(participant, since..self.now, Severity::Fault, || {
                text!("paused", "暂停")
            });
        }
    }

    /// Returns the participants that a fault applies to, and records if it finds no leader.
    fn participants_named(&mut self, name: &str) -> Vec<usize> {
        if name == LEADER && self.leader_index().is_none() {
            self.journal.leader_missed_at.get_or_insert(self.now);
        }
        match name {
            ALL_PEERS => (0..self.participant_names.len()).collect(),
            LEADER => self.leader_index().into_iter().collect(),
            name => self.participant_by_name(name).into_iter().collect(),
        }
    }

    fn for_each_participant(&mut self, name: &Option<String>, fault: fn(&mut Self, usize)) {
        let Some(name) = name else { return };
        for participant in self.participants_named(name) {
            fault(self, participant);
        }
    }

    fn crash(&mut self, participant: usize) {
        if self.participants[participant].down_since.is_some() {
            return;
        }

        self.end_outage(participant);
        self.participants[participant].down_since = Some(self.now);
        self.participants[participant].deferred.clear();
        self.record_mark(participant, Severity::Fault, || text!("crashes", "宕机"));

        // Scanning the queue costs one unit of the simulation's work budget per 16 events.
        self.work_spent += self.events.len() as u64 / 16;
        self.events.clear_participant(participant, |event| {
            matches!(event, Event::Step(_) | Event::Deliver { .. })
        });
        self.disconnect(participant);

        match participant.checked_sub(self.first_node_index()) {
            Some(node) => {
                if let Some(node) = self.nodes.get_mut(node) {
                    node.crash();
                }
            }
            // A recipe is a coordination pattern, such as a lock, that clients run instead of plain
            // operations.
            None if self.recipe_clients.is_empty() => self.crash_client(participant),
            None => self.crash_recipe_client(participant),
        }
    }

    fn restart(&mut self, participant: usize) {
        if self.participants[participant].down_since.is_none() {
            return;
        }
        self.end_outage(participant);
        self.record_mark(participant, Severity::Plain, || text!("restarts", "重启"));
        match participant.checked_sub(self.first_node_index()) {
            None => {
                self.events.push(
                    self.now.max(Time(self.store.clients.start.0)),
                    DEFAULT_TIE_BREAK_RANK,
                    participant,
                    Event::Start,
                );
            }
            // A node of a quorum store resumes its hinted handoff.
            Some(_) if self.store.quorum.is_some() => self.on_handoff(participant),
            Some(node) if node < self.nodes.len() => self.start_node(participant),
            Some(_) => {}
        }
    }

    fn pause(&mut self, participant: usize) {
        if self.participants[participant]
            .down_since
            .or(self.participants[participant].paused_since)
            .is_none()
        {
            self.participants[participant].paused_since = Some(self.now);
            self.record_mark(participant, Severity::Fault, || text!("pauses", "暂停"));
        }
    }

    fn resume(&mut self, participant: usize) {
        if self.participants[participant].paused_since.is_none() {
            return;
        }
        self.end_outage(participant);
        self.record_mark(participant, Severity::Plain, || text!("wakes", "恢复运行"));
        for event in std::mem::take(&mut self.participants[participant].deferred) {
            self.handle_event(participant, event);
        }
        if participant < self.first_node_index() {
            self.start_queued_script_step(participant);
        }
    }

    fn partition(&mut self, groups: &[Vec<String>]) {
        let members = groups
            .iter()
            .enumerate()
            .flat_map(|(group_index, group)| group.iter().map(move |name| (group_index, name)));
        let grouped: Vec<_> = members
            .filter_map(|(group_index, name)| Some((group_index, self.participant_by_name(name)?)))
            .collect();
        for &(own_group, participant) in &grouped {
            let others: Vec<_> = grouped
                .iter()
                .filter(|(group_index, _)| *group_index != own_group)
                .map(|(_, other)| *other)
                .collect();
            for other in &others {
                self.links[participant][*other].is_cut = true;
            }

            let names: Vec<_> =
                others.iter().map(|other| self.participant_names[*other].as_str()).collect();
            let (en, zh) = (names.join(", "), names.join("、"));
            self.record_mark(participant, Severity::Fault, || {
                text!("is cut off from {en}", "与 {zh} 断开")
            });
        }
    }

    /// Sets the extra delay of the links from `from` to `to` to `delay`, or cuts them if `delay` is
    /// `None`.
    fn impair(&mut self, [from, to]: [&str; 2], delay: Option<Duration>, label: &Text) {
        let receivers = self.participants_named(to);
        for from in self.participants_named(from) {
            for &to in receivers.iter().filter(|to| **to != from) {
                let link = &mut self.links[from][to];
                link.is_cut = link.is_cut || delay.is_none();
                link.extra_delay = delay.unwrap_or(link.extra_delay);
            }
            if receivers != [from] {
                self.record_mark(from, Severity::Fault, || label.clone());
            }
        }
    }
}

/// Returns the display name of a link's receiver. The Chinese text puts spaces around a Latin name.
fn receiver_label(name: &str) -> Text {
    match name {
        ALL_PEERS => text!("the others", "其他各方"),
        LEADER => text!("the leader", "领导者"),
        name => text!("{name}", " {name} "),
    }
}
