//! The caption and the description. A caption is the first of several that applies, and says what is drawn.

use super::cards::{metric_name, reason};
use super::model::{Model, Scaler, format_delay};
use crate::frame::Frame;
use crate::numbers::{format_seconds, format_trimmed};
use crate::text::{Lang, Text, unfinished_sentence};
use crate::wording::caption::StageCaption;
use crate::wording::{format_replicas, headline};
use switchyard::trace::{Adjustment, Event, EventKind, Incident, Retirement};
use switchyard::view::{ContainerStatus, ContainerView, ServiceView};
use switchyard_diagram::svg::Font;

/// What happens to a node is news for so many microseconds, within so many events.
const CAPTION_MICROS: u64 = 20_000_000;
const LOOK_BACK: usize = 2_000;

pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let session = frame.session();
    let model = Model::new(frame, &session, lang);
    if frame.view.over {
        return result(&model);
    }
    let tellers =
        [no_leader, no_capacity_caption, node_event_caption, rollout_caption, failure_caption, scaling_caption];
    let told = tellers.into_iter().find_map(|tell: fn(&Model) -> Option<StageCaption>| tell(&model));
    told.unwrap_or_else(|| StageCaption { text: steady_text(&model), detail: cost_text(&model) })
}

pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let session = frame.session();
    let model = Model::new(frame, &session, lang);
    let nodes = model.nodes().take(16).map(|node| {
        let here = || frame.view.containers.iter().filter(|container| container.node == Some(node.id));
        let ready = here().filter(|container| container.status == ContainerStatus::Ready).count();
        lang.fill(Text::AutoscaleNode, &[&node.name, &here().count().to_string(), &ready.to_string()])
    });
    let stories = [scaling_caption(&model), rollout_caption(&model), failure_caption(&model)].into_iter().flatten();
    let all =
        [steady_text(&model)].into_iter().chain(stories.flat_map(|story| [story.text, story.detail])).chain(nodes);
    all.chain([ordered_nodes_text(&model), cost_text(&model)]).filter(|sentence| !sentence.is_empty()).collect()
}

/// A name that leaves room for its sentence.
fn shorten(name: &str) -> String {
    Font::plain(10.0).cut(name, 110.0)
}

fn fill_text(model: &Model, text: Text, values: &[&dyn ToString]) -> String {
    let values: Vec<_> = values.iter().map(|value| value.to_string()).collect();
    model.lang.fill(text, &values.iter().map(String::as_str).collect::<Vec<_>>())
}

fn steady_text(model: &Model) -> String {
    let tally = model.frame.view.container_tally;
    fill_text(model, Text::AutoscaleSteady, &[&tally.ready, &tally.desired, &model.nodes().count()])
}

fn cost_text(model: &Model) -> String {
    let bill = model.elastic.map(|elastic| model.format_money(elastic.bill.total));
    bill.map(|bill| fill_text(model, Text::AutoscaleCosts, &[&model.price_label(), &bill])).unwrap_or_default()
}

fn ordered_nodes_text(model: &Model) -> String {
    let orders = model.world.ordered_nodes();
    let Some((pool, due)) = orders.iter().min_by_key(|(_, due)| *due) else { return String::new() };
    fill_text(
        model,
        Text::AutoscaleOrdered,
        &[&orders.len(), &shorten(&model.scenario.pools()[*pool].name), &model.countdown(*due)],
    )
}

fn result(model: &Model) -> StageCaption {
    let view = &model.frame.view;
    let tally = model.frame.view.container_tally;
    let stuck = model.world.progress().unfinished.filter(|unfinished| unfinished.stuck > 0);
    let latency = || Some(fill_text(model, Text::AutoscaleResultLatency, &[&format_seconds(view.metrics.p99()?)]));
    let more = stuck.map(|stuck| unfinished_sentence(model.lang, &stuck)).or_else(latency);
    let Some(elastic) = model.elastic else {
        let updated: usize = view.services.iter().map(|service| updated_ready_count(model, service)).sum();
        let said =
            fill_text(model, Text::AutoscaleResultServices, &[&tally.ready, &tally.desired, &updated, &tally.restarts]);
        return StageCaption { text: said, detail: more.unwrap_or_default() };
    };
    let bill = model.format_money(elastic.bill.total);
    let pools = elastic.pools.unwrap_or_default();
    let said = match elastic.autoscalers.first() {
        Some(it) => {
            let peak = format_replicas(model.lang, it.peak.into());
            fill_text(model, Text::AutoscaleResult, &[&shorten(&it.name), &peak, &it.reversals, &bill])
        }
        None => {
            let hours = format_trimmed(elastic.bill.node_hours, 2);
            fill_text(model, Text::AutoscaleResultPools, &[&bill, &hours, &pools.replaced, &pools.reclaimed])
        }
    };
    StageCaption { text: said, detail: more.unwrap_or_else(|| steady_text(model)) }
}

fn no_leader(model: &Model) -> Option<StageCaption> {
    let is_leaderless = !model.frame.view.control.is_empty() && model.frame.leader().is_none();
    is_leaderless.then(|| StageCaption {
        text: model.lang.translate(Text::AutoscaleNoLeader).to_owned(),
        detail: steady_text(model),
    })
}

fn no_capacity_caption(model: &Model) -> Option<StageCaption> {
    let view = &model.frame.view;
    let tally = model.frame.view.container_tally;
    let unplaced_services = view.containers.iter().find(|container| !container.ruled_out.is_empty())?;
    let said = fill_text(
        model,
        Text::AutoscaleFitsNowhere,
        &[&tally.ready, &tally.desired, &shorten(&unplaced_services.name)],
    );
    Some(StageCaption { text: said, detail: ordered_nodes_text(model) })
}

