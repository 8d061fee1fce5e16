//! Tests of the checker of students' Raft nodes. Wrong nodes and other correct ones are made by
//! editing one correct node.

mod bugs;
mod cheats;
mod deletions;
mod slips;
mod free_runs;
mod variants;

use switchyard_laboratory::external::Checker;
use switchyard_own_raft::{Failure, Stage, Verdict};

const CORRECT: &str = include_str!("../nodes/correct.js");

/// A text of a node, and its replacement.
type Edit<'a> = (&'a str, &'a str);

/// Returns `source` after `edits`, each of whose texts must occur exactly once.
fn edit(source: &str, edits: &[Edit]) -> String {
    let mut source = source.to_owned();
    for (old, new) in edits {
        assert_eq!(source.matches(old).count(), 1, "{old}");
        source = source.replace(old, new);
    }
    source
}

fn checker(source: &str) -> Checker {
    Checker::new(switchyard_quickjs::load(source).unwrap())
}

fn test(source: &str, stage: Stage, walks: u32) -> Verdict {
    checker(source).test(stage, walks, &mut |_| true)
}

#[track_caller]
fn failure(verdict: Verdict) -> Failure {
    match verdict {
        Verdict::Failed(failure) => *failure,
        other => panic!("expected a failure, but got {other:?}"),
    }
}

#[track_caller]
fn assert_passes(name: &str, source: &str, stage: Stage, walks: u32) {
    match test(source, stage, walks) {
        Verdict::Passed { .. } => {}
        Verdict::Failed(failure) => {
            panic!("{name}: {} {:?}", failure.headline.en, failure.schedule)
        }
        other => panic!("{name}: {other:?}"),
    }
}

/// Returns the text of the line that `failure` blames.
#[track_caller]
fn blamed_line<'a>(source: &'a str, failure: &Failure) -> &'a str {
    let line = failure.line.as_ref().expect("the failure has a line");
    source.lines().nth(line.number as usize - 1).unwrap().trim()
}
