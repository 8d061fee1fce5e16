//! Tests of "Write your own Raft" that need its real workers, its editor or its layout. Its verdicts,
//! drafts and links have native tests.

use std::time::Instant;

use anyhow::{Context, Result};
use fantoccini::key::Key;
use serde_json::json;

use crate::accessibility::{axe_source, check_accessibility};
use crate::editor::{expect_code, wait_for_editor};
use crate::harness::{Page, with_page};
use crate::sharing::copy_share_link;
use switchyard_support::Edited as _;

const STARTER: &str = include_str!("../../static/own-raft/raft.js");
const CORRECT: &str = include_str!("../../core/checkers/laboratory/tests/nodes/correct.js");
/// The exercise whose follower always truncates its log, and the statement that does so.
const TRUNCATING: &str = include_str!("../../static/own-raft/bugs/4.js");
const TRUNCATION: &str = "node.log = node.log.slice(0, request.prevLogIndex);";

async fn open(page: &Page, fragment: &str) -> Result<()> {
    page.load(&format!("play/#{fragment}")).await?;
    page.find("raft-verdict").await.map(drop)
}

async fn expect_source(page: &Page, source: &str) -> Result<()> {
    expect_code(page, "script", source).await
}

/// Waits until the marked line contains `code` and is within the visible part of the editor.
async fn expect_mark(page: &Page, code: &str) -> Result<()> {
    let condition = format!(
        "one('.code-wrong')?.textContent.includes({}) && ((line, field) => line.top >= field.top && \
         line.top < field.bottom)(...['.code-wrong', '.code'].map((it) => one(it).getBoundingClientRect()))",
        json!(code)
    );
    page.wait_for_js(&format!("the mark on {code}"), &condition).await
}

async fn check_with_axe(page: &Page, view: &str) -> Result<()> {
    let Some(axe) = axe_source()? else { return Ok(()) };
    check_accessibility(page, &axe, view).await
}

#[tokio::test]
async fn the_starter_fails_stage_1_and_is_edited_by_keyboard_alone() -> Result<()> {
    with_page("own_raft_keyboard", async |page| {
        open(page, "raft").await?;
        wait_for_editor(page, "script").await?;
        for _ in 0..40 {
            page.press(&[Key::Tab]).await?;
            if page.evaluate("return document.activeElement.id == 'script'", Vec::new()).await? {
                break;
            }
        }
        page.press_with_control(Key::Enter.into()).await?;
        page.expect_text("raft-verdict", &["election timer", "§5.2"]).await?;
        page.find("culprit").await?;
        page.wait_for_js("the focus to stay", "document.activeElement.id == 'script'").await?;
        page.wait_for_js("a failed stage", "one('#raft-stage-1.broken')").await?;

        page.press_with_control(Key::Home.into()).await?;
        page.press(&[Key::Tab]).await?;
        page.expect_focus("raft-fields").await?;
        page.press_with_shift(Key::Tab).await?;
        page.type_text(";").await?;
        page.press(&[Key::Tab]).await?;
        expect_source(page, &format!(";  {STARTER}")).await?;
        page.wait_for_js("no result", "one('#raft-stage-1.untested') && !one('.code-wrong')")
            .await?;
        page.press(&[Key::Escape, Key::Tab]).await?;
        page.expect_focus("raft-fields").await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_truncation_bug_marks_its_line_also_in_its_link() -> Result<()> {
    with_page("own_raft_truncation", async |page| {
        open(page, "raft-bug=4").await?;
        expect_source(page, TRUNCATING).await?;
        page.expect_text("raft-test", &["stage 2"]).await?;
        let start = Instant::now();
        page.click("raft-test").await?;
        expect_mark(page, TRUNCATION).await?;
        println!("The failure was shown {:.1} s after the click.", start.elapsed().as_secs_f64());
        page.expect_text("raft-fields", &["message", "log before", "log after"]).await?;
        page.expect_text("raft-picture", &["deleted", "AppendEntries"]).await?;
        check_with_axe(page, "a failing run").await?;

        page.press(&[Key::Left]).await?;
        page.wait_for_js("the step before", "!one('[data-testid=culprit]')").await?;
        let link = copy_share_link(page).await?;
        page.click("raft-switch").await?;
        page.expect_text("raft-switch", &["first run"]).await?;

        page.fill("script", "// edited").await?;
        page.click("share").await?;
        page.wait_for_js("the focus", "document.activeElement.id === 'raft-copy'").await?;
        check_with_axe(page, "the question before a link").await?;

        open(page, link.split_once('#').context("a link has a fragment")?.1).await?;
        expect_mark(page, TRUNCATION).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_best_clue_is_in_sight_in_a_wide_window_and_a_narrow_one() -> Result<()> {
    with_page("own_raft_clue", async |page| {
        page.set_viewport(1280, 800).await?;
        open(page, "raft=1").await?;
        let source = CORRECT.edited("node.votedFor = from;", "node.votedfor = from;");
        page.fill("script", &source).await?;
        page.click("raft-test").await?;
        page.expect_text("raft-clue", &["Did you mean votedFor?"]).await?;
        let is_in_sight = "one('.raft-clue').getBoundingClientRect().bottom \
                           <= one('.raft-fields').getBoundingClientRect().bottom";
        page.wait_for_js("the clue within its panel", is_in_sight).await?;

        page.set_viewport(320, 640).await?;
        page.wait_for_js("one column", "one('button#raft-tab-code')").await?;
        page.wait_for_js("the clue within its narrow panel", is_in_sight).await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn code_that_cannot_run_gets_a_plain_message() -> Result<()> {
    with_page("own_raft_errors", async |page| {
        open(page, "raft").await?;
        for (statement, phrase) in [
            ("node.term = ;", "syntax error"),
            ("while (true) {}", "loop for ever"),
            ("start(node, saved);", "too deeply"),
            ("for (const all = []; ; ) all.push(new Array(1e6).fill(1));", "memory"),
            ("node.term = 'one';", "whole number"),
        ] {
            let source = STARTER.edited("node.term = 0;", statement);
            page.fill("script", &source).await?;
            page.click("raft-test").await?;
            page.expect_text("raft-verdict", &[phrase]).await?;
            // An engine without memory cannot tell the line.
            if phrase != "memory" {
                expect_mark(page, statement).await?;
            }
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_free_run_survives_a_crash_and_a_cut_and_can_be_rewound() -> Result<()> {
    with_page("own_raft_free", async |page| {
        open(page, "raft=3").await?;
        page.fill("script", CORRECT).await?;
        page.click("raft-run").await?;
        page.wait_for_js("a countdown", "one('[data-timer]')").await?;
        page.click("raft-time-out").await?;
        page.wait_for_js("n1 to lead", "one('[data-testid=control-n1][data-role=leader]')").await?;
        page.click("raft-send").await?;
        page.expect_text("raft-picture", &["commit index 1"]).await?;

        page.click_all(&["raft-wire-n2", "raft-crash"]).await?;
        page.wait_for_js("the faults", "one('[data-health=crashed]') && one('[data-cut=both]')")
            .await?;
        page.wait_for_js("a new leader", "one('[data-role=leader]')").await?;
        page.click("raft-play").await?;
        check_with_axe(page, "a free run").await?;

        page.press(&[Key::Home]).await?;
        page.wait_for_js("no faults", "!one('[data-health=crashed], [data-cut=both]')").await
    })
    .await
}
