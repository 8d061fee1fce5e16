//! Reads an English caption as a visitor would, and checks what it says against a frame.
//!
//! A line that begins with a time, as in "At 4 s, w1 crashed", is checked against the trace. Any
//! other line speaks of the present, and is checked against the view.

use crate::frame::Frame;
use crate::numbers::format_duration;
use crate::pictures::Stage;
use crate::pictures::gantt_helpers::duration_label;
use crate::wording::caption::StageCaption;
use crate::wording::status::describe_leadership;
use switchyard_api::clock::Time;
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::Event;
use switchyard_api::view::{Health, TaskView, WorkerView};

/// Words that tell of an event, and therefore need a time.
const EVENT_WORDS: &[&str] = &[
    " arrived with ",
    " got the CPU",
    " preempted on ",
    ", which had ",
    " used its whole ",
    " left the CPU",
    " finished ",
    " missed its ",
    " started on ",
    " was placed ",
    " went to ",
    " went on to ",
    " crashes",
    " has restarted",
    " resumes",
    " joins.",
    " has joined ",
    " has left ",
    " scaled ",
    " is declared dead",
    " starts ballot ",
    " rejects ",
    " learns that ",
    " lifted ",
];

/// A check of the words that stand for `*` in a phrase.
type Claim = fn(&Frame, &[&str]) -> bool;

/// Phrases about the present, each with its check.
const CLAIMS: &[(&str, Claim)] = &[
    ("Ready tasks: *", |frame, words| is(words[0], queued_count(frame))),
    ("Tasks waiting: *", |frame, words| is(words[0], frame.view.central.length as u64)),
    ("Tasks: * arrived * done * running", |frame, words| {
        let tally = &frame.view.tally;
        is(words[0], tally.arrived) && is(words[1], tally.completed) && is(words[2], tally.running)
    }),
    ("Running * waiting * done *", |frame, words| {
        let tally = &frame.view.tally;
        is(words[0], tally.running) && is(words[1], tally.waiting) && is(words[2], tally.completed)
    }),
    ("So far: * answered in time * failed", |frame, words| {
        let clients = frame.view.metrics.clients();
        let [answered, failed] = clients.map_or([0, 0], |it| [it.answered, it.failed]);
        is(words[0], answered) && is(words[1], failed)
    }),
    ("* of * containers are ready or have completed", |frame, words| {
        let tally = &frame.view.container_tally;
        is(words[0], tally.ready + tally.completed) && is(words[1], tally.desired)
    }),
    ("has been available * % of the time Outages: *", |frame, words| {
        frame.view.metrics.availability().is_some_and(|it| is(words[1], it.outages))
    }),
    ("Tasks preempted so far: *", |frame, words| is(words[0], frame.view.tally.preempted)),
    ("False alarms so far: *", |frame, words| {
        frame.view.metrics.detector().is_some_and(|it| is(words[0], it.false_alarms))
    }),
    ("the last * tasks", |frame, words| {
        words[0].parse().is_ok_and(|count: u64| count <= frame.view.tally.arrived)
    }),
    ("* runs:", |frame, words| {
        let mut running = frame.view.workers.iter().flat_map(|worker| &worker.running);
        running.any(|task| task.name.ends_with(words[0]) || words[0].ends_with('…'))
    }),
    ("* has the longest queue", |frame, words| {
        let longest = frame.view.workers.iter().map(|worker| worker.queue.length).max();
        worker(frame, words[0]).map(|worker| worker.queue.length) == longest
    }),
    ("Waiting tasks: * Idle", |frame, words| is(words[0], queued_count(frame))),
    ("in the central queue: *", |frame, words| is(words[0], frame.view.central.length as u64)),
    ("Idle workers: * of", |frame, words| {
        let idle = frame.view.workers.iter().filter(|worker| worker.running.is_empty());
        words[0].parse().is_ok_and(|count: usize| count <= idle.count())
    }),
    ("* runs at * % of its speed and its queue is *", |frame, words| {
        worker(frame, words[0])
            .is_some_and(|it| it.health == Health::Slow && is(words[2], it.queue.length as u64))
    }),
    ("Down: *", |frame, words| health(frame, words[0]) == Some(Health::Crashed)),
    ("* is down", |frame, words| {
        let is_suspected = worker(frame, words[0]).is_some_and(|worker| worker.suspected);
        is_suspected || health(frame, words[0]).is_none_or(|health| health == Health::Crashed)
    }),
    ("* has crashed", |frame, words| health(frame, words[0]) == Some(Health::Crashed)),
    ("* is paused", |frame, words| health(frame, words[0]) == Some(Health::Paused)),
    ("* leads:", |frame, words| frame.leader().is_some_and(|leader| leader.name == words[0])),
    ("* leads in term", |frame, words| {
        frame.leader().is_some_and(|leader| leader.name == words[0])
    }),
    ("* asks for votes", |frame, words| {
        let node = frame.view.control.iter().find(|node| node.name == words[0]);
        node.is_none_or(|node| node.replica.leader.is_none())
    }),
    ("No node leads", |frame, _| frame.effective_leader().is_none()),
    ("no server can be reached", |frame, _| {
        frame.view.workers.iter().any(|it| it.health != Health::Up || it.suspected)
            || !frame.view.cuts.is_empty()
    }),
];

