//! Reads tables exported by a course system or form, which have a student and their answers in each
//! row.
//!
//! The header is the row with the most known headings above the first completion code (a student's
//! proof of solving an exercise, which starts with `SY1.`). Rows above it are titles. A later row
//! with known headings begins another table. A header in another language is recognised by the
//! mail addresses below it.

mod student_columns;

use super::foreign_header::{self, GuessedColumns};
use super::headings::{
    ColumnKind, asks_for_answer, canvas_id_column, classify_heading, is_bare_id,
    is_canvas_question, is_model_answer, is_online_text, is_question, is_response, look_up_heading,
    mentions_work,
};
use super::notes::{NoteKind, Notes};
use super::pasted;
use super::student::{IdentitySource, Student};
use super::unread::{Unread, is_file_name, names_file_or_link};
use std::cmp::Reverse;
use student_columns::StudentColumns;
use switchyard_import::table::split_rows;
use switchyard_text::message;

/// A row's line number and its cells.
type Record = (usize, Vec<String>);

/// A predicate for whether a cell holds an answer to the exercise.
pub type AnswerPredicate<'a> = &'a dyn Fn(&str) -> bool;

/// The number of columns of a list of students that are searched for a heading.
const LIST_COLUMNS_MAX: usize = 100;
/// Headings that also occur in a student's row, as a role or a state.
const VALUE_LIKE_HEADINGS: [&str; 4] = ["student", "学生", "submitted", "completed"];
/// The words before the number in the first column of Moodle's grading worksheet.
const PARTICIPANT_PREFIXES: [&str; 4] = ["Participante", "Participant", "Teilnehmer/in", "参与者"];
/// The beginnings of the status of a student who handed something in, in Moodle's worksheet.
const SUBMITTED_STATES: [&str; 2] = ["Submitted for grading", "已提交"];
/// The heading under which the text of a download marks late work.
const LATE_HEADING: &str = "Late in Canvas";

/// One attempt of one student.
pub struct Attempt {
    /// The line on which the row begins, counted from 1.
    pub line: usize,
    /// The student as identified by this row.
    pub student: Student,
    /// The kind of text that names the student.
    pub origin: IdentitySource,
    /// The cells that may contain the submission.
    pub answers: Vec<String>,
    /// The most doubtful text that was handed in and holds no answer.
    pub unread: Unread,
    /// The error message, if a file of the student could not be read.
    pub read_error: Option<String>,
    /// The damage that the table's export may have done to `answers`.
    pub damage: CellDamage,
}

/// The damage that an export may have done to the text of a cell, in ascending order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum CellDamage {
    /// The table is not from Moodle.
    #[default]
    None,
    /// A Moodle quiz's responses lose whatever resembles a tag, such as `<b.load && a.load>`.
    Tags,
    /// Moodle's grading worksheet also joins the lines within a paragraph.
    TagsAndLineEnds,
}

impl Attempt {
    pub(super) fn has_answer(&self, is_answer: AnswerPredicate) -> bool {
        self.answers.iter().any(|cell| is_answer(cell))
    }
}

/// The cells of a table, without the titles above it.
pub struct Table {
    /// The header, which is empty if the table has none.
    header: Vec<String>,
    rows: Vec<Record>,
}

