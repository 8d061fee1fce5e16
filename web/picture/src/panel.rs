//! The table of panels.
//!
//! A panel is a file in `web/src/panels/` with a function `panel(&Scene) -> Html`, a line of [`panels!`](crate::panels), and
//! its texts. The strip, the palette, links and the `views` of an embed are made from the table.

use crate::frame::Frame;
use crate::still::Kind;
use crate::text::Text;
use switchyard::session::Session;

/// Hands the table to the macro `$make`: this crate makes [`Tab`] of it, and the page the match that draws a panel.
///
/// The lines are in the order of the strip. Each has a name, which is also that of its label in [`Text`]; its key; its module;
/// the runs that it applies to; and the kind of still that stands in for it.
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
    ($($name:ident $key:literal $module:ident $applies:ident $still:ident;)*) => {
        /// A panel under the stage.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Tab {
            $(#[doc = $key] $name,)*
        }

        impl Tab {
            /// All, in the order of the strip.
            pub const ALL: [Self; [$($key),*].len()] = [$(Self::$name),*];

            /// Its key, for links, ids and tests.
            pub fn key(self) -> &'static str {
                match self { $(Self::$name => $key,)* }
            }

            /// What the strip calls it.
            pub fn label(self) -> Text {
                match self { $(Self::$name => Text::$name,)* }
            }

            /// True when the run has something to show in it.
            pub fn applies(self, frame: &Frame) -> bool {
                match self { $(Self::$name => $applies(frame),)* }
            }

            /// The still figure of an embed that shows this panel alone.
            pub fn still(self) -> Kind {
                match self { $(Self::$name => Kind::$still,)* }
            }
        }
    };
}

panels!(tabs);

impl Tab {
    /// The panel with this key.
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

/// The tab to open a run with: the one that is open, unless it has nothing to show or the run is about something else.
pub fn initial_tab(open: Tab, session: &Session) -> Tab {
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
