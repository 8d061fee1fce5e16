//! The selection, which all views share.
//!
//! Whatever a view draws says what it is about, in its `data-about` attribute: a word for each thing, as [`about_attribute`] spells
//! it. The selection is one rule of style for these words. So a view marks what is selected without being drawn anew, and
//! a new view takes part by saying what its marks are about.

use switchyard::ids::{ContainerId, NodeId, ReplicaId, Seq, ServiceId, TaskId};
use switchyard::trace::{Event, Site};
use switchyard::view::EntryView;
use switchyard_picture::timeline;
use switchyard_picture::wording::container::service_of;

/// What is selected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Selection {
    /// What the inspector looks at.
    pub selected: Selected,
    /// The event that was picked.
    pub event: Option<Seq>,
}

impl Selection {
    /// True when a mark about these things is selected.
    pub fn matches_about(&self, words: &str) -> bool {
        self.words().any(|word| words.split(' ').any(|other| other == word))
    }

    /// The style of everything that is about what is selected.
    pub fn style(&self) -> String {
        const OUTLINED: [&str; 7] = [".chip", ".first", ".run", ".crate", ".pod", ".cell", ".reign"];
        const HIGHLIGHTED: [&str; 6] = [".event", "tr", ".who", ".lane", ".gantt-names span", ".spacetime-names span"];
        let mut style = String::new();
        for word in self.words() {
            let all = |families: &[&str]| {
                let each = families.iter().map(|family| format!("{family}[data-about~=\"{word}\"]"));
                each.collect::<Vec<_>>().join(",")
            };
            style.push_str(&format!(
                "{}{{outline:2px solid var(--accent)!important;outline-offset:1px}}",
                all(&OUTLINED)
            ));
            style.push_str(&format!("{}{{background:var(--accent-wash)}}", all(&HIGHLIGHTED)));
            style.push_str(&format!("{}{{stroke:var(--ink);stroke-width:2}}", all(&[".span"])));
        }
        style
    }

    /// The words of what is selected.
    fn words(&self) -> impl Iterator<Item = String> {
        let event = self.event.map(|event| format!("event-{}", event.0));
        word(self.selected).into_iter().chain(event)
    }
}

/// The word for a subject, for a `data-about` attribute; the whole system has none.
pub fn about_attribute(subject: Selected) -> Option<String> {
    word(subject)
}

fn word(subject: Selected) -> Option<String> {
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

/// The subject of a word.
pub fn parse_about(word: &str) -> Option<Selected> {
    let Some((kind, number)) = word.split_once('-') else {
        return match word {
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

/// Everything that an event is about.
pub fn about_event(event: &Event) -> String {
    let place = match event.site {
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
        place.filter(|place| Some(*place) != node),
    ];
    let mut words = vec![format!("event-{}", event.seq.0)];
    words.extend(subjects.into_iter().flatten().filter_map(word));
    words.join(" ")
}

/// Everything that an entry of a log is about, most telling first.
pub fn about_entry(entry: &EntryView) -> String {
    let subjects = [
        entry.task.map(Selected::Task),
        entry.container.map(Selected::Container),
        entry.service.map(Selected::Service),
        entry.node.map(Selected::Worker),
    ];
    subjects.into_iter().flatten().filter_map(word).collect::<Vec<_>>().join(" ")
}

/// What the inspector looks at.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Selected {
    /// The system as a whole.
    #[default]
    System,
    /// Where tasks enter.
    Gateway,
    /// Ledger and dispatcher.
    Control,
    /// One node of a replicated control plane.
    Replica(ReplicaId),
    /// A worker.
    Worker(NodeId),
    /// A task.
    Task(TaskId),
    /// A service.
    Service(ServiceId),
    /// One of its containers.
    Container(ContainerId),
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::ids::{NodeId, TaskId};

    #[test]
    fn words_lead_back_to_their_subjects() {
        for subject in [Selected::Gateway, Selected::Control, Selected::Worker(NodeId(12)), Selected::Task(TaskId(7))] {
            assert_eq!(about_attribute(subject).and_then(|word| parse_about(&word)), Some(subject));
        }
        assert_eq!(parse_about("event-3"), None);
        assert_eq!(parse_about("nothing"), None);
        assert_eq!(about_attribute(Selected::System), None);
    }

    #[test]
    fn a_selection_touches_what_says_the_same_word_and_nothing_longer() {
        let selection = Selection { selected: Selected::Task(TaskId(1)), event: Some(Seq(4)) };
        assert!(selection.matches_about("event-9 task-1"));
        assert!(selection.matches_about("event-4"));
        assert!(!selection.matches_about("task-12 worker-1 event-40"));
        assert!(!Selection::default().matches_about("task-1"));
        assert!(selection.style().contains(".chip[data-about~=\"task-1\"]"));
        assert_eq!(Selection::default().style(), "");
    }
}
