//! From arguments to students: an argument is a code, a link, a file, a table of answers, or a folder or archive of these.

use super::{Grader, html};
use crate::cli::input;
use anyhow::Result;
use std::collections::BTreeMap;
use std::path::Path;
use switchyard::class::{self, Roster, Student};
use switchyard::link::{self, RunLink};
use switchyard::{exercise, hint};
use switchyard_office::{File, StudentFiles, by_student};

/// What may be the export of a quiz or a form.
const TABLES: [&str; 3] = ["csv", "tsv", "xlsx"];

/// All that one student handed in.
pub struct Submission {
    /// The file or folder, or in a table the student.
    pub name: String,
    /// The student's number on the roll.
    pub student_index: usize,
    /// Empty when nothing was handed in.
    pub files: Vec<File>,
}

/// The students in the order of the arguments. With `is_one`, a folder or an archive is one student's.
pub fn read(arguments: &[String], grader: &dyn Grader, is_one: bool) -> (Vec<Submission>, Roster) {
    let (mut submissions, mut roll, mut indices) = (Vec::<Submission>::new(), Roster::default(), BTreeMap::new());
    for argument in arguments {
        for (name, student_index, files) in read_submissions(argument, grader, is_one) {
            // Two arguments are one student only by what a course system says.
            let is_known = !student_index.id.is_empty() || !student_index.mail.is_empty() || name == student_index.name;
            let student_index = roll.add(student_index);
            let index =
                if is_known { *indices.entry(student_index).or_insert(submissions.len()) } else { submissions.len() };
            match submissions.get_mut(index) {
                Some(earlier) => earlier.files.extend(files),
                None => submissions.push(Submission { name, student_index, files }),
            }
        }
    }
    (submissions, roll)
}

fn read_submissions(argument: &str, grader: &dyn Grader, is_one: bool) -> Vec<(String, Student, Vec<File>)> {
    let of_text = |text: String| File { path: String::new(), bytes: Ok(text.into_bytes()) };
    if !Path::new(argument).exists() && (link::is_link(argument) || exercise::name_in(argument).is_some()) {
        return vec![(hint::cut(argument, 60), Student::default(), vec![of_text(argument.to_owned())])];
    }
    let files = input::read_download(argument);
    let is_plain = files[0].path == argument;
    if let Some(rows) = Some(&files[0]).filter(|_| is_plain && !is_one).and_then(table) {
        let of_row = |class::Attempt { line, student, answers, .. }| {
            let name = Some(student.label()).filter(|it| !it.is_empty()).map_or(format!("line {line}"), str::to_owned);
            (name, student, answers.into_iter().filter(|answer| grader.is_answer(answer)).map(of_text).collect())
        };
        return rows.into_iter().map(of_row).collect();
    }
    let all: Vec<_> = files.iter().collect();
    let handins = by_student(&all);
    let is_whole = is_one || !is_plain && is_own_folder(&handins, grader);
    let handins = if is_whole { vec![StudentFiles::single_student(argument, all)] } else { handins };
    let of_handin = |StudentFiles { path, name, id, files }| {
        (
            if is_plain { argument.to_owned() } else { path },
            Student { name, id, ..Student::default() },
            files.into_iter().cloned().collect(),
        )
    };
    handins.into_iter().map(of_handin).collect()
}

/// True for one submission with notes beside it, and false for a folder with a file of each student.
fn is_own_folder(handins: &[StudentFiles], grader: &dyn Grader) -> bool {
    let submissions = handins.iter().filter(|it| it.files.iter().any(|file| grader.is_submission(file)));
    handins.iter().all(StudentFiles::is_loose) && (handins.len() == 1 || submissions.take(2).count() == 1)
}

/// The rows of a file that is a table. Excel saves one with tabs as `.txt`, which a script has only to indent.
fn table(file: &File) -> Option<Vec<class::Attempt>> {
    let text = file.decode_text().ok()?;
    let has_tabs = !file.has_extension(&["rhai"]) && text.lines().take(5).any(|line| line.trim().contains('\t'));
    class::attempts(Some(&text).filter(|_| has_tabs || file.has_extension(&TABLES))?)
}

/// The text of a file, without its markup if it is a page.
pub fn text(file: &File) -> Result<String> {
    let text = file.decode_text()?;
    Ok(if file.has_extension(&["html", "htm"]) { html::text(&text) } else { text })
}

/// The link of a run in a text, which may have other words around it: as it is written, and its run or why it has none.
pub fn link_in(text: &str) -> Option<(&str, Result<RunLink>)> {
    let mut addresses = text.split_whitespace().take(1_000).filter(|word| word.contains('#'));
    let run = addresses.find_map(|word| Some((word, Ok(RunLink::decode(word).ok()?))));
    run.or_else(|| link::is_link(text).then(|| (text.trim(), RunLink::decode(text.trim()).map_err(Into::into))))
}
