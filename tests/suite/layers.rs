//! Tests, by scanning the sources, that the modules of the web page, `switchyard-view` and
//! `switchyard-diagnosis` have no dependency cycles.
//!
//! At a crate's root, a module may use only those that `lib.rs` declares before it. In every folder
//! below, siblings must not form a cycle. The file of a module listed as a layer counts as a
//! sibling of its submodules. Any other module may share its items with its submodules, as a
//! component does with the files that continue its `impl`. Comments and unit tests do not count.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// The path of a module from its crate's root.
type Module = Vec<String>;
/// The code of each module.
type Sources = BTreeMap<Module, String>;
/// The paths in the code of each module.
type Paths<'a> = BTreeMap<Module, Vec<Vec<&'a str>>>;

#[test]
fn page_modules_are_layered() {
    let layers = [
        "state",
        "widgets",
        "boards",
        "stage",
        "panels",
        "inspector",
        "dialogs",
        "shell",
        "overlays",
        "modes",
    ];
    assert_eq!(layering_violations(&read_sources("../web/src"), &layers), [""; 0]);
}

#[test]
fn picture_modules_are_layered() {
    let mut violations = layering_violations(&read_sources("../web/view/src"), &["layout"]);
    // `program` names the optional parts of all layers, and each layer asks it for its own.
    violations.retain(|violation| !violation.ends_with(" uses program, which is above it"));
    assert_eq!(violations, [""; 0]);
}

#[test]
fn diagnosis_modules_are_layered() {
    assert_eq!(
        layering_violations(&read_sources("../core/simulator/diagnosis/src"), &["wording"]),
        [""; 0]
    );
}

#[test]
fn every_kind_of_cycle_is_detected() {
    let violations_with = |name: &str, code: &str| {
        let files = [
            ("", "mod low; mod high;"),
            ("low", "mod a; mod b; pub use a::A;"),
            ("low/a", "use super::b::B;"),
            ("low/b", ""),
            ("high", "use crate::low::A;"),
            (name, code),
        ];
        let module = |name: &str| name.split_terminator('/').map(str::to_owned).collect();
        layering_violations(
            &files.map(|(name, code)| (module(name), code.to_owned())).into(),
            &["low"],
        )
    };

    assert_eq!(
        violations_with("low/b", "// crate::high\n#[cfg(test)]\nmod tests { use crate::high; }"),
        [""; 0]
    );
    assert_eq!(
        violations_with("low/b", "use crate::{low::{self as own}, high::H};")[0],
        "low::b uses high, which is above it"
    );
    assert_eq!(
        violations_with("low/b", "fn f() { html! { <super::a::A /> } }"),
        ["a cycle in low: a, b"]
    );
    assert_eq!(violations_with("low/b", "use crate::low::A;"), ["a cycle in low: a, b"]);
    assert_eq!(violations_with("low/b", "use super::helper;"), ["a cycle in low: a, b, self"]);
}

fn read_sources(folder: &str) -> Sources {
    fn walk(folder: &Path, parent: &[String], sources: &mut Sources) {
        for entry in fs::read_dir(folder).expect("a folder of sources") {
            let path = entry.expect("a listed file").path();
            let name = path.file_stem().expect("a file has a name").to_string_lossy().into_owned();
            let module = if parent.is_empty() && name == "lib" {
                Vec::new()
            } else {
                [parent, &[name]].concat()
            };
            if path.is_dir() && !path.ends_with("tests") {
                walk(&path, &module, sources);
            } else if path.extension().is_some_and(|extension| extension == "rs")
                && !path.ends_with("tests.rs")
            {
                sources.insert(module, fs::read_to_string(&path).expect("a source in UTF-8"));
            }
        }
    }
    let mut sources = Sources::new();
    walk(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder), &[], &mut sources);
    assert!(sources.len() > 10, "few sources were found: {}", sources.len());
    sources
}

