//! Decides whether the label of an I/O burst names a device. Bursts on one device queue, and all
//! others overlap.

use switchyard_base::clock::Duration;
use switchyard_scenario::Bursts;

/// Words that describe, count or measure a burst, in lower case and without punctuation.
#[rustfmt::skip]
const GENERIC_WORDS: &[&str] = &[
    "io", "ioburst", "iotime", "iowait", "inputoutput", "burst", "time", "wait", "waiting", "blocked", "sleep", "for",
    "optional", "first", "second", "third", "cpu", "clock", "cycle", "cycles", "unit", "units", "ticks", "slots",
    "io时间", "io操作", "输入输出", "等待", "阻塞", "周期", "时间单位",
];
/// The endings that may follow the digits of a number.
const NUMBER_ENDINGS: [&str; 5] = ["", "st", "nd", "rd", "th"];

/// Parses a list of CPU and I/O bursts such as `3 (disk 2) 2`, each number by `parse_time`. A label
/// that names no device, as in `(I/O 2)`, is dropped.
pub fn parse_burst_list(
    text: &str,
    parse_time: impl Fn(&str) -> Option<Duration>,
) -> Option<Bursts> {
    let mut bursts = Bursts::parse(text, parse_time)?;
    for burst in bursts.io.iter_mut().filter(|burst| !is_device(&burst.device)) {
        burst.device.clear();
    }
    Some(bursts)
}

/// Returns whether `label` has a word that is neither a number nor one of [`GENERIC_WORDS`].
pub(super) fn is_device(label: &str) -> bool {
    label.split_whitespace().any(|word| {
        let word = word.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
        let ending = word.trim_start_matches(char::is_numeric);
        let is_number = ending != word && NUMBER_ENDINGS.contains(&ending);
        !word.is_empty() && !is_number && !GENERIC_WORDS.contains(&word.as_str())
    })
}
