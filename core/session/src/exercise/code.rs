//! Completion codes: written, read, and checked by replaying them.

use super::{Exercise, Grade, RuleViolation, released};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use std::fmt;
use switchyard_base::clock::Time;
use switchyard_base::hint::short;
use switchyard_scenario::{Additions, Step, from_text};
use switchyard_world::world::World;
use xxhash_rust::xxh64::xxh64;

/// The format's version, as codes spell it.
pub(super) const FORMAT: &str = "SY1";
/// The longest code that is read, in characters.
pub const CODE_LIMIT: usize = 4_000;
/// The most that the inputs of a code may unpack to, in bytes.
const INPUTS_LIMIT: usize = 65_536;

/// How many runs that are near are looked at for a code of an earlier program.
const NEARBY_RUNS_MAX: u64 = 48;

/// A code that holds.
#[derive(Clone, Debug)]
pub struct Solved {
    /// What was solved.
    pub exercise: Exercise,
    /// By what.
    pub inputs: Vec<Step>,
    /// How.
    pub grade: Grade,
    /// In which run.
    pub replayed: Replayed,
}

/// Which run it is that solves the exercise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replayed {
    /// The one that the code was given for.
    Same,
    /// Another one, by the same inputs: the program has changed since.
    Changed,
    /// One that is near: with other random draws, or with the inputs a little earlier or later.
    Near,
}

/// Why a code is no proof.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refused {
    /// It does not look like a code.
    NoCode(String),
    /// There is no such exercise.
    Unknown(String),
    /// Its characters are not those that were given out.
    Changed,
    /// The exercise does not take its inputs.
    Foul(RuleViolation),
    /// Its inputs lead to another run in this version of the program, and solve none that is near.
    OtherRun,
    /// Its inputs do not solve the exercise.
    Unsolved(Grade),
}

impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoCode(text) => write!(f, "{text:?} is no code: expected {FORMAT}.EXERCISE.CONTENT"),
            Self::Unknown(key) => write!(f, "there is no exercise {key:?}"),
            Self::Changed => {
                f.write_str("characters of the code were changed or are missing: its check does not match")
            }
            Self::Foul(foul) => write!(f, "the code's inputs do not count: {foul}"),
            Self::OtherRun => {
                f.write_str("the code's inputs do not solve the exercise, and the run that it names is another one")
            }
            Self::Unsolved(_) => f.write_str("the code's inputs do not solve the exercise"),
        }
    }
}

impl std::error::Error for Refused {}

/// True when a text is meant as a code.
pub fn is_code(text: &str) -> bool {
    text.trim().starts_with("SY")
}

/// True when the check of a code matches, whatever its exercise. Nothing is replayed.
pub fn is_intact(code: &str) -> bool {
    let content = code.trim().splitn(3, '.').nth(2).filter(|content| content.len() <= CODE_LIMIT);
    let bytes = content.and_then(|content| URL_SAFE_NO_PAD.decode(content).ok()).unwrap_or_default();
    name_in(code).zip(bytes.split_last_chunk::<4>()).is_some_and(|(name, (body, sum))| *sum == checksum(name, body))
}

/// The code for inputs that solve an exercise.
///
/// # Errors
/// How far the inputs come, when they do not solve it, or why they do not count.
pub fn code(exercise: &Exercise, inputs: &[Step]) -> Result<String, Refused> {
    make_code(&versioned_name(exercise), (exercise, &Additions::default()), None, inputs)
}

/// What codes call a built-in exercise.
pub(super) fn versioned_name(exercise: &Exercise) -> String {
    match exercise.version {
        1 => exercise.key.to_owned(),
        version => format!("{}-{version}", exercise.key),
    }
}

/// The name of the exercise that a code is for.
pub fn name_in(code: &str) -> Option<&str> {
    Some(code.trim().strip_prefix(FORMAT)?.strip_prefix('.')?.split_once('.')?.0)
}

/// The id of the student whom an intact code was given to, if it has one.
pub fn student_in(code: &str) -> Option<String> {
    unpack(name_in(code)?, code.trim().splitn(3, '.').nth(2)?)?.student
}

/// The seed that an id chooses. Case does not matter, since course systems change it.
pub(super) fn seed_of(student: &str, seeds: &[u64]) -> Option<u64> {
    Some(seeds[xxh64(student.to_lowercase().as_bytes(), 0).checked_rem(seeds.len() as u64)? as usize])
}

