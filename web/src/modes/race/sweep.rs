//! The sweep: what it would do, how far it is, and its curves. The background worker does the work.

use super::curves;
use crate::background::{SweepPlan, SweepStatus};
use crate::state::race::{Race, SweepRequest};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::draft::DraftInput;
use switchyard::race::load;
use switchyard_picture::numbers::{format_percent, format_trimmed};
use switchyard_picture::text::{Text, TranslateError as _};
use web_sys::HtmlInputElement;
use yew::{Event, Html, TargetCast, html};

/// The sweep.
pub(super) fn sweep(scene: &Scene, race: &Race) -> Html {
    let own = load(scene.frame.session().scenario());
    let problem = match (&own, race.sweep_plan.loads()) {
        (Err(problem), _) => Some(problem.to_string()),
        (_, Err(said)) => Some(said),
        _ => None,
    };
    html! {
        <div class="sweep">
            { plan(scene, race, problem.is_some()) }
            <p class="soft">{ match (&problem, &own) {
                (Some(problem), _) => html! { <span class="bad" data-testid="sweep-problem">{ scene.ui.lang.translate_error(problem) }</span> },
                (None, Ok(own)) => html! { { scene.fill(Text::SweepHint, &[&format_trimmed(*own, 3)]) } },
                _ => html! {},
            } }</p>
            if let SweepStatus::Failed(why) = &race.sweep {
                <p class="bad" role="alert" data-testid="sweep-failed">{ scene.fill(Text::SweepFailed, &[&scene.ui.lang.translate_error(why)]) }</p>
            }
            if let Some(known) = race.sweep.curves() { { curves::curves(scene, known, race.sweep_plan.load_max) } }
        </div>
    }
}

/// What can be chosen, and what can be done.
fn plan(scene: &Scene, race: &Race, blocked: bool) -> Html {
    let plan = &race.sweep_plan;
    let running = matches!(race.sweep, SweepStatus::Running(..));
    let number = |id: &'static str, label: Text, value: String, step: &'static str, set: fn(&mut SweepPlan, f64)| {
        let plan = plan.clone();
        let onchange = filter_callback(&scene.emit, move |event: Event| {
            let number = event.target_dyn_into::<HtmlInputElement>()?.value().trim().parse::<f64>().ok();
            let mut plan = plan.clone();
            set(&mut plan, number.filter(|number| number.is_finite())?);
            Some(Command::Sweep(SweepRequest::Plan(plan)))
        });
        html! {
            <label class="field"><span>{ scene.translate(label) }</span>
                <DraftInput {value}><input type="number" inputmode="decimal" {step} data-testid={id} disabled={running} {onchange} /></DraftInput>
            </label>
        }
    };
    html! {
        <div class="plan">
            { number("sweep-low", Text::SweepLow, format_trimmed(plan.load_min, 4), "0.05", |plan, value| plan.load_min = value) }
            { number("sweep-high", Text::SweepHigh, format_trimmed(plan.load_max, 4), "0.05", |plan, value| plan.load_max = value) }
            { number("sweep-points", Text::SweepPoints, plan.points.to_string(), "1", |plan, value| plan.points = value as usize) }
            { number("sweep-seeds", Text::SweepSeeds, plan.seeds.to_string(), "1", |plan, value| plan.seeds = (value as u32).clamp(1, 1_000)) }
            if let SweepStatus::Running(share, _) = &race.sweep {
                <button class="plain boxed" data-testid="sweep-cancel" onclick={scene.on(Command::Sweep(SweepRequest::Cancel))}>{ scene.translate(Text::Cancel) }</button>
                <div class="sweep-progress"><progress max="1" value={share.to_string()} aria-label={scene.translate(Text::SweepProgress)} data-testid="sweep-progress"></progress>
                    <span class="number">{ format_percent(*share) }{ " %" }</span></div>
            } else {
                <button class="plain main" data-testid="sweep-start" disabled={blocked} onclick={scene.on(Command::Sweep(SweepRequest::Start))}>{ scene.translate(Text::SweepStart) }</button>
            }
        </div>
    }
}
