//! Embedded mode: starts from the URL's parameters, executes the host page's commands, and reports events to it.

use super::builtin::identify_builtin;
use super::{App, Msg};
use crate::shell::host_messages;
use crate::shell::topbar::title;
use crate::state::exercise::ActiveExercise;
use crate::state::script::EditorState;
use crate::state::{Banner, Command, Scene, Ui, share};
use crate::widgets::knob::knob;
use crate::{address, browser, crash_box};
use gloo_events::EventListener;
use std::mem::discriminant;
use std::rc::Rc;
use switchyard::exercise::Assignment;
use switchyard::ids::Seq;
use switchyard::link::RunLink;
use switchyard::scenario::{Input, Step};
use switchyard_picture::embed::EmbedOptions;
use switchyard_picture::embed::host_messages::{HostCommand, event_lines};
use switchyard_picture::player::Player;
use switchyard_picture::share::ViewRequest;
use switchyard_picture::subject::Picture;
use switchyard_picture::text::{Lang, Text, TranslateError as _};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, MessageEvent};
use yew::{Context, Html, MouseEvent, TargetCast, html};

/// What an embedded page remembers.
#[derive(Default)]
pub struct Embedding {
    /// What the address asked for.
    options: Option<EmbedOptions>,
    /// The first event that was not told yet, and the edition of the run that it is of.
    next_to_post: (u64, Seq),
    /// The height that was asked for last.
    height: u32,
}

/// What an embedded page opens on; `None` when it is not embedded.
pub fn initial_player(ui: &mut Ui) -> Option<(Player, Embedding)> {
    address::is_embedded().then(|| start_player(ui))
}

fn start_player(ui: &mut Ui) -> (Player, Embedding) {
    let wanted = address::embed_options().map(|wanted| EmbedOptions { student: Some(address::student()), ..wanted });
    let opened = wanted.and_then(|wanted| wanted.open().map(|opened| (opened, wanted)));
    let ((player, shown), wanted) = match opened {
        Ok(opened) => opened,
        Err(detail) => {
            host_messages::post(&[("event", "error".into()), ("message", (&*detail).into())]);
            let detail = ui.lang.translate_error(&detail);
            ui.banner = Some(Banner::error(ui.lang.translate(Text::EmbedFailed).to_owned(), detail));
            let plain = EmbedOptions::read(|_| None).expect("an address without parameters is a good one");
            (plain.open().expect("a test begins every built-in scenario"), plain)
        }
    };
    if let Some(source) = address::solution()
        && let Some(Ok(task)) = wanted.exercise.as_deref().map(ActiveExercise::parse)
    {
        task.adopt_solution(&source);
    }
    apply_view(ui, shown, &player, &wanted);
    (player, Embedding { options: Some(wanted), ..Embedding::default() })
}

/// Shows what was asked for, in the language and theme that were asked for.
fn apply_view(ui: &mut Ui, shown: ViewRequest, player: &Player, wanted: &EmbedOptions) {
    let shown = share::ui_for(shown, player);
    let (builtin_index, scaled_workers) = identify_builtin(player);
    *ui = Ui {
        builtin_index,
        scaled_workers,
        lang: wanted.lang.unwrap_or(ui.lang),
        theme: wanted.theme.unwrap_or(ui.theme),
        banner: ui.banner.take(),
        exercise: wanted.exercise.as_deref().and_then(|text| ActiveExercise::parse(text).ok()).map(Rc::new),
        ..shown
    };
    // A figure shows a script's run; only an exercise brings the editor.
    ui.editor =
        ui.exercise.as_deref().and_then(|task| EditorState::of(player.session().borrow().scenario(), Some(task)));
    crash_box::remember_seed(player.session().borrow().scenario().seed);
}

/// How high a code exercise wants to be, in CSS pixels. In 1 column, that is as high as its parts are drawn.
fn editor_height(width: f64) -> u32 {
    const SIDE_BY_SIDE_MIN: u32 = 760;
    const GAP: u32 = 16;
    let parts = [".desk-head", ".desk-editor", ".desk-result", ".stage", ".desk-names", ".transport", ".embed-foot"];
    if width >= 1024.0 {
        SIDE_BY_SIDE_MIN
    } else {
        parts.into_iter().filter_map(browser::height_of).map(|it| it + GAP).sum()
    }
}

/// Hears the page around this one.
pub fn listener(cx: &Context<App>) -> Option<EventListener> {
    let link = cx.link().clone();
    let window = browser::window()?;
    Some(EventListener::new(&window, "message", move |event| {
        let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
        match host_messages::parse_order(event) {
            Some((id, Ok(order))) => link.send_message(Msg::HostCommand(id, order)),
            Some((id, Err(error))) => host_messages::answer(id, Err(error)),
            None => {}
        }
    }))
}

