//! The files that a Compose file refers to, and the positions of errors in them.

use crate::tree::ImportNotes;
use crate::{FileLoader, decode_file};
use std::borrow::Cow;
use switchyard_base::hint::truncate_for_message;
use switchyard_base::yaml::{self, Node, Pair, ReadError, SourcePosition, Value};
use switchyard_scenario::{ScenarioError, TEXT_LIMIT, repair_yaml};
use switchyard_text::message;

/// The maximum number of files parsed for one import.
const FILES_MAX: usize = 200;
/// The stride that encodes a file's index in a source position: `SourcePosition::line` is offset by
/// the index times this value. No file has this many lines.
const LINES_PER_FILE: u32 = 1 << 24;

/// The files read so far for one Compose import, and the notes for the user.
pub(super) struct Files<'b> {
    loader: FileLoader<'b>,
    /// The paths of the parsed files, by file index. The first is the root file.
    names: Vec<String>,
    /// The number of bytes that may still be read.
    bytes_left: usize,
    /// The notes on parts of the files that the import ignores.
    pub notes: ImportNotes,
}

impl<'b> Files<'b> {
    pub fn new(loader: FileLoader<'b>) -> Self {
        Self { loader, names: Vec::new(), bytes_left: TEXT_LIMIT, notes: ImportNotes::default() }
    }

    /// Returns the text of the file at `path`, relative to the root file, or `None` if it is not
    /// available.
    pub fn load_text(
        &mut self,
        path: &str,
        position: SourcePosition,
    ) -> Result<Option<String>, ReadError> {
        let is_relative = !path.starts_with(['/', '\\', '~']) && !path.contains(':');
        if !is_relative {
            return Ok(None);
        }
        let Some(bytes) = (self.loader)(path) else { return Ok(None) };
        let decoded = decode_file(&bytes).map_err(|error| {
            ReadError::at(
                position,
                message!("{}: {error}", "{}：{error}", truncate_for_message(path)),
            )
        })?;
        self.bytes_left = self.bytes_left.checked_sub(bytes.len()).ok_or_else(|| {
            ReadError::at(
                position,
                message!(
                    "the files named here have more than {} MB in all",
                    "这里列出的文件总共超过 {} MB",
                    TEXT_LIMIT / 1_000_000
                ),
            )
        })?;
        Ok(Some(decoded.into_owned()))
    }

    /// Loads a YAML file, if it is available, and repairs copy-and-paste damage as for the root
    /// file.
    pub fn load_yaml(
        &mut self,
        path: &str,
        position: SourcePosition,
    ) -> Result<Option<String>, ReadError> {
        Ok(self.load_text(path, position)?.map(|text| repair_yaml(&text).into_owned()))
    }

    /// Parses the YAML documents of a file, and encodes the file's index in the position of each
    /// value.
    pub fn parse<'t>(&mut self, path: &str, text: &'t str) -> Result<Vec<Node<'t>>, ReadError> {
        let file = self.names.len() as u32;
        if self.names.len() == FILES_MAX {
            return Err(ReadError::unlocated(message!(
                "more than {FILES_MAX} files are named here",
                "这里列出的文件超过 {FILES_MAX} 个"
            )));
        }
        self.names.push(path.to_owned());

        let with_file_index = |position: SourcePosition| SourcePosition {
            line: position.line + file * LINES_PER_FILE,
            ..position
        };
        let mut documents = yaml::parse_documents(text).map_err(|error| {
            let ScenarioError { line, column, path, message } = error.into();
            let mut message = message;
            if text.lines().any(is_template_line) {
                message = message!(
                    "this is a template for a Compose file, with {{{{ }}}} or {{% %}} to fill in: \
                     {message}",
                    "这是 Compose 文件的模板，其中的占位符尚未填写"
                );
            }
            let error = ReadError::at(with_file_index(SourcePosition { line, column }), message);
            if path.is_empty() { error } else { error.with_parent_key(&path) }
        })?;

        if file > 0 {
            for document in &mut documents {
                renumber(document, &with_file_index);
            }
        }
        Ok(documents)
    }

    /// Decodes the line number of `error` and adds its file name, unless it is in the root file.
    pub fn locate_error(&self, error: ScenarioError) -> ScenarioError {
        let file = (error.line / LINES_PER_FILE) as usize;
        if file == 0 {
            return error;
        }
        let local_error = ScenarioError { line: error.line % LINES_PER_FILE, ..error };
        ScenarioError::without_position(message!(
            "{}, {local_error}",
            "{}, {local_error}",
            truncate_for_message(&self.names[file])
        ))
    }
}

/// Returns the error for a file that is named at `position` and is not available.
pub(super) fn missing_file_error(path: &str, position: SourcePosition) -> ReadError {
    let message = message!(
        "{} cannot be read from here: merge the files with docker compose config, and open its \
         output",
        "这里无法读取 {}：请用 docker compose config 合并各文件，再打开它的输出",
        truncate_for_message(path)
    );
    ReadError::at(position, message)
}

/// Returns whether `line` has unquoted template syntax (`{{` or `{%`), which is not valid YAML.
fn is_template_line(line: &str) -> bool {
    line.trim_start().starts_with("{%") || line.contains(": {{") || line.contains("- {{")
}

/// Returns whether two source positions are in the same file.
pub(super) fn is_same_file(left: SourcePosition, right: SourcePosition) -> bool {
    left.line / LINES_PER_FILE == right.line / LINES_PER_FILE
}

/// Applies `with_file_index` to every mark (source position) in `node`.
fn renumber(node: &mut Node, with_file_index: &dyn Fn(SourcePosition) -> SourcePosition) {
    node.mark = with_file_index(node.mark);
    match &mut node.value {
        Value::List(items) => {
            for item in items {
                renumber(item, with_file_index);
            }
        }
        Value::Map(pairs) => {
            for pair in pairs {
                pair.key_mark = with_file_index(pair.key_mark);
                renumber(&mut pair.node, with_file_index);
            }
        }
        _ => {}
    }
}

/// Converts `node` into a tree that does not borrow from the source text.
pub(super) fn into_owned_node(node: Node<'_>) -> Node<'static> {
    let text = |text: Cow<'_, str>| Cow::Owned(text.into_owned());
    let value = match node.value {
        Value::Null => Value::Null,
        Value::Bool(value) => Value::Bool(value),
        Value::Unsigned(value) => Value::Unsigned(value),
        Value::Negative(value) => Value::Negative(value),
        Value::Real(value) => Value::Real(value),
        Value::Text(value) => Value::Text(text(value)),
        Value::List(items) => Value::List(items.into_iter().map(into_owned_node).collect()),
        Value::Map(pairs) => {
            let pair = |pair: Pair<'_>| Pair {
                key: text(pair.key),
                key_mark: pair.key_mark,
                node: into_owned_node(pair.node),
            };
            Value::Map(pairs.into_iter().map(pair).collect())
        }
    };
    Node { mark: node.mark, value }
}

/// Returns the directory part of `path`, which is empty for a bare file name.
pub fn parent_folder(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(folder, _)| folder)
}

/// Joins `path` to `folder` and resolves `.` and `..`. Absolute paths and URLs are returned
/// unchanged.
pub fn join_path(folder: &str, path: &str) -> String {
    if path.starts_with(['/', '~']) || path.contains(':') {
        return path.to_owned();
    }
    let mut components: Vec<&str> = Vec::new();
    for component in folder.split('/').chain(path.split('/')) {
        match component {
            "" | "." => {}
            ".." if components.last().is_some_and(|last| *last != "..") => drop(components.pop()),
            component => components.push(component),
        }
    }
    components.join("/")
}
