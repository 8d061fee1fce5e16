//! Converts between the targets of the diagram, which index the run's topology, and the parts that
//! have controls, which index the edited system.

use crate::browser;
use crate::modes::builder::state::{BuildRequest, BuilderState, SystemPart};
use crate::state::{Command, Scene, filter_callback};
use std::rc::Rc;
use switchyard_api::system::Topology;
use switchyard_view::builder::TieredSystem;
use switchyard_view::pictures::ClickAction;
use yew::Callback;

/// Returns the callback that opens the controls of a card, an edge or a step of the chain.
pub(super) fn on_select(scene: &Scene, state: &BuilderState) -> Callback<ClickAction> {
    let topology = scene.frame.system().map(|frame| frame.history().topology.clone());
    let system = Rc::clone(&state.system);
    filter_callback(&scene.emit, move |target| {
        let part = part_of(target, topology.as_ref()?, &system)?;
        // With the keyboard, the controls are many tab stops away.
        if browser::focus_matches(":focus-visible") {
            browser::focus_soon("builder-side".to_owned());
        }
        Some(Command::to_mode(BuildRequest::Select(part)))
    })
}

/// Returns the card or edge whose controls are shown.
pub(super) fn selected_target(scene: &Scene, state: &BuilderState) -> Option<ClickAction> {
    let topology = &scene.frame.system()?.history().topology;
    let tiers = (0..topology.tiers.len()).map(ClickAction::Tier);
    let edges = (0..topology.edges.len()).map(ClickAction::Edge);
    let mut targets = tiers.chain(edges).chain([ClickAction::Clients]);
    targets.find(|target| part_of(*target, topology, &state.system) == Some(state.selected))
}

fn part_of(target: ClickAction, topology: &Topology, system: &TieredSystem) -> Option<SystemPart> {
    match target {
        ClickAction::Clients => Some(SystemPart::Clients),
        ClickAction::Tier(index) => {
            let source = topology.tiers.get(index)?.endpoints.first();
            let tier = source.map_or(0, |source| system.tier_of(*source));
            (tier < system.tiers.len()).then_some(SystemPart::Tier(tier))
        }
        ClickAction::Edge(index) => {
            let edge = topology.edges.get(index)?;
            let caller = edge.call.map(|(source, _)| system.tier_of(source));
            Some(SystemPart::Call { caller, callee: system.tier_of(edge.callee) })
        }
        _ => None,
    }
}
