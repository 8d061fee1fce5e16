//! The whole static site, part after part: the playground, the books, and what needs both.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, ensure};

use crate::{
    lab, module, offline, optimise, playground,
    programs::{Profile, compile, renamed},
    single,
    sizes::{self, Sizes},
    sources,
    step::{run, step},
    tools,
};

/// Where the site is built.
pub fn dist(root: &Path) -> PathBuf {
    root.join("dist")
}

/// The folder of `dist/` in which tests leave pictures of the page. It is no part of the site, and a build begins without.
pub const SHOTS: &str = "shots";

/// The packages that are compiled to wasm for it.
pub const PACKAGES: [&str; 4] = ["switchyard-web", "switchyard-module", "switchyard-lab", "switchyard-lab-worker"];

/// A site in the making.
pub struct Site {
    root: PathBuf,
    folder: PathBuf,
    profile: Profile,
}

impl Site {
    /// Begins in an empty folder.
    ///
    /// # Errors
    /// When there is no way to compile to wasm, or what is in the folder cannot be removed.
    pub fn begin(root: &Path, folder: &Path, profile: Profile) -> Result<Self> {
        tools::add_wasm_target(root)?;
        forget(root)?;
        if folder.exists() {
            fs::remove_dir_all(folder).with_context(|| format!("cannot empty {}", folder.display()))?;
        }
        fs::create_dir_all(folder)?;
        Ok(Self { root: root.to_owned(), folder: folder.to_owned(), profile })
    }

    /// Writes the pages that run the program, and nothing else.
    ///
    /// # Errors
    /// When the program does not compile.
    pub fn write_playground(&self) -> Result<()> {
        compile(&self.root, self.profile, &PACKAGES[..1])?;
        playground::write(&self.root, &self.folder, self.profile)
    }

    /// Writes the first page and the books, by the program that runs their scenarios.
    ///
    /// # Errors
    /// When it does not compile, or a sentence of theirs is not true.
    pub fn write_books(&self, program: &Books) -> Result<()> {
        let mut command = match program {
            Books::Compile => {
                let mut command = Command::new("cargo");
                command.args(["run", "--quiet", "--package", "switchyard-site", "--"]);
                command
            }
            Books::Compiled(program) => Command::new(program),
        };
        command.current_dir(&self.root).args(["build", "--out"]).arg(&self.folder);
        step("writing the books: 2 to 3 minutes the first time, then half a minute", || run(&mut command))
    }

    /// Writes the playground, the module, the laboratory, and what is made of the finished pages.
    ///
    /// # Errors
    /// When a program does not compile, or a page is not as expected.
    pub fn finish(&self) -> Result<()> {
        compile(&self.root, self.profile, &PACKAGES)?;
        playground::write(&self.root, &self.folder, self.profile)?;
        module::write(&self.root, &self.folder, self.profile)?;
        lab::write(&self.root, &self.folder, self.profile)?;
        if self.profile == Profile::Release {
            optimise::all(&self.root, &self.folder)?;
        }
        single::write(&self.folder)?;
        offline::write(&self.root, &self.folder)?;
        if self.profile == Profile::Release { self.tells_no_paths() } else { Ok(()) }
    }

    /// Fails when a file tells where on this machine it was built.
    fn tells_no_paths(&self) -> Result<()> {
        for file in sizes::files(&self.folder)? {
            let content = fs::read(&file).with_context(|| format!("cannot read {}", file.display()))?;
            for (folder, _) in renamed(&self.root)? {
                let inside = format!("{folder}{}", std::path::MAIN_SEPARATOR);
                let there = content.windows(inside.len()).any(|part| part == inside.as_bytes());
                ensure!(!there, "{} tells a path of this machine: {folder}", file.display());
            }
        }
        Ok(())
    }
}

/// The program that writes the books.
pub enum Books {
    /// Is compiled first, and runs.
    Compile,
    /// Is there: tests compile it with their features, and the core with it.
    Compiled(PathBuf),
}

/// Leaves the whole site in `dist/`.
///
/// # Errors
/// When a part of it cannot be made.
pub fn build(root: &Path, profile: Profile, books: &Books) -> Result<()> {
    let state = sources::state(root, sources::SITE)?;
    let site = Site::begin(root, &dist(root), profile)?;
    site.write_books(books)?;
    site.finish()?;
    if profile == Profile::Release { Ok(fs::write(sources::stamp(root), state)?) } else { Ok(()) }
}

/// What is in `dist/` will be something else than it was.
fn forget(root: &Path) -> Result<()> {
    let stamp = sources::stamp(root);
    if stamp.exists() { Ok(fs::remove_file(stamp)?) } else { Ok(()) }
}

/// Leaves only the ES module, in `dist/module/`.
///
/// # Errors
/// When it does not compile.
pub fn build_module(root: &Path, profile: Profile) -> Result<()> {
    tools::add_wasm_target(root)?;
    forget(root)?;
    compile(root, profile, &PACKAGES[1..2])?;
    module::write(root, &dist(root), profile)?;
    let folder = dist(root).join(module::FOLDER);
    if profile == Profile::Release {
        optimise::all(root, &folder)?;
    }
    println!("\nThe module is in {}", folder.display());
    Ok(())
}

/// Prints what a reader has to fetch.
///
/// # Errors
/// When something is over its budget.
pub fn report(root: &Path) -> Result<()> {
    let sizes = Sizes::measure(&dist(root))?;
    println!("\n{}", sizes.table());
    let excess = sizes.excess();
    ensure!(excess.is_empty(), "the site is over its budget:\n{}", excess.join("\n"));
    Ok(())
}
