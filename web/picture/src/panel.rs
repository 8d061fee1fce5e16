//! The table of panels: their keys in links and embeds, their labels, and the runs that each applies to.

use crate::text::Text;
use switchyard::session::Session;

/// A panel under the stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    /// Who waits where.
    Queues,
    /// What ran when.
    #[default]
    Gantt,
    /// Figures.
    Metrics,
    /// What happened, in words.
    Events,
    /// The logs of the control nodes.
    Log,
    /// Who led when.
    Terms,
    /// Space and time: who sent what to whom, and what came of what.
    Lanes,
    /// What runs, and what waits for what.
    Services,
    /// Which tasks wait for which.
    Graph,
    /// Clients, detection, healing, alarms, availability.
    Resilience,
}

impl Tab {
    /// All, in the order of the strip.
    pub const ALL: [Self; 10] = [
        Self::Resilience,
        Self::Services,
        Self::Graph,
        Self::Log,
        Self::Terms,
        Self::Lanes,
        Self::Queues,
        Self::Gantt,
        Self::Metrics,
        Self::Events,
    ];

    /// Its key, for ids and tests.
    #[must_use]
    pub fn key(self) -> &'static str {
        match self {
            Self::Queues => "queues",
            Self::Gantt => "gantt",
            Self::Metrics => "metrics",
            Self::Events => "events",
            Self::Log => "log",
            Self::Terms => "terms",
            Self::Lanes => "lanes",
            Self::Services => "services",
            Self::Graph => "graph",
            Self::Resilience => "resilience",
        }
    }

    /// What the strip calls it.
    #[must_use]
    pub fn label(self) -> Text {
        match self {
            Self::Queues => Text::Queues,
            Self::Gantt => Text::Gantt,
            Self::Metrics => Text::Metrics,
            Self::Events => Text::Events,
            Self::Log => Text::Log,
            Self::Terms => Text::Terms,
            Self::Lanes => Text::Lanes,
            Self::Services => Text::Services,
            Self::Graph => Text::Graph,
            Self::Resilience => Text::Resilience,
        }
    }
}

/// The tab to open a run with: the one that is open, unless it has nothing to show or the run is about something else.
#[must_use]
pub fn fitting(open: Tab, session: &Session) -> Tab {
    let view = session.view();
    // A lesson on consensus alone has nothing to show in a chart of tasks, and a run without a replicated control plane
    // nothing in a log.
    let [replicated, working] = [!view.control.is_empty(), !view.workers.is_empty()];
    let hosting = !view.services.is_empty();
    let tab = match open {
        Tab::Events => Tab::Events,
        _ if view.metrics.resilience.is_some() => Tab::Resilience,
        _ if view.metrics.elastic.is_some() => Tab::Metrics,
        _ if hosting && view.classes.is_empty() => Tab::Services,
        _ if session.has_graph() => Tab::Graph,
        Tab::Services if !hosting => Tab::Gantt,
        Tab::Graph | Tab::Resilience => Tab::Gantt,
        Tab::Log | Tab::Terms if !replicated => Tab::Gantt,
        tab => tab,
    };
    match tab {
        Tab::Queues | Tab::Gantt | Tab::Metrics if replicated && !working => Tab::Log,
        tab => tab,
    }
}
