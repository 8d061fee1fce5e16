//! Who is who in a class: several attempts are one student, and a code may carry the id of its owner.

use std::collections::{BTreeMap, BTreeSet};

/// A student as a course system names one. Any part may be empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Student {
    /// The whole name.
    pub name: String,
    /// What a gradebook is matched by.
    pub id: String,
    /// The mail address.
    pub mail: String,
    /// Further ids: a course system has several.
    pub aliases: Vec<String>,
}

impl Student {
    /// What tables call the student.
    pub fn label(&self) -> &str {
        [&self.name, &self.mail].into_iter().find(|part| !part.is_empty()).unwrap_or(&self.id)
    }

    /// All that the student may have given an exercise as an id.
    fn keys(&self) -> impl Iterator<Item = String> {
        let words = self.name.split([' ', '<', '>', '(', ')']);
        let parts = [&self.name, &self.id, &self.mail].into_iter().chain(&self.aliases).map(String::as_str);
        let with_account = parts.chain(words).flat_map(|part| [part, part.split('@').next().unwrap_or(part)]);
        with_account.map(normalise_id).filter(|key| !key.is_empty())
    }
}

/// Course systems change the case of an id, and Excel drops its leading zeros.
fn normalise_id(key: &str) -> String {
    let key = key.trim();
    Some(key.trim_start_matches('0')).filter(|rest| !rest.is_empty()).unwrap_or(key).to_lowercase()
}

/// The students of a class, numbered from 0 in the order in which they appear.
#[derive(Clone, Debug, Default)]
pub struct Roster {
    students: Vec<Student>,
    /// By id, by mail, and by name for those who have neither.
    numbers: [BTreeMap<String, usize>; 3],
    owners: BTreeMap<String, BTreeSet<usize>>,
}

impl Roster {
    /// The number of a student, who is added unless known. Namesakes with different ids or mails are different students.
    pub fn add(&mut self, student: Student) -> usize {
        let is_only_named = student.id.is_empty() && student.mail.is_empty();
        let keys = [&*student.id, &student.mail, if is_only_named { &student.name } else { "" }].map(normalise_id);
        let has_no_other_id = |number: &usize| {
            let known = &self.students[*number].id;
            known.is_empty() || keys[0].is_empty() || normalise_id(known) == keys[0]
        };
        let mut known = keys.iter().zip(&self.numbers).filter_map(|(key, numbers)| numbers.get(key).copied());
        let number = known.find(has_no_other_id).unwrap_or(self.students.len());
        for (key, numbers) in keys.into_iter().zip(&mut self.numbers).filter(|(key, _)| !key.is_empty()) {
            numbers.entry(key).or_insert(number);
        }
        for key in student.keys() {
            self.owners.entry(key).or_default().insert(number);
        }
        match self.students.get_mut(number) {
            None => self.students.push(student),
            Some(known) => {
                let parts =
                    [(&mut known.name, student.name), (&mut known.id, student.id), (&mut known.mail, student.mail)];
                parts.into_iter().filter(|(known, _)| known.is_empty()).for_each(|(known, part)| *known = part);
            }
        }
        number
    }

    /// By their numbers.
    pub fn students(&self) -> &[Student] {
        &self.students
    }

    /// True when `id` is that of another student of the class. An id that is nobody's may be mistyped, and wrongs nobody.
    pub fn belongs_to_other(&self, number: usize, id: &str) -> bool {
        self.owners.get(&normalise_id(id)).is_some_and(|owners| !owners.contains(&number))
    }
}
