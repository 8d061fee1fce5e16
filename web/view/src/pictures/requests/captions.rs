//! The caption and the text description of the request diagram on the stage (the page's main
//! picture). In the diagram, attempts pass client-side guards (such as circuit breakers) and
//! admission control on their way to a server.
//!
//! Captions leave the lengths of queues to the picture, which is redrawn more often.

use super::charts::alarm_state;
use super::model::{
    ADMISSION_GAUGE, GUARD_GAUGE, LOST_AT_ADMISSION, LOST_AT_GUARD, LOST_AT_SERVER, Model, Tier,
    format_per_second,
};
use super::pipeline_boxes::fault_label;
use crate::frame::Frame;
use crate::numbers::{format_client_p99, format_duration, format_percent, format_trimmed};
use crate::pictures::names::truncate_name;
use crate::pictures::recent_events;
use crate::text::{Lang, Text};
use crate::wording::caption::StageCaption;
use crate::wording::incident::{circuit_text, failure_label_and_explanation};
use crate::wording::unfinished_work::unfinished_sentence;
use switchyard_api::clock::Time;
use switchyard_api::failure::Failure;
use switchyard_api::guard::Circuit;
use switchyard_api::view::ClientMetrics;

/// The data from which a frame's caption is built.
struct CaptionContext<'a> {
    frame: &'a Frame,
    lang: Lang,
    model: &'a Model,
    tier: &'a Tier,
    metrics: &'a ClientMetrics,
}

pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let model = Model::from_frame(frame, lang);
    let (Some(model), Some(metrics)) = (&model, frame.view.metrics.clients()) else {
        return StageCaption {
            text: lang.translate(Text::RequestsNoneYet).to_owned(),
            detail: String::new(),
        };
    };
    let context = CaptionContext { frame, lang, model, tier: &model.tier, metrics };
    let has_run_ended = frame.view.over;
    if has_run_ended {
        return result_caption(frame, lang, metrics);
    }
    let candidates = [
        CaptionContext::alarm_caption,
        CaptionContext::breaker_caption,
        CaptionContext::refusal_caption,
        CaptionContext::fault_caption,
        CaptionContext::wasted_work_caption,
        CaptionContext::retry_caption,
    ];
    candidates
        .iter()
        .find_map(|candidate| candidate(&context))
        .unwrap_or_else(|| context.rates_caption())
}

/// Returns the caption at the end of a run with clients.
pub fn result_caption(frame: &Frame, lang: Lang, metrics: &ClientMetrics) -> StageCaption {
    let sentence =
        fill(lang, Text::RequestsResult, &[&metrics.requests, &metrics.answered, &metrics.failed]);
    let unfinished = frame.world().progress().unfinished.filter(|unfinished| unfinished.stuck > 0);
    let costs: [&dyn ToString; 3] = [
        &format_trimmed(metrics.amplification, 2),
        &format_percent(metrics.wasted),
        &format_client_p99(metrics),
    ];
    let mut explanation = fill(lang, Text::RequestsCosts, &costs);
    if let Some(most_frequent) = metrics.failures.iter().max_by_key(|count| count.requests) {
        let [reason_label, _] = failure_label_and_explanation(most_frequent.reason);
        explanation = fill(
            lang,
            Text::RequestsMainFailureReason,
            &[&lang.translate(reason_label), &most_frequent.requests, &explanation],
        );
    }
    StageCaption {
        text: sentence,
        detail: unfinished.map_or(explanation, |unfinished| unfinished_sentence(lang, &unfinished)),
    }
}

fn fill(lang: Lang, text: Text, values: &[&dyn ToString]) -> String {
    let values: Vec<_> = values.iter().map(|value| value.to_string()).collect();
    lang.translate_with(text, &values.iter().map(String::as_str).collect::<Vec<_>>())
}

