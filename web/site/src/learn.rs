//! The lessons: Markdown in two languages, with figures, questions, exercises and measured numbers that runs fill in.
//!
//! A chapter says `{{two-choices: all.turnaround.mean s}}` where a number belongs, and the number is what a run of that
//! scenario comes to when the book is built. So prose cannot disagree with the simulator, and both languages say the same.
//! [`marker`] reads these places, [`runs`] runs the scenarios, and [`figure`], [`question`] and [`exercise`] write the parts
//! that have more to them. The other books are filled in the same way.

pub mod runs;
pub mod marker;
pub mod element;
pub mod glyph;
pub mod funnel;
pub mod figure;
pub mod curve;
pub mod formula;
pub mod history;
pub mod question;
pub mod exercise;
pub mod chapter;
pub mod anchors;
pub mod lint;
pub mod words;

use crate::book::{Book, read_chapters};
use std::path::PathBuf;
use switchyard_places::Place;

/// The lessons' book.
pub const BOOK: Book = Book {
    place: Place::Lessons,
    source_folder: "learn",
    chapters: |lang, _| formula::typeset_book(read_chapters("learn", lang)?),
    is_printable: true,
    translations: &[
        (
            "tagline",
            "29 lessons on scheduling, consensus and consistency, in which every figure is computed.",
            "29 课讲调度、共识与一致性，每幅图都由程序算出。",
        ),
        ("contents", "Lessons", "课程"),
        ("print", "All lessons on one page, for printing", "全部课程合为一页，便于打印"),
        ("previous", "Previous", "上一课"),
        ("next", "Next", "下一课"),
        ("pages", "Neighbouring lessons", "前后课程"),
    ],
};

/// Where the lessons' sources are.
pub fn lessons_folder() -> PathBuf {
    crate::static_folder().join("learn")
}
