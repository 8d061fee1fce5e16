//! The names that methods had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::{CapacityReport, ClusterError, Detail, Explanation, File, Sentence, Snapshot};
use switchyard_algorithms::kube::{PodId, TemplateId};

#[doc(hidden)]
impl Snapshot {
    pub fn fits(&self, manifest: &File) -> Result<CapacityReport, ClusterError> {
        self.capacity_for_manifest(manifest)
    }

    pub fn fits_like(&self, name: &str) -> Result<CapacityReport, ClusterError> {
        self.capacity_for_existing(name)
    }

    pub fn why(&self, name: &str) -> Result<Explanation, ClusterError> {
        self.explain_pod(name)
    }

    pub fn bound(&self) -> impl Iterator<Item = (&str, PodId)> {
        self.bound_pods()
    }

    pub fn pending(&self) -> impl Iterator<Item = (&str, TemplateId)> {
        self.pending_pods()
    }
}

#[doc(hidden)]
impl Sentence {
    pub fn detailed(&self, phrase: String, template: fn(Detail) -> &'static str) -> String {
        self.render_with_details(phrase, template)
    }
}
