//! Tests of the field for code: CodeMirror's help with typing, the plain text area that serves
//! without it, and the layout around a student's Raft.

use anyhow::Result;
use fantoccini::key::Key;
use serde_json::json;
use switchyard_support::Edited as _;

use crate::accessibility::{axe_source, check_accessibility};
use crate::harness::{Page, with_page, with_page_under};

const STARTER: &str = include_str!("../../static/own-raft/raft.js");
/// Script that keeps the page from loading CodeMirror, until `releaseEditor()` is called.
const HOLD_BACK_EDITOR: &str = "
    const append = Node.prototype.appendChild;
    Node.prototype.appendChild = function (child) {
      if (child.id !== 'editor-script') return append.call(this, child);
      window.releaseEditor = () => append.call(this, child);
      return child;
    };";

/// Waits until CodeMirror has taken the place of the text area `id`.
pub async fn wait_for_editor(page: &Page, id: &str) -> Result<()> {
    page.find(&format!("{id}-content")).await.map(drop)
}

/// Waits until the field `id` contains exactly `text`.
pub async fn expect_code(page: &Page, id: &str, text: &str) -> Result<()> {
    let condition = format!("one('[data-testid={id}]')?.value === {}", json!(text));
    page.wait_for_js(&format!("the text {text:.80}"), &condition).await
}

async fn open_raft(page: &Page, source: &str) -> Result<()> {
    page.load("play/#raft").await?;
    wait_for_editor(page, "script").await?;
    page.fill("script", source).await
}

/// Types `start`, and accepts the completion `label`, which must be the first.
async fn complete(page: &Page, start: &str, label: &str) -> Result<()> {
    page.type_text(start).await?;
    let selected = "one('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled) \
                    [aria-selected] .cm-completionLabel')";
    page.wait_for_js(label, &format!("{selected}?.textContent === {}", json!(label))).await?;
    // CodeMirror ignores keys for 75 ms after it has opened the list.
    tokio::time::sleep(std::time::Duration::from_millis(100)).await;
    page.press(&[Key::Enter]).await
}

async fn check_with_axe(page: &Page, view: &str) -> Result<()> {
    let Some(axe) = axe_source()? else { return Ok(()) };
    check_accessibility(page, &axe, view).await
}

