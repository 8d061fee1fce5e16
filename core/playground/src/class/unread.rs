//! Decides what a text without an answer means for its student's score. Both `class` and `grade`
//! follow this rule: 0 means that an answer was read and is wrong, or that nothing was handed in.

/// The extensions of files in which students hand in answers.
const EXTENSIONS: &str = "rhai txt md rtf pdf doc docx odt pages wps htm html zip rar 7z png jpg \
                          jpeg gif heic webp rs py js";
/// The length from which a word may be the remains of a code or a link.
const LONG_WORD: usize = 30;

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
    /// Classifies a text in which no answer was found.
    pub fn from_text(text: &str) -> Self {
        let has_long_word =
            || text.split(|c: char| !c.is_ascii_graphic()).any(|word| word.len() >= LONG_WORD);

        if !text.contains(char::is_alphanumeric) {
            Self::Nothing
        } else if names_file_or_link(text) || text.contains('{') || has_long_word() {
            Self::PossibleAnswer
        } else {
            Self::Remark
        }
    }

    /// Returns whether a score below the maximum must be left empty.
    pub fn withholds_score(self, has_answer: bool) -> bool {
        self == Self::PossibleAnswer || self == Self::Remark && !has_answer
    }
}

/// Returns whether `text` has a web address or the name of a file that may hold an answer.
pub fn names_file_or_link(text: &str) -> bool {
    let is_file_name = |word: &str| {
        let Some((_, extension)) = word.rsplit_once('.') else { return false };
        !word.contains('@')
            && EXTENSIONS.split(' ').any(|known| known.eq_ignore_ascii_case(extension))
    };
    text.contains("://") || text.split_whitespace().any(is_file_name)
}
