//! Resource allocation scores: `NodeResourcesFit` with its three strategies, and
//! `NodeResourcesBalancedAllocation`.
//!
//! Both compute, for each resource, the total requests on the node if the pod were added. They skip
//! resources that the node lacks, and extended resources (all but CPU, memory and ephemeral
//! storage) that the pod does not request. `NodeResourcesFit` assumes default requests for
//! containers that specify no CPU or memory; balanced allocation does not.

use super::cluster::{Cluster, NodeCapacity, NodeId, PreparedTemplate, ResourceUsage};
use super::demand::{CPU, EPHEMERAL_STORAGE, MEMORY, ResourceId};
use super::{SCORE_MAX, ValidationError};
use switchyard_text::{message, phrase};

/// The strategy with which `NodeResourcesFit` scores the requested fraction of a resource.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Strategy {
    /// The strategy that prefers emptier nodes.
    #[default]
    LeastAllocated,
    /// The strategy that prefers fuller nodes.
    MostAllocated,
    /// A custom curve that maps the requested percentage to a score.
    RequestedToCapacityRatio(BrokenLinear),
}

/// A piecewise linear function through a list of points. It is constant before the first point and
/// after the last.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokenLinear {
    /// The `(x, y)` points. Invariant: the list is not empty, and `x` is strictly increasing.
    points: Vec<(i64, i64)>,
}

impl BrokenLinear {
    /// Creates a curve through the `(x, y)` pairs in `points`.
    ///
    /// # Errors
    ///
    /// Returns an error if `points` is empty, `x` is not strictly increasing, or a coordinate is
    /// beyond ±1,000,000.
    pub fn new(points: Vec<(i64, i64)>) -> Result<Self, ValidationError> {
        if points.is_empty() {
            return Err(ValidationError::new(
                "points",
                phrase!("expected at least one point, not 0", "至少要有一个点，而不是 0 个"),
            ));
        }

        for (index, pair) in points.windows(2).enumerate() {
            if pair[0].0 >= pair[1].0 {
                let message = message!(
                    "expected more than {}, not {}",
                    "应大于 {}，而不是 {}",
                    pair[0].0,
                    pair[1].0
                );
                return Err(ValidationError::new(format!("points[{}]", index + 1), message));
            }
        }

        let is_out_of_range =
            |(x, y): &(i64, i64)| x.unsigned_abs() > 1_000_000 || y.unsigned_abs() > 1_000_000;
        match points.iter().position(is_out_of_range) {
            Some(index) => Err(ValidationError::new(
                format!("points[{index}]"),
                phrase!(
                    "expected numbers from -1000000 to 1000000",
                    "应为 -1000000 到 1000000 的数"
                ),
            )),
            None => Ok(Self { points }),
        }
    }

    /// Creates the curve for `RequestedToCapacityRatio` from percentages (0 to 100) and scores (0
    /// to 10). The scores are multiplied by 10.
    ///
    /// # Errors
    ///
    /// Returns an error if `points` is empty, the percentages are not strictly increasing, or a
    /// number is out of range.
    pub fn shape(points: &[(i64, i64)]) -> Result<Self, ValidationError> {
        let is_out_of_range = |(percent, score): &(i64, i64)| {
            !(0..=100).contains(percent) || !(0..=10).contains(score)
        };
        if let Some(index) = points.iter().position(is_out_of_range) {
            let message = phrase!(
                "expected a percentage from 0 to 100 and a score from 0 to 10",
                "应为 0 到 100 的百分比和 0 到 10 的得分"
            );
            return Err(ValidationError::new(format!("points[{index}]"), message));
        }
        Self::new(
            points.iter().map(|(percent, score)| (*percent, score * SCORE_MAX / 10)).collect(),
        )
    }

    /// Returns the value of the curve at `x`. Interpolated values are truncated towards the
    /// previous point's value.
    pub fn at(&self, x: i64) -> i64 {
        let after = self.points.iter().position(|point| x <= point.0);
        match after {
            None => self.points[self.points.len() - 1].1,
            Some(0) => self.points[0].1,
            Some(after) => {
                let (x0, y0) = self.points[after - 1];
                let (x1, y1) = self.points[after];
                y0 + (y1 - y0) * (x - x0) / (x1 - x0)
            }
        }
    }
}

/// A resource that contributes to a node's score for one pod.
#[derive(Clone, Copy, Debug)]
struct ScoredResource {
    resource: ResourceId,
    weight: i64,
    /// The amount that the pod would add to the node's requests.
    requested: i64,
}

