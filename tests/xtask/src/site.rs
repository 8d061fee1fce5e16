//! Builds the static site in stages: the wasm programs, the books (lessons and manual), and the
//! files that depend on both.

use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
    process::Command,
    thread,
};

use anyhow::{Context, Result};

use crate::{
    files::list_files,
    programs::{Profile, Program, build_tool, compile},
    sources::{self, SourceHashes},
    step::{run, step},
    tools,
};

/// Returns the folder of the built site.
pub fn dist_dir(root: &Path) -> PathBuf {
    root.join("dist")
}

/// The folder of `dist/` in which tests leave pictures of the page. It is no part of the site, and
/// a build removes it.
pub const SCREENSHOTS_FOLDER: &str = "shots";

/// The folders of the tools: SCORM packages, video clips, file codecs, and the forms for teachers
/// and students. Their scripts import each other, so the file names are not hashed.
pub const TOOL_FOLDERS: [&str; 4] = ["scorm", "clip", "codecs", "teach"];

/// The picture that chat programs show with a link to any page of the site.
pub const PREVIEW_FILE: &str = "preview.png";
/// The width and height of [`PREVIEW_FILE`] in pixels, which is the size that those programs expect.
pub const PREVIEW_SIZE: [u32; 2] = [1_200, 630];

/// Returns the maximum gzipped size in bytes of the page at `path`, including its styles and
/// blocking scripts.
pub fn first_paint_budget(path: &str) -> usize {
    match path {
        _ if path.ends_with("print.html") => 658_000,
        // A lesson embeds 2 still images for each value of an adjustable parameter.
        _ if path.contains("learn/") => 121_000,
        _ => 65_000,
    }
}

/// The name of the program in `web/bundle`.
const BUNDLER: &str = "switchyard-bundle";
/// The name of the program in `web/site`.
const GENERATOR: &str = "switchyard-books";
/// The name of the program in `web/site-cli`.
const RASTERISER: &str = "switchyard-site";

/// The folder in which the site is assembled, relative to the workspace's root.
const STAGING_FOLDER: &str = "target/build";

/// A site that is being built.
pub struct Site {
    root: PathBuf,
    folder: PathBuf,
    profile: Profile,
}

impl Site {
    /// Starts a build in `folder`, which is emptied first.
    ///
    /// # Errors
    /// Returns an error if the wasm target is unavailable or the folder cannot be emptied.
    pub fn begin(root: &Path, folder: &Path, profile: Profile) -> Result<Self> {
        tools::add_wasm_target(root)?;
        remove_stamp(root)?;
        if folder.exists() {
            fs::remove_dir_all(folder)
                .with_context(|| format!("cannot empty {}", folder.display()))?;
        }
        fs::create_dir_all(folder)?;
        Ok(Self { root: root.to_owned(), folder: folder.to_owned(), profile })
    }

    /// Writes the page of the playground (the interactive simulator), without its web worker, its
    /// interpreter of scripted policies and the small program.
    ///
    /// # Errors
    /// Returns an error if the program does not compile.
    pub fn write_page(&self) -> Result<()> {
        let bundler =
            self.while_compiling_wasm(&[Program::Page], || build_tool(&self.root, BUNDLER))?;
        self.bundle(&bundler, "page")
    }

    /// Writes all programs with their pages.
    ///
    /// # Errors
    /// Returns an error if a program does not compile.
    pub fn write_programs(&self) -> Result<()> {
        let bundler =
            self.while_compiling_wasm(&Program::ALL, || build_tool(&self.root, BUNDLER))?;
        self.bundle(&bundler, "programs")
    }

    /// Writes the programs, the books, and the files derived from the finished pages.
    ///
    /// # Errors
    /// Returns an error if a program does not compile or a checked claim in the books is false.
    pub fn write_all(&self) -> Result<()> {
        let bundler = self.while_compiling_wasm(&Program::ALL, || {
            let bundler = build_tool(&self.root, BUNDLER)?;
            let mut books = self.generator()?;
            step("writing the books: about a minute", || run(&mut books))?;

            // Chat programs cannot reach a local server, so only a published site has the preview.
            if self.profile == Profile::Release {
                let rasteriser = build_tool(&self.root, RASTERISER)?;
                run(Command::new(rasteriser).arg("preview").arg(&self.folder))?;
            }
            Ok(bundler)
        })?;
        self.bundle(&bundler, "site")
    }

    /// Updates a finished site after an edit of `books`, and leaves its programs as they are.
    fn rewrite_books(&self, books: &[&str]) -> Result<()> {
        let mut generator = self.generator()?;
        generator.arg("--edited").args(books);
        step(&format!("rewriting the edited books ({})", books.join(", ")), || {
            run(&mut generator)
        })?;
        self.bundle(&build_tool(&self.root, BUNDLER)?, "books")
    }

    /// Compiles the generator of the books, and returns the command that runs it.
    fn generator(&self) -> Result<Command> {
        let mut command = Command::new(build_tool(&self.root, GENERATOR)?);
        command.current_dir(&self.root).arg(&self.folder);
        Ok(command)
    }

