//! Download sizes: every file of the site, raw and compressed as a static host would send it.
//!
//! A program's size varies with the machine, the compiler's settings and `wasm-opt`, so a budget is set at least 3 % above it.

use std::{collections::BTreeSet, fs, io::Write, path::Path};

use anyhow::{Context, Result};

pub use flate2::Compression;
use xtask::{
    files::files,
    programs::{Program, SCRIPT},
    site::{SHOTS, first_paint_budget},
};

use crate::{lab, packed, page::attribute, pages::PLAIN_SCRIPT, single};

/// The most that the playground's program may weigh as it is sent: packed, with its decoder and its script in gzip.
const PLAYGROUND_MAX: usize = 2_150_000;
/// The same for the engine: the simulation, the importers, the checkers, the explorer and the pictures.
const ENGINE_MAX: usize = 2_210_000;
/// The most that the wasm and script of the ES module may weigh together, in gzip: all of the simulation and the exercises, as
/// in the background worker, and what makes objects of them. A page fetches it when it wants a simulation, not before.
const MODULE_MAX: usize = 2_065_000;
/// The most that the program of the laboratory's page may weigh, in gzip. It holds nothing of the simulation.
const LAB_PAGE_MAX: usize = 185_000;
/// The same for the interpreter of scripted policies, which is fetched only for a script.
const INTERPRETER_MAX: usize = 360_000;
/// The most that the script of the figure element may weigh, in gzip.
const ELEMENT_MAX: usize = 6_000;
/// The most that a figure in one file may weigh before its run is filled in, in gzip, with the interpreter.
const SINGLE_FILE_MAX: usize = 2_600_000;
/// What a page fetches of the ES module.
pub const MODULE_FILES: [&str; 2] = ["module/switchyard.js", "module/switchyard_bg.wasm"];
/// A folder with more pages than this is one line of the table, and the heaviest of its pages stands for all.
const PAGES_LISTED: usize = 12;
/// Files that compress badly are listed as they are.
const PACKED: [&str; 7] = ["lzma2", "png", "jpg", "webp", "woff2", "gz", "br"];

/// The measured files, in the order of their names.
pub struct Sizes {
    rows: Vec<Row>,
    /// For each page: what its first paint takes.
    paints: Vec<Row>,
}

#[derive(Clone)]
struct Row {
    name: String,
    raw: usize,
    gzip: usize,
    brotli: usize,
}

impl Sizes {
    /// Measures every file of the site in a folder.
    pub fn measure(folder: &Path) -> Result<Self> {
        let mut rows = Vec::new();
        let mut pages = Vec::new();
        for file in files(folder)? {
            if file.starts_with(folder.join(SHOTS)) {
                continue;
            }
            let content = fs::read(&file).with_context(|| format!("cannot read {}", file.display()))?;
            if file.extension().is_some_and(|ending| ending == "html") {
                pages.push((rows.len(), blocking_files(&String::from_utf8_lossy(&content))));
            }
            let packed = file.extension().is_some_and(|ending| PACKED.iter().any(|packed| ending == *packed));
            rows.push(Row {
                name: file.strip_prefix(folder)?.to_string_lossy().replace('\\', "/"),
                raw: content.len(),
                gzip: if packed { content.len() } else { gzip_size(&content)? },
                brotli: if packed { content.len() } else { brotli_size(&content)? },
            });
        }
        let paints = pages.into_iter().map(|(page, needs)| {
            let page: &Row = &rows[page];
            let folder = page.name.rsplit_once('/').map_or("", |(folder, _)| folder);
            let needs: Vec<_> = needs.iter().map(|need| resolve_path(folder, need)).collect();
            let name = format!("{PAINT}{}", page.name);
            sum(&rows, name, |row| row.name == page.name || needs.contains(&row.name))
        });
        let paints = paints.collect();
        Ok(Self { rows, paints })
    }

