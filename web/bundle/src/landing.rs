//! Adds `static/loader/landing.js` to the landing pages, which begins the download of the small
//! program before the figure's frame exists. The site generator cannot do so, because the program's
//! address contains its hash.

use std::{fs, path::Path};

use anyhow::{Context, Result, ensure};
use xtask::{files::content_hash, minify::minify_script};

use crate::{packed::LZMA_SUFFIX, page::attribute, sizes::resolve_path};

const SCRIPT: &str = include_str!("../../../static/loader/landing.js");
/// The landing pages, each with the path from there to the site's root.
const PAGES: [(&str, &str); 2] = [("index.html", ""), ("zh/index.html", "../")];
/// The start of a style sheet's element. The script goes before the first, so as not to wait for it.
const STYLE_SHEET: &str = "<link rel=\"stylesheet\"";

/// Adds the script to the landing pages of the finished `site`. It can be called again after some
/// pages were replaced.
///
/// # Errors
/// Returns an error if a page is missing or has an unexpected form.
pub fn add_early_download(site: &Path) -> Result<()> {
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

    let script = minify_script(SCRIPT);
    let script_name = format!("early-download-{}.js", content_hash(&[script.as_bytes()]));
    fs::write(site.join(&script_name), script)?;

    for (name, to_root) in PAGES {
        let page = read(name)?;
        if page.contains(&script_name) {
            continue;
        }
        ensure!(page.contains(STYLE_SHEET), "{name} has no style sheet");
        let elements = format!(
            "<script type=\"module\" async src=\"{to_root}{script_name}\" \
             data-download=\"{to_root}{small}{suffix}\" \
             data-programs=\"{to_root}{small} {to_root}{playground}\"></script>\n{STYLE_SHEET}"
        );
        fs::write(site.join(name), page.replacen(STYLE_SHEET, &elements, 1))?;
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
            ("index.html", STYLE_SHEET),
            ("zh/index.html", STYLE_SHEET),
            ("b.wasm.lzma2", ""),
        ] {
            fs::create_dir_all(site.join(name).with_file_name(""))?;
            fs::write(site.join(name), content)?;
        }

        add_early_download(&site)?;
        add_early_download(&site)?;
        let page = fs::read_to_string(site.join("zh/index.html"))?;
        assert_eq!(page.matches("<script").count(), 1);
        assert_eq!(attribute(&page, "data-download"), Some("../b.wasm.lzma2"));
        assert_eq!(attribute(&page, "data-programs"), Some("../b.wasm ../a.wasm"));
        Ok(fs::remove_dir_all(site)?)
    }
}
