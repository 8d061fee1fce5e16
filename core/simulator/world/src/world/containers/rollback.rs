//! Rollbacks. An update to the image and failures of an earlier version that still has containers
//! returns to that version and keeps them, as a Deployment returns to an old ReplicaSet.

use super::services::{Services, Version};
use crate::ledger::Containers;
use switchyard_base::ids::ServiceId;

impl Services {
    /// Returns the number of the version to which an update of `service` leads, and adds `version`
    /// unless the update is a rollback. An update that repeats the current version is a restart, so
    /// it gets a new number.
    pub(super) fn number_version(
        &mut self,
        service: ServiceId,
        version: Version,
        containers: &Containers,
    ) -> u16 {
        let versions = &mut self.versions[service.index()];
        let is_same = |number: u16| {
            let existing = &versions[usize::from(number)];
            existing.image == version.image && existing.fails == version.fails
        };

        if !is_same(containers.services()[service.index()].version) {
            for (_, record) in containers.iter() {
                if record.service == service && record.is_wanted() && is_same(record.version) {
                    return record.version;
                }
            }
        }
        versions.push(version);
        (versions.len() - 1) as u16
    }
}
