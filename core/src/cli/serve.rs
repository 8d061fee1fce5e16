//! `serve`: the site on loopback, and one thing opened in it. Nothing is written, and no address but the site's and those of
//! [`subject`] leads to a file.

mod subject;
mod files;
mod store;

use super::output;
use anyhow::{Context as _, Result, ensure};
use clap::Args;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, thread};
use subject::Subject;
use switchyard_serve::{Server, listen, open_browser, uncached_site_file};

/// What a browser keeps, such as saved runs, belongs to a port. So the same one is taken whenever it is free.
const USUAL_PORT: u16 = 8080;
const SITE_VARIABLE: &str = "SWITCHYARD_SITE_DIR";
/// Where the site is, from the program's folder: in the archive; as pip installs it; and as `pip --user` does on Windows.
const BESIDE: [&str; 3] = ["site", "../share/switchyard/site", "../../share/switchyard/site"];

#[derive(Args)]
pub struct Options {
    /// What to open: a scenario, a database, a history, the store of `switchyard test`, a built-in's name or a link
    file: Option<String>,
    /// The port on 127.0.0.1; 0 takes any free one [default: 8080 if it is free]
    #[arg(long)]
    port: Option<u16>,
    /// Do not open a browser
    #[arg(long)]
    no_open: bool,
    /// The folder of the site [default: $SWITCHYARD_SITE_DIR, or the one that came with this program]
    #[arg(long, value_name = "FOLDER")]
    site: Option<PathBuf>,
}

/// Ends only with the process.
pub fn serve(options: &Options) -> Result<ExitCode> {
    let subject = options.file.as_deref().map_or(Ok(Subject::Page(String::new())), Subject::named)?;
    let site = find_site(options.site.clone())?;
    let listener = options.port.map_or_else(|| listen(USUAL_PORT).or_else(|_| listen(0)), listen)?;
    let page = subject.page().to_owned();
    let server = Server::start(listener, move |target| {
        subject.reply(target.path).unwrap_or_else(|| uncached_site_file(&site, target))
    })?;
    let address = format!("http://127.0.0.1:{}/{page}", server.port());
    output::print(&format!("{address}\n"))?;
    output::eprint_line("Switchyard is served there until you press Ctrl-C.");
    if !options.no_open {
        open_browser(&address);
    }
    loop {
        thread::park();
    }
}

fn find_site(named: Option<PathBuf>) -> Result<PathBuf> {
    let is_site = |folder: &Path| folder.join("play/index.html").is_file();
    if let Some(folder) = named.or_else(|| env::var_os(SITE_VARIABLE).filter(|it| !it.is_empty()).map(PathBuf::from)) {
        ensure!(is_site(&folder), "{} is not the site: it has no play/index.html\n{}", folder.display(), advice());
        return Ok(folder);
    }
    // pipx and uv put a link to the program on the PATH.
    let program = env::current_exe().and_then(|it| it.canonicalize()).context("this program cannot find its folder")?;
    let mut beside = BESIDE.iter().map(|path| program.with_file_name(path));
    beside.find(|folder| is_site(folder)).with_context(|| format!("no site came with this program\n{}", advice()))
}

/// Where to get a site. A build knows addresses only from its settings.
fn advice() -> String {
    let setting = |value: Option<&'static str>| value.filter(|address| !address.is_empty());
    let lines = [
        Some("The archive and the wheel of a release include the site.".to_owned()),
        setting(option_env!("SWITCHYARD_RELEASES")).map(|address| format!("Releases are at {address}")),
        Some("In the source, `cargo xtask build` writes it to dist/.".to_owned()),
        Some(format!("Name its folder with --site or {SITE_VARIABLE}.")),
        setting(option_env!("SWITCHYARD_SITE")).map(|address| format!("A hosted copy is at {address}")),
    ];
    lines.into_iter().flatten().collect::<Vec<_>>().join("\n")
}
