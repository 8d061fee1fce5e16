//! Tables with a column for each burst, such as `CPU Burst, I/O Burst, CPU Burst`.
//!
//! It takes 3 adjacent columns that alternate: alone, a heading such as `I/O` may mean anything.

use super::columns::{Heading, column_by_name};
use super::names::KNOWN_COLUMNS;
use super::number::time_unit;
use csv::StringRecord;

/// Names of I/O on no particular device.
const IO: [&str; 8] = ["io", "ioburst", "iobursttime", "iotime", "iowait", "io时间", "io操作", "io操作时间"];
/// Names of I/O that name its device.
const DEVICES: [(&str, &[&str]); 5] = [
    ("input", &["inputtime"]),
    ("output", &["outputtime"]),
    ("输入", &["输入", "输入时间"]),
    ("输出", &["输出", "输出时间"]),
    ("打印", &["打印", "打印时间"]),
];
/// What is a CPU burst here, beside the names of a length.
const CPU: [&str; 4] = ["cpu", "compute", "计算", "计算时间"];

/// One such column.
#[derive(Clone, Debug)]
pub(super) struct BurstColumn {
    /// Its index in a row, and what one of its numbers is in seconds.
    pub position: (usize, f64),
    /// `None` for the CPU; empty for I/O that overlaps.
    pub device: Option<String>,
}

/// The columns of bursts in a header, from left to right; none unless they alternate.
pub(super) fn columns(header: &StringRecord) -> Vec<BurstColumn> {
    let column = |(index, cell): (usize, &str)| {
        let head = Heading::of(cell);
        let word = head.word.replace(|letter: char| letter.is_ascii_digit(), "");
        let (word, seconds) = (word.as_str(), time_unit(&head.unit));
        let device = match DEVICES.iter().find(|(_, names)| names.contains(&word)) {
            Some((device, _)) => Some((*device).to_owned()),
            // `I/O (disk)`
            None if IO.contains(&word) => Some(if seconds.is_some() { String::new() } else { head.unit }),
            None if CPU.contains(&word) || KNOWN_COLUMNS[column_by_name(word)?.0].0 == "length" => None,
            None => return None,
        };
        let is_bare_cpu = device.is_none().then_some(word == "cpu");
        Some((BurstColumn { position: (index, seconds.unwrap_or(1.0)), device }, is_bare_cpu))
    };
    let (all, bare): (Vec<_>, Vec<_>) = header.iter().enumerate().filter_map(column).unzip();
    let follows = |pair: &[BurstColumn]| {
        pair[0].position.0 + 1 == pair[1].position.0 && pair[0].device.is_some() != pair[1].device.is_some()
    };
    // Beside a column for the length, `cpu` is the number of processors.
    let has_processors = bare.contains(&Some(true)) && bare.contains(&Some(false));
    if all.len() >= 3 && all.windows(2).all(follows) && !has_processors { all } else { Vec::new() }
}
