//! Decides what a text without an answer means for its student's score. Both `class` and `grade`
//! follow this rule: 0 means that an answer was read and is wrong, or that nothing was handed in.

use switchyard_session::link;

/// The extensions that mark a word in a sentence as a file, unlike that of `task.work`.
const EXTENSIONS: &str = "rhai txt md rtf pdf doc docx odt pages wps htm html zip rar 7z gz png jpg \
                          jpeg gif heic webp rs py js csv xlsx";
/// The maximum length of any other extension.
const EXTENSION_LENGTH_MAX: usize = 7;
/// The maximum number of a student's files with which a word is compared.
const OWN_FILES_MAX: usize = 20;
/// The words that exports write for an empty answer, without the brackets around them.
const BLANK_MARKS: [&str; 7] = ["", "unanswered", "no answer", "空", "跳过", "未作答", "未填写"];
/// The number of letters and digits from which a word may be the remains of a code or a link.
const LONG_WORD: usize = 26;
/// The start of the fragment of a link that holds a student's own Raft.
const RAFT_FRAGMENT: &str = "#r1.";

/// The part of a submission in which no answer was found, in ascending order of doubt.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Unread {
    /// The text is blank, or a mark for an empty answer, such as Moodle's `-`.
    #[default]
    Nothing,
    /// The text is ordinary words. Its student has no score unless an answer was read elsewhere.
    Remark,
    /// The text may hide an answer or refer to one. Its student has a full score or none.
    PossibleAnswer,
}

impl Unread {
    /// Classifies a text in which no answer was found. It may mention `own_files`, the names of the
    /// student's files, because those are judged by themselves.
    pub fn from_text(text: &str, own_files: &[&str]) -> Self {
        let mark = text.trim_matches(|c: char| !c.is_alphanumeric());
        let is_bare_name = is_file_name(text) && !text.trim().contains(' ');
        let is_doubtful = |word: &str| {
            is_reference(word)
                || is_bare_name && word.contains('.')
                || word.bytes().filter(u8::is_ascii_alphanumeric).count() >= LONG_WORD
        };

        if BLANK_MARKS.iter().any(|blank| blank.eq_ignore_ascii_case(mark)) {
            Self::Nothing
        } else if text.contains('{')
            || words(text).any(|word| is_doubtful(word) && !is_own_file(word, own_files))
        {
            Self::PossibleAnswer
        } else {
            Self::Remark
        }
    }

    /// Classifies the rest of a text that has an answer, which may refer to a better one.
    pub fn beside_answer(text: &str, own_files: &[&str]) -> Self {
        let refers_elsewhere = |word: &str| {
            is_reference(word)
                && !word.contains("SY1.")
                && !word.contains(RAFT_FRAGMENT)
                && !is_run_link(word)
                && !is_own_file(word, own_files)
        };

        // A script may cite a source in a comment, and does not compile with a link anywhere else.
        let is_script = text.contains('{') && !text.contains("SY1.");
        if !is_script && words(text).any(refers_elsewhere) {
            Self::PossibleAnswer
        } else {
            Self::Nothing
        }
    }

    /// Returns whether a score below the maximum must be left empty.
    pub fn withholds_score(self, has_answer: bool) -> bool {
        self == Self::PossibleAnswer || self == Self::Remark && !has_answer
    }
}

/// Returns whether `text` has a web address or the name of a file that may hold an answer.
pub fn names_file_or_link(text: &str) -> bool {
    words(text).any(is_reference)
}

/// Returns whether a cell is the name of a file of any type, perhaps with its size in brackets.
pub fn is_file_name(cell: &str) -> bool {
    let Some((_, end)) = cell.rsplit_once('.') else { return false };
    let extension = end.split(['(', '（']).next().unwrap_or(end).trim_end();
    !cell.trim().contains(['\n', '@', '/'])
        && extension.len() <= EXTENSION_LENGTH_MAX
        && extension.starts_with(|c: char| c.is_ascii_alphabetic())
        && extension.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

pub fn is_run_link(word: &str) -> bool {
    word.rsplit_once('#').is_some_and(|(_, fragment)| link::is_link(fragment))
}

/// Splits `text` at blanks, brackets and quotes. Chinese has no blanks, so it also separates words,
/// unless it is directly followed by an extension.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| {
        !c.is_ascii_graphic() && !c.is_alphanumeric() || "()[]<>\"'`*,;".contains(c)
    })
    .flat_map(|word| {
        let word = word.trim_end_matches(|c: char| !c.is_ascii());
        let is_one_name = word.rsplit_once('.').is_some_and(|(stem, extension)| {
            extension.is_ascii() && stem.ends_with(|c: char| !c.is_ascii())
        });
        word.split(move |c: char| !is_one_name && !c.is_ascii())
    })
    .map(|word| word.trim_end_matches(['.', ':', '!', '?']))
}

/// Returns whether `word` is an address, which a page may give without its host, or a file's name.
fn is_reference(word: &str) -> bool {
    let is_mail_address = word.contains('@') && !word.contains('/');
    let has_extension = word.rsplit_once('.').is_some_and(|(_, extension)| {
        EXTENSIONS.split(' ').any(|known| known.eq_ignore_ascii_case(extension))
    });
    ["://", "/files/", "data:image"].iter().any(|part| word.contains(part))
        || has_extension && !is_mail_address
}

/// Returns whether `word` ends one of `own_files`, whose names an LMS may have given a prefix.
fn is_own_file(word: &str, own_files: &[&str]) -> bool {
    let mut prefixes =
        own_files.iter().take(OWN_FILES_MAX).filter_map(|name| name.strip_suffix(word));
    prefixes.any(|prefix| !prefix.ends_with(|c: char| c.is_ascii_alphanumeric()))
}
