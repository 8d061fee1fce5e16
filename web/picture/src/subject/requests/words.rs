//! The caption and the description of the pipelines.

use super::charts::alarm_state;
use super::model::{Layer, Model, format_per_second};
use super::station::fault_label;
use crate::frame::Frame;
use crate::numbers::{format_duration, format_percent, format_seconds, format_trimmed};
use crate::subject::past;
use crate::text::{Lang, Text, unfinished_sentence};
use crate::wording::caption::StageCaption;
use crate::wording::incident::{circuit_text, failure_texts};
use switchyard::failure::Failure;
use switchyard::guard::Circuit;
use switchyard::view::ClientFigures;
use switchyard_diagram::svg::Font;

/// A name that leaves room for the rest of a sentence.
pub fn truncate_name(name: &str) -> String {
    Font::plain(1.0).cut(name, 20.0).chars().take(40).collect()
}

/// What the captions of a moment are made from.
struct CaptionContext<'a> {
    frame: &'a Frame,
    lang: Lang,
    model: &'a Model,
    /// The outermost layer.
    layer: &'a Layer,
    figures: &'a ClientFigures,
}

pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let model = Model::of(frame, lang);
    let (Some(layer), Some(figures)) = (model.layers.first(), frame.view.metrics.clients()) else {
        return StageCaption { text: lang.translate(Text::RequestsNoneYet).to_owned(), detail: String::new() };
    };
    let teller = CaptionContext { frame, lang, model: &model, layer, figures };
    if frame.view.over {
        return teller.result();
    }
    let news = [
        CaptionContext::alarm,
        CaptionContext::breaker,
        CaptionContext::amplification,
        CaptionContext::refusal,
        CaptionContext::fault,
        CaptionContext::storm,
        CaptionContext::retries,
    ];
    news.iter().find_map(|news| news(&teller)).unwrap_or_else(|| teller.rates())
}

