//! The desk of a reader's own policy: its editor beside the picture of the run, and its rivals or tests below that.

mod code;
mod names;
mod rivals;
mod exercise;

use crate::browser::{self, save};
use crate::stage::stage;
use crate::state::script::{EditorState, ScriptRequest, Status};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::icons::icon;
use crate::widgets::stylesheet::Stylesheet;
use code::CodeField;
use rivals::Comparison;
use std::rc::Rc;
use switchyard::script::{self, Role, Script, Slider};
use switchyard_picture::numbers::format_time;
use switchyard_picture::script::role_texts;
use switchyard_picture::text::{Text, example_title};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlSelectElement;
use yew::{Event, Html, Properties, TargetCast, component, html, use_effect_with, use_memo};

const STYLESHEET: &str = include_str!("script/style.css");

/// How many printed lines the editor shows.
const PRINTED_LINES: usize = 50;

/// The desk.
pub fn editor(scene: &Scene, writing: &EditorState) -> Html {
    html! { <Editor scene={scene.clone()} state={writing.clone()} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    scene: Scene,
    state: EditorState,
}

#[component]
fn Editor(Props { scene, state }: &Props) -> Html {
    let role = state.role;
    let script = scene.frame.session().scenario().policies.script(role).cloned();
    let sliders = use_memo((role, script.clone()), |(role, script)| {
        script.as_ref().and_then(|script| script::sliders(*role, script).ok()).unwrap_or_default()
    });
    let task = scene.ui.exercise.as_ref();
    html! {
        <div class="desk" data-testid="desk">
            <Stylesheet text={STYLESHEET} />
            <header class="desk-head">
                if let Some(task) = task {
                    <p class="desk-task" data-testid="lead">{ task.assignment.file().task.say(scene.ui.lang.tag()) }</p>
                } else {
                    <h2 data-testid="lead">{ scene.translate(role_texts(role)[1]) }</h2>
                    { roles(scene, role) }
                    <button class="plain square" data-testid="close-script" title={scene.translate(Text::ScriptClose)} aria-label={scene.translate(Text::ScriptClose)}
                        onclick={scene.on(Command::Script(ScriptRequest::Close))}>{ icon("close") }</button>
                }
            </header>
            <div class="desk-side">
                { code_editor(scene, state, script.as_ref(), &sliders) }
                { names::names(scene, role, &sliders) }
            </div>
            { stage(scene) }
            if let Some(task) = task {
                <exercise::Tests scene={scene.clone()} task={Rc::clone(task)} script={script.filter(|_| state.status == Status::Running)} />
            } else {
                <Comparison scene={scene.clone()} {role} />
            }
        </div>
    }
}

fn code_editor(scene: &Scene, writing: &EditorState, script: Option<&Script>, sliders: &[Slider]) -> Html {
    let halt = scene.frame.session().world().script_fault().filter(|halt| halt.role == writing.role).cloned();
    let (fault, stopped) = match &writing.status {
        Status::Faulty(fault) => (Some(fault.clone()), None),
        Status::Running => halt.map(|halt| (halt.fault, halt.at)).unzip(),
        Status::Untried => (None, None),
    };
    let note = match &writing.status {
        Status::Untried => html! { <Loading scene={scene.clone()} state={writing.clone()} /> },
        Status::Faulty(_) if script.is_some() => html! { scene.translate(Text::ScriptKept) },
        _ => html! { scene.translate(Text::ScriptRuns) },
    };
    let ontry = scene.emit.reform(|source| Command::Script(ScriptRequest::Try(source)));
    html! {
        <section class="desk-editor" aria-labelledby="desk-title">
            <header>
                <h3 id="desk-title">{ scene.translate(Text::ScriptYours) }</h3>
                // An example may be the solution of an exercise.
                if scene.ui.exercise.is_none() { { examples(scene, writing) } } else { { exercise::start_over_button(scene) } }
                { download(scene, writing) }
            </header>
            <CodeField key={writing.role.key()} source={Rc::clone(&writing.source)} {fault} {stopped} lang={scene.ui.lang} {ontry} />
            <p class="desk-note" role="status" data-testid="script-status">{ note }</p>
            { printed_output(scene, writing.role) }
            { names::sliders(scene, sliders) }
        </section>
    }
}

/// The last lines that the script has printed up to the moment that is shown.
fn printed_output(scene: &Scene, role: Role) -> Html {
    let session = scene.frame.session();
    let world = session.world();
    let own: Vec<_> = world.script_output().iter().filter(|line| line.role == role).collect();
    let last = &own[own.len().saturating_sub(PRINTED_LINES)..];
    let lines: Vec<_> = last.iter().map(|line| format!("{}  {}", format_time(line.at), line.text)).collect();
    let is_empty = lines.is_empty();
    let is_cut = world.is_script_output_cut();
    let text = lines.join("\n");
    html! {
        if !is_empty {
            <div class="desk-printed" data-testid="script-printed" role="group" aria-label={scene.translate(Text::ScriptPrinted)} tabindex="0">
                if is_cut { <p>{ scene.translate(Text::ScriptPrintedCut) }</p> }
                <pre>{ text }</pre>
            </div>
        }
    }
}

/// Fetches the interpreter without blocking the page, then has the source tried.
#[component]
fn Loading(Props { scene, state }: &Props) -> Html {
    let emit = scene.emit.clone();
    use_effect_with(state.clone(), move |state| {
        let source = Rc::clone(&state.source);
        let is_wanted = Rc::new(());
        let wanted = Rc::downgrade(&is_wanted);
        spawn_local(async move {
            switchyard_interpreter::preload().await;
            if wanted.upgrade().is_some() {
                emit.emit(Command::Script(ScriptRequest::Try(source)));
            }
        });
        move || drop(is_wanted)
    });
    html! { <span class="desk-loading">{ scene.translate(Text::ScriptLoading) }</span> }
}

fn roles(scene: &Scene, own: Role) -> Html {
    let onchange = filter_callback(&scene.emit, |event: Event| {
        Some(Command::Script(ScriptRequest::Sample(Role::of_key(&browser::selected_value(&event)?)?)))
    });
    html! {
        <select data-testid="script-role" aria-label={scene.translate(Text::ScriptRole)} {onchange}>
            { for Role::ALL.map(|role| html! {
                // A chooser that was used ignores `selected`: the key makes its lines anew.
                <option key={format!("{}/{}", own.key(), role.key())} value={role.key()} selected={role == own}>{ scene.translate(role_texts(role)[0]) }</option>
            }) }
        </select>
    }
}

fn examples(scene: &Scene, writing: &EditorState) -> Html {
    let role = writing.role;
    let shown = role.examples().find(|example| *example.source == *writing.source).map_or("", |example| example.key);
    let onchange = filter_callback(&scene.emit, move |event: Event| {
        let key = event.target_dyn_into::<HtmlSelectElement>()?.value();
        Some(Command::Script(ScriptRequest::Try(role.examples().find(|example| example.key == key)?.source.into())))
    });
    let option = |key: &'static str, title: &str| {
        html! { <option key={format!("{shown}/{key}")} value={key} selected={key == shown} disabled={key.is_empty()}>{ title }</option> }
    };
    let all = role.examples().map(|example| option(example.key, example_title(scene.ui.lang, &example)));
    html! {
        <select data-testid="script-examples" aria-label={scene.translate(Text::ScriptExamples)} {onchange}>
            { for [option("", scene.translate(Text::ScriptExamples))].into_iter().chain(all) }
        </select>
    }
}

fn download(scene: &Scene, writing: &EditorState) -> Html {
    let name = format!("{}.rhai", scene.ui.exercise.as_ref().map_or(writing.role.key(), |task| task.assignment.name()));
    let label = scene.fill(Text::QuoteSave, &[&name]);
    let source = Rc::clone(&writing.source);
    let emit = scene.emit.clone();
    let onclick = move |_| {
        if let Err(why) = save::text(&source, &name) {
            emit.emit(Command::ReadFailed(name.clone(), why));
        }
    };
    html! { <button class="plain square" data-testid="script-save" title={label.clone()} aria-label={label} {onclick}>{ icon("download") }</button> }
}
