//! The knob: the setting that cures or causes what the scenario shows.

use super::model::format_delay;
use crate::numbers::format_trimmed;
use crate::subject::{Choice, Knob};
use crate::text::{Lang, Text};
use switchyard::clock::Duration;
use switchyard::kube::hpa::Behavior;
use switchyard::scenario::{Horizontal, Input, ScaleMetric, Scenario};

pub fn of(scenario: &Scenario, lang: Lang) -> Option<Knob> {
    if let Some(all) = &scenario.autoscale {
        let own = if all.nodes.consolidate { "true" } else { "false" };
        let switch = |key: &str| {
            let label = lang.translate(if key == "true" { Text::AutoscaleOn } else { Text::AutoscaleOff });
            Choice::new(label, "autoscale.nodes.consolidate", key)
        };
        let of_pools =
            || Knob::categorical(lang.translate(Text::AutoscaleKnobConsolidate), own, &["false", "true"], switch);
        return Some(all.services.first().map_or_else(of_pools, |spec| of_scaler(spec, lang)));
    }
    let mut services = scenario.services.iter().enumerate();
    if let Some((place, spec)) = services.clone().find(|(_, spec)| spec.fails.is_some()) {
        let usual = [1.0, 3.0, 6.0, 12.0, 30.0, 60.0].map(|times| times * spec.restart.backoff.as_secs_f64().max(1.0));
        let path = format!("services.{place}.restart.max");
        return Some(duration_knob(lang.translate(Text::AutoscaleKnobBackOff), &path, spec.restart.max, &usual));
    }
    let is_updated =
        |name: &str| scenario.script.iter().any(|it| matches!(&it.input, Input::Update(to) if to.service == name));
    let (place, spec) = services.find(|(_, spec)| is_updated(&spec.name))?;
    let own = spec.update.bounds(spec.replicas).0.into();
    Some(Knob::numeric(lang.translate(Text::AutoscaleKnobSurge), own, &[1.0, 2.0, 3.0, 5.0, 10.0], |surge| {
        Choice::new(format_trimmed(surge, 0), &format!("services.{place}.update.surge"), format_trimmed(surge, 0))
    }))
}

fn of_scaler(spec: &Horizontal, lang: Lang) -> Knob {
    let knob = |text, field, own, usual: &[f64]| {
        duration_knob(lang.translate(text), &format!("autoscale.services.0.{field}"), own, usual)
    };
    match spec.predict {
        Some(predict) => {
            let usual = [0.25, 0.5, 1.0, 2.0].map(|part| part * predict.lead.as_secs_f64().max(4.0));
            let is_allowed = |lead: &f64| predict.season.is_none_or(|season| *lead <= season.as_secs_f64());
            let usual: Vec<_> = usual.into_iter().filter(is_allowed).collect();
            knob(Text::AutoscaleKnobLead, "predict.lead", predict.lead, &usual)
        }
        None if !spec.warm_up.is_zero() => {
            knob(Text::AutoscaleKnobIgnore, "initialization", spec.initialization, &[0.0, 30.0, 60.0, 90.0, 120.0])
        }
        None if spec.metric != ScaleMetric::Cpu => {
            let own = spec.down.window.unwrap_or(Behavior::down().stabilization);
            knob(Text::AutoscaleKnobWindow, "down.window", own, &[0.0, 30.0, 60.0, 120.0, 300.0])
        }
        None => {
            Knob::numeric(lang.translate(Text::AutoscaleKnobTarget), spec.target, &[40.0, 55.0, 70.0, 85.0], |target| {
                let value = format_trimmed(target, 0);
                Choice::new(lang.fill(Text::AutoscalePercent, &[&value]), "autoscale.services.0.target", value)
            })
        }
    }
}

/// A knob for a length of time; `usual` is in seconds.
fn duration_knob(label: &str, path: &str, own: Duration, usual: &[f64]) -> Knob {
    Knob::numeric(label, own.as_secs_f64(), usual, |seconds| {
        let length = Duration::from_secs_f64(seconds).unwrap_or_default();
        Choice::new(format_delay(length), path, length.to_string())
    })
}
