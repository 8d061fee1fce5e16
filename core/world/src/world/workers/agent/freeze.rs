//! Worker faults and containers: a crash kills them, and a pause suspends them.

use super::{Phase, World};
use switchyard_base::clock::Time;
use switchyard_base::ids::NodeId;

impl World {
    /// A worker loses its containers, and the images that it does not have whole. Returns how many containers.
    pub(in crate::world) fn lose_containers(&mut self, node: NodeId) -> usize {
        let now = self.now;
        let agent = &mut self.workers[node.index()].agent;
        agent.frozen_since = None;
        agent.images.retain(|(_, there)| *there <= now);
        let lost = std::mem::take(&mut agent.hosted);
        for hosted in &lost {
            self.event_queue.cancel(hosted.timer);
        }
        lost.iter().filter(|hosted| hosted.phase != Phase::Terminated).count()
    }

    /// Stops the clocks of a worker's containers: it freezes, or its speed is about to change.
    pub(in crate::world) fn hold_containers(&mut self, node: NodeId) {
        let worker = &mut self.workers[node.index()];
        if worker.agent.hosted.is_empty() || worker.agent.frozen_since.is_some() {
            return;
        }
        let now = self.now;
        worker.agent.frozen_since = Some(now);
        let mut hosted = std::mem::take(&mut worker.agent.hosted);
        for hosted in &mut hosted {
            self.event_queue.cancel(hosted.timer);
            hosted.run.remaining = worker.work_left(hosted, now);
            hosted.run.since = now;
        }
        worker.agent.hosted = hosted;
    }

    /// Starts them again: everything is as much later as it was held.
    pub(in crate::world) fn resume_containers(&mut self, node: NodeId) {
        let now = self.now;
        let Some(frozen) = self.workers[node.index()].agent.frozen_since.take() else { return };
        let later = |time: Time| if time == Time::NEVER { time } else { time + now.since(frozen) };
        let all: Vec<_> = self.workers[node.index()].agent.hosted.iter().map(|hosted| hosted.id).collect();
        for (_, there) in &mut self.workers[node.index()].agent.images {
            if *there > frozen {
                *there = later(*there);
            }
        }
        for container in all {
            let Some(hosted) = self.hosted_container(node, container) else { continue };
            let run = &mut hosted.run;
            for time in [&mut run.serves_at, &mut run.fails_at] {
                *time = later(*time);
            }
            run.shift_checks(later);
            run.since = now;
            let phase = hosted.phase;
            let due = later(hosted.due);
            match phase {
                Phase::Running => self.arm_container(node, container),
                phase => self.set_phase(node, container, phase, due),
            }
        }
    }
}
