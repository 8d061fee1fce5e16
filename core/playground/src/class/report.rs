//! Formats the results of a class of students as tables and CSV: one row per completion code (the
//! text that a student submits as proof of solving an exercise), or a gradebook with one row per
//! student.

use super::{ClassEntry, CodeVerdict, GradedClass};
use crate::markup::{Markup, element, table, table_row, text_element};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::order::CollectOrdered as _;
use switchyard_session::export::text_cell;

/// The maximum number of exercises in a gradebook, whose size is exercises times students.
const EXERCISES_MAX: usize = 200;

/// An optional column: its English heading, its Chinese heading, and a function that returns an
/// entry's cell.
type Column = (&'static str, &'static str, fn(&ClassEntry) -> &str);

const CODE: Column = ("Code", "完成码", |entry| &entry.code);
const ID: Column = ("ID", "学号", |entry| &entry.id);
const PARTICIPANT: Column =
    ("Moodle participant", "Moodle 参与者编号", |entry| &entry.moodle_participant);
const MAIL: Column = ("Email", "邮箱", |entry| &entry.mail);
const CODE_OWNER: Column = ("Code given to", "完成码所属", |entry| &entry.given_to);

impl GradedClass {
    /// Returns a short summary with the numbers of students and codes.
    pub fn summary(&self) -> String {
        let students =
            self.entries.iter().map(|entry| entry.student).collect_ordered::<BTreeSet<_>>().len();
        let count = |predicate: fn(&ClassEntry) -> bool| {
            self.entries.iter().filter(|entry| predicate(entry)).count()
        };
        let codes = count(|entry| !entry.code.is_empty());
        let solved = count(|entry| entry.verdict.is_solved());
        let identical = count(|entry| entry.identical.is_some());
        let counts = self.lang.pick(
            format!("Students: {students}. Valid codes: {solved} of {codes}. Identical to another's: {identical}."),
            format!("学生 {students} 人；完成码 {codes} 个，其中有效 {solved} 个，与他人相同 {identical} 个。"),
        );
        match self.unchecked_count() {
            0 => counts,
            unread => {
                counts
                    + &self
                        .lang
                        .pick(format!(" Not read: {unread}."), format!("无法读取 {unread} 项。"))
            }
        }
    }

    /// Returns the number of entries that could not be checked: unread files, damaged codes, and
    /// codes of unknown exercises.
    pub fn unchecked_count(&self) -> usize {
        self.entries.iter().filter(|entry| entry.is_unchecked()).count()
    }

    /// Returns the headings of the `columns` that are not empty, and a function that yields an
    /// entry's cells for them. These columns come last, so that the others keep their positions.
    fn extra_columns(
        &self,
        columns: &[Column],
    ) -> (Vec<String>, impl Fn(&ClassEntry) -> Vec<String> + use<>) {
        let is_used =
            |(.., cell): &Column| self.entries.iter().any(|entry| !cell(entry).is_empty());
        let used: Vec<_> = columns.iter().copied().filter(is_used).collect();
        let head = used
            .iter()
            .map(|(english, chinese, _)| self.lang.pick(*english, *chinese).to_owned())
            .collect();
        (head, move |entry: &ClassEntry| {
            used.iter().map(|(.., cell)| cell(entry).to_owned()).collect()
        })
    }

    /// Returns the column of ids, or that of participant numbers if the class has no ids.
    fn id_column(&self) -> Column {
        if self.entries.iter().all(|entry| entry.id.is_empty()) { PARTICIPANT } else { ID }
    }

    /// Returns the header row, followed by one row per entry.
    pub fn rows(&self) -> Vec<Vec<String>> {
        self.rows_with(&[self.id_column(), MAIL, CODE_OWNER])
    }

    fn rows_with(&self, columns: &[Column]) -> Vec<Vec<String>> {
        let (extra_headings, extra_cells) = self.extra_columns(columns);
        let lang = self.lang;
        let head = lang.pick(
            ["Student", "Exercise", "Result", "Identical", "Line"],
            ["学生", "练习", "结果", "相同的码", "行"],
        );
        let row = |entry: &ClassEntry| {
            let result = match entry.verdict {
                CodeVerdict::Solved => lang.pick("solved", "通过"),
                CodeVerdict::SolvedEarlier => {
                    lang.pick("solved (earlier version)", "通过（旧版本）")
                }
                CodeVerdict::Unsolved => lang.pick("not solved", "未通过"),
                CodeVerdict::Damaged => lang.pick("code cut or changed", "完成码不完整或被改动"),
                CodeVerdict::UnknownExercise => lang
                    .pick("unknown exercise: add its link or file", "未知练习，请提供其链接或文件"),
                CodeVerdict::NoCode => lang.pick("no code", "没有完成码"),
                CodeVerdict::OtherStudent => lang.pick("another student's code", "他人的完成码"),
                CodeVerdict::NotRead if entry.code.is_empty() => {
                    lang.pick("file not read", "文件无法读取")
                }
                CodeVerdict::NotRead => lang.pick("not read: owner unclear", "归属不明，暂不记分"),
            };
            let group = entry
                .identical
                .map(|group| lang.pick(format!("group {group}"), format!("第 {group} 组")));
            let cells = vec![
                entry.name.clone(),
                entry.label().to_owned(),
                result.to_owned(),
                group.unwrap_or_default(),
                entry.line.to_string(),
            ];
            [cells, extra_cells(entry)].concat()
        };
        [[head.map(str::to_owned).into(), extra_headings].concat()]
            .into_iter()
            .chain(self.entries.iter().map(row))
            .collect()
    }