/// All resources that contribute to a node's score for one pod.
#[derive(Clone, Debug)]
struct ScoredResources {
    all: Vec<ScoredResource>,
    /// The entries for CPU and memory, in that order, if there are no others. This is the common
    /// case.
    cpu_and_memory: Option<[ScoredResource; 2]>,
}

impl ScoredResources {
    fn new(all: Vec<ScoredResource>) -> Self {
        let find = |resource| all.iter().find(|scored| scored.resource == resource).copied();
        let cpu_and_memory = match (find(CPU), find(MEMORY)) {
            (Some(cpu), Some(memory)) if all.len() == 2 => Some([cpu, memory]),
            _ => None,
        };
        Self { cpu_and_memory, all }
    }

    /// Calls `visit` with each resource and its usage on `node`.
    #[inline]
    fn for_each(
        &self,
        cluster: &Cluster,
        node: NodeId,
        capacity: &NodeCapacity,
        mut visit: impl FnMut(&ScoredResource, &ResourceUsage),
    ) {
        match &self.cpu_and_memory {
            Some([cpu, memory]) => {
                visit(cpu, &capacity.cpu);
                visit(memory, &capacity.memory);
            }
            None => {
                for scored in &self.all {
                    visit(scored, cluster.usage(scored.resource, node));
                }
            }
        }
    }
}

/// The score of `NodeResourcesFit` for one pod.
#[derive(Clone, Debug)]
pub(super) struct FitScorer<'a> {
    strategy: &'a Strategy,
    resources: ScoredResources,
}

impl<'a> FitScorer<'a> {
    pub(super) fn new(
        cluster: &Cluster,
        template: &PreparedTemplate,
        strategy: &'a Strategy,
        resources: &[(String, i64)],
    ) -> Self {
        let to_scored = |(name, weight): &(String, i64)| {
            let resource = scored_resource(cluster, template, name)?;
            // `nonzero_requested` includes the default requests of containers that specify none.
            let requested = match resource {
                CPU | MEMORY => template.demand.nonzero_requested[resource],
                other => template.demand.other_request(other),
            };
            Some(ScoredResource { resource, weight: *weight, requested })
        };
        Self {
            strategy,
            resources: ScoredResources::new(resources.iter().filter_map(to_scored).collect()),
        }
    }

    /// Returns the node's score from 0 to 100, or 0 if no resource contributes.
    #[inline]
    pub(super) fn score(&self, cluster: &Cluster, node: NodeId, capacity: &NodeCapacity) -> i64 {
        match self.strategy {
            Strategy::LeastAllocated => {
                self.mean(cluster, node, capacity, |allocatable, total_requested| {
                    if total_requested > allocatable {
                        0
                    } else {
                        percent(allocatable - total_requested, allocatable)
                    }
                })
            }
            Strategy::MostAllocated => self.mean(cluster, node, capacity, requested_percent),
            Strategy::RequestedToCapacityRatio(shape) => self.ratio(cluster, node, capacity, shape),
        }
    }

    /// Returns the weighted mean of `score(allocatable, total_requested)` over the resources.
    /// Integer division truncates twice: in each resource's score, and in the mean.
    #[inline]
    fn mean(
        &self,
        cluster: &Cluster,
        node: NodeId,
        capacity: &NodeCapacity,
        score: impl Fn(i64, i64) -> i64,
    ) -> i64 {
        let mut sum = 0;
        let mut weights = 0;
        self.resources.for_each(cluster, node, capacity, |scored, usage| {
            if usage.allocatable != 0 {
                sum += scored.weight
                    * score(usage.allocatable, usage.nonzero_requested + scored.requested);
                weights += scored.weight;
            }
        });
        // Dividing by a constant is much faster than dividing by a variable.
        match weights {
            0 => 0,
            1 => sum,
            2 => sum / 2,
            weights => sum / weights,
        }
    }

    /// Returns the weighted mean of the scores that `shape` gives the resources, rounded half up.
    /// Resources that score 0 are left out.
    fn ratio(
        &self,
        cluster: &Cluster,
        node: NodeId,
        capacity: &NodeCapacity,
        shape: &BrokenLinear,
    ) -> i64 {
        let mut sum = 0;
        let mut weights = 0;
        self.resources.for_each(cluster, node, capacity, |scored, usage| {
            if usage.allocatable != 0 {
                let score = shape.at(requested_percent(
                    usage.allocatable,
                    usage.nonzero_requested + scored.requested,
                ));
                if score > 0 {
                    sum += scored.weight * score;
                    weights += scored.weight;
                }
            }
        });
        if weights == 0 { 0 } else { (2 * sum + weights) / (2 * weights) }
    }
}

