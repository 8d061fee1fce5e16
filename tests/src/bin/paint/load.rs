//! The first view on a phone of the middle class: a quarter of the processor, 1.6 Mbit/s, 150 ms for a round trip, an empty
//! cache, and files in brotli. Prints when each file came, when the program's page was painted, and when the earliest possible click was answered.

use crate::harness::{Page, copy_under, root, visit_at};
use crate::{aim, share_of};
use anyhow::Result;
use serde_json::json;
use std::fs;
use xtask::{server::Server, site, sizes};

const ROUNDS: usize = 5;
const ANSWERED_MS_MAX: f64 = 3_000.0;

/// Notes the end of the first frame that has the page's main button, clicks it once it is enabled, and notes the end of the frame with the answer.
const WATCH: &str = "const painted = (selector) => new Promise((done) => new MutationObserver((_, observer) => {
  if (!document.querySelector(selector)) return;
  observer.disconnect();
  requestAnimationFrame(() => setTimeout(() => done(performance.now())));
}).observe(document, { childList: true, subtree: true, characterData: true, attributes: true }));
painted('[data-testid=lead-do]').then(async (running) => {
  await painted('[data-testid=lead-do][aria-disabled=false]');
  const answer = painted('[data-testid=lead]');
  document.querySelector('[data-testid=lead-do]').click();
  window.moments = [running, await answer];
});";

/// Those moments and the files so far, once the parts for the first clicks are among them.
const LOADED: &str = "
const files = ['navigation', 'resource'].flatMap((type) => performance.getEntriesByType(type))
  .map((file) => [new URL(file.name).pathname, file.encodedBodySize / 1000, file.startTime, file.responseEnd]);
return window.moments && files.some(([name]) => name.includes('-next-')) ? [moments, files] : null";

/// A file's name, its kilobytes, and the milliseconds at which it was asked for and had come.
type File = (String, f64, f64, f64);

/// True when the aim is met.
pub async fn slow_phone() -> Result<bool> {
    let folder = copy_under(&site::dist(&root()?), "load", "")?;
    for file in sizes::files(&folder)? {
        if file.parent() == Some(&folder) || file.ends_with("play/index.html") {
            fs::write(file.with_added_extension("br"), sizes::in_brotli(&fs::read(&file)?)?)?;
        }
    }
    let server = Server::start(&folder, 0)?;
    let mut loads = Vec::new();
    for _ in 0..ROUNDS {
        visit_at("load", server.address(), async |page| {
            loads.push(load(page).await?);
            Ok(())
        })
        .await?;
    }
    loads.sort_by(|a, b| a.0[1].total_cmp(&b.0[1]));
    println!("\nthe first view on a slow phone, the median of {ROUNDS} loads");
    for (name, kilobytes, asked, came) in &loads[ROUNDS / 2].1 {
        println!("  {name:46} {kilobytes:6.1} kB {asked:6.0} to {came:5.0} ms");
    }
    let [_, answered] = [(0, "painted and running"), (1, "the first click answered")].map(|(moment, what)| {
        let mut times: Vec<_> = loads.iter().map(|load| load.0[moment]).collect();
        let [least, median, most] = [0.0, 0.5, 1.0].map(|share| share_of(&mut times, share));
        println!("  {what} after {median:.0} ms ({least:.0} to {most:.0})");
        median
    });
    Ok(aim(answered <= ANSWERED_MS_MAX, &format!("the first click answered within {ANSWERED_MS_MAX} ms")))
}

async fn load(page: &Page) -> Result<([f64; 2], Vec<File>)> {
    page.as_a_newcomer().await?;
    page.size(390, 844).await?;
    page.chromium("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH })).await?;
    page.chromium("Network.enable", json!({})).await?;
    let network =
        json!({ "offline": false, "latency": 150, "downloadThroughput": 200_000, "uploadThroughput": 93_750 });
    page.chromium("Network.emulateNetworkConditions", network).await?;
    page.chromium("Emulation.setCPUThrottlingRate", json!({ "rate": 4 })).await?;
    // A browser that has just started is busy with itself, and so is one that is asked during the load.
    tokio::time::sleep(crate::TURN).await;
    page.client.goto(&format!("{}play/", page.address)).await?;
    tokio::time::sleep(crate::TURN).await;
    page.until("the first view", async || page.ask(LOADED, vec![]).await).await
}
