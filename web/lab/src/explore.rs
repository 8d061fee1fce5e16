//! The model checker: a web worker of its own visits every interleaving of a small system.

use crate::connection::{Source, WorkerConnection};
use crate::controls::{
    NumberField, error_alert, format_count, number_value, verdict_icon, worker_lost_message,
};
use crate::protocol::{Exploration, PropertyOutcome, Reply, Request};
use switchyard_diagram::Language;
use switchyard_text::translate;
use yew::{Callback, Component, Context, Html, NodeRef, Properties, SubmitEvent, html};

/// The default number of states to visit. `STATES_MAX` caps the user's choice, because a worker has
/// at most 4 GB.
const STATES_DEFAULT: u64 = 1_000_000;
const STATES_MAX: u64 = 20_000_000;
const DEPTH_MAX: u64 = 10_000;

/// The properties of [`Explore`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The scenario.
    pub source: Source,
    /// The language of the labels.
    pub language: Language,
    /// Called with the text of an example or counterexample to display.
    pub show: Callback<String>,
}

/// A message to the [`Explore`] component.
pub enum Message {
    /// The button was pressed, which starts an exploration or cancels the running one.
    Pressed,
    /// The worker's reply.
    Replied(Reply),
}

/// The model checker's form, with the state of its latest exploration.
#[derive(Default)]
pub struct Explore {
    depth_input: NodeRef,
    states_input: NodeRef,
    state: State,
}

#[derive(Default)]
enum State {
    #[default]
    Idle,
    Running {
        _connection: WorkerConnection,
        exploration: Exploration,
    },
    /// The exploration was cancelled after this many states.
    Cancelled(u64),
    Finished(Exploration),
    Failed(String),
}

impl Component for Explore {
    type Message = Message;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, cx: &Context<Self>, message: Message) -> bool {
        self.state = match (std::mem::take(&mut self.state), message) {
            (State::Running { exploration: so_far, .. }, Message::Pressed) => {
                State::Cancelled(so_far.states)
            }
            (_, Message::Pressed) => self.start(cx),
            (State::Running { _connection, .. }, Message::Replied(Reply::Exploring(so_far))) => {
                State::Running { _connection, exploration: so_far }
            }
            (_, Message::Replied(Reply::Explored(exploration))) => State::Finished(exploration),
            (_, Message::Replied(Reply::Refused(error))) => State::Failed(error),
            (_, Message::Replied(Reply::Lost(reason))) => {
                State::Failed(worker_lost_message(cx.props().language, &reason))
            }
            (state, Message::Replied(_)) => state,
        };
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let language = cx.props().language;
        let onsubmit = cx.link().callback(|event: SubmitEvent| {
            event.prevent_default();
            Message::Pressed
        });

        let running = matches!(self.state, State::Running { .. });
        let result = match &self.state {
            State::Finished(exploration) => exploration_result(cx.props(), exploration),
            State::Cancelled(states) => {
                let states = format_count(*states);
                html! { <p class="result">{ translate!(language, "Cancelled. States visited: {states}.", "已取消。已访问 {states} 个状态。") }</p> }
            }
            _ => Html::default(),
        };

        html! {
            <section aria-labelledby="explore-title">
                <h2 id="explore-title">{ translate!(language, "Explore all interleavings", "遍历所有交错") }</h2>
                <p class="soft">{ translate!(
                    language,
                    "Model checking: visits every reachable state, breadth first, so a counterexample is a shortest one.",
                    "模型检验：按广度优先访问所有可达的状态，因此找到的反例一定最短。"
                ) }</p>
                <form class="fields" {onsubmit} novalidate={running}>
                    <NumberField node={&self.states_input} id="states" label={translate!(language, "States", "状态数")} placeholder={format_count(STATES_DEFAULT)} max={STATES_MAX} />
                    <NumberField node={&self.depth_input} id="depth" label={translate!(language, "Depth", "深度")} placeholder={translate!(language, "any", "不限")} max={DEPTH_MAX} />
                    <button class={(!running).then_some("main")} id="explore" data-testid="explore">
                        { if running { translate!(language, "Cancel", "取消") } else { translate!(language, "Explore", "遍历") } }
                    </button>
                </form>
                if let State::Running { exploration: so_far, .. } = &self.state { { progress(so_far, language) } }
                <div role="status" data-testid="explore-result">{ result }</div>
                if let State::Failed(error) = &self.state { { error_alert("explore-error", error) } }
            </section>
        }
    }
}