/// Returns `total_requested` as a percentage of `allocatable`, capped at 100.
fn requested_percent(allocatable: i64, total_requested: i64) -> i64 {
    percent(total_requested.min(allocatable), allocatable)
}

/// Returns `amount` as a percentage of `total`. Both must be from 0 to 2⁵³, which allows the faster
/// unsigned division.
#[inline]
fn percent(amount: i64, total: i64) -> i64 {
    (amount as u64 * SCORE_MAX as u64 / total as u64) as i64
}

/// The score of `NodeResourcesBalancedAllocation` for one pod.
#[derive(Clone, Debug)]
pub(super) struct BalanceScorer {
    resources: ScoredResources,
}

impl BalanceScorer {
    /// Creates the scorer, or returns `None` if the pod requests none of `resources`, since such
    /// pods would all go to one node.
    pub(super) fn new(
        cluster: &Cluster,
        template: &PreparedTemplate,
        resources: &[String],
    ) -> Option<Self> {
        let to_scored = |name: &String| {
            let resource = scored_resource(cluster, template, name)?;
            let requested = match resource {
                CPU | MEMORY => template.demand.requested[resource],
                other => template.demand.other_request(other),
            };
            Some(ScoredResource { resource, weight: 1, requested })
        };
        let scored_resources: Vec<ScoredResource> =
            resources.iter().filter_map(to_scored).collect();
        scored_resources
            .iter()
            .any(|scored| scored.requested > 0)
            .then(|| Self { resources: ScoredResources::new(scored_resources) })
    }

    /// Returns 100 minus the standard deviation, in percent, of the requested fractions of the
    /// resources with the pod added.
    #[inline]
    pub(super) fn score(&self, cluster: &Cluster, node: NodeId, capacity: &NodeCapacity) -> i64 {
        let mut count = 0_u32;
        let mut previous = 0.0;
        let mut last = 0.0;
        self.resources.for_each(cluster, node, capacity, |scored, usage| {
            if let Some(fraction) = fraction(scored, usage) {
                previous = last;
                last = fraction;
                count += 1;
            }
        });
        let deviation = match count {
            0 | 1 => 0.0,
            2 => ((previous - last) / 2.0_f64).abs(),
            count => self.deviation(cluster, node, capacity, f64::from(count)),
        };
        balance_score(deviation)
    }

    /// Returns the population standard deviation of the requested fractions of `count` resources,
    /// where `count` exceeds 2.
    fn deviation(
        &self,
        cluster: &Cluster,
        node: NodeId,
        capacity: &NodeCapacity,
        count: f64,
    ) -> f64 {
        let mut sum = 0.0;
        let mut squares = 0.0;
        self.resources.for_each(cluster, node, capacity, |scored, usage| {
            sum += fraction(scored, usage).unwrap_or(0.0)
        });
        let mean = sum / count;
        self.resources.for_each(cluster, node, capacity, |scored, usage| {
            squares += fraction(scored, usage)
                .map_or(0.0, |fraction| (fraction - mean) * (fraction - mean));
        });
        (squares / count).sqrt()
    }
}

/// Returns the requested fraction of a resource with the pod added, capped at 1, or `None` if the
/// node lacks the resource.
#[inline]
fn fraction(scored: &ScoredResource, usage: &ResourceUsage) -> Option<f64> {
    let total_requested = (usage.requested + scored.requested) as f64;
    (usage.allocatable != 0).then(|| (total_requested / usage.allocatable as f64).min(1.0))
}

/// A fast path for the fit and balance scores in the common configuration: `LeastAllocated`, with
/// only CPU and memory, equally weighted.
#[derive(Clone, Copy, Debug)]
pub(super) struct FastScores {
    /// The pod's requests, indexed by `CPU` and `MEMORY`.
    requested: [i64; 2],
    /// The pod's requests with defaults for containers that specify none, indexed by `CPU` and
    /// `MEMORY`.
    nonzero_requested: [i64; 2],
    /// Weight of the `NodeResourcesFit` plugin.
    fit_weight: i64,
    /// Weight of the `NodeResourcesBalancedAllocation` plugin.
    balance_weight: i64,
}

