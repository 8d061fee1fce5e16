//! A design brief: the task and its goals beside the picture of the run, and below the picture the
//! settings that the student may change.

mod changes;
mod goals;

use crate::modes::brief::state::{BriefRequest, BriefState};
use crate::overlays::exercise::{solved_notice, student};
use crate::page_url;
use crate::stage::{stage, system};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::setting::select;
use crate::widgets::stylesheet::Stylesheet;
use switchyard_api::exercise::{BRIEFS, DesignBrief};
use switchyard_view::text::Text;
use yew::{Callback, Html, MouseEvent, html};

/// Renders the open brief.
pub fn brief(scene: &Scene, state: &BriefState) -> Html {
    html! {
        <div class="brief" id="brief" data-testid="brief">
            <Stylesheet text={include_str!("style.css")} />
            <div class="brief-side">
                { task(scene, state) }
                { goals::goals(scene, state) }
                <div class="brief-help" id="brief-help" tabindex="-1">{ completion_code(scene, state) }{ hints(scene, state) }</div>
                { footer(scene, state) }
            </div>
            if state.has_tiers { { tiers(scene, state) } } else { { own_picture(scene, state) } }
        </div>
    }
}

/// Renders a system of tiers with its diagnosis, its settings and its charts.
fn tiers(scene: &Scene, state: &BriefState) -> Html {
    let on_select = scene.emit.reform(|part| Command::to_mode(BriefRequest::Select(part)));
    let difference = state
        .previous
        .as_ref()
        .and_then(|previous| state.system.describe_difference(previous, scene.ui.lang));
    // A phone draws the tiers from top to bottom, so the diagram's height follows their depth.
    let depth = state.system.tiers.iter().map(|tier| tier.depth).max().unwrap_or_default();
    html! {
        <div class="brief-main">
            <div class="brief-system" id="stage" tabindex="-1" ~style={format!("--depth: {depth}")}>
                <header>{ system::headline(scene, &on_select) }{ seed_chooser(scene, state) }</header>
                { system::diagram(scene, state.selected, &on_select) }
            </div>
            { changes::card(scene, state) }
            { system::charts(scene, &difference.unwrap_or_default()) }
        </div>
    }
}

/// Renders the scenario's own picture with the settings.
fn own_picture(scene: &Scene, state: &BriefState) -> Html {
    html! {
        <div class="brief-main brief-topic">{ stage(scene) }{ changes::card(scene, state) }</div>
    }
}

fn on_click(scene: &Scene, request: BriefRequest) -> Callback<MouseEvent> {
    scene.command_callback(Command::to_mode(request))
}

/// Returns `text` with two numbers in its placeholders, such as "3 of 5".
fn with_numbers(scene: &Scene, text: Text, first: impl ToString, second: impl ToString) -> String {
    scene.translate_with(text, &[&first.to_string(), &second.to_string()])
}

/// Returns the brief's index in the series of built-in briefs. An embedded brief stands alone.
fn series_index(scene: &Scene, state: &BriefState) -> Option<usize> {
    if scene.ui.embed.is_some() {
        return None;
    }
    BRIEFS.iter().position(|(key, _)| *key == state.assignment.exercise().key)
}

fn task(scene: &Scene, state: &BriefState) -> Html {
    let lang = scene.ui.lang;
    let kind = match series_index(scene, state) {
        Some(index) => {
            let href =
                lang.pick("../learn/en/index.html#design-briefs", "../learn/zh/index.html#设计题");
            html! { <a {href}>{ with_numbers(scene, Text::BriefNumber, index + 1, BRIEFS.len()) }</a> }
        }
        None => scene.translate(Text::BriefKind).into(),
    };
    html! {
        <div class="brief-task" data-testid="exercise">
            <small>{ kind }</small>
            <h2>{ scene.ui.title(&scene.frame) }</h2>
            <p>{ state.assignment.file().task.translate(lang.tag()) }</p>
            { scene.ui.exercise.as_ref().map(|exercise| student(scene, exercise.assignment.student().unwrap_or_default())) }
        </div>
    }
}