/// Checks both lines of the caption `shown` against the frame of `stage`.
pub fn check(stage: &Stage, shown: &StageCaption) -> Result<(), String> {
    let frame = &stage.frame;
    // The caption of a finished run sums it up.
    if frame.view.over {
        return if *shown == stage.caption { Ok(()) } else { Err("the result is missing".into()) };
    }

    for line in [&shown.text, &shown.detail] {
        if let Some((when, sentence)) = split_time(line) {
            check_past(frame, when, sentence)?;
        } else if !line.contains(" ago: ") {
            check_present(stage, line)?;
        }
    }
    Ok(())
}

/// Returns `sentence` without the words that are numbers.
pub fn without_numbers(sentence: &str) -> String {
    let words = words(sentence).filter(|word| word.parse::<f64>().is_err());
    words.filter(|word| !["µs", "ms", "s", "min", "h"].contains(word)).collect::<Vec<_>>().join(" ")
}

/// Splits a line such as "At 4 s, w1 crashed." into its time and the rest.
fn split_time(line: &str) -> Option<(&str, &str)> {
    let rest = line.strip_prefix("At ")?;
    if rest.starts_with(|ch: char| ch.is_ascii_digit()) { rest.split_once(", ") } else { None }
}

/// Checks that an event has happened at the time `when`, and that it concerns the task that
/// `sentence` names first.
fn check_past(frame: &Frame, when: &str, sentence: &str) -> Result<(), String> {
    let when = when.replace('\u{a0}', " ");
    let is_then = |at: Time| {
        [format_duration, duration_label].iter().any(|format| format(at.since(Time::ZERO)) == when)
    };
    let task = words(sentence).next().filter(|word| is_generated_task_name(word));
    let is_about_task = |event: &Event| {
        task.is_none_or(|name| event.kind.task().is_some_and(|id| frame.task_name(id) == name))
    };

    let trace = frame.trace();
    // Many events share a time, which is formatted only once.
    let mut last = (Time::NEVER, false);
    for event in trace.until(frame.view.next).rev() {
        if event.at != last.0 {
            last = (event.at, is_then(event.at));
        }
        if last.1 && is_about_task(event) {
            return Ok(());
        }
    }
    Err("no such event has happened".to_owned())
}

fn check_present(stage: &Stage, line: &str) -> Result<(), String> {
    let frame = &stage.frame;
    let words: Vec<_> = words(line).collect();
    let mut is_verified = false;
    for (phrase, holds) in CLAIMS.iter().copied() {
        if let Some(values) = find_phrase(&words, phrase) {
            if !holds(frame, &values) {
                return Err(format!("“{phrase}” is false"));
            }
            is_verified = true;
        }
    }

    // The pictures draw from the same model as their captions, so a line that the frame's own
    // caption lacks was made for another frame.
    let is_of_this_frame = line == stage.caption.text
        || line == stage.caption.detail
        || line == describe_leadership(frame, stage.lang);
    let has_name_or_number = line.contains(|ch: char| ch.is_ascii_digit());
    if has_name_or_number && !is_of_this_frame && !is_verified {
        return Err("the line describes an earlier frame".to_owned());
    }

    // The followed task is highlighted, and so is the key of the task that the ring has placed.
    let is_highlighted =
        frame.is_following() || is_of_this_frame && stage.kind == PictureKind::Ring;
    if is_highlighted {
        return Ok(());
    }
    if let Some(word) = EVENT_WORDS.iter().find(|word| line.contains(**word)) {
        return Err(format!("“{}” does not say when", word.trim()));
    }
    for name in words.iter().filter(|word| is_generated_task_name(word)) {
        if !present_tasks(frame).any(|task| task.name == *name) {
            return Err("a task is not in the picture".to_owned());
        }
    }
    Ok(())
}

/// Returns the words of `sentence`, without commas and full stops.
fn words(sentence: &str) -> impl Iterator<Item = &str> {
    sentence.split([' ', '\u{a0}']).map(|word| word.trim_end_matches([',', '.', ';']))
}

/// Returns the words that stand for each `*`, if `words` contain `phrase`.
fn find_phrase<'a>(words: &[&'a str], phrase: &str) -> Option<Vec<&'a str>> {
    let pattern: Vec<_> = phrase.split(' ').collect();
    let found = words.windows(pattern.len()).find(|window| {
        window.iter().zip(&pattern).all(|(word, expected)| *expected == "*" || word == expected)
    })?;
    let pairs = found.iter().zip(&pattern);
    Some(pairs.filter(|(_, expected)| **expected == "*").map(|(word, _)| *word).collect())
}

/// Returns whether `word` is a name such as `T80`.
fn is_generated_task_name(word: &str) -> bool {
    word.strip_prefix('T').is_some_and(|number| number.parse::<u32>().is_ok())
}

fn is(word: &str, count: u64) -> bool {
    word == count.to_string()
}

fn worker<'a>(frame: &'a Frame, name: &str) -> Option<&'a WorkerView> {
    frame.view.workers.iter().find(|worker| worker.name == name)
}

fn health(frame: &Frame, name: &str) -> Option<Health> {
    let control_node = frame.view.control.iter().find(|node| node.name == name);
    worker(frame, name).map(|worker| worker.health).or(control_node.map(|node| node.health))
}

fn queued_count(frame: &Frame) -> u64 {
    let at_workers: usize = frame.view.workers.iter().map(|worker| worker.queue.length).sum();
    (frame.view.central.length + at_workers) as u64
}

/// Returns the tasks that wait or run.
fn present_tasks(frame: &Frame) -> impl Iterator<Item = &TaskView> {
    let workers = frame.view.workers.iter();
    let at_workers = workers.flat_map(|worker| worker.running.iter().chain(&worker.queue.tasks));
    frame.view.central.tasks.iter().chain(at_workers)
}
