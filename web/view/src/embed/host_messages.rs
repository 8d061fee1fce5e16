//! The `postMessage` protocol between a figure (an embedded player of a run) and its host page.
//!
//! Commands arrive as `{switchyard: 1, id, do, with}`. They are `play`, `pause`, `reset`, `state`,
//! `seek` with a time such as `12.5s`, `act` with an input such as `crash: w1`, `vary` with the
//! text of a link, and `theme` with `light` or `dark`. Each is answered with
//! `{switchyard: 1, id, ok}` and the state as JSON, or with `error`. Unprompted, a figure sends
//! `ready`, `height`, `event` with lines of NDJSON, `solved` with a completion code, `key` when it
//! is on a slide, and `error`. Any site may host a figure and may do what its visitors can; nothing
//! here is secret.

use crate::player::Player;
use crate::theme::Theme;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::export::ndjson::NdjsonWriter;
use switchyard_api::ids::Seq;
use switchyard_api::scenario::Input;
use switchyard_api::scenario::from_text;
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
        "act" => from_text::<Input>(argument)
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

/// The record of the events that the host page has been sent.
#[derive(Default)]
pub struct EventFeed {
    /// The player's run ID and the session's revision at the last call.
    source: (u32, u64),
    /// The number of the event after the playhead at the last call.
    position: Seq,
    /// The number of the first event that has not been sent.
    first_unsent: Seq,
}

impl EventFeed {
    /// Creates a feed for `player` that has sent every event before `first_unsent`.
    pub fn resume(player: &Player, first_unsent: Seq) -> Self {
        let session = player.session().borrow();
        let position = session.world().next_seq();
        Self { source: (player.run_id(), session.revision()), position, first_unsent }
    }

    /// Returns the number of the first event that has not been sent.
    pub fn first_unsent(&self) -> Seq {
        self.first_unsent
    }

    /// Returns the events up to the playhead that have not been sent, as NDJSON. Only the newest
    /// `EVENTS_MAX` events are included.
    pub fn take_lines(&mut self, player: &Player) -> String {
        let session = player.session().borrow();
        let next = session.world().next_seq();
        let (run_id, revision) = self.source;
        if run_id != player.run_id() {
            self.first_unsent = Seq(0);
        } else if revision != session.revision() {
            // An action in the past has begun a branch, whose events are new from there on.
            self.first_unsent = self.position.min(next);
        }

        let first = self.first_unsent.max(Seq(next.0.saturating_sub(EVENTS_MAX)));
        let trace = session.trace();
        let mut lines = Vec::new();
        let mut writer = NdjsonWriter::new(&mut lines);
        for event in trace.since(first).take_while(|event| event.seq < next) {
            let candidates: Vec<_> = trace.candidates(event.seq).copied().collect();
            writer.emit(event.clone(), &candidates);
        }

        self.source = (player.run_id(), session.revision());
        self.position = next;
        self.first_unsent = self.first_unsent.max(next);
        String::from_utf8(lines).unwrap_or_default()
    }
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

    fn new_player(key: &str) -> Player {
        Player::new(switchyard_api::builtin::scenario(key).unwrap()).unwrap()
    }

    #[test]
    fn a_cache_can_be_flushed() {
        let flush = Input::Flush("cache".to_owned());
        assert_eq!(
            parse_command("act", "flush: cache"),
            Ok(HostCommand::ApplyInput(Box::new(flush)))
        );
    }

    #[test]
    fn events_are_sent_once_and_limited_in_number() {
        let mut player = new_player("playground");
        let mut feed = EventFeed::default();
        player.seek(Time(5_000_000));
        assert_eq!(feed.take_lines(&player).lines().count() as u64, EVENTS_MAX);
        assert_eq!(feed.take_lines(&player), "");

        player.seek(Time(1_000_000));
        assert_eq!(feed.take_lines(&player), "");
        player.seek(Time(5_000_000));
        assert_eq!(feed.take_lines(&player), "");
    }

    #[test]
    fn a_new_run_and_a_new_branch_are_sent_from_their_start() {
        let mut player = new_player("convoy-fcfs");
        let mut feed = EventFeed::default();
        player.seek(Time(26_000_000));
        let first_run = feed.take_lines(&player);
        assert!(first_run.contains("\"candidates\""), "{first_run}");

        player.replace(new_player("convoy-fcfs"));
        player.seek(Time(26_000_000));
        assert_eq!(feed.take_lines(&player), first_run);

        player.seek(Time(1_000_000));
        assert_eq!(feed.take_lines(&player), "");
        let worker = player.view().workers[0].name.to_string();
        player.apply_input(Input::Crash(worker)).unwrap();
        let branch = feed.take_lines(&player);
        assert!(branch.contains("node_crashed"), "{branch}");
    }
}
