//! The policies that are in effect at the start of a run, and the paths in the file that set them.

use super::{Model, SourceModel};
use crate::{Binding, Client, Policies, Source};
use serde::Serialize;
use switchyard_base::clock::Duration;
use switchyard_base::policy::Stack;
use switchyard_policies::admit::Admit;
use switchyard_policies::balance::BalancePolicy;
use switchyard_policies::guard::Guard;
use switchyard_policies::queue::QueuePolicy;
use switchyard_policies::retry::RetryPolicy;
use switchyard_policies::script::Role;

/// A policy that is in effect, with its origin in the file.
#[derive(Clone, Copy, Debug)]
pub struct Effective<T> {
    /// The policy at the start of the run.
    pub value: T,
    /// The index of the source that sets the policy, or `None` if it comes from `policies`.
    pub origin: Option<usize>,
    /// The family of the policy.
    pub key: PolicyKey,
}

impl<T> Effective<T> {
    /// Returns the path that sets the policy, such as `policies.queue` or `workload.0.queue`.
    /// Several sources of a tier may repeat a policy; [`SourceModel::policy_paths`] lists them all.
    pub fn path(&self) -> String {
        self.key.path(self.origin)
    }

    /// Returns the policy if a source sets it in place of that of `policies`.
    pub fn overriding(self) -> Option<T> {
        self.origin.and(Some(self.value))
    }
}

/// The policies of a run as its outputs record them: the keys of `policies` with the values that
/// are in effect, and a list `sources` with the keys in which the sources differ.
#[derive(Serialize)]
pub struct PolicyRecord {
    #[serde(flatten)]
    policies: Policies,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    sources: Vec<SourceRecord>,
}

/// The sources to which a source's own policy applies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scope {
    /// The sources of [`Self::Class`], but in the default class only the source itself.
    NamedClass,
    /// The source itself and, if it is the first of its class, all others that set none.
    Class,
    /// The sources of [`Self::Class`], and all that share a tier with them.
    Tier,
}

/// The index of the source that sets each policy, indexed by [`PolicyKey`].
pub(crate) type Origins = [Option<u16>; PolicyKey::ALL.len()];

/// Defines everything that depends on the list of the policies that a source can override. A row
/// has the key, its scope and its type, the source's value if it sets one, the run's value, and the
/// field to which the run's value is written.
macro_rules! source_policies {
    (|$source:ident, $policies:ident|
     $($variant:ident $name:ident, $scope:ident, $kind:ty, $overriding:expr, $default:expr,
       $default_field:expr;)+) => {
        /// A policy that a source can set in place of that of `policies`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum PolicyKey {
            $(#[doc = concat!("The key `", stringify!($name), "`.")] $variant,)+
        }

        impl PolicyKey {
            /// All keys, in the order of the variants.
            pub const ALL: &[Self] = &[$(Self::$variant),+];

            /// Returns the name of the key in a source.
            pub fn name(self) -> &'static str {
                match self { $(Self::$variant => stringify!($name),)+ }
            }

            /// Returns the value of the key in a section `policies`, as JSON.
            pub fn to_json(self, $policies: &Policies) -> String {
                match self { $(Self::$variant => serde_json::to_string($default),)+ }.unwrap_or_default()
            }

            /// Copies the value of the key from one section `policies` to another.
            pub fn copy(self, from: &Policies, to: &mut Policies) {
                match self {
                    $(Self::$variant => {
                        let $policies = from;
                        let value = <$kind>::clone($default);
                        let $policies = &mut *to;
                        $default_field = value;
                    })+
                }
                // The section `client` must not remain only because it held the timeout.
                if self == Self::Timeout && from.client.is_none() {
                    to.client.take_if(|client| *client == Client::default());
                }
            }

            /// Gives `source` the value that the key has in `from`, or removes the source's own value
            /// if `from` is `None`.
            pub fn set_in_source(self, source: &mut Source, from: Option<&Policies>) {
                match self {
                    $(Self::$variant => {
                        source.$name = from.and_then(|$policies| <$kind>::clone($default).into());
                    })+
                }
            }

            pub(crate) fn scope(self) -> Scope {
                match self { $(Self::$variant => Scope::$scope,)+ }
            }

            pub(crate) fn is_set_by(self, $source: &Source) -> bool {
                match self { $(Self::$variant => $overriding.is_some(),)+ }
            }
        }

        impl<'a> SourceModel<'a> {
            $(#[doc = concat!("Returns the `", stringify!($name), "` that applies to this source.")]
            pub fn $name(&self) -> Effective<&'a $kind> {
                lookup::$name(self.model, self.origin(PolicyKey::$variant))
            })+
        }

        impl Model<'_> {
            $(#[doc = concat!("Returns the main `", stringify!($name), "` of the run: that of")]
            /// `policies`, or that of the first source if every source overrides it.
            pub fn $name(&self) -> Effective<&$kind> {
                lookup::$name(self, self.main_origin(PolicyKey::$variant))
            })+

            /// Returns whether all sources have the same value for `key`.
            pub fn is_uniform(&self, key: PolicyKey) -> bool {
                self.sources().all(|source| match key {
                    $(PolicyKey::$variant => source.$name().value == self.source(0).$name().value,)+
                })
            }

            /// Returns a record for each source with the values of `keys`.
            fn source_records(&self, keys: &[PolicyKey]) -> Vec<SourceRecord> {
                let records = self.sources().map(|source| SourceRecord {
                    class: source.class.clone(),
                    $($name: keys.contains(&PolicyKey::$variant).then(|| source.$name().value.clone()),)+
                });
                records.collect()
            }
        }

        #[derive(Serialize)]
        struct SourceRecord {
            class: String,
            $(#[serde(skip_serializing_if = "Option::is_none")] $name: Option<$kind>,)+
        }

        /// Functions that read each policy at its origin.
        mod lookup {
            use super::*;

            $(pub fn $name<'a>(model: &'a Model, origin: Option<usize>) -> Effective<&'a $kind> {
                let $policies = &model.policies;
                let overriding = origin.and_then(|index| {
                    let $source = model.source(index).written();
                    $overriding
                });
                Effective { value: overriding.unwrap_or($default), origin, key: PolicyKey::$variant }
            })+
        }
    };
}

