//! The diagram of the builder, the editor for a multi-tier system: the clients, a card for each
//! tier with its current queues and workers, and wires for the calls between them.

use super::controls::Form;
use crate::browser;
use crate::state::builder::{BuildRequest, BuilderState, SystemPart};
use crate::state::{Command, Scene};
use switchyard::consensus::Consensus;
use switchyard::scenario::SourceAdditions;
use switchyard::view::{Health, WorkerView};
use switchyard_picture::builder::{
    Column, DistributionForm, Edit, Slot, TierLoad, Wire, format_load, layout_columns,
};
use switchyard_picture::numbers::{format_decimal, format_duration, format_percent};
use switchyard_picture::text::{Text, policy_name};
use yew::{Callback, Html, MouseEvent, classes, html};

/// Maximum number of replica rows on a card.
const ROWS_MAX: usize = 6;
/// Maximum number of workers drawn as dots in a row.
const DOTS_MAX: usize = 8;
/// Maximum number of waiting tasks drawn in a row.
const QUEUE_MAX: usize = 6;
/// Maximum number of columns at which every tier that is alone in its column is expanded to show
/// replica rows. With more columns, such a tier is only expanded while selected.
const WIDE_COLUMNS_MAX: usize = 2;

#[derive(Clone, Copy)]
struct Diagram<'a> {
    /// The page's state (`scene`) and the system being edited.
    form: Form<'a>,
    selected: SystemPart,
    load: &'a TierLoad,
}

pub(super) fn diagram(scene: &Scene, state: &BuilderState, load: &TierLoad) -> Html {
    let diagram =
        Diagram { form: Form { scene, system: &state.system }, selected: state.selected, load };
    let columns = layout_columns(&state.system);
    html! {
        <div class="builder-diagram" data-testid="build-tiers">
            <div class="builder-column builder-first">{ diagram.clients() }{ diagram.control_plane() }</div>
            { for columns.iter().map(|column| diagram.column(column, columns.len() <= WIDE_COLUMNS_MAX)) }
        </div>
    }
}

/// Returns the CSS for a wire's width, from 3 px at a `weight` of 0 to 14 px at 1.
fn wire_width(weight: f64) -> String {
    format!("--width:{}px", format_decimal(3.0 + 11.0 * weight, 0))
}

