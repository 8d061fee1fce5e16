//! The knob of the autoscaling picture: the adjustable setting that causes or cures the behaviour
//! that the scenario shows.

use super::model::format_delay;
use crate::numbers::format_trimmed;
use crate::pictures::{Knob, KnobChoice};
use crate::text::{Lang, Text};
use switchyard_api::clock::Duration;
use switchyard_api::kube::hpa::Behavior;
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{Condition, HorizontalScaling, Input, ScaleMetric};

pub fn knob(model: &Model, lang: Lang) -> Option<Knob> {
    if let Some(autoscale) = &model.autoscale {
        if let Some(spec) = autoscale.services.first() {
            return Some(scaler_knob(spec, lang));
        }

        let current = if autoscale.nodes.consolidate { "true" } else { "false" };
        let switch = |key: &str| {
            let label =
                lang.translate(if key == "true" { Text::AutoscaleOn } else { Text::AutoscaleOff });
            KnobChoice::new(label, "autoscale.nodes.consolidate", key)
        };
        let name = lang.translate(Text::AutoscaleKnobConsolidate);
        return Some(Knob::categorical(name, current, &["false", "true"], switch));
    }

    let mut services = model.services.iter().enumerate();
    // For a service whose containers fail, the knob sets the longest restart back-off.
    if let Some((index, spec)) = services.clone().find(|(_, spec)| spec.fails.is_some()) {
        let presets = [1.0, 3.0, 6.0, 12.0, 30.0, 60.0]
            .map(|factor| factor * spec.restart.backoff.as_secs_f64().max(1.0));
        let path = format!("services.{index}.restart.max");
        return Some(duration_knob(
            lang.translate(Text::AutoscaleKnobBackOff),
            &path,
            spec.restart.max,
            &presets,
        ));
    }

    let is_updated = |name: &str| {
        model.script.iter().any(|it| matches!(&it.input, Input::Update(to) if to.service == name))
    };
    let Some((index, spec)) = services.find(|(_, spec)| is_updated(&spec.name)) else {
        return dependency_knob(model, lang);
    };
    let (max_surge, _) = spec.update.bounds(spec.replicas);
    let current = max_surge.into();
    Some(Knob::numeric(
        lang.translate(Text::AutoscaleKnobSurge),
        current,
        &[1.0, 2.0, 3.0, 5.0, 10.0],
        |surge| {
            KnobChoice::new(
                format_trimmed(surge, 0),
                &format!("services.{index}.update.surge"),
                format_trimmed(surge, 0),
            )
        },
    ))
}

/// Returns a knob for the first dependency on a service with a health check: whether it waits for
/// that check.
fn dependency_knob(model: &Model, lang: Lang) -> Option<Knob> {
    let services = &model.services;
    for (index, spec) in services.iter().enumerate() {
        for (name, condition) in &spec.depends_on {
            let current = match condition {
                Condition::Started => "started",
                Condition::Healthy => "healthy",
                Condition::Completed => continue,
            };
            if services.iter().any(|other| other.name == *name && other.health.is_some()) {
                let path = format!("services.{index}.depends_on.{name}");
                let choice = |key: &str| {
                    let text = if key == "started" {
                        Text::AutoscaleKnobStarted
                    } else {
                        Text::AutoscaleKnobHealthy
                    };
                    KnobChoice::new(lang.translate(text), &path, key)
                };
                let label = lang.translate_with(Text::AutoscaleKnobDependency, &[&spec.name, name]);
                return Some(Knob::categorical(&label, current, &["started", "healthy"], choice));
            }
        }
    }
    None
}

fn scaler_knob(spec: &HorizontalScaling, lang: Lang) -> Knob {
    let knob = |text, field, current, presets: &[f64]| {
        duration_knob(
            lang.translate(text),
            &format!("autoscale.services.0.{field}"),
            current,
            presets,
        )
    };

    match spec.predict {
        Some(predict) => {
            let presets =
                [0.25, 0.5, 1.0, 2.0].map(|factor| factor * predict.lead.as_secs_f64().max(4.0));
            let is_allowed =
                |lead: &f64| predict.season.is_none_or(|season| *lead <= season.as_secs_f64());
            let presets: Vec<_> = presets.into_iter().filter(is_allowed).collect();
            knob(Text::AutoscaleKnobLookahead, "predict.lead", predict.lead, &presets)
        }
        None if !spec.warm_up.is_zero() => knob(
            Text::AutoscaleKnobInitializationPeriod,
            "initialization",
            spec.initialization,
            &[0.0, 30.0, 60.0, 90.0, 120.0],
        ),
        None if spec.metric != ScaleMetric::Cpu => {
            let current = spec.down.window.unwrap_or(Behavior::default_scale_down().stabilization);
            knob(
                Text::AutoscaleKnobWindow,
                "down.window",
                current,
                &[0.0, 30.0, 60.0, 120.0, 300.0],
            )
        }
        None => Knob::numeric(
            lang.translate(Text::AutoscaleKnobTarget),
            spec.target,
            &[40.0, 55.0, 70.0, 85.0],
            |target| {
                let value = format_trimmed(target, 0);
                KnobChoice::new(
                    lang.translate_with(Text::AutoscalePercent, &[&value]),
                    "autoscale.services.0.target",
                    value,
                )
            },
        ),
    }
}

/// Returns a knob for a duration. `presets` are in seconds.
fn duration_knob(label: &str, path: &str, current: Duration, presets: &[f64]) -> Knob {
    Knob::numeric(label, current.as_secs_f64(), presets, |seconds| {
        let length = Duration::from_secs_f64(seconds).unwrap_or_default();
        KnobChoice::new(format_delay(length), path, length.to_string())
    })
}
