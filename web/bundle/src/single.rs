//! The single-file export of a figure, and its download sizes.
//!
//! `embed/offline.tpl` is a page of HTML with the styles, the scripts and the packed program of `embed/`, and gaps where a
//! run belongs; `web/picture/src/embed/offline.rs` fills them. Its policy names scripts and styles by their hashes, so that nothing that
//! is filled in runs, and allows no connection at all. `embed/sizes.json` is what the playground tells of sizes.

use std::{fs, path::Path};

use anyhow::{Context, Result, ensure};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use sha2::{Digest as _, Sha256};

use flate2::Compression;
use xtask::programs::{Profile, SCRIPT};

use crate::{
    packed::{EXTENSION, write_unpacker},
    page::attribute,
    pages, sizes,
};

/// The page's path in the site.
pub const TEMPLATE: &str = "embed/offline.tpl";
/// Starts the program that lies in the page.
const START: &str = concat!(include_str!("../../../static/loader/unpack.js"), include_str!("single/start.js"));

/// Writes `embed/offline.tpl` and `embed/sizes.json`.
///
/// # Errors
/// When `embed/` is another page than before, or a file of it is missing.
pub fn write(root: &Path, dist: &Path, profile: Profile) -> Result<()> {
    let page = text(dist, "embed/index.html")?;
    let within = |file: &str| sizes::resolve_path("embed", file);
    let files: Vec<String> = sizes::blocking_files(&page).iter().map(|file| within(file)).collect();
    let loader = page.split('<').find(|tag| attribute(tag, "data-wasm").is_some()).context("the page has a loader")?;
    let named = |name| attribute(loader, name).map(within).context("the loader names the program");
    let start = named("src")?;
    let script = named("data-script")?;
    let engine = page.split('"').find_map(|value| value.strip_suffix("_loader.js")).context("the page has a worker")?;
    // Hosts pack as well as they can; for a program that is not published, that takes a quarter of a minute.
    let level = if profile == Profile::Release { Compression::best() } else { Compression::fast() };
    let packed = |file: &str| sizes::gzipped(&fs::read(dist.join(file))?, level);
    let program = packed(&named("data-wasm")?)?;
    let interpreter = packed(&(within(engine) + SCRIPT))?;
    let mut parts = match write_unpacker(root, dist, profile)? {
        Some(decoder) => {
            let smaller = fs::read(dist.join(named("data-wasm")? + EXTENSION))?;
            vec![("decoder", packed(&decoder)?), ("program", smaller)]
        }
        None => vec![("program", program.clone())],
    };
    parts.push(("interpreter", interpreter));
    let template = template(dist, &files, &script, &parts)?;
    let loaded = files.iter().chain([&start, &script]).map(|file| Ok(packed(file)?.len())).sum::<Result<usize>>()?;
    let told = serde_json::json!({
        "element": packed(pages::PLAIN_SCRIPT)?.len(),
        "figure": sizes::gzip_size(page.as_bytes())? + loaded + program.len(),
        "offline": template.split_inclusive('\n').filter(|line| !line.contains("data-interpreter>")).map(str::len).sum::<usize>(),
    });
    fs::write(dist.join("embed/sizes.json"), told.to_string())?;
    Ok(fs::write(dist.join(TEMPLATE), template)?)
}

/// The page with `files`, its styles and scripts, within it, and the programs that are `packed`.
fn template(dist: &Path, files: &[String], script: &str, packed: &[(&str, Vec<u8>)]) -> Result<String> {
    let mut styles = String::new();
    let mut scripts = Vec::new();
    for file in files {
        match file.rsplit('.').next() {
            Some("css") => styles += &text(dist, file)?,
            _ => scripts.push(text(dist, file)?),
        }
    }
    let element = |(kind, bytes): &(&str, Vec<u8>)| {
        format!("<script type=\"text/plain\" data-{kind}>{}</script>\n", STANDARD.encode(bytes))
    };
    assemble_page(&styles, &scripts, &packed.iter().map(element).collect::<String>(), &(text(dist, script)? + START))
}

fn assemble_page(styles: &str, scripts: &[String], parts: &str, program: &str) -> Result<String> {
    for script in scripts.iter().map(String::as_str).chain([program]) {
        let stays = ["</script", "<!--", "\r"].iter().all(|end| !script.contains(end));
        ensure!(stays, "a script would not survive within a page");
    }
    ensure!(["</", "url(", "\r"].iter().all(|end| !styles.contains(end)), "the styles would not survive within a page");
    let hashes: String = scripts.iter().map(String::as_str).chain([program]).map(hash).collect();
    let sheet = hash(styles);
    let early: String = scripts.iter().map(|script| format!("<script>{script}</script>\n")).collect();
    Ok(format!(
        "<!doctype html>
<html lang=\"{{{{LANG}}}}\" data-embed=\"{{{{QUERY}}}}\" data-site=\"{{{{SITE}}}}\">
<head>
<meta charset=\"utf-8\">
<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">
<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; script-src 'wasm-unsafe-eval'{hashes}; style-src{sheet}; img-src data:; base-uri 'none'; form-action 'none'\">
<meta name=\"color-scheme\" content=\"light dark\">
<title>{{{{TITLE}}}}</title>
<style>{styles}</style>
{early}</head>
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

/// A script or a style as a policy names it.
fn hash(script: &str) -> String {
    format!(" 'sha256-{}'", STANDARD.encode(Sha256::digest(script)))
}

fn text(dist: &Path, file: &str) -> Result<String> {
    fs::read_to_string(dist.join(file)).with_context(|| format!("cannot read {file}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_has_its_gaps_in_order_and_names_its_scripts_by_their_hashes() -> Result<()> {
        let page = assemble_page("p { color: red }", &["let a;".to_owned()], "", "let b;")?;
        let gaps: Vec<_> = page.split("{{").skip(1).filter_map(|rest| Some(rest.split_once("}}")?.0)).collect();
        assert_eq!(gaps, ["LANG", "QUERY", "SITE", "TITLE", "NAME", "PICTURE", "ALT", "WORDS"]);
        // As `printf 'let a;' | openssl dgst -sha256 -binary | base64` has it.
        assert!(page.contains("'sha256-81WALLbUROF1pWdYjuQYKuIcGgY/+TqVJr8UsV6Tkvo='"), "{page}");
        assert!(page.contains("<script>let a;</script>"));
        assert!(page.contains("<script type=\"module\">let b;</script>"));
        assert!(page.contains(&format!("style-src{};", hash("p { color: red }"))));
        assert!(!page.contains("unsafe-inline"));
        assert!(assemble_page("", &[], "", "'</script>'").is_err());
        Ok(())
    }
}
