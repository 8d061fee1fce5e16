//! The `postMessage` protocol between a figure (an embedded player of a run) and its host page.
//!
//! Commands arrive as `{switchyard: 1, id, do, with}`. They are `play`, `pause`, `reset`, `state`,
//! `seek` with a time such as `12.5s`, `act` with an input such as `crash: w1`, `vary` with the
//! text of a link, and `theme` with `light` or `dark`. Each is answered with
//! `{switchyard: 1, id, ok}` and the state as JSON, or with `error`. Unprompted, a figure sends
//! `ready`, `height`, `event` with lines of NDJSON, `solved` with a completion code, `key` when it
//! is on a slide, and `error`. Any site may host a figure and may do what its visitors can; nothing
//! here is secret.

use crate::theme::Theme;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::export::ndjson::NdjsonWriter;
use switchyard_api::ids::Seq;
use switchyard_api::scenario::{Input, from_text};
use switchyard_api::session::Session;
use switchyard_api::trace::Sink;

/// The maximum length of a command's argument, in bytes.
const COMMAND_BYTES_MAX: usize = 20_000;
/// The maximum number of events sent in one message.
const EVENTS_MAX: u64 = 200;

/// A command from the page that hosts a figure.
#[derive(Clone, Debug, PartialEq)]
pub enum HostCommand {
    /// Starts playback.
    Play,
    /// Pauses playback.
    Pause,
    /// Restores the figure's initial state.
    Reset,
    /// Requests the current state.
    State,
    /// Moves the playhead to this time.
    Seek(Time),
    /// Switches to the host page's theme.
    Theme(Theme),
    /// Replaces the current run with the one in this share link.
    LoadVariant(String),
    /// Applies an input, such as a crash, to the run.
    ApplyInput(Box<Input>),
}

/// Parses a command from a message's `do` field (`verb`) and `with` field (`argument`).
///
/// # Errors
/// Returns an error if the verb is unknown, or the argument is invalid or too long.
pub fn parse_command(verb: &str, argument: &str) -> Result<HostCommand, String> {
    if argument.len() > COMMAND_BYTES_MAX {
        return Err(format!("with: more than {COMMAND_BYTES_MAX} bytes"));
    }
    match verb {
        "play" => Ok(HostCommand::Play),
        "pause" => Ok(HostCommand::Pause),
        "reset" => Ok(HostCommand::Reset),
        "state" => Ok(HostCommand::State),
        "seek" => argument
            .parse::<Duration>()
            .map(|at| HostCommand::Seek(Time(at.0)))
            .map_err(|error| format!("seek: {error}")),
        "vary" => Ok(HostCommand::LoadVariant(argument.to_owned())),
        "theme" => Ok(HostCommand::Theme(Theme::from_key(argument))),
        "act" => from_text(argument)
            .map(|input| HostCommand::ApplyInput(Box::new(input)))
            .map_err(|error| format!("act: {error}")),
        other => Err(format!(
            "there is no order {:?}: expected play, pause, reset, state, seek, act, vary or theme",
            switchyard_api::hint::truncate_for_message(other)
        )),
    }
}

/// Returns the current state of `session` as JSON.
pub fn state_json(session: &Session, playing: bool) -> String {
    let view = serde_json::to_value(session.view()).unwrap_or_default();
    serde_json::json!({
        "playing": playing,
        "over": session.is_over(),
        "fingerprint": session.fingerprint().to_string(),
        "view": view,
    })
    .to_string()
}

/// Returns the events from `from` up to the playhead as NDJSON, and the sequence number of the next
/// event. Only the newest `EVENTS_MAX` events are included.
pub fn event_lines(session: &Session, from: Seq) -> (String, Seq) {
    let next = session.world().next_seq();
    let first = Seq(from.0.max(next.0.saturating_sub(EVENTS_MAX)));
    let mut lines = Vec::new();
    let mut writer = NdjsonWriter::new(&mut lines);
    for event in session.trace().since(first).take_while(|event| event.seq < next) {
        writer.emit(event.clone(), &[]);
    }
    (String::from_utf8(lines).unwrap_or_default(), next)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_are_parsed() {
        assert_eq!(parse_command("seek", "12.5s"), Ok(HostCommand::Seek(Time(12_500_000))));
        assert_eq!(
            parse_command("act", "crash: w1"),
            Ok(HostCommand::ApplyInput(Box::new(Input::Crash("w1".to_owned()))))
        );
        assert_eq!(parse_command("act", "{\"crash\": \"w1\"}"), parse_command("act", "crash: w1"));
        assert!(parse_command("act", "smash: w1").unwrap_err().starts_with("act: "));
        assert!(parse_command("fly", "").unwrap_err().contains("expected play, pause"));
        assert_eq!(
            parse_command("act", &"x".repeat(30_000)),
            Err("with: more than 20000 bytes".to_owned())
        );
    }

    #[test]
    fn events_are_sent_once_and_limited_in_number() {
        let mut session =
            Session::new(switchyard_api::builtin::scenario("playground").unwrap()).unwrap();
        session.seek(Time(500_000));
        let (lines, next) = event_lines(&session, Seq(0));
        assert!(lines.lines().count() as u64 <= EVENTS_MAX, "{lines}");
        assert!(lines.starts_with('{'), "{lines}");
        assert_eq!(next, session.view().next);
        assert_eq!(event_lines(&session, next).0.as_str(), "");
    }
}
