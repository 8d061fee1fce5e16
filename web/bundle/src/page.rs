//! Builds the playground's page from `static/index.html`, following Trunk's conventions: each
//! element marked `data-trunk` becomes a content-hashed file or a part of the page. Trunk can
//! therefore serve the same source, but is not required. All style sheets are merged into one file,
//! which takes one request and is a third smaller when compressed.

use std::{fs, path::Path};

use anyhow::{Context, Result, bail, ensure};

use xtask::files::content_hash;
use xtask::minify::{minify_css, minify_script, strip_comments};

use crate::playground::WrittenProgram;

/// The folder with the page and its assets.
const SOURCES: &str = "static";
/// The attribute that marks an element for the bundler.
const TRUNK_ATTRIBUTE: &str = "data-trunk";
/// The placeholder that Trunk's server replaces with a CSP nonce. It is removed here: a static
/// site's nonce would be the same for every visitor and protect nothing, and the page has no inline
/// scripts.
const NONCE: &str = " 'nonce-{{NONCE}}'";
/// The folder of the scripts that load the program. Trunk copies it; here they become one file.
const LOADER: &str = "loader";
/// The line of the loader into which the name of the wasm decompressor is inserted.
const UNPACKER_PLACEHOLDER: &str = "const UNPACKER = \"\";";
/// The URL of the web worker's script in the source page.
const WORKER_URL: &str = "\"./switchyard-engine_loader.js\"";
/// The modules of the page's start script, each after those that it imports.
const START_MODULES: [&str; 7] =
    ["unpack.js", "download.js", "choice.js", "notice.js", "poster.js", "waiting.js", "start.js"];

/// The wasm programs that the page names.
pub struct Programs<'a> {
    /// The playground.
    pub playground: &'a WrittenProgram,
    /// The small program, if it has been built.
    pub small: Option<&'a WrittenProgram>,
    /// The prefix of the web worker's file names.
    pub engine: &'a str,
    /// The file name of the wasm decompressor, if the programs have packed copies.
    pub unpacker: Option<&'a str>,
}

/// Writes the page's assets into `site` and returns its HTML.
///
/// # Errors
/// Returns an error if a file is missing or the page has an unsupported Trunk directive.
pub fn write(root: &Path, site: &Path, programs: &Programs<'_>) -> Result<String> {
    let Programs { playground, small, engine, unpacker } = *programs;
    let sources = root.join(SOURCES);
    let read = |file: &str| {
        fs::read_to_string(sources.join(file)).with_context(|| format!("cannot read {file}"))
    };
    let write_hashed = |file: &str, content: String| -> Result<String> {
        let (stem, extension) = base_name(file).rsplit_once('.').context("a file has an ending")?;
        let name = format!("{stem}-{}.{extension}", content_hash(&[content.as_bytes()]));
        fs::write(site.join(&name), content)?;
        Ok(name)
    };

    let start = write_hashed("start.js", bundle_loader(root, &START_MODULES, unpacker)?)?;
    let attributes = program_attributes("data", playground)
        + &small.map(|small| program_attributes("data-small", small)).unwrap_or_default();

    let mut styles = String::new();
    let page = replace_marked(&read("index.html")?, |tag| {
        let file = || attribute(tag, "href").with_context(|| format!("{tag} names no file"));
        Ok(match (attribute(tag, "rel"), attribute(tag, "src")) {
            (Some("css"), _) => {
                styles += &minify_css(&read(file()?)?);
                String::new()
            }
            (Some("icon"), _) => {
                let icon = write_hashed(file()?, read(file()?)?)?;
                format!("<link rel=\"icon\" href=\"./{icon}\"/>")
            }
            (Some("copy-dir"), _) if file()? == LOADER => String::new(),
            (Some("copy-file"), _) => {
                fs::copy(sources.join(file()?), site.join(base_name(file()?)))
                    .map(|_| String::new())?
            }
            (Some("rust"), _) => format!(
                "<script type=\"module\" src=\"./{start}\"{attributes} data-gallery></script>"
            ),
            (None, Some(script)) => {
                format!(
                    "<script src=\"./{}\"></script>",
                    write_hashed(script, minify_script(&read(script)?))?
                )
            }
            _ => bail!(
                "static/index.html has something for trunk that `cargo xtask` does not know: {tag}"
            ),
        })
    })?;

    for expected in [NONCE, WORKER_URL, "</head>"] {
        ensure!(
            page.matches(expected).count() == 1,
            "static/index.html has no {expected}, or more than one"
        );
    }

    let styles = write_hashed("playground.css", styles)?;
    // Chromium's preload scanner stops at a script if the CSP is in a meta element, so request the
    // files for the first paint before the first script.
    let preloads = format!(
        "<link rel=\"preload\" href=\"./{styles}\" as=\"style\"><link rel=\"modulepreload\" href=\"./{start}\"><script"
    );
    let page = minify_script(&strip_comments(&page, "<!--", "-->")).replace(NONCE, "");
    Ok(name_worker(&page, engine)
        .replacen("<script", &preloads, 1)
        .replace("</head>", &format!("<link rel=\"stylesheet\" href=\"./{styles}\"/></head>")))
}

