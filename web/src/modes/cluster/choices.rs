//! The user's choices in the cluster view, and the query that they make.

use crate::background::cluster::Question;
use switchyard::cluster::{Change, Names, Overview};
use switchyard_picture::text::Text;

/// How many rows a long list shows at first.
pub const ROWS: usize = 20;
/// The most rows that it shows: the command line prints all.
pub const ROWS_MAX: usize = 1_280;

/// What stands in the field for a pod of the reader's own.
const MANIFEST: &str = "\
kind: Pod
metadata: {name: new}
spec:
  containers:
  - resources:
      requests: {cpu: 500m, memory: 1Gi}
";

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Tab {
    Why,
    WhatIf,
    Fits,
    Repack,
}

/// Each tab with its id and its label.
pub const TABS: [(Tab, &str, Text); 4] = [
    (Tab::Why, "cluster-why", Text::ClusterWhy),
    (Tab::WhatIf, "cluster-what-if", Text::ClusterWhatIf),
    (Tab::Fits, "cluster-fits", Text::ClusterFits),
    (Tab::Repack, "cluster-repack", Text::ClusterRepack),
];

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ChangeKind {
    Drain,
    Lose,
    Upgrade,
    Scale,
}

/// Each kind of change with its value in the chooser and its label.
pub const CHANGE_KINDS: [(ChangeKind, &str, Text); 4] = [
    (ChangeKind::Drain, "drain", Text::ClusterDrain),
    (ChangeKind::Lose, "lose", Text::ClusterLose),
    (ChangeKind::Upgrade, "upgrade", Text::ClusterUpgrade),
    (ChangeKind::Scale, "scale", Text::ClusterScale),
];

pub struct Choices {
    pub tab: Tab,
    /// A pending pod or a workload; empty in a cluster that has neither.
    pub pod: String,
    /// The remedy whose node is marked.
    pub remedy: usize,
    pub change_kind: ChangeKind,
    /// A node, `zone=NAME` or `pool=NAME`.
    pub nodes: String,
    pub workload: String,
    /// `None` for twice as many.
    pub replicas: Option<u32>,
    /// The workload of which more are to fit; empty for the pod of the manifest.
    pub fit_workload: String,
    pub manifest: String,
    pub names: Names,
    pub rows: usize,
}

/// A change of one choice.
pub enum Choice {
    Tab(Tab),
    Pod(String),
    Remedy(usize),
    ChangeKind(ChangeKind),
    Nodes(String),
    Workload(String),
    Replicas(Option<u32>),
    FitWorkload(String),
    Manifest(String),
    Names(Names),
    MoreRows,
}

impl Choices {
    /// The first pending pod, the node with the most pods, the workload with the most replicas.
    pub fn initial(overview: &Overview) -> Self {
        let [nodes, workload] = [&overview.nodes, &overview.workloads]
            .map(|all| all.iter().rev().max_by_key(|it| it.count).map(|it| it.name.clone()).unwrap_or_default());
        Self {
            tab: if overview.pending.is_empty() { Tab::WhatIf } else { Tab::Why },
            pod: overview.pending.first().map_or(&workload, |pending| &pending.pod).clone(),
            remedy: 0,
            change_kind: ChangeKind::Drain,
            nodes,
            fit_workload: workload.clone(),
            workload,
            replicas: None,
            manifest: MANIFEST.to_owned(),
            names: Names::Anonymous,
            rows: ROWS,
        }
    }

    pub fn change(&mut self, choice: Choice) {
        if !matches!(choice, Choice::MoreRows) {
            self.rows = ROWS;
            self.remedy = 0;
        }
        match choice {
            Choice::Tab(tab) => self.tab = tab,
            Choice::Pod(pod) => self.pod = pod,
            Choice::Remedy(place) => self.remedy = place,
            Choice::ChangeKind(verb) => self.change_kind = verb,
            Choice::Nodes(nodes) => self.nodes = nodes,
            Choice::Workload(workload) => {
                self.workload = workload;
                self.replicas = None;
            }
            Choice::Replicas(replicas) => self.replicas = replicas,
            Choice::FitWorkload(like) => self.fit_workload = like,
            Choice::Manifest(text) => self.manifest = text,
            Choice::Names(names) => self.names = names,
            Choice::MoreRows => self.rows = (self.rows * 4).min(ROWS_MAX),
        }
    }

    /// What the tab asks; `None` when there is nothing to ask about.
    pub fn question(&self) -> Option<Question> {
        Some(match self.tab {
            Tab::Why if self.pod.is_empty() => return None,
            Tab::Why => Question::Why(self.pod.clone()),
            Tab::WhatIf => Question::WhatIf(match self.change_kind {
                ChangeKind::Drain => Change::Drain(self.nodes.clone()),
                ChangeKind::Lose => Change::Lose(self.nodes.clone()),
                ChangeKind::Upgrade => Change::Upgrade(self.nodes.clone()),
                ChangeKind::Scale => Change::Scale(self.workload.clone(), self.replicas),
            }),
            Tab::Fits if self.fit_workload.is_empty() => Question::Fits(self.manifest.clone()),
            Tab::Fits => Question::FitsLike(self.fit_workload.clone()),
            Tab::Repack => Question::Repack,
        })
    }
}
