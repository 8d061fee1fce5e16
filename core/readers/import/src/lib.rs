//! Imports files of other formats as scenarios.
//!
//! Each format has one module that turns text into an [`Imported`], with a note for everything that
//! the scenario cannot express. [`open`] detects the format from a file's name and content and also
//! accepts scenarios, so that every entry point (command line, file picker, drag and drop) opens
//! the same files.
//!
//! This crate must not depend on the simulator in the `world` crate. Programs use it through the
//! `switchyard` crate; on its own it promises no compatibility.

mod defaults;
pub mod compose;
mod csv;
mod dot;
mod unsupported;
mod gzip;
mod input_stream;
#[expect(missing_docs, reason = "many items only mirror a field of Kubernetes, and have its name")]
pub mod kubernetes;
mod locate;
mod machine;
pub mod quantity;
mod multi_file;
mod swf;
pub mod table;
pub mod tree;
mod wfcommons;

use std::borrow::Cow;
use switchyard_base::yaml;
use switchyard_plaintext::encoding;
use switchyard_scenario::{Scenario, ScenarioError, TEXT_LIMIT, repair_yaml, strip_fence};
use switchyard_text::{Message, Phrase, message, phrase};
use table::{ColumnMap, TableError};

pub use input_stream::{InputStream, open_long_scenario};
pub use machine::MachineSize;
pub use multi_file::open_several;
pub use unsupported::UnsupportedFormat;

/// The result of importing a file.
#[derive(Clone, Debug, PartialEq)]
pub struct Imported {
    /// The scenario, ready to run.
    pub scenario: Scenario,
    /// Notes on the parts of the file that the scenario omits, one sentence each. They are also in
    /// the scenario's notes.
    pub ignored: Vec<String>,
}

impl Imported {
    fn new(scenario: Scenario, notes: impl IntoIterator<Item = Message>) -> Self {
        Self { scenario, ignored: Vec::new() }.with_notes(notes)
    }

    /// Appends `notes` to `ignored` in the selected language. The scenario gets them in English,
    /// because it is saved and shared.
    fn with_notes(mut self, notes: impl IntoIterator<Item = Message>) -> Self {
        for note in notes {
            self.scenario.notes.push(note.english().to_owned());
            self.ignored.push(note.to_string());
        }
        self
    }
}

/// A format that can be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// A scenario in YAML or JSON.
    Scenario,
    /// Standard Workload Format 2.2 of the Parallel Workloads Archive.
    Swf,
    /// Comma-separated values with a header row.
    Csv,
    /// The services of a Compose file.
    Compose,
    /// Kubernetes manifests.
    Kubernetes,
    /// A workflow in WfCommons' format.
    Wfcommons,
    /// A graph in DOT.
    Dot,
    /// A graph in DOT whose arrows mean "depends on", regardless of the tool that wrote it.
    Dependencies,
}

/// The formats, each with its command-line name and common file extensions.
pub const FORMATS: &[(&str, Format, &[&str])] = &[
    ("scenario", Format::Scenario, &["yaml", "yml", "json"]),
    ("swf", Format::Swf, &["swf"]),
    ("csv", Format::Csv, &["csv", "tsv", "xlsx"]),
    ("compose", Format::Compose, &["compose.yaml", "compose.yml"]),
    ("kubernetes", Format::Kubernetes, &["k8s.yaml", "k8s.yml"]),
    ("wfcommons", Format::Wfcommons, &["wf.json"]),
    ("dot", Format::Dot, &["dot", "gv"]),
];

/// A callback that loads another file by its path relative to the imported file's directory. It
/// returns `None` if the file does not exist.
pub type FileLoader<'a> = &'a dyn Fn(&str) -> Option<Vec<u8>>;

/// Imports a file in any supported format, detected from its extension or else from its content.
///
/// ```
/// # mod switchyard { pub use switchyard_import as import; }
/// let table = b"name,arrival,burst\nP1,0,24\nP2,0,3\n";
/// let scenario = switchyard::import::open("jobs.csv", table)?.scenario;
/// assert_eq!(scenario.workload[0].tasks[1].work.to_string(), "3s");
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
///
/// # Errors
/// Returns an error if the file is invalid, with the position of the problem. For an unsupported
/// format, the error describes what the file appears to be.
pub fn open(name: &str, bytes: &[u8]) -> Result<Imported, ScenarioError> {
    open_with_loader(None, name, bytes, &|_| None)
}

