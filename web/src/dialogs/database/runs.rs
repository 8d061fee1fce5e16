//! A stored run as a row of the database dialog: its origin, how far it got, and whether its
//! expectations (the scenario's bounds on metrics) were met.

use super::truncate;
use crate::state::database::Request;
use crate::state::{Command, Scene};
use crate::widgets::icons::icon;
use switchyard_api::balance::Balance;
use switchyard_api::builtin::TITLES;
use switchyard_api::place::Place;
use switchyard_api::queue::Queue;
use switchyard_api::scenario::{Policies, from_text};
use switchyard_database::{RunState, StoredRun};
use switchyard_view::numbers::format_time;
use switchyard_view::text::{Lang, Text, policy_name, scenario_title};
use yew::{Html, html};

/// Maximum number of overridden scenario fields, and of unmet expectations, shown for a run.
const LISTED_MAX: usize = 8;

pub fn row(scene: &Scene, number: i64, run: &StoredRun) -> Html {
    let lang = scene.ui.lang;
    let simulated_until = run.reached;
    let state_template = match run.state {
        RunState::Finished => Text::DatabaseFinished,
        RunState::Stopped => Text::DatabaseStopped,
        RunState::Unfinished => Text::DatabaseUnfinished,
    };
    let overrides = from_text::<Vec<(String, String)>>(&run.overrides).unwrap_or_default();
    let overrides = overrides.iter().filter(|(path, _)| path != "seed").take(LISTED_MAX);
    html! {
        <li>
            <button class="db-line" data-testid={format!("database-run-{number}")} onclick={scene.command_callback(Command::Database(Request::Run(number)))}>
                <span class="db-number">{ number }</span>
                <strong>{ title(lang, run) }</strong>
                <span class="db-facts">
                    <span>{ scene.translate_with(state_template, &[&format_time(simulated_until)]) }</span>
                    { expectations(lang, run) }
                    <span>{ scene.translate_with(Text::DatabaseSeed, &[&truncate(&run.seed)]) }</span>
                    { for policies(lang, run).into_iter().flatten().map(|name| html! { <span>{ name }</span> }) }
                    { for overrides.map(|(path, value)| html! { <code>{ truncate(&format!("{path}={value}")) }</code> }) }
                </span>
                <span class="db-verb">{ icon("play") }<span>{ scene.translate(Text::Open) }</span></span>
            </button>
        </li>
    }
}

/// Returns the title of `run`, translated if it is a built-in scenario.
fn title(lang: Lang, run: &StoredRun) -> String {
    let translated = TITLES
        .iter()
        .find(|(_, title)| *title == run.title)
        .and_then(|(key, _)| scenario_title(lang, key));
    truncate(translated.unwrap_or(if run.title.is_empty() { &run.source } else { &run.title }))
}

/// Returns the names of the queue policy and of the policy that chooses a node, or `None` if this
/// version does not have these policies.
fn policies(lang: Lang, run: &StoredRun) -> Option<[&'static str; 2]> {
    let mut record: serde_json::Value = from_text(&run.policies).ok()?;
    // The record also lists the sources whose policies differ, which `Policies` would refuse.
    record.as_object_mut()?.remove("sources");
    let Policies { queue, balance, place: placement, .. } = from_text(&record.to_string()).ok()?;

    // Index 0 is the default placement policy, under which the balancer is named instead.
    let node_policy = match placement.index() {
        0 => policy_name::<Balance>(lang, balance.entry()),
        _ => policy_name::<Place>(lang, placement.entry()),
    };
    Some([policy_name::<Queue>(lang, queue.entry()), node_policy])
}

fn expectations(lang: Lang, run: &StoredRun) -> Html {
    let unmet: Vec<_> = run
        .expectations
        .iter()
        .filter(|(_, holds)| !holds)
        .take(LISTED_MAX)
        .map(|(name, _)| truncate(name))
        .collect();
    match (run.expectations.is_empty(), unmet.is_empty()) {
        (true, _) => html! {},
        (false, true) => html! { <span class="good">{ lang.translate(Text::DatabaseMet) }</span> },
        (false, false) => {
            html! { <span class="bad">{ lang.translate_with(Text::DatabaseUnmet, &[&lang.join_with_and(&unmet)]) }</span> }
        }
    }
}
