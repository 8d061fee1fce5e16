//! The knob of a picture: a slider for a quantity, and labelled segments for named alternatives.

use crate::state::{Command, Scene, when};
use std::rc::Rc;
use switchyard_picture::frame::Frame;
use switchyard_picture::numbers::decimal;
use switchyard_picture::subject::{Knob, Outcome, Picture};
use switchyard_picture::text::Text;
use web_sys::HtmlInputElement;
use yew::{Html, InputEvent, TargetCast, component, hook, html, use_memo};

/// The knob, where a picture is shown and has one.
pub fn knob(scene: &Scene) -> Html {
    html! { if scene.ui.shows_picture(&scene.frame) && !has_policy_by_hand(&scene.frame) { <Control ..scene.clone() /> } }
}

/// True when the reader has put another policy in force, so that neither knob nor headline may still name the scenario's.
pub fn has_policy_by_hand(frame: &Frame) -> bool {
    frame.session().inputs().iter().any(|step| step.at <= frame.view.now && step.input.sets_policy())
}

/// The knob of the scenario as it was written, and the index of the value that is on.
#[hook]
pub fn use_knob(scene: &Scene) -> Option<(Rc<Knob>, usize)> {
    let (frame, turned) = (&scene.frame, scene.ui.turned.as_ref());
    let knob = use_memo((frame.run, scene.ui.lang), |(_, lang)| {
        let own = || (Picture::of_subject(frame.subject)?.knob)(frame.session().scenario(), *lang);
        turned.map_or_else(own, |turned| turned.knob(*lang)).map(Rc::new)
    });
    (*knob).clone().map(|knob| (Rc::clone(&knob), turned.map_or(knob.chosen, |turned| turned.choice)))
}

/// The outcomes of this run and of the one before the knob was turned, as far as they are known and are the knob's doing alone.
#[hook]
pub fn use_outcomes(scene: &Scene) -> Rc<[Option<Rc<Outcome>>; 2]> {
    let is_compared = scene.ui.turned.is_some() && scene.frame.session().inputs().is_empty();
    let ends = [&scene.frame.ending, &scene.frame.baseline].map(|end| end.clone().filter(|_| is_compared));
    use_memo(ends, |ends| ends.each_ref().map(|end| Some(Rc::new(Outcome::of(end.as_ref()?)))))
}

#[component]
fn Control(scene: &Scene) -> Html {
    let outcomes = use_outcomes(scene);
    let Some((knob, chosen)) = use_knob(scene) else { return html! {} };
    // A figure and a lecture have one line for it, beside other controls.
    let is_compact = scene.ui.embed.is_some() || scene.ui.present.is_some();
    if knob.is_numeric || is_compact { slider(scene, &knob, chosen) } else { segments(scene, &knob, chosen, &outcomes) }
}

fn slider(scene: &Scene, knob: &Knob, chosen: usize) -> Html {
    let value = knob.choices.get(chosen).map_or_else(String::new, |choice| choice.label.clone());
    let last = (knob.choices.len() - 1).max(1);
    let oninput = when(&scene.emit, |event: InputEvent| {
        event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok().map(Command::SetKnob)
    });
    html! {
        <label class="knob" title={scene.translate(Text::KnobReruns)}>
            <span>{ &knob.label }</span>
            <b data-testid="knob-value" aria-hidden="true">{ &value }</b>
            <input type="range" min="0" max={last.to_string()} value={chosen.to_string()} data-testid="knob"
                aria-valuetext={value.clone()} {oninput} ~style={format!("--own:{}", decimal(knob.chosen as f64 / last as f64, 3))} />
        </label>
    }
}

fn segments(scene: &Scene, knob: &Knob, chosen: usize, outcomes: &[Option<Rc<Outcome>>; 2]) -> Html {
    let mut tried = scene.ui.turned.as_ref().map(|turned| turned.tried.clone()).unwrap_or_default();
    tried.extend([chosen, knob.chosen].into_iter().zip(outcomes).filter_map(|(index, it)| Some((index, it.clone()?))));
    // Each segment shows the measure of the headline, or else one in which any value differs.
    let differences = |outcome: &Rc<Outcome>| Some(outcome.differences(tried.get(&knob.chosen)?).first()?.label);
    let measure = tried.get(&chosen).into_iter().chain(tried.values()).find_map(differences);
    let value = |index| tried.get(&index)?.value(measure?);
    html! {
        <div class="knob named" role="radiogroup" aria-labelledby="knob-name" title={scene.translate(Text::KnobReruns)}>
            <span id="knob-name">{ &knob.label }if let Some(measure) = measure { <small>{ scene.translate(measure) }</small> }</span>
            <div class="knob-choices">
                { for knob.choices.iter().enumerate().map(|(index, choice)| html! {
                    <label title={choice.label.clone()} data-testid={(index == chosen).then_some("knob-value")}>
                        <input type="radio" name="knob" checked={index == chosen} data-testid={format!("knob-{index}")}
                            onchange={scene.emit.reform(move |_| Command::SetKnob(index))} />
                        { choice.short_label() }
                        if let Some(value) = value(index) { <small>{ value }</small> }
                    </label>
                }) }
            </div>
        </div>
    }
}
