//! Finds the folder that `static_text!` reads. A published package contains the folder, because
//! `cargo package` follows symbolic links. A checkout without symbolic links, as on Windows, has
//! the folder only at the repository's root.

fn main() {
    let folder = if std::path::Path::new("../../../static/scenarios").is_dir() {
        "../../../static"
    } else {
        "static"
    };
    println!("cargo::rustc-env=SWITCHYARD_STATIC={folder}");
    println!("cargo::rerun-if-changed=build.rs");
}