pub(super) fn make_code(
    name: &str,
    (exercise, additions): (&Exercise, &Additions),
    student: Option<&str>,
    inputs: &[Step],
) -> Result<String, Refused> {
    let grade = exercise.grade_with(additions, inputs).map_err(Refused::Foul)?;
    if !grade.is_solved(exercise) {
        return Err(Refused::Unsolved(grade));
    }
    let json = serde_json::to_string(inputs).expect("inputs have text keys and finite numbers");
    let json = student.map(|student| format!("@{student}\n")).unwrap_or_default() + &json;
    let mut content = low_bytes(grade.fingerprint).to_vec();
    content.extend(compress_to_vec(json.as_bytes(), 9));
    content.extend(checksum(name, &content));
    Ok(format!("{FORMAT}.{name}.{}", URL_SAFE_NO_PAD.encode(content)))
}

/// The version of an exercise that a code names, with its students' seeds.
pub(super) fn find_exercise(name: &str) -> Option<(Exercise, Vec<u64>)> {
    let later = |(key, version): (&str, &str)| Some((key.to_owned(), version.parse().ok().filter(|it| *it > 1)?));
    let (key, version) = name.rsplit_once('-').and_then(later).unwrap_or_else(|| (name.to_owned(), 1));
    released::find_version(&key, version)
}

/// Replays what a code says. The module's head has the rule by which it holds.
///
/// # Errors
/// Why it is no proof.
pub fn verify(text: &str) -> Result<Solved, Refused> {
    verify_among(text, &Additions::default(), find_exercise)
}

/// The same among the exercises that `named` finds.
pub(super) fn verify_among(
    text: &str,
    additions: &Additions,
    named: impl FnOnce(&str) -> Option<(Exercise, Vec<u64>)>,
) -> Result<Solved, Refused> {
    let text = text.trim();
    let mut parts = text.splitn(3, '.');
    let (Some(FORMAT), Some(name), Some(content)) = (parts.next(), parts.next(), parts.next()) else {
        return Err(Refused::NoCode(short(text)));
    };
    let (mut exercise, seeds) = named(name).ok_or_else(|| Refused::Unknown(short(name)))?;
    let Content { fingerprint, student, inputs } = unpack(name, content).ok_or(Refused::Changed)?;
    exercise.scenario.seed = student.and_then(|student| seed_of(&student, &seeds)).unwrap_or(exercise.scenario.seed);
    let grade = exercise.grade_with(additions, &inputs).map_err(Refused::Foul)?;
    let same = low_bytes(grade.fingerprint) == fingerprint;
    let (grade, replayed) = match (grade.is_solved(&exercise), same) {
        (true, true) => (grade, Replayed::Same),
        (true, false) => (grade, Replayed::Changed),
        (false, true) => return Err(Refused::Unsolved(grade)),
        (false, false) => (solved_nearby(&exercise, additions, &inputs).ok_or(Refused::OtherRun)?, Replayed::Near),
    };
    Ok(Solved { exercise, inputs, grade, replayed })
}

/// The first run near the exercise's own that these inputs solve, and that does not solve itself: one with other random draws, then
/// one with the inputs moved by a hundredth of their time, one with yet other draws, and so on to a tenth.
fn solved_nearby(exercise: &Exercise, additions: &Additions, inputs: &[Step]) -> Option<Grade> {
    (1..=NEARBY_RUNS_MAX).find_map(|place| {
        let chance = place.div_ceil(2);
        let later = chance % 10 + 1;
        let hundredths = match (place % 2, chance / 10 % 2) {
            (1, _) => 100,
            (_, 0) => 100 + later,
            _ => 100 - later,
        };
        let moved = |step: &Step| Step { at: Time(step.at.0.saturating_mul(hundredths) / 100), ..step.clone() };
        let inputs: Vec<Step> = inputs.iter().map(moved).collect();
        let solves = |inputs: &[Step]| {
            let grade =
                exercise.grade_in(additions, inputs, |config| World::from_config_by_chance(config, chance)).ok()?;
            grade.is_solved(exercise).then_some(grade)
        };
        solves(&inputs).filter(|_| solves(&[]).is_none())
    })
}

struct Content {
    fingerprint: [u8; 4],
    student: Option<String>,
    inputs: Vec<Step>,
}

