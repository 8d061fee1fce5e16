//! Taints of nodes, and tolerations of pods.
//!
//! **Filter**: the pod must tolerate every `NoSchedule` and `NoExecute` taint of the node. An
//! unschedulable node counts as having a `NoSchedule` taint. **Score**: the fewer untolerated
//! `PreferNoSchedule` taints, the better. Only tolerations for that effect or for all effects
//! count.

use super::funnel::Reason;
use super::node::Node;
use super::pod::PodTemplate;
use serde::Serialize;

/// The key of the implicit taint on an unschedulable node.
const UNSCHEDULABLE: &str = "node.kubernetes.io/unschedulable";

/// The effect of a taint on pods that do not tolerate it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum Effect {
    /// Containers that do not tolerate the taint are not placed on the node.
    NoSchedule,
    /// Containers that do not tolerate the taint are placed on the node only when no other is
    /// better.
    PreferNoSchedule,
    /// Containers that do not tolerate the taint are not placed on the node, and those on it are
    /// evicted when the taint is added.
    NoExecute,
}

impl Effect {
    /// All effects, with the names that manifests use.
    pub const ALL: [(&'static str, Self); 3] = [
        ("NoSchedule", Self::NoSchedule),
        ("PreferNoSchedule", Self::PreferNoSchedule),
        ("NoExecute", Self::NoExecute),
    ];
}

/// A mark on a node that keeps pods away.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Taint {
    /// The taint's key.
    pub key: String,
    /// The taint's value, which may be empty.
    pub value: String,
    /// The effect on pods that do not tolerate the taint.
    pub effect: Effect,
}

/// The operator with which a toleration tests the value of a taint.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum TolerationOperator {
    /// The values are the same.
    #[default]
    Equal,
    /// Any value.
    Exists,
    /// The taint's value is a whole number below the toleration's.
    Lt,
    /// The taint's value is a whole number above the toleration's.
    Gt,
}

/// A pattern for the taints that a pod tolerates.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Toleration {
    /// The taint key to match. An empty key, used with `Exists`, matches every key.
    pub key: String,
    /// The operator that compares the values.
    pub operator: TolerationOperator,
    /// The value to compare with the taint's value.
    pub value: String,
    /// The taint effect to match. `None` matches every effect.
    pub effect: Option<Effect>,
}

impl Toleration {
    /// Returns whether this toleration matches `taint`.
    pub fn tolerates(&self, taint: &Taint) -> bool {
        if self.effect.is_some_and(|effect| effect != taint.effect)
            || !(self.key.is_empty() || self.key == taint.key)
        {
            return false;
        }
        let numbers = || Some((taint.value.parse::<i64>().ok()?, self.value.parse::<i64>().ok()?));
        match self.operator {
            TolerationOperator::Equal => self.value == taint.value,
            TolerationOperator::Exists => true,
            TolerationOperator::Lt => numbers().is_some_and(|(taint, bound)| taint < bound),
            TolerationOperator::Gt => numbers().is_some_and(|(taint, bound)| taint > bound),
        }
    }
}

/// Returns whether `pod` lacks a toleration for unschedulable nodes.
pub(super) fn avoids_unschedulable(pod: &PodTemplate) -> bool {
    !is_tolerated(
        &pod.tolerations,
        &Taint { key: UNSCHEDULABLE.into(), value: String::new(), effect: Effect::NoSchedule },
    )
}

/// Returns the first `NoSchedule` or `NoExecute` taint of `node` that `pod` does not tolerate.
pub(super) fn first_untolerated<'a>(pod: &PodTemplate, node: &'a Node) -> Option<&'a Taint> {
    let mut hard = node.taints.iter().filter(|taint| taint.effect != Effect::PreferNoSchedule);
    hard.find(|taint| !is_tolerated(&pod.tolerations, taint))
}

/// Returns the number of `PreferNoSchedule` taints of `node` that `pod` does not tolerate.
pub(super) fn raw_score(pod: &PodTemplate, node: &Node) -> i64 {
    let soft = node.taints.iter().filter(|taint| taint.effect == Effect::PreferNoSchedule);
    soft.filter(|taint| !is_tolerated(&pod.tolerations, taint)).count() as i64
}

fn is_tolerated(tolerations: &[Toleration], taint: &Taint) -> bool {
    tolerations.iter().any(|toleration| toleration.tolerates(taint))
}

impl From<&Taint> for Reason {
    fn from(taint: &Taint) -> Self {
        Self::Untolerated {
            key: taint.key.clone(),
            value: taint.value.clone(),
            effect: taint.effect,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn taint(value: &str, effect: Effect) -> Taint {
        Taint { key: "class".into(), value: value.into(), effect }
    }

    #[test]
    fn toleration_matches_by_key_value_and_effect() {
        use TolerationOperator::{Equal, Exists, Gt, Lt};
        for (key, operator, value, effect, expected) in [
            ("class", Equal, "5", Some(Effect::NoSchedule), true),
            ("class", Equal, "5", None, true),
            ("class", Equal, "5", Some(Effect::NoExecute), false),
            ("class", Equal, "6", None, false),
            ("other", Equal, "5", None, false),
            ("class", Exists, "", None, true),
            ("", Exists, "", None, true),
            ("", Exists, "", Some(Effect::PreferNoSchedule), false),
            ("class", Lt, "6", None, true),
            ("class", Lt, "5", None, false),
            ("class", Gt, "4", None, true),
            ("class", Gt, "x", None, false),
        ] {
            let toleration = Toleration { key: key.into(), operator, value: value.into(), effect };
            assert_eq!(
                toleration.tolerates(&taint("5", Effect::NoSchedule)),
                expected,
                "{toleration:?}"
            );
        }
    }

    #[test]
    fn an_unschedulable_node_takes_only_pods_that_tolerate_it() {
        let mut pod = PodTemplate::default();
        assert!(avoids_unschedulable(&pod));
        pod.tolerations
            .push(Toleration { operator: TolerationOperator::Exists, ..Toleration::default() });
        assert!(!avoids_unschedulable(&pod));
    }
}
