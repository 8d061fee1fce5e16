//! Tests of design briefs: solving one in the playground, in a figure and in a single file, finding
//! the built-in ones, and making one from a built system. `scorm.rs` tests a packed brief.

use std::fs;

use anyhow::{Result, ensure};
use fantoccini::key::Key;
use serde_json::json;
use switchyard_api::exercise::{self, BRIEFS};

use crate::embed::{ThirdPartySite, figure_element_html, start_and_enter_figure};
use crate::exercise_maker::{expect_valid_in_class_table, value};
use crate::exercises::is_in_view;
use crate::export::{RECORD_DOWNLOADS, download};
use crate::harness::{Page, scratch_dir, with_page};
use crate::resilience::expect_accessible;
use crate::snippet::{open_embed_dialog, snippet};

const SALE_PAGE: &str = "play/?exercise=design-headroom";

/// Gives web 4 replicas of 2 cores, which survive the sale, and returns the completion code.
async fn solve_sale(page: &Page) -> Result<String> {
    page.click("nodes.0.cpu-less").await?;
    expect_value(page, "nodes.0.cpu", "3").await?;
    page.click("nodes.0.cpu-less").await?;
    submit_field(page, "nodes.0.count", "4").await?;
    page.click("check").await?;
    completion_code(page).await
}

async fn expect_value(page: &Page, id: &str, expected: &str) -> Result<()> {
    let is_shown = async || Ok((value(page, id).await? == expected).then_some(()));
    page.wait_for(&format!("{id} to be {expected}"), is_shown).await
}

async fn completion_code(page: &Page) -> Result<String> {
    page.expect_text("code", &["SY1."]).await
}

async fn submit_field(page: &Page, id: &str, text: &str) -> Result<()> {
    page.fill(id, text).await?;
    page.press(&[Key::Enter]).await
}

