//! The names of the inputs that an exercise allows.

use crate::text::Text;

/// Returns the label for the input that scenario scripts call `name`.
pub fn allowed_input_label(name: &str) -> Option<Text> {
    Some(match name {
        "crash" => Text::Crash,
        "restart" => Text::Restart,
        "pause" => Text::PauseNode,
        "resume" => Text::Resume,
        "timeout" => Text::ForceElectionTimeout,
        "isolate" => Text::Isolate,
        "remove_node" => Text::Remove,
        "partition" => Text::PartitionInHalf,
        "heal" => Text::HealAll,
        "set_queue" => Text::QueueDiscipline,
        "set_balance" => Text::Balancer,
        "set_place" => Text::PlacementRule,
        "submit" => Text::SendTask,
        "read" => Text::GameRead,
        "drop" => Text::GameDropMessage,
        "delay" => Text::GameDelayMessage,
        _ => return None,
    })
}
