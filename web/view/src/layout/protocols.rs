//! The text of the protocol comparison, which runs one scenario under several consensus protocols
//! side by side. Each protocol's run is called a lane.

use crate::frame::Frame;
use crate::numbers::{self, format_decimal, format_duration};
use crate::race::lane_letter;
use crate::text::{Lang, Text, param_name, policy_name, translate_protocol_phrase};
use crate::wording::invariant_text;
use crate::wording::vocabulary::{Vocabulary, protocol_profile};
use switchyard_api::clock::Duration;
use switchyard_api::consensus::{COMPARISON_ROWS, Consensus, DecisionKind, Role};
use switchyard_api::policy::{Family as _, Value};
use switchyard_api::scenario::Input;
use switchyard_api::view::{ControlView, Failover, Health, ProbeMetrics};

// Row indexes of `COMPARISON_ROWS`, the table of what each protocol calls the same concept.
const TERM_ROW: usize = 0;
const LEADER_ROW: usize = 1;
const ELECTION_ROW: usize = 4;
const UNCOMMITTED_ENTRIES_ROW: usize = 6;
const REPLICATION_ROW: usize = 7;
const COMMIT_ROW: usize = 8;
const MESSAGES_ROW: usize = 9;
const ROUND_TRIPS_ROW: usize = 10;
const DISK_WRITES_ROW: usize = 11;
/// The rows that are updated as the run plays.
const LIVE_ROWS: [usize; 6] =
    [TERM_ROW, LEADER_ROW, ELECTION_ROW, UNCOMMITTED_ENTRIES_ROW, REPLICATION_ROW, COMMIT_ROW];

/// The time for which a commit is marked as having just happened.
const COMMIT_HIGHLIGHT_TIME: Duration = Duration::from_millis(20);

pub struct Row {
    pub label: &'static str,
    /// One cell for each lane.
    pub cells: Vec<Cell>,
}

#[derive(Default)]
pub struct Cell {
    pub text: String,
    /// Secondary text, such as the theoretical value.
    pub note: String,
    /// Whether the cell describes something that has just happened.
    pub is_current: bool,
    pub is_bad: bool,
}

/// One phase of a failover, the time from a leader's fault to the next answer to a client.
pub struct FailoverPhase {
    pub name: &'static str,
    /// The phase index: 0 until the protocol reacts to the fault, then the phases of [`Failover`].
    pub phase: usize,
    pub length: Duration,
}

/// The mean cost of a write in one lane.
pub struct WriteCost {
    /// The latency as a share of the slowest lane's.
    pub share: f64,
    /// The latency and, if disks take time, the disk writes.
    pub labels: Vec<String>,
}

/// Formats `value` (in seconds) as whole milliseconds or as seconds, with non-breaking spaces.
pub fn format_short_time(value: f64) -> String {
    let text = if value < 1.0 {
        format!("{} ms", format_decimal(value * 1_000.0, 0))
    } else {
        numbers::format_seconds(value)
    };
    text.replace(' ', "\u{a0}")
}

fn text_cell(text: impl Into<String>) -> Cell {
    Cell { text: text.into(), ..Cell::default() }
}

/// Returns the measurements of the lane's probe, a client that writes at regular intervals to
/// detect outages.
fn probe_metrics(lane: &Frame) -> ProbeMetrics {
    lane.view.metrics.probe.unwrap_or_default()
}

/// Returns the display name of each lane. Lanes with the same protocol also get a letter.
pub fn protocol_names(lanes: &[Frame], lang: Lang) -> Vec<String> {
    let key = |lane: &Frame| lane.view.protocol.map_or("", |protocol| protocol.key);
    let name = |(index, lane)| {
        let entry = Consensus::TABLE.iter().find(|entry| entry.key == key(lane));
        let name = entry.map_or("", |entry| policy_name::<Consensus>(lang, entry));
        match lanes.iter().filter(|other| key(other) == key(lane)).count() {
            1 => name.to_owned(),
            _ => format!("{name} {}", lane_letter(index)),
        }
    };
    lanes.iter().enumerate().map(name).collect()
}

