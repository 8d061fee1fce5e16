//! Sampled futures: estimates the probability of a condition by continuing the run from earlier
//! times with other seeds.

use crate::connection::{Source, WorkerConnection};
use crate::controls::{error_alert, worker_lost_message};
use crate::picture::Picture;
use crate::protocol::{DrawOptions, Reply, Request};
use std::rc::Rc;
use switchyard_diagram::Drawing;
use switchyard_text::translate;
use yew::{Component, Context, Html, Properties, html};

/// The properties of [`Futures`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The run.
    pub source: Source,
    /// The condition, in English.
    pub condition: String,
    /// The condition in the user's language, if a translation exists.
    pub condition_label: String,
    /// The options for drawing the curve.
    pub options: DrawOptions,
}

/// A message to the [`Futures`] component.
pub enum Message {
    /// The button was pressed, which starts or cancels the sampling.
    Pressed,
    /// The reply of the web worker that samples.
    Replied(Reply),
}

/// The panel with the sampling button and the probability curve.
#[derive(Default)]
pub struct Futures {
    /// The worker, which caches the samples and redraws them for another width or language.
    connection: Option<WorkerConnection>,
    curve: Option<Result<Rc<Drawing>, String>>,
}

impl Futures {
    fn send_request(&self, Props { source, condition, options, .. }: &Props) {
        if let Some(connection) = &self.connection {
            connection.send(
                &Request::Futures { condition: condition.clone(), options: options.clone() },
                source,
            );
        }
    }
}

impl Component for Futures {
    type Message = Message;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Props) -> bool {
        let new = cx.props();
        if new.source != old.source || new.condition != old.condition {
            *self = Self::default();
        } else if (new.options.width, new.options.language)
            != (old.options.width, old.options.language)
        {
            self.send_request(new);
        }
        true
    }

    fn update(&mut self, cx: &Context<Self>, message: Message) -> bool {
        let failed = |error| Self { connection: None, curve: Some(Err(error)) };
        match message {
            Message::Pressed if self.connection.is_some() => *self = Self::default(),
            Message::Pressed => {
                *self = Self {
                    connection: Some(WorkerConnection::open(cx.link().callback(Message::Replied))),
                    curve: None,
                };
                self.send_request(cx.props());
            }
            Message::Replied(Reply::Futures(drawing)) => self.curve = Some(Ok(Rc::new(drawing))),
            Message::Replied(Reply::Refused(error)) => *self = failed(error),
            Message::Replied(Reply::Lost(reason)) => {
                *self = failed(worker_lost_message(cx.props().options.language, &reason))
            }
            Message::Replied(_) => return false,
        }
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let language = cx.props().options.language;
        let condition_label = &cx.props().condition_label;
        let title = translate!(language, "When did it become inevitable?", "从何时起已无法避免？");
        let button = match (&self.connection, &self.curve) {
            (None, _) => translate!(language, "Sample futures", "模拟其他可能"),
            (Some(_), None) => translate!(language, "Cancel", "取消"),
            (Some(_), Some(_)) => translate!(language, "Close", "关闭"),
        };

        html! {
            <section class="card futures" aria-labelledby="futures-title">
                <header>
                    <div>
                        <h2 id="futures-title">{ &title }</h2>
                        <p class="soft">{ translate!(
                            language,
                            "The run is continued from earlier moments with other seeds, and the curve counts how often this comes true: {condition_label}.",
                            "从较早的各个时刻起，换一组随机数继续运行。曲线表示其中有多少次出现“{condition_label}”。"
                        ) }</p>
                    </div>
                    <button data-testid="futures" onclick={cx.link().callback(|_| Message::Pressed)}>{ button }</button>
                </header>
                { match &self.curve {
                    Some(Ok(drawing)) => html! {
                        <Picture id="curve" label={title.clone()} drawing={Rc::clone(drawing)} {language} />
                    },
                    Some(Err(error)) => error_alert("futures-error", error),
                    None if self.connection.is_some() => html! { <progress aria-labelledby="futures-title" /> },
                    None => Html::default(),
                } }
            </section>
        }
    }
}
