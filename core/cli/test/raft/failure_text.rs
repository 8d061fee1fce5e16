//! A failing run as text: the broken rule, the steps, the last step with its statements, and the
//! lines of code to look at. Whatever comes from the student is escaped and cut to a limited length.

use crate::output;
use serde_json::{Map, Value};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use switchyard_own_raft::{Cause, Clue, CodeLine, Event, Failure, Rule, Run};
use switchyard_text::{Language, count_with_noun, truncate_with_ellipsis};

/// The number of steps that are listed from each end of a long run.
const STEPS_PER_END: usize = 25;
/// The maximum number of console lines, sent messages, changed fields or callers in one list.
const ITEMS_MAX: usize = 10;
/// The maximum number of characters of a student's text on one line.
const LINE_CHARS: usize = 600;

/// The file to which the lines of a failure refer. The default stands for an unknown source.
#[derive(Default)]
pub struct SourceFile<'a> {
    pub name: &'a str,
    pub text: &'a str,
    pub is_javascript: bool,
}

impl SourceFile<'_> {
    /// Returns the `lines` that the file has as a listing, in which the line `marked` stands out.
    pub fn quote_lines(&self, lines: RangeInclusive<u32>, marked: u32) -> String {
        let is_single = lines.start() == lines.end();
        let lines: Vec<_> = lines.filter_map(|number| Some((number, self.line(number)?))).collect();
        let filled = lines.iter().filter(|(_, line)| !line.trim().is_empty());
        let margin = filled.map(|(_, line)| indentation(line)).min().unwrap_or(0);

        let mut text = String::new();
        for (number, line) in lines {
            let mark = if number == marked && !is_single { '>' } else { ' ' };
            let code = one_line(&line.get(margin..).unwrap_or("").trim_end().replace('\t', " "));
            text += format!("{mark} {number:>4} | {code}").trim_end();
            text.push('\n');
        }
        text
    }

    /// Returns the statement that begins on the line `number` as a listing, if the file has it.
    fn quote(&self, number: u32) -> Option<String> {
        let first = self.line(number)?;
        let opens_block =
            [") {", "){", "else {", ":"].iter().any(|end| first.trim_end().ends_with(end));
        let continues = |next: &u32| {
            self.line(*next).is_some_and(|line| indentation(line) > indentation(first))
        };

        let mut last = number;
        if !opens_block {
            last += (number + 1..).take(ITEMS_MAX).take_while(continues).count() as u32;
        }
        Some(self.quote_lines(number..=last, 0))
    }

    fn line(&self, number: u32) -> Option<&str> {
        self.text.lines().nth((number as usize).checked_sub(1)?)
    }
}

/// Returns the paragraphs that explain `failure`. The text ends with a line break.
pub fn describe(failure: &Failure, file: &SourceFile) -> String {
    let headline = one_line(&failure.headline.en);
    let mut paragraphs = vec![format!("{headline}\n{}\n", describe_rule(failure.rule))];
    paragraphs.push(describe_steps(failure));
    if failure.node.is_some() {
        paragraphs.extend(describe_last_step(failure));
    } else {
        paragraphs.push(describe_final_states(&failure.run));
    }
    paragraphs.push(describe_statements(failure, file));
    paragraphs.extend(failure.line.as_ref().map(|line| describe_line(line, file)));
    paragraphs.push(describe_clues(&failure.clues, file));

    paragraphs.retain(|paragraph| !paragraph.is_empty());
    paragraphs.join("\n")
}

/// Returns the statement of `rule`, with its section of the paper and its kind.
pub fn describe_rule(rule: Rule) -> String {
    let label = rule.property_name(Language::En).unwrap_or("The rule");
    let statement = rule.statement(Language::En);
    let text = match rule.citation(Language::En) {
        Some(citation) => format!("{label} ({citation}): {statement}"),
        None => format!("{label}: {statement}"),
    };
    match rule.kind().explanation(Language::En) {
        Some(kind) => format!("{text} {kind}"),
        None => text,
    }
}

/// Returns a student's `text` in a form that cannot control the terminal or fake further lines.
pub fn one_line(text: &str) -> String {
    output::escape_controls(&truncate_with_ellipsis(text, LINE_CHARS)).replace('\n', "\\n")
}