impl Explore {
    fn start(&self, cx: &Context<Self>) -> State {
        let depth = number_value(&self.depth_input).map(|depth| depth.min(DEPTH_MAX) as u32);
        let states = number_value(&self.states_input).unwrap_or(STATES_DEFAULT).min(STATES_MAX);
        let connection = WorkerConnection::open(cx.link().callback(Message::Replied));
        connection.send(&Request::Explore { depth, states }, &cx.props().source);
        State::Running { _connection: connection, exploration: Exploration::default() }
    }
}

fn progress(so_far: &Exploration, language: Language) -> Html {
    let states = format_count(so_far.states);
    let depth = so_far.depth;
    html! {
        <label class="progress" data-testid="explore-progress">
            <progress />{ translate!(language, "{states} states, depth {depth}", "{states} 个状态，深度 {depth}") }
        </label>
    }
}

fn exploration_result(props: &Props, exploration: &Exploration) -> Html {
    let language = props.language;
    let refuted = exploration
        .properties
        .iter()
        .any(|outcome| outcome.holds == Some(false) && outcome.text.is_some());
    let title = match (refuted, exploration.complete) {
        (true, _) => translate!(language, "There is a counterexample", "存在反例"),
        (false, true) => translate!(language, "Every state was visited", "已访问全部状态"),
        (false, false) => translate!(language, "Stopped at a limit", "已达到上限"),
    };
    html! {
        <div class="result">
            <h3>{ title }</h3>
            <dl class="measured">
                <div><dt>{ translate!(language, "states", "状态") }</dt><dd>{ format_count(exploration.states) }</dd></div>
                <div><dt>{ translate!(language, "transitions", "转移") }</dt><dd>{ format_count(exploration.transitions) }</dd></div>
                <div><dt>{ translate!(language, "depth", "深度") }</dt><dd>{ exploration.depth }</dd></div>
            </dl>
            <ul class="properties">{ for exploration.properties.iter().map(|outcome| property(props, outcome)) }</ul>
        </div>
    }
}

fn property(props: &Props, outcome: &PropertyOutcome) -> Html {
    let language = props.language;
    let steps = outcome.steps;
    let expected = match outcome.expect.as_str() {
        "sometimes" => translate!(language, "Sometimes", "有时成立"),
        "eventually" => translate!(language, "Eventually", "最终成立"),
        _ => translate!(language, "Always", "始终成立"),
    };
    let verdict = match outcome.holds {
        Some(true) => translate!(language, "{expected}: yes", "{expected}：是"),
        Some(false) => translate!(language, "{expected}: no", "{expected}：否"),
        None => translate!(language, "{expected}: not decided", "{expected}：未能判定"),
    };

    let (id, label) = match outcome.holds {
        Some(false) => (
            "counterexample",
            translate!(language, "Show the {steps}-step counterexample", "显示反例（{steps} 步）"),
        ),
        _ => (
            "example",
            translate!(language, "Show the {steps}-step example", "显示例子（{steps} 步）"),
        ),
    };

    html! {
        <li>
            { verdict_icon(outcome.holds) }
            <div>
                { outcome.name.get(language) }<small>{ verdict }</small>
                if let Some(trace_text) = outcome.text.clone() {
                    <button data-testid={id} onclick={props.show.reform(move |_| trace_text.clone())}>{ label }</button>
                }
            </div>
        </li>
    }
}
