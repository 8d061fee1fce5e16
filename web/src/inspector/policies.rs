//! The policies in force, to be changed while the run goes on: a chooser for each family and a control for each
//! parameter, made from the core's tables. A new policy is here without a line of this file.

use super::parts::action_buttons;
use crate::browser;
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::draft::DraftInput;
use crate::widgets::script::editor_button;
use std::str::FromStr;
use switchyard::balance::Balance;
use switchyard::clock::Duration;
use switchyard::order::Sort as _;
use switchyard::place::Place;
use switchyard::policy::{Family, Param, ParamKind, Policy, Value};
use switchyard::predict::Predict;
use switchyard::queue::Queue;
use switchyard::scenario::{Binding, Input};
use switchyard::script::{self, Role};
use switchyard::trace::PolicyFamily;
use switchyard::view::PolicyView;
use switchyard_picture::numbers::format_trimmed;
use switchyard_picture::text::{Lang, Text, param_help, param_name, policy_name, policy_summary};
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, Properties, TargetCast, component, html};

/// The families; placement only where tasks wait for a node with room.
pub fn policies(scene: &Scene) -> Html {
    let view = &scene.frame.view;
    let lang = scene.ui.lang;
    let binding = match view.binding {
        Binding::Early => Text::BindingEarly,
        Binding::Late => Text::BindingLate,
    };
    let emit = scene.emit.reform(Command::ApplyInput);
    html! {
        <section class="policies">
            <h3>{ scene.translate(Text::Policies) }</h3>
            <Chooser family={PolicyFamily::Queue} policy={view.queue_policy.clone()} {lang} emit={emit.clone()} />
            { editor_link(scene, Role::Queue) }
            <Chooser family={PolicyFamily::Balance} policy={view.balance_policy.clone()} {lang} emit={emit.clone()} />
            { editor_link(scene, Role::Balance) }
            if view.binding == Binding::Late {
                <Chooser family={PolicyFamily::Place} policy={view.place_policy.clone()} {lang} emit={emit.clone()} />
                { editor_button(scene, Role::Place, "write") }
            }
            <Chooser family={PolicyFamily::Predict} policy={view.predict_policy.clone()} {lang} emit={emit.clone()} />
            if scene.frame.session().scenario().suits(Role::Autoscaler) {
                <div class="field"><span>{ scene.translate(Text::ScriptAutoscaler) }</span>{ editor_link(scene, Role::Autoscaler) }</div>
            }
            <p class="soft">{ scene.translate(binding) }</p>
            if view.predict_policy.key == "exact" {
                { action_buttons(scene, &["race"]) }
            } else {
                { action_buttons(scene, &["race", "race-truth"]) }
            }
        </section>
    }
}

/// The way to the editor, below the chooser of a role that decides something in this run.
pub(super) fn editor_link(scene: &Scene, role: Role) -> Html {
    html! { if scene.frame.session().scenario().suits(role) { { editor_button(scene, role, "write") } } }
}

/// A family's table without its type, so that one chooser serves every family.
pub(crate) struct PolicyTable {
    /// Keys and names.
    pub(crate) choices: Vec<(&'static str, &'static str)>,
    /// Of the policy in force.
    pub(crate) summary: &'static str,
    pub(crate) params: &'static [Param],
}

impl PolicyTable {
    pub(crate) fn of<F: Family>(lang: Lang, key: &str) -> Option<Self> {
        let entry = F::entry_of(key)?;
        let script = (key == script::KEY).then_some(entry);
        Some(Self {
            choices: script
                .into_iter()
                .chain(F::TABLE)
                .map(|choice| (choice.key, policy_name::<F>(lang, choice)))
                .collect(),
            summary: policy_summary::<F>(lang, entry),
            params: entry.params,
        })
    }
}

/// What there is to choose from, and what a choice does.
struct FamilyOptions {
    label: Text,
    id: &'static str,
    table: PolicyTable,
    /// The input that puts the policy with this key in force.
    choose: fn(&str) -> Option<Input>,
    /// The input that changes one parameter of the policy in force.
    adjust: fn(&PolicyView, &str, Value) -> Option<Input>,
}

