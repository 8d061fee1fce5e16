//! Tests exporting a figure (an embeddable simulation player) as a single HTML file from the
//! command line.

use std::fs;
use std::path::Path;
use std::process::Command;

#[test]
fn html_output_is_a_self_contained_figure() {
    let site = Path::new(env!("CARGO_TARGET_TMPDIR")).join("offline");
    fs::create_dir_all(site.join("embed")).expect("a folder for tests");
    let template =
        "{{LANG}}|{{QUERY}}|{{SITE}}|{{TITLE}}|{{NAME}}|{{PICTURE}}|{{ALT}}|{{WORDS}}|rest";
    fs::write(site.join("embed/offline.tpl"), template).expect("a file for tests");
    let file = site.join("figure.html");
    let export = |arguments: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_switchyard-site"));
        command.arg("figure").args(arguments).arg("-o").arg(&file).arg("--site").arg(&site);
        assert!(command.status().expect("the program starts").success(), "{arguments:?}");
        fs::read_to_string(&file).expect("the figure")
    };

    let page = "https://example.org/s/play/";
    // The view `lanes` is the space-time diagram of messages.
    let lanes = export(&[
        "leader-crash",
        "--at",
        "12.5s",
        "--view",
        "lanes",
        "--theme",
        "dark",
        "--page",
        page,
    ]);
    // The parts are in the order of the placeholders in `template`.
    let parts: Vec<_> = lanes.split('|').collect();
    assert_eq!(
        parts[..3],
        [
            "en",
            "scenario=leader-crash&amp;views=lanes&amp;at=12.5s&amp;theme=dark&amp;language=en",
            "https://example.org/s/"
        ]
    );
    assert!(parts[5].starts_with("data:image/svg+xml;base64,"), "{lanes}");
    assert!(parts[7].contains("n1"), "{lanes}");
    assert_eq!(parts[3], parts[6]);
    assert_eq!(parts[4], parts[6]);
    assert_eq!(parts[8], "rest");

    let chinese = export(&["first-election", "--language", "zh"]);
    assert!(chinese.starts_with("zh-CN|scenario=first-election&amp;at="), "{chinese}");
}
