//! The slider of the playback speed, for the playback bar and the menus.

use crate::state::{Command, Scene};
use switchyard_view::speed::Speed;
use switchyard_view::text::Text;
use web_sys::HtmlInputElement;
use yew::{Html, InputEvent, TargetCast, html};

/// Renders a slider over the fixed speeds and, if the player has one, the automatic speed. In a
/// story it sets the tempo.
pub fn speed_slider(scene: &Scene, test_id: &'static str) -> Html {
    let frame = &scene.frame;
    let tempo = scene.ui.mode.story.as_ref().map(|facts| facts.tempo);
    let has_auto = frame.has_auto_speed && tempo.is_none();
    let chosen = tempo.or((!frame.is_speed_auto).then_some(frame.chosen_speed));
    let (first, last) = match tempo {
        Some(_) => (Speed::TEMPOS.start().index(), Speed::TEMPOS.end().index()),
        None => (0, Speed::FASTEST_INDEX + usize::from(has_auto)),
    };

    let stop = (0..last).find(|&stop| speed_at(stop, has_auto) == chosen).unwrap_or(last);
    let oninput = scene.emit.reform(move |event: InputEvent| {
        let stop = event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize;
        speed_at(stop, has_auto).map_or(Command::AutoSpeed, Command::SetSpeed)
    });
    let label = chosen.map_or_else(|| scene.translate(Text::SpeedAuto).to_owned(), Speed::label);
    html! {
        <label class="speed" ~style={format!("--notch:{}/{}", Speed::default().index() - first, last - first)}>
            { scene.translate(Text::Speed) }<b aria-hidden="true">{ label.as_str() }</b>
            <input type="range" min={first.to_string()} max={last.to_string()} value={stop.to_string()} aria-valuetext={label.clone()} data-testid={test_id} {oninput} />
        </label>
    }
}

/// Returns the speed at a stop of the slider, or `None` for the automatic speed. That stop is just
/// below 1×, so that a small move away from it neither freezes the run nor races through it.
fn speed_at(stop: usize, has_auto: bool) -> Option<Speed> {
    let auto_stop = Speed::default().index();
    if !has_auto || stop < auto_stop {
        return Some(Speed::from_index(stop));
    }
    (stop > auto_stop).then(|| Speed::from_index(stop - 1))
}
