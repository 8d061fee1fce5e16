//! Profiles: services that start only when one of their profiles is active.
//!
//! `docker compose up` starts the services without profiles, and those of the profiles in `COMPOSE_PROFILES`. It refuses a
//! file in which one of them needs a service that does not start; here that one starts too, and so do the services of the
//! first profile where every service has some: a picture of nothing helps little.

use super::Service;
use crate::tree::Ignored;
use std::collections::BTreeSet;
use switchyard_scenario::ServiceKind;

/// Leaves services of profiles that are not active without containers.
pub(super) fn apply_profiles(services: &mut [Service], active: &str, ignored: &mut Ignored) {
    // Without any, the one without a name is active: a file may say so of what starts unless another one is chosen.
    let mut active: BTreeSet<&str> = active.split(',').map(str::trim).collect();
    let starts = |service: &Service, active: &BTreeSet<&str>| {
        let is_active = |profile: &String| active.contains(profile.as_str()) || active.contains("*");
        service.profiles.is_empty() || service.profiles.iter().any(is_active)
    };
    let first = services.first().and_then(|service| service.profiles.first()).cloned();
    if let Some(first) = first.as_deref().filter(|_| !services.iter().any(|service| starts(service, &active))) {
        ignored.add(format!("every service belongs to a profile: those of {first:?} are started"));
        active.insert(first);
    }
    let mut started: Vec<bool> = services.iter().map(|service| starts(service, &active)).collect();
    // What a service needs starts with it.
    let mut open: Vec<usize> = (0..services.len()).filter(|place| started[*place]).collect();
    while let Some(place) = open.pop() {
        let Service { spec, optional, .. } = &services[place];
        for name in spec.depends_on.keys().filter(|name| !optional.contains(*name)) {
            let Some(other) = services.iter().position(|other| other.spec.name == *name) else { continue };
            if !std::mem::replace(&mut started[other], true) {
                ignored.add(format!(
                    "{name} belongs to a profile that is not active, and starts as {} needs it",
                    spec.name
                ));
                open.push(other);
            }
        }
    }
    let left_out: BTreeSet<String> =
        services.iter().zip(&started).filter(|(_, started)| !**started).map(|(it, _)| it.spec.name.clone()).collect();
    for (service, started) in services.iter_mut().zip(started) {
        if started {
            service.spec.depends_on.retain(|name, _| !left_out.contains(name));
        } else {
            service.spec.replicas = 0;
            if service.spec.kind == ServiceKind::Daemon {
                // A daemon is on each node, whatever is said.
                service.spec.kind = ServiceKind::Service;
            }
            let name = &service.spec.name;
            let profiles = service.profiles.join(", ");
            ignored.add(format!("{name} belongs to a profile that is not active ({profiles}), so it is not started"));
        }
    }
}