    /// Runs `native` while compiling `programs` to wasm, since each alone leaves a core idle at
    /// times.
    fn while_compiling_wasm<T>(
        &self,
        programs: &[Program],
        native: impl FnOnce() -> Result<T>,
    ) -> Result<T> {
        thread::scope(|threads| {
            let wasm = threads.spawn(|| compile(&self.root, self.profile, programs));
            let result = native();
            wasm.join().expect("a call of cargo ends without a panic").and(result)
        })
    }

    fn bundle(&self, bundler: &Path, part: &str) -> Result<()> {
        let profile = if self.profile == Profile::Release { "release" } else { "dev" };
        step(&format!("bundling the {part}"), || {
            run(Command::new(bundler).args([part, profile]).arg(&self.folder))
        })
    }
}

/// Builds the whole site into `dist/`. It is assembled elsewhere first, so that a server of `dist/`
/// always has a complete site. A development build reuses the last one, unless sources outside the
/// books have changed.
///
/// # Errors
/// Returns an error if a part of the site cannot be built.
pub fn build(root: &Path, profile: Profile) -> Result<()> {
    let hashes = SourceHashes::scan(root)?;
    let folder = root.join(STAGING_FOLDER);
    update_folder(&folder, &hashes, profile, |edited_books| match edited_books {
        Some(books) => {
            Site { root: root.to_owned(), folder: folder.clone(), profile }.rewrite_books(books)
        }
        None => Site::begin(root, &folder, profile)?.write_all(),
    })?;

    remove_stamp(root)?;
    copy_changed_files(&folder, &dist_dir(root))?;
    remove_stale_files(&folder, &dist_dir(root))?;
    hashes.save(&sources::built_source_hash_path(root))
}

/// Writes only the lessons `keys` into the site in `folder`, in place of its lessons.
///
/// # Errors
/// Returns an error if a lesson lacks a language or has a mistake.
pub fn write_lessons(root: &Path, folder: &Path, keys: &BTreeSet<String>) -> Result<()> {
    let site = Site { root: root.to_owned(), folder: folder.to_owned(), profile: Profile::Dev };
    let mut generator = site.generator()?;
    step("writing the edited lessons", || run(generator.arg("--lessons").args(keys)))
}

/// Returns whether a development build of the sources with `hashes` would write at most some books.
pub fn has_current_programs(root: &Path, hashes: &SourceHashes) -> bool {
    outdated_books(&root.join(STAGING_FOLDER), hashes).is_some()
}

/// Returns the outdated books of the site in `folder`, or `None` if it needs a full build.
fn outdated_books(folder: &Path, hashes: &SourceHashes) -> Option<Vec<&'static str>> {
    if !folder.is_dir() {
        return None;
    }
    hashes.edited_books(&SourceHashes::load(&key_file(folder)))
}

/// Returns the file with the hashes of the sources from which `folder` was built.
fn key_file(folder: &Path) -> PathBuf {
    folder.with_extension("key")
}

/// Calls `write` unless `folder` is up to date. The argument lists the books to rewrite, or is
/// `None` for a full build.
fn update_folder(
    folder: &Path,
    hashes: &SourceHashes,
    profile: Profile,
    write: impl FnOnce(Option<&[&str]>) -> Result<()>,
) -> Result<()> {
    // A published build is never reused, because it also depends on the installed `wasm-opt`.
    let is_reusable = profile == Profile::Dev;
    let books = if is_reusable { outdated_books(folder, hashes) } else { None };

    // If `write` fails, its part must stay outdated even after the edit is undone.
    let key_file = key_file(folder);
    match &books {
        Some(books) if books.is_empty() => return Ok(()),
        Some(books) => hashes.with_outdated(books).save(&key_file)?,
        None if key_file.exists() => fs::remove_file(&key_file)?,
        None => {}
    }

    write(books.as_deref())?;
    if is_reusable { hashes.save(&key_file) } else { Ok(()) }
}

/// Copies new and changed files, each atomically, so that a browser never gets a partial file.
/// Pages are copied last, after the files that they refer to.
///
/// # Errors
/// Returns an error if a file cannot be read or written.
pub fn copy_changed_files(from: &Path, to: &Path) -> Result<()> {
    let mut files = list_files(from)?;
    files.sort_by_key(|file| file.extension().is_some_and(|extension| extension == "html"));
    for file in files {
        let destination = to.join(file.strip_prefix(from)?);
        let content = fs::read(&file)?;
        if fs::read(&destination).is_ok_and(|existing| existing == content) {
            continue;
        }
        fs::create_dir_all(destination.parent().context("a file is in a folder")?)?;
        let partial = destination.with_extension("partial");
        fs::write(&partial, content)?;
        fs::rename(partial, &destination)
            .with_context(|| format!("cannot write {}", destination.display()))?;
    }
    Ok(())
}

/// Removes the files and folders in `folder` that `reference` lacks.
fn remove_stale_files(reference: &Path, folder: &Path) -> Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let path = entry.path();
        let counterpart = reference.join(entry.file_name());
        match (entry.file_type()?.is_dir(), counterpart.exists()) {
            (true, true) => remove_stale_files(&counterpart, &path)?,
            (true, false) => fs::remove_dir_all(path)?,
            (false, true) => {}
            (false, false) => fs::remove_file(path)?,
        }
    }
    Ok(())
}

