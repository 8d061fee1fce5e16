//! The playground's files: the page, and the program in parts, so that a first view fetches what it runs and no more.

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result, ensure};

use crate::{
    browser::Browser,
    page::{self, Sheets, hash},
    pages,
    programs::{self, Bound, Profile, Program, bind},
    shorten::{shortened, trimmed},
    split::{self, visit},
    step::step,
};

/// What the playground's files are called, followed by a hash.
pub const NAME: &str = "switchyard-web-";
/// What later parts are called, followed by a hash: the words of the second language, what the main button runs, what the
/// next clicks run, and the rest.
pub const LATER: [&str; 4] = ["switchyard-zh-", "switchyard-click-", "switchyard-next-", "switchyard-later-"];
/// The languages of the page, in the order of the parts.
const LANGUAGES: [&str; 2] = ["en", "zh-CN"];
/// The script that is added to wasm-bindgen's.
const LOADER: &str = include_str!("split/loader.js");
/// Where wasm-bindgen's script lists what the program imports, and what it exports itself.
const IMPORTS: &str = "_bg.js\": import0,";
const EXPORTS: &str = "export { initSync, __wbg_init as default };";
/// What starts a program in one part.
const START: &str = "import init, * as bindings from './NAME.js';
await init({ module_or_path: new URL('./NAME_bg.wasm', import.meta.url) });
window.wasmBindings = bindings;
";
/// What starts a program in parts. It fetches beside the first what is needed at once: the words of the page's language,
/// everything for a link that says what to show, or for panels that were left open, and the parts for the first clicks for a
/// page that opens paused. Else those follow the first directly. The rest is fetched after that, except where the browser
/// asks to be sent little: there it comes when it is needed. Where a service worker keeps the site, everything is at hand and is
/// taken at once: without a network nothing comes later, as requests that a page waits for pass the worker by.
const START_SPLIT: &str = include_str!("split/start.js");

/// Writes the pages that run the program into `site`, with all that they load. Where a browser tells what a first view runs,
/// readers get the program in parts.
///
/// # Errors
/// When the program is not compiled, or when wasm-bindgen writes something else than it did.
pub fn write(root: &Path, site: &Path, profile: Profile) -> Result<()> {
    let worker = bind(root, profile, Program::Worker)?;
    let bound = bind(root, profile, Program::Page)?;
    let browser = Browser::find().filter(|_| profile == Profile::Release);
    if browser.is_none() && profile == Profile::Release {
        println!(
            "There is no browser that tells what a first view runs: the program stays in one part, and is too large."
        );
    }
    let files = match browser {
        Some(browser) => {
            let views = views(root, &bound, &worker, &browser)?;
            let linked = fs::read(programs::linked(root, profile, Program::Page))?;
            let mut modules =
                step("splitting the program: 10 to 40 seconds", || split::split(&bound.wasm, &linked, &views))?;
            ensure!(modules.len() == 1 + LATER.len(), "the program has {} parts", modules.len());
            split::add_styles(&mut modules, page::later_styles(root)?)?;
            Files { script: shortened(&bound.script, &mut modules)?, modules }
        }
        None if profile == Profile::Release => {
            Files { modules: vec![split::whole(&bound.wasm)?], script: bound.script }
        }
        None => Files { modules: vec![bound.wasm], script: bound.script },
    };
    files.write(root, site, &worker)
}

/// What a first view runs in each language, and then what the first clicks do. A program that was visited once is not
/// visited again.
fn views(root: &Path, bound: &Bound, worker: &Bound, browser: &Browser) -> Result<Vec<Vec<usize>>> {
    let kept = root.join("target/first-view");
    let watched = split::watched(&bound.wasm)?;
    let known = kept.join(format!("{}.json", hash(&[&watched])));
    if let Ok(text) = fs::read(&known) {
        return serde_json::from_slice(&text).with_context(|| format!("cannot read {}", known.display()));
    }
    let views = step("visiting the page, to see what a first view runs: about a minute", || {
        let site = kept.join("site");
        if site.exists() {
            fs::remove_dir_all(&site)?;
        }
        fs::create_dir_all(&site)?;
        let script = with_loader(&bound.script, visit::WATCH, "")?;
        Files { script, modules: vec![watched] }.write(root, &site, worker)?;
        let views = visit::first_views(&site, browser, &LANGUAGES)?;
        fs::remove_dir_all(site)?;
        Ok(views)
    })?;
    fs::write(known, serde_json::to_vec(&views)?)?;
    Ok(views)
}

