//! Limit ranges, as the admission plugin LimitRanger applies them to a new pod: defaults first, then bounds.

use super::admission::{Denial, LimitBound};
use super::amounts::{Amounts, merge};
use super::object::Object;
use super::read_list;
use super::resource::{amount, format_with_resource};
use super::value::{quantities, text_at};
use crate::quantity::quantity;
use crate::tree::{entries, read, required};
use switchyard_algorithms::kube::{Container, Quantities};
use switchyard_base::yaml::{Node, Pair, ReadError};

/// One entry of a LimitRange.
#[derive(Clone, Debug)]
pub struct LimitRangeItem {
    pub namespace: String,
    name: String,
    /// `Container`, `Pod` or `PersistentVolumeClaim`.
    kind: String,
    defaults: Container,
    min: Quantities,
    max: Quantities,
    /// By what a limit may exceed its request.
    ratios: Vec<(String, f64)>,
}

impl LimitRangeItem {
    /// With the API server's defaults: the limit is `default`, else `max`; the request `defaultRequest`, else the limit,
    /// else `min`.
    pub fn read_all(object: &Object) -> Result<Vec<Self>, ReadError> {
        let namespace = object.namespace()?;
        let name = object.name()?;
        let ratio = |pair: &Pair| Ok((pair.key.to_string(), quantity(&pair.node)?));
        let one = |node: &Node| {
            let min = quantities(node, "min")?;
            let max = quantities(node, "max")?;
            let mut defaults = Container { requests: min.clone(), limits: max.clone(), ..Container::default() };
            defaults.limits.extend(quantities(node, "default")?);
            defaults.requests.extend(defaults.limits.clone());
            defaults.requests.extend(quantities(node, "defaultRequest")?);
            let ratios = read(node, "maxLimitRequestRatio", |map| entries(map)?.iter().map(ratio).collect())?;
            let kind = text_at(node, &["type"]).unwrap_or("Container").to_owned();
            let namespace = namespace.clone();
            let name = name.clone();
            Ok(Self { namespace, name, kind, defaults, min, max, ratios: ratios.unwrap_or_default() })
        };
        required(object.node, "spec", |spec| read_list(spec, "limits", one))
    }

    pub fn give_defaults(&self, amounts: &mut Amounts) {
        if self.kind == "Container" {
            amounts.containers.iter_mut().for_each(|part| merge(&mut part.amounts, &self.defaults, |own, _| own));
        }
    }

    /// Why it refuses a pod of these containers, which have `total` together.
    pub fn denial(&self, amounts: &Amounts, total: &Container) -> Option<Denial> {
        match self.kind.as_str() {
            "Container" => {
                amounts.containers.iter().find_map(|part| self.violation(display_name(&part.name), &part.amounts))
            }
            "Pod" => self.violation("Pod", total),
            _ => None,
        }
    }

    fn violation(&self, who: &str, Container { requests, limits, .. }: &Container) -> Option<Denial> {
        let denial = |bound, what| Denial::LimitRange { range: self.name.clone(), who: who.to_owned(), bound, what };
        let is_below = |(name, min): &(&String, &i64)| requests.get(*name).is_none_or(|own| own < min);
        let is_above = |(name, max): &(&String, &i64)| limits.get(*name).max(requests.get(*name)) > Some(max);
        let is_unlimited = |(name, _): &(&String, &i64)| !limits.contains_key(*name);
        let is_apart = |(name, ratio): &&(String, f64)| match (requests.get(name), limits.get(name)) {
            (Some(request @ 1..), Some(limit @ 1..)) => *limit as f64 / *request as f64 > *ratio,
            _ => true,
        };
        if let Some((name, min)) = self.min.iter().find(is_below) {
            return Some(denial(LimitBound::Min, format_with_resource(name, *min)));
        }
        if let Some((name, max)) = self.max.iter().find(|it| is_above(it) || is_unlimited(it)) {
            return Some(denial(LimitBound::Max, format_with_resource(name, *max)));
        }
        self.ratios.iter().find(is_apart).map(|(name, _)| denial(LimitBound::Ratio, name.clone()))
    }
}

/// A default limit may be below a stated request, and then the pod is invalid.
pub fn above_limit(amounts: &Amounts) -> Option<Denial> {
    amounts.containers.iter().find_map(|part| {
        let Container { requests, limits, .. } = &part.amounts;
        let (name, limit) = limits.iter().find(|(name, limit)| requests.get(*name) > Some(limit))?;
        let request = format_with_resource(name, requests[name]);
        let limit = amount(name, *limit);
        Some(Denial::AboveLimit { who: display_name(&part.name).to_owned(), request, limit })
    })
}

/// Files that were written by hand may leave containers without names.
fn display_name(container: &str) -> &str {
    if container.is_empty() { "Container" } else { container }
}
