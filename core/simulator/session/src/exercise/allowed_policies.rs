//! The policies among which an exercise lets a student choose.

use serde::{Deserialize, Serialize};
use switchyard_base::hint::{nearest_word, truncate_for_message};
use switchyard_base::policy::Family;
use switchyard_policies::balance::Balance;
use switchyard_policies::place::Place;
use switchyard_policies::queue::Queue;
use switchyard_scenario::{Input, is_default};
use switchyard_text::{Message, message, suggestion_suffix};
use switchyard_trace::trace::PolicyFamily;

/// The keys of the policies that a student may set. A family without a list has no limit.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AllowedPolicies {
    #[serde(skip_serializing_if = "is_default")]
    queue: Option<Vec<String>>,
    #[serde(skip_serializing_if = "is_default")]
    balance: Option<Vec<String>>,
    #[serde(skip_serializing_if = "is_default")]
    place: Option<Vec<String>>,
}

impl AllowedPolicies {
    /// Returns the keys of the allowed policies of `family`, or `None` if all are allowed.
    pub fn keys(&self, family: PolicyFamily) -> Option<&[String]> {
        match family {
            PolicyFamily::Queue => self.queue.as_deref(),
            PolicyFamily::Balance => self.balance.as_deref(),
            PolicyFamily::Place => self.place.as_deref(),
            _ => None,
        }
    }

    /// Returns whether the student may set the policy `key` of `family`.
    pub fn allows(&self, family: PolicyFamily, key: &str) -> bool {
        self.keys(family).is_none_or(|keys| keys.iter().any(|allowed| allowed == key))
    }

    /// Returns the key of the policy that `input` sets, if that policy is not allowed.
    pub(super) fn refused_key(&self, input: &Input) -> Option<&'static str> {
        let (family, key) = match input {
            Input::SetQueue(policy) => (PolicyFamily::Queue, policy.key()),
            Input::SetBalance(policy) => (PolicyFamily::Balance, policy.key()),
            Input::SetPlace(policy) => (PolicyFamily::Place, policy.key()),
            _ => return None,
        };
        (!self.allows(family, key)).then_some(key)
    }

    /// Checks that each list names policies of its family, and that `may` lets the student set one.
    pub(super) fn check(&self, may: &[String]) -> Result<(), Message> {
        check_list("queue", self.queue.as_deref(), &known_keys::<Queue>(), may)?;
        check_list("balance", self.balance.as_deref(), &known_keys::<Balance>(), may)?;
        check_list("place", self.place.as_deref(), &known_keys::<Place>(), may)
    }
}

fn known_keys<F: Family>() -> Vec<&'static str> {
    F::TABLE.iter().map(|entry| entry.key).collect()
}

fn check_list(
    family: &str,
    keys: Option<&[String]>,
    known: &[&str],
    may: &[String],
) -> Result<(), Message> {
    let Some(keys) = keys else { return Ok(()) };
    if keys.is_empty() || !may.contains(&format!("set_{family}")) {
        return Err(message!(
            "policies.{family} needs at least one policy, and set_{family} under may",
            "policies.{family} 至少要列出一个策略，且 may 中须有 set_{family}"
        ));
    }

    let Some(unknown) = keys.iter().find(|key| !known.contains(&key.as_str())) else {
        return Ok(());
    };
    let suggestion = suggestion_suffix(nearest_word(unknown, known));
    let unknown = truncate_for_message(unknown);
    let known = known.join(", ");
    Err(message!(
        "policies.{family} names {unknown:?}{suggestion}: expected {known}",
        "policies.{family} 中有“{unknown}”{suggestion}：可用的有 {known}"
    ))
}
