//! Checks the manual's pages (`BOOK`) against the JSON Schema of scenarios. Its commands are run in
//! `core/tests/suite/manual.rs`, and its links are checked in `pages.rs`.

use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use switchyard_books::manual::{BOOK, fields};
use switchyard_books::{LANGUAGES, reference, static_folder};

/// Collects the names of all properties in `schema`, independently of the page generator.
fn properties(schema: &Value, found: &mut BTreeSet<String>) {
    found.extend(
        schema["properties"].as_object().into_iter().flatten().map(|(name, _)| name.clone()),
    );
    let members = schema
        .as_object()
        .into_iter()
        .flat_map(|map| map.iter().filter(|(keyword, _)| *keyword != "$defs"));
    let inner = members.map(|(_, inner)| inner).chain(schema.as_array().into_iter().flatten());
    for schema in inner {
        properties(schema, found);
    }
}

#[test]
fn every_field_of_the_schema_has_its_entry_in_both_languages() {
    let schema = switchyard_api::scenario::schema();
    let types =
        schema["$defs"].as_object().unwrap().iter().map(|(key, inner)| (key.as_str(), inner));
    let types: Vec<_> = types.chain([("Scenario", &schema)]).collect();

    for (lang, folder) in LANGUAGES {
        let (top_level, pages) = fields::pages(lang, &BOOK.new_run_cache()).unwrap();
        let text = pages.iter().fold(top_level, |text, page| text + &page.content);
        let anchors: Vec<_> =
            text.split(" id=\"").skip(1).filter_map(|rest| rest.split('"').next()).collect();
        let policies = reference::all_policies(lang);

        for (key, inner) in &types {
            let mut names = BTreeSet::new();
            properties(inner, &mut names);
            for name in names {
                let has_entry = match key.strip_suffix("_policy") {
                    Some(_) if name == "script" => text.contains("href=\"#Script\">script<"),
                    Some(family) => policies.iter().any(|policy| {
                        let has_name = policy.key == name
                            || policy.params.iter().any(|param| param.key == name);
                        policy.family == family
                            && has_name
                            && text.contains(&policy.page_file_name())
                    }),
                    None => anchors.iter().any(|anchor| {
                        anchor.starts_with(&format!("{key}."))
                            && anchor.ends_with(&format!(".{name}"))
                    }),
                };
                assert!(has_entry, "{folder}: {name} of {key}");
            }
        }

        for key in fields::read_chinese_descriptions()
            .unwrap()
            .keys()
            .filter(|key| key.contains('.') && !key.contains('='))
        {
            assert!(
                anchors.contains(&key.as_str()),
                "fields.json describes {key}, which is no field"
            );
        }
    }
}

#[test]
fn the_scenarios_of_the_examples_run_and_meet_their_expectations() {
    let runs = BOOK.new_run_cache();
    let example_names = runs.local_scenario_names().unwrap();
    assert!(!example_names.is_empty());
    for name in example_names {
        assert!(switchyard_api::builtin::scenario(&name).is_none(), "{name} is also built in");
        for expectation in runs.evaluate_claims(&name).unwrap() {
            assert!(expectation.is_met(), "{name}: {expectation}");
        }
    }
}

#[test]
fn both_languages_list_every_chapter_and_have_the_same_examples() {
    let read = |folder: &str, file: &str| {
        fs::read_to_string(static_folder().join("manual").join(folder).join(file))
    };
    let listed = LANGUAGES.map(|(_, folder)| {
        let contents = read(folder, "SUMMARY.md").unwrap();
        contents
            .lines()
            .filter_map(|line| {
                Some(line.split_once("](")?.1.replace(')', "").replace("../en/", ""))
            })
            .collect::<Vec<_>>()
    });
    assert_eq!(listed[0], listed[1]);
    assert_eq!(
        fs::read_dir(static_folder().join("manual/en")).unwrap().count(),
        listed[0].len() + 1
    );
    // Only the English examples are run.
    let blocks = |text: String| {
        text.split("\n```").skip(1).step_by(2).map(str::to_owned).collect::<Vec<_>>()
    };
    for file in &listed[0] {
        if let Ok(chinese) = read("zh", file) {
            assert_eq!(blocks(chinese), blocks(read("en", file).unwrap()), "{file}");
        }
    }
}
