//! Refuses an output that would replace an input, a database or another output.
//!
//! The command line does not name all inputs: a parameter sweep's plan refers to a scenario file,
//! and a folder expands to its files. So each file is [protected](protect) when it is opened. The
//! outputs are declared at the start, which makes a command fail when it opens such an input, and
//! not after it has done its work.

use clap::ArgMatches;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

/// The ids of the arguments that name an output file, in any command.
const OUTPUT_ARGUMENTS: [&str; 2] = ["output", "chart"];
const SQLITE_HEADER: &[u8; 16] = b"SQLite format 3\0";
/// The suffixes of the files that SQLite keeps beside a database. They may hold its latest rows.
const DATABASE_SUFFIXES: [&str; 3] = ["-wal", "-shm", "-journal"];

static FILES: Mutex<BTreeMap<FileId, FileRole>> = Mutex::new(BTreeMap::new());

/// The purpose for which a command uses a file.
#[derive(Clone, Copy, PartialEq)]
pub enum FileRole {
    Input,
    Database,
    Output,
}

/// Declares the output files of the command and its subcommands.
pub fn declare_outputs(matches: &ArgMatches) {
    // Clap repeats a global argument in the matches of each subcommand, so the innermost ones have
    // all outputs.
    if let Some((_, inner)) = matches.subcommand() {
        return declare_outputs(inner);
    }

    let paths: Vec<&PathBuf> =
        OUTPUT_ARGUMENTS.iter().filter_map(|id| matches.try_get_one(id).ok()?).collect();
    if let [first, second] = paths[..]
        && FileId::new(first).is_some_and(|id| Some(id) == FileId::new(second))
    {
        refuse(&format!("{} is named for two outputs", first.display()));
    }
    for path in paths {
        protect(path, FileRole::Output);
    }
}

/// Records that the command uses `path` in this `role`. Exits with an error if the command also
/// uses the file in another role, or if an output would replace any database.
pub fn protect(path: &Path, role: FileRole) {
    let Some(id) = FileId::new(path) else { return };
    let mut files = FILES.lock().unwrap_or_else(PoisonError::into_inner);
    let first_role = *files.entry(id).or_insert(role);
    if first_role != role && [first_role, role].contains(&FileRole::Input) {
        refuse(&format!(
            "{} is an input of this command, and writing to it would destroy it",
            path.display()
        ));
    }
    if first_role != role || role == FileRole::Output && is_part_of_database(path) {
        refuse(&format!("the output would replace the database {}", path.display()));
    }
}

/// Prints `reason` and exits. Returning an error would not do, because the code that reads folders
/// skips files with errors.
fn refuse(reason: &str) -> ! {
    super::eprint_line(super::escape_controls(&format!(
        "error: {reason}: choose another output file"
    )));
    super::clean_up_before_exit();
    std::process::exit(1)
}

fn is_part_of_database(path: &Path) -> bool {
    let has_header = |path: &Path| {
        let mut header = [0; SQLITE_HEADER.len()];
        path.is_file()
            && File::open(path).and_then(|mut file| file.read_exact(&mut header)).is_ok()
            && header == *SQLITE_HEADER
    };
    let main_file = DATABASE_SUFFIXES.iter().find_map(|suffix| path.to_str()?.strip_suffix(suffix));
    has_header(path) || main_file.is_some_and(|file| has_header(Path::new(file)))
}

/// The identity of a file, whatever path or link leads to it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum FileId {
    #[cfg(unix)]
    Inode {
        device: u64,
        inode: u64,
    },
    Path(PathBuf),
}

impl FileId {
    /// Identifies a regular file, which need not exist yet. Returns `None` for a device or a pipe,
    /// which has no content to lose.
    fn new(path: &Path) -> Option<Self> {
        match fs::metadata(path) {
            Ok(metadata) if !metadata.is_file() => None,
            #[cfg(unix)]
            Ok(metadata) => {
                use std::os::unix::fs::MetadataExt as _;
                Some(Self::Inode { device: metadata.dev(), inode: metadata.ino() })
            }
            #[cfg(not(unix))]
            Ok(_) => fs::canonicalize(path).ok().map(Self::Path),
            Err(_) => {
                let path = std::path::absolute(path).ok()?;
                Some(Self::Path(fs::canonicalize(path.parent()?).ok()?.join(path.file_name()?)))
            }
        }
    }
}
