//! The student's ID, which keeps apart the drafts of those who share a browser.

use super::storage::Storage;

/// The storage key of the ID that a student has typed.
pub const STUDENT_ID_KEY: &str = "student";
/// The maximum length of an ID, in characters, as in completion codes.
const STUDENT_ID_CHARS_MAX: usize = 100;

/// Returns the ID of a page whose address has `parameter` as its `student`. An empty parameter
/// stands for the ID that the student has typed.
pub fn student_id(parameter: Option<&str>, storage: &Storage) -> String {
    let id = match parameter {
        Some("") => storage.get(STUDENT_ID_KEY).map(|id| &**id),
        id => id,
    };
    clean_student_id(id.unwrap_or_default())
}

/// Returns `id` without surrounding spaces and control characters, and cut to the maximum length.
pub fn clean_student_id(id: &str) -> String {
    id.trim().chars().filter(|ch| !ch.is_control()).take(STUDENT_ID_CHARS_MAX).collect()
}
