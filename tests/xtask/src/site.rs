//! The whole static site, part after part: the playground, the books, and what needs both.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, ensure};

use crate::{
    lab, module, offline, optimise, playground,
    programs::{Profile, Program, SCRIPT, compile, interpreter, renamed},
    single,
    sizes::{self, Codings, Sizes},
    sources,
    step::{run, step},
    tools,
    workspace::Workspace,
};

/// Where the site is built.
pub fn dist(root: &Path) -> PathBuf {
    root.join("dist")
}

/// The folder of `dist/` in which tests leave pictures of the page. It is no part of the site, and a build removes it.
pub const SHOTS: &str = "shots";

/// The folders of the packages that are compiled to wasm for it.
const PAGE: &str = "web";
const MODULE: &str = "web/module";
const INTERPRETER: &str = "web/script";
const PROGRAMS: [&str; 5] = [PAGE, MODULE, INTERPRETER, "web/lab", "web/lab/worker"];

/// The names of those packages.
///
/// # Errors
/// When one is not in the workspace.
pub fn packages(workspace: &Workspace) -> Result<Vec<&str>> {
    named(workspace, &PROGRAMS)
}

fn named<'a>(workspace: &'a Workspace, folders: &[&str]) -> Result<Vec<&'a str>> {
    folders.iter().map(|folder| Ok(workspace.in_folder(folder)?.name.as_str())).collect()
}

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
        // Alone, so that the crates of the core which only other programs use are not compiled before it.
        compile(&self.root, self.profile, &named(&Workspace::read(&self.root)?, &[PAGE, INTERPRETER])?)?;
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
        compile(&self.root, self.profile, &packages(&Workspace::read(&self.root)?)?)?;
        playground::write(&self.root, &self.folder, self.profile)?;
        step("writing the module and the laboratory", || {
            module::write(&self.root, &self.folder, self.profile)?;
            lab::write(&self.root, &self.folder, self.profile)
        })?;
        tools::copy_libraries(&self.folder.join("vendor"))?;
        if self.profile == Profile::Release {
            optimise::all(&self.root, &self.folder)?;
        }
        step("packing the site for use without a network", || {
            single::write(&self.folder)?;
            offline::write(&self.root, &self.folder)
        })?;
        if self.profile == Profile::Release { self.tells_no_paths() } else { Ok(()) }
    }

    /// Fails when a file tells where on this machine it was built.
    fn tells_no_paths(&self) -> Result<()> {
        let folders = renamed(&self.root)?;
        for file in sizes::files(&self.folder)? {
            let content = fs::read(&file).with_context(|| format!("cannot read {}", file.display()))?;
            let content = String::from_utf8_lossy(&content);
            for (folder, _) in &folders {
                let there = content.contains(&format!("{folder}{}", std::path::MAIN_SEPARATOR));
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

/// Leaves the whole site in `dist/`. It is made elsewhere, so that a server of `dist/` has a whole site at every moment.
///
/// # Errors
/// When a part of it cannot be made.
pub fn build(root: &Path, profile: Profile, books: &Books) -> Result<()> {
    let state = sources::state(root, sources::SITE)?;
    let site = Site::begin(root, &root.join("target/build"), profile)?;
    site.write_books(books)?;
    site.finish()?;
    publish(&site.folder, &dist(root))?;
    remove_others(&site.folder, &dist(root))?;
    if profile == Profile::Release { Ok(fs::write(sources::stamp(root), state)?) } else { Ok(()) }
}

/// Copies what is new or different, each file at once: a browser gets the old one or the new one, and no half. Pages come last,
/// after the files that they name.
///
/// # Errors
/// When a file cannot be read or written.
pub fn publish(from: &Path, to: &Path) -> Result<()> {
    let mut files = sizes::files(from)?;
    files.sort_by_key(|file| file.extension().is_some_and(|ending| ending == "html"));
    for file in files {
        let place = to.join(file.strip_prefix(from)?);
        let content = fs::read(&file)?;
        if fs::read(&place).is_ok_and(|there| there == content) {
            continue;
        }
        fs::create_dir_all(place.parent().context("a file is in a folder")?)?;
        let partial = place.with_extension("partial");
        fs::write(&partial, content)?;
        fs::rename(partial, &place).with_context(|| format!("cannot write {}", place.display()))?;
    }
    Ok(())
}

/// Removes from `folder` what `model` does not have.
fn remove_others(model: &Path, folder: &Path) -> Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let (path, twin) = (entry.path(), model.join(entry.file_name()));
        match (entry.file_type()?.is_dir(), twin.exists()) {
            (true, true) => remove_others(&twin, &path)?,
            (true, false) => fs::remove_dir_all(path)?,
            (false, true) => {}
            (false, false) => fs::remove_file(path)?,
        }
    }
    Ok(())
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
    compile(root, profile, &named(&Workspace::read(root)?, &[MODULE, INTERPRETER])?)?;
    module::write(root, &dist(root), profile)?;
    let folder = dist(root).join(module::FOLDER);
    if profile == Profile::Release {
        optimise::all(root, &folder)?;
    }
    println!("\nThe module is in {}", folder.display());
    Ok(())
}

/// Leaves the interpreter of scripted policies in a playground that trunk builds.
///
/// # Errors
/// When it does not compile.
pub fn add_interpreter(root: &Path, folder: &Path) -> Result<()> {
    compile(root, Profile::Release, &named(&Workspace::read(root)?, &[INTERPRETER])?)?;
    Ok(fs::write(folder.join(format!("{}{SCRIPT}", Program::Worker.name())), interpreter(root, Profile::Release)?)?)
}

/// Prints what a reader has to fetch.
///
/// # Errors
/// When something is over its budget.
pub fn report(root: &Path) -> Result<()> {
    let sizes = Sizes::measure(&dist(root), Codings::GzipAndBrotli)?;
    println!("\n{}", sizes.table());
    within_budgets(&sizes)
}

/// Prints what the programs weigh. Budgets are in gzip, and brotli would take most of the time.
///
/// # Errors
/// When something is over its budget.
pub fn check_budgets(root: &Path) -> Result<()> {
    let sizes = Sizes::measure(&dist(root), Codings::Gzip)?;
    println!("{}", sizes.programs().join("\n"));
    within_budgets(&sizes)
}

fn within_budgets(sizes: &Sizes) -> Result<()> {
    let excess = sizes.excess();
    ensure!(excess.is_empty(), "the site is over its budget:\n{}", excess.join("\n"));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_site_takes_the_place_of_the_old_one_file_by_file() -> Result<()> {
        let root = std::env::temp_dir().join(format!("switchyard-publish-{}", std::process::id()));
        let (new, old) = (root.join("new"), root.join("old"));
        for name in ["new/play/index.html", "new/b.js", "old/play/index.html", "old/play/a.js", "old/shots/a.png"] {
            fs::create_dir_all(root.join(name).parent().context("it is in a folder")?)?;
            fs::write(root.join(name), name)?;
        }
        publish(&new, &old)?;
        assert!(old.join("play/a.js").is_file(), "the old page had its files for as long as it was there");
        remove_others(&new, &old)?;
        assert_eq!(sizes::files(&old)?, [old.join("b.js"), old.join("play/index.html")]);
        assert_eq!(fs::read_to_string(old.join("play/index.html"))?, "new/play/index.html");
        Ok(fs::remove_dir_all(root)?)
    }
}
