//! The selector of the playback speed, for the playback bar and the menu.

use super::icons::icon;
use crate::browser;
use crate::state::{Command, Scene, filter_callback};
use switchyard_picture::speed::Speed;
use switchyard_picture::text::Text;
use yew::{Event, Html, html};

/// Renders the choice between the automatic speed and the fixed ones.
pub fn speed_selector(scene: &Scene, test_id: &'static str) -> Html {
    let chosen = (!scene.frame.is_speed_auto).then_some(scene.frame.chosen_speed);
    let onchange = filter_callback(&scene.emit, |event: Event| {
        let speed = Speed::from_label(&browser::selected_value(&event)?);
        Some(speed.map_or(Command::AutoSpeed, Command::SetSpeed))
    });
    let option = |speed: Option<Speed>| {
        let label = speed.map_or_else(|| scene.translate(Text::SpeedAuto).to_owned(), Speed::label);
        let selected = speed == chosen;
        // An option that the user has picked ignores its attribute, so the key replaces it.
        html! { <option key={format!("{label}{selected}")} value={label.clone()} {selected}>{ label.as_str() }</option> }
    };
    let fixed = (0..=Speed::FASTEST_INDEX).map(|index| Some(Speed::from_index(index)));
    html! {
        <label class="speed">
            <span>{ scene.translate(Text::Speed) }</span>
            <select data-testid={test_id} {onchange}>{ for std::iter::once(None).chain(fixed).map(option) }</select>
            { icon("down") }
        </label>
    }
}