/// Imports a file that may refer to other files, as Compose files do, and loads those through
/// `loader`. Detects the format if `format` is `None`.
///
/// # Errors
/// Returns an error if the file is invalid or unsupported, as [`open`] does.
pub fn open_with_loader(
    format: Option<Format>,
    name: &str,
    bytes: &[u8],
    loader: FileLoader,
) -> Result<Imported, ScenarioError> {
    UnsupportedFormat::reject_if_detected(bytes)
        .map_err(|kind| ScenarioError::without_position(Message::from_error(kind)))?;
    let incoming = InputStream::new(bytes).map_err(input_stream::scenario_error)?;
    if let Some(format) = incoming.log_format(format, name) {
        input_stream::check_decompressed_size(bytes)?;
        let map = ColumnMap::default();
        return Ok(open_log_with_columns(format, name, incoming, &map, MachineSize::FromLog)?);
    }
    let bytes =
        incoming.bytes(bytes.len().max(TEXT_LIMIT + 1)).map_err(input_stream::scenario_error)?;
    let text = decode_file(&bytes)?;
    let format = format.or_else(|| format_of(name, &text)).ok_or_else(|| {
        ScenarioError::without_position(phrase!(
            "this is neither a scenario (YAML or JSON), nor a workload in SWF or CSV, a Compose \
             file, a Kubernetes manifest, a WfCommons workflow or a DOT graph",
            "这不是场景（YAML 或 JSON），也不是 SWF 或 CSV 工作负载、Compose 文件、Kubernetes \
             清单、WfCommons 工作流或 DOT 图"
        ))
    })?;
    import_text(format, name, &text, loader)
}

/// Imports a workload log of any length from a stream. `format` is the result of
/// [`InputStream::log_format`].
///
/// # Errors
/// Returns an error if the file is invalid or unsupported, as [`open`] does.
pub fn open_log(
    format: Format,
    name: &str,
    incoming: InputStream,
) -> Result<Imported, ScenarioError> {
    let map = ColumnMap::default();
    Ok(open_log_with_columns(format, name, incoming, &map, MachineSize::FromLog)?)
}

/// Imports a log like [`open_log`], using `map` to assign table headings to columns. The error
/// identifies a missing column.
pub fn open_log_with_columns(
    format: Format,
    name: &str,
    incoming: InputStream,
    map: &ColumnMap,
    size: MachineSize,
) -> Result<Imported, TableError> {
    if format != Format::Csv {
        let imported = swf::read(title(name), &mut incoming.lines(), size)?;
        return Ok(validate(format, "", imported)?);
    }
    // Detecting the number format needs the whole table.
    let bytes = incoming.bytes(usize::MAX).map_err(input_stream::scenario_error)?;
    open_table_text(name, &decode_text(&bytes)?, map, size)
}

/// Imports a table that is already decoded.
pub fn open_table_text(
    name: &str,
    text: &str,
    map: &ColumnMap,
    size: MachineSize,
) -> Result<Imported, TableError> {
    Ok(validate(Format::Csv, "", csv::read(title(name), text, map, size)?)?)
}

/// Imports a table from memory, using `map` to assign headings to columns.
pub fn open_table_with_columns(
    name: &str,
    bytes: &[u8],
    map: &ColumnMap,
) -> Result<Imported, ScenarioError> {
    input_stream::check_decompressed_size(bytes)?;
    Ok(open_log_with_columns(
        Format::Csv,
        name,
        InputStream::new(bytes).map_err(input_stream::scenario_error)?,
        map,
        MachineSize::FromLog,
    )?)
}

/// Detects the format of a file from its extension, or else from its content.
pub fn format_of(name: &str, text: &str) -> Option<Format> {
    match format_by_extension(name).or_else(|| format_by_content(text)) {
        Some(Format::Scenario) => Some(format_by_keys(text)),
        format => format,
    }
}

/// Distinguishes the YAML and JSON formats by their top-level keys.
fn format_by_keys(text: &str) -> Format {
    if kubernetes::starts_as_manifest(text) {
        return Format::Kubernetes;
    }
    let keys = yaml::top_level_keys(text);
    let has = |key: &str| keys.iter().any(|candidate| candidate == key);
    if has("kind") || has("apiVersion") {
        Format::Kubernetes
    } else if has("workflow") {
        Format::Wfcommons
    } else if compose::is_compose(&keys, text) {
        Format::Compose
    } else if kubernetes::is_kubernetes(text, &keys) {
        Format::Kubernetes
    } else {
        Format::Scenario
    }
}

