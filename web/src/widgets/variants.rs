//! The bar above an embedded figure: the control that chooses a variant, the sentence of a step, and
//! the numbers.

use super::stylesheet::Stylesheet;
use crate::state::variants::{Numbers, ShownVariants};
use crate::state::{Command, Scene, filter_callback};
use switchyard_view::embed::variants::Control;
use switchyard_view::text::Text;
use web_sys::HtmlInputElement;
use yew::{Html, InputEvent, TargetCast, html};

/// The element ID of the bar.
pub const BAR_ID: &str = "variants";

/// Renders the bar, if the figure has a control or numbers.
pub fn bar(scene: &Scene) -> Html {
    let Some(shown) = &scene.ui.variants else { return html! {} };
    if !shown.variants.has_bar() {
        return html! {};
    }

    let control = shown.variants.control();
    html! {
        <div class="variants" id={BAR_ID}>
            <Stylesheet text={include_str!("variants/style.css")} />
            if control == Some(Control::Slider) { { slider(scene, shown) } }
            else if control.is_some() { { buttons(scene, shown) } }
            if !shown.variants.shown_readouts().is_empty() { { numbers(scene, shown) } }
            if control == Some(Control::Steps) { { sentences(shown) } }
        </div>
    }
}

fn slider(scene: &Scene, shown: &ShownVariants) -> Html {
    let names = shown.variants.names(scene.ui.lang);
    let label = shown.variants.label(scene.ui.lang).to_owned();
    let oninput = filter_callback(&scene.emit, |event: InputEvent| {
        event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok().map(Command::SetKnob)
    });
    html! {
        <label class="variant-control">
            <span class="variant-label">{ &label }</span>
            <input type="range" min="0" max={(names.len() - 1).to_string()} value={shown.chosen.to_string()}
                aria-label={label} aria-valuetext={names[shown.chosen].clone()} data-testid="variant-slider" {oninput} />
            <b class="variant-stack" aria-hidden="true">{ stack(names.iter().map(String::as_str), shown.chosen) }</b>
        </label>
    }
}

fn buttons(scene: &Scene, shown: &ShownVariants) -> Html {
    let names = shown.variants.names(scene.ui.lang);
    let next = Command::SetKnob((shown.chosen + 1) % names.len());
    html! {
        <div class="variant-control" role="radiogroup" aria-labelledby="variant-label">
            <span class="variant-label" id="variant-label">{ shown.variants.label(scene.ui.lang) }</span>
            { for names.iter().enumerate().map(|(index, name)| html! {
                <label class="variant-choice">
                    <input type="radio" name="variant" checked={index == shown.chosen} data-testid={format!("variant-{index}")}
                        onchange={scene.emit.reform(move |_| Command::SetKnob(index))} />
                    { name }
                </label>
            }) }
            if shown.variants.control() == Some(Control::Steps) {
                <button class="plain main" data-testid="variant-next" onclick={scene.command_callback(next)}>{ scene.translate(Text::VariantNextStep) }</button>
            }
        </div>
    }
}

fn numbers(scene: &Scene, shown: &ShownVariants) -> Html {
    let lang = scene.ui.lang;
    let values = match &shown.numbers {
        Numbers::Failed(error) => {
            return html! { <p class="bad" role="alert">{ error.get(lang) }</p> };
        }
        Numbers::Pending => None,
        Numbers::Known(values) => Some(values),
    };
    html! {
        <dl aria-live="polite" aria-atomic="true" aria-busy={values.is_none().to_string()}>
            { for shown.variants.shown_readouts().iter().enumerate().map(|(index, readout)| html! {
                <div>
                    <dt>{ readout.label(lang) }</dt>
                    <dd data-testid={format!("readout-{index}")}>
                        { values.map_or_else(|| "…".to_owned(), |values| readout.format(values[index], lang)) }
                    </dd>
                </div>
            }) }
        </dl>
    }
}

fn sentences(shown: &ShownVariants) -> Html {
    let sentences = shown.variants.list().iter().filter_map(|step| step.sentence.as_deref());
    html! { <p class="variant-stack" aria-live="polite">{ stack(sentences, shown.chosen) }</p> }
}

/// Renders all `texts` in one place, of which only the `chosen` one is visible. The place is then as
/// large as the longest, and nothing moves when the choice changes.
fn stack<'a>(texts: impl Iterator<Item = &'a str>, chosen: usize) -> Html {
    html! {
        { for texts.enumerate().map(|(index, text)| html! {
            <span data-testid={(index == chosen).then_some("variant-text")} aria-hidden={(index != chosen).to_string()}>{ text }</span>
        }) }
    }
}
