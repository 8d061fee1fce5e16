//! The parts of a headline: the summary of a scenario, and a line with its buttons.

use super::icons::icon;
use super::knob::has_manual_policy_change;
use crate::state::action::ActionContext;
use crate::state::{Command, Dialog, Scene};
use switchyard_view::protocol_choice::protocol_name;
use switchyard_view::text::{Lang, Text, scenario_headline, scenario_summary};
use switchyard_view::wording::sandbox;
use switchyard_view::{actions, library};
use yew::{Callback, Html, html};

/// Renders the headline: `message`, an optional button, and the picture's parameter control (knob).
pub fn headline_bar(
    scene: &Scene,
    message: String,
    suggested_action: Option<(String, Option<Command>)>,
) -> Html {
    headline_row(scene, sentence(scene, message), action_buttons(scene, suggested_action))
}

/// Renders `text` and `buttons` in a row with the knob and the links to related pages.
pub fn headline_row(scene: &Scene, text: Html, buttons: Html) -> Html {
    // An introductory scenario is about the page itself and has no lesson.
    let has_links =
        scene.ui.base_builtin_index().is_some_and(|index| !library::is_introduction(index));
    // Each child keeps its position, so that Yew does not re-create the knob during a drag.
    html! {
        <div class="lead" data-replay={scene.frame.replay.is_some().then_some("")}>
            { text }
            { buttons }
            { scene.extras.knob(scene) }
            if has_links { { related_links(scene) } }
        </div>
    }
}

/// Renders the run's result if that is due, and otherwise `message`.
fn sentence(scene: &Scene, message: String) -> Html {
    let Some([message, detail]) = scene.extras.result_sentences(scene) else {
        return html! { <p data-testid="lead">{ scene.extras.replay_headline(scene, message) }</p> };
    };
    let message = scene.extras.replay_headline(scene, message);
    html! { <p data-testid="lead" class="compared">{ message }<small data-testid="lead-more">{ detail }</small></p> }
}

/// Returns a headline and a second line about the whole run. A written result is due once the knob
/// has been used or the run has ended. Other scenarios get a comparison while the knob is turned.
pub fn result_sentences(scene: &Scene) -> Option<[String; 2]> {
    let state = &scene.knob_comparison;
    let lang = scene.ui.lang;
    let is_due = scene.ui.knob.is_some() || scene.frame.view.over;
    if is_due && let Some(result) = &state.written_result {
        let headline = first_sentence(lang, result);
        return Some([headline.to_owned(), result[headline.len()..].to_owned()]);
    }

    // A safety violation matters more than a difference in a metric.
    if state.turned_knob().is_none() || scene.frame.view.violation.is_some() {
        return None;
    }

    let [setting, baseline_setting] = &state.comparison.as_ref()?.names;
    Some(match &state.outcomes {
        [Some(current), Some(baseline)] => {
            current.comparison_sentences(baseline, lang, [setting, baseline_setting])
        }
        // The lookahead gives up on a very long run.
        _ if !scene.frame.is_looking_ahead => return None,
        _ => [
            scene.translate_with(Text::KnobComparing, &[setting]),
            scene.translate_with(Text::KnobComparedWithBaseline, &[baseline_setting]),
        ],
    })
}

/// Links to the lesson and the reference page of a built-in scenario. `static/header/header.js`
/// defines the element.
pub fn related_links(scene: &Scene) -> Html {
    let address = scene.ui.base_builtin_key().map(|key| format!("play/#{key}"));
    html! { <switchyard-related of={address} lang={scene.ui.lang.tag()} /> }
}

/// Renders the button for `suggested_action`, after "Send a task" if control nodes are shown.
pub fn action_buttons(scene: &Scene, suggested_action: Option<(String, Option<Command>)>) -> Html {
    let frame = &scene.frame;
    // An embedded figure has no inspector and no room for a race.
    let suggested_action = suggested_action.filter(|(_, command)| {
        scene.ui.embed.is_none()
            || !matches!(command, Some(Command::ExplainEvent(_) | Command::Race(_)))
    });
    if frame.view.control.len() < 2 || scene.ui.shows_picture(frame) {
        return html! { <div class="lead-actions">{ suggested_action.map(|action| button(scene, action)) }</div> };
    }
    // A finished run is rewound first.
    let can_send = frame.at_end() || frame.session().task_input().is_some();
    let label = sandbox::send_label(frame.session().model());
    let send = (scene.translate(label).to_owned(), can_send.then_some(Command::SendTask));
    html! {
        <div class="lead-actions">
            { styled_button(scene, "lead-do", "send-task", send) }
            { suggested_action.map(|action| styled_button(scene, "lead-do secondary", "lead-do", action)) }
            if scene.ui.is_sandbox { { protocol_button(scene) } }
        </div>
    }
}