    /// Returns the notes on what was guessed while reading the submissions, followed by the table
    /// of [`Self::rows`], as markup for a web page.
    pub fn table(&self) -> Markup {
        let rows = self.rows();
        let styled_row = |(entry, cells): (&ClassEntry, &Vec<String>)| {
            if entry.verdict.is_solved() {
                table_row("tr.solved", cells)
            } else {
                table_row("tr.refused", cells)
            }
        };
        let head: Vec<_> = rows[0].iter().map(String::as_str).collect();
        let codes = table(
            "table.codes",
            &head,
            self.entries.iter().zip(&rows[1..]).map(styled_row).collect(),
        );
        let notes: Vec<_> = self.notes.iter().map(|note| text_element("li", note)).collect();
        let notes = (!notes.is_empty()).then(|| element("ul.guesses", notes));
        element(
            "div",
            notes.into_iter().chain(self.identical_groups_markup()).chain([codes]).collect(),
        )
    }

    /// Lists the students in each group of identical codes.
    fn identical_groups_markup(&self) -> Option<Markup> {
        let mut groups: BTreeMap<usize, Vec<&ClassEntry>> = BTreeMap::new();
        for (group, entry) in
            self.entries.iter().filter_map(|entry| Some((entry.identical?, entry)))
        {
            groups.entry(group).or_default().push(entry);
        }
        let line = |(group, entries): (&usize, &Vec<&ClassEntry>)| {
            let names: Vec<_> = entries.iter().map(|entry| entry.name.as_str()).collect();
            let exercise = entries[0].label();
            let names = names.join(self.lang.pick(", ", "、"));
            let line = self.lang.pick(
                format!("Group {group}, the same code for {exercise}: {names}"),
                format!("第 {group} 组，{exercise} 的完成码相同：{names}"),
            );
            text_element("li", &line)
        };
        (!groups.is_empty()).then(|| element("ul.identical", groups.iter().map(line).collect()))
    }

    /// Returns the rows as CSV, with a column for the codes.
    pub fn csv(&self) -> String {
        csv(&self.rows_with(&[CODE, self.id_column(), MAIL, CODE_OWNER]))
    }

    /// Returns CSV with one row per student, one column per exercise, and the sum. A cell is 1 if
    /// the exercise is solved, and otherwise 0. It is empty instead of 0 if the submission could
    /// not be read, or if a row that may be the same student solved the exercise. Unknown exercises
    /// have no column, since their codes were not checked.
    pub fn gradebook(&self) -> String {
        let mut exercises = Vec::<&ClassEntry>::new();
        let mut students = BTreeMap::<_, Vec<_>>::new();
        // A duplicate group holds the students who may be the same person.
        let mut solved_by_group = vec![BTreeSet::new(); self.duplicate_groups.len()];
        for entry in &self.entries {
            let has_unclear_owner = entry.verdict == CodeVerdict::NotRead && !entry.code.is_empty();
            let may_be_solved = entry.verdict.is_solved() || has_unclear_owner;
            if may_be_solved {
                solved_by_group[self.duplicate_groups[entry.student]].insert(&*entry.exercise);
            }
            let is_checked = may_be_solved || entry.verdict == CodeVerdict::Unsolved;
            if is_checked
                && exercises.len() < EXERCISES_MAX
                && exercises.iter().all(|existing| existing.exercise != entry.exercise)
            {
                exercises.push(entry);
            }
            students.entry(entry.student).or_default().push(entry);
        }
        let (extra_headings, extra_cells) = self.extra_columns(&[self.id_column(), MAIL]);
        let labels = exercises.iter().map(|entry| entry.label());
        let head = [self.lang.pick("Student", "学生")]
            .into_iter()
            .chain(labels)
            .chain([self.lang.pick("Solved", "通过数")]);
        let row = |entries: &Vec<&ClassEntry>| {
            let mark = |column: &&ClassEntry| {
                let mut attempts = entries
                    .iter()
                    .filter(|entry| entry.exercise == column.exercise || entry.exercise.is_empty());
                let is_undecided = attempts.clone().any(|entry| entry.is_unchecked())
                    || solved_by_group[self.duplicate_groups[entries[0].student]]
                        .contains(&*column.exercise);
                let otherwise = if is_undecided { "" } else { "0" };
                if attempts.any(|entry| entry.verdict.is_solved()) { "1" } else { otherwise }
                    .to_owned()
            };
            let marks: Vec<_> = exercises.iter().map(mark).collect();
            let solved = marks.iter().filter(|mark| *mark == "1").count();
            let sum = if solved == 0 && marks.iter().any(String::is_empty) {
                String::new()
            } else {
                solved.to_string()
            };
            [vec![entries[0].name.clone()], marks, vec![sum], extra_cells(entries[0])].concat()
        };
        let head = head.map(str::to_owned).chain(extra_headings).collect();
        csv(&[head].into_iter().chain(students.values().map(row)).collect::<Vec<_>>())
    }
}

impl ClassEntry {
    fn is_unchecked(&self) -> bool {
        matches!(
            self.verdict,
            CodeVerdict::NotRead | CodeVerdict::Damaged | CodeVerdict::UnknownExercise
        )
    }

    /// Returns the exercise's title, or else its name.
    fn label(&self) -> &str {
        if self.title.is_empty() { &self.exercise } else { &self.title }
    }
}

/// Writes `rows` as CSV. Cells are escaped against formula injection, because students supply the
/// names.
fn csv(rows: &[Vec<String>]) -> String {
    let mut writer = csv::Writer::from_writer(Vec::new());
    for row in rows {
        let cells = row.iter().map(|cell| text_cell(cell).into_owned());
        writer.write_record(cells).expect("rows are equally long, and memory takes them");
    }
    String::from_utf8(writer.into_inner().expect("memory takes them")).expect("the cells are UTF-8")
}
