//! The paths by which one Compose file names another.

use switchyard_import::compose::{join_path, parent_folder};

#[test]
fn join_resolves_relative_paths() {
    for (folder, path, joined) in [
        ("", "./a.yaml", "a.yaml"),
        ("x/y", "../a.yaml", "x/a.yaml"),
        ("x", "../../a.yaml", "../a.yaml"),
        ("..", "../a.yaml", "../../a.yaml"),
        ("x", ".", "x"),
        ("x", "/etc/a.yaml", "/etc/a.yaml"),
        ("x", "oci://a/b", "oci://a/b"),
    ] {
        assert_eq!(join_path(folder, path), joined, "{folder} {path}");
    }
    assert_eq!(parent_folder("a.yaml"), "");
    assert_eq!(parent_folder("x/y/a.yaml"), "x/y");
}
