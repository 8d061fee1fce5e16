//! The picture of runs that are about the replicated logs: the ring and the logs of the cluster
//! picture, with captions and a knob of their own.

pub(super) mod captions;
#[cfg(test)]
mod tests;

use super::metric_reader::control_plane_outcome;
use super::{Knob, KnobChoice, Picture, cluster};
use crate::text::{Lang, Text};
use switchyard_api::consensus::{AnyParams, ControlPlaneConfig, ControlPolicy};
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{ChecksumPolicy, Input};

pub const PICTURE: Picture = Picture {
    draw: cluster::draw_about_logs,
    draw_pair: None,
    draw_main_part: cluster::draw_about_logs,
    main_height: super::DEFAULT_MAIN_HEIGHT,
    caption: captions::caption,
    describe: captions::describe,
    knob,
    // The metrics by which two finished runs are compared.
    outcome_metrics: control_plane_outcome,
};

/// Returns the picture's knob (its one adjustable setting): that of a disk fault if there is one;
/// otherwise a log repair rule if the scenario gives initial logs; otherwise the snapshot interval.
fn knob(model: &Model, lang: Lang) -> Option<Knob> {
    let control = model.control.as_ref()?;
    let disk_knob = model.script.iter().enumerate().find_map(|(index, step)| match &step.input {
        Input::LyingDisk { node, writes } => {
            let path = format!("script.{index}.lying_disk.writes");
            let label = lang.translate_with(Text::LogsKnobFakedWrites, &[node]);
            Some(count_knob(
                &label,
                &path,
                f64::from(*writes),
                &[0.0, 4.0, 16.0, 64.0],
                lang.translate(Text::LogsKnobHonest),
            ))
        }
        Input::CorruptDisk { .. } => {
            Some(checksums_knob(model.disks.unwrap_or_default().checksums, lang))
        }
        _ => None,
    });

    disk_knob.or_else(|| repair_knob(model, control, lang)).or_else(|| {
        let index =
            control.entry().params.iter().position(|param| param.key == "snapshot_entries")?;
        let path = format!("control.{}.snapshot_entries", control.key());
        let current = control.values().integer(index);
        let label = lang.translate(Text::LogsKnobSnapshot);
        let never = lang.translate(Text::LogsKnobNever);
        Some(count_knob(label, &path, current as f64, &[20.0, 60.0, 150.0, 600.0], never))
    })
}

fn count_knob(label: &str, path: &str, current: f64, presets: &[f64], zero_label: &str) -> Knob {
    Knob::numeric(label, current, presets, |count| {
        let digits = (count as u64).to_string();
        KnobChoice::new(if count == 0.0 { zero_label } else { &digits }, path, &*digits)
    })
}

/// Returns a knob for `options`, each of which is a value and its label.
fn choice_knob(
    label: Text,
    path: &str,
    current: &str,
    options: &[(&str, Text)],
    lang: Lang,
) -> Knob {
    let keys: Vec<_> = options.iter().map(|(key, _)| *key).collect();
    let name = |key: &str| {
        options
            .iter()
            .find(|(candidate, _)| *candidate == key)
            .map_or("", |(_, text)| lang.translate(*text))
    };
    Knob::categorical(lang.translate(label), current, &keys, |key| {
        KnobChoice::new(name(key), path, key)
    })
}

fn checksums_knob(current: ChecksumPolicy, lang: Lang) -> Knob {
    let options = [
        ("none", Text::LogsKnobAcceptCorrupt),
        ("crash", Text::LogsKnobCrash),
        ("truncate", Text::LogsKnobTruncate),
        ("repair", Text::LogsKnobRepair),
    ];
    let current = match current {
        ChecksumPolicy::None => "none",
        ChecksumPolicy::Crash => "crash",
        ChecksumPolicy::Truncate => "truncate",
        ChecksumPolicy::Repair => "repair",
    };
    choice_knob(Text::LogsKnobCorrupt, "disks.checksums", current, &options, lang)
}

/// Returns a knob for log repair. The rule for committing entries of old terms matters only if a
/// leader crashes, so other scenarios get the speed of backtracking.
fn repair_knob(model: &Model, control: &ControlPolicy, lang: Lang) -> Option<Knob> {
    const COMMIT_OLD_TERM: &str = "commit_old_term";
    if let Some(bug) = control.injected_bug().filter(|bug| *bug != COMMIT_OLD_TERM) {
        return Some(super::paxos::deliberate_bug_knob(control.key(), bug, lang));
    }

    if model.logs.is_empty() {
        return None;
    }
    let control_config = control.build();
    let ControlPlaneConfig::Replicas { params: AnyParams::Raft(params), .. } = *control_config
    else {
        return None;
    };

    Some(if model.script.iter().any(|step| matches!(step.input, Input::Crash(_))) {
        let options =
            [("none", Text::LogsKnobWithNewer), (COMMIT_OLD_TERM, Text::LogsKnobByCounting)];
        choice_knob(
            Text::LogsKnobCommitOldTerms,
            "control.raft.mistake",
            control.injected_bug().unwrap_or("none"),
            &options,
            lang,
        )
    } else {
        let options = [("false", Text::LogsKnobEntry), ("true", Text::LogsKnobTerm)];
        let current = options[usize::from(params.fast_backtracking)].0;
        choice_knob(
            Text::LogsKnobBacktracking,
            "control.raft.fast_backtracking",
            current,
            &options,
            lang,
        )
    })
}
