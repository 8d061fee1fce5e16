//! Controls for the clients' timeouts and for the six families of resilience policies (standby,
//! retries, client-side guards, admission, failure detection and healing), generated from the
//! simulator's policy tables.

use super::policies::{editor_button_if_applicable, param_control, with_param};
use crate::boards::resilience;
use crate::browser;
use crate::state::{Command, Scene, filter_callback};
use std::rc::Rc;
use switchyard_api::clock::Duration;
use switchyard_api::policy::{Family, Param, ParamKind, Policy, STACK_MAX, Stack, Value};
use switchyard_api::scenario::{Client, Errors, Input, Policies};
use switchyard_api::script::Role;
use switchyard_api::view::PolicyView;
use switchyard_view::policy_table::PolicyTable;
use switchyard_view::text::{Lang, Text, param_help, param_name};
use yew::{Callback, Event, Html, html};

/// Renders the resilience section of the inspector (the details panel), which is collapsed if the
/// run uses no resilience features.
pub fn section(scene: &Scene) -> Html {
    let view = scene.frame.view.metrics.resilience.as_ref();
    let session = scene.frame.session();
    let form = ResilienceForm {
        lang: scene.ui.lang,
        prefix: "",
        emit: scene.emit.reform(Command::ApplyInput),
    };
    let error_injection = view.map(|view| view.errors.clone()).unwrap_or_default();
    let rate = form.field(
        Text::ErrorRate,
        &ERROR_RATE_PARAM,
        Value::Real(error_injection.rate),
        Rc::new(move |value| match value {
            Value::Real(rate) => Some(Input::SetErrors(Errors { rate, ..error_injection.clone() })),
            _ => None,
        }),
    );
    html! {
        <details class="policies safeguards" data-testid="safeguards" open={view.is_some()}>
            <summary><h3>{ scene.translate(Text::Resilience) }</h3></summary>
            { resilience::styles() }
            { editor_button_if_applicable(scene, Role::Retry) }
            { form.render_controls(view.map_or(&session.model().main_policies(), |view| &view.policies), session.model().redundancy.is_some()) }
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

static ERROR_RATE_PARAM: Param =
    param("errors", ParamKind::Real { min: 0.0, max: 1.0, default: 0.0 });
static CLIENT_PARAMS: [(Text, Param); 4] = [
    (Text::AttemptTimeout, param("timeout", DURATION)),
    (Text::RequestDeadline, param("deadline", DURATION)),
    (Text::DeadlinePropagation, param("propagate", FLAG)),
    (Text::CancelAbandoned, param("cancel", FLAG)),
];

/// A change to one policy: the key of another policy, or a new value for a parameter.
enum Edit {
    Key(String),
    Param(&'static str, Value),
}

/// The shared context for rendering a set of resilience controls.
pub struct ResilienceForm<'a> {
    /// The UI language.
    pub lang: Lang,
    /// Prefix of the controls' test IDs.
    pub prefix: &'a str,
    /// Callback that receives the input for each choice.
    pub emit: Callback<Input>,
}

impl ResilienceForm<'_> {
    /// Renders the controls of all families and the client settings. The standby family is only
    /// included if `has_spares` is set.
    pub fn render_controls(&self, policies: &Policies, has_spares: bool) -> Html {
        let timeout_detector = policies.detect.as_ref().and_then(|detect| {
            let mut policy = Policy::new("fixed_timeout")?;
            policy
                .set("heartbeat", Value::Duration(detect.heartbeat))
                .and(policy.set("timeout", Value::Duration(detect.timeout)))
                .ok()?;
            Some(policy)
        });
        // Some families allow a stack: several policies that are consulted in order.
        html! {
            <>
                if has_spares { { self.family_selectors(Text::StandbyFamily, policies.standby.as_slice(), 1, |mut chosen| chosen.pop().map(Input::SetStandby)) } }
                { self.family_selectors(Text::RetryFamily, policies.retry.as_slice(), 1, |mut chosen| chosen.pop().map(Input::SetRetry)) }
                { self.family_selectors(Text::GuardFamily, &policies.guard.0, STACK_MAX, |stack| Some(Input::SetGuard(Stack(stack)))) }
                { self.family_selectors(Text::AdmitFamily, &policies.admit.0, STACK_MAX, |stack| Some(Input::SetAdmit(Stack(stack)))) }
                { self.family_selectors(Text::DetectFamily, policies.detector.clone().or(timeout_detector).as_slice(), 1, |mut chosen| chosen.pop().map(Input::SetDetect)) }
                { self.family_selectors(Text::Healing, &policies.heal.0, STACK_MAX, |stack| Some(Input::SetHeal(Stack(stack)))) }
                { self.client_settings(policies.client.unwrap_or_default()) }
            </>
        }
    }

    fn client_settings(&self, client: Client) -> Html {
        let durations = [client.timeout, client.deadline]
            .map(|duration| Value::Duration(duration.unwrap_or_default()));
        let values =
            durations.into_iter().chain([client.propagate, client.cancel].map(Value::Flag));
        let field = |((label, param), value): (&'static (Text, Param), Value)| {
            let to_input = move |value| {
                let non_zero =
                    |duration: Duration| Some(duration).filter(|duration| !duration.is_zero());
                Some(Input::SetClient(match (param.key, value) {
                    ("timeout", Value::Duration(duration)) => {
                        Client { timeout: non_zero(duration), ..client }
                    }
                    ("deadline", Value::Duration(duration)) => {
                        Client { deadline: non_zero(duration), ..client }
                    }
                    ("propagate", Value::Flag(propagate)) => Client { propagate, ..client },
                    ("cancel", Value::Flag(cancel)) => Client { cancel, ..client },
                    _ => return None,
                }))
            };
            self.field(*label, param, value, Rc::new(to_input))
        };
        CLIENT_PARAMS.iter().zip(values).map(field).collect()
    }

    fn field(
        &self,
        label: Text,
        param: &'static Param,
        value: Value,
        input: Rc<dyn Fn(Value) -> Option<Input>>,
    ) -> Html {
        let set = filter_callback(&self.emit, move |value| input(value));
        html! { <label class="field"><span>{ self.lang.translate(label) }</span>{ param_control(&format!("{}client", self.prefix), param, value, &set) }</label> }
    }

    /// Renders a selector for each active policy of a family, and an empty one if there are fewer
    /// than `max`.
    fn family_selectors<F: Family>(
        &self,
        label: Text,
        policies: &[Policy<F>],
        max: usize,
        input: fn(Vec<Policy<F>>) -> Option<Input>,
    ) -> Html {
        let slot = |index: usize| {
            let current = policies.get(index).map(PolicyView::from_policy);
            let stack = policies.to_vec();
            let table = PolicyTable::for_family::<F>(
                self.lang,
                current.as_ref().map_or(F::TABLE[0].key, |current| current.key),
            )?;

            let edit = filter_callback(&self.emit, move |edit| {
                let replacement = match edit {
                    Edit::Key(key) => Policy::new(&key),
                    Edit::Param(key, value) => {
                        Some(with_param(&PolicyView::from_policy(stack.get(index)?), key, value)?)
                    }
                };
                input(
                    stack[..index]
                        .iter()
                        .cloned()
                        .chain(replacement)
                        .chain(stack.iter().skip(index + 1).cloned())
                        .collect(),
                )
            });

            let none_label =
                (max > 1 || current.is_none()).then_some(if index > 0 && current.is_none() {
                    Text::AddPolicy
                } else {
                    Text::NoPolicy
                });
            Some(self.policy_selector(
                (label, format!("{}{}-{index}", self.prefix, F::NAME)),
                &table,
                current.as_ref(),
                none_label,
                &edit,
            ))
        };

        html! { <div class="family">{ for (0..max.min(policies.len() + 1)).filter_map(slot) }</div> }
    }

    /// Renders one policy selector with its parameters. `none_label` is the label of the "no
    /// policy" option, if that option is offered.
    fn policy_selector(
        &self,
        (label, id): (Text, String),
        table: &PolicyTable,
        current: Option<&PolicyView>,
        none_label: Option<Text>,
        edit: &Callback<Edit>,
    ) -> Html {
        let lang = self.lang;
        let key = current.map_or("", |current| current.key);
        let choices = none_label
            .map(|text| ("", lang.translate(text)))
            .into_iter()
            .chain(table.choices.iter().copied());

        let values = current.map_or(&[][..], |current| &current.params);
        let field = |(param, (_, value)): (&'static Param, &(&str, Value))| {
            html! {
                <label key={param.key} class="field"><span>{ param_name(lang, key, param) }</span>
                    { param_control(&id, param, value.clone(), &edit.reform(|value| Edit::Param(param.key, value))) }
                    <small>{ param_help(lang, key, param) }</small></label>
            }
        };

        html! {
            <div class="policy">
                <label class="field"><span>{ lang.translate(label) }</span>
                    <select data-testid={id.clone()} onchange={filter_callback(edit, |event: Event| browser::selected_value(&event).map(Edit::Key))}>
                        { for choices.map(|(value, name)| html! { <option key={format!("{key}/{value}")} {value} selected={value == key}>{ name }</option> }) }
                    </select>
                    if current.is_some() { <small>{ table.summary }</small> }
                </label>
                if !values.is_empty() {
                    <details class="params"><summary>{ lang.translate(Text::Parameters) }</summary>{ for table.params.iter().zip(values).map(field) }</details>
                }
            </div>
        }
    }
}
