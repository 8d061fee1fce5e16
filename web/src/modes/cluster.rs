//! The reader's own Kubernetes cluster: why a pod is pending, what if, how much more fits, what a repacking frees.
//!
//! The background worker reads the files, keeps the cluster and answers; the page's program only draws answers. Nothing of
//! the files is sent, stored or written into the address.
//!
//! | module | what it is |
//! | --- | --- |
//! | [`crate::background::cluster`] | questions and answers |
//! | `choices` | what the reader has chosen, and the question that follows from it |
//! | `view`, `head` | the component that asks and waits; its tabs and its buttons |
//! | `why`, `what_if`, `capacity`, `share` | the answers |
//! | `parts`, `chinese` | what those have in common; the core's phrases in Chinese |

mod choices;
mod chinese;
mod parts;
mod why;
mod what_if;
mod capacity;
mod share;
mod head;
mod view;

use crate::browser;
use crate::state::Scene;
use crate::state::cluster::ClusterDump;
use switchyard_picture::actions::Action;
use yew::{Html, html};

/// The view, in the place of the stage.
pub fn cluster(scene: &Scene, dump: &ClusterDump) -> Html {
    html! { <view::View scene={scene.clone()} dump={dump.clone()} /> }
}

/// False for the keys of a run while a cluster hides it: arrows and the space bar then scroll.
pub fn allows_shortcut(action: &Action) -> bool {
    !browser::element_exists("cluster") || ["help", "palette", "language", "share", "back"].contains(&action.key)
}
