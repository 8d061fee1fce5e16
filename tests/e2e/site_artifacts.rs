//! The built site's files suit the oldest supported browsers, and carry the licences of what they
//! contain.

use std::{collections::BTreeMap, fs};

use anyhow::{Result, ensure};
use serde_json::json;
use xtask::{files::list_files, licences::THIRD_PARTY_FILE, site};

use crate::harness::{with_page, workspace_root};

/// Script that returns the selectors of the rules in a style sheet that contain other rules, as the
/// browser parses it.
const FIND_NESTING: &str = "const sheet = new CSSStyleSheet(); sheet.replaceSync(arguments[0]);
    const find = ({ selectorText, cssRules = [] }) => selectorText && cssRules.length ? [selectorText] : [...cssRules].flatMap(find);
    return find(sheet)";

#[tokio::test]
async fn no_style_sheet_has_nested_rules() -> Result<()> {
    let mut sheets = BTreeMap::new();
    for file in list_files(&site::dist_dir(&workspace_root()?))? {
        match file.extension().and_then(|extension| extension.to_str()) {
            Some("css") => sheets.extend([(fs::read_to_string(&file)?, file)]),
            Some("html" | "svg" | "tpl") => {
                let text = fs::read_to_string(&file)?;
                let inline =
                    text.split("<style>").skip(1).filter_map(|rest| rest.split_once("</style>"));
                sheets.extend(inline.map(|(sheet, _)| (sheet.to_owned(), file.clone())));
            }
            _ => {}
        }
    }
    ensure!(!sheets.is_empty(), "the site has no style sheets");

    with_page("nested_rules", async |page| {
        let find_nesting = async |sheet: &str| {
            page.evaluate::<Vec<String>>(FIND_NESTING, vec![json!(sheet)]).await
        };
        ensure!(find_nesting("@media print { a { b { top: 0 } } }").await? == ["a"]);

        for (sheet, file) in &sheets {
            let parents = find_nesting(sheet).await?;
            ensure!(
                parents.is_empty(),
                "{}: Safari 16.4 drops the rules within {parents:?}",
                file.display()
            );
        }
        Ok(())
    })
    .await
}

#[test]
fn the_site_and_the_es_module_have_the_licences_of_their_dependencies() -> Result<()> {
    let dist = site::dist_dir(&workspace_root()?);
    ensure!(fs::read_to_string(dist.join(THIRD_PARTY_FILE))?.contains("\nyew v"));
    ensure!(fs::read_to_string(dist.join("module").join(THIRD_PARTY_FILE))?.contains("\nrhai v"));
    Ok(())
}
