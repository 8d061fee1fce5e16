//! Edits of the workload never give the additions of one task source to another. Additions are the
//! keys, such as `patience`, that `Source` has no field for; they are stored in a parallel list.

use switchyard_scenario::{Distribution, RunConfig, Source, SourceAdditions};

const WEB: &str = "{class: web, think: 1s, service: {samples: [1s, 3s]}, patience: 5s}";
const MAIL: &str = "{class: mail, think: 2s, service: 4s}";
const CHAT: &str = "{class: chat, think: 3s, service: 6s, patience: 7s}";
/// Two sources that both have the default class.
const UNNAMED: [&str; 2] = ["{think: 1s, service: 1s, patience: 5s}", "{think: 2s, service: 1s}"];
/// Two sources that differ only in their additions.
const TWINS: [&str; 2] = [UNNAMED[0], "{think: 1s, service: 1s, patience: 9s}"];

type Edit = fn(&mut Vec<Source>);

fn parse(sources: &[&str]) -> RunConfig {
    let workload = sources.join(", ");
    RunConfig::parse(&format!("{{version: 1, until: 1m, nodes: [{{}}], workload: [{workload}]}}"))
        .unwrap()
}

fn edited(sources: &[&str], edit: Edit) -> RunConfig {
    let mut config = parse(sources);
    edit(&mut config.scenario.workload);
    config
}

fn new_source() -> Source {
    parse(&["{class: new, think: 8s, service: 8s}"]).remove_source(0).0
}

fn is_refused(config: &RunConfig) -> bool {
    config.check().is_err_and(|problem| problem.message.contains("without its additions"))
}

#[test]
fn remove_source_and_push_source_take_the_additions_along() {
    let mut config = parse(&[WEB, MAIL]);
    let (source, additions) = config.remove_source(0);
    assert_eq!(config, parse(&[MAIL]));
    config.push_source(source, additions);
    assert_eq!(config, parse(&[MAIL, WEB]));
    assert_eq!(config.check(), Ok(()));
}

#[test]
fn sources_include_those_without_additions() {
    let config = parse(&[WEB, MAIL]);
    let has_patience: Vec<_> =
        config.sources().map(|(_, added)| added.patience.is_some()).collect();
    assert_eq!(has_patience, [true, false]);
}

#[test]
fn edit_source_may_replace_the_whole_source() {
    let mut config = parse(&[CHAT, MAIL]);
    config.edit_source(0, |source, _| *source = new_source());
    assert_eq!(config.check(), Ok(()));
}

#[test]
fn additions_from_edit_source_have_an_owner() {
    let mut config = parse(&[MAIL, UNNAMED[1]]);
    config.edit_source(0, |_, added| {
        added.patience = Some(Distribution::Fixed("1s".parse().unwrap()))
    });
    config.scenario.workload.remove(0);
    assert!(is_refused(&config));
}

#[test]
fn separating_a_source_from_its_additions_is_refused() {
    let edits: [Edit; 5] = [
        |sources| _ = sources.remove(0),
        |sources| sources.reverse(),
        |sources| sources.insert(0, new_source()),
        |sources| {
            sources.remove(0);
            sources.push(new_source());
        },
        |sources| {
            sources.swap(0, 1);
            for source in sources.iter_mut() {
                source.limit = Some(9);
            }
        },
    ];
    // Among sources of one class, the last two changes look like edits in place.
    for (sources, count) in [(&[WEB, MAIL][..], 5), (&[WEB, MAIL, CHAT], 5), (&UNNAMED, 3)] {
        for (index, edit) in edits.into_iter().enumerate().take(count) {
            assert!(is_refused(&edited(sources, edit)), "edit {index} of {sources:?}");
        }
    }
}

#[test]
fn removing_one_of_two_equal_sources_is_refused() {
    assert!(is_refused(&edited(&TWINS, |sources| _ = sources.remove(0))));
}

#[test]
fn edits_that_move_no_source_are_accepted() {
    let edits: [Edit; 7] = [
        |sources| {
            sources[0].think = sources[1].think.clone();
            sources[1].think = new_source().think;
        },
        |sources| sources[0] = new_source(),
        |sources| sources[0].class = "renamed".to_owned(),
        |sources| sources[0].think = sources[1].think.clone(),
        |sources| {
            for source in sources {
                source.limit = Some(9);
            }
        },
        |sources| sources.push(sources[0].clone()),
        |sources| sources.truncate(2),
    ];
    for sources in [&[WEB, CHAT, MAIL][..], &UNNAMED, &TWINS] {
        for (index, edit) in edits.into_iter().enumerate() {
            assert_eq!(edited(sources, edit).check(), Ok(()), "edit {index} of {sources:?}");
        }
    }
}

#[test]
fn removing_from_both_lists_is_accepted() {
    for sources in [&[WEB, MAIL, CHAT][..], &TWINS] {
        for index in 0..sources.len() {
            let mut config = parse(sources);
            config.scenario.workload.remove(index);
            config.additions.workload.remove(index);
            assert_eq!(config.check(), Ok(()), "source {index} of {sources:?}");
        }
    }
}

#[test]
fn copying_additions_to_another_source_is_accepted() {
    let mut config = parse(&[CHAT, MAIL]);
    *config.additions.source_mut(1) = config.additions.source(0).clone();
    assert_eq!(config.check(), Ok(()));
}

#[test]
fn later_calls_do_not_hide_a_separation() {
    let mut config = edited(&[WEB, MAIL], |sources| sources.reverse());
    assert!(is_refused(&config.with_scenario(config.scenario.clone())));
    let error = config.clone().into_overridden(&[("workload.0.limit", "9")]).unwrap_err();
    assert!(error.to_string().starts_with("workload.0: the source of class \"web\""), "{error}");
    let error = RunConfig::parse(&config.to_yaml()).unwrap_err();
    assert!(error.message.contains("source_moved_without_its_keys"), "{error}");
    config.push_source(new_source(), SourceAdditions::default());
    assert!(is_refused(&config));
}