impl FamilyOptions {
    fn of(family: PolicyFamily, lang: Lang, key: &str) -> Option<Self> {
        Some(match family {
            PolicyFamily::Queue => Self {
                label: Text::QueueDiscipline,
                id: "queue-policy",
                table: PolicyTable::of::<Queue>(lang, key)?,
                choose: |key| Policy::new(key).map(Input::SetQueue),
                adjust: |policy, key, value| with_param(policy, key, value).map(Input::SetQueue),
            },
            PolicyFamily::Place => Self {
                label: Text::PlacementRule,
                id: "place-policy",
                table: PolicyTable::of::<Place>(lang, key)?,
                choose: |key| Policy::new(key).map(Input::SetPlace),
                adjust: |policy, key, value| with_param(policy, key, value).map(Input::SetPlace),
            },
            PolicyFamily::Balance => Self {
                label: Text::Balancer,
                id: "balance-policy",
                table: PolicyTable::of::<Balance>(lang, key)?,
                choose: |key| Policy::new(key).map(Input::SetBalance),
                adjust: |policy, key, value| with_param(policy, key, value).map(Input::SetBalance),
            },
            PolicyFamily::Predict => Self {
                label: Text::Predictor,
                id: "predict-policy",
                table: PolicyTable::of::<Predict>(lang, key)?,
                choose: |key| Policy::new(key).map(Input::SetPredict),
                adjust: |policy, key, value| with_param(policy, key, value).map(Input::SetPredict),
            },
        })
    }
}

/// What is chosen from.
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The family.
    pub family: PolicyFamily,
    /// What is chosen now.
    pub policy: PolicyView,
    /// The page's language.
    pub lang: Lang,
    /// What comes before the names for tests, where a page has several choosers of a family. There the parameters are
    /// folded away.
    #[prop_or_default]
    pub prefix: Option<String>,
    /// The first parameters are in sight all the same, and lengths of time are picked from a list: no key is needed.
    #[prop_or_default]
    pub uses_pickers: bool,
    /// Further parameters that are in sight then.
    #[prop_or_default]
    pub pinned: Vec<&'static str>,
    /// Is told a choice as the input that makes it.
    pub emit: Callback<Input>,
}

/// How many parameters a chooser with `picked` shows unasked.
const PICKED_PARAMS: usize = 2;

/// A chooser for a family, and controls for the parameters of what is chosen.
#[component]
pub fn Chooser(props: &Props) -> Html {
    let Props { family, policy, lang, prefix, uses_pickers, pinned, emit } = props;
    let Some(offer) = FamilyOptions::of(*family, *lang, policy.key) else { return html! {} };
    let FamilyOptions { label, id, table, choose, adjust } = offer;
    let id = format!("{}{id}", prefix.as_deref().unwrap_or_default());
    let onchange = filter_callback(emit, move |event: Event| choose(&browser::selected_value(&event)?));
    let field = |param: &'static Param| {
        let value = policy.params.iter().find(|(key, _)| *key == param.key)?.1.clone();
        let changed = policy.clone();
        let emit = emit.clone();
        let set = Callback::from(move |value: Value| {
            if let Some(input) = adjust(&changed, param.key, value) {
                emit.emit(input);
            }
        });
        Some(html! {
            <label key={param.key} class="field" title={uses_pickers.then(|| param_help(*lang, policy.key, param))}>
                <span>{ param_name(*lang, policy.key, param) }</span>
                { if *uses_pickers { picker(&id, param, value, &set) } else { control(&id, param, value, &set) } }
                <small>{ param_help(*lang, policy.key, param) }</small>
            </label>
        })
    };
    let is_in_sight = |param: &&Param| {
        let is_first = table.params.iter().take(PICKED_PARAMS).any(|first| first.key == param.key);
        prefix.is_none() || *uses_pickers && (is_first || pinned.contains(&param.key))
    };
    let (shown, folded): (Vec<_>, Vec<_>) = table.params.iter().partition(is_in_sight);
    let more = lang.translate(if shown.is_empty() { Text::Parameters } else { Text::MoreSettings });
    html! {
        <div class="policy">
            <label class="field">
                <span>{ lang.translate(label) }</span>
                <select data-testid={id.clone()} {onchange}>
                    { for table.choices.iter().map(|(key, name)| html! {
                        <option key={*key} value={*key} selected={*key == policy.key}>{ *name }</option>
                    }) }
                </select>
                <small>{ table.summary }</small>
            </label>
            <>{ for shown.into_iter().filter_map(field) }</>
            if !folded.is_empty() {
                <details class="params"><summary>{ more }</summary><div>{ for folded.into_iter().filter_map(field) }</div></details>
            }
        </div>
    }
}

/// The policy that an input puts in force, as choosers take it.
pub fn input_policy_view(input: &Input) -> Option<PolicyView> {
    match input {
        Input::SetQueue(policy) => Some(PolicyView::of(policy)),
        Input::SetBalance(policy) => Some(PolicyView::of(policy)),
        Input::SetPlace(policy) => Some(PolicyView::of(policy)),
        Input::SetPredict(policy) => Some(PolicyView::of(policy)),
        _ => None,
    }
}

