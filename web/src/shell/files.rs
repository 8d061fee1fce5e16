//! Opens files that the user picks, drops or pastes.
//!
//! A folder, or a set of files that includes a Kubernetes cluster dump, is shown as a cluster. A
//! database of runs has its contents listed. Otherwise the first file is simulated, unless it is a
//! history of client operations, a trace or an experiment. Those go to the laboratory, a separate
//! page that analyses them.

mod folder;
pub mod pasted;

use crate::browser::read::{self, bytes};
use crate::state::Command;
use crate::state::cluster::{ClusterDump, DumpSource};
use crate::state::database::{OpenedDatabase, Refusal, Request, WAL_SUFFIX};
use js_sys::{Array, Function, Reflect};
use std::rc::Rc;
use switchyard_api::cluster::{is_dump, is_manifest_name};
use switchyard_api::import::UnsupportedFormat;
use switchyard_api::order::Sort as _;
use switchyard_browser::workbook;
use switchyard_database::DatabaseContents;
use switchyard_database::sqlite::{is_database, is_wal};
use switchyard_navigation::SiteSection;
use switchyard_view::library;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DragEvent, Event, File, FileList, HtmlInputElement};
use yew::{Callback, TargetCast};

/// Maximum number of files in a cluster dump.
const FILES_MAX: usize = 20_000;
/// Number of leading bytes read to detect a file's type.
const HEAD_BYTES: f64 = 131_072.0;

/// Returns the files of a file input and clears it, so that the same file can be picked again after
/// being edited.
pub fn take_picked_files(event: &Event) -> Vec<File> {
    let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return Vec::new() };
    let files = file_vec(input.files());
    input.set_value("");
    files
}

/// Opens the dropped files or folders.
pub fn open_dropped(event: &DragEvent, emit: Callback<Command>) {
    let Some(data) = event.data_transfer() else { return };
    let files = file_vec(data.files());
    let Some(entries) = folder::entries_if_folder_dropped(&data) else {
        return emit.emit(Command::OpenFiles(files));
    };
    let name = files.first().map(File::name).unwrap_or_default();
    spawn_local(async move {
        match folder::manifest_files(entries).await {
            Some(files) => emit.emit(as_cluster(files)),
            None => emit.emit(too_many(name)),
        }
    });
}

/// Opens files as a database or a cluster, or the first of them as a run.
pub fn open(files: Vec<File>, emit: Callback<Command>) {
    spawn_local(async move {
        let mut first_head = None;
        for (index, file) in files.iter().enumerate().take(FILES_MAX) {
            let Some(head) = read_head(file).await else { continue };
            if let Some(command) = open_database(file, &head, &files).await {
                return emit.emit(command);
            }
            // A database's write-ahead log may contain the text of a dump, as may the database
            // itself.
            if !is_wal(&head) && is_dump(&head) {
                return emit.emit(as_cluster(files.clone()));
            }
            if index == 0 {
                first_head = Some(head);
            }
        }
        if let Some(file) = files.into_iter().next() {
            open_single(file, &first_head.unwrap_or_default(), emit).await;
        }
    });
}

/// Opens a file that begins with `head` as a run, unless it is one for the laboratory.
async fn open_single(file: File, head: &[u8], emit: Callback<Command>) {
    let name = file.name();
    let sheet =
        if workbook::is_zip(head) { workbook::read_sheet(&file, false).await } else { Ok(None) };
    let is_for_lab = match &sheet {
        Ok(Some(sheet)) => sheet.is_history,
        _ => SiteSection::for_file(&name, head) == Some(SiteSection::Laboratory),
    };
    if is_for_lab && redirect_to_lab(&file).await.is_some() {
        return;
    }
    // A file that may be a table is rejected later, where the user can still map its columns by
    // hand.
    let unsupported_format = UnsupportedFormat::reject_text_if_detected(&library::head_text(head))
        .err()
        .filter(|kind| !kind.may_be_table() || file.size() > read::FILE_BYTES_MAX);
    match unsupported_format.map_or(sheet, |kind| Err(kind.to_string())) {
        Ok(Some(sheet)) => emit.emit(Command::OpenSheet(name, sheet)),
        Ok(None) => open_as_run(file, emit),
        Err(message) => emit.emit(Command::ReadFailed(name, message)),
    }
}

