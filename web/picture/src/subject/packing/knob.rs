//! The knob: the rule that divides the room.

use crate::subject::{Choice, Knob};
use crate::text::{Lang, Text, name_of_key};
use switchyard::place::Place;
use switchyard::queue::{Queue, QueuePolicy};
use switchyard::scenario::{Batch, GangAdmission, Scenario, Source};

const GANGS: [(&str, GangAdmission, Text); 4] = [
    ("one_by_one", GangAdmission::OneByOne, Text::PackingOneByOne),
    ("strict", GangAdmission::Strict, Text::PackingStrict),
    ("backfill", GangAdmission::Backfill, Text::PackingBackfill),
    ("skip", GangAdmission::Skip, Text::PackingSkip),
];

pub fn of(scenario: &Scenario, lang: Lang) -> Option<Knob> {
    let policies = &scenario.policies;
    Some(match (&scenario.batch, policies.queue.key()) {
        (Some(batch), _) => of_batch(batch, lang),
        (None, "drf" | "max_min") => of_tenants(&policies.queue, lang),
        (None, "easy" | "conservative") if policies.predict.key() == "percentile" => {
            let own = policies.predict.keyed_values().integer("percent") as f64;
            let usual = [10.0, 50.0, 75.0, 90.0, 100.0];
            Knob::numeric(lang.translate(Text::PackingKnobPercentile), own, &usual, |percent| {
                let percent = (percent as u32).to_string();
                Choice::new(percent.clone(), "policies.predict.percentile.percent", percent)
            })
        }
        (None, own @ ("easy" | "conservative")) => {
            // Without sizes, first come, first served would be another subject.
            let is_sized = |source: &Source| source.cpu.or(source.tasks.first().and_then(|it| it.cpu)).is_some();
            let usual = &["fcfs", "easy", "conservative"][usize::from(!scenario.workload.iter().any(is_sized))..];
            let choice = |key: &str| Choice::new(name_of_key::<Queue>(lang, key), "policies.queue", key);
            Knob::categorical(lang.translate(Text::QueueDiscipline), own, usual, choice)
        }
        (None, _) => {
            let usual = ["first_fit", "next_fit", "best_fit", "worst_fit"];
            Knob::categorical(lang.translate(Text::PlacementRule), policies.place.key(), &usual, |key| {
                let name = name_of_key::<Place>(lang, key);
                Choice::new(name, "policies.place", key)
            })
        }
    })
}

fn of_batch(batch: &Batch, lang: Lang) -> Knob {
    if !batch.queues.is_empty() {
        let own = if batch.reclaim { "true" } else { "false" };
        return Knob::categorical(lang.translate(Text::PackingKnobReclaim), own, &["false", "true"], |key| {
            Choice::new(
                lang.translate(if key == "true" { Text::PackingReclaimed } else { Text::PackingKept }),
                "batch.reclaim",
                key,
            )
        });
    }
    let own = GANGS.iter().find(|(_, rule, _)| *rule == batch.gangs).map_or("", |(key, ..)| key);
    Knob::categorical(lang.translate(Text::PackingKnobGangs), own, &GANGS.map(|(key, ..)| key), |key| {
        let name = GANGS.iter().find(|(other, ..)| *other == key).map_or("", |(.., text)| lang.translate(*text));
        Choice::new(name, "batch.gangs", key)
    })
}

/// A key that ends in `+` stands for the discipline with `reclaim`.
fn of_tenants(queue: &QueuePolicy, lang: Lang) -> Knob {
    let own = format!("{}{}", queue.key(), if queue.keyed_values().flag("reclaim") { "+" } else { "" });
    let weighted = queue.keyed_values().flag("weighted");
    Knob::categorical(lang.translate(Text::QueueDiscipline), &own, &["max_min", "drf", "max_min+", "drf+"], |spelt| {
        let key = spelt.trim_end_matches('+');
        let reclaim = spelt.ends_with('+');
        let name = name_of_key::<Queue>(lang, key);
        let name = if reclaim { lang.fill(Text::PackingWithReclaim, &[name]) } else { name.to_owned() };
        Choice::new(name, "policies.queue", format!("{{{key}: {{weighted: {weighted}, reclaim: {reclaim}}}}}"))
    })
}
