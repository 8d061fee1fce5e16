//! The histogram of turnaround times: two buckets per doubling.

use crate::state::Scene;
use crate::widgets::plot::left_style;
use switchyard_api::view::Stat;
use switchyard_view::numbers::{format_decimal, format_seconds};
use switchyard_view::text::Text;
use yew::{Html, html};

/// Renders the histogram with markers at the median and 99th percentile. Each bar is an upper bound
/// in seconds and a task count.
pub fn histogram(scene: &Scene, bars: &[(f64, u32)], stat: &Stat) -> Html {
    let (Some(&(first_upper, _)), Some(&(last_upper, _))) = (bars.first(), bars.last()) else {
        return html! {};
    };

    let from = bucket(first_upper);
    let to = bucket(last_upper);
    let count = (to - from + 1) as f64;
    let max_count = bars.iter().map(|(_, tasks)| *tasks).max().unwrap_or(1);
    let width = 1_000.0 / count;
    let bar = |(upper, tasks): &(f64, u32)| {
        let height = f64::from(*tasks) / f64::from(max_count) * 98.0;
        let x = (bucket(*upper) - from) as f64 * width;
        let tooltip = scene.translate_with(
            Text::BarLabel,
            &[&tasks.to_string(), &format_seconds(lower_bound(*upper)), &format_seconds(*upper)],
        );
        html! {
            <rect key={upper.to_bits()} x={format_decimal(x + width * 0.06, 1)} width={format_decimal(width * 0.88, 1)} y={format_decimal(100.0 - height, 1)} height={format_decimal(height, 1)}>
                <title>{ tooltip }</title>
            </rect>
        }
    };

    // Interpolates linearly within the bucket that contains the duration.
    let x_percent = |seconds: f64| {
        let bucket_index = bucket(seconds).clamp(from, to);
        let (low, high) = edges(bucket_index);
        ((bucket_index - from) as f64 + ((seconds * 1e6 - low) / (high - low)).clamp(0.0, 1.0))
            / count
            * 100.0
    };
    let mark = |class: &'static str, seconds: f64| {
        html! { <span class={format!("quantile {class}")} ~style={left_style(x_percent(seconds))} aria-hidden="true"></span> }
    };

    let label = scene.translate_with(
        Text::BarsLabel,
        &[
            &format_seconds(lower_bound(first_upper)),
            &format_seconds(last_upper),
            &format_seconds(stat.p50),
            &format_seconds(stat.p99),
        ],
    );
    html! {
        <figure class="chart" data-testid="histogram">
            <figcaption><b>{ scene.translate(Text::Distribution) }</b><span class="key p50">{ "p50 " }{ format_seconds(stat.p50) }</span><span class="key p99">{ "p99 " }{ format_seconds(stat.p99) }</span></figcaption>
            <div class="plot">
                <span class="top-label">{ max_count }</span>
                <div class="plot-area">
                    <svg class="bars" viewBox="0 0 1000 100" preserveAspectRatio="none" role="img" aria-label={label}>
                        <path class="grid-line" d="M0 99.5H1000" />
                        { for bars.iter().map(bar) }
                    </svg>
                    { mark("p50", stat.p50) }{ mark("p99", stat.p99) }
                </div>
                <div class="axis" aria-hidden="true"><span class="left" ~style={String::from("left:0")}>{ format_seconds(lower_bound(first_upper)) }</span><span class="right" ~style={String::from("left:100%")}>{ format_seconds(last_upper) }</span></div>
            </div>
        </figure>
    }
}

/// Returns the bucket index for a duration. Each range between two powers of two microseconds is
/// split into two equal buckets.
fn bucket(seconds: f64) -> i64 {
    let micros = ((seconds * 1e6 + 0.5) as u64).max(2);
    let exponent = i64::from(63 - micros.leading_zeros());
    2 * exponent + (micros >> (exponent - 1) & 1) as i64
}

/// Returns a bucket's inclusive lower and exclusive upper bound, in microseconds.
fn edges(bucket_index: i64) -> (f64, f64) {
    let lower_edge = |bucket_index: i64| {
        let power_of_two = (1_u64 << (bucket_index / 2).clamp(0, 62)) as f64;
        if bucket_index % 2 == 0 { power_of_two } else { power_of_two * 1.5 }
    };
    (lower_edge(bucket_index), lower_edge(bucket_index + 1))
}

/// Returns the lower bound of the bar that ends at `upper`, in seconds.
fn lower_bound(upper: f64) -> f64 {
    edges(bucket(upper)).0 / 1e6
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn buckets_are_contiguous() {
        for bucket_index in 4..80 {
            let (low, high) = edges(bucket_index);
            assert_eq!(bucket(low / 1e6), bucket_index);
            assert_eq!(bucket((high - 1.0) / 1e6), bucket_index);
            assert_eq!(edges(bucket_index + 1).0, high);
        }
    }

    #[test]
    fn bars_of_a_run_fall_into_distinct_buckets() {
        let mut session = switchyard_api::session::Session::new(
            switchyard_api::builtin::scenario("playground").unwrap(),
        )
        .unwrap();
        session.seek(switchyard_api::clock::Time(60_000_000));
        let bars = session.view().metrics.series.latency.bars;
        let buckets: Vec<_> = bars.iter().map(|(upper, _)| bucket(*upper)).collect();
        assert!(buckets.len() > 5, "{bars:?}");
        assert!(buckets.is_sorted_by(|a, b| a < b), "{bars:?}");
    }
}
