//! Patterns such as `submissions/*`. A Unix shell expands them; cmd and PowerShell leave that to the program.

use glob::{MatchOptions, glob_with};
use std::path::{MAIN_SEPARATOR, Path, PathBuf};

/// The arguments with each pattern replaced by its files. Names have `/` on every system, as those in a folder or an archive do.
pub fn expand_patterns(arguments: &[String]) -> Vec<String> {
    let name = |file: &PathBuf| file.to_string_lossy().replace(MAIN_SEPARATOR, "/");
    let expand = |argument: &String| match matching_files(Path::new(argument)) {
        Some(files) => files.iter().map(name).collect(),
        None => vec![argument.clone()],
    };
    arguments.iter().flat_map(expand).collect()
}

/// The files that match `*` and `?`, by name and without hidden ones. `None` where there are none, and for a file that exists.
pub fn matching_files(pattern: &Path) -> Option<Vec<PathBuf>> {
    let text = pattern.to_str().filter(|text| text.contains(['*', '?']) && !pattern.exists())?;
    // Windows has no classes of characters, and its file names often have brackets.
    let options = MatchOptions { case_sensitive: !cfg!(windows), ..MatchOptions::new() };
    let files = glob_with(&text.replace('[', "[[]"), options).ok()?.flatten();
    // The option `require_literal_leading_dot` panics at a name that is not UTF-8.
    let is_hidden = |file: &PathBuf| file.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b"."));
    Some(files.filter(|file| !is_hidden(file)).collect::<Vec<_>>()).filter(|files| !files.is_empty())
}