impl FastScores {
    /// Creates the fast path from two scorers and their weights, or returns `None` if it does not
    /// support their configuration.
    pub(super) fn new(
        (fit_weight, fit): (i64, &FitScorer),
        (balance_weight, balance): (i64, &BalanceScorer),
    ) -> Option<Self> {
        let fit_resources = fit.resources.cpu_and_memory.as_ref()?;
        let balance_resources = balance.resources.cpu_and_memory.as_ref()?;
        let is_supported = *fit.strategy == Strategy::LeastAllocated
            && fit_resources[CPU].weight == fit_resources[MEMORY].weight;
        let requests = |[cpu, memory]: &[ScoredResource; 2]| [cpu.requested, memory.requested];
        is_supported.then(|| Self {
            requested: requests(balance_resources),
            nonzero_requested: requests(fit_resources),
            fit_weight,
            balance_weight,
        })
    }

    /// Returns the weighted sum of the fit and balance scores, or `None` if the node has no CPU or
    /// no memory.
    #[inline]
    pub(super) fn score(&self, capacity: &NodeCapacity) -> Option<i64> {
        if capacity.cpu.allocatable == 0 || capacity.memory.allocatable == 0 {
            return None;
        }
        let least_allocated = |usage: &ResourceUsage, request| {
            let total_requested = usage.nonzero_requested + request;
            if total_requested > usage.allocatable {
                0
            } else {
                percent(usage.allocatable - total_requested, usage.allocatable)
            }
        };
        let fraction = |usage: &ResourceUsage, request| {
            ((usage.requested + request) as f64 / usage.allocatable as f64).min(1.0)
        };
        let deviation = ((fraction(&capacity.cpu, self.requested[CPU])
            - fraction(&capacity.memory, self.requested[MEMORY]))
            / 2.0)
            .abs();
        let fit = (least_allocated(&capacity.cpu, self.nonzero_requested[CPU])
            + least_allocated(&capacity.memory, self.nonzero_requested[MEMORY]))
            / 2;
        Some(self.fit_weight * fit + self.balance_weight * balance_score(deviation))
    }
}

/// Returns the balanced allocation score for a standard deviation from 0 to 1.
#[inline]
fn balance_score(deviation: f64) -> i64 {
    ((1.0 - deviation) * SCORE_MAX as f64) as i64
}

/// Returns the ID of resource `name`, or `None` if the cluster does not know it, or if it is an
/// extended resource that the pod does not request.
fn scored_resource(
    cluster: &Cluster,
    template: &PreparedTemplate,
    name: &str,
) -> Option<ResourceId> {
    let resource = cluster.resource_id(name)?;
    (resource <= EPHEMERAL_STORAGE || template.demand.other_request(resource) > 0)
        .then_some(resource)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn curve_interpolates_between_points_and_is_constant_outside() {
        // Published with kube-scheduler's tests of RequestedToCapacityRatio.
        for (points, values) in [
            (
                &[(10, 1), (90, 9)][..],
                &[(-10, 1), (9, 1), (10, 1), (19, 1), (20, 2), (89, 8), (90, 9), (99, 9), (110, 9)]
                    [..],
            ),
            (
                &[(0, 2), (40, 10), (100, 0)],
                &[(-10, 2), (0, 2), (20, 6), (30, 8), (40, 10), (70, 5), (100, 0), (110, 0)],
            ),
            (&[(0, 2), (40, 2), (100, 2)], &[(-10, 2), (20, 2), (40, 2), (70, 2), (110, 2)]),
            (&[(50, 7)], &[(0, 7), (50, 7), (100, 7)]),
        ] {
            let curve = BrokenLinear::new(points.to_vec()).unwrap();
            for (x, expected) in values {
                assert_eq!(curve.at(*x), *expected, "{points:?} at {x}");
            }
        }
    }

    #[test]
    fn shape_rejects_invalid_points() {
        for (points, message) in [
            (&[][..], "points: expected at least one point, not 0"),
            (&[(0, 1), (0, 2)], "points[1]: expected more than 0, not 0"),
            (
                &[(0, 1), (101, 2)],
                "points[1]: expected a percentage from 0 to 100 and a score from 0 to 10",
            ),
            (&[(0, 11)], "points[0]: expected a percentage from 0 to 100 and a score from 0 to 10"),
        ] {
            assert_eq!(BrokenLinear::shape(points).unwrap_err().to_string(), message);
        }
    }
}
