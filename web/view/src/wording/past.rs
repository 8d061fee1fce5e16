//! Sentences for captions that tell of an event: "At 4 s, w1 crashed with 1 task on it."
//!
//! Such a sentence stays true while the picture moves on, so the page may show it for as long as it
//! takes to read. The event list has its own column for the time, and uses [`super::sentence`].

use super::vocabulary::Vocabulary;
use super::{
    fill_text, format_replicas, job, policy_name_at, raft, requeued_count, site_name, speed_factor,
};
use crate::frame::Frame;
use crate::numbers::format_duration;
use crate::text::{Lang, Text};
use switchyard_api::clock::Time;
use switchyard_api::consensus::Term;
use switchyard_api::consensus::raft::{AppendRule, Why};
use switchyard_api::heal::Remedy;
use switchyard_api::scenario::{ChecksumPolicy, ServiceKind};
use switchyard_api::trace::{
    DiskEvent, Event, EventKind, JobEvent, ResilienceEvent, RetirementReason, ScalingEvent,
};

/// Describes `event` with its time.
pub fn dated_event(frame: &Frame, lang: Lang, event: &Event) -> String {
    dated(lang, event.at, &past_sentence(frame, lang, event))
}

/// Puts the time `at` before `sentence`.
pub fn dated(lang: Lang, at: Time, sentence: &str) -> String {
    lang.translate_with(Text::CaptionAt, &[&format_duration(at.since(Time::ZERO)), sentence])
}

/// Returns whether `sentence` begins with a time, as those of [`dated`] do.
pub fn is_dated(lang: Lang, sentence: &str) -> bool {
    let opening = lang.translate(Text::CaptionAt).split('{').next().unwrap_or_default();
    let rest = sentence.strip_prefix(opening);
    rest.is_some_and(|rest| rest.starts_with(|ch: char| ch.is_ascii_digit()))
}

/// Describes `event` in the past tense, with a full stop, to follow a time. A rare event keeps the
/// words that it has in the event list.
pub fn past_sentence(frame: &Frame, lang: Lang, event: &Event) -> String {
    let teller = Teller { frame, lang, site: site_name(frame, lang, event.site) };
    let sentence = match &event.kind {
        EventKind::Consensus { note } => teller.raft_decision(note),
        EventKind::Resilience(incident) => teller.incident(incident),
        other => teller
            .worker_event(event)
            .or_else(|| teller.control_event(other))
            .or_else(|| teller.disk_event(other))
            .or_else(|| teller.service_event(other)),
    };
    sentence.unwrap_or_else(|| super::sentence(frame, lang, event)) + lang.translate(Text::FullStop)
}

/// The wording of one event. Each method returns `None` for the events that it does not know.
struct Teller<'a> {
    frame: &'a Frame,
    lang: Lang,
    /// The name of the place at which the event happened.
    site: String,
}

