//! Embeds every view of the simulator as a figure (an iframe) in a cross-origin page, at widths
//! from the narrowest phone to a wide page and in iframes that are too short. The requested views
//! must be complete and fill the frame.

use anyhow::{Context, Result, ensure};
use fantoccini::Locator;
use serde_json::json;

use crate::embed::ThirdPartySite;
use crate::harness::{Page, sample_evenly, save_screenshot, with_page};

/// Values of the `views` parameter, each with a scenario that supports it.
const VIEWS: [(&str, &str); 12] = [
    ("stage", "leader-crash"),
    ("lanes", "leader-crash"),
    ("log", "leader-crash"),
    ("terms", "leader-crash"),
    ("events", "leader-crash"),
    ("metrics", "leader-crash"),
    ("queues", "convoy-fcfs"),
    ("gantt", "convoy-fcfs"),
    ("stage,lanes", "leader-crash"),
    ("stage,gantt", "convoy-fcfs"),
    ("services", "crash-loop"),
    ("graph", "graph-heft"),
];
const WIDTHS: [u32; 4] = [320, 402, 700, 1100];
/// Fixed iframe sizes: the default of Open edX, and a short one.
const FIXED_SIZES: [(u32, u32); 2] = [(402, 402), (700, 500)];

/// Script that lists the layout problems inside the figure's iframe.
const FIND_PROBLEMS: &str = "
const [views, low] = arguments;
const wrong = [];
const box = (selector) => document.querySelector(selector)?.getBoundingClientRect() ?? { width: 0, height: 0 };
const root = document.documentElement;
// A low frame may scroll, and a scroll bar takes room of its own.
const across = root.clientWidth;
if (root.scrollWidth > innerWidth + 1) wrong.push(`${root.scrollWidth} px wide in ${innerWidth}`);
if (!low && root.scrollHeight > innerHeight + 2) wrong.push(`${root.scrollHeight} px high in ${innerHeight}`);
const parts = views.split(',');
const panel = parts.find((part) => part !== 'stage');
if (parts.includes('stage') && box('.stage').height < 280) wrong.push(`a stage of ${box('.stage').height} px`);
if (panel) {
  const inner = document.querySelector('#panel > *');
  const size = box('#panel > *');
  if (!inner?.checkVisibility({ visibilityProperty: true }) || size.height < 150 || size.width < across - 4) wrong.push(`a panel of ${size.width} by ${size.height} px`);
  else if (!inner.innerText.trim() && !inner.querySelector('canvas, svg')) wrong.push('an empty panel');
}
const filled = ['.stage', '.panels', '.transport', '.embed-foot'].reduce((sum, part) => sum + box(part).height, 0);
if (Math.abs(filled - Math.max(root.scrollHeight, innerHeight)) > 3) wrong.push(`${filled} px of ${root.scrollHeight} are filled`);
return wrong;";

/// Resizes the iframe. If `height` is `None`, uses the height that the figure requests.
async fn resize_frame(page: &Page, width: u32, height: Option<u32>) -> Result<()> {
    // `heard` holds the heights that the figure has requested from the host page.
    let script = "heard.length = 0; frame.style.width = `${arguments[0]}px`; if (arguments[1]) frame.style.height = `${arguments[1]}px`;";
    page.evaluate::<()>(script, vec![json!(width), json!(height)]).await?;
    if height.is_none() {
        // A figure sends no message if its height is unchanged at the new width.
        page.evaluate::<()>("if (heard.at(-1)) frame.style.height = `${heard.at(-1)}px`", vec![])
            .await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "with --all"]
async fn every_view_is_there_at_every_width_and_in_low_frames() -> Result<()> {
    with_page("every_view_is_there_at_every_width", async |page| {
        page.set_viewport(1140, 1000).await?;
        let body = "<iframe id=\"frame\" title=\"figure\" style=\"border: 0; display: block\"></iframe><script>
            window.heard = []; window.ready = 0;
            addEventListener('message', ({ data }) => {
              if (data.event === 'ready') ready += 1;
              if (data.event === 'height') { heard.push(data.height); if (frame.dataset.free) frame.style.height = `${data.height}px`; }
            });</script>";
        let host = ThirdPartySite::serve("widths", "<style>body { margin: 0 }</style>", body)?;
        page.client.goto(&host.server.address()).await?;

        let mut problems = Vec::new();
        for (views, scenario) in sample_evenly(4, VIEWS) {
            let address = format!("{}embed/?scenario={scenario}&views={views}&at=6s&language=en", page.address);
            let open = "ready = 0; frame.dataset.free = 'yes'; frame.style.width = '1100px'; frame.src = arguments[0]";
            page.evaluate::<()>(open, vec![json!(address)]).await?;
            page.wait_for(views, async || Ok((page.evaluate::<u32>("return ready", vec![]).await? > 0).then_some(()))).await?;

            let auto_sizes = WIDTHS.map(|width| (width, None));
            for (width, height) in auto_sizes.into_iter().chain(FIXED_SIZES.map(|(width, height)| (width, Some(height)))) {
                if height.is_some() {
                    page.evaluate::<()>("delete frame.dataset.free", vec![]).await?;
                }
                resize_frame(page, width, height).await?;

                page.client.find(Locator::Css("#frame")).await?.enter_frame().await?;
                let mut last = Vec::new();
                let arguments = vec![json!(views), json!(height.is_some())];
                let settled = page
                    .wait_for("the figure to fit", async || {
                        last = page.evaluate::<Vec<String>>(FIND_PROBLEMS, arguments.clone()).await?;
                        Ok(last.is_empty().then_some(()))
                    })
                    .await;
                page.client.clone().enter_parent_frame().await?;

                let name = format!("embed-{}-{width}{}", views.replace(',', "-"), if height.is_some() { "-low" } else { "" });
                save_screenshot(page, &name).await?;
                if settled.is_err() {
                    problems.push(format!("{name}: {}", last.join(", ")));
                }
            }
        }

        ensure!(problems.is_empty(), "{}", problems.join("\n"));
        Ok(())
    })
    .await
    .context("figures in columns")
}