/// Reads a file of a known format.
///
/// # Errors
/// Returns an error if the file is invalid, with the position of the problem.
pub fn open_as(format: Format, name: &str, bytes: &[u8]) -> Result<Imported, ScenarioError> {
    open_with_loader(Some(format), name, bytes, &|_| None)
}

fn import_text(
    format: Format,
    name: &str,
    text: &str,
    loader: FileLoader,
) -> Result<Imported, ScenarioError> {
    let title = title(name);
    let in_yaml = matches!(format, Format::Compose | Format::Kubernetes | Format::Wfcommons);
    let text = &*if in_yaml { repair_yaml(text) } else { Cow::Borrowed(text) };
    let imported = match format {
        Format::Scenario => {
            return Scenario::parse(text)
                .map(|scenario| Imported { scenario, ignored: Vec::new() });
        }
        Format::Swf => swf::read(title, &mut text.as_bytes(), MachineSize::FromLog)?,
        Format::Csv => csv::read(title, text, &ColumnMap::default(), MachineSize::FromLog)?,
        Format::Compose => compose::read_file(title, text, loader)?,
        Format::Kubernetes => kubernetes::read_file(title, text)?,
        Format::Wfcommons => wfcommons::read_file(title, text)?,
        Format::Dot => dot::read_file(title, text, None)?,
        Format::Dependencies => dot::read_file(title, text, Some(dot::EdgeMeaning::DependsOn))?,
    };
    validate(format, text, imported)
}

fn title(name: &str) -> &str {
    name.rsplit(['/', '\\']).next().unwrap_or(name)
}

fn validate(format: Format, text: &str, imported: Imported) -> Result<Imported, ScenarioError> {
    let Imported { scenario, ignored } = imported;
    scenario.check().map_err(|problem| locate::locate_problem(format, text, &scenario, problem))?;
    Ok(Imported { scenario, ignored })
}

/// Decodes a text file in UTF-8, in UTF-16 with a byte order mark, or in an older encoding such as
/// Windows-1252 or GBK.
///
/// # Errors
/// Returns an error if the file is too long or binary. The message describes what the file appears
/// to be.
pub fn decode_file(bytes: &[u8]) -> Result<Cow<'_, str>, ScenarioError> {
    check_size(bytes)?;
    decode_text(bytes)
}

/// Decodes a file like [`decode_file`], but only from UTF-8. A program that calls only this function
/// carries no tables of other encodings.
pub fn decode_utf8_file(bytes: &[u8]) -> Result<Cow<'_, str>, ScenarioError> {
    check_size(bytes)?;
    check_signature(bytes)?;
    let Some(text) = encoding::decode_utf8(without_end_of_file(bytes)) else {
        return Err(ScenarioError::without_position(phrase!(
            "expected UTF-8, found another encoding or binary data: save the file as UTF-8",
            "应为 UTF-8 文本：请存为这种编码。这是其他编码，或者二进制数据"
        )));
    };
    check_text(text)
}

/// Decodes a file, or a block of whole lines from it, without a size limit.
pub fn decode_text(bytes: &[u8]) -> Result<Cow<'_, str>, ScenarioError> {
    check_signature(bytes)?;
    check_text(encoding::decode(without_end_of_file(bytes)))
}

fn check_size(bytes: &[u8]) -> Result<(), ScenarioError> {
    if bytes.len() > TEXT_LIMIT {
        let size_mb = bytes.len().div_ceil(1_000_000);
        let limit_mb = TEXT_LIMIT / 1_000_000;
        return Err(ScenarioError::without_position(message!(
            "the file has {size_mb} MB: expected at most {limit_mb} MB",
            "文件有 {size_mb} MB：最多 {limit_mb} MB"
        )));
    }
    Ok(())
}

fn check_signature(bytes: &[u8]) -> Result<(), ScenarioError> {
    let Some(hint) = binary_file_hint(bytes) else { return Ok(()) };
    Err(ScenarioError::without_position(message!("the file is {hint}", "这个文件是{hint}")))
}

/// Removes the character with which DOS ends a file.
fn without_end_of_file(bytes: &[u8]) -> &[u8] {
    bytes.strip_suffix(b"\x1a").unwrap_or(bytes)
}

