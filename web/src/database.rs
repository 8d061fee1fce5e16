//! A database of `switchyard run --store` or `switchyard sweep`, opened as a sheet: its runs, and its sweeps with their charts.
//!
//! [`switchyard_database`] reads the file. Nothing of it is sent or stored.

mod chart;
mod runs;
mod sheet;

use crate::action::Command;
use crate::files;
use crate::text::{Lang, Text};
use crate::ui::{Scene, Sheet};
use std::fmt;
use std::rc::Rc;
use switchyard_database::sqlite::{is_database, is_log};
use switchyard_database::{Contents, Unread};
use web_sys::File;
use yew::{Html, html};

/// What SQLite adds to a database's name for its write-ahead log.
const LOG: &str = "-wal";
/// The most letters of a title, a name or a value that are shown.
const LETTERS_MAX: usize = 160;

/// A wish about a database.
#[derive(Clone, PartialEq)]
pub enum Wish {
    /// Shows one that was read.
    Show(Opened),
    /// Says why the file of this name was not.
    Refuse(String, Refusal),
    /// Begins the scenario of the run with this number.
    Run(i64),
}

/// Why files are no database.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Refusal {
    /// What the reader says.
    Unread(Unread),
    /// A write-ahead log came without its database.
    LogAlone,
}

/// A database that was read. The same file opened again is another one: it may have grown.
#[derive(Clone)]
pub struct Opened {
    /// The file's name.
    pub name: Rc<str>,
    /// What it holds.
    pub contents: Rc<Contents>,
    /// True when its write-ahead log came with it.
    pub has_log: bool,
}

impl PartialEq for Opened {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.contents, &other.contents)
    }
}

impl fmt::Debug for Opened {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(&self.name)
    }
}

impl Refusal {
    /// In words, for the file of this name.
    #[must_use]
    pub fn told(self, lang: Lang, name: &str) -> String {
        match self {
            Self::Unread(Unread::Empty) => lang.fill(Text::DatabaseEmpty, &[name]),
            Self::Unread(Unread::Foreign) => lang.say(Text::DatabaseForeign).to_owned(),
            Self::Unread(Unread::Newer(version)) => {
                lang.fill(Text::DatabaseNewer, &[&version.to_string(), &Contents::VERSION.to_string()])
            }
            Self::Unread(Unread::Damaged) => lang.fill(Text::DatabaseDamaged, &[name]),
            Self::LogAlone => lang.fill(Text::DatabaseLogAlone, &[name.strip_suffix(LOG).unwrap_or(name)]),
        }
    }
}

/// What is to be done when `file`, one of `all`, begins with `head`; `None` unless it is a database or a log without one.
pub async fn open(file: &File, head: &[u8], all: &[File]) -> Option<Command> {
    let name = file.name();
    if is_log(head) && !all.iter().any(|other| other.name() + LOG == name) {
        return Some(Command::Database(Wish::Refuse(name, Refusal::LogAlone)));
    }
    if !is_database(head) {
        return None;
    }
    let log = all.iter().find(|other| other.name().strip_suffix(LOG) == Some(&name));
    let mut bytes = [Vec::new(), Vec::new()];
    for (bytes, file) in bytes.iter_mut().zip([file].into_iter().chain(log)) {
        match files::bytes(file.clone()).await {
            Ok(read) => *bytes = read,
            Err(why) => return Some(Command::Unread(file.name(), why)),
        }
    }
    Some(Command::Database(match Contents::read(&bytes[0], &bytes[1]) {
        Ok(contents) => Wish::Show(Opened { name: name.into(), contents: Rc::new(contents), has_log: log.is_some() }),
        Err(unread) => Wish::Refuse(name, Refusal::Unread(unread)),
    }))
}

/// The sheet.
#[inline(never)]
pub fn database(scene: &Scene) -> Html {
    html! { <sheet::Listing ..scene.clone() /> }
}

/// A button that leads back to the database that was opened last.
pub fn way_back(scene: &Scene) -> Html {
    let Some(opened) = &scene.ui.database else { return html! {} };
    html! {
        <button class="plain boxed" data-testid="database-again" title={opened.name.clone()}
            onclick={scene.on(Command::Lay(Sheet::Database))}>{ scene.say(Text::DatabaseAgain) }</button>
    }
}

/// The start of a text from the file.
pub(crate) fn clipped(text: &str) -> String {
    text.char_indices().nth(LETTERS_MAX).map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}
