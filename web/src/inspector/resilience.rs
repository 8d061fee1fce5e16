//! Choosers for the clients' patience and the six families of resilience, made from the core's tables.

use super::policies::{PolicyTable, control, editor_link, with_param};
use crate::boards::resilience;
use crate::browser;
use crate::state::{Command, Scene, filter_callback};
use std::rc::Rc;
use switchyard::clock::Duration;
use switchyard::policy::{Family, Param, ParamKind, Policy, STACK_MAX, Stack, Value};
use switchyard::scenario::{Client, Errors, Input, Policies};
use switchyard::script::Role;
use switchyard::view::PolicyView;
use switchyard_picture::text::{Lang, Text, param_help, param_name};
use yew::{Callback, Event, Html, html};

/// The section of the inspector: folded in a run that uses none of it.
pub fn section(scene: &Scene) -> Html {
    let view = scene.frame.view.metrics.resilience.as_ref();
    let session = scene.frame.session();
    let form = ResilienceForm { lang: scene.ui.lang, prefix: "", emit: scene.emit.reform(Command::ApplyInput) };
    let errors = view.map(|view| view.errors.clone()).unwrap_or_default();
    let rate = form.field(
        Text::ErrorRate,
        &RATE,
        Value::Real(errors.rate),
        Rc::new(move |value| match value {
            Value::Real(rate) => Some(Input::SetErrors(Errors { rate, ..errors.clone() })),
            _ => None,
        }),
    );
    html! {
        <details class="policies safeguards" data-testid="safeguards" open={view.is_some()}>
            <summary><h3>{ scene.translate(Text::Resilience) }</h3></summary>
            { resilience::styles() }
            { editor_link(scene, Role::Retry) }
            { form.all(view.map_or(&session.scenario().policies, |view| &view.policies), session.scenario().redundancy.is_some()) }
            { rate }
        </details>
    }
}

const fn param(key: &'static str, kind: ParamKind) -> Param {
    Param { key, help: "", kind }
}

const DURATION: ParamKind =
    ParamKind::Duration { min: Duration::ZERO, max: Duration::LONGEST, default: Duration::ZERO };
const FLAG: ParamKind = ParamKind::Flag { default: false };

static RATE: Param = param("errors", ParamKind::Real { min: 0.0, max: 1.0, default: 0.0 });
static CLIENT: [(Text, Param); 4] = [
    (Text::AttemptTimeout, param("timeout", DURATION)),
    (Text::RequestDeadline, param("deadline", DURATION)),
    (Text::Propagate, param("propagate", FLAG)),
    (Text::CancelAbandoned, param("cancel", FLAG)),
];

/// A change to the policy at a place: another key, or another value of a parameter.
enum Edit {
    Key(String),
    Param(&'static str, Value),
}

/// Where choosers stand.
pub struct ResilienceForm<'a> {
    /// The language.
    pub lang: Lang,
    /// What their ids for tests begin with.
    pub prefix: &'a str,
    /// Takes the input that sets what was chosen.
    pub emit: Callback<Input>,
}

