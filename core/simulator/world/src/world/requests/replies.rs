//! The arrival of an attempt's reply at its client.
//!
//! Without latency a reply arrives in the middle of a worker's or dispatcher's step, so the client
//! acts on it afterwards. That normally takes a timer. The reply to a task that has just finished
//! its work is handled at the end of the same step instead, if that timer would fire next anyway.

use super::Requests;
use super::attempts::Attempt;
use crate::world::context::read_context;
use crate::world::network::message::MessageBody;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use switchyard_base::ids::{Seq, TaskId};
use switchyard_policies::balance::Outcome;
use switchyard_trace::trace::{AnySink, ResilienceEvent, Site};

/// The reply that is handled at the end of the current step.
#[derive(Clone, Copy, Default)]
pub(super) enum InstantReply {
    /// Replies take timers. This is the state between steps.
    #[default]
    Off,
    Expected,
    Arrived(TaskId),
}

impl Requests {
    /// Receives a reply at its client.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn on_client_message(
        &mut self,
        body: &MessageBody,
        cause: Option<Seq>,
        timeline: &mut Timeline,
    ) {
        if let MessageBody::Reply { task } = *body
            && let Some(attempt) = self.attempts.get_mut(task)
        {
            attempt.cause = cause;
            self.queue_reply(task, timeline);
        }
    }

    /// Has the client act on the reply to `task` in this instant.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn queue_reply(&mut self, task: TaskId, timeline: &mut Timeline) {
        match self.instant_reply {
            InstantReply::Expected => self.instant_reply = InstantReply::Arrived(task),
            _ => self.set_answer_timer(task, timeline),
        }
    }

    #[inline(never)]
    fn set_answer_timer(&mut self, task: TaskId, timeline: &mut Timeline) {
        if let InstantReply::Arrived(earlier) = std::mem::take(&mut self.instant_reply) {
            timeline.set_timer_at(timeline.now, Timer::Answer(earlier));
        }
        timeline.set_timer_at(timeline.now, Timer::Answer(task));
    }
}

impl World {
    /// Runs `action`, which must be the last part of a step, and then handles the replies that it
    /// has caused.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(in crate::world) fn with_instant_replies(
        &mut self,
        sink: &mut AnySink<'_>,
        action: impl FnOnce(&mut Self, &mut AnySink<'_>),
    ) {
        self.extensions.expect_requests_mut().instant_reply = InstantReply::Expected;
        action(self, sink);
        loop {
            let requests = self.extensions.expect_requests_mut();
            let InstantReply::Arrived(task) = std::mem::take(&mut requests.instant_reply) else {
                return;
            };
            if self.timeline.event_queue.peek() == Some(self.timeline.now) {
                return requests.set_answer_timer(task, &mut self.timeline);
            }
            requests.instant_reply = InstantReply::Expected;
            (self.parts.expect_resilience().on_reply)(self, task, sink);
        }
    }

    #[inline(never)]
    pub(in crate::world) fn on_reply(&mut self, task: TaskId, sink: &mut AnySink<'_>) {
        let requests = self.extensions.expect_requests_mut();
        let Some(&Attempt {
            request,
            client,
            class,
            awaited,
            is_orphaned,
            failure,
            answer,
            cause,
            ..
        }) = requests.attempts.get(task)
        else {
            return;
        };

        if awaited && failure.is_some() {
            requests.remember_failed_host(task, request, client, &read_context!(self));
        }
        let outcome = if failure.is_none() { Outcome::Answered } else { Outcome::Failed };
        self.stop_waiting(task, outcome, cause, sink);

        let requests = self.extensions.expect_requests_mut();
        requests.attempts.remove(task);
        let caller = requests.client_mut(client);
        caller.load.unanswered -= u32::from(!is_orphaned);
        let has_guards = !caller.guards.is_empty();

        if (!awaited || failure.is_some()) && !answer.work.is_zero() {
            requests.stats.wasted += answer.work;
            let event = ResilienceEvent::WorkWasted { task, work: answer.work };
            self.timeline.emit_resilience_event(sink, Site::Client(class), cause, event);
        }

        match failure {
            _ if !awaited => {}
            Some(reason) => self.on_attempt_failed(request, Some(task), reason, cause, sink),
            None => self.end_request(request, Ok((task, &answer)), cause, sink),
        }
        if has_guards {
            self.wake_held_requests(client, sink);
        }
    }
}
