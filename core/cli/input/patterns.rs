//! Patterns such as `submissions/*`. A Unix shell expands them; cmd and PowerShell leave that to
//! the program.

use glob::{MatchOptions, glob_with};
use std::path::{MAIN_SEPARATOR, Path, PathBuf};

/// Returns `arguments` with each glob pattern replaced by its matching files. Paths use `/` on
/// every system, like the paths read from a folder or an archive.
pub fn expand_patterns(arguments: &[String]) -> Vec<String> {
    let name = |file: &PathBuf| file.to_string_lossy().replace(MAIN_SEPARATOR, "/");
    let expand = |argument: &String| match matching_files(Path::new(argument)) {
        Some(files) => files.iter().map(name).collect(),
        None => vec![argument.clone()],
    };
    arguments.iter().flat_map(expand).collect()
}

/// Returns the files that match the wildcards `*` and `?` in `pattern`, sorted by name and without
/// hidden files. Returns `None` if nothing matches, if there is no wildcard, or if `pattern` is an
/// existing path.
pub fn matching_files(pattern: &Path) -> Option<Vec<PathBuf>> {
    let text = pattern.to_str().filter(|text| text.contains(['*', '?']) && !pattern.exists())?;
    let options = MatchOptions { case_sensitive: !cfg!(windows), ..MatchOptions::new() };
    // Escape `[`, because Windows has no character classes in patterns and its file names often
    // contain brackets.
    let files = glob_with(&text.replace('[', "[[]"), options).ok()?.flatten();
    // Filter hidden files here, because glob's `require_literal_leading_dot` panics on a name that
    // is not UTF-8.
    let is_hidden = |file: &PathBuf| {
        file.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b"."))
    };
    Some(files.filter(|file| !is_hidden(file)).collect::<Vec<_>>())
        .filter(|files| !files.is_empty())
}
