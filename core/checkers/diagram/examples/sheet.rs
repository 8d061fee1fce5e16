//! Prints the sample diagrams of the tests as one HTML page, for reviewing a change by eye:
//! `sheet WIDTH THEME LANGUAGE [NAME…]`.

#[allow(dead_code, reason = "tests use more of it")]
#[path = "../tests/suite/samples.rs"]
mod samples;

use switchyard_diagram::{Options, TimeScale, draw_failure_probability};

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let arguments: Vec<_> = std::env::args().skip(1).collect();
    let [width, theme, language, names @ ..] = &arguments[..] else {
        return Err("expected a width, a theme and a language, such as: 390 dark zh".into());
    };
    let options =
        serde_json::json!({ "width": width.parse::<u32>()?, "theme": theme, "language": language });
    let options: Options = serde_json::from_value(options)?;
    let is_wanted = |name: &str| names.is_empty() || names.iter().any(|wanted| wanted == name);
    for (_, sample) in samples::all().into_iter().filter(|(name, _)| is_wanted(name)) {
        // A view is a kind of diagram: of operations or of messages.
        for view in sample.views() {
            println!("{}", sample.draw(&Options { view, ..options.clone() }).svg);
        }
    }
    if is_wanted("chances") {
        println!(
            "{}",
            draw_failure_probability(
                &samples::failure_estimates(&[2, 3, 2, 9, 11, 10, 24, 40, 40, 40]),
                TimeScale::Microseconds,
                &options
            )
            .svg
        );
    }
    Ok(())
}