/// Returns the time since the fault of the lane's leader, or `None` if there was none or the lane
/// answers again.
fn unavailable_for(lane: &Frame) -> Option<Duration> {
    probe_metrics(lane)
        .failover
        .filter(|it| it.answered.is_none())
        .map(|it| lane.view.now.since(it.fault))
}

/// Returns the lane's failover, unless another outage has come and gone since.
fn latest_failover(lane: &Frame) -> Option<Failover> {
    let outage_start = lane.world().latest_outage_start();
    probe_metrics(lane).failover.filter(|it| it.answered.is_none_or(|at| at > outage_start))
}

/// Returns the seconds that the lane has taken to answer again. After a fault of its leader they
/// count from that fault, as the phases do, and not from the next write of the probe.
fn recovery_seconds(lane: &Frame) -> f64 {
    match latest_failover(lane) {
        Some(Failover { fault, answered: Some(at), .. }) => at.since(fault).as_secs_f64(),
        _ => probe_metrics(lane).last_outage,
    }
}

/// Returns a sentence that compares the lanes, or `None` before any failover or safety violation.
pub fn headline(lanes: &[Frame], lang: Lang) -> Option<String> {
    let names = protocol_names(lanes, lang);
    if let Some((name, violation)) =
        names.iter().zip(lanes).find_map(|(name, lane)| Some((name, lane.view.violation?)))
    {
        return Some(lang.translate_with(
            Text::LaneViolatedSafety,
            &[name, lang.translate(invariant_text(violation.invariant))],
        ));
    }

    lanes.iter().find_map(|lane| probe_metrics(lane).failover)?;
    let names_where = |predicate: &dyn Fn(&Frame) -> bool| {
        let chosen = names.iter().zip(lanes).filter(|(_, lane)| predicate(lane));
        lang.join_with_and(&chosen.map(|(name, _)| name.clone()).collect::<Vec<_>>())
    };
    let is_unavailable =
        |lane: &Frame| unavailable_for(lane).is_some() || probe_metrics(lane).unavailable;
    let available = names_where(&|lane| !is_unavailable(lane));
    let unavailable = names_where(&is_unavailable);

    let outages = || lanes.iter().map(recovery_seconds);
    let [shortest, longest] =
        [outages().reduce(f64::min)?, outages().reduce(f64::max)?].map(format_short_time);
    let names_with_outage =
        |time: &str| names_where(&|lane| format_short_time(recovery_seconds(lane)) == time);

    Some(if available.is_empty() {
        lang.translate(Text::LanesNoneRecovered).to_owned()
    } else if !unavailable.is_empty() {
        lang.translate_with(Text::LanesSomeRecovered, &[&available, &unavailable])
    } else if shortest == longest {
        lang.translate_with(Text::LanesRecoveredTogether, &[&shortest])
    } else {
        lang.translate_with(
            Text::LanesAllRecovered,
            &[&names_with_outage(&shortest), &shortest, &names_with_outage(&longest), &longest],
        )
    })
}

/// Returns a cell that shows whether `lane` answers requests.
pub fn availability_cell(lane: &Frame, lang: Lang) -> Cell {
    let probe = probe_metrics(lane);
    let bad = |text, value: &str| Cell {
        is_bad: true,
        ..text_cell(format!("× {}", lang.translate_with(text, &[value])))
    };
    match (lane.view.violation, unavailable_for(lane)) {
        (Some(violation), _) => {
            bad(Text::LaneViolation, lang.translate(invariant_text(violation.invariant)))
        }
        (_, Some(waited)) => bad(Text::LaneNotAnswering, &format_short_time(waited.as_secs_f64())),
        _ if probe.unavailable => {
            bad(Text::LaneNotAnswering, &format_short_time(probe.last_outage))
        }
        _ if !has_probe(lane) => Cell::default(),
        _ if probe.answered == 0 => text_cell(lang.translate(Text::LaneStarts)),
        _ if probe.failover.is_some() => {
            let outage = format_short_time(recovery_seconds(lane));
            text_cell(format!("✓ {}", lang.translate_with(Text::LaneAnswersAgain, &[&outage])))
        }
        _ => text_cell(format!("✓ {}", lang.translate(Text::LaneAnswers))),
    }
}

