//! Worker faults and the containers that a worker's agent (its kubelet) hosts: a crash kills them,
//! and a pause suspends them.

use super::Phase;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use switchyard_base::clock::Time;
use switchyard_base::ids::NodeId;

impl Workers {
    /// Discards a worker's containers and partly pulled images. Returns the number of containers
    /// that had not terminated.
    pub fn lose_containers(&mut self, node: NodeId, timeline: &mut Timeline) -> usize {
        let now = timeline.now;
        let agent = &mut self[node].agent;
        agent.frozen_since = None;
        agent.halted_at = now;
        agent.ended.clear();
        agent.images.retain(|(_, pulled_at)| *pulled_at <= now);
        let lost = std::mem::take(&mut agent.hosted);
        for hosted in lost.iter() {
            timeline.event_queue.cancel(hosted.timer);
        }
        lost.iter().filter(|hosted| hosted.phase != Phase::Terminated).count()
    }

    /// Suspends the timers of a worker's containers, because the worker freezes or its speed is
    /// about to change.
    pub fn suspend_containers(&mut self, node: NodeId, timeline: &mut Timeline) {
        let worker = &mut self[node];
        if worker.agent.hosted.is_empty() || worker.agent.frozen_since.is_some() {
            return;
        }
        let now = timeline.now;
        worker.agent.frozen_since = Some(now);
        worker.agent.halted_at = now;
        let mut hosted = std::mem::take(&mut worker.agent.hosted);
        for hosted in hosted.iter_mut() {
            timeline.event_queue.cancel(hosted.timer);
            hosted.run.remaining = worker.work_left(hosted, now);
            hosted.run.since = now;
        }
        worker.agent.hosted = hosted;
    }

    /// Resumes a worker's containers, postponing all their events by the time for which they were
    /// suspended.
    pub fn resume_containers(&mut self, node: NodeId, setup: &Setup, timeline: &mut Timeline) {
        let now = timeline.now;
        let Some(frozen_at) = self[node].agent.frozen_since.take() else { return };
        let postpone =
            |time: Time| if time == Time::NEVER { time } else { time + now.since(frozen_at) };
        let containers: Vec<_> = self[node].agent.hosted.iter().map(|hosted| hosted.id).collect();
        for (_, pulled_at) in &mut self[node].agent.images {
            if *pulled_at > frozen_at {
                *pulled_at = postpone(*pulled_at);
            }
        }
        for container in containers {
            let Some(hosted) = self.hosted_container(node, container) else { continue };
            // Postpone the container's readiness, its planned failure and its health checks.
            let run = &mut hosted.run;
            for time in [&mut run.serves_at, &mut run.fails_at] {
                *time = postpone(*time);
            }
            run.shift_checks(postpone);
            run.since = now;
            let phase = hosted.phase;
            let phase_end = postpone(hosted.due);
            match phase {
                Phase::Running => self.arm_container_timer(node, container, setup, timeline),
                phase => self.set_phase(node, container, phase, phase_end, timeline),
            }
        }
    }
}
