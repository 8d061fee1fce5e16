//! Checks every link of the built site, resolved as if the site were hosted in a subdirectory. An
//! internal link must lead to a file, and its fragment to an element or, in the playground (the
//! simulator's page), to a run. External links are only parsed and listed in
//! `target/e2e/outside.txt`; no test uses the network.

mod extract;

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
};

use anyhow::{Context, Result, ensure};
use switchyard_api::{builtin, exercise::beat, link, script::Role};
use switchyard_laboratory::LabInput;
use switchyard_view::embed::EmbedOptions;
use switchyard_view::own_raft::RaftAddress;
use switchyard_view::story;
use url::Url;
use xtask::{files::list_files, site};

use crate::harness::{scratch_dir, workspace_root};
use extract::{FileLinks, LinkKind};

/// The pretend base URL of the site. No link may lead above it.
const BASE: &str = "https://site.invalid/switchyard/";

/// The links and anchors of every file of the site, by path.
struct Site(BTreeMap<String, FileLinks>);

impl Site {
    fn read(folder: &Path) -> Result<Self> {
        let mut by_path = BTreeMap::new();
        for file in list_files(folder)? {
            if file.starts_with(folder.join(site::SCREENSHOTS_FOLDER)) {
                continue;
            }
            let name = file.strip_prefix(folder)?.to_string_lossy().replace('\\', "/");
            let content = fs::read(&file).with_context(|| format!("cannot read {name}"))?;
            by_path.insert(name.clone(), FileLinks::parse(&name, &content).with_context(|| name)?);
        }
        Ok(Self(by_path))
    }

    /// Resolves and checks `link`, found in the file `from`. Returns its URL if it is external, and
    /// an error if it is broken.
    fn follow(&self, from: &str, link: &str, kind: LinkKind) -> Result<Option<Url>> {
        ensure!(!link.starts_with('/'), "it begins at the root of the host");
        let target = Url::parse(BASE)?.join(from)?.join(link)?;
        ensure!(
            target.host() != Url::parse(BASE)?.host() || target.as_str().starts_with(BASE),
            "it leads above the site"
        );
        if !target.as_str().starts_with(BASE) {
            check_external(&target)?;
            return Ok(Some(target));
        }
        let path =
            target.path().strip_prefix(Url::parse(BASE)?.path()).context("the base is a prefix")?;
        let path = percent_encoding::percent_decode_str(path).decode_utf8()?.into_owned();
        let name =
            if path.is_empty() || path.ends_with('/') { format!("{path}index.html") } else { path };
        let folder = format!("{name}/index.html");
        ensure!(
            !self.0.contains_key(&folder),
            "it leads to a folder without its slash: a detour at best"
        );
        if kind == LinkKind::Folder {
            return Ok(None);
        }
        let file = self.0.get(&name).context("there is no such file")?;
        self.check_fragment(file, &target)?;
        Ok(None)
    }

    /// Checks that the fragment and query of `target` are valid for the page `file`.
    fn check_fragment(&self, file: &FileLinks, target: &Url) -> Result<()> {
        let fragment = percent_encoding::percent_decode_str(target.fragment().unwrap_or_default())
            .decode_utf8()?;
        switchyard_script::install();

        match file.application {
            Some(extract::Application::Playground)
                if matches!(&*fragment, "build" | "jobs" | "cluster" | "game" | "write") => {}
            Some(extract::Application::Playground)
                if matches!(&*fragment, "periodic" | "practice=rm" | "schedule") => {}
            Some(extract::Application::Playground)
                if fragment.strip_prefix("write=").and_then(Role::from_key).is_some() => {}
            Some(extract::Application::Playground)
                if fragment
                    .strip_prefix("schedule=")
                    .and_then(|number| number.parse().ok())
                    .is_some_and(|number| (1..=beat::levels().len()).contains(&number)) => {}
            Some(extract::Application::Playground)
                if fragment
                    .strip_prefix("story=")
                    .is_some_and(|key| story::builtin_keys().any(|known| known == key)) => {}
            Some(extract::Application::Playground)
                if fragment
                    .strip_prefix("practice=")
                    .and_then(switchyard_api::jobs::SchedulingMethod::from_key)
                    .is_some() => {}
            Some(extract::Application::Playground)
                if builtin::SCENARIOS.iter().any(|(key, _)| *key == fragment) => {}
            Some(extract::Application::Playground)
                if let Some(address) = RaftAddress::from_fragment(&fragment) =>
            {
                let is_damaged = matches!(address, RaftAddress::Link(_))
                    && switchyard_own_raft::SharedRaft::decode(&fragment).is_none();
                ensure!(!is_damaged, "the link to a student's Raft is damaged");
            }
            Some(extract::Application::Playground) if link::is_link(&fragment) => {
                drop(link::RunLink::decode(&fragment)?)
            }
            // On the page for protocol experiments, the fragment names or encodes the input.
            Some(extract::Application::Laboratory) if !fragment.is_empty() => {
                LabInput::open(&fragment).map_err(anyhow::Error::msg)?;
            }
            Some(extract::Application::Embed) => {
                let parameters = [target.fragment(), target.query()]
                    .map(|text| text.unwrap_or_default().as_bytes());
                let value = |key: &str| {
                    let mut pairs =
                        parameters.iter().flat_map(|text| url::form_urlencoded::parse(text));
                    pairs.find(|(name, _)| name == key).map(|(_, value)| value.into_owned())
                };
                let options = EmbedOptions::read(value).map_err(anyhow::Error::msg)?;
                options.open().map_err(anyhow::Error::msg)?;
            }
            None if target.path().contains("/homework/")
                && fragment
                    .strip_prefix("practice=")
                    .is_some_and(|seed| seed.parse::<u32>().is_ok()) => {}
            // The examples of a form are links to questions.
            None if target.path().contains("/homework/")
                && ["logs=", "paxos="].iter().any(|key| fragment.starts_with(key)) => {}
            _ => ensure!(
                fragment.is_empty() || file.ids.contains(fragment.as_ref()),
                "nothing on that page has the id {fragment:?}"
            ),
        }
        Ok(())
    }

