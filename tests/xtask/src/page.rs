//! The playground's page out of `static/index.html`, as trunk reads it: what is marked `data-trunk` becomes a file of the
//! site with a hash in its name, or a part of the page. So the same page is served by trunk, where it is installed, and
//! needs nothing that is not. All style sheets become one file: one request, and a third less when packed. Where
//! the program is in parts, sheets that are marked `data-later` come within the part that shows what they are about.

use std::{
    fs,
    hash::{DefaultHasher, Hasher as _},
    path::Path,
};

use anyhow::{Context, Result, bail, ensure};

use crate::shorten::trimmed;

/// Where the page and its files are.
const SOURCES: &str = "static";
/// How an element says that it is for the bundler.
const MARK: &str = "data-trunk";
/// How a style sheet says that no first view needs it.
const LATER: &str = " data-later";
/// What trunk replaces by a nonce of its own server. A static site has the same for every visitor, so that it would protect
/// from nothing; it needs none, as all its scripts are files.
const NONCE: &str = " 'nonce-{{NONCE}}'";
/// What starts the program where trunk has built it; here [`crate::playground`] writes a script for that.
const TRUNK_START: &str = "trunk.js";
/// Where the page says how its background worker is started.
const WORKER: &str = "\"./switchyard-worker_loader.js\"";

/// Which style sheets the page links to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sheets {
    /// All.
    All,
    /// Those of a first view: the program brings [`later_styles`].
    First,
}

/// The page, with its files written into `site`. `program` and `worker` are what the names of their files begin with.
///
/// # Errors
/// When a file is missing, or the page has something for trunk that is not known here.
pub fn write(root: &Path, site: &Path, program: &str, worker: &str, sheets: Sheets) -> Result<String> {
    let sources = root.join(SOURCES);
    let read = |file: &str| fs::read_to_string(sources.join(file)).with_context(|| format!("cannot read {file}"));
    let put_as = |file: &str, content: String| -> Result<String> {
        let (stem, ending) = file.rsplit_once('.').context("a file has an ending")?;
        let name = format!("{stem}-{}.{ending}", hash(&[content.as_bytes()]));
        fs::write(site.join(&name), content)?;
        Ok(name)
    };
    let put = |file: &str| put_as(file, read(file)?);
    let mut styles = String::new();
    let page = replaced(&read("index.html")?, |tag| {
        let file = || attribute(tag, "href").with_context(|| format!("{tag} names no file"));
        Ok(match (attribute(tag, "rel"), attribute(tag, "src")) {
            (Some("css"), _) if sheets == Sheets::First && tag.contains(LATER) => String::new(),
            (Some("css"), _) => {
                styles += &stripped(&read(file()?)?);
                String::new()
            }
            (Some("icon"), _) => format!("<link rel=\"icon\" href=\"./{}\"/>", put(file()?)?),
            (Some("copy-file"), _) if file()? == TRUNK_START => String::new(),
            (Some("copy-file"), _) => fs::copy(sources.join(file()?), site.join(file()?)).map(|_| String::new())?,
            (Some("rust"), _) if attribute(tag, "data-type") == Some("worker") => String::new(),
            (Some("rust"), _) => format!("<script type=\"module\" src=\"./{program}_start.js\"></script>"),
            (None, Some(script)) => format!("<script src=\"./{}\"></script>", put_as(script, trimmed(&read(script)?))?),
            _ => bail!("static/index.html has something for trunk that `cargo xtask` does not know: {tag}"),
        })
    })?;
    for there in [NONCE, WORKER, "</head>"] {
        ensure!(page.matches(there).count() == 1, "static/index.html has no {there}, or more than one");
    }
    let styles = put_as("playground.css", styles)?;
    // Chromium does not look past a script in a page whose policy is a meta element: what is large is asked for before them.
    let early = format!(
        "<link rel=\"preload\" href=\"./{styles}\" as=\"style\">\
        <link rel=\"modulepreload\" href=\"./{program}.js\" crossorigin=\"anonymous\">\
        <link rel=\"preload\" href=\"./{program}_bg.wasm\" crossorigin=\"anonymous\" as=\"fetch\" type=\"application/wasm\"><script"
    );
    let page = trimmed(&without(&page, "<!--", "-->"))
        .replace(NONCE, "")
        .replace(WORKER, &format!("\"./{worker}_loader.js\""));
    Ok(page
        .replacen("<script", &early, 1)
        .replace("</head>", &format!("<link rel=\"stylesheet\" href=\"./{styles}\"/></head>")))
}

/// The sheets from the first that is marked as later on. Those among them that the page has already are repeated, so that the
/// same rules win as in one file.
///
/// # Errors
/// When a file is missing.
pub fn later_styles(root: &Path) -> Result<String> {
    let read =
        |file: &str| fs::read_to_string(root.join(SOURCES).join(file)).with_context(|| format!("cannot read {file}"));
    let page = read("index.html")?;
    let sheets =
        page.split('<').filter(|tag| attribute(tag, "rel") == Some("css")).skip_while(|tag| !tag.contains(LATER));
    sheets.map(|tag| Ok(stripped(&read(attribute(tag, "href").context("a sheet names its file")?)?))).collect()
}

