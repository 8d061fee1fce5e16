//! Reads the arguments of `switchyard grade` and groups their contents by student. An argument is a
//! completion code (the token that a solved exercise issues), a link, a file, a table of answers,
//! or a folder or archive of these.

use super::{GradedWork, Grader};
use crate::input;
use anyhow::{Context as _, Error, Result, ensure};
use std::path::Path;
use switchyard_api::class::{
    self, CellDamage, IdentitySource, NoteKind, Notes, Roster, RosterRow, Student, Unread,
};
use switchyard_api::link::{self, RunLink};
use switchyard_api::{exercise, hint};
use switchyard_office::{Author, File, StudentFiles, group_by_student, names_student};

/// The extensions of files that may be the export of a quiz or a form.
const TABLE_EXTENSIONS: [&str; 3] = ["csv", "tsv", "xlsx"];
/// The extensions of files that are code, however much their lines resemble the rows of a table.
const SCRIPT_EXTENSIONS: [&str; 2] = ["rhai", "js"];
/// The names of files that accompany a submission, without their extensions.
const COMPANION_NAMES: [&str; 7] =
    ["readme", "note", "notes", "report", "comments", "说明", "报告"];
/// The maximum number of words with a `#` that are tried as links in one text.
const LINKS_MAX: usize = 1_000;

/// Everything that one student submitted.
pub struct Submission {
    /// The path of the file or folder, or the student's label if the submission came from a table.
    pub name: String,
    /// The student's index in the `Roster`.
    pub student_index: usize,
    /// The submitted files, if any.
    pub files: Vec<File>,
    /// The most doubtful of the student's table cells that hold no answer.
    pub unread: Unread,
    /// The worst damage that an export may have done to the student's table cells.
    pub damage: CellDamage,
}

/// A table row, file or folder, before it is merged with the same student's other entries.
struct Entry {
    /// The path of the file or folder, or `None` for a table row.
    path: Option<String>,
    /// The line number of a table row, or 0 for a file or folder.
    line: usize,
    row: RosterRow,
    files: Vec<File>,
    unread: Unread,
    damage: CellDamage,
}

impl Entry {
    fn from_attempt(attempt: class::Attempt, grader: &dyn Grader) -> Self {
        let class::Attempt { line, student, origin, answers, unread, read_error, damage } = attempt;
        let cells = answers
            .into_iter()
            .filter(|cell| is_answer_cell(grader, cell))
            .map(|cell| Ok(cell.into_bytes()));
        let files: Vec<_> = cells
            .chain(read_error.map(Err))
            .map(|bytes| File { path: String::new(), bytes })
            .collect();
        let row =
            RosterRow { student, origin, codes: codes_in_files(&files), answer_count: files.len() };
        Self { path: None, line, row, files, unread, damage }
    }

    fn from_files(path: String, author: Author, files: Vec<File>, grader: &dyn Grader) -> Self {
        let Author { name, id, moodle_participant, canvas_id, possible_author } = author;
        let student = Student {
            name,
            id,
            moodle_participant,
            canvas_id,
            possible_author,
            ..Student::default()
        };
        let answer_count = files
            .iter()
            .filter(|file| file.decode_text().is_ok_and(|text| grader.is_answer(&text)))
            .count();
        // A completion code passed directly as an argument has no author, so its student ID is not
        // attributed to anyone.
        let codes = if student.label().is_empty() { Vec::new() } else { codes_in_files(&files) };
        let row = RosterRow { student, origin: IdentitySource::Submission, codes, answer_count };
        Self {
            path: Some(path),
            line: 0,
            row,
            files,
            unread: Unread::Nothing,
            damage: CellDamage::None,
        }
    }
}

/// Returns a submission for each student of the roster, in the roster's order. If
/// `is_single_student` is set, a whole folder or archive belongs to one student. `notes` collects
/// the guesses made about the input.
///
/// # Errors
/// Returns an error if a table is no text, or has a quoted cell that never ends.
pub fn read(
    arguments: &[String],
    grader: &dyn Grader,
    is_single_student: bool,
    notes: &mut Notes,
) -> Result<(Vec<Submission>, Roster)> {
    // A shell expands `download/*` into single files, whose names must be judged together.
    let (named, others): (Vec<_>, Vec<_>) = arguments.iter().partition(|argument| {
        let is_table = TABLE_EXTENSIONS.iter().any(|extension| argument.ends_with(extension));
        arguments.len() > 1 && !is_table && names_student(argument) && Path::new(argument).is_file()
    });
    let mut files: Vec<_> =
        named.iter().flat_map(|path| input::read_submission_files(path)).collect();
    refuse_class_tables(&mut files, grader, notes);
    let mut entries = Vec::new();
    for StudentFiles { path, author, files } in group_by_student(&files.iter().collect::<Vec<_>>())
    {
        entries.push(Entry::from_files(path, author, files.into_iter().cloned().collect(), grader));
    }
    for argument in others {
        entries.extend(read_entries(
            argument,
            grader,
            is_single_student,
            arguments.len() == 1,
            notes,
        )?);
    }

    let rows = entries.iter().map(|entry| entry.row.clone()).collect();
    let roster = Roster::new(rows, grader.assignment().cloned().as_slice(), notes);
    let mut submissions = Vec::<Submission>::new();
    for (index, Entry { path, line, files, unread, damage, .. }) in entries.into_iter().enumerate()
    {
        let student_index = roster.student_of_row(index);
        let name = path.unwrap_or_else(|| match roster.students()[student_index].label() {
            "" => format!("line {line}"),
            label => label.to_owned(),
        });
        match submissions.get_mut(student_index) {
            Some(earlier) => {
                earlier.files.extend(files);
                earlier.unread = earlier.unread.max(unread);
                earlier.damage = earlier.damage.max(damage);
            }
            None => submissions.push(Submission { name, student_index, files, unread, damage }),
        }
    }
    Ok((submissions, roster))
}

