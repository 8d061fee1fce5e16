//! The laboratory's files, all in `lab/`: the page out of `static/lab/`, its program, and the program of its workers. No other
//! page names them, so they are fetched when the laboratory is opened.

use std::{fs, path::Path};

use anyhow::{Context, Result};

use crate::{
    page::{hash, stripped},
    programs::{Bound, Profile, Program, bind},
};

/// The folder below the site.
pub const FOLDER: &str = "lab/";
/// The page.
pub const DOOR: &str = "lab/index.html";
/// What the files of the page's program and of the workers' are called, followed by a hash.
pub const PAGE: &str = "page-";
/// See [`PAGE`].
pub const WORKER: &str = "worker-";
/// The style sheets in `static/`, which become one.
const STYLES: [&str; 4] = ["tokens.css", "header/header.css", "pages.css", "lab/lab.css"];
/// What starts the page's program.
const START: &str = "import init from './NAME.js';
await init({ module_or_path: new URL('./NAME_bg.wasm', import.meta.url) });
";
/// What starts a worker. Where several fetch the program at once, Chromium's cache in a private window may fail all but the
/// first, so the second try passes it by. A promise that fails in a worker tells the page nothing; a reported error does.
const LOADER: &str = "importScripts('./NAME.js');
const start = (cache) => wasm_bindgen({ module_or_path: fetch('./NAME_bg.wasm', { cache }) });
start('default').catch(() => start('no-store')).catch((error) => reportError(error));
";

/// Writes the laboratory into the site, not optimised yet.
///
/// # Errors
/// When its programs are not compiled, or a source is missing.
pub fn write(root: &Path, site: &Path, profile: Profile) -> Result<()> {
    write_bound(root, site, &bind(root, profile, Program::Lab)?, &bind(root, profile, Program::LabWorker)?)
}

fn write_bound(root: &Path, site: &Path, page: &Bound, worker: &Bound) -> Result<()> {
    let folder = site.join(FOLDER);
    fs::create_dir_all(&folder)?;
    let read =
        |file: &str| fs::read_to_string(root.join("static").join(file)).with_context(|| format!("cannot read {file}"));
    let put = |stem: &str, ending: &str, content: &str| -> Result<String> {
        let name = format!("{stem}-{}.{ending}", hash(&[content.as_bytes()]));
        fs::write(folder.join(&name), content)?;
        Ok(name)
    };
    let put_program = |stem: &str, bound: &Bound, ending: &str, start: &str| -> Result<String> {
        let name = format!("{stem}{}", bound.hash(start));
        bound.write(&folder, &name)?;
        fs::write(folder.join(format!("{name}{ending}")), start.replace("NAME", &name))?;
        Ok(name)
    };
    let styles: String = STYLES.into_iter().map(read).collect::<Result<_>>()?;
    let html = read(DOOR)?
        .replace("[[styles]]", &put("lab", "css", &stripped(&styles))?)
        .replace("[[boot]]", &put("boot", "js", &read("lab/boot.js")?)?)
        .replace("[[page]]", &put_program(PAGE, page, "_start.js", START)?)
        .replace("[[worker]]", &put_program(WORKER, worker, "_loader.js", LOADER)?);
    Ok(fs::write(site.join(DOOR), html)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_file_that_the_page_names_is_there() -> Result<()> {
        let site = std::env::temp_dir().join(format!("switchyard-lab-{}", std::process::id()));
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).context("the workspace")?;
        let bound = |script: &str| Bound {
            script: script.to_owned(),
            declarations: String::new(),
            wasm: Vec::new(),
            interpreter: None,
        };
        write_bound(root, &site, &bound("page"), &bound("worker"))?;
        let page = fs::read_to_string(site.join(DOOR))?;
        let named: Vec<_> = page.split("=\"./").skip(1).filter_map(|rest| rest.split('"').next()).collect();
        assert!(named.len() == 4 && named.iter().all(|file| site.join(FOLDER).join(file).is_file()), "{named:?}");
        for start in named.iter().filter(|file| file.contains('_')) {
            let script = fs::read_to_string(site.join(FOLDER).join(start))?;
            let loaded: Vec<_> = script.split("'./").skip(1).filter_map(|rest| rest.split('\'').next()).collect();
            assert!(loaded.len() == 2 && loaded.iter().all(|file| site.join(FOLDER).join(file).is_file()), "{script}");
        }
        Ok(fs::remove_dir_all(site)?)
    }
}
