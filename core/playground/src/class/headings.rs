//! The column headings of Moodle, Canvas, Google Forms and Microsoft Forms, in English and Chinese.

/// The kind of data in a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
/*>>ColumnKind*/ pub enum Field {
    Id,
    /// An id or a mail address.
    Account,
    Name,
    FirstName,
    LastName,
    Mail,
    MoodleParticipant,
    /// The reason why a submitted file could not be read.
    ReadFailure,
    /// A column that holds neither student details nor an answer.
    Skipped,
    Answer,
}

/// The `|`-separated headings of each field. If two columns match one field, the heading listed
/// earlier wins.
const HEADINGS: [(Field, &str); 10] = [
    (
        Field::Id,
        "id number|student id|student number|student no|学号|matriculation number|sis id|sis user id|user id|id|identifier",
    ),
    (Field::Account, "username|user name|login|login id|sis login id|用户名"),
    (Field::Name, "full name|student name|name|姓名|学生姓名|student|学生|名称|name1|name2"),
    (Field::FirstName, "first name|firstname|given name|名|名字"),
    (Field::LastName, "last name|lastname|surname|family name|姓|姓氏"),
    (
        Field::Mail,
        "email address|email|e mail|mail|email1|email2|电子邮件地址|电子邮件|电子邮箱|邮箱|email地址",
    ),
    (Field::MoodleParticipant, "moodle participant|moodle 参与者编号"),
    (Field::ReadFailure, "not read"),
    (
        Field::Skipped,
        "timestamp|start time|completion time|started on|completed|time taken|submitted|state|status|section|attempt|\
         时间戳记|开始时间|完成时间|提交时间|状态|班级",
    ),
    (Field::Answer, "code|codes|completion code|answer|response|script|完成码"),
];

fn normalise(heading: &str) -> String {
    let heading = heading.split(['(', '（']).next().unwrap_or_default().to_lowercase();
    heading
        .split(|ch: char| !ch.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect::<Vec<_>>()
        .join(" ")
}

/// Returns the field of a heading listed in `HEADINGS`, and its rank among that field's headings.
/*>>look_up_heading*/ pub fn exact_field(heading: &str) -> Option<(Field, usize)> {
    // A cell of 200 bytes or more is too long for a heading.
    let heading = normalise(Some(heading).filter(|heading| heading.len() < 200)?);
    HEADINGS.iter().find_map(|(field, headings)| {
        Some((*field, headings.split('|').position(|candidate| candidate == heading)?))
    })
}

/// Returns the field and rank of any heading. Falls back to keywords, because a form's heading is a
/// question such as "What is your student ID?".
/*>>classify_heading*/ pub fn field(heading: &str) -> (Field, usize) {
    let text = normalise(heading);
    let has = |word: &str| text.split(' ').any(|token| token == word);
    // Moodle repeats each question and its model answer in every row.
    let is_numbered = |start: &str| {
        text.strip_prefix(start).is_some_and(|rest| rest.trim().parse::<u32>().is_ok())
    };
    let guessed = if ["question", "right answer", "题目", "正确答案"].into_iter().any(is_numbered)
    {
        Field::Skipped
    } else if has("code") || has("script") || text.contains("完成码") {
        Field::Answer
    } else if text.contains("学号") || has("student") && (has("id") || has("number")) {
        Field::Id
    } else if text.contains("邮箱") || has("email") || has("mail") {
        Field::Mail
    } else if has("name") && has("first") && !has("last") {
        Field::FirstName
    } else if has("name") && has("last") && !has("first") {
        Field::LastName
    } else if text.contains("姓名") || has("name") && (has("your") || has("full") || has("first"))
    {
        Field::Name
    } else {
        Field::Answer
    };
    exact_field(heading).unwrap_or((guessed, usize::MAX))
}