/// Returns whether `file` represents a table cell. Only cells have no path.
pub fn is_table_cell(file: &File) -> bool {
    file.path.is_empty()
}

/// Returns whether `file` has completion codes in several lines, as the list of a class has.
pub fn may_list_students(file: &File) -> bool {
    let text = file.decode_text().unwrap_or_default();
    let lines_with_codes = text.lines().filter(|line| !class::extract_codes(line).is_empty());
    !is_table_cell(file) && lines_with_codes.count() > 1
}

fn read_entries(
    argument: &str,
    grader: &dyn Grader,
    is_single_student: bool,
    is_only_argument: bool,
    notes: &mut Notes,
) -> Result<Vec<Entry>> {
    // Only the grader knows all forms of its answers. A link or a code that it does not accept is
    // still no file name, and the grader says what is wrong with it.
    if !Path::new(argument).exists()
        && (grader.is_answer(argument)
            || link::is_link(argument)
            || exercise::exercise_name_in_code(argument).is_some())
    {
        let name = hint::truncate_chars(argument, 60);
        let file = File { path: name.clone(), bytes: Ok(argument.into()) };
        return Ok(vec![Entry::from_files(name, Author::default(), vec![file], grader)]);
    }
    let mut files = input::read_submission_files(argument);
    let is_plain_file = files[0].path == argument;
    // The only argument is the class's table, and not an unreadable submission of one student.
    let is_whole_class = is_plain_file && is_only_argument && !is_single_student;
    if is_whole_class && files[0].has_extension(&["csv", "tsv"]) && files[0].bytes.is_ok() {
        files[0].decode_text().with_context(|| argument.to_owned())?;
    }
    if is_plain_file
        && let Some(rows) = read_table_rows(&files[0], grader, notes)
            .with_context(|| input::display_name(argument))?
            .filter(|rows| !is_single_student || rows.len() == 1)
    {
        return Ok(rows.into_iter().map(|attempt| Entry::from_attempt(attempt, grader)).collect());
    }

    let has_class_table = refuse_class_tables(&mut files, grader, notes);
    let all_files: Vec<_> = files.iter().collect();
    let file_groups = group_by_student(&all_files);
    let is_one_submission = is_single_student
        || !is_plain_file
            && !has_class_table
            && is_single_student_folder(&file_groups, grader, is_only_argument);
    if is_one_submission
        && !is_single_student
        && file_groups.iter().filter(|group| !is_companion(group)).count() > 1
    {
        notes.add(NoteKind::FolderAsStudent, argument);
    }
    let file_groups = if is_one_submission {
        vec![StudentFiles::single_student(argument, all_files)]
    } else {
        file_groups
    };
    let to_entry = |StudentFiles { path, author, files }| {
        let path = if is_plain_file { argument.to_owned() } else { path };
        Entry::from_files(path, author, files.into_iter().cloned().collect(), grader)
    };
    Ok(file_groups.into_iter().map(to_entry).collect())
}

/// Marks the tables of several students as unreadable. Returns whether there were any.
fn refuse_class_tables(files: &mut [File], grader: &dyn Grader, notes: &mut Notes) -> bool {
    let mut has_class_table = false;
    for file in files.iter_mut().filter(|file| is_class_table(file, grader)) {
        has_class_table = true;
        notes.add(NoteKind::ClassTableAsSubmission, &file.path);
        file.bytes = Err("the file is a table of several students, not one submission".to_owned());
    }
    has_class_table
}

