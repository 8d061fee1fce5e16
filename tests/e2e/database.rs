//! Tests of SQLite files: the page saves the same bytes as native code, and shows the runs and
//! sweeps (comparisons of settings over many seeds) of a file that it opens.

use anyhow::{Context, Result, anyhow, ensure};
use switchyard::clock::Time;
use switchyard_api::export::database::APPLICATION_ID;
use switchyard_api::{builtin, link};
use switchyard_database::save_run;
use switchyard_database::sqlite::Value::{Integer, Null, Real, Text};
use switchyard_database::sqlite::Writer;

use crate::export::{RECORD_DOWNLOADS, download};
use crate::files::open_file;
use crate::harness::with_page;

/// The stored description of a sweep: its settings, metrics and seeds.
const DESIGN: &str = r#"{"title":"<b>two</b>","version":"0.1.0","settings":[{"name":"fcfs","sets":[]},{"name":"sjf","sets":[]}],
    "figures":["wait_mean"],"first_seed":"1","seeds":9,"stop":null}"#;

#[tokio::test]
async fn a_run_is_saved_as_a_database_and_opened_from_it() -> Result<()> {
    with_page("a_run_is_saved_as_a_database_and_opened_from_it", async |page| {
        let scenario = builtin::scenario("leader-crash").context("the scenario is built in")?;
        let at = Time(4_000_000);
        page.open(&format!("#{}", link::encode(&scenario, &[], at, None))).await?;
        let _: bool = page.evaluate(RECORD_DOWNLOADS, vec![]).await?;
        page.type_text("w").await?;
        let (name, _, size, text) = download(page, "save-db").await?;
        let file = save_run("leader-crash", &scenario.clone(), at)
            .map_err(|error| anyhow!("{error:?}"))?;
        ensure!(
            size as usize == file.len() && text == String::from_utf8_lossy(&file),
            "{name} has other bytes"
        );

        page.open_default().await?;
        open_file(page, "cut.db", &file[..file.len() / 2]).await?;
        page.expect_text("banner", &["cut.db", "cut short"]).await?;
        open_file(page, "kept.db", &file).await?;
        page.expect_text("database-run-1", &[&scenario.title, "stopped at 0:04.000"]).await?;
        page.click("database-run-1").await?;
        page.expect_text("note", &["Run 1 of kept.db", "the fingerprint matches"]).await?;
        ensure!(page.console_problems().await?.is_empty(), "{:?}", page.console_problems().await?);
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_sweep_is_shown_with_its_intervals_and_its_winner() -> Result<()> {
    with_page("a_sweep_is_shown_with_its_intervals_and_its_winner", async |page| {
        let estimate = |setting, mean: f64, difference: [_; 3], is_winner| {
            let leading_columns = [Integer(1), Text("wait_mean"), Text(setting), Integer(9)];
            let interval = [mean, mean - 0.5, mean + 0.5].map(Real);
            [&leading_columns[..], &interval, &[Text("sjf")], &difference, &[Integer(is_winner)]].concat()
        };
        let estimates = vec![estimate("fcfs", 4.0, [2.0, 1.75, 2.25].map(Real), 0), estimate("sjf", 2.0, [Null; 3], 1)];
        // The page ignores the tables' SQL definitions, so they can be empty.
        let mut writer = Writer::default();
        for empty in ["runs", "documents", "claims", "trial_rows"] {
            writer.add_table(empty, "", &[], &[]);
        }
        writer.add_table("sweeps", "", &[], &[vec![Null, Text("key"), Text(DESIGN), Text("")]]);
        writer.add_table_without_rowid("estimates", "", 3, estimates);

        page.open_default().await?;
        open_file(page, "plan.db", &writer.finish((APPLICATION_ID, 1)).context("the database is within the size limit")?).await?;
        page.expect_text("database-sweep-1", &["<b>two</b>", "2 settings"]).await?;
        page.expect_text("chart-wait_mean", &["sjf is best", "4.00 ± 0.50", "2.00 ± 0.25"]).await?;
        let dots = "return [...document.querySelectorAll('.db-plot circle')].map((dot) => dot.getAttribute('cx'))";
        let dots: Vec<String> = page.evaluate(dots, vec![]).await?;
        ensure!(dots == ["75.00%", "25.00%"], "on an axis from 1 to 5: {dots:?}");
        Ok(())
    })
    .await
}