    /// One line a file, a line for all, and a line with its budget for the playground and for each page. Where a folder has
    /// many pages, a line for all of them and for the heaviest.
    pub fn table(&self) -> String {
        let names = self.rows.iter().chain(&self.paints).map(|row| row.name.len());
        let width = names.max().unwrap_or(0).max(24);
        let mut table = format!("{:width$}  {:>9}  {:>9}  {:>9}", "size in kB", "raw", "gzip", "brotli");
        let mut line = |row: &Row| {
            let [raw, gzip, brotli] = [row.raw, row.gzip, row.brotli].map(kilobytes);
            table += &format!("\n{:width$}  {raw:>9}  {gzip:>9}  {brotli:>9}", row.name);
        };
        self.rows.iter().filter(|row| self.collapsed_folder(&row.name).is_none()).for_each(&mut line);
        let crowds: BTreeSet<_> = self.rows.iter().filter_map(|row| self.collapsed_folder(&row.name)).collect();
        for folder in crowds {
            let pages = |row: &Row| self.collapsed_folder(&row.name) == Some(folder);
            let count = self.rows.iter().filter(|row| pages(row)).count();
            line(&sum(&self.rows, format!("{folder}/, {count} pages"), pages));
        }
        line(&sum(&self.rows, "all files".to_owned(), |_| true));
        let mut budgets = self.budgets();
        let heaviest = |folder: &str| {
            let gzip = self
                .paints
                .iter()
                .filter(|row| self.collapsed_folder(page_of(row)) == Some(folder))
                .map(|row| row.gzip);
            gzip.max().unwrap_or_default()
        };
        budgets
            .retain(|(row, _)| self.collapsed_folder(page_of(row)).is_none_or(|folder| row.gzip == heaviest(folder)));
        for (row, budget) in budgets {
            let [raw, gzip, brotli, budget] = [row.raw, row.gzip, row.brotli, budget].map(kilobytes);
            table += &format!("\n{:width$}  {raw:>9}  {gzip:>9}  {brotli:>9}  of {budget}", row.name);
        }
        table
    }

    /// The folder of a page, when it has too many of them to list.
    fn collapsed_folder<'a>(&self, name: &'a str) -> Option<&'a str> {
        let folder_of =
            |name: &'a str| name.strip_suffix(".html").and_then(|name| name.rsplit_once('/')).map(|(folder, _)| folder);
        let folder = folder_of(name)?;
        let inside = |row: &&Row| {
            row.name.strip_prefix(folder).is_some_and(|rest| rest.rfind('/') == Some(0) && rest.ends_with(".html"))
        };
        (self.rows.iter().filter(inside).count() > PAGES_LISTED).then_some(folder)
    }

    /// What is over its budget, in sentences.
    pub fn budget_violations(&self) -> Vec<String> {
        let over = self.budgets().into_iter().filter(|(row, budget)| row.gzip > *budget);
        let told = |(row, budget): (Row, usize)| {
            format!("{}: {} kB in gzip, where {} are allowed", row.name, kilobytes(row.gzip), kilobytes(budget))
        };
        over.map(told).collect()
    }

    /// What has a budget, with it.
    fn budgets(&self) -> Vec<(Row, usize)> {
        let has = |name: String| self.rows.iter().any(|row| row.name == name);
        let program = |name: &str, stem: &str| {
            let is_packed =
                self.rows.iter().any(|row| row.name.starts_with(stem) && packed::is_packing_output(&row.name));
            let is_sent = |name: &str| !name.ends_with(SCRIPT) && !has(format!("{name}{}", packed::EXTENSION));
            sum(&self.rows, name.to_owned(), |row| {
                row.name.starts_with(stem) && is_sent(&row.name)
                    || is_packed && row.name.starts_with(packed::UNPACKER_PREFIX)
            })
        };
        let module = sum(&self.rows, "module wasm and js".to_owned(), |row| MODULE_FILES.contains(&&*row.name));
        let paints = self.paints.iter().map(|row| (row.clone(), first_paint_budget(page_of(row))));
        let element = sum(&self.rows, "embed script".to_owned(), |row| row.name == PLAIN_SCRIPT);
        let is_interpreter = |row: &Row| row.name.ends_with(SCRIPT) && !row.name.contains('/');
        let interpreter = sum(&self.rows, "interpreter of scripts".to_owned(), is_interpreter);
        let single = sum(&self.rows, "figure in one file".to_owned(), |row| row.name == single::TEMPLATE);
        [
            (program("playground", Program::Page.package()), PLAYGROUND_MAX),
            (program("laboratory", &[lab::FOLDER, lab::PAGE_PREFIX].concat()), LAB_PAGE_MAX),
            (program("engine", Program::Engine.package()), ENGINE_MAX),
            (module, MODULE_MAX),
            (interpreter, INTERPRETER_MAX),
            (element, ELEMENT_MAX),
            (single, SINGLE_FILE_MAX),
        ]
        .into_iter()
        .chain(paints)
        .collect()
    }
}

