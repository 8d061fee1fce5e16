//! Files that a person hands to the page, by the picker or by dropping them on it.
//!
//! A folder, and files among which is a dump of a Kubernetes cluster, are shown as a cluster. A database is listed. Of
//! other files the first is run, or handed to the laboratory if it is a history, a trace or an experiment.

mod folder;

use crate::browser::read::{self, bytes};
use crate::state::Command;
use crate::state::cluster::{ClusterDump, Source};
use crate::state::database::{OpenedDatabase, Refusal, Request, WAL_SUFFIX};
use js_sys::{Array, Function, Reflect};
use std::rc::Rc;
use switchyard::cluster::{is_dump, is_manifest_name};
use switchyard::import::ForeignFile;
use switchyard::order::Sort as _;
use switchyard_browser::workbook;
use switchyard_database::Contents;
use switchyard_database::sqlite::{is_database, is_log};
use switchyard_picture::library;
use switchyard_places::Place;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DragEvent, Event, File, FileList, HtmlInputElement};
use yew::{Callback, TargetCast};

/// The most files of a cluster.
const FILES_MAX: usize = 20_000;
/// How many bytes of a file tell whether it is a dump.
const HEAD_BYTES: f64 = 131_072.0;

/// The files of a picker, which is emptied: the same file may be chosen again after it was changed.
pub fn take_picked_files(event: &Event) -> Vec<File> {
    let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return Vec::new() };
    let files = file_vec(input.files());
    input.set_value("");
    files
}

/// Opens what is dropped.
pub fn open_dropped(event: &DragEvent, emit: Callback<Command>) {
    let Some(data) = event.data_transfer() else { return };
    let files = file_vec(data.files());
    let Some(entries) = folder::entries(&data) else { return open(files, emit) };
    let name = files.first().map(File::name).unwrap_or_default();
    spawn_local(async move {
        emit.emit(folder::files(entries).await.map_or_else(|| too_many(name), as_cluster));
    });
}

/// Opens files as a database or a cluster, or the first of them as a run.
pub fn open(files: Vec<File>, emit: Callback<Command>) {
    spawn_local(async move {
        let mut first_head = None;
        for (place, file) in files.iter().enumerate().take(FILES_MAX) {
            let Some(head) = head(file).await else { continue };
            if let Some(command) = open_database(file, &head, &files).await {
                return emit.emit(command);
            }
            // A database may hold the text of a dump, and so may its log.
            if !is_log(&head) && is_dump(&head) {
                return emit.emit(as_cluster(files.clone()));
            }
            if place == 0 {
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
    let sheet = if workbook::is_zip(head) { workbook::read_sheet(&file, false).await } else { Ok(None) };
    let is_for_lab = match &sheet {
        Ok(Some(sheet)) => sheet.is_history,
        _ => Place::for_file(&name, head) == Some(Place::Laboratory),
    };
    if is_for_lab && redirect_to_lab(&file).await.is_some() {
        return;
    }
    // A table is refused later, where its columns can still be chosen by hand.
    let foreign =
        ForeignFile::refuse(head).err().filter(|kind| !kind.may_be_table() || file.size() > read::FILE_BYTES_MAX);
    match foreign.map_or(sheet, |kind| Err(kind.to_string())) {
        Ok(Some(sheet)) => emit.emit(Command::OpenSheet(name, sheet)),
        Ok(None) => read(file, emit),
        Err(message) => emit.emit(Command::ReadFailed(name, message)),
    }
}

/// Leaves for the laboratory, which opens `file`. Returns `None` where that is not possible.
async fn redirect_to_lab(file: &File) -> Option<JsValue> {
    JsFuture::from(switchyard_browser::hand_over(&Array::of1(file), Place::Laboratory.folder())?).await.ok()
}

/// Opens the files of a picked folder as a cluster. Hidden ones are left out.
pub fn open_folder(mut files: Vec<File>, emit: &Callback<Command>) {
    let is_hidden = |file: &File| get(file, "webkitRelativePath").as_string().is_some_and(|path| path.contains("/."));
    files.retain(|file| is_manifest_name(&file.name()) && !is_hidden(file));
    emit.emit(as_cluster(files));
}

/// Browsers list files in any order, and of an object that stands in two the later counts.
fn as_cluster(mut files: Vec<File>) -> Command {
    if files.len() > FILES_MAX {
        return too_many(files[0].name());
    }
    files.order_by_key(File::name);
    Command::Cluster(Some(ClusterDump::new(Source::Files(files))))
}

fn too_many(name: String) -> Command {
    Command::ReadFailed(name, format!("> {FILES_MAX} files"))
}

async fn head(file: &File) -> Option<Vec<u8>> {
    bytes(call(file, "slice", &0.0.into(), &HEAD_BYTES.into())?.unchecked_into()).await.ok()
}

fn file_vec(list: Option<FileList>) -> Vec<File> {
    (0..).map_while(|place| list.as_ref()?.get(place)).collect()
}

fn get(owner: &JsValue, property: &str) -> JsValue {
    Reflect::get(owner, &property.into()).unwrap_or_default()
}

/// What a method of up to two arguments returns; `None` when it is not there or throws.
fn call(owner: &JsValue, method: &str, first: &JsValue, second: &JsValue) -> Option<JsValue> {
    get(owner, method).dyn_into::<Function>().ok()?.call2(owner, first, second).ok()
}

/// Reads `file`, then asks that it be opened as a run.
pub fn read(file: File, emit: Callback<Command>) {
    let name = file.name();
    spawn_local(async move {
        emit.emit(match bytes(file).await {
            Ok(bytes) => {
                preload_interpreter(&bytes).await;
                Command::OpenFile(name, bytes)
            }
            Err(why) => Command::ReadFailed(name, why),
        });
    });
}

/// Fetches the interpreter if a file has a script, so that opening it blocks nothing. A long file is not read twice for that.
async fn preload_interpreter(bytes: &[u8]) {
    if let Some(text) = str::from_utf8(bytes).ok().filter(|text| text.len() <= HEAD_BYTES as usize) {
        switchyard_interpreter::preload_if_needed(|| library::probe_for_script(text)).await;
    }
}

/// True when what is dragged is a file, and not a piece of text.
pub fn has_files(event: &DragEvent) -> bool {
    event.data_transfer().is_some_and(|data| data.types().includes(&"Files".into(), 0))
}

/// What is to be done when `file`, one of `all`, begins with `head`; `None` unless it is a database or a log without one.
pub async fn open_database(file: &File, head: &[u8], all: &[File]) -> Option<Command> {
    let name = file.name();
    if is_log(head) && !all.iter().any(|other| other.name() + WAL_SUFFIX == name) {
        return Some(Command::Database(Request::Refuse(name, Refusal::WalWithoutDatabase)));
    }
    if !is_database(head) {
        return None;
    }
    let log = all.iter().find(|other| other.name().strip_suffix(WAL_SUFFIX) == Some(&name));
    let mut bytes = [Vec::new(), Vec::new()];
    for (bytes, file) in bytes.iter_mut().zip([file].into_iter().chain(log)) {
        match read::bytes(file.clone()).await {
            Ok(read) => *bytes = read,
            Err(why) => return Some(Command::ReadFailed(file.name(), why)),
        }
    }
    Some(Command::Database(match Contents::read(&bytes[0], &bytes[1]) {
        Ok(contents) => {
            Request::Show(OpenedDatabase { name: name.into(), contents: Rc::new(contents), has_wal: log.is_some() })
        }
        Err(unread) => Request::Refuse(name, Refusal::Unreadable(unread)),
    }))
}