/// Refuses a `text` with control characters, and removes a Markdown fence around any other.
fn check_text(text: Cow<'_, str>) -> Result<Cow<'_, str>, ScenarioError> {
    let is_control =
        |byte: u8| byte < 0x20 && !matches!(byte, b'\t' | b'\n' | b'\r' | b'\x0c') || byte == 0x7f;
    match text.bytes().position(is_control) {
        Some(offset) => {
            let byte = text.as_bytes()[offset];
            let message = message!(
                "a text was expected, and the byte here is 0x{byte:02x}: this looks like binary \
                 data, or UTF-16 without a byte order mark",
                "应为文本，而这里的字节是 0x{byte:02x}：看起来是二进制数据，或者没有字节顺序标记的 \
                 UTF-16"
            );
            let (line, column) = line_and_column(&text[..offset]);
            Err(ScenarioError { line, column, ..ScenarioError::without_position(message) })
        }
        None if text.trim_start().starts_with("```") => {
            Ok(Cow::Owned(strip_fence(&text).into_owned()))
        }
        None => Ok(text),
    }
}

/// Recognises binary formats that users mistake for text, and returns a description with advice.
fn binary_file_hint(bytes: &[u8]) -> Option<Phrase> {
    const SAMPLE_BYTES: usize = 4_000;
    let head = &bytes[..bytes.len().min(SAMPLE_BYTES)];
    let has = |name: &[u8]| head.windows(name.len()).any(|part| part == name);
    const SIGNATURES: [(&[u8], Phrase); 4] = [
        (b"\x1f\x8b", phrase!("packed by gzip: unpack it first", "gzip 压缩文件：请先解压")),
        (
            b"\xd0\xcf\x11\xe0",
            phrase!("an office document: save it as CSV", "办公软件的文档：请存为 CSV"),
        ),
        (
            b"%PDF",
            phrase!("a PDF: copy its table into a text", "PDF 文件：请把其中的表格复制为文本"),
        ),
        (b"PK\x03\x04", phrase!("a zip archive: unpack it first", "zip 压缩包：请先解压")),
    ];
    if head.starts_with(b"PK") && (has(b"xl/") || has(b"opendocument.spreadsheet")) {
        return Some(phrase!("a spreadsheet: save it as CSV", "电子表格：请存为 CSV"));
    }
    SIGNATURES.iter().find(|(magic, _)| head.starts_with(magic)).map(|(_, hint)| *hint)
}

/// Returns the 1-based line and column of the position just after `before`.
fn line_and_column(before: &str) -> (u32, u32) {
    let line = before.rsplit('\n').next().unwrap_or_default();
    (before.matches('\n').count() as u32 + 1, line.chars().count() as u32 + 1)
}

fn format_by_extension(name: &str) -> Option<Format> {
    let name = name.to_ascii_lowercase();
    let name = name.strip_suffix(".gz").unwrap_or(&name);
    let has_extension =
        |extension: &&str| name.strip_suffix(*extension).is_some_and(|rest| rest.ends_with('.'));
    FORMATS
        .iter()
        .find(|(.., extensions)| extensions.iter().any(has_extension))
        .map(|(_, format, _)| *format)
}

fn format_by_content(text: &str) -> Option<Format> {
    let first =
        text.lines().map(str::trim).find(|line| !line.is_empty() && !line.starts_with('#'))?;
    // An SWF log starts with a comment or with the 18 numbers of a job.
    if first.starts_with(';')
        || (first.split_whitespace().count() == 18 && first.split_whitespace().all(is_number))
    {
        return Some(Format::Swf);
    }
    let word = first.split(|c: char| !c.is_ascii_alphabetic()).next().unwrap_or_default();
    if ["digraph", "strict", "graph"].contains(&word)
        || first.starts_with("//")
        || first.starts_with("/*")
    {
        return Some(Format::Dot);
    }
    // Check for tables before scenarios, because a title above a table may contain a colon.
    if table::is_table(text, false) || table::resembles_table(text) {
        return Some(Format::Csv);
    }
    if first.starts_with('{') || first.contains(':') || first == "---" {
        return Some(Format::Scenario);
    }
    table::is_table(text, true).then_some(Format::Csv)
}

fn is_number(word: &str) -> bool {
    word.parse::<f64>().is_ok()
}