impl Table {
    /// Returns `None` for a text that is not a table, or that is better read line by line.
    ///
    /// # Errors
    /// Returns an error with the line of a quoted cell that never ends.
    pub fn parse(text: &str, is_answer: AnswerPredicate) -> Result<Option<Self>, String> {
        // Prefer the separator that yields the most known headings, and then the most columns.
        let rank = |rows: &[Record]| match find_header_row(rows) {
            Some(index) => {
                let (_, headings) = &rows[index];
                1_000 * known_heading_count(headings) + headings.len().min(999)
            }
            None => usize::from(needs_cells(rows, is_answer)),
        };
        let mut rows = match split_rows(text, rank) {
            Ok(Some(rows)) => rows,
            // A quotation mark in a mail opens no cell.
            Err(error) if starts_with_header(text) || !pasted::is_mail(text) => {
                return Err(error.to_string());
            }
            _ => return Ok(None),
        };

        // A cell of a table may quote a mail, but the sender of a real one precedes any header.
        let header_index = find_header_row(&rows);
        let starts_mail =
            |(_, cells): &Record| cells.first().is_some_and(|cell| pasted::is_mail(cell));
        if pasted::is_mail(text)
            && header_index.is_none_or(|index| rows[..=index].iter().any(starts_mail))
        {
            return Ok(None);
        }

        let header = header_index.and_then(|index| rows.drain(..=index).next_back());
        let table = Self { header: header.map(|(_, cells)| cells).unwrap_or_default(), rows };
        table.check_spanning_rows(text)?;
        Ok(Some(table))
    }

    /// Refuses a row of several lines if each has the cells of a whole row. Two students may have
    /// typed the quotation marks that join them.
    fn check_spanning_rows(&self, text: &str) -> Result<(), String> {
        // The table of an archive is our own, and its cells are whole files.
        if self.header.iter().any(|it| classify_heading(it).0 == ColumnKind::ReadFailure) {
            return Ok(());
        }

        let lines: Vec<_> = text.lines().collect();
        for (index, (line, cells)) in self.rows.iter().enumerate() {
            let end = self.rows.get(index + 1).map_or(lines.len(), |(next, _)| next - 1);
            let mut spanned = lines.get(line - 1..end).unwrap_or_default().to_vec();
            spanned.retain(|text| text.contains(char::is_alphanumeric));
            let width = if self.header.is_empty() { cells.len() } else { self.header.len() };
            let has_rows = |delimiter| spanned.iter().all(|it| is_whole_row(it, delimiter, width));
            if spanned.len() > 1 && width > 1 && [',', ';', '\t'].into_iter().any(has_rows) {
                return Err(message!(
                    "line {line}: a quotation mark at the start of a cell takes in the rows below it: \
                     close it in its own line, or remove it",
                    "第 {line} 行：某个单元格开头的引号把下面几行也括了进去：请在本行内闭合，或将其删去"
                ).into());
            }
        }
        Ok(())
    }

    /// Reads a sheet without a header under this table's header, if both have their answers in the
    /// same column.
    pub fn parse_continuation(&self, text: &str, is_answer: AnswerPredicate) -> Option<Self> {
        if self.header.is_empty() {
            return None;
        }

        let column = first_answer_column(&self.rows, is_answer)?;
        let cell_count = |rows: &[Record]| rows.iter().map(|(_, cells)| cells.len()).sum();
        let rows = split_rows(text, cell_count).ok()??;
        let is_continuation = find_header_row(&rows).is_none()
            && first_answer_column(&rows, is_answer) == Some(column);
        is_continuation.then(|| Self { header: self.header.clone(), rows })
    }

    /// Returns whether the table has a column for a name, an ID or an email address.
    pub fn has_student_column(&self) -> bool {
        self.header.iter().any(|heading| {
            let (kind, _) = classify_heading(heading);
            !matches!(kind, ColumnKind::Answer | ColumnKind::Skipped | ColumnKind::ReadFailure)
        })
    }

    /// Returns whether the header alone shows that the rows are students. A single "Name" could
    /// head a list of anything.
    pub fn is_roster(&self, previous: Option<&Self>) -> bool {
        let repeats_header = previous.is_some_and(|previous| previous.header == self.header);
        self.has_student_column() && (known_heading_count(&self.header) > 1 || repeats_header)
    }

    /// Notes each column of names, ids or addresses that was chosen only by its position.
    pub fn note_rival_columns(&self, is_answer: AnswerPredicate, notes: &mut Notes) {
        let kinds = column_kinds(&self.header, &self.rows, is_answer);
        let columns = StudentColumns::find(&self.header, &kinds, &self.rows, is_answer);
        for rivals in [&columns.ids, &columns.mails, &columns.names] {
            if let [first, second, ..] = rivals[..]
                && !columns.is_unnamed
                && kinds[first] == kinds[second]
            {
                notes.add(NoteKind::RivalColumns, &self.header[first]);
            }
        }
    }

