//! The playground: the program with every mode and every tool.

mod extras;
mod view;

use super::mounting::{HAND_OVER_FUNCTION, mount_point, prepare};
use crate::app::jobs::Jobs;
use crate::app::{App, Frontend, Msg, Props};
use crate::modes::{beat, brief, builder, cluster, game, jobs, own_raft, script, story};
use crate::page::hand_over::State;
use crate::page::{
    Answer, Common, Effect, Job, Opener, Page, PresentationTool, Program, RaceTool, RecorderTool,
    SpliceEvent, Tool, VariantTool,
};
use crate::state::exercise::ActiveExercise;
use crate::state::{Command, Scene, Ui, share};
use crate::{browser, page_url};
use js_sys::{Array, Function, Reflect};
use switchyard_api::link::RunLink;
use switchyard_api::scenario::from_text;
use switchyard_view::player::Player;
use switchyard_view::share::ViewRequest;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;
use yew::html::Scope;
use yew::{Html, Renderer};

/// The modes. Where two would open on the same occasion, the earlier one does.
const MODES: &[Opener] = &[
    story::open,
    own_raft::open,
    beat::open,
    cluster::open,
    jobs::open,
    game::open,
    brief::open,
    builder::open,
    script::open,
];

/// The attribute that says that the keyboard's focus was in the program that has handed over.
const FOCUS_ATTRIBUTE: &str = "data-had-focus";

/// The playground.
pub struct Playground;

/// Mounts the playground in the document, in the place of any program that runs there.
pub async fn start() {
    if !prepare() {
        return;
    }
    // The interpreter runs a scenario's policy scripts.
    page_url::preload_interpreter().await;

    let props = Props { frontend: &Playground };
    let Some(mut root) = mount_point() else {
        Renderer::<App>::with_props(props).render();
        return;
    };

    // The running program removes its nodes and listeners later, so it keeps its own element.
    if hand_over_function().is_some()
        && let Ok(copy) = root.clone_node()
    {
        let _ = copy.unchecked_ref::<Element>().toggle_attribute_with_force(
            FOCUS_ATTRIBUTE,
            browser::focus_matches("#playground :focus-visible"),
        );
        if root.replace_with_with_node_1(&copy).is_ok() {
            root = copy.unchecked_into();
        }
    }
    Renderer::<App>::with_root_and_props(root, props).render();
}

impl Program for Playground {
    fn modes(&self) -> &'static [Opener] {
        MODES
    }

    fn tools(&self) -> Vec<Box<dyn Tool>> {
        vec![
            Box::<RaceTool>::default(),
            Box::<PresentationTool>::default(),
            Box::new(RecorderTool),
            Box::<VariantTool>::default(),
        ]
    }

    fn execute(&self, command: Command, common: &mut Common) {
        common.execute_tool_command(command);
    }

    fn on_answer(&self, answer: Answer, common: &mut Common) -> bool {
        common.on_tool_answer(answer)
    }

    fn on_splice(&self, event: SpliceEvent, page: &mut Page) {
        page.on_splice(event);
    }

    fn open_run_at_address(&self, common: &mut Common) {
        common.open_run_at_address();
    }

    fn figure_ui(&self, view: &ViewRequest, player: &mut Player, common: &mut Common) -> Ui {
        common.figure_ui(view, player)
    }

    fn load_variant(&self, link: String, common: &mut Common) -> Result<(), String> {
        common.load_variant(link)
    }

    fn link(&self, common: &Common) -> RunLink {
        share::link_of(&common.player, &common.ui)
    }

    fn find_exercise(&self, common: &Common) -> Option<ActiveExercise> {
        common.find_exercise()
    }

    fn autosave(&self, common: &mut Common) {
        common.run_autosave();
    }

    fn set_work_aside(&self, common: &mut Common) {
        common.move_work_to_unsaved_runs();
    }

    fn on_shown(&self, common: &mut Common) {
        common.offer_autosave_recovery();
    }

    fn before_frame(&self, common: &mut Common) {
        common.set_up_lookahead();
    }

    fn after_frame(&self, common: &mut Common) {
        common.follow_frame_with_tools();
    }
}

impl Frontend for Playground {
    fn run_view(&self, scene: &Scene) -> Html {
        view::run(scene)
    }

    fn dialog(&self, scene: &Scene) -> Html {
        view::dialog(scene)
    }

    fn start(&self, page: &mut Page) -> Vec<Effect> {
        match take_from_running_program() {
            Some(state) => page.take_over(state),
            None => page.start(),
        }
    }

    fn overlay(&self, scene: &Scene) -> Option<Html> {
        view::overlay(scene)
    }

    fn presentation(&self, scene: &Scene) -> Option<Html> {
        view::presentation(scene)
    }

    fn recorder(&self, scene: &Scene) -> Option<Html> {
        view::recorder(scene)
    }

    fn announce_address(&self, root: &Scope<App>) {
        root.send_future(async {
            page_url::preload_interpreter().await;
            Msg::HashChanged
        });
    }

    fn perform(&self, job: Job, jobs: &mut Jobs, page: &Page, root: &Scope<App>) {
        jobs.perform(job, page.common().ui.lang, root);
    }
}

/// Stops the program that runs beside this one, if there is one, and returns its state.
fn take_from_running_program() -> Option<State> {
    let parts = Array::from(&hand_over_function()?.call0(&JsValue::NULL).ok()?);
    let mut state: State = from_text(&parts.get(0).as_string()?).ok()?;
    state.files = parts.iter().skip(1).map(JsCast::unchecked_into).collect();
    state.had_focus = mount_point().is_some_and(|root| root.has_attribute(FOCUS_ATTRIBUTE));
    Some(state)
}

fn hand_over_function() -> Option<Function> {
    Reflect::get(browser::window()?.as_ref(), &HAND_OVER_FUNCTION.into()).ok()?.dyn_into().ok()
}
