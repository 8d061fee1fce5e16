//! Writes the two pages that run the playground (the interactive simulator), each one folder below
//! the assets: `play/`, and `embed/`, which is the same page marked as a figure for embedding in
//! other sites. The landing page at the root is written by the site generator.

use std::{fs, path::Path};

use anyhow::{Result, ensure};
use xtask::server::SITE_HEADERS;

/// Writes `page` as `play/index.html` and `embed/index.html`, together with [`HEADERS_FILE`] and
/// [`EMBED_SCRIPT_FILE`].
///
/// # Errors
/// Returns an error if the page or `figure.js` has an unexpected form.
pub fn write(dist: &Path, page: &str) -> Result<()> {
    for (name, page) in [("play", subfolder_page(page)?), ("embed", embed_page(page)?)] {
        let folder = dist.join(name);
        fs::create_dir_all(&folder)?;
        fs::write(folder.join("index.html"), page)?;
    }
    fs::write(dist.join(HEADERS_FILE), format!("/*\n  {}\n", SITE_HEADERS.join("\n  ")))?;
    Ok(fs::write(
        dist.join(EMBED_SCRIPT_FILE),
        to_classic_script(&fs::read_to_string(dist.join("figure.js"))?)?,
    )?)
}

/// The file that asks some hosts, Netlify among them, to send [`SITE_HEADERS`]. They do not serve
/// it.
pub const HEADERS_FILE: &str = "_headers";
/// The file name of the figure's script for third-party pages, which is a classic script instead of
/// a module.
pub const EMBED_SCRIPT_FILE: &str = "embed.js";

/// Converts an ES module to a classic script, which browsers load from any host regardless of CORS
/// headers.
fn to_classic_script(module: &str) -> Result<String> {
    const META_URL: &str = "import.meta.url";
    let code = xtask::minify::minify_script(module);
    ensure!(
        code.matches(META_URL).count() == 1 && !code.contains("\nexport "),
        "the figure's script is another than before"
    );
    let code = code.replace(META_URL, "document.currentScript.src");
    Ok(format!(
        "// A figure of Switchyard; figure.js beside this is the same as a module, and says more.\n(() => {{\n\"use strict\";\n{code}}})();\n"
    ))
}

/// Adjusts the relative URLs of `page` for use one folder below the assets.
fn subfolder_page(page: &str) -> Result<String> {
    ensure!(!page.contains("=\"/"), "the page names files from the root of its host");
    Ok(page.replace("=\"./", "=\"../"))
}

/// Returns the variant of `page` for the `embed/` folder.
fn embed_page(page: &str) -> Result<String> {
    ensure!(page.contains("<html lang=\"en\">"), "the page does not begin as it did");
    let page = subfolder_page(page)?.replace("<html lang=\"en\">", "<html lang=\"en\" data-embed>");
    // The page is meant for embedding, so hide it from search engines.
    Ok(page.replace(
        "<meta charset=\"utf-8\" />",
        "<meta charset=\"utf-8\" />\n    <meta name=\"robots\" content=\"noindex\" />",
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn embed_page_references_assets_in_the_parent_folder() -> Result<()> {
        let page = "<html lang=\"en\"><meta charset=\"utf-8\" /><script src=\"./a.js\"></script><meta content=\"./w.js\">";
        let embedded = embed_page(page)?;
        assert!(embedded.starts_with("<html lang=\"en\" data-embed>"));
        assert!(embedded.contains("noindex"));
        assert!(embedded.contains("src=\"../a.js\""));
        assert!(embedded.contains("content=\"../w.js\""));
        assert!(embed_page("<html>").is_err());
        assert!(subfolder_page("<a href=\"/a\">").is_err());
        Ok(())
    }

    #[test]
    fn a_module_becomes_a_plain_script() -> Result<()> {
        let script =
            to_classic_script("// What it is.\nconst base = new URL(\"./\", import.meta.url);\n")?;
        assert!(script.ends_with(
            "(() => {\n\"use strict\";\nconst base = new URL(\"./\", document.currentScript.src);\n})();\n"
        ));
        assert!(to_classic_script("export default 1;").is_err());
        Ok(())
    }
}
