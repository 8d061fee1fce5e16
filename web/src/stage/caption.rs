//! The caption under the stage (the animated view of the run), with its buttons. [`PacedCaption`]
//! decides which sentence is shown during playback.

use crate::browser;
use crate::state::{Command, Scene};
use crate::widgets::headline::scenario_headline_text;
use crate::widgets::icons::icon;
use crate::widgets::script::editor_button;
use switchyard_view::frame::SystemRun;
use switchyard_view::pictures::{PacedCaption, Picture, Stage, run_summary};
use switchyard_view::script::role_for_picture;
use switchyard_view::story::OPENING_STORY;
use switchyard_view::text::Text;
use switchyard_view::wording::caption::StageCaption;
use yew::{Component, Context, Html, html};

/// The caption component.
pub struct Caption {
    caption: PacedCaption,
}

/// Returns the contents of the stage: a picture dedicated to the scenario's topic, or the whole
/// cluster.
fn stage(scene: &Scene) -> Stage {
    let Scene { frame, ui, .. } = scene;
    let kind = ui.picture_kind(frame);
    let caption = scene.extras.caption(scene, (Picture::of_kind(kind).caption)(frame, ui.lang));
    Stage { frame: frame.clone(), kind, lang: ui.lang, caption, now_ms: browser::now_ms() }
}

/// Returns the caption of a system of tiers, given that of its picture.
pub fn of_system(scene: &Scene, caption: StageCaption) -> StageCaption {
    let Scene { frame, ui, .. } = scene;
    if let Some(comparison) = compared_systems(scene) {
        comparison
    } else if ui.builtin_index.is_some() && !frame.view.over && caption.detail.is_empty() {
        // The headline of a system names a cause, so the scenario is introduced in the caption.
        StageCaption { text: scenario_headline_text(scene), detail: caption.text }
    } else {
        caption
    }
}

/// Compares a system's run with its ghost, once the knob has been turned or the run has ended.
fn compared_systems(scene: &Scene) -> Option<StageCaption> {
    let knob = &scene.knob_comparison;
    let is_due = knob.turned_knob().is_some() || scene.frame.view.over;
    if !is_due {
        return None;
    }

    let system = scene.frame.system()?;
    let [name, other_name] = &knob.comparison.as_ref()?.names;
    let line = |name: &str, run: &SystemRun| {
        Some(scene.translate_with(Text::LabelAndValue, &[name, &run_summary(run, scene.ui.lang)?]))
    };
    let detail = line(other_name, system.previous.as_deref()?)?;
    Some(StageCaption { text: line(name, &system.run)?, detail })
}

/// Renders a picture's buttons: one opens the policy editor, and one toggles between the picture
/// and the whole cluster.
pub fn picture_buttons(scene: &Scene) -> Html {
    let is_shown = scene.ui.shows_picture(&scene.frame);
    let (label, icon_name) =
        if is_shown { (Text::ShowCluster, "protocols") } else { (Text::Picture, "export") };
    // The kind of policy whose decisions the picture shows, unless the editor is already open.
    let policy_role = if scene.ui.mode.edited_role.is_none() {
        role_for_picture(scene.frame.picture_kind)
    } else {
        None
    };
    html! {
        <>
            { policy_role.map(|role| editor_button(scene, role, "picture-write")) }
            if scene.ui.offers_stage_switch(&scene.frame) {
                <button class="plain boxed switch" data-testid="switch-stage" aria-label={scene.translate(label)} onclick={scene.command_callback(Command::ShowPicture(!is_shown))}>
                    { icon(icon_name) }<span class="word">{ scene.translate(label) }</span>
                </button>
            }
        </>
    }
}

/// Renders the button that opens the story of the scenario.
fn story_button(scene: &Scene) -> Option<Html> {
    let ui = &scene.ui;
    let key = ui.story_key(&scene.frame)?;
    if ui.embed.is_some() || ui.exercise.is_some() || ui.mode.edited_role.is_some() {
        return None;
    }
    let onclick = scene.command_callback(Command::OpenStory(key));
    // The sandbox has its main buttons in the headline.
    let class = if key == OPENING_STORY { "plain boxed" } else { "plain main tell" };
    Some(
        html! { <button {class} data-testid="open-story" {onclick}>{ scene.translate(Text::StoryAction) }</button> },
    )
}

impl Component for Caption {
    type Message = ();
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        Self { caption: PacedCaption::new(stage(cx.props())) }
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        let scene = cx.props();
        let has_changed = self.caption.update(stage(scene));
        has_changed || scene.ui != old.ui || scene.frame.at_end() != old.frame.at_end()
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let StageCaption { text, detail } = self.caption.shown();
        if scene.ui.presentation.is_some() || scene.ui.mode.story.is_some() {
            return html! { <><p data-testid="said">{ text }</p><p data-testid="said-more">{ detail }</p></> };
        }
        let shows_details = scene.ui.shows_details();
        let label = if shows_details { Text::LessDetail } else { Text::MoreDetail };
        html! {
            <div class="caption">
                <p data-testid="narration"><strong>{ text }</strong>if !detail.is_empty() { { " " }<span>{ detail }</span> }</p>
                { story_button(scene) }
                { scene.extras.picture_buttons(scene) }
                if scene.ui.embed.is_none() && scene.ui.exercise.is_none() && scene.ui.mode.edited_role.is_none() {
                    <button class="plain boxed" data-testid="closer" aria-pressed={shows_details.to_string()} onclick={scene.command_callback(Command::ShowDetails(!shows_details))}>
                        { scene.translate(label) }{ icon(if shows_details { "down" } else { "up" }) }
                    </button>
                    { scene.extras.next_suggestion(scene) }
                }
            </div>
        }
    }
}
