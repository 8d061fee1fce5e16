//! The name of the policy that an input (an action applied to a running simulation) sets.

use crate::text::{Lang, Text, policy_name};
use switchyard_api::policy::{Family, Policy};
use switchyard_api::scenario::Input;

/// Returns the display name of the policy, or list of policies, that `input` sets.
pub fn policy_name_of_input(lang: Lang, input: &Input) -> String {
    // `F` is the kind of policy, such as queue disciplines or load balancers.
    fn names<F: Family>(lang: Lang, policies: &[Policy<F>]) -> Vec<String> {
        policies.iter().map(|policy| policy_name::<F>(lang, policy.entry()).to_owned()).collect()
    }

    let names = match input.clone() {
        Input::SetQueue(policy) => names(lang, &[policy]),
        Input::SetBalance(policy) => names(lang, &[policy]),
        Input::SetPlace(policy) => names(lang, &[policy]),
        Input::SetPredict(policy) => names(lang, &[policy]),
        Input::SetRetry(policy) => names(lang, &[policy]),
        Input::SetDetect(policy) => names(lang, &[policy]),
        Input::SetStandby(policy) => names(lang, &[policy]),
        // Client guards (such as circuit breakers), admission control and self-healing each take a
        // list of policies.
        Input::SetGuard(stack) => names(lang, &stack.0),
        Input::SetAdmit(stack) => names(lang, &stack.0),
        Input::SetHeal(stack) => names(lang, &stack.0),
        Input::SetClient(client) => {
            let propagates_deadlines = client.propagate;
            vec![
                lang.translate(if propagates_deadlines {
                    Text::DeadlinePropagation
                } else {
                    Text::NotPropagated
                })
                .to_owned(),
            ]
        }
        _ => Vec::new(),
    };

    if names.is_empty() {
        lang.translate(Text::NoPolicy).to_owned()
    } else {
        lang.join_with_and(&names)
    }
}
