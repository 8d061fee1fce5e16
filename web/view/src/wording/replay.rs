//! The headline of a shared link while it replays the inputs of its author.

use super::headline::target_name;
use crate::frame::{Frame, ReplayPhase};
use crate::text::{Lang, Text};
use switchyard_api::scenario::Input;

/// Returns the headline of `frame`, whose usual one is `plain`. A replay says that it is one, and
/// announces its first input.
pub fn replay_headline(frame: &Frame, lang: Lang, plain: String) -> String {
    let session = frame.session();
    match (frame.replay, session.inputs().first()) {
        (Some(ReplayPhase::LeadIn), Some(step)) => announce(lang, &step.input),
        (Some(_), _) => lang.translate_with(Text::ReplayOf, &[&plain]),
        (None, _) => plain,
    }
}

fn announce(lang: Lang, input: &Input) -> String {
    let (text, target) = match input {
        Input::Crash(node) => (Text::ReplayCrash, node.as_str()),
        Input::Restart(node) => (Text::ReplayRestart, node.as_str()),
        Input::Pause(node) => (Text::ReplayPause, node.as_str()),
        Input::Timeout(node) => (Text::ReplayTimeout, node.as_str()),
        Input::Slow(slow) => (Text::ReplaySpeed, slow.node.as_str()),
        Input::Partition(_) | Input::Cut(_) | Input::Isolate(_) => (Text::ReplayCut, ""),
        Input::Submit(_) | Input::Write(_) => (Text::ReplayWork, ""),
        Input::AddNode(_) | Input::Drain(_) | Input::Uncordon(_) => (Text::ReplayWorkers, ""),
        Input::SetLoad(_) => (Text::ReplayLoad, ""),
        _ if input.sets_policy() => (Text::ReplayPolicy, ""),
        _ => (Text::ReplayOther, ""),
    };
    let sentence = lang.translate_with(text, &[target_name(lang, target)]);
    lang.translate_with(Text::ReplayOf, &[&sentence])
}
