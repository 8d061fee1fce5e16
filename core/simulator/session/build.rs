//! Locates the `static` folder that `static_text!` reads from. A published package contains the
//! folder, since `cargo package` follows symbolic links. A checkout without symbolic links, as on
//! Windows, has it only in the repository's root.

fn main() {
    let folder = if std::path::Path::new("../../../static/scenarios").is_dir() {
        "../../../static"
    } else {
        "static"
    };
    println!("cargo::rustc-env=SWITCHYARD_STATIC={folder}");
    println!("cargo::rerun-if-changed=build.rs");
}