/// Renders the button that names the protocol and opens the dialog for choosing or comparing.
pub fn protocol_button(scene: &Scene) -> Html {
    if scene.ui.embed.is_some() || scene.ui.exercise.is_some() {
        return Html::default();
    }
    let name = match (scene.frame.protocol_frames.len(), &scene.frame.session().model().control) {
        (0, Some(control)) => protocol_name(control, scene.ui.lang).to_owned(),
        (count, _) => scene.translate_with(Text::ProtocolsCompared, &[&count.to_string()]),
    };
    html! {
        <button class="lead-do secondary protocol-choice" data-testid="other-protocols" aria-haspopup="dialog" title={scene.translate(Text::ProtocolsAction)}
            onclick={scene.command_callback(Command::ToggleDialog(Dialog::Protocols))}>
            <span><small>{ scene.translate(Text::ProtocolLabel) }</small>{ " " }<b>{ name }</b></span>{ icon("down") }
        </button>
    }
}

/// Renders the headline's button, which is disabled if it has no command.
pub fn button(scene: &Scene, action: (String, Option<Command>)) -> Html {
    styled_button(scene, "lead-do", "lead-do", action)
}

/// Renders a button with this label, which is disabled without a command.
pub fn styled_button(
    scene: &Scene,
    class: &'static str,
    test_id: &'static str,
    (label, command): (String, Option<Command>),
) -> Html {
    let disabled = command.is_none();
    let is_minor = match &command {
        // In a comparison, the knob is the main way to try another policy.
        Some(Command::ApplyInput(input)) => input.sets_policy() && scene.frame.baseline.is_some(),
        command => {
            matches!(
                command,
                Some(Command::Play(true) | Command::Race(_) | Command::OpenBuilder(_))
            )
        }
    };
    let onclick = command.map_or_else(Callback::noop, |command| scene.command_callback(command));
    html! { <button {class} data-testid={test_id} data-minor={is_minor.then_some("")} aria-disabled={disabled.to_string()} {onclick}>{ label }</button> }
}

/// Returns the label and command for starting a race (a side-by-side comparison of policies), which
/// is offered when there is no node to crash.
pub(crate) fn race_suggestion(scene: &Scene) -> Option<(String, Option<Command>)> {
    let command =
        ActionContext::new(&scene.frame, &scene.ui).command(actions::find_action("race")?).ok()?;
    Some((scene.translate(Text::HeadlineRace).to_owned(), Some(command)))
}

/// Returns the headline of a built-in scenario, or else the first sentence of the scenario's
/// summary, or else its title. After a manual policy change, returns a notice of that change
/// instead.
pub fn scenario_headline_text(scene: &Scene) -> String {
    // The headline of the scheduling sandbox names no policy.
    if has_manual_policy_change(&scene.frame) && !scene.frame.is_scheduling_sandbox {
        return scene.translate_with(Text::PolicyChangedByUser, &[&scene.ui.title(&scene.frame)]);
    }
    if let Some(headline) = builtin_key(scene).and_then(|key| scenario_headline(scene.ui.lang, key))
    {
        return headline.to_owned();
    }
    let text = full_scenario_summary(scene);
    let title = scene.frame.session().model().title.to_owned();
    if !text.is_empty() {
        first_sentence(scene.ui.lang, &text).to_owned()
    } else if scene.ui.is_sandbox {
        scene.translate(sandbox::headline(&scene.frame)).to_owned()
    } else if !title.is_empty() {
        title
    } else {
        scene.translate(Text::HeadlineCustomScenario).to_owned()
    }
}

/// Returns the part of the scenario's summary that the headline does not already show.
pub fn description(scene: &Scene) -> String {
    let text = full_scenario_summary(scene);
    let headline_len = if scene.ui.builtin_index.is_some_and(|index| index > 0) {
        0
    } else {
        first_sentence(scene.ui.lang, &text).len()
    };
    text[headline_len..].trim().to_owned()
}

/// Returns the scenario's full summary, translated if the scenario is built in.
pub fn full_scenario_summary(scene: &Scene) -> String {
    let untranslated = || scene.frame.session().model().summary.to_owned();
    builtin_key(scene)
        .and_then(|key| scenario_summary(scene.ui.lang, key))
        .map_or_else(untranslated, str::to_owned)
}

fn builtin_key(scene: &Scene) -> Option<&'static str> {
    Some(library::builtins().nth(scene.ui.builtin_index?)?.0)
}

fn first_sentence(lang: Lang, text: &str) -> &str {
    let end = if lang == Lang::Zh { "。" } else { ". " };
    text.find(end).map_or(text, |index| &text[..index + end.trim_end().len()])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_summary_is_cut_after_its_first_sentence() {
        assert_eq!(first_sentence(Lang::En, "One runs 2.5 s. Another waits."), "One runs 2.5 s.");
        assert_eq!(first_sentence(Lang::Zh, "一个运行。另一个等待。"), "一个运行。");
        assert_eq!(first_sentence(Lang::En, "No end"), "No end");
    }
}
