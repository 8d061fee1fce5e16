//! Tables of the tests that read files outside their crate, which Cargo's graph does not show.
//!
//! A test in `tests.rs` compares the tables with the paths that the workspace's sources mention.

use std::path::Path;

/// Files or folders, and the groups of tests that read them. A group is the folder of a crate, or
/// the source file of a test program or of one of its modules.
pub type Row = (&'static [&'static str], &'static [&'static str]);

const BROWSER_TESTS: &str = "tests/e2e/main.rs";
const PAGE_TESTS: &str = "web/site/tests/pages.rs";
const MARKDOWN_LINKS: &str = "web/site/tests/suite/sources.rs";
const MANUAL_EXAMPLES: &str = "core/tests/suite/manual.rs";

/// The test programs that need the built site.
pub const ALL_END_TO_END: &[&str] = &[BROWSER_TESTS, PAGE_TESTS];

/// The generator's tests, and the end-to-end tests that read every page or visit several books.
const BOOK_TESTS: &[&str] = &[
    "web/site",
    PAGE_TESTS,
    "tests/e2e/lessons.rs",
    "tests/e2e/links.rs",
    "tests/e2e/navigation.rs",
    "tests/e2e/offline.rs",
    "tests/e2e/site.rs",
    "tests/e2e/site_artifacts.rs",
];

/// The exceptions to [`ONLY_READERS`]. A library embeds these files, so they choose every test.
pub const COMPILED_IN: &[&str] =
    &["static/learn/beat", "static/learn/exercises", "static/styles/rows.css"];

/// The paths that go into no library. Only these tests and the [`EXTRA_READERS`] depend on them.
pub const ONLY_READERS: &[Row] = &[
    (&["README.md"], &[MANUAL_EXAMPLES]),
    (
        &[".github", "core/README.md", "static/README.md", "tests/README.md", "web/README.md"],
        &[MARKDOWN_LINKS],
    ),
    (&["static/development", "static/manual", "static/reference"], BOOK_TESTS),
    (
        &[
            "static/book",
            "static/clip",
            "static/codecs",
            "static/guide",
            "static/header",
            "static/homework",
            "static/landing",
            "static/learn",
            "static/offline",
            "static/scorm",
            "static/scripts",
            "static/styles",
            "static/teach",
        ],
        &["web/bundle", "web/site", BROWSER_TESTS, PAGE_TESTS],
    ),
    (&["tests/e2e"], &[BROWSER_TESTS]),
    (&["tests/golden"], &["tests", BROWSER_TESTS]),
    (&["tests/hosts"], &["tests"]),
    (&["tests/suite"], &["tests/suite/main.rs"]),
    (&["tests/transcripts"], &["tests/suite/transcripts.rs"]),
    (&[PAGE_TESTS], &[PAGE_TESTS]),
];

/// Further readers of paths that [`ONLY_READERS`] or Cargo's graph knows.
pub const EXTRA_READERS: &[Row] = &[
    // Markdown can link to any file.
    (&[""], &[MARKDOWN_LINKS]),
    // These tests scan sources.
    (&["core", "tests", "web"], &["tests/xtask"]),
    (&["core", "static"], &["core/tests/suite/package.rs"]),
    (&["static", "web"], &["tests/suite/hostile/markup.rs"]),
    (&["web"], &["tests/suite/budgets.rs"]),
    (&["web/src"], &["tests/suite/layers.rs", "web/site/tests/suite/guide.rs"]),
    (&["web/site/src", "web/src", "web/view/src"], &["web/catalogue"]),
    // These tests compare the documentation with the command line.
    (&["static"], &["core/cli/help.rs"]),
    (&["static/development", "static/manual"], &[MANUAL_EXAMPLES]),
    (&["static/manual/commands.md"], &["core/cli/reference.rs", "core/tests/suite/output_cli.rs"]),
    (&["static/manual/en/prometheus.md"], &["core/tests/suite/metrics_cli.rs"]),
    (&["static/manual/nodes"], &["core", "tests/e2e/serve_command.rs"]),
    (&["static/manual/pictures"], &["tests/e2e/screenshots.rs"]),
    (&["static/manual/scenarios"], &["core/tests/suite/scenario_keys.rs"]),
    // The site has copies of files in these folders.
    (&["core/examples"], BOOK_TESTS),
    (&["web/programs/module"], &["web/bundle", BROWSER_TESTS, PAGE_TESTS]),
    // The search for paths cannot tell this file from the module's README, which is copied.
    (&["README.md"], &["web/bundle"]),
    // Nor can it tell this one from the top README.
    (&["core/README.md"], &[MANUAL_EXAMPLES]),
    // These fixtures are shared.
    (&["core/readers/import/tests/foreign"], &["core"]),
    (&["core/readers/import/tests/foreign", "core/tests/tables.xlsx"], &["tests/e2e/files.rs"]),
    (&["core/tests/tier-keys.yaml"], &["tests/e2e/module.rs"]),
    (
        &["core/checkers/laboratory/tests/nodes"],
        &["core/tests/suite/test_cli.rs", "tests/e2e/editor.rs", "tests/e2e/own_raft.rs", "web"],
    ),
    (
        &["core/checkers/laboratory/tests/nodes", "core/checkers/quickjs/tests"],
        &["tests/e2e/quickjs.rs"],
    ),
    (&["web/programs/engine/quickjs"], &["tests/xtask", BROWSER_TESTS]),
    (&["web/drafts/cases.json"], &["tests/e2e/forms.rs"]),
    (&["static/editor"], &["tests/xtask", BROWSER_TESTS]),
    (&["static/own-raft"], &["core/checkers/laboratory"]),
    (&["static/homework"], &["core/course/questions"]),
    (&["static/teach/answer-types.d.ts"], &["web/programs/module"]),
    (&["static/learn/scenarios"], &["web/view"]),
    (&["static/styles/tokens.css"], &["core/checkers/diagram", "tests/suite/colours.rs"]),
];

/// Returns the groups of tests that `table` lists for `path`.
pub fn look_up(table: &'static [Row], path: &str) -> impl Iterator<Item = &'static str> {
    let rows = table.iter().filter(move |(paths, _)| contains(paths, path));
    rows.flat_map(|(_, groups)| groups.iter().copied())
}

/// Returns whether `path` is one of `ancestors` or lies below one.
pub fn contains(ancestors: &[&str], path: &str) -> bool {
    ancestors.iter().any(|ancestor| Path::new(path).starts_with(ancestor))
}