/// How the line for a page's first paint begins.
const PAINT: &str = "first paint of ";

/// The page that a line is about.
fn page_of(row: &Row) -> &str {
    row.name.strip_prefix(PAINT).unwrap_or(&row.name)
}

fn sum(rows: &[Row], name: String, counts: impl Fn(&Row) -> bool) -> Row {
    let none = Row { name, raw: 0, gzip: 0, brotli: 0 };
    rows.iter().filter(|row| counts(row)).fold(none, |sum, row| Row {
        raw: sum.raw + row.raw,
        gzip: sum.gzip + row.gzip,
        brotli: sum.brotli + row.brotli,
        ..sum
    })
}

/// The files that a page waits for before it is painted, as it names them: styles, and scripts that are no modules.
pub fn blocking_files(page: &str) -> Vec<String> {
    let tags = page.split('<').filter_map(|rest| rest.split_once('>')).map(|(tag, _)| tag);
    tags.filter_map(blocking_url).map(str::to_owned).collect()
}

fn blocking_url(tag: &str) -> Option<&str> {
    match tag.split_whitespace().next()? {
        "link" if attribute(tag, "rel") == Some("stylesheet") => attribute(tag, "href"),
        "script" if attribute(tag, "type") != Some("module") => attribute(tag, "src"),
        _ => None,
    }
}

/// The file that a page in `folder` calls `path`.
pub fn resolve_path(folder: &str, path: &str) -> String {
    let mut parts: Vec<_> = folder.split('/').filter(|part| !part.is_empty()).collect();
    for part in path.split('/') {
        match part {
            "." | "" => {}
            ".." => drop(parts.pop()),
            part => parts.push(part),
        }
    }
    parts.join("/")
}

/// How many bytes a static host sends.
pub fn gzip_size(content: &[u8]) -> Result<usize> {
    Ok(gzipped(content, Compression::best())?.len())
}

/// The content in gzip.
pub fn gzipped(content: &[u8], level: Compression) -> Result<Vec<u8>> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), level);
    encoder.write_all(content)?;
    Ok(encoder.finish()?)
}

fn brotli_size(content: &[u8]) -> Result<usize> {
    let parameters = brotli::enc::BrotliEncoderParams { quality: 9, ..Default::default() };
    let mut packed = Vec::new();
    brotli::BrotliCompress(&mut &*content, &mut packed, &parameters)?;
    Ok(packed.len())
}

