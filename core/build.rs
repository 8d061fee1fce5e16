//! Finds the folder with the built-in scenarios. A package has it within: `cargo package` follows the symbolic links in `static`.
//! A checkout without symbolic links, as on Windows, has it only beside this crate.

fn main() {
    let folder = if std::path::Path::new("../static/scenarios").is_dir() { "../static" } else { "static" };
    println!("cargo::rustc-env=SWITCHYARD_STATIC={folder}");
    println!("cargo::rerun-if-changed=build.rs");
}
