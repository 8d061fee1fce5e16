//! The histogram of turnaround times: two buckets per doubling.

use crate::state::Scene;
use crate::widgets::plot::left_style;
use switchyard::view::Stat;
use switchyard_picture::numbers::{format_decimal, format_seconds};
use switchyard_picture::text::Text;
use yew::{Html, html};

/// Draws the bars with their median and their 99th percentile.
pub fn bars(scene: &Scene, bars: &[(f64, u32)], stat: &Stat) -> Html {
    let (Some(first), Some(last)) = (bars.first(), bars.last()) else { return html! {} };
    let from = bucket(first.0);
    let to = bucket(last.0);
    let count = (to - from + 1) as f64;
    let most = bars.iter().map(|(_, tasks)| *tasks).max().unwrap_or(1);
    let width = 1_000.0 / count;
    let bar = |(upper, tasks): &(f64, u32)| {
        let height = f64::from(*tasks) / f64::from(most) * 98.0;
        let x = (bucket(*upper) - from) as f64 * width;
        let told =
            scene.fill(Text::BarLabel, &[&tasks.to_string(), &format_seconds(lower(*upper)), &format_seconds(*upper)]);
        html! {
            <rect key={upper.to_bits()} x={format_decimal(x + width * 0.06, 1)} width={format_decimal(width * 0.88, 1)} y={format_decimal(100.0 - height, 1)} height={format_decimal(height, 1)}>
                <title>{ told }</title>
            </rect>
        }
    };
    // Where a length stands: its range, and how far it is in it.
    let place = |length: f64| {
        let range = bucket(length).clamp(from, to);
        let (low, high) = edges(range);
        ((range - from) as f64 + ((length * 1e6 - low) / (high - low)).clamp(0.0, 1.0)) / count * 100.0
    };
    let mark = |class: &'static str, length: f64| {
        html! { <span class={format!("quantile {class}")} ~style={left_style(place(length))} aria-hidden="true"></span> }
    };
    let label = scene.fill(
        Text::BarsLabel,
        &[
            &format_seconds(lower(first.0)),
            &format_seconds(last.0),
            &format_seconds(stat.p50),
            &format_seconds(stat.p99),
        ],
    );
    html! {
        <figure class="chart" data-testid="histogram">
            <figcaption><b>{ scene.translate(Text::Distribution) }</b><span class="key p50">{ "p50 " }{ format_seconds(stat.p50) }</span><span class="key p99">{ "p99 " }{ format_seconds(stat.p99) }</span></figcaption>
            <div class="plot">
                <span class="top-label">{ most }</span>
                <div class="plot-area">
                    <svg class="bars" viewBox="0 0 1000 100" preserveAspectRatio="none" role="img" aria-label={label}>
                        <path class="grid-line" d="M0 99.5H1000" />
                        { for bars.iter().map(bar) }
                    </svg>
                    { mark("p50", stat.p50) }{ mark("p99", stat.p99) }
                </div>
                <div class="axis" aria-hidden="true"><span class="left" ~style={String::from("left:0")}>{ format_seconds(lower(first.0)) }</span><span class="right" ~style={String::from("left:100%")}>{ format_seconds(last.0) }</span></div>
            </div>
        </figure>
    }
}

/// Which range a length of so many seconds is in: two to each doubling, cut in the middle.
fn bucket(length: f64) -> i64 {
    let micros = ((length * 1e6 + 0.5) as u64).max(2);
    let doubling = i64::from(63 - micros.leading_zeros());
    2 * doubling + (micros >> (doubling - 1) & 1) as i64
}

/// Where a range begins and where the next one does, in microseconds.
fn edges(range: i64) -> (f64, f64) {
    let at = |range: i64| {
        let whole = (1_u64 << (range / 2).clamp(0, 62)) as f64;
        if range % 2 == 0 { whole } else { whole * 1.5 }
    };
    (at(range), at(range + 1))
}

/// The lower edge of the bar that ends at `upper`, seconds.
fn lower(upper: f64) -> f64 {
    edges(bucket(upper)).0 / 1e6
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_follow_one_another_without_gap() {
        for range_of in 4..80 {
            let (low, high) = edges(range_of);
            assert_eq!(bucket(low / 1e6), range_of);
            assert_eq!(bucket((high - 1.0) / 1e6), range_of);
            assert_eq!(edges(range_of + 1).0, high);
        }
    }

    #[test]
    fn the_bars_of_a_run_are_ranges_of_their_own() {
        let mut session =
            switchyard::session::Session::new(switchyard::builtin::scenario("playground").unwrap()).unwrap();
        session.seek(switchyard::clock::Time(60_000_000));
        let bars = session.view().metrics.series.latency.bars;
        let ranges: Vec<_> = bars.iter().map(|(upper, _)| bucket(*upper)).collect();
        assert!(ranges.len() > 5, "{bars:?}");
        assert!(ranges.is_sorted_by(|a, b| a < b), "{bars:?}");
    }
}
