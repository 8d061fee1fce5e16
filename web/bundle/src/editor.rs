//! Bundles CodeMirror with the scripts of `static/editor` into one file. A page fetches it only
//! when an editor opens, and keeps its plain text area if there is no such file.

use std::{fs, io::Write, path::Path, process::Command};

use anyhow::{Context, Result, ensure};
use serde_json::Value;
use xtask::{files::content_hash, licences::THIRD_PARTY_FILE, tools};

/// The prefix of the file's name, which is followed by a hash.
pub const FILE_PREFIX: &str = "editor-";
/// The folder with the scripts and the npm manifests.
const SOURCES: &str = "static/editor";

/// Writes the editor into `site`, and returns `page` with a tag that names the file. The page is
/// unchanged if CodeMirror cannot be installed.
///
/// # Errors
/// Returns an error if the scripts cannot be bundled or written.
pub fn add_to_page(root: &Path, site: &Path, page: &str) -> Result<String> {
    let Some(modules) = tools::codemirror()? else {
        println!(
            "There is no CodeMirror: the site works, but its editors are plain text areas. \
             Install Node.js with npm, and build again."
        );
        return Ok(page.to_owned());
    };

    let script = bundle(root, &modules)?;
    let name = format!("{FILE_PREFIX}{}.js", content_hash(&[&script]));
    fs::write(site.join(&name), script)?;

    ensure!(page.contains("</head>"), "the page has no head");
    let tag = format!("<meta name=\"switchyard-editor\" content=\"./{name}\"/></head>");
    Ok(page.replacen("</head>", &tag, 1))
}

/// Adds the licences of CodeMirror's packages to the third-party notices of `site`, if they are
/// installed.
///
/// # Errors
/// Returns an error if a package has no licence, or the notices have not been written yet.
pub fn append_licences(root: &Path, site: &Path) -> Result<()> {
    let Some(modules) = tools::codemirror()? else { return Ok(()) };
    let lock: Value =
        serde_json::from_slice(&fs::read(root.join(SOURCES).join("package-lock.json"))?)?;
    let mut notices = fs::File::options().append(true).open(site.join(THIRD_PARTY_FILE))?;

    for (path, package) in lock["packages"].as_object().context("npm lists packages")? {
        // The bundler is a tool, and no part of the site.
        if let Some(name) = path.strip_prefix("node_modules/")
            && package["dev"] != true
        {
            let licence = fs::read_to_string(modules.join(name).join("LICENSE"))
                .with_context(|| format!("{name} has no licence"))?;
            let version = package["version"].as_str().unwrap_or_default();
            write!(notices, "\n{}\n{name} v{version}\n\n{licence}", "=".repeat(80))?;
        }
    }
    Ok(())
}

/// Returns the minified script. It is no module, because a browser never asks again for a module
/// that it has once failed to fetch.
fn bundle(root: &Path, modules: &Path) -> Result<Vec<u8>> {
    let output = Command::new("node")
        .arg(modules.join("esbuild/bin/esbuild"))
        .args(["element.js", "--bundle", "--minify", "--format=iife", "--target=es2022"])
        .args(["--loader:.css=text", "--log-level=warning"])
        .env("NODE_PATH", modules)
        .current_dir(root.join(SOURCES))
        .output()
        .context("cannot run Node.js")?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(output.stdout)
}
