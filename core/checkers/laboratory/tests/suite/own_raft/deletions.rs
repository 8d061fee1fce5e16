//! Deletes each statement of the correct node in turn. Every deletion must be reported, unless it is
//! known to be harmless.

use super::{CORRECT, test};
use switchyard_own_raft::{Stage, Verdict, WALKS_PER_TEST};

/// The harmless deletions, each as its function and the first line of its statement.
const HARMLESS: [(&str, &str); 3] = [
    // The command goes out with the next heartbeat.
    ("onCommand", "sendHeartbeats(node);"),
    // The leader sends entries again that the follower has, and skips.
    ("onAppendEntriesReply", "node.nextIndex[from] = node.matchIndex[from] + 1;"),
    // The leader tries the lower index at its next heartbeat.
    ("onAppendEntriesReply", "sendEntries(node, from);"),
];

/// Returns each statement that is no block, as its function and its range of lines.
fn statements<'a>(lines: &[&'a str]) -> Vec<(&'a str, std::ops::RangeInclusive<usize>)> {
    let mut statements = Vec::new();
    let mut function = "";
    let mut first = None;
    for (number, line) in lines.iter().map(|line| line.trim()).enumerate() {
        if let Some(rest) = line.strip_prefix("function ") {
            function = rest.split('(').next().unwrap();
        }

        let opens_block = line.ends_with(") {") || line.ends_with("else {");
        if first.is_none()
            && (opens_block || line.is_empty() || line == "}" || line.starts_with("//"))
        {
            continue;
        }
        let start = *first.get_or_insert(number);
        if line.ends_with(';') {
            statements.push((function, start..=number));
            first = None;
        }
    }
    statements
}

#[test]
#[ignore = "with --all"]
fn every_deletion_is_reported_or_harmless() {
    let lines: Vec<_> = CORRECT.lines().collect();
    let statements = statements(&lines);
    assert!(statements.len() > 70, "{}", statements.len());

    let mut survivors = Vec::new();
    for (function, range) in statements {
        let source = [&lines[..*range.start()], &lines[range.end() + 1..]].concat().join("\n");
        let statement = lines[*range.start()].trim();
        match test(&source, Stage::Persistence, WALKS_PER_TEST) {
            Verdict::Failed(failure) => {
                println!(
                    "{function}: {statement} ({} walks) {}",
                    failure.walks, failure.headline.en
                );
            }
            _ => survivors.push((function, statement)),
        }
    }
    assert_eq!(survivors, HARMLESS);
}
