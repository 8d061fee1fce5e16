//! The seed search, or hunt: threads (web workers) run a scenario with ranges of random seeds in
//! parallel until a condition comes true.

mod ranges;

use crate::connection::{Source, WorkerConnection};
use crate::controls::{
    NumberField, Select, error_alert, format_count, number_value, worker_lost_message,
};
use crate::protocol::{Counterexample, Reply, Request};
use js_sys::Date;
use ranges::SeedRanges;
use switchyard_diagram::{Language, Text};
use switchyard_text::translate;
use web_sys::HtmlInputElement;
use yew::{
    Callback, Component, Context, Html, InputEvent, NodeRef, Properties, SubmitEvent, TargetCast,
    html,
};

/// The number of seeds to try if the user enters none.
const SEEDS_DEFAULT: u64 = 100_000;
const SEEDS_MAX: u64 = 1_000_000_000;
/// The maximum number of threads, limited because each holds a copy of the simulator in memory.
const THREADS_MAX: usize = 8;

/// The properties of [`Hunt`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The scenario.
    pub source: Source,
    /// The conditions that the scenario suggests.
    pub conditions: Vec<Text>,
    /// The selected condition, in English.
    pub condition: String,
    /// Whether the user typed the condition instead of choosing a suggested one.
    pub typed: bool,
    /// The language of the labels.
    pub language: Language,
    /// Called with a new condition and whether it was typed.
    pub choose: Callback<(String, bool)>,
    /// Called with the text of a counterexample to display.
    pub show: Callback<String>,
}

/// A message to the [`Hunt`] component.
pub enum Message {
    /// The button was pressed, which starts a search or cancels the running one.
    Pressed,
    /// A thread's reply.
    Replied(usize, Reply),
}

/// The seed search's form, with the state of its latest search.
#[derive(Default)]
pub struct Hunt {
    seeds_input: NodeRef,
    threads_input: NodeRef,
    state: State,
}

#[derive(Default)]
enum State {
    #[default]
    Idle,
    Running {
        connections: Vec<WorkerConnection>,
        ranges: SeedRanges,
        condition: String,
        started_ms: f64,
    },
    Finished {
        ranges: SeedRanges,
        seconds: f64,
    },
    Failed(String),
}

fn max_threads() -> usize {
    switchyard_browser::core_count().min(THREADS_MAX)
}

/// Returns the default number of threads, which leaves one core for the page.
fn default_threads() -> usize {
    (max_threads() - 1).max(1)
}

impl Component for Hunt {
    type Message = Message;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, cx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Pressed if matches!(self.state, State::Running { .. }) => self.end(),
            Message::Pressed => self.start(cx),
            Message::Replied(thread, reply) => self.on_reply(cx, thread, reply),
        }
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let language = cx.props().language;
        let onsubmit = cx.link().callback(|event: SubmitEvent| {
            event.prevent_default();
            Message::Pressed
        });
        let running = matches!(self.state, State::Running { .. });

        html! {
            <section aria-labelledby="hunt-title">
                <h2 id="hunt-title">{ translate!(language, "Hunt for a run", "搜寻一次运行") }</h2>
                <p class="soft">{ translate!(
                    language,
                    "Tries many seeds until a run meets the condition, then removes needless steps.",
                    "逐个尝试随机种子，再收缩找到的运行。"
                ) }</p>
                <form {onsubmit} novalidate={running}>
                    { conditions(cx.props(), running) }
                    <div class="fields">
                        <NumberField node={&self.seeds_input} id="seeds" label={translate!(language, "Seeds", "种子数")} placeholder={format_count(SEEDS_DEFAULT)} max={SEEDS_MAX} />
                        <NumberField node={&self.threads_input} id="threads" label={translate!(language, "Threads", "线程数")} placeholder={default_threads().to_string()} max={max_threads() as u64} />
                        <button class={(!running).then_some("main")} id="hunt" data-testid="hunt">
                            { if running { translate!(language, "Cancel", "取消") } else { translate!(language, "Hunt", "搜寻") } }
                        </button>
                    </div>
                </form>
                if let State::Running { ranges, .. } = &self.state { { progress(ranges, language) } }
                <div role="status" data-testid="hunt-result">{ self.result(cx.props()) }</div>
                if let State::Failed(error) = &self.state { { error_alert("hunt-error", error) } }
            </section>
        }
    }
}

impl Hunt {
    fn start(&mut self, cx: &Context<Self>) {
        let threads = number_value(&self.threads_input)
            .map_or_else(default_threads, |threads| (threads as usize).clamp(1, max_threads()));
        let connect = |thread| {
            WorkerConnection::open(cx.link().callback(move |reply| Message::Replied(thread, reply)))
        };
        self.state = State::Running {
            connections: (0..threads).map(connect).collect(),
            ranges: SeedRanges::new(
                number_value(&self.seeds_input).unwrap_or(SEEDS_DEFAULT).min(SEEDS_MAX),
                threads,
            ),
            condition: cx.props().condition.clone(),
            started_ms: Date::now(),
        };
    }