source_policies! {
    |source, policies|
    Binding binding, Tier, Binding, source.binding.as_ref(), &policies.binding,
        policies.binding;
    Queue queue, Tier, QueuePolicy, source.queue.as_ref(), &policies.queue,
        policies.queue;
    Balance balance, Tier, BalancePolicy, source.balance.as_ref(), &policies.balance,
        policies.balance;
    QueueLimit queue_limit, Tier, Option<u32>, if_set(&source.queue_limit), &policies.queue_limit,
        policies.queue_limit;
    Timeout timeout, NamedClass, Option<Duration>, if_set(&source.timeout), default_timeout(policies),
        policies.client.get_or_insert_default().timeout;
    Retry retry, NamedClass, Option<RetryPolicy>, if_set(&source.retry), &policies.retry,
        policies.retry;
    Guard guard, Class, Stack<Guard>, source.guard.as_ref(), &policies.guard,
        policies.guard;
    Admit admit, Class, Stack<Admit>, source.admit.as_ref(), &policies.admit,
        policies.admit;
}

impl PolicyKey {
    /// Returns the key that takes a script for `role`, if a source can set it.
    pub fn for_role(role: Role) -> Option<Self> {
        Self::ALL.iter().copied().find(|key| key.name() == role.key())
    }

    /// Returns the path of the key in the source at index `origin`, or else under `policies`.
    pub fn path(self, origin: Option<usize>) -> String {
        match origin {
            Some(source) => format!("workload.{source}.{}", self.name()),
            None if self == Self::Timeout => "policies.client.timeout".to_owned(),
            None => format!("policies.{}", self.name()),
        }
    }
}

impl SourceModel<'_> {
    /// Returns the paths that must be set together to change this source's policy. There are
    /// several if sources of one tier repeat it, because they must agree.
    pub fn policy_paths(&self, key: PolicyKey) -> Vec<String> {
        self.policy_origins(key).into_iter().map(|origin| key.path(origin)).collect()
    }

    /// Returns the origin of each of the [`Self::policy_paths`].
    pub fn policy_origins(&self, key: PolicyKey) -> Vec<Option<usize>> {
        let origin = self.origin(key);
        let mut origins = vec![origin];
        if key.scope() == Scope::Tier {
            for index in self.tier().sources.iter().map(|index| usize::from(*index)) {
                if Some(index) != origin && self.model.source(index).sets(key) {
                    origins.push(Some(index));
                }
            }
        }
        origins
    }

    /// Returns whether the source itself has `key` in the file.
    pub fn sets(&self, key: PolicyKey) -> bool {
        key.is_set_by(self)
    }

    fn origin(&self, key: PolicyKey) -> Option<usize> {
        self.model.tiers.origin(self.index(), key)
    }
}

impl Model<'_> {
    /// Returns the settings of the clients, with the timeout of [`Self::timeout`].
    pub fn client(&self) -> Option<Client> {
        let mut client = self.policies.client;
        if let Some(timeout) = self.timeout().overriding() {
            client.get_or_insert_default().timeout = *timeout;
        }
        client
    }

    /// Returns the main policy of each family, as [`Self::queue`] does for one.
    pub fn main_policies(&self) -> Policies {
        Policies {
            binding: *self.binding().value,
            queue: self.queue().value.clone(),
            balance: self.balance().value.clone(),
            queue_limit: *self.queue_limit().value,
            client: self.client(),
            retry: self.retry().value.clone(),
            guard: self.guard().value.clone(),
            admit: self.admit().value.clone(),
            ..self.policies.clone()
        }
    }

    /// Returns the policies in the form that outputs record.
    pub fn policy_record(&self) -> PolicyRecord {
        let differing: Vec<_> =
            PolicyKey::ALL.iter().copied().filter(|key| !self.is_uniform(*key)).collect();
        let sources =
            if differing.is_empty() { Vec::new() } else { self.source_records(&differing) };
        PolicyRecord { policies: self.main_policies(), sources }
    }

    fn main_origin(&self, key: PolicyKey) -> Option<usize> {
        if self.tiers.is_overridden(key) { self.tiers.origin(0, key) } else { None }
    }
}

fn if_set<T>(value: &Option<T>) -> Option<&Option<T>> {
    value.is_some().then_some(value)
}

fn default_timeout(policies: &Policies) -> &Option<Duration> {
    policies.client.as_ref().map_or(&None, |client| &client.timeout)
}
