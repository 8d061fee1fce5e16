//! The selection, which all views share.
//!
//! Each element lists its subjects in a `data-about` attribute, with one token per subject as
//! returned by [`about_attribute`]. The selection is applied as CSS rules that match these tokens.
//! Views therefore highlight it without re-rendering, and a new view only needs to set the
//! attribute.

use switchyard::ids::{ContainerId, NodeId, ReplicaId, Seq, ServiceId, TaskId};
use switchyard::trace::{Event, Site};
use switchyard::view::EntryView;
use switchyard_picture::timeline;
use switchyard_picture::wording::container::service_of;

/// The selected item and the selected event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Selection {
    /// The item shown in the inspector.
    pub selected: Selected,
    /// The event that was picked.
    pub event: Option<Seq>,
}

impl Selection {
    /// Returns whether the `data-about` value `tokens` names something that is selected.
    pub fn matches_about(&self, tokens: &str) -> bool {
        self.tokens().any(|token| tokens.split(' ').any(|other| other == token))
    }

    /// Returns the CSS rules that highlight every element related to the selection.
    pub fn style(&self) -> String {
        const OUTLINED: [&str; 7] =
            [".chip", ".first", ".run", ".crate", ".pod", ".cell", ".reign"];
        const HIGHLIGHTED: [&str; 6] =
            [".event", "tr", ".who", ".lane", ".gantt-names span", ".spacetime-names span"];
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
/*>>data_about_token*/ pub fn about_attribute(subject: Selected) -> Option<String> {
    subject_token(subject)
}

fn subject_token(subject: Selected) -> Option<String> {
    Some(match subject {
        Selected::System => return None,
        Selected::Gateway => "gateway".to_owned(),
        Selected::Control => "ledger".to_owned(),
        Selected::Replica(id) => format!("control-{}", id.0),
        Selected::Worker(id) => format!("worker-{}", id.0),
        Selected::Task(id) => format!("task-{}", id.0),
        Selected::Service(id) => format!("service-{}", id.0),
        Selected::Container(id) => format!("container-{}", id.0),
    })
}

/// Parses a `data-about` token into its subject.
/*>>parse_data_about_token*/ pub fn parse_about(token: &str) -> Option<Selected> {
    let Some((kind, number)) = token.split_once('-') else {
        return match token {
            "gateway" => Some(Selected::Gateway),
            "ledger" => Some(Selected::Control),
            _ => None,
        };
    };
    let number: u32 = number.parse().ok()?;
    Some(match kind {
        "control" => Selected::Replica(ReplicaId(number as u8)),
        "worker" => Selected::Worker(NodeId(number as u16)),
        "task" => Selected::Task(TaskId(number)),
        "service" => Selected::Service(ServiceId(number as u16)),
        "container" => Selected::Container(ContainerId(number)),
        _ => return None,
    })
}

/// Returns the `data-about` value that lists `event` and all its subjects.
/*>>data_about_for_event*/ pub fn about_event(event: &Event) -> String {
    let site = match event.site {
        Site::Client(_) => None,
        Site::Gateway => Some(Selected::Gateway),
        Site::Control(id) => Some(Selected::Replica(id)),
        Site::Worker(id) => Some(Selected::Worker(id)),
    };
    let node = timeline::node_of(event).map(Selected::Worker);
    let subjects = [
        event.kind.task().map(Selected::Task),
        event.kind.container().map(Selected::Container),
        service_of(&event.kind).map(Selected::Service),
        node,
        site.filter(|site| Some(*site) != node),
    ];
    let mut tokens = vec![format!("event-{}", event.seq.0)];
    tokens.extend(subjects.into_iter().flatten().filter_map(subject_token));
    tokens.join(" ")
}

/// Returns the `data-about` value that lists a log entry's subjects, most relevant first.
/*>>data_about_for_log_entry*/ pub fn about_entry(entry: &EntryView) -> String {
    let subjects = [
        entry.task.map(Selected::Task),
        entry.container.map(Selected::Container),
        entry.service.map(Selected::Service),
        entry.node.map(Selected::Worker),
    ];
    subjects.into_iter().flatten().filter_map(subject_token).collect::<Vec<_>>().join(" ")
}

/// An item that the inspector can show.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
/*>>SelectedItem*/ pub enum Selected {
    /// The system as a whole.
    #[default]
    System,
    /// The gateway, through which tasks enter the system.
    Gateway,
    /// The control plane's task ledger and dispatcher.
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
    use switchyard::ids::{NodeId, TaskId};

    #[test]
    fn about_tokens_round_trip() {
        for subject in [
            Selected::Gateway,
            Selected::Control,
            Selected::Worker(NodeId(12)),
            Selected::Task(TaskId(7)),
        ] {
            assert_eq!(
                about_attribute(subject).and_then(|token| parse_about(&token)),
                Some(subject)
            );
        }
        assert_eq!(parse_about("event-3"), None);
        assert_eq!(parse_about("nothing"), None);
        assert_eq!(about_attribute(Selected::System), None);
    }

    #[test]
    fn selection_matches_whole_tokens_only() {
        let selection = Selection { selected: Selected::Task(TaskId(1)), event: Some(Seq(4)) };
        assert!(selection.matches_about("event-9 task-1"));
        assert!(selection.matches_about("event-4"));
        assert!(!selection.matches_about("task-12 worker-1 event-40"));
        assert!(!Selection::default().matches_about("task-1"));
        assert!(selection.style().contains(".chip[data-about~=\"task-1\"]"));
        assert_eq!(Selection::default().style(), "");
    }
}
