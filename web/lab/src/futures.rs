//! "Since when was it bound to happen?": the chance of a condition, from futures that are sampled at earlier moments.

use crate::controls::{lost, problem};
use crate::line::{Line, Source};
use crate::picture::Picture;
use crate::protocol::{Reply, Request, Wish};
use std::rc::Rc;
use switchyard_diagram::Drawing;
use yew::{Component, Context, Html, Properties, html};

/// Which run, and what about it.
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The run.
    pub source: Source,
    /// The condition, in English.
    pub condition: String,
    /// The same in the reader's language, where that is known.
    pub worded: String,
    /// How the curve is drawn.
    pub wish: Wish,
}

/// What happens to the curve.
pub enum Message {
    /// The button: it starts the sampling, or cancels it.
    Pressed,
    /// The worker's reply.
    Heard(Reply),
}

/// The button, and the curve.
#[derive(Default)]
pub struct Futures {
    /// It keeps the samples, and draws them again for another width or language.
    line: Option<Line>,
    curve: Option<Result<Rc<Drawing>, String>>,
}

impl Futures {
    fn ask(&self, Props { source, condition, wish, .. }: &Props) {
        if let Some(line) = &self.line {
            line.ask(&Request::Futures { condition: condition.clone(), wish: wish.clone() }, source);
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
        } else if (new.wish.width, new.wish.language) != (old.wish.width, old.wish.language) {
            self.ask(new);
        }
        true
    }

    fn update(&mut self, cx: &Context<Self>, message: Message) -> bool {
        let failed = |error| Self { line: None, curve: Some(Err(error)) };
        match message {
            Message::Pressed if self.line.is_some() => *self = Self::default(),
            Message::Pressed => {
                *self = Self { line: Some(Line::open(cx.link().callback(Message::Heard))), curve: None };
                self.ask(cx.props());
            }
            Message::Heard(Reply::Futures(drawing)) => self.curve = Some(Ok(Rc::new(drawing))),
            Message::Heard(Reply::Refused(error)) => *self = failed(error),
            Message::Heard(Reply::Lost(reason)) => *self = failed(lost(cx.props().wish.language, &reason)),
            Message::Heard(_) => return false,
        }
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let (language, worded) = (cx.props().wish.language, &cx.props().worded);
        let title = say!(language, "Since when was it bound to happen?", "从何时起已无法避免？");
        let button = match (&self.line, &self.curve) {
            (None, _) => say!(language, "Sample futures", "模拟其他可能"),
            (Some(_), None) => say!(language, "Cancel", "取消"),
            (Some(_), Some(_)) => say!(language, "Close", "关闭"),
        };
        html! {
            <section class="card futures" aria-labelledby="futures-title">
                <header>
                    <div>
                        <h2 id="futures-title">{ &title }</h2>
                        <p class="soft">{ say!(
                            language,
                            "The run goes on from earlier moments with other luck, and the curve counts how often this comes true: {worded}.",
                            "从较早的各个时刻起，换一组随机数继续运行。曲线表示其中有多少次出现“{worded}”。"
                        ) }</p>
                    </div>
                    <button data-testid="futures" onclick={cx.link().callback(|_| Message::Pressed)}>{ button }</button>
                </header>
                { match &self.curve {
                    Some(Ok(drawing)) => html! {
                        <Picture id="curve" label={title.clone()} drawing={Rc::clone(drawing)} {language} />
                    },
                    Some(Err(error)) => problem("futures-error", error),
                    None if self.line.is_some() => html! { <progress aria-labelledby="futures-title" /> },
                    None => Html::default(),
                } }
            </section>
        }
    }
}
