//! The scripts around the programs, by wasm-bindgen's library. Its command line would have to be installed first, in the very
//! version of `Cargo.lock`; the library always is of that version.

use std::{fs, path::Path};

use anyhow::{Context, Result};
use wasm_bindgen_cli_support::Bindgen;
use xtask::{
    files::hash,
    programs::{Profile, Program, SCRIPT},
};

use crate::optimise::{optimise, wasm_opt};

/// A program as the site has it.
#[derive(Default)]
pub struct BoundProgram {
    /// The script around it.
    pub script: String,
    /// The script's types; only the module has them.
    pub declarations: String,
    /// The program.
    pub wasm: Vec<u8>,
    /// The interpreter of scripted policies, where it lies beside the program. A page uses that of the engine.
    pub interpreter: Option<Vec<u8>>,
}

impl BoundProgram {
    /// A hash of its files and of the script that starts it.
    pub fn hash(&self, start: &str) -> String {
        hash(&[self.script.as_bytes(), &self.wasm, self.interpreter.as_deref().unwrap_or_default(), start.as_bytes()])
    }

    /// Writes its files, whose names begin with `name`.
    ///
    /// # Errors
    /// When one cannot be written.
    pub fn write(&self, folder: &Path, name: &str) -> Result<()> {
        fs::create_dir_all(folder)?;
        let interpreter = self.interpreter.as_deref().map(|content| (SCRIPT, content));
        for (ending, content) in
            [(".js", self.script.as_bytes()), ("_bg.wasm", &self.wasm)].into_iter().chain(interpreter)
        {
            fs::write(folder.join(format!("{name}{ending}")), content)
                .with_context(|| format!("cannot write {name}{ending}"))?;
        }
        Ok(())
    }
}

/// A linked program with its script, optimised if it is for publishing.
///
/// # Errors
/// When there is no such program, or it is not what the library expects.
pub fn bind(root: &Path, profile: Profile, program: Program) -> Result<BoundProgram> {
    let name = match program {
        Program::Module => "switchyard",
        Program::Codecs => "codecs",
        _ => program.package(),
    };
    let linked = program.linked(root, profile);
    // wasm-opt orders functions by their names.
    let has_names = wasm_opt(profile).is_some();
    // What was written of the same program is used again.
    let folder = linked.with_extension(if has_names { "named" } else { "bound" });
    let file = |ending: &str| folder.join(format!("{name}{ending}"));
    let modified = |file: &Path| fs::metadata(file).and_then(|file| file.modified()).ok();
    if modified(&file(".js")) <= modified(&linked).max(modified(&std::env::current_exe()?)) {
        let mut bindgen = Bindgen::new();
        bindgen
            .input_path(&linked)
            .out_name(name)
            .demangle(false)
            .remove_producers_section(true)
            .typescript(program == Program::Module);
        bindgen.remove_name_section(!has_names);
        bindgen.omit_default_module_path(!matches!(program, Program::Module | Program::Codecs));
        if program == Program::Engine {
            bindgen.no_modules(true)?
        } else {
            bindgen.web(true)?
        };
        bindgen.generate(&folder).with_context(|| format!("wasm-bindgen and {name}"))?;
    }
    let read = |file: &Path| optimise(root, profile, file);
    let has_interpreter = matches!(program, Program::Engine | Program::Module);
    Ok(BoundProgram {
        script: fs::read_to_string(file(".js"))?,
        declarations: if program == Program::Module { fs::read_to_string(file(".d.ts"))? } else { String::new() },
        wasm: read(&file("_bg.wasm"))?,
        // It imports nothing, and so needs no script.
        interpreter: has_interpreter.then(|| read(&Program::Interpreter.linked(root, profile))).transpose()?,
    })
}