fn has_probe(lane: &Frame) -> bool {
    lane.session().model().compare.as_ref().is_some_and(|compare| !compare.probe.is_zero())
}

/// Returns the phases of the failover since the last fault of the lane's leader.
pub fn failover_phases(lane: &Frame, lang: Lang) -> Vec<FailoverPhase> {
    let Some((Failover { fault, phases, answered }, profile)) =
        latest_failover(lane).zip(protocol_profile(&lane.view))
    else {
        return Vec::new();
    };
    let later = (1..).zip(phases).filter_map(|(phase, at)| {
        Some((phase, translate_protocol_phrase(lang, profile.failover[phase - 1]), at?))
    });
    let begins: Vec<_> = [(0, lang.translate(Text::FailoverUndetectedPhase), fault)]
        .into_iter()
        .chain(later)
        .collect();
    let ends = begins.iter().skip(1).map(|(.., at)| *at).chain([answered.unwrap_or(lane.view.now)]);
    begins
        .iter()
        .zip(ends)
        .map(|(&(phase, name, at), end)| FailoverPhase { name, phase, length: end.since(at) })
        .collect()
}

/// Returns what a write costs in `lane`, or `None` before the first answer and after a fault of the
/// leader, whose failover matters more.
pub fn write_cost(lane: &Frame, lanes: &[Frame], lang: Lang) -> Option<WriteCost> {
    let probe = probe_metrics(lane);
    if probe.round_trips <= 0.0 || probe.failover.is_some() {
        return None;
    }

    let round_trips = format_decimal(probe.round_trips, 1);
    let mut labels = vec![lang.translate_with(Text::LaneWriteLatency, &[&round_trips])];
    for (param, value) in lane.session().model().control.as_ref()?.params() {
        if let ("sync", Value::Duration(sync)) = (param.key, value)
            && !sync.is_zero()
            && !has_changed_disk(lane)
        {
            let writes = format_decimal(disk_writes_per_replica(lane), 1);
            labels.push(
                lang.translate_with(Text::LaneDiskWrites, &[&writes, &format_duration(*sync)]),
            );
        }
    }
    let slowest = lanes.iter().map(|it| probe_metrics(it).round_trips).fold(0.0, f64::max);
    Some(WriteCost { share: probe.round_trips / slowest, labels })
}

/// Returns the disk writes for a command on each node that keeps a log. The view service and the
/// spares of primary-backup keep none.
fn disk_writes_per_replica(lane: &Frame) -> f64 {
    let keeps_log = |node: &&ControlView| node.details.is_none() || node.replica.last_index.0 > 0;
    let replicas = lane.view.control.iter().filter(keeps_log).count();
    probe_metrics(lane).disk_writes / replicas.max(1) as f64
}

/// Returns whether a step so far has changed a disk's speed, so that no one time holds for all.
fn has_changed_disk(lane: &Frame) -> bool {
    let session = lane.session();
    let mut steps = session.model().script.iter().chain(session.inputs());
    steps.any(|step| step.at <= lane.view.now && matches!(step.input, Input::SlowDisk { .. }))
}

/// Returns an axis length that fits every lane's failover. The length grows by doubling, so that
/// the bars are not rescaled in every frame.
pub fn failover_axis_length(lanes: &[Frame]) -> Duration {
    const SCALE_MIN_US: u64 = 400_000;
    let elapsed = |lane: &Frame| {
        probe_metrics(lane)
            .failover
            .map(|it| it.answered.unwrap_or(lane.view.now).since(it.fault).0)
    };
    Duration(
        lanes
            .iter()
            .filter_map(elapsed)
            .max()
            .unwrap_or(0)
            .div_ceil(SCALE_MIN_US)
            .next_power_of_two()
            * SCALE_MIN_US,
    )
}