impl Diagram<'_> {
    /// Renders a card's title as a button that covers the card and selects it.
    fn title(self, part: SystemPart, id: String, name: &str) -> Html {
        let select =
            self.form.scene.command_callback::<()>(Command::Build(BuildRequest::Select(part)));
        let onclick = Callback::from(move |event: MouseEvent| {
            select.emit(());
            // A `detail` of 0 means keyboard activation. Move the focus to the controls, which are
            // many tab stops away.
            if event.detail() == 0 {
                browser::focus_soon("builder-side".to_owned());
            }
        });
        html! { <button class="builder-title" data-testid={id} aria-pressed={(self.selected == part).to_string()} {onclick}>{ name }</button> }
    }

    fn clients(self) -> Html {
        let Form { scene, system } = self.form;
        // A source is an entry of the scenario's workload, given by index. Requests enter the
        // system at the entry sources.
        let rate: f64 =
            system.entry_sources().filter_map(|source| system.arrival_rate(source)).sum();
        let arrival_distribution =
            system.entry_sources().find_map(|source| DistributionForm::arrivals(system, source));
        // The tasks that the scenario lists one by one instead of generating them.
        let listed_tasks = system.listed_task_counts.iter().sum::<usize>();
        html! {
            <div class="builder-card builder-clients">
                { self.title(SystemPart::Clients, "build-clients".to_owned(), scene.translate(Text::BuildClients)) }
                if let Some(arrival_distribution) = arrival_distribution { <b>{ format_load(rate) }</b><small>{ arrival_distribution.name(scene.ui.lang) }</small> }
                if listed_tasks > 0 { <small>{ scene.translate_with(Text::BuildTaskCount, &[&listed_tasks.to_string()]) }</small> }
            </div>
        }
    }

    fn control_plane(self) -> Html {
        let Form { scene, system } = self.form;
        let policy =
            system.scenario().control.as_ref().filter(|_| system.scenario().is_replicated());
        html! {
            <div class="builder-card builder-control">
                { self.title(SystemPart::Control, "build-control".to_owned(), scene.translate(Text::ControlPlane)) }
                if let Some(policy) = policy {
                    <small>{ format!("{} × {}", policy_name::<Consensus>(scene.ui.lang, policy.entry()), scene.frame.view.control.len()) }</small>
                    <small>{ scene.frame.leader().map_or("—".to_owned(), |leader| scene.translate_with(Text::BuildLeader, &[&scene.frame.replica_name(leader.id)])) }</small>
                }
            </div>
        }
    }

    fn column(self, column: &Column, is_wide: bool) -> Html {
        let is_expanded = matches!(column.slots[..], [Slot::Tier(index)] if is_wide || self.selected == SystemPart::Tier(index));
        let path = |wire: &Wire| {
            let [from, to] = wire.ends.map(|end| format_decimal(end * 100.0, 1));
            html! { <path d={format!("M0 {from}C35 {from} 25 {to} 60 {to}H100")} ~style={wire_width(wire.weight)} /> }
        };
        let slot = |slot: &Slot| match *slot {
            Slot::Tier(index) => self.tier(index, is_expanded),
            // A wire that passes through this column.
            Slot::Passing(weight) => {
                html! { <div class="builder-passing" ~style={wire_width(weight)}></div> }
            }
        };
        // Label only the first wire into each card, because the labels would overlap. `ends[1]` is
        // the vertical position of a wire's target.
        let is_first = |(index, wire): &(usize, &Wire)| {
            column.wires[..*index].iter().all(|earlier| earlier.ends[1] != wire.ends[1])
        };
        html! {
            <>
                <div class="builder-wires">
                    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true"><g>{ for column.wires.iter().map(path) }</g></svg>
                    { for column.wires.iter().enumerate().filter(is_first).map(|(_, wire)| self.wire_overlay(wire)) }
                </div>
                <div class={classes!("builder-column", is_expanded.then_some("alone"))}>{ for column.slots.iter().map(slot) }</div>
            </>
        }
    }

    /// Renders the label of a call, or the button that inserts a tier between the clients and the
    /// tier that they call.
    fn wire_overlay(self, wire: &Wire) -> Html {
        let Form { system, .. } = self.form;
        let label = wire.label.map(|(rate, probability)| {
            let share = (probability < 1.0).then(|| format!("{} %", format_percent(probability)));
            html! { <small>{ share.or(rate.map(format_load)) }</small> }
        });
        let entry = wire.entry_source.filter(|source| system.arrival_rate(*source).is_some());
        let add = entry.map(|source| {
            self.add_button(Text::BuildAddUpstream, source, Edit::AddUpstream(source))
        });
        html! { <div ~style={format!("--at:{}%", format_decimal(wire.ends[1] * 100.0, 1))}>{ for label }{ for add }</div> }
    }

    fn add_button(self, text: Text, source: usize, edit: Edit) -> Html {
        let Form { scene, system } = self.form;
        let class = &system.scenario().workload[source].class;
        let name = scene.translate_with(text, &[class]);
        let side = if text == Text::BuildAddDownstream { "behind" } else { "before" };
        html! {
            <button class="builder-add" data-testid={format!("add-{side}-{class}")} title={name.clone()} aria-label={name} onclick={self.form.apply_on_event(edit)}>{ "+" }</button>
        }
    }

    /// Renders the card of a tier, with a row per replica if `is_expanded` and a single summary row
    /// otherwise.
    fn tier(self, index: usize, is_expanded: bool) -> Html {
        let Form { scene, system } = self.form;
        let tier = &system.tiers[index];
        let view = &scene.frame.view;
        let replicas = tier.replicas(view).collect::<Vec<_>>();
        let utilisation = self.load.utilisations[index];
        let is_bottleneck = self.load.bottleneck() == Some(index);
        let first_source = tier.sources.first().copied();
        let added = system.config.additions.source(first_source.unwrap_or_default());
        let service_time = first_source
            .filter(|_| tier.sources.len() == 1)
            .and_then(|source| system.scenario().workload[source].service.as_ref());
        let waiting = system.waiting_count(tier, &scene.frame);
        let is_off = |worker: &WorkerView| {
            tier.autoscaler.is_some()
                && view.containers.iter().all(|container| container.node != Some(worker.id))
        };
        // A stage is a group of downstream calls that start together.
        let makes_calls =
            first_source.is_some_and(|source| !system.graph.stages[source].is_empty());
        html! {
            <div class={classes!("builder-slot", makes_calls.then_some("calling"))}>
                <div class={classes!("builder-card", is_bottleneck.then_some("limiting"))} data-testid={format!("tier-{}", tier.name)}>
                    <div class="builder-head">
                        { self.title(SystemPart::Tier(index), format!("select-{}", tier.name), &tier.name) }
                        if is_bottleneck && is_expanded { <em>{ scene.translate(Text::BuildBottleneck) }</em> }
                        <span>{ scene.translate_with(Text::BuildBusy, &[&format_percent(utilisation)]) }</span>
                    </div>
                    <div class="builder-meter"><i ~style={format!("width:{}%", format_percent(utilisation.min(1.0)))}></i></div>
                    if is_expanded {
                        <div class="builder-replicas">{ for replicas.iter().take(ROWS_MAX).map(|worker| self.replica(worker, added, is_off(worker))) }</div>
                    }
                    <div class="builder-foot">
                        <small>{ scene.translate_with(Text::BuildWaiting, &[&waiting.to_string()]) }</small>
                        if !is_expanded {
                            { dots(&replicas, added) }
                        } else if replicas.len() > ROWS_MAX {
                            <small>{ scene.translate_with(Text::BuildMore, &[&(replicas.len() - ROWS_MAX).to_string()]) }</small>
                        } else if is_held_during_calls(added) {
                            <small class="builder-dots"><i class="held"></i>{ scene.translate(Text::BuildBlockedOnCall) }</small>
                        }
                        if let Some(service_time) = service_time { <small class="builder-each">{ scene.translate_with(Text::BuildTimePerRequest, &[&format_duration(service_time.mean())]) }</small> }
                    </div>
                    { for first_source.map(|source| self.add_button(Text::BuildAddDownstream, source, Edit::AddDownstream(source))) }
                </div>
            </div>
        }
    }

    fn replica(self, worker: &WorkerView, added: &SourceAdditions, is_off: bool) -> Html {
        let state = match worker.health {
            Health::Crashed => Some(Text::BuildDown),
            Health::Paused => Some(Text::BuildPaused),
            Health::Slow => Some(Text::BuildSlowed),
            Health::Removed => Some(Text::BuildOff),
            Health::Up => is_off.then_some(Text::BuildOff),
        };
        let waiting = worker.queue.length;
        let utilisation = self.load.workers.get(worker.id.index()).copied().flatten();
        html! {
            <div class={classes!("builder-replica", (worker.health != Health::Up).then_some("faulty"))}>
                <b>{ &worker.name }</b>
                <span class="builder-queue">
                    if waiting > QUEUE_MAX {
                        <small>{ waiting }</small><i class="taken"></i>
                    } else {
                        { for (0..QUEUE_MAX).rev().map(|i| html! { <i class={(i < waiting).then_some("taken")}></i> }) }
                    }
                </span>
                { dots(&[worker], added) }
                if let Some(text) = state { <small>{ self.form.scene.translate(text) }</small> } else { <span>{ utilisation.map(|share| format!("CPU {} %", format_percent(share))) }</span> }
            </div>
        }
    }
}

/// Returns whether a request with these keys keeps its worker while it waits for its calls.
fn is_held_during_calls(added: &SourceAdditions) -> bool {
    added.holds_worker || added.threads.is_some()
}

/// Renders a dot for each worker of `replicas`: working, blocked on a downstream call, or idle.
/// More than `DOTS_MAX` workers are shown as a count.
fn dots(replicas: &[&WorkerView], added: &SourceAdditions) -> Html {
    let running = || replicas.iter().flat_map(|worker| &worker.running);
    // Without `threads`, a replica has one worker per CPU, which is resource 0.
    let size =
        |worker: &&WorkerView| added.threads.unwrap_or(worker.capacity[0].ceil() as u32) as usize;
    let total = replicas.iter().map(size).sum::<usize>();
    let working = running().filter(|task| !task.remaining.is_zero()).count();
    let busy = if is_held_during_calls(added) { running().count() } else { working };
    let class = |i: usize| (i < busy).then_some(if i < working { "taken" } else { "held" });
    html! {
        <span class="builder-dots">
            if total > DOTS_MAX { <i class="taken"></i><small>{ format!("{busy}/{total}") }</small> } else { { for (0..total).map(|i| html! { <i class={class(i)}></i> }) } }
        </span>
    }
}
