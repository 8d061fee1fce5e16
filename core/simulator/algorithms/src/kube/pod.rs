//! Pod templates: the specification that pods of one kind share.

use super::affinity::NodeAffinity;
use super::interpod::PodTerm;
use super::label::{Labels, Selector};
use super::node::Quantities;
use super::spread::{SpreadConstraint, WhenUnsatisfiable};
use super::taint::Toleration;
use super::{ValidationError, demand};
use switchyard_text::message;

/// One container of a pod.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Container {
    /// The image name, with or without a tag.
    pub image: String,
    /// The resources reserved for the container. If a resource has a limit and no request, the
    /// limit is used as the request.
    pub requests: Quantities,
    /// The maximum amounts that the container may use.
    pub limits: Quantities,
}

impl Container {
    /// Returns the request for `resource`, falling back to the limit, or `None` if neither is set.
    pub(super) fn requested(&self, resource: &str) -> Option<i64> {
        self.requests.get(resource).or_else(|| self.limits.get(resource)).copied()
    }
}

/// A preferred term and its weight.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Weighted<T> {
    /// The weight, from 0 to 100. A weight of 0 has no effect.
    pub weight: i32,
    /// The preferred term.
    pub term: T,
}

/// The specification that identical pods share, with everything that affects their placement.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct PodTemplate {
    /// The pod's namespace.
    pub namespace: String,
    /// The pod's labels.
    pub labels: Labels,
    /// The containers, which run concurrently.
    pub containers: Vec<Container>,
    /// The init containers, which run one at a time before `containers` start.
    pub init_containers: Vec<Container>,
    /// The resources that each pod needs in addition to its containers.
    pub overhead: Quantities,
    /// Pod priority. A pod with a higher value is scheduled first and may preempt lower ones.
    pub priority: i32,
    /// Whether the pod never preempts others (`preemptionPolicy: Never`).
    pub never_preempts: bool,
    /// The name of the only node that the pod may run on, if set.
    pub node_name: Option<String>,
    /// Labels that the pod's node must have.
    pub node_selector: Labels,
    /// The pod's required and preferred node affinity.
    pub node_affinity: NodeAffinity,
    /// The taints that the pod tolerates.
    pub tolerations: Vec<Toleration>,
    /// Required affinity: pods with which this pod must share a topology domain.
    pub affinity: Vec<PodTerm>,
    /// Required anti-affinity: pods with which this pod must not share a topology domain.
    pub anti_affinity: Vec<PodTerm>,
    /// Preferred affinity: pods with which this pod prefers to share a topology domain.
    pub preferred_affinity: Vec<Weighted<PodTerm>>,
    /// Preferred anti-affinity: pods with which this pod prefers not to share a topology domain.
    pub preferred_anti_affinity: Vec<Weighted<PodTerm>>,
    /// The pod's topology spread constraints.
    pub spread: Vec<SpreadConstraint>,
}

impl PodTemplate {
    /// Returns whether the pod has any inter-pod affinity or anti-affinity term. Such terms can
    /// also affect pods that are scheduled later.
    pub(super) fn has_interpod_terms(&self) -> bool {
        !(self.affinity.is_empty()
            && self.anti_affinity.is_empty()
            && self.preferred_affinity.is_empty()
            && self.preferred_anti_affinity.is_empty())
    }

    /// Returns all inter-pod affinity and anti-affinity terms, required and preferred.
    pub(super) fn interpod_terms(&self) -> Vec<&PodTerm> {
        let preferred = self
            .preferred_affinity
            .iter()
            .chain(&self.preferred_anti_affinity)
            .map(|weighted| &weighted.term);
        self.affinity.iter().chain(&self.anti_affinity).chain(preferred).collect()
    }

    /// Returns the selectors of the `DoNotSchedule` spread constraints and of all inter-pod terms.
    pub(super) fn selectors(&self) -> impl Iterator<Item = &Selector> {
        let hard = self
            .spread
            .iter()
            .filter(|constraint| constraint.when_unsatisfiable == WhenUnsatisfiable::DoNotSchedule);
        hard.map(|constraint| &constraint.selector)
            .chain(self.interpod_terms().into_iter().map(|term| &term.selector))
            .flatten()
    }

    pub(super) fn check(&self) -> Result<(), ValidationError> {
        for (field, containers) in
            [("containers", &self.containers), ("init_containers", &self.init_containers)]
        {
            for (index, container) in containers.iter().enumerate() {
                for (subfield, quantities) in
                    [("requests", &container.requests), ("limits", &container.limits)]
                {
                    demand::check_quantities(quantities, subfield)
                        .map_err(|invalid| invalid.with_parent(&format!("{field}[{index}]")))?;
                }
                if let Some((resource, limit)) =
                    container.limits.iter().find(|(resource, limit)| {
                        container.requests.get(*resource).is_some_and(|request| request > limit)
                    })
                {
                    let message = message!(
                        "expected at least what is requested, not {limit}",
                        "至少应为申请的数量，而不是 {limit}"
                    );
                    return Err(ValidationError::new(
                        format!("{field}[{index}].limits.{resource}"),
                        message,
                    ));
                }
            }
        }
        demand::check_quantities(&self.overhead, "overhead")?;

        self.node_affinity.check().map_err(|invalid| invalid.with_parent("node_affinity"))?;
        for (index, constraint) in self.spread.iter().enumerate() {
            constraint
                .check()
                .map_err(|invalid| invalid.with_parent(&format!("spread[{index}]")))?;
        }

        let preferred = [
            ("preferred_affinity", &self.preferred_affinity),
            ("preferred_anti_affinity", &self.preferred_anti_affinity),
        ];
        for (field, terms) in preferred {
            for (index, Weighted { weight, term }) in terms.iter().enumerate() {
                check_weight(*weight)
                    .map_err(|invalid| invalid.with_parent(&format!("{field}[{index}]")))?;
                term.check()
                    .map_err(|invalid| invalid.with_parent(&format!("{field}[{index}]")))?;
            }
        }
        for (field, terms) in [("affinity", &self.affinity), ("anti_affinity", &self.anti_affinity)]
        {
            for (index, term) in terms.iter().enumerate() {
                term.check()
                    .map_err(|invalid| invalid.with_parent(&format!("{field}[{index}]")))?;
            }
        }
        Ok(())
    }
}

pub(super) fn check_weight(weight: i32) -> Result<(), ValidationError> {
    if (0..=100).contains(&weight) {
        Ok(())
    } else {
        Err(ValidationError::new(
            "weight",
            message!(
                "expected a whole number from 0 to 100, not {weight}",
                "应为 0 到 100 的整数，而不是 {weight}"
            ),
        ))
    }
}
