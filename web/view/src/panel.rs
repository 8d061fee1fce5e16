//! The table of the web page's tabbed panels.
//!
//! A panel consists of a file in `web/src/panels/` with a function `panel(&Scene) -> Html`, a line
//! in [`panels!`](crate::panels), and its texts. The tab bar, the command palette, share links and
//! the `views` option of an embed are generated from the table.

use crate::frame::Frame;
use crate::still::FigureKind;
use crate::text::Text;
use switchyard_api::session::Session;

/// Passes the table of panels to the macro `$make`. This crate generates [`Tab`] from it, and the
/// web page generates the `match` that renders a panel.
///
/// The lines are in tab order. Each has the variant name, which is also the name of its label in
/// [`Text`]; a string key; the module; a predicate for the runs that the panel applies to; and the
/// kind of static figure that substitutes for it. `Stage` is the cluster diagram, `Lanes` the
/// space-time diagram, and `Graph` the task dependency graph.
#[macro_export]
macro_rules! panels {
    ($make:ident) => {
        $make! {
            Resilience "resilience" resilience has_resilience Charts;
            Services "services" services has_services Stage;
            Graph "graph" graph has_graph Stage;
            Log "log" log is_replicated Log;
            Terms "terms" terms is_replicated Stage;
            Lanes "lanes" space_time always Lanes;
            Queues "queues" queues has_tasks Stage;
            Gantt "gantt" gantt has_tasks Gantt;
            Metrics "metrics" metrics always Charts;
            Events "events" events always Stage;
        }
    };
}

macro_rules! tabs {
    ($($name:ident $key:literal $module:ident $applies:ident $figure_kind:ident;)*) => {
        /// A tabbed panel below the cluster diagram.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Tab {
            $(#[doc = $key] $name,)*
        }

        impl Tab {
            /// All panels, in tab order.
            pub const ALL: [Self; [$($key),*].len()] = [$(Self::$name),*];

            /// Returns the string key used in links, element IDs and tests.
            pub fn key(self) -> &'static str {
                match self { $(Self::$name => $key,)* }
            }

            /// Returns the label of the tab.
            pub fn label(self) -> Text {
                match self { $(Self::$name => Text::$name,)* }
            }

            /// Returns whether the run has anything to show in this panel.
            pub fn applies(self, frame: &Frame) -> bool {
                match self { $(Self::$name => $applies(frame),)* }
            }

            /// Returns the kind of static figure for an embed that shows only this panel.
pub fn still(self) -> FigureKind {
                match self { $(Self::$name => FigureKind::$figure_kind,)* }
            }
        }
    };
}

panels!(tabs);

impl Tab {
    /// Returns the panel with this `key`.
    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|tab| tab.key() == key)
    }
}

#[allow(clippy::derivable_impls, reason = "the table has no place for the attribute")]
impl Default for Tab {
    fn default() -> Self {
        Self::Gantt
    }
}

/// Returns the tab with which to open a run. The `open` tab is kept unless it has nothing to show
/// or another tab suits the run's topic better.
pub fn initial_tab(open: Tab, session: &Session) -> Tab {
    let view = session.view();
    // A consensus-only run has nothing to show in the task charts, and a run without a replicated
    // control plane has no log.
    let replicated = !view.control.is_empty();
    let has_workers = !view.workers.is_empty();
    let runs_services = !view.services.is_empty();
    let has_task_classes = !view.classes.is_empty();
    let tab = match open {
        Tab::Events => Tab::Events,
        // A run with clients, a failure detector, self-healing or redundancy.
        _ if view.metrics.resilience.is_some() => Tab::Resilience,
        // A run with autoscalers or sharded data.
        _ if view.metrics.elastic.is_some() => Tab::Metrics,
        _ if runs_services && !has_task_classes => Tab::Services,
        _ if session.has_graph() => Tab::Graph,
        Tab::Services if !runs_services => Tab::Gantt,
        Tab::Graph | Tab::Resilience => Tab::Gantt,
        Tab::Log | Tab::Terms if !replicated => Tab::Gantt,
        tab => tab,
    };
    match tab {
        Tab::Queues | Tab::Gantt | Tab::Metrics if replicated && !has_workers => Tab::Log,
        tab => tab,
    }
}

fn always(_: &Frame) -> bool {
    true
}

fn has_resilience(frame: &Frame) -> bool {
    frame.view.metrics.resilience.is_some()
}

fn has_services(frame: &Frame) -> bool {
    !frame.view.services.is_empty()
}

fn has_graph(frame: &Frame) -> bool {
    frame.session().has_graph()
}

fn is_replicated(frame: &Frame) -> bool {
    !frame.view.control.is_empty()
}

fn has_tasks(frame: &Frame) -> bool {
    frame.view.services.is_empty() || !frame.view.classes.is_empty()
}
