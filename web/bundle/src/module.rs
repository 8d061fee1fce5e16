//! Writes the ES module to `dist/module/`: the simulator for scripts in pages and in Node, as a
//! folder to copy or install.
//!
//! The file names have no content hash, because users write them in their imports.

use std::{fs, path::Path};

use anyhow::{Context, Result, ensure};

use xtask::{
    files::list_files,
    licences,
    programs::{Profile, Program},
};

use crate::bind::generate_bindings;

/// The module's folder, relative to the site's root.
pub const FOLDER: &str = "module";

/// Writes the compiled module into the site.
///
/// # Errors
/// Returns an error if the module has not been compiled, or wasm-bindgen's output has an unexpected
/// form.
pub fn write(root: &Path, site: &Path, profile: Profile) -> Result<()> {
    let name = "switchyard";
    let folder = site.join(FOLDER);
    if folder.exists() {
        fs::remove_dir_all(&folder)?;
    }
    fs::create_dir_all(folder.join("examples"))?;
    let mut bindings = generate_bindings(root, profile, Program::Module)?;
    bindings.script = patch_wasm_url(&bindings.script)? + INTERPRETER_LOCATOR;
    bindings.write(&folder, name)?;
    fs::write(
        folder.join(format!("{name}.d.ts")),
        public_declarations(&bindings.declarations)? + INTERPRETER_TYPE,
    )?;
    let source = root.join("web/programs/module");
    for file in ["package.json", "node.js", "README.md"] {
        fs::copy(source.join(file), folder.join(file))
            .with_context(|| format!("cannot copy {file}"))?;
    }
    licences::write_for_wasm(root, &folder, &[Program::Module, Program::Interpreter])?;
    for file in list_files(&source.join("examples"))? {
        fs::copy(
            &file,
            folder.join("examples").join(file.file_name().context("a file has a name")?),
        )?;
    }
    Ok(())
}

/// JavaScript that locates the interpreter of scripted policies, in a form that bundlers recognise.
const INTERPRETER_LOCATOR: &str = "export const interpreter = { source: () => unmoved(new URL('switchyard_script.wasm', import.meta.url)).href };\n";
const INTERPRETER_TYPE: &str = "
/** Returns the address or the bytes of `switchyard_script.wasm`, when the first script needs it. It may be replaced. */
export const interpreter: { source: () => string | Uint8Array };
";

/// The line of wasm-bindgen's glue code that locates the wasm file.
const WASM_URL: &str = "module_or_path = new URL('switchyard_bg.wasm', import.meta.url);";
/// JavaScript that corrects a wasm file's URL when a bundler has moved the glue code without it.
const URL_HELPER: &str = r#"
// A bundler's dev server runs this script from a cache, such as node_modules/.vite/deps/, and leaves the program in the package.
function unmoved(beside) {
    return new URL(beside.href.replace(/\/node_modules\/\.[^?#]*\//, "/node_modules/switchyard/"));
}
"#;

/// Patches the glue code so that it also finds its wasm file behind a bundler's dev server.
fn patch_wasm_url(script: &str) -> Result<String> {
    ensure!(script.matches(WASM_URL).count() == 1, "wasm-bindgen wrote another script than before");
    let patched = WASM_URL.replace("= new URL(", "= unmoved(new URL(").replace(");", "));");
    Ok(script.replace(WASM_URL, &patched) + URL_HELPER)
}

/// Removes the raw wasm exports, which are internal and typed `any`, from the declarations. Also
/// removes `Symbol.dispose`, which only the newest TypeScript libraries accept.
fn public_declarations(declarations: &str) -> Result<String> {
    const OPENING: &str =
        "export interface InitOutput {\n    readonly memory: WebAssembly.Memory;\n";
    let (before, rest) = declarations
        .split_once(OPENING)
        .context("wasm-bindgen wrote other declarations than before")?;
    let (exports, after) = rest.split_once("}\n").context("an interface has an end")?;
    ensure!(
        exports.lines().all(|line| line.trim_start().starts_with("readonly ")),
        "exports were expected: {exports}"
    );
    let before = before.replace("    [Symbol.dispose](): void;\n", "");
    Ok(format!("{before}{OPENING}}}\n{after}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_script_looks_for_its_program_in_the_package() -> Result<()> {
        let script = patch_wasm_url(&format!("a\n{WASM_URL}\nb\n"))?;
        assert!(script.starts_with(
            "a\nmodule_or_path = unmoved(new URL('switchyard_bg.wasm', import.meta.url));\nb\n"
        ));
        assert!(script.contains("function unmoved("));
        assert!(patch_wasm_url("nothing").is_err());
        Ok(())
    }

    #[test]
    fn the_programs_own_exports_are_not_declared() -> Result<()> {
        let written = "    [Symbol.dispose](): void;\na\nexport interface InitOutput {\n    readonly memory: WebAssembly.Memory;\n    readonly run: (a: any) => any;\n}\nb\n";
        let expected =
            "a\nexport interface InitOutput {\n    readonly memory: WebAssembly.Memory;\n}\nb\n";
        assert_eq!(public_declarations(written)?, expected);
        assert!(public_declarations("nothing").is_err());
        Ok(())
    }
}
