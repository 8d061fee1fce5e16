//! The controls for what textbooks settle differently.

use crate::browser;
use crate::state::jobs::{Field, JobTable, JobsRequest};
use crate::state::{Command, Scene, filter_callback};
use switchyard::jobs::{Discipline, JobSet, Method};
use switchyard_picture::text::Text;
use web_sys::HtmlInputElement;
use yew::{Event, Html, InputEvent, TargetCast, html};

/// Those that change anything for these jobs under any of `methods`.
pub(super) fn settings(scene: &Scene, jobs: &JobTable, set: &JobSet, methods: &[Method]) -> Html {
    let has = |discipline| methods.contains(&Method::Of(discipline)) && discipline.suits(&set.jobs);
    let settings = &jobs.settings;
    let has_feedback = methods.contains(&Method::Feedback);
    html! {
        <div class="jobs-rules">
            if has(Discipline::RoundRobin) {
                { field(scene, jobs, Field::Quantum) }
                { chooser(scene, "jobs-ties", [Text::JobsTies, Text::JobsTiesBefore, Text::JobsTiesAfter], !settings.rules.arrival_first,
                    |after| JobsRequest::ArrivalFirst(!after)) }
            }
            if has(Discipline::Priority) || has(Discipline::PreemptivePriority) {
                { chooser(scene, "jobs-larger", [Text::JobsUrgent, Text::JobsSmaller, Text::JobsLarger], settings.rules.larger_first,
                    JobsRequest::LargerFirst) }
            }
            if has_feedback {
                { field(scene, jobs, Field::Levels) }
                { chooser(scene, "jobs-back", [Text::JobsPreempted, Text::JobsKeepsPlace, Text::JobsGoesBack], settings.preempted_to_back,
                    JobsRequest::PreemptedToBack) }
            }
            if set.has_io() && (has(Discipline::Sjf) || has(Discipline::Srtf)) {
                { chooser(scene, "jobs-burst", [Text::JobsShortest, Text::JobsByWholeJob, Text::JobsByNextBurst], settings.next_burst,
                    JobsRequest::NextBurst) }
            }
            { field(scene, jobs, Field::ContextSwitch) }
            <p class="soft">{ scene.translate(Text::JobsEqual) }if set.has_io() { { " " }{ scene.translate(Text::JobsIoRules) } }</p>
        </div>
    }
}

fn field(scene: &Scene, jobs: &JobTable, field: Field) -> Html {
    let (id, label, expected) = match field {
        Field::Quantum => ("jobs-quantum", Text::JobsQuantum, Text::JobsNoNumber),
        Field::Levels => ("jobs-levels", Text::JobsLevels, Text::JobsNoLevels),
        Field::ContextSwitch => ("jobs-switch", Text::JobsSwitch, Text::JobsNoNumber),
    };
    let oninput = filter_callback(&scene.emit, move |event: InputEvent| {
        Some(Command::Jobs(JobsRequest::Set(field, event.target_dyn_into::<HtmlInputElement>()?.value())))
    });
    let text = &jobs.setting_texts[field as usize];
    let is_wrong = field.parse_into(text, &mut jobs.settings.clone()).is_none();
    html! {
        <label class="jobs-rule">
            <span>{ scene.translate(label) }</span>
            <input type="text" inputmode={if field == Field::Levels { "text" } else { "decimal" }} autocomplete="off" data-testid={id}
                aria-invalid={is_wrong.to_string()} value={text.clone()} {oninput} />
            if is_wrong { <small class="bad">{ scene.translate(expected) }</small> }
        </label>
    }
}

/// A label and 2 options.
fn chooser(
    scene: &Scene,
    id: &'static str,
    texts: [Text; 3],
    is_second: bool,
    request: fn(bool) -> JobsRequest,
) -> Html {
    let onchange = filter_callback(&scene.emit, move |event: Event| {
        Some(Command::Jobs(request(browser::selected_value(&event)? == "1")))
    });
    html! {
        <label class="jobs-rule">
            <span>{ scene.translate(texts[0]) }</span>
            <select data-testid={id} {onchange}>
                <option value="0" selected={!is_second}>{ scene.translate(texts[1]) }</option>
                <option value="1" selected={is_second}>{ scene.translate(texts[2]) }</option>
            </select>
        </label>
    }
}
