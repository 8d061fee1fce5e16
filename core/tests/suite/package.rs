//! What `cargo package` takes along.

#![cfg(unix)]

use std::fs;
use std::path::Path;

/// The paths that the sources below `folder` compile in, up to their first variable part.
fn compiled_in(folder: &Path) -> Vec<String> {
    let of = |path: &Path| match path.is_dir() {
        true => compiled_in(path),
        false => {
            let source = fs::read_to_string(path).unwrap_or_default();
            let code = source.split("#[cfg(test)]\nmod tests").next().unwrap_or_default();
            assert!(!code.contains("../static/"), "{}: a package has no such path; use static_text!", path.display());
            code.split("static_text!(\"").skip(1).map(|rest| rest.split('"').next().unwrap().to_owned()).collect()
        }
    };
    fs::read_dir(folder).unwrap().flat_map(|entry| of(&entry.unwrap().path())).collect()
}

#[test]
fn the_package_includes_every_file_that_is_compiled_in() {
    let core = Path::new(env!("CARGO_MANIFEST_DIR"));
    let paths = compiled_in(&core.join("src"));
    assert!(!paths.is_empty());
    for path in paths {
        assert!(core.join("static").join(&path).exists(), "no link in core/static leads to {path}");
    }
}
