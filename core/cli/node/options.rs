//! The flags of `switchyard node`, which runs one real consensus replica, and the configuration
//! that they describe.

use anyhow::{Context as _, Result, anyhow, ensure};
use clap::Args;
use clap::builder::PossibleValuesParser;
use serde_json::{Value, json};
use std::path::PathBuf;
use switchyard_api::consensus::{AnyParams, Consensus, ControlPolicy, ProtocolParams as _};
use switchyard_api::policy::Family as _;

/// The parameters that configure the simulated host rather than the protocol, and so cannot be set
/// on a real node.
const SIMULATOR_PARAMS: [&str; 3] = ["nodes", "sync", "sessions"];

#[derive(Args)]
pub struct Options {
    /// The consensus protocol
    #[arg(long, value_name = "NAME", default_value = "raft", value_parser = protocol_names())]
    protocol: String,
    /// Set a parameter of the protocol, such as reads=local; `switchyard list consensus` lists
    /// them. Repeatable
    #[arg(long = "set", value_name = "KEY=VALUE", value_parser = parse_setting)]
    settings: Vec<(String, Value)>,
    /// The folder for the log. The nodes of one cluster may share it
    #[arg(long, value_name = "FOLDER", default_value = "node-data")]
    data_dir: PathBuf,
}

pub struct Config {
    /// The chosen consensus protocol with its settings.
    pub policy: ControlPolicy,
    pub params: AnyParams,
    pub data_dir: PathBuf,
}

impl Options {
    pub(super) fn config(&self) -> Result<Config> {
        // The simulator's defaults follow the papers, in which Zab reads locally and VR has no
        // disk.
        let mut values = match self.protocol.as_str() {
            "zab" => json!({"reads": "log"}),
            "vr" => json!({"disk": true}),
            _ => json!({}),
        };
        for (key, value) in &self.settings {
            ensure!(
                !SIMULATOR_PARAMS.contains(&key.as_str()),
                "--set {key}: this parameter applies only to simulations"
            );
            // Each value is also parsed alone, so that an error can name its key.
            self.policy(&json!({key: value})).with_context(|| format!("--set {key}"))?;
            values[key] = value.clone();
        }
        let policy = self.policy(&values)?;
        let params = policy.build().params().expect("--protocol accepts only replicated protocols");
        params.check().map_err(|(key, message)| anyhow!("--set {key}: {message}"))?;
        ensure!(
            !params.abilities().volatile_log,
            "--set disk: expected true, because a node keeps its log on disk"
        );
        Ok(Config { policy, params, data_dir: self.data_dir.clone() })
    }

    fn policy(&self, values: &Value) -> serde_json::Result<ControlPolicy> {
        serde_json::from_value(json!({&self.protocol: values}))
    }
}

fn protocol_names() -> PossibleValuesParser {
    PossibleValuesParser::new(
        Consensus::TABLE.iter().map(|entry| entry.key).filter(|key| *key != "none"),
    )
}

fn parse_setting(text: &str) -> Result<(String, Value), &'static str> {
    let (key, value) = text.split_once('=').ok_or("expected KEY=VALUE, such as heartbeat=20ms")?;
    Ok((key.to_owned(), serde_json::from_str(value).unwrap_or_else(|_| value.into())))
}
