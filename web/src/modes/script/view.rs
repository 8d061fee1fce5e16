//! The workspace for a user's policy script: the editor next to the stage (the run's picture), with
//! a comparison against built-in policies or an exercise's tests below. A script's role is the kind
//! of policy that it implements.

mod reference;
mod comparison;
mod exercise;
mod source_field;

use crate::browser::{self, save};
use crate::modes::script::state::{EditorState, ScriptRequest, ScriptStatus, draft_of};
use crate::stage::stage;
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::icons::icon;
use crate::widgets::stylesheet::Stylesheet;
use comparison::Comparison;
use source_field::SourceField;
use std::rc::Rc;
use switchyard_api::script::{self, Role, Script, Slider};
use switchyard_drafts::draft::DraftEdit;
use switchyard_view::effective;
use switchyard_view::numbers::format_time;
use switchyard_view::script::role_texts;
use switchyard_view::text::{Text, example_title};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlSelectElement;
use yew::{Event, Html, Properties, TargetCast, component, html, use_effect_with, use_memo};

const STYLESHEET: &str = include_str!("style.css");
/// Maximum number of lines of script output that the editor shows.
const PRINTED_LINES_MAX: usize = 50;

/// Renders the script workspace.
pub fn editor(scene: &Scene, state: &EditorState) -> Html {
    html! { <Editor scene={scene.clone()} state={state.clone()} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    scene: Scene,
    state: EditorState,
}

#[component]
fn Editor(Props { scene, state }: &Props) -> Html {
    let role = state.role;
    let script = effective::script(scene.frame.session().model(), role).cloned();
    // The script's adjustable parameters.
    let sliders = use_memo((role, script.clone()), |(role, script)| {
        script
            .as_ref()
            .and_then(|script| script::compile_and_list_params(*role, script).ok())
            .unwrap_or_default()
    });
    let active_exercise = scene.ui.exercise.as_ref();
    let [_role_name, role_description] = role_texts(role);

    html! {
        <div class="desk" data-testid="desk">
            <Stylesheet text={STYLESHEET} />
            <header class="desk-head">
                if let Some(active_exercise) = active_exercise {
                    <p class="desk-task" data-testid="lead">{ active_exercise.assignment.file().task.translate(scene.ui.lang.tag()) }</p>
                } else {
                    <h2 data-testid="lead">{ scene.translate(role_description) }</h2>
                    { role_selector(scene, role) }
                    <button class="plain square" data-testid="close-script" title={scene.translate(Text::ScriptClose)} aria-label={scene.translate(Text::ScriptClose)}
                        onclick={scene.command_callback(Command::to_mode(ScriptRequest::Close))}>{ icon("close") }</button>
                }
            </header>
            <div class="desk-side">
                { code_editor(scene, state, script.as_ref(), &sliders) }
                { reference::reference_table(scene, role, &sliders) }
            </div>
            { stage(scene) }
            if let Some(active_exercise) = active_exercise {
                <exercise::Tests scene={scene.clone()} exercise={Rc::clone(active_exercise)} editor={state.clone()} script={if state.status == ScriptStatus::Running { script } else { None }} />
            } else {
                <Comparison scene={scene.clone()} {role} />
            }
        </div>
    }
}

fn code_editor(
    scene: &Scene,
    state: &EditorState,
    script: Option<&Script>,
    sliders: &[Slider],
) -> Html {
    let failure = scene
        .frame
        .session()
        .world()
        .script_fault()
        .filter(|failure| failure.role == state.role)
        .cloned();
    // A source is `Untried` until the interpreter has loaded. `stopped` is the time at which an
    // error ended the run.
    let (fault, stopped) = match &state.status {
        ScriptStatus::Faulty(fault) => (Some(fault.clone()), None),
        ScriptStatus::Running => failure.map(|failure| (failure.fault, failure.at)).unzip(),
        ScriptStatus::Untried => (None, None),
    };

    let note = match &state.status {
        ScriptStatus::Untried => html! { <Loading scene={scene.clone()} state={state.clone()} /> },
        ScriptStatus::Faulty(_) if script.is_some() => {
            html! { scene.translate(Text::ScriptLastValidShown) }
        }
        _ => html! { scene.translate(Text::ScriptRuns) },
    };

    let typing_id = state.typing_id(&scene.frame.session(), &scene.ui);
    let ontype =
        scene.emit.reform(move |text| Command::Draft(typing_id.clone(), DraftEdit::Type(text)));
    let ontry = scene.emit.reform(|source| Command::to_mode(ScriptRequest::TrySource(source)));
    html! {
        <section class="desk-editor" aria-labelledby="desk-title">
            <header>
                <h3 id="desk-title">{ scene.translate(Text::ScriptYours) }</h3>
                // An example may be the solution of an exercise.
                if scene.ui.exercise.is_none() { { examples(scene, state) } } else { { exercise::start_over_button(scene) } }
                { restore_button(scene, state) }
                { download_button(scene, state) }
            </header>
            <SourceField key={state.role.key()} role={state.role} source={Rc::clone(&state.source)} {fault} {stopped} lang={scene.ui.lang} {ontype} {ontry} />
            <p class="desk-note" role="status" data-testid="script-status">{ note }</p>
            { printed_output(scene, state.role) }
            { reference::sliders(scene, sliders) }
        </section>
    }
}

/// Renders the last lines that the script printed up to the current simulated time.
fn printed_output(scene: &Scene, role: Role) -> Html {
    let session = scene.frame.session();
    let world = session.world();
    let output: Vec<_> = world.script_output().iter().filter(|line| line.role == role).collect();
    let last = &output[output.len().saturating_sub(PRINTED_LINES_MAX)..];
    let lines: Vec<_> =
        last.iter().map(|line| format!("{}  {}", format_time(line.at), line.text)).collect();
    let is_empty = lines.is_empty();
    let is_truncated = world.is_script_output_truncated();
    let text = lines.join("\n");
    html! {
        if !is_empty {
            <div class="desk-printed" data-testid="script-printed" role="group" aria-label={scene.translate(Text::ScriptPrinted)} tabindex="0">
                if is_truncated { <p>{ scene.translate(Text::ScriptPrintedCut) }</p> }
                <pre>{ text }</pre>
            </div>
        }
    }
}

/// Fetches the interpreter without blocking the page, and then runs the editor's source.
#[component]
fn Loading(Props { scene, state }: &Props) -> Html {
    let emit = scene.emit.clone();
    use_effect_with(state.clone(), move |state| {
        let source = Rc::clone(&state.source);
        let alive = Rc::new(());
        let weak_alive = Rc::downgrade(&alive);
        spawn_local(async move {
            switchyard_script_loader::preload().await;
            if weak_alive.upgrade().is_some() {
                emit.emit(Command::to_mode(ScriptRequest::TrySource(source)));
            }
        });
        move || drop(alive)
    });
    html! { <span class="desk-loading">{ scene.translate(Text::ScriptLoading) }</span> }
}

fn role_selector(scene: &Scene, current: Role) -> Html {
    let onchange = filter_callback(&scene.emit, |event: Event| {
        Some(Command::OpenSampleScript(Role::from_key(&browser::selected_value(&event)?)?))
    });
    html! {
        <select data-testid="script-role" aria-label={scene.translate(Text::ScriptRole)} {onchange}>
            { for Role::ALL.map(|role| html! {
                // A `<select>` ignores `selected` once the user has changed it, so the key
                // recreates its options.
                <option key={format!("{}/{}", current.key(), role.key())} value={role.key()} selected={role == current}>{ scene.translate(role_texts(role)[0]) }</option>
            }) }
        </select>
    }
}

fn examples(scene: &Scene, state: &EditorState) -> Html {
    let role = state.role;
    let current_key = role
        .examples()
        .find(|example| *example.source == *state.source)
        .map_or("", |example| example.key);
    let onchange = filter_callback(&scene.emit, move |event: Event| {
        let key = event.target_dyn_into::<HtmlSelectElement>()?.value();
        Some(Command::to_mode(ScriptRequest::Replace(
            role.examples().find(|example| example.key == key)?.source.into(),
        )))
    });
    let option = |key: &'static str, title: &str| {
        html! { <option key={format!("{current_key}/{key}")} value={key} selected={key == current_key} disabled={key.is_empty()}>{ title }</option> }
    };
    let options =
        role.examples().map(|example| option(example.key, example_title(scene.ui.lang, &example)));
    html! {
        <select data-testid="script-examples" aria-label={scene.translate(Text::ScriptExamples)} {onchange}>
            { for [option("", scene.translate(Text::ScriptExamples))].into_iter().chain(options) }
        </select>
    }
}

fn restore_button(scene: &Scene, state: &EditorState) -> Html {
    let onclick = scene.command_callback(Command::to_mode(ScriptRequest::RestoreEarlier));
    html! {
        if draft_of(state.role, &scene.frame.session(), &scene.ui).has_earlier(&state.source) {
            <button class="plain" data-testid="script-earlier" {onclick}>{ scene.translate(Text::DraftRestore) }</button>
        }
    }
}

fn download_button(scene: &Scene, state: &EditorState) -> Html {
    let name = format!(
        "{}.rhai",
        scene
            .ui
            .exercise
            .as_ref()
            .map_or(state.role.key(), |active_exercise| active_exercise.assignment.name())
    );
    let label = scene.translate_with(Text::SaveNamedFile, &[&name]);
    let source = Rc::clone(&state.source);
    let emit = scene.emit.clone();
    let onclick = move |_| {
        if let Err(error) = save::text(&source, &name) {
            emit.emit(Command::ReadFailed(name.clone(), error));
        }
    };
    html! { <button class="plain square" data-testid="script-save" title={label.clone()} aria-label={label} {onclick}>{ icon("download") }</button> }
}
