//! `cargo xtask serve`: serves the playground (the simulator's interactive page) first, and the
//! whole site once it is built. Until then the server shows a placeholder for missing pages, and
//! `serve/coming.js` shows a notice on the playground.

mod watch;

use std::{
    fs,
    path::{Path, PathBuf},
    thread,
    time::SystemTime,
};

use anyhow::Result;
use serde_json::json;

use crate::{
    programs::Profile,
    server::{BUILD_STATUS_FILE, Server},
    site::{self, Site, copy_changed_files, dist_dir},
    sources::{self, SourceHashes},
};

/// The script that shows the build's progress on the playground.
const SCRIPT: &str = include_str!("serve/coming.js");
/// The folder in which pages are written before they are served, relative to the workspace's root.
const STAGING_FOLDER: &str = "target/site";

/// Serves the site locally until the process is ended. With `watch`, each change of the sources
/// rebuilds the wasm programs and the edited lessons, and the books are not built.
///
/// # Errors
/// Returns an error if the port is taken or the playground cannot be built.
pub fn serve(root: &Path, port: u16, open: bool, watch: bool) -> Result<()> {
    let dist = dist_dir(root);
    // Start the server first, so that a busy port is reported before a long build.
    let server = Server::start(&dist, port)?;
    let address = server.address();

    if !watch && reuse_last_build(root)? {
        println!("\nSwitchyard is at {address} (Ctrl-C stops it)");
        open_browser_if(&address, open);
        park();
    }

    let status = BuildStatus { file: dist.join(BUILD_STATUS_FILE), watch };
    if dist.exists() {
        fs::remove_dir_all(&dist)?;
    }
    fs::create_dir_all(&dist)?;
    status.write(0, true)?;
    let start = SystemTime::now();
    let hashes = SourceHashes::scan(root)?;
    write_playground(root, Site::write_page)?;
    status.write(1, true)?;
    println!("\nThe playground is at {address}play/ (Ctrl-C stops it)");
    open_browser_if(&format!("{address}play/"), open);

    if watch {
        println!(
            "It is made anew after each edit, and so is a lesson that you edit. Without --debug, the whole site is made."
        );
        watch::rebuild_after_edits(root, &address, &status, start, hashes);
    }

    println!(
        "Next come its worker and its interpreter, the small program, the lessons, the laboratory and the ES module."
    );
    match site::build(root, Profile::Dev) {
        Ok(()) => {
            status.write(2, false)?;
            println!("\nAll of Switchyard is at {address} (Ctrl-C stops it)");
        }
        Err(error) => {
            status.write(1, false)?;
            println!(
                "\nerror: {error:#}\nWhat was made before stays at {address}play/ (Ctrl-C stops it)"
            );
        }
    }
    park();
}

/// Brings `dist/` up to date if at most books were edited. Returns whether it is up to date.
fn reuse_last_build(root: &Path) -> Result<bool> {
    let hashes = SourceHashes::scan(root)?;
    let built_from = SourceHashes::load(&sources::built_source_hash_path(root));
    if built_from == hashes && dist_dir(root).join("index.html").is_file() {
        return Ok(true);
    }
    // An error in a book recurs in the caller's build, which reports it and serves the playground.
    Ok(site::has_current_programs(root, &hashes) && site::build(root, Profile::Dev).is_ok())
}

fn park() -> ! {
    loop {
        thread::park();
    }
}

fn open_browser_if(address: &str, open: bool) {
    if open {
        switchyard_serve::open_browser(address);
    }
}

/// Builds the playground with `write` in a separate folder, then publishes it to the served one.
fn write_playground(root: &Path, write: fn(&Site) -> Result<()>) -> Result<()> {
    let folder = root.join(STAGING_FOLDER);
    write(&Site::begin(root, &folder, Profile::Dev)?)?;
    add_script(&folder, "play/index.html")?;
    fs::write(folder.join("coming.js"), SCRIPT)?;
    copy_changed_files(&folder, &dist_dir(root))
}

/// Makes the `page` of the site in `folder` load [`SCRIPT`].
fn add_script(folder: &Path, page: &str) -> Result<()> {
    let root = "../".repeat(page.matches('/').count());
    let script = format!("<script type=\"module\" src=\"{root}coming.js\"></script></head>");
    let file = folder.join(page);
    Ok(fs::write(&file, fs::read_to_string(&file)?.replace("</head>", &script))?)
}

/// The file that reports the build's progress to the playground and the server.
struct BuildStatus {
    file: PathBuf,
    watch: bool,
}

impl BuildStatus {
    /// Writes the status. `version` counts the builds of the playground, and `has_more_pages` is
    /// whether pages are still being built.
    fn write(&self, version: u32, has_more_pages: bool) -> Result<()> {
        let status = json!({ "version": version, "more": has_more_pages, "watch": self.watch });
        Ok(fs::write(&self.file, status.to_string())?)
    }

    /// Writes that the build after `version` has failed, so that open pages do not pass for current.
    fn write_failure(&self, version: u32) -> Result<()> {
        let status = json!({ "version": version, "failed": true, "watch": self.watch });
        Ok(fs::write(&self.file, status.to_string())?)
    }
}
