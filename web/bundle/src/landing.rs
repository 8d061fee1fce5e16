//! Tells the landing pages the address of the small program, so that `static/landing/hero.js` can
//! begin its download before the figure's frame exists. The site generator cannot do so, because
//! the address contains the program's hash.

use std::{fs, path::Path};

use anyhow::{Context, Result, ensure};

use crate::{packed::LZMA_SUFFIX, page::attribute, sizes::resolve_path};

/// The landing pages, each with the path from there to the site's root.
const PAGES: [(&str, &str); 2] = [("index.html", ""), ("zh/index.html", "../")];
/// The start of the element that names the programs.
const ELEMENT_START: &str = "<meta name=\"switchyard-programs\"";

/// Names the programs in the landing pages of the finished `site`. It can be called again after
/// some pages were replaced.
///
/// # Errors
/// Returns an error if a page is missing or has an unexpected form.
pub fn name_programs(site: &Path) -> Result<()> {
    let read = |name: &str| {
        fs::read_to_string(site.join(name)).with_context(|| format!("cannot read {name}"))
    };
    let embed_page = read("embed/index.html")?;
    let wasm_path = |name: &str| {
        let path = attribute(&embed_page, name);
        path.map(|path| resolve_path("embed", path))
            .with_context(|| format!("embed/index.html has no {name}"))
    };
    let small = wasm_path("data-small-wasm")?;
    let playground = wasm_path("data-wasm")?;
    let is_packed = site.join(format!("{small}{LZMA_SUFFIX}")).is_file();
    let suffix = if is_packed { LZMA_SUFFIX } else { "" };

    for (name, to_root) in PAGES {
        let page = read(name)?;
        if page.contains(ELEMENT_START) {
            continue;
        }
        ensure!(page.contains("<script"), "{name} has no script");
        let element = format!(
            "{ELEMENT_START} content=\"{to_root}{small} {to_root}{playground}\" \
             data-download=\"{to_root}{small}{suffix}\">"
        );
        // The script reads the element as soon as it runs.
        fs::write(site.join(name), page.replacen("<script", &format!("{element}\n<script"), 1))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_landing_page_names_the_packed_small_program_once() -> Result<()> {
        let site = std::env::temp_dir().join(format!("switchyard-landing-{}", std::process::id()));
        for (name, content) in [
            ("embed/index.html", "<script data-wasm=\"../a.wasm\" data-small-wasm=\"../b.wasm\">"),
            ("index.html", "<script>"),
            ("zh/index.html", "<script>"),
            ("b.wasm.lzma2", ""),
        ] {
            fs::create_dir_all(site.join(name).with_file_name(""))?;
            fs::write(site.join(name), content)?;
        }

        name_programs(&site)?;
        name_programs(&site)?;
        assert_eq!(
            fs::read_to_string(site.join("zh/index.html"))?,
            "<meta name=\"switchyard-programs\" content=\"../b.wasm ../a.wasm\" \
             data-download=\"../b.wasm.lzma2\">\n<script>"
        );
        Ok(fs::remove_dir_all(site)?)
    }
}
