//! The names of the inputs that an exercise allows.

use crate::text::Text;

/// Returns the label for the input that scenario scripts call `name`.
/*>>allowed_input_label*/ pub fn label(name: &str) -> Option<Text> {
    Some(match name {
        "crash" => Text::Crash,
        "restart" => Text::Restart,
        "pause" => Text::Freeze,
        "resume" => Text::Resume,
        "timeout" => Text::TimeOut,
        "isolate" => Text::Isolate,
        "remove_node" => Text::Remove,
        "partition" => Text::Halves,
        "heal" => Text::HealAll,
        "set_queue" => Text::QueueDiscipline,
        "set_balance" => Text::Balancer,
        "set_place" => Text::PlacementRule,
        _ => return None,
    })
}
