//! The controls that step, play and scrub through the states of a counterexample.

use crate::browser;
use crate::controls::icon_button;
use switchyard_diagram::Language;
use switchyard_text::translate;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::{Callback, Component, Context, Html, InputEvent, Properties, TargetCast, html};

/// The time for which playback shows each state, in milliseconds.
const STATE_MS: i32 = 1_400;

/// The properties of [`Playback`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The index of the current state.
    pub index: u32,
    /// The index of the last state.
    pub last: u32,
    /// The sentences about the event that led to the displayed state.
    pub event: String,
    /// The language of the labels.
    pub language: Language,
    /// Called with the index of the state to show.
    pub seek: Callback<u32>,
}

/// A message to the [`Playback`] component.
pub enum Message {
    /// Pauses at the state with this index.
    Seek(u32),
    Toggle,
    Tick,
}

/// The caption of the current state, above the buttons and the slider.
pub struct Playback {
    /// The ID of the interval that advances the state, while playing.
    interval: Option<i32>,
    tick: Closure<dyn Fn()>,
}

impl Component for Playback {
    type Message = Message;
    type Properties = Props;

    fn create(cx: &Context<Self>) -> Self {
        let link = cx.link().clone();
        Self { interval: None, tick: Closure::new(move || link.send_message(Message::Tick)) }
    }

    fn update(&mut self, cx: &Context<Self>, message: Message) -> bool {
        let Props { index, last, seek, .. } = cx.props();
        match message {
            Message::Seek(index) => {
                self.pause();
                seek.emit(index);
            }
            Message::Toggle if self.interval.is_some() => self.pause(),
            Message::Toggle => {
                let tick = self.tick.as_ref().unchecked_ref();
                self.interval = browser::window()
                    .set_interval_with_callback_and_timeout_and_arguments_0(tick, STATE_MS)
                    .ok();
                seek.emit(if index < last { *index } else { 0 });
            }
            Message::Tick => {
                if index + 1 >= *last {
                    self.pause();
                }
                seek.emit(*last.min(&(index + 1)));
            }
        }
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let Props { index, last, ref event, language, .. } = *cx.props();
        let go_to = |target: u32| {
            (target != index).then(|| cx.link().callback(move |_| Message::Seek(target)))
        };
        let (label, path) = if self.interval.is_some() {
            (translate!(language, "Pause", "暂停"), "M5 3v10M11 3v10")
        } else {
            (translate!(language, "Play", "播放"), "M4.5 3v10l8.5-5z")
        };
        let oninput =
            cx.link().callback(|event: InputEvent| {
                Message::Seek(
                    event.target_unchecked_into::<HtmlInputElement>().value_as_number() as u32
                )
            });

        html! {
            <div class="playback" data-playing={self.interval.is_some().then_some("")}>
                <div class="moves">
                    { icon_button("previous-state", translate!(language, "Step back", "后退一步"), "M10 3 5 8l5 5", go_to(index.saturating_sub(1))) }
                    { icon_button("play", label, path, Some(cx.link().callback(|_| Message::Toggle))) }
                    { icon_button("next-state", translate!(language, "Step forward", "前进一步"), "M6 3l5 5-5 5", go_to(last.min(index + 1))) }
                </div>
                <input type="range" max={last.to_string()} value={index.to_string()} aria-label={translate!(language, "Event", "事件")} data-testid="state" {oninput} />
                <span class="soft" data-testid="position">{ format!("{index} / {last}") }</span>
                <p role="status" data-testid="event">{ event }</p>
            </div>
        }
    }

    fn destroy(&mut self, _cx: &Context<Self>) {
        self.pause();
    }
}

/// Pauses the page's playback if it runs, so that an opened card stays open.
pub fn pause_for_card() {
    if let Some(button) = browser::query_element("[data-playing] [data-testid=play]") {
        button.unchecked_ref::<HtmlElement>().click();
    }
}

impl Playback {
    fn pause(&mut self) {
        if let Some(interval) = self.interval.take() {
            browser::window().clear_interval_with_handle(interval);
        }
    }
}
