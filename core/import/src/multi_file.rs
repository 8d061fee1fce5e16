//! Several files of one application as one scenario, as `kubectl apply -f` and `docker compose -f` take them.
//!
//! Both formats read the documents of one text together, so the files become one text, and the place of an error is traced back
//! to its file. Of a Kubernetes object that is a document in two files, the later counts.

use super::kubernetes::object::{self, Key};
use super::{FileLoader, Format, Imported, read};
use std::collections::BTreeMap;
use switchyard_base::hint::short;
use switchyard_base::yaml::{self, Node};
use switchyard_scenario::{ScenarioError, repair_yaml};

/// One of the files.
struct Part<'a> {
    name: &'a str,
    /// Each with its end. A document that is superseded leaves empty ones.
    lines: Vec<String>,
    /// The first line of each document.
    documents: Vec<u32>,
}

/// Reads Kubernetes manifests or Compose files, given by their names and texts, into a scenario called `title`.
///
/// # Errors
/// Whatever is wrong; the message begins with the name of its file and its place there, or else with the title.
pub fn open_several(
    format: Format,
    title: &str,
    files: &[(&str, &str)],
    beside: FileLoader,
) -> Result<Imported, ScenarioError> {
    let mut parts = Vec::<Part>::new();
    let mut notes = Vec::new();
    let mut places = BTreeMap::new();
    for &(name, text) in files {
        let text = repair_yaml(text);
        // The importer knows what a text that is no YAML may be instead.
        let explained = |error| read(format, name, &text, beside).err().unwrap_or(error);
        let documents = yaml::documents(&text).map_err(|error| prefix_error(name, &explained(error.into())))?;
        for document in documents.iter().filter(|_| format == Format::Kubernetes) {
            let Some(key) = key(document) else { continue };
            let object = short(&format!("{} {}", key.kind, key.name));
            if let Some((file, line)) = places.insert(key, (parts.len(), document.mark.line))
                && let Some(earlier) = parts.get_mut(file)
            {
                earlier.remove_document(line);
                notes.push(format!("{object} is defined in {} and in {name}: the later counts", earlier.name));
            }
        }
        let lines = text.lines().map(|line| format!("{line}\n")).collect();
        parts.push(Part { name, lines, documents: documents.iter().map(|document| document.mark.line).collect() });
    }
    let joined: String = parts.iter().flat_map(|part| part.lines.iter().map(String::as_str).chain([END])).collect();
    let mut imported = read(format, title, &joined, beside).map_err(|error| locate_error(title, &parts, error))?;
    imported.scenario.notes.extend(notes.iter().cloned());
    imported.ignored.extend(notes);
    Ok(imported)
}

/// Ends a document, so that the next file may begin in any way.
const END: &str = "...\n";

/// What names a document that is one object. Objects with `generateName` are never the same.
fn key(document: &Node) -> Option<Key> {
    document.get("metadata")?.get("name")?;
    match &object::objects(std::slice::from_ref(document)).ok()?[..] {
        [object] if object.node.mark == document.mark => object.key().ok(),
        _ => None,
    }
}

impl Part<'_> {
    fn remove_document(&mut self, first: u32) {
        let is_marker = |line: &str| line.starts_with("---") || line.starts_with("...");
        let lines = self.lines.iter_mut().skip(first as usize - 1).enumerate();
        for (_, line) in lines.take_while(|(place, line)| *place == 0 || !is_marker(line)) {
            "\n".clone_into(line);
        }
    }
}

/// An error in the joined text, with the line and the number of the document that it has in its file.
fn locate_error(title: &str, parts: &[Part], mut error: ScenarioError) -> ScenarioError {
    for part in parts {
        let length = part.lines.len() as u32 + 1;
        if error.line > length {
            error.line -= length;
        } else if error.line > 0 {
            if let Some(numbered) = error.path.strip_prefix(DOCUMENT) {
                let path = numbered.trim_start_matches(|letter: char| letter == ' ' || letter.is_ascii_digit());
                error.path = match part.documents.len() {
                    1 => path.trim_start_matches('.').to_owned(),
                    _ => format!("{DOCUMENT} {}{path}", part.documents.partition_point(|line| *line <= error.line)),
                };
            }
            return prefix_error(part.name, &error);
        }
    }
    prefix_error(title, &error)
}

/// What the path of an error begins with in a text of several documents.
const DOCUMENT: &str = "document";

fn prefix_error(name: &str, error: &ScenarioError) -> ScenarioError {
    ScenarioError::without_position(format!("{name}: {error}"))
}