#[tokio::test]
async fn a_failed_goal_names_its_cause_and_the_mended_design_earns_a_code_and_survives_a_reload()
-> Result<()> {
    with_page("brief", async |page| {
        page.load(&format!("{SALE_PAGE}&student=s1")).await?;
        page.click("check").await?;
        page.expect_text("verdict", &["Not passed"]).await?;
        page.expect_text("cause", &["crash", "the worst"]).await?;
        expect_accessible(page, "a failed brief").await?;

        let code = solve_sale(page).await?;
        exercise::verify(&code)?;
        ensure!(exercise::student_id_in_code(&code).as_deref() == Some("s1"), "{code}");
        page.client.refresh().await?;
        page.expect_text("earlier-code", &[&code]).await?;
        expect_value(page, "nodes.0.count", "4").await?;
        // The fragment names the exercise to which a user has gone on.
        page.load("play/?exercise=queues&student=s2#exercise=design-headroom").await?;
        expect_value(page, "nodes.0.count", "2").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn results_open_their_seed_and_grey_after_an_edit_within_the_rules() -> Result<()> {
    with_page("brief_rules", async |page| {
        page.load(SALE_PAGE).await?;
        page.click("check").await?;
        page.expect_text("cause", &["the worst"]).await?;
        for seed in ["1", "2"] {
            page.click(&format!("result-0-{seed}")).await?;
            page.expect_text("cause", &[&format!("Seed {seed}")]).await?;
            expect_value(page, "brief-seed", seed).await?;
        }
        page.click("goal-0").await?;
        page.expect_text("cause", &["the worst"]).await?;

        page.click_all(&["nodes.0.count-more", "check"]).await?;
        page.expect_text("verdict", &["Over budget", "20 of 16"]).await?;
        ensure!(page.attribute(".brief-goals", "data-stale").await?.as_deref() == Some("true"));
        page.press_with_control('z').await?;
        page.expect_text("verdict", &["Not passed"]).await?;
        submit_field(page, "workload.0.queue_limit", "5000").await?;
        page.expect_text("setting-error", &["web", "0 to 1000"]).await?;

        ensure!(page.text("hint").await?.unwrap_or_default().is_empty(), "a hint was open");
        page.click("next-hint").await?;
        page.expect_text("hint", &["A crash takes"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_solved_brief_ticks_the_lesson_that_ends_in_it() -> Result<()> {
    with_page("brief_tick", async |page| {
        page.load("learn/en/caches.html").await?;
        let solve = "document.querySelector('.exercise switchyard-figure')
            .dispatchEvent(new CustomEvent('solved', { detail: { code: 'SY1' } }))";
        page.evaluate::<()>(solve, vec![]).await?;
        page.load("learn/en/index.html").await?;
        for link in [".contents [href^=caches]", ".briefs [data-brief=design-stampede]"] {
            page.wait_for_js(&format!("a tick on {link}"), &format!("!!one('{link} .done')"))
                .await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn the_lessons_and_the_builder_lead_to_briefs_that_are_accessible_and_fit_a_phone()
-> Result<()> {
    with_page("brief_list", async |page| {
        page.load("play/#build").await?;
        page.click(BRIEFS[0].0).await?;
        page.expect_text("exercise", &["Design brief 1 of"]).await?;
        for (index, (key, _)) in BRIEFS.iter().enumerate() {
            page.load("learn/en/index.html").await?;
            page.dispatch_click(&format!(".briefs [data-brief={key}]")).await?;
            page.expect_text("exercise", &[&format!("Design brief {} of", index + 1)]).await?;
            for (width, height) in [(320, 664), (1366, 650)] {
                page.set_viewport(width, height).await?;
                let fits = "[...document.querySelectorAll('html, .brief, .brief-main, .brief-changes')].every((box) => box.scrollWidth <= box.clientWidth)";
                page.wait_for_js(&format!("{key} to fit {width} px"), fits).await?;
                expect_accessible(page, key).await?;
            }
        }
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn an_embedded_brief_gets_its_height_and_tells_its_host_the_code() -> Result<()> {
    with_page("brief_embed", async |page| {
        let host = ThirdPartySite::serve(
            "brief",
            "",
            &figure_element_html(page, "exercise=\"design-headroom\""),
        )?;
        page.set_viewport(800, 1600).await?;
        page.client.goto(&host.server.address()).await?;
        start_and_enter_figure(page).await?;
        let code = solve_sale(page).await?;
        page.wait_for_js(
            "the frame to fit",
            "Math.abs(document.querySelector('.page').offsetHeight - innerHeight) < 2",
        )
        .await?;
        page.client.enter_parent_frame().await?;
        page.wait_for_js("the code", &format!("heard.solved?.[0].code === {}", json!(code))).await
    })
    .await
}

#[tokio::test]
async fn a_brief_about_timeouts_shows_its_cluster_and_fits_a_phone() -> Result<()> {
    const BRIEF: &str = "{task: Elect a new leader quickly.,
        scenario: {version: 1, until: 5s, nodes: [{count: 2}], network: {latency: 10ms},
            workload: [{arrivals: {poisson: {rate: 5}}, service: 100ms}], script: [{at: 3s, crash: leader}],
            control: {raft: {nodes: 5, election_timeout_min: 1s, election_timeout_max: 1001ms}}},
        changes: [{path: control.raft.election_timeout_min, range: 20ms..1s},
            {path: control.raft.election_timeout_max, range: 20ms..2s}],
        tests: [{metric: all.wait.max, max: 0.4}]}";

    with_page("brief_timeouts", async |page| {
        let brief = exercise::Assignment::parse(BRIEF).map_err(|it| anyhow::anyhow!("{it}"))?;
        page.set_viewport(390, 600).await?;
        page.load(&format!("embed/?exercise={}", brief.link())).await?;
        page.wait_for_js("the cluster", "one('.brief [data-subject=cluster] [data-touch]')")
            .await?;
        page.wait_for_js("the goal in view", &is_in_view(".brief-goal")).await?;
        let fields = page.expect_text("changes", &["from 20 ms to 1 s"]).await?;
        ensure!(!fields.contains("Cores"), "{fields}");
        page.click("check").await?;
        page.expect_text("cause", &["at the end of its run"]).await?;
        expect_accessible(page, "a brief about timeouts").await?;

        submit_field(page, "control.raft.election_timeout_min", "100ms").await?;
        submit_field(page, "control.raft.election_timeout_max", "200ms").await?;
        page.click("check").await?;
        brief.verify(&completion_code(page).await?)?;
        page.wait_for_js("the code in view", &is_in_view("[data-testid=copy-code]")).await
    })
    .await
}

#[tokio::test]
async fn the_snippet_of_a_brief_can_ask_for_the_students_id() -> Result<()> {
    with_page("brief_snippet", async |page| {
        page.load(SALE_PAGE).await?;
        page.find("brief").await?;
        open_embed_dialog(page).await?;
        ensure!(!snippet(page).await?.contains("student"));

        page.click("embed-ask-id").await?;
        page.wait_for_js("the id", "one('[data-testid=embed-snippet]').value.includes('student')")
            .await?;
        let markup = snippet(page).await?;
        ensure!(markup.contains("data-student=\"\""), "{markup}");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_brief_in_one_file_is_solved() -> Result<()> {
    with_page("brief_file", async |page| {
        page.load(SALE_PAGE).await?;
        page.find("brief").await?;
        open_embed_dialog(page).await?;
        page.evaluate::<bool>(RECORD_DOWNLOADS, vec![]).await?;
        let (.., text) = download(page, "save-html").await?;
        let file = scratch_dir()?.join("brief.html");
        fs::write(&file, text)?;
        page.client.goto(&format!("file://{}", file.display())).await?;
        // Files share their storage, which may hold the design of an earlier test.
        page.click("task-again").await?;
        expect_value(page, "nodes.0.cpu", "4").await?;
        exercise::verify(&solve_sale(page).await?)?;
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_brief_made_from_a_built_system_is_solved_from_its_link_and_counts_in_the_class_table()
-> Result<()> {
    with_page("brief_maker", async |page| {
        page.load("play/#build").await?;
        page.click_all(&["template-shop", "menu", "make"]).await?;
        submit_field(page, "make-until", "5").await?;
        page.expect_text("make-finding", &["passes already"]).await?;
        submit_field(page, "make-budget", "11").await?;
        page.expect_text("make-finding", &["does not pass"]).await?;
        submit_field(page, "requests.latency.p99", "250").await?;
        page.click_all(&["make-tier-0", "may-workload.0.threads"]).await?;
        submit_field(page, "workload.0.threads-max", "many").await?;
        page.expect_text("setting-error", &["Threads"]).await?;
        submit_field(page, "workload.0.threads-max", "40").await?;
        expect_accessible(page, "the maker of briefs").await?;
        let link = value(page, "make-link").await?;

        let student = page.open_another_browser().await?;
        student.client.goto(&link).await?;
        student.expect_text("goal-0", &["250"]).await?;
        submit_field(&student, "workload.0.threads", "41").await?;
        student.expect_text("setting-error", &["40"]).await?;
        student.click_all(&["nodes.0.count-less", "check"]).await?;
        expect_valid_in_class_table(page, &completion_code(&student).await?, &link).await
    })
    .await
}
