//! The page of a story: the picture, one sentence, and the buttons that lead on and back. It also
//! serves a presentation and an embedded figure.

use crate::stage::caption::Caption;
use crate::stage::picture::picture;
use crate::state::present::PresentRequest;
use crate::state::{Command, Scene};
use crate::widgets::stylesheet::Stylesheet;
use switchyard_view::library::{SCHEDULING_SANDBOX_KEY, builtin_index, opening_index};
use switchyard_view::story::{
    OPENING_STORY, PROTOCOL_STORIES, Progress, Reading, Rehearsal, SCHEDULING_STORY,
};
use switchyard_view::text::Text;
use yew::{Html, html};

const STYLESHEET: &str = include_str!("style.css");

/// Renders the story, or an empty stage while it loads.
pub fn story_page(scene: &Scene, reading: Option<&Reading>, rehearsal: Option<&Rehearsal>) -> Html {
    html! {
        <>
            <Stylesheet text={STYLESHEET} />
            { reading.map(|reading| contents(scene, reading, rehearsal)) }
        </>
    }
}

fn contents(scene: &Scene, reading: &Reading, rehearsal: Option<&Rehearsal>) -> Html {
    let lang = scene.ui.lang;
    let extra = scene.extras.protocol_rings(scene).or_else(|| scene.extras.system_picture(scene));
    let drawing = extra.unwrap_or_else(|| picture(scene));

    let mut sentence = Vec::new();
    let mut spoken = String::new();
    for (piece, is_name) in reading.sentence(lang) {
        sentence.push(if is_name {
            html! { <b>{ piece }</b> }
        } else {
            join_to_chinese(piece).into()
        });
        spoken += piece;
    }
    let notice = match reading.progress() {
        Progress::Stranded => reading.describe_obstacle(lang),
        _ => reading.has_left_story().then(|| scene.translate(Text::StoryBranched).to_owned()),
    };
    let telling = if reading.is_narrated() {
        html! { <Caption ..scene.clone() /> }
    } else {
        // With its key, each sentence is a new element, and fades in.
        html! { <p key={reading.shown_position()} class="story-say" data-testid="story-say">{ for sentence }</p> }
    };

    // The author learns of a missing step wherever the story opens. The times are not for a course's
    // page.
    let is_authors_start = scene.ui.embed.is_none() && reading.shown_position() == 1;
    let report = rehearsal.filter(|it| !it.is_complete() || is_authors_start);
    let report = report.map(|it| it.describe(lang));
    let has_ended = reading.progress() == Progress::Telling && reading.is_at_end();

    html! {
        <main id="story" data-testid="story" data-step={reading.position().to_string()} data-ended={has_ended.then_some("")}>
            <section class="stage" id="stage" data-testid="stage" aria-label={scene.translate(Text::Stage)} tabindex="-1">{ drawing }</section>
            <div class="story-text">{ telling }</div>
            { buttons(scene, reading) }
            <p class="unseen" role="status" data-testid="story-aloud">{ notice.clone().unwrap_or(spoken) }</p>
            <p class="unseen" role="status">{ if reading.is_narrated() { &*scene.announcement } else { "" } }</p>
            { footer(scene, reading, notice.or(report)) }
        </main>
    }
}

/// Makes each space before a Chinese character unbreakable, so that a number or a name stays with
/// its measure word.
fn join_to_chinese(text: &str) -> String {
    let mut joined = String::new();
    for character in text.chars() {
        if ('\u{4e00}'..='\u{9fff}').contains(&character) && joined.ends_with(' ') {
            joined.pop();
            joined.push('\u{a0}');
        }
        joined.push(character);
    }
    joined
}

/// Returns whether the story is the opening one in the playground, which leads on to the sandbox.
fn is_opening(scene: &Scene, reading: &Reading) -> bool {
    &*reading.address == OPENING_STORY && scene.ui.embed.is_none()
}

/// Returns whether the story is that of scheduling in the playground, which leads on to Raft.
fn is_scheduling(scene: &Scene, reading: &Reading) -> bool {
    &*reading.address == SCHEDULING_STORY && scene.ui.embed.is_none()
}

/// Returns the command that ends the story.
fn exit(scene: &Scene, reading: &Reading) -> Command {
    if is_opening(scene, reading) {
        Command::OpenBuiltin(opening_index())
    } else if is_scheduling(scene, reading)
        && let Some(index) = builtin_index(SCHEDULING_SANDBOX_KEY)
    {
        Command::OpenBuiltin(index)
    } else {
        Command::CloseMode
    }
}