#[tokio::test]
async fn a_raft_node_is_completed_indented_commented_and_checked() -> Result<()> {
    with_page("editor_raft", async |page| {
        open_raft(page, "").await?;
        page.type_text("if (").await?;
        complete(page, "message.voteg", "voteGranted").await?;
        page.type_text(") {").await?;
        page.press(&[Key::Enter]).await?;
        complete(page, "setT", "setTimer").await?;
        complete(page, "(\"h", "heartbeat").await?;
        let typed = "if (message.voteGranted) {\n  setTimer(\"heartbeat\")\n}";
        expect_code(page, "script", typed).await?;

        page.press_with_control('/').await?;
        expect_code(page, "script", &typed.edited("setTimer", "// setTimer")).await?;
        page.press_with_control('z').await?;
        expect_code(page, "script", typed).await?;

        let unclosed = "function f() {\n  if (a) {\n    b();\n}\n\nfunction g() {\n}\n";
        page.fill("script", unclosed).await?;
        page.expect_text("syntax-error", &["Line 2", "never closed"]).await?;
        check_with_axe(page, "a syntax error").await?;

        page.type_text("message.").await?;
        page.wait_for_js("the fields", "one('.cm-tooltip-autocomplete')").await?;
        check_with_axe(page, "a list of completions").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_editor_is_fetched_when_it_opens_and_completes_a_scenario() -> Result<()> {
    with_page_under("editor_scenario", "switchyard/", async |page| {
        page.open("#convoy-fcfs").await?;
        let is_fetched =
            "performance.getEntriesByType('resource').some((it) => it.name.includes('/editor-'))";
        page.wait_for_js("no editor", &format!("!{is_fetched}")).await?;
        page.type_text("e").await?;
        wait_for_editor(page, "editor-text").await?;
        page.wait_for_js("the editor's file", is_fetched).await?;
        page.expect_focus("editor-text-content").await?;

        page.fill("editor-text", "version: 1\nnodes:\n  - count: 2\n    ").await?;
        complete(page, "memo", "memory").await?;
        page.type_text("4").await?;
        expect_code(page, "editor-text", "version: 1\nnodes:\n  - count: 2\n    memory: 4").await?;

        page.fill("editor-text", "policies: ").await?;
        complete(page, "{que", "queue").await?;
        complete(page, "round_r", "round_robin").await?;
        expect_code(page, "editor-text", "policies: {queue: round_robin}").await?;
        check_with_axe(page, "the scenario editor").await?;

        page.press(&[Key::Escape, Key::Tab]).await?;
        page.wait_for_js("the dialog's next control", "one('dialog footer :focus')").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_script_is_completed_and_an_example_is_undone() -> Result<()> {
    with_page("editor_script", async |page| {
        page.open("#write").await?;
        wait_for_editor(page, "script").await?;
        page.fill("script", "").await?;
        complete(page, "fn k", "key").await?;
        page.type_text(" {").await?;
        page.press(&[Key::Enter]).await?;
        complete(page, "task.rem", "remaining").await?;
        let typed = "fn key(task, now) {\n    task.remaining\n}";
        expect_code(page, "script", typed).await?;

        page.expect_text("rival-0-0", &["5.6 s"]).await?;
        let example = switchyard::script::Role::Queue.examples().last().expect("there is one");
        page.select_option("script-examples", example.key).await?;
        expect_code(page, "script", example.source).await?;
        page.click("script-content").await?;
        page.press_with_control('z').await?;
        expect_code(page, "script", typed).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_plain_field_tells_the_line_and_hands_its_text_and_caret_over() -> Result<()> {
    with_page("editor_plain", async |page| {
        page.add_init_script(HOLD_BACK_EDITOR).await?;
        page.load("play/#raft").await?;
        let source = STARTER.edited("node.term = 0;", "node.term = missing;");
        page.fill("script", &source).await?;
        page.click("raft-test").await?;
        page.expect_text("code-message", &["Line 13"]).await?;
        check_with_axe(page, "the plain field").await?;

        page.click("code-line").await?;
        page.type_text("// ab").await?;
        page.press(&[Key::Left]).await?;
        page.evaluate::<()>("releaseEditor()", Vec::new()).await?;
        page.expect_focus("script-content").await?;
        page.type_text("x").await?;
        expect_code(page, "script", &source.edited("  node.term = missing;", "// axb")).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn chinese_is_composed_and_the_search_is_translated() -> Result<()> {
    with_page("editor_chinese", async |page| {
        open_raft(page, "// ").await?;
        for text in ["r", "ren", "ren'qi"] {
            let composition =
                json!({ "text": text, "selectionStart": text.len(), "selectionEnd": text.len() });
            page.devtools_command("Input.imeSetComposition", composition).await?;
        }
        page.devtools_command("Input.insertText", json!({ "text": "任期" })).await?;
        expect_code(page, "script", "// 任期").await?;

        page.click("language").await?;
        page.expect_text("raft-tab-task", &["题目"]).await?;
        page.click("script-content").await?;
        page.press_with_control('f').await?;
        page.wait_for_js("the search", "one('.cm-search :focus')?.placeholder === '查找'").await?;
        check_with_axe(page, "the search").await?;
        expect_code(page, "script", "// 任期").await?;

        page.fill("script", "send(a，b);").await?;
        page.expect_text("syntax-error", &["第 1 行", "全角"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn undo_does_not_bring_in_the_code_of_another_exercise() -> Result<()> {
    const SECOND: &str = include_str!("../../static/own-raft/bugs/2.js");
    with_page("editor_undo", async |page| {
        page.load("play/#raft-bug=1").await?;
        wait_for_editor(page, "script").await?;
        page.fill("script", "// first").await?;
        page.click("raft-bug-2").await?;
        expect_code(page, "script", SECOND).await?;

        page.fill("script", "// second").await?;
        for _ in 0..3 {
            page.press_with_control('z').await?;
        }
        expect_code(page, "script", SECOND).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_task_stands_beside_the_code_and_the_divider_keeps_its_place() -> Result<()> {
    with_page("editor_layout", async |page| {
        page.set_viewport(1366, 650).await?;
        open_raft(page, STARTER).await?;
        page.expect_text("raft-text", &["Stage 1", "voteGranted"]).await?;
        let is_beside = "one('.raft-text').getBoundingClientRect().left \
                         > one('.cm-content').getBoundingClientRect().right";
        page.wait_for_js("the task beside the code", is_beside).await?;

        page.click("raft-test").await?;
        page.find("raft-picture").await?;
        page.click("raft-tab-rules").await?;
        page.expect_text("raft-text", &["The checker tests these rules"]).await?;
        page.click("script-content").await?;
        page.wait_for_js("the note to stay", "one('.code-note')?.offsetHeight > 10").await?;

        page.click("raft-divider").await?;
        page.press(&[Key::End]).await?;
        let is_widened = "one('.raft-editor')?.offsetWidth > 800";
        page.wait_for_js("a wider editor", is_widened).await?;
        page.client.refresh().await?;
        page.wait_for_js("the same width after a reload", is_widened).await
    })
    .await
}
