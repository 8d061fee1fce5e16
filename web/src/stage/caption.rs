//! The caption under the stage (the animated view of the run): the latest event, paced so that it
//! can be read.
//!
//! During playback each sentence stays long enough to be read. Events skipped in the meantime
//! appear in the event list. The numbers in a sentence keep up with the picture.

use crate::browser;
use crate::state::{Command, Scene};
use crate::widgets::headline::scenario_headline_text;
use crate::widgets::icons::icon;
use crate::widgets::script::editor_button;
use switchyard_api::subject::PictureKind;
use switchyard_view::frame::SystemRun;
use switchyard_view::pictures::{Picture, run_summary};
use switchyard_view::script::role_for_picture;
use switchyard_view::story::OPENING_STORY;
use switchyard_view::text::Text;
use switchyard_view::wording::caption::StageCaption;
use yew::{Component, Context, Html, html};

/// Minimum time that a sentence is shown during playback, in milliseconds.
const READ_MS: f64 = 1_600.0;

/// The caption component.
pub struct Caption {
    caption: StageCaption,
    /// Wall-clock time at which the current sentence appeared, in milliseconds.
    since_ms: f64,
}

/// Returns the caption for what is on the stage: a picture dedicated to the scenario's topic, or
/// the whole cluster.
fn caption(scene: &Scene) -> StageCaption {
    let Scene { frame, ui, .. } = scene;
    let caption = (Picture::of_kind(ui.picture_kind(frame)).caption)(frame, ui.lang);
    scene.extras.caption(scene, caption)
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

/// Returns whether two sentences have the same words. Names such as `w2` count as words.
fn differs_only_in_numbers(first: &str, second: &str) -> bool {
    fn words(text: &str) -> impl Iterator<Item = &str> {
        let is_numeral = |ch: char| ch.is_ascii_digit() || ch == '.';
        text.split([' ', '，', '：', '；', '/'])
            .map(move |word| word.trim_start_matches(is_numeral))
    }
    words(first).eq(words(second))
}

/// Returns whether a fault or another marked event since `old` has outdated the caption.
fn has_new_mark(scene: &Scene, old: &Scene) -> bool {
    let mut marks = scene.frame.timeline.marks().iter();
    marks.any(|mark| old.frame.view.now < mark.at && mark.at <= scene.frame.view.now)
}

/// Returns whether the second line reports the present state instead of explaining the sentence.
fn has_status_line(scene: &Scene) -> bool {
    matches!(
        scene.ui.picture_kind(&scene.frame),
        PictureKind::Queue | PictureKind::Balance | PictureKind::Job | PictureKind::Requests
    )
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
            <button class="plain boxed switch" data-testid="switch-stage" aria-label={scene.translate(label)} onclick={scene.command_callback(Command::ShowPicture(!is_shown))}>
                { icon(icon_name) }<span class="word">{ scene.translate(label) }</span>
            </button>
        </>
    }
}

/// Renders the button that opens the story of the scenario. The opening screen has enough controls
/// already, so it offers its story in the menu.
fn story_button(scene: &Scene) -> Option<Html> {
    let ui = &scene.ui;
    let key = ui.story_key(&scene.frame).filter(|key| *key != OPENING_STORY)?;
    if ui.embed.is_some() || ui.exercise.is_some() || ui.mode.edited_role.is_some() {
        return None;
    }
    let onclick = scene.command_callback(Command::OpenStory(key));
    Some(
        html! { <button class="plain main tell" data-testid="open-story" {onclick}>{ scene.translate(Text::StoryAction) }</button> },
    )
}

impl Component for Caption {
    type Message = ();
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        let scene = cx.props();
        Self { caption: caption(scene), since_ms: browser::now_ms() }
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        let scene = cx.props();
        let mut new_caption = caption(scene);
        let is_new_sentence = !differs_only_in_numbers(&new_caption.text, &self.caption.text);
        let now = browser::now_ms();

        let is_same_context = scene.frame.run_id == old.frame.run_id
            && (scene.ui.lang, scene.ui.prefers_picture) == (old.ui.lang, old.ui.prefers_picture);
        // Update at once when the leader changes, or a caption about the election would contradict
        // the headline.
        let is_same_context = is_same_context
            && scene.frame.leader().map(|leader| leader.id)
                == old.frame.leader().map(|leader| leader.id);
        // The player gives each step of a followed task its time, and an action needs an answer.
        let is_paced = scene.frame.is_speed_auto
            && !scene.ui.shows_picture(&scene.frame)
            && scene.frame.is_following();
        let keeps_current = scene.frame.playing
            && !is_paced
            // The first frame describes a run in which nothing has arrived yet.
            && old.frame.view.now.0 > 0
            && scene.frame.undo_redo == old.frame.undo_redo
            && is_same_context
            && !has_new_mark(scene, old)
            && is_new_sentence
            && now - self.since_ms < READ_MS;

        if keeps_current {
            new_caption.text.clone_from(&self.caption.text);
            if !has_status_line(scene)
                && !differs_only_in_numbers(&new_caption.detail, &self.caption.detail)
            {
                new_caption.detail.clone_from(&self.caption.detail);
            }
        } else if is_new_sentence {
            self.since_ms = now;
        }

        let has_changed = new_caption != self.caption;
        self.caption = new_caption;
        has_changed || scene.ui != old.ui || scene.frame.at_end() != old.frame.at_end()
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let StageCaption { text, detail } = &self.caption;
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_name_makes_a_new_sentence_but_a_new_number_does_not() {
        assert!(differs_only_in_numbers("Goodput is 69 /s.", "Goodput is 7.5 /s."));
        assert!(differs_only_in_numbers("已完成：9，共 20 个。", "已完成：10，共 20 个。"));
        assert!(!differs_only_in_numbers("T1 went to w2.", "T2 went to w2."));
    }
}
