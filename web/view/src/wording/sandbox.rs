//! The headline and the button of the sandbox, in the terms of its protocol.

use crate::frame::Frame;
use crate::text::Text;
use switchyard_api::scenario::model::Model;
use switchyard_api::view::View;

/// Returns the headline of an untouched sandbox, which says when a task may run.
pub fn headline(frame: &Frame) -> Text {
    match frame.view.protocol.map(|protocol| protocol.key) {
        _ if !frame.protocol_frames.is_empty() => Text::SandboxCompared,
        Some("paxos") => Text::SandboxPaxos,
        Some("multi_paxos") => Text::SandboxMultiPaxos,
        Some("zab") => Text::SandboxZab,
        Some("vr") => Text::SandboxVr,
        Some("primary_backup") => Text::SandboxPrimaryBackup,
        _ => Text::SandboxRaft,
    }
}

/// Returns the label of the button that crashes the node which leads.
pub fn crash_leader_label(view: &View) -> Text {
    match view.protocol.map(|protocol| protocol.key) {
        Some("paxos") => Text::CrashLockHolder,
        Some("vr" | "primary_backup") => Text::CrashPrimary,
        _ => Text::CrashLeaderButton,
    }
}

/// Returns the label of the button that sends a task or, in a scenario without a workload, a write.
pub fn send_label(model: &Model) -> Text {
    if model.sources().next().is_some() { Text::SendTask } else { Text::SendWrite }
}
