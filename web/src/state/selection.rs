//! The selection, which all views share.
//!
//! Each element lists its subjects (the tasks, nodes and other items that it is about) in a
//! `data-about` attribute, with one token per subject as returned by [`data_about_token`]. The
//! selection is applied as CSS rules that match these tokens. Views therefore highlight it without
//! re-rendering, and a new view only needs to set the attribute.

use switchyard_api::ids::{ContainerId, NodeId, ReplicaId, Seq, ServiceId, TaskId};
use switchyard_api::trace::{Event, Site};
use switchyard_view::timeline;
use switchyard_view::wording::container::service_of;

/// The selected item and the selected event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Selection {
    /// The item shown in the inspector (the details panel).
    pub selected: SelectedItem,
    /// The sequence number of the trace event that was picked.
    pub event: Option<Seq>,
}

impl Selection {
    /// Returns whether the `data-about` value `tokens` names something that is selected.
    pub fn matches_about(&self, tokens: &str) -> bool {
        self.tokens().any(|token| tokens.split(' ').any(|other| other == token))
    }

    /// Returns the CSS rules that highlight every element related to the selection.
    pub fn style(&self) -> String {
        const OUTLINED: [&str; 6] = [".chip", ".first", ".crate", ".pod", ".cell", ".reign"];
        const HIGHLIGHTED: [&str; 5] =
            [".event", "tr", ".term-row", ".gantt-names span", ".spacetime-names span"];
        let mut style = String::new();
        for token in self.tokens() {
            let selector_list = |selectors: &[&str]| {
                let matching =
                    selectors.iter().map(|selector| format!("{selector}[data-about~=\"{token}\"]"));
                matching.collect::<Vec<_>>().join(",")
            };
            style.push_str(&format!(
                "{}{{outline:2px solid var(--accent)!important;outline-offset:1px}}",
                selector_list(&OUTLINED)
            ));
            style.push_str(&format!(
                "{}{{background:var(--accent-wash)}}",
                selector_list(&HIGHLIGHTED)
            ));
            style.push_str(&format!(
                "{}{{stroke:var(--ink);stroke-width:2}}",
                selector_list(&[".span"])
            ));
        }
        style
    }

    /// Returns the `data-about` tokens of the selection.
    fn tokens(&self) -> impl Iterator<Item = String> {
        let event = self.event.map(|event| format!("event-{}", event.0));
        subject_token(self.selected).into_iter().chain(event)
    }
}

/// Returns the `data-about` token for `subject`, or `None` for the whole system.
pub fn data_about_token(subject: SelectedItem) -> Option<String> {
    subject_token(subject)
}

fn subject_token(subject: SelectedItem) -> Option<String> {
    Some(match subject {
        SelectedItem::System => return None,
        SelectedItem::Gateway => "gateway".to_owned(),
        SelectedItem::Control => "ledger".to_owned(),
        SelectedItem::Replica(id) => format!("control-{}", id.0),
        SelectedItem::Worker(id) => format!("worker-{}", id.0),
        SelectedItem::Task(id) => format!("task-{}", id.0),
        SelectedItem::Service(id) => format!("service-{}", id.0),
        SelectedItem::Container(id) => format!("container-{}", id.0),
    })
}

/// Parses a `data-about` token into its subject.
pub fn parse_data_about_token(token: &str) -> Option<SelectedItem> {
    let Some((kind, number)) = token.split_once('-') else {
        return match token {
            "gateway" => Some(SelectedItem::Gateway),
            "ledger" => Some(SelectedItem::Control),
            _ => None,
        };
    };
    let number: u32 = number.parse().ok()?;
    Some(match kind {
        "control" => SelectedItem::Replica(ReplicaId(number as u8)),
        "worker" => SelectedItem::Worker(NodeId(number as u16)),
        "task" => SelectedItem::Task(TaskId(number)),
        "service" => SelectedItem::Service(ServiceId(number as u16)),
        "container" => SelectedItem::Container(ContainerId(number)),
        _ => return None,
    })
}

/// Returns the `data-about` value that lists `event` and all its subjects.
pub fn data_about_for_event(event: &Event) -> String {
    let site = match event.site {
        Site::Client(_) => None,
        Site::Gateway => Some(SelectedItem::Gateway),
        Site::Control(id) => Some(SelectedItem::Replica(id)),
        Site::Worker(id) => Some(SelectedItem::Worker(id)),
    };
    let node = timeline::affected_worker(event).map(SelectedItem::Worker);
    let subjects = [
        event.kind.task().map(SelectedItem::Task),
        event.kind.container().map(SelectedItem::Container),
        service_of(&event.kind).map(SelectedItem::Service),
        node,
        site.filter(|site| Some(*site) != node),
    ];
    let mut tokens = vec![format!("event-{}", event.seq.0)];
    tokens.extend(subjects.into_iter().flatten().filter_map(subject_token));
    tokens.join(" ")
}

/// An item that the inspector can show.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SelectedItem {
    /// The system as a whole.
    #[default]
    System,
    /// The gateway, through which tasks enter the system.
    Gateway,
    /// The control plane's ledger (its record of all tasks) and dispatcher.
    Control,
    /// One node of a replicated control plane.
    Replica(ReplicaId),
    /// A worker.
    Worker(NodeId),
    /// A task.
    Task(TaskId),
    /// A service.
    Service(ServiceId),
    /// A container of a service.
    Container(ContainerId),
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::ids::{NodeId, TaskId};

    #[test]
    fn about_tokens_round_trip() {
        for subject in [
            SelectedItem::Gateway,
            SelectedItem::Control,
            SelectedItem::Worker(NodeId(12)),
            SelectedItem::Task(TaskId(7)),
        ] {
            assert_eq!(
                data_about_token(subject).and_then(|token| parse_data_about_token(&token)),
                Some(subject)
            );
        }
        assert_eq!(parse_data_about_token("event-3"), None);
        assert_eq!(parse_data_about_token("nothing"), None);
        assert_eq!(data_about_token(SelectedItem::System), None);
    }

    #[test]
    fn selection_matches_whole_tokens_only() {
        let selection = Selection { selected: SelectedItem::Task(TaskId(1)), event: Some(Seq(4)) };
        assert!(selection.matches_about("event-9 task-1"));
        assert!(selection.matches_about("event-4"));
        assert!(!selection.matches_about("task-12 worker-1 event-40"));
        assert!(!Selection::default().matches_about("task-1"));
        assert!(selection.style().contains(".chip[data-about~=\"task-1\"]"));
        assert_eq!(Selection::default().style(), "");
    }
}
