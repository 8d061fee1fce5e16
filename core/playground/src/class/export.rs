//! The table that a course system or a form exports: in each row a student and that student's answers.
//!
//! The header is the row above the first code that has the most known headings; what is above it is a title. A later row with
//! known headings begins another table, as the next sheet of a workbook does.

use super::Student;
use super::headings::{Field, exact_field, field};
use super::pasted;
use std::cmp::Reverse;
use switchyard_base::order::Sort as _;
use switchyard_import::table::records;

/// A line, and the cells that begin in it.
type Record = (usize, Vec<String>);

/// What stands for a student in rows that are none, and in forms without a login.
const NON_STUDENTS: [&str; 5] = ["anonymous", "匿名", "overall average", "总平均分", "points possible"];

/// One attempt of one student.
pub struct Attempt {
    /// Where its row begins, counted from 1.
    pub line: usize,
    /// As this row has the student.
    pub student: Student,
    /// The cells that may hold what was handed in.
    pub answers: Vec<String>,
    /// Why a file of the student could not be read.
    pub read_error: Option<String>,
}

/// The rows of a table; `None` for any other text.
pub fn attempts(text: &str) -> Option<Vec<Attempt>> {
    let rank = |rows: &[Record]| match header(rows) {
        Some(index) => 1_000 * known_heading_count(&rows[index].1) + rows[index].1.len().min(999),
        None => usize::from(has_lines_in_a_cell(rows)),
    };
    let rows = records(Some(text).filter(|text| !pasted::is_mail(text))?, rank)?;
    let Some(first) = header(&rows) else { return Some(read(&[], &rows)) };
    let tables = rows[first..].chunk_by(|_, (_, next)| known_heading_count(next) < 2 || has_code(next));
    Some(tables.flat_map(|table| read(&table[0].1, &table[1..])).collect())
}

/// True for a line of a list of students that is its header.
pub fn is_header(line: &str) -> bool {
    line.split(['\t', ',', ';', '|', '，']).any(|cell| exact_field(cell).is_some())
}

fn known_heading_count(cells: &[String]) -> usize {
    cells.iter().filter(|cell| exact_field(cell).is_some()).count()
}

fn has_code(cells: &[String]) -> bool {
    cells.iter().any(|cell| !pasted::extract_codes(cell).is_empty())
}

fn header(rows: &[Record]) -> Option<usize> {
    let above = rows.iter().take_while(|(_, cells)| !has_code(cells)).enumerate();
    let (index, (_, head)) = above.min_by_key(|(_, (_, cells))| Reverse(known_heading_count(cells)))?;
    let below = || rows[index + 1..].iter().map(|(_, cells)| cells);
    // "student" may be a role, which then comes again.
    let is_heading = |(column, cell): (usize, &String)| {
        exact_field(cell).is_some() && !below().any(|cells| cells.get(column) == Some(cell) && cells != head)
    };
    let wider = below().filter(|cells| cells.iter().skip(head.len()).any(|cell| !cell.is_empty())).count();
    (head.len() > 1 && head.iter().enumerate().any(is_heading) && 2 * wider <= below().count()).then_some(index)
}

/// Only this makes a table of rows without a header. Any others are read line by line.
fn has_lines_in_a_cell(rows: &[Record]) -> bool {
    let is_even = rows.iter().all(|(_, cells)| cells.len() == rows[0].1.len() && cells.len() > 1);
    is_even && rows.iter().flat_map(|(_, cells)| cells).any(|cell| cell.contains('\n'))
}

fn read(head: &[String], rows: &[Record]) -> Vec<Attempt> {
    let mut fields: Vec<_> = head.iter().map(|heading| field(heading)).collect();
    // The "ID" of Microsoft Forms counts the responses.
    if head.len() > 2 && head[0].eq_ignore_ascii_case("id") && fields[1].0 == Field::Skipped {
        fields[0].0 = Field::Skipped;
    }
    let cell = |cells: &[String], column: usize| {
        let text = pasted::clean_name(&pasted::without_codes(cells.get(column).map_or("", String::as_str)));
        if NON_STUDENTS.contains(&&*text.to_lowercase()) { String::new() } else { text }
    };
    let columns = |wanted: Field| {
        let is_used = |column: &usize| rows.iter().any(|(_, cells)| !cell(cells, *column).is_empty());
        let mut found: Vec<_> =
            (0..fields.len()).filter(|column| fields[*column].0 == wanted).filter(is_used).collect();
        found.order_by_key(|column| fields[*column].1);
        found
    };
    let [ids, accounts, mut names, firsts, lasts, mails] =
        [Field::Id, Field::Account, Field::Name, Field::FirstName, Field::LastName, Field::Mail].map(columns);
    let is_unnamed = [&ids, &accounts, &names, &firsts, &lasts, &mails].iter().all(|columns| columns.is_empty());
    if is_unnamed {
        let first_code = rows.iter().filter_map(|(_, cells)| cells.chunks(1).position(has_code)).min();
        let is_kept = |column: &usize| fields.get(*column).is_none_or(|(field, _)| *field != Field::Skipped);
        names = (0..first_code.unwrap_or(1)).filter(is_kept).collect();
    }
    let attempt = |(line, cells): &Record| {
        let all = |columns: &[usize]| -> Vec<_> {
            columns.iter().map(|column| cell(cells, *column)).filter(|text| !text.is_empty()).collect()
        };
        let first = |columns: &[usize]| all(columns).into_iter().next().unwrap_or_default();
        let name = match (first(&firsts), first(&lasts)) {
            _ if is_unnamed => all(&names).join(" "),
            (given, family) if !first(&names).is_empty() && (given.is_empty() || family.is_empty()) => first(&names),
            (given, family) if family.starts_with(|letter| ('\u{3400}'..='\u{9fff}').contains(&letter)) => {
                family + &given
            }
            (given, family) => format!("{given} {family}").trim().to_owned(),
        };
        let (addresses, logins): (Vec<_>, Vec<_>) = all(&accounts).into_iter().partition(|it| it.contains('@'));
        // Two columns of ids may count from 1 each, so a gap in the first is not filled from the second.
        let id = if ids.is_empty() { logins.first().cloned().unwrap_or_default() } else { cell(cells, ids[0]) };
        let mail = all(&mails).into_iter().chain(addresses).next().unwrap_or_default();
        let of = |wanted: fn(Field) -> bool| {
            let field = |column: usize| fields.get(column).map_or(Field::Answer, |(field, _)| *field);
            cells.iter().enumerate().filter(move |(column, text)| wanted(field(*column)) && !text.is_empty())
        };
        let answers: Vec<_> =
            of(|it| !matches!(it, Field::Skipped | Field::ReadFailure)).map(|it| it.1.clone()).collect();
        let read_error = of(|it| it == Field::ReadFailure).next().map(|it| it.1.clone());
        let student = Student { name, id, mail, aliases: [all(&ids), all(&accounts), all(&mails)].concat() };
        let is_summary =
            student.label().is_empty() && !answers.iter().any(|it| it.contains("SY1.") || it.contains('{'));
        (!is_summary).then_some(Attempt { line: *line, student, answers, read_error })
    };
    rows.iter().filter_map(attempt).collect()
}
