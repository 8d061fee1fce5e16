//! The gateway's card, which changes the policies and sends a burst of tasks.

use super::visitor::{Device, Visitor, by_id};
use crate::harness::with_page;
use anyhow::{Result, ensure};
use switchyard::scenario::Input;

#[tokio::test]
#[ignore = "with --all"]
async fn the_gateway_changes_a_policy_and_sends_a_burst() -> Result<()> {
    with_page("the_gateways_card", async |page| {
        let visitor = Visitor::open_sandbox(page, Device::Mouse).await?;
        visitor.press(&by_id("gateway")).await?;
        page.select_option("card-set_balance", "round_robin").await?;
        page.expect_text("card", &["Least connections runs until"]).await?;

        visitor.press(&by_id("card-burst")).await?;
        let inputs = visitor.inputs(2).await?;
        ensure!(matches!(&inputs[1], Input::Submit(burst) if burst.count == 15), "{inputs:?}");
        page.set_playing(true).await?;
        page.expect_text("gateway", &["Round robin"]).await?;
        visitor.expect("[data-part=workers] [data-testid=slot]").await
    })
    .await
}
