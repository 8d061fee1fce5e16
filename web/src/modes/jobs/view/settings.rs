//! Controls for the scheduling conventions on which textbooks differ, such as tie-breaking.

use super::short_and_full_name;
use crate::modes::jobs::input::setting_label_and_error;
use crate::modes::jobs::state::{JobTable, JobsRequest, SettingField};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::setting::select;
use switchyard_api::jobs::{JobSet, SchedulingMethod};
use switchyard_api::scenario::AdmissionOrder;
use switchyard_view::text::Text;
use web_sys::HtmlInputElement;
use yew::{Html, InputEvent, TargetCast, html};

/// Renders the settings that affect the jobs in `set` under any of `methods`. `scene` holds the
/// page's state and receives its commands.
pub(super) fn settings(
    scene: &Scene,
    jobs: &JobTable,
    set: &JobSet,
    methods: &[SchedulingMethod],
) -> Html {
    let has = |discipline| methods.contains(&discipline) && discipline.applies_to(&set.jobs);
    let settings = &jobs.settings;
    let has_fixed_levels = methods.contains(&SchedulingMethod::Multilevel);

    html! {
        <div class="jobs-rules">
            if has(SchedulingMethod::RoundRobin) {
                { field(scene, jobs, SettingField::Quantum) }
            }
            if has(SchedulingMethod::RoundRobin) || has_fixed_levels {
                { chooser(scene, "jobs-ties", [Text::JobsTies, Text::JobsTiesBefore, Text::JobsTiesAfter], !settings.arrival_first,
                    |after| JobsRequest::ArrivalFirst(!after)) }
            }
            if has(SchedulingMethod::Priority) || has(SchedulingMethod::PreemptivePriority) || settings.admits_by_priority() {
                { chooser(scene, "jobs-larger", [Text::JobsPriorityDirection, Text::JobsSmaller, Text::JobsLarger], settings.larger_first,
                    JobsRequest::LargerPriorityFirst) }
            }
            if has(SchedulingMethod::PreemptivePriority) && jobs.practice.is_none() {
                { chooser(scene, "jobs-turns", [Text::JobsEquals, Text::JobsEqualsInOrder, Text::JobsEqualsTakeTurns], settings.equals_take_turns,
                    JobsRequest::EqualsTakeTurns) }
            }
            if has_fixed_levels || methods.contains(&SchedulingMethod::Feedback) {
                { field(scene, jobs, SettingField::Levels) }
                { chooser(scene, "jobs-back", [Text::JobsPreempted, Text::JobsKeepsPlace, Text::JobsGoesBack], settings.preempted_to_back,
                    JobsRequest::PreemptedToBack) }
            }
            if set.has_io() && (has(SchedulingMethod::Sjf) || has(SchedulingMethod::Srtf)) {
                { chooser(scene, "jobs-burst", [Text::JobsSjfBasis, Text::JobsByWholeJob, Text::JobsByNextBurst], settings.next_burst,
                    JobsRequest::NextBurst) }
            }
            { field(scene, jobs, SettingField::ContextSwitch) }
            { field(scene, jobs, SettingField::Cpus) }
            { field(scene, jobs, SettingField::MemoryLimit) }
            if settings.memory_limit.is_some() {
                { admission_chooser(scene, settings.admission) }
            }
            if settings.equals_take_turns && has(SchedulingMethod::PreemptivePriority) {
                <p class="soft">{ scene.translate(Text::JobsTurnsRule) }</p>
            }
            <p class="soft">{ scene.translate(Text::JobsTieBreakNote) }if set.has_io() { { " " }{ scene.translate(Text::JobsIoRules) } }</p>
        </div>
    }
}

fn field(scene: &Scene, jobs: &JobTable, field: SettingField) -> Html {
    let id = match field {
        SettingField::Quantum => "jobs-quantum",
        SettingField::Levels => "jobs-levels",
        SettingField::Cpus => "jobs-cpus",
        SettingField::MemoryLimit => "jobs-memory",
        SettingField::ContextSwitch => "jobs-switch",
    };
    field_with_id(scene, jobs, field, id)
}

/// Renders the labelled input of `field`, whose test ID is `id`.
pub(super) fn field_with_id(
    scene: &Scene,
    jobs: &JobTable,
    field: SettingField,
    id: &'static str,
) -> Html {
    let [label, error_text] = setting_label_and_error(field);
    let oninput = filter_callback(&scene.emit, move |event: InputEvent| {
        Some(Command::to_mode(JobsRequest::Set(
            field,
            event.target_dyn_into::<HtmlInputElement>()?.value(),
        )))
    });
    let text = &jobs.setting_texts[field as usize];
    let is_invalid = jobs.is_invalid(field);
    html! {
        <label class="jobs-rule">
            <span>{ scene.translate(label) }</span>
            <input type="text" inputmode={if field == SettingField::Levels { "text" } else { "decimal" }} autocomplete="off" data-testid={id}
                aria-invalid={is_invalid.to_string()} value={text.clone()} {oninput} />
            if is_invalid { <small class="bad">{ scene.translate(error_text) }</small> }
        </label>
    }
}

/// Renders a labelled `<select>` with two options.
fn chooser(
    scene: &Scene,
    id: &'static str,
    [label, first_option, second_option]: [Text; 3],
    is_second: bool,
    request: fn(bool) -> JobsRequest,
) -> Html {
    let options = [("0", scene.translate(first_option)), ("1", scene.translate(second_option))];
    let on_change = scene.emit.reform(move |key: String| Command::to_mode(request(key == "1")));
    labelled(scene, label, select(id, &options, if is_second { "1" } else { "0" }, "", &on_change))
}

fn admission_chooser(scene: &Scene, chosen: AdmissionOrder) -> Html {
    let option = |order: &AdmissionOrder| {
        let [name, _] = short_and_full_name(SchedulingMethod::from_admission(*order));
        (order.key(), scene.translate(name))
    };
    let options: Vec<_> = AdmissionOrder::ALL.iter().map(option).collect();
    let on_change = filter_callback(&scene.emit, |key: String| {
        AdmissionOrder::from_key(&key).map(JobsRequest::Admission).map(Command::to_mode)
    });
    labelled(
        scene,
        Text::JobsAdmission,
        select("jobs-admission", &options, chosen.key(), "", &on_change),
    )
}

fn labelled(scene: &Scene, label: Text, control: Html) -> Html {
    html! { <label class="jobs-rule"><span>{ scene.translate(label) }</span>{ control }</label> }
}
