//! Checks the rules that route a dropped file to the playground (the scheduler simulator's page) or
//! the laboratory (the page for experiments and operation histories) against the parsers of both.

use std::fs;
use std::path::{Path, PathBuf};
use switchyard_api::{cluster, import};
use switchyard_books::static_folder;
use switchyard_laboratory::LabInput;
use switchyard_navigation::SiteSection;

fn files(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder)
        .expect("a folder of the site")
        .map(|entry| entry.expect("a listed file").path());
    paths.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

#[test]
fn file_is_routed_to_the_only_page_that_can_read_it() {
    let folders = ["scenarios", "lab/scenarios", "learn/histories", "clusters"];
    for file in folders.into_iter().flat_map(|folder| files(&static_folder().join(folder))) {
        let name = file.file_name().unwrap().to_string_lossy();
        let text = fs::read_to_string(&file).unwrap();
        // Skip lesson templates with placeholders, since users would never have such a file.
        if text.contains("$1") && file.parent().is_some_and(|folder| folder.ends_with("histories"))
        {
            continue;
        }
        // A dump is an export of a Kubernetes cluster's objects.
        let on_playground = cluster::is_dump(text.as_bytes())
            || switchyard_view::library::parse(&text).is_ok()
            || import::open(&name, text.as_bytes()).is_ok();
        let expected = match (on_playground, LabInput::open(&text).is_ok()) {
            (true, false) => Some(SiteSection::Playground),
            (false, true) => Some(SiteSection::Laboratory),
            _ => None,
        };
        assert_eq!(SiteSection::for_file(&name, text.as_bytes()), expected, "{}", file.display());
    }
}
