//! A database of runs that was opened, and the requests about it.

use std::fmt;
use std::rc::Rc;
use switchyard_database::{DatabaseContents, ReadFailure};
use switchyard_view::text::{Lang, Text};

/// The suffix that SQLite appends to a database's file name for its write-ahead log.
pub(crate) const WAL_SUFFIX: &str = "-wal";

/// A request about a database.
#[derive(Clone, PartialEq)]
pub enum Request {
    /// Shows a database that has been read.
    Show(OpenedDatabase),
    /// Reports why the named file could not be opened.
    Refuse(String, Refusal),
    /// Starts the scenario of the run with the given ID.
    Run(i64),
}

/// The reason why a file cannot be opened as a database.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Refusal {
    /// The database reader failed.
    Unreadable(ReadFailure),
    /// A write-ahead log came without its database.
    WalWithoutDatabase,
}

/// An opened database. Values are compared by identity, because a file opened a second time may
/// have grown.
#[derive(Clone)]
pub struct OpenedDatabase {
    /// The file's name.
    pub name: Rc<str>,
    /// The runs and parameter sweeps in the database.
    pub contents: Rc<DatabaseContents>,
    /// Whether the write-ahead log was opened together with the database.
    pub has_wal: bool,
}

impl PartialEq for OpenedDatabase {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.contents, &other.contents)
    }
}

impl fmt::Debug for OpenedDatabase {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(&self.name)
    }
}

impl Refusal {
    /// Returns the localised error message for the file called `name`.
    pub fn describe(self, lang: Lang, name: &str) -> String {
        match self {
            Self::Unreadable(ReadFailure::Empty) => {
                lang.translate_with(Text::DatabaseEmpty, &[name])
            }
            Self::Unreadable(ReadFailure::OtherApplication) => {
                lang.translate(Text::DatabaseOfOtherApplication).to_owned()
            }
            Self::Unreadable(ReadFailure::Newer(version)) => lang.translate_with(
                Text::DatabaseNewer,
                &[&version.to_string(), &DatabaseContents::VERSION.to_string()],
            ),
            Self::Unreadable(ReadFailure::Damaged) => {
                lang.translate_with(Text::DatabaseDamaged, &[name])
            }
            Self::WalWithoutDatabase => lang.translate_with(
                Text::DatabaseWalOnly,
                &[name.strip_suffix(WAL_SUFFIX).unwrap_or(name)],
            ),
        }
    }
}
