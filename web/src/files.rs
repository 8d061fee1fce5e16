//! Files that a person hands to the page, by the picker or by dropping them on it.
//!
//! A folder, and files among which is a dump of a Kubernetes cluster, are shown as a cluster. A database is listed. Of
//! other files the first is run.

mod folder;

use crate::action::Command;
use crate::cluster::{Dump, Source};
use crate::database;
use js_sys::{Function, Reflect, Uint8Array};
use switchyard::cluster::{is_dump, is_manifest_name};
use switchyard_database::sqlite::is_log;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DragEvent, Event, File, FileList, HtmlInputElement};
use yew::{Callback, TargetCast};

/// The largest file that is read, in bytes: a log of three million jobs. The core's own limits for other texts are lower.
const LARGEST: f64 = 256e6;

/// The most files of a cluster.
const FILES_MAX: usize = 20_000;
/// How many bytes of a file tell whether it is a dump.
const HEAD: f64 = 131_072.0;

/// The files of a picker, which is emptied: the same file may be chosen again after it was changed.
#[must_use]
pub fn picked(event: &Event) -> Vec<File> {
    let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return Vec::new() };
    let files = listed(input.files());
    input.set_value("");
    files
}

/// Opens what is dropped.
pub fn open_dropped(event: &DragEvent, emit: Callback<Command>) {
    let Some(data) = event.data_transfer() else { return };
    let files = listed(data.files());
    let Some(entries) = folder::entries(&data) else { return open(files, emit) };
    let name = files.first().map(File::name).unwrap_or_default();
    spawn_local(async move {
        emit.emit(folder::files(entries).await.map_or_else(|| too_many(name), as_cluster));
    });
}

/// Opens files as a database or a cluster, or the first of them as a run.
pub fn open(files: Vec<File>, emit: Callback<Command>) {
    spawn_local(async move {
        for file in files.iter().take(FILES_MAX) {
            let Some(head) = head(file).await else { continue };
            if let Some(command) = database::open(file, &head, &files).await {
                return emit.emit(command);
            }
            // A database may hold the text of a dump, and so may its log.
            if !is_log(&head) && is_dump(&head) {
                return emit.emit(as_cluster(files.clone()));
            }
        }
        files.into_iter().take(1).for_each(|file| read(file, emit.clone()));
    });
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
    files.sort_by_cached_key(File::name);
    Command::Cluster(Some(Dump::new(Source::Files(files))))
}

fn too_many(name: String) -> Command {
    Command::Unread(name, format!("> {FILES_MAX} files"))
}

async fn head(file: &File) -> Option<Vec<u8>> {
    bytes(call(file, "slice", &0.0.into(), &HEAD.into())?.unchecked_into()).await.ok()
}

fn listed(list: Option<FileList>) -> Vec<File> {
    (0..).map_while(|place| list.as_ref()?.get(place)).collect()
}

fn get(owner: &JsValue, property: &str) -> JsValue {
    Reflect::get(owner, &property.into()).unwrap_or_default()
}

/// What a method of up to two arguments returns; `None` when it is not there or throws.
fn call(owner: &JsValue, method: &str, first: &JsValue, second: &JsValue) -> Option<JsValue> {
    get(owner, method).dyn_into::<Function>().ok()?.call2(owner, first, second).ok()
}

/// Reads `file`, then wishes that it be opened as a run.
pub fn read(file: File, emit: Callback<Command>) {
    let name = file.name();
    spawn_local(async move {
        emit.emit(match bytes(file).await {
            Ok(bytes) => Command::Open(name, bytes),
            Err(why) => Command::Unread(name, why),
        });
    });
}

/// The bytes of `file`.
///
/// # Errors
/// It is too large, or why it could not be read.
pub async fn bytes(file: File) -> Result<Vec<u8>, String> {
    if file.size() > LARGEST {
        return Err("> 256 MB".to_owned());
    }
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|error| format!("{error:?}"))?;
    Ok(Uint8Array::new(&buffer).to_vec())
}

/// True when what is dragged is a file, and not a piece of text.
#[must_use]
pub fn carries(event: &DragEvent) -> bool {
    event.data_transfer().is_some_and(|data| data.types().includes(&"Files".into(), 0))
}
