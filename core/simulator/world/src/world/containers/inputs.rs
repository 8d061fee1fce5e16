//! An operator's inputs about services and drains: their validation, and the numbered requests that
//! carry them out.

use crate::ledger::{Command, ContainerCommand, Ledger};
use crate::world::World;
use crate::world::containers::services::Services;
use crate::world::setup::Setup;
use crate::world::workers::table::Workers;
use switchyard_base::ids::ServiceId;
use switchyard_scenario::{Input, Rollout, SCENARIO_CONTAINERS_MAX};
use switchyard_text::{Message, message};
use switchyard_trace::trace::AnySink;

/// The maximum total number of versions across all services.
const MAX_VERSIONS: usize = 10_000;

/// Returns whether `input` changes a service or drains a node.
pub(in crate::world) fn is_service_input(input: &Input) -> bool {
    matches!(
        input,
        Input::Update(_)
            | Input::Scale { .. }
            | Input::Drain(_)
            | Input::Uncordon(_)
            | Input::Down(_)
            | Input::Up(_)
    )
}

impl World {
    /// Handles a container-related `input`. Returns `false` for any other input.
    pub(in crate::world) fn on_service_input(
        &mut self,
        input: &Input,
        sink: &mut AnySink<'_>,
    ) -> bool {
        if !is_service_input(input) {
            return false;
        }
        let requested = self.control_plane.requested_ledger();
        if let Some(change) =
            self.containers.command_for_input(input, &requested, &self.workers, &self.setup)
        {
            if let ContainerCommand::Cordon { node, drain, .. } = change {
                self.extensions.set_drained_by_operator(node, drain);
            }
            self.propose_for_input(Command::Container(change), None, sink);
        }
        true
    }

    /// Checks whether a container-related `input` would be accepted. Returns `None` for any other
    /// input.
    pub(in crate::world) fn check_service_input(
        &self,
        input: &Input,
    ) -> Option<Result<(), Message>> {
        if !is_service_input(input) {
            return None;
        }
        // The operator's drain outlasts the autoscaler's, so it is not redundant.
        if let Input::Drain(name) = input
            && let Ok(node) = self.workers.node_by_name(name)
            && !self.workers[node].removed
            && self.extensions.may_recall(node)
        {
            return Some(Ok(()));
        }

        let recorded = self.control_plane.ledger();
        let requested = self.control_plane.requested_ledger();
        self.containers.check_input(input, recorded, &requested, &self.workers, &self.setup)
    }
}

impl Services {
    /// Checks a container-related `input`. It is redundant only if the `recorded` ledger has the
    /// state that it asks for, and the pending requests, which lead to `requested`, keep that state.
    fn check_input(
        &self,
        input: &Input,
        recorded: &Ledger,
        requested: &Ledger,
        workers: &Workers,
        setup: &Setup,
    ) -> Option<Result<(), Message>> {
        let ledgers = [recorded, requested];
        let verdict = match input {
            Input::Update(rollout) => setup
                .service_by_name(&rollout.service)
                .and_then(|service| self.check_update(service, setup)),
            Input::Scale { service, replicas } => {
                setup.service_by_name(service).and_then(|service| {
                    let others = requested.containers().services().iter().enumerate();
                    let others = others.filter(|(index, _)| *index != service.index());
                    let others: usize = others.map(|(_, other)| usize::from(other.replicas)).sum();
                    if setup.services[service.index()].is_daemon() {
                        Err(message!(
                            "it has one container on each node that takes it",
                            "它在每个可用节点上各有一个容器"
                        ))
                    } else if ledgers.iter().all(|ledger| {
                        ledger.containers().services()[service.index()].replicas == *replicas
                    }) {
                        Err(message!(
                            "it has {replicas} containers already",
                            "它已经有 {replicas} 个容器"
                        ))
                    } else if others + usize::from(*replicas) > SCENARIO_CONTAINERS_MAX {
                        Err(message!(
                            "more than {SCENARIO_CONTAINERS_MAX} containers in all",
                            "容器总数超过 {SCENARIO_CONTAINERS_MAX}"
                        ))
                    } else {
                        Ok(())
                    }
                })
            }
            Input::Drain(name) | Input::Uncordon(name) => {
                workers.node_by_name(name).and_then(|node| {
                    let drain = matches!(input, Input::Drain(_));
                    if workers[node].removed {
                        Err(message!("{name} was taken out of service", "{name} 已被移除"))
                    } else if ledgers.iter().any(|ledger| ledger.node(node).cordoned != drain) {
                        Ok(())
                    } else if drain {
                        Err(message!("{name} is being drained already", "{name} 已经在排空"))
                    } else {
                        Err(message!("{name} is not drained", "{name} 没有在排空"))
                    }
                })
            }
            Input::Down(_) | Input::Up(_) => {
                let up = matches!(input, Input::Up(_));
                if self.is_empty() {
                    Err(message!("there are no services", "没有服务"))
                } else if ledgers.iter().any(|ledger| ledger.containers().is_down() == up) {
                    Ok(())
                } else if up {
                    Err(message!("services run already", "服务已经在运行"))
                } else {
                    Err(message!("services are stopped already", "服务已经停止"))
                }
            }
            _ => return None,
        };
        Some(verdict)
    }

    fn check_update(&self, service: ServiceId, setup: &Setup) -> Result<(), Message> {
        let service_setup = &setup.services[service.index()];
        if service_setup.is_job() {
            Err(message!(
                "{} is a job: its containers run once",
                "{} 是作业：它的容器只运行一次",
                service_setup.spec.name
            ))
        } else if self.versions.iter().map(Vec::len).sum::<usize>() >= MAX_VERSIONS {
            Err(message!("more than {MAX_VERSIONS} versions", "版本超过 {MAX_VERSIONS} 个"))
        } else {
            Ok(())
        }
    }

    /// Returns the command that carries out `input`, if that is a valid input about containers.
    fn command_for_input(
        &mut self,
        input: &Input,
        requested: &Ledger,
        workers: &Workers,
        setup: &Setup,
    ) -> Option<ContainerCommand> {
        let request_number = self.last_request_number + 1;
        let change = match input {
            Input::Update(Rollout { service, image, fails }) => {
                let service = setup.service_by_name(service).ok()?;
                let version = self.build_version(image, fails.as_ref()).ok()?;
                ContainerCommand::Update {
                    service,
                    version: self.number_version(service, version, requested.containers()),
                    order: request_number,
                }
            }
            Input::Scale { service, replicas } => {
                let service = setup.service_by_name(service).ok()?;
                ContainerCommand::Scale { service, replicas: *replicas, order: request_number }
            }
            Input::Drain(name) | Input::Uncordon(name) => {
                let node = workers.node_by_name(name).ok()?;
                ContainerCommand::Cordon {
                    node,
                    drain: matches!(input, Input::Drain(_)),
                    order: request_number,
                }
            }
            Input::Down(_) | Input::Up(_) => {
                // Stop all containers, or start the services again.
                ContainerCommand::Power { up: matches!(input, Input::Up(_)), order: request_number }
            }
            _ => return None,
        };

        self.last_request_number = request_number;
        Some(change)
    }
}