    /// Notes the columns of names and addresses that were recognised by their cells.
    pub fn note_guessed_columns(&self, is_answer: AnswerPredicate, notes: &mut Notes) {
        if let Some(guessed) = GuessedColumns::find(&self.header, &self.rows, is_answer) {
            notes.add(NoteKind::UnknownHeadings, &self.header[guessed.mail]);
        }
    }

    /// Notes the students whose work is marked as late.
    pub fn note_late_work(&self, is_answer: AnswerPredicate, notes: &mut Notes) {
        let Some(column) = self.header.iter().position(|heading| heading == LATE_HEADING) else {
            return;
        };
        let kinds = column_kinds(&self.header, &self.rows, is_answer);
        let columns = StudentColumns::find(&self.header, &kinds, &self.rows, is_answer);
        for (_, cells) in &self.rows {
            if cells.get(column).is_some_and(|cell| !cell.is_empty()) {
                notes.add(NoteKind::Late, columns.student(cells).label());
            }
        }
    }

    pub fn attempts(&self, is_answer: AnswerPredicate) -> Vec<Attempt> {
        let starts_table = |(_, cells): &Record| {
            !self.header.is_empty() && (*cells == self.header || is_later_header(cells))
        };
        let later_headers =
            self.rows.iter().filter(|row| starts_table(row)).map(|(_, cells)| cells);
        let tables =
            [&self.header].into_iter().chain(later_headers).zip(self.rows.split(starts_table));
        tables.flat_map(|(header, rows)| attempts_from_rows(header, rows, is_answer)).collect()
    }
}

/// Returns whether the first line of a list of students is a header. A word that recurs in its
/// column is a role or a name.
pub fn starts_with_header(list: &str) -> bool {
    let mut rows = list
        .trim_start()
        .lines()
        .map(|line| line.split(['\t', ',', ';', '|', '，']).map(str::trim));
    let Some(first) = rows.next() else { return false };
    let recurs =
        |column: usize, cell: &str| rows.clone().any(|mut cells| cells.nth(column) == Some(cell));
    let has_address = first.clone().any(|cell| cell.contains('@'));
    let is_heading = |(column, cell)| {
        look_up_heading(cell).is_some() && !(is_value_like(cell) && recurs(column, cell))
    };
    !has_address && first.take(LIST_COLUMNS_MAX).enumerate().any(is_heading)
}

/// Returns whether `line` has at least `width` cells. Unlike a row, prose has a blank after each
/// comma, and a program has a bracket before its first comma.
fn is_whole_row(line: &str, delimiter: char, width: usize) -> bool {
    let mut cells = line.split(delimiter);
    cells.next().is_some_and(|first| !first.is_empty() && !first.contains(['(', '{', '[']))
        && cells.filter(|cell| !cell.starts_with(' ')).count() + 1 >= width
}

/// Returns whether a row begins another table. One heading is not enough, because a student may
/// have typed it. An address or a number identifies a student.
fn is_later_header(cells: &[String]) -> bool {
    let is_certain = |cell: &&String| look_up_heading(cell).is_some() && !is_value_like(cell);
    let certain_count = cells.iter().filter(is_certain).count();
    let is_short_header = cells.len() == 2 && known_heading_count(cells) == 2;
    (certain_count > 1 || certain_count == 1 && is_short_header)
        && !cells.iter().any(|cell| cell.contains('@') && !cell.contains(' '))
        && !cells.iter().any(|cell| cell.len() > 2 && cell.parse::<u64>().is_ok())
        && !has_code(cells)
}

pub fn is_value_like(cell: &str) -> bool {
    VALUE_LIKE_HEADINGS.iter().any(|word| cell.trim_matches('"').eq_ignore_ascii_case(word))
}