/// Returns the row of the letters that a script wrote, as each lane's latest log has them, or
/// `None` if no log has any.
fn letters_row(lanes: &[Frame], lang: Lang) -> Option<Row> {
    const LETTERS_MAX: usize = 6;
    let cell = |lane: &Frame| {
        let up = lane.view.control.iter().filter(|node| node.health != Health::Crashed);
        let latest = up.max_by_key(|node| (node.replica.current_term, node.replica.last_index));
        let log = lane.leader().or(latest).map_or(&[][..], |node| &node.log);
        let end = &log[log.len().saturating_sub(LETTERS_MAX)..];
        let letters: Vec<_> = end.iter().filter_map(|it| it.letter).map(String::from).collect();
        text_cell(letters.join(" "))
    };
    let cells: Vec<_> = lanes.iter().map(cell).collect();
    let has_letters = cells.iter().any(|cell| !cell.text.is_empty());
    has_letters.then(|| Row { label: lang.translate(Text::LeadersLog), cells })
}

/// Returns the index of the `COMPARISON_ROWS` row that describes the lane's latest activity.
fn current_row(lane: &Frame) -> Option<usize> {
    let is_candidate = |node: &ControlView| {
        node.health != Health::Crashed
            && matches!(node.replica.role, Role::PreCandidate | Role::Candidate)
    };
    let trace = lane.trace();
    let mut recent = trace
        .until(lane.view.next)
        .rev()
        .take_while(|event| lane.view.now.since(event.at) <= COMMIT_HIGHLIGHT_TIME);
    match lane.leader() {
        _ if recent.any(|event| event.kind.milestone() == Some(DecisionKind::Committed)) => {
            Some(COMMIT_ROW)
        }
        Some(leader) if !leader.serving => Some(UNCOMMITTED_ENTRIES_ROW),
        _ if lane.view.control.iter().any(is_candidate) => Some(ELECTION_ROW),
        Some(leader) => {
            (leader.replica.last_index > leader.replica.commit_index).then_some(REPLICATION_ROW)
        }
        None => Some(LEADER_ROW),
    }
}

/// Returns the lane's protocol's wording for `row`. `rosetta` is the protocol's column of the
/// terminology table.
fn row_phrase(lane: &Frame, lang: Lang, row: usize) -> &'static str {
    protocol_profile(&lane.view)
        .map_or("", |profile| translate_protocol_phrase(lang, profile.rosetta[row]))
}

/// Returns the rows of the terminology table that are updated as the run plays.
pub fn live_rows(lanes: &[Frame], lang: Lang) -> Vec<Row> {
    let current_rows: Vec<_> = lanes.iter().map(current_row).collect();
    let cell = |lane: &Frame, row, is_current| {
        let word = row_phrase(lane, lang, row);
        let nodes = lane.view.control.iter().map(|node| &node.replica);
        let text = match row {
            TERM_ROW => {
                let latest = nodes.map(|node| node.current_term).max().unwrap_or_default();
                format!("{word} {}", Vocabulary::from_view(&lane.view, lang).term_label(latest))
            }
            LEADER_ROW => lane.leader().map_or_else(
                || lang.translate(Text::NoneValue).to_owned(),
                |it| format!("{word} {}", it.name),
            ),
            COMMIT_ROW => {
                format!("{word} {}", nodes.map(|node| node.commit_index.0).max().unwrap_or(0))
            }
            _ => word.to_owned(),
        };
        let note = if is_current { lang.translate(Text::JustNow) } else { "" };
        Cell { is_current, note: note.to_owned(), ..text_cell(text) }
    };

    let cells = |row| {
        lanes
            .iter()
            .zip(&current_rows)
            .map(|(lane, current)| cell(lane, row, *current == Some(row)))
            .collect()
    };
    let rows = LIVE_ROWS.map(|row| Row {
        label: translate_protocol_phrase(lang, COMPARISON_ROWS[row]),
        cells: cells(row),
    });
    rows.into_iter().chain(letters_row(lanes, lang)).collect()
}

