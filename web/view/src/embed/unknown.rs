//! Finds the parameters in a figure's address that mean nothing, and are probably misspelt.

use super::variants;
use switchyard_api::hint::{nearest_word, truncate_for_message};
use switchyard_text::{Message, message, suggestion_suffix};

/// The attributes of a figure that do not describe its variants.
const ATTRIBUTES: [&str; 17] = [
    "scenario",
    "exercise",
    "story",
    "raft",
    "student",
    "solution",
    "views",
    "parts",
    "follow",
    "at",
    "autoplay",
    "speed",
    "controls",
    "theme",
    "language",
    "height",
    "consistency",
];
/// The parameters that only an address has.
const FRAME_PARAMETERS: [&str; 4] = ["slide", "step", "beat", "moves"];
/// The parameter in which the element names an attribute that it does not know.
const UNKNOWN_PARAMETER: &str = "unknown";

/// Returns a message about the first unknown parameter of an address, given its `fragment` and its
/// `query`. Course systems add their own to a query, so only a near miss counts there.
pub fn describe_unknown_parameter(fragment: &str, query: &str) -> Option<Message> {
    let known = [&ATTRIBUTES[..], &variants::PARAMETERS].concat();
    for (parameters, is_shared) in [(fragment, false), (query, true)] {
        for (key, value) in form_urlencoded::parse(parameters.as_bytes()) {
            if known.contains(&&*key) || FRAME_PARAMETERS.contains(&&*key) {
                continue;
            }

            let name = if key == UNKNOWN_PARAMETER { value } else { key };
            // The snippet's attributes have this prefix, and the element's do not.
            let nearest = nearest_word(name.strip_prefix("data-").unwrap_or(&name), &known);
            if nearest.is_some() || !is_shared {
                let suggestion = suggestion_suffix(nearest);
                return Some(message!(
                    "there is no attribute {:?}{suggestion}",
                    "没有属性“{}”{suggestion}",
                    truncate_for_message(&name)
                ));
            }
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_parameter_is_named_unless_a_host_may_have_added_it() {
        let describe =
            |fragment, query| describe_unknown_parameter(fragment, query).map(String::from);
        assert_eq!(describe("scenario=a&knob=b&slide", "utm_source=c&v=2"), None);
        assert_eq!(describe("colour=red", "").unwrap(), "there is no attribute \"colour\"");
        for (fragment, query) in [("vaules=1", ""), ("unknown=data-values", ""), ("", "value=1")] {
            assert!(describe(fragment, query).unwrap().ends_with("(did you mean \"values\"?)"));
        }
    }
}
