//! The `postMessage` protocol between a figure and its host page.
//!
//! Orders come as `{switchyard: 1, id, do, with}`: `play`, `pause`, `reset`, `state`, `seek` with a moment such as `12.5s`,
//! `act` with an input such as `crash: w1`, `vary` with the text of a link, `theme` with `light` or `dark`. Each is answered with `{switchyard: 1, id, ok}` and the state as JSON, or with
//! `error`. By itself a figure tells `ready`, `height`, `event` with lines of NDJSON, `solved` with a code, `key` on a slide, and `error`.
//! Any site may host a figure, and may do what its visitors can; nothing here is a secret.

use crate::theme::Theme;
use switchyard::clock::{Duration, Time};
use switchyard::export::ndjson::Lines;
use switchyard::ids::Seq;
use switchyard::scenario::{Input, from_text};
use switchyard::session::Session;
use switchyard::trace::Sink;

/// The longest text of an order, in bytes.
const COMMAND_BYTES_MAX: usize = 20_000;
/// The most events that are told at once.
const EVENTS_MAX: u64 = 200;

/// What the page around a figure may order.
#[derive(Clone, Debug, PartialEq)]
pub enum HostCommand {
    /// Time passes.
    Play,
    /// It does not.
    Pause,
    /// As it was at first.
    Reset,
    /// How things are.
    State,
    /// Another moment.
    Seek(Time),
    /// The page around it has another theme.
    Theme(Theme),
    /// The run of this link takes the place of the present one.
    LoadVariant(String),
    /// Something is done to the run.
    Act(Box<Input>),
}

/// Reads an order.
///
/// # Errors
/// What is wrong with it.
pub fn parse_command(verb: &str, with: &str) -> Result<HostCommand, String> {
    if with.len() > COMMAND_BYTES_MAX {
        return Err(format!("with: more than {COMMAND_BYTES_MAX} bytes"));
    }
    match verb {
        "play" => Ok(HostCommand::Play),
        "pause" => Ok(HostCommand::Pause),
        "reset" => Ok(HostCommand::Reset),
        "state" => Ok(HostCommand::State),
        "seek" => {
            with.parse::<Duration>().map(|at| HostCommand::Seek(Time(at.0))).map_err(|error| format!("seek: {error}"))
        }
        "vary" => Ok(HostCommand::LoadVariant(with.to_owned())),
        "theme" => Ok(HostCommand::Theme(Theme::of_key(with))),
        "act" => {
            from_text(with).map(|input| HostCommand::Act(Box::new(input))).map_err(|error| format!("act: {error}"))
        }
        other => Err(format!(
            "there is no order {:?}: expected play, pause, reset, state, seek, act, vary or theme",
            switchyard::hint::short(other)
        )),
    }
}

/// How things are, as JSON.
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

/// The lines of the events from `from` on that have happened, the newest of them where there are too many; and the number
/// of the next.
pub fn event_lines(session: &Session, from: Seq) -> (String, Seq) {
    let next = session.world().next_seq();
    let first = Seq(from.0.max(next.0.saturating_sub(EVENTS_MAX)));
    let mut lines = Vec::new();
    let mut writer = Lines::new(&mut lines);
    for event in session.trace().since(first).take_while(|event| event.seq < next) {
        writer.emit(event.clone(), &[]);
    }
    (String::from_utf8(lines).unwrap_or_default(), next)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn orders_are_read() {
        assert_eq!(parse_command("seek", "12.5s"), Ok(HostCommand::Seek(Time(12_500_000))));
        assert_eq!(parse_command("act", "crash: w1"), Ok(HostCommand::Act(Box::new(Input::Crash("w1".to_owned())))));
        assert_eq!(parse_command("act", "{\"crash\": \"w1\"}"), parse_command("act", "crash: w1"));
        assert!(parse_command("act", "smash: w1").unwrap_err().starts_with("act: "));
        assert!(parse_command("fly", "").unwrap_err().contains("expected play, pause"));
        assert_eq!(parse_command("act", &"x".repeat(30_000)), Err("with: more than 20000 bytes".to_owned()));
    }

    #[test]
    fn events_are_told_once_and_never_too_many() {
        let mut session = Session::new(switchyard::builtin::scenario("playground").unwrap()).unwrap();
        session.seek(Time(500_000));
        let (lines, next) = event_lines(&session, Seq(0));
        assert!(lines.lines().count() as u64 <= EVENTS_MAX, "{lines}");
        assert!(lines.starts_with('{'), "{lines}");
        assert_eq!(next, session.view().next);
        assert_eq!(event_lines(&session, next).0.as_str(), "");
    }
}
