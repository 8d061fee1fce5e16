//! An inverted index of Kubernetes pod templates by the values of their labels, and by the values
//! that their selectors require.
//!
//! Most selectors match one workload, so testing each against every template would dominate the
//! cost of a decision. The index returns candidates that the caller must still match, because it
//! ignores label keys and namespaces.

use super::TemplateId;
use crate::kube::label::Selector;
use crate::kube::pod::PodTemplate;
use std::collections::BTreeMap;
use switchyard_base::order;

/// Template IDs by label value. Invariant: each list is strictly ascending.
type ByValue = BTreeMap<String, Vec<TemplateId>>;

#[derive(Clone, Debug, Default)]
pub(super) struct LabelIndex {
    all: Vec<TemplateId>,
    /// Templates, listed under each of their label values.
    labelled: ByValue,
    /// Templates, listed under one required value of each of their selectors.
    selecting: ByValue,
    /// Templates with a selector that requires no particular value.
    selecting_any: Vec<TemplateId>,
}

impl LabelIndex {
    /// Adds a template to the index. Templates must be added in ID order.
    pub(super) fn add(&mut self, id: TemplateId, pod: &PodTemplate) {
        let add_to = |list: &mut Vec<TemplateId>| {
            if list.last() != Some(&id) {
                list.push(id);
            }
        };
        add_to(&mut self.all);
        for value in pod.labels.values() {
            add_to(self.labelled.entry(value.clone()).or_default());
        }
        for selector in pod.selectors() {
            add_to(match self.rarest_required_value(selector) {
                Some(value) => self.selecting.entry(value.to_owned()).or_default(),
                None => &mut self.selecting_any,
            });
        }
    }

    /// Returns the templates that `selector` may match, in ID order.
    pub(super) fn candidates(&self, selector: &Selector) -> &[TemplateId] {
        self.rarest_required_value(selector)
            .map_or(&self.all, |value| templates_with(&self.labelled, value))
    }

    /// Returns the templates that `pod` may select or be selected by, in ID order.
    pub(super) fn related(&self, pod: &PodTemplate) -> Vec<TemplateId> {
        let mut related = self.selecting_any.clone();
        for value in pod.labels.values() {
            related.extend(templates_with(&self.selecting, value));
        }
        pod.selectors().for_each(|selector| related.extend(self.candidates(selector)));

        if !related.is_sorted() {
            order::sort_by_key(&mut related, |id| (0, id.0));
        }
        related.dedup();
        related
    }

    /// Returns the label value required by `selector` that the fewest templates have.
    fn rarest_required_value<'a>(&self, selector: &'a Selector) -> Option<&'a str> {
        selector.required_values().min_by_key(|value| templates_with(&self.labelled, value).len())
    }
}

fn templates_with<'a>(lists: &'a ByValue, value: &str) -> &'a [TemplateId] {
    lists.get(value).map_or(&[], Vec::as_slice)
}