fn kilobytes(bytes: usize) -> String {
    format!("{:.1}", bytes as f64 / 1000.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(name: &str, raw: usize, gzip: usize, brotli: usize) -> Row {
        Row { name: name.to_owned(), raw, gzip, brotli }
    }

    #[test]
    fn the_table_sums_what_has_a_budget() {
        let rows = vec![
            row("index.html", 2_000, 900, 800),
            row("switchyard-engine-0a1b.wasm", 900_000, 300_000, 250_000),
            row("switchyard-web-0a1b.js", 40_000, 10_000, 9_000),
            row("switchyard-web-0a1b_bg.wasm", 900_000, 330_000, 280_000),
            row("switchyard-web-0a1b_bg.wasm.lzma2", 240_000, 240_000, 240_000),
            row("unpack-2c3d.wasm", 20_000, 10_000, 9_000),
        ];
        let paint = sum(&rows, "first paint of index.html".to_owned(), |row| row.name == "index.html");
        let mut sizes = Sizes { rows, paints: vec![paint] };
        let table = sizes.table();
        let lines: Vec<_> = table.lines().map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ")).collect();
        let expected = [
            "size in kB raw gzip brotli".to_owned(),
            "switchyard-web-0a1b.js 40.0 10.0 9.0".to_owned(),
            "all files 2102.0 890.9 788.8".to_owned(),
            format!("playground 300.0 260.0 258.0 of {}", kilobytes(PLAYGROUND_MAX)),
            format!("engine 900.0 300.0 250.0 of {}", kilobytes(ENGINE_MAX)),
            format!("laboratory 0.0 0.0 0.0 of {}", kilobytes(LAB_PAGE_MAX)),
            "first paint of index.html 2.0 0.9 0.8 of 60.0".to_owned(),
        ];
        assert!(expected.iter().all(|line| lines.contains(line)), "{table}");
        assert!(lines.len() == 16, "{table}");
        assert!(sizes.budget_violations().is_empty());
        sizes.rows.push(row("switchyard-web-0a1b_more.js", 1, PLAYGROUND_MAX - 259_999, 1));
        sizes.paints[0].gzip = 60_001;
        assert_eq!(sizes.budget_violations().len(), 2, "{:?}", sizes.budget_violations());
        assert!(
            sizes.budget_violations()[0].starts_with(&format!("playground: {} kB in gzip", kilobytes(PLAYGROUND_MAX))),
            "{:?}",
            sizes.budget_violations()
        );
    }

    #[test]
    fn many_pages_of_a_folder_are_one_line_and_the_heaviest() {
        let mut rows: Vec<_> =
            (0..20).map(|page| row(&format!("book/en/p{page}.html"), 2_000, 1_000 + page, 900)).collect();
        rows.push(row("book/en/search.json", 500, 400, 300));
        rows.push(row("book/index.html", 300, 200, 100));
        let paints = rows.iter().filter(|row| row.name.ends_with("html"));
        let paints = paints.map(|page| Row { name: format!("{PAINT}{}", page.name), ..page.clone() }).collect();
        let mut sizes = Sizes { rows, paints };
        let table = sizes.table();
        let told: Vec<_> = table.lines().skip(1).map(|line| line.split("  ").next().unwrap_or_default()).collect();
        let expected = ["book/en/search.json", "book/index.html", "book/en/, 20 pages", "all files"];
        assert_eq!(told[..4], expected);
        assert_eq!(told[told.len() - 2..], ["first paint of book/en/p19.html", "first paint of book/index.html"]);
        sizes.paints[3].gzip = 60_001;
        assert_eq!(sizes.budget_violations().len(), 1, "each page has its budget all the same");
    }

    #[test]
    fn a_page_waits_for_its_styles_and_for_scripts_that_are_no_modules() {
        let page = r#"<head><script src="./boot.js"></script><link rel="stylesheet" href="../base.css"/>
            <link rel="preload" href="./big.wasm"><script type="module" src="./start.js"></script><script>let a;</script>"#;
        assert_eq!(blocking_files(page), ["./boot.js", "../base.css"]);
        assert_eq!(resolve_path("learn/en", "../base.css"), "learn/base.css");
        assert_eq!(resolve_path("", "./boot.js"), "boot.js");
    }

    #[test]
    fn compressed_text_is_smaller() -> Result<()> {
        let text = "switchyard ".repeat(100);
        assert!(gzip_size(text.as_bytes())? < 60);
        assert!(brotli_size(text.as_bytes())? < 60);
        Ok(())
    }
}
