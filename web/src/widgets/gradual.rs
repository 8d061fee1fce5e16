//! A long list that enters the DOM a part at a time, so that creating it and laying it out never
//! blocks the page.

use gloo_timers::callback::Timeout;
use yew::{Component, Context, Html, Properties, html};

/// The number of items that one rendering adds. They fill a screen.
const PART_ITEMS: usize = 40;
/// The pause between two parts, in which the browser draws a frame, in milliseconds.
const PAUSE_MS: u32 = 20;

/// Renders the first `items` at once, and the others soon afterwards.
pub fn gradual(items: impl Iterator<Item = Html>) -> Html {
    html! { <Gradual items={items.collect::<Vec<_>>()} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    items: Vec<Html>,
}

#[derive(Default)]
struct Gradual {
    /// The number of items in the DOM.
    shown_count: usize,
    timer: Option<Timeout>,
}

impl Component for Gradual {
    /// The next part is due.
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        cx.props().items.iter().take(self.shown_count + PART_ITEMS).cloned().collect()
    }

    fn rendered(&mut self, cx: &Context<Self>, _: bool) {
        let count = cx.props().items.len();
        self.shown_count = count.min(self.shown_count + PART_ITEMS);

        let link = cx.link().clone();
        self.timer = (self.shown_count < count)
            .then(|| Timeout::new(PAUSE_MS, move || link.send_message(())));
    }
}