/// The policy as it is, with one parameter changed; nothing for a value that it does not take.
pub(crate) fn with_param<F: Family>(view: &PolicyView, key: &str, value: Value) -> Option<Policy<F>> {
    let mut policy = Policy::new(view.key)?;
    for (key, value) in &view.params {
        policy.set(key, value.clone()).ok()?;
    }
    policy.set(key, value).ok()?;
    Some(policy)
}

/// What lengths of time are picked from, in milliseconds.
const DURATIONS_MS: [u64; 12] = [0, 100, 200, 500, 1_000, 2_000, 3_000, 5_000, 10_000, 20_000, 30_000, 60_000];

/// The control for one parameter where nothing is to be typed if that can be helped.
fn picker(id: &str, param: &'static Param, value: Value, set: &Callback<Value>) -> Html {
    let Value::Duration(now) = value else { return control(id, param, value, set) };
    let lengths = DURATIONS_MS
        .map(Duration::from_millis)
        .into_iter()
        .filter(|length| param.kind.allows(&Value::Duration(*length)));
    let mut lengths: Vec<_> = lengths.chain([now]).collect();
    lengths.order_by(Ord::cmp);
    lengths.dedup();
    let onchange =
        filter_callback(set, |event: Event| browser::selected_value(&event)?.parse().ok().map(Value::Duration));
    html! {
        <select data-testid={format!("{id}-{}", param.key)} {onchange}>
            { for lengths.into_iter().map(|length| html! {
                <option value={length.to_string()} selected={length == now}>{ length.to_string() }</option>
            }) }
        </select>
    }
}

/// The control for one parameter. What it does not take is put back as it was.
pub(crate) fn control(id: &str, param: &'static Param, value: Value, set: &Callback<Value>) -> Html {
    let testid = format!("{id}-{}", param.key);
    let kind = param.kind;
    if let (ParamKind::Choice { options, .. }, &Value::Choice(chosen)) = (kind, &value) {
        let onchange =
            filter_callback(set, |event: Event| Some(Value::Choice(browser::selected_value(&event)?.parse().ok()?)));
        return html! {
            <select data-testid={testid} {onchange}>
                { for options.iter().enumerate().map(|(place, option)| html! {
                    <option value={place.to_string()} selected={place == chosen}>{ *option }</option>
                }) }
            </select>
        };
    }
    if let Value::Flag(on) = value {
        let onchange = filter_callback(set, |event: Event| {
            Some(Value::Flag(event.target_dyn_into::<HtmlInputElement>()?.checked()))
        });
        return html! { <input type="checkbox" data-testid={testid} checked={on} {onchange} /> };
    }
    let onchange = filter_callback(set, move |event: Event| {
        parse_value(kind, &event.target_dyn_into::<HtmlInputElement>()?.value()).filter(|value| kind.allows(value))
    });
    html! {
        <DraftInput value={format_value(&value)}><input type="text" inputmode="decimal" data-testid={testid} title={kind.to_string()} {onchange} /></DraftInput>
    }
}

fn format_value(value: &Value) -> String {
    match value {
        Value::Duration(length) => length.to_string(),
        Value::Integer(number) => number.to_string(),
        Value::Real(number) => format_trimmed(*number, 4),
        Value::Flag(on) => on.to_string(),
        Value::Choice(place) => place.to_string(),
        Value::Durations(list) => format_list(list),
        Value::Integers(list) => format_list(list),
    }
}

fn format_list(list: &[impl ToString]) -> String {
    list.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}

fn parse_value(kind: ParamKind, text: &str) -> Option<Value> {
    let text = text.trim();
    match kind {
        ParamKind::Duration { .. } => text.parse().ok().map(Value::Duration),
        ParamKind::Integer { .. } => text.parse().ok().map(Value::Integer),
        ParamKind::Real { .. } => text.parse().ok().map(Value::Real),
        ParamKind::Durations { .. } => parse_list(text).map(Value::Durations),
        ParamKind::Integers { .. } => parse_list(text).map(Value::Integers),
        ParamKind::Flag { .. } | ParamKind::Choice { .. } => None,
    }
}

/// Entries between commas; nothing at all is the empty list.
fn parse_list<T: FromStr>(text: &str) -> Option<Vec<T>> {
    let entries = text.split(',').map(str::trim).filter(|entry| !entry.is_empty());
    entries.map(|entry| entry.parse().ok()).collect()
}
