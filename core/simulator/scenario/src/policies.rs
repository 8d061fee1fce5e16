//! The policies of a scenario. The key `detect` has two forms, which [`Policies`] stores in two
//! fields.

#![allow(clippy::disallowed_names, reason = "`place` is the key of the placement policy")]

use super::{Binding, Client, Detect, Input};
use serde::de::value::{MapAccessDeserializer, StrDeserializer};
use serde::de::{self, DeserializeSeed, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use std::fmt;
use switchyard_base::policy::{Family as _, Policy, Stack};
use switchyard_base::program;
use switchyard_base::{builtin_policy, custom_keys};
use switchyard_policies::admit::Admit;
use switchyard_policies::balance::BalancePolicy;
use switchyard_policies::detect::{DetectPolicy, Detection};
use switchyard_policies::guard::Guard;
use switchyard_policies::heal::Heal;
use switchyard_policies::place::PlacePolicy;
use switchyard_policies::predict::PredictPolicy;
use switchyard_policies::queue::QueuePolicy;
use switchyard_policies::retry::RetryPolicy;
use switchyard_policies::script::autoscaler::AutoscalerFamily;
use switchyard_policies::standby::StandbyPolicy;
use switchyard_text::message;

/// Defines [`Policies`] and its serialised form, `Written`, from one list of their shared fields.
/// In the list, `unless "f"` omits a field from the output if `f` returns true for it, and the bare
/// word `detect` marks the position of the failure detector's fields.
macro_rules! policies {
    ($($(#[doc = $doc:literal])+ $field:ident: $kind:ty $(, unless $skip:literal)?;)+ detect
     $($(#[doc = $later_doc:literal])+ $later:ident: $later_kind:ty, unless $later_skip:literal;)+) => {
        /// Scheduling and resilience policies.
        #[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
        #[serde(from = "Written", into = "Written")]
        pub struct Policies {
            $($(#[doc = $doc])+ pub $field: $kind,)+
            /// The failure detector, if the key `detect` gives a heartbeat and a timeout.
            pub detect: Option<Detect>,
            /// The failure detector, if the key `detect` gives a detector policy. It takes
            /// precedence over the field `detect`.
            pub detector: Option<DetectPolicy>,
            $($(#[doc = $later_doc])+ pub $later: $later_kind,)+
        }

        /// Scheduling and resilience policies.
        #[derive(Serialize, Deserialize)]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
        #[serde(deny_unknown_fields, default, rename = "Policies")]
        pub(super) struct Written {
            $($(#[doc = $doc])+ $(#[serde(skip_serializing_if = $skip)])? $field: $kind,)+
            /// Failure detector: `heartbeat` and `timeout`, or a detector policy. Default: failures
            /// are not detected.
            #[serde(skip_serializing_if = "Option::is_none")]
            detect: Option<DetectSpec>,
            $($(#[doc = $later_doc])+ #[serde(skip_serializing_if = $later_skip, deserialize_with = "program::read_unless_small")] $later: $later_kind,)+
            }

        impl From<Written> for Policies {
            fn from(Written { $($field,)+ detect, $($later,)+ }: Written) -> Self {
                let (detect, detector) = match detect {
                    Some(DetectSpec::Timeout(detect)) => (Some(detect), None),
                    Some(DetectSpec::Policy(policy)) => (None, Some(policy)),
                    None => (None, None),
                };
                Self { $($field,)+ detect, detector, $($later,)+ }
            }
        }

        impl From<Policies> for Written {
            fn from(Policies { $($field,)+ detect, detector, $($later,)+ }: Policies) -> Self {
                let detect = detector.map(DetectSpec::Policy).or(detect.map(DetectSpec::Timeout));
                Self { $($field,)+ detect, $($later,)+ }
            }
        }
    };
}

policies! {
    /// Binding: whether a task is assigned to a node on arrival (`early`) or when a node has
    /// capacity (`late`).
    binding: Binding;
    /// Queue discipline: the order in which waiting tasks run.
    queue: QueuePolicy;
    /// Load balancer, which picks the node for a task.
    balance: BalancePolicy;
    /// Placement policy, which matches waiting tasks to nodes with free capacity; all but
    /// `balancer` need late binding. Default `balancer`.
    place: PlacePolicy, unless "is_left_to_the_balancer";
    /// Predictor of a task's work, for the policies that depend on it. Default `exact`.
    predict: PredictPolicy, unless "is_exact";
    detect
    /// Maximum number of waiting tasks per queue; further tasks are rejected. With 0, a task runs
    /// at once or is rejected. Default: no limit.
    queue_limit: Option<u32>, unless "Option::is_none";
    /// Client timeouts, deadlines and cancellation. Default: clients wait without limit.
    client: Option<Client>, unless "Option::is_none";
    /// Retry policy of clients. Default: no retries.
    retry: Option<RetryPolicy>, unless "Option::is_none";
    /// Client-side guards: retry budgets, circuit breakers and concurrency limits. Default: none.
    guard: Stack<Guard>, unless "Stack::is_empty";
    /// Server-side admission control: rate limits and load shedding. Default: none.
    admit: Stack<Admit>, unless "Stack::is_empty";
    /// Self-healing rules, such as restarts and outlier ejection. Default: none.
    heal: Stack<Heal>, unless "Stack::is_empty";
    /// Standby mode of the spares in `redundancy`. Default: hot spares that take over at once.
    standby: Option<StandbyPolicy>, unless "Option::is_none";
    /// Script that recommends the replicas of each service in `autoscale.services`.
    /// Default: the rule of its metric.
    autoscaler: Option<Policy<AutoscalerFamily>>, unless "Option::is_none";
}

impl Policies {
    /// Applies `input` if it sets a policy, and returns whether it does.
    pub fn apply_input(&mut self, input: &Input) -> bool {
        match input.clone() {
            Input::SetQueue(policy) => self.queue = policy,
            Input::SetBalance(policy) => self.balance = policy,
            Input::SetPlace(policy) => self.place = policy,
            Input::SetPredict(policy) => self.predict = policy,
            Input::SetDetect(policy) => {
                self.detect = None;
                self.detector = Some(policy);
            }
            Input::SetClient(client) => self.client = Some(client),
            Input::SetRetry(policy) => self.retry = Some(policy),
            Input::SetGuard(stack) => self.guard = stack,
            Input::SetAdmit(stack) => self.admit = stack,
            Input::SetHeal(stack) => self.heal = stack,
            Input::SetStandby(policy) => self.standby = Some(policy),
            _ => return false,
        }
        true
    }

    /// Returns whether `input` would change these policies.
    pub fn is_changed_by(&self, input: &Input) -> bool {
        let mut changed = self.clone();
        changed.apply_input(input) && changed != *self
    }

    /// Returns whether any of the policies requires simulated clients that wait for responses.
    pub(super) fn has_clients(&self) -> bool {
        self.client.is_some()
            || self.retry.is_some()
            || !(self.guard.is_empty() && self.admit.is_empty())
    }

    /// Returns the inputs that set these policies. No input sets `binding`, `queue_limit`, the
    /// field `detect` or the autoscaler script, so they are left out.
    pub fn inputs(&self) -> impl Iterator<Item = Input> + use<> {
        let Self {
            queue,
            balance,
            place: placement,
            predict,
            detector,
            client,
            retry,
            guard,
            admit,
            heal,
            standby,
            ..
        } = self.clone();

        let required = [
            Input::SetQueue(queue),
            Input::SetBalance(balance),
            Input::SetPlace(placement),
            Input::SetPredict(predict),
        ];
        let optional = [
            detector.map(Input::SetDetect),
            client.map(Input::SetClient),
            retry.map(Input::SetRetry),
            standby.map(Input::SetStandby),
        ];
        let stacks = [Input::SetGuard(guard), Input::SetAdmit(admit), Input::SetHeal(heal)];
        required.into_iter().chain(optional.into_iter().flatten()).chain(stacks)
    }
}

impl Default for Policies {
    fn default() -> Self {
        Self {
            binding: Binding::Early,
            queue: builtin_policy!(QueuePolicy, "fcfs"),
            balance: builtin_policy!(BalancePolicy, "round_robin"),
            place: builtin_policy!(PlacePolicy, "balancer"),
            predict: builtin_policy!(PredictPolicy, "exact"),
            detect: None,
            detector: None,
            queue_limit: None,
            client: None,
            retry: None,
            guard: Stack::default(),
            admit: Stack::default(),
            heal: Stack::default(),
            standby: None,
            autoscaler: None,
        }
    }
}

impl Default for Written {
    fn default() -> Self {
        Policies::default().into()
    }
}

fn is_left_to_the_balancer(policy: &PlacePolicy) -> bool {
    // `balancer` is the first entry in the table of placement policies.
    policy.index() == 0
}

fn is_exact(policy: &PredictPolicy) -> bool {
    policy.key() == "exact"
}

/// Failure detector: a heartbeat interval with a timeout, or a detector policy.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(untagged)]
enum DetectSpec {
    Timeout(Detect),
    Policy(DetectPolicy),
}

/// Chooses the variant by the first key. An untagged enum would lose the position of an error.
impl<'de> Deserialize<'de> for DetectSpec {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(DetectSpecVisitor)
    }
}

struct DetectSpecVisitor;

/// The keys that a `detect` map may start with: the two fields of `Detect`, then all detector
/// policies.
const FIRST_KEYS: [&str; 2 + Detection::TABLE.len()] = {
    let mut keys = ["timeout"; 2 + Detection::TABLE.len()];
    let mut index = 2;
    keys[0] = "heartbeat";
    while index < keys.len() {
        keys[index] = Detection::TABLE[index - 2].key;
        index += 1;
    }
    keys
};

impl<'de> DeserializeSeed<'de> for DetectSpecVisitor {
    type Value = String;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Self::Value, D::Error> {
        let key = String::deserialize(deserializer)?;
        if FIRST_KEYS.contains(&key.as_str()) || custom_keys::is_custom(Detection::NAME, &key) {
            Ok(key)
        } else {
            Err(de::Error::unknown_field(&key, &FIRST_KEYS))
        }
    }
}

impl<'de> Visitor<'de> for DetectSpecVisitor {
    type Value = DetectSpec;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&message!(
            "a {} policy: its key, or a map from its key to its parameters",
            "{} 策略：策略名，或者由策略名到参数的映射",
            Detection::NAME
        ))
    }

    fn visit_str<E: de::Error>(self, key: &str) -> Result<DetectSpec, E> {
        DetectPolicy::deserialize(StrDeserializer::new(key)).map(DetectSpec::Policy)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut rest: A) -> Result<DetectSpec, A::Error> {
        let first = rest.next_key_seed(self)?;
        let is_timeout = matches!(first.as_deref(), None | Some("heartbeat" | "timeout"));
        let map = MapAccessDeserializer::new(PeekedMap { first, rest });
        if is_timeout {
            Detect::deserialize(map).map(DetectSpec::Timeout)
        } else {
            DetectPolicy::deserialize(map).map(DetectSpec::Policy)
        }
    }
}

/// A map whose first key was read already.
struct PeekedMap<A> {
    first: Option<String>,
    rest: A,
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for PeekedMap<A> {
    type Error = A::Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, A::Error> {
        match self.first.take() {
            Some(key) => seed.deserialize(StrDeserializer::new(&key)).map(Some),
            None => self.rest.next_key_seed(seed),
        }
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, A::Error> {
        self.rest.next_value_seed(seed)
    }
}
