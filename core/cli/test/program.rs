//! The program under test: an executable file or a WASI module, with the arguments that every node
//! gets.

use super::preload::VirtualTimeShims;
use super::raft::limit_program;
use anyhow::{Context as _, Result, ensure};
use serde::{Deserialize, Serialize};
use std::ffi::OsString;
use std::io::Read as _;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};
use switchyard_api::clock::Time;

/// The variables that a student's program gets, besides `PATH`, `HOME` and `TMPDIR`. Java sizes its
/// heap by the computer's memory, and on a large one would not start within the limit.
const STUDENT_VARIABLES: [(&str, &str); 2] =
    [("LANG", "C.UTF-8"), ("JAVA_TOOL_OPTIONS", "-Xmx512m")];

/// A program as a command line names it.
#[derive(Clone, Serialize, Deserialize)]
pub struct Executable {
    pub path: OsString,
    pub arguments: Vec<OsString>,
    pub origin: Origin,
}

/// The author of a program, which decides how far it is trusted.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub enum Origin {
    /// The user has named the program with `--bin`. It gets the user's environment.
    User,
    /// The program is a submission. It gets a minimal environment and limits.
    Student,
}

pub struct Program {
    /// The program's path. It is absolute, because nodes run in a different working folder.
    path: PathBuf,
    arguments: Vec<OsString>,
    origin: Origin,
    is_wasm: bool,
    /// Code that is loaded into Python, Node.js and WASI programs to make them use simulated time.
    preloads: VirtualTimeShims,
}

impl Program {
    /// Locates and checks the program. A bare name that is not a local file is looked up on the
    /// `PATH` and treated as an interpreter, whose file arguments are made absolute.
    pub fn new(&Executable { ref path, ref arguments, origin }: &Executable) -> Result<Self> {
        let path = Path::new(path);
        let name = path.display();
        let preloads = VirtualTimeShims::write_to_temp_folder()?;
        if !path.exists()
            && let Some(interpreter) = find_on_path(path)
        {
            ensure!(
                path != "go",
                "build the node first: GOOS=wasip1 GOARCH=wasm go build -o node.wasm, then --bin node.wasm"
            );
            let absolute = |argument: &OsString| {
                fs::canonicalize(argument)
                    .map_or_else(|_| argument.clone(), PathBuf::into_os_string)
            };
            return Ok(Self {
                path: interpreter,
                arguments: arguments.iter().map(absolute).collect(),
                origin,
                is_wasm: false,
                preloads,
            });
        }

        let path = fs::canonicalize(path)
            .with_context(|| format!("the program {name} cannot be found"))?;
        ensure!(path.is_file(), "{name} is not a file: expected one executable file");
        let mut magic = [0; 4];
        let is_wasm =
            fs::File::open(&path).and_then(|mut file| file.read_exact(&mut magic)).is_ok()
                && magic == *b"\0asm";
        ensure!(is_wasm || is_executable(&path), "{name} is not executable: run chmod +x on it");
        ensure!(
            !is_wasm || find_on_path("node".as_ref()).is_some(),
            "{name} is WebAssembly, which needs Node 26 or later"
        );
        Ok(Self { path, arguments: arguments.clone(), origin, is_wasm, preloads })
    }

    /// Returns the command that starts a node in `folder`. If `virtual_time` holds the current time
    /// and a seed, the node is offered virtual time.
    pub fn command(&self, folder: &Path, virtual_time: Option<(Time, u64)>) -> Command {
        let mut command = if self.is_wasm {
            self.preloads.wasi_host_command(&self.path)
        } else {
            Command::new(&self.path)
        };
        if self.origin == Origin::Student {
            command.env_clear().envs(STUDENT_VARIABLES).env("HOME", folder);
            if let Some(path) = env::var_os("PATH") {
                command.env("PATH", path);
            }
            limit_program(&mut command);
        }

        command
            .args(&self.arguments)
            .current_dir(folder)
            .env("TMPDIR", folder)
            .env_remove("SWITCHYARD_SEED");
        if let Some((now, seed)) = virtual_time {
            command
                .env("SWITCHYARD_SEED", seed.to_string())
                .env("SWITCHYARD_NOW", now.0.to_string());
            if !self.is_wasm {
                self.preloads.inject(&mut command, seed, self.origin);
            }
        }
        command
    }

    pub fn describe_start_error(&self, error: &io::Error) -> String {
        let is_script = matches!(error.raw_os_error(), Some(libc::ENOENT | libc::ENOEXEC));
        let hint = if is_script {
            "; a script must name its interpreter, as in #!/usr/bin/env python3"
        } else {
            ""
        };
        format!("cannot be started from {}: {error}{hint}", self.path.display())
    }
}

fn is_executable(path: &Path) -> bool {
    fs::metadata(path).is_ok_and(|file| file.is_file() && file.permissions().mode() & 0o111 != 0)
}

fn find_on_path(name: &Path) -> Option<PathBuf> {
    if name.parent() != Some("".as_ref()) {
        return None;
    }

    let folders = env::var_os("PATH")?;
    std::path::absolute(
        env::split_paths(&folders)
            .map(|folder| folder.join(name))
            .find(|path| is_executable(path))?,
    )
    .ok()
}