impl ResilienceForm<'_> {
    /// All of them; that of spares where there are some.
    pub fn all(&self, policies: &Policies, spares: bool) -> Html {
        let timeout = policies.detect.as_ref().and_then(|detect| {
            let mut policy = Policy::new("fixed_timeout")?;
            policy
                .set("heartbeat", Value::Duration(detect.heartbeat))
                .and(policy.set("timeout", Value::Duration(detect.timeout)))
                .ok()?;
            Some(policy)
        });
        html! {
            <>
                if spares { { self.family(Text::StandbyFamily, policies.standby.as_slice(), 1, |mut one| one.pop().map(Input::SetStandby)) } }
                { self.family(Text::RetryFamily, policies.retry.as_slice(), 1, |mut one| one.pop().map(Input::SetRetry)) }
                { self.family(Text::GuardFamily, &policies.guard.0, STACK_MAX, |all| Some(Input::SetGuard(Stack(all)))) }
                { self.family(Text::AdmitFamily, &policies.admit.0, STACK_MAX, |all| Some(Input::SetAdmit(Stack(all)))) }
                { self.family(Text::DetectFamily, policies.detector.clone().or(timeout).as_slice(), 1, |mut one| one.pop().map(Input::SetDetect)) }
                { self.family(Text::Healing, &policies.heal.0, STACK_MAX, |all| Some(Input::SetHeal(Stack(all)))) }
                { self.client_settings(policies.client.unwrap_or_default()) }
            </>
        }
    }

    fn client_settings(&self, client: Client) -> Html {
        let lengths = [client.timeout, client.deadline].map(|length| Value::Duration(length.unwrap_or_default()));
        let values = lengths.into_iter().chain([client.propagate, client.cancel].map(Value::Flag));
        let field = |((label, param), value): (&'static (Text, Param), Value)| {
            let changed = move |value| {
                let said = |length: Duration| Some(length).filter(|length| !length.is_zero());
                Some(Input::SetClient(match (param.key, value) {
                    ("timeout", Value::Duration(length)) => Client { timeout: said(length), ..client },
                    ("deadline", Value::Duration(length)) => Client { deadline: said(length), ..client },
                    ("propagate", Value::Flag(propagate)) => Client { propagate, ..client },
                    ("cancel", Value::Flag(cancel)) => Client { cancel, ..client },
                    _ => return None,
                }))
            };
            self.field(*label, param, value, Rc::new(changed))
        };
        CLIENT.iter().zip(values).map(field).collect()
    }

    fn field(
        &self,
        label: Text,
        param: &'static Param,
        value: Value,
        input: Rc<dyn Fn(Value) -> Option<Input>>,
    ) -> Html {
        let set = filter_callback(&self.emit, move |value| input(value));
        html! { <label class="field"><span>{ self.lang.translate(label) }</span>{ control(&format!("{}client", self.prefix), param, value, &set) }</label> }
    }

    /// A chooser for each policy in force, and an empty one while there is room for another.
    fn family<F: Family>(
        &self,
        label: Text,
        policies: &[Policy<F>],
        max: usize,
        input: fn(Vec<Policy<F>>) -> Option<Input>,
    ) -> Html {
        let slot = |place: usize| {
            let own = policies.get(place).map(PolicyView::of);
            let all = policies.to_vec();
            let table = PolicyTable::of::<F>(self.lang, own.as_ref().map_or(F::TABLE[0].key, |own| own.key))?;
            let edit = filter_callback(&self.emit, move |edit| {
                let new = match edit {
                    Edit::Key(key) => Policy::new(&key),
                    Edit::Param(key, value) => Some(with_param(&PolicyView::of(all.get(place)?), key, value)?),
                };
                input(all[..place].iter().cloned().chain(new).chain(all.iter().skip(place + 1).cloned()).collect())
            });
            let empty = (max > 1 || own.is_none()).then_some(if place > 0 && own.is_none() {
                Text::AddPolicy
            } else {
                Text::NoPolicy
            });
            Some(self.slot((label, format!("{}{}-{place}", self.prefix, F::NAME)), &table, own.as_ref(), empty, &edit))
        };
        html! { <div class="family">{ for (0..max.min(policies.len() + 1)).filter_map(slot) }</div> }
    }

    /// `empty` is what the choice of no policy is called, where there is one.
    fn slot(
        &self,
        (label, id): (Text, String),
        table: &PolicyTable,
        own: Option<&PolicyView>,
        empty: Option<Text>,
        edit: &Callback<Edit>,
    ) -> Html {
        let lang = self.lang;
        let key = own.map_or("", |own| own.key);
        let choices = empty.map(|text| ("", lang.translate(text))).into_iter().chain(table.choices.iter().copied());
        let values = own.map_or(&[][..], |own| &own.params);
        let field = |(param, (_, value)): (&'static Param, &(&str, Value))| {
            html! {
                <label key={param.key} class="field"><span>{ param_name(lang, key, param) }</span>
                    { control(&id, param, value.clone(), &edit.reform(|value| Edit::Param(param.key, value))) }
                    <small>{ param_help(lang, key, param) }</small></label>
            }
        };
        html! {
            <div class="policy">
                <label class="field"><span>{ lang.translate(label) }</span>
                    <select data-testid={id.clone()} onchange={filter_callback(edit, |event: Event| browser::selected_value(&event).map(Edit::Key))}>
                        { for choices.map(|(value, name)| html! { <option key={format!("{key}/{value}")} {value} selected={value == key}>{ name }</option> }) }
                    </select>
                    if own.is_some() { <small>{ table.summary }</small> }
                </label>
                if !values.is_empty() {
                    <details class="params"><summary>{ lang.translate(Text::Parameters) }</summary>{ for table.params.iter().zip(values).map(field) }</details>
                }
            </div>
        }
    }
}
