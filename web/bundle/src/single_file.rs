//! The single-file export of a figure (an interactive simulation that other pages embed), and its
//! download sizes.
//!
//! `embed/offline.tpl` is an HTML template with the styles, scripts and compressed program of
//! `embed/`, and placeholders for a run, which `web/view/src/embed/offline.rs` fills in. Its
//! Content Security Policy allows scripts and styles only by hash, so that inserted content cannot
//! execute, and forbids all connections. `embed/sizes.json` holds the download sizes that the
//! playground (the simulator's main page) displays.

use std::{fs, path::Path};

use anyhow::{Context, Result, ensure};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use sha2::{Digest as _, Sha256};

use flate2::Compression;
use xtask::programs::{INTERPRETER_SUFFIX, Profile};

use crate::{
    entry_pages,
    packed::{LZMA_SUFFIX, write_unpacker},
    page::attribute,
    sizes,
};

/// The template's path in the site.
pub const SINGLE_FILE_TEMPLATE: &str = "embed/offline.tpl";
/// The script that passes keys on to a slide, and then decompresses and starts the inlined program.
const START_SCRIPT: &str = concat!(
    include_str!("../../../static/loader/unpack.js"),
    include_str!("single_file/slides.js"),
    include_str!("single_file/start.js")
);

/// Writes `embed/offline.tpl` and `embed/sizes.json`.
///
/// # Errors
/// Returns an error if the page in `embed/` has an unexpected form or one of its files is missing.
pub fn write(root: &Path, dist: &Path, profile: Profile) -> Result<()> {
    let page = read_text(dist, "embed/index.html")?;
    let resolve = |file: &str| sizes::resolve_path("embed", file);
    let files: Vec<String> =
        sizes::blocking_files(&page).iter().map(|file| resolve(file)).collect();
    let loader = page
        .split('<')
        .find(|tag| attribute(tag, "data-wasm").is_some())
        .context("the page has a loader")?;
    let loader_path =
        |name| attribute(loader, name).map(resolve).context("the loader names the program");
    let start = loader_path("src")?;
    let script = loader_path("data-script")?;
    let worker_stem = page
        .split('"')
        .find_map(|value| value.strip_suffix("_loader.js"))
        .context("the page has a worker")?;

    // Hosts use the best compression. That takes 15 s for an unoptimised program, so only release
    // builds do the same.
    let level = if profile == Profile::Release { Compression::best() } else { Compression::fast() };
    let gzip_file = |file: &str| sizes::gzipped(&fs::read(dist.join(file))?, level);
    let program = gzip_file(&loader_path("data-wasm")?)?;
    // The interpreter of scripted policies is a wasm program of its own.
    let interpreter_file = resolve(worker_stem) + INTERPRETER_SUFFIX;

    // The unpacker is the wasm program that decodes LZMA.
    let parts = match write_unpacker(root, dist, profile)? {
        Some(decoder) => {
            let lzma_program = fs::read(dist.join(loader_path("data-wasm")? + LZMA_SUFFIX))?;
            let interpreter = switchyard_unpack::pack(&fs::read(dist.join(interpreter_file))?)?;
            vec![
                ("decoder", gzip_file(&decoder)?),
                ("program", lzma_program),
                ("interpreter", interpreter),
            ]
        }
        None => vec![("program", program.clone()), ("interpreter", gzip_file(&interpreter_file)?)],
    };
    let template = template(dist, &files, &script, &parts)?;

    let loaded = files
        .iter()
        .chain([&start, &script])
        .map(|file| Ok(gzip_file(file)?.len()))
        .sum::<Result<usize>>()?;
    let download_sizes = serde_json::json!({
        "element": gzip_file(entry_pages::EMBED_SCRIPT_FILE)?.len(),
        "figure": sizes::gzip_size(page.as_bytes())? + loaded + program.len(),
        "offline": template.split_inclusive('\n').filter(|line| !line.contains("data-interpreter>")).map(str::len).sum::<usize>(),
    });

    fs::write(dist.join("embed/sizes.json"), download_sizes.to_string())?;
    Ok(fs::write(dist.join(SINGLE_FILE_TEMPLATE), template)?)
}

