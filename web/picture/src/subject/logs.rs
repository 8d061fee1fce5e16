//! Replicated logs: a row for each control node with its memory and its disk, and a column for each index that matters.

mod model;
mod columns;
mod grid;
mod table;
mod row;
mod cell;
mod words;
#[cfg(test)]
mod tests;

use super::{Choice, Knob, Picture};
use crate::text::{Lang, Text};
use switchyard::consensus::{AnyParams, ControlPolicy, Plan};
use switchyard::scenario::{Checksums, Input, Scenario};

pub const PICTURE: Picture = Picture {
    draw: table::draw,
    main: table::draw,
    main_height: super::MAIN_TALL,
    caption: words::caption,
    describe: words::describe,
    knob,
};

/// The fault of a disk; or, of logs that are given, a rule of their repair; or how often snapshots are taken.
fn knob(scenario: &Scenario, lang: Lang) -> Option<Knob> {
    let control = scenario.control.as_ref()?;
    let of_disk = scenario.script.iter().enumerate().find_map(|(place, step)| match &step.input {
        Input::LyingDisk { node, writes } => {
            let path = format!("script.{place}.lying_disk.writes");
            let label = lang.fill(Text::LogsKnobLies, &[node]);
            Some(count_knob(
                &label,
                &path,
                f64::from(*writes),
                &[0.0, 4.0, 16.0, 64.0],
                lang.translate(Text::LogsKnobHonest),
            ))
        }
        Input::CorruptDisk { .. } => Some(checksums_knob(scenario.disks.unwrap_or_default().checksums, lang)),
        _ => None,
    });
    of_disk.or_else(|| repair_knob(scenario, control, lang)).or_else(|| {
        let place = control.entry().params.iter().position(|param| param.key == "snapshot_entries")?;
        let path = format!("control.{}.snapshot_entries", control.key());
        let own = control.values().integer(place);
        let label = lang.translate(Text::LogsKnobSnapshot);
        let never = lang.translate(Text::LogsKnobNever);
        Some(count_knob(label, &path, own as f64, &[20.0, 60.0, 150.0, 600.0], never))
    })
}

fn count_knob(label: &str, path: &str, own: f64, usual: &[f64], zero: &str) -> Knob {
    Knob::numeric(label, own, usual, |count| {
        let digits = (count as u64).to_string();
        Choice::new(if count == 0.0 { zero } else { &digits }, path, &*digits)
    })
}

/// A knob for alternatives, each with its value and its name.
fn choice_knob(label: Text, path: &str, own: &str, all: &[(&str, Text)], lang: Lang) -> Knob {
    let keys: Vec<_> = all.iter().map(|(key, _)| *key).collect();
    let name = |key: &str| all.iter().find(|(known, _)| *known == key).map_or("", |(_, text)| lang.translate(*text));
    Knob::categorical(lang.translate(label), own, &keys, |key| Choice::new(name(key), path, key))
}

fn checksums_knob(own: Checksums, lang: Lang) -> Knob {
    let all = [
        ("none", Text::LogsKnobBelieve),
        ("crash", Text::LogsKnobCrash),
        ("truncate", Text::LogsKnobTruncate),
        ("repair", Text::LogsKnobRepair),
    ];
    let own = match own {
        Checksums::None => "none",
        Checksums::Crash => "crash",
        Checksums::Truncate => "truncate",
        Checksums::Repair => "repair",
    };
    choice_knob(Text::LogsKnobCorrupt, "disks.checksums", own, &all, lang)
}

/// How entries of old terms are committed matters only if a leader falls; how fast logs are compared always does.
fn repair_knob(scenario: &Scenario, control: &ControlPolicy, lang: Lang) -> Option<Knob> {
    const COMMIT_OLD_TERM: &str = "commit_old_term";
    if let Some(mistake) = control.mistake().filter(|mistake| *mistake != COMMIT_OLD_TERM) {
        return Some(super::paxos::rule_knob(control.key(), mistake, lang));
    }
    let plan = (!scenario.logs.is_empty()).then(|| control.build())?;
    let Plan::Replicas { params: AnyParams::Raft(params), .. } = *plan else { return None };
    Some(if scenario.script.iter().any(|step| matches!(step.input, Input::Crash(_))) {
        let all = [("none", Text::LogsKnobNo), (COMMIT_OLD_TERM, Text::LogsKnobYes)];
        choice_knob(Text::LogsKnobCounting, "control.raft.mistake", control.mistake().unwrap_or("none"), &all, lang)
    } else {
        let all = [("false", Text::LogsKnobEntry), ("true", Text::LogsKnobTerm)];
        let own = all[usize::from(params.fast_backtracking)].0;
        choice_knob(Text::LogsKnobBack, "control.raft.fast_backtracking", own, &all, lang)
    })
}
