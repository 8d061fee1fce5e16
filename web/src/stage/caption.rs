//! The caption under the stage: the latest event, paced so that it can be read.
//!
//! While time passes, a sentence stays until it can have been read; what happens meanwhile is in the list of events.

use crate::browser;
use crate::state::{Command, Layout, Scene};
use crate::widgets::icons::icon;
use crate::widgets::next::next_button;
use crate::widgets::script::editor_button;
use switchyard_picture::script::role_of;
use switchyard_picture::subject::Picture;
use switchyard_picture::text::Text;
use switchyard_picture::wording::caption::{self, StageCaption};
use yew::{Component, Context, Html, html};

/// How long a sentence stays at least while time passes, in milliseconds.
const READ_MS: f64 = 1_600.0;

/// The caption.
pub struct Caption {
    story: StageCaption,
    /// When the sentence came.
    since_ms: f64,
}

/// The caption of what the stage shows.
fn caption(scene: &Scene) -> StageCaption {
    let picture = scene.ui.shows_picture(&scene.frame).then(|| Picture::of_kind(scene.frame.picture_kind)).flatten();
    picture.map_or(caption::caption as fn(&_, _) -> _, |picture| picture.caption)(&scene.frame, scene.ui.lang)
}

/// The buttons of a picture: to the editor of its policy, and to the whole cluster and back.
fn switch(scene: &Scene) -> Html {
    let is_shown = scene.ui.shows_picture(&scene.frame);
    let (label, sign) = if is_shown { (Text::ShowCluster, "protocols") } else { (Text::Picture, "export") };
    let role = role_of(scene.frame.picture_kind).filter(|_| scene.ui.editor.is_none());
    html! {
        <>
            { role.map(|role| editor_button(scene, role, "picture-write")) }
            <button class="plain boxed switch" data-testid="switch-stage" aria-label={scene.translate(label)} onclick={scene.on(Command::ShowPicture(!is_shown))}>
                { icon(sign) }<span class="word">{ scene.translate(label) }</span>
            </button>
        </>
    }
}

impl Component for Caption {
    type Message = ();
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        let scene = cx.props();
        Self { story: caption(scene), since_ms: browser::now_ms() }
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        let scene = cx.props();
        let story = caption(scene);
        let now = browser::now_ms();
        let same = scene.frame.run_id == old.frame.run_id
            && (scene.ui.lang, scene.ui.prefers_picture) == (old.ui.lang, old.ui.prefers_picture);
        // A sentence about an election would contradict a headline that has its result.
        let same = same && scene.frame.leader().map(|it| it.id) == old.frame.leader().map(|it| it.id);
        let waits = scene.frame.playing && same && story.text != self.story.text && now - self.since_ms < READ_MS;
        if waits {
            return scene.ui != old.ui;
        }
        if story.text != self.story.text {
            self.since_ms = now;
        }
        let other = story != self.story;
        self.story = story;
        other || scene.ui != old.ui || scene.frame.at_end() != old.frame.at_end()
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let StageCaption { text: said, detail } = &self.story;
        if scene.ui.presentation.is_some() {
            return html! { <><p data-testid="said">{ said }</p><p data-testid="said-more">{ detail }</p></> };
        }
        let layout = scene.ui.layout;
        let shows_details = Layout { shows_details: !layout.shows_details, ..layout };
        let label = if layout.shows_details { Text::LessClose } else { Text::LookCloser };
        html! {
            <div class="caption">
                <p data-testid="narration"><strong>{ said }</strong>if !detail.is_empty() { { " " }<span>{ detail }</span> }</p>
                if scene.ui.has_picture(&scene.frame) { { switch(scene) } }
                if scene.ui.embed.is_none() && scene.ui.exercise.is_none() && scene.ui.editor.is_none() {
                    <button class="plain boxed" data-testid="closer" aria-pressed={layout.shows_details.to_string()} onclick={scene.on(Command::SetLayout(shows_details))}>
                        { scene.translate(label) }{ icon(if layout.shows_details { "down" } else { "up" }) }
                    </button>
                    if scene.frame.at_end() { { next_button(scene) } }
                }
            </div>
        }
    }
}
