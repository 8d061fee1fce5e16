//! Branches (alternative histories of a run): their names, the tree below the timeline, and the
//! dialog that lists them.

use crate::browser;
use crate::state::action::ActionContext;
use crate::state::{self, Command, Scene};
use crate::widgets::dialog::Modal;
use crate::widgets::draft_input::DraftInput;
use crate::widgets::icons::icon;
use switchyard_api::clock::Time;
use switchyard_api::scenario::{Input, Step};
use switchyard_api::session::{BRANCH_NAME_MAX, BranchId, BranchView, UserAction};
use switchyard_view::actions;
use switchyard_view::frame::Frame;
use switchyard_view::numbers::format_time;
use switchyard_view::text::{Lang, Text};
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, PointerEvent, TargetCast, classes, component, html};

/// Maximum number of other branches drawn below the timeline. The dialog lists all branches.
const ROWS_MAX: usize = 3;
/// The height of a row in the drawing, in SVG units.
const ROW_HEIGHT: usize = 10;
/// Maximum number of inputs listed for a branch in the dialog.
const INPUTS_MAX: usize = 6;

/// Returns the display name of `branch`.
pub fn branch_name(lang: Lang, branch: &BranchView) -> String {
    match (&branch.name, branch.parent) {
        (Some(name), _) => name.to_string(),
        (None, None) => lang.translate(Text::FirstBranch).to_owned(),
        (None, Some((_, at))) => lang
            .translate_with(Text::BranchName, &[&(branch.id.0 + 1).to_string(), &format_time(at)]),
    }
}

/// Returns the display name of the branch `id`, or an empty string if there is no such branch.
pub fn branch_name_by_id(frame: &Frame, lang: Lang, id: BranchId) -> String {
    frame
        .branches
        .iter()
        .find(|branch| branch.id == id)
        .map_or_else(String::new, |branch| branch_name(lang, branch))
}

/// Returns a short label for `input` in the terms of scenario files, such as `crash w1`.
pub fn input_label(input: &Input) -> String {
    let step = Step { at: Time::ZERO, input: input.clone() };
    let Ok(serde_json::Value::Object(fields)) = serde_json::to_value(&step) else {
        return String::new();
    };
    let Some((key, value)) = fields.into_iter().find(|(key, _)| key != "at") else {
        return String::new();
    };
    let verb = key.replace('_', " ");
    match short_value(&value) {
        Some(target) => format!("{verb} {target}"),
        None => verb,
    }
}

/// Returns the most informative part of `value` as short text.
fn short_value(value: &serde_json::Value) -> Option<String> {
    match value {
        serde_json::Value::String(text) => Some(text.clone()),
        serde_json::Value::Number(number) => Some(number.to_string()),
        serde_json::Value::Object(fields) => {
            let identifying_field = ["node", "service", "percent", "class", "name", "from"]
                .iter()
                .find_map(|key| fields.get(*key));
            // A policy with parameters is serialised as a map whose key is the policy's name.
            identifying_field.and_then(short_value).or_else(|| fields.keys().next().cloned())
        }
        serde_json::Value::Array(items) => {
            Some(items.iter().filter_map(short_value).collect::<Vec<_>>().join(" | "))
                .filter(|text| !text.is_empty())
        }
        _ => None,
    }
}

/// Returns a short label for a user action.
pub fn action_label(lang: Lang, action: &UserAction) -> String {
    let text = match action {
        UserAction::Acted(input) => return input_label(input),
        UserAction::Opened => Text::ActionOpened,
        UserAction::Switched => Text::ActionSwitched,
        UserAction::Renamed => Text::ActionRenamed,
        UserAction::Deleted => Text::ActionDeleted,
        UserAction::Edited => Text::ActionEdited,
    };
    lang.translate(text).to_owned()
}

