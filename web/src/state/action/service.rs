//! Commands for the user's actions on services (groups of replicated containers). An action that
//! the simulation would not allow now returns the reason as an error.

use super::node::command_if_allowed;
use super::{ActionContext, unavailable};
use crate::state::command::Command;
use crate::state::selection::SelectedItem;
use switchyard_api::scenario::{Image, Input, Rollout};
use switchyard_api::view::ServiceView;
use switchyard_view::text::Text;

fn selected_service<'a>(context: &ActionContext<'a>) -> Result<&'a ServiceView, String> {
    let service = match context.selected {
        SelectedItem::Service(id) => context.frame.service(id),
        _ => None,
    };
    service.ok_or_else(|| context.lang.translate(Text::SelectServiceFirst).to_owned())
}

/// Changes the desired replica count of the selected service by `delta`.
pub(super) fn scale(context: &ActionContext, delta: i16) -> Result<Command, String> {
    let service = selected_service(context)?;
    match service.desired.checked_add_signed(delta) {
        Some(replicas) => {
            command_if_allowed(context, Input::Scale { service: service.name.clone(), replicas })
        }
        None => unavailable(context, Text::NoContainers),
    }
}

/// Starts a rolling update of the selected service to a new version with the same image.
pub(super) fn roll_out(context: &ActionContext) -> Result<Command, String> {
    let service = selected_service(context)?;
    let image = Image { name: service.image.clone(), size: 0.0 };
    // With `fails: None`, no failures are injected into the new containers.
    command_if_allowed(
        context,
        Input::Update(Rollout { service: service.name.clone(), image, fails: None }),
    )
}
