//! The names that methods had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::kube::hpa::{Autoscaler, Behavior};
use crate::kube::{Funnel, Node, PodTemplate, Sampling, Scheduler, TemplateId, ValidationError};
use crate::optimize::fit::ShareScale;

#[doc(hidden)]
impl Scheduler {
    pub fn fill(&mut self, id: TemplateId, max_pods: usize) {
        self.fill_with_pods(id, max_pods)
    }

    pub fn remembered(&self) -> usize {
        self.retained_decision_count()
    }

    pub fn template(&mut self, pod: PodTemplate) -> Result<TemplateId, ValidationError> {
        self.add_template(pod)
    }
}

#[doc(hidden)]
impl Funnel {
    pub fn pending(&self) -> Option<String> {
        self.pending_reason()
    }
}

#[doc(hidden)]
impl Autoscaler {
    pub fn starting(replicas: u32, [min, max]: [u32; 2], [up, down]: [Behavior; 2]) -> Self {
        Self::with_initial_replicas(replicas, [min, max], [up, down])
    }
}

#[doc(hidden)]
impl Behavior {
    pub fn up() -> Self {
        Self::default_scale_up()
    }

    pub fn down() -> Self {
        Self::default_scale_down()
    }
}

#[doc(hidden)]
impl Node {
    pub fn suits(&self, pod: &PodTemplate) -> bool {
        self.is_eligible_for(pod)
    }
}

#[doc(hidden)]
impl Sampling {
    pub fn enough(self, nodes: usize) -> usize {
        self.feasible_nodes_to_find(nodes)
    }
}

#[doc(hidden)]
impl ShareScale {
    pub fn of(&self, amount: u64, capacity: u64) -> u128 {
        self.share(amount, capacity)
    }
}
