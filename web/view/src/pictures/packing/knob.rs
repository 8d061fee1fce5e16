//! The knob of the bin-packing visualisation (picture): a control that lets the user choose the
//! policy that allocates capacity.

use crate::pictures::{Knob, KnobChoice};
use crate::text::{Lang, Text, policy_name_by_key};
use switchyard_api::place::Place;
use switchyard_api::queue::{Queue, QueuePolicy};
use switchyard_api::scenario::model::{Model, SourceModel};
use switchyard_api::scenario::{Batch, GangAdmission};

/// Each rule for admitting a gang of tasks, with its value in a scenario file and its label.
const GANG_ADMISSION_CHOICES: [(&str, GangAdmission, Text); 4] = [
    ("one_by_one", GangAdmission::OneByOne, Text::PackingOneByOne),
    ("strict", GangAdmission::Strict, Text::PackingStrict),
    ("backfill", GangAdmission::Backfill, Text::PackingBackfill),
    ("skip", GangAdmission::Skip, Text::PackingSkip),
];

pub fn knob(model: &Model, lang: Lang) -> Option<Knob> {
    Some(match (&model.batch, model.queue().value.key()) {
        (Some(batch), _) => batch_knob(batch, lang),
        (None, "drf" | "max_min") => tenant_knob(model.queue().value, lang),
        (None, "easy" | "conservative") if model.policies.predict.key() == "percentile" => {
            let current = model.policies.predict.keyed_values().integer("percent") as f64;
            let presets = [10.0, 50.0, 75.0, 90.0, 100.0];
            Knob::numeric(
                lang.translate(Text::PackingKnobPercentile),
                current,
                &presets,
                |percent| {
                    let percent = (percent as u32).to_string();
                    KnobChoice::new(percent.clone(), "policies.predict.percentile.percent", percent)
                },
            )
        }
        (None, current @ ("easy" | "conservative")) => {
            // Offer FCFS only if tasks have CPU demands. Otherwise choosing it would switch to
            // another picture.
            let has_cpu_demand = |source: SourceModel| {
                source.cpu.or(source.tasks.first().and_then(|task| task.cpu)).is_some()
            };
            let presets: &[&str] = if model.sources().any(has_cpu_demand) {
                &["fcfs", "easy", "conservative"]
            } else {
                &["easy", "conservative"]
            };
            let choice = |key: &str| {
                KnobChoice::new(policy_name_by_key::<Queue>(lang, key), "policies.queue", key)
            };
            Knob::categorical(lang.translate(Text::QueueDiscipline), current, presets, choice)
        }
        (None, _) => {
            let presets = ["first_fit", "next_fit", "best_fit", "worst_fit"];
            Knob::categorical(
                lang.translate(Text::PlacementRule),
                model.policies.place.key(),
                &presets,
                |key| {
                    let name = policy_name_by_key::<Place>(lang, key);
                    KnobChoice::new(name, "policies.place", key)
                },
            )
        }
    })
}

/// Returns the knob for batch jobs: whether a queue reclaims its guaranteed share by preemption or,
/// without queues, how gangs are admitted.
fn batch_knob(batch: &Batch, lang: Lang) -> Knob {
    if !batch.queues.is_empty() {
        let current = if batch.reclaim { "true" } else { "false" };
        return Knob::categorical(
            lang.translate(Text::PackingKnobReclaim),
            current,
            &["false", "true"],
            |key| {
                KnobChoice::new(
                    lang.translate(if key == "true" {
                        Text::PackingReclaimed
                    } else {
                        Text::PackingNotReclaimed
                    }),
                    "batch.reclaim",
                    key,
                )
            },
        );
    }

    let current = GANG_ADMISSION_CHOICES
        .iter()
        .find(|(_, rule, _)| *rule == batch.gangs)
        .map_or("", |(key, ..)| key);
    Knob::categorical(
        lang.translate(Text::PackingKnobGangs),
        current,
        &GANG_ADMISSION_CHOICES.map(|(key, ..)| key),
        |key| {
            let name = GANG_ADMISSION_CHOICES
                .iter()
                .find(|(other, ..)| *other == key)
                .map_or("", |(.., text)| lang.translate(*text));
            KnobChoice::new(name, "batch.gangs", key)
        },
    )
}

/// Returns the knob for fair sharing among tenants. A key that ends in `+` denotes the discipline
/// with `reclaim` enabled.
fn tenant_knob(queue: &QueuePolicy, lang: Lang) -> Knob {
    let current =
        format!("{}{}", queue.key(), if queue.keyed_values().flag("reclaim") { "+" } else { "" });
    let weighted = queue.keyed_values().flag("weighted");
    Knob::categorical(
        lang.translate(Text::QueueDiscipline),
        &current,
        &["max_min", "drf", "max_min+", "drf+"],
        |choice_key| {
            let key = choice_key.trim_end_matches('+');
            let reclaim = choice_key.ends_with('+');
            let name = policy_name_by_key::<Queue>(lang, key);
            let name = if reclaim {
                lang.translate_with(Text::PackingWithReclaim, &[name])
            } else {
                name.to_owned()
            };
            KnobChoice::new(
                name,
                "policies.queue",
                format!("{{{key}: {{weighted: {weighted}, reclaim: {reclaim}}}}}"),
            )
        },
    )
}