/// Returns the costs that the probe client measured, with the values that the protocols predict.
/// Empty if there is no probe client.
pub fn cost_rows(lanes: &[Frame], lang: Lang) -> Vec<Row> {
    if !lanes.iter().any(has_probe) {
        return Vec::new();
    }

    let measured_row = |label, cell: fn(ProbeMetrics) -> Cell| Row {
        label: lang.translate(label),
        cells: lanes.iter().map(probe_metrics).map(cell).collect(),
    };
    let predicted_row = |row: usize, read: fn(&Frame) -> f64| {
        let cell = |lane| Cell {
            note: lang.translate_with(Text::TheoreticalValue, &[row_phrase(lane, lang, row)]),
            ..text_cell(format_decimal(read(lane), 1))
        };
        Row {
            label: translate_protocol_phrase(lang, COMPARISON_ROWS[row]),
            cells: lanes.iter().map(cell).collect(),
        }
    };
    let outage = |lane: &Frame| {
        let timeout = lane
            .session()
            .model()
            .compare
            .as_ref()
            .map(|it| format_short_time(it.timeout.as_secs_f64()));
        let note = timeout
            .map(|timeout| lang.translate_with(Text::SlowerThan, &[&timeout]))
            .unwrap_or_default();
        Cell { note, ..text_cell(format_short_time(probe_metrics(lane).total_outage)) }
    };

    vec![
        measured_row(Text::LongestOutage, |it| Cell {
            is_bad: it.unavailable,
            ..text_cell(format_short_time(it.longest_outage))
        }),
        Row { label: lang.translate(Text::AllOutages), cells: lanes.iter().map(outage).collect() },
        predicted_row(MESSAGES_ROW, |lane| probe_metrics(lane).messages),
        predicted_row(ROUND_TRIPS_ROW, |lane| probe_metrics(lane).round_trips),
        predicted_row(DISK_WRITES_ROW, disk_writes_per_replica),
        measured_row(Text::LostWrites, |it| Cell {
            is_bad: it.lost > 0,
            ..text_cell(it.lost.to_string())
        }),
    ]
}

/// Returns the rows of the terminology table that are in neither [`live_rows`] nor [`cost_rows`].
pub fn static_rows(lanes: &[Frame], lang: Lang) -> Vec<Row> {
    let is_measured =
        |row| (MESSAGES_ROW..=DISK_WRITES_ROW).contains(&row) && lanes.iter().any(has_probe);
    let rows =
        (0..COMPARISON_ROWS.len()).filter(|row| !LIVE_ROWS.contains(row) && !is_measured(*row));
    let cells = |row| lanes.iter().map(|lane| text_cell(row_phrase(lane, lang, row))).collect();
    rows.map(|row| Row {
        label: translate_protocol_phrase(lang, COMPARISON_ROWS[row]),
        cells: cells(row),
    })
    .collect()
}

