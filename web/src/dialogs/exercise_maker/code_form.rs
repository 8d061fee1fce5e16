//! The form fields of an exercise in which students write a policy script: the script's role (the
//! kind of policy), the starter code, the seeds and the tests. Each test is a bound on a metric.

use super::ExerciseMaker;
use super::code::{CodeExercise, MetricBound, SEEDS_MAX, reference_policies};
use super::draft::ExerciseDraft;
use super::form::{Typing, edit_callback, text_callback};
use crate::browser;
use crate::widgets::form::labelled_select;
use crate::widgets::icons::icon;
use switchyard_api::script::Role;
use switchyard_view::script::comparison::{ComparedPolicy, comparison_metrics};
use switchyard_view::script::role_texts;
use switchyard_view::text::Text;
use yew::{Context, Html, html};

/// Returns an edit of the draft that applies `edit` to its code exercise, if it still has one.
fn edit_code<T>(
    edit: impl Fn(&mut CodeExercise, T) + Clone,
) -> impl Fn(&mut ExerciseDraft, T) + Clone {
    move |draft, value| {
        if let Some(code) = &mut draft.code {
            edit(code, value);
        }
    }
}

/// Returns an edit of the draft that applies `edit` to the test at `index`. The test may no longer
/// exist, for example after a second click.
fn edit_bound<T>(
    index: usize,
    edit: fn(&mut MetricBound, T),
) -> impl Fn(&mut ExerciseDraft, T) + Clone {
    edit_code(move |code, value| {
        if let Some(bound) = code.bounds.get_mut(index) {
            edit(bound, value);
        }
    })
}

/// Returns `names` as `<select>` options whose values are their indices.
fn indexed_options<'a>(names: impl Iterator<Item = &'a str>) -> Vec<(String, String)> {
    names.enumerate().map(|(index, name)| (index.to_string(), name.to_owned())).collect()
}

pub fn fields(cx: &Context<ExerciseMaker>, code: &CodeExercise, roles: &[Role]) -> Html {
    let scene = cx.props();
    let all_roles = roles.to_vec();
    let names: Vec<_> = roles
        .iter()
        .map(|role| (role.key().to_owned(), scene.translate(role_texts(*role)[0]).to_owned()))
        .collect();

    let choose = edit_callback(
        cx,
        edit_code(move |code, index: usize| *code = CodeExercise::new(all_roles[index])),
    );
    let seeds = text_callback(
        cx,
        edit_code(|code, text: String| {
            code.seeds = text.parse().unwrap_or(code.seeds).clamp(1, SEEDS_MAX)
        }),
    );
    let Typing { oninput, onchange } =
        Typing::new(cx, edit_code(|code, text| code.starter_code = text));
    let add = edit_callback(
        cx,
        edit_code(|code, _| code.bounds.extend(CodeExercise::new(code.role).bounds)),
    );

    html! {
        <>
            <ol class="maker-lines"><li>
                { labelled_select(scene, Text::ScriptRole, "make-role", &names, code.role.key(), choose) }
                <label><span>{ scene.translate(Text::MakeSeeds) }</span>
                    <input type="number" min="1" max={SEEDS_MAX.to_string()} data-testid="make-seeds" value={code.seeds.to_string()} onchange={seeds} /></label>
            </li></ol>
            <label class="field"><span>{ scene.translate(Text::MakeStarterScript) }</span>
                <textarea class="maker-start" rows="5" spellcheck="false" data-testid="make-start" value={code.starter_code.clone()} {oninput} {onchange} /></label>
            <fieldset>
                <legend>{ scene.translate(Text::CodeTestsSingleSeed) }</legend>
                <ol class="maker-lines">{ for code.bounds.iter().enumerate().map(|(index, bound)| test_row(cx, code, index, bound)) }</ol>
                <div class="maker-offers">
                    <button class="plain boxed" id="make-test" data-testid="make-test" onclick={add}>{ scene.translate(Text::MakeAddTest) }</button>
                </div>
            </fieldset>
        </>
    }
}

fn test_row(
    cx: &Context<ExerciseMaker>,
    code: &CodeExercise,
    index: usize,
    bound: &MetricBound,
) -> Html {
    let scene = cx.props();
    let role = code.role;
    let metric_options = indexed_options(
        comparison_metrics(role).iter().map(|metric| scene.translate(metric.label)),
    );
    let reference_names = reference_policies(role)
        .iter()
        .map(|key| ComparedPolicy::Builtin(key).name(role, scene.ui.lang));
    let reference_options = indexed_options(
        [scene.translate(Text::MakeNoReference)].into_iter().chain(reference_names),
    );

    let on_metric_change =
        edit_callback(cx, edit_bound(index, |bound, chosen| bound.metric_index = chosen));
    let on_reference_change = edit_callback(
        cx,
        edit_bound(index, |bound, chosen: usize| {
            bound.reference_policy_index = chosen.checked_sub(1)
        }),
    );
    let max = text_callback(
        cx,
        edit_bound(index, |bound, text: String| {
            bound.max =
                text.parse().ok().filter(|max| (0.0..=1e9).contains(max)).unwrap_or(bound.max);
        }),
    );
    let remove = edit_callback(
        cx,
        edit_code(move |code, _| {
            if index < code.bounds.len() {
                code.bounds.remove(index);
            }
            browser::focus("make-test");
        }),
    );

    let name = scene.translate_with(
        Text::MakeRemove,
        &[metric_options.get(bound.metric_index).map_or("", |(_, label)| label)],
    );
    // A `<select>` ignores `selected` once the user has changed it, so the key recreates the rows
    // when one is added or removed.
    html! {
        <li key={format!("{}/{index}/{}", role.key(), code.bounds.len())} data-testid="make-line">
            { labelled_select(scene, Text::MakeMetric, "make-metric", &metric_options, &bound.metric_index.to_string(), on_metric_change) }
            { labelled_select(scene, Text::MakeReference, "make-reference", &reference_options, &bound.reference_policy_index.map_or(0, |reference_index| reference_index + 1).to_string(), on_reference_change) }
            <label><span>{ scene.translate(if bound.reference_policy_index.is_some() { Text::MakeFactor } else { Text::MakeBound }) }</span>
                <input type="number" min="0" step="any" data-testid="make-max" value={bound.max.to_string()} onchange={max} /></label>
            <button class="plain square" title={name.clone()} aria-label={name} onclick={remove}>{ icon("close") }</button>
        </li>
    }
}
