//! The inspector of a worker: status, actions, running and waiting tasks, and its last decisions.

use super::container::container_rows;
use super::decision_card;
use super::parts::{action_buttons, heading, node_actions, property_row, task_list};
use crate::state::Scene;
use switchyard_api::ids::{NodeId, Seq};
use switchyard_api::trace::EventKind;
use switchyard_api::view::{Health, TaskView, WorkerView};
use switchyard_view::layout::card::health_names;
use switchyard_view::numbers::{format_percent, format_trimmed};
use switchyard_view::text::Text;
use yew::{Html, html};

/// Number of recent events that are searched for decisions about the worker.
const SEARCHED_EVENTS_MAX: u64 = 3_000;
/// Maximum number of decisions shown.
const DECISIONS_MAX: usize = 2;
/// Maximum number of actions shown outside the collapsed section.
const MAIN_ACTIONS_MAX: usize = 3;

/// Renders the inspector for the worker `id`. `scene` holds the current frame of the run and the UI
/// state.
pub(super) fn worker(scene: &Scene, id: NodeId) -> Html {
    let Some(worker) = scene.frame.worker(id) else { return html! {} };
    let health = health_names(worker.health).1;
    let flags =
        [(worker.suspected, Text::Suspected), (worker.cordoned, Text::Draining)].into_iter();
    let flags = flags.filter(|(is_set, _)| *is_set).map(|(_, label)| scene.translate(label));
    let health =
        std::iter::once(scene.translate(health)).chain(flags).collect::<Vec<_>>().join(" · ");

    let mut action_keys: Vec<&'static str> = match worker.health {
        Health::Up => vec!["crash", "freeze", "isolate", "slow", "impair", "remove"],
        Health::Slow => vec!["crash", "freeze", "full-speed", "isolate", "impair", "remove"],
        Health::Paused => vec!["crash", "resume", "isolate", "remove"],
        Health::Crashed => vec!["restart", "remove"],
        Health::Removed => vec![],
    };
    if !scene.frame.view.services.is_empty() && worker.health != Health::Removed {
        action_keys.push(if worker.cordoned { "uncordon" } else { "drain" });
    }
    let has_results_on_disk = worker.results > 0;
    if has_results_on_disk {
        action_keys.push("corrupt-results");
    }
    let (main, others) = action_keys.split_at(action_keys.len().min(MAIN_ACTIONS_MAX));

    let containers: Vec<_> =
        scene.frame.view.containers.iter().filter(|container| container.node == Some(id)).collect();
    let has_task_classes = !scene.frame.view.classes.is_empty();
    // A container is protected if its disruption budget forbids its eviction.
    let blocked_evictions: Vec<_> =
        scene.frame.view.protected.iter().filter(|blocked| blocked.node == id).collect();

    html! {
        <>
            { heading(&worker.name, &health) }
            { node_actions(scene, main, (!others.is_empty()).then(|| action_buttons(scene, others))) }
            { status_section(scene, worker) }
            if !blocked_evictions.is_empty() {
                <section>
                    <h3>{ scene.translate(Text::DrainWaits) }</h3>
                    { for blocked_evictions.iter().map(|blocked| {
                        let name = scene.frame.container_name(blocked.container);
                        let counts = [blocked.ready.to_string(), blocked.must_stay.to_string()];
                        html! { <p key={blocked.container.0}>{ scene.translate_with(Text::BlockedBy, &[&name, &counts[0], &counts[1]]) }</p> }
                    }) }
                </section>
            }
            if !containers.is_empty() {
                <section>
                    <h3>{ scene.translate(Text::Containers) }</h3>
                    { container_rows(scene, &containers, true) }
                </section>
            }
            if has_task_classes {
                <section>
                    <h3>{ scene.translate(Text::RunningNow) }</h3>
                    { task_list(scene, &worker.running, worker.running.len()) }
                </section>
                <section>
                    <h3>{ scene.translate(Text::WaitingHere) }</h3>
                    { task_list(scene, &worker.queue.tasks, worker.queue.length) }
                </section>
            }
            if !worker.queue.blocked.is_empty() {
                <section>
                    <h3>{ scene.translate(Text::DoingIo) }</h3>
                    { task_list(scene, &tasks_in_io(worker), worker.queue.blocked.len()) }
                </section>
            }
            <section>
                <h3>{ scene.translate(Text::Why) }</h3>
                { for decisions(scene, id).into_iter().map(|seq| decision_card::card(scene, seq)) }
            </section>
        </>
    }
}

fn tasks_in_io(worker: &WorkerView) -> Vec<TaskView> {
    worker.queue.blocked.iter().map(|blocked| blocked.task.clone()).collect()
}

fn status_section(scene: &Scene, worker: &WorkerView) -> Html {
    let speed_share_per_task = worker.part;
    // The resource indices are 0 for CPU, 1 for memory and 2 for disk.
    let amount = |resource: usize| {
        format!(
            "{} / {}",
            format_trimmed(worker.used[resource], 2),
            format_trimmed(worker.capacity[resource], 2)
        )
    };

    html! {
        <section>
            <h3>{ scene.translate(Text::State) }</h3>
            <dl class="facts">
                { property_row(scene.translate(Text::Utilisation), format!("{} %", format_percent(worker.utilisation))) }
                { property_row(scene.translate(Text::Cpu), amount(0)) }
                if worker.capacity[1] > 0.0 { { property_row(scene.translate(Text::Memory), amount(1)) } }
                if worker.capacity[2] > 0.0 { { property_row(scene.translate(Text::Disk), amount(2)) } }
                { property_row(scene.translate(Text::SpeedRow), format!("{}×", format_trimmed(worker.speed, 2))) }
                if speed_share_per_task < 1.0 {
                    { property_row(scene.translate(Text::SpeedPerTaskRow), format!("{} %", format_percent(speed_share_per_task))) }
                }
                { property_row(scene.translate(Text::Weight), worker.weight.to_string()) }
                if !worker.taints.is_empty() { { property_row(scene.translate(Text::TaintsRow), worker.taints.join(", ")) } }
                if !worker.region_name.is_empty() { { property_row(scene.translate(Text::Region), worker.region_name.clone()) } }
                { property_row(scene.translate(Text::FinishedHere), worker.finished.to_string()) }
                if worker.results > 0 { { property_row(scene.translate(Text::ResultsOnDisk), worker.results.to_string()) } }
                if worker.results_corrupted > 0 {
                    { property_row(scene.translate(Text::CorruptedResults), worker.results_corrupted.to_string()) }
                }
            </dl>
        </section>
    }
}

/// Returns the most recent decisions about the node `id`, newest first.
fn decisions(scene: &Scene, id: NodeId) -> Vec<Seq> {
    let session = scene.frame.session();
    let next_seq = scene.frame.view.next;
    let recent = session
        .trace()
        .since(Seq(next_seq.0.saturating_sub(SEARCHED_EVENTS_MAX)))
        .take_while(|event| event.seq < next_seq);
    let node_decisions = recent.filter(|event| {
        matches!(event.kind, EventKind::TaskAssigned { node, .. } | EventKind::TaskStarted { node, .. }
            | EventKind::TaskPreempted { node, .. } | EventKind::ContainerPlaced { node, .. } if node == id)
    });
    let seqs: Vec<_> = node_decisions.map(|event| event.seq).collect();
    seqs.into_iter().rev().take(DECISIONS_MAX).collect()
}
