//! Completes what Trunk has built. Trunk compiles the playground and writes its page, which then
//! moves to `play/` and `embed/` as in the published site.

use std::{fs, path::Path};

use anyhow::Result;
use xtask::{programs::Profile, site::TOOL_FOLDERS};

use crate::{editor, entry_pages, lab, offline, page, playground, single_file};

/// The script of the header, and the notes on what is missing under Trunk.
const HEAD_END: &str = r#"<script type="module" src="../header.js"></script>
<link rel="stylesheet" href="../trunk/notes.css"></head>"#;

/// Completes Trunk's output in `site`. `engine` is the prefix of the web worker's file names.
///
/// # Errors
/// Returns an error if a file is missing or Trunk's page has an unexpected form.
pub fn write(root: &Path, site: &Path, engine: &str) -> Result<()> {
    let index = site.join("index.html");
    let page = page::name_worker(&fs::read_to_string(&index)?, engine);
    entry_pages::write(site, &editor::add_to_page(root, site, &page)?)?;
    // Trunk packs no program, whatever its profile.
    single_file::write(root, site, Profile::Dev)?;

    offline::write_scripts(root, site)?;
    for folder in playground::FETCHED_FOLDERS.iter().chain(&TOOL_FOLDERS).chain(&["trunk"]) {
        playground::copy_folder(&root.join("static").join(folder), &site.join(folder))?;
    }
    for page in ["play/index.html", lab::ENTRY_PAGE].map(|page| site.join(page)) {
        fs::write(&page, fs::read_to_string(&page)?.replace("</head>", HEAD_END))?;
    }

    // Trunk's server answers with the top page wherever it has no file, as in the books.
    for sheet in ["styles/tokens.css", "header/header.css"] {
        fs::copy(root.join("static").join(sheet), site.join("trunk").join(page::base_name(sheet)))?;
    }
    Ok(fs::rename(site.join("trunk/index.html"), index)?)
}
