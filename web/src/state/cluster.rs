//! The source of the Kubernetes cluster that is shown.

use std::rc::Rc;
use switchyard_api::cluster::LINK_PREFIX;
use web_sys::File;

/// The URL fragment that opens the example cluster.
const EXAMPLE: &str = "cluster";
/// The URL fragment of the user's own dump, which opens the request for its files.
const OWN: &str = "cluster=own";

/// The origin of a cluster dump.
#[derive(Debug)]
pub enum DumpSource {
    /// The example that comes with the program.
    Example,
    /// The fragment of a link.
    Link(String),
    /// Local files, which the web worker reads.
    Files(Vec<File>),
    /// Local files that were open at this address. They are never stored, so the page asks for them.
    Forgotten,
}

/// An opened cluster dump. Dumps are compared by identity, because files opened a second time may
/// have changed.
#[derive(Clone, Debug)]
pub struct ClusterDump(pub(crate) Rc<DumpSource>);

impl PartialEq for ClusterDump {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl ClusterDump {
    /// Creates a dump that is read from `source`.
    pub fn new(source: DumpSource) -> Self {
        Self(Rc::new(source))
    }

    /// Returns the dump that a link or its fragment refers to, or `None` for a link to a run.
    pub fn from_link(link: &str) -> Option<Self> {
        match link.trim().rsplit('#').next()? {
            EXAMPLE => Some(Self::new(DumpSource::Example)),
            OWN => Some(Self::new(DumpSource::Forgotten)),
            fragment => fragment
                .starts_with(LINK_PREFIX)
                .then(|| Self::new(DumpSource::Link(fragment.to_owned()))),
        }
    }

    /// Returns the URL fragment for this dump. It tells nothing about local files, because browsers
    /// sync their history to other machines.
    pub fn fragment(&self) -> String {
        match &*self.0 {
            DumpSource::Example => EXAMPLE.to_owned(),
            DumpSource::Link(fragment) => fragment.clone(),
            DumpSource::Files(_) | DumpSource::Forgotten => OWN.to_owned(),
        }
    }

    /// Returns the dump's file if it has exactly one. Such a file can also be run as a scenario.
    pub fn only_file(&self) -> Option<&File> {
        match &*self.0 {
            DumpSource::Files(files) if files.len() == 1 => files.first(),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_leads_to_a_cluster_or_to_a_run() {
        let links = [
            "cluster",
            "https://example.org/play/#k1.eJw\n",
            "jobs",
            "https://example.org/cluster",
        ];
        let fragments = links.map(|link| ClusterDump::from_link(link).map(|dump| dump.fragment()));
        assert_eq!(fragments, [Some("cluster".into()), Some("k1.eJw".into()), None, None]);
    }
}
