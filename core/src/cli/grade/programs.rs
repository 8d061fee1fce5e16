//! The grader of a challenge of `switchyard test`. A submission is a program, which runs with the rights of its grader.

use super::{Attempt, Grader, Mark, Work};
use crate::cli::test;
use anyhow::{Result, anyhow};
use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use switchyard::lab::workbench::Challenge;
use switchyard_office::File;

/// What programs begin with: a script, and the binaries of Linux, macOS and WebAssembly.
const MAGIC: [&[u8]; 4] = [b"#!", b"\x7fELF", b"\xcf\xfa\xed\xfe", b"\0asm"];

pub struct Programs {
    pub challenge: Challenge,
    pub seed: u32,
}

impl Grader for Programs {
    fn tests(&self) -> Vec<String> {
        vec![format!("The program passes challenge {}", self.challenge.name)]
    }

    fn is_meant(&self, file: &File) -> bool {
        let begins = |bytes: &Vec<u8>| MAGIC.iter().any(|magic| bytes.starts_with(magic));
        file.has_ending(&["py", "js", "mjs", "cjs"]) || file.bytes.as_ref().is_ok_and(begins)
    }

    /// A cell holds no program.
    fn is_answer(&self, _: &str) -> bool {
        false
    }

    fn grade(&self, &Attempt { file, beside, .. }: &Attempt) -> Result<Work> {
        file.bytes.as_ref().map_err(|error| anyhow!("{error}"))?;
        let unpacked = tempfile::tempdir()?;
        let path = Path::new(&file.path);
        let program = if path.is_file() { path.to_owned() } else { unpacked.path().join(file.name()) };
        let folder = path.parent().filter(|_| !path.is_file());
        for other in beside {
            let within = folder.and_then(|folder| Path::new(&other.path).strip_prefix(folder).ok());
            if let (Some(within), Ok(bytes)) = (within, &other.bytes) {
                let copy = unpacked.path().join(within);
                fs::create_dir_all(copy.parent().unwrap_or(unpacked.path()))?;
                fs::write(&copy, bytes)?;
                fs::set_permissions(&copy, Permissions::from_mode(0o700))?;
            }
        }
        let test::Grade { is_passed, sentence } = test::grade(&program, self.challenge, self.seed.into())?;
        Ok(Work::of(vec![Mark { passed: is_passed, found: sentence, run: None }]))
    }
}
