//! The ending of a level: the player's run beside the same moves with the rule on, and the words
//! that explain their difference.

use crate::modes::game::state::{GameRequest, GameState};
use crate::state::{Command, Scene};
use switchyard_diagram::svg::FONT_FAMILY;
use switchyard_view::frame::Frame;
use switchyard_view::text::Text;
use switchyard_view::wording::game::{describe_difference, erased_entries};
use yew::{Html, html};

/// Renders both runs, if the level has been won and has a rule.
pub(super) fn compared_runs(scene: &Scene, state: &GameState) -> Option<Html> {
    let ending = state.win.as_ref()?.ending.as_ref()?;
    let [without_rule, with_rule] = &scene.frame.protocol_frames[..] else { return None };
    let goals = &state.game.assignment().file().reach;
    let tag = scene.ui.lang.tag();

    let achieved = goals.last()?.description(tag).to_owned();
    let prevented = match ending.prevented_goal {
        Some(index) => scene.translate_with(Text::GamePrevented, &[goals[index].description(tag)]),
        None => scene.translate(Text::GameNotPrevented).to_owned(),
    };
    Some(html! {
        <div class="game-runs" data-rule={state.shows_rule.to_string()}>
            { run(scene, without_rule, Text::GameYourRun, achieved) }
            { run(scene, with_rule, Text::GameRuledRun, prevented) }
            <button class="game-flip" role="switch" data-testid="game-flip" aria-checked={state.shows_rule.to_string()}
                aria-label={scene.translate(Text::GameRuleSwitch)} onclick={scene.command_callback(Command::to_mode(GameRequest::ToggleRule))} />
        </div>
    })
}

/// Renders one run under its `result`. The painter draws into the elements with the frame's IDs.
fn run(scene: &Scene, frame: &Frame, label: Text, result: String) -> Html {
    let side = frame.side;
    html! {
        <div class="game-run" data-testid="game-run">
            <p class="game-switch">{ scene.translate(label) }</p>
            <h3>{ result }</h3>
            <div id={side.element_id("yard")} inert=true><svg id={side.element_id("drawing")} font-family={FONT_FAMILY} /></div>
            <p class="unseen" id={side.element_id("description")}></p>
        </div>
    }
}

/// Returns the words that introduce the first differing decision, that decision, and the lesson of
/// the level. Without a difference, the lesson comes second.
pub(super) fn explanation(scene: &Scene, state: &GameState) -> [String; 3] {
    let lang = scene.ui.lang;
    let lesson = state.game.assignment().file().ending.say.translate(lang.tag()).to_owned();
    let difference = state.win.as_ref().and_then(|win| win.ending.as_ref()?.difference.as_ref());
    let Some(difference) = difference else {
        // The picture cannot show an entry that is gone.
        return [erased_entries(&scene.frame, lang).unwrap_or_default(), lesson, String::new()];
    };

    let run = scene.frame.protocol_frames.get(usize::from(difference.has_rule));
    let [introduction, decision] =
        describe_difference(run.unwrap_or(&scene.frame), lang, difference);
    [introduction, decision, lesson]
}