impl Teller<'_> {
    fn fill(&self, text: Text, values: &[&dyn ToString]) -> String {
        fill_text(self.lang, text, values)
    }

    fn worker_event(&self, event: &Event) -> Option<String> {
        let (text, node, value) = match event.kind {
            EventKind::NodeCrashed { node, lost: 0 } => (Text::PastCrashedNone, node, None),
            EventKind::NodeCrashed { node, lost: 1 } => (Text::PastCrashedOne, node, None),
            EventKind::NodeCrashed { node, lost } => {
                (Text::PastCrashed, node, Some(lost.to_string()))
            }
            EventKind::NodeRestarted { node } => (Text::PastRestarted, node, None),
            EventKind::NodePaused { node } => (Text::PastPaused, node, None),
            EventKind::NodeResumed { node } => (Text::PastResumed, node, None),
            EventKind::NodeSlowed { node, speed } => {
                (Text::PastSlowed, node, Some(speed_factor(self.frame, node, speed)))
            }
            EventKind::NodeAdded { node } => (Text::PastAdded, node, None),
            EventKind::NodeRemoved { node } => (Text::PastRemoved, node, None),
            EventKind::NodeDown { node, silence, .. } => match requeued_count(self.frame, event) {
                0 => (Text::PastDown, node, Some(format_duration(silence))),
                1 => (Text::PastRequeuedOne, node, None),
                count => (Text::PastRequeued, node, Some(count.to_string())),
            },
            EventKind::NodeDraining { node } => (Text::PastDraining, node, None),
            EventKind::NodeDrained { node } => (Text::PastDrained, node, None),
            EventKind::NodeUncordoned { node } => (Text::PastUncordoned, node, None),
            _ => return None,
        };
        Some(self.fill(text, &[&self.frame.node_name(node), &value.unwrap_or_default()]))
    }

    fn control_event(&self, kind: &EventKind) -> Option<String> {
        let Self { frame, lang, site } = self;
        Some(match *kind {
            EventKind::NetworkCut { ways: 1 } => self.fill(Text::PastNetworkCutOne, &[]),
            EventKind::NetworkCut { .. } => self.fill(Text::PastNetworkCut, &[]),
            EventKind::NetworkHealed => self.fill(Text::PastNetworkHealed, &[]),
            EventKind::PolicyChanged { family, index } => {
                self.fill(Text::PastPolicy, &[&policy_name_at(*lang, family, index)])
            }
            EventKind::ReplicaCrashed { lost: 0 } => self.fill(Text::PastReplicaCrashed, &[site]),
            EventKind::ReplicaCrashed { lost } => {
                self.fill(Text::PastReplicaCrashedLost, &[site, &lost])
            }
            EventKind::ReplicaRestarted => self.fill(Text::PastReplicaRestarted, &[site]),
            EventKind::ReplicaPaused => self.fill(Text::PastPaused, &[site]),
            EventKind::ReplicaResumed => self.fill(Text::PastResumed, &[site]),
            EventKind::ReadAnswered { index, recorded } if index < recorded => {
                self.fill(Text::PastReadStale, &[site, &index, &recorded])
            }
            EventKind::ReadAnswered { index, .. } => self.fill(Text::PastRead, &[site, &index]),
            EventKind::ReadRefused { .. } => self.fill(Text::PastReadRefused, &[site]),
            EventKind::OrderRefused { task, node, term, current, .. } => {
                // Each protocol has its own word for a term, such as ballot or epoch.
                let vocabulary = Vocabulary::from_view(&frame.view, *lang);
                let [old, new] = [term, current].map(|it| vocabulary.term_label(Term(it.into())));
                let [worker, task] = [frame.node_name(node), frame.task_name(task)];
                vocabulary.fill(Text::PastOrderRefused, &[&worker, &task, &old, &new])
            }
            _ => return None,
        })
    }

    fn raft_decision(&self, decision: &Why) -> Option<String> {
        let Self { frame, site, .. } = self;
        Some(match *decision {
            Why::BecameCandidate { term, .. } => self.fill(Text::PastCandidate, &[site, &term]),
            Why::BecameLeader { term, granted, voters } => {
                self.fill(Text::PastLeader, &[site, &term, &granted, &voters])
            }
            Why::CommitAdvanced { to, .. } => self.fill(Text::PastCommit, &[site, &to]),
            Why::CommitHeldBack { quorum_index, entry_term, term } => {
                self.fill(Text::PastCommitDeferred, &[site, &quorum_index, &entry_term, &term])
            }
            Why::AppendAccepted { match_index, cut_after: Some(cut), .. } => {
                self.fill(Text::PastLogTruncated, &[site, &cut, &match_index])
            }
            Why::AppendRejected {
                leader,
                rule,
                term,
                prev_log_index,
                prev_log_term,
                own_term,
                ..
            } => {
                let leader = frame.replica_name(leader);
                match rule {
                    AppendRule::StaleTerm => {
                        self.fill(Text::PastAppendStale, &[site, &leader, &term])
                    }
                    AppendRule::LogTooShort => {
                        self.fill(Text::PastAppendShort, &[site, &prev_log_index])
                    }
                    AppendRule::TermDiffers => self.fill(
                        Text::PastAppendDiffers,
                        &[site, &leader, &prev_log_index, &own_term?, &prev_log_term],
                    ),
                }
            }
            Why::LogCompacted { base, .. } => self.fill(Text::PastCompacted, &[site, &base]),
            Why::SnapshotSent { peer, last_included_index, .. } => self.fill(
                Text::PastSnapshotSent,
                &[site, &frame.replica_name(peer), &last_included_index],
            ),
            Why::SnapshotInstalled { last_included_index, .. } => {
                self.fill(Text::PastSnapshotInstalled, &[site, &last_included_index])
            }
            Why::MembershipCommitted { index, ref membership, .. } => self.fill(
                Text::PastMembersSettled,
                &[site, &index, &raft::format_voters(frame, membership)],
            ),
            _ => return None,
        })
    }

    fn disk_event(&self, kind: &EventKind) -> Option<String> {
        let site = &self.site;
        Some(match *kind {
            EventKind::DiskLies { writes: writes @ 1.. } => {
                self.fill(Text::PastDiskLies, &[site, &writes])
            }
            EventKind::DiskForgot { writes } => {
                self.fill(Text::PastDiskLostWrites, &[site, &writes])
            }
            EventKind::Disk(DiskEvent::EntryCorrupted { index }) => {
                self.fill(Text::PastEntryCorrupted, &[site, &index])
            }
            EventKind::Disk(DiskEvent::ChecksumFailed {
                index,
                reaction: ChecksumPolicy::Repair,
            }) => self.fill(Text::PastChecksumRepair, &[site, &index]),
            EventKind::Disk(DiskEvent::EntryRepaired { index, from }) => {
                self.fill(Text::PastEntryRepaired, &[site, &index, &self.frame.replica_name(from)])
            }
            _ => return None,
        })
    }

    fn service_event(&self, kind: &EventKind) -> Option<String> {
        let frame = self.frame;
        Some(match *kind {
            EventKind::ServiceScaled { service, replicas } => self.fill(
                Text::PastServiceScaled,
                &[&frame.service_name(service), &format_replicas(self.lang, replicas.into())],
            ),
            EventKind::ServiceUpdated { service, version } => {
                self.fill(Text::PastServiceUpdated, &[&frame.service_name(service), &version])
            }
            EventKind::ServiceSettled { service, version } => {
                let is_job = frame.service(service)?.kind == ServiceKind::Job;
                let text =
                    if is_job { Text::PastServiceCompleted } else { Text::PastServiceSettled };
                self.fill(text, &[&frame.service_name(service), &version])
            }
            EventKind::ServicesSwitched { up: true } => self.fill(Text::PastServicesUp, &[]),
            EventKind::ServicesSwitched { up: false } => self.fill(Text::PastServicesDown, &[]),
            EventKind::DrainBlocked { container, node, ready, must_stay } => self.fill(
                Text::PastDrainBlocked,
                &[&frame.container_name(container), &frame.node_name(node), &ready, &must_stay],
            ),
            _ => return None,
        })
    }

    fn incident(&self, incident: &ResilienceEvent) -> Option<String> {
        let Self { frame, site, .. } = self;
        Some(match *incident {
            ResilienceEvent::TookOver { lost, .. } => {
                let text = if lost.is_zero() { Text::PastTookOver } else { Text::PastTookOverLost };
                self.fill(text, &[site, &format_duration(lost)])
            }
            ResilienceEvent::OutageEnded { length } => {
                self.fill(Text::PastOutageEnded, &[&format_duration(length)])
            }
            ResilienceEvent::Healed { remedy: Remedy::Quarantine { task, times }, .. } => {
                self.fill(Text::PastQuarantined, &[&frame.task_name(task), &times])
            }
            ResilienceEvent::Elastic(ScalingEvent::NodeRetiring { node, reason }) => {
                let text = match reason {
                    RetirementReason::Unneeded => Text::PastNodeUnneeded,
                    RetirementReason::Replaced => Text::PastNodeReplaced,
                    RetirementReason::SpotNotice => Text::PastSpotNotice,
                };
                self.fill(text, &[&frame.node_name(node)])
            }
            ResilienceEvent::Batch(event) => return self.job_event(event),
            _ => return None,
        })
    }

    fn job_event(&self, event: JobEvent) -> Option<String> {
        let frame = self.frame;
        let (text, job, value) = match event {
            JobEvent::StageBegan { job, stage: 0, tasks } => {
                (Text::PastJobArrived, job, tasks.to_string())
            }
            JobEvent::StageBegan { job, tasks, .. } => {
                (Text::PastStageBegan, job, tasks.to_string())
            }
            JobEvent::JobEnded { job, turnaround, failed: false } => {
                (Text::PastJobDone, job, format_duration(turnaround))
            }
            JobEvent::ShareReclaimed { job, tasks } => {
                (Text::PastShareReclaimed, job, tasks.to_string())
            }
            JobEvent::TaskCancelled { task, winner: Some(winner) } => {
                let [task, winner] = [task, winner].map(|id| frame.task_name(id));
                return Some(self.fill(Text::PastDuplicateCancelled, &[&task, &winner]));
            }
            _ => return None,
        };
        Some(self.fill(text, &[&job::job_name(frame, self.lang, job), &value]))
    }
}
