//! Adds the Open Graph tags from which chat programs and social sites build the preview of a link.
//! They repeat each page's title and description, and name the picture that the site generator
//! draws.

use std::{env, fs, path::Path};

use anyhow::{Context, Result, ensure};
use xtask::{
    files::{list_files, relative_name},
    site::{PREVIEW_FILE, PREVIEW_SIZE},
};

/// The environment variable with the address at which the site will be published.
const SITE_URL_VARIABLE: &str = "SWITCHYARD_SITE_URL";
/// The start of the first tag that is added.
const TITLE_TAG: &str = "<meta property=\"og:title\"";

/// Adds the tags to each page in `dist` that has a title and a description. It can be called again
/// after some pages were replaced.
///
/// # Errors
/// Returns an error if the site's address is not a web address, or a page cannot be rewritten.
pub fn write(dist: &Path) -> Result<()> {
    // Only a published site has the picture.
    if !dist.join(PREVIEW_FILE).is_file() {
        return Ok(());
    }

    let site_url = match env::var(SITE_URL_VARIABLE) {
        Ok(url) if !url.is_empty() => Some(checked_site_url(&url)?),
        _ => None,
    };

    for file in list_files(dist)? {
        if file.extension().is_none_or(|extension| extension != "html") {
            continue;
        }
        let name = relative_name(dist, &file)?;
        let page = fs::read_to_string(&file).with_context(|| name.clone())?;
        // The protocol asks for an absolute address, but many programs resolve a relative one.
        let root = site_url.clone().unwrap_or_else(|| "../".repeat(name.matches('/').count()));
        if let Some(tagged) = with_tags(&page, &root) {
            fs::write(&file, tagged)?;
        }
    }
    Ok(())
}

/// Returns `url` with one closing slash.
fn checked_site_url(url: &str) -> Result<String> {
    let has_scheme = url.starts_with("https://") || url.starts_with("http://");
    ensure!(
        has_scheme && !url.contains(['"', '<', '&', '?', '#', ' ']),
        "{SITE_URL_VARIABLE} is {url:?}, but should be like https://example.org/switchyard"
    );
    Ok(format!("{}/", url.trim_end_matches('/')))
}

/// Returns `page` with the tags, or `None` if it needs none. `root` is the address of the site.
fn with_tags(page: &str, root: &str) -> Option<String> {
    let (head, body) = page.split_once("</head>")?;
    if head.contains(TITLE_TAG) || head.contains("content=\"noindex\"") {
        return None;
    }

    // Both texts are escaped already, except for the quotation marks in a title.
    let title = text_between(head, "<title>", "</title>")?.replace('"', "&quot;");
    let (_, description_tag) = head.split_once("name=\"description\"")?;
    let description = text_between(description_tag, "content=\"", "\"")?;
    let [width, height] = PREVIEW_SIZE;
    Some(format!(
        r#"{head}{TITLE_TAG} content="{title}">
<meta property="og:description" content="{description}">
<meta property="og:image" content="{root}{PREVIEW_FILE}">
<meta property="og:image:width" content="{width}">
<meta property="og:image:height" content="{height}">
<meta name="twitter:card" content="summary_large_image">
</head>{body}"#
    ))
}

fn text_between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    Some(text.split_once(start)?.1.split_once(end)?.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_gets_its_own_texts_once() {
        let page = "<head><title>The \"log\"</title>\
                    <meta\n name=\"description\"\n content=\"A &amp; B\" /></head><p>Text</p>";
        let root = checked_site_url("https://example.org/course").unwrap();
        let tagged = with_tags(page, &root).unwrap();
        for expected in [
            r#"og:title" content="The &quot;log&quot;">"#,
            r#"og:description" content="A &amp; B">"#,
            r#"og:image" content="https://example.org/course/preview.png">"#,
            "</head><p>Text</p>",
        ] {
            assert!(tagged.contains(expected), "{expected} is not in {tagged}");
        }

        assert_eq!(with_tags(&tagged, &root), None);
        assert_eq!(with_tags("<head><title>Moved</title></head>", &root), None);
        assert!(checked_site_url("example.org").is_err());
    }
}