impl CaptionContext<'_> {
    fn fill(&self, text: Text, values: &[&dyn ToString]) -> String {
        let values: Vec<_> = values.iter().map(|value| value.to_string()).collect();
        self.lang.fill(text, &values.iter().map(String::as_str).collect::<Vec<_>>())
    }

    fn goodput(&self) -> String {
        self.fill(
            Text::RequestsSayGoodput,
            &[&format_per_second(self.layer.answered), &format_per_second(self.layer.requested)],
        )
    }

    fn result(&self) -> StageCaption {
        let figures = self.figures;
        let said = self.fill(Text::RequestsResult, &[&figures.requests, &figures.answered, &figures.failed]);
        let unfinished = past::world(self.frame).progress().unfinished.filter(|it| it.stuck > 0);
        let costs: [&dyn ToString; 3] = [
            &format_trimmed(figures.amplification, 2),
            &format_percent(figures.wasted),
            &format_seconds(figures.latency.p99),
        ];
        let mut more = self.fill(Text::RequestsCosts, &costs);
        if let Some(most_frequent) = figures.failures.iter().max_by_key(|count| count.requests) {
            more = self.fill(
                Text::RequestsMostly,
                &[&self.lang.translate(failure_texts(most_frequent.reason)[0]), &most_frequent.requests, &more],
            );
        }
        StageCaption { text: said, detail: unfinished.map_or(more, |it| unfinished_sentence(self.lang, &it)) }
    }

    fn alarm(&self) -> Option<StageCaption> {
        let alarms = &self.frame.view.metrics.resilience.as_ref()?.alarms;
        let alarm = alarms.iter().rfind(|alarm| alarm.firing)?;
        let said = self.fill(Text::RequestsSayAlarm, &[&truncate_name(&alarm.name), &format_trimmed(alarm.value?, 1)]);
        Some(StageCaption { text: said, detail: self.fault().map_or_else(|| self.goodput(), |fault| fault.text) })
    }

    fn breaker(&self) -> Option<StageCaption> {
        let layers = self.model.layers.iter();
        let mut readings = layers.flat_map(|layer| layer.gauges[1].readings.iter().map(move |it| (layer, it)));
        let (layer, reading) = readings.find(|(_, it)| it.circuit > Some(Circuit::Closed))?;
        let [part, whole] = reading.level;
        let said = match reading.circuit? {
            Circuit::Open => self.fill(Text::RequestsSayOpen, &[&format_trimmed(whole - part, 1)]),
            _ => self.fill(Text::RequestsSayHalfOpen, &[&format_trimmed(part, 0), &format_trimmed(whole, 0)]),
        };
        let healthy = || self.fill(Text::RequestsSayRests, &[&layer.queue.len()]);
        Some(StageCaption { text: said, detail: self.fault().map_or_else(healthy, |fault| fault.text) })
    }

    fn amplification(&self) -> Option<StageCaption> {
        let last = self.model.layers.last().filter(|last| last.depth > 0 && last.retried > 0.0)?;
        let values: [&dyn ToString; 3] =
            [&format_per_second(self.layer.requested), &format_per_second(last.sent()), &truncate_name(&last.name)];
        let detail = self.fill(Text::RequestsSayEachLayer, &[&last.attempts_max]);
        (last.sent() > 1.5 * self.layer.requested)
            .then(|| StageCaption { text: self.fill(Text::RequestsSayMultiplied, &values), detail })
    }

    /// Refusals of guards and admission, and drops by their rules or by deadlines.
    fn refusal(&self) -> Option<StageCaption> {
        let places = self.model.layers.iter().flat_map(|layer| [0, 1, 2].map(|place| (layer, place)));
        let (layer, place, reason) =
            places.filter_map(|(layer, place)| Some((layer, place, layer.lost[place].most_frequent()?))).next()?;
        // A fault, or a crowd that backs off, is the greater news.
        if place == 2 && self.fault().is_some() || place == 1 && layer.backing_off > 1 {
            return None;
        }
        let all = layer.sent() + if place == 0 { layer.lost[0].sum() } else { 0.0 };
        let [lost, all] = [layer.lost[place].sum(), all].map(format_per_second);
        let said = match place {
            0 if reason == Failure::BreakerOpen && layer.clients == 1 => {
                self.fill(Text::RequestsSayClosed, &[&lost, &format_duration(self.model.window)])
            }
            2 if reason == Failure::Shed => {
                self.fill(Text::RequestsSayDropped, &[&truncate_name(&layer.gauges[2].title), &lost])
            }
            2 => self.fill(Text::RequestsSayDropped, &[&truncate_name(&self.server(layer)), &lost]),
            _ => self.fill(Text::RequestsSayRefused, &[&truncate_name(&layer.gauges[place + 1].title), &lost, &all]),
        };
        let more = self.fill(Text::RequestsSayWhy, &[&self.lang.translate(failure_texts(reason)[1]), &self.goodput()]);
        Some(StageCaption { text: said, detail: if reason == Failure::BreakerOpen { self.goodput() } else { more } })
    }

    /// What a layer's workers are called.
    fn server(&self, layer: &Layer) -> String {
        if self.model.layers.len() > 1 {
            layer.name.clone()
        } else {
            self.lang.translate(Text::RequestsServer).to_owned()
        }
    }

    fn fault(&self) -> Option<StageCaption> {
        let (worker, state) = self.frame.view.workers.iter().find_map(|it| Some((it, fault_label(it)?)))?;
        let layer = self.model.layers.iter().find(|layer| layer.nodes.contains(&worker.id))?;
        let name = truncate_name(&worker.name);
        let state = self.lang.translate(state);
        let said = match layer.backing_off {
            0 => self.fill(Text::RequestsSayFault, &[&name, &state, &layer.queue.len()]),
            count => self.fill(Text::RequestsSayFaultBackoff, &[&name, &state, &count]),
        };
        (state != self.lang.translate(Text::Removed)).then(|| StageCaption { text: said, detail: self.goodput() })
    }

    /// Work for clients that have left.
    fn storm(&self) -> Option<StageCaption> {
        let layer = self.model.layers.iter().rfind(|it| it.abandoned() > 0 && it.wasted > 0.0 && it.hedge.is_none())?;
        let faults = past::faults(self.frame);
        let [goodput, asked] = [self.layer.answered, self.layer.requested].map(format_per_second);
        let said = match faults.last().and_then(|fault| fault.to).filter(|_| 2.0 * layer.answered < layer.requested) {
            Some(end) => {
                let ago = format_trimmed(self.frame.view.now.since(end).as_secs_f64().floor(), 0);
                self.fill(Text::RequestsSayStill, &[&ago, &goodput, &asked])
            }
            None => self.fill(Text::RequestsSayAbandoned, &[&layer.abandoned(), &layer.queue.len()]),
        };
        let rates = [layer.sent(), layer.retried, layer.served, layer.wasted].map(format_per_second);
        Some(StageCaption {
            text: said,
            detail: self.lang.fill(Text::RequestsSayLoad, &rates.each_ref().map(String::as_str)),
        })
    }

    fn retries(&self) -> Option<StageCaption> {
        let layer = self.layer;
        let rate = format_per_second(self.layer.retried);
        let said = match (layer.hedge, layer.backing_off) {
            (None, count @ 1..) => self.fill(Text::RequestsSayBackoff, &[&count, &rate]),
            _ if layer.retried == 0.0 => return None,
            (Some(delay), _) => self.fill(Text::RequestsSayHedged, &[&format_duration(delay), &rate]),
            (None, _) => self.fill(Text::RequestsSayRetried, &[&rate, &format_per_second(layer.sent())]),
        };
        Some(StageCaption { text: said, detail: self.goodput() })
    }

    fn rates(&self) -> StageCaption {
        let layer = self.layer;
        let figures = self.figures;
        let said = if figures.requests == 0 {
            self.lang.translate(Text::RequestsNoneYet).to_owned()
        } else if layer.requested + layer.answered == 0.0 {
            self.fill(Text::RequestsSayQuiet, &[&format_duration(self.model.window)])
        } else {
            self.goodput()
        };
        let detail = match layer.failed.most_frequent() {
            Some(reason) => self.fill(
                Text::RequestsSayFailing,
                &[&format_per_second(layer.failed.sum()), &self.lang.translate(failure_texts(reason)[1])],
            ),
            None => match layer.gauges.iter().find_map(|gauge| Some((gauge, gauge.readings.first()?))) {
                Some((gauge, reading)) => self.fill(Text::RequestsTellState, &[&gauge.title, &reading.text]),
                None => self.fill(Text::RequestsSaySoFar, &[&figures.answered, &figures.failed]),
            },
        };
        StageCaption { text: said, detail }
    }
}

pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let model = Model::of(frame, lang);
    let mut sentences = vec![lang.fill(Text::RequestsTellWindow, &[&format_duration(model.window)])];
    let about = |name: &str, state: &str| lang.fill(Text::RequestsTellState, &[name, state]);
    for layer in model.layers.iter().take(3) {
        let rates = [layer.requested, layer.sent(), layer.served, layer.answered, layer.wasted].map(format_per_second);
        let counts = [layer.queue.len(), layer.abandoned()].map(|count| count.to_string());
        let values: Vec<_> = [&layer.name].into_iter().chain(&rates).chain(&counts).map(String::as_str).collect();
        sentences.push(lang.fill(Text::RequestsTellLayer, &values));
        for gauge in &layer.gauges {
            let circuit = gauge.readings.first().and_then(|reading| reading.circuit);
            sentences.extend(circuit.map(|state| about(&gauge.title, lang.translate(circuit_text(state)))));
            sentences.extend(gauge.readings.iter().map(|reading| about(&gauge.title, &reading.text)));
        }
    }
    let troubled =
        frame.view.workers.iter().filter_map(|worker| Some(about(&worker.name, lang.translate(fault_label(worker)?))));
    sentences.extend(troubled.take(6));
    let alarms = frame.view.metrics.resilience.iter().flat_map(|view| &view.alarms).take(6);
    sentences.extend(alarms.map(|alarm| about(&alarm.name, lang.translate(alarm_state(alarm).0))));
    sentences
}
