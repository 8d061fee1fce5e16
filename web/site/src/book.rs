//! mdBook makes the pages of all books: headings with their anchors, neighbours, and everything on one page for printing.
//!
//! Its template is ours (`static/book/index.hbs`): no inline script, so the pages keep a strict content security policy, and
//! none of its fonts, highlighters and themes. Of what it leaves in a folder only the pages stay. Search is ours too
//! ([`search`]): mdBook's finds nothing in Chinese, which has no spaces between words.

pub mod contents;
mod links;
pub mod print;
pub mod search;

use crate::learn::chapter::expand;
use crate::learn::runs::RunCache;
use crate::{LANGUAGES, csp, frame, guide, learn, manual, reference, static_folder};
use anyhow::{Context as _, Result, ensure};
use mdbook_driver::MDBook;
use mdbook_driver::book::{Book as Chapters, Chapter};
use mdbook_driver::config::Config;
use search::sections;
use std::fs;
use std::hash::{DefaultHasher, Hasher as _};
use std::path::{Path, PathBuf};
use std::thread;
use switchyard_picture::text::Lang;
use switchyard_places::Place;

/// A word of the template: its name there, English, Chinese.
pub type Translation = (&'static str, &'static str, &'static str);

/// A book of the site.
#[derive(Clone, Copy, Debug)]
pub struct Book {
    /// Its place in the site, which has its name and its folder. Each language has a folder below that.
    pub place: Place,
    /// The folder of its Markdown, beside this package's `src`.
    pub source_folder: &'static str,
    /// Its chapters in a language, with places for what runs fill in.
    pub chapters: fn(Lang, &RunCache) -> Result<Chapters>,
    /// Whether it is also made as one page, for printing.
    pub is_printable: bool,
    /// What the template says of it.
    pub translations: &'static [Translation],
}

/// All books, in the order in which pages name them.
pub const BOOKS: [Book; 4] = [learn::BOOK, reference::BOOK, manual::BOOK, guide::BOOK];

/// What the template says in every book.
const WORDS: [Translation; 2] = [("skip", "Skip to the text", "跳到正文"), ("done", "solved", "已完成")];

impl Book {
    /// A word of this book.
    pub fn translate(&self, lang: Lang, name: &str) -> &'static str {
        let line = self.translations.iter().chain(&WORDS).find(|(known, ..)| *known == name);
        line.map_or("", |(_, english, chinese)| lang.pick(english, chinese))
    }

    /// The runs of its own scenarios, and of those that come with the program.
    pub fn runs(&self) -> RunCache {
        RunCache::new(static_folder().join(self.source_folder).join("scenarios"))
    }

    /// The way from its pages to the root of the site.
    pub fn root_path(&self) -> String {
        "../".repeat(self.place.folder().split('/').count() + 1)
    }
}

/// Reads the chapters that lie as Markdown in `folder` beside this package's `src`.
///
/// # Errors
/// What mdBook cannot read.
pub fn read_chapters(folder: &str, lang: Lang) -> Result<Chapters> {
    let mut config = Config::default();
    config.book.src = Path::new(folder).join(folder_of(lang));
    config.build.create_missing = false;
    Ok(MDBook::load_with_config(static_folder(), config)?.book)
}

/// The folder of a language.
pub fn folder_of(lang: Lang) -> &'static str {
    LANGUAGES.iter().find(|(known, _)| *known == lang).map_or("en", |(_, folder)| folder)
}

/// Writes all books into the site at `out`, with what they share, and the door of the gallery.
///
/// # Errors
/// The first thing that cannot be read, run or written, with its chapter.
pub fn build(out: &Path) -> Result<()> {
    let shared = write_assets(&recreate_folder(&out.join("book"))?)?;
    write_redirect(&recreate_folder(&out.join(Place::Scenarios.folder()))?, Place::Scenarios, &shared)?;
    guide::copy_tools(out)?;
    for book in &BOOKS {
        let out = recreate_folder(&out.join(book.place.folder()))?;
        write_redirect(&out, book.place, &shared)?;
        write_both_languages(book, &out, &shared, book.chapters)?;
    }
    manual::copy_files(out)
}

/// Writes these lessons alone into the site at `out`, whether the contents list them or not.
///
/// # Errors
/// As for [`build`].
pub fn preview(out: &Path, keys: &[String]) -> Result<()> {
    let shared = write_assets(&recreate_folder(&out.join("book"))?)?;
    let out = recreate_folder(&out.join(learn::BOOK.place.folder()))?;
    write_both_languages(&learn::BOOK, &out, &shared, |lang, _| {
        let mut chapters = Chapters::new();
        for key in keys {
            let text = learn::lint::markdown(folder_of(lang), key)?;
            chapters.push_item(Chapter::new(key, text, format!("{key}.md"), Vec::new()));
        }
        learn::formula::typeset_book(chapters)
    })
}