/// `None` when the check does not match.
fn unpack(name: &str, content: &str) -> Option<Content> {
    if content.len() > CODE_LIMIT {
        return None;
    }
    let bytes = URL_SAFE_NO_PAD.decode(content).ok()?;
    let (body, sum) = bytes.split_last_chunk::<4>()?;
    if *sum != checksum(name, body) {
        return None;
    }
    let (fingerprint, packed) = body.split_first_chunk::<4>()?;
    let json = decompress_to_vec_with_limit(packed, INPUTS_LIMIT).ok()?;
    let text = std::str::from_utf8(&json).ok()?;
    let (student, json) = text.strip_prefix('@').and_then(|rest| rest.split_once('\n')).unzip();
    let inputs = from_text(json.unwrap_or(text)).ok()?;
    Some(Content { fingerprint: *fingerprint, student: student.map(str::to_owned), inputs })
}

pub(super) fn checksum(name: &str, body: &[u8]) -> [u8; 4] {
    low_bytes(xxh64(body, xxh64(name.as_bytes(), 0)))
}

/// The low four bytes.
fn low_bytes(hash: u64) -> [u8; 4] {
    (hash as u32).to_le_bytes()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::exercise::exercise;
    use crate::link::{Link, decode};
    use crate::session::Session;
    use crate::start::SEED_PERTURBATION;

    const RELEASED: &str = include_str!("../../../../tests/released/1/codes.txt");

    /// Does something in a program whose runs are all others than those of this one.
    fn in_another_program<T>(what: impl FnOnce() -> T) -> T {
        SEED_PERTURBATION.set(4_711);
        let result = what();
        SEED_PERTURBATION.set(0);
        result
    }

    /// A forged code.
    fn forged(key: &str, inputs: &str) -> String {
        let mut content = vec![1, 2, 3, 4];
        content.extend(compress_to_vec(inputs.as_bytes(), 9));
        content.extend(checksum(key, &content));
        format!("{FORMAT}.{key}.{}", URL_SAFE_NO_PAD.encode(content))
    }

    #[test]
    fn codes_outlive_a_change_of_every_run() {
        // The first eight are of one exercise each.
        for code in RELEASED.lines().take(8) {
            let before = verify(code).unwrap_or_else(|refused| panic!("{code}: {refused}"));
            let after = in_another_program(|| verify(code)).unwrap_or_else(|refused| panic!("{code}: {refused}"));
            assert_eq!(before.inputs, after.inputs);
            let other = before.grade.fingerprint != after.grade.fingerprint;
            assert_eq!(other, after.replayed != Replayed::Same, "{code}: {:?}", after.replayed);
        }
    }

    #[test]
    fn links_outlive_a_change_of_every_run() {
        let scenario = crate::builtin::scenario("leader-crash").unwrap();
        let mut session = Session::new(scenario).unwrap();
        session.seek(Time(9_000_000));
        let link = Link::of(&session).encode();
        let (same, departure) = decode(&link).unwrap().open().unwrap();
        assert_eq!(same.fingerprint(), session.fingerprint());
        assert_eq!(departure, None);
        let (other, departure) = in_another_program(|| decode(&link).unwrap().open()).unwrap();
        let departure = departure.expect("it says that it is another run");
        assert_eq!(other.now(), session.now());
        assert!(other.fingerprint() != session.fingerprint(), "{departure}");
        assert!(departure.by.is_some(), "{departure}");
    }

    #[test]
    fn a_code_that_solves_no_run_is_refused_whatever_it_says_of_the_program() {
        for (key, inputs) in [
            ("partition", "[]"),
            ("partition", r#"[{"at": "4s", "isolate": "n1"}]"#),
            ("packing", "[]"),
            ("queues", r#"[{"at": "5s", "pause": "server"}]"#),
        ] {
            assert_eq!(verify(&forged(key, inputs)).unwrap_err(), Refused::OtherRun, "{key}: {inputs}");
        }
    }

    #[test]
    fn a_code_names_the_version_of_its_exercise() {
        let inputs = from_text::<Vec<Step>>("[{at: 4s, isolate: n1}, {at: 8s, heal: all}]").unwrap();
        let second = Exercise { version: 2, ..exercise("partition").unwrap() };
        let code = code(&second, &inputs).unwrap();
        assert!(code.starts_with("SY1.partition-2."), "{code}");
        assert_eq!(
            verify(&code).unwrap_err(),
            Refused::Unknown("partition-2".to_owned()),
            "this program has the first"
        );
    }
}