/// Returns the time at which `other` diverges from `current`: the first input that only one of them
/// has, or the point at which one was forked from the other, whichever is earlier. Without either,
/// returns the time up to which both have been simulated (`known_until`).
pub fn fork_time(current: &BranchView, other: &BranchView) -> Time {
    let shared = current
        .inputs
        .iter()
        .zip(&other.inputs)
        .take_while(|(current, other)| current == other)
        .count();
    let first_difference = current
        .inputs
        .get(shared)
        .into_iter()
        .chain(other.inputs.get(shared))
        .map(|step| step.at)
        .min();
    let fork_points =
        [(current, other), (other, current)].into_iter().filter_map(|(child, parent)| {
            child.parent.filter(|(id, _)| *id == parent.id).map(|(_, at)| at)
        });
    first_difference
        .into_iter()
        .chain(fork_points)
        .min()
        .unwrap_or(current.known_until.min(other.known_until))
}

/// Renders the other branches below the timeline, each starting where it diverges from the current
/// one. Clicking a branch switches to it.
pub fn branch_tree(scene: &Scene) -> Html {
    let frame = &scene.frame;
    let Some(current) = frame.branches.iter().find(|branch| branch.id == frame.branch) else {
        return html! {};
    };
    let others: Vec<_> = frame.branches.iter().filter(|branch| branch.id != frame.branch).collect();
    let shown = &others[others.len().saturating_sub(ROWS_MAX)..];

    // The drawing is 1,000 units wide, so a tenth of a position is a percentage.
    let x_at =
        |at: Time| (at.0 as f64 / frame.timeline_end.0.max(1) as f64 * 1_000.0).clamp(0.0, 1_000.0);
    let height = ROW_HEIGHT * shown.len();
    html! {
        <div class="tree" ~style={format!("--rows:{}", shown.len())}>
            <svg viewBox={format!("0 0 1000 {height}")} preserveAspectRatio="none" aria-hidden="true">
                { for shown.iter().enumerate().map(|(row, branch)| {
                    let from = x_at(fork_time(current, branch));
                   let to = x_at(branch.known_until);
                    let y = row * ROW_HEIGHT + ROW_HEIGHT / 2;
                    let bend = (from + 8.0).min(1_000.0);
                    let class = (frame.compared.as_ref().is_some_and(|compared| compared.frame.branch == branch.id)).then_some("beside");
                    html! { <path key={branch.id.0} {class} d={format!("M{from:.1} 0Q{from:.1} {y} {bend:.1} {y}L{:.1} {y}", to.max(bend + 4.0))} /> }
                }) }
            </svg>
            { for shown.iter().enumerate().map(|(row, branch)| {
                let from = fork_time(current, branch);
                let name = branch_name(scene.ui.lang, branch);
                let title = scene.translate_with(Text::BranchMarkerHint, &[&name, &format_time(from)]);
                // Put the name after the line, or before it if there is no space.
                let [start, end] = [from, branch.known_until].map(|at| x_at(at) / 10.0);
                let style = if end < 76.0 { format!("left:calc({:.2}% + 6px);top:calc({row} * var(--row))", end.max(start + 1.2))
               } else { format!("right:calc({:.2}% + 4px);top:calc({row} * var(--row))", 100.0 - start)
                };
                html! {
                    <button key={branch.id.0} class="twig" ~style={style} title={title.clone()} aria-label={title} data-testid={format!("twig-{}", branch.id.0)}
                        onclick={scene.command_callback(Command::SwitchBranch(branch.id))}>{ name }</button>
                }
            }) }
        </div>
    }
}

/// Renders the dialog that lists each branch with its name, its inputs and its actions.
#[component]
pub fn Branches(scene: &Scene) -> Html {
    let frame = &scene.frame;
    html! {
        <Modal scene={scene.clone()} title={Text::Branches} name="branches-sheet">
            <p>{ scene.translate(Text::BranchesIntro) }</p>
            <ul class="branch-list">
                { for frame.branches.iter().map(|branch| branch_row(scene, branch)) }
            </ul>
            <footer>
                <button class="plain boxed" data-testid="fork" onclick={scene.command_callback(Command::Fork)}>{ icon("branch") }{ scene.translate(Text::BranchHere) }</button>
            </footer>
        </Modal>
    }
}

