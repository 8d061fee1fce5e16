//! The suggestion shown when a run ends: an untried value of the scenario's parameter (knob), or
//! else the next scenario.

use crate::state::{Command, Scene};
use switchyard_view::library;
use switchyard_view::pictures::WrittenResults;
use switchyard_view::text::{Text, scenario_title};
use yew::{Html, html};

/// Renders the button for the suggestion, if there is one.
pub fn next_suggestion_button(scene: &Scene) -> Html {
    let results = scene.ui.base_builtin_key().and_then(WrittenResults::for_builtin);
    // The knob is offered only with the scenario's topic-specific visualisation (picture).
    let knob = scene.knob_comparison.knob().filter(|(knob, _)| {
        (!knob.is_numeric || results.is_some()) && scene.ui.shows_picture(&scene.frame)
    });
    let choice = knob.and_then(|(knob, selected_index)| {
        let was_tried = |index: &usize| {
            scene.ui.knob.as_ref().is_some_and(|state| state.tried_outcome(*index).is_some())
        };
        // Only the two ends of a slider are suggested.
        let step = if knob.is_numeric { knob.choices.len().max(2) - 1 } else { 1 };
        // `knob.chosen` is the index of the scenario's original value.
        let index = (0..knob.choices.len())
            .step_by(step)
            .find(|index| ![selected_index, knob.chosen].contains(index) && !was_tried(index))?;
        Some((
            scene.translate_with(Text::NextChoice, &[&knob.setting_label(index)]),
            Command::SetKnob(index),
        ))
    });

    let scenario = || {
        let index = match results {
            Some(results) => library::builtin_index(results.next)?,
            None => library::next_builtin(scene.ui.base_builtin_index()?)?,
        };
        let (key, title) = library::builtins().nth(index)?;
        let title = scenario_title(scene.ui.lang, key).unwrap_or(title);
        Some((scene.translate_with(Text::NextScenario, &[title]), Command::OpenBuiltin(index)))
    };

    let Some((label, command)) = choice.or_else(scenario) else { return html! {} };
    html! { <button class="plain main next" data-testid="next" onclick={scene.command_callback(command)}>{ label }</button> }
}
