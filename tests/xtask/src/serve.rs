//! `cargo xtask serve`: a playground that was compiled quickly is there first, and the finished site takes its place when it is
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
    site::{Books, Site, dist, publish},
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
    let made_of = fs::read_to_string(sources::stamp(root)).unwrap_or_default();
    if !watch && made_of == state && dist.join("index.html").is_file() {
        println!("\nSwitchyard is at {address} (Ctrl-C stops it)");
        show(&address, open);
        park();
    }
    let seen = sources::state(root, sources::PLAYGROUND)?;
    let is_quick = made_of == quick(&seen) && dist.join("play/index.html").is_file();
    if !is_quick && dist.exists() {
        fs::remove_dir_all(&dist)?;
    }
    fs::create_dir_all(&dist)?;
    let coming = Coming { file: dist.join(COMING), watch };
    coming.tell(0, true)?;
    if !is_quick {
        write_playground(root, &dist, &seen)?;
    }
    coming.tell(1, !watch)?;
    println!("\nThe playground is at {address}play/ (Ctrl-C stops it)");
    show(&format!("{address}play/"), open);
    if watch {
        println!(
            "It is made anew when something in core, web or static changes. Without --debug, the whole site is made."
        );
        follow(root, &dist, &coming, seen);
    }
    println!(
        "Next come the lessons, the laboratory, the ES module, and the program in its fast and small form: 10 to 15 minutes, once."
    );
    match write_rest(root, &dist) {
        Ok(()) => {
            fs::write(sources::stamp(root), state)?;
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
    if open && open::that_detached(address).is_err() {
        println!("There is no browser to open here: visit the address yourself.");
    }
}

/// The stamp of a playground that was made quickly of sources in this state.
fn quick(state: &str) -> String {
    format!("quick {state}")
}

/// Makes the playground quickly, beside what is served. `state` is that of its sources.
fn write_playground(root: &Path, dist: &Path, state: &str) -> Result<()> {
    let folder = root.join("target/site");
    Site::begin(root, &folder, Profile::Quick)?.write_playground()?;
    let page = folder.join("play/index.html");
    let script = "<script type=\"module\" src=\"../coming.js\"></script></head>";
    fs::write(&page, fs::read_to_string(&page)?.replace("</head>", script))?;
    fs::write(folder.join("coming.js"), SCRIPT)?;
    publish(&folder, dist)?;
    Ok(fs::write(sources::stamp(root), quick(state))?)
}

/// Makes the site as `cargo xtask build` does, beside what is served; the books are published when they are written.
fn write_rest(root: &Path, dist: &Path) -> Result<()> {
    let folder = root.join("target/site");
    let site = Site::begin(root, &folder, Profile::Release)?;
    site.write_books(&Books::Compile)?;
    publish(&folder, dist)?;
    println!("The lessons are there.");
    site.finish()?;
    publish(&folder, dist)
}

/// Makes the playground anew after each change.
fn follow(root: &Path, dist: &Path, coming: &Coming, mut seen: String) -> ! {
    let mut version = 1;
    loop {
        thread::sleep(PAUSE);
        // A file may go in the middle of a look: the next one tells.
        let Ok(now) = sources::state(root, sources::PLAYGROUND) else { continue };
        if now == seen {
            continue;
        }
        seen = now;
        version += 1;
        if let Err(error) = write_playground(root, dist, &seen).and_then(|()| coming.tell(version, false)) {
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