/// Renders the code of the design that has passed or, before any check, that of an earlier visit.
fn completion_code(scene: &Scene, state: &BriefState) -> Option<Html> {
    if state.report.is_some() {
        return Some(solved_notice(scene, Text::Solved, state.completion_code()?));
    }
    let code = scene.ui.exercise.as_ref()?.stored_completion_code(&scene.ui.storage)?;
    Some(solved_notice(scene, Text::SolvedEarlier, &code))
}

fn hints(scene: &Scene, state: &BriefState) -> Option<Html> {
    let hints = &state.assignment.file().hints;
    let next = Some(state.hint.map_or(0, |index| index + 1)).filter(|next| *next < hints.len());
    let label = match (state.hint, next) {
        (None, None) => return None,
        (None, Some(_)) => Text::BriefShowHint,
        (Some(_), Some(_)) => Text::BriefNextHint,
        (Some(_), None) => Text::BriefHideHints,
    };
    Some(html! {
        <div class="brief-hints">
            <b>{ state.hint.map(|index| with_numbers(scene, Text::BriefHint, index + 1, hints.len())) }</b>
            <button class="link" data-testid="next-hint" onclick={on_click(scene, BriefRequest::ShowHint(next))}>{ scene.translate(label) }</button>
            <p role="status" data-testid="hint">{ state.hint.map(|index| hints[index].translate(scene.ui.lang.tag())) }</p>
        </div>
    })
}

/// Renders the verdict and the button Check, which leads on to the next brief after a pass.
fn footer(scene: &Scene, state: &BriefState) -> Html {
    let (key, title, detail) = verdict(scene, state);
    let next = state
        .completion_code()
        .and(series_index(scene, state))
        .and_then(|index| BRIEFS.get(index + 1));
    let (label, onclick) = match next {
        Some((key, _)) => {
            let url = page_url::current().exercise_url(key, scene.ui.student_parameter());
            (Text::BriefNext, Callback::from(move |_| page_url::go_to(&url)))
        }
        None => (Text::BriefCheck, on_click(scene, BriefRequest::Check)),
    };
    html! {
        <footer class="brief-verdict">
            <p role="status" data-testid="verdict" data-verdict={key}><b>{ scene.translate(title) }</b><small>{ detail }</small></p>
            <button class="plain main" data-testid="check" aria-disabled={(!state.can_check()).to_string()} {onclick}>{ scene.translate(label) }</button>
        </footer>
    }
}

/// Returns the verdict's key for the style sheet, its title and its second line.
fn verdict(scene: &Scene, state: &BriefState) -> (&'static str, Text, String) {
    let rules = state.rules();
    if state.is_over_budget()
        && let Some(budget) = rules.budget()
    {
        let cores = DesignBrief::cores(state.system.scenario());
        return (
            "failed",
            Text::BriefOverBudget,
            with_numbers(scene, Text::BriefCoresUsed, cores, budget),
        );
    }

    let Some(report) = state.current_report() else {
        let detail = if state.report.is_some() { scene.translate(Text::BriefChanged) } else { "" };
        return ("open", Text::BriefUnchecked, detail.to_owned());
    };
    if report.is_running {
        return ("running", Text::BriefChecking, String::new());
    }

    let total = rules.goals().len();
    let met = (0..total).filter(|goal| state.worst_failed_seed(*goal).is_none()).count();
    let detail = with_numbers(scene, Text::BriefGoalsMet, met, total);
    if met == total {
        ("passed", Text::BriefPassed, detail)
    } else {
        ("failed", Text::BriefNotPassed, detail)
    }
}

fn seed_chooser(scene: &Scene, state: &BriefState) -> Html {
    let seeds: Vec<_> = state.rules().seeds().iter().map(u64::to_string).collect();
    let names: Vec<_> =
        seeds.iter().map(|seed| scene.translate_with(Text::BriefSeed, &[seed])).collect();
    let options: Vec<_> = seeds.iter().zip(&names).map(|(seed, name)| (&**seed, &**name)).collect();
    let choose = filter_callback(&scene.emit, |seed: String| {
        Some(Command::to_mode(BriefRequest::ShowSeed(seed.parse().ok()?)))
    });
    html! {
        <label><span class="unseen">{ scene.translate(Text::BriefShownSeed) }</span>{ select("brief-seed", &options, &state.seed().to_string(), "", &choose) }</label>
    }
}
