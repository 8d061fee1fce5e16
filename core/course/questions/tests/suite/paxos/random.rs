//! Compares the answers with the plain model on seeded random runs.

use super::model::{ANY, BALLOTS, Model};
use super::{chosen, final_states, solve, states_text};
use std::collections::BTreeSet;
use switchyard_base::rng::Rng;
use switchyard_questions::paxos::Reply;

const NAMES: [char; 9] = ['A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'I'];
const VALUES: [char; BALLOTS] = ['W', 'X', 'Y', 'Z'];

/// A random run, with what the model says about it. It ends at its first impossible step.
struct Case {
    rng: Rng,
    lines: Vec<String>,
    model: Model,
    down: Vec<bool>,
    /// The acceptors that have ever accepted each ballot.
    voters: [BTreeSet<usize>; BALLOTS + 1],
    /// The messages that each acceptor has received, in the notation of rows.
    rows: Vec<String>,
    steps: Vec<Expected>,
    chosen: Option<(String, usize)>,
    is_impossible: bool,
}

struct Expected {
    states: String,
    replies: Vec<Option<Reply>>,
    allowed: BTreeSet<char>,
}

impl Case {
    fn draw(seed: u64, size: usize, length: usize, may_be_impossible: bool) -> Self {
        let mut rng = Rng::stream(seed, "paxos test");
        let mut lines = vec![format!("acceptors: A-{}", NAMES[size - 1])];
        let mut wishes = [ANY; BALLOTS + 1];
        for (index, value) in VALUES.into_iter().enumerate() {
            if rng.below(4) > 0 {
                wishes[index + 1] = value;
                lines.push(format!("P{} wants {value}", index + 1));
            }
        }

        let mut case = Self {
            rng,
            lines,
            model: Model::new(size, wishes),
            down: vec![false; size],
            voters: Default::default(),
            rows: NAMES[..size].iter().map(|name| format!("{name}:")).collect(),
            steps: Vec::new(),
            chosen: None,
            is_impossible: false,
        };
        while case.steps.len() < length && !case.is_impossible {
            // Ballots tend to rise, as they do in a real run.
            let trend = case.steps.len() * (BALLOTS - 1) / length;
            let ballot =
                if case.below(4) == 0 { case.below(BALLOTS) } else { trend + case.below(2) };
            let is_wild = may_be_impossible && case.below(15) == 0;
            if case.below(12) == 0 {
                case.crash_or_restart();
            } else {
                case.message(ballot + 1, is_wild);
            }
        }
        case
    }

    fn below(&mut self, bound: usize) -> usize {
        self.rng.below(bound as u64) as usize
    }

    fn crash_or_restart(&mut self) {
        let acceptor = self.below(self.down.len());
        self.down[acceptor] ^= true;
        let verb = if self.down[acceptor] { "crashes" } else { "restarts" };
        self.record(format!("{} {verb}", NAMES[acceptor]), vec![None; self.down.len()], None);
    }

    /// Adds a prepare or an accept message. A wild one ignores the rules.
    fn message(&mut self, ballot: usize, is_wild: bool) {
        let allowed: Vec<_> = self.model.allowed(ballot).into_iter().collect();
        let mut value = None;
        if is_wild || (!allowed.is_empty() && self.below(4) > 0) {
            let pool = if is_wild || allowed.contains(&ANY) { &VALUES[..] } else { &allowed };
            let sent = pool[self.below(pool.len())];
            self.is_impossible = !allowed.contains(&sent) && !allowed.contains(&ANY);
            self.model.send(ballot, sent);
            value = Some(sent);
        }

        let (mut receivers, mut lost) = (String::new(), String::new());
        let mut replies = vec![None; self.down.len()];
        for (acceptor, reply) in replies.iter_mut().enumerate() {
            if self.below(10) >= if value.is_some() { 4 } else { 7 } {
                continue;
            }
            let is_heard = self.below(8) > 0;
            receivers += &format!(" {}", NAMES[acceptor]);
            if !is_heard {
                lost += &format!(" {}", NAMES[acceptor]);
            }
            if !self.down[acceptor] {
                *reply = Some(self.deliver(acceptor, ballot, value, is_heard));
            }
        }

        let request =
            value.map_or(format!("prepare {ballot}"), |value| format!("accept {ballot} {value}"));
        let receivers = if receivers.is_empty() { " nobody" } else { &receivers };
        let lost = if lost.is_empty() { lost } else { format!(", reply of{lost} lost") };
        let open_ballot = self.model.sent[ballot].is_none().then_some(ballot);
        self.record(format!("P{ballot}: {request} ->{receivers}{lost}"), replies, open_ballot);
        if self.chosen.is_none() && 2 * self.voters[ballot].len() > self.down.len() {
            self.chosen = value.map(|value| (value.to_string(), self.steps.len()));
        }
    }

    fn deliver(
        &mut self,
        acceptor: usize,
        ballot: usize,
        value: Option<char>,
        is_heard: bool,
    ) -> Reply {
        self.rows[acceptor] +=
            &value.map_or(format!(" p{ballot}"), |value| format!(" a{ballot}{value}"));
        match value {
            None if self.model.prepare(acceptor, ballot, is_heard) => Reply::Promise,
            Some(value) if self.model.accept(acceptor, ballot, value) => {
                self.voters[ballot].insert(acceptor);
                Reply::Accepted
            }
            _ => Reply::Refused,
        }
    }

    fn record(&mut self, line: String, replies: Vec<Option<Reply>>, open_ballot: Option<usize>) {
        let mut states = Vec::new();
        for (promised, accepted) in self.model.promised.iter().zip(&self.model.accepted) {
            let promised = if *promised == 0 { "-".to_owned() } else { promised.to_string() };
            let accepted =
                accepted.map_or("-".to_owned(), |(ballot, value)| format!("{ballot}{value}"));
            states.push(format!("{promised} {accepted}"));
        }
        let allowed = open_ballot.map(|ballot| self.model.allowed(ballot)).unwrap_or_default();
        self.steps.push(Expected { states: states.join(", "), replies, allowed });
        self.lines.push(line);
    }

    fn text(&self) -> String {
        self.lines.join("\n")
    }
}

fn as_char(value: Option<&String>) -> char {
    value.map_or(ANY, |value| value.chars().next().unwrap())
}

#[test]
fn random_runs_equal_the_plain_model() {
    let (mut impossible, mut decided, mut ambiguous) = (0, 0, 0);
    for seed in 0..1_000 {
        let case = Case::draw(seed, 3 + seed as usize % 7, 14, true);
        let text = case.text();
        let report = solve(&text);
        let first_impossible = report.impossible.as_ref().map(|impossible| impossible.step);
        assert_eq!(first_impossible, case.is_impossible.then_some(case.steps.len()), "{text}");
        assert_eq!(report.steps.len(), case.steps.len(), "{text}");

        for (step, expected) in report.steps.iter().zip(&case.steps) {
            let number = step.number;
            assert_eq!(states_text(&step.acceptors), expected.states, "step {number} of\n{text}");
            let replies: Vec<_> = step.acceptors.iter().map(|state| state.reply).collect();
            assert_eq!(replies, expected.replies, "step {number} of\n{text}");
            if step.value.is_none() {
                let allowed: BTreeSet<_> =
                    step.allowed.iter().map(|value| as_char(value.as_ref())).collect();
                assert_eq!(allowed, expected.allowed, "step {number} of\n{text}");
                ambiguous += usize::from(allowed.len() > 1);
            }
        }

        if case.is_impossible {
            impossible += 1;
        } else {
            // The model keeps only the first chosen value, so this also shows that there is no second.
            let expected = case.chosen.iter().map(|(value, step)| (value.as_str(), *step));
            assert_eq!(chosen(&report), expected.collect::<Vec<_>>(), "{text}");
            decided += report.chosen.len();
        }
    }
    assert!(
        impossible > 100 && decided > 100 && ambiguous > 50,
        "{impossible} {decided} {ambiguous}"
    );
}

#[test]
fn a_chosen_value_is_the_only_one_that_can_be_chosen() {
    for seed in 0..300 {
        let text = Case::draw(seed, 3 + seed as usize % 3, 20, false).text();
        let report = solve(&text);
        let outlook = report.outlook.unwrap();
        assert!(report.chosen.len() <= 1, "{text}");
        if let Some(chosen) = report.chosen.first() {
            assert_eq!(
                (outlook.values, outlook.any),
                (vec![chosen.value.clone()], false),
                "{text}"
            );
        }
    }
}

#[test]
fn the_values_that_can_be_chosen_equal_a_search_of_all_futures() {
    let mut contested = 0;
    for seed in 0..1_200 {
        let mut case = Case::draw(seed, 3, 10, false);
        // The other runs have obvious answers, and a very large number of futures.
        let holders = case.model.accepted.iter().flatten().count();
        if case.chosen.is_some()
            || 2 * holders < case.down.len()
            || case.model.promised.contains(&0)
        {
            continue;
        }
        let text = case.text();
        let outlook = solve(&text).outlook.unwrap();
        // A ballot that the run does not use may have any proposer.
        for (ballot, wish) in case.model.wishes.iter_mut().enumerate().skip(1) {
            if !text.contains(&format!("P{ballot}:")) {
                *wish = ANY;
            }
        }

        let expected = case.model.search_futures();
        assert_eq!(outlook.any, expected.contains(&ANY), "{text}");
        if !outlook.any {
            let values: BTreeSet<_> =
                outlook.values.iter().map(|value| as_char(Some(value))).collect();
            assert_eq!(values, expected, "{text}");
            contested += usize::from(values.len() > 1);
        }
    }
    assert!(contested > 8, "{contested}");
}

#[test]
fn the_rows_of_a_possible_run_are_possible_and_end_alike() {
    for seed in 0..300 {
        let case = Case::draw(seed, 3 + seed as usize % 3, 12, false);
        let text = case.rows.join("\n");
        let report = solve(&text);
        assert!(report.impossible.is_none(), "{}\n{text}", report.headline);
        assert_eq!(final_states(&report), case.steps.last().unwrap().states, "{text}");
        let value = report.chosen.first().map(|chosen| &chosen.value);
        assert_eq!(value, case.chosen.as_ref().map(|(value, _)| value), "{text}");
    }
}

#[test]
fn the_states_after_a_possible_run_are_allowed_as_starting_states() {
    for seed in 0..500 {
        let case = Case::draw(seed, 3 + seed as usize % 3, 12, false);
        let mut text = case.lines[0].clone();
        for (index, promised) in case.model.promised.iter().enumerate() {
            text += &format!("\n{}: promised {promised}", NAMES[index]);
            if let Some((ballot, value)) = case.model.accepted[index] {
                text += &format!(", accepted {ballot} {value}");
            }
        }
        let headline = solve(&text).headline;
        assert!(headline.starts_with("The starting states are possible."), "{headline}\n{text}");
    }
}

#[test]
fn the_rest_of_a_possible_run_is_possible_from_the_states_at_a_cut() {
    for seed in 0..400 {
        let mut case = Case::draw(seed, 3 + seed as usize % 3, 12, false);
        let cut = case.below(case.steps.len() - 1);
        let mut lines = vec![case.lines[0].clone()];
        for (name, state) in NAMES.iter().zip(case.steps[cut].states.split(", ")) {
            let (promised, accepted) = state.split_once(' ').unwrap();
            let (ballot, value) = accepted.split_at(1);
            lines.push(format!("{name}: promised {promised}, accepted {ballot} {value}"));
        }

        // The faults before the cut decide which acceptors are down after it.
        let steps = &case.lines[case.lines.len() - case.steps.len()..];
        lines.extend(steps[..=cut].iter().filter(|line| !line.contains("->")).cloned());
        lines.extend_from_slice(&steps[cut + 1..]);
        let text = lines.join("\n");
        let report = solve(&text);
        assert!(report.impossible.is_none(), "{}\n{text}", report.headline);
    }
}
