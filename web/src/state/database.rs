//! A database of runs that was opened, and the requests about it.

use std::fmt;
use std::rc::Rc;
use switchyard_database::{Contents, ReadFailure};
use switchyard_picture::text::{Lang, Text};

/// What SQLite adds to a database's name for its write-ahead log.
pub(crate) const WAL_SUFFIX: &str = "-wal";

/// A request about a database.
#[derive(Clone, PartialEq)]
pub enum Request {
    /// Shows one that was read.
    Show(OpenedDatabase),
    /// Says why the file of this name was not.
    Refuse(String, Refusal),
    /// Begins the scenario of the run with this number.
    Run(i64),
}

/// Why files are no database.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Refusal {
    /// What the reader says.
    Unreadable(ReadFailure),
    /// A write-ahead log came without its database.
    WalWithoutDatabase,
}

/// A database that was read. The same file opened again is another one: it may have grown.
#[derive(Clone)]
pub struct OpenedDatabase {
    /// The file's name.
    pub name: Rc<str>,
    /// What it holds.
    pub contents: Rc<Contents>,
    /// True when its write-ahead log came with it.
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
    /// In words, for the file of this name.
    pub fn describe(self, lang: Lang, name: &str) -> String {
        match self {
            Self::Unreadable(ReadFailure::Empty) => lang.fill(Text::DatabaseEmpty, &[name]),
            Self::Unreadable(ReadFailure::Foreign) => lang.translate(Text::DatabaseForeign).to_owned(),
            Self::Unreadable(ReadFailure::Newer(version)) => {
                lang.fill(Text::DatabaseNewer, &[&version.to_string(), &Contents::VERSION.to_string()])
            }
            Self::Unreadable(ReadFailure::Damaged) => lang.fill(Text::DatabaseDamaged, &[name]),
            Self::WalWithoutDatabase => {
                lang.fill(Text::DatabaseLogAlone, &[name.strip_suffix(WAL_SUFFIX).unwrap_or(name)])
            }
        }
    }
}
