//! The caption and the text description of the autoscaling picture. The caption is the first
//! applicable one of several candidates.

use super::cards::{deviation_reason, metric_name};
use super::model::{AutoscaleModel, Scaler, format_delay};
use crate::frame::Frame;
use crate::numbers::{format_seconds, format_trimmed};
use crate::pictures::balance::captions::with_rejections;
use crate::text::{Lang, Text};
use crate::wording::caption::StageCaption;
use crate::wording::format_replicas;
use crate::wording::past::{dated, past_sentence};
use crate::wording::unfinished_work::unfinished_sentence;
use switchyard_api::trace::{Event, EventKind, ResilienceEvent, RetirementReason, ScalingEvent};
use switchyard_api::view::{ContainerStatus, ContainerView, ServiceView};
use switchyard_diagram::svg::Font;

/// The time for which a node event stays in the caption, in microseconds.
const CAPTION_MICROS: u64 = 20_000_000;
/// The maximum number of recent events that are searched for a node event.
const LOOK_BACK: usize = 2_000;

/// Returns the caption for the stage (the animated picture of the run).
pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let session = frame.session();
    let model = AutoscaleModel::new(frame, &session, lang);
    // The cluster's caption follows the order in which services start and stop.
    if model.scenario.stops_services_in_order() && model.elastic.is_none() {
        return crate::wording::caption::caption(frame, lang);
    }

    let has_run_ended = frame.view.over;
    if has_run_ended {
        return final_caption(&model);
    }
    let candidates = [
        no_leader_caption,
        no_capacity_caption,
        node_event_caption,
        rollout_caption,
        failure_caption,
        scaling_caption,
    ];
    let selected = candidates
        .into_iter()
        .find_map(|candidate: fn(&AutoscaleModel) -> Option<StageCaption>| candidate(&model));
    selected
        .unwrap_or_else(|| StageCaption { text: steady_text(&model), detail: cost_text(&model) })
}

pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let session = frame.session();
    let model = AutoscaleModel::new(frame, &session, lang);
    let nodes = model.nodes().take(16).map(|node| {
        let containers =
            || frame.view.containers.iter().filter(|container| container.node == Some(node.id));
        let ready =
            containers().filter(|container| container.status == ContainerStatus::Ready).count();
        lang.translate_with(
            Text::AutoscaleNode,
            &[&node.name, &containers().count().to_string(), &ready.to_string()],
        )
    });
    let captions = [scaling_caption(&model), rollout_caption(&model), failure_caption(&model)]
        .into_iter()
        .flatten();
    let sentences = [steady_text(&model)]
        .into_iter()
        .chain(captions.flat_map(|caption| [caption.text, caption.detail]))
        .chain(nodes);
    sentences
        .chain([ordered_nodes_text(&model), cost_text(&model)])
        .filter(|sentence| !sentence.is_empty())
        .collect()
}

/// Truncates `name` so that it leaves space for the rest of its sentence.
fn shorten(name: &str) -> String {
    Font::plain(10.0).truncate(name, 110.0)
}

fn fill_text(model: &AutoscaleModel, text: Text, values: &[&dyn ToString]) -> String {
    let values: Vec<_> = values.iter().map(|value| value.to_string()).collect();
    model.lang.translate_with(text, &values.iter().map(String::as_str).collect::<Vec<_>>())
}

fn steady_text(model: &AutoscaleModel) -> String {
    let [ready, desired] = model.frame.view.readiness();
    fill_text(model, Text::AutoscaleSteady, &[&ready, &desired, &model.nodes().count()])
}

fn cost_text(model: &AutoscaleModel) -> String {
    // `elastic` is the state of autoscaling and billing, if the run has any.
    let bill = model.elastic.and_then(|elastic| elastic.bill.total);
    let (Some(bill), Some(price)) = (bill, model.price_label()) else { return String::new() };
    fill_text(model, Text::AutoscaleCosts, &[&price, &model.format_money(bill)])
}

fn ordered_nodes_text(model: &AutoscaleModel) -> String {
    let orders = model.world.provisioning_nodes();
    let Some((pool, due)) = orders.iter().min_by_key(|(_, due)| *due) else { return String::new() };
    fill_text(
        model,
        Text::AutoscaleOrdered,
        &[&orders.len(), &shorten(&model.scenario.pools()[*pool].name), &model.countdown(*due)],
    )
}

/// Describes the requests that were lost, and the latency of the others.
fn requests_text(model: &AutoscaleModel) -> Option<String> {
    let metrics = &model.frame.view.metrics;
    let clients = metrics.clients();
    let latency = match metrics.p99() {
        Some(p99) if clients.is_none_or(|clients| clients.answered > 0) => {
            fill_text(model, Text::AutoscaleResultLatency, &[&format_seconds(p99)])
        }
        _ => String::new(),
    };
    let text = match clients {
        Some(clients) if clients.failed > 0 => fill_text(
            model,
            Text::AutoscaleResultFailed,
            &[&latency, &clients.failed, &clients.requests],
        ),
        Some(_) => latency,
        None => with_rejections(model.frame, model.lang, latency),
    };
    (!text.is_empty()).then(|| text.trim_end().to_owned())
}

