//! The grader of a challenge of `switchyard test`. A submission is a program, which runs with the rights of its grader.

use super::{Attempt, GradedWork, Grader, TestResult};
use crate::cli::test;
use anyhow::{Result, anyhow};
use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use switchyard::lab::workbench::Challenge;
use switchyard_office::File;
use tempfile::TempDir;

/// What programs begin with: a script, and the binaries of Linux, macOS and WebAssembly.
const MAGIC: [&[u8]; 4] = [b"#!", b"\x7fELF", b"\xcf\xfa\xed\xfe", b"\0asm"];

pub struct ProgramGrader {
    pub challenge: Challenge,
    pub seed: u32,
}

impl Grader for ProgramGrader {
    fn test_names(&self) -> Vec<String> {
        vec![format!("The program passes challenge {}", self.challenge.name)]
    }

    fn is_submission(&self, file: &File) -> bool {
        let begins = |bytes: &Vec<u8>| MAGIC.iter().any(|magic| bytes.starts_with(magic));
        file.has_extension(&["py", "js", "mjs", "cjs"]) || file.bytes.as_ref().is_ok_and(begins)
    }

    /// A cell holds no program.
    fn is_answer(&self, _: &str) -> bool {
        false
    }

    fn grade(&self, &Attempt { file, all_files, .. }: &Attempt) -> Result<GradedWork> {
        file.bytes.as_ref().map_err(|error| anyhow!("{error}"))?;
        let path = Path::new(&file.path);
        let unpacked = (!path.is_file()).then(|| unpack(path.parent().unwrap_or(path), all_files)).transpose()?;
        let program = unpacked.as_ref().map_or_else(|| path.to_owned(), |folder| folder.path().join(file.name()));
        let test::Grade { is_passed, sentence } = test::grade(&program, self.challenge, self.seed.into())?;
        Ok(GradedWork::of(vec![TestResult { passed: is_passed, message: sentence, run_link: None }]))
    }
}

/// Writes the files that an archive has below `folder` to the disk, so that a program finds its modules.
fn unpack(folder: &Path, files: &[File]) -> Result<TempDir> {
    let unpacked = tempfile::tempdir()?;
    for file in files {
        if let (Ok(within), Ok(bytes)) = (Path::new(&file.path).strip_prefix(folder), &file.bytes) {
            let copy = unpacked.path().join(within);
            fs::create_dir_all(copy.parent().unwrap_or(unpacked.path()))?;
            fs::write(&copy, bytes)?;
            fs::set_permissions(&copy, Permissions::from_mode(0o700))?;
        }
    }
    Ok(unpacked)
}
