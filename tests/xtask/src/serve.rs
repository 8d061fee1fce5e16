//! `cargo xtask serve`: the playground's page is there first, and the whole site takes its place when it is
//! made. Until then the server says of missing pages that they come, and `serve/coming.js` says it on the playground.

use std::{
    fs,
    path::{Path, PathBuf},
    thread,
    time::Duration,
};

use anyhow::Result;
use serde_json::json;

use crate::{
    programs::Profile,
    server::{COMING, Server},
    site::{self, Site, dist, publish},
    sources,
};

/// What tells the playground's readers how far the site is.
const SCRIPT: &str = include_str!("serve/coming.js");
/// How often sources are looked at for changes.
const PAUSE: Duration = Duration::from_millis(500);

/// Serves the site on this machine until the program is ended. With `watch`, each change of the sources makes the playground
/// anew, and the rest of the site is left out.
///
/// # Errors
/// When the port is taken, or the playground cannot be made.
pub fn serve(root: &Path, port: u16, open: bool, watch: bool) -> Result<()> {
    let dist = dist(root);
    // Asked first, so that a busy port is known before a long build.
    let server = Server::start(&dist, port)?;
    let address = server.address();
    let state = sources::state(root, sources::SITE)?;
    let built_from = fs::read_to_string(sources::stamp(root)).unwrap_or_default();
    if !watch && built_from == state && dist.join("index.html").is_file() {
        println!("\nSwitchyard is at {address} (Ctrl-C stops it)");
        show(&address, open);
        park();
    }
    let coming = Coming { file: dist.join(COMING), watch };
    if dist.exists() {
        fs::remove_dir_all(&dist)?;
    }
    fs::create_dir_all(&dist)?;
    coming.tell(0, true)?;
    write_playground(root, Site::write_page)?;
    coming.tell(1, true)?;
    println!("\nThe playground is at {address}play/ (Ctrl-C stops it)");
    show(&format!("{address}play/"), open);
    if watch {
        println!(
            "It is made anew when something in core, web or static changes. Without --debug, the whole site is made."
        );
        follow(root, &coming);
    }
    println!("Next come its worker and its interpreter, the lessons, the laboratory and the ES module.");
    match site::build(root, Profile::Dev) {
        Ok(()) => {
            coming.tell(2, false)?;
            println!("\nAll of Switchyard is at {address} (Ctrl-C stops it)");
        }
        Err(error) => {
            coming.tell(1, false)?;
            println!("\nerror: {error:#}\nWhat was made before stays at {address}play/ (Ctrl-C stops it)");
        }
    }
    park();
}

fn park() -> ! {
    loop {
        thread::park();
    }
}

fn show(address: &str, open: bool) {
    if open {
        switchyard_serve::open_browser(address);
    }
}

/// Makes the playground by `write`, beside what is served.
fn write_playground(root: &Path, write: fn(&Site) -> Result<()>) -> Result<()> {
    let folder = root.join("target/site");
    write(&Site::begin(root, &folder, Profile::Dev)?)?;
    let page = folder.join("play/index.html");
    let script = "<script type=\"module\" src=\"../coming.js\"></script></head>";
    fs::write(&page, fs::read_to_string(&page)?.replace("</head>", script))?;
    fs::write(folder.join("coming.js"), SCRIPT)?;
    publish(&folder, &dist(root))
}

/// Makes all programs, and again after each change.
fn follow(root: &Path, coming: &Coming) -> ! {
    let mut version = 1;
    let mut seen = String::new();
    loop {
        thread::sleep(PAUSE);
        // A file may go in the middle of a look: the next one tells.
        let Some(now) = sources::state(root, sources::SITE).ok().filter(|now| *now != seen) else { continue };
        version += 1;
        seen = now;
        if let Err(error) = write_playground(root, Site::write_programs).and_then(|()| coming.tell(version, false)) {
            println!("{error:#}");
        }
    }
}

/// The file that tells the playground and the server what is coming.
struct Coming {
    file: PathBuf,
    watch: bool,
}

impl Coming {
    /// `version` counts how often the playground was made; `more` says that there will be more pages.
    fn tell(&self, version: u32, more: bool) -> Result<()> {
        Ok(fs::write(&self.file, json!({ "version": version, "more": more, "watch": self.watch }).to_string())?)
    }
}
