//! Solves textbook exercises on failure detectors. Each solver takes one case as JSON.

use super::{
    Answer, JsonInput, Problem, ResilienceInput as _, SolveResult, list_answer,
    millis_answer_from_micros, number_answer, object_answer, read_mapped_policy, text_answer,
    time_answer,
};
use std::collections::BTreeMap;
use switchyard_base::clock::{LONGEST_MICROS, Time};
use switchyard_policies::detect::{Detection, DetectionMethod, Monitor as _};
use switchyard_policies::internals::{
    Belief, HeartbeatEntry, PHI_FORMULA_NAMES, PhiAccrual, Status, accrual_phi,
    periods_to_detection,
};

/// Converts `phi` to an answer. Infinity becomes a string, because JSON has no such number.
fn phi_value(phi: f64) -> Answer {
    if phi == f64::INFINITY { text_answer("Infinity") } else { Answer::Number(phi) }
}

pub(crate) fn phi(case: &JsonInput) -> SolveResult {
    let formula = case.field("formula", "a text")?.as_option_index(PHI_FORMULA_NAMES)?;
    let deviation = if PHI_FORMULA_NAMES[formula] == "cassandra" {
        1.0
    } else {
        case.positive_number("sd_ms")?
    };
    let silence = case.read("t_ms", JsonInput::as_non_negative)?;
    let mean = case.read("mean_ms", JsonInput::as_non_negative)?;
    object_answer([("phi", phi_value(accrual_phi(formula, silence, mean, deviation)))])
}

pub(crate) fn phi_accrual_script(case: &JsonInput) -> SolveResult {
    // Pairs of a JSON field and the policy parameter that it sets. A leading `!` would mark a
    // required field.
    let names = "threshold:threshold max_sample_size:window min_std_deviation_ms:min_deviation \
        acceptable_heartbeat_pause_ms:pause first_heartbeat_estimate_ms:heartbeat";
    let mut monitor = PhiAccrual::new(
        read_mapped_policy::<Detection>(
            "phi_accrual",
            Some(&case.field("config", "an object")?),
            names,
        )?
        .values(),
    );
    let mut clock = Time::ZERO;
    let mut values = Vec::new();
    for op in case.list("ops")? {
        // Each row is `[time, operation]`.
        let op = op.as_row(2)?;
        let now = op[0].advance_clock(&mut clock)?;
        match op[1].as_option_index(&["heartbeat", "phi", "available"])? {
            0 => drop(monitor.on_heartbeat(now, now)),
            1 => values.push(phi_value(monitor.phi(now))),
            _ => values.push(Answer::Flag(monitor.suspicion(now) < 1.0)),
        }
    }
    object_answer([("values", Answer::List(values))])
}

/// Runs the detector of Chen, Toueg and Aguilera, which estimates when the next heartbeat arrives.
pub(crate) fn chen(case: &JsonInput) -> SolveResult {
    let detector = read_mapped_policy::<Detection>(
        "chen",
        Some(case),
        "!intervalMs:heartbeat !marginMs:margin window:window",
    )?
    .build();
    let DetectionMethod::Heartbeats(mut monitor) = detector.method else {
        unreachable!("Chen's detector reads heartbeats")
    };

    let mut clock = Time::ZERO;
    let mut suspected = Vec::new();
    let mut suspected_from = f64::MAX;
    let deadlines = case.map_list("heartbeats", |heartbeat| {
        // Each row is `[sequence number, arrival time]`.
        let row = heartbeat.as_row(2)?;
        let sent = Time(
            row[0].as_integer(0, (LONGEST_MICROS / detector.period.0) as i64)? as u64
                * detector.period.0,
        );
        let now = row[1].advance_clock(&mut clock)?;
        if !monitor.on_heartbeat(sent, now) {
            return Ok(Answer::Null);
        }

        if suspected_from < now.0 as f64 {
            suspected.push(vec![millis_answer_from_micros(suspected_from), time_answer(now)]);
        }
        suspected_from = monitor.deadline().max(now.0 as f64);
        Ok(millis_answer_from_micros(monitor.deadline()))
    })?;
    if suspected_from < case.read("untilMs", JsonInput::as_non_negative)? * 1e3 {
        suspected.push(vec![millis_answer_from_micros(suspected_from), Answer::Null]);
    }

    object_answer([
        ("deadlinesMs", Answer::List(deadlines)),
        ("suspected", list_answer(suspected, Answer::List)),
    ])
}