impl App {
    /// Does what the page around this one orders, and answers.
    pub(super) fn execute_host_command(&mut self, cx: &Context<Self>, id: f64, order: HostCommand) {
        let mut done = Ok(());
        match order {
            HostCommand::Play => self.on_command(cx, Command::Play(true)),
            HostCommand::Pause => self.on_command(cx, Command::Play(false)),
            HostCommand::Seek(to) => {
                // The answer has the state at that moment.
                self.player.set_playing(false);
                self.player.seek(to);
            }
            HostCommand::Reset => self.restart(),
            HostCommand::State => {}
            HostCommand::LoadVariant(link) => done = self.replace_run(link),
            HostCommand::Theme(theme) => {
                self.embedding.options.iter_mut().for_each(|wanted| wanted.theme = Some(theme));
                self.ui_mut().theme = theme;
                self.apply_theme();
            }
            HostCommand::Act(input) => done = self.player.act(*input).map(drop).map_err(|rejected| rejected.0),
        }
        let state = switchyard_picture::embed::host_messages::state_json(
            &self.player.session().borrow(),
            self.player.playing(),
        );
        host_messages::answer(id, done.map(|()| state));
    }

    /// Takes the run of a link in place of the present one, and goes on from the same moment. Of the same run, a link gives the moment.
    fn replace_run(&mut self, link: String) -> Result<(), String> {
        let (config, at) =
            RunLink::decode(&link).map(|it| (it.to_config(), it.link.at)).map_err(|it| it.to_string())?;
        if self.ui.exercise.is_some() {
            return Err("vary: an exercise keeps its scenario".to_owned());
        }
        let mut to = self.player.destination();
        let mut plays = self.player.playing();
        if *self.player.session().borrow().config() == config {
            to = at;
            plays = false;
        } else {
            self.rerun(config, None)?;
        }
        self.player.seek(to);
        self.player.set_playing(plays);
        if let Some(wanted) = &mut self.embedding.options {
            wanted.scenario = link;
        }
        Ok(())
    }

    /// Goes back to what the address asked for; on the playground, to the start of the exercise.
    pub(super) fn restart(&mut self) {
        let Some(wanted) = self.embedding.options.clone() else {
            if let Some(task) = self.ui.exercise.as_deref().cloned() {
                self.begin_exercise(task);
            }
            return;
        };
        if let Ok((player, shown)) = wanted.open() {
            apply_view(self.ui_mut(), shown, &player, &wanted);
            self.player.replace(player);
        }
    }

    /// Puts a policy in force in an exercise, and plays. A new try keeps the speed, and what else was done at the start.
    pub(super) fn try_policy(&mut self, cx: &Context<Self>, input: Input) {
        if let Some(task) = self.ui.exercise.clone().filter(|task| task.starts_over_for_policy(self.frame.at_end())) {
            let at = task.assignment.file().at;
            let is_kept = |step: &&Step| step.at == at && discriminant(&step.input) != discriminant(&input);
            let kept = task.inputs.iter().filter(is_kept).take(task.assignment.exercise().inputs_max.saturating_sub(1));
            let speed = self.player.speed_override();
            self.restart();
            if let Some(speed) = speed.filter(|_| speed != self.player.speed_override()) {
                self.player.set_speed(speed);
            }
            kept.for_each(|step| self.apply_input(cx, step.input.clone()));
        }
        self.apply_input(cx, input);
        self.player.set_playing(true);
    }

    /// Begins the exercise anew, since an id chooses its seed.
    pub(super) fn set_student(&mut self, id: &str) {
        address::set_student(id);
        if let Some(wanted) = &mut self.embedding.options {
            wanted.student = Some(id.to_owned());
        }
        self.ui_mut().exercise =
            self.ui.exercise.as_ref().map(|task| Rc::new(ActiveExercise::for_student((*task.assignment).clone())));
        self.restart();
    }

    /// Begins an exercise, paused at its moment.
    pub(super) fn begin_exercise(&mut self, task: ActiveExercise) {
        if self.player.load(task.assignment.config()).is_ok() {
            self.player.open_exercise_at(task.assignment.file().at);
            self.ui_mut().exercise = Some(Rc::new(task));
            self.on_scenario_loaded();
        }
    }