/// Returns the first column that is for answers.
fn first_answer_column(rows: &[Record], is_answer: AnswerPredicate) -> Option<usize> {
    find_common_columns(rows, is_answer).iter().position(|is_common| *is_common)
}

/// Returns for each column whether it commonly has cells that satisfy `test`. A single such cell may
/// be one student's slip, unless no column has more than two.
fn find_common_columns(rows: &[Record], test: &dyn Fn(&str) -> bool) -> Vec<bool> {
    let mut counts = vec![0; rows.iter().map(|(_, cells)| cells.len()).max().unwrap_or(0)];
    for (_, cells) in rows {
        for (count, cell) in counts.iter_mut().zip(cells) {
            *count += usize::from(test(cell));
        }
    }

    let count_max = counts.iter().copied().max().unwrap_or(0);
    counts.into_iter().map(|count| is_common(count, count_max)).collect()
}

fn is_common(count: usize, count_max: usize) -> bool {
    count > 1 || count == 1 && count_max <= 2
}

/// Returns the worst damage that the export of a table may have done. Moodle numbers the headings of
/// a quiz's responses in every language. Missing or unknown headings may hide any origin.
fn find_damage(
    header: &[String],
    columns: &StudentColumns,
    rows: &[Record],
    is_answer: AnswerPredicate,
) -> CellDamage {
    let is_numbered = |heading: &String| heading.ends_with(|ch: char| ch.is_ascii_digit());
    let answer_columns = find_common_columns(rows, is_answer);
    let is_worksheet =
        !columns.participants.is_empty() || header.iter().any(|heading| is_online_text(heading));

    if is_worksheet || header.is_empty() {
        CellDamage::TagsAndLineEnds
    } else if header.iter().zip(answer_columns).any(|(heading, is_used)| {
        is_response(heading) || is_used && is_numbered(heading) && !is_canvas_question(heading)
    }) {
        CellDamage::Tags
    } else if GuessedColumns::find(header, rows, is_answer).is_some() {
        CellDamage::TagsAndLineEnds
    } else {
        CellDamage::None
    }
}

/// Returns the number in "Participant 123".
fn participant_number(cell: &str) -> Option<&str> {
    let number = PARTICIPANT_PREFIXES.iter().find_map(|prefix| cell.strip_prefix(prefix))?.trim();
    number.parse::<u64>().is_ok().then_some(number)
}

fn known_heading_count(cells: &[String]) -> usize {
    cells.iter().filter(|cell| look_up_heading(cell).is_some()).count()
}

fn has_code(cells: &[String]) -> bool {
    cells.iter().any(|cell| pasted::has_code(cell))
}

/// Returns the index of the header row.
fn find_header_row(rows: &[Record]) -> Option<usize> {
    find_known_header_row(rows).or_else(|| foreign_header::is_first_row(rows).then_some(0))
}

/// Returns the index of the row with the most known headings. A candidate is rejected if more than
/// half of the rows below it are wider.
fn find_known_header_row(rows: &[Record]) -> Option<usize> {
    let above = rows.iter().take_while(|(_, cells)| !has_code(cells)).enumerate();
    // A role or a state that other rows share does not make a student's row the header.
    let heading_count = |cells: &[String]| {
        let is_shared = |(column, cell): &(usize, &String)| {
            is_value_like(cell)
                && rows.iter().any(|(_, other)| other.get(*column) == Some(*cell) && other != cells)
        };
        let shared_count = cells.iter().enumerate().filter(is_shared).count();
        known_heading_count(cells).saturating_sub(shared_count)
    };
    let (index, (_, header)) = above.min_by_key(|(_, (_, cells))| Reverse(heading_count(cells)))?;
    let below = || rows[index + 1..].iter().map(|(_, cells)| cells);
    // "student" may be a role rather than a heading, in which case it recurs in its column.
    let is_heading = |(column, cell): (usize, &String)| {
        look_up_heading(cell).is_some()
            && !below().any(|cells| cells.get(column) == Some(cell) && cells != header)
    };
    let wider = below()
        .filter(|cells| cells.iter().skip(header.len()).any(|cell| !cell.is_empty()))
        .count();
    (header.len() > 1 && header.iter().enumerate().any(is_heading) && 2 * wider <= below().count())
        .then_some(index)
}