/// Writes the chapters of a book, each language on a thread of its own.
fn write_both_languages(
    book: &Book,
    out: &Path,
    shared: &[(&str, String)],
    chapters: impl Fn(Lang, &RunCache) -> Result<Chapters> + Sync,
) -> Result<()> {
    let write = |lang, folder| {
        let out = std::path::absolute(out.join(folder))?;
        let runs = book.runs();
        let made = render(book, &out, chapters(lang, &runs)?, &runs, lang)?;
        prune(&out)?;
        finish(book, &out, &made, shared, lang)
    };
    let write = |(lang, folder)| write(lang, folder).with_context(|| format!("{}/{folder}", book.place.folder()));
    thread::scope(|scope| {
        let made = LANGUAGES.map(|language| scope.spawn(move || write(language)));
        made.into_iter().try_for_each(|made| made.join().expect("pages are written without a panic"))
    })
}

/// Writes the way into a place for those who name no language.
fn write_redirect(out: &Path, place: Place, shared: &[(&str, String)]) -> Result<()> {
    let root = "../".repeat(place.folder().split('/').count());
    let page = link_assets(&read_static("book/choose.html")?, shared).replace("[[root]]", &root);
    let page = page.replace("[[english]]", place.name(Lang::En)).replace("[[chinese]]", place.name(Lang::Zh));
    Ok(fs::write(out.join("index.html"), page)?)
}

/// An empty folder where another may have been.
fn recreate_folder(folder: &Path) -> Result<PathBuf> {
    if folder.exists() {
        fs::remove_dir_all(folder).with_context(|| format!("cannot replace {}", folder.display()))?;
    }
    fs::create_dir_all(folder).with_context(|| format!("cannot write {}", folder.display()))?;
    Ok(folder.to_owned())
}

/// The style sheet and the scripts of all pages, by the names that the template has for them and their own, which hold a
/// hash of the content.
fn write_assets(out: &Path) -> Result<Vec<(&'static str, String)>> {
    let files = [
        ("book.css", style("book/book.css")? + &read_static("book/lesson.css")? + &read_static("book/laboratory.css")?),
        ("early.js", read_static("book/early.js")?),
        ("book.js", read_static("book/book.js")? + &read_static("book/knob.js")? + &read_static("book/laboratory.js")?),
        ("choose.js", read_static("book/choose.js")?),
    ];
    write_all_hashed(out, &files)
}

/// The style sheet of pages: the tokens, what all have in common, and `own`.
///
/// # Errors
/// The file that cannot be read.
pub fn style(own: &str) -> Result<String> {
    ["styles/tokens.css", "header/header.css", "styles/pages.css", own].map(read_static).into_iter().collect()
}

/// A file below `static`.
///
/// # Errors
/// It cannot be read.
pub fn read_static(file: &str) -> Result<String> {
    fs::read_to_string(static_folder().join(file)).with_context(|| file.to_owned())
}

