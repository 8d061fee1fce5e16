//! `switchyard serve`: serves the website on the loopback interface, optionally opening a file,
//! link or built-in scenario in it. The server writes nothing, and exposes only the site's files
//! and those of the item that it opens.

mod served_item;
mod files;
mod store;

use super::output;
use anyhow::{Context as _, Result, ensure};
use clap::Args;
use served_item::ServedItem;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, thread};
use switchyard_serve::{Server, listen, open_browser, uncached_site_file};

/// The port used whenever it is free. A stable port matters because browser storage, such as saved
/// runs, is tied to it.
const DEFAULT_PORT: u16 = 8080;
const SITE_VARIABLE: &str = "SWITCHYARD_SITE_DIR";
/// The possible locations of the site, relative to the executable's folder: in the release archive,
/// in a pip installation, and in a `pip --user` installation on Windows.
const SITE_LOCATIONS: [&str; 3] =
    ["site", "../share/switchyard/site", "../../share/switchyard/site"];

#[derive(Args)]
pub struct Options {
    /// What to open: a scenario, a database, a history, the `store` folder that `switchyard test`
    /// writes, the name of a built-in scenario, or a shared link
    file: Option<String>,
    /// The port on 127.0.0.1; 0 takes any free one [default: 8080 if it is free]
    #[arg(long)]
    port: Option<u16>,
    /// Do not open a browser
    #[arg(long)]
    no_open: bool,
    /// The folder of the site [default: $SWITCHYARD_SITE_DIR, or the one that came with this
    /// program]
    #[arg(long, value_name = "FOLDER")]
    site: Option<PathBuf>,
}

/// Serves the site until the process is terminated. Returns only on a startup error.
pub fn serve(options: &Options) -> Result<ExitCode> {
    let item =
        options.file.as_deref().map_or(Ok(ServedItem::Page(String::new())), ServedItem::resolve)?;
    let site = find_site(options.site.clone())?;
    let listener =
        options.port.map_or_else(|| listen(DEFAULT_PORT).or_else(|_| listen(0)), listen)?;
    let page = item.page_url().to_owned();
    let server = Server::start(listener, move |target| {
        item.reply(target.path).unwrap_or_else(|| uncached_site_file(&site, target))
    })?;
    let address = format!("http://127.0.0.1:{}/{page}", server.port());
    output::print_escaped(&format!("{address}\n"))?;
    output::eprint_line("Switchyard is served at this address until you press Ctrl-C.");
    if !options.no_open {
        open_browser(&address);
    }
    loop {
        thread::park();
    }
}

fn find_site(explicit_folder: Option<PathBuf>) -> Result<PathBuf> {
    let is_site = |folder: &Path| folder.join("play/index.html").is_file();
    if let Some(folder) = explicit_folder
        .or_else(|| env::var_os(SITE_VARIABLE).filter(|value| !value.is_empty()).map(PathBuf::from))
    {
        ensure!(
            is_site(&folder),
            "{} is not the site: it has no play/index.html\n{}",
            folder.display(),
            missing_site_advice()
        );
        return Ok(folder);
    }
    // Resolve symbolic links, because pipx and uv put a link to the program on the `PATH`.
    let program = env::current_exe()
        .and_then(|path| path.canonicalize())
        .context("this program cannot find its folder")?;
    let mut candidates = SITE_LOCATIONS.iter().map(|path| program.with_file_name(path));
    candidates
        .find(|folder| is_site(folder))
        .with_context(|| format!("no site came with this program\n{}", missing_site_advice()))
}

/// Returns advice on where to get the site. URLs are included only if they were set at build time.
fn missing_site_advice() -> String {
    let setting = |value: Option<&'static str>| value.filter(|address| !address.is_empty());
    let lines = [
        Some("The archive and the wheel of a release include the site.".to_owned()),
        setting(option_env!("SWITCHYARD_RELEASES"))
            .map(|address| format!("Releases are at {address}")),
        Some("In the source, `cargo xtask build` writes it to dist/.".to_owned()),
        Some(format!("Name its folder with --site or {SITE_VARIABLE}.")),
        setting(option_env!("SWITCHYARD_SITE"))
            .map(|address| format!("A hosted copy is at {address}")),
    ];
    lines.into_iter().flatten().collect::<Vec<_>>().join("\n")
}
