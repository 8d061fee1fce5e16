//! Tests of the field for code: CodeMirror's help with typing, the plain text area that serves
//! without it, and the layout around a student's Raft.

use anyhow::{Context, Result, ensure};
use fantoccini::key::Key;
use serde_json::json;
use switchyard_support::Edited as _;

use crate::accessibility::{axe_source, check_accessibility};
use crate::harness::{Page, with_page, with_page_under};

const STARTER: &str = include_str!("../../static/own-raft/raft.js");
const CORRECT: &str = include_str!("../../core/checkers/laboratory/tests/nodes/correct.js");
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

/// Enters `text` as an input method does, and checks that the page leaves the composition alone.
async fn compose(page: &Page, text: &str) -> Result<()> {
    // The page announces a text of its own by `change`.
    let record = "
        window.heard = [];
        for (const name of ['compositionstart', 'compositionend', 'change'])
          document.addEventListener(name, () => heard.push(name), true)";
    page.evaluate::<()>(record, Vec::new()).await?;

    for spelling in ["r", "ren", "ren'qi"] {
        let end = spelling.len();
        let composition = json!({ "text": spelling, "selectionStart": end, "selectionEnd": end });
        page.devtools_command("Input.imeSetComposition", composition).await?;
    }
    // The page checks, runs and stores a text while its writer looks for the right character.
    tokio::time::sleep(std::time::Duration::from_secs(1)).await;
    page.devtools_command("Input.insertText", json!({ "text": text })).await?;

    let heard: Vec<String> = page.evaluate("return heard", Vec::new()).await?;
    ensure!(heard == ["compositionstart", "compositionend"], "{heard:?}");
    Ok(())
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
async fn composed_text_reaches_each_editor_and_its_draft_whole() -> Result<()> {
    let editors = [
        ("#raft", "script", "// "),
        ("#write", "script", "fn key(task, now) { 0 }\n// "),
        ("#convoy-fcfs", "editor-text", "version: 1\n# "),
    ];
    for has_codemirror in [true, false] {
        with_page("editor_composition", async |page| {
            if !has_codemirror {
                page.add_init_script(HOLD_BACK_EDITOR).await?;
            }
            for (fragment, id, start) in editors {
                let open_editor = async || {
                    if id == "editor-text" {
                        page.wait_for_js("the run", "one('[data-testid=time]')").await?;
                        page.type_text("e").await?;
                    }
                    if has_codemirror { wait_for_editor(page, id).await } else { Ok(()) }
                };
                page.load(&format!("play/{fragment}")).await?;
                open_editor().await?;
                page.fill(id, start).await?;

                compose(page, "任期𠮷").await.context(fragment)?;
                let text = format!("{start}任期𠮷");
                expect_code(page, id, &text).await?;
                page.client.refresh().await?;
                open_editor().await?;
                expect_code(page, id, &text).await?;
            }
            Ok(())
        })
        .await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "with --all"]
async fn an_assignment_in_a_condition_is_marked_before_and_after_a_test() -> Result<()> {
    with_page("editor_assignment", async |page| {
        for condition in ["a = 1", "a && (b.c = 1)", "a === 1 && b = 2"] {
            open_raft(page, &format!("while ((a = b())) c = 1;\nif ({condition}) {{}}")).await?;
            page.expect_text("syntax-error", &["Line 2", "==="]).await?;
            page.wait_for_js("the mark", "one('.code-culprit')?.textContent === '='").await?;
        }

        page.fill("script", &CORRECT.edited("if (name === ", "if (name = ")).await?;
        page.click("raft-test").await?;
        page.expect_text("raft-verdict", &["The condition on line 13 assigns"]).await?;
        page.expect_text("code-message", &["Line 13", "Did you mean ===?"]).await.map(drop)
    })
    .await
}

/// The harness fails a test in which the content security policy blocks a style.
#[tokio::test]
#[ignore = "with --all"]
async fn typing_replaces_a_selection_and_a_bracket_encloses_it() -> Result<()> {
    with_page("editor_overtyping", async |page| {
        open_raft(page, STARTER).await?;
        for (typed, expected) in [("1 + 2", "1 + 2"), ("(", "(1 + 2)")] {
            page.press_with_control('a').await?;
            page.type_text(typed).await?;
            expect_code(page, "script", expected).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_search_and_the_errors_are_translated() -> Result<()> {
    with_page("editor_chinese", async |page| {
        open_raft(page, "// 任期").await?;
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
