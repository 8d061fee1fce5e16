//! Names and codes in a text as it was pasted: rows without a header, a list, a chat, or whole mails.
//!
//! A code's student is the rest of its line; for a code alone in its line, the name above it; in a mail, the sender. A code
//! that a mail program wrapped is joined again where its checksum then matches. Outside mails, a line that is neither a code
//! nor a code's name is a student without a code, so that no student is dropped unseen.

use switchyard_session::exercise::{is_intact, name_in};

/// What every code begins with.
const CODE_PREFIX: &str = "SY1.";
/// The most lines that a wrapped code continues in.
const WRAPS_MAX: usize = 60;
/// The longest name and the longest code that are kept, in characters.
const NAME_MAX: usize = 80;
const CODE_MAX: usize = 4_100;
/// What mail programs and word processors put into long words.
pub const INVISIBLE_CHARS: [char; 5] = ['\u{ad}', '\u{200b}', '\u{200c}', '\u{2060}', '\u{feff}'];
/// What a mail's first header is called, and words that mark a header row.
const SENDER: [&str; 3] = ["from:", "发件人:", "发件人："];
const HEADINGS: [&str; 6] = ["name", "code", "codes", "姓名", "学号", "完成码"];

/// A code with its student. Either may be empty.
pub struct PastedCode {
    pub line: usize,
    pub name: String,
    pub code: String,
}

/// All codes and students in the order of the text.
pub fn read(text: &str) -> Vec<PastedCode> {
    let text = text.replace(INVISIBLE_CHARS, "").replace("\r\n", "\n");
    let lines: Vec<_> = text.split(['\n', '\r']).map(|line| line.trim_start_matches(['>', ' '])).collect();
    let mut found = Vec::<PastedCode>::new();
    let mut in_mail = false;
    let mut next = 0;
    // The student whom a code alone in its line belongs to.
    let mut above = String::new();
    // One more than is taken is enough to see that there are too many.
    while let Some(line) = lines.get(next).filter(|_| found.len() <= super::ENTRIES_MAX) {
        next += 1;
        let number = next;
        let (mut codes, rest) = split(line);
        let sender = sender(line);
        let is_row = line.contains('\t') || line.trim_start_matches('"').starts_with([',', ';', '|']);
        in_mail = sender.is_some() || in_mail && (!is_row || codes.is_empty());
        if codes.is_empty() {
            let name = clean_name(sender.unwrap_or(line));
            if !name.is_empty() && (sender.is_some() || !(in_mail || found.is_empty() && is_heading(line, &name))) {
                above.clone_from(&name);
                found.push(PastedCode { line: number, name, code: String::new() });
            }
            continue;
        }
        if let Some(last) = codes.last_mut().filter(|last| line.trim_end().trim_end_matches('=').ends_with(&**last)) {
            next += join_wrapped(last, &lines[next..]);
        }
        let is_label = |own: &String| name_in(&codes[0]).is_some_and(|exercise| exercise.eq_ignore_ascii_case(own));
        let own = Some(clean_name(&rest)).filter(|own| !in_mail && !is_label(own)).unwrap_or_default();
        // A row with an empty cell for the name does not belong to the row above.
        let is_named_above = own.is_empty() && !is_row;
        let name = if is_named_above { above.clone() } else { own };
        if name != above {
            above.clear();
        }
        found.pop_if(|last| is_named_above && last.code.is_empty() && last.name == name);
        found.extend(codes.into_iter().map(|code| PastedCode { line: number, name: name.clone(), code }));
    }
    found
}

/// The codes in a cell or a file. One that is wrapped is joined, also where its line breaks have become blanks.
pub fn extract_codes(text: &str) -> Vec<String> {
    if !text.contains(CODE_PREFIX) {
        return Vec::new();
    }
    let text = text.replace(INVISIBLE_CHARS, "").replace("<br>", " ").replace("<br />", " ").replace("</p><p>", " ");
    let words: Vec<_> =
        text.split_whitespace().map(|it| it.trim_start_matches('>')).filter(|it| !it.is_empty()).collect();
    let of_word = |(index, word): (usize, &&str)| {
        let mut codes = split(word).0;
        if let Some(last) = codes.last_mut() {
            join_wrapped(last, &words[index + 1..]);
        }
        codes
    };
    // A question may say how a code begins.
    let has_content = |code: &String| code.splitn(3, '.').nth(2).is_some_and(|content| !content.is_empty());
    words.iter().enumerate().flat_map(of_word).filter(has_content).take(super::ENTRIES_MAX + 1).collect()
}

