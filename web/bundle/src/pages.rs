//! The pages that run the program, each a folder below its files: `play/`, and `embed/`, which is the same page said to be a
//! figure in another page. What is left at the top is the site's own first page, which the site generator writes.

use std::{fs, path::Path};

use anyhow::{Result, ensure};
use xtask::server::SITE_HEADERS;

/// Writes `play/index.html` and `embed/index.html`, the page whose files lie above.
///
/// # Errors
/// When the page is another than before, or the figure's script is.
pub fn write(dist: &Path, page: &str) -> Result<()> {
    for (name, page) in [("play", subfolder_page(page)?), ("embed", embed_page(page)?)] {
        let folder = dist.join(name);
        fs::create_dir_all(&folder)?;
        fs::write(folder.join("index.html"), page)?;
    }
    fs::write(dist.join(HEADERS_FILE), format!("/*\n  {}\n", SITE_HEADERS.join("\n  ")))?;
    Ok(fs::write(dist.join(PLAIN_SCRIPT), to_plain_script(&fs::read_to_string(dist.join("figure.js"))?)?)?)
}

/// The file that asks some hosts, Netlify among them, to send [`SITE_HEADERS`]. They do not serve it.
pub const HEADERS_FILE: &str = "_headers";
/// The figure's script for pages of others, as a plain script.
pub const PLAIN_SCRIPT: &str = "embed.js";

/// A module as a plain script, which browsers take from any host, whatever headers that host sends.
fn to_plain_script(module: &str) -> Result<String> {
    const META_URL: &str = "import.meta.url";
    let code = crate::minify::minify_script(module);
    ensure!(
        code.matches(META_URL).count() == 1 && !code.contains("\nexport "),
        "the figure's script is another than before"
    );
    let code = code.replace(META_URL, "document.currentScript.src");
    Ok(format!(
        "// A figure of Switchyard; figure.js beside this is the same as a module, and says more.\n(() => {{\n\"use strict\";\n{code}}})();\n"
    ))
}

/// The page as it is one folder below.
fn subfolder_page(page: &str) -> Result<String> {
    ensure!(!page.contains("=\"/"), "the page names files from the root of its host");
    Ok(page.replace("=\"./", "=\"../"))
}

/// The same, as a figure.
fn embed_page(page: &str) -> Result<String> {
    ensure!(page.contains("<html lang=\"en\">"), "the page does not begin as it did");
    let page = subfolder_page(page)?.replace("<html lang=\"en\">", "<html lang=\"en\" data-embed>");
    // It is for other pages to show, not for searchers to find.
    Ok(page.replace(
        "<meta charset=\"utf-8\" />",
        "<meta charset=\"utf-8\" />\n    <meta name=\"robots\" content=\"noindex\" />",
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_below_names_the_same_files() -> Result<()> {
        let page =
            "<html lang=\"en\"><meta charset=\"utf-8\" /><script src=\"./a.js\"></script><meta content=\"./w.js\">";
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
        let script = to_plain_script("// What it is.\nconst base = new URL(\"./\", import.meta.url);\n")?;
        assert!(script.ends_with(
            "(() => {\n\"use strict\";\nconst base = new URL(\"./\", document.currentScript.src);\n})();\n"
        ));
        assert!(to_plain_script("export default 1;").is_err());
        Ok(())
    }
}
