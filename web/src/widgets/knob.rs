//! The knob of a picture: a slider for a quantity, and labelled segments for named alternatives.

use crate::state::{Command, Scene, when};
use switchyard_picture::subject::{Knob, Picture};
use switchyard_picture::text::Text;
use web_sys::HtmlInputElement;
use yew::{Html, InputEvent, TargetCast, component, html, use_memo};

/// The knob, where a picture is shown and has one.
pub fn knob(scene: &Scene) -> Html {
    html! { if scene.ui.shows_picture(&scene.frame) { <Control ..scene.clone() /> } }
}

#[component]
fn Control(scene: &Scene) -> Html {
    let (frame, turned) = (&scene.frame, scene.ui.turned.as_ref());
    let knob = use_memo((frame.run, scene.ui.lang), |(_, lang)| {
        let session = frame.session();
        (Picture::of_subject(frame.subject)?.knob)(turned.map_or(session.scenario(), |turned| &turned.origin), *lang)
    });
    let Some(knob) = &*knob else { return html! {} };
    let chosen = turned.map_or(knob.chosen, |turned| turned.choice);
    // A figure and a lecture have one line for it, beside other controls.
    let is_compact = scene.ui.embed.is_some() || scene.ui.present.is_some();
    if knob.is_numeric || is_compact { slider(scene, knob, chosen) } else { segments(scene, knob, chosen) }
}

fn slider(scene: &Scene, knob: &Knob, chosen: usize) -> Html {
    let value = knob.choices.get(chosen).map_or_else(String::new, |choice| choice.label.clone());
    let oninput = when(&scene.emit, |event: InputEvent| {
        event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok().map(Command::SetKnob)
    });
    html! {
        <label class="knob" title={scene.translate(Text::KnobReruns)}>
            <span>{ &knob.label }</span>
            <b data-testid="knob-value" aria-hidden="true">{ &value }</b>
            <input type="range" min="0" max={(knob.choices.len() - 1).to_string()} value={chosen.to_string()} data-testid="knob"
                aria-valuetext={value.clone()} {oninput} ~style={format!("--steps:{}", knob.choices.len() - 1)} />
        </label>
    }
}

fn segments(scene: &Scene, knob: &Knob, chosen: usize) -> Html {
    html! {
        <div class="knob named" role="radiogroup" aria-labelledby="knob-name" title={scene.translate(Text::KnobReruns)}>
            <span id="knob-name">{ &knob.label }</span>
            <div class="knob-choices">
                { for knob.choices.iter().enumerate().map(|(index, choice)| html! {
                    <label title={choice.label.clone()} data-testid={(index == chosen).then_some("knob-value")}>
                        <input type="radio" name="knob" checked={index == chosen} data-testid={format!("knob-{index}")}
                            onchange={scene.emit.reform(move |_| Command::SetKnob(index))} />
                        { choice.short_label() }
                    </label>
                }) }
            </div>
        </div>
    }
}
