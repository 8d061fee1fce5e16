//! Nothing jumps while the sandbox plays.

use super::visitor::{Device, Visitor, by_id};
use crate::harness::with_page;
use anyhow::{Result, ensure};

/// Script that collects in `jumps` whatever moves. The browser reports no layout shifts inside an
/// SVG, so the picture's fixed parts are measured in every frame. The timeline grows by design,
/// and a new caption, speed or label is aligned afresh within its fixed box.
const WATCH_JUMPS: &str = "
globalThis.jumps = new Set();
new PerformanceObserver((list) => {
  for (const { node } of list.getEntries().flatMap((shift) => shift.sources)) {
    const mayMove = node?.closest?.('[data-testid=scrubber] *, [data-testid=narration], .time *');
    if (node instanceof Element && !mayMove) jumps.add(node.outerHTML.slice(0, 120));
  }
}).observe({ type: 'layout-shift' });
const centre = (id) => {
  const box = document.querySelector(`[data-testid=${id}]`)?.getBoundingClientRect();
  return box && [box.x + box.width / 2, box.y + box.height / 2];
};
for (const id of arguments[0].split(' ')) {
  const [x, y] = centre(id);
  const look = () => {
    const now = centre(id);
    if (now && Math.hypot(now[0] - x, now[1] - y) < 1) requestAnimationFrame(look);
    else jumps.add(`${id} from ${x},${y} to ${now}`);
  };
  look();
}";

/// The test ids of the parts that must stay in place.
const FIXED_PARTS: &str = "control-n1 control-n2 control-n3 control-n4 control-n5 gateway \
    worker-w1 worker-w3 logs send-task play scrubber";

#[tokio::test]
#[ignore = "with --all"]
async fn nothing_jumps_during_a_task_and_an_election() -> Result<()> {
    with_page("nothing_jumps", async |page| {
        page.install_virtual_clock(100).await?;
        for device in [Device::Mouse, Device::Finger] {
            let visitor = Visitor::open_sandbox(page, device).await?;
            page.evaluate::<()>("await document.fonts.ready", Vec::new()).await?;
            let send_task = visitor.locate(&by_id("send-task")).await?;
            page.evaluate::<()>(WATCH_JUMPS, vec![FIXED_PARTS.into()]).await?;
            visitor.drag(&[send_task]).await?;
            page.advance_time(10_000).await?;
            page.type_text("x").await?;
            visitor.expect("[data-testid=control-n1][data-health=crashed]").await?;
            page.grant_time(60_000).await?;
            visitor.expect("[data-role=leader][data-health=up]").await?;
            let jumps: Vec<String> = page.evaluate("return [...jumps]", Vec::new()).await?;
            ensure!(jumps.is_empty(), "{jumps:#?}");
        }
        Ok(())
    })
    .await
}
