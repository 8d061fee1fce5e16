//! The source of the Kubernetes cluster that is shown.

use std::rc::Rc;
use switchyard::cluster::LINK_PREFIX;
use web_sys::File;

/// The fragment that leads to the example.
const EXAMPLE: &str = "cluster";

/// Where a cluster comes from.
#[derive(Debug)]
pub enum Source {
    /// The example that comes with the program.
    Example,
    /// The fragment of a link.
    Link(String),
    /// Files, which the worker reads.
    Files(Vec<File>),
}

/// A cluster that was opened. The same files opened again are another dump: they may have changed.
#[derive(Clone, Debug)]
pub struct ClusterDump(pub(crate) Rc<Source>);

impl PartialEq for ClusterDump {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl ClusterDump {
    /// The dump of a source.
    pub fn new(source: Source) -> Self {
        Self(Rc::new(source))
    }

    /// The dump that a link or its fragment leads to; `None` for the link of a run.
    pub fn of_link(link: &str) -> Option<Self> {
        match link.trim().rsplit('#').next()? {
            EXAMPLE => Some(Self::new(Source::Example)),
            fragment => fragment.starts_with(LINK_PREFIX).then(|| Self::new(Source::Link(fragment.to_owned()))),
        }
    }

    /// What the address says of it. Browsers copy their history to other machines, so it says nothing of files.
    pub fn fragment(&self) -> String {
        match &*self.0 {
            Source::Example => EXAMPLE.to_owned(),
            Source::Link(fragment) => fragment.clone(),
            Source::Files(_) => String::new(),
        }
    }

    /// Its file, when it has one and no more: that can be run as a scenario, too.
    pub fn only_file(&self) -> Option<&File> {
        match &*self.0 {
            Source::Files(files) if files.len() == 1 => files.first(),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_leads_to_a_cluster_or_to_a_run() {
        let links = ["cluster", "https://example.org/play/#k1.eJw\n", "jobs", "https://example.org/cluster"];
        let fragments = links.map(|link| ClusterDump::of_link(link).map(|dump| dump.fragment()));
        assert_eq!(fragments, [Some("cluster".into()), Some("k1.eJw".into()), None, None]);
    }
}
