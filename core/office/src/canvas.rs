//! The names of the files in Canvas's downloads, after its classes `ContentZipper` and
//! `QuizSubmissionZipper`.
//!
//! | Download | Name |
//! | --- | --- |
//! | assignment | `NAME_[LATE_]USER_CONTENT` |
//! | anonymous assignment | `[LATE_]anon_TOKEN_CONTENT` |
//! | quiz | `NAMEUSER_question_QUESTION_CONTENT` |
//!
//! `CONTENT` is `text.html`, `link.html`, or a file's number and its uploaded name. People also
//! choose names of this form, such as `hw_1_2027001_code.txt`.

use std::collections::BTreeSet;

/// The largest number of digits in the number of a homework or a team.
const SHORT_NUMBER_DIGITS: usize = 2;
/// The number of digits from which a file's number may really be a student's id.
const STUDENT_ID_DIGITS: usize = 6;

/// The parts of a file name in one of Canvas's forms.
pub struct CanvasName {
    /// The name of the student or group.
    pub student: String,
    /// Canvas's number for the user, or `anon_TOKEN`.
    pub user: String,
    is_late: bool,
    question: Option<String>,
    /// The number of an uploaded file, or `None` for a page that Canvas wrote.
    file_number: Option<String>,
    uploaded_name: String,
}

impl CanvasName {
    pub fn parse(name: &str) -> Option<Self> {
        // The limit bounds the search, and leaves the rest of a long name in its last word.
        let words: Vec<_> = name.splitn(20, '_').collect();
        let mut readings =
            (2..words.len()).filter_map(|index| Self::from_words(&words[..index], &words[index..]));
        let first = readings.next()?;

        // In `team_1_501_9001_a.txt`, the first number belongs to the group's name.
        let is_numbered_group = first.user.len() <= SHORT_NUMBER_DIGITS
            && ["team", "group"].iter().any(|word| first.student.ends_with(word));
        Some(if is_numbered_group { readings.next().unwrap_or(first) } else { first })
    }

    pub fn is_anonymous(&self) -> bool {
        !is_number(&self.user)
    }

    /// Returns whether the file is Canvas's page for a typed text or a link.
    pub fn is_page(&self) -> bool {
        self.file_number.is_none()
    }

    /// Returns whether the name has a part that people are unlikely to choose.
    pub fn is_distinctive(&self) -> bool {
        self.is_late || self.is_anonymous() || self.is_page()
    }

    fn from_words(author: &[&str], content: &[&str]) -> Option<Self> {
        let file_number = match content {
            ["text.html" | "link.html"] => None,
            [number, _, ..] if is_number(number) => Some((*number).to_owned()),
            _ => return None,
        };
        let has_short_number =
            file_number.as_ref().is_some_and(|number| number.len() <= SHORT_NUMBER_DIGITS);

        let mut question = None;
        let (student, user) = match author {
            ["anon", token] | ["LATE", "anon", token] if *token != "LATE" => {
                (format!("anon_{token}"), format!("anon_{token}"))
            }
            [name @ .., "question", number] if is_number(number) => {
                question = Some((*number).to_owned());
                split_quiz_author(&name.join("_"))?
            }
            _ if has_short_number => return None,
            [name @ .., "LATE" | "late", user] | [name @ .., user]
                if !name.is_empty() && is_number(user) =>
            {
                (name.join("_"), (*user).to_owned())
            }
            _ => return None,
        };

        Some(Self {
            student,
            user,
            is_late: author.contains(&"LATE"),
            question,
            file_number,
            uploaded_name: content[1..].join("_"),
        })
    }
}

/// Returns whether files with the same name and user number may come from different students.
/// `has_classmates` says whether the download also has other names, all with other user numbers.
pub fn may_be_several_students(names: &[&CanvasName], has_classmates: bool) -> bool {
    if names.len() < 2 {
        return false;
    }

    let uploaded_names: BTreeSet<_> = names.iter().map(|name| &name.uploaded_name).collect();
    let numbers: BTreeSet<_> = names.iter().map(|name| &name.file_number).collect();
    let has_ids = numbers.iter().copied().flatten().any(|id| id.len() >= STUDENT_ID_DIGITS);
    let resembles_homework = names[0].user.len() <= SHORT_NUMBER_DIGITS
        && (has_ids || uploaded_names.len() < numbers.len());
    // Canvas never gives two files the same number.
    if resembles_homework || numbers.len() < uploaded_names.len() {
        return true;
    }

    let questions: BTreeSet<_> = names.iter().filter_map(|name| name.question.as_ref()).collect();
    let is_one_quiz_attempt = questions.len() == names.len();
    !(has_classmates || is_one_quiz_attempt || names.iter().any(|name| name.is_distinctive()))
}

/// Splits `last_first501` into the name and the user's number. Canvas keeps only the ASCII of the
/// name, so the number stands in for a Chinese name.
fn split_quiz_author(author: &str) -> Option<(String, String)> {
    let name = author.trim_end_matches(|c: char| c.is_ascii_digit());
    let user = &author[name.len()..];
    let name = if name.contains(char::is_alphanumeric) { name.trim_matches('_') } else { user };
    is_number(user).then(|| (name.to_owned(), user.to_owned()))
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}
