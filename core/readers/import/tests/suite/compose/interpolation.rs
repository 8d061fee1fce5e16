//! The syntax of variables in a text, and the limits on their expansion.

use super::import_files;
use switchyard_import::compose::Variables;
use switchyard_import::tree::ImportNotes;
use switchyard_scenario::TEXT_LIMIT;

fn variables() -> Variables {
    let mut variables = Variables::default();
    variables.set_if_absent("A", "a".to_owned());
    variables.set_if_absent("EMPTY", String::new());
    variables
}

#[test]
fn interpolation_follows_the_specification() {
    for (text, expected) in [
        ("$A ${A} $A-$A$A", "a a a-aa"),
        ("nginx:${TAG:-1.25}", "nginx:1.25"),
        ("${A:-x}${A-x}", "aa"),
        ("${EMPTY:-x}${EMPTY-x}", "x"),
        ("${NONE-x}${NONE}$NONE", "x"),
        ("${NONE:-${EMPTY:-deep}}!", "deep!"),
        ("${NONE:-${A}${A}}", "aa"),
        ("${A:+x}${EMPTY:+x}${EMPTY+y}${NONE+x}", "xy"),
        ("${A:?must be set}${A?must}", "aa"),
        ("${NONE:?must be set}${EMPTY:?must}${EMPTY?may}", ""),
        ("$$A and $$5 and $${A}", "$A and $5 and ${A}"),
        ("${OPEN", "${OPEN"),
        ("x${OPEN", "x${OPEN"),
        ("${A/b/c} ${} $5 100 $ $(date)", "${A/b/c} ${} $5 100 $ $(date)"),
        ("${NONE:-}", ""),
        ("${NONE:-{\"a\": 1}}", "{\"a\": 1}"),
    ] {
        assert_eq!(variables().interpolate(text), expected, "{text}");
    }
}

#[test]
fn unset_variables_are_reported_by_name() {
    let image = "$X${Y}${Z:-z}${W:+w}${V:?say V}${EMPTY}${EMPTY:?}";
    let file = format!("services: {{web: {{image: '{image}'}}}}");
    let project = import_files(&[("compose.yaml", &file), (".env", "A=a\nEMPTY=")]);
    let notes = project.0.ignored.iter();
    assert_eq!(
        notes.filter(|note| note.contains("not set")).collect::<Vec<_>>(),
        ["variables that are not set, and so empty: EMPTY, V, X, Y"]
    );
}

#[test]
fn many_braces_expand_quickly() {
    let open = "${".repeat(200_000);
    assert_eq!(variables().interpolate(&open), open);
    let deep = format!("{}x{}", "${NONE:-".repeat(50_000), "}".repeat(50_000));
    assert!(variables().interpolate(&deep).starts_with("${NONE:-"));
}

#[test]
fn nested_expansion_is_limited_in_size() {
    let mut text = "A0=0123456789\n".to_owned();
    for level in 1..40 {
        text += &format!("A{level}=$A{0}$A{0}$A{0}$A{0}\n", level - 1);
    }
    let mut variables = Variables::default();
    variables.load_dotenv(".env", &text, &mut ImportNotes::default());
    let lengths = (0..40).map(|level| variables.get(&format!("A{level}")).unwrap().len());
    assert!(lengths.sum::<usize>() <= 2 * TEXT_LIMIT);
}
