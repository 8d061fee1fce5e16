//! Writes the laboratory (the site's page for consistency and protocol experiments) to `lab/`: the
//! page from `static/lab/` and its wasm program. Its web workers run the engine, a wasm program
//! that the site's pages share.

use std::{fs, path::Path};

use anyhow::{Context, Result};

use xtask::files::content_hash;
use xtask::minify::minify_css;

use crate::{bind::BoundProgram, playground::WrittenProgram};

/// The laboratory's folder, relative to the site's root.
pub const FOLDER: &str = "lab/";
/// The path of the laboratory's HTML page.
pub const ENTRY_PAGE: &str = "lab/index.html";
/// The file name prefix of the page's program, which is followed by a hash.
pub const PAGE_PREFIX: &str = "page-";
/// The style sheets in `static/` that are concatenated into one.
const STYLES: [&str; 5] = [
    "styles/tokens.css",
    "header/header.css",
    "styles/pages.css",
    "styles/card.css",
    "lab/lab.css",
];
/// The script that starts the page's program.
const START_SCRIPT: &str = "import init from './NAME.js';
await init({ module_or_path: new URL('./NAME_bg.wasm', import.meta.url) });
";

/// Writes the laboratory into the site. `page` is the page's program after `wasm-bindgen`.
///
/// # Errors
/// Returns an error if a source file is missing.
pub fn write(root: &Path, site: &Path, page: &BoundProgram, engine: &WrittenProgram) -> Result<()> {
    let folder = site.join(FOLDER);
    fs::create_dir_all(&folder)?;
    let read = |file: &str| {
        fs::read_to_string(root.join("static").join(file))
            .with_context(|| format!("cannot read {file}"))
    };
    let write_hashed = |stem: &str, extension: &str, content: &str| -> Result<String> {
        let name = format!("{stem}-{}.{extension}", content_hash(&[content.as_bytes()]));
        fs::write(folder.join(&name), content)?;
        Ok(name)
    };
    let name = format!("{PAGE_PREFIX}{}", page.hash(START_SCRIPT));
    page.write(&folder, &name)?;
    fs::write(folder.join(format!("{name}_start.js")), START_SCRIPT.replace("NAME", &name))?;
    let styles: String = STYLES.into_iter().map(read).collect::<Result<_>>()?;
    let html = read(ENTRY_PAGE)?
        .replace("[[styles]]", &write_hashed("lab", "css", &minify_css(&styles))?)
        .replace("[[boot]]", &write_hashed("boot", "js", &read("lab/boot.js")?)?)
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
        let root =
            Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).context("the workspace")?;
        write(
            root,
            &site,
            &BoundProgram::default(),
            &WrittenProgram { name: "engine".to_owned(), bytes: 7 },
        )?;
        let page = fs::read_to_string(site.join(ENTRY_PAGE))?;
        assert!(page.contains("\"../engine_loader.js\""));
        let referenced: Vec<_> =
            page.split("=\"./").skip(1).filter_map(|rest| rest.split('"').next()).collect();
        assert!(referenced.len() == 3, "{referenced:?}");
        assert!(
            referenced.iter().all(|file| site.join(FOLDER).join(file).is_file()),
            "{referenced:?}"
        );
        for start in referenced.iter().filter(|file| file.contains('_')) {
            let script = fs::read_to_string(site.join(FOLDER).join(start))?;
            let loaded: Vec<_> =
                script.split("'./").skip(1).filter_map(|rest| rest.split('\'').next()).collect();
            assert!(loaded.len() == 2, "{script}");
            assert!(loaded.iter().all(|file| site.join(FOLDER).join(file).is_file()), "{script}");
        }
        Ok(fs::remove_dir_all(site)?)
    }
}