/// Returns whether a cell or a file holds a code.
pub fn has_code(text: &str) -> bool {
    !extract_codes(text).is_empty()
}

/// Returns the codes in an answer. An answer that consists of the start of a code is a code that was cut.
pub fn codes_in_answer(answer: &str) -> Vec<String> {
    let codes = extract_codes(answer);
    if codes.is_empty() && split(answer).0 == [answer] { vec![answer.to_owned()] } else { codes }
}

/// The text of a cell beside its codes.
pub fn without_codes(text: &str) -> String {
    split(text).1
}

/// True when a sender stands above the first code.
pub fn is_mail(text: &str) -> bool {
    text.lines().take_while(|line| !line.contains(CODE_PREFIX)).any(|line| sender(line).is_some())
}

/// The codes of a line, and the text before the first one or else after the last.
fn split(line: &str) -> (Vec<String>, String) {
    let mut codes = Vec::new();
    let mut before = None;
    let mut rest = line;
    while let Some(start) = rest.find(CODE_PREFIX) {
        before.get_or_insert(&rest[..start]);
        let exercise = start + CODE_PREFIX.len() + base64_prefix(&rest[start + CODE_PREFIX.len()..]).len();
        let end = exercise + rest[exercise..].strip_prefix('.').map_or(0, |content| 1 + base64_prefix(content).len());
        codes.push(rest[start..end.min(start + CODE_MAX)].to_owned());
        rest = &rest[end..];
    }
    (codes, before.filter(|before| !clean_name(before).is_empty()).unwrap_or(rest).to_owned())
}

/// The characters of base64url that a text begins with.
fn base64_prefix(text: &str) -> &str {
    let end = text.find(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-' && letter != '_');
    &text[..end.unwrap_or(text.len())]
}

/// Completes a wrapped code from the lines below, and tells how many it took.
fn join_wrapped(code: &mut String, below: &[&str]) -> usize {
    let mut joined = code.clone();
    for taken in 0..=WRAPS_MAX {
        if is_intact(&joined) {
            *code = joined;
            return taken;
        }
        match below.get(taken).map(|line| base64_prefix(line)) {
            Some(more) if !more.is_empty() && joined.len() + more.len() <= CODE_MAX => joined += more,
            _ => break,
        }
    }
    0
}

fn sender(line: &str) -> Option<&str> {
    SENDER
        .iter()
        .find_map(|header| line.split_at_checked(header.len()).filter(|(start, _)| start.eq_ignore_ascii_case(header)))
        .map(|(_, rest)| rest)
}

fn is_heading(line: &str, name: &str) -> bool {
    let is_known = |word: &str| HEADINGS.iter().any(|heading| word.eq_ignore_ascii_case(heading));
    line.starts_with("sep=") || name.eq_ignore_ascii_case("student") || name.split(' ').any(is_known)
}

/// The cells of a text as one name, without separators, quotes, bullets, and the timestamps of forms.
pub fn clean_name(text: &str) -> String {
    let is_timestamp = |cell: &str| {
        let digits = cell.split(" GMT").next().unwrap_or(cell).trim().trim_end_matches(['A', 'P', 'M']);
        digits.contains(':')
            && digits.contains(['/', '-', '.'])
            && digits.chars().all(|letter| letter.is_ascii_digit() || " :/-.T".contains(letter))
    };
    let cells = text.split(['\t', ',', ';', '|', '"', '，', '；']).filter(|cell| !is_timestamp(cell));
    let words: Vec<_> = cells.flat_map(str::split_whitespace).collect();
    let name = words.join(" ");
    let name = name.trim_start_matches(['*', '•', '-', '.', ':', '：', '`', ' ']);
    let name = name.trim_end_matches([':', '：', '-', '–', '—', '=', '`', '。', '(', ' ']);
    name.chars().filter(|letter| !letter.is_control()).take(NAME_MAX).collect()
}
