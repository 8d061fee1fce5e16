//! Detection, healing, alarms and availability.

use super::{axis_end, large_metrics, table};
use crate::state::Scene;
use crate::widgets::plot::axis;
use switchyard::clock::Time;
use switchyard::ids::NodeId;
use switchyard::view::{AlarmView, AvailabilityFigures, DetectorFigures, HealingFigures, SpareOption, Trend};
use switchyard_diagram::svg::{Area, Style};
use switchyard_picture::chart::Scale;
use switchyard_picture::chart::line::Series;
use switchyard_picture::chart::metrics::bucket_points;
use switchyard_picture::numbers::{format_decimal, format_seconds, format_trimmed};
use switchyard_picture::text::Text;
use yew::{Html, classes, html};

pub(super) fn detection(scene: &Scene, figures: &DetectorFigures) -> Html {
    let shown = [
        (
            "time-to-detect",
            Text::TimeToDetect,
            if figures.detected > 0 { format_seconds(figures.time_to_detect) } else { "–".to_owned() },
        ),
        ("false-alarms", Text::FalseAlarms, figures.false_alarms.to_string()),
        ("detector-messages", Text::DetectorMessages, format_decimal(figures.messages, 1)),
    ];
    html! { <div class="duo">{ large_metrics(scene, shown) }{ suspicion(scene, &figures.trend) }</div> }
}

/// A strip for each worker: as high as the suspicion, and marked where it was given up.
pub(super) fn suspicion(scene: &Scene, trend: &Trend) -> Html {
    let reach = axis_end(scene);
    let scale = Scale::new(Area::new(0.0, 0.0, 1_000.0, 100.0), (Time::ZERO, reach));
    let area = |line: &[f32], min: f32| {
        let values = line.iter().map(|value| if *value >= min { f64::from(*value) } else { 0.0 });
        Series::stepped("", bucket_points(values, trend.width), Style::default()).area_path(scale)
    };
    let strip = |(node, line): (u16, &Vec<f32>)| {
        let name = scene.frame.node_name(NodeId(node));
        let [last, most] = [line.last().copied().unwrap_or(0.0), line.iter().copied().fold(0.0, f32::max)]
            .map(|it| format_trimmed(it.into(), 2));
        html! {
            <><span>{ &name }</span>
                <svg viewBox="0 0 1000 100" preserveAspectRatio="none" role="img" aria-label={scene.fill(Text::ChartLabel, &[&name, &last, &most])}>
                    <path d={area(line, 0.0)} /><path class="given-up" d={area(line, 1.0)} />
                </svg></>
        }
    };
    html! {
        <figure class="chart" data-testid="suspicion">
            <figcaption>{ scene.translate(Text::Suspicion) }</figcaption>
            <div class="strips">{ for (0..).zip(&trend.lines).map(strip) }<span></span>{ axis(Time::ZERO, reach, 4) }</div>
        </figure>
    }
}

pub(super) fn healing(scene: &Scene, figures: &HealingFigures) -> Html {
    use Text::{
        HealDrains, HealEjections, HealMigrations, HealPromotions, HealQuarantines, HealReplacements, HealRestarts,
        HealRollbacks, HealWithheld,
    };
    let labels = [
        HealRestarts,
        HealReplacements,
        HealMigrations,
        HealEjections,
        HealQuarantines,
        HealDrains,
        HealPromotions,
        HealRollbacks,
        HealWithheld,
    ];
    let done = figures.named().into_iter().zip(labels).filter(|((_, count), _)| *count > 0);
    html! {
        <p class="row" data-testid="healing"><b>{ scene.translate(Text::Healing) }</b>
            if *figures == HealingFigures::default() { <span class="soft">{ scene.translate(Text::NoneYet) }</span> }
            { for done.map(|((_, count), label)| html! { <span>{ format!("{} × {count}", scene.translate(label)) }</span> }) }
        </p>
    }
}

pub(super) fn alarms(scene: &Scene, alarms: &[AlarmView]) -> Html {
    let one = |alarm: &AlarmView| {
        let state = [Text::AlarmQuiet, Text::AlarmPending, Text::AlarmFiring]
            [usize::from(alarm.holds) + usize::from(alarm.firing)];
        let value = alarm.value.map_or("–".to_owned(), |value| format_trimmed(value, 2));
        html! { <span class={classes!("alarm", alarm.firing.then_some("firing"))} data-testid="alarm">{ format!("{} · {} · {value}", alarm.name, scene.translate(state)) }</span> }
    };
    html! { if !alarms.is_empty() { <p class="row"><b>{ scene.translate(Text::Alarms) }</b>{ for alarms.iter().map(one) }</p> } }
}

pub(super) fn availability(scene: &Scene, figures: &AvailabilityFigures) -> Html {
    let share = |share: f64| format!("{} %", format_trimmed(share * 100.0, if share < 0.9999 { 3 } else { 5 }));
    let shown = [
        ("measured", Text::AvailabilityMeasured, share(figures.measured)),
        ("formula", Text::AvailabilityFormula, share(figures.formula)),
        ("nines", Text::Nines, figures.nines.map_or("–".to_owned(), |nines| format_decimal(nines, 1))),
        ("downtime", Text::Downtime, format_decimal(figures.downtime, 0)),
        ("mttr", Text::Mttr, format_seconds(figures.mttr)),
        ("rpo", Text::Rpo, format_seconds(figures.rpo)),
    ];
    html! { <div class="duo">{ large_metrics(scene, shown) }{ options(scene, figures) }</div> }
}

/// What each nine costs.
pub(super) fn options(scene: &Scene, figures: &AvailabilityFigures) -> Html {
    let row = |it: &SpareOption| {
        vec![
            it.spares.to_string(),
            format_decimal(it.nines, 2),
            format_decimal(it.downtime, 1),
            format_decimal(it.price, 2),
        ]
    };
    table(
        scene,
        &[Text::SparesByFormula, Text::Nines, Text::Downtime, Text::PriceHour],
        figures.options.iter().map(row).collect(),
    )
}
