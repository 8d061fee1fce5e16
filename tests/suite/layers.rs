//! The modules of the page and of `switchyard-picture` form no cycle, as their sources show.
//!
//! At a crate's root a module may use only those that `lib.rs` declares before it. In every folder below, siblings must not
//! use each other in a circle. The file of a layer counts among the modules of its folder; any other module may lend its own
//! items to its parts, as a component does to the files that continue its `impl`. Comments and unit tests do not count.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// The path of a module from its crate's root.
type Module = Vec<String>;
/// The code of each module.
type Sources = BTreeMap<Module, String>;

#[test]
fn the_page_stands_in_layers() {
    let layers = ["state", "widgets", "boards", "stage", "panels", "inspector", "dialogs", "shell", "modes"];
    assert_eq!(faults(&read("../web/src"), &layers), [""; 0]);
}

#[test]
fn pictures_stand_in_layers() {
    assert_eq!(faults(&read("../web/picture/src"), &["layout"]), [""; 0]);
}

#[test]
fn every_way_to_close_a_cycle_is_seen() {
    let with = |name: &str, code: &str| {
        let files = [
            ("", "mod low; mod high;"),
            ("low", "mod a; mod b; pub use a::A;"),
            ("low/a", "use super::b::B;"),
            ("low/b", ""),
            ("high", "use crate::low::A;"),
            (name, code),
        ];
        let module = |name: &str| name.split_terminator('/').map(str::to_owned).collect();
        faults(&files.map(|(name, code)| (module(name), code.to_owned())).into(), &["low"])
    };
    assert_eq!(with("low/b", "// crate::high\n#[cfg(test)]\nmod tests { use crate::high; }"), [""; 0]);
    assert_eq!(with("low/b", "use crate::{low::{self as own}, high::H};")[0], "low::b uses high, which is above it");
    assert_eq!(with("low/b", "fn f() { html! { <super::a::A /> } }"), ["a cycle in low: a, b"]);
    assert_eq!(with("low/b", "use crate::low::A;"), ["a cycle in low: a, b"]);
    assert_eq!(with("low/b", "use super::helper;"), ["a cycle in low: a, b, self"]);
}

fn read(folder: &str) -> Sources {
    fn walk(folder: &Path, parent: &[String], sources: &mut Sources) {
        for entry in fs::read_dir(folder).expect("a folder of sources") {
            let path = entry.expect("a listed file").path();
            let name = path.file_stem().expect("a file has a name").to_string_lossy().into_owned();
            let module = if parent.is_empty() && name == "lib" { Vec::new() } else { [parent, &[name]].concat() };
            if path.is_dir() {
                walk(&path, &module, sources);
            } else if path.extension().is_some_and(|ending| ending == "rs") {
                sources.insert(module, fs::read_to_string(&path).expect("a source in UTF-8"));
            }
        }
    }
    let mut sources = Sources::new();
    walk(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder), &[], &mut sources);
    assert!(sources.len() > 50, "few sources were found: {}", sources.len());
    sources
}

/// Imports that point upwards, then cycles.
fn faults(sources: &Sources, layers: &[&str]) -> Vec<String> {
    let root = tokens(&sources[&Vec::new()]);
    let rank = |name: &str| root.windows(2).position(|pair| pair == ["mod", name]);
    let mut faults = Vec::new();
    let mut folders = BTreeMap::<&[String], BTreeSet<(&str, &str)>>::new();
    for (from, code) in sources.iter().filter(|(module, _)| !module.is_empty()) {
        let used: BTreeSet<_> = paths(code).iter().filter_map(|path| resolve(sources, from, path)).collect();
        for to in used.into_iter().filter(|to| *to != from) {
            let depth = from.iter().zip(to).take_while(|(one, other)| one == other).count();
            let is_layer = depth == 1 && layers.contains(&from[0].as_str());
            let [user, used] = [from, to].map(|module| module.get(depth).map_or("self", String::as_str));
            if depth == 0 && rank(used) > rank(user) {
                faults.push(format!("{} uses {}, which is above it", from.join("::"), to.join("::")));
            } else if depth > 0 && (is_layer || user != "self" && used != "self") {
                folders.entry(&from[..depth]).or_default().insert((user, used));
            }
        }
    }
    for (folder, mut edges) in folders {
        // An edge that none leads to, or none leads on from, is on no cycle.
        while let Some(&end) =
            edges.iter().find(|(from, to)| edges.iter().all(|it| it.1 != *from) || edges.iter().all(|it| it.0 != *to))
        {
            edges.remove(&end);
        }
        let members = Vec::from_iter(edges.iter().map(|edge| edge.0).collect::<BTreeSet<_>>());
        faults
            .extend((!members.is_empty()).then(|| format!("a cycle in {}: {}", folder.join("::"), members.join(", "))));
    }
    faults
}

/// The module that defines what `path` names in `from`, behind any re-export; `None` in other crates.
fn resolve<'a>(sources: &'a Sources, from: &[String], path: &[&str]) -> Option<&'a Module> {
    let mut module = from.to_vec();
    for (place, &name) in path.iter().enumerate() {
        let child = [&module[..], &[name.to_owned()]].concat();
        match name {
            "crate" => module.clear(),
            "super" => drop(module.pop()),
            "self" => {}
            _ if sources.contains_key(&child) => module = child,
            _ if place == 0 => return None,
            _ => {
                let imports = paths(&sources[&module]);
                let import = imports.iter().find(|import| import.last() == Some(&name) && import[..] != *path);
                if let Some(origin) = import.and_then(|import| resolve(sources, &module, import)) {
                    return Some(origin);
                }
                break;
            }
        }
    }
    sources.get_key_value(&module).map(|(module, _)| module)
}

/// Every path of several segments, with the braces of imports multiplied out.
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
            [word, next] if word.starts_with(is_letter) => {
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

/// Words, `::` and single signs, without comments and unit tests.
fn tokens(code: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    for line in code.split("#[cfg(test)]\nmod tests").take(1).flat_map(str::lines) {
        let mut rest = line.trim();
        while let Some(first) =
            rest.chars().next().filter(|_| !rest.starts_with("// ") && !line.trim().starts_with("//"))
        {
            let word = rest.find(|sign| !is_letter(sign)).unwrap_or(rest.len());
            let (token, after) = rest.split_at(if rest.starts_with("::") { 2 } else { word.max(first.len_utf8()) });
            tokens.push(token);
            rest = after.trim_start();
        }
    }
    tokens
}

fn is_letter(sign: char) -> bool {
    sign.is_alphanumeric() || sign == '_'
}