/// Returns whether a folder holds one submission with accompanying notes, as opposed to one file
/// per student.
fn is_single_student_folder(
    file_groups: &[StudentFiles],
    grader: &dyn Grader,
    is_only_argument: bool,
) -> bool {
    let (submissions, others): (Vec<_>, Vec<_>) = file_groups
        .iter()
        .partition(|group| group.files.iter().any(|file| grader.is_submission(file)));
    // Another file with the same extension as the only submission is taken to come from a classmate
    // who gave no answer. So is any other file, if no other argument could hold the class.
    let is_classmate = |other: &&StudentFiles| {
        let extension = Path::new(&other.path).extension();
        let has_same_type =
            extension.is_some() && extension == Path::new(&submissions[0].path).extension();
        !is_companion(other) && (has_same_type || is_only_argument && !grader.has_several_files())
    };
    file_groups.iter().all(StudentFiles::is_standalone_file)
        && (file_groups.len() == 1 || submissions.len() == 1 && !others.iter().any(is_classmate))
}

fn is_companion(group: &StudentFiles) -> bool {
    COMPANION_NAMES.iter().any(|name| group.author.name.eq_ignore_ascii_case(name))
}

fn is_answer_cell(grader: &dyn Grader, cell: &str) -> bool {
    grader.is_answer(cell) || grader.is_truncated_answer(cell)
}

fn codes_in_files(files: &[File]) -> Vec<String> {
    let texts = files.iter().filter_map(|file| file.decode_text().ok());
    texts.flat_map(|text| class::extract_codes(&text)).collect()
}

/// Returns whether `file` is a table with the answers of several students.
fn is_class_table(file: &File, grader: &dyn Grader) -> bool {
    !file.has_extension(&SCRIPT_EXTENSIONS)
        && file
            .decode_text()
            .is_ok_and(|text| class::is_class_table(&text, &|cell| grader.is_answer(cell)))
}

/// Returns the rows of `file` if it is a table. Excel saves tab-separated tables as `.txt`; these
/// are recognised by tabs within lines, because a script uses tabs only to indent.
fn read_table_rows(
    file: &File,
    grader: &dyn Grader,
    notes: &mut Notes,
) -> Result<Option<Vec<class::Attempt>>> {
    let Ok(text) = file.decode_text() else { return Ok(None) };
    let has_tabs = !file.has_extension(&SCRIPT_EXTENSIONS)
        && text.lines().take(5).any(|line| line.trim().contains('\t'));
    // A script with a tab before a comment must not pass for rows of names and answers.
    let is_table = has_tabs && class::is_table(&text, &|_| false);
    if !is_table && !file.has_extension(&TABLE_EXTENSIONS) && !is_class_table(file, grader) {
        return Ok(None);
    }

    let is_answer = |cell: &str| is_answer_cell(grader, cell);
    let rows = class::read_attempts(&text, &is_answer, notes).map_err(Error::msg)?;
    let is_named_answer = |row: &class::Attempt| {
        !row.student.label().is_empty() && row.answers.iter().any(|cell| is_answer(cell))
    };
    let is_list = rows.len() > 1 && rows.iter().any(is_named_answer);
    Ok((is_list || class::is_table(&text, &is_answer)).then_some(rows))
}

/// Finds a link to a run in `text`, which may contain other words. Returns the link as written and
/// the result of decoding it.
pub fn find_run_link(text: &str) -> Option<(&str, Result<RunLink>)> {
    let run = run_links(text).next().map(|(address, link)| (address, Ok(link)));
    // A run is stored in the fragment, so an address without one leads to something else.
    let is_other_address = text.contains("://") && !text.contains('#');
    let is_run = link::is_link(text) && !is_other_address;
    run.or_else(|| is_run.then(|| (text.trim(), RunLink::decode(text.trim()).map_err(Into::into))))
}

/// Returns `work`, unless it falls short and `text` links to a run other than `graded_address`.
/// That link may be damaged.
pub fn ensure_no_other_link(
    work: GradedWork,
    text: &str,
    graded_address: &str,
) -> Result<GradedWork> {
    let graded = graded_address.rsplit('#').next().unwrap_or_default();
    let is_other_run = |word: &str| {
        let fragment = word.rsplit('#').next().unwrap_or_default();
        // The first line of a wrapped link is a prefix of it.
        !graded.starts_with(fragment) && (link::is_link(fragment) || RunLink::decode(word).is_ok())
    };
    ensure!(
        work.has_passed() || !words_with_fragments(text).any(is_other_run),
        "the text holds several answers, of which one was graded and scores {}/{}",
        work.score(),
        work.results.len()
    );
    Ok(work)
}

/// Returns the links to runs among the words of `text`.
fn run_links(text: &str) -> impl Iterator<Item = (&str, RunLink)> {
    words_with_fragments(text).filter_map(|word| Some((word, RunLink::decode(word).ok()?)))
}

/// Returns the words of `text` that may be links. Canvas's quiz report puts them in brackets.
fn words_with_fragments(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_graphic() || "()[]<>\"".contains(c))
        .filter(|word| word.contains('#'))
        .take(LINKS_MAX)
        .map(|word| word.trim_end_matches(['.', ',', ';', '!']))
}
