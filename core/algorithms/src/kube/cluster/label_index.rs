//! An inverted index of templates by the values of their labels, and by the values that their selectors require.
//!
//! Most selectors name one workload, so matching each against every template would be the larger part of a decision. The
//! index gives candidates, which the caller still has to match: it looks at neither keys nor namespaces.

use super::TemplateId;
use crate::kube::label::Selector;
use crate::kube::pod::PodTemplate;
use std::collections::BTreeMap;
use switchyard_base::order;

/// Invariant: each list ascends strictly.
type ByValue = BTreeMap<String, Vec<TemplateId>>;

#[derive(Clone, Debug, Default)]
pub(super) struct LabelIndex {
    all: Vec<TemplateId>,
    /// Each template under the values of its labels.
    labelled: ByValue,
    /// Each template under one required value of each of its selectors.
    selecting: ByValue,
    /// Templates with a selector that requires no particular value.
    selecting_any: Vec<TemplateId>,
}

impl LabelIndex {
    /// Templates are added in the order of their ids.
    pub(super) fn add(&mut self, id: TemplateId, pod: &PodTemplate) {
        let add_to = |list: &mut Vec<TemplateId>| {
            if list.last() != Some(&id) {
                list.push(id);
            }
        };
        add_to(&mut self.all);
        pod.labels.values().for_each(|value| add_to(self.labelled.entry(value.clone()).or_default()));
        for selector in pod.selectors() {
            add_to(match self.rarest(selector) {
                Some(value) => self.selecting.entry(value.to_owned()).or_default(),
                None => &mut self.selecting_any,
            });
        }
    }

    /// The templates that a selector may match, ascending.
    pub(super) fn candidates(&self, selector: &Selector) -> &[TemplateId] {
        self.rarest(selector).map_or(&self.all, |value| templates_with(&self.labelled, value))
    }

    /// The templates that a pod may select or be selected by, ascending.
    pub(super) fn related(&self, pod: &PodTemplate) -> Vec<TemplateId> {
        let mut related = self.selecting_any.clone();
        pod.labels.values().for_each(|value| related.extend(templates_with(&self.selecting, value)));
        pod.selectors().for_each(|selector| related.extend(self.candidates(selector)));
        if !related.is_sorted() {
            order::sort_by_key(&mut related, |id| (0, id.0));
        }
        related.dedup();
        related
    }

    fn rarest<'a>(&self, selector: &'a Selector) -> Option<&'a str> {
        selector.required_values().min_by_key(|value| templates_with(&self.labelled, value).len())
    }
}

fn templates_with<'a>(lists: &'a ByValue, value: &str) -> &'a [TemplateId] {
    lists.get(value).map_or(&[], Vec::as_slice)
}