fn branch_row(scene: &Scene, branch: &BranchView) -> Html {
    let id = branch.id;
    let name = branch_name(scene.ui.lang, branch);
    let is_current = id == scene.frame.branch;
    let parent = branch.parent;
    let inputs_since_fork: Vec<_> =
        branch.inputs.iter().filter(|step| parent.is_none_or(|(_, at)| step.at > at)).collect();

    let onchange = {
        let emit = scene.emit.clone();
        Callback::from(move |event: Event| {
            if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
                emit.emit(Command::RenameBranch(id, field.value()));
            }
        })
    };
    let button = |key: &str, text: Text, command: Command, is_disabled: bool| {
        let label = scene.translate_with(Text::BranchButtonLabel, &[&name, scene.translate(text)]);
        let onclick = if is_disabled { Callback::noop() } else { scene.command_callback(command) };
        html! {
            <button class="plain boxed" data-testid={format!("{key}-{}", id.0)} aria-label={label} aria-disabled={is_disabled.to_string()} {onclick}>
                { scene.translate(text) }</button>
        }
    };

    html! {
        <li key={id.0} class={classes!("branch", is_current.then_some("shown"))} data-testid={format!("branch-{}", id.0)}>
            // The wrapper keeps a redraw from overwriting what the user is typing.
            <DraftInput value={branch.name.as_deref().unwrap_or_default().to_owned()}>
                <input type="text" maxlength={BRANCH_NAME_MAX.to_string()} placeholder={name.clone()}
                    aria-label={scene.translate_with(Text::BranchRename, &[&name])} data-testid={format!("name-{}", id.0)} {onchange} />
            </DraftInput>
            <p class="soft">
                if inputs_since_fork.is_empty() { <span>{ scene.translate(Text::BranchNoActions) }</span> }
                { for inputs_since_fork.iter().take(INPUTS_MAX).map(|step| html! {
                    <button class="link" onclick={(is_current).then(|| scene.command_callback::<yew::MouseEvent>(Command::Seek(step.at)))}><code>{ input_label(&step.input) }</code>{ " " }{ format_time(step.at) }</button>
                }) }
                if inputs_since_fork.len() > INPUTS_MAX { <span>{ scene.translate_with(Text::AndMore, &[&(inputs_since_fork.len() - INPUTS_MAX).to_string()]) }</span> }
                <span>{ scene.translate_with(Text::BranchSimulatedUntil, &[&format_time(branch.known_until)]) }</span>
            </p>
            <span class="branch-verbs">
                { button("show", if is_current { Text::BranchShown } else { Text::BranchGo }, Command::SwitchBranch(id), is_current) }
                { button("compare", Text::BranchCompare, Command::Compare(Some(id)), is_current) }
                { button("delete", Text::BranchDelete, Command::DeleteBranch(id), parent.is_none()) }
            </span>
        </li>
    }
}

/// Returns a callback that seeks to the time under the pointer. The element that matches `selector`
/// (the rail) spans the time from zero to `end_time`.
pub fn seek_to_pointer_callback(
    scene: &Scene,
    selector: &'static str,
    end_time: Time,
) -> Callback<PointerEvent> {
    let emit = scene.emit.clone();
    Callback::from(move |event: PointerEvent| {
        // Yew attaches the listener to the page's root, so the event's `currentTarget` is not the
        // rail.
        let ancestor = event
            .target_dyn_into::<web_sys::Element>()
            .and_then(|target| target.closest(selector).ok());
        let Some(rail) = ancestor.flatten() else { return };
        let is_move = event.type_() == "pointermove";
        // Only the primary button seeks.
        if (is_move && event.buttons() & 1 == 0) || event.button() > 0 {
            return;
        }

        let marker = event
            .target_dyn_into::<web_sys::Element>()
            .and_then(|target| target.closest("[data-seek]").ok()?);
        // Browsers redirect a touch on the rail to the nearest label, so ignore a label that is
        // above or below the pointer.
        let touched = event.target_unchecked_into::<web_sys::Element>().get_bounding_client_rect();
        if (touched.top()..=touched.bottom()).contains(&f64::from(event.client_y()))
            && let Some(at) =
                marker.and_then(|marker| marker.get_attribute("data-seek")?.parse().ok())
        {
            return emit.emit(Command::Seek(Time(at)));
        }

        if !is_move {
            // Keeps the drag when the pointer leaves the rail; without it dragging still works
            // above the rail.
            let _ = rail.set_pointer_capture(event.pointer_id());
        }
        let rect = rail.get_bounding_client_rect();
        let share =
            ((f64::from(event.client_x()) - rect.x()) / rect.width().max(1.0)).clamp(0.0, 1.0);
        emit.emit(Command::Seek(Time((share * end_time.0 as f64) as u64)));
    })
}