/// A spot node that has its notice; else the last node that was ordered, came or went.
fn node_event_caption(model: &Model) -> Option<StageCaption> {
    let frame = model.frame;
    let trace = model.frame.trace();
    let recent = || {
        trace
            .until(frame.view.next)
            .rev()
            .take(LOOK_BACK)
            .take_while(|it| frame.view.now.since(it.at).0 <= CAPTION_MICROS)
    };
    let told = |event: &Event| {
        let (text, node) = match &event.kind {
            EventKind::NodeAdded { node } => (Text::AutoscaleJoined, node),
            EventKind::NodeRemoved { node } => (Text::AutoscaleLeft, node),
            EventKind::Resilience(incident) => {
                let Incident::Elastic(what) = &**incident else { return None };
                if let Adjustment::ReplacementOrdered { replaces, .. } = what {
                    return Some(model.lang.count(
                        (*replaces).into(),
                        Text::AutoscaleReplacesOne,
                        Text::AutoscaleReplaces,
                    ));
                }
                let is_news = matches!(what, Adjustment::NodeRetiring { .. });
                return is_news.then(|| headline(frame, model.lang, event));
            }
            _ => return None,
        };
        Some(fill_text(model, text, &[&shorten(&frame.node_name(*node)), &model.price_label()]))
    };
    let noticed = model.world.retiring_nodes().into_iter().find(|(_, why)| *why == Retirement::SpotNotice);
    let notice = noticed.map(|(node, _)| fill_text(model, Text::AutoscaleNoticed, &[&shorten(&frame.node_name(node))]));
    let said = notice.or_else(|| model.elastic.and_then(|_| recent().find_map(told)))?;
    Some(StageCaption {
        text: said,
        detail: Some(ordered_nodes_text(model)).filter(|more| !more.is_empty()).unwrap_or_else(|| steady_text(model)),
    })
}

fn updated_ready_count(model: &Model, service: &ServiceView) -> usize {
    let is_new = |it: &&ContainerView| it.service == service.id && it.version == service.version;
    model.frame.view.containers.iter().filter(is_new).filter(|it| it.status == ContainerStatus::Ready).count()
}

fn rollout_caption(model: &Model) -> Option<StageCaption> {
    let view = &model.frame.view;
    let is_old = |it: &&ContainerView| model.frame.service(it.service).is_some_and(|own| own.version != it.version);
    let service = model.frame.service(view.containers.iter().find(is_old)?.service)?;
    let old = view.containers.iter().filter(is_old).filter(|it| it.service == service.id).count();
    let ready = updated_ready_count(model, service);
    let [most, least] = model.rollout_bounds(service);
    let said = fill_text(model, Text::AutoscaleRolling, &[&shorten(&service.image), &ready, &service.desired, &old]);
    let why = || fill_text(model, Text::AutoscaleRollingWhy, &[&most, &least]);
    Some(StageCaption { text: said, detail: failure_caption(model).map_or_else(why, |story| story.text) })
}

fn failure_caption(model: &Model) -> Option<StageCaption> {
    let all = || model.frame.view.containers.iter();
    if let Some(hung) = all().find(|it| it.status == ContainerStatus::Ready && it.failed_checks > 0) {
        let said = fill_text(model, Text::AutoscaleChecks, &[&shorten(&hung.name), &hung.failed_checks]);
        return Some(StageCaption { text: said, detail: steady_text(model) });
    }
    let (failed, due) =
        all().filter(|it| it.status == ContainerStatus::BackingOff).find_map(|it| Some((it, it.due?)))?;
    let longest = format_delay(model.scenario.services.get(failed.service.index())?.restart.max);
    Some(StageCaption {
        text: fill_text(model, Text::AutoscaleCrashLoop, &[&shorten(&failed.name), &model.countdown(due)]),
        detail: fill_text(model, Text::AutoscaleBackOffWhy, &[&failed.restarts, &longest]),
    })
}

fn scaling_caption(model: &Model) -> Option<StageCaption> {
    let lang = model.lang;
    let scaler @ Scaler { spec, service, turn } = model.scaler?;
    let Some(turn) = turn else {
        let said =
            fill_text(model, Text::AutoscaleNotYet, &[&service.ready, &service.desired, &format_delay(spec.every)]);
        return Some(StageCaption { text: said, detail: cost_text(model) });
    };
    let (from, to) = turn.replicas();
    let text = match to.cmp(&from) {
        std::cmp::Ordering::Greater => Text::AutoscaleUp,
        std::cmp::Ordering::Less => Text::AutoscaleDown,
        std::cmp::Ordering::Equal => Text::AutoscaleKeeps,
    };
    let [value, target] = [turn.measured().1, spec.target].map(|amount| scaler.format_metric(lang, amount));
    let mut detail = fill_text(
        model,
        Text::AutoscaleMeasured,
        &[&value, &target, &turn.by_metric(), &lang.translate(metric_name(scaler))],
    );
    detail.extend(reason(lang, scaler, turn).map(|reason| lang.fill(Text::AutoscaleAlso, &[&reason])));
    detail += lang.translate(Text::FullStop);
    let warming = model.frame.view.containers.iter().filter(|container| model.is_warming(container)).count();
    detail.extend((warming > 0).then(|| format!(" {}", fill_text(model, Text::AutoscaleWarmNote, &[&warming]))));
    let to = format_replicas(lang, to.into());
    Some(StageCaption { text: fill_text(model, text, &[&shorten(&service.name), &from, &to, &service.ready]), detail })
}
