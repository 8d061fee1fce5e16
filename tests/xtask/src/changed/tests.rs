//! Tests of the choice of tests, and checks that the tables of readers are up to date.

use std::{fs, path::PathBuf, sync::LazyLock};

use super::*;
use crate::{
    files::{list_files, relative_name},
    source_search::rust_files,
};

static ROOT: LazyLock<PathBuf> =
    LazyLock::new(|| Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").canonicalize().unwrap());
static WORKSPACE: LazyLock<Workspace> = LazyLock::new(|| Workspace::read(&ROOT).unwrap());

fn plan(paths: &[&str]) -> Plan {
    Selection::new(&WORKSPACE, paths.iter().copied()).plan(&WORKSPACE).unwrap()
}

/// Returns whether a change of `path` runs the tests in the source file `reader`.
fn chooses(path: &str, reader: &str) -> bool {
    let Selection::Groups(groups) = Selection::new(&WORKSPACE, [path]) else { return true };
    let package = WORKSPACE.owner(reader).unwrap();
    let module = package.find_module(reader);
    let needs_site = module.as_ref().is_some_and(|(target, _)| target.name == END_TO_END_TARGET);
    if !needs_site && groups.contains_key(package.folder.as_str()) {
        return true;
    }

    let Some((target, name)) = module else { return false };
    let mut chosen = groups.keys().filter_map(|group| package.find_module(group));
    chosen.any(|(chosen_target, filter)| chosen_target == target && name.starts_with(&filter))
}

/// Returns the files and folders that the string literals of the source file `reader` name. A
/// literal counts up to its first placeholder, and a page of a book stands for its Markdown.
fn mentioned_paths(reader: &str) -> BTreeSet<PathBuf> {
    let file = ROOT.join(reader);
    let source = fs::read_to_string(&file).unwrap();
    let crate_folder = ROOT.join(&WORKSPACE.owner(reader).unwrap().folder);
    let mut bases = vec![file.with_file_name(""), crate_folder, ROOT.clone()];
    if readers::contains(&["tests/e2e", "web/site"], reader) || source.contains("static_text!") {
        bases.push(ROOT.join("static"));
    }

    let mut paths = BTreeSet::new();
    for literal in source.split('"') {
        let literal = literal.trim_start_matches("{}").trim_start_matches('/');
        let literal = literal.split(['{', '#']).next().unwrap();
        let is_path = literal.contains(['/', '.'])
            && literal.contains(char::is_alphabetic)
            && !literal.contains(char::is_whitespace);
        if !is_path {
            continue;
        }
        paths.extend(bases.iter().filter_map(|base| base.join(literal).canonicalize().ok()));
        if reader.starts_with("tests/e2e") {
            let chapter = literal.trim_start_matches("../").replace(".html", ".md");
            paths.extend(ROOT.join("static").join(chapter).canonicalize());
        }
    }
    paths.retain(|path| {
        ["README.md", ".github", "core", "static", "tests", "web"]
            .iter()
            .any(|top| path.starts_with(ROOT.join(top)))
    });
    paths
}

#[test]
fn a_file_chooses_every_test_that_mentions_it() -> Result<()> {
    let mut mention_count = 0;
    let mut missed = Vec::new();
    for file in rust_files(&["core", "tests", "web"].map(|folder| ROOT.join(folder)))? {
        let reader = relative_name(&ROOT, &file)?;
        // The paths in xtask are these tables and the inputs of its commands. Build scripts only
        // locate the folder for `static_text!`, whose calls are searched.
        if reader.starts_with("tests/xtask")
            || reader.ends_with("/build.rs")
            || reader.contains("/peers/")
        {
            continue;
        }
        for path in mentioned_paths(&reader) {
            mention_count += 1;
            for file in if path.is_dir() { list_files(&path)? } else { vec![path] } {
                let path = relative_name(&ROOT, &file)?;
                if !chooses(&path, &reader) {
                    missed.push(format!("{reader} reads {path}"));
                    break;
                }
            }
        }
    }

    assert!(mention_count > 100, "the search found only {mention_count} paths");
    assert!(
        missed.is_empty(),
        "`test --changed` would miss these tests. In tests/xtask/src/changed/readers.rs, add them \
         to EXTRA_READERS, or add the file to COMPILED_IN if a library embeds it:\n{}",
        missed.join("\n")
    );
    Ok(())
}

#[test]
fn the_tables_name_existing_files_and_test_programs() {
    for (paths, groups) in ONLY_READERS.iter().chain(EXTRA_READERS) {
        for path in paths.iter().chain(*groups).chain(COMPILED_IN) {
            assert!(ROOT.join(path).exists(), "readers.rs lists the missing {path}");
        }
        let groups = groups.iter().map(|group| (*group, String::new())).collect();
        Selection::Groups(groups).plan(&WORKSPACE).unwrap();
    }
}

#[test]
fn a_library_chooses_its_dependents_and_the_site() {
    for (reader, expected) in [
        ("core/simulator/world/src/lib.rs", true),
        ("web/src/lib.rs", true),
        ("core/readers/import/tests/suite/main.rs", true),
        ("tests/e2e/race.rs", true),
        ("core/foundation/base/src/lib.rs", false),
        // This crate depends on `import`, where only the tests use `world`.
        ("core/readers/office/src/lib.rs", false),
    ] {
        assert_eq!(chooses("core/simulator/world/src/deleted.rs", reader), expected, "{reader}");
    }
    assert!(plan(&["core/simulator/world/src/lib.rs"]).has_wasm_tests());
}

#[test]
fn a_test_file_chooses_neither_dependents_nor_the_site() {
    let path = "core/simulator/world/tests/suite/main.rs";
    assert!(chooses(path, path));
    assert!(!chooses(path, "core/simulator/session/src/lib.rs"));
    assert_eq!(plan(&[path]).end_to_end, []);
    assert!(!plan(&[path]).has_wasm_tests());
    assert!(plan(&["core/simulator/consensus/tests/suite/main.rs"]).has_wasm_tests());
}

#[test]
fn the_manual_chooses_its_examples_and_the_link_check() {
    let plan = plan(&["static/manual/en/speed.md"]);
    let filters: Vec<_> = plan.native.iter().map(|run| run.filters.join(" ")).collect();
    assert_eq!(filters, ["", "help::", "manual:: package::", "hostile::markup::"]);
    assert_eq!(plan.native[0].arguments, ["-p", "switchyard-books", "-p", "switchyard-features"]);
    assert!(plan.end_to_end[1].filters.contains(&"links::".to_owned()));
    assert!(!plan.has_wasm_tests());
}

#[test]
fn a_whole_program_replaces_its_modules() {
    let plan = plan(&["static/manual/en/speed.md", "tests/e2e/race.rs"]);
    assert!(plan.end_to_end.iter().all(|run| run.filters.is_empty()));
}

#[test]
fn an_unknown_path_chooses_everything_and_no_path_nothing() {
    for path in [
        "Cargo.lock",
        "core/simulator/world/Cargo.toml",
        "core/simulator/world/build.rs",
        "core/removed/src/lib.rs",
        "core/simulator/session/static/scenarios",
        "static/learn/exercises/queues.yaml",
        "static/manual-2/a.md",
        "static/scenarios/aging.yaml",
        "tests/runner/src/main.rs",
    ] {
        assert_eq!(plan(&["README.md", path]), Plan::everything(), "{path}");
    }
    assert_eq!(plan(&[]), Plan::default());
}

#[test]
fn git_reports_every_kind_of_change() -> Result<()> {
    if !crate::scope::has_program("git") {
        return Ok(());
    }
    let root = std::env::temp_dir().join(format!("switchyard-changed-{}", std::process::id()));
    let git = |line: &str| checked_output("git", &root, &line.split(' ').collect::<Vec<_>>());
    let commit = "-c user.name=a -c user.email=a@example.org -c commit.gpgsign=false commit -qm a";
    fs::create_dir_all(&root)?;
    for name in [".gitignore", "deleted", "edited", "ignored", "kept", "old"] {
        fs::write(root.join(name), "ignored")?;
    }
    for line in ["init -q", "add .", commit, "mv old new"] {
        git(line)?;
    }

    fs::remove_file(root.join("deleted"))?;
    fs::write(root.join("edited"), "")?;
    fs::write(root.join("新 file"), "")?;
    let expected = BTreeSet::from(["deleted", "edited", "new", "old", "新 file"].map(String::from));
    assert_eq!(changed_paths(&root, "HEAD")?, expected);

    git("add .")?;
    git(commit)?;
    assert_eq!(changed_paths(&root, "HEAD")?, BTreeSet::new());
    assert_eq!(changed_paths(&root, "HEAD~")?, expected);
    assert!(changed_paths(&root, "kept").is_err(), "a file is not a revision");
    Ok(fs::remove_dir_all(&root)?)
}
