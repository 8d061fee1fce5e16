//! Display texts for the kube-scheduler's filters, score plugins and reasons for rejecting a node.

use crate::numbers::format_trimmed;
use crate::text::{Lang, Text};
use switchyard_api::kube::{Filter, Plugin, Reason};

/// Returns the label for a score plugin.
pub fn plugin_text(plugin: Plugin) -> Text {
    match plugin {
        Plugin::TaintToleration => Text::FilterTaints,
        Plugin::NodeAffinity => Text::FilterLabels,
        Plugin::NodeResourcesFit => Text::FilterResources,
        Plugin::NodeResourcesBalancedAllocation => Text::PluginBalance,
        Plugin::PodTopologySpread => Text::FilterSpread,
        Plugin::InterPodAffinity => Text::FilterAffinity,
        Plugin::ImageLocality => Text::PluginImage,
    }
}

/// Returns the label for a filter.
pub fn filter_text(filter: Filter) -> Text {
    match filter {
        Filter::NodeUnschedulable => Text::FilterUnschedulable,
        Filter::NodeName => Text::FilterName,
        Filter::TaintToleration => Text::FilterTaints,
        Filter::NodeAffinity => Text::FilterLabels,
        Filter::NodeResourcesFit => Text::FilterResources,
        Filter::PodTopologySpread => Text::FilterSpread,
        Filter::InterPodAffinity => Text::FilterAffinity,
    }
}

/// Describes why a filter rejected a node, including the compared values.
pub fn describe_rejection(lang: Lang, reason: &Reason) -> String {
    let amount = |thousandths: i64| format_trimmed(thousandths as f64 / 1_000.0, 3);
    match reason {
        Reason::Unschedulable => lang.translate(Text::ReasonUnschedulable).to_owned(),
        Reason::OtherNode { wanted } => lang.translate_with(Text::ReasonOtherNode, &[wanted]),
        Reason::Untolerated { key, value, effect } => {
            let taint = if value.is_empty() { key.clone() } else { format!("{key}={value}") };
            lang.translate_with(Text::ReasonUntolerated, &[&format!("{taint}:{effect:?}")])
        }
        Reason::OtherLabel { key, wanted, found: None } => {
            lang.translate_with(Text::ReasonNoLabel, &[key, wanted])
        }
        Reason::OtherLabel { key, wanted, found: Some(found) } => {
            lang.translate_with(Text::ReasonOtherLabel, &[key, found, wanted])
        }
        Reason::NoTermMet => lang.translate(Text::ReasonNoTerm).to_owned(),
        Reason::TooManyPods { pods, max } => {
            lang.translate_with(Text::ReasonTooManyPods, &[&pods.to_string(), &max.to_string()])
        }
        Reason::Insufficient { resource, asked: requested, free, allocatable } => lang
            .translate_with(
                Text::ReasonInsufficientResource,
                &[resource, &amount(*requested), &amount(*free), &amount(*allocatable)],
            ),
        Reason::NoTopology { key } => lang.translate_with(Text::ReasonNoTopology, &[key]),
        Reason::Skew { domain, count, incoming: added, minimum: min_count, max_skew, .. } => {
            let numbers =
                [count + added, *min_count, i64::from(*max_skew)].map(|number| number.to_string());
            lang.translate_with(Text::ReasonSkew, &[domain, &numbers[0], &numbers[1], &numbers[2]])
        }
        Reason::NotMet { key, domain } => {
            lang.translate_with(Text::ReasonAffinityNotMet, &[key, domain])
        }
        Reason::Refused { key, domain } => {
            lang.translate_with(Text::ReasonAntiAffinity, &[key, domain])
        }
        Reason::RefusedByOthers { key, domain } => {
            lang.translate_with(Text::ReasonExistingAntiAffinity, &[key, domain])
        }
    }
}
