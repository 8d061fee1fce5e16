//! The part of the embed dialog in which the teacher gives the figure a knob and a number.

use super::{EmbedDialog, Msg};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::draft_input::DraftInput;
use crate::widgets::form::{checkbox, labelled_select};
use serde::{Deserialize, Serialize};
use switchyard_api::scenario::Scenario;
use switchyard_drafts::draft::{Draft, DraftEdit, DraftId};
use switchyard_view::embed::proposals::{self, Setting};
use switchyard_view::text::{Text, metric_name};
use web_sys::HtmlInputElement;
use yew::{Context, Html, InputEvent, TargetCast, html};

/// The teacher's choices. They are a draft, which returns for a scenario with the same title.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct VariantChoices {
    title: String,
    /// The path of the setting that readers vary, or nothing.
    knob: String,
    values: String,
    label: String,
    is_slider: bool,
    /// The metric to show, or nothing.
    show: String,
}

/// A change of the choices.
pub enum VariantEdit {
    /// Selects the setting at this index of the proposed ones, or none.
    Knob(Option<usize>),
    /// Replaces the list of values.
    Values(String),
    /// Replaces the name of the control.
    Label(String),
    /// Sets whether the control is a slider.
    Slider(bool),
    /// Selects the metric at this index of the proposed ones, or none.
    Show(Option<usize>),
}

/// The form, with what it proposes for one scenario.
pub struct VariantForm {
    scenario: Scenario,
    settings: Vec<Setting>,
    metrics: Vec<String>,
    choices: VariantChoices,
}

impl VariantForm {
    /// Creates the form for `scenario`. A race has a table of numbers, and is offered no other.
    pub fn new(scenario: Scenario, is_race: bool, scene: &Scene) -> Self {
        let mut settings = Setting::all(&scenario);
        let mut metrics = proposals::metrics(&scenario);
        if is_race {
            // Each lane has its own policies.
            settings.retain(|setting| !setting.path.starts_with("policies."));
            metrics.clear();
        }

        let draft = Draft::read(&scene.ui.storage, draft_id(scene));
        let stored = draft.text().and_then(|text| serde_json::from_str(text).ok());
        let fits = |choices: &VariantChoices| {
            choices.title == scenario.title
                && (choices.knob.is_empty() || settings.iter().any(|it| it.path == choices.knob))
                && (choices.show.is_empty() || metrics.contains(&choices.show))
        };
        let blank = VariantChoices { title: scenario.title.clone(), ..VariantChoices::default() };
        let choices = stored.filter(fits).unwrap_or(blank);
        Self { scenario, settings, metrics, choices }
    }

    /// Applies `edit`, and stores the choices.
    pub fn apply(&mut self, edit: VariantEdit, scene: &Scene) {
        let choices = &mut self.choices;
        match edit {
            VariantEdit::Knob(None) => choices.knob.clear(),
            VariantEdit::Knob(Some(index)) => {
                let setting = &self.settings[index];
                choices.knob.clone_from(&setting.path);
                choices.values = setting.propose_values(&self.scenario);
                choices.label =
                    setting.path.rsplit('.').next().unwrap_or_default().replace('_', " ");
                choices.is_slider = setting.is_quantity();
            }
            VariantEdit::Values(values) => choices.values = values,
            VariantEdit::Label(label) => choices.label = label,
            VariantEdit::Slider(is_slider) => choices.is_slider = is_slider,
            VariantEdit::Show(None) => choices.show.clear(),
            VariantEdit::Show(Some(index)) => choices.show.clone_from(&self.metrics[index]),
        }

        let text = serde_json::to_string(choices).expect("texts and flags are JSON");
        scene.send(Command::Draft(draft_id(scene), DraftEdit::Type(text.into())));
    }

    /// Returns the figure's parameters for the choices.
    pub fn parameters(&self) -> Vec<(&'static str, String)> {
        let VariantChoices { knob, values, label, is_slider, show, .. } = self.choices.clone();
        let mut parameters = Vec::new();
        if !knob.is_empty() {
            let slider = if is_slider { "true" } else { "" }.to_owned();
            parameters =
                vec![("knob", knob), ("values", values), ("label", label), ("slider", slider)];
        }
        parameters.push(("show", show));
        parameters.retain(|(_, text)| !text.trim().is_empty());
        parameters
    }

    /// Renders the form's controls, with the `error` of the present choices.
    pub fn view(&self, cx: &Context<EmbedDialog>, error: Option<&str>) -> Html {
        let scene = cx.props();
        let edit = cx.link().callback(Msg::Variants);
        let choices = &self.choices;

        let none = (String::new(), scene.translate(Text::EmbedDialogNoPanel).to_owned());
        let mut settings = vec![none.clone()];
        settings.extend(self.settings.iter().map(|it| (it.path.clone(), it.path.clone())));
        let mut metrics = vec![none];
        metrics.extend(self.metrics.iter().map(|it| (it.clone(), metric_name(scene.ui.lang, it))));

        html! {
            <>
                { labelled_select(scene, Text::EmbedDialogKnob, "embed-knob", &settings, &choices.knob, edit.reform(|index: usize| VariantEdit::Knob(index.checked_sub(1)))) }
                if !choices.knob.is_empty() {
                    { text_field(cx, Text::EmbedDialogValues, "embed-values", &choices.values, VariantEdit::Values) }
                    <div class="quote-two">
                        { text_field(cx, Text::EmbedDialogLabel, "embed-label", &choices.label, VariantEdit::Label) }
                        <div>{ checkbox(scene, Text::EmbedDialogSlider, "embed-slider", choices.is_slider, edit.reform(VariantEdit::Slider)) }</div>
                    </div>
                }
                if let Some(error) = error { <p class="bad" role="alert" data-testid="embed-variant-error">{ error }</p> }
                if !self.metrics.is_empty() {
                    { labelled_select(scene, Text::EmbedDialogShow, "embed-show", &metrics, &choices.show, edit.reform(|index: usize| VariantEdit::Show(index.checked_sub(1)))) }
                }
            </>
        }
    }
}

/// Renders a field whose every key is an `edit`. The preview runs again when the text is complete.
fn text_field(
    cx: &Context<EmbedDialog>,
    label: Text,
    id: &'static str,
    value: &str,
    edit: fn(String) -> VariantEdit,
) -> Html {
    let scene = cx.props();
    let oninput = filter_callback(&cx.link().callback(Msg::Variants), move |event: InputEvent| {
        Some(edit(event.target_dyn_into::<HtmlInputElement>()?.value()))
    });
    let onchange = cx.link().callback(|_| Msg::RunPreview(true));
    html! {
        <label>
            <span>{ scene.translate(label) }</span>
            <DraftInput value={value.to_owned()}>
                <input type="text" spellcheck="false" autocomplete="off" data-testid={id} {oninput} {onchange} />
            </DraftInput>
        </label>
    }
}

fn draft_id(scene: &Scene) -> DraftId {
    DraftId::new("embed-variants", &scene.ui.lasting_student).personal()
}
