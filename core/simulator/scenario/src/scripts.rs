//! User-written policy scripts in a scenario: listing them and installing them. A script's `Role`
//! is the kind of policy that it implements.

use super::steps::StepPath;
use super::{Binding, Input, Policies, Scenario};
use switchyard_base::policy::{Family, Policy};
use switchyard_policies::script::{Role, Script};

impl Policies {
    /// Returns the script that implements the policy for `role`, if there is one.
    pub fn script(&self, role: Role) -> Option<&Script> {
        match role {
            Role::Queue => self.queue.script(),
            Role::Balance => self.balance.script(),
            Role::Place => self.place.script(),
            Role::Retry => self.retry.as_ref()?.script(),
            _ => self.autoscaler.as_ref()?.script(),
        }
    }

    /// Returns whether any of the policies is a script.
    pub fn has_script(&self) -> bool {
        Role::ALL.into_iter().any(|role| self.script(role).is_some())
    }

    /// Installs `script` as the policy for `role`. A placement script also enables late binding,
    /// and a balancer script also resets the placement policy so that the balancer chooses the
    /// nodes.
    pub fn set_script(&mut self, role: Role, script: Script) {
        fn scripted<F: Family>(script: Script) -> Policy<F> {
            Policy::scripted(script).expect("the family of a role takes scripts")
        }
        match role {
            Role::Queue => self.queue = scripted(script),
            Role::Balance => self.balance = scripted(script),
            Role::Place => self.place = scripted(script),
            Role::Retry => self.retry = Some(scripted(script)),
            _ => self.autoscaler = Some(scripted(script)),
        }
        if let Some(prerequisite) = Prerequisite::for_role(role) {
            (prerequisite.apply)(self);
        }
    }

    /// Returns the extra setting that [`Self::set_script`] changes for `role`, as a path and value
    /// for overriding a file.
    #[doc(hidden)]
    pub fn script_override(role: Role) -> Option<(&'static str, &'static str)> {
        Prerequisite::for_role(role).map(|prerequisite| prerequisite.as_override)
    }
}

/// The setting without which a script of some role is never called.
struct Prerequisite {
    /// The setting's path in a scenario file, and its value.
    as_override: (&'static str, &'static str),
    apply: fn(&mut Policies),
}

impl Prerequisite {
    fn for_role(role: Role) -> Option<Self> {
        Some(match role {
            Role::Balance => Self {
                as_override: ("policies.place", "balancer"),
                apply: |policies| policies.place = Policies::default().place,
            },
            Role::Place => Self {
                as_override: ("policies.binding", "late"),
                apply: |policies| policies.binding = Binding::Late,
            },
            _ => return None,
        })
    }
}

impl Input {
    /// Returns the role whose policy this input replaces, and the new policy's script if it has
    /// one.
    pub(crate) fn replaced_role(&self) -> Option<(Role, Option<&Script>)> {
        match self {
            Self::SetQueue(policy) => Some((Role::Queue, policy.script())),
            Self::SetBalance(policy) => Some((Role::Balance, policy.script())),
            Self::SetPlace(policy) => Some((Role::Place, policy.script())),
            Self::SetRetry(policy) => Some((Role::Retry, policy.script())),
            _ => None,
        }
    }

    /// Returns whether this input sets a scripted policy.
    pub fn has_script(&self) -> bool {
        matches!(self.replaced_role(), Some((_, Some(_))))
    }
}

impl Scenario {
    /// Returns a copy of the scenario that uses `script` for `role` during the whole run. The
    /// expectations are removed, because they describe the original policies.
    #[must_use]
    pub fn with_script(&self, role: Role, script: Script) -> Self {
        let mut scenario = self.clone();
        scenario.policies.set_script(role, script);
        // `scenario.script` is the list of timed inputs, not a policy script.
        scenario
            .script
            .retain(|step| step.input.replaced_role().is_none_or(|(replaced, _)| replaced != role));
        scenario.expect.clear();
        if role == Role::Retry {
            for source in &mut scenario.workload {
                source.retry = None;
            }
        }
        scenario
    }

    /// Returns whether a script for `role` would have any decision to make in this scenario.
    pub fn has_decisions_for(&self, role: Role) -> bool {
        let scales =
            self.autoscale.as_ref().is_some_and(|autoscale| !autoscale.services.is_empty());
        let has_choice = self.nodes.iter().map(|node| u64::from(node.count)).sum::<u64>() > 1;
        let decides = match role {
            Role::Queue => true,
            Role::Balance | Role::Place => has_choice,
            Role::Retry => self.has_clients(),
            _ => scales,
        };
        decides
            && !self.workload.is_empty()
            && (role != Role::Place || self.with_script(role, Script::default()).check().is_ok())
    }

    /// Returns whether a policy script is active at some time during the run.
    pub fn has_script(&self) -> bool {
        self.scripts().next().is_some()
    }

    /// Returns every policy script that is active at some time during the run.
    pub fn scripts(&self) -> impl Iterator<Item = &Script> {
        self.scripts_under(&self.policies, self.steps()).map(|(.., script)| script)
    }

    /// Returns the scripts in `policies`, in the workload's sources and in `steps`, each with the
    /// path that activates it and its role.
    pub(super) fn scripts_under<'a>(
        &'a self,
        policies: &'a Policies,
        steps: impl Iterator<Item = (StepPath, &'a Input)>,
    ) -> impl Iterator<Item = (String, Role, &'a Script)> {
        let initial = Role::ALL.into_iter().filter_map(|role| {
            policies.script(role).map(|script| (format!("policies.{}", role.key()), role, script))
        });
        let from_sources = self.workload.iter().enumerate().filter_map(|(index, source)| {
            let script = source.retry.as_ref()?.script()?;
            Some((format!("workload.{index}.retry"), Role::Retry, script))
        });
        let from_steps = steps.filter_map(|(path, input)| {
            let (role, script) = input.replaced_role()?;
            script.map(|script| (format!("{path}.set_{}", role.key()), role, script))
        });
        let from_tiers = self.workload.iter().enumerate().flat_map(|(index, source)| {
            let queue = source.queue.as_ref().and_then(Policy::script);
            let balance = source.balance.as_ref().and_then(Policy::script);
            [(Role::Queue, queue), (Role::Balance, balance)].into_iter().filter_map(
                move |(role, script)| {
                    Some((format!("workload.{index}.{}", role.key()), role, script?))
                },
            )
        });
        initial.chain(from_sources).chain(from_steps).chain(from_tiers)
    }
}