fn final_caption(model: &AutoscaleModel) -> StageCaption {
    let view = &model.frame.view;
    let tally = model.frame.view.container_tally;
    let stuck = model.world.progress().unfinished.filter(|unfinished| unfinished.stuck > 0);
    let detail =
        stuck.map(|stuck| unfinished_sentence(model.lang, &stuck)).or_else(|| requests_text(model));

    let Some(elastic) = model.elastic else {
        let updated: usize =
            view.services.iter().map(|service| updated_ready_count(model, service)).sum();
        let [ready, desired] = view.readiness();
        let summary = fill_text(
            model,
            Text::AutoscaleResultServices,
            &[&ready, &desired, &updated, &tally.restarts],
        );
        return StageCaption { text: summary, detail: detail.unwrap_or_default() };
    };

    let bill = elastic.bill.total.map(|total| model.format_money(total));
    let summary = if let Some(autoscaler) = elastic.autoscalers.first() {
        let name = shorten(&autoscaler.name);
        let peak = format_replicas(model.lang, autoscaler.peak.into());
        let reversals = autoscaler.reversals;
        match bill {
            Some(bill) => {
                fill_text(model, Text::AutoscaleResult, &[&name, &peak, &reversals, &bill])
            }
            None => fill_text(model, Text::AutoscaleResultUnpriced, &[&name, &peak, &reversals]),
        }
    } else {
        let hours = format_trimmed(elastic.bill.node_hours, 2);
        let pools = elastic.pools.unwrap_or_default();
        let [replaced, reclaimed] = [pools.replaced, pools.reclaimed];
        match bill {
            Some(bill) => fill_text(
                model,
                Text::AutoscaleResultPools,
                &[&bill, &hours, &replaced, &reclaimed],
            ),
            None => fill_text(
                model,
                Text::AutoscaleResultPoolsUnpriced,
                &[&hours, &replaced, &reclaimed],
            ),
        }
    };
    StageCaption { text: summary, detail: detail.unwrap_or_else(|| steady_text(model)) }
}

fn no_leader_caption(model: &AutoscaleModel) -> Option<StageCaption> {
    let is_leaderless = !model.frame.view.control.is_empty() && model.frame.leader().is_none();
    is_leaderless.then(|| StageCaption {
        text: model.lang.translate(Text::AutoscaleNoLeader).to_owned(),
        detail: steady_text(model),
    })
}

fn no_capacity_caption(model: &AutoscaleModel) -> Option<StageCaption> {
    let view = &model.frame.view;
    let tally = model.frame.view.container_tally;
    // `ruled_out` lists the reasons why nodes rejected a container.
    let unplaced = view.containers.iter().find(|container| !container.ruled_out.is_empty())?;
    let summary = fill_text(
        model,
        Text::AutoscaleFitsNowhere,
        &[&tally.ready, &tally.desired, &shorten(&unplaced.name)],
    );
    Some(StageCaption { text: summary, detail: ordered_nodes_text(model) })
}

/// Returns a caption about a spot node with a termination notice, or else about the latest node
/// that was recently added, retired, removed or ordered as a replacement.
fn node_event_caption(model: &AutoscaleModel) -> Option<StageCaption> {
    let frame = model.frame;
    let trace = model.frame.trace();
    let next_event = frame.view.next;
    let recent = || {
        trace
            .until(next_event)
            .rev()
            .take(LOOK_BACK)
            .take_while(|it| frame.view.now.since(it.at).0 <= CAPTION_MICROS)
    };
    let describe_event = |event: &Event| {
        let (text, node) = match &event.kind {
            EventKind::NodeAdded { node } => (Text::AutoscaleNodeJoined, node),
            EventKind::NodeRemoved { node } => (Text::AutoscaleNodeLeft, node),
            EventKind::Resilience(incident) => {
                let ResilienceEvent::Elastic(adjustment) = &**incident else { return None };
                if let ScalingEvent::ReplacementOrdered { replaces, .. } = adjustment {
                    return Some(model.lang.translate_count(
                        (*replaces).into(),
                        Text::AutoscaleReplacesOne,
                        Text::AutoscaleReplaces,
                    ));
                }
                let is_notable = matches!(adjustment, ScalingEvent::NodeRetiring { .. });
                return is_notable.then(|| past_sentence(frame, model.lang, event));
            }
            _ => return None,
        };
        let price = model.price_label();
        let text = match text {
            Text::AutoscaleNodeJoined if price.is_none() => Text::AutoscaleNodeJoinedUnpriced,
            Text::AutoscaleNodeLeft if price.is_none() => Text::AutoscaleNodeLeftUnpriced,
            _ => text,
        };
        let name = frame.node_name(*node);
        Some(fill_text(model, text, &[&shorten(&name), &price.unwrap_or_default()]))
    };

    let noticed = model
        .world
        .retiring_nodes()
        .into_iter()
        .find(|(_, retirement)| *retirement == RetirementReason::SpotNotice);
    let notice = noticed.map(|(node, _)| {
        fill_text(model, Text::AutoscaleSpotReclaimed, &[&shorten(&frame.node_name(node))])
    });

    let summary = match notice {
        Some(notice) => notice,
        None if model.elastic.is_some() => {
            recent().find_map(|event| Some(dated(model.lang, event.at, &describe_event(event)?)))?
        }
        None => return None,
    };
    Some(StageCaption {
        text: summary,
        detail: Some(ordered_nodes_text(model))
            .filter(|detail| !detail.is_empty())
            .unwrap_or_else(|| steady_text(model)),
    })
}

