//! The preloads that give Python and Node virtual time, and the environment in which a node finds them.

use anyhow::{Context as _, Result};
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};
use switchyard::clock::Time;

const PYTHON: (&str, &str) = ("sitecustomize.py", include_str!("preload/sitecustomize.py"));
const NODE: (&str, &str) = ("preload.cjs", include_str!("preload/preload.cjs"));

/// A folder with both, which is removed when this is dropped.
pub struct Preloads(PathBuf);

impl Preloads {
    /// The folder must not exist: a node runs whatever is in it.
    pub fn write(folder: &Path) -> Result<Self> {
        let failure = || format!("{} cannot be written", folder.display());
        let folder = std::path::absolute(folder)?;
        fs::create_dir(&folder).with_context(failure)?;
        let preloads = Self(folder);
        let written = [PYTHON, NODE].iter().try_for_each(|(name, text)| fs::write(preloads.0.join(name), text));
        written.with_context(failure).map(|()| preloads)
    }

    /// Offers virtual time to a node that starts at `now`.
    pub fn offer(&self, command: &mut Command, now: Time, seed: u64) {
        let joined = |name: &str, mut own: OsString, separator: &str| {
            own.extend(env::var_os(name).into_iter().flat_map(|given| [separator.into(), given]));
            own
        };
        let script = self.0.join(NODE.0).to_string_lossy().replace('\\', "\\\\").replace('"', "\\\"");
        command
            .env("SWITCHYARD_SEED", seed.to_string())
            .env("SWITCHYARD_NOW", now.0.to_string())
            .env("PYTHONPATH", joined("PYTHONPATH", self.0.clone().into(), ":"))
            .env("PYTHONHASHSEED", (seed as u32).to_string())
            .env("NODE_OPTIONS", joined("NODE_OPTIONS", format!("--require \"{script}\"").into(), " "));
    }
}

impl Drop for Preloads {
    fn drop(&mut self) {
        // A folder that stays does no harm.
        let _ = fs::remove_dir_all(&self.0);
    }
}