fn describe_steps(failure: &Failure) -> String {
    let run = &failure.run;
    let count = run.steps.len();
    let mut text = String::new();
    if failure.schedule.nodes == 0 {
        // The run of a Maelstrom program has no schedule, and only its end is recorded.
        text += "The last changes that the nodes reported:\n";
    } else if count > 0 {
        let nodes = count_with_noun(run.nodes.len(), "node");
        text += &format!("The run has {nodes} and {}", count_with_noun(count, "step"));
        if failure.shortened_from > count {
            text += &format!(", shortened from {}", failure.shortened_from);
        }
        text += ":\n";
    }

    for start in run.starts.iter().filter(|start| !start.console.is_empty()) {
        text += &describe_step(0, start, ITEMS_MAX);
    }
    let omitted = STEPS_PER_END..count.saturating_sub(STEPS_PER_END);
    for (position, step) in run.steps.iter().enumerate() {
        if !omitted.contains(&position) {
            // The lines that were printed just before an error are the ones that explain it.
            let lines_max = if position + 1 == count { usize::MAX } else { ITEMS_MAX };
            text += &describe_step(position + 1, step, lines_max);
        } else if position == omitted.start {
            text += &format!("        ({} not listed)\n", count_with_noun(omitted.len(), "step"));
        }
    }
    text
}

fn describe_step(number: usize, event: &Event, lines_max: usize) -> String {
    let mut text = format!("  {number:>4}  {}", one_line(&event.summary.en));
    if let Some(microseconds) = event.time {
        text += &format!(" (at {} ms)", microseconds / 1_000);
    }
    text += "\n";

    for line in event.console.iter().take(lines_max) {
        text += &format!("          console: {}\n", one_line(line));
    }
    if event.console.len() > lines_max {
        let rest = count_with_noun(event.console.len() - lines_max, "more line");
        text += &format!("          ({rest})\n");
    }
    text
}

/// Returns what the last step received, changed, saved and sent.
fn describe_last_step(failure: &Failure) -> Option<String> {
    let run = &failure.run;
    let number = run.steps.len();
    let event = run.steps.last().or(run.starts.last())?;
    let name = &run.nodes[event.node];

    let mut rows = Vec::new();
    rows.extend(input_row(run, event));
    let previous = number.checked_sub(1).and_then(|step| run.last_event(event.node, step));
    let is_blamed = failure.node == Some(event.node);
    let blamed_field = if is_blamed { failure.field.as_deref() } else { None };
    rows.extend(field_rows(previous, event, blamed_field));
    if let Some(saved) = &event.saved {
        rows.push(("saved".to_owned(), saved.clone()));
    }
    let sent = run
        .messages
        .iter()
        .filter(|message| message.sent == number && message.from == event.node && !message.is_copy);
    for message in sent.take(ITEMS_MAX) {
        rows.push((format!("sent to {}", run.nodes[message.to]), message.json.clone()));
    }

    if rows.is_empty() {
        return None;
    }
    let title = if number == 0 {
        format!("The start of {name}")
    } else {
        format!("Step {number} on {name}")
    };
    Some(format!("{title}:\n{}", align(&rows)))
}

/// Returns the message or the saved value that the handler of `event`, the last step, was given.
fn input_row(run: &Run, event: &Event) -> Option<(String, String)> {
    match event.cause {
        Cause::Message(position) => {
            let message = &run.messages[position];
            let label = format!("from {} (step {})", run.nodes[message.from], message.sent);
            Some((label, message.json.clone()))
        }
        Cause::Restart => {
            let earlier = run.starts.iter().chain(&run.steps).rev().skip(1);
            let mut events = earlier.filter(|earlier| earlier.node == event.node);
            let saved = events.find_map(|earlier| earlier.saved.clone());
            Some(("last saved".to_owned(), saved.unwrap_or_else(|| "nothing".to_owned())))
        }
        _ => None,
    }
}