/// Describes the conditions of the comparison: the network, the probe client, and the lanes' timers
/// and disks.
pub fn conditions_text(run: &Frame, lang: Lang) -> String {
    let session = run.session();
    let scenario = session.model();
    let latency = scenario
        .network
        .latency
        .as_ref()
        .map_or(Duration::from_millis(1), |latency| latency.mean());
    let mut sentences =
        vec![lang.translate_with(Text::SameNetworkNote, &[&format_duration(latency)])];
    if let Some(compare) = &scenario.compare
        && !compare.probe.is_zero()
    {
        sentences.push(lang.translate_with(
            Text::ProbeNote,
            &[&format_duration(compare.probe), &format_duration(compare.timeout)],
        ));
    }

    let mut times: Vec<(String, Vec<String>)> = Vec::new();
    for (control, name) in
        scenario.compared_protocols().iter().zip(protocol_names(&run.protocol_frames, lang))
    {
        for (param, value) in control.params() {
            let Value::Duration(time) = value else { continue };
            let time =
                format!("{} {}", param_name(lang, control.key(), param), format_duration(*time));
            match times.iter_mut().find(|(existing, _)| *existing == time) {
                Some((_, lanes)) => lanes.push(name.clone()),
                None => times.push((time, vec![name.clone()])),
            }
        }
    }

    let format_timer = |(time, lanes): (String, Vec<_>)| {
        if lanes.len() == run.protocol_frames.len() {
            time
        } else {
            format!("{time} ({})", lang.join_with_and(&lanes))
        }
    };
    let timers: Vec<_> = times.into_iter().map(format_timer).collect();
    let timers = timers.join(lang.translate(Text::ListComma));
    sentences.push(lang.translate_with(Text::Timers, &[&timers]));
    lang.join_sentences(sentences)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use switchyard_api::builtin;
    use switchyard_api::clock::Time;

    fn lanes_at(key: &str, millis: u64) -> Vec<Frame> {
        let mut player = Player::new(builtin::scenario(key).expect("the scenario is built in"))
            .expect("the scenario is valid");
        player.seek(Time(millis * 1_000));
        player.frame_after_catch_up().protocol_frames.clone()
    }

    #[test]
    fn the_headline_and_the_marked_cells_follow_a_failover() {
        let state_at = |millis| {
            let lanes = lanes_at("protocols-crash", millis);
            (
                headline(&lanes, Lang::En).unwrap_or_default(),
                lanes.iter().filter_map(current_row).collect::<Vec<_>>(),
            )
        };
        assert_eq!(state_at(500), (String::new(), vec![COMMIT_ROW; 3]));
        assert_eq!(
            state_at(700),
            ("The leader is gone. Which lane answers first?".to_owned(), vec![LEADER_ROW; 3])
        );
        let expected = "Answering again: Raft and Multi-Paxos. Not yet: Zab.";
        assert_eq!(
            state_at(850),
            (expected.to_owned(), vec![COMMIT_ROW, COMMIT_ROW, ELECTION_ROW])
        );
        assert!(state_at(1_200).0.starts_with("All answer again: Raft and Multi-Paxos after 199"));
    }

    #[test]
    fn a_later_outage_takes_the_place_of_a_failover() {
        let text = "{version: 1, until: 10s, nodes: [], network: {latency: {fixed: 5ms}}, \
            control: {raft: {nodes: 3, pre_vote: false, check_quorum: false}}, \
            compare: {with: [multi_paxos]}, script: [{at: 0s, timeout: n1}, \
            {at: 600ms, crash: leader}, {at: 2s, crash: follower}, {at: 6s, restart: n1}]}";
        let scenario = switchyard_api::scenario::Scenario::parse(text).unwrap();
        let mut player = Player::new(scenario).unwrap();
        player.seek(Time(9_000_000));
        for lane in player.frame_after_catch_up().protocol_frames.iter() {
            assert!((4.0..5.0).contains(&recovery_seconds(lane)));
            assert!(failover_phases(lane, Lang::En).is_empty());
        }
    }

    #[test]
    fn the_phases_of_a_failover_add_up_to_the_time_above_them() {
        for lane in lanes_at("protocols-crash", 1_200).iter() {
            let phases = failover_phases(lane, Lang::En);
            let total = format_short_time(phases.iter().map(|it| it.length.as_secs_f64()).sum());
            assert_eq!(availability_cell(lane, Lang::En).text, format!("✓ back after {total}"));
        }
    }

    #[test]
    fn slow_disks_show_in_the_cost_of_a_write() {
        let lanes = lanes_at("protocols-slow-disk", 2_050);
        let cost = |lane| write_cost(lane, &lanes, Lang::En).unwrap().labels.join(", ");
        assert_eq!(
            lanes.iter().map(cost).collect::<Vec<_>>(),
            [
                "round trips per write: 1.0, disk writes per node: 0.0 × 10 ms",
                "round trips per write: 2.0, disk writes per node: 1.0 × 10 ms",
                "round trips per write: 5.0, disk writes per node: 2.1 × 10 ms",
            ]
        );
    }

    #[test]
    fn violation_is_reported_for_the_lane_that_caused_it() {
        let lanes = lanes_at("protocols-slow-clock", 1_400);
        let expected = "Primary-backup B violated safety: one lease at a time.";
        assert_eq!(headline(&lanes, Lang::En).as_deref(), Some(expected));
        assert_eq!(
            lanes.iter().map(|lane| availability_cell(lane, Lang::En).is_bad).collect::<Vec<_>>(),
            [false, true]
        );
    }
}
