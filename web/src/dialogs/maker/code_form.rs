//! The fields of a code exercise: the role, the source to begin with, the seeds and the tests.

use super::ExerciseMaker;
use super::code::{Bound, CodeExercise, SEEDS_MAX, reference_policies};
use super::draft::Draft;
use super::form::{edit_callback, text_callback};
use crate::browser;
use crate::widgets::form::chooser;
use crate::widgets::icons::icon;
use switchyard::script::Role;
use switchyard_picture::script::rivals::{ScheduleAuthor, measures};
use switchyard_picture::script::role_texts;
use switchyard_picture::text::Text;
use yew::{Context, Html, html};

/// A change of the code exercise, if the form still is one.
fn edit_code<T>(edit: impl Fn(&mut CodeExercise, T) + Clone) -> impl Fn(&mut Draft, T) + Clone {
    move |draft, given| {
        if let Some(code) = &mut draft.code {
            edit(code, given);
        }
    }
}

/// The same for the test at a place; a second click may come after it has gone.
fn edit_bound<T>(place: usize, edit: fn(&mut Bound, T)) -> impl Fn(&mut Draft, T) + Clone {
    edit_code(move |code, given| {
        if let Some(bound) = code.bounds.get_mut(place) {
            edit(bound, given);
        }
    })
}

/// Names as the lines of a chooser, each with its place as its value.
fn numbered<'a>(names: impl Iterator<Item = &'a str>) -> Vec<(String, String)> {
    names.enumerate().map(|(place, name)| (place.to_string(), name.to_owned())).collect()
}

pub fn fields(cx: &Context<ExerciseMaker>, code: &CodeExercise, roles: &[Role]) -> Html {
    let scene = cx.props();
    let all = roles.to_vec();
    let names: Vec<_> =
        roles.iter().map(|role| (role.key().to_owned(), scene.translate(role_texts(*role)[0]).to_owned())).collect();
    let choose = edit_callback(cx, edit_code(move |code, place: usize| *code = CodeExercise::new(all[place])));
    let seeds = text_callback(
        cx,
        edit_code(|code, text: String| code.seeds = text.parse().unwrap_or(code.seeds).clamp(1, SEEDS_MAX)),
    );
    let add = edit_callback(cx, edit_code(|code, _| code.bounds.extend(CodeExercise::new(code.role).bounds)));
    html! {
        <>
            <ol class="maker-lines"><li>
                { chooser(scene, Text::ScriptRole, "make-role", &names, code.role.key(), choose) }
                <label><span>{ scene.translate(Text::MakeSeeds) }</span>
                    <input type="number" min="1" max={SEEDS_MAX.to_string()} data-testid="make-seeds" value={code.seeds.to_string()} onchange={seeds} /></label>
            </li></ol>
            <label class="field"><span>{ scene.translate(Text::MakeStart) }</span>
                <textarea class="maker-start" rows="5" spellcheck="false" data-testid="make-start" value={code.start.clone()}
                    onchange={text_callback(cx, edit_code(|code, text| code.start = text))} /></label>
            <fieldset>
                <legend>{ scene.translate(Text::CodeTestsOnce) }</legend>
                <ol class="maker-lines">{ for code.bounds.iter().enumerate().map(|(place, bound)| line(cx, code, place, bound)) }</ol>
                <div class="maker-offers">
                    <button class="plain boxed" id="make-test" data-testid="make-test" onclick={add}>{ scene.translate(Text::MakeAddTest) }</button>
                </div>
            </fieldset>
        </>
    }
}

fn line(cx: &Context<ExerciseMaker>, code: &CodeExercise, place: usize, bound: &Bound) -> Html {
    let scene = cx.props();
    let role = code.role;
    let figures = numbered(measures(role).iter().map(|measure| scene.translate(measure.label)));
    let rivals = reference_policies(role).iter().map(|key| ScheduleAuthor::Builtin(key).name(role, scene.ui.lang));
    let rivals = numbered([scene.translate(Text::MakeNoReference)].into_iter().chain(rivals));
    let measure = edit_callback(cx, edit_bound(place, |bound, chosen| bound.measure = chosen));
    let rival = edit_callback(cx, edit_bound(place, |bound, chosen: usize| bound.rival = chosen.checked_sub(1)));
    let max = text_callback(
        cx,
        edit_bound(place, |bound, text: String| {
            bound.max = text.parse().ok().filter(|max| (0.0..=1e9).contains(max)).unwrap_or(bound.max);
        }),
    );
    let remove = edit_callback(
        cx,
        edit_code(move |code, _| {
            if place < code.bounds.len() {
                code.bounds.remove(place);
            }
            browser::focus("make-test");
        }),
    );
    let name = scene.fill(Text::MakeRemove, &[figures.get(bound.measure).map_or("", |figure| &figure.1)]);
    // A chooser that was used ignores `selected`: the key makes the lines anew when one comes or goes.
    html! {
        <li key={format!("{}/{place}/{}", role.key(), code.bounds.len())} data-testid="make-line">
            { chooser(scene, Text::MakeMetric, "make-metric", &figures, &bound.measure.to_string(), measure) }
            { chooser(scene, Text::MakeReference, "make-reference", &rivals, &bound.rival.map_or(0, |it| it + 1).to_string(), rival) }
            <label><span>{ scene.translate(if bound.rival.is_some() { Text::MakeFactor } else { Text::MakeBound }) }</span>
                <input type="number" min="0" step="any" data-testid="make-max" value={bound.max.to_string()} onchange={max} /></label>
            <button class="plain square" title={name.clone()} aria-label={name} onclick={remove}>{ icon("close") }</button>
        </li>
    }
}
