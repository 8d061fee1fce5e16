//! The rules of verbs on services.

use super::node::allowed_command;
use super::{ActionContext, refuse};
use crate::state::command::Command;
use crate::state::selection::Selected;
use switchyard::scenario::{Image, Input, Rollout};
use switchyard::view::ServiceView;
use switchyard_picture::text::Text;

fn selected_service<'a>(s: &ActionContext<'a>) -> Result<&'a ServiceView, String> {
    let service = match s.selected {
        Selected::Service(id) => s.frame.service(id),
        _ => None,
    };
    service.ok_or_else(|| s.lang.translate(Text::SelectServiceFirst).to_owned())
}

/// One container more, or one fewer.
pub(super) fn scale(s: &ActionContext, by: i16) -> Result<Command, String> {
    let service = selected_service(s)?;
    match service.desired.checked_add_signed(by) {
        Some(replicas) => allowed_command(s, Input::Scale { service: service.name.clone(), replicas }),
        None => refuse(s, Text::NoContainers),
    }
}

/// The selected service gets its image anew, as the next version: its containers are replaced a few at a time.
pub(super) fn roll_out(s: &ActionContext) -> Result<Command, String> {
    let service = selected_service(s)?;
    let image = Image { name: service.image.clone(), size: 0.0 };
    allowed_command(s, Input::Update(Rollout { service: service.name.clone(), image, fails: None }))
}