/// Removes the stamp file with the source hash of `dist/`, whose contents are about to change.
fn remove_stamp(root: &Path) -> Result<()> {
    let stamp = sources::built_source_hash_path(root);
    if stamp.exists() { Ok(fs::remove_file(stamp)?) } else { Ok(()) }
}

/// Builds only the ES module, into `dist/module/`.
///
/// # Errors
/// Returns an error if the module does not compile.
pub fn build_module(root: &Path, profile: Profile) -> Result<()> {
    tools::add_wasm_target(root)?;
    remove_stamp(root)?;
    let site = Site { root: root.to_owned(), folder: dist_dir(root), profile };
    let bundler = site.while_compiling_wasm(&[Program::Module, Program::Interpreter], || {
        build_tool(root, BUNDLER)
    })?;
    site.bundle(&bundler, "module")?;
    println!("\nThe module is in {}", site.folder.join("module").display());
    Ok(())
}

/// Adds the workers and the other files that the playground loads to Trunk's output in `folder`.
///
/// # Errors
/// Returns an error if a program does not compile.
pub fn complete_trunk_build(root: &Path, folder: PathBuf, profile: Profile) -> Result<()> {
    let mut programs = Program::ALL.to_vec();
    programs.retain(|program| !matches!(program, Program::Page | Program::Small | Program::Module));
    let site = Site { root: root.to_owned(), folder, profile };
    site.bundle(&site.while_compiling_wasm(&programs, || build_tool(root, BUNDLER))?, "trunk")
}

/// Prints the download sizes of the published site.
///
/// # Errors
/// Returns an error if a size exceeds its budget.
pub fn report_sizes(root: &Path) -> Result<()> {
    run(Command::new(build_tool(root, BUNDLER)?).args(["sizes", "release"]).arg(dist_dir(root)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_build_writes_only_what_is_outdated() -> Result<()> {
        let root = std::env::temp_dir().join(format!("switchyard-reuse-{}", std::process::id()));
        let folder = root.join("build");
        let edit = |name: &str, text: &str| {
            let file = root.join("static").join(name);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, text).unwrap();
        };
        let hashes = || SourceHashes::scan_paths(&root, &["static"]).unwrap();
        let fail = || {
            update_folder(&folder, &hashes(), Profile::Dev, |_| anyhow::bail!("interrupted"))
                .unwrap_err()
        };
        let build = |profile| {
            let mut written = "nothing".to_owned();
            update_folder(&folder, &hashes(), profile, |books| {
                written = books.unwrap_or(&["all"]).join(" ");
                Ok(fs::create_dir_all(&folder)?)
            })
            .unwrap();
            written
        };

        for (name, expected) in [
            ("book/book.css", "all"),
            ("book/book.css", "nothing"),
            ("manual/en/a.md", "manual"),
            ("manual/en/b.md", "manual"),
            ("learn/en/a.md", "learn"),
            ("learn/exercises/a.yaml", "all"),
            ("learn/beat/a.yaml", "all"),
        ] {
            edit(name, "1");
            assert_eq!(build(Profile::Dev), expected, "{name}");
        }

        fs::remove_file(root.join("static/manual/en/b.md"))?;
        edit("guide/en/a.md", "1");
        assert_eq!(build(Profile::Dev), "manual guide");

        for (name, expected) in [("manual/en/a.md", "manual"), ("book/book.css", "all")] {
            edit(name, "2");
            fail();
            edit(name, "1");
            assert_eq!(build(Profile::Dev), expected, "the failed build changed the folder");
        }

        assert_eq!([Profile::Release, Profile::Release, Profile::Dev].map(build), ["all"; 3]);
        fs::remove_dir_all(&folder)?;
        assert_eq!(build(Profile::Dev), "all", "the folder is gone");
        Ok(fs::remove_dir_all(root)?)
    }

    #[test]
    fn a_new_site_replaces_the_old_one_file_by_file() -> Result<()> {
        let root = std::env::temp_dir().join(format!("switchyard-publish-{}", std::process::id()));
        let new = root.join("new");
        let old = root.join("old");
        for name in [
            "new/play/index.html",
            "new/b.js",
            "old/play/index.html",
            "old/play/a.js",
            "old/shots/a.png",
        ] {
            fs::create_dir_all(root.join(name).parent().context("a file is in a folder")?)?;
            fs::write(root.join(name), name)?;
        }
        copy_changed_files(&new, &old)?;
        assert!(
            old.join("play/a.js").is_file(),
            "the old page had its files for as long as it was there"
        );
        remove_stale_files(&new, &old)?;
        assert_eq!(list_files(&old)?, [old.join("b.js"), old.join("play/index.html")]);
        assert_eq!(fs::read_to_string(old.join("play/index.html"))?, "new/play/index.html");
        Ok(fs::remove_dir_all(root)?)
    }
}
