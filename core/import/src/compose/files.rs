//! The files that a Compose file refers to, and the positions of errors in them.

use crate::tree::Ignored;
use crate::{FileLoader, text};
use std::borrow::Cow;
use switchyard_base::hint::short;
use switchyard_base::yaml::{self, Mark, Node, Pair, ReadError, Value};
use switchyard_scenario::{ScenarioError, TEXT_LIMIT, repair_yaml};

/// The most files that are read for one.
const FILES_MAX: usize = 200;
/// A mark of another file has this, times the file's number, in its line: texts have fewer lines than that.
const LINES_PER_FILE: u32 = 1 << 24;

/// What has been read so far for one Compose file, and what is to be told of it.
pub(super) struct Files<'b> {
    loader: FileLoader<'b>,
    /// By their numbers; the first is the one that names the others.
    names: Vec<String>,
    /// How many bytes may still be read.
    bytes_left: usize,
    /// Whether a file with services was not there.
    pub has_missing_file: bool,
    pub ignored: Ignored,
}

impl<'b> Files<'b> {
    pub fn new(loader: FileLoader<'b>) -> Self {
        Self { loader, names: Vec::new(), bytes_left: TEXT_LIMIT, has_missing_file: false, ignored: Ignored::default() }
    }

    /// The text of the file at `path`, seen from the first one; `None` where there is none.
    pub fn text(&mut self, path: &str, mark: Mark) -> Result<Option<String>, ReadError> {
        let is_beside = !path.starts_with(['/', '\\', '~']) && !path.contains(':');
        let Some(bytes) = is_beside.then(|| (self.loader)(path)).flatten() else { return Ok(None) };
        let read = text(&bytes).map_err(|error| ReadError::at(mark, format!("{}: {error}", short(path))))?;
        self.bytes_left = self.bytes_left.checked_sub(bytes.len()).ok_or_else(|| {
            ReadError::at(mark, format!("the files named here have more than {} MB in all", TEXT_LIMIT / 1_000_000))
        })?;
        Ok(Some(read.into_owned()))
    }

    /// The same for a file in YAML, mended as the first one is.
    pub fn yaml(&mut self, path: &str, mark: Mark) -> Result<Option<String>, ReadError> {
        Ok(self.text(path, mark)?.map(|text| repair_yaml(&text).into_owned()))
    }

    /// The documents of a file, each value marked with the file's number.
    pub fn parse<'t>(&mut self, path: &str, text: &'t str) -> Result<Vec<Node<'t>>, ReadError> {
        let file = self.names.len() as u32;
        if self.names.len() == FILES_MAX {
            return Err(ReadError::unlocated(format!("more than {FILES_MAX} files are named here")));
        }
        self.names.push(path.to_owned());
        let numbered = |mark: Mark| Mark { line: mark.line + file * LINES_PER_FILE, ..mark };
        let mut documents = yaml::documents(text).map_err(|error| {
            let ScenarioError { line, column, path, mut message } = error.into();
            if text.lines().any(is_template_line) {
                message =
                    format!("this is a template for a Compose file, with {{{{ }}}} or {{% %}} to fill in: {message}");
            }
            let error = ReadError::at(numbered(Mark { line, column }), message);
            if path.is_empty() { error } else { error.within(&path) }
        })?;
        if file > 0 {
            documents.iter_mut().for_each(|document| renumber(document, &numbered));
        }
        Ok(documents)
    }

    /// An error with the name of its file, if that is not the first one.
    pub fn locate_error(&self, error: ScenarioError) -> ScenarioError {
        let file = (error.line / LINES_PER_FILE) as usize;
        if file == 0 {
            return error;
        }
        let there = ScenarioError { line: error.line % LINES_PER_FILE, ..error };
        ScenarioError::without_position(format!("{}, {there}", short(&self.names[file])))
    }
}

/// Whether a line is for a program that makes files of templates: such a value without quotes is no YAML.
fn is_template_line(line: &str) -> bool {
    line.trim_start().starts_with("{%") || line.contains(": {{") || line.contains("- {{")
}

/// Whether two values come from the same file.
pub(super) fn is_same_file(one: Mark, other: Mark) -> bool {
    one.line / LINES_PER_FILE == other.line / LINES_PER_FILE
}

fn renumber(node: &mut Node, numbered: &dyn Fn(Mark) -> Mark) {
    node.mark = numbered(node.mark);
    match &mut node.value {
        Value::List(items) => items.iter_mut().for_each(|item| renumber(item, numbered)),
        Value::Map(pairs) => {
            for pair in pairs {
                pair.key_mark = numbered(pair.key_mark);
                renumber(&mut pair.node, numbered);
            }
        }
        _ => {}
    }
}

/// The same, apart from the text that it was read from.
pub(super) fn owned(node: Node<'_>) -> Node<'static> {
    let text = |text: Cow<'_, str>| Cow::Owned(text.into_owned());
    let value = match node.value {
        Value::Null => Value::Null,
        Value::Bool(value) => Value::Bool(value),
        Value::Unsigned(value) => Value::Unsigned(value),
        Value::Negative(value) => Value::Negative(value),
        Value::Real(value) => Value::Real(value),
        Value::Text(value) => Value::Text(text(value)),
        Value::List(items) => Value::List(items.into_iter().map(owned).collect()),
        Value::Map(pairs) => {
            let pair = |pair: Pair<'_>| Pair { key: text(pair.key), key_mark: pair.key_mark, node: owned(pair.node) };
            Value::Map(pairs.into_iter().map(pair).collect())
        }
    };
    Node { mark: node.mark, value }
}

/// The folder that a file is in, seen from where its path begins; empty for that one itself.
pub(super) fn folder(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(folder, _)| folder)
}

/// `path` as it is seen from where `folder` is, without detours.
pub(super) fn join(folder: &str, path: &str) -> String {
    if path.starts_with(['/', '~']) || path.contains(':') {
        return path.to_owned();
    }
    let mut steps: Vec<&str> = Vec::new();
    for step in folder.split('/').chain(path.split('/')) {
        match step {
            "" | "." => {}
            ".." if steps.last().is_some_and(|last| *last != "..") => drop(steps.pop()),
            step => steps.push(step),
        }
    }
    steps.join("/")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_seen_from_the_first_file() {
        for (folder, path, joined) in [
            ("", "./a.yaml", "a.yaml"),
            ("x/y", "../a.yaml", "x/a.yaml"),
            ("x", "../../a.yaml", "../a.yaml"),
            ("..", "../a.yaml", "../../a.yaml"),
            ("x", ".", "x"),
            ("x", "/etc/a.yaml", "/etc/a.yaml"),
            ("x", "oci://a/b", "oci://a/b"),
        ] {
            assert_eq!(join(folder, path), joined, "{folder} {path}");
        }
        assert_eq!(folder("a.yaml"), "");
        assert_eq!(folder("x/y/a.yaml"), "x/y");
    }
}
