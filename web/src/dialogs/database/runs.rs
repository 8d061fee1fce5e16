//! A stored run as a row of the sheet: its origin, how far it got, and whether its expectations were met.

use super::truncate;
use crate::state::database::Request;
use crate::state::{Command, Scene};
use crate::widgets::icons::icon;
use switchyard::balance::Balance;
use switchyard::builtin::TITLES;
use switchyard::place::Place;
use switchyard::queue::Queue;
use switchyard::scenario::{Policies, from_text};
use switchyard_database::{Run, State};
use switchyard_picture::numbers::format_time;
use switchyard_picture::text::{Lang, Text, policy_name, scenario_title};
use yew::{Html, html};

/// The most overrides of a run that are shown, and the most claims that do not hold.
const NAMED_MAX: usize = 8;

pub fn line(scene: &Scene, number: i64, run: &Run) -> Html {
    let lang = scene.ui.lang;
    let state = match run.state {
        State::Finished => Text::DatabaseFinished,
        State::Stopped => Text::DatabaseStopped,
        State::Unfinished => Text::DatabaseUnfinished,
    };
    let overrides = from_text::<Vec<(String, String)>>(&run.overrides).unwrap_or_default();
    let overrides = overrides.iter().filter(|(path, _)| path != "seed").take(NAMED_MAX);
    html! {
        <li>
            <button class="db-line" data-testid={format!("database-run-{number}")} onclick={scene.on(Command::Database(Request::Run(number)))}>
                <span class="db-number">{ number }</span>
                <strong>{ title(lang, run) }</strong>
                <span class="db-facts">
                    <span>{ scene.fill(state, &[&format_time(run.reached)]) }</span>
                    { claims(lang, run) }
                    <span>{ scene.fill(Text::DatabaseSeed, &[&truncate(&run.seed)]) }</span>
                    { for policies(lang, run).into_iter().flatten().map(|name| html! { <span>{ name }</span> }) }
                    { for overrides.map(|(path, value)| html! { <code>{ truncate(&format!("{path}={value}")) }</code> }) }
                </span>
                <span class="db-verb">{ icon("play") }<span>{ scene.translate(Text::Open) }</span></span>
            </button>
        </li>
    }
}

/// That of a built-in scenario is in the reader's language.
fn title(lang: Lang, run: &Run) -> String {
    let known = TITLES.iter().find(|(_, title)| *title == run.title).and_then(|(key, _)| scenario_title(lang, key));
    truncate(known.unwrap_or(if run.title.is_empty() { &run.source } else { &run.title }))
}

/// The order of waiting tasks and the choice of a node; `None` for policies that this version does not have.
fn policies(lang: Lang, run: &Run) -> Option<[&'static str; 2]> {
    let Policies { queue, balance, place, .. } = from_text(&run.policies).ok()?;
    let node = match place.index() {
        0 => policy_name::<Balance>(lang, balance.entry()),
        _ => policy_name::<Place>(lang, place.entry()),
    };
    Some([policy_name::<Queue>(lang, queue.entry()), node])
}

fn claims(lang: Lang, run: &Run) -> Html {
    let unmet: Vec<_> =
        run.claims.iter().filter(|(_, holds)| !holds).take(NAMED_MAX).map(|it| truncate(&it.0)).collect();
    match (run.claims.is_empty(), unmet.is_empty()) {
        (true, _) => html! {},
        (false, true) => html! { <span class="good">{ lang.translate(Text::DatabaseMet) }</span> },
        (false, false) => html! { <span class="bad">{ lang.fill(Text::DatabaseUnmet, &[&lang.list(&unmet)]) }</span> },
    }
}
