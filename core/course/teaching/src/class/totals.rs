//! Recognises the rows, such as "Total", that a teacher or a course system adds below the students
//! in an exported table of answers.

use super::exported_table::Attempt;
use super::student::IdentitySource;

const LABELS: &str = "total|totals|subtotal|average|averages|avg|median|maximum|minimum|summary|\
                      合计|总计|小计|共计|汇总|总数|总分|总人数|平均|平均分|平均值|最高分|最低分";
/// Labels that are rare names. They count only in a row without an id.
const RARE_NAMES: &str = "sum|mean|count";
/// Labels that are common names. They count only in a row without an id that follows another
/// summary.
const COMMON_NAMES: &str = "max|min";
/// Words that may accompany a label, as in "Grand total" or "Total: 30 students".
const QUALIFIERS: &str =
    "grand|class|group|overall|number|of|students|responses|submitted|solved|score|points|人";

/// Returns the label of a row, read as a student's `Attempt`, if it really sums up other rows. The
/// caller has checked that the row holds no answer.
pub fn summary_label(
    Attempt { student, origin: identity_source, .. }: &Attempt,
    follows_summary: bool,
) -> Option<&str> {
    if student.mail.contains('@')
        || matches!(identity_source, IdentitySource::Mail | IdentitySource::File)
    {
        return None;
    }
    // The label may be in the column of ids, with a count in that of names.
    let label = [&student.name, &student.id, &student.mail]
        .into_iter()
        .find(|cell| cell.contains(char::is_alphabetic))?;
    let lower_case = label.to_lowercase();
    let words = lower_case.split(|c: char| !c.is_alphabetic());
    let word = words
        .filter(|word| !word.is_empty() && !is_among(word, QUALIFIERS))
        .collect::<Vec<_>>()
        .join(" ");
    // A login such as "avg12" is not a label.
    let is_login = label.contains(|c: char| c.is_ascii_digit())
        && label.chars().all(|c| c.is_ascii_alphanumeric());
    let is_label_without_id =
        is_among(&word, RARE_NAMES) || follows_summary && is_among(&word, COMMON_NAMES);
    let lacks_id = student.id.is_empty() || student.id == *label;
    (!is_login && (is_among(&word, LABELS) || lacks_id && is_label_without_id)).then_some(label)
}

fn is_among(word: &str, list: &str) -> bool {
    list.split('|').any(|entry| entry == word)
}
