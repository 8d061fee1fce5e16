//! Tests that the embed snippet (the HTML that puts a simulation into another site as an
//! interactive figure) survives Markdown converters and TinyMCE, the editor of many learning
//! management systems. The real programs are used and are downloaded once; an unavailable one is
//! reported as missing.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::{
    collections::BTreeMap,
    io::Write,
    path::Path,
    process::{Command, Stdio},
};
use switchyard_view::embed::{
    EmbedOptions,
    snippet::{Snippet, SnippetForm},
};
use xtask::{
    scope::{report_if_missing, report_missing_program},
    server::Server,
    step::find_on_path,
    tools,
};

use crate::embed::ThirdPartySite;
use crate::harness::{Page, with_page, workspace_root};

/// Returns a Markdown lesson that contains the embed snippet.
fn lesson(site: &str) -> Result<String> {
    let parameters =
        [("scenario", "leader-crash"), ("views", "stage,lanes"), ("at", "3s"), ("language", "en")];
    let value = |key: &str| {
        parameters.iter().find(|(name, _)| *name == key).map(|(_, value)| (*value).to_owned())
    };
    let options = EmbedOptions::read(value).map_err(|error| anyhow::anyhow!(error))?;
    let snippet = Snippet {
        form: SnippetForm::Element,
        options: &options,
        height: None,
        site,
        title: "\"Five\" nodes & a <crash>",
        picture_url: &format!("{site}embed/stills/leader-crash.svg"),
        playground_url: &format!("{site}play/"),
        start_label: "Start it in a frame",
    };
    Ok(format!("# A lesson\n\nSome *words* before.\n\n{}\nSome words after.\n", snippet.markup()))
}

/// Pipes `text` through `command` and returns the output, or `None` if the program is not
/// installed.
fn pipe_through(text: &str, command: &mut Command) -> Result<Option<String>> {
    let name = command.get_program().to_string_lossy().into_owned();
    if find_on_path(&name).is_none() {
        report_missing_program(&name);
        return Ok(None);
    }
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
    child.stdin.take().context("the child's stdin is piped")?.write_all(text.as_bytes())?;
    let output = child.wait_with_output()?;
    ensure!(output.status.success(), "{name} ended with {}", output.status);
    Ok(Some(String::from_utf8(output.stdout)?))
}

/// Returns the HTML that each available converter produces from `text`, by converter name.
fn convert_with_each_tool(text: &str, packages: Option<&Path>) -> Result<BTreeMap<String, String>> {
    let mut html_by_converter = BTreeMap::new();
    if let Some(packages) = packages {
        let script = workspace_root()?.join("tests/e2e/converters/convert.mjs");
        if let Some(stdout) = pipe_through(text, Command::new("node").arg(script).arg(packages))? {
            html_by_converter.extend(serde_json::from_str::<BTreeMap<String, String>>(&stdout)?);
        }
    }
    if let Some(folder) = report_if_missing("Python-Markdown", tools::python_markdown()?) {
        let mut python = Command::new("python3");
        python.args(["-m", "markdown", "-x", "extra", "-x", "smarty"]).env("PYTHONPATH", folder);
        html_by_converter.extend(
            pipe_through(text, &mut python)?.map(|html| ("Python-Markdown".to_owned(), html)),
        );
    }
    for format in ["markdown", "commonmark_x"] {
        let html = pipe_through(text, Command::new("pandoc").args(["-f", format, "-t", "html5"]))?;
        html_by_converter.extend(html.map(|html| (format!("pandoc {format}"), html)));
    }
    Ok(html_by_converter)
}

/// Returns `html` after a round trip through TinyMCE, configured as in Moodle.
async fn round_trip_through_tinymce(page: &Page, packages: &Path, html: &str) -> Result<String> {
    let editor = Server::start(&packages.join("node_modules/tinymce"), 0)?;
    let head = format!("<script src=\"{}tinymce.min.js\"></script>", editor.address());
    let host = ThirdPartySite::serve("editor", &head, "<textarea></textarea>")?;
    page.client.goto(&host.server.address()).await?;
    let script = "const [html, base, done] = arguments;
        tinymce.init({ target: document.querySelector('textarea'), license_key: 'gpl', base_url: base, suffix: '.min', convert_urls: false,
            entity_encoding: 'raw', extended_valid_elements: 'script[*],p[*],i[*]', xss_sanitization: false })
          .then(([editor]) => { editor.setContent(html); done(editor.getContent()); }, (error) => done({ error: String(error) }));";
    let base = editor.address();
    let answer = page
        .client
        .execute_async(script, vec![json!(html), json!(base.trim_end_matches('/'))])
        .await?;
    answer.as_str().map(str::to_owned).with_context(|| format!("the editor said {answer}"))
}

#[tokio::test]
#[ignore = "with --all"]
async fn snippet_works_after_converters_and_editors() -> Result<()> {
    with_page("a_snippet_lives_after_converters", async |page| {
        let text = lesson(&page.address)?;
        let packages = report_if_missing("npm", tools::node_modules()?.and_then(|modules| Some(modules.parent()?.to_owned())));
        let mut outputs = convert_with_each_tool(&text, packages.as_deref())?;
        if let Some(packages) = &packages {
            let (_, block) = text.split_once("\n\n<div").context("the snippet is a block")?;
            let (block, _) = block.split_once("\n\n").unwrap_or((block, ""));
            outputs.insert("TinyMCE".to_owned(), round_trip_through_tinymce(page, packages, &format!("<div{block}")).await?);
        }

        let sections = outputs.iter().map(|(name, html)| format!("<section title=\"{name}\">{html}</section>"));
        let host = ThirdPartySite::serve("converters", "", &sections.collect::<String>())?;
        page.client.goto(&host.server.address()).await?;

        // Start the figures one at a time, because each loads the whole application.
        let start = "const done = arguments[0]; (async () => {
            const said = {};
            for (const section of document.querySelectorAll('section')) {
              const host = section.querySelector('div[data-switchyard]');
              for (let tries = 0; host && !host.figure && tries < 200; tries++) await new Promise((go) => setTimeout(go, 25));
              const picture = host?.querySelector('img');
              const seen = picture?.checkVisibility() && !host.querySelector('details')?.checkVisibility();
              const state = await host?.figure?.start().then((figure) => figure.state(), String);
              said[section.title] = [seen, picture?.alt, state?.view?.now ?? state, host?.querySelector('img').checkVisibility()];
              host?.figure?.remove();
            }
            return said;
          })().then(done, (error) => done(String(error)));";
        let results: Value = page.client.execute_async(start, Vec::new()).await?;

        for name in outputs.keys() {
            let expected = json!([true, "\"Five\" nodes & a <crash>", "3s", false]);
            ensure!(results[name] == expected, "{name}: {} instead of {expected}, of {}", results[name], outputs[name]);
        }
        println!("It lives after {}.", outputs.keys().map(String::as_str).collect::<Vec<_>>().join(", "));

        // Discard console errors, which the editors and converters may cause themselves.
        page.console_problems().await.map(drop)
    })
    .await
}