/// Writes files under names with a hash of their content, and tells each name beside the plain one.
///
/// # Errors
/// One cannot be written.
pub fn write_all_hashed(out: &Path, files: &[(&'static str, String)]) -> Result<Vec<(&'static str, String)>> {
    files.iter().map(|(name, content)| Ok((*name, write_hashed(out, name, content)?))).collect()
}

fn write_hashed(out: &Path, name: &str, content: &str) -> Result<String> {
    let mut hasher = DefaultHasher::new();
    hasher.write(content.as_bytes());
    let (stem, ending) = name.split_once('.').unwrap_or_default();
    let hashed = format!("{stem}-{:016x}.{ending}", hasher.finish());
    fs::write(out.join(&hashed), content)?;
    Ok(hashed)
}

/// The page with the shared files by their own names.
pub fn link_assets(page: &str, shared: &[(&str, String)]) -> String {
    let put = |page: String, (name, hashed): &(&str, String)| {
        page.replace(&format!("]]book/{name}\""), &format!("]]book/{hashed}\""))
    };
    shared.iter().fold(page.to_owned(), put)
}

/// How the template loads the element that wakes figures up.
const ELEMENT: &str = "<script src=\"[[root]]figure.js\" type=\"module\"></script>\n";

/// Has mdBook write the pages; tells what is in them.
fn render(book: &Book, out: &Path, chapters: Chapters, runs: &RunCache, lang: Lang) -> Result<Chapters> {
    let mut config = Config::default();
    config.book.title = Some(format!("Switchyard · {}", book.place.name(lang)));
    config.book.description = Some(book.translate(lang, "tagline").to_owned());
    config.book.language = Some(lang.tag().to_owned());
    config.book.src = Path::new(book.source_folder).join(folder_of(lang));
    config.build.build_dir = out.to_owned();
    config.build.create_missing = false;
    config.build.use_default_preprocessors = false;
    config.set("output.html.theme", "book")?;
    config.set("output.html.input-404", "")?;
    config.set("output.html.no-section-label", true)?;
    config.set("output.html.smart-punctuation", false)?;
    // Else mdBook gives Rust code another tag, for a button that runs it on a foreign host.
    config.set("output.html.playground.runnable", false)?;
    config.set("output.html.print.enable", book.is_printable)?;
    // Chapters come from wherever the book has them from, not from a folder.
    let mut made = MDBook::load_with_config_and_summary(static_folder(), config, Default::default())?;
    made.book = chapters;
    let mut outcome = Ok(());
    made.book.for_each_chapter_mut(|chapter| {
        let key = stem(chapter);
        match expand(&key, &links::to_site(book, &chapter.content), runs, lang) {
            Ok(text) => chapter.content = text,
            Err(error) if outcome.is_ok() => outcome = Err(error.context(format!("{key}.md"))),
            Err(_) => {}
        }
    });
    outcome?;
    made.build()?;
    Ok(made.book)
}

/// The name of a chapter's file without its ending.
fn stem(chapter: &Chapter) -> String {
    chapter.path.as_ref().and_then(|path| path.file_stem()).unwrap_or_default().to_string_lossy().into_owned()
}

/// Takes away what mdBook writes beside the pages.
fn prune(out: &Path) -> Result<()> {
    for entry in fs::read_dir(out)? {
        let path = entry?.path();
        let page = path.extension().is_some_and(|ending| ending == "html") && !path.ends_with("toc.html");
        if path.is_dir() {
            fs::remove_dir_all(&path)?
        } else if !page {
            fs::remove_file(&path)?
        }
    }
    Ok(())
}

/// Puts words, names of files and the present chapter into the pages, and writes what the search reads.
fn finish(book: &Book, out: &Path, made: &Chapters, shared: &[(&str, String)], lang: Lang) -> Result<()> {
    // The element that wakes figures up is made beside this.
    let element = static_folder().join("scripts/figure.js").is_file();
    let old_anchors = (book.place == Place::Lessons).then(|| read_static(learn::anchors::LIST)).transpose()?;
    let mut found = Vec::new();
    let mut files: Vec<_> =
        fs::read_dir(out)?.map(|entry| entry.map(|entry| entry.path())).collect::<Result<_, _>>()?;
    files.sort();
    for path in files {
        let file = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let mut page = link_assets(&fs::read_to_string(&path)?, shared);
        page = page.replace("[[toc]]", &contents::list(&made.items, &file));
        page = page.replace("[[header]]", &frame::header(Some(book.place), lang, "../[[other-folder]]/[[file]]"));
        let print = if book.is_printable { contents::PRINT } else { "" };
        page = page.replace("[[print-link]]", print);
        if let Some(list) = &old_anchors {
            page = learn::anchors::add_old_anchors(list, &format!("{}/{file}", folder_of(lang)), page);
        }
        if !element {
            page = page.replace(ELEMENT, "");
        }
        if page.contains("class=\"english-only\"") {
            page = page.replace("<main ", "<main lang=\"en\" ");
        }
        // Long lines of code and wide tables scroll, with keys too.
        page = page.replace("<pre>", "<pre tabindex=\"0\">");
        page = page.replace("<div class=\"table-wrapper\">", "<div class=\"table-wrapper\" tabindex=\"0\">");
        page =
            if file == "print.html" { print::page(&page).replace(ELEMENT, "") } else { print::dedup_run_links(&page) };
        for (name, english, chinese) in book.translations.iter().chain(&WORDS) {
            page = page.replace(&format!("[[{name}]]"), lang.pick(english, chinese));
        }
        page = page.replace("[[other-lang]]", lang.other().tag()).replace("[[other-folder]]", folder_of(lang.other()));
        page = page
            .replace("[[root]]", &book.root_path())
            .replace("[[file]]", &file)
            .replace("[[folder]]", folder_of(lang));
        let left = page.split("[[").skip(1).filter_map(|part| part.split_once("]]")).map(|(word, _)| word);
        let unknown = left.into_iter().find(|word| word.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-'));
        ensure!(unknown.is_none(), "{file}: the template has an unknown word: {unknown:?}");
        if file != "print.html" {
            found.extend(sections(&file, &page));
        }
        fs::write(&path, csp::add_style_hashes(&page).with_context(|| file.clone())?)?;
    }
    Ok(fs::write(out.join("search.json"), serde_json::to_vec(&found)?)?)
}
