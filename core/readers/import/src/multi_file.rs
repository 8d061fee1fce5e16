//! Several files of one application as one scenario, as `kubectl apply -f` and `docker compose -f`
//! take them.
//!
//! Both formats support several documents in one text, so the files are concatenated, and error
//! positions are mapped back to the original files. If two files define the same Kubernetes object,
//! the later one wins. For whole documents that is settled here, where a note can name the files.

use super::kubernetes::json_stream;
use super::kubernetes::object::{self, ObjectKey};
use super::{FileLoader, Format, Imported, import_text};
use std::collections::BTreeMap;
use switchyard_base::hint::truncate_for_message;
use switchyard_base::yaml::{self, Node};
use switchyard_scenario::{ScenarioError, repair_yaml};
use switchyard_text::message;

/// One input file.
struct InputFile<'a> {
    name: &'a str,
    /// The file's lines, including their newlines. The lines of a superseded document are blanked.
    lines: Vec<String>,
    /// The 1-based number of the first line of each document.
    document_start_lines: Vec<u32>,
}

/// Reads Kubernetes manifests or Compose files, given by their names and texts, into a scenario
/// called `title`.
///
/// # Errors
/// Returns an error if the input is invalid. The message starts with the file name and position, or
/// else with `title`.
pub fn open_several(
    format: Format,
    title: &str,
    files: &[(&str, &str)],
    loader: FileLoader,
) -> Result<Imported, ScenarioError> {
    let mut input_files = Vec::<InputFile>::new();
    let mut notes = Vec::new();
    let mut definitions = BTreeMap::new();
    for &(name, text) in files {
        let repaired = repair_yaml(text);
        let text = json_stream::separate_documents(&repaired);
        // Prefer the importer's error, which can explain invalid YAML such as a template.
        let explained = |error| import_text(format, name, &text, loader).err().unwrap_or(error);
        let documents = yaml::parse_documents(&text)
            .map_err(|error| prefix_error(name, &explained(error.into())))?;

        if format == Format::Kubernetes {
            // A YAML node's `mark` is its position in the text.
            for document in &documents {
                let Some((key, group)) = identity(document) else { continue };
                let object = truncate_for_message(&format!("{} {}", key.kind, key.name));
                if let Some((file, line)) =
                    definitions.insert((key, group), (input_files.len(), document.mark.line))
                    && let Some(earlier) = input_files.get_mut(file)
                {
                    earlier.remove_document(line);
                    notes.push(message!(
                        "{object} is defined in {} and in {name}: the later counts",
                        "{object} 同时出现在 {} 和 {name} 中：以后者为准",
                        earlier.name
                    ));
                }
            }
        }

        let lines = text.lines().map(|line| format!("{line}\n")).collect();
        input_files.push(InputFile {
            name,
            lines,
            document_start_lines: documents.iter().map(|document| document.mark.line).collect(),
        });
    }

    let joined: String = input_files
        .iter()
        .flat_map(|input_file| input_file.lines.iter().map(String::as_str).chain([DOCUMENT_END]))
        .collect();
    let imported = import_text(format, title, &joined, loader)
        .map_err(|error| locate_error(title, &input_files, error))?;
    Ok(imported.with_notes(notes))
}

/// The YAML document end marker, which lets the next file begin in any way.
const DOCUMENT_END: &str = "...\n";

/// Returns the key and the API group of a document that is a single named object.
fn identity(document: &Node) -> Option<(ObjectKey, String)> {
    document.get("metadata")?.get("name")?;
    match &object::find_objects(std::slice::from_ref(document)).ok()?[..] {
        [object] if object.node.mark == document.mark => object.identity(),
        _ => None,
    }
}

impl InputFile<'_> {
    fn remove_document(&mut self, first_line: u32) {
        let is_marker = |line: &str| line.starts_with("---") || line.starts_with("...");
        let lines = self.lines.iter_mut().skip(first_line as usize - 1).enumerate();
        for (_, line) in lines.take_while(|(index, line)| *index == 0 || !is_marker(line)) {
            "\n".clone_into(line);
        }
    }
}

/// Maps an error in the concatenated text to its file, line and document number.
fn locate_error(title: &str, input_files: &[InputFile], mut error: ScenarioError) -> ScenarioError {
    for input_file in input_files {
        // The extra line is the document end marker.
        let length = input_file.lines.len() as u32 + 1;
        if error.line > length {
            error.line -= length;
        } else if error.line > 0 {
            if let Some(numbered) = error.path.strip_prefix(DOCUMENT) {
                let path = numbered.trim_start_matches(|ch: char| ch == ' ' || ch.is_ascii_digit());
                error.path = match input_file.document_start_lines.len() {
                    1 => path.trim_start_matches('.').to_owned(),
                    _ => format!(
                        "{DOCUMENT} {}{path}",
                        input_file.document_start_lines.partition_point(|line| *line <= error.line)
                    ),
                };
            }
            return prefix_error(input_file.name, &error);
        }
    }
    prefix_error(title, &error)
}

/// The prefix of an error's path in a text with several documents.
const DOCUMENT: &str = "document";

fn prefix_error(name: &str, error: &ScenarioError) -> ScenarioError {
    ScenarioError::without_position(message!("{name}: {error}", "{name}: {error}"))
}
