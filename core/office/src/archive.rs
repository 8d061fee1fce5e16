//! Zip archives, unpacked into memory within a budget.

use super::{File, decode_gbk};
use anyhow::{Context as _, Result, ensure};
use std::io::{Cursor, Read as _};
use zip::ZipArchive;

const FILES_MAX: usize = 20_000;
/// The most bytes of an archive, packed and unpacked.
pub const ARCHIVE_MAX: usize = 500_000_000;
/// What programs leave beside a student's files.
const IGNORED_NAMES: [&str; 5] = ["__MACOSX", "__pycache__", "node_modules", "Thumbs.db", "desktop.ini"];

/// What a folder or an archive has taken so far, with the archives in it.
#[derive(Default)]
pub struct UnpackBudget {
    files: usize,
    bytes: u64,
}

impl UnpackBudget {
    /// # Errors
    /// That would be too much, and nothing is taken.
    pub fn take(&mut self, files: usize, bytes: u64) -> Result<()> {
        let files = self.files + files;
        let bytes = self.bytes.saturating_add(bytes);
        ensure!(files <= FILES_MAX, "it holds more than {FILES_MAX} files");
        ensure!(bytes <= ARCHIVE_MAX as u64, "it unpacks to more than {} MB", ARCHIVE_MAX / 1_000_000);
        *self = Self { files, bytes };
        Ok(())
    }

    /// True for a file or folder that is not read: a hidden one, or what a program left.
    pub fn is_ignored(name: &str) -> bool {
        name.starts_with('.') || IGNORED_NAMES.contains(&name)
    }

    /// The file itself, or the files in it if it is an archive. An archive that is refused is a file that cannot be read.
    pub fn expand(&mut self, file: File) -> Vec<File> {
        let Some(bytes) = file.bytes.as_ref().ok().filter(|bytes| is_archive(bytes)) else { return vec![file] };
        let files = entries(&file.path, bytes, self);
        files.unwrap_or_else(|error| vec![File { path: file.path, bytes: Err(format!("{error:#}")) }])
    }
}

/// True for a zip archive that is no office document.
pub fn is_archive(bytes: &[u8]) -> bool {
    (bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06")) && office_part(bytes).is_none()
}

/// The part by which an office document is known.
pub(crate) fn office_part(bytes: &[u8]) -> Option<&'static str> {
    let is_zip = bytes.starts_with(b"PK") && bytes.len() <= ARCHIVE_MAX;
    let archive = ZipArchive::new(Cursor::new(is_zip.then_some(bytes)?)).ok()?;
    let parts = ["xl/workbook.xml", "[Content_Types].xml", "META-INF/manifest.xml"];
    parts.into_iter().find(|part| archive.index_for_name(part).is_some())
}

/// The files of the archive at `path`, and of the archives that students put into it.
///
/// # Errors
/// It is damaged, too large, or names a place outside its folder.
pub fn unpack(path: &str, bytes: &[u8], budget: &mut UnpackBudget) -> Result<Vec<File>> {
    Ok(entries(path, bytes, budget)?.into_iter().flat_map(|file| budget.expand(file)).collect())
}

pub(crate) fn entries(path: &str, bytes: &[u8], budget: &mut UnpackBudget) -> Result<Vec<File>> {
    ensure!(bytes.len() <= ARCHIVE_MAX, "the archive has more than {} MB", ARCHIVE_MAX / 1_000_000);
    let mut archive = ZipArchive::new(Cursor::new(bytes)).context("the archive is damaged")?;
    let mut listed = Vec::new();
    let mut total = 0_u64;
    // The directory is checked whole before anything is unpacked.
    for index in 0..archive.len().min(FILES_MAX + 1) {
        let entry = archive.by_index_raw(index).context("the archive is damaged")?;
        let name = decode_gbk(entry.name_raw()).unwrap_or_else(|| String::from_utf8_lossy(entry.name_raw()).into());
        let parts: Vec<_> = name.split(['/', '\\']).filter(|part| *part != ".").collect();
        let is_outside = parts.contains(&"..") || parts.first().is_some_and(|it| it.is_empty() || it.ends_with(':'));
        ensure!(!is_outside, "the archive is refused: {name:.80} lies outside its folder");
        if !entry.is_dir() && !entry.is_symlink() && !parts.iter().copied().any(UnpackBudget::is_ignored) {
            total = total.saturating_add(entry.size());
            listed.push((index, parts.join("/"), entry.size()));
        }
    }
    budget.take(archive.len(), total).context("the archive is refused")?;
    let read = |(index, name, size): (usize, String, u64)| {
        let mut bytes = Vec::new();
        let read = archive.by_index(index).and_then(|entry| Ok(entry.take(size + 1).read_to_end(&mut bytes)?));
        let bytes = match read {
            Ok(length) if length as u64 == size => Ok(bytes),
            Ok(_) => Err("the file has another size than its archive says".to_owned()),
            Err(error) => Err(format!("the file cannot be unpacked: {error}")),
        };
        File { path: if path.is_empty() { name } else { format!("{path}/{name}") }, bytes }
    };
    Ok(listed.into_iter().map(read).collect())
}
