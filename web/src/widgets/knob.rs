//! The knob of a picture, as a slider.

use crate::state::{Command, Scene, when};
use switchyard_picture::subject::Picture;
use switchyard_picture::text::Text;
use web_sys::HtmlInputElement;
use yew::{Html, InputEvent, TargetCast, component, html, use_memo};

/// The knob, where a picture is shown and has one.
pub fn knob(scene: &Scene) -> Html {
    html! { if scene.ui.shows_picture(&scene.frame) { <Slider ..scene.clone() /> } }
}

#[component]
fn Slider(scene: &Scene) -> Html {
    let (frame, turned) = (&scene.frame, scene.ui.turned.as_ref());
    let knob = use_memo((frame.run, scene.ui.lang), |(_, lang)| {
        let session = frame.session();
        (Picture::of_subject(frame.subject)?.knob)(turned.map_or(session.scenario(), |turned| &turned.origin), *lang)
    });
    let Some(knob) = &*knob else { return html! {} };
    let place = turned.map_or(knob.chosen, |turned| turned.choice);
    let value = knob.choices.get(place).map_or_else(String::new, |choice| choice.label.clone());
    let oninput = when(&scene.emit, |event: InputEvent| {
        event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok().map(Command::SetKnob)
    });
    html! {
        <label class="knob" title={scene.translate(Text::KnobReruns)}>
            <span>{ &knob.label }</span>
            <b data-testid="knob-value" aria-hidden="true">{ &value }</b>
            <input type="range" min="0" max={(knob.choices.len() - 1).to_string()} value={place.to_string()} data-testid="knob"
                aria-valuetext={value.clone()} {oninput} ~style={format!("--steps:{}", knob.choices.len() - 1)} />
        </label>
    }
}
