//! Minification of the script around the program. wasm-bindgen ends the name of every import in a hash, which does not
//! compress.

use std::collections::BTreeMap;

use anyhow::Result;
use walrus::ModuleConfig;

/// Gives the imports numbers for names, in the modules and in the script that is returned. The script is also
/// [`trimmed`].
///
/// # Errors
/// When a module is not wasm.
pub fn shortened(script: &str, modules: &mut [Vec<u8>]) -> Result<String> {
    let (script, mut names, mut short) = (trimmed(script), BTreeMap::new(), String::new());
    for line in script.lines() {
        short += &match line.split_once(": ").filter(|(name, _)| name.starts_with("__wbg_") && !name.contains(' ')) {
            Some((name, rest)) => {
                let next = format!("i{}", names.len());
                format!("{}: {rest}\n", names.entry(name).or_insert(next))
            }
            None => format!("{line}\n"),
        };
    }
    for wasm in modules {
        let mut module = ModuleConfig::new().generate_producers_section(false).parse(wasm)?;
        for import in module.imports.iter_mut().filter(|import| import.module.ends_with("_bg.js")) {
            if let Some(name) = names.get(import.name.as_str()) {
                import.name.clone_from(name);
            }
        }
        *wasm = module.emit_wasm();
    }
    Ok(short)
}

/// A script without indentation, empty lines and lines of comment. In none of the site's does a string have any that count.
#[must_use]
pub fn trimmed(script: &str) -> String {
    let lines = script.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with("//"));
    lines.flat_map(|line| [line, "\n"]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use walrus::Module;

    #[test]
    fn script_and_module_agree_on_the_short_names() -> Result<()> {
        let mut module = Module::default();
        let kind = module.types.add(&[], &[]);
        module.add_import_func("./a_bg.js", "__wbg_now_0b", kind);
        module.add_import_func("later", "load", kind);
        let mut modules = [module.emit_wasm()];
        let script = "{\n    __wbg_log_0a: log,\n    // The clock.\n    __wbg_now_0b: now,\n}\n__wbg_init();";
        assert_eq!(shortened(script, &mut modules)?, "{\ni0: log,\ni1: now,\n}\n__wbg_init();\n");
        let module = Module::from_buffer(&modules[0])?;
        assert_eq!(module.imports.iter().map(|import| &import.name).collect::<Vec<_>>(), ["i1", "load"]);
        Ok(())
    }
}
