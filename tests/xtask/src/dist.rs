//! `cargo xtask dist`: the files of a release, with their checksums. It publishes nothing.
//!
//! Each format is written by its own tool: cargo, npm, maturin (for the Python wheel), and for the
//! archives Python, which maturin needs anyway. The command-line program is compiled once, by
//! maturin, so the archive and the wheel have the same executable.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, ensure};
use clap::{Args, ValueEnum};

use crate::{
    files::list_files,
    licences,
    programs::{self, Profile},
    site::{self, SCREENSHOTS_FOLDER},
    step::{find_on_path, output_of, run, step},
    tools,
    workspace::Workspace,
};

const VERSION: &str = env!("CARGO_PKG_VERSION");
/// A Python script that writes the SHA-256 of each file to `SHA256SUMS`, in the format of
/// `sha256sum`, which Windows and macOS lack.
const CHECKSUMS_SCRIPT: &str = "import hashlib, pathlib, sys
lines = [f'{hashlib.sha256(path.read_bytes()).hexdigest()}  {path.name}\\n' for path in map(pathlib.Path, sys.argv[1:])]
pathlib.Path('SHA256SUMS').write_bytes(''.join(lines).encode())";

/// The options that choose the files of a release and their sources.
#[derive(Args)]
pub struct Options {
    /// A site that is already built [default: build it]
    #[arg(long, value_name = "FOLDER")]
    site: Option<PathBuf>,
    /// The system that the command line is for [default: this one]
    #[arg(long, value_name = "TRIPLE")]
    target: Option<String>,
    /// Only these parts
    #[arg(long, value_name = "PART", value_delimiter = ',')]
    only: Vec<Part>,
    /// Build quickly, and allow changes that are not committed
    #[arg(long)]
    debug: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Part {
    /// The crates of the core
    Crates,
    /// The site as a zip
    Site,
    /// The ES module as an npm package
    Npm,
    /// The command line with the site, as a wheel and as an archive
    Program,
}

/// The folders and the profile of a release that is being built.
struct Release<'a> {
    root: &'a Path,
    profile: Profile,
    /// The staging folder in which the contents of the archives are assembled.
    stage: PathBuf,
    /// The folder that receives the finished release files.
    out: PathBuf,
}

/// Builds the release files in `target/dist`, replacing its contents.
///
/// # Errors
/// Returns an error if a tool is missing or fails, or the site has another version.
pub fn build_release(root: &Path, options: &Options) -> Result<()> {
    let wanted = |part| options.only.is_empty() || options.only.contains(&part);
    let profile = if options.debug { Profile::Dev } else { Profile::Release };
    let release = Release {
        root,
        profile,
        stage: root.join("target/dist-stage"),
        out: root.join("target/dist"),
    };

    // Check for missing tools before the long builds.
    ensure!(find_on_path("python3").is_some(), "python3 is missing: it writes the archives");
    ensure!(
        find_on_path("npm").is_some() || !wanted(Part::Npm),
        "npm is missing: install it, or see --only"
    );
    // A site that is built for oneself may lack QuickJS and CodeMirror, but a released one must not.
    ensure!(
        !(wanted(Part::Site) || wanted(Part::Program))
            || tools::quickjs()?.is_some() && tools::codemirror()?.is_some(),
        "QuickJS or CodeMirror is missing: install npm, which fetches them for the site"
    );

    for folder in [&release.stage, &release.out] {
        if folder.exists() {
            fs::remove_dir_all(folder)
                .with_context(|| format!("cannot empty {}", folder.display()))?;
        }
        fs::create_dir_all(folder)?;
    }

    if wanted(Part::Crates) {
        step("packaging the crates", || release.package_crates())?;
    }
    if [Part::Site, Part::Npm, Part::Program].into_iter().any(wanted) {
        let site = release.stage_site(options.site.as_deref())?;
        if wanted(Part::Site) {
            step("packing the site", || release.archive(&site, "zip"))?;
        }
        if wanted(Part::Npm) {
            step("packing the npm package", || release.npm_package(&site))?;
        }
        if wanted(Part::Program) {
            let target = options.target.clone().map_or_else(host_triple, Ok)?;
            step("compiling the command line into a wheel", || release.wheel(&site, &target))?;
            step("packing the command line", || release.program_archive(&site, &target))?;
        }
    }

    let artifacts = list_files(&release.out)?;
    run(Command::new("python3")
        .args(["-c", CHECKSUMS_SCRIPT])
        .args(&artifacts)
        .current_dir(&release.out))?;
    println!("\n{} files and SHA256SUMS are in {}", artifacts.len(), release.out.display());
    Ok(())
}