pub(crate) fn first_detection(case: &JsonInput) -> SolveResult {
    object_answer([(
        "first_detection_expected_periods",
        Answer::Number(periods_to_detection(case.integer("n", 2, 1_000_000_000)? as f64)),
    )])
}

const STATUSES: [&str; 3] = ["alive", "suspect", "confirm"];

/// Reads what a SWIM member believes about another. `Confirm` means confirmed dead. The generation
/// rises only when such a member rejoins, which exercises leave out.
fn read_member_state(status: &JsonInput, incarnation: &JsonInput) -> Result<Belief, Problem> {
    let status =
        [Status::Alive, Status::Suspect, Status::Confirm][status.as_option_index(&STATUSES)?];
    Ok(Belief { generation: 0, incarnation: incarnation.as_small_count()?, status })
}

pub(crate) fn swim(case: &JsonInput) -> SolveResult {
    let self_name = case.text("self")?;
    let mut announcements = Vec::new();
    let mut members = BTreeMap::new();
    let mut self_belief = Belief {
        incarnation: case.read_or("incarnation", JsonInput::as_small_count, 0)?,
        ..Belief::default()
    };
    for (name, member) in case.field("members", "an object")?.fields()? {
        members.insert(name, member.as_row(2).and_then(|row| read_member_state(&row[0], &row[1]))?);
    }

    for message in case.list("messages")? {
        // Each row is `[status, member, incarnation]`.
        let row = message.as_row(3)?;
        let subject = row[1].as_text()?;
        let rumour = read_member_state(&row[0], &row[2])?;
        if subject != self_name {
            let current = members.entry(subject.to_owned()).or_insert(rumour);
            if rumour.overrides(*current) {
                *current = rumour;
            }
        } else if let Some(answer) =
            self_belief.refutation(rumour).filter(|answer| answer.generation == 0)
        {
            self_belief = answer;
            announcements.push(vec![
                text_answer("alive"),
                text_answer(self_name),
                number_answer(self_belief.incarnation),
            ]);
        }
    }

    let member_entry = |(name, belief): (String, Belief)| {
        (
            name,
            Answer::List(vec![
                text_answer(STATUSES[belief.status as usize]),
                number_answer(belief.incarnation),
            ]),
        )
    };
    object_answer([
        ("members", Answer::Map(members.into_iter().map(member_entry).collect())),
        ("incarnation", number_answer(self_belief.incarnation)),
        ("tells", list_answer(announcements, Answer::List)),
    ])
}

pub(crate) fn gossip(case: &JsonInput) -> SolveResult {
    let fail_timeout = case.read("failMs", JsonInput::as_millis)?;
    let forget_timeout =
        case.read_or("forgetMs", JsonInput::as_millis, fail_timeout + fail_timeout)?;
    let mut clock = Time::ZERO;
    let mut table = BTreeMap::<String, HeartbeatEntry>::new();
    let mut polls = Vec::new();
    for event in case.list("events")? {
        // Each row is `[time, "look"]` or `[time, heartbeat counters by member]`.
        let event = event.as_row(2)?;
        let now = event[0].advance_clock(&mut clock)?;
        if event[1].value() == "look" {
            polls.push(list_answer(
                table.iter().filter(|(_, row)| row.is_alive(now, fail_timeout.min(forget_timeout))),
                |(name, _)| text_answer(name),
            ));
            continue;
        }
        for (name, counter) in event[1].fields()? {
            let counter = counter.as_u64()?;
            table.entry(name).or_insert(HeartbeatEntry { counter, renewed_at: now }).merge(
                counter,
                now,
                forget_timeout,
            );
        }
    }
    object_answer([("alive", Answer::List(polls))])
}
