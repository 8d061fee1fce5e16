//! The playground's page out of `static/index.html`, as trunk reads it: what is marked `data-trunk` becomes a file of the
//! site with a hash in its name, or a part of the page. So the same page is served by trunk, where it is installed, and
//! needs nothing that is not. All style sheets become one file: one request, and a third less when packed.

use std::{fs, path::Path};

use anyhow::{Context, Result, bail, ensure};

use xtask::files::hash;

use crate::minify::{minify_css, minify_script, strip_comments};
use crate::playground::WrittenProgram;

/// Where the page and its files are.
const SOURCES: &str = "static";
/// How an element says that it is for the bundler.
const MARK: &str = "data-trunk";
/// What trunk replaces by a nonce of its own server. A static site has the same for every visitor, so that it would protect
/// from nothing; it needs none, as all its scripts are files.
const NONCE: &str = " 'nonce-{{NONCE}}'";
/// The folder of the scripts that load the program. Trunk copies it; here they become one file.
const LOADER: &str = "loader";
/// Where the loader names the decoder of packed programs.
const NO_UNPACKER: &str = "const UNPACKER = \"\";";
/// Where the page says how its background worker is started.
const WORKER: &str = "\"./switchyard-engine_loader.js\"";

/// The page, with its files written into `site`. `worker` is what the names of the engine's files begin with.
///
/// # Errors
/// When a file is missing, or the page has something for trunk that is not known here.
pub fn write(
    root: &Path,
    site: &Path,
    program: &WrittenProgram,
    worker: &str,
    unpacker: Option<&str>,
) -> Result<String> {
    let WrittenProgram { name: program, bytes } = program;
    let sources = root.join(SOURCES);
    let read = |file: &str| fs::read_to_string(sources.join(file)).with_context(|| format!("cannot read {file}"));
    let put_as = |file: &str, content: String| -> Result<String> {
        let (stem, ending) = base_name(file).rsplit_once('.').context("a file has an ending")?;
        let name = format!("{stem}-{}.{ending}", hash(&[content.as_bytes()]));
        fs::write(site.join(&name), content)?;
        Ok(name)
    };
    let put = |file: &str| put_as(file, read(file)?);
    let start = put_as("start.js", loader(root, &["unpack.js", "download.js", "waiting.js", "start.js"], unpacker)?)?;
    let mut styles = String::new();
    let page = replace_marked(&read("index.html")?, |tag| {
        let file = || attribute(tag, "href").with_context(|| format!("{tag} names no file"));
        Ok(match (attribute(tag, "rel"), attribute(tag, "src")) {
            (Some("css"), _) => {
                styles += &minify_css(&read(file()?)?);
                String::new()
            }
            (Some("icon"), _) => format!("<link rel=\"icon\" href=\"./{}\"/>", put(file()?)?),
            (Some("copy-dir"), _) if file()? == LOADER => String::new(),
            (Some("copy-file"), _) => {
                fs::copy(sources.join(file()?), site.join(base_name(file()?))).map(|_| String::new())?
            }
            (Some("rust"), _) if attribute(tag, "data-type") == Some("worker") => String::new(),
            (Some("rust"), _) => format!(
                "<script type=\"module\" src=\"./{start}\" data-script=\"./{program}.js\" data-wasm=\"./{program}_bg.wasm\" \
                 data-bytes=\"{bytes}\" data-gallery></script>"
            ),
            (None, Some(script)) => {
                format!("<script src=\"./{}\"></script>", put_as(script, minify_script(&read(script)?))?)
            }
            _ => bail!("static/index.html has something for trunk that `cargo xtask` does not know: {tag}"),
        })
    })?;
    for there in [NONCE, WORKER, "</head>"] {
        ensure!(page.matches(there).count() == 1, "static/index.html has no {there}, or more than one");
    }
    let styles = put_as("playground.css", styles)?;
    // Chromium does not look past a script in a page whose policy is a meta element: what the first paint needs is asked for before.
    let early = format!(
        "<link rel=\"preload\" href=\"./{styles}\" as=\"style\"><link rel=\"modulepreload\" href=\"./{start}\"><script"
    );
    let page = minify_script(&strip_comments(&page, "<!--", "-->"))
        .replace(NONCE, "")
        .replace(WORKER, &format!("\"./{worker}_loader.js\""));
    Ok(page
        .replacen("<script", &early, 1)
        .replace("</head>", &format!("<link rel=\"stylesheet\" href=\"./{styles}\"/></head>")))
}

/// Modules of the loader as one script, without their imports and exports: each request takes a round trip.
///
/// # Errors
/// When one is missing.
pub fn loader(root: &Path, modules: &[&str], unpacker: Option<&str>) -> Result<String> {
    let mut script = String::new();
    for name in modules {
        let module = fs::read_to_string(root.join(SOURCES).join(LOADER).join(name)).context(name.to_string())?;
        for line in
            minify_script(&strip_comments(&module, "/**", "*/")).lines().filter(|line| !line.starts_with("import "))
        {
            script.extend([line.trim_start_matches("export "), "\n"]);
        }
    }
    ensure!(script.contains(NO_UNPACKER), "the loader has no {NO_UNPACKER}");
    Ok(script.replace(NO_UNPACKER, &format!("const UNPACKER = \"{}\";", unpacker.unwrap_or_default())))
}

fn base_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// The page with something else in the place of each marked element.
fn replace_marked(page: &str, mut by: impl FnMut(&str) -> Result<String>) -> Result<String> {
    let mut out = String::new();
    let mut rest = page;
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
    fn marked_elements_are_replaced_with_all_that_they_are() -> Result<()> {
        let page = "<a>\n<link\n  data-trunk\n  rel=\"css\" data-href=\"x\"\n  href=\"a.css\" /><script data-trunk src=\"b.js\"></script><p>";
        let mut seen = Vec::new();
        let made = replace_marked(page, |tag| {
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
        let page = write(root, &site, &WrittenProgram { name: "program-0a".to_owned(), bytes: 7 }, "worker-0b", None)?;
        for there in ["data-bytes=\"7\"", "\"./worker-0b_loader.js\"", "data-wasm=\"./program-0a_bg.wasm\""] {
            assert!(page.contains(there), "{there}");
        }
        assert!(!page.contains(MARK));
        assert!(!page.contains("nonce"));
        assert!(!page.contains("{{"));
        assert!(page.find("start-") < page.find("<script"));
        let named = crate::sizes::blocking_files(&page);
        assert!(named.len() == 3, "{named:?}");
        assert!(named.iter().all(|file| site.join(file).is_file()), "{named:?}");
        Ok(fs::remove_dir_all(site)?)
    }
}
