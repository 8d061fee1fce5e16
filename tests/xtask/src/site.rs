//! The whole static site, part after part: the programs, the books, and what needs both.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    thread,
};

use anyhow::{Context, Result};

use crate::{
    files::files,
    programs::{Profile, Program, SCRIPT, compile, tool},
    sources,
    step::{run, step},
    tools,
};

/// Where the site is built.
pub fn dist(root: &Path) -> PathBuf {
    root.join("dist")
}

/// The folder of `dist/` in which tests leave pictures of the page. It is no part of the site, and a build removes it.
pub const SHOTS: &str = "shots";

/// The most that the page at this path of the site may weigh in gzip, with its styles and the scripts that it waits for.
pub fn first_paint_budget(path: &str) -> usize {
    match path {
        _ if path.ends_with("print.html") => 420_000,
        // A lesson has 2 stills for each value of a knob.
        _ if path.contains("learn/") => 100_000,
        _ => 60_000,
    }
}

/// The programs of `web/bundle` and `web/site`.
const BUNDLER: &str = "switchyard-bundle";
const GENERATOR: &str = "switchyard-site";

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

    /// Writes the playground's page, without its worker and its interpreter.
    ///
    /// # Errors
    /// When the program does not compile.
    pub fn write_page(&self) -> Result<()> {
        let bundler = self.beside_wasm(&[Program::Page], || tool(&self.root, BUNDLER))?;
        self.bundle(&bundler, "page")
    }

    /// Writes all programs with their pages.
    ///
    /// # Errors
    /// When one does not compile.
    pub fn write_programs(&self) -> Result<()> {
        let bundler = self.beside_wasm(&Program::ALL, || tool(&self.root, BUNDLER))?;
        self.bundle(&bundler, "programs")
    }

    /// Writes the programs, the books, and what is made of the finished pages.
    ///
    /// # Errors
    /// When a program does not compile, or a sentence of the books is not true.
    pub fn write_all(&self) -> Result<()> {
        let bundler = self.beside_wasm(&Program::ALL, || {
            let bundler = tool(&self.root, BUNDLER)?;
            let mut books = Command::new(tool(&self.root, GENERATOR)?);
            books.current_dir(&self.root).args(["build", "--out"]).arg(&self.folder);
            step("writing the books: about a minute", || run(&mut books)).map(|()| bundler)
        })?;
        self.bundle(&bundler, "site")
    }

    /// Native work and the compilation to wasm each leave a core idle at times, so they run side by side.
    fn beside_wasm<T>(&self, programs: &[Program], native: impl FnOnce() -> Result<T>) -> Result<T> {
        thread::scope(|threads| {
            let wasm = threads.spawn(|| compile(&self.root, self.profile, programs));
            let made = native();
            wasm.join().expect("a call of cargo ends without a panic").and(made)
        })
    }

    fn bundle(&self, bundler: &Path, part: &str) -> Result<()> {
        let profile = if self.profile == Profile::Release { "release" } else { "dev" };
        step(&format!("bundling the {part}"), || run(Command::new(bundler).args([part, profile]).arg(&self.folder)))
    }
}

/// Leaves the whole site in `dist/`. It is made elsewhere, so that a server of `dist/` has a whole site at every moment.
///
/// # Errors
/// When a part of it cannot be made.
pub fn build(root: &Path, profile: Profile) -> Result<()> {
    let state = sources::state(root, sources::SITE)?;
    let site = Site::begin(root, &root.join("target/build"), profile)?;
    site.write_all()?;
    publish(&site.folder, &dist(root))?;
    remove_others(&site.folder, &dist(root))?;
    Ok(fs::write(sources::stamp(root), state)?)
}

/// Copies what is new or different, each file at once: a browser gets the old one or the new one, and no half. Pages come last,
/// after the files that they name.
///
/// # Errors
/// When a file cannot be read or written.
pub fn publish(from: &Path, to: &Path) -> Result<()> {
    let mut files = files(from)?;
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
        let path = entry.path();
        let twin = model.join(entry.file_name());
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
    let site = Site { root: root.to_owned(), folder: dist(root), profile };
    let bundler = site.beside_wasm(&[Program::Module, Program::Interpreter], || tool(root, BUNDLER))?;
    site.bundle(&bundler, "module")?;
    println!("\nThe module is in {}", site.folder.join("module").display());
    Ok(())
}

/// Leaves the interpreter of scripted policies in a playground that trunk builds.
///
/// # Errors
/// When it does not compile.
pub fn add_interpreter(root: &Path, folder: &Path) -> Result<()> {
    compile(root, Profile::Release, &[Program::Interpreter])?;
    let name = format!("{}{SCRIPT}", Program::Engine.package());
    Ok(fs::copy(Program::Interpreter.linked(root, Profile::Release), folder.join(name)).map(drop)?)
}

/// Prints what a reader of the published site has to fetch.
///
/// # Errors
/// When something is over its budget.
pub fn report(root: &Path) -> Result<()> {
    run(Command::new(tool(root, BUNDLER)?).args(["sizes", "release"]).arg(dist(root)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_site_takes_the_place_of_the_old_one_file_by_file() -> Result<()> {
        let root = std::env::temp_dir().join(format!("switchyard-publish-{}", std::process::id()));
        let new = root.join("new");
        let old = root.join("old");
        for name in ["new/play/index.html", "new/b.js", "old/play/index.html", "old/play/a.js", "old/shots/a.png"] {
            fs::create_dir_all(root.join(name).parent().context("it is in a folder")?)?;
            fs::write(root.join(name), name)?;
        }
        publish(&new, &old)?;
        assert!(old.join("play/a.js").is_file(), "the old page had its files for as long as it was there");
        remove_others(&new, &old)?;
        assert_eq!(files(&old)?, [old.join("b.js"), old.join("play/index.html")]);
        assert_eq!(fs::read_to_string(old.join("play/index.html"))?, "new/play/index.html");
        Ok(fs::remove_dir_all(root)?)
    }
}