    /// Tells what happened since it was told last, and how high the page wants to be.
    pub(super) fn post_events(&mut self, first: bool) {
        if self.ui.embed.is_some() {
            self.post_all(first);
        }
    }

    fn post_all(&mut self, first: bool) {
        let (Some(_), Some(wanted)) = (self.ui.embed, &self.embedding.options) else { return };
        let height = match &self.ui.editor {
            Some(_) => editor_height(browser::width()),
            None => {
                wanted.height(browser::width(), browser::height_of(".task"), Picture::of_kind(self.frame.picture_kind))
            }
        };
        if height != self.embedding.height {
            self.embedding.height = height;
            host_messages::post(&[("event", "height".into()), ("height", height.into())]);
        }
        let session = self.player.session().borrow();
        if first {
            host_messages::post(&[
                ("event", "ready".into()),
                ("state", switchyard_picture::embed::host_messages::state_json(&session, self.player.playing()).into()),
            ]);
        }
        let (edition, next) = self.embedding.next_to_post;
        let from = if edition == session.edition() { next } else { next.min(session.world().next_seq()) };
        let (lines, next) = event_lines(&session, from);
        self.embedding.next_to_post = (session.edition(), next.max(from));
        if !lines.is_empty() {
            host_messages::post(&[("event", "event".into()), ("lines", lines.into())]);
        }
    }

    /// Grades what was done in an exercise, and passes a completion code on: to the page around this one, and to the lessons.
    pub(super) fn grade(&mut self) {
        if self.ui.exercise.is_some() {
            self.grade_exercise();
        }
    }

    fn grade_exercise(&mut self) {
        let Some(task) = self.ui.exercise.clone().filter(|task| task.assignment.coding().is_none()) else { return };
        let session = self.player.session().borrow();
        let graded = (!task.is_graded_for(session.inputs())).then(|| task.graded(session.inputs()));
        drop(session);
        let seen = graded.as_ref().unwrap_or(&task).reveal_solved(self.frame.view.now, self.frame.at_end());
        let Some(graded) = seen.or(graded) else { return };
        if let Some(code) = graded.code() {
            graded.store_code(code);
            if self.ui.embed.is_some() {
                host_messages::post(&[("event", "solved".into()), ("code", JsValue::from(code))]);
            } else {
                graded.store_for_lessons(code);
            }
        }
        self.ui_mut().exercise = Some(Rc::new(graded));
    }

    /// Where the run can be looked at in full.
    pub(super) fn playground_url(&self) -> String {
        let run = share::fragment_of(&self.player, &self.ui);
        // The playground knows a built-in exercise by its scenario; any other, and the student, by the address alone.
        let is_addressed = |it: &&Assignment| it.is_own() || it.coding().is_some() || it.student().is_some();
        let Some(assignment) = self.ui.exercise.as_ref().map(|task| &*task.assignment).filter(is_addressed) else {
            return address::playground(&run);
        };
        let exercise = if assignment.is_own() { assignment.link() } else { assignment.exercise().key.to_owned() };
        let student = assignment.student().map(|id| format!("&student={}", js_sys::encode_uri_component(id)));
        match address::of_exercise(&exercise) + &student.unwrap_or_default() {
            long if long.contains('#') => long,
            short => format!("{short}#{run}"),
        }
    }
}

/// What stands below a figure: back to the start, and out to the playground.
pub fn footer(scene: &Scene) -> Html {
    let follow = scene.emit.clone();
    let onclick = move |event: MouseEvent| {
        if let Some(link) = event.target_dyn_into::<Element>() {
            follow.emit(Command::LinkToPlayground(link));
        }
    };
    let lang: Lang = scene.ui.lang;
    html! {
        <nav class="embed-foot" aria-label="Switchyard">
            <button class="plain" data-testid="reset" onclick={scene.on(Command::Reset)}>{ lang.translate(Text::Reset) }</button>
            if scene.ui.embed.is_some_and(|embed| embed.controls && embed.knob && !embed.main_only) && scene.ui.editor.is_none() && scene.ui.exercise.is_none() { { knob(scene) } }
            if !address::site().is_empty() {
                <a href={address::playground("")} target="_blank" rel="noopener" data-testid="outside" {onclick}>{ lang.translate(Text::OpenOutside) }</a>
            }
            if let Some(guide) = address::guide(lang) {
                <a href={guide} data-testid="guide">{ lang.translate(Text::EmbedGuide) }</a>
            }
        </nav>
    }
}

/// What the figure is called, for those who hear the page.
pub fn heading(scene: &Scene) -> Html {
    html! { <h1 class="unseen">{ title(scene) }</h1> }
}