/// Navigates to the laboratory page, which opens `file`. Returns `None` if that is not possible.
async fn redirect_to_lab(file: &File) -> Option<JsValue> {
    JsFuture::from(switchyard_browser::open_files_in_app(
        &Array::of1(file),
        SiteSection::Laboratory.folder(),
    )?)
    .await
    .ok()
}

/// Opens the YAML and JSON files of a picked folder as a cluster. Hidden files are left out.
pub fn open_folder(mut files: Vec<File>, emit: &Callback<Command>) {
    let is_hidden = |file: &File| {
        js_property(file, "webkitRelativePath").as_string().is_some_and(|path| path.contains("/."))
    };
    files.retain(|file| is_manifest_name(&file.name()) && !is_hidden(file));
    emit.emit(as_cluster(files));
}

/// Returns the command that opens `files` as a cluster. Sorts them by name, because browsers list
/// files in any order and the later definition of an object wins.
fn as_cluster(mut files: Vec<File>) -> Command {
    if files.len() > FILES_MAX {
        return too_many(files[0].name());
    }
    files.order_by_key(File::name);
    Command::Cluster(ClusterDump::new(DumpSource::Files(files)))
}

fn too_many(name: String) -> Command {
    Command::ReadFailed(name, format!("> {FILES_MAX} files"))
}

async fn read_head(file: &File) -> Option<Vec<u8>> {
    bytes(call_js_method(file, "slice", &0.0.into(), &HEAD_BYTES.into())?.unchecked_into())
        .await
        .ok()
}

fn file_vec(list: Option<FileList>) -> Vec<File> {
    (0..).map_while(|index| list.as_ref()?.get(index)).collect()
}

fn js_property(object: &JsValue, property: &str) -> JsValue {
    Reflect::get(object, &property.into()).unwrap_or_default()
}

/// Calls a JavaScript method with up to two arguments. Returns `None` if the method is missing or
/// throws.
fn call_js_method(
    object: &JsValue,
    method: &str,
    first: &JsValue,
    second: &JsValue,
) -> Option<JsValue> {
    js_property(object, method).dyn_into::<Function>().ok()?.call2(object, first, second).ok()
}

/// Reads `file` and emits the command that opens it as a run.
pub fn open_as_run(file: File, emit: Callback<Command>) {
    let name = file.name();
    spawn_local(async move {
        emit.emit(match read::utf8_bytes(file).await {
            Ok(bytes) => {
                preload_interpreter(&bytes).await;
                Command::OpenFile(name, bytes)
            }
            Err(error) => Command::ReadFailed(name, error),
        });
    });
}

/// Fetches the interpreter if the file contains a script, so that opening it does not block. Skips
/// large files to avoid parsing them twice.
async fn preload_interpreter(bytes: &[u8]) {
    if let Some(text) = str::from_utf8(bytes).ok().filter(|text| text.len() <= HEAD_BYTES as usize)
    {
        switchyard_script_loader::preload_if_needed(|| library::probe_for_script(text)).await;
    }
}

/// Returns whether the dragged data contains files rather than just text.
pub fn has_files(event: &DragEvent) -> bool {
    event.data_transfer().is_some_and(|data| data.types().includes(&"Files".into(), 0))
}

/// Returns the command that shows or rejects `file` if it is a database, or a write-ahead log whose
/// database is missing from `all_files`. Returns `None` for other files. `head` holds the file's
/// first bytes.
pub async fn open_database(file: &File, head: &[u8], all_files: &[File]) -> Option<Command> {
    let name = file.name();
    if is_wal(head) && !all_files.iter().any(|other| other.name() + WAL_SUFFIX == name) {
        return Some(Command::Database(Request::Refuse(name, Refusal::WalWithoutDatabase)));
    }
    if !is_database(head) {
        return None;
    }
    let log = all_files.iter().find(|other| other.name().strip_suffix(WAL_SUFFIX) == Some(&name));
    let mut bytes = [Vec::new(), Vec::new()];
    for (bytes, file) in bytes.iter_mut().zip([file].into_iter().chain(log)) {
        match read::bytes(file.clone()).await {
            Ok(read) => *bytes = read,
            Err(error) => return Some(Command::ReadFailed(file.name(), error)),
        }
    }
    Some(Command::Database(match DatabaseContents::read(&bytes[0], &bytes[1]) {
        Ok(contents) => Request::Show(OpenedDatabase {
            name: name.into(),
            contents: Rc::new(contents),
            has_wal: log.is_some(),
        }),
        Err(error) => Request::Refuse(name, Refusal::Unreadable(error)),
    }))
}