    fn on_reply(&mut self, cx: &Context<Self>, thread: usize, reply: Reply) {
        let State::Running { connections, ranges, condition, .. } = &mut self.state else { return };
        match reply {
            Reply::Ready(_) => {}
            Reply::Hunted(counterexample) => ranges.finish(thread, counterexample),
            Reply::Tried(tried) => return ranges.record_progress(thread, tried),
            Reply::Refused(error) => return self.state = State::Failed(error),
            Reply::Lost(reason) => {
                return self.state =
                    State::Failed(worker_lost_message(cx.props().language, &reason));
            }
            _ => return,
        }
        if let Some(seeds) = ranges.assign(thread) {
            connections[thread]
                .send(&Request::Hunt { condition: condition.clone(), seeds }, &cx.props().source);
        } else if ranges.is_over() {
            if let Some(counterexample) = ranges.best_counterexample() {
                cx.props().show.emit(counterexample.text.clone());
            }
            self.end();
        }
    }

    /// Terminates the threads and records the elapsed time.
    fn end(&mut self) {
        if let State::Running { ranges, started_ms, .. } = std::mem::take(&mut self.state) {
            self.state = State::Finished { ranges, seconds: (Date::now() - started_ms) / 1000.0 };
        }
    }

    fn result(&self, props: &Props) -> Html {
        let State::Finished { ranges, seconds } = &self.state else { return Html::default() };
        let language = props.language;
        let tried = format_count(ranges.tried());
        let message = match (ranges.is_over(), ranges.best_counterexample()) {
            (true, Some(counterexample)) => {
                return counterexample_result(props, counterexample, *seconds);
            }
            (true, None) => translate!(
                language,
                "Not found. Seeds tried: {tried}, in {seconds:.1} s. This is evidence, not proof.",
                "没有找到。已尝试 {tried} 个种子，用时 {seconds:.1} 秒。这是证据，但不是证明。"
            ),
            (false, _) => translate!(
                language,
                "Cancelled. Seeds tried: {tried}.",
                "已取消。已尝试 {tried} 个种子。"
            ),
        };
        html! { <p class="result">{ message }</p> }
    }
}

/// Renders the suggested conditions and a field for a custom one.
fn conditions(props: &Props, running: bool) -> Html {
    let language = props.language;
    let render_option = |suggestion: &Text| html! { <option value={suggestion.en.clone()}>{ suggestion.get(language) }</option> };
    let choose = props.choose.reform(|condition: String| (condition.clone(), condition.is_empty()));
    let oninput = props.choose.reform(|event: InputEvent| {
        (event.target_unchecked_into::<HtmlInputElement>().value(), true)
    });
    html! {
        <fieldset class="conditions" disabled={running}>
            <label for="conditions">{ translate!(language, "Until", "条件") }</label>
            <Select id="conditions" value={if props.typed { String::new() } else { props.condition.clone() }} {choose}>
                { for props.conditions.iter().map(render_option) }
                <option value="">{ translate!(language, "a condition of your own …", "自己用英文写一个……") }</option>
            </Select>
            if props.typed {
                <input type="text" data-testid="condition" aria-label={translate!(language, "Your condition", "你的条件")} maxlength="500" required=true
                    placeholder={props.conditions.last().map(|suggestion| suggestion.en.clone())} autocapitalize="off" spellcheck="false" value={props.condition.clone()} {oninput} />
            }
        </fieldset>
    }
}

fn progress(ranges: &SeedRanges, language: Language) -> Html {
    let tried = format_count(ranges.tried());
    let total = format_count(ranges.seed_count());
    html! {
        <label class="progress" data-testid="hunt-progress">
            <progress max={ranges.seed_count().to_string()} value={ranges.tried().to_string()} />
            { translate!(language, "{tried} of {total} seeds", "已尝试 {tried} 个种子，共 {total} 个") }
        </label>
    }
}

/// Renders the run that was found: its seed, its size and its storyboard (a step-by-step
/// description).
fn counterexample_result(props: &Props, counterexample: &Counterexample, seconds: f64) -> Html {
    let Counterexample { seed, steps_before, steps, .. } = counterexample;
    let language = props.language;
    let text = counterexample.text.clone();
    html! {
        <div class="result">
            <h3>{ translate!(language, "Found with seed {seed}", "用种子 {seed} 找到了") }</h3>
            <dl class="measured">
                <div><dt>{ translate!(language, "seeds", "种子数") }</dt><dd>{ format_count(seed + 1) }</dd></div>
                <div><dt>{ translate!(language, "seconds", "秒") }</dt><dd>{ format!("{seconds:.1}") }</dd></div>
                <div><dt>{ translate!(language, "steps after shrinking", "步数（收缩前后）") }</dt><dd>{ format!("{steps_before} → {steps}") }</dd></div>
            </dl>
            <ol class="storyboard">{ for counterexample.storyboard.iter().map(|step| html! { <li>{ step.get(language) }</li> }) }</ol>
            if let Some(link) = &counterexample.playground_link {
                <a class="button main" data-testid="found" href={format!("../play/#{link}")}>{ translate!(language, "Open in the playground", "在演练场中打开") }</a>
            } else {
                <button data-testid="found" onclick={props.show.reform(move |_| text.clone())}>{ translate!(language, "Show this run", "显示这次运行") }</button>
            }
        </div>
    }
}