    /// Returns all broken links, and every external URL with one file that contains it.
    fn check(&self) -> (Vec<String>, BTreeMap<Url, &str>) {
        let mut dead = BTreeSet::new();
        let mut external = BTreeMap::new();
        for (from, file) in &self.0 {
            for (link, kind) in &file.links {
                match self.follow(from, link, *kind) {
                    Ok(Some(target)) => drop(external.insert(target, from.as_str())),
                    Ok(None) => {}
                    Err(error) => {
                        let short: String = link.chars().take(80).collect();
                        dead.insert(format!("{from}: {short}: {error:#}"));
                    }
                }
            }
        }
        (dead.into_iter().collect(), external)
    }
}

/// Checks that an external URL has an allowed scheme and a plausible form.
fn check_external(target: &Url) -> Result<()> {
    match target.scheme() {
        "https" | "http" => {
            let host = target.host_str().unwrap_or_default();
            ensure!(
                host.contains('.') && !host.ends_with(".invalid"),
                "no public host is called {host:?}"
            );
        }
        "mailto" => ensure!(target.path().contains('@'), "no address for mail"),
        "data" => ensure!(target.path().contains(','), "data without content"),
        other => anyhow::bail!("no link of ours begins with {other}:"),
    }
    Ok(())
}

#[test]
fn no_link_is_dead_under_a_base_path() -> Result<()> {
    let folder = site::dist_dir(&workspace_root()?);
    ensure!(
        folder.join("index.html").is_file(),
        "there is no site to test: `cargo xtask build` makes it"
    );
    let site = Site::read(&folder)?;
    let (dead, external) = site.check();
    let lines = external
        .iter()
        .filter(|(target, _)| target.scheme() != "data")
        .map(|(target, from)| format!("{target}  {from}\n"));
    fs::write(scratch_dir()?.join("outside.txt"), lines.collect::<String>())?;
    ensure!(dead.is_empty(), "{} links lead nowhere:\n{}", dead.len(), dead.join("\n"));
    let links: usize = site.0.values().map(|file| file.links.len()).sum();
    ensure!(
        links > 500 && external.len() > 10,
        "few links were found: {links}, {} of them outside",
        external.len()
    );
    Ok(())
}

#[test]
fn each_kind_of_dead_link_is_found() -> Result<()> {
    let folder = scratch_dir()?.join("links");
    let files = [
        (
            "index.html",
            r##"<html><head><link rel=stylesheet href="a.css"><meta http-equiv="refresh" content="3; url=gone/">
            <link rel="manifest" href="app.webmanifest"><meta name="switchyard-worker" content="./no-worker.js">
            <style>p { background: url(no-style.png) }</style><title>not a <a href="title.html"></title></head><body>
            <p id="here" style="background:url('no-style.svg')"><a href="#here">yes</a><a href="#there">no</a>
            <a href="/root.html">no</a><a href="sub">no</a><a href="sub/">yes</a><a href="../up.html">no</a>
            <img srcset="one.png 1x, two.png 2x" src="sub/i%20.png"><form action="form"></form>
            <a href="sub/#v2.9.abc">no</a><a href="http://localhost/">no</a><a href="javascript:alert(1)">no</a>
            <a href="mailto:a@example.org">yes</a><a href="https://example.org/?a=1&amp;b=2">yes</a>
            <switchyard-figure scenario="no.yaml"></switchyard-figure><switchyard-figure scenario="v2.9.abc">
            </switchyard-figure><noscript><a href="silent.html">no</a></noscript></body></html>"##,
        ),
        (
            "sub/index.html",
            "<html><div id=playground></div><a href=\"../#here\">yes</a><script src=\"b.js\"></script>",
        ),
        ("sub/i .png", ""),
        (
            "sub/b.js",
            "import c from './c.js'; const known = { \"./key.js\": 1 }; load(new URL('../a.css', here));",
        ),
        ("a.css", "@import \"no-sheet.css\"; p { src: url( 'sub/i .png' ), url(data:,x) }"),
        (
            "app.webmanifest",
            r#"{"start_url": "no-start/", "icons": [{"src": "sub/i .png"}, {"src": "no-icon.png"}]}"#,
        ),
    ];
    for (name, content) in files {
        let file = folder.join(name);
        fs::create_dir_all(file.parent().context("a file is in a folder")?)?;
        fs::write(file, content)?;
    }

    let site = Site::read(&folder)?;
    let (dead, external) = site.check();
    let named: Vec<_> = dead.iter().filter_map(|line| line.split(": ").nth(1)).collect();
    let expected = [
        "no-sheet.css",
        "no-icon.png",
        "no-start/",
        "#there",
        "../up.html",
        "./no-worker.js",
        "/root.html",
        "form",
        "gone/",
        "http://localhost/",
        "javascript:alert(1)",
        "no-style.png",
        "no-style.svg",
        "no.yaml",
        "one.png",
        "silent.html",
        "sub/#v2.9.abc",
        "sub",
        "two.png",
        "v2.9.abc",
        "./c.js",
    ];
    ensure!(named == expected, "found {dead:#?}");
    ensure!(external.len() == 3, "outside: {external:?}");
    Ok(())
}