/// The program before its files have names.
struct Files {
    script: String,
    /// The first part, or all of it, and those that come later.
    modules: Vec<Vec<u8>>,
}

impl Files {
    /// Writes the program, its worker, and the pages that run it. All names have a hash of the content: the same program may
    /// be split in another way tomorrow, and a page never meets parts or a worker of another version.
    fn write(self, root: &Path, site: &Path, worker: &Bound) -> Result<()> {
        let contents: Vec<_> = self.modules.iter().map(Vec::as_slice).chain([self.script.as_bytes()]).collect();
        let hash = hash(&contents);
        let name = format!("{NAME}{hash}");
        let put = |name: &str, content: &[u8]| {
            let file: PathBuf = site.join(name);
            fs::write(&file, content).with_context(|| format!("cannot write {}", file.display()))
        };
        put(&format!("{name}_bg.wasm"), &self.modules[0])?;
        let later = LATER.map(|name| format!("{name}{hash}.wasm"));
        for (name, module) in later.iter().zip(&self.modules[1..]) {
            put(name, module)?;
        }
        let is_split = self.modules.len() > 1;
        let script = if is_split {
            let list = format!("const PARTS = [\"\", \"./{}\"];\n{}", later.join("\", \"./"), trimmed(LOADER));
            with_loader(&self.script, &list, ", prefetch")?
        } else {
            self.script
        };
        let wasm = format!("{}_bg.wasm", Program::Page.name());
        put(&format!("{name}.js"), script.replace(&wasm, &format!("{name}_bg.wasm")).as_bytes())?;
        let (start, sheets) = if is_split { (START_SPLIT, Sheets::First) } else { (START, Sheets::All) };
        let worker_name = format!("{}-{}", Program::Worker.name(), worker.hash(""));
        let start = trimmed(start).replace("NAME", &name).replace("WORKER", &worker_name);
        put(&format!("{name}_start.js"), start.as_bytes())?;

        worker.write(site, &worker_name)?;
        let loader = format!(
            "importScripts('./{worker_name}.js');wasm_bindgen({{module_or_path:'./{worker_name}_bg.wasm'}});\n"
        );
        put(&format!("{worker_name}_loader.js"), loader.as_bytes())?;
        pages::write(site, &page::write(root, site, &name, &worker_name, sheets)?)
    }
}

/// wasm-bindgen's script with a loader of parts in it.
fn with_loader(script: &str, loader: &str, exports: &str) -> Result<String> {
    let known = script.matches(IMPORTS).count() == 1 && script.matches(EXPORTS).count() == 1;
    ensure!(known, "wasm-bindgen wrote another script than before");
    let script = script.replace(IMPORTS, &format!("{IMPORTS}\n        \"later\": {{ load }},"));
    Ok(script.replace(EXPORTS, &format!("{loader}{}", EXPORTS.replace(" }", &format!("{exports} }}")))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_script_gets_its_loader() -> Result<()> {
        let script =
            "return {\n        \"./switchyard-web_bg.js\": import0,\n};\nexport { initSync, __wbg_init as default };";
        let expected = "return {\n        \"./switchyard-web_bg.js\": import0,\n        \"later\": { load },\n};\nconst load = 1;\nexport { initSync, __wbg_init as default, prefetch };";
        assert_eq!(with_loader(script, "const load = 1;\n", ", prefetch")?, expected);
        assert!(with_loader("export {};", "", "").is_err());
        Ok(())
    }
}