/// Returns the values before and after `event` of the fields that it changed, and then the others.
/// `blamed_field` comes first, and has its own row even if it did not change.
fn field_rows(
    previous: Option<&Event>,
    event: &Event,
    blamed_field: Option<&str>,
) -> Vec<(String, String)> {
    let fields = |event: &Event| -> Map<String, Value> {
        serde_json::from_str(&event.json).unwrap_or_default()
    };
    let before = previous.map(fields).unwrap_or_default();
    let after = fields(event);
    let show = |value: Option<&Value>| value.map_or("(not set)".to_owned(), Value::to_string);

    let all_names: BTreeSet<_> = before.keys().chain(after.keys()).map(String::as_str).collect();
    let mut names = Vec::from_iter(blamed_field.filter(|name| all_names.contains(name)));
    let mut unchanged = Vec::new();
    for name in all_names {
        if names.contains(&name) || name == "id" {
            continue;
        }
        if before.get(name) == after.get(name) {
            unchanged.push(format!("{name}: {}", show(after.get(name))));
        } else {
            names.push(name);
        }
    }

    let mut rows = Vec::new();
    for name in names.into_iter().take(ITEMS_MAX) {
        let [old, new] = [before.get(name), after.get(name)];
        let name = truncate_with_ellipsis(name, 30);
        if previous.is_none() {
            rows.push((name, show(new)));
        } else if old == new {
            rows.push((format!("{name} stays"), show(new)));
        } else {
            rows.push((format!("{name} before"), show(old)));
            rows.push((format!("{name} after"), show(new)));
        }
    }
    if !unchanged.is_empty() {
        rows.push(("unchanged".to_owned(), unchanged.join(", ")));
    }
    rows
}

/// Returns the state of each node at the end of a run for which no single node is to blame.
fn describe_final_states(run: &Run) -> String {
    let mut rows = Vec::new();
    for (node, name) in run.nodes.iter().enumerate() {
        if let Some(Event { state, .. }) = run.last_event(node, run.steps.len()) {
            let summary = format!(
                "{} in term {}, with {} and commitIndex {}",
                state.role.name(),
                state.term,
                count_with_noun(state.log.len(), "entry"),
                state.commit_index
            );
            rows.push((name.clone(), summary));
        }
    }
    format!("At the end:\n{}", align(&rows))
}

/// Returns the statements that the last step executed, each with the values that it read.
fn describe_statements(failure: &Failure, file: &SourceFile) -> String {
    let mut text = String::new();
    for statement in &failure.statements {
        text.extend(file.quote(statement.line));
        if !statement.values.is_empty() {
            text += &format!("       :   {}\n", one_line(&statement.values.join(", ")));
        }
    }

    if text.is_empty() {
        return text;
    }
    format!("The statements of that step that read or changed something:\n{text}")
}

fn describe_clues(clues: &[Clue], file: &SourceFile) -> String {
    let mut text = String::new();
    for Clue { line, note } in clues {
        if let Some(number) = line {
            text += &format!("Line {number}: ");
        }
        text += &format!("{}\n", one_line(&note.en));
        text.extend(line.and_then(|number| file.quote(number)));
    }
    text
}

fn describe_line(line: &CodeLine, file: &SourceFile) -> String {
    let note = one_line(&line.note.en);
    let Some(code) = file.quote(line.number) else {
        let mut text = format!("Line {}: {note}\n", line.number);
        for caller in line.callers.iter().take(ITEMS_MAX) {
            text += &format!("  called from line {caller}\n");
        }
        return text;
    };

    let mut text = format!("{}:{}: {note}\n{code}", one_line(file.name), line.number);
    if !line.callers.is_empty() {
        text += "  called from\n";
        text.extend(line.callers.iter().take(ITEMS_MAX).filter_map(|caller| file.quote(*caller)));
    }
    text
}

/// Returns the number of spaces and tabs with which `line` begins.
fn indentation(line: &str) -> usize {
    line.len() - line.trim_start_matches([' ', '\t']).len()
}

/// Formats labels and values as two indented columns.
fn align(rows: &[(String, String)]) -> String {
    let width = rows.iter().map(|(label, _)| one_line(label).chars().count()).max().unwrap_or(0);
    let mut text = String::new();
    for (label, value) in rows {
        text += &format!("  {:width$}  {}\n", one_line(label), one_line(value));
    }
    text
}