/// A text without its comments.
fn without(text: &str, opening: &str, closing: &str) -> String {
    text.split(closing).map(|part| part.split_once(opening).map_or(part, |(code, _)| code)).collect()
}

/// A style sheet without comments, indentation and the spaces around punctuation. No string in the page's sheets has any of these.
#[must_use]
pub fn stripped(sheet: &str) -> String {
    let code = without(sheet, "/*", "*/");
    let lines = code.lines().map(str::trim).filter(|line| !line.is_empty()).flat_map(|line| [line, "\n"]).collect();
    let tight = [("; }", "}"), (" { ", "{"), ("; ", ";"), (": ", ":"), (", ", ","), (" {\n", "{"), ("}\n", "}")];
    tight.into_iter().fold(lines, |sheet: String, (wide, narrow)| sheet.replace(wide, narrow))
}

/// What stands in names for the content of files.
#[must_use]
pub fn hash(contents: &[&[u8]]) -> String {
    let mut hasher = DefaultHasher::new();
    contents.iter().for_each(|content| hasher.write(content));
    format!("{:016x}", hasher.finish())
}

/// The page with something else in the place of each marked element.
fn replaced(page: &str, mut by: impl FnMut(&str) -> Result<String>) -> Result<String> {
    let (mut out, mut rest) = (String::new(), page);
    while let Some(mark) = rest.find(MARK) {
        let start = rest[..mark].rfind('<').context("an element begins before its attributes")?;
        let end = mark + rest[mark..].find('>').context("an element has an end")? + 1;
        out += &rest[..start];
        out += &by(&rest[start..end])?;
        rest = &rest[end..];
        rest = rest.strip_prefix("</script>").unwrap_or(rest);
    }
    Ok(out + rest)
}

/// The value of an attribute of a tag.
#[must_use]
pub fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    let opening = format!("{name}=\"");
    let own = |(at, _): &(usize, &str)| tag[..*at].ends_with(char::is_whitespace);
    let (at, _) = tag.match_indices(&opening).find(own)?;
    tag[at + opening.len()..].split('"').next()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_style_sheet_loses_its_comments_and_keeps_the_spaces_that_count() {
        assert_eq!(
            stripped("/* A\n b. */\na\n  b :is(c, d) { top: calc(1px + 2px); left: 0; } /* C. */\n"),
            "a\nb :is(c,d){top:calc(1px + 2px);left:0}"
        );
    }

    #[test]
    fn marked_elements_are_replaced_with_all_that_they_are() -> Result<()> {
        let page = "<a>\n<link\n  data-trunk\n  rel=\"css\" data-href=\"x\"\n  href=\"a.css\" /><script data-trunk src=\"b.js\"></script><p>";
        let mut seen = Vec::new();
        let made = replaced(page, |tag| {
            seen.push(
                [attribute(tag, "rel"), attribute(tag, "href"), attribute(tag, "src")].map(|it| it.map(str::to_owned)),
            );
            Ok("!".to_owned())
        })?;
        assert_eq!(made, "<a>\n!!<p>");
        let told = |text: &str| Some(text.to_owned());
        assert_eq!(seen, [[told("css"), told("a.css"), None], [None, None, told("b.js")]]);
        Ok(())
    }

    #[test]
    fn the_page_names_its_files_and_nothing_is_left_for_trunk() -> Result<()> {
        let site = std::env::temp_dir().join(format!("switchyard-page-{}", std::process::id()));
        fs::create_dir_all(&site)?;
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).context("the workspace")?;
        let page = write(root, &site, "program-0a", "worker-0b", Sheets::All)?;
        for there in ["src=\"./program-0a_start.js\"", "\"./worker-0b_loader.js\"", "href=\"./program-0a_bg.wasm\""] {
            assert!(page.contains(there), "{there}");
        }
        assert!(!page.contains(MARK) && !page.contains("nonce") && !page.contains("{{"));
        assert!(page.find("_bg.wasm") < page.find("<script"));
        let named = crate::sizes::painted_with(&page);
        assert!(named.len() == 3 && named.iter().all(|file| site.join(file).is_file()), "{named:?}");
        Ok(fs::remove_dir_all(site)?)
    }

    #[test]
    fn a_first_view_and_the_later_styles_have_all_rules_and_end_alike() -> Result<()> {
        let site = std::env::temp_dir().join(format!("switchyard-sheets-{}", std::process::id()));
        fs::create_dir_all(&site)?;
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).context("the workspace")?;
        let linked = |sheets| {
            let named = crate::sizes::painted_with(&write(root, &site, "program", "worker", sheets)?);
            anyhow::Ok(fs::read_to_string(site.join(&named[2]))?)
        };
        let (all, first, later) = (linked(Sheets::All)?, linked(Sheets::First)?, later_styles(root)?);
        let before = all.strip_suffix(&later).context("the later styles are the end of all")?;
        assert!(first.starts_with(before) && first.contains(".still-page{"));
        assert!(later.contains(".racer{") && !first.contains(".racer{") && !later.contains(".logo{"));
        Ok(fs::remove_dir_all(site)?)
    }
}