/// Returns `page` with the address of the web worker whose file names begin with `engine`.
pub(crate) fn name_worker(page: &str, engine: &str) -> String {
    page.replace(WORKER_URL, &format!("\"./{engine}_loader.js\""))
}

/// Concatenates the loader's `modules` into one script without imports and exports, which saves a
/// round trip per module.
///
/// # Errors
/// Returns an error if a module is missing.
pub fn bundle_loader(root: &Path, modules: &[&str], unpacker: Option<&str>) -> Result<String> {
    let mut script = String::new();
    for name in modules {
        let module = fs::read_to_string(root.join(SOURCES).join(LOADER).join(name))
            .context(name.to_string())?;
        for line in minify_script(&strip_comments(&module, "/**", "*/"))
            .lines()
            .filter(|line| !line.starts_with("import "))
        {
            script.extend([line.trim_start_matches("export "), "\n"]);
        }
    }
    ensure!(script.contains(UNPACKER_PLACEHOLDER), "the loader has no {UNPACKER_PLACEHOLDER}");
    Ok(script.replace(
        UNPACKER_PLACEHOLDER,
        &format!("const UNPACKER = \"{}\";", unpacker.unwrap_or_default()),
    ))
}

/// Returns the attributes that describe `program` to the start script, each after a space.
fn program_attributes(prefix: &str, program: &WrittenProgram) -> String {
    let WrittenProgram { name, bytes } = program;
    format!(
        " {prefix}-script=\"./{name}.js\" {prefix}-wasm=\"./{name}_bg.wasm\" {prefix}-bytes=\"{bytes}\""
    )
}

pub(crate) fn base_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// Replaces each element marked `data-trunk` with the result of calling `replace` on its tag.
fn replace_marked(page: &str, mut replace: impl FnMut(&str) -> Result<String>) -> Result<String> {
    let mut out = String::new();
    let mut rest = page;
    while let Some(mark) = rest.find(TRUNK_ATTRIBUTE) {
        let start = rest[..mark].rfind('<').context("an element begins before its attributes")?;
        let end = mark + rest[mark..].find('>').context("an element has an end")? + 1;
        out += &rest[..start];
        out += &replace(&rest[start..end])?;
        rest = &rest[end..];
        rest = rest.strip_prefix("</script>").unwrap_or(rest);
    }
    Ok(out + rest)
}

/// Returns the value of the attribute `name` in `tag`.
pub fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    let opening = format!("{name}=\"");
    let starts_attribute =
        |(offset, _): &(usize, &str)| tag[..*offset].ends_with(char::is_whitespace);
    let (offset, _) = tag.match_indices(&opening).find(starts_attribute)?;
    tag[offset + opening.len()..].split('"').next()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marked_elements_are_replaced_including_closing_tags() -> Result<()> {
        let page = "<a>\n<link\n  data-trunk\n  rel=\"css\" data-href=\"x\"\n  href=\"a.css\" /><script data-trunk src=\"b.js\"></script><p>";
        let mut seen = Vec::new();
        let replaced = replace_marked(page, |tag| {
            seen.push(
                [attribute(tag, "rel"), attribute(tag, "href"), attribute(tag, "src")]
                    .map(|value| value.map(str::to_owned)),
            );
            Ok("!".to_owned())
        })?;
        assert_eq!(replaced, "<a>\n!!<p>");
        let some = |text: &str| Some(text.to_owned());
        assert_eq!(seen, [[some("css"), some("a.css"), None], [None, None, some("b.js")]]);
        Ok(())
    }

    #[test]
    fn the_page_names_its_files_and_nothing_is_left_for_trunk() -> Result<()> {
        let site = std::env::temp_dir().join(format!("switchyard-page-{}", std::process::id()));
        fs::create_dir_all(&site)?;
        let root =
            Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).context("the workspace")?;
        let playground = WrittenProgram { name: "program-0a".to_owned(), bytes: 7 };
        let small = WrittenProgram { name: "small-0c".to_owned(), bytes: 3 };
        let programs = Programs {
            playground: &playground,
            small: Some(&small),
            engine: "worker-0b",
            unpacker: None,
        };
        let page = write(root, &site, &programs)?;
        for expected in [
            "data-bytes=\"7\"",
            "\"./worker-0b_loader.js\"",
            "data-wasm=\"./program-0a_bg.wasm\"",
            "data-small-wasm=\"./small-0c_bg.wasm\"",
        ] {
            assert!(page.contains(expected), "{expected}");
        }
        assert!(!page.contains(TRUNK_ATTRIBUTE));
        assert!(!page.contains("nonce"));
        assert!(!page.contains("{{"));
        assert!(page.find("start-") < page.find("<script"));
        let blocking = crate::sizes::blocking_files(&page);
        assert!(blocking.len() == 4, "{blocking:?}");
        assert!(blocking.iter().all(|file| site.join(file).is_file()), "{blocking:?}");
        Ok(fs::remove_dir_all(site)?)
    }
}
