//! Question banks: the sheets as questions that a learning management system (LMS) draws from and
//! marks by itself. The feedback of a question is the answer page of its sheet.

mod html;
mod jobs;
mod moodle;
mod qti;
mod zip;

use super::{Homework, Questions, pages};
use crate::markup::{Lang, Markup};
use html::{Entry, Title};
use serde::Deserialize;
use switchyard_questions::sheet::note_shortage;

/// The file format of a question bank.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum BankFormat {
    /// Moodle XML, with questions of the type "Embedded answers (Cloze)".
    #[default]
    Moodle,
    /// A zip of QTI 1.2 for Canvas, with questions of the type "Fill in multiple blanks".
    Canvas,
}

impl Homework {
    /// Returns the file of a question bank with one question for each sheet. It has no students'
    /// names. A sheet on jobs that shares many answers with the teacher's table is replaced by a
    /// later one, or left out if there is none. With [`super::HomeworkOptions::bank`], the sheets
    /// are exactly the bank's questions.
    ///
    /// # Errors
    /// Returns an error, in the homework's language, if a question is too long for the LMS, or if
    /// no variant differs enough from the teacher's table.
    pub fn question_bank(&self, format: BankFormat) -> Result<Vec<u8>, String> {
        let entries = self.bank_entries()?;
        let title = Title::new(&self.title, &entries[0].question);
        match format {
            BankFormat::Moodle => Ok(moodle::file(&title, &entries).into_bytes()),
            BankFormat::Canvas => Ok(zip::pack(&qti::files(&title, &entries, self.lang)?)),
        }
    }

    /// Makes the sheets those of a bank of up to `count` variants, with a note if there are fewer.
    pub(super) fn keep_for_bank(&mut self, count: usize) -> Result<(), String> {
        if let Questions::Scheduling { methods, sheets, search } = &mut self.questions {
            *sheets = jobs::unlike_example(methods, sheets, search, self.lang);
            if sheets.len() < count {
                self.notes.push(note_job_shortage(sheets.len(), true, self.lang)?);
            }
        }
        Ok(())
    }

    /// Returns the questions, of which there is at least one.
    fn bank_entries(&self) -> Result<Vec<Entry>, String> {
        let mut entries = Vec::new();
        match &self.questions {
            Questions::Scheduling { methods, sheets, search } => {
                let sheets = jobs::unlike_example(methods, sheets, search, self.lang);
                if sheets.is_empty() {
                    note_job_shortage(0, true, self.lang)?;
                }
                for sheet in sheets {
                    let question = jobs::question(methods, &sheet, self.lang);
                    let feedback = worked_answer(pages::answer_page(self, methods, &sheet));
                    entries.push(Entry { number: sheet.number, question, feedback });
                }
            }
            Questions::Timestamps(sheets) => {
                for sheet in sheets {
                    let (number, question) = sheet.bank_question(self.lang);
                    let mut feedback = worked_answer(sheet.answer_page(self));
                    feedback.insert(0, sheet.solved_diagram(self.lang));
                    entries.push(Entry { number, question, feedback });
                }
            }
            Questions::Typed(sheets) => {
                for sheet in sheets {
                    let (number, question) = sheet.bank_question();
                    let feedback = worked_answer(sheet.answer_page(self));
                    entries.push(Entry { number, question, feedback });
                }
            }
        }
        Ok(entries)
    }
}

/// Returns the result of [`note_shortage`] for a table of jobs.
pub(super) fn note_job_shortage(found: usize, is_bank: bool, lang: Lang) -> Result<String, String> {
    let advice = lang.pick("add a job, or use larger numbers", "请增加一个作业，或改用较大的数");
    note_shortage(found, is_bank, advice, lang)
}

/// Returns an answer page without its heading, which names a student, and without the given table,
/// which the LMS shows above the feedback.
fn worked_answer(page: Markup) -> Vec<Markup> {
    let Markup::Element { mut children, .. } = page else { return Vec::new() };
    children.retain(|part| !matches!(part, Markup::Element { class: "head" | "given", .. }));
    children
}
