//! `switchyard node`: a linearizable key-value node that speaks Maelstrom's protocol on standard
//! input and output.
//!
//! The node hosts the same protocol code as the simulator, under the contract in
//! [`switchyard::consensus`]. It handles a batch of input, syncs its log once, and only then prints
//! the messages that the batch produced. `host` connects the replica to the other modules. The
//! members are fixed, and the node trusts its peers.

mod options;
mod store;
mod wire;
mod record;
mod disk;
mod link;
mod repeats;
mod channel;
mod timers;
mod requests;
mod host;
mod server;
mod event_loop;

pub use options::Options;

use anyhow::Result;
use std::process::ExitCode;
use switchyard_api::consensus::{AnyMessage, AnyReplica, AnyStorage, AnyWrite};

type Replica = AnyReplica<store::Command, store::Store>;
type Message = AnyMessage<store::Command, store::Store>;
type Storage = AnyStorage<store::Command, store::Store>;
type Write = AnyWrite<store::Command, store::Store>;

pub fn node(options: &Options) -> Result<ExitCode> {
    let config = options.config().unwrap_or_else(|error| {
        super::exit_with_usage("node", clap::error::ErrorKind::InvalidValue, &format!("{error:#}"))
    });
    event_loop::run(config)?;
    Ok(ExitCode::SUCCESS)
}