/// Returns whether rows without a header must be read as cells: one has several lines, or an answer
/// that is not a code.
fn needs_cells(rows: &[Record], is_answer: AnswerPredicate) -> bool {
    let is_rectangular =
        rows.iter().all(|(_, cells)| cells.len() == rows[0].1.len() && cells.len() > 1);
    let cells = || rows.iter().flat_map(|(_, cells)| cells);
    let has_names = || first_answer_column(rows, is_answer).is_some_and(|column| column > 0);
    is_rectangular && cells().any(|cell| cell.contains('\n'))
        || has_names() && cells().any(|cell| is_answer(cell) && !pasted::has_code(cell))
}

/// Returns the kind of each column, with its rank among the columns of that kind.
fn column_kinds(
    header: &[String],
    rows: &[Record],
    is_answer: AnswerPredicate,
) -> Vec<(ColumnKind, usize)> {
    let mut kinds: Vec<_> = header.iter().map(|heading| classify_heading(heading)).collect();
    // The "ID" of Microsoft Forms counts the responses.
    if header.len() > 2 && header[0].eq_ignore_ascii_case("id") && kinds[1].0 == ColumnKind::Skipped
    {
        kinds[0].0 = ColumnKind::Skipped;
    }
    for (column, (field, _)) in kinds.iter_mut().enumerate() {
        let may_be_identifier =
            *field == ColumnKind::Id || *field == ColumnKind::Answer && column == 0;
        let cells = rows.iter().filter_map(|(_, cells)| cells.get(column));
        let participants = cells.filter(|cell| participant_number(cell).is_some());
        if may_be_identifier && 2 * participants.count() >= rows.len().max(1) {
            *field = ColumnKind::MoodleParticipant;
        }
    }
    if let Some(GuessedColumns { names, mail }) = GuessedColumns::find(header, rows, is_answer) {
        kinds[mail].0 = ColumnKind::Mail;
        // Two parts of a name are joined in the order of their columns.
        for (column, kind) in names.into_iter().zip([ColumnKind::FirstName, ColumnKind::LastName]) {
            kinds[column].0 = kind;
        }
    }
    // Canvas names the student itself, so a question that mentions a name or a mail is no identity.
    if canvas_id_column(header).is_some() {
        for (heading, (kind, _)) in header.iter().zip(&mut kinds) {
            if is_canvas_question(heading) && *kind != ColumnKind::Id {
                *kind = ColumnKind::Answer;
            }
        }
    } else if let Some(column) = header.iter().position(|heading| is_bare_id(heading)) {
        kinds[column].1 = usize::MAX;
    }

    // No heading hides an answer, except where Moodle repeats its own texts in every row.
    let has_responses = header.iter().any(|heading| is_response(heading));
    for (column, (heading, (kind, _))) in header.iter().zip(&mut kinds).enumerate() {
        if *kind != ColumnKind::Skipped || is_model_answer(heading) {
            continue;
        }
        let mut cells = rows.iter().filter_map(|(_, cells)| cells.get(column));
        let has_answers =
            if is_question(heading) { !has_responses } else { cells.any(|cell| is_answer(cell)) };
        if has_answers {
            *kind = ColumnKind::Answer;
        }
    }
    kinds
}

/// Returns for each column whether it asks for an address that is no answer, such as a home page.
/// Most students who gave an answer have a link there too, so it does not stand in for one.
fn find_unrelated_links(
    header: &[String],
    rows: &[Record],
    is_answer: AnswerPredicate,
) -> Vec<bool> {
    let mut answer_count = 0;
    let mut link_counts = vec![0; header.len()];
    for (_, cells) in rows {
        if cells.iter().any(|cell| is_answer(cell)) {
            answer_count += 1;
            for (count, cell) in link_counts.iter_mut().zip(cells) {
                *count += usize::from(cell.contains("://"));
            }
        }
    }

    header
        .iter()
        .zip(link_counts)
        .map(|(heading, count)| 2 * count > answer_count && !mentions_work(heading))
        .collect()
}

