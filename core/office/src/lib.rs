//! What course systems and office programs save, as plain text. All input is untrusted.
//!
//! It is a crate apart from the importers, so that the page, the engine and the library do not carry its dependencies. On its
//! own it promises no compatibility.

mod archive;
mod download;
mod table;
mod workbook;

use anyhow::{Result, ensure};
use switchyard_import::decode_text;

pub use archive::{ARCHIVE_MAX, UnpackBudget, is_archive, unpack};
pub use download::{Author, StudentFiles, by_student, submissions_csv};
pub use switchyard_import::table::EXPORT_MAX as TEXT_MAX;
pub use table::{TableContent, WorkbookTable, read_table};

/// A file in memory.
#[derive(Clone)]
pub struct File {
    /// With `/` between its parts.
    pub path: String,
    /// Its content, or why that could not be had.
    pub bytes: Result<Vec<u8>, String>,
}

impl File {
    /// The last part of its path.
    pub fn name(&self) -> &str {
        self.path.rsplit('/').next().unwrap_or_default()
    }

    /// True when its name has one of these endings, in any case.
    pub fn has_extension(&self, endings: &[&str]) -> bool {
        self.name().rsplit_once('.').is_some_and(|(_, own)| endings.iter().any(|it| it.eq_ignore_ascii_case(own)))
    }

    /// # Errors
    /// Why it is no text.
    pub fn decode_text(&self) -> Result<String> {
        text(self.bytes.as_ref().map_err(|error| anyhow::anyhow!("{error}"))?)
    }
}

/// The text of a file in any encoding that Windows saves in. A workbook becomes CSV, and so does an archive of submissions.
///
/// # Errors
/// What the bytes look like instead.
pub fn class_text(bytes: &[u8]) -> Result<String> {
    if is_archive(bytes) { submissions_csv(&unpack("", bytes, &mut UnpackBudget::default())?) } else { text(bytes) }
}

fn text(bytes: &[u8]) -> Result<String> {
    ensure!(bytes.len() <= TEXT_MAX, "the file has more than {} MB", TEXT_MAX / 1_000_000);
    match archive::office_part(bytes) {
        Some("xl/workbook.xml") => return workbook::to_csv(bytes),
        Some(_) => anyhow::bail!("the file is an office document: expected plain text, CSV or xlsx"),
        None => {}
    }
    let in_gbk = || Some(decode_text(decode_gbk(bytes)?.as_bytes()).ok()?.into_owned());
    Ok(decode_text(bytes).map(Into::into).or_else(|error| in_gbk().ok_or(error))?)
}

fn decode_gbk(bytes: &[u8]) -> Option<String> {
    let is_utf8 = std::str::from_utf8(bytes).is_ok();
    Some(encoding_rs::GB18030.decode_without_bom_handling_and_without_replacement(bytes).filter(|_| !is_utf8)?.into())
}