fn updated_ready_count(model: &AutoscaleModel, service: &ServiceView) -> usize {
    let is_new = |it: &&ContainerView| it.service == service.id && it.version == service.version;
    model
        .frame
        .view
        .containers
        .iter()
        .filter(is_new)
        .filter(|it| it.status == ContainerStatus::Ready)
        .count()
}

fn rollout_caption(model: &AutoscaleModel) -> Option<StageCaption> {
    let view = &model.frame.view;
    let is_old = |it: &&ContainerView| {
        model.frame.service(it.service).is_some_and(|service| service.version != it.version)
    };
    let service = model.frame.service(view.containers.iter().find(is_old)?.service)?;
    let old = view.containers.iter().filter(is_old).filter(|it| it.service == service.id).count();
    let ready = updated_ready_count(model, service);
    let [max_total, min_ready] = model.rollout_bounds(service);
    let summary = fill_text(
        model,
        Text::AutoscaleRolling,
        &[&shorten(&service.image), &ready, &service.desired, &old],
    );
    let explanation = || fill_text(model, Text::AutoscaleRollingWhy, &[&max_total, &min_ready]);
    Some(StageCaption {
        text: summary,
        detail: failure_caption(model).map_or_else(explanation, |caption| caption.text),
    })
}

fn failure_caption(model: &AutoscaleModel) -> Option<StageCaption> {
    let containers = || model.frame.view.containers.iter();
    if let Some(hung) =
        containers().find(|it| it.status == ContainerStatus::Ready && it.failed_checks > 0)
    {
        let summary = fill_text(
            model,
            Text::AutoscaleHealthChecksFailed,
            &[&shorten(&hung.name), &hung.failed_checks],
        );
        return Some(StageCaption { text: summary, detail: steady_text(model) });
    }
    let (failed, due) = containers()
        .filter(|it| it.status == ContainerStatus::BackingOff)
        .find_map(|it| Some((it, it.due?)))?;
    let longest = format_delay(model.scenario.services.get(failed.service.index())?.restart.max);
    Some(StageCaption {
        text: fill_text(
            model,
            Text::AutoscaleCrashLoop,
            &[&shorten(&failed.name), &model.countdown(due)],
        ),
        detail: fill_text(model, Text::AutoscaleBackOffWhy, &[&failed.restarts, &longest]),
    })
}

fn scaling_caption(model: &AutoscaleModel) -> Option<StageCaption> {
    let lang = model.lang;
    let scaler @ Scaler { spec, service, decision } = model.scaler?;
    let Some(decision) = decision else {
        let summary = fill_text(
            model,
            Text::AutoscaleNotYetMeasured,
            &[&service.ready, &service.desired, &format_delay(spec.every)],
        );
        return Some(StageCaption { text: summary, detail: cost_text(model) });
    };

    let (from, to) = decision.replicas();
    let text = match to.cmp(&from) {
        std::cmp::Ordering::Greater => Text::AutoscaleUp,
        std::cmp::Ordering::Less => Text::AutoscaleDown,
        std::cmp::Ordering::Equal => Text::AutoscaleKeepsReplicas,
    };

    let (_, measured_value) = decision.measured();
    let [value, target] =
        [measured_value, spec.target].map(|amount| scaler.format_metric(lang, amount));
    let mut detail = fill_text(
        model,
        Text::AutoscaleMeasured,
        &[&value, &target, &decision.replicas_by_metric(), &lang.translate(metric_name(scaler))],
    );
    if let Some(reason) = deviation_reason(lang, scaler, decision) {
        detail += &lang.translate_with(Text::AutoscaleExtraClause, &[&reason]);
    }
    detail += lang.translate(Text::FullStop);

    let warming =
        model.frame.view.containers.iter().filter(|container| model.is_warming(container)).count();
    if warming > 0 {
        detail += " ";
        detail += &fill_text(model, Text::AutoscaleWarmNote, &[&warming]);
    }

    let replicas = format_replicas(lang, to.into());
    let summary =
        fill_text(model, text, &[&shorten(&service.name), &from, &replicas, &service.ready]);
    let text = if from == to { summary } else { dated(lang, decision.at(), &summary) };
    Some(StageCaption { text, detail })
}