/// Returns the layering violations: first the imports from a higher layer, then the cycles.
fn layering_violations(sources: &Sources, layers: &[&str]) -> Vec<String> {
    let root = tokens(&sources[&Vec::new()]);
    let rank = |name: &str| root.windows(2).position(|pair| pair == ["mod", name]);

    let modules: Paths =
        sources.iter().map(|(module, code)| (module.clone(), paths(code))).collect();

    let mut violations = Vec::new();
    let mut folders = BTreeMap::<&[String], BTreeSet<(&str, &str)>>::new();
    for (from, own_paths) in modules.iter().filter(|(module, _)| !module.is_empty()) {
        let used: BTreeSet<_> =
            own_paths.iter().filter_map(|path| resolve(&modules, from, path)).collect();
        for to in used.into_iter().filter(|to| *to != from) {
            let depth = from.iter().zip(to).take_while(|(left, right)| left == right).count();
            let is_layer = depth == 1 && layers.contains(&from[0].as_str());
            let [user, used] =
                [from, to].map(|module| module.get(depth).map_or("self", String::as_str));
            if depth == 0 && rank(used) > rank(user) {
                violations.push(format!(
                    "{} uses {}, which is above it",
                    from.join("::"),
                    to.join("::")
                ));
            } else if depth > 0 && (is_layer || user != "self" && used != "self") {
                folders.entry(&from[..depth]).or_default().insert((user, used));
            }
        }
    }

    for (folder, mut edges) in folders {
        // An edge without a predecessor or without a successor is not part of a cycle.
        while let Some(&dead_end) = edges.iter().find(|(from, to)| {
            edges.iter().all(|(_, target)| target != from)
                || edges.iter().all(|(source, _)| source != to)
        }) {
            edges.remove(&dead_end);
        }

        let members =
            Vec::from_iter(edges.iter().map(|(source, _)| *source).collect::<BTreeSet<_>>());
        if !members.is_empty() {
            violations.push(format!("a cycle in {}: {}", folder.join("::"), members.join(", ")));
        }
    }
    violations
}

/// Returns the module that defines the item that `path` names in the module `from`, following
/// re-exports. Returns `None` for items of other crates.
fn resolve<'a>(modules: &'a Paths<'_>, from: &[String], path: &[&str]) -> Option<&'a Module> {
    let mut module = from.to_vec();
    for (index, &name) in path.iter().enumerate() {
        let child = [&module[..], &[name.to_owned()]].concat();
        match name {
            "crate" => module.clear(),
            "super" => drop(module.pop()),
            "self" => {}
            _ if modules.contains_key(&child) => module = child,
            _ if index == 0 => return None,
            _ => {
                let import = modules[&module]
                    .iter()
                    .find(|import| import.last() == Some(&name) && import[..] != *path);
                if let Some(origin) = import.and_then(|import| resolve(modules, &module, import)) {
                    return Some(origin);
                }
                break;
            }
        }
    }
    modules.get_key_value(&module).map(|(module, _)| module)
}

/// Returns every path in `code` that has several segments, with the braces of imports expanded.
fn paths(code: &str) -> Vec<Vec<&str>> {
    let tokens = tokens(code);
    let mut found = Vec::new();
    let mut path = Vec::new();
    let mut braces = Vec::new();
    for pair in tokens.windows(2) {
        match *pair {
            ["::", "{"] => braces.push(std::mem::take(&mut path)),
            ["::", _] => {}
            ["}", _] => drop(braces.pop()),
            [word, next] if word.starts_with(is_identifier_char) => {
                if path.is_empty() {
                    path = braces.last().cloned().unwrap_or_default();
                }
                path.push(word);
                if next != "::" {
                    found.extend(Some(std::mem::take(&mut path)).filter(|path| path.len() > 1));
                }
            }
            _ => path.clear(),
        }
    }
    found
}

/// Splits `code` into words, `::` and single punctuation characters, skipping comments and unit
/// tests.
fn tokens(code: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    for line in code.split("#[cfg(test)]\nmod tests").take(1).flat_map(str::lines) {
        let mut rest = line.trim();
        if rest.starts_with("//") {
            continue;
        }

        while let Some(first) = rest.chars().next()
            && !rest.starts_with("// ")
        {
            let word_len = rest.find(|ch| !is_identifier_char(ch)).unwrap_or(rest.len());
            let (token, after) = rest.split_at(if rest.starts_with("::") {
                2
            } else {
                word_len.max(first.len_utf8())
            });
            tokens.push(token);
            rest = after.trim_start();
        }
    }
    tokens
}

fn is_identifier_char(ch: char) -> bool {
    ch.is_alphanumeric() || ch == '_'
}
