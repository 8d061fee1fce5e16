//! The laboratory's files, all in `lab/`: the page out of `static/lab/`, and its program. Its workers run the engine.

use std::{fs, path::Path};

use anyhow::{Context, Result};

use xtask::files::hash;

use crate::{bind::BoundProgram, minify::minify_css, playground::WrittenProgram};

/// The folder below the site.
pub const FOLDER: &str = "lab/";
/// The page.
pub const ENTRY_PAGE: &str = "lab/index.html";
/// What the files of the page's program are called, followed by a hash.
pub const PAGE_PREFIX: &str = "page-";
/// The style sheets in `static/`, which become one.
const STYLES: [&str; 4] = ["styles/tokens.css", "header/header.css", "styles/pages.css", "lab/lab.css"];
/// What starts the page's program.
const START: &str = "import init from './NAME.js';
await init({ module_or_path: new URL('./NAME_bg.wasm', import.meta.url) });
";

/// Writes the laboratory into the site.
///
/// # Errors
/// When a source is missing.
pub fn write(root: &Path, site: &Path, page: &BoundProgram, engine: &WrittenProgram) -> Result<()> {
    let folder = site.join(FOLDER);
    fs::create_dir_all(&folder)?;
    let read =
        |file: &str| fs::read_to_string(root.join("static").join(file)).with_context(|| format!("cannot read {file}"));
    let put = |stem: &str, ending: &str, content: &str| -> Result<String> {
        let name = format!("{stem}-{}.{ending}", hash(&[content.as_bytes()]));
        fs::write(folder.join(&name), content)?;
        Ok(name)
    };
    let name = format!("{PAGE_PREFIX}{}", page.hash(START));
    page.write(&folder, &name)?;
    fs::write(folder.join(format!("{name}_start.js")), START.replace("NAME", &name))?;
    let styles: String = STYLES.into_iter().map(read).collect::<Result<_>>()?;
    let html = read(ENTRY_PAGE)?
        .replace("[[styles]]", &put("lab", "css", &minify_css(&styles))?)
        .replace("[[boot]]", &put("boot", "js", &read("lab/boot.js")?)?)
        .replace("[[page]]", &name)
        .replace("[[worker]]", &engine.name)
        .replace("[[bytes]]", &engine.bytes.to_string());
    Ok(fs::write(site.join(ENTRY_PAGE), html)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_file_that_the_page_names_is_there() -> Result<()> {
        let site = std::env::temp_dir().join(format!("switchyard-lab-{}", std::process::id()));
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).context("the workspace")?;
        write(root, &site, &BoundProgram::default(), &WrittenProgram { name: "engine".to_owned(), bytes: 7 })?;
        let page = fs::read_to_string(site.join(ENTRY_PAGE))?;
        assert!(page.contains("\"../engine_loader.js\""));
        let named: Vec<_> = page.split("=\"./").skip(1).filter_map(|rest| rest.split('"').next()).collect();
        assert!(named.len() == 3, "{named:?}");
        assert!(named.iter().all(|file| site.join(FOLDER).join(file).is_file()), "{named:?}");
        for start in named.iter().filter(|file| file.contains('_')) {
            let script = fs::read_to_string(site.join(FOLDER).join(start))?;
            let loaded: Vec<_> = script.split("'./").skip(1).filter_map(|rest| rest.split('\'').next()).collect();
            assert!(loaded.len() == 2, "{script}");
            assert!(loaded.iter().all(|file| site.join(FOLDER).join(file).is_file()), "{script}");
        }
        Ok(fs::remove_dir_all(site)?)
    }
}
