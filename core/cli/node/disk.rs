//! The durable log of a node, in the format `switchyard_node_log` 1.
//!
//! The first record is an [`Image`] of the whole storage, including the latest snapshot. Each later
//! record is a list of writes, appended and synced as a unit. At each start and after each
//! snapshot, a file with a new image replaces the log by an atomic rename. An I/O error ends the
//! node, because the state of a file is unknown after a failed sync.

use super::record::RecordCodec;
use super::wire::Members;
use super::{Replica, Storage, Write};
use crate::output;
use anyhow::{Context as _, Result, bail, ensure};
use serde::{Deserialize, Serialize};
use std::fs::{self, File, TryLockError};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use switchyard_api::consensus::Protocol as _;

const VERSION: u32 = 1;
/// The number of appended bytes after which the log is rewritten even without a snapshot, because
/// elections add records without causing one.
const APPENDED_BYTES_MAX: usize = 16_000_000;

pub struct Disk {
    path: PathBuf,
    /// The in-memory copy of the log's content. Invariant: between calls, it equals the result of
    /// replaying the file.
    image: Image,
    writer: Writer,
    /// The held lock file. It is separate from the log, because the log file gets replaced.
    _lock: File,
}

#[derive(Serialize, Deserialize)]
struct Image {
    /// The version of the format. The field's name identifies the type of file.
    switchyard_node_log: u32,
    protocol: String,
    members: Members,
    /// The number of times that the node has started.
    start_count: u32,
    storage: Storage,
}

impl Disk {
    /// Recovers or creates the log, and durably counts this start.
    pub fn open(folder: &Path, protocol: &str, members: &Members) -> Result<Self> {
        create_folder(folder)
            .with_context(|| format!("the folder {} cannot be created", folder.display()))?;
        let path = folder.join(format!("{}.log", members.node_id));
        let lock = lock(&path.with_extension("lock"))?;
        let mut image = match fs::read(&path) {
            Ok(bytes) => replay(&path, &bytes)?,
            Err(error) if error.kind() == io::ErrorKind::NotFound => Image {
                switchyard_node_log: VERSION,
                protocol: protocol.to_owned(),
                members: members.clone(),
                start_count: 0,
                storage: Storage::default(),
            },
            Err(error) => bail!("{} cannot be read: {error}", path.display()),
        };
        ensure!(
            image.protocol == protocol && image.members == *members,
            "{} belongs to node {:?} of {:?} with the protocol {:?}: use the same again, or another --data-dir",
            path.display(),
            image.members.node_id,
            image.members.node_ids,
            image.protocol
        );
        image.start_count = image.start_count.saturating_add(1);
        let writer = Writer::replace(&path, &image)
            .with_context(|| format!("{} cannot be written", path.display()))?;
        Ok(Self { path, image, writer, _lock: lock })
    }

    pub fn start_count(&self) -> u32 {
        self.image.start_count
    }

    pub fn storage(&self) -> &Storage {
        &self.image.storage
    }

    /// Makes the writes durable, either all of them or none.
    pub fn persist(&mut self, writes: Vec<Write>) -> Result<()> {
        if writes.is_empty() {
            return Ok(());
        }
        let json = serde_json::to_vec(&writes)?;
        let old_compacted_index = Replica::stored(self.storage()).base;
        for write in writes {
            Replica::write(&mut self.image.storage, write);
        }
        let error_context = || format!("{} cannot be written", self.path.display());
        if Replica::stored(self.storage()).base > old_compacted_index
            || self.writer.appended_bytes > APPENDED_BYTES_MAX
        {
            self.writer = Writer::replace(&self.path, &self.image).with_context(error_context)?;
            return Ok(());
        }
        self.writer.append(&json).with_context(error_context)
    }
}

struct Writer {
    file: File,
    codec: RecordCodec,
    appended_bytes: usize,
}

impl Writer {
    fn replace(path: &Path, image: &Image) -> io::Result<Self> {
        let temporary = path.with_extension("tmp");
        let mut codec = RecordCodec::new();
        let mut file = File::create(&temporary)?;
        file.write_all(&codec.encode(&serde_json::to_vec(image)?))?;
        file.sync_all()?;
        fs::rename(&temporary, path)?;
        sync_parent(path)?;
        Ok(Self { file, codec, appended_bytes: 0 })
    }

    fn append(&mut self, json: &[u8]) -> io::Result<()> {
        self.appended_bytes += json.len();
        self.file.write_all(&self.codec.encode(json))?;
        self.file.sync_data()
    }
}

fn replay(path: &Path, bytes: &[u8]) -> Result<Image> {
    #[derive(Deserialize)]
    struct Version {
        switchyard_node_log: u32,
    }

    let path = path.display();
    let corrupt = |line: usize, offset: usize, cause: &dyn std::fmt::Display| {
        anyhow::anyhow!(
            "{path} is corrupt in line {line}, which begins at byte {offset}: {cause}. Keep this node down, or start all \
             nodes with an empty --data-dir. Deleting only this log can lose acknowledged writes"
        )
    };
    let mut codec = RecordCodec::new();
    let mut lines = bytes.split_inclusive(|byte| *byte == b'\n');

    // The first record was synced before the file got its name, so a crash cannot tear it.
    let first = lines.next().unwrap_or_default();
    let json = codec.decode(first).map_err(|error| corrupt(1, 0, &error))?;
    let json = json.ok_or_else(|| corrupt(1, 0, &"the first record is incomplete"))?;
    let Version { switchyard_node_log: version } =
        serde_json::from_slice(json).map_err(|error| corrupt(1, 0, &error))?;
    ensure!(
        version == VERSION,
        "{path} has version {version}, but this program reads version {VERSION}: upgrade it"
    );
    let mut image: Image = serde_json::from_slice(json).map_err(|error| corrupt(1, 0, &error))?;

    let mut offset = first.len();
    for (line_number, line) in (2..).zip(lines) {
        let Some(json) =
            codec.decode(line).map_err(|error| corrupt(line_number, offset, &error))?
        else {
            output::print_note(format_args!(
                "{path}: dropped a torn record in line {line_number}, which begins at byte {offset}"
            ));
            break;
        };
        let writes: Vec<Write> =
            serde_json::from_slice(json).map_err(|error| corrupt(line_number, offset, &error))?;
        for write in writes {
            Replica::write(&mut image.storage, write);
        }
        offset += line.len();
    }
    Ok(image)
}

fn lock(path: &Path) -> Result<File> {
    let file =
        File::create(path).with_context(|| format!("{} cannot be written", path.display()))?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => {
            bail!(
                "{} is locked by another process: stop it, or use another --data-dir",
                path.display()
            )
        }
        Err(TryLockError::Error(error)) => bail!("{} cannot be locked: {error}", path.display()),
    }
}

fn create_folder(folder: &Path) -> io::Result<()> {
    let folder = std::path::absolute(folder)?;
    let missing: Vec<_> = folder.ancestors().take_while(|ancestor| !ancestor.exists()).collect();
    fs::create_dir_all(&folder)?;
    missing.into_iter().try_for_each(sync_parent)
}

/// Makes the name of a file or folder durable. The standard library cannot sync a folder on
/// Windows.
fn sync_parent(path: &Path) -> io::Result<()> {
    match path.parent() {
        Some(parent) if cfg!(unix) => File::open(parent)?.sync_all(),
        _ => Ok(()),
    }
}
