//! Groups the files downloaded from a course system by student.
//!
//! Moodle and Canvas encode the student in the name of a folder or file. In any other download,
//! each top-level folder or file counts as one student.

use super::canvas::{CanvasName, may_be_several_students};
use super::{File, TEXT_MAX};
use anyhow::{Result, ensure};
use std::collections::{BTreeMap, BTreeSet};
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
    /// The user id in Canvas, `anon_TOKEN` in an anonymous assignment, or empty.
    pub canvas_id: String,
    /// The student whom the path would name if it came from Canvas, where that is in doubt.
    pub possible_author: String,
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
        self.author == Author::named(&self.author.name)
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
    let canvas_authors = find_canvas_authors(files, &paths, shared_depth);

    let mut students = BTreeMap::new();
    for ((file, path), in_canvas) in files.iter().zip(&paths).zip(canvas_authors) {
        let in_moodle =
            path.iter().enumerate().find_map(|(depth, part)| Some((depth, parse_moodle(part)?)));
        let (depth, author) = in_moodle
            .or(in_canvas)
            .unwrap_or_else(|| (shared_depth, Author::named(stem(path, shared_depth))));
        let new = || StudentFiles {
            path: path[..=depth].join("/"),
            author: author.clone(),
            files: Vec::new(),
        };
        students.entry(author.clone()).or_insert_with(new).files.push(*file);
    }
    students.into_values().collect()
}

/// Returns whether the last part of `path` is named as Moodle or Canvas names a submission.
pub fn names_student(path: &str) -> bool {
    let name = Path::new(path).file_name().unwrap_or_default().to_string_lossy();
    parse_moodle(&name).is_some() || name.contains('.') && CanvasName::parse(&name).is_some()
}

/// Returns the part of `path` at `depth`, without the extension of a file.
fn stem<'a>(path: &[&'a str], depth: usize) -> &'a str {
    match path[depth].rsplit_once('.') {
        Some((stem, extension)) if depth + 1 == path.len() || extension == "zip" => stem,
        _ => path[depth],
    }
}

/// Parses a Moodle name of the form `NAME_NUMBER_assignsubmission_…`.
fn parse_moodle(part: &str) -> Option<Author> {
    let (name, number) = part.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
    Some(Author { moodle_participant: number.to_owned(), ..Author::named(name) })
}

/// Returns the file or archive in `path` that has one of Canvas's names, with its depth. The parts
/// that all paths share are tried last, because the download's own name may match by accident.
fn find_canvas_name(path: &[&str], shared_depth: usize) -> Option<(usize, CanvasName)> {
    (shared_depth..path.len())
        .chain(0..shared_depth)
        .filter(|depth| depth + 1 == path.len() || path[*depth].contains('.'))
        .find_map(|depth| Some((depth, CanvasName::parse(path[depth])?)))
}

/// Returns the author of each file that has one of Canvas's names, and the depth that names them.
/// Files are kept apart if the whole download suggests that their names only resemble Canvas's.
fn find_canvas_authors(
    files: &[&File],
    paths: &[Vec<&str>],
    shared_depth: usize,
) -> Vec<Option<(usize, Author)>> {
    let names: Vec<_> = paths.iter().map(|path| find_canvas_name(path, shared_depth)).collect();
    let students: BTreeSet<_> = names.iter().flatten().map(|(_, name)| &name.student).collect();
    let mut users = BTreeMap::<_, BTreeMap<_, Vec<_>>>::new();
    for (index, found) in names.iter().enumerate() {
        if let Some((depth, name)) = found {
            let by_student = users.entry(&name.user).or_default();
            by_student.entry(&name.student).or_default().push((index, *depth, name));
        }
    }
    // An archive around all files may hold a class, unless the files are the modules of a program.
    let may_be_class = files.len() > 1
        && !files.iter().any(|file| file.has_extension(&["py", "js", "mjs", "cjs"]));

    let mut authors = vec![None; paths.len()];
    for by_student in users.values() {
        let is_unique = by_student.len() == 1;
        for group in by_student.values() {
            // The files of a student's archive are one upload.
            let uploads: BTreeMap<_, _> =
                group.iter().map(|&(index, depth, name)| (&paths[index][..=depth], name)).collect();
            let uploads: Vec<_> = uploads.into_values().collect();
            let is_doubtful = may_be_several_students(&uploads, is_unique && students.len() > 1);

            for &(index, depth, name) in group {
                let wraps_class = may_be_class && depth < shared_depth && !name.is_distinctive();
                authors[index] = Some(if is_doubtful || wraps_class {
                    let path = &paths[index];
                    let depth = depth.max(shared_depth);
                    let parts = [&path[shared_depth..depth], &[stem(path, depth)]].concat();
                    let possible_author = format!("{}_{}", name.student, name.user);
                    (depth, Author { possible_author, ..Author::named(&parts.join("/")) })
                } else {
                    let id = if name.is_anonymous() { String::new() } else { name.user.clone() };
                    let canvas_id = if is_unique { name.user.clone() } else { String::new() };
                    (depth, Author { id, canvas_id, ..Author::named(&name.student) })
                });
            }
        }
    }
    authors
}

/// Returns CSV with a row for each file: its student, and its text or the reason it is unreadable.
/// The result is text because the web page for grading a class shows it to the teacher, who can
/// correct a name or a code before another program checks it.
///
/// # Errors
/// Returns an error if the CSV exceeds [`TEXT_MAX`] bytes.
pub fn submissions_csv(files: &[File]) -> Result<String> {
    let mut writer = csv::Writer::from_writer(Vec::new());
    writer.write_record([
        "Name",
        "ID",
        "Moodle participant",
        "Answer",
        "Not read",
        "Canvas ID",
        "Possible author",
    ])?;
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
                &author.canvas_id,
                &author.possible_author,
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
