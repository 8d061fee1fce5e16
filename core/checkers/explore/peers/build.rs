//! Copies the example models from the `stateright` package, without their `main` functions, for use
//! with `include!`.

use std::error::Error;
use std::path::Path;
use std::process::Command;
use std::{env, fs};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=Cargo.toml");
    let arguments = [
        "metadata",
        "--format-version",
        "1",
        "--offline",
        "--filter-platform",
        &env::var("TARGET")?,
    ];
    let metadata =
        String::from_utf8(Command::new(env::var("CARGO")?).args(arguments).output()?.stdout)?;
    for example in ["2pc.rs", "paxos.rs"] {
        let is_example_path =
            |text: &&str| text.contains("stateright-") && Path::new(text).ends_with(example);
        let source = fs::read_to_string(
            metadata.split('"').find(is_example_path).ok_or("expected stateright's examples")?,
        )?;
        let model = source
            .lines()
            .filter(|line| !line.starts_with("//!"))
            .take_while(|line| !line.contains("fn main("));
        fs::write(
            Path::new(&env::var("OUT_DIR")?).join(example),
            model.collect::<Vec<_>>().join("\n"),
        )?;
    }
    Ok(())
}
