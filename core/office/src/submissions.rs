//! Groups the files downloaded from a course system by student.
//!
//! Moodle and Canvas encode the student in the name of a folder or file. In any other download,
//! each top-level folder or file counts as one student.

use super::{File, TEXT_MAX};
use anyhow::{Result, ensure};
use std::collections::BTreeMap;
use std::path::Path;

/// The files that one student submitted.
pub struct StudentFiles<'a> {
    /// The path of the student's folder or file.
    pub path: String,
    /// The student whom the path names.
    pub author: Author,
    /// The submitted files. Never empty.
    pub files: Vec<&'a File>,
}

/// A student's identity, parsed from a path.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Author {
    /// The student's name, or else that of the file or folder.
    pub name: String,
    /// The user id in Canvas, or empty.
    pub id: String,
    /// The participant number in Moodle, or empty. Moodle generates a new one for each assignment,
    /// so it is not a user id.
    pub moodle_participant: String,
}

impl Author {
    fn named(name: &str) -> Self {
        Self { name: name.to_owned(), ..Self::default() }
    }
}

impl<'a> StudentFiles<'a> {
    /// Treats a whole file, folder or archive as the submission of one student.
    pub fn single_student(path: &str, files: Vec<&'a File>) -> Self {
        let name = Path::new(path).file_stem().unwrap_or_default().to_string_lossy();
        Self { path: path.to_owned(), author: Author::named(&name), files }
    }

    /// Returns whether the submission is a standalone file whose name follows neither Moodle's nor
    /// Canvas's pattern.
    pub fn is_standalone_file(&self) -> bool {
        self.author.id.is_empty()
            && self.author.moodle_participant.is_empty()
            && self.files.iter().all(|file| file.path == self.path)
    }
}

/// Groups `files` by student, sorted by the [`Author`] parsed from their paths.
pub fn group_by_student<'a>(files: &[&'a File]) -> Vec<StudentFiles<'a>> {
    let paths: Vec<Vec<_>> = files.iter().map(|file| file.path.split('/').collect()).collect();
    let is_shared = |depth: &usize| {
        paths.iter().all(|path| path.len() > depth + 1 && path[*depth] == paths[0][*depth])
    };
    let shared_depth = (0..paths.first().map_or(0, Vec::len)).take_while(is_shared).count();
    let mut students = BTreeMap::new();
    for (file, path) in files.iter().zip(&paths) {
        // A parent folder of the download may match the Canvas pattern by accident.
        let from_course_system = |(depth, part): (usize, &&str)| {
            let in_canvas =
                || parse_canvas(part).filter(|_| depth + 1 == path.len() || part.ends_with(".zip"));
            Some((depth, parse_moodle(part).or_else(in_canvas)?))
        };
        let from_top_level = || {
            let part = path[shared_depth];
            let is_file = shared_depth + 1 == path.len() || part.ends_with(".zip");
            let stem = part.rsplit_once('.').filter(|_| is_file).map_or(part, |(stem, _)| stem);
            (shared_depth, Author::named(stem))
        };
        let (depth, author) =
            path.iter().enumerate().find_map(from_course_system).unwrap_or_else(from_top_level);
        let new = || StudentFiles {
            path: path[..=depth].join("/"),
            author: author.clone(),
            files: Vec::new(),
        };
        students.entry(author.clone()).or_insert_with(new).files.push(*file);
    }
    students.into_values().collect()
}

/// Parses a Moodle name of the form `NAME_NUMBER_assignsubmission_…`.
fn parse_moodle(part: &str) -> Option<Author> {
    let (name, number) = part.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
    Some(Author { moodle_participant: number.to_owned(), ..Author::named(name) })
}

/// Parses a Canvas name of the form `NAME_[LATE_]USER_FILE_…`, or `NAME_[LATE_]USER_text.html`
/// (`link.html` for a link).
fn parse_canvas(part: &str) -> Option<Author> {
    let is_number = |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit());
    let words: Vec<_> = part.split('_').filter(|word| !word.eq_ignore_ascii_case("late")).collect();
    let is_canvas = match words[..] {
        [_, user, "text.html" | "link.html"] => is_number(user),
        [_, user, file, _, ..] => is_number(user) && is_number(file) && file.len() > 2,
        _ => false,
    };
    is_canvas.then(|| Author { id: words[1].to_owned(), ..Author::named(words[0]) })
}

/// Returns CSV with a row for each file: its student, and its text or the reason it is unreadable.
/// The result is text because the web page for grading a class shows it to the teacher, who can
/// correct a name or a code before another program checks it.
///
/// # Errors
/// Returns an error if the CSV exceeds [`TEXT_MAX`] bytes.
pub fn submissions_csv(files: &[File]) -> Result<String> {
    let mut writer = csv::Writer::from_writer(Vec::new());
    writer.write_record(["Name", "ID", "Moodle participant", "Answer", "Not read"])?;
    for StudentFiles { author, files, .. } in group_by_student(&files.iter().collect::<Vec<_>>()) {
        for file in files {
            let (text, error) = file.decode_text().map_or_else(
                |error| (String::new(), format!("{error:#}")),
                |text| (text, String::new()),
            );
            writer.write_record([
                &author.name,
                &author.id,
                &author.moodle_participant,
                &text,
                &error,
            ])?;
            ensure!(
                writer.get_ref().len() <= TEXT_MAX,
                "the files have more than {} MB of text",
                TEXT_MAX / 1_000_000
            );
        }
    }
    Ok(String::from_utf8(writer.into_inner()?)?)
}