/// Returns the template with the styles and scripts in `files` and the compressed programs in
/// `packed` inlined.
fn template(
    dist: &Path,
    files: &[String],
    script: &str,
    packed: &[(&str, Vec<u8>)],
) -> Result<String> {
    let mut styles = String::new();
    let mut scripts = Vec::new();
    for file in files {
        match file.rsplit('.').next() {
            Some("css") => styles += &read_text(dist, file)?,
            _ => scripts.push(read_text(dist, file)?),
        }
    }
    let element = |(kind, bytes): &(&str, Vec<u8>)| {
        format!("<script type=\"text/plain\" data-{kind}>{}</script>\n", STANDARD.encode(bytes))
    };
    assemble_page(
        &styles,
        &scripts,
        &packed.iter().map(element).collect::<String>(),
        &(read_text(dist, script)? + START_SCRIPT),
    )
}

fn assemble_page(styles: &str, scripts: &[String], parts: &str, program: &str) -> Result<String> {
    for script in scripts.iter().map(String::as_str).chain([program]) {
        let can_inline = ["</script", "<!--", "\r"].iter().all(|end| !script.contains(end));
        ensure!(can_inline, "a script would not survive within a page");
    }
    let loads_nothing = styles.split("url(").skip(1).all(|url| url.starts_with("data:"));
    ensure!(
        loads_nothing && ["</", "\r"].iter().all(|end| !styles.contains(end)),
        "the styles would not survive within a page"
    );

    let hashes: String =
        scripts.iter().map(String::as_str).chain([program]).map(csp_hash).collect();
    let sheet = csp_hash(styles);
    let inline_scripts: String =
        scripts.iter().map(|script| format!("<script>{script}</script>\n")).collect();
    Ok(format!(
        "<!doctype html>
<html lang=\"{{{{LANG}}}}\" data-embed=\"{{{{QUERY}}}}\" data-site=\"{{{{SITE}}}}\">
<head>
<meta charset=\"utf-8\">
<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">
<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; script-src 'wasm-unsafe-eval'{hashes}; style-src{sheet}; font-src data:; img-src data:; base-uri 'none'; form-action 'none'\">
<meta name=\"color-scheme\" content=\"light dark\">
<title>{{{{TITLE}}}}</title>
<style>{styles}</style>
{inline_scripts}</head>
<body>
<div id=\"playground\"><main class=\"still-page\">
<h1>{{{{NAME}}}}</h1>
<div class=\"failed\" id=\"failed\" role=\"alert\" hidden></div>
<img src=\"{{{{PICTURE}}}}\" alt=\"{{{{ALT}}}}\">
<p>{{{{WORDS}}}}</p>
</main></div>
{parts}<script type=\"module\">{program}</script>
</body>
</html>
"
    ))
}

/// Returns the CSP hash source of a script or style sheet, with a leading space.
fn csp_hash(script: &str) -> String {
    format!(" 'sha256-{}'", STANDARD.encode(Sha256::digest(script)))
}

fn read_text(dist: &Path, file: &str) -> Result<String> {
    fs::read_to_string(dist.join(file)).with_context(|| format!("cannot read {file}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn template_has_its_placeholders_in_order_and_allows_scripts_by_hash() -> Result<()> {
        let page = assemble_page("p { color: red }", &["let a;".to_owned()], "", "let b;")?;
        let placeholders: Vec<_> =
            page.split("{{").skip(1).filter_map(|rest| Some(rest.split_once("}}")?.0)).collect();
        assert_eq!(
            placeholders,
            ["LANG", "QUERY", "SITE", "TITLE", "NAME", "PICTURE", "ALT", "WORDS"]
        );
        // The expected hash is from `printf 'let a;' | openssl dgst -sha256 -binary | base64`.
        assert!(page.contains("'sha256-81WALLbUROF1pWdYjuQYKuIcGgY/+TqVJr8UsV6Tkvo='"), "{page}");
        assert!(page.contains("<script>let a;</script>"));
        assert!(page.contains("<script type=\"module\">let b;</script>"));
        assert!(page.contains(&format!("style-src{};", csp_hash("p { color: red }"))));
        assert!(!page.contains("unsafe-inline"));
        assert!(assemble_page("a { src: url(data:,) }", &[], "", "").is_ok());
        assert!(assemble_page("a { src: url(a.woff2) }", &[], "", "").is_err());
        assert!(assemble_page("", &[], "", "'</script>'").is_err());
        Ok(())
    }
}
