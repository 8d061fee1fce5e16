//! The program under test: one executable file, with the arguments that every node gets.

use anyhow::{Context as _, Result, ensure};
use std::ffi::OsString;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

pub struct Program {
    /// Absolute, since a node runs in the temporary folder.
    path: PathBuf,
    arguments: Vec<OsString>,
}

impl Program {
    pub fn new(path: &Path, arguments: &[OsString]) -> Result<Self> {
        let name = path.display();
        let file = fs::metadata(path).with_context(|| format!("the program {name} cannot be found"))?;
        ensure!(file.is_file(), "{name} is not a file: expected one executable file");
        ensure!(file.permissions().mode() & 0o111 != 0, "{name} is not executable: run chmod +x on it");
        Ok(Self { path: std::path::absolute(path)?, arguments: arguments.to_vec() })
    }

    pub fn command(&self) -> Command {
        let mut command = Command::new(&self.path);
        command.args(&self.arguments).current_dir(env::temp_dir()).env_remove("SWITCHYARD_SEED");
        command
    }

    pub fn why_not_started(&self, error: &io::Error) -> String {
        let is_script = matches!(error.raw_os_error(), Some(libc::ENOENT | libc::ENOEXEC));
        let hint = if is_script { "; a script must name its interpreter, as in #!/usr/bin/env python3" } else { "" };
        format!("cannot be started from {}: {error}{hint}", self.path.display())
    }
}
