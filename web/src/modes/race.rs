//! The race: the same tasks under several policies, one lane above the other on one clock; or all lanes at rising load.
//!
//! It stands where the stage and the panels stood. The transport is the same: it moves all lanes.

mod bars;
mod curves;
mod metrics;
mod frontier;
mod lane;
mod sweep;

use crate::boards::resilience;
use crate::browser;
use crate::state::race::{LaneRequest, Race, RaceTab};
use crate::state::{Command, Scene};
use crate::widgets::icons::icon;
use crate::widgets::{notes, plot};
use std::rc::Rc;
use switchyard::clock::Time;
use switchyard::race::{Work, shortfalls};
use switchyard_picture::chart::gantt::{Row, Window, rows};
use switchyard_picture::frame::Frame;
use switchyard_picture::race::{LANES_MAX, LANES_MIN, LaneState};
use switchyard_picture::text::Text;
use switchyard_picture::ticks;
use yew::{Callback, Html, KeyboardEvent, classes, html};

/// The race.
pub fn race(scene: &Scene, race: &Race) -> Html {
    let body = match race.tab {
        RaceTab::Lanes => lanes(scene, race),
        RaceTab::Sweep => sweep::sweep(scene, race),
    };
    let full = race.lane_choices.len() == LANES_MAX;
    let add = if full { Callback::noop() } else { scene.on(Command::Lanes(LaneRequest::Add)) };
    html! {
        <section class="race" id="stage" data-testid="race-view" aria-label={scene.translate(Text::Race)} tabindex="-1">
            <header class="strip">
                <h2>{ scene.translate(Text::Race) }</h2>
                <div class="tabs" role="tablist" aria-label={scene.translate(Text::Race)}>
                    { for RaceTab::ALL.map(|tab| tab_button(scene, race.tab, tab)) }
                </div>
                <span class="fill"></span>
                <button class="plain boxed" data-testid="add-lane" aria-disabled={full.to_string()} onclick={add}
                    title={scene.translate(if full { Text::LanesFull } else { Text::AddLane })}>{ icon("faster") }{ scene.translate(Text::AddLane) }</button>
                <button class="plain boxed" data-testid="close-race" onclick={scene.on(Command::Race(false))}
                    title={format!("{} (v)", scene.translate(Text::CloseRace))}>{ icon("close") }<span class="word">{ scene.translate(Text::CloseRace) }</span></button>
            </header>
            <div class="race-body" role="tabpanel" id="race-body" aria-labelledby={format!("race-{}", race.tab.key())}>{ body }</div>
        </section>
    }
}

fn tab_button(scene: &Scene, shown: RaceTab, tab: RaceTab) -> Html {
    let current = shown == tab;
    let other = RaceTab::ALL.into_iter().find(|other| *other != tab).unwrap_or(tab);
    let emit = scene.emit.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if ["ArrowRight", "ArrowLeft", "Home", "End"].contains(&event.key().as_str()) {
            event.prevent_default();
            browser::focus(&format!("race-{}", other.key()));
            emit.emit(Command::ShowRaceTab(other));
        }
    };
    html! {
        <button key={tab.key()} class={classes!("tab", current.then_some("current"))} role="tab" id={format!("race-{}", tab.key())}
            data-testid={format!("race-{}", tab.key())} aria-selected={current.to_string()} aria-controls="race-body"
            tabindex={if current { "0" } else { "-1" }} onclick={scene.on(Command::ShowRaceTab(tab))} {onkeydown}>
            { scene.translate(tab.label()) }
        </button>
    }
}

/// What all lanes share: the stretch of time that is shown, the rows of their charts, the longest queue.
struct SharedAxes {
    window: Window,
    now: Time,
    lanes: usize,
    rows: Vec<Row>,
    queue_max: f64,
}

impl SharedAxes {
    fn of(frame: &Frame, lanes: &[LaneState]) -> Self {
        let known = lanes.iter().map(|lane| lane.session().known_until()).max().unwrap_or_default();
        let most = lanes.iter().map(|lane| lane.session().spans().len()).max().unwrap_or(0);
        let now = lanes.first().map_or(Time::ZERO, |lane| lane.view.now);
        let window = Window::of(now, ticks::timeline_end(known).min(frame.timeline_end.max(known)), most);
        let waiting = lanes.iter().flat_map(|lane| &lane.view.metrics.series.waiting);
        let deepest = waiting.copied().fold(0.0, f32::max);
        let spans: Vec<_> = lanes.iter().flat_map(|lane| bars::running(lane, window)).collect();
        let workers = lanes.iter().map(|lane| &lane.view.workers[..]).max_by_key(|workers| workers.len());
        let rows = rows(workers.unwrap_or_default(), &spans.iter().collect::<Vec<_>>());
        Self { window, now, lanes: lanes.len(), rows, queue_max: deepest.into() }
    }
}

fn lanes(scene: &Scene, race: &Race) -> Html {
    let lanes: Rc<[LaneState]> = scene.frame.race_lanes.clone().unwrap_or_else(|| Rc::new([]));
    let course = SharedAxes::of(&scene.frame, &lanes);
    let shortfalls = shortfalls(&lanes.iter().map(|lane| Work::of(&lane.view)).collect::<Vec<_>>());
    let table = metrics::table(scene, &lanes, &shortfalls);
    let may_go = race.lane_choices.len() > LANES_MIN;
    html! {
        <>
            { resilience::styles() }
            if let Some(chart) = frontier::chart(scene, &lanes, &shortfalls) {
                { chart }
            } else {
                <p class="verdict" data-testid="race-verdict">{ metrics::verdict(scene, &table, &shortfalls) }</p>
            }
            <ol class="racers">
                { for (0..race.lane_choices.len()).map(|place| html! {
                    <li key={place} class="racer" data-testid={format!("lane-{place}")}>
                        { lane::head(scene, place, &race.lane_choices, may_go) }
                        if let Some(moment) = lanes.get(place) {
                            if let Some(chart) = resilience::lane_chart(scene, &moment.view.metrics, lanes.iter().map(|lane| &lane.view.metrics)) {
                                { chart }
                                { metrics::lane_metrics(scene, place, &table) }
                            } else {
                                { lane::chart(scene, place, moment, &course) }
                                { metrics::lane_metrics(scene, place, &table) }
                                { lane::divergence(scene, place, &lanes) }
                            }
                            if let Some(halted) = lane::halt_notice(scene, place, moment) { { halted } }
                            else if let Some(work) = shortfalls[place] { { lane::shortfall_note(scene, place, moment, work) } }
                            { notes::list(scene.ui.lang, &moment.notes, &format!("notes-{place}")) }
                        }
                    </li>
                }) }
            </ol>
            <div class="racers-axis">{ plot::axis(course.window.from, course.window.to, 8) }</div>
        </>
    }
}
