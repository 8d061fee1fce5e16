//! The dispatch of Maelstrom messages: `init` starts the host, which runs the consensus replica,
//! and later messages go to it.

use super::host::Host;
use super::options::Config;
use super::requests::Requester;
use super::store::ErrorCode;
use super::wire::{Envelope, Members, ReturnAddress};
use crate::output;
use anyhow::{Error, Result, ensure};
use serde_json::{Value, json};
use switchyard_api::clock::Time;
use switchyard_api::hint::truncate_chars;
use switchyard_api::policy;

/// The length to which an error message about invalid input is truncated.
const ERROR_CHARS_MAX: usize = 300;

pub struct Server {
    config: Config,
    seed: u64,
    /// The replica's host, or `None` until the `init` message provides the node's name, which
    /// determines the log file.
    host: Option<Host>,
    replies: Vec<Envelope>,
}

impl Server {
    pub fn new(config: Config, seed: u64) -> Self {
        Self { config, seed, host: None, replies: Vec::new() }
    }

    /// Handles a line of input. Invalid input gets an error reply or a line on standard error; only
    /// a failure to start the host, such as an unusable log, is returned as an error.
    pub fn handle(&mut self, now: Time, line_number: u64, json: Result<Value>) -> Result<()> {
        let ignore = |error: Error| {
            let reason =
                output::escape_controls(&truncate_chars(&error.to_string(), ERROR_CHARS_MAX));
            output::print_note(format_args!("ignored line {line_number} of the input: {reason}"));
            Ok(())
        };
        let envelope: Envelope = match json.and_then(|json| Ok(serde_json::from_value(json)?)) {
            Ok(envelope) => envelope,
            Err(error) => return ignore(error),
        };

        if let Some(host) = &mut self.host {
            host.advance_clock(now);
        }
        if matches!(envelope.kind(), "replica" | "link") {
            // A peer may start earlier than this node. Its messages then count as lost.
            return self
                .host
                .as_mut()
                .map_or(Ok(()), |host| host.on_peer_message(envelope).or_else(ignore));
        }

        match envelope.return_address() {
            Ok(address) if envelope.kind() == "init" => self.on_init(now, address, &envelope.body),
            Ok(address) => {
                self.on_request(address, &envelope);
                Ok(())
            }
            Err(error) => ignore(error),
        }
    }

    /// Ends a batch of input, and returns the messages to print.
    pub fn flush(&mut self, now: Time) -> Result<Vec<Envelope>> {
        let mut messages = std::mem::take(&mut self.replies);
        if let Some(host) = &mut self.host {
            messages.extend(host.flush(now)?);
        }
        Ok(messages)
    }

    pub fn next_deadline(&self) -> Option<Time> {
        self.host.as_ref()?.next_deadline()
    }

    fn on_init(&mut self, now: Time, address: ReturnAddress, body: &Value) -> Result<()> {
        let reply = match self.parse_members(body) {
            Ok(members) => {
                if self.host.is_none() {
                    self.host = Some(Host::start(&self.config, members, now, self.seed)?);
                }
                address.reply(json!({"type": "init_ok"}))
            }
            Err(error) => address.reply_with_outcome(
                ErrorCode::Malformed
                    .with_message(truncate_chars(&error.to_string(), ERROR_CHARS_MAX)),
            ),
        };
        self.replies.push(reply);
        Ok(())
    }

    fn parse_members(&self, body: &Value) -> Result<Members> {
        let members = Members::from_init(body)?;
        ensure!(
            self.host.as_ref().is_none_or(|host| *host.members() == members),
            "an earlier init gave other names"
        );
        // Setting the `nodes` parameter validates the cluster size for this protocol.
        let count = policy::Value::Integer(members.node_ids.len() as i64);
        self.config.policy.clone().set("nodes", count).map_err(Error::msg)?;
        Ok(members)
    }

    fn on_request(&mut self, address: ReturnAddress, envelope: &Envelope) {
        let error = match (&mut self.host, envelope.operation()) {
            (Some(host), Ok(operation)) => {
                return host.submit(Requester::Client(address), operation);
            }
            (None, Ok(_)) => {
                ErrorCode::Unavailable.with_message("the node has not received init yet")
            }
            (_, Err(error)) => error,
        };
        self.replies.push(address.reply_with_outcome(error));
    }
}
