//! The recorder of stories, a form beside the playground in which a teacher annotates the run.

use crate::dialogs::breakpoints::category_text;
use crate::page_url;
use crate::state::recorder::{Recorder, RecorderRequest, StoryEdit};
use crate::state::{Command, Scene};
use crate::widgets::form::{checkbox, labelled_select};
use crate::widgets::icons::icon;
use crate::widgets::stylesheet::Stylesheet;
use switchyard_drafts::draft::Draft;
use switchyard_view::embed::EmbedOptions;
use switchyard_view::embed::snippet::{Snippet, SnippetForm};
use switchyard_view::numbers::format_duration;
use switchyard_view::pictures::Parts;
use switchyard_view::story::{Recording, StoryStep, TEXT_CHARS_MAX};
use switchyard_view::text::Text;
use web_sys::HtmlInputElement;
use yew::{Html, InputEvent, TargetCast, html};

const STYLESHEET: &str = include_str!("recorder/style.css");
/// The number of nodes and workers that a step can point at.
const TARGETS_MAX: usize = 24;

/// Renders the recorder.
pub fn recorder(scene: &Scene, Recorder { recording, link, draft }: &Recorder) -> Html {
    let tag = scene.ui.lang.tag();
    let title = recording.story.title.translate(tag);
    let mut rows = vec![text_field(scene, scene.translate(Text::RecorderTitle), title, None, None)];

    let steps = &recording.story.steps;
    for (index, step) in steps.iter().enumerate() {
        let label = scene.translate_with(Text::StoryStepNumber, &[&(index + 1).to_string()]);
        let id = (index + 1 == steps.len()).then_some("recorder-say");
        rows.push(text_field(scene, &label, step.say.translate(tag), Some(index), id));
    }

    let obstacle = recording.obstacle(&scene.frame.session());
    let advice = obstacle.or(steps.is_empty().then_some(Text::RecorderIntro));
    let on_adapt = scene.emit.reform(|adapts| edit(StoryEdit::Adapt(adapts)));
    html! {
        <aside class="recorder" data-testid="recorder" aria-label={scene.translate(Text::RecorderAction)}>
            <Stylesheet text={STYLESHEET} />
            <header>
                <h2>{ scene.translate(Text::RecorderAction) }</h2>
                <button class="round" aria-label={scene.translate(Text::Close)} onclick={scene.command_callback(Command::Record(RecorderRequest::Close))}>{ icon("close") }</button>
            </header>
            { for rows }
            { steps.last().map(|step| newest_step(scene, recording, step)) }
            <p class="soft" role="status">{ advice.map(|text| scene.translate(text)) }</p>
            if obstacle == Some(Text::RecorderOtherBranch) {
                <button class="plain boxed" data-testid="recorder-return" onclick={scene.command_callback(Command::Record(RecorderRequest::ReturnToRun))}>{ scene.translate(Text::RecorderReturn) }</button>
            }
            { button(scene, "plain main", "recorder-add", Text::RecorderAdd, StoryEdit::Add) }
            { checkbox(scene, Text::RecorderAdapts, "recorder-adapts", !recording.story.is_exact, on_adapt) }
            { match link {
                Ok(link) => results(scene, link, title),
                Err(reason) => html! { <p class="soft">{ reason }</p> },
            } }
            { versions(scene, draft) }
        </aside>
    }
}

/// Renders the buttons that begin another story, and go back to an earlier one.
fn versions(scene: &Scene, draft: &Draft) -> Html {
    let button = |id: &'static str, label, request| {
        html! { <button class="plain boxed" data-testid={id} onclick={scene.command_callback(Command::Record(request))}>{ scene.translate(label) }</button> }
    };
    let has_story = draft.text().is_some();
    let has_earlier = draft.has_earlier(draft.text().map_or("", |text| text));
    html! {
        if has_story || has_earlier {
            <div class="recorder-pair">
                if has_story { { button("recorder-new", Text::RecorderStartOver, RecorderRequest::StartOver) } }
                if has_earlier { { button("recorder-restore", Text::RecorderRestore, RecorderRequest::RestoreEarlier) } }
            </div>
        }
    }
}

fn edit(change: StoryEdit) -> Command {
    Command::Record(RecorderRequest::Edit(change))
}

fn button(
    scene: &Scene,
    class: &'static str,
    id: &'static str,
    label: Text,
    change: StoryEdit,
) -> Html {
    html! { <button {class} {id} data-testid={id} onclick={scene.command_callback(edit(change))}>{ scene.translate(label) }</button> }
}

