//! Selectors in inputs. An input is an action on a run, such as a crash, and a selector names
//! several nodes at once, for example by a label. The input applies to each selected worker in the
//! order in which they joined, and then to control nodes.

use crate::world::control::node::Replica;
use crate::world::control::plane::ControlPlane;
use crate::world::network::site::Sites;
use crate::world::setup::Setup;
use switchyard_scenario::{Input, Selector};
use switchyard_text::{Message, message};

impl Sites<'_> {
    /// Returns whether `input` names nodes by a selector.
    pub(super) fn has_selector(&self, input: &Input) -> bool {
        match input {
            Input::Partition(groups) => {
                groups.iter().flatten().any(|name| self.selector(name).is_some())
            }
            _ => input.clone().selector_mut(&|name| self.selector(name).is_some()).is_some(),
        }
    }

    /// Expands an input with a selector into inputs that name individual nodes. Returns an error if
    /// a selector matches no node in service.
    #[inline(never)]
    pub(super) fn expand_selector(&self, input: &Input) -> Result<Vec<Input>, Message> {
        if let Input::Partition(groups) = input {
            let mut named = vec![Vec::new(); groups.len()];
            for (names, group) in named.iter_mut().zip(groups) {
                for member in group {
                    names.extend(self.selected_names(member, input)?);
                }
            }
            return Ok(vec![Input::Partition(named)]);
        }
        let mut template = input.clone();
        let Some(text) = template.selector_mut(&|name| self.selector(name).is_some()).cloned()
        else {
            return Ok(Vec::new());
        };
        let for_node = |name: String| {
            let mut expanded = input.clone();
            *expanded.selector_mut(&|other| other == text)? = name;
            Some(expanded)
        };
        Ok(self.selected_names(&text, input)?.into_iter().filter_map(for_node).collect())
    }

    /// Checks an input with a selector, which is accepted if it is valid for at least one node: a
    /// zone can crash although one of its nodes is already down.
    #[inline(never)]
    pub(super) fn check_selected(
        &self,
        input: &Input,
        check: impl Fn(&Input) -> Result<(), Message>,
    ) -> Result<(), Message> {
        let mut verdict = Ok(());
        for expanded in self.expand_selector(input)? {
            verdict = check(&expanded);
            if verdict.is_ok() {
                break;
            }
        }
        verdict
    }

    /// Parses `text` as a selector. Returns `None` for the name of a worker, and for a plain name
    /// that selects nothing.
    fn selector<'a>(&self, text: &'a str) -> Option<Selector<'a>> {
        let selector = Selector::parse(text)?;
        if self.workers.contains_name(text) {
            return None;
        }

        let is_known = matches!(selector, Selector::Label(..))
            || self.workers.iter().any(|worker| {
                selector.matches(&worker.attributes.group, &worker.attributes.labels)
            })
            || self.control_plane.selected_control_nodes(selector, self.setup).next().is_some();
        is_known.then_some(selector)
    }

    /// Returns the names of the workers in service that `text` selects. The name of a worker is not
    /// a selector.
    pub fn selected_workers(self, text: &str) -> impl Iterator<Item = String> {
        self.selector(text).into_iter().flat_map(move |selector| {
            self.workers
                .iter()
                .filter(move |worker| {
                    !worker.removed
                        && selector.matches(&worker.attributes.group, &worker.attributes.labels)
                })
                .map(|worker| worker.name.to_string())
        })
    }

    /// Returns the names of the nodes that `text` refers to in `input`. A text that is not a
    /// selector is returned as it is.
    fn selected_names(&self, text: &str, input: &Input) -> Result<Vec<String>, Message> {
        let Some(selector) = self.selector(text) else { return Ok(vec![text.to_owned()]) };
        let mut names: Vec<_> = self.selected_workers(text).collect();
        // Control nodes are selected only for faults that apply to them in the same way as to
        // workers.
        if input.applies_to_any_node() {
            names.extend(self.control_plane.selected_control_nodes(selector, self.setup));
        }

        match (names.is_empty(), selector) {
            (false, _) => Ok(names),
            (true, Selector::Label(..)) => {
                Err(message!("no node has the label {text:?}", "没有节点带有标签“{text}”"))
            }
            (true, Selector::Name(_)) => {
                Err(message!("there is no node {text:?}", "没有节点“{text}”"))
            }
        }
    }
}

impl ControlPlane {
    fn selected_control_nodes(
        &self,
        selector: Selector,
        setup: &Setup,
    ) -> impl Iterator<Item = String> {
        let replicas = self.nodes.iter().filter_map(|node| node.replica.as_deref());
        let region = |replica: &Replica| {
            Some(setup.regions[replica.region.index()].as_str()).filter(|name| !name.is_empty())
        };
        replicas
            .filter(move |replica| selector.matches_control(region(replica)))
            .map(|replica| replica.name.to_string())
    }
}