/// Returns for each row what it hands in besides answers. A table also has scores and other
/// questions, so a cell counts only if its column is for answers, or if it names a file or a link.
fn find_unread(
    header: &[String],
    kinds: &[(ColumnKind, usize)],
    rows: &[Record],
    is_answer: AnswerPredicate,
) -> Vec<Unread> {
    let mut is_for_answers: Vec<_> =
        header.iter().map(|heading| asks_for_answer(heading)).collect();
    let has_answers = find_common_columns(rows, is_answer);
    is_for_answers.resize(header.len().max(has_answers.len()), false);
    for (flag, has_answers) in is_for_answers.iter_mut().zip(has_answers) {
        *flag |= has_answers;
    }
    let is_column_unknown = !is_for_answers.contains(&true);
    let is_unrelated = find_unrelated_links(header, rows, is_answer);
    let files_column = kinds.iter().position(|(kind, _)| *kind == ColumnKind::OwnFiles);

    let classify = |column: usize, cell: &str, own_files: &[&str]| {
        let kind = kinds.get(column).map_or(ColumnKind::Answer, |(kind, _)| *kind);
        let is_handed_in = is_for_answers[column]
            || names_file_or_link(cell) && is_unrelated.get(column) != Some(&true)
            || column > 0 && is_file_name(cell)
            || is_column_unknown && cell.contains(char::is_alphabetic);
        if kind == ColumnKind::Answer && is_answer(cell) {
            Unread::beside_answer(cell, own_files)
        } else if kind == ColumnKind::Answer && is_handed_in {
            Unread::from_text(cell, own_files)
        } else if SUBMITTED_STATES.iter().any(|state| cell.starts_with(state)) {
            // The worksheet does not list uploaded files.
            Unread::Remark
        } else {
            Unread::Nothing
        }
    };
    let classify_row = |(_, cells): &Record| {
        let names = files_column.and_then(|column| cells.get(column));
        let own_files: Vec<_> = names.iter().flat_map(|names| names.split('/')).collect();
        let doubts =
            cells.iter().enumerate().map(|(column, cell)| classify(column, cell, &own_files));
        doubts.max().unwrap_or_default()
    };
    rows.iter().map(classify_row).collect()
}

fn attempts_from_rows(
    header: &[String],
    rows: &[Record],
    is_answer: AnswerPredicate,
) -> Vec<Attempt> {
    let kinds = column_kinds(header, rows, is_answer);
    let columns = StudentColumns::find(header, &kinds, rows, is_answer);
    let damage = find_damage(header, &columns, rows, is_answer);

    let mut attempts = Vec::new();
    for ((line, cells), unread) in rows.iter().zip(find_unread(header, &kinds, rows, is_answer)) {
        let mut answers = Vec::new();
        let mut read_error = None;
        for (column, text) in cells.iter().enumerate().filter(|(_, text)| !text.is_empty()) {
            match kinds.get(column).map_or(ColumnKind::Answer, |(kind, _)| *kind) {
                ColumnKind::ReadFailure if read_error.is_none() => read_error = Some(text.clone()),
                ColumnKind::Skipped | ColumnKind::ReadFailure | ColumnKind::OwnFiles => {}
                _ => answers.push(text.clone()),
            }
        }

        let student = columns.student(cells);
        let origin = columns.origin;
        let is_summary = student.label().is_empty()
            && origin != IdentitySource::File
            && unread != Unread::PossibleAnswer
            && !answers
                .iter()
                .any(|cell| cell.contains("SY1.") || cell.contains('{') || is_answer(cell));
        if !is_summary {
            attempts.push(Attempt {
                line: *line,
                student,
                origin,
                answers,
                unread,
                read_error,
                damage,
            });
        }
    }
    attempts
}
