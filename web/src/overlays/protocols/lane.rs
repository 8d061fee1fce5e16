//! One protocol's lane (column) in the comparison of consensus protocols: its picture, and the cost
//! of a write or the phases of its failover.

use crate::stage::picture::lane_picture;
use crate::state::{Command, Scene};
use switchyard_view::frame::Frame;
use switchyard_view::layout::protocols::{self, FailoverPhase};
use switchyard_view::numbers::format_decimal;
use switchyard_view::text::Text;
use switchyard_view::wording::vocabulary::injected_bug_description;
use yew::{Html, classes, html};

pub(super) fn card(scene: &Scene, index: usize, lane: &Frame, name: String) -> Html {
    let lang = scene.ui.lang;
    let status = protocols::availability_cell(lane, lang);
    let open = {
        let lane = lane.clone();
        let name = name.clone();
        scene.emit.reform(move |_| open_lane(&lane, &name))
    };
    html! {
        <article class={classes!("protocol", status.is_bad.then_some("bad"))} data-testid={format!("protocol-{index}")}
            data-lane={index.to_string()} data-current={(scene.ui.picture.lane == index).then_some("")}>
            <header>
                <h2>if scene.ui.embed.is_some() { { &name } } else {
                    <button class="link" title={scene.translate_with(Text::OpenLaneAlone, &[&name])} onclick={open}>{ &name }</button>
                }</h2>
                <p data-testid="status">{ status.text }</p>
            </header>
            { lane_picture(scene, lane) }
            { write_cost(scene, lane).unwrap_or_else(|| failover(scene, lane)) }
            if let Some(question) = injected_bug_description(&lane.view, lang) {
                <p class="breach" data-testid="mistake"><b>{ scene.translate(Text::RuleBroken) }</b>{ " " }{ question }</p>
            }
        </article>
    }
}

/// Returns the command that opens `lane` alone at its current time. The comparison's probe requests
/// (periodic writes that measure a protocol) are kept, so the run is identical.
pub(super) fn open_lane(lane: &Frame, name: &str) -> Command {
    let mut scenario = lane.session().to_scenario();
    scenario.title = name.to_owned();
    scenario.summary = String::new();
    scenario.expect = Default::default();
    if let Some(compare) = &mut scenario.compare {
        compare.with.clear();
    }
    Command::StartScenario(Box::new(scenario), Some(lane.view.now))
}

/// Renders the latency of a write as a bar, on a scale that all lanes share.
fn write_cost(scene: &Scene, lane: &Frame) -> Option<Html> {
    let cost = protocols::write_cost(lane, &scene.frame.protocol_frames, scene.ui.lang)?;
    let style = format!("width:{}%", format_decimal(cost.share * 100.0, 0));
    Some(html! {
        <div class="failover write-cost">
            <div><i class="phase-1" ~style={style}></i></div>
            <ol>{ for cost.labels.into_iter().map(|label| html! { <li>{ label }</li> }) }</ol>
        </div>
    })
}

/// Renders the phases from the leader's failure to the next reply, on a scale that all lanes share.
pub(super) fn failover(scene: &Scene, lane: &Frame) -> Html {
    let intervals = protocols::failover_phases(lane, scene.ui.lang);
    let scale = protocols::failover_axis_length(&scene.frame.protocol_frames);
    let bar = |interval: &FailoverPhase| {
        let style = format!(
            "width:{}%",
            format_decimal(interval.length.0 as f64 / scale.0 as f64 * 100.0, 2)
        );
        html! { <i class={format!("phase-{}", interval.phase)} ~style={style}></i> }
    };
    let legend_item = |interval: &FailoverPhase| {
        html! { <li><i class={format!("phase-{}", interval.phase)}></i>{ interval.name }{ " " }{ protocols::format_short_time(interval.length.as_secs_f64()) }</li> }
    };
    html! {
        <div class="failover" data-testid="failover">
            <div>{ for intervals.iter().map(bar) }</div>
            <ol>{ for intervals.iter().map(legend_item) }</ol>
        </div>
    }
}