impl CaptionContext<'_> {
    fn fill(&self, text: Text, values: &[&dyn ToString]) -> String {
        fill(self.lang, text, values)
    }

    fn goodput(&self) -> String {
        self.fill(
            Text::RequestsCaptionGoodput,
            &[&format_per_second(self.tier.answered), &format_per_second(self.tier.requested)],
        )
    }

    fn alarm_caption(&self) -> Option<StageCaption> {
        let alarms = &self.frame.view.metrics.resilience.as_ref()?.alarms;
        let alarm = alarms.iter().rfind(|alarm| alarm.firing)?;
        let sentence = self.fill(
            Text::RequestsCaptionAlarm,
            &[&truncate_name(&alarm.name), &format_trimmed(alarm.value?, 1)],
        );
        Some(StageCaption {
            text: sentence,
            detail: self.fault_caption().map_or_else(|| self.goodput(), |fault| fault.text),
        })
    }

    fn breaker_caption(&self) -> Option<StageCaption> {
        let tier = self.tier;
        // A gauge is the displayed state of a tier's retry, guard or admission policies.
        let mut readings = tier.gauges[GUARD_GAUGE].readings.iter();
        let Some(reading) = readings.find(|reading| reading.circuit > Some(Circuit::Closed)) else {
            return tier.has_breaker_changed.then(|| StageCaption {
                text: self.fill(Text::RequestsCaptionClosed, &[]),
                detail: self.goodput(),
            });
        };

        let [value, max] = reading.value_and_max;
        let sentence = if reading.circuit == Some(Circuit::Open) {
            let left = format_trimmed(max - value, 1);
            match &reading.client {
                Some(client) => self.fill(Text::RequestsCaptionOpenOf, &[&left, client]),
                None => self.fill(Text::RequestsCaptionOpen, &[&left]),
            }
        } else {
            let [sent, max] = [value, max].map(|count| format_trimmed(count, 0));
            match &reading.client {
                Some(client) => self.fill(Text::RequestsCaptionHalfOpenOf, &[&sent, &max, client]),
                None => self.fill(Text::RequestsCaptionHalfOpen, &[&sent, &max]),
            }
        };
        let state = if tier.queue.is_empty() {
            Text::RequestsCaptionServerIdle
        } else {
            Text::RequestsCaptionServerUp
        };
        let healthy = || self.fill(state, &[]);
        Some(StageCaption {
            text: sentence,
            detail: self.fault_caption().map_or_else(healthy, |fault| fault.text),
        })
    }

    /// Returns a caption about attempts refused by guards or admission control, or dropped by an
    /// admission rule or a deadline.
    fn refusal_caption(&self) -> Option<StageCaption> {
        let tier = self.tier;
        let (loss_point, reason) =
            [LOST_AT_GUARD, LOST_AT_ADMISSION, LOST_AT_SERVER]
                .into_iter()
                .find_map(|point| Some((point, tier.lost[point].most_frequent()?)))?;
        // A fault, or several requests backing off, is more important to report.
        if loss_point == LOST_AT_SERVER && self.fault_caption().is_some()
            || loss_point == LOST_AT_ADMISSION && tier.backing_off > 1
        {
            return None;
        }

        let offered = tier.sent_rate()
            + if loss_point == LOST_AT_GUARD { tier.lost[LOST_AT_GUARD].sum() } else { 0.0 };
        let [lost, offered] = [tier.lost[loss_point].sum(), offered].map(format_per_second);
        // The gauge of a loss point is at `loss_point + 1`, because the retry gauge comes first.
        let sentence = match loss_point {
            LOST_AT_SERVER if reason == Failure::Shed => self.fill(
                Text::RequestsCaptionDropped,
                &[&tier.gauges[ADMISSION_GAUGE].short_title(), &lost],
            ),
            LOST_AT_SERVER => self.fill(
                Text::RequestsCaptionDropped,
                &[&self.lang.translate(Text::RequestsServer), &lost],
            ),
            _ => self.fill(
                Text::RequestsCaptionRefused,
                &[&tier.gauges[loss_point + 1].short_title(), &lost, &offered],
            ),
        };

        let [_, reason_explanation] = failure_label_and_explanation(reason);
        let explanation = self.fill(
            Text::RequestsCaptionWhy,
            &[&self.lang.translate(reason_explanation), &self.goodput()],
        );
        Some(StageCaption {
            text: sentence,
            detail: if reason == Failure::BreakerOpen { self.goodput() } else { explanation },
        })
    }

    fn fault_caption(&self) -> Option<StageCaption> {
        let tier = self.tier;
        let (worker, state) = tier.nodes.iter().find_map(|node| {
            let worker = self.frame.worker(*node)?;
            match fault_label(worker)? {
                Text::Removed => None,
                state => Some((worker, state)),
            }
        })?;

        let name = truncate_name(&worker.name);
        let state = self.lang.translate(state);
        let sentence = match tier.backing_off {
            0 if tier.queue.is_empty() => self.fill(Text::RequestsCaptionFault, &[&name, &state]),
            0 => self.fill(Text::RequestsCaptionFaultQueue, &[&name, &state]),
            _ => self.fill(Text::RequestsCaptionFaultBackoff, &[&name, &state]),
        };
        Some(StageCaption { text: sentence, detail: self.goodput() })
    }

    /// Returns a caption about work wasted on attempts that their clients have abandoned.
    fn wasted_work_caption(&self) -> Option<StageCaption> {
        let tier = self.tier;
        let wastes_work = tier.abandoned_count() > 0 && tier.wasted > 0.0;
        if !wastes_work || tier.hedge.is_some() {
            return None;
        }

        let faults = recent_events::faults(self.frame);
        let [goodput, requested] = [self.tier.answered, self.tier.requested].map(format_per_second);
        let last_end = faults.iter().map(|fault| fault.to.unwrap_or(Time::NEVER)).max();
        let sentence = match last_end {
            Some(end) if end != Time::NEVER && 2.0 * tier.answered < tier.requested => {
                let ago = format_trimmed(self.frame.view.now.since(end).as_secs_f64().floor(), 0);
                self.fill(Text::RequestsCaptionMetastable, &[&ago, &goodput, &requested])
            }
            _ => self.fill(Text::RequestsCaptionAbandoned, &[]),
        };

        let rates =
            [tier.sent_rate(), tier.retried, tier.served, tier.wasted].map(format_per_second);
        Some(StageCaption {
            text: sentence,
            detail: self
                .lang
                .translate_with(Text::RequestsCaptionLoad, &rates.each_ref().map(String::as_str)),
        })
    }

    fn retry_caption(&self) -> Option<StageCaption> {
        let tier = self.tier;
        let rate = format_per_second(self.tier.retried);
        let sentence = match (tier.hedge, tier.backing_off) {
            (None, 1..) => self.fill(Text::RequestsCaptionBackoff, &[&rate]),
            _ if tier.retried == 0.0 => return None,
            (Some(delay), _) => {
                self.fill(Text::RequestsCaptionHedged, &[&format_duration(delay), &rate])
            }
            (None, _) => self
                .fill(Text::RequestsCaptionRetried, &[&rate, &format_per_second(tier.sent_rate())]),
        };
        Some(StageCaption { text: sentence, detail: self.goodput() })
    }

    fn rates_caption(&self) -> StageCaption {
        let tier = self.tier;
        let metrics = self.metrics;
        let sentence = if metrics.requests == 0 {
            self.lang.translate(Text::RequestsNoneYet).to_owned()
        } else if tier.requested + tier.answered == 0.0 {
            self.fill(Text::RequestsCaptionQuiet, &[&format_duration(self.model.window)])
        } else {
            self.goodput()
        };
        let detail = match tier.failed.most_frequent().map(failure_label_and_explanation) {
            Some([_, reason_explanation]) => self.fill(
                Text::RequestsCaptionFailing,
                &[&format_per_second(tier.failed.sum()), &self.lang.translate(reason_explanation)],
            ),
            None => {
                match tier.gauges.iter().find_map(|gauge| Some((gauge, gauge.readings.first()?))) {
                    Some((gauge, reading)) => {
                        self.fill(Text::RequestsDescribeState, &[&gauge.title, &reading.text])
                    }
                    None => {
                        self.fill(Text::RequestsCaptionSoFar, &[&metrics.answered, &metrics.failed])
                    }
                }
            }
        };
        StageCaption { text: sentence, detail }
    }
}

pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let Some(model) = Model::from_frame(frame, lang) else { return Vec::new() };
    let mut sentences =
        vec![lang.translate_with(Text::RequestsDescribeWindow, &[&format_duration(model.window)])];
    let describe_state =
        |name: &str, state: &str| lang.translate_with(Text::RequestsDescribeState, &[name, state]);

    let tier = &model.tier;
    let rates = [tier.requested, tier.sent_rate(), tier.served, tier.answered, tier.wasted]
        .map(format_per_second);
    let counts = [tier.queue.len(), tier.abandoned_count()].map(|count| count.to_string());
    let values: Vec<_> =
        [&tier.name].into_iter().chain(&rates).chain(&counts).map(String::as_str).collect();
    sentences.push(lang.translate_with(Text::RequestsDescribeTier, &values));

    for gauge in &tier.gauges {
        for reading in &gauge.readings {
            let Some(circuit) = reading.circuit else { continue };
            let name = match &reading.client {
                Some(client) => format!("{} · {client}", gauge.title),
                None => gauge.title.clone(),
            };
            sentences.push(describe_state(&name, lang.translate(circuit_text(circuit))));
        }
        sentences.extend(
            gauge.readings.iter().map(|reading| describe_state(&gauge.title, &reading.text)),
        );
    }

    let faulty = frame.view.workers.iter().filter_map(|worker| {
        Some(describe_state(&worker.name, lang.translate(fault_label(worker)?)))
    });
    sentences.extend(faulty.take(6));
    let alarms = frame.view.metrics.resilience.iter().flat_map(|view| &view.alarms).take(6);
    sentences.extend(
        alarms.map(|alarm| describe_state(&alarm.name, lang.translate(alarm_state(alarm).0))),
    );
    sentences
}