/// Renders the branch selector, the button for the branches dialog and the compare button. Renders
/// nothing if there is only one branch.
pub fn branch_selector(scene: &Scene) -> Html {
    let frame = &scene.frame;
    if frame.branches.len() < 2 {
        return html! {};
    }
    let onchange = state::filter_callback(&scene.emit, |event: Event| {
        Some(Command::SwitchBranch(BranchId(browser::selected_value(&event)?.parse().ok()?)))
    });
    html! {
        <span class="branch-tools">
            <select class="branches" title={scene.translate(Text::BranchHint)} aria-label={scene.translate(Text::Branch)} data-testid="branches" {onchange}>
                { for frame.branches.iter().map(|branch| html! {
                    <option key={branch.id.0} value={branch.id.0.to_string()} selected={branch.id == frame.branch}>{ branch_name(scene.ui.lang, branch) }</option>
                }) }
            </select>
            <button class="plain square" data-testid="open-branches" title={format!("{} (p)", scene.translate(Text::BranchesAction))}
                aria-label={scene.translate(Text::BranchesAction)} onclick={scene.command_callback(Command::ToggleDialog(state::Dialog::Branches))}>{ icon("branch") }</button>
            { compare_controls(scene) }
        </span>
    }
}

/// Renders the button that toggles the side-by-side comparison of two branches.
fn compare_controls(scene: &Scene) -> Html {
    let Some(compare) = actions::find_action("compare") else { return html! {} };
    let Ok(command) = ActionContext::new(&scene.frame, &scene.ui).command(compare) else {
        return html! {};
    };
    html! {
        <button class="plain square" data-testid="compare" title={format!("{} (m)", scene.translate(compare.label))} aria-label={scene.translate(Text::BranchCompare)}
            aria-pressed={scene.frame.compared.is_some().to_string()} onclick={scene.command_callback(command)}>{ icon("pin") }</button>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::session::Session;
    use switchyard_view::library;

    #[test]
    fn input_labels_use_scenario_keys() {
        assert_eq!(input_label(&Input::Crash("w1".to_owned())), "crash w1");
        assert_eq!(
            input_label(&Input::SplitVote(switchyard_api::scenario::All::All)),
            "split vote all"
        );
        assert_eq!(input_label(&Input::Drift { node: "n2".to_owned(), rate: 1.5 }), "drift n2");
        let groups = vec![vec!["n1".to_owned(), "n2".to_owned()], vec!["n3".to_owned()]];
        assert_eq!(input_label(&Input::Partition(groups)), "partition n1 | n2 | n3");
    }

    #[test]
    fn fork_time_is_the_first_differing_input_or_the_fork() {
        let mut session = Session::new(library::builtin_scenario(0).unwrap()).unwrap();
        session.seek(Time(9_000_000));
        session.seek(Time(3_000_000));
        session.apply_input(Input::Crash("w1".to_owned())).unwrap();
        session.seek(Time(5_000_000));
        session.fork();
        let branches = session.branches();
        let fork_micros =
            |current: usize, other: usize| fork_time(&branches[current], &branches[other]).0;
        assert_eq!(
            [fork_micros(0, 1), fork_micros(1, 0), fork_micros(0, 2), fork_micros(1, 2)],
            [3_000_000, 3_000_000, 3_000_001, 5_000_000]
        );
        assert_eq!(branch_name(Lang::En, &branches[0]), "First run");
        assert_eq!(branch_name(Lang::En, &branches[1]), "Branch 2, from 0:03.000");
    }
}
