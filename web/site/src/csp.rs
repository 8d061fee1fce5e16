//! The pages' content security policy. The only inline content allowed is the styles of the static
//! SVG images, each by its hash.

use anyhow::{Result, ensure};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use sha2::{Digest as _, Sha256};
use std::collections::BTreeSet;

/// The policy directive to which style hashes are appended.
const STYLE_DIRECTIVE: &str = "style-src 'self'";

/// Returns `page` with the hashes of its inline styles added to its policy.
///
/// # Errors
/// Returns an error if the page lacks the `style-src` directive or has a `style` attribute, which
/// no hash allows.
pub fn add_style_hashes(page: &str) -> Result<String> {
    ensure!(page.contains(STYLE_DIRECTIVE), "the page has no policy for styles");
    ensure!(!page.contains(" style=\""), "no hash allows a style attribute");
    let styles = page.split("<style>").skip(1).filter_map(|rest| rest.split_once("</style>"));
    let styles: BTreeSet<_> = styles.map(|(style, _)| style).collect();
    let hash = |style: &str| format!(" 'sha256-{}'", BASE64_STANDARD.encode(Sha256::digest(style)));
    let hashes: String = styles.into_iter().map(hash).collect();
    Ok(page.replacen(STYLE_DIRECTIVE, &format!("{STYLE_DIRECTIVE}{hashes}"), 1))
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_support::Edited as _;

    #[test]
    fn a_style_is_allowed_by_its_hash_and_only_once() {
        let page = "<meta content=\"style-src 'self'; img-src 'self'\"><style>a{}</style><style>a{}</style>";
        let hash = "sha256-X1RutGBrXCt9KkSaXMK7tHftWiRscFHOhxsS8tv8hBk=";
        let expected = page.edited("style-src 'self'", &format!("style-src 'self' '{hash}'"));
        assert_eq!(add_style_hashes(page).unwrap(), expected);
    }

    #[test]
    fn missing_policy_or_style_attribute_is_an_error() {
        assert!(add_style_hashes("<p>no policy</p>").is_err());
        assert!(
            add_style_hashes("<meta content=\"style-src 'self'\"><p style=\"color: red\">")
                .is_err()
        );
    }
}