impl Release<'_> {
    /// Packages the published crates. They depend on each other, so one cargo call packages them
    /// all.
    fn package_crates(&self) -> Result<()> {
        let has_links = self.root.join("core/LICENSE-MIT").is_symlink();
        ensure!(has_links, "the crates need a checkout with symbolic links: see --only");
        let workspace = Workspace::read(self.root)?;
        let mut command = Command::new("cargo");
        command.current_dir(self.root).args(["package", "--quiet", "--locked", "--no-verify"]);
        command.args((self.profile == Profile::Dev).then_some("--allow-dirty"));
        run(command.args(workspace.published().flat_map(|name| ["--package", name])))?;
        for file in workspace.published().map(|name| format!("{name}-{VERSION}.crate")) {
            fs::copy(
                programs::target_dir(self.root).join("package").join(&file),
                self.out.join(&file),
            )?;
        }
        Ok(())
    }

    /// Copies the site to the staging folder, without the tests' screenshots.
    fn stage_site(&self, prebuilt: Option<&Path>) -> Result<PathBuf> {
        let built = prebuilt.map_or_else(
            || site::build(self.root, self.profile).map(|()| site::dist_dir(self.root)),
            |path| Ok(path.into()),
        )?;
        let manifest = fs::read_to_string(built.join("module/package.json"))
            .with_context(|| format!("{} is not the whole site", built.display()))?;
        let version = &serde_json::from_str::<serde_json::Value>(&manifest)?["version"];
        ensure!(
            version == VERSION,
            "the site is of version {version}, not {VERSION}: see web/programs/module/package.json"
        );
        let site = self.stage.join(format!("switchyard-site-{VERSION}"));
        site::copy_changed_files(&built, &site)?;
        if site.join(SCREENSHOTS_FOLDER).exists() {
            fs::remove_dir_all(site.join(SCREENSHOTS_FOLDER))?;
        }
        Ok(site)
    }

    fn npm_package(&self, site: &Path) -> Result<()> {
        let mut command = Command::new(find_on_path("npm").context("npm is missing")?);
        run(command
            .args(["pack", "--loglevel=error", "--pack-destination"])
            .arg(&self.out)
            .current_dir(site.join("module")))
    }

    fn wheel(&self, site: &Path, target: &str) -> Result<()> {
        let maturin = tools::maturin()?.context("maturin is missing, and pip cannot fetch it")?;
        let project = self.stage.join("wheel");
        site::copy_changed_files(site, &project.join("data/data/share/switchyard/site"))?;
        self.add_program_licences(&project, target)?;
        fs::write(project.join("pyproject.toml"), include_str!("dist/pyproject.toml"))?;
        let mut command = Command::new(maturin);
        command
            .current_dir(project)
            .args(["build", "--locked", "--target", target, "--out"])
            .arg(&self.out);
        command.args((self.profile == Profile::Release).then_some("--release"));
        // Link the C library statically, so that the program does not depend on its version. macOS
        // does not allow that.
        let linking = (!target.contains("apple")).then_some("-Ctarget-feature=+crt-static");
        command.env("CARGO_ENCODED_RUSTFLAGS", programs::release_rustflags(self.root, linking)?);
        run(command.env("CARGO_PROFILE_RELEASE_STRIP", "symbols"))
    }

    /// Archives the site with the executable that [`Self::wheel`] has compiled.
    fn program_archive(&self, site: &Path, target: &str) -> Result<()> {
        let (program, extension) = if target.contains("windows") {
            ("switchyard.exe", "zip")
        } else {
            ("switchyard", "tar.gz")
        };
        let profile = if self.profile == Profile::Release { "release" } else { "debug" };
        let compiled = programs::target_dir(self.root).join(target).join(profile).join(program);
        let folder = self.stage.join(format!("switchyard-{VERSION}-{target}"));
        site::copy_changed_files(site, &folder.join("site"))?;
        fs::copy(&compiled, folder.join(program))
            .with_context(|| format!("cannot copy {}", compiled.display()))?;
        self.add_program_licences(&folder, target)?;
        self.archive(&folder, extension)
    }

    /// Packs a staged `folder` into an archive of the same name.
    fn archive(&self, folder: &Path, extension: &str) -> Result<()> {
        let name = folder.strip_prefix(&self.stage)?;
        let module = if extension == "zip" { "zipfile" } else { "tarfile" };
        let file = self.out.join(name).with_added_extension(extension);
        run(Command::new("python3")
            .args(["-m", module, "--create"])
            .arg(file)
            .arg(name)
            .current_dir(&self.stage))
    }

    fn add_program_licences(&self, folder: &Path, target: &str) -> Result<()> {
        fs::write(folder.join("README.md"), include_str!("dist/README.md"))?;
        licences::write(
            self.root,
            folder,
            &["--package", "switchyard", "--features", "cli"],
            target,
        )
    }
}

pub(crate) fn host_triple() -> Result<String> {
    Ok(output_of("rustc", &["--print", "host-tuple"])
        .context("rustc does not run")?
        .trim()
        .to_owned())
}