/// Renders the two buttons. They stay the same elements in every state, and so keep the focus.
fn buttons(scene: &Scene, reading: &Reading) -> Html {
    let progress = reading.progress();
    let has_ended = progress == Progress::Telling && reading.is_at_end();
    let offers_game = has_ended && is_opening(scene, reading);
    let offers_raft = has_ended && is_scheduling(scene, reading);
    let (label, command) = match progress {
        Progress::Stranded => (Text::StoryExplore, Command::CloseMode),
        _ if offers_game => (Text::StorySandbox, exit(scene, reading)),
        _ if has_ended => (Text::StoryExplore, exit(scene, reading)),
        _ => (Text::StoryNext, Command::Step),
    };
    // A figure has no room for the games and the tools that a trial needs.
    let offers_trial = has_ended && scene.ui.embed.is_none();
    let trial = if offers_trial { scene.extras.story_trial(scene, &reading.address) } else { None };
    let is_last = reading.shown_position() == reading.story.steps.len();
    let label = match reading.button_label(scene.ui.lang) {
        Some(step_label) if !is_last || trial.is_some() => step_label,
        _ => scene.translate(label),
    };
    let onclick = trial.unwrap_or_else(|| scene.command_callback(command));
    let has_left = reading.has_left_story();
    let is_at_start = progress == Progress::Telling && reading.position() == 1;

    html! {
        <div class="story-buttons">
            <button class="lead-do secondary" data-testid="story-back" aria-disabled={is_at_start.to_string()} onclick={scene.command_callback(Command::StepBack)}>
                { scene.translate(if has_left { Text::StoryReturn } else { Text::StoryBack }) }
            </button>
            <button class={if offers_game || offers_raft { "lead-do secondary" } else { "lead-do" }} data-testid="story-next" {onclick}>{ label }</button>
            if offers_raft {
                <a class="lead-do" data-testid="story-raft" href={format!("#story={OPENING_STORY}")}>{ scene.translate(Text::StoryToRaft) }</a>
            }
            if offers_game {
                // A level cannot be presented.
                <a class="lead-do" data-testid="story-game" href="#game=1" onclick={scene.command_callback(Command::Present(PresentRequest::End))}>{ scene.translate(Text::GameTitle) }</a>
            }
        </div>
    }
}

fn footer(scene: &Scene, reading: &Reading, notice: Option<String>) -> Html {
    // A button with a label of its own invites the reader already.
    let hint = if reading.is_asking() && reading.button_label(scene.ui.lang).is_none() {
        Text::StoryHintAsk
    } else if scene.ui.shows_picture(&scene.frame) {
        Text::StoryHintRun
    } else {
        Text::StoryHint
    };
    let has_notice = notice.is_some();
    let contents = match notice {
        Some(notice) => notice.into(),
        None => other_protocols(scene, reading).unwrap_or_else(|| scene.translate(hint).into()),
    };
    let (position, count) = (reading.shown_position(), reading.story.steps.len());
    let has_sandbox = is_opening(scene, reading) || is_scheduling(scene, reading);
    let label = if has_sandbox && position < count {
        Text::StorySkip
    } else if is_scheduling(scene, reading) {
        Text::StorySandbox
    } else {
        Text::StoryLeave
    };

    html! {
        <div class="story-foot">
            <p data-testid="story-hint" data-notice={has_notice.then_some("")}>{ contents }</p>
            <span data-testid="story-position">
                <i ~style={format!("--steps:{count};--step:{position}")}></i>
                { scene.translate_with(Text::StoryPosition, &[&position.to_string(), &count.to_string()]) }
            </span>
            <button data-testid="story-leave" onclick={scene.command_callback(exit(scene, reading))}>{ scene.translate(label) }</button>
        </div>
    }
}

/// Renders links to the stories of the other protocols, at the end of the story about one.
fn other_protocols(scene: &Scene, reading: &Reading) -> Option<Html> {
    let is_current = |key: &str| key == &*reading.address;
    let is_about_protocol = PROTOCOL_STORIES.iter().any(|(key, _)| is_current(key));
    if !is_about_protocol || !reading.is_at_end() || scene.ui.embed.is_some() {
        return None;
    }

    let mut pieces = vec![scene.translate(Text::StoryOthers).into()];
    for (key, name) in PROTOCOL_STORIES.into_iter().filter(|(key, _)| !is_current(key)) {
        pieces.push(html! { <a href={format!("#story={key}")}>{ name }</a> });
    }
    Some(pieces.into_iter().collect::<Html>())
}