/// Renders the field for the sentence of the step at `index`, or for the title.
fn text_field(
    scene: &Scene,
    label: &str,
    value: &str,
    index: Option<usize>,
    id: Option<&'static str>,
) -> Html {
    let oninput = scene.emit.reform(move |event: InputEvent| {
        edit(StoryEdit::Reword(index, event.target_unchecked_into::<HtmlInputElement>().value()))
    });
    html! {
        <label><span>{ label }</span><input type="text" {id} data-testid={id} value={value.to_owned()} maxlength={TEXT_CHARS_MAX.to_string()} {oninput} /></label>
    }
}

/// Renders the settings of the newest step.
fn newest_step(scene: &Scene, recording: &Recording, step: &StoryStep) -> Html {
    let mut triggers = Vec::new();
    let mut chosen = String::new();
    for (index, &(category, after)) in recording.triggers.iter().enumerate() {
        let delay = format_duration(after);
        let label = match category.map(|it| scene.translate(category_text(it))) {
            Some(event) => scene.translate_with(Text::RecorderAfterEvent, &[event, &delay]),
            None => scene.translate_with(Text::RecorderAfterTime, &[&delay]),
        };
        if step.when.as_ref().and_then(|when| when.event_category()) == category {
            chosen = index.to_string();
        }
        triggers.push((index.to_string(), label));
    }
    let on_trigger = scene.emit.reform(|index| edit(StoryEdit::Trigger(index)));

    let view = &scene.frame.view;
    let mut targets = vec![(String::new(), "–".to_owned())];
    let names =
        view.control.iter().map(|it| &it.name).chain(view.workers.iter().map(|it| &it.name));
    for name in names.take(TARGETS_MAX) {
        targets.push((name.clone(), name.clone()));
    }
    // A story that was written as a file may point at a task or a role.
    if targets.iter().all(|(name, _)| *name != step.point) {
        targets.push((step.point.clone(), step.point.clone()));
    }
    let values = targets.clone();
    let on_point =
        scene.emit.reform(move |index: usize| edit(StoryEdit::Point(values[index].0.clone())));

    let mut parts = Vec::new();
    for (part, name, label) in Parts::NAMED {
        let on_toggle = scene.emit.reform(move |is_shown| edit(StoryEdit::Show(part, is_shown)));
        parts.push(checkbox(
            scene,
            label,
            format!("part-{name}"),
            step.shown.contains(part),
            on_toggle,
        ));
    }

    html! {
        <div class="recorder-step">
            if !view.control.is_empty() { <fieldset><legend>{ scene.translate(Text::RecorderParts) }</legend>{ for parts }</fieldset> }
            if !triggers.is_empty() { { labelled_select(scene, Text::RecorderTrigger, "recorder-trigger", &triggers, &chosen, on_trigger) } }
            { labelled_select(scene, Text::RecorderPoint, "recorder-point", &targets, &step.point, on_point) }
            { button(scene, "plain boxed", "recorder-remove", Text::RecorderRemove, StoryEdit::Remove) }
        </div>
    }
}

/// Renders the finished story as a link, an embed and a file.
fn results(scene: &Scene, link: &str, title: &str) -> Html {
    let url = page_url::current().playground_url(&format!("story={link}"));
    let options = EmbedOptions::read(|key| (key == "story").then(|| link.to_owned()));
    let frame = options.map_or_else(|_| String::new(), |options| iframe_markup(&options, title));
    let result = |label, id: &'static str, value: String| {
        let onclick =
            |event: yew::MouseEvent| event.target_unchecked_into::<HtmlInputElement>().select();
        html! { <label><span>{ scene.translate(label) }</span><input type="text" readonly=true data-testid={id} {value} {onclick} /></label> }
    };
    html! {
        <>
            <div class="recorder-pair">
                <a class="plain boxed" href={url.clone()} target="_blank" rel="noopener">{ scene.translate(Text::RecorderTry) }</a>
                { button(scene, "plain boxed", "recorder-save", Text::RecorderFile, StoryEdit::Save) }
            </div>
            { result(Text::RecorderLink, "recorder-link", url) }
            { result(Text::RecorderEmbed, "recorder-embed", frame) }
        </>
    }
}

fn iframe_markup(options: &EmbedOptions, title: &str) -> String {
    let snippet = Snippet {
        form: SnippetForm::Iframe,
        options,
        height: None,
        site: &page_url::site_root_url(),
        title,
        picture_url: "",
        playground_url: "",
        start_label: "",
    };
    snippet.markup()
}
