//! The reference of scenario fields as one Markdown file, for those who read the manual in a clone.
//! `BLESS=1 cargo test -p switchyard-books -p switchyard-features -- fields_file` writes it to
//! `static/manual/fields.md`.

use super::schema::{
    Field, Presence, SHARED_PAGE, TYPE_SECTIONS, TypeSection, description, policy_family,
    type_schema,
};
use super::types::{describe_type, documented_values, type_display_name};
use crate::{reference, static_folder};
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use switchyard_api::scenario::to_inline_yaml;
use switchyard_view::text::Lang;

fn generate_markdown() -> String {
    let mut text = format!(
        "# All scenario fields\n\nGenerated from the schema. [Scenario fields](en/fields.md) explains values, units and \
        overrides.\n\n## Top-level keys\n\n{}",
        table(&TYPE_SECTIONS[0])
    );
    // The page of the types that belong to no single top-level field sorts last.
    let pages: BTreeSet<_> = TYPE_SECTIONS[1..]
        .iter()
        .map(|section| (section.page == SHARED_PAGE, &section.page))
        .collect();
    for (_, page) in pages {
        text += &format!("\n## {page}\n");
        text.extend(TYPE_SECTIONS.iter().filter(|section| section.page == *page).map(section));
    }
    text
}

fn section(section: &TypeSection) -> String {
    let path =
        if section.page == SHARED_PAGE { String::new() } else { format!(" at `{}`", section.path) };
    let body = match policy_family(section.key) {
        Some(family) => policies(family),
        None => {
            format!(
                "{}\n\n{}",
                summary_with_values(
                    description(type_schema(section.key)),
                    type_schema(section.key)
                ),
                table(section)
            )
        }
    };
    format!("\n### {}{path}\n\n{}\n", type_display_name(section.key, Lang::En), body.trim())
}

/// Returns a table of the policies in `family`, a kind of policy such as `queue`.
fn policies(family: &str) -> String {
    let policies =
        reference::all_policies(Lang::En).into_iter().filter(|policy| policy.family == family);
    let rows: String = policies
        .map(|policy| row(&[&format!("`{}`", to_inline_yaml(&policy.value)), policy.summary]))
        .collect();
    if rows.is_empty() {
        "A built-in rule, or a [script](en/scripts.md).".to_owned()
    } else {
        format!("| With its defaults | Meaning |\n| --- | --- |\n{rows}")
    }
}

fn table(section: &TypeSection) -> String {
    let entry = |field: &Field| {
        let default = match (field.presence, &field.schema["default"]) {
            (Presence::Required, _) => "required".to_owned(),
            (Presence::Alternative, _) => "one of the alternatives".to_owned(),
            (_, Value::Null) => String::new(),
            (_, default) => format!("`{}`", to_inline_yaml(default)),
        };
        let path = format!("`{}`", &field.key[section.key.len() + 1..]);
        let kind = without_tags(&describe_type(field.schema, Lang::En));
        row(&[
            &path,
            &kind,
            &default,
            &summary_with_values(super::fields::description_without_default(field), field.schema),
        ])
    };
    let rows: String = section.fields.iter().map(entry).collect();
    if rows.is_empty() {
        rows
    } else {
        format!("| Field | Type | Default | Meaning |\n| --- | --- | --- | --- |\n{rows}")
    }
}

/// Returns `summary`, followed by the documented values that `schema` allows.
fn summary_with_values(summary: &str, schema: &Value) -> String {
    let values = documented_values("", schema)
        .into_iter()
        .map(|(_, value, summary)| format!("<br>`{value}` {summary}"));
    summary.trim_end().to_owned() + &values.collect::<String>()
}

fn without_tags(html: &str) -> String {
    let html = html.replace("<code>", "`").replace("</code>", "`");
    html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text)).collect()
}

fn row(cells: &[&str]) -> String {
    let cells: Vec<_> =
        cells.iter().map(|cell| cell.replace('|', "\\|").replace('\n', " ")).collect();
    format!("| {} |\n", cells.join(" | "))
}

#[test]
fn fields_file_matches_the_schema() {
    let path = static_folder().join("manual/fields.md");
    let generated = generate_markdown();
    if std::env::var_os("BLESS").is_some() {
        fs::write(&path, &generated).expect("the manual's folder can be written");
    }
    let committed = fs::read_to_string(path).expect("the manual has the fields");
    assert!(
        committed == generated,
        "static/manual/fields.md is out of date: run this test with BLESS=1"
    );
}
